//! `diff --was`: the values that variables had on the old side.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use swarm_plan_project::deploy::{StackDeploy, Workspace};

use crate::cli::error::Error;

/// Gives each deploy those of the `assignments` whose variables it uses.
///
/// # Errors
///
/// If no deploy uses a variable, or if one has no new value for it. A silent "no changes" would hide the mistake.
pub(super) fn apply(
    assignments: &[String],
    deploys: &mut [StackDeploy],
    workspace: &Workspace,
) -> Result<(), Error> {
    let values = parse(assignments)?;
    if values.is_empty() {
        return Ok(());
    }

    let mut unused: BTreeSet<_> = values.keys().collect();
    for deploy in deploys {
        let mut inputs = deploy.without_nodes().read_from(workspace)?;
        let stack = inputs.load();
        let mut own = values.clone();
        own.retain(|name, _| inputs.uses_variable(name, &stack, workspace));

        if let Some(name) = own.keys().find(|it| !inputs.environment.contains_key(*it)) {
            return Err(Error::usage(format!(
                "`--was` gives the old value of `{name}`, but {} has no new one; set `{name}` in your shell",
                deploy.label()
            )));
        }
        unused.retain(|it| !own.contains_key(*it));
        deploy.options.earlier_values = Arc::new(own);
    }

    match unused.first() {
        Some(name) => Err(Error::usage(format!(
            "`--was` names `{name}`, but no compared stack uses that variable"
        ))),
        None => Ok(()),
    }
}

/// Splits each `NAME=VALUE`. The error quotes nothing, because the argument can be a password.
fn parse(assignments: &[String]) -> Result<BTreeMap<String, String>, Error> {
    let is_name = |name: &str| {
        !name.is_empty() && name.chars().all(|it| it.is_ascii_alphanumeric() || it == '_')
    };
    let parsed = assignments.iter().map(|assignment| {
        let (name, value) = assignment.split_once('=').filter(|(name, _)| is_name(name))?;
        Some((name.to_owned(), value.to_owned()))
    });
    parsed
        .collect::<Option<_>>()
        .ok_or_else(|| Error::usage("`--was` needs a name and a value, as in `--was TAG=1.4.0`"))
}
