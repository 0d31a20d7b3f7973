//! Narrows the chosen stacks to the environments that go to the connected swarm, and says if none is known to go there.

use std::collections::BTreeSet;

use swarm_plan_core::value::shell;
use swarm_plan_project::deploy::StackDeploy;

use crate::cli::project::OpenProjects;
use crate::cli::terminal::complain;
use crate::review::text::{join_abbreviated, join_abbreviated_with_or};

/// Narrows the `chosen` deploys to those that should be compared with the running swarm. Without one, returns them all.
///
/// For example, if both environments of `shop` are chosen, the manager is that of staging, and production is known to
/// go elsewhere, production is left out. Unless `--quiet` is given, warns if a remaining deploy belongs on another
/// swarm, or if the user should choose an environment.
pub(super) fn on_connected_swarm(
    chosen: Vec<StackDeploy>,
    projects: &mut OpenProjects,
) -> Vec<StackDeploy> {
    let Some(connection) = projects.connection.clone() else { return chosen };
    // Only a stack with a destination can be on the wrong swarm, and finding the others takes a whole search.
    let has_destination = chosen.iter().any(|it| !it.source.environment.destinations.is_empty());
    let others = if has_destination { projects.others(&chosen, None) } else { Vec::new() };
    let narrowed = connection.narrow(&chosen, &others);

    if !projects.is_quiet() {
        if let Some(wrong) = narrowed.iter().find_map(|it| it.swarm.wrong_swarm.as_ref()) {
            complain(&format!("{}; {}", wrong.message(), wrong.help()));
        }
        if projects.can_select_environment
            && let Some(line) = how_to_choose(&narrowed)
        {
            complain(&line);
        }
    }
    narrowed
}

/// Returns a hint with the arguments that select one environment, if it is unclear which environment of a stack, such
/// as staging or production, the swarm runs.
fn how_to_choose(deploys: &[StackDeploy]) -> Option<String> {
    let environments = deploys.iter().filter(|it| it.environment_name().is_some());
    // An environment is undecided if it is not known to be on the wrong swarm, and the swarm might run another one.
    let undecided = environments.clone().filter(|it| it.swarm.wrong_swarm.is_none());
    let undecided = undecided.filter(|it| !it.swarm.other_environments.is_empty());
    let stacks: BTreeSet<_> = undecided.map(StackDeploy::stack_name).collect();

    let arguments: BTreeSet<_> =
        environments.filter(|it| stacks.contains(&it.stack_name())).map(argument_for).collect();
    (!stacks.is_empty()).then(|| {
        format!(
            "comparing several environments of {}; to choose one, pass {}",
            join_abbreviated(&Vec::from_iter(stacks)),
            join_abbreviated_with_or(&Vec::from_iter(arguments)),
        )
    })
}

fn argument_for(deploy: &StackDeploy) -> String {
    let name = deploy.environment_name().filter(|it| it.chars().all(char::is_alphanumeric));
    format!("`{}`", name.map_or_else(|| shell::word(&deploy.label()), str::to_owned))
}
