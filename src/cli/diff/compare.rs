//! Reads both sides of one stack and compares them.

use std::collections::BTreeSet;
use std::path::PathBuf;

use crate::cli::args::Global;
use crate::cli::diff::arguments::Arguments;
use crate::cli::diff::sides::{Old, Pair};
use crate::cli::error::Error;
use crate::cli::{plan as planning, refusal, terminal};
use crate::cluster::running::Running;
use crate::cluster::snapshot::Snapshot;
use crate::deploy::compare::{self, OldState, Options};
use crate::deploy::{Deploy, Inputs, Workspace};
use crate::disk::shown;
use crate::output::Comparison;
use crate::plan::Plan;

/// Compares a stack and passes the result to `show`. Returns `None` after reporting that Docker
/// refuses the new side.
pub(super) fn compare<T>(
    pair: Pair,
    args: &Arguments,
    global: &Global,
    show: &mut dyn FnMut(&Comparison) -> Result<T, Error>,
) -> Result<Option<T>, Error> {
    let Pair { old, new: Some(new) } = pair else { return Ok(None) };
    let inputs = new.read()?;
    if !refusal::check_inventory(&inputs) {
        return Err(Error::Told);
    }
    let old = old_state(old, &inputs, args, global)?;
    let required = inputs.deploy.levels.policy();
    let policy = inputs.cluster.as_ref().map(|cluster| planning::policy(required, cluster));
    let options = Options {
        policy: &policy.transpose()?.unwrap_or_default(),
        assumptions: planning::assumptions(&args.assume)?,
        show_secrets: args.stack.show_secrets,
    };
    match compare::compare(&inputs, &old, options, show) {
        Ok(shown) => shown.map(Some),
        Err(refused) => {
            refusal::report_refused(&inputs, *refused, &args.stack);
            Ok(None)
        }
    }
}

fn old_state(old: Old, new: &Inputs, args: &Arguments, global: &Global) -> Result<OldState, Error> {
    let (inputs, name, shared) = match old {
        Old::Live(snapshot) => return of_swarm(&snapshot, &snapshot.source),
        Old::Snapshot(snapshot, path) => return of_swarm(&snapshot, &path.display().to_string()),
        Old::Revision { deploy: None, name, .. } => return Ok(OldState::absent(&name)),
        Old::Revision { deploy: Some(deploy), files, name } => {
            (deploy.read_from(&Workspace::disk().with_files(files))?, name, BTreeSet::new())
        }
        Old::File(path) => {
            let name = path.display().to_string();
            let old = Deploy { files: vec![path], ..new.deploy.clone() };
            let old = old.before(&new.deploy, &new.name).read()?;
            let mut new = new.clone();
            let stack = new.load();
            if !global.quiet {
                report_shared_env_files(old.clone(), &new.service_env_files(&stack));
            }
            (old, name, new.object_files(&stack))
        }
    };
    OldState::deployed(&inputs, &name, &shared).map_err(|refused| {
        terminal::complain(&refusal::describe(&inputs, *refused, args.stack.show_secrets));
        Error::Told
    })
}

/// Warns of the env files that both sides read from the disk: their earlier content is lost.
fn report_shared_env_files(mut old: Inputs, new_files: &BTreeSet<PathBuf>) {
    let stack = old.load();
    for path in old.service_env_files(&stack).intersection(new_files) {
        terminal::complain(&format!(
            "both stacks read {}, so its changes are not shown; to see them, use `--git REVISION`",
            shown(path)
        ));
    }
}

fn of_swarm(snapshot: &Snapshot, name: &str) -> Result<OldState, Error> {
    if snapshot.services.is_none() {
        return Err(Error::usage(format!("{name} does not contain the services of the swarm")));
    }
    Ok(OldState::swarm(Running { name: name.to_owned(), ..Running::of_snapshot(snapshot) }))
}

/// Whether the deploy finishes, and all of its tasks then run.
pub(super) fn succeeds(comparison: &Comparison) -> bool {
    comparison.diff.succeeds()
        && comparison.diff.may_stop().next().is_none()
        && comparison.plan.is_none_or(Plan::succeeds)
}
