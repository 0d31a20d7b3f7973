//! Reads both sides of one stack and compares them.

use std::collections::BTreeSet;
use std::path::PathBuf;

use crate::cli::args::Global;
use crate::cli::diff::arguments::Arguments;
use crate::cli::diff::sides::{Old, Pair};
use crate::cli::error::Error;
use crate::cli::plan as planning;
use crate::cli::{refusal, terminal};
use crate::cluster::running::Running;
use crate::cluster::snapshot::Snapshot;
use crate::deploy::compare::{self, OldState, Options};
use crate::deploy::{Contents, Deploy, Inputs, Workspace};
use crate::disk::shown;
use crate::not_checked::NotChecked;
use crate::output::{Review, Reviewed};
use crate::plan;

/// Compares a stack and passes the result to `show`. Returns `None` after reporting that Docker
/// refuses the new side.
pub(super) fn compare<T>(
    pair: Pair,
    args: &Arguments,
    global: &Global,
    show: &mut dyn FnMut(&Reviewed) -> Result<T, Error>,
) -> Result<Option<T>, Error> {
    let Pair { old, new: Some(new) } = pair else { return Ok(None) };
    let inputs = new.read()?;
    if !refusal::check_inventory(&inputs) {
        return Err(Error::Told);
    }
    if let Some(cluster) = &inputs.cluster {
        let specs = inputs.prepare_with(&mut inputs.sources.clone(), Contents::Unread).specs;
        if let Some(message) = plan::too_many_tasks(&specs, cluster) {
            return Err(Error::usage(message));
        }
    }
    let old = old_state(old, &inputs, args, global)?;
    let required = inputs.deploy.levels.policy();
    let policy = inputs.cluster.as_ref().map(|cluster| planning::policy(required, cluster));
    let options = Options {
        policy: &policy.transpose()?.unwrap_or_default(),
        assumptions: planning::assumptions(&args.assume)?,
        show_secrets: args.stack.show_secrets,
    };
    let show = |reviewed: &Reviewed| {
        if !(global.quiet && args.is_for_people()) {
            return show(reviewed);
        }
        let review = Review { not_checked: NotChecked::default(), ..reviewed.review.clone() };
        show(&Reviewed { review: &review, ..*reviewed })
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
    match old {
        Old::Live(snapshot) => of_swarm(&snapshot, &snapshot.source),
        Old::Snapshot(snapshot, path) => of_swarm(&snapshot, &path.display().to_string()),
        Old::Revision { deploy: None, name, .. } => Ok(OldState::absent(&name)),
        Old::Revision { deploy: Some(mut deploy), files, name } => {
            deploy.lookups = new.deploy.lookups.clone();
            Ok(OldState::revision(deploy.read_from(&Workspace::disk().with_files(files))?, &name))
        }
        Old::File(path) => of_file(path, new.clone(), args, global),
    }
}

fn of_file(
    path: PathBuf,
    mut new: Inputs,
    args: &Arguments,
    global: &Global,
) -> Result<OldState, Error> {
    let name = path.display().to_string();
    let old = Deploy { files: vec![path], ..new.deploy.clone() };
    let old = old.before(&new.deploy, &new.name).read()?;
    let stack = new.load();
    if !global.quiet {
        report_shared_env_files(old.clone(), &new.service_env_files(&stack));
    }
    OldState::deployed(&old, &name, &new.object_files(&stack)).map_err(|refused| {
        terminal::complain(&refusal::describe(&old, *refused, args.stack.show_secrets));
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
