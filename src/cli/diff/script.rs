//! `diff --script`: writes the steps of a release to a file, if `diff` passes.

use std::fs;
use std::path::Path;

use swarm_plan_core::plural::format_count;
use swarm_plan_core::value::shell;
use swarm_plan_lint::deploy_tools::command::SwarmSelection;
use swarm_plan_project::deploy::outside_deploy::{OutsideDeploy, ShellMismatch};
use swarm_plan_project::deploy::{StackDeploy, directory_of, is_stdin};
use swarm_plan_project::repository::discovery::CommandExports;

use crate::cli::diff::arguments::Arguments;
use crate::cli::diff::pair::{OldSideSource, StackPair};
use crate::cli::diff::sides::Sides;
use crate::cli::error::{Error, path_for_display};
use crate::cli::overwrite::{self, Output};
use crate::cli::verify::ReviewedState;
use crate::cli::write;
use crate::output::ComparedChange;
use crate::review::text::{join_abbreviated, join_at_most};

/// The most variables that a refusal names.
const MAX_VARIABLES: usize = 12;

/// Removes the script of an earlier run, so that a failed or killed `diff` leaves no outdated script to run.
/// Fails if the file at `path` was edited, or is not a release script.
pub(super) fn remove_earlier(path: &Path) -> Result<(), Error> {
    if is_stdin(path) {
        return Err(Error::usage(
            "`--script` needs a file, because the report goes to standard output",
        ));
    }
    overwrite::check(path, Output::ReleaseScript)?;
    // An empty file, as from `mktemp`, is not ours to remove.
    if fs::metadata(path).is_ok_and(|it| it.is_file() && it.len() > 0) {
        let removal = fs::canonicalize(path).and_then(fs::remove_file);
        removal.map_err(|source| Error::Create { path: path.to_owned(), source })?;
    }
    Ok(())
}

/// Returns the options with which the script reaches the compared swarm. Fails if the old side is something else.
pub(super) fn swarm(args: &Arguments) -> Result<SwarmSelection, Error> {
    if args.git.is_some() || args.snapshot.is_some() || args.path_side.is_some() {
        return Err(needs_swarm());
    }
    Ok(args.live.engine.explicit_selection()?)
}

/// Returns the deploy to write a script for. Fails unless one stack in one environment is compared with a running
/// swarm.
fn only_deploy(pairs: &[StackPair]) -> Result<&StackDeploy, Error> {
    if !pairs.iter().all(|it| matches!(it.old, OldSideSource::Live(..))) {
        return Err(needs_swarm());
    }
    if pairs.len() > 1 {
        let deploys = pairs.iter().filter_map(|it| it.new.as_ref());
        let labels: Vec<_> = deploys.map(|it| shell::word(&it.label())).collect();
        return Err(Error::usage(format!(
            "`--script` is for one stack in one environment; choose one of {}",
            join_abbreviated(&labels)
        )));
    }
    pairs.iter().find_map(|it| it.new.as_ref()).ok_or_else(needs_swarm)
}

/// Fails if the repository's deploy command names another manager than the one that `diff --script` compares with. The
/// script would then deploy to the wrong swarm.
fn check_destination(deploy: &StackDeploy, args: &Arguments) -> Result<(), Error> {
    // If the repository runs `diff --script` and deploys through `ssh`, assume that this run is on the manager, and so
    // reaches it by another address than the deploy command does.
    if deploy.is_deployed_by_script()
        && deploy.source.routes.iter().any(|it| it.ssh_address.is_some())
    {
        return Ok(());
    }

    let engine = &args.live.engine;
    // A placeholder for an unknown host or context names no particular swarm, and neither does `default`.
    let named = deploy.source.method.swarm.as_deref().filter(|it| !it.has_placeholder());
    let (option, value) = match named {
        Some(SwarmSelection { host: Some(host), .. }) => ("--host", host),
        Some(SwarmSelection { context: Some(context), .. }) if context != "default" => {
            ("--context", context)
        }
        _ => return Ok(()),
    };
    let destination =
        named.and_then(|it| engine.client.target(it.host.as_deref(), it.context.as_deref()).ok());
    let compared = engine.target()?.to_string();
    // A destination that cannot be resolved, such as a context that this machine lacks, proves nothing.
    if destination.is_none_or(|it| it.to_string() == compared) {
        return Ok(());
    }
    Err(Error::usage(format!(
        "{} deploys {} to another swarm than {compared}; to write its script, pass `{option} {}`",
        deploy.script().unwrap_or("its command"),
        deploy.label(),
        shell::word(value)
    )))
}

