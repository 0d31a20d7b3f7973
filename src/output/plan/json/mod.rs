//! The JSON output of `plan`. These types and their comments generate `schemas/plan.schema.json`.
//!
//! Start with `plan_fields`, which assembles the document from the parts in the other files.

mod failure;
mod limits;
mod node;
mod pending;
mod placement;
mod update;

use std::io;

use serde::Serialize;
use termcolor::WriteColor;

use crate::output::finding_json::StatusFindingJson;
use crate::output::plan::json::failure::FailureJson;
use crate::output::plan::json::limits::{AddressesJson, CapacityJson, QuorumJson};
use crate::output::plan::json::node::NodeJson;
use crate::output::plan::json::pending::PendingJson;
use crate::output::plan::json::placement::{LeavingTaskJson, ServiceJson, TaskJson};
use crate::output::plan::json::update::UpdateJson;
use crate::output::plan::wording;
#[cfg(test)]
use crate::output::schema;
use crate::output::status_symbols::{StatusSymbol, verdict_word};
use crate::review::connections::Connections;
use crate::review::simulation::SwarmPlan;
use swarm_plan_core::plan::{self, Plan};
use swarm_plan_lint::analysis::gaps::Gaps;
use swarm_plan_lint::analysis::requests::InboundRoutes;
use swarm_plan_lint::deploy_tools::command::SwarmSelection;
use swarm_plan_lint::masking::escape::write_json;

const SCHEMA: &str = "swarm-plan/plan/1";

/// The predicted result of a deploy. New versions only add fields.
#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
struct Document<'a> {
    #[serde(flatten)]
    plan: PlanFields<'a>,
    /// If several stacks are planned together, their names in the order of their deploys.
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    stacks: &'a [&'a str],
    /// The label of each deploy, such as `shop (production)`. Absent if each label is just the name of its stack.
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    labels: &'a [&'a str],
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, schemars(with = "Option<schema::findings::GapsSchema>"))]
    #[serde(rename = "not_checked")]
    gaps: Option<&'a Gaps>,
    /// The findings of `check` that affect the verdict.
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    findings: Vec<StatusFindingJson>,
    #[serde(flatten)]
    connections: &'a Connections,
    /// The steps of a safe order for the update, each with the names of its services. Swarm itself updates all
    /// at the same time. Absent if none of them needs another.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[cfg_attr(test, schemars(default))]
    safe_order: Vec<Vec<&'a str>>,
    /// Whether there is no inventory, so that the nodes are the fewest that can run the stacks.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    assumed_nodes: bool,
    /// If the stacks run on several swarms, or are alternatives, a document like this one for each other.
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    other_swarms: &'a [serde_json::Value],
}

/// The fields that the output of `plan` shares with the plan in the output of `diff`.
#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
struct PlanFields<'a> {
    #[cfg_attr(test, schemars(extend("const" = SCHEMA)))]
    schema: &'static str,
    /// The version of swarm-plan.
    version: &'static str,
    /// The name of the stack.
    stack: &'a str,
    summary: Summary<'a>,
    /// All tasks that run or must run, including those of other stacks.
    placement: Vec<TaskJson<'a>>,
    /// Tasks that stop.
    leaving: Vec<LeavingTaskJson<'a>>,
    services: Vec<ServiceJson<'a>>,
    pending: Vec<PendingJson<'a>>,
    /// 2 deploy orders of the services, if one has more pending tasks than the other. Docker uses a
    /// random order. Null if there are none.
    order: Option<Order<'a>>,
    nodes: Vec<NodeJson<'a>>,
    /// How Swarm replaces the tasks of each service, in this deploy or in the next one that changes
    /// the service.
    update: Vec<UpdateJson<'a>>,
    /// The jobs of the stack.
    jobs: Vec<Job<'a>>,
    assumptions: Assumptions,
    /// The result if a node, a zone or a pair of managers fails.
    failures: Vec<FailureJson<'a>>,
    /// The number of failures that the plan does not simulate, because the swarm is large.
    failures_left_out: usize,
    /// The result if the nodes of `--down` and `--drain` fail.
    what_if: Option<FailureJson<'a>>,
    quorum: QuorumJson<'a>,
    addresses: Vec<AddressesJson<'a>>,
    capacity: Vec<CapacityJson<'a>>,
    /// Requirements in the settings that the plan does not meet.
    breaches: Vec<String>,
}

