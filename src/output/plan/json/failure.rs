//! Simulated node failures in the JSON output of `plan`.

use serde::Serialize;
use swarm_plan_core::plan::{self, Lost, Outcome, Plan};

use crate::output::plan::wording;

#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub(super) struct FailureJson<'a> {
    kind: FailureKind,
    /// The failed nodes or zone, as text.
    lost: String,
    /// The result as text.
    text: String,
    /// The names of the failed nodes in the inventory.
    nodes: Vec<&'a str>,
    /// Whether all tasks run again, with their data.
    survived: bool,
    /// The number of managers that can still reach each other.
    managers: usize,
    quorum: bool,
    moves: Vec<Move<'a>>,
    services: Vec<AffectedService<'a>>,
}

#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "kebab-case")]
enum FailureKind {
    Node,
    Zone,
    Host,
    Managers,
    Asked,
}

#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
struct Move<'a> {
    /// The name of the service in the swarm, such as `shop_web`.
    service: &'a str,
    /// The number of a replicated task; null for tasks of global services.
    slot: Option<u64>,
    /// The name of the failed node in the inventory.
    from: &'a str,
    to: Option<&'a str>,
    outcome: MoveOutcome,
    /// Docker's message for a pending task.
    message: Option<&'a str>,
    /// Volumes and directories on the failed node.
    left_behind: &'a [String],
    /// The ports in host mode that no longer answer at the address of the old node. Absent if there are none.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[cfg_attr(test, schemars(default))]
    moved_ports: Vec<u32>,
}

#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "kebab-case")]
enum MoveOutcome {
    Moved,
    Pending,
    NoQuorum,
    NotMoved,
    NotRestarted,
    Gone,
}

#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
struct AffectedService<'a> {
    /// The name of the service in the swarm, such as `shop_web`.
    service: &'a str,
    /// The number of running tasks before.
    before: usize,
    /// The number of running tasks immediately after the failure.
    at_once: usize,
    /// The number of running tasks after recovery.
    after: usize,
    /// The time from the failure to recovery; null if Swarm replaces nothing.
    back_after_ms: Option<u64>,
    /// Only in `what_if`: whether `after` depends on the random order in which Swarm schedules
    /// services.
    #[serde(skip_serializing_if = "Option::is_none")]
    varies: Option<bool>,
}

impl<'a> FailureJson<'a> {
    /// Converts a simulated failure to its JSON form.
    pub(super) fn new(plan: &'a Plan, failure: &'a plan::Failure) -> Self {
        let kind = match failure.lost {
            Lost::Node(_) => FailureKind::Node,
            Lost::Zone(_) => FailureKind::Zone,
            Lost::Host(_) => FailureKind::Host,
            Lost::Managers(..) => FailureKind::Managers,
            Lost::Asked { .. } => FailureKind::Asked,
        };

        // Only for `--down` and `--drain`, mark the services whose recovery depends on Swarm's random choices.
        let varying = matches!(failure.lost, Lost::Asked { .. }).then(|| plan.left_to_chance());
        let hit = |hit: &plan::Hit| AffectedService {
            varies: varying.as_ref().map(|it| it.contains(&hit.service)),
            service: plan.services[hit.service].name,
            before: hit.before,
            at_once: hit.at_once,
            after: hit.after,
            back_after_ms: hit.back_after,
        };

        Self {
            kind,
            lost: wording::lost_short(plan, &failure.lost),
            text: wording::summary(plan, failure),
            nodes: failure.nodes.iter().map(|it| plan.node(*it)).collect(),
            survived: failure.is_survived(),
            managers: failure.managers,
            quorum: failure.has_quorum,
            moves: failure.moves.iter().map(|it| task_move(plan, it)).collect(),
            services: failure.hits.iter().map(hit).collect(),
        }
    }
}

/// Converts to JSON what becomes of one task when its node is lost: where it moves to, or why it does not.
fn task_move<'a>(plan: &'a Plan, moved: &'a plan::DisplacedTask) -> Move<'a> {
    let (outcome, to, message) = match &moved.outcome {
        Outcome::To(node) => (MoveOutcome::Moved, Some(plan.node(*node)), None),
        Outcome::Pending(..) => {
            (MoveOutcome::Pending, None, moved.outcome.message().map(AsRef::as_ref))
        }
        Outcome::NoQuorum => (MoveOutcome::NoQuorum, None, None),
        Outcome::NotMoved => (MoveOutcome::NotMoved, None, None),
        Outcome::NotRestarted => (MoveOutcome::NotRestarted, None, None),
        Outcome::Gone => (MoveOutcome::Gone, None, None),
    };

    Move {
        service: plan.services[moved.service].name,
        slot: moved.slot,
        from: plan.node(moved.from),
        to,
        outcome,
        message,
        left_behind: &moved.left_behind,
        moved_ports: plan.moved_ports(moved).into_iter().collect(),
    }
}
