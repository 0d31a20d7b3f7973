//! Collects the arguments of `check` that the commands suggested in its report must repeat.

use std::path::Path;

use clap::ValueEnum;

use crate::cli::args::Global;
use crate::cli::check::arguments::{Arguments, Section};
use crate::output::Again;

/// Returns the paths and options that select the stacks, the swarm and the rules.
pub(super) fn collect(args: &Arguments, global: &Global) -> Again {
    let mut options = Vec::new();
    let mut add = |name: &str, value: &str| options.extend([name.to_owned(), value.to_owned()]);
    let path = |it: &Path| it.display().to_string();

    args.stack.options().iter().for_each(|(name, value)| add(name, value));
    global.settings.iter().for_each(|it| add("--settings", &path(it)));
    global.docker.iter().for_each(|it| add("--docker", &it.to_string()));
    args.live.engine.host.iter().for_each(|it| add("--host", it));
    args.live.engine.context.iter().for_each(|it| add("--context", it));
    args.engine.iter().for_each(|it| add("--engine", &it.to_string()));
    args.baseline.iter().for_each(|it| add("--baseline", &path(it)));

    let preset = args.rules.preset.and_then(|it| it.to_possible_value());
    if let Some(preset) = &preset {
        add("--preset", preset.get_name());
    }
    for (name, rules) in [("--select", &args.rules.select), ("--ignore", &args.rules.ignore)] {
        if !rules.is_empty() {
            add(name, &rules.join(","));
        }
    }

    // `--fix` changes only what the report shows.
    let sections = args.show.iter().filter(|it| matches!(it, Section::Info | Section::All));
    if global.verbose || sections.count() > 0 {
        add("--show", "info");
    }

    let flags =
        [("--live", args.live.live), ("--changed", args.changed), ("--strict", global.strict)];
    options.extend(flags.iter().filter(|(_, is_set)| *is_set).map(|(name, _)| (*name).to_owned()));
    match &args.new {
        Some(Some(revision)) => options.push(format!("--new={revision}")),
        Some(None) => options.push("--new".to_owned()),
        None => {}
    }

    Again { options, paths: args.paths.iter().map(|it| path(it)).collect() }
}