fn needs_swarm() -> Error {
    Error::usage(
        "`--script` needs `--live`, because only the running swarm shows which services need a step",
    )
}

/// Returns a clause that says why this run is outside the deploy, and what to do.
fn explain(OutsideDeploy { command, mismatch, names }: &OutsideDeploy) -> String {
    let CommandExports { path, line, .. } = command;
    let names = join_at_most(names, MAX_VARIABLES, "and");
    let difference = match mismatch {
        ShellMismatch::Lacking => format!("this shell lacks {names}, which {path} exports"),
        ShellMismatch::OtherValues => {
            format!("this shell and {path} have different values for {names}")
        }
        ShellMismatch::MissingFile(file) => {
            format!("{path} loads {file}, which is missing here and might set {names}")
        }
        ShellMismatch::UnreadableSource => {
            format!(
                "this shell lacks {names}, which {path} might get from a source that cannot be read"
            )
        }
    };
    if command.writes_script {
        format!("{difference}; run {path}, or export what it should set")
    } else {
        format!(
            "{difference}; put `diff --script` with `-c`, and its script, in place of the deploy line, {path}:{line}"
        )
    }
}

/// The script that this run writes if it passes.
pub(super) struct ScriptFile<'a> {
    path: &'a Path,
    reviewed: ReviewedState,
}

impl<'a> ScriptFile<'a> {
    /// Records the state that is about to be reviewed, for the deploy script that `diff --script` will write to `path`.
    ///
    /// Fails unless the `sides` compare one stack with a running swarm. Also fails if there are signs that the real
    /// deploy has another swarm, or other variables than this shell.
    pub(super) fn prepare(
        path: &'a Path,
        sides: &mut Sides,
        args: &Arguments,
    ) -> Result<Self, Error> {
        let deploy = only_deploy(&sides.pairs)?;
        check_destination(deploy, args)?;

        // Checking the variables needs no nodes. The shell may be that of any environment that the swarm might run.
        let mut offline = deploy.without_nodes();
        offline.swarm.other_environments.clone_from(&deploy.swarm.other_environments);
        let mut inputs = offline.read()?;
        let stack = inputs.load();
        if let Some(mismatch) = inputs.outside_deploy(&stack) {
            return Err(refusal(path, &explain(&mismatch)));
        }
        inputs.require_readable_values()?;
        Ok(Self {
            path,
            reviewed: ReviewedState::record(deploy, std::mem::take(&mut sides.running))?,
        })
    }

    /// Writes the shell script of `diff --script`, which deploys the one stack of the `change` in steps. Returns the
    /// sentences that the report says about it. Fails if Docker rejects the stack, or if the release has an `obstacle`.
    pub(super) fn write(&self, change: &ComparedChange) -> Result<Vec<String>, Error> {
        let stack = change.stacks.first();
        let Some(release) = stack.and_then(|it| it.release.as_ref()) else {
            return Err(refusal(self.path, "Docker rejects the stack"));
        };
        if let Some(reason) = &release.obstacle {
            return Err(refusal(self.path, reason));
        }

        let text = release.script(&directory_of(None)?, &self.reviewed);
        // The script has hashes of values that include secrets, so only its owner may read it.
        write::private_verbatim(self.path, &overwrite::with_script_checksum(&text))?;

        // If the report lists the steps, it prints their notes there.
        let is_listed = stack.is_some_and(|it| it.details.has_steps);
        let mut notes = if is_listed { Vec::new() } else { release.notes.clone() };
        let name = self.path.to_string_lossy();
        notes.push(match release.steps.len() {
            0 => format!("{name} has no steps, because nothing would change."),
            _ if is_listed => format!("{name} has these steps."),
            // The script ends at the first step that waits for a person, so it does not finish the deploy.
            _ if release.first_stop().is_some() => {
                format!("To go on with {}, run `sh {}`.", release.label, shell::argument(&name))
            }
            count => format!(
                "To deploy {} in {}, run `sh {}`.",
                release.label,
                format_count(count, "step"),
                shell::argument(&name)
            ),
        });
        Ok(notes)
    }
}

fn refusal(path: &Path, reason: &str) -> Error {
    Error::usage(format!("cannot write {}, because {reason}", path_for_display(path)))
}
