//! Collects the arguments of `check` that the commands suggested in its report must repeat.

use std::path::Path;

use clap::ValueEnum;
use swarm_plan_project::deploy;
use swarm_plan_project::repository::discovery::root_of;
use swarm_plan_project::repository::disk::Disk;

use crate::cli::args::GlobalArgs;
use crate::cli::check::arguments::{Arguments, CheckSection, NewSince};
use crate::cli::check::hook;
use crate::output::RerunArgs;

/// Returns the paths and options that select the stacks, the swarm and the rules.
///
/// The commands that a report suggests repeat them. After `check -c prod.yml`, a bare `check --fix` could edit
/// other stacks than the one in the report.
pub(super) fn collect(args: &Arguments, global: &GlobalArgs) -> RerunArgs {
    let mut options = Vec::new();
    let mut add = |name: &str, value: &str| options.extend([name.to_owned(), value.to_owned()]);
    let path = |it: &Path| it.display().to_string();

    for (name, value) in &args.stack.options() {
        add(name, value);
    }

    let preset = args.rules.preset.and_then(|it| it.to_possible_value());
    for (name, value) in [
        ("--settings", global.settings.as_deref().map(path)),
        ("--docker", global.docker.as_ref().map(ToString::to_string)),
        ("--host", args.live.engine.host.clone()),
        ("--context", args.live.engine.context.clone()),
        ("--engine", args.engine.as_ref().map(ToString::to_string)),
        ("--baseline", args.baseline.as_deref().map(path)),
        ("--preset", preset.map(|it| it.get_name().to_owned())),
    ] {
        if let Some(value) = value {
            add(name, &value);
        }
    }
    for (name, rules) in [("--select", &args.rules.select), ("--ignore", &args.rules.ignore)] {
        if !rules.is_empty() {
            add(name, &rules.join(","));
        }
    }

    // `--fix` needs `--show info` to fix the info-level findings that this report lists.
    let shows_infos =
        args.show.iter().any(|it| matches!(it, CheckSection::Info | CheckSection::All));
    if global.verbose || shows_infos {
        add("--show", "info");
    }

    let flags =
        [("--live", args.live.live), ("--changed", args.changed), ("--strict", global.strict)];
    options.extend(flags.iter().filter(|(_, is_set)| *is_set).map(|(name, _)| (*name).to_owned()));
    options.extend(new_option(args));

    RerunArgs { options, paths: args.paths.iter().map(|it| path(it)).collect() }
}

/// Returns the form of `--new` that selects the same findings when the user runs the suggested command.
fn new_option(args: &Arguments) -> Option<String> {
    let is_hook = args.judged.push.is_some() || args.changed;
    let revision = match &args.new_since {
        NewSince::Nothing => return None,
        NewSince::BranchPoint(revision) | NewSince::CiBase(revision) => Some(revision.clone()),
        // After a hook, the problems may be committed, so `--new` alone would not find them.
        NewSince::LastCommit if is_hook => base_of_hook(args),
        NewSince::LastCommit => None,
    };
    Some(revision.map_or_else(|| "--new".to_owned(), |it| format!("--new={it}")))
}

/// Returns the start of the ID of the commit that a new commit or a push builds on.
fn base_of_hook(args: &Arguments) -> Option<String> {
    const SHORT_ID: usize = 12;
    let root = root_of(&deploy::directory_of(None).ok()?, &Disk);
    let base = args.judged.checkout.commit_of(&root, hook::bases(args, &root).ok()?.first()?)?;
    Some(base.chars().take(SHORT_ID).collect())
}
