//! The sentences that accompany the steps of a release.

use swarm_plan_core::plan::diff::{Object, Outcome};
use swarm_plan_core::swarm::lifetime::has_health_check;
use swarm_plan_core::swarm::spec::ServiceSpec;

use crate::review::release::ReleaseFacts;
use crate::review::release::commands::cost_of_removal;
use crate::review::release::steps::Step;
use crate::review::text::join_abbreviated;

/// Returns the sentences about what the `steps` need first, and what they cost.
pub(super) fn of_steps(steps: &[Step], facts: ReleaseFacts) -> Vec<String> {
    let mut notes = Vec::new();
    for step in steps {
        match step {
            Step::Wait(restore) if !restore.is_overdue => notes.push(format!(
                "Before the first step, stop the writers and dump the data that {} needs, because the steps stop for its restore.",
                restore.service
            )),
            Step::Remove { specs, is_for_heir, .. } => {
                notes.extend(specs.iter().filter_map(|it| cost_of_removal(it, *is_for_heir, facts.diff)));
            }
            Step::Deploy(_) | Step::RenewLogins(_) | Step::Wait(_) => {}
        }
    }
    notes.extend(members_without_check(facts));
    notes.iter().map(|it| facts.mask.message(it)).collect()
}

/// Returns a sentence about the members of a cluster whose steps can end too early.
fn members_without_check(ReleaseFacts { diff, dependencies, .. }: ReleaseFacts) -> Option<String> {
    let restarted =
        diff.changes().filter(|it| it.object == Object::Service && it.outcome == Outcome::Restart);
    let members = restarted
        .filter(|it| dependencies.is_member(&it.name))
        .filter_map(|it| diff.specs.services.get(it.key.as_ref()?));

    let is_unchecked = |spec: &&ServiceSpec| {
        !has_health_check(spec) && spec.update_config.iter().all(|it| it.monitor == 0)
    };
    let unchecked: Vec<_> =
        members.filter(is_unchecked).map(|it| diff.specs.facts.shown_name(&it.name)).collect();
    if unchecked.is_empty() {
        return None;
    }

    Some(format!(
        "Without a health check, a step can end before its member is ready. Give {} an \
         `update_config.monitor` that outlasts the start.",
        join_abbreviated(&unchecked)
    ))
}
