//! Finds a deploy that goes to another swarm than before.

use crate::deploy::{StackDeploy, relative};
use crate::rules::framework::change::NewDestination;

/// Returns the destination that replaces one of the `old` deploy. A further way to deploy the stack is no move.
pub(super) fn between(old: &StackDeploy, new: &StackDeploy) -> Option<NewDestination> {
    let script = old.script().and(new.script())?;
    let [from, to] = [(old, new), (new, old)].map(|(own, other)| {
        let mut targets = own.routes.iter().map(|it| &it.target);
        targets.find(|own| {
            other
                .routes
                .iter()
                .all(|it| it.target.name() != own.name() || it.target.differs_from(own))
        })
    });
    let (from, to) = from.zip(to)?;
    let has_variable = [from, to].iter().filter_map(|it| it.name()).any(|it| it.contains("${"));
    let changes_default = old.script() == new.script()
        && (from.name().is_none() && to.selects_swarm()
            || to.name().is_none() && from.selects_swarm());

    Some(NewDestination {
        is_known: !has_variable && (from.differs_from(to) || changes_default),
        old: from.name().cloned(),
        new: to.name().cloned(),
        is_certain: from.differs_from(to) && !has_variable,
        script: relative(new.root.join(script)).display().to_string(),
    })
}
