//! Detects a stack whose tasks only fit if Docker happens to create the services in the right order.
//!
//! ## Why
//!
//! `docker stack deploy` creates services in random order, and Swarm places each one immediately. On a nearly full
//! swarm, a service that could run anywhere might take the resources that another service needs on a specific node.
//!
//! ## Example
//!
//! `db` can only run on `w1`, and needs both of its CPUs. If Docker creates `api` first, one of its replicas takes a
//! CPU there, and `db` no longer fits.
//!
//! ```yaml nodes.yml
//! nodes:
//!   w1: {cpus: 2, labels: {disk: ssd}}
//!   w2: {cpus: 2}
//! ```
//!
//! ```yaml bad
//! services:
//!   api:
//!     image: registry.example.com/api:1.4
//!     deploy:
//!       replicas: 2
//!       resources:
//!         reservations: {cpus: "1"}
//!   db:
//!     image: postgres:17
//!     deploy:
//!       placement:
//!         constraints: [node.labels.disk == ssd]
//!       resources:
//!         reservations: {cpus: "2"}
//! ```
//!
//! ## Fix
//!
//! Add a constraint that keeps `api` off `w1`. You can also reserve less, or add a node.
//!
//! ```yaml good
//! services:
//!   api:
//!     image: registry.example.com/api:1.4
//!     deploy:
//!       replicas: 2
//!       placement:
//!         constraints: [node.labels.disk != ssd]
//!       resources:
//!         reservations: {cpus: "1"}
//!   db:
//!     image: postgres:17
//!     deploy:
//!       placement:
//!         constraints: [node.labels.disk == ssd]
//!       resources:
//!         reservations: {cpus: "2"}
//! ```
//!
//! ## Details
//!
//! If the tasks don't fit in any order, `unplaceable-task` reports an error instead.
//!
//! ## Source
//!
//! Docker CLI, `cli/command/stack/deploy_composefile.go`; moby/moby#38322.

use std::collections::BTreeMap;

use swarm_plan_core::plan::Cause;
use swarm_plan_core::plan::Shortage;

use crate::behavior::message_format::{backticked, backticked_short_list};
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact, StackOnCluster};
use crate::rules::placement::tried_help::tried_help;
use crate::rules::shared::amounts::format_count;

pub(crate) const RULE: Rule = Rule {
    id: "placement-order-dependent",
    summary: "order of the deploy decides whether all tasks can run",
    group: Group::Placement,
    severity: Severity::of(Cause::OrderMatters),
    impact: RuleImpact::Breaks,
    check: Check::Cluster(check),
    in_table: Some("might stay pending"),
    ..Rule::DEFAULT
};

/// Reports a service whose tasks fit in some of the simulated deploys, but stay pending in another. Docker creates
/// services in random order, so `simulation.search()` has tried several orders, and several choices among equal nodes.
///
/// For example, small tasks that are placed first can spread over all nodes, and leave none with room for a large one.
/// A stack gets one finding, which describes one such `unlucky` deploy.
fn check(deployment: &StackOnCluster, context: &mut RuleContext) {
    let Some(simulation) = context.simulation else { return };
    // The search identifies services by their index in a schedule. That is `certain_schedule`, which omits the services
    // of unknown size, or the deployment's own if there are none.
    let Some(schedule) = simulation.certain_schedule().or(deployment.schedule) else { return };
    if simulation.search().services_at_risk().is_empty() {
        return;
    }

    // The search covers the whole swarm. `keys` maps the full names of this stack's services, such as `shop_web`, to
    // their keys in the file, such as `web`. Services of other stacks have no key.
    let specs = deployment.specs.services.iter();
    let keys: BTreeMap<&str, &str> =
        specs.map(|(key, it)| (it.name.as_str(), key.as_str())).collect();
    let name_of = |index: usize| schedule.services.get(index).map_or("", |it| it.name);
    let key_of = |index: usize| keys.get(name_of(index)).copied();

    let is_own = |index: usize| key_of(index).is_some();
    let Some(unlucky) = simulation.search().unlucky_deploy(&is_own) else { return };
    let Some(service) = key_of(unlucky.service).and_then(|key| deployment.stack.service(key))
    else {
        return;
    };

    let name = backticked(&service.name.value);
    let reason = if unlucky.depends_on_ties {
        "the nodes that Swarm chooses for other tasks"
    } else {
        "the order in which Docker deploys the services"
    };
    let help = tried_help(Shortage::InSomeOrders, service, deployment, context);
    let finding = context.report(
        service.name.place,
        format!("tasks of {name} might stay pending, depending on {reason}"),
    );

    finding.service = Some(service.name.value.clone());

    let earlier = unlucky.earlier.iter().copied();
    let earlier: Vec<&str> = earlier.map(|index| key_of(index).unwrap_or(name_of(index))).collect();
    if !earlier.is_empty() {
        finding.essential_note(format!(
            "If {name} is deployed after {}, there might be no room for {}.",
            backticked_short_list(earlier),
            format_count(unlucky.tasks as u64, "task")
        ));
    }
    finding.help(help.unwrap_or_else(|| {
        format!(
        "reserve less, or add constraints that keep other services off the nodes that {name} needs"
    ).into()
    }));
}
