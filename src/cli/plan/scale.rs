//! Finds the services that `--scale` names.

use std::collections::BTreeSet;

use swarm_plan_core::value::namespace::Namespace;
use swarm_plan_lint::behavior::message_format::{
    backticked, backticked_short_list, closest_spelling,
};
use swarm_plan_project::deploy::footprint::LoadedStack;
use swarm_plan_project::deploy::{StackDeploy, Workspace};

use crate::cli::error::Error;

/// A service of one of the chosen stacks.
struct Candidate {
    /// The index of its deploy.
    deploy: usize,
    key: String,
    name: String,
    is_global: bool,
}

/// Records each of the `values`, such as `web=12`, in the deploys that have that service.
///
/// # Errors
///
/// If a value is malformed, or does not name exactly one replicated service.
pub(super) fn apply(
    values: &[String],
    deploys: &mut [StackDeploy],
    workspace: &Workspace,
) -> Result<(), Error> {
    if values.is_empty() {
        return Ok(());
    }

    let candidates = candidates(deploys, workspace)?;
    for value in values {
        let invalid =
            |reason: &str| Error::usage(format!("--scale {}: {reason}", backticked(value)));
        let parsed = value
            .split_once('=')
            .and_then(|(name, count)| Some((name.trim(), count.trim().parse().ok()?)));
        let (name, count) =
            parsed.ok_or_else(|| invalid("write a service and a number, as in `web=12`"))?;
        for service in named(name, &candidates).map_err(|it| invalid(&it))? {
            deploys[service.deploy].options.replicas.insert(service.key.clone(), count);
        }
    }
    Ok(())
}

/// Loads the stacks of the `deploys`, and lists their services, from which `--scale` can choose.
fn candidates(deploys: &[StackDeploy], workspace: &Workspace) -> Result<Vec<Candidate>, Error> {
    let mut candidates = Vec::new();
    for (index, deploy) in deploys.iter().enumerate() {
        // The plan reads the files again, and a pipe would be empty by then.
        if !deploy.is_repeatable() {
            return Err(Error::usage("`--scale` cannot read a stack from a pipe; pass a file"));
        }
        let LoadedStack { inputs, stack, .. } =
            LoadedStack::read(deploy.without_nodes(), workspace)?;
        candidates.extend(stack.services.iter().map(|service| {
            Candidate {
                deploy: index,
                key: service.name.value.clone(),
                name: Namespace(&inputs.name).qualify(&service.name.value),
                // The mode is `global` or `global-job`.
                is_global: service
                    .deploy
                    .iter()
                    .flat_map(|it| &it.mode)
                    .any(|it| it.value.starts_with("global")),
            }
        }));
    }
    Ok(candidates)
}

/// Finds the service that `--scale` names by its full name, such as `shop_web`, or else by its key, such as `web`.
/// It is returned once for each environment that deploys it.
fn named<'a>(name: &str, candidates: &'a [Candidate]) -> Result<Vec<&'a Candidate>, String> {
    let is_full_name = candidates.iter().any(|it| it.name == name);
    let found: Vec<_> = candidates
        .iter()
        .filter(|it| name == if is_full_name { &it.name } else { &it.key })
        .collect();

    let full_names: BTreeSet<_> = found.iter().map(|it| it.name.as_str()).collect();
    match full_names.len() {
        0 => Err(unknown(name, candidates)),
        1 if found.iter().any(|it| it.is_global) => {
            Err("a global service cannot be scaled".to_owned())
        }
        1 => Ok(found),
        _ => Err(format!(
            "several stacks have this service; use one of the names {}",
            backticked_short_list(full_names)
        )),
    }
}

fn unknown(name: &str, candidates: &[Candidate]) -> String {
    let all_names = candidates.iter().flat_map(|it| [it.key.as_str(), it.name.as_str()]);
    if let Some(meant) = closest_spelling(name, all_names) {
        return format!("there is no such service; did you mean {}?", backticked(meant));
    }

    let keys: BTreeSet<_> = candidates.iter().map(|it| it.key.as_str()).collect();
    if keys.is_empty() {
        "no service could be read; run `swarm-plan check`".to_owned()
    } else {
        format!("there is no such service, only {}", backticked_short_list(keys))
    }
}
