//! Finds the services that a change deploys for the first time, so that advice need not protect their tasks or data.

use std::collections::BTreeSet;

use swarm_plan_core::image::image_repository_name;
use swarm_plan_core::plan::diff::{Change, Diff, Object, Outcome, Remark};
use swarm_plan_core::swarm::spec::ServiceSpec;
use swarm_plan_lint::rules::framework::change::ChangeFacts;

use crate::change::old_state::OldState;

/// Returns the keys of the services that a deploy creates for the first time, so that advice need not protect their
/// data. Leaves out those that may run already under another name or in another stack.
///
/// For example, if a change removes `db` and adds `database`, both with the image `postgres`, then `database` is not
/// new: it probably continues `db`, and needs its data.
pub fn new_services<'a>(diff: &'a Diff, old: &OldState, facts: &ChangeFacts) -> BTreeSet<&'a str> {
    // If Docker rejects the old files, the diff can show a service as created although an older version of it runs.
    let is_past_unknown = old.stack().is_some_and(|it| it.is_refused || it.is_guessed());
    // A service that a renamed stack creates may continue one that runs under the old name.
    let is_stack_renamed = facts.abandoned_stack.is_some()
        || facts
            .deploy
            .as_ref()
            .is_some_and(|it| it.former_stack.is_some() || it.earlier_name.is_some());
    let services = diff.changes().filter(|it| it.object == Object::Service);
    let created: Vec<&Change> = services.filter(|it| it.outcome == Outcome::Create).collect();
    if is_past_unknown || is_stack_renamed || created.is_empty() {
        return BTreeSet::new();
    }

    let leaving_programs = leaving_programs(diff, old);
    let is_renamed =
        |change: &Change| change.remarks.iter().any(|it| matches!(it, Remark::RenamedFrom { .. }));
    let may_have_predecessor = |key: &str| {
        diff.specs.services.get(key).is_none_or(|it| leaving_programs.contains(program(it)))
    };
    let keys = created.into_iter().filter(|it| !is_renamed(it)).filter_map(|it| it.key.as_deref());
    keys.filter(|it| !may_have_predecessor(it)).collect()
}

/// Returns the [`program`] of each service that the change takes out of this stack, whether it is pruned or keeps
/// running, or out of another stack of the swarm.
fn leaving_programs<'a>(diff: &'a Diff, old: &'a OldState) -> BTreeSet<&'a str> {
    let left_running =
        diff.left.iter().filter(|it| it.object == Object::Service).map(|it| &it.name);
    let services = diff.changes().filter(|it| it.object == Object::Service);
    let pruned = services.filter(|it| it.outcome == Outcome::Delete).map(|it| &it.name);
    let leaving_here = left_running.chain(pruned).filter_map(|it| diff.running.service(it));
    let leaving_elsewhere = old.change_context().departed.iter().flat_map(|it| it.services());
    leaving_here.chain(leaving_elsewhere).map(|it| program(&it.spec)).collect()
}

/// Returns the image of a service without its tag.
fn program(service: &ServiceSpec) -> &str {
    image_repository_name(&service.task_template.container_spec.image)
}