#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
struct Summary<'a> {
    /// `doubtful`: it can fail in some cases, or during the next update.
    #[cfg_attr(test, schemars(extend("enum" = schema::VERDICTS)))]
    verdict: &'static str,
    /// The verdict as text, without the name of the stack.
    text: &'a str,
    /// The problems of the plan.
    causes: Vec<Cause<'a>>,
    /// Whether the exit code is 0.
    succeeds: bool,
    /// The number of tasks of the stack.
    tasks: u64,
    pending: usize,
    /// Whether the plan simulates only one possible result, because the swarm is large.
    abridged: bool,
    /// The parts that the plan does not simulate, because the swarm is large.
    left_out: Option<String>,
}

#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
struct Cause<'a> {
    #[cfg_attr(test, schemars(extend("enum" = schema::VERDICTS)))]
    verdict: &'static str,
    text: &'a str,
}

/// The assumed times of containers during an update.
#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[expect(clippy::struct_field_names, reason = "the unit belongs to the name")]
struct Assumptions {
    pull_ms: u64,
    start_ms: u64,
    /// The time from the stop signal until the container exits.
    stop_ms: u64,
    /// The fixed time before Docker sends the stop signal to a task on a network.
    withdrawal_ms: u64,
    /// The run time of a job's task.
    work_ms: u64,
}

#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
struct Job<'a> {
    /// The name of the service in the swarm, such as `shop_web`.
    service: &'a str,
    /// The maximum number of tasks at the same time.
    at_once: u64,
    /// The number of tasks that must succeed.
    total: u64,
    /// The number of tasks that can succeed.
    completed: u64,
    /// Null if some tasks stay pending.
    duration_ms: Option<u64>,
}

#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
struct Order<'a> {
    /// The names of the services in the order with fewer pending tasks.
    better: Vec<&'a str>,
    better_pending: usize,
    /// The names of the services in the order with more pending tasks.
    worse: Vec<&'a str>,
    worse_pending: usize,
    /// The services with pending tasks in the worse order.
    waiting: Vec<&'a str>,
    /// The number of tested orders.
    tried: usize,
    /// The number of tested orders with more pending tasks than the better one.
    failing: usize,
    /// Whether the same order can also have different results, because Swarm chooses randomly
    /// between equal nodes.
    luck: bool,
    /// These facts as text.
    text: String,
    /// Fixes that make the order irrelevant.
    remedies: Vec<String>,
}

/// Writes the output of `plan --format json` for one swarm.
pub(super) fn write(planned: &SwarmPlan, out: &mut dyn WriteColor) -> io::Result<()> {
    // Without an inventory, the simulation assumes some nodes. Other reports can hide the result on those, but JSON
    // always has it, and sets `assumed_nodes`.
    let verdict = wording::verdict(&planned.showing_nodes());
    let document = Document {
        connections: planned.connections,
        plan: plan_fields(planned, &verdict),
        assumed_nodes: planned.assumed_nodes.is_some(),
        safe_order: wording::safe_order(planned),
        other_swarms: &[],
        stacks: planned.stacks,
        labels: planned.telling_labels(),
        gaps: planned.gaps,
        findings: planned.status_findings.iter().map(StatusFindingJson::from).collect(),
    };

    write_json(out, &document)?;
    writeln!(out)
}

/// The parts of the document that a page takes from the plan for the remaining nodes.
#[derive(Default, Serialize)]
pub(super) struct RoomJson<'a> {
    update: Vec<UpdateJson<'a>>,
    capacity: Vec<CapacityJson<'a>>,
}

impl<'a> RoomJson<'a> {
    pub(super) fn of(planned: &SwarmPlan<'a>) -> Self {
        let plan = planned.plan;
        Self {
            update: plan.updates.iter().map(|it| update::update(planned, it)).collect(),
            capacity: plan.capacities.iter().map(|it| limits::capacity(plan, it)).collect(),
        }
    }
}

/// A plan inside another document. Its fields are computed only when it is serialized.
pub(in crate::output) struct PlanJson<'a> {
    pub(in crate::output) plan: &'a Plan<'a>,
    pub(in crate::output) swarm: &'a SwarmSelection,
    pub(in crate::output) entrances: &'a InboundRoutes,
}

