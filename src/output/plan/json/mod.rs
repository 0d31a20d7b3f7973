//! JSON for machines: `swarm-plan/plan/1`, as in `schemas/plan.schema.json`. Fields are only ever
//! added.

mod failure;
mod limits;
mod node;
mod pending;
mod placement;
mod update;

use std::io;

use serde::Serialize;
use termcolor::WriteColor;

use crate::output::escape::write_json;
use crate::output::plan::json::failure::Failure;
use crate::output::plan::json::limits::{Addresses, Capacity, Quorum};
use crate::output::plan::json::node::Node;
use crate::output::plan::json::pending::Pending;
use crate::output::plan::json::placement::{Leaving, Service, Task};
use crate::output::plan::json::update::Update;
use crate::output::plan::{PlanExtras, words};
use crate::plan::{self, Plan};

#[derive(Serialize)]
struct Printed<'a> {
    schema: &'static str,
    version: &'static str,
    stack: &'a str,
    summary: Summary<'a>,
    placement: Vec<Task<'a>>,
    leaving: Vec<Leaving<'a>>,
    services: Vec<Service<'a>>,
    pending: Vec<Pending<'a>>,
    order: Option<Order<'a>>,
    nodes: Vec<Node<'a>>,
    /// What would happen when the tasks of a service are replaced.
    update: Vec<Update<'a>>,
    jobs: Vec<Job<'a>>,
    assumptions: Assumptions,
    failures: Vec<Failure<'a>>,
    /// How many losses were not looked at, the cluster being large.
    failures_left_out: usize,
    /// What happens to the nodes that `--down` and `--drain` name.
    what_if: Option<Failure<'a>>,
    quorum: Quorum<'a>,
    addresses: Vec<Addresses<'a>>,
    capacity: Vec<Capacity<'a>>,
    /// What the settings want and the plan does not hold, in words.
    breaches: Vec<String>,
}

#[derive(Serialize)]
struct Summary<'a> {
    /// `good`; `doubtful`: with luck, or until it is updated; `bad`.
    verdict: &'static str,
    /// The verdict in words.
    text: &'a str,
    causes: Vec<Cause<'a>>,
    /// Whether everything that the plan promises holds.
    succeeds: bool,
    /// Those of the stack.
    tasks: u64,
    pending: usize,
    /// Whether only one of the possible courses was looked at, the cluster being large.
    abridged: bool,
    /// What was not simulated for that, in words.
    left_out: Option<String>,
}

/// Something that speaks against a plan.
#[derive(Serialize)]
struct Cause<'a> {
    verdict: &'static str,
    text: &'a str,
}

/// How long containers are taken to need in an update.
#[derive(Serialize)]
#[expect(clippy::struct_field_names, reason = "the unit belongs to the name")]
struct Assumptions {
    pull_ms: u64,
    start_ms: u64,
    /// From the signal.
    stop_ms: u64,
    /// From a task's end being ordered until the signal, where it is in a network.
    withdrawal_ms: u64,
    /// For a job's task to do its work.
    work_ms: u64,
}

/// How a job would go.
#[derive(Serialize)]
struct Job<'a> {
    service: &'a str,
    at_once: u64,
    total: u64,
    completed: u64,
    /// Null where some of its tasks never find a node.
    duration_ms: Option<u64>,
}

/// Orders of deploying services that Docker may as well draw.
#[derive(Serialize)]
struct Order<'a> {
    better: Vec<&'a str>,
    better_pending: usize,
    worse: Vec<&'a str>,
    worse_pending: usize,
    /// The services of which tasks wait in the worse order.
    waiting: Vec<&'a str>,
    /// How many orders were tried.
    tried: usize,
    /// How many of them leave more tasks waiting than the better one.
    failing: usize,
    /// Whether equal nodes were drawn by lot as well.
    luck: bool,
    /// All of it in words.
    text: String,
    /// What would make the order matter no more, in words.
    remedies: Vec<String>,
}

pub(super) fn write(
    plan: &Plan,
    extras: Option<PlanExtras>,
    out: &mut dyn WriteColor,
) -> io::Result<()> {
    #[derive(Serialize)]
    struct Document<'a> {
        #[serde(flatten)]
        plan: PlanJson<'a>,
        #[serde(flatten)]
        extras: Option<PlanExtras<'a>>,
    }

    write_json(out, &Document { plan: PlanJson(plan), extras })?;
    writeln!(out)
}

/// A plan, alone or as a part of another document. Nothing is worked out before it is written.
pub(in crate::output) struct PlanJson<'a>(pub(in crate::output) &'a Plan<'a>);

impl Serialize for PlanJson<'_> {
    fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        printed(self.0, &words::verdict(self.0)).serialize(serializer)
    }
}

fn printed<'a>(plan: &'a Plan, verdict: &'a words::Verdict) -> Printed<'a> {
    let names = |them: &[usize]| them.iter().map(|it| plan.services[*it].name).collect();
    let order = plan.order.as_ref().map(|order| Order {
        better: names(&order.better),
        better_pending: order.better_pending,
        worse: names(&order.worse),
        worse_pending: order.worse_pending,
        waiting: order.waiting.iter().map(|it| plan.services[it.0].name).collect(),
        tried: order.tried,
        failing: order.failing,
        luck: order.is_luck,
        text: words::order(plan, order),
        remedies: plan.order_remedies.iter().map(|it| words::remedy(plan, it)).collect(),
    });
    Printed {
        schema: "swarm-plan/plan/1",
        version: env!("CARGO_PKG_VERSION"),
        stack: plan.stack,
        summary: Summary {
            verdict: words::mark(verdict.sign),
            text: &verdict.text,
            causes: verdict
                .causes
                .iter()
                .map(|(cause, text)| Cause {
                    verdict: if cause.is_fatal() { "bad" } else { "doubtful" },
                    text,
                })
                .collect(),
            succeeds: plan.succeeds(),
            tasks: words::tasks(plan),
            pending: plan.waiting(),
            abridged: plan.is_abridged,
            left_out: words::left_out(plan),
        },
        placement: placement::tasks(plan),
        leaving: placement::leaving(plan),
        services: placement::services(plan),
        pending: plan.pending.iter().map(|it| Pending::of(plan, it)).collect(),
        order,
        nodes: node::nodes(plan),
        update: plan.updates.iter().map(|it| update::update(plan, it)).collect(),
        jobs: (plan.jobs.iter())
            .map(|update| Job {
                service: plan.services[update.service].name,
                at_once: update.at_once,
                total: update.total,
                completed: update.completed,
                duration_ms: update.done_at,
            })
            .collect(),
        assumptions: Assumptions {
            pull_ms: plan.assumptions.pull,
            start_ms: plan.assumptions.start,
            stop_ms: plan.assumptions.stop,
            withdrawal_ms: plan::WITHDRAWAL,
            work_ms: plan.assumptions.work,
        },
        failures: plan.failures.iter().map(|it| Failure::of(plan, it)).collect(),
        failures_left_out: plan.failures_left_out,
        what_if: plan.what_if.as_ref().map(|it| Failure::of(plan, it)),
        quorum: limits::quorum(plan),
        addresses: plan.addresses.iter().map(limits::addresses).collect(),
        capacity: plan.capacities.iter().map(|it| limits::capacity(plan, it)).collect(),
        breaches: plan.breaches.iter().map(|it| words::breach(plan, it)).collect(),
    }
}
