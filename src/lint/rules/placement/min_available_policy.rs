//! Detects a service that can have fewer running tasks than your `min-available` setting requires.
//!
//! ## Why
//!
//! The `min-available` setting in `swarm-plan.toml` specifies how many of a service's tasks must be running at all
//! times. swarm-plan checks this after a deployment, during an update, and after each failure that you list in the
//! `survive` setting. An entry that matches no service, as after a rename, requires nothing and gets a warning.
//!
//! ## Example
//!
//! The settings require one running task of `web` at all times. The service has one replica, which Swarm stops before
//! it starts the new version.
//!
//! ```toml settings.toml
//! [plan]
//! min-available = { web = 1 }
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
//!       replicas: 1
//! ```
//!
//! ## Fix
//!
//! Add a second replica, so that one keeps running during an update.
//!
//! ```yaml good
//! services:
//!   web:
//!     image: nginx:1.27
//!     deploy:
//!       replicas: 2
//! ```
//!
//! You can also use `order: start-first`, or lower `parallelism` if the service updates several tasks at a time.
//!
//! ## Source
//!
//! SwarmKit, `manager/orchestrator/update/updater.go`.

use swarm_plan_core::plan::{Breach, Cause, Plan};
use swarm_plan_core::source::Span;
use swarm_plan_core::stack::Service;

use crate::behavior::message_format::backticked;
use crate::behavior::services::{
    host_port, may_be_global, may_have_one_per_node, may_start_first, recognized_image,
};
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::{Finding, Help, Stated};
use crate::rules::framework::rule::{
    CapacityRole, Check, Group, Rule, RuleContext, RuleImpact, SimulationView, StackOnCluster,
};
use crate::rules::placement::unknown::has_unknown_count;
use crate::rules::shared::amounts::format_count;

pub(crate) const RULE: Rule = Rule {
    id: "min-available-policy",
    summary: "fewer tasks run than `min-available` requires",
    group: Group::Placement,
    severity: Severity::of(Cause::Policy),
    impact: RuleImpact::Breaks,
    check: Check::Cluster(check),
    capacity: CapacityRole::Room,
    in_table: Some("fewer tasks than `min-available`"),
    ..Rule::DEFAULT
};

fn check(deployment: &StackOnCluster, context: &mut RuleContext) {
    if !deployment.policy.min_available.is_empty()
        && let Some(plan) = context.simulation.and_then(SimulationView::plan)
    {
        report(&plan, deployment, context);
    }
}

/// Reports the services that have fewer running tasks in the simulated `plan` than the setting `min-available`
/// requires. For example, a single replica drops to 0 during a `stop-first` update.
///
/// An `Available` breach occurs after the deploy or after the failure of a node, and an `Update` breach during an
/// update. `least` is the lowest number of running tasks.
fn report(plan: &Plan, deployment: &StackOnCluster, context: &mut RuleContext) {
    for breach in &plan.breaches {
        let (Breach::Available { service: index, wanted, least, .. }
        | Breach::Update { service: index, wanted, least, .. }) = breach
        else {
            continue;
        };
        // Only the services of this stack have a key. Skip those whose result rests on an unknown variable.
        let Some(key) = plan.services[*index].key else { continue };
        let service = deployment.stack.services.iter().find(|it| it.name.value == key);
        let Some(service) = service.filter(|it| !has_unknown_count(it)) else { continue };
        let has_unknown_update =
            service.update_order().is_unknown() || service.update_parallelism().is_unknown();
        if has_unknown_update && matches!(breach, Breach::Update { .. }) {
            continue;
        }

        let deploy = service.deploy.as_ref();
        let replicas = deploy.and_then(|it| it.replicas.as_ref()).map(|it| it.place);
        let name = backticked(&service.name.value);
        let when = occasion(breach, plan);
        let message = format!(
            "{name} will have only {}{when}, but `min-available` is {wanted}",
            format_count(*least, "running task")
        );
        context.report(replicas.unwrap_or(service.name.place), message).help(help(service, breach));
    }
}

/// Returns the warning for an entry of `min-available` whose `key` matches no service.
pub fn unmatched_requirement(key: &str, span: Span) -> Finding<Stated> {
    let message =
        format!("`min-available` names {}, but no stack has that service", backticked(key));
    let mut finding = Finding::new(RULE.id, Severity::Warning, span, message);
    finding.help("correct the name, or remove the entry");
    finding
}

/// Says when too few tasks run, with a leading space. It is empty if that is always so.
fn occasion(breach: &Breach, plan: &Plan) -> String {
    let Breach::Available { failure, .. } = breach else { return " during an update".to_owned() };
    let Some(failure) = failure.and_then(|it| plan.failures.get(it)) else { return String::new() };

    let names: Vec<_> = failure.nodes.iter().map(|it| plan.node(*it)).collect();
    format!(" if {} fails", names.join(", "))
}

/// Returns the help for a service with fewer running tasks than the setting `min-available` requires. The `breach` says
/// whether that happens during an update.
fn help(service: &Service, breach: &Breach) -> Help {
    // Suggest `start-first` only if it isn't set yet, and if a node can run the old and the new task at once.
    // `max_replicas_per_node: 1` and a fixed port in host mode prevent that.
    let can_start_first = !may_start_first(service)
        && !may_have_one_per_node(service)
        && service.ports.iter().all(|it| host_port(it).is_none());
    match breach {
        _ if recognized_image(service).is_some_and(|it| it.product.single_writer) => {
            "reduce `min-available` for this service, because two of its tasks cannot share their data".into()
        }
        Breach::Update { .. } if can_start_first => {
            "set `order: start-first` in `update_config` and `rollback_config`".into()
        }
        Breach::Update { .. } => {
            Help::from("reduce `update_config.parallelism`").or("run tasks on more nodes")
        }
        _ if may_be_global(service) => "allow more nodes".into(),
        _ => "run more replicas, and allow enough nodes for them".into(),
    }
}
