//! Lists what a comparison could not check.

use rustc_hash::FxHashSet;
use swarm_plan_core::plan::diff::{self, Diff, Object};
use swarm_plan_core::source::Sources;
use swarm_plan_core::stack::Stack;
use swarm_plan_lint::analysis::gaps::{Gap, GapKind, Gaps};
use swarm_plan_lint::analysis::outcome::starts_tasks;
use swarm_plan_lint::behavior::calls::ServiceCalls;
use swarm_plan_lint::behavior::listening::may_set_port;
use swarm_plan_lint::behavior::program_settings::{ProgramSetting, may_name_path};
use swarm_plan_lint::behavior::running_commit::RunningCommit;
use swarm_plan_lint::behavior::service_update::ServiceUpdate;
use swarm_plan_lint::behavior::traefik::is_traefik;
use swarm_plan_lint::rules::framework::change::ChangeFacts;

use crate::change::history::FixedRejection;
use crate::change::lost_inputs::add_lost_inputs;
use crate::change::old_state::OldState;
use crate::deploy::{DeployInputs, lookups};
use crate::remote::engine::may_hide_objects;

/// Returns what could not be checked about deploying `stack` after `old`: the skipped checks of the services that start
/// tasks, and what is unknown about images, the deploy tool, the changed files and the running state.
pub fn gaps(
    inputs: &DeployInputs,
    old: &OldState,
    stack: &Stack,
    sources: &Sources,
    diff: &Diff,
    change: &ChangeFacts,
    has_simulated_placement: bool,
) -> Gaps {
    let started = started_services(diff);
    let mut started_part = stack.clone();
    started_part.services.retain(|it| started.contains(it.name.value.as_str()));
    let mut gaps = inputs.gaps(&started_part, sources, has_simulated_placement);

    // Failed registry lookups matter for all services, because a new digest restarts an otherwise unchanged one.
    gaps.add(GapKind::ImageLookups, lookups::failures(stack, sources));
    // Portainer's API hides the objects of other teams, so one that looks new might exist.
    let engine_address = old.name();
    if may_hide_objects(engine_address) {
        let created = diff.changes().filter(|it| it.outcome == diff::Outcome::Create);
        gaps.add(GapKind::HiddenObjects, created.map(|it| &it.name));
    }
    // Some tools have options such as "Prune services" in their web interface, where we cannot see them.
    if inputs.deploy.source.method.tool().has_switches() {
        add_unknown_switches(&mut gaps, inputs, old, diff);
    }

    // When files are compared with files, an inferred stack name is the same on both sides and does not matter.
    if old.stack().is_some() {
        gaps.remove(GapKind::StackName);
    }
    // External objects only matter here for tasks that will start.
    if started.is_empty() {
        for kind in [GapKind::ExternalNetworks, GapKind::ExternalSecrets, GapKind::ExternalConfigs]
        {
            gaps.remove(kind);
        }
    }

    let files_with_unknown_effect = change.unfollowed_files().iter().map(|it| &it.path);
    let configs_not_reloaded =
        change.files.iter().flat_map(|it| it.stale_configs.values().flatten());
    gaps.add(GapKind::ChangedFiles, files_with_unknown_effect);
    gaps.add(GapKind::ChangedFiles, configs_not_reloaded);
    add_lost_inputs(&mut gaps, change.lost_inputs(), &inputs.deploy.label());

    // If the commit that a service runs is unknown for a reason that the user can fix, such as a shallow clone, say so
    // once for the whole stack.
    let mut fixable_reasons = change.running.services.values().filter_map(|it| match &it.commit {
        RunningCommit::Unknown(reason) => reason.with_cure(),
        _ => None,
    });
    gaps.add(
        GapKind::RunningCommit,
        fixable_reasons.next().map(|it| Gap::new(inputs.name.clone(), it, None)),
    );

    // If Docker rejects the old stack files, they were never deployed, and we do not know what runs instead.
    if is_rejected_version(old) {
        gaps.add(GapKind::RunningState, [&inputs.name]);
    }
    gaps
}

/// Returns the names of the changed variables that could not be checked, because a snapshot of the swarm has only the
/// hashes of their old values.
///
/// Only those count whose old values a rule might read: ports, data paths, Traefik's options, and addresses of other
/// services. For example, `PGDATA` says where the data was, but nothing follows from the old `LOG_LEVEL`.
pub fn hashed_settings(diff: &Diff, stack: &Stack, calls: &ServiceCalls) -> Vec<String> {
    let mut names = Vec::new();
    for update in ServiceUpdate::all(diff, stack).into_iter().filter(|it| it.is_edited()) {
        let service = update.service;
        let settings = ProgramSetting::all(service);
        let has_mounts = !update.old.task_template.container_spec.mounts.is_empty();
        let is_address = |name: &str| {
            let mut outgoing =
                calls.connections().filter(|it| it.caller.service == service.name.value);
            outgoing.any(|it| it.setting == name && it.target().is_some())
        };

        for name in update.hashed_variables() {
            // A removed variable has no new value that shows what it is for, so only its name can be used.
            let new_setting = settings.iter().find(|it| it.name == name);
            let may_be_port = may_set_port(&name, new_setting.map_or("", |it| &it.value));
            let may_be_path =
                new_setting.map_or_else(|| may_name_path(&name), ProgramSetting::is_path);
            let may_locate_data = has_mounts && may_be_path;
            let configures_traefik = || is_traefik(service) && name.starts_with("TRAEFIK_");
            if may_be_port || may_locate_data || configures_traefik() || is_address(&name) {
                names.push(name);
            }
        }
    }
    names
}

/// Whether `old` comes from stack files that Docker rejects. Such files do not show what is running.
fn is_rejected_version(old: &OldState) -> bool {
    let has_no_accepted_version = old.fixed_rejection() == Some(&FixedRejection::WithoutHistory);
    let fails_to_load = old.stack().is_some_and(|it| it.is_refused);
    has_no_accepted_version || fails_to_load
}

/// Returns the keys of the services of which a deploy may start a task.
fn started_services<'a>(diff: &'a Diff) -> FxHashSet<&'a str> {
    let services = diff.changes().filter(|it| it.object == Object::Service && starts_tasks(it));
    services.filter_map(|it| it.key.as_deref()).collect()
}

/// Adds the services whose fate depends on a switch of the deploy tool that is not known.
fn add_unknown_switches(gaps: &mut Gaps, inputs: &DeployInputs, old: &OldState, diff: &Diff) {
    let flags = inputs.deploy.flags();
    if flags.prune.is_none() {
        let left = diff.left.iter().filter(|it| it.object == Object::Service);
        gaps.add(GapKind::PruneSwitch, left.map(|it| &it.name));
    }

    if flags.resolve_image.is_none() && old.stack().is_none() {
        let services = diff.changes().filter(|it| it.object == Object::Service);
        let kept = services.filter(|it| it.outcome < diff::Outcome::Create);
        gaps.add(GapKind::PullSwitch, kept.map(|it| &it.name));
    }
}
