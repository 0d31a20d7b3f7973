//! The sentences that accompany the steps of a release.

use swarm_plan_core::plan::diff::{Object, Outcome};
use swarm_plan_core::swarm::lifetime::has_health_check;
use swarm_plan_core::swarm::spec::ServiceSpec;
use swarm_plan_lint::rules::framework::restore::Restore;

use crate::review::release::ReleaseFacts;
use crate::review::release::commands::cost_of_removal;
use crate::review::release::steps::Step;
use crate::review::release::stops::unscalable_callers;
use crate::review::text::join_abbreviated;

/// Returns the notes that precede the `steps` of a release: what the user must do first, and what the steps cost, such
/// as the downtime of a removed service. Secrets are masked.
pub(super) fn of_steps(steps: &[Step], facts: ReleaseFacts) -> Vec<String> {
    let waits_for_dump = matches!(steps.first(), Some(Step::AwaitDump(_)));
    let mut notes = Vec::new();
    for step in steps {
        match step {
            // No step stops for a dump, so the user must have made one of each database that still needs it.
            Step::AwaitRestore(restores) if !waits_for_dump => {
                notes.extend(last_chance_to_dump(restores, facts));
            }
            // An heir is a service that newly takes a published port or the storage of a removed one.
            Step::Remove { specs, is_for_heir, .. } => {
                notes.extend(
                    specs.iter().filter_map(|it| cost_of_removal(it, *is_for_heir, facts.diff)),
                );
            }
            Step::Deploy(_)
            | Step::RenewLogins(_)
            | Step::AwaitDump(_)
            | Step::Lock { .. }
            | Step::AwaitRestore(_)
            | Step::Unlock(_) => {}
        }
    }
    // Without a health check, the step for one member of a cluster can end before that member is ready.
    notes.extend(members_without_check(facts));
    notes.iter().map(|it| facts.mask.message(it)).collect()
}

/// Returns the sentences about the databases that the steps replace without a stop, because no writer runs.
fn last_chance_to_dump(restores: &[&Restore], facts: ReleaseFacts) -> Vec<String> {
    let replaced: Vec<_> = restores.iter().copied().filter(|it| it.needs_dump).collect();
    if replaced.is_empty() {
        return Vec::new();
    }
    let names = join_abbreviated(
        &replaced.iter().map(|it| facts.shown_key(&it.database)).collect::<Vec<_>>(),
    );
    let sentence =
        format!("No writer of {names} runs, so the steps assume that you have dumped the data.");
    std::iter::once(sentence).chain(unscalable_callers(&replaced, facts)).collect()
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
