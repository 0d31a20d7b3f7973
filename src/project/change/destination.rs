//! Finds a deploy that goes to another swarm than before.

use swarm_plan_lint::deploy_tools::Tool;
use swarm_plan_lint::rules::framework::change::NewDestination;

use crate::deploy::{StackDeploy, relativize_path};
use crate::repository::discovery::DeployRoute;

/// Returns the old and the new destination if a change makes a script deploy a stack somewhere else, as when
/// `--context staging` becomes `--context prod`.
///
/// Returns `None` unless both versions have a script, and each has a destination that the other lacks. A second job
/// that also deploys to `prod` moves nothing.
pub(super) fn between(old: &StackDeploy, new: &StackDeploy) -> Option<NewDestination> {
    let script = old.script().and(new.script())?;
    let old_route = exclusive_route(old, new)?;
    let new_route = exclusive_route(new, old)?;
    let (from, to) = (&old_route.target, &new_route.target);

    // With `DOCKER_HOST=ssh://${HOST}`, we cannot tell whether the swarm changes.
    let has_variable = [from, to].iter().filter_map(|it| it.name()).any(|it| it.contains("${"));
    // Assume that different names of one kind, such as two contexts, stand for different swarms.
    let names_other_swarm = from.differs_from(to);
    // Adding or removing `--context prod` is a known move, but not a certain one: the client might point to `prod`.
    let changes_default = switches_default_swarm(old, new, old_route, new_route);

    Some(NewDestination {
        is_known: !has_variable && (names_other_swarm || changes_default),
        old: from.name().cloned(),
        new: to.name().cloned(),
        is_certain: !has_variable && names_other_swarm,
        script: relativize_path(new.source.root.join(script)).display().to_string(),
    })
}

/// Whether one and the same script starts or stops selecting a swarm, as when it gains `--context prod`. Without that,
/// a deploy goes wherever the Docker client points. The routes are the ways in which `old` and `new` are deployed.
fn switches_default_swarm(
    old: &StackDeploy,
    new: &StackDeploy,
    old_route: &DeployRoute,
    new_route: &DeployRoute,
) -> bool {
    // An Ansible play always has hosts, so a role without any only means that we cannot tell which play runs it.
    if new.source.method.tool() == Tool::Ansible {
        return false;
    }

    let (from, to) = (&old_route.target, &new_route.target);
    let leaves_default = from.name().is_none() && to.selects_swarm();
    let returns_to_default = to.name().is_none() && from.selects_swarm();
    old.script() == new.script() && (leaves_default || returns_to_default)
}

/// Returns the first route of the deploy `own` whose target the `other` lacks.
fn exclusive_route<'a>(own: &'a StackDeploy, other: &StackDeploy) -> Option<&'a DeployRoute> {
    let has_same_target = |one: &DeployRoute, other: &DeployRoute| {
        let is_same_name = one.target.name() == other.target.name();
        (is_same_name && !one.target.differs_from(&other.target)) || one.keeps_host_of(other)
    };
    let others = &other.source.routes;
    own.source.routes.iter().find(|route| !others.iter().any(|it| has_same_target(route, it)))
}