impl Serialize for PlanJson<'_> {
    fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let Self { plan, swarm, entrances } = *self;
        let simulation = SwarmPlan::of_simulation(plan, swarm);
        let verdict = wording::verdict(&simulation);
        plan_fields(&SwarmPlan { entrances, ..simulation }, &verdict).serialize(serializer)
    }
}

/// Describes a better and a worse order in which Docker might deploy the services, which leave different numbers of
/// tasks pending. Returns `None` if the plan has found no such difference.
fn order<'a>(planned: &SwarmPlan<'a>) -> Option<Order<'a>> {
    let plan = planned.plan;
    let order = plan.order.as_ref()?;
    let names = |them: &[usize]| them.iter().map(|it| plan.services[*it].name).collect();

    // The remedies are worded for the first service that has pending tasks in the worse order.
    let waiting = order.waiting.first().map_or(0, |(service, _)| *service);
    Some(Order {
        better: names(&order.better),
        better_pending: order.better_pending,
        worse: names(&order.worse),
        worse_pending: order.worse_pending,
        waiting: order.waiting.iter().map(|(service, ..)| plan.services[*service].name).collect(),
        tried: order.tried,
        failing: order.failing,
        luck: order.is_luck,
        text: wording::order(plan, order),
        remedies: plan
            .order_remedies
            .iter()
            .map(|it| planned.remedy_writer(waiting).line(it))
            .collect(),
    })
}

/// Builds the `summary` of `plan --format json`, with the verdict, its causes, and the numbers of tasks. A cause is
/// "bad" if it makes the plan fail, and "doubtful" if it is only a risk.
fn summary<'a>(plan: &Plan, verdict: &'a wording::PlanConclusion) -> Summary<'a> {
    let causes = verdict.causes.iter().map(|(cause, text)| Cause {
        verdict: if cause.is_fatal() { "bad" } else { "doubtful" },
        text,
    });

    Summary {
        verdict: verdict_word(verdict.status),
        text: &verdict.text,
        causes: causes.collect(),
        succeeds: verdict.status != StatusSymbol::Fails,
        tasks: wording::tasks(plan),
        pending: plan.waiting(),
        abridged: plan.is_abridged,
        left_out: wording::left_out(plan),
    }
}

fn job<'a>(plan: &'a Plan, job: &plan::Job) -> Job<'a> {
    Job {
        service: plan.services[job.service].name,
        at_once: job.at_once,
        total: job.total,
        completed: job.completed,
        duration_ms: job.done_at,
    }
}

/// Converts each part of a plan to its JSON form.
fn plan_fields<'a>(
    planned: &SwarmPlan<'a>,
    verdict: &'a wording::PlanConclusion,
) -> PlanFields<'a> {
    let plan = planned.plan;
    let RoomJson { update, capacity } = RoomJson::of(planned);
    PlanFields {
        schema: SCHEMA,
        version: env!("CARGO_PKG_VERSION"),
        stack: plan.stack,
        summary: summary(plan, verdict),
        placement: placement::tasks(plan),
        leaving: placement::leaving(plan),
        services: placement::services(plan),
        pending: plan.pending.iter().map(|it| PendingJson::new(planned, it)).collect(),
        order: order(planned),
        nodes: node::nodes(plan),
        update,
        jobs: plan.jobs.iter().map(|it| job(plan, it)).collect(),
        assumptions: Assumptions {
            pull_ms: plan.assumptions.pull,
            start_ms: plan.assumptions.start,
            stop_ms: plan.assumptions.stop,
            withdrawal_ms: plan::WITHDRAWAL,
            work_ms: plan.assumptions.work,
        },
        failures: plan.failures.iter().map(|it| FailureJson::new(plan, it)).collect(),
        failures_left_out: plan.failures_left_out,
        what_if: plan.what_if.as_ref().map(|it| FailureJson::new(plan, it)),
        quorum: limits::quorum(plan),
        addresses: plan.addresses.iter().map(limits::addresses).collect(),
        capacity,
        breaches: plan.breaches.iter().map(|it| wording::breach(plan, it)).collect(),
    }
}

#[test]
fn the_published_schema_is_current() {
    schema::assert_output::<Document>("plan", "swarm-plan plan --format json");
}
