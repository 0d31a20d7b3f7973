//! Simulates `start-first` updates for the rules that report why they never finish.

use std::cell::OnceCell;

use swarm_plan_core::limit::Limit;
use swarm_plan_core::plan::Shortage;
use swarm_plan_core::rollout::{Containers, DeadEnd, DeadEndKind, Settled, dead_ends};
use swarm_plan_core::scheduler::{Schedule, Scheduled, TaskDisposition, TieBreaker};
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::Service;
use swarm_plan_core::stack::field::FieldValue;
use swarm_plan_core::stack::model::Text;
use swarm_plan_core::swarm::spec::Mode;
use swarm_plan_core::value::keyword::UpdateOrder;

use crate::behavior::message_format::backticked;
use crate::rules::advice::SuggestedAction;
use crate::rules::framework::edit::Patch;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::{RuleContext, StackOnCluster};
use crate::rules::placement::placing::first_obstacle;
use crate::rules::placement::tried_help::tried_help;
use crate::rules::placement::unknown::{disturbs_others, has_unknown_placement};

/// Reports each `start-first` update that waits forever for one of `causes`, such as a lack of memory for its
/// additional task. Several rules share this, and each passes the services that it checks (`should_check`) and its own
/// causes.
///
/// Each cause comes with the words for the message. If the simulation finds no remedy, the help offers
/// `stop-first`, or the `other_option`.
pub(super) fn report_blocked(
    should_check: fn(&Named<Service>) -> bool,
    deployment: &StackOnCluster,
    causes: &[(DeadEndKind, &str)],
    other_option: &str,
    context: &mut RuleContext,
) {
    let settled = OnceCell::new();
    let Some(simulation) = context.simulation else { return };
    for service in deployment.stack.services.iter().filter(|it| should_check(it)) {
        let FieldValue::Known(order) = service.update_order() else { continue };
        if UpdateOrder::parse(order) != Some(UpdateOrder::StartFirst) {
            continue;
        }

        // Either of two updates can get stuck. The first is any future one, with the spec that is being deployed. The
        // second is the one that this deploy starts, whose old tasks may reserve more than the new ones.
        let dead_end = find_dead_end(service, deployment, simulation.final_schedule(), &settled)
            .or_else(|| dead_end_of_deploy(service, deployment, context));
        if let Some(end) = dead_end
            && let Some((_, why)) = causes.iter().find(|(kind, _)| *kind == end.kind)
        {
            let tried = tried_help(Shortage::InUpdate, service, deployment, context);
            // If the old task holds a host port, the caller's advice about resources would not help.
            let other_option =
                (end.kind != DeadEndKind::StartFirstHostPort).then_some(other_option);
            // A help from the simulation already says what `stop-first` costs.
            let help = tried.unwrap_or_else(|| {
                SuggestedAction::StopFirst(order.place, service)
                    .help_with_caveats("use `order: stop-first`")
                    .or_maybe(other_option)
            });
            report_stuck_update(service, order, &end, why, help, context);
        }
    }
}

/// Returns where the update that this deploy starts gets stuck. A later update might fit, for example if the old tasks
/// reserve more than the new ones.
fn dead_end_of_deploy(
    service: &Named<Service>,
    deployment: &StackOnCluster,
    context: &RuleContext,
) -> Option<DeadEnd> {
    let end = context.simulation?.stuck_update(&deployment.spec(service)?.name)?;
    first_obstacle(service, deployment).is_none().then_some(end)
}

/// Simulates a later update of a `start-first` service, and returns the *dead end* at which it waits forever for room
/// for its additional task. For example, its one replica reserves 3 GiB of a node with 4 GiB.
///
/// This is for a service that fits until it is updated. Returns `None` if the update finishes, if the service doesn't
/// fit in the first place, or if the result would be uncertain.
///
/// `settled` caches the state of the swarm after the deploy, and holds `None` if the swarm is too large to simulate.
fn find_dead_end<'a>(
    service: &Named<Service>,
    deployment: &StackOnCluster<'a>,
    schedule: &'a Schedule<'a>,
    settled: &OnceCell<Option<Settled<'a>>>,
) -> Option<DeadEnd> {
    let scheduled =
        StackOnCluster { schedule: Some(schedule), ..*deployment }.scheduled(service)?;
    // Tasks that are pending without any update are left to the other rules about placement. A job has no rolling
    // update.
    if scheduled.pending() > 0 || scheduled.spec.mode.is_job() {
        return None;
    }
    // There is nothing to simulate if the additional task has room.
    if !is_blocked(schedule, scheduled) {
        return None;
    }
    // An obstacle, such as a constraint that no node meets or that can't be parsed, has nothing to do with updates.
    if first_obstacle(service, deployment).is_some() {
        return None;
    }
    // With a service of unknown size or place, the free room on the nodes is only a guess.
    if has_unknown_placement(service)
        || deployment.stack.services.iter().any(|it| disturbs_others(it))
    {
        return None;
    }

    let settled = settled.get_or_init(|| {
        let tasks: usize = schedule.services.iter().map(|it| it.tasks.len()).sum();
        deployment
            .stack
            .context
            .exceeded_limits
            .allows(Limit::UpdatedTasks, tasks)
            .then(|| Settled::new(deployment.cluster, schedule, deployment.networks))
    });
    dead_end(settled.as_ref()?, scheduled)
}

/// Reports a `start-first` update that never finishes, because its additional task finds no node. The finding is at
/// `order`, with a fix that changes it to `stop-first`.
///
/// `why` completes the message with the cause. `end` is the point at which the simulated update got stuck, and has the
/// scheduler's error, if there is one.
fn report_stuck_update(
    service: &Named<Service>,
    order: &Text,
    end: &DeadEnd,
    why: &str,
    help: Help,
    context: &mut RuleContext,
) {
    let patch = context
        .editable_entry_at(order.span())
        .and_then(|it| it.replace(UpdateOrder::StopFirst.as_str()));
    let fix = Patch::risky(patch, "use `stop-first`");
    let finding = context.report(
        order,
        format!("the next update of {} cannot finish: {why}", backticked(&service.name.value)),
    );
    finding.service = Some(service.name.value.clone());
    finding.help(help).fix(fix).note(
        "`start-first` starts a new task before it stops an old one. Swarm will wait forever \
         and will not roll back.",
    );
    if !end.sentence().is_empty() {
        context.quote_docker(end.sentence());
    }
}

/// Returns whether there is no room for the additional task that `start-first` needs. A global
/// service needs room on each of its nodes, and a replicated service on any node.
fn is_blocked(schedule: &Schedule, scheduled: &Scheduled) -> bool {
    let own = || {
        scheduled
            .tasks
            .iter()
            .filter(|it| matches!(it.fate, TaskDisposition::Kept | TaskDisposition::Placed))
    };
    let refuses = |node: u32| !schedule.verdict(scheduled, node).refusals.is_empty();
    match scheduled.spec.mode {
        Mode::Global(_) => own().filter_map(|it| it.node).any(refuses),
        _ => own().next().is_some() && schedule.candidates(scheduled).all(|it| !it.is_free),
    }
}

/// Simulates a forced update of the service, and returns the first point at which it gets stuck.
fn dead_end(settled: &Settled, scheduled: &Scheduled) -> Option<DeadEnd> {
    let mut after = scheduled.spec.clone();
    after.task_template.force_update = after.task_template.force_update.wrapping_add(1);
    let timeline = settled.update(&after, Containers::default(), TieBreaker::ByName);
    let ends = dead_ends(&after, timeline.course(scheduled.name)?);
    ends.into_iter().next()
}
