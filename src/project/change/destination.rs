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
    let from = &exclusive_route(old, new)?.target;
    let to = &exclusive_route(new, old)?.target;

    // `DOCKER_HOST=ssh://${HOST}` might still be the same swarm.
    let has_variable = [from, to].iter().filter_map(|it| it.name()).any(|it| it.contains("${"));
    let names_other_swarm = from.differs_from(to);
    // Without a name, a deploy goes wherever the Docker client points.
    let leaves_default = from.name().is_none() && to.selects_swarm();
    let returns_to_default = to.name().is_none() && from.selects_swarm();
    // An Ansible play always has hosts, so a role without any only means that we cannot tell which play runs it.
    let is_ansible = new.source.method.tool() == Tool::Ansible;
    // Otherwise, it counts as a move if one and the same script gains or loses its `--context prod`.
    let is_same_script = old.script() == new.script();
    let changes_default = !is_ansible && is_same_script && (leaves_default || returns_to_default);

    // Such a move is known, but not certain: the Docker client might already point to `prod`.
    Some(NewDestination {
        is_known: !has_variable && (names_other_swarm || changes_default),
        old: from.name().cloned(),
        new: to.name().cloned(),
        is_certain: !has_variable && names_other_swarm,
        script: relativize_path(new.source.root.join(script)).display().to_string(),
    })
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
