//! Finds a deploy that goes to another swarm than before.

use crate::deploy::{StackDeploy, relativize_path};
use crate::deploy_tools::Tool;
use crate::repository::discovery::DeployRoute;
use crate::rules::framework::change::NewDestination;

/// Returns the destination that replaces one of the `old` deploy. A further way to deploy the stack is no move.
pub(super) fn between(old: &StackDeploy, new: &StackDeploy) -> Option<NewDestination> {
    let script = old.script().and(new.script())?;
    let from = &exclusive_route(old, new)?.target;
    let to = &exclusive_route(new, old)?.target;

    // `DOCKER_HOST=ssh://${HOST}` might still be the same swarm.
    let has_variable = [from, to].iter().filter_map(|it| it.name()).any(|it| it.contains("${"));
    // A play always has hosts, so a role without any only means that we cannot tell which play runs it.
    let changes_default = new.source.method.tool() != Tool::Ansible
        && old.script() == new.script()
        && (from.name().is_none() && to.selects_swarm()
            || to.name().is_none() && from.selects_swarm());

    Some(NewDestination {
        is_known: !has_variable && (from.differs_from(to) || changes_default),
        old: from.name().cloned(),
        new: to.name().cloned(),
        is_certain: from.differs_from(to) && !has_variable,
        script: relativize_path(new.source.root.join(script)).display().to_string(),
    })
}

/// Returns the first route of the deploy `own` whose target the `other` lacks.
fn exclusive_route<'a>(own: &'a StackDeploy, other: &StackDeploy) -> Option<&'a DeployRoute> {
    own.source.routes.iter().find(|DeployRoute { target, .. }| {
        let mut others = other.source.routes.iter().map(|route| &route.target);
        others.all(|it| it.name() != target.name() || it.differs_from(target))
    })
}
