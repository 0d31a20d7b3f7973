//! `swarm-plan export`: prints or writes stack files for running stacks.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use clap::Args;
use swarm_plan_project::deploy::export::Exporter;
use swarm_plan_project::deploy::{IgnoredText, Workspace};
use swarm_plan_project::remote::engine;

use crate::cli::args::GlobalArgs;
use crate::cli::error::{Error, path_for_display};
use crate::cli::outcome::Outcome;
use crate::cli::overwrite::{self, Output};
use crate::cli::project::OpenProjects;
use crate::cli::swarm_args::EngineArgs;
use crate::cli::terminal::{self, Terminal};
use crate::cli::{live, write};
use crate::review::text::join_abbreviated;

#[derive(Debug, Args)]
pub(super) struct Arguments {
    /// Name of the running stack. With `--output`, defaults to all stacks
    #[arg(value_name = "STACK")]
    pub stack: Option<String>,
    /// Write each stack to DIR/STACK.yml instead of standard output
    #[arg(short, long, value_name = "DIR")]
    pub output: Option<PathBuf>,
    /// Replace earlier exports even if they were edited
    #[arg(long, requires = "output")]
    pub force: bool,
    /// Write passwords in plain text instead of replacing them with variables
    #[arg(long)]
    pub show_secrets: bool,
    #[command(flatten)]
    pub engine: EngineArgs,
}

/// Runs `export`, which reconstructs stack files from the running services. It prints the file of one stack, or with
/// `--output` writes one for each stack.
pub(super) fn run(
    args: &Arguments,
    global: &GlobalArgs,
    terminal: &mut Terminal,
) -> Result<Outcome, Error> {
    let snapshot = live::snapshot(&args.engine, global)?;
    let source = &snapshot.source;
    if snapshot.services.is_none() {
        return Err(engine::Error::forbids("/services", source).into());
    }

    let mut exporter = Exporter::new(&snapshot);
    let names: Vec<String> = exporter.stacks().into_iter().map(str::to_owned).collect();
    let stacks = choose_stacks(args, names.iter().map(String::as_str).collect(), source)?;

    // During an update, a service has two versions, so the exporter has to choose one.
    let unfinished = exporter.use_running_versions(&stacks);
    if !unfinished.is_empty() && !global.quiet {
        let names: Vec<&str> = unfinished.iter().map(String::as_str).collect();
        terminal::complain(&format!(
            "the last update of {} is unfinished; a comment says which version is exported",
            join_abbreviated(&names)
        ));
    }

    // An export is meant to be committed, so it must not have values from the env files that Git ignores.
    if !args.show_secrets {
        exporter.withhold(ignored_text(global));
    }

    let export = |stack| overwrite::with_checksum(&exporter.export(stack, args.show_secrets));
    let Some(directory) = &args.output else {
        // Without `--output`, `choose_stacks` returns exactly one stack.
        terminal.out().write_all(export(stacks[0]).as_bytes())?;
        return Ok(Outcome::Clean);
    };

    let files: Vec<_> =
        paths(directory, &stacks).into_iter().zip(stacks.iter().map(|it| export(it))).collect();
    // Check all paths first, so that a refusal leaves nothing half written.
    for (path, text) in &files {
        overwrite::check(path, Output::Export { text, is_forced: args.force })?;
    }
    std::fs::create_dir_all(directory)
        .map_err(|source| Error::Create { path: directory.clone(), source })?;
    for (path, text) in files {
        write::private_verbatim(&path, &text)?;
        if !global.quiet {
            terminal::tell(&format!("wrote {}", path_for_display(&path)));
        }
    }

    let standalone: Vec<&str> = exporter.services(None).iter().map(|it| it.name.as_str()).collect();
    if args.stack.is_none() && !standalone.is_empty() && !global.quiet {
        terminal::tell(&format!(
            "not exported, because they belong to no stack: {}",
            join_abbreviated(&standalone)
        ));
    }
    Ok(Outcome::Clean)
}

/// Reads the ignored env files of the repository in the current directory. An export also works without a
/// repository, so a failure to read them is not an error.
fn ignored_text(global: &GlobalArgs) -> IgnoredText {
    let deploys = match OpenProjects::new(global) {
        Ok(projects) => projects.muted().all_in_repository(),
        Err(error) => vec![Err(error)],
    };
    if deploys.iter().any(Result::is_err) {
        terminal::complain(
            "the export might have values of ignored env files, because some stacks of this \
             repository cannot be read; `swarm-plan check` says why",
        );
    }
    IgnoredText::of(deploys.iter().flatten(), &Workspace::disk())
}

/// Returns those of the `running` stacks that the arguments ask for. `source` names the swarm.
fn choose_stacks<'a>(
    args: &'a Arguments,
    running: Vec<&'a str>,
    source: &str,
) -> Result<Vec<&'a str>, Error> {
    let problem = match args.stack.as_deref() {
        _ if running.is_empty() => format!("{source} shows no stack"),
        Some(name) if running.contains(&name) => return Ok(vec![name]),
        Some(name) => {
            format!("{source} shows no stack `{name}`; it shows {}", join_abbreviated(&running))
        }
        None if args.output.is_some() => return Ok(running),
        None => format!(
            "specify a stack ({}), or export all stacks with `-o DIR`",
            join_abbreviated(&running)
        ),
    };
    Err(Error::usage(problem))
}

/// Returns the file of each stack.
fn paths(directory: &Path, stacks: &[&str]) -> Vec<PathBuf> {
    let mut taken = BTreeSet::new();
    let mut paths = Vec::new();
    for stack in stacks {
        // A stack's name is a label, so it can contain anything.
        let is_safe = |c: char| c.is_ascii_alphanumeric() || "_-.".contains(c);
        let mut name = stack.replace(|c| !is_safe(c), "_");
        // Some file systems ignore case.
        while name.is_empty() || !taken.insert(name.to_lowercase()) {
            name.push('_');
        }

        paths.push(directory.join(format!("{name}.yml")));
    }
    paths
}
