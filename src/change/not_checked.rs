//! Lists what a comparison could not check.

use rustc_hash::FxHashSet;
use swarm_plan_core::plan::diff::{self, Diff, Object};
use swarm_plan_core::source::Sources;
use swarm_plan_core::stack::Stack;

use crate::analysis::not_checked::{GapKind, NotChecked};
use crate::analysis::outcome::starts_tasks;
use crate::change::history::FixedRejection;
use crate::change::old_state::OldState;
use crate::deploy::{DeployInputs, lookups};
use crate::remote::engine::may_hide_objects;
use crate::rules::framework::change::ChangeFacts;

/// Returns the checks that could not be made for the services that change.
pub(crate) fn not_checked(
    inputs: &DeployInputs,
    old: &OldState,
    stack: &Stack,
    sources: &Sources,
    diff: &Diff,
    change: &ChangeFacts,
    has_simulated_placement: bool,
) -> NotChecked {
    let changed = started_services(diff);
    let mut part = stack.clone();
    part.services.retain(|it| changed.contains(it.name.value.as_str()));
    let mut gaps = inputs.not_checked(&part, sources, has_simulated_placement);

    // Failed registry lookups matter for all services, because a new digest restarts an otherwise unchanged one.
    gaps.add(GapKind::ImageLookups, lookups::failures(stack, sources));
    // Portainer's API hides the objects of other teams, so one that looks new might exist.
    let engine_address = &old.running.name;
    if may_hide_objects(engine_address) {
        let created = diff.changes().filter(|it| it.outcome == diff::Outcome::Create);
        gaps.add(GapKind::HiddenObjects, created.map(|it| &it.name));
    }
    // Some tools have options such as "Prune services" in their web interface, where we cannot see them.
    if inputs.deploy.method.tool().has_switches() {
        add_unknown_switches(&mut gaps, inputs, old, diff);
    }

    // When files are compared with files, an inferred stack name is the same on both sides and does not matter.
    if old.stack.is_some() {
        gaps.remove(GapKind::StackName);
    }
    // External objects only matter here for tasks that will start.
    if changed.is_empty() {
        for kind in [GapKind::ExternalNetworks, GapKind::ExternalSecrets, GapKind::ExternalConfigs]
        {
            gaps.remove(kind);
        }
    }

    // Add the changed files whose effect is unknown, and the inputs that the change removes.
    gaps.add(GapKind::ChangedFiles, &change.unfollowed);
    gaps.add(GapKind::ChangedFiles, change.stale_configs.values().flatten());
    gaps.add_lost(&change.lost, &inputs.deploy.label());

    // A version that Docker rejects never ran, so we do not know what runs.
    let lacks_history = old.fixed_rejection == Some(FixedRejection::WithoutHistory);
    if lacks_history || old.stack.as_ref().is_some_and(|it| it.is_refused) {
        gaps.add(GapKind::RunningState, [&inputs.name]);
    }
    gaps
}

/// Returns the keys of the services of which a deploy may start a task.
fn started_services<'a>(diff: &'a Diff) -> FxHashSet<&'a str> {
    let services = diff.changes().filter(|it| it.object == Object::Service && starts_tasks(it));
    services.filter_map(|it| it.key.as_deref()).collect()
}

/// Adds the services whose fate depends on a switch of the deploy tool that is not known.
fn add_unknown_switches(gaps: &mut NotChecked, inputs: &DeployInputs, old: &OldState, diff: &Diff) {
    let flags = inputs.deploy.flags();
    if flags.prune.is_none() {
        let left = diff.left.iter().filter(|it| it.object == Object::Service);
        gaps.add(GapKind::PruneSwitch, left.map(|it| &it.name));
    }

    if flags.resolve_image.is_none() && old.stack.is_none() {
        let services = diff.changes().filter(|it| it.object == Object::Service);
        let kept = services.filter(|it| it.outcome < diff::Outcome::Create);
        gaps.add(GapKind::PullSwitch, kept.map(|it| &it.name));
    }
}
