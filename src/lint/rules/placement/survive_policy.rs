//! Detects a stack that wouldn't survive one of the failures in your `survive` setting.
//!
//! ## Why
//!
//! The `survive` setting in `swarm-plan.toml` lists the failures that your stack must tolerate, such as `any-node`,
//! `any-zone` or the name of a node. swarm-plan simulates each failure, and reports tasks that would stay pending,
//! not be replaced, or start without their data.
//!
//! A stack also needs its reverse proxy and the services that it calls, even if they belong to other stacks.
//!
//! ## Example
//!
//! The settings require the stack to survive the failure of any one node. Its three replicas reserve one CPU each, but
//! the remaining node has only two.
//!
//! ```toml settings.toml
//! [plan]
//! survive = ["any-node"]
//! ```
//!
//! ```yaml nodes.yml
//! nodes:
//!   w1: {cpus: 2}
//!   w2: {cpus: 2}
//! ```
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.27
//!     deploy:
//!       replicas: 3
//!       resources:
//!         reservations: {cpus: "1"}
//! ```
//!
//! ## Fix
//!
//! Run fewer replicas, as shown here, or free up enough resources for the failed node's tasks.
//!
//! ```yaml good
//! services:
//!   web:
//!     image: nginx:1.27
//!     deploy:
//!       replicas: 2
//!       resources:
//!         reservations: {cpus: "1"}
//! ```
//!
//! If a task can't move for other reasons, relax its constraints, or store its data where every node can reach it.
//!
//! ## Source
//!
//! SwarmKit, `manager/orchestrator/replicated` and `manager/scheduler`.

use swarm_plan_core::plan::failure_effect::FailureModel;
use swarm_plan_core::plan::{Breach, Cause, Failure, Lost, Outcome, Plan};
use swarm_plan_core::plan::{DisplacedTask, reserves};
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::Service;

use crate::behavior::message_format::backticked;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::RuleImpact;
use crate::rules::framework::rule::{
    CapacityRole, Check, Group, Rule, RuleContext, StackOnCluster,
};
use crate::rules::placement::unknown::has_unknown_count;
use rustc_hash::FxHashSet;

pub(crate) const RULE: Rule = Rule {
    id: "survive-policy",
    summary: "stack does not survive a failure that `survive` names",
    group: Group::Placement,
    severity: Severity::of(Cause::Policy),
    impact: RuleImpact::Breaks,
    check: Check::Cluster(check),
    capacity: CapacityRole::Room,
    in_table: Some("does not survive a failure"),
    ..Rule::DEFAULT
};

fn check(deployment: &StackOnCluster, context: &mut RuleContext) {
    if !deployment.policy.survive.is_empty()
        && let Some(simulation) = context.simulation
        && let Some(plan) = simulation.plan()
    {
        report(&plan, simulation.failure_model(), deployment, context);
    }
}

/// Reports the services that wouldn't survive a failure which the setting `survive` lists, such as `any-node`.
///
/// `plan` has the simulation of each such failure, whose `moves` say what becomes of each task on the lost nodes. A
/// task is harmed if it stays pending, isn't replaced, or starts without its data.
fn report(
    plan: &Plan,
    model: &FailureModel,
    deployment: &StackOnCluster,
    context: &mut RuleContext,
) {
    // Report each service once, for the first failure that affects it.
    let mut reported: FxHashSet<usize> = FxHashSet::default();
    for breach in &plan.breaches {
        let Breach::Failure { policy, failure } = breach else { continue };
        let Some(failure) = plan.failures.get(*failure) else { continue };
        for moved in &failure.moves {
            let Some(why) = describe_harm(moved, failure) else { continue };
            if reported.contains(&moved.service) {
                continue;
            }
            // A task of another stack can be reported at a service of this one that needs it, or that takes its room.
            let dependent = dependent_service(moved, plan, model, deployment);
            let Some(service) = dependent.or_else(|| responsible_service(moved, plan, deployment))
            else {
                continue;
            };
            // With a value such as `replicas: ${COUNT}`, the simulated tasks are only a guess.
            if has_unknown_count(service) || !reported.insert(moved.service) {
                continue;
            }

            let planned = &plan.services[moved.service];
            let need = dependent
                .map_or_default(|it| format!(", which {} needs,", backticked(&it.name.value)));
            let message = format!(
                "if {} fails, a task of {}{need} {why}",
                describe_lost_nodes(plan, failure),
                backticked(planned.short_name())
            );
            let finding = context.report(service.name.place, message);
            finding.service = Some(service.name.value.clone());
            finding.note(format!("The setting `survive` contains {}.", backticked(policy)));
            finding.help(
                Help::from("let the task run on another node")
                    .or(format!("remove {} from `survive`", backticked(policy))),
            );
            if let Some(message) = moved.outcome.message() {
                context.quote_docker(message);
            }
        }
    }
}

/// Says what happens to a task of a failed node, or returns `None` if that does no harm.
fn describe_harm(moved: &DisplacedTask, failure: &Failure) -> Option<&'static str> {
    Some(match &moved.outcome {
        Outcome::To(_) if moved.left_behind.is_empty() => return None,
        Outcome::To(_) => "will start without its data",
        Outcome::Pending(..) => "stays pending",
        Outcome::NoQuorum => "will not be replaced, because the managers have no quorum",
        Outcome::NotMoved | Outcome::NotRestarted => "will not be replaced",
        Outcome::Gone if failure.hit_of(moved.service)?.after == 0 => {
            "will stop, and no other node has one"
        }
        Outcome::Gone => return None,
    })
}

/// Returns a service of this stack that needs the service of a task in another stack.
fn dependent_service<'a>(
    moved: &DisplacedTask,
    plan: &Plan,
    model: &FailureModel,
    deployment: &StackOnCluster<'a>,
) -> Option<&'a Named<Service>> {
    if plan.services[moved.service].key.is_some() {
        return None;
    }
    let mut own = plan.services.iter().enumerate().filter_map(|(index, it)| Some((index, it.key?)));
    let (_, key) =
        own.find(|(index, _)| model.with_needs(&[*index].into()).contains(&moved.service))?;
    deployment.stack.service(key)
}

/// Returns the service of this stack at which to report a task that doesn't survive the failure of its node. That is
/// the task's own service, or one that may take the room that the task needs.
fn responsible_service<'a>(
    moved: &DisplacedTask,
    plan: &Plan,
    deployment: &StackOnCluster<'a>,
) -> Option<&'a Named<Service>> {
    let planned = &plan.services[moved.service];
    // Only the services of this stack have a key.
    if let Some(key) = planned.key {
        return deployment.stack.service(key);
    }

    // A pending task of another stack can lack the room that this stack reserves. That counts for a stack that is
    // planned together with this one, but not for a service that the inventory lists as running.
    let may_compete = matches!(moved.outcome, Outcome::Pending(..))
        && deployment.cluster.service(planned.name).is_none();
    if !may_compete {
        return None;
    }
    let competitor = plan.services.iter().filter(|it| reserves(it.spec)).find_map(|it| it.key)?;
    deployment.stack.service(competitor)
}

fn describe_lost_nodes(plan: &Plan, failure: &Failure) -> String {
    if let Lost::Zone(zone) = &failure.lost {
        return format!("zone {}", backticked(zone));
    }
    let names = failure.nodes.iter().map(|it| backticked(plan.node(*it)));
    names.collect::<Vec<_>>().join(" and ")
}
