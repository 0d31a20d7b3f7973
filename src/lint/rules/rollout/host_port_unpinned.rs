//! Detects a service whose only task publishes a host port, but can move to another node.
//!
//! ## Why
//!
//! A port with `mode: host` is only open on the node that runs the task. Swarm chooses that node again in every update.
//! If it chooses another one, the old address stops answering, although the service is healthy. Clients, DNS records
//! and port forwards that use that address stay broken.
//!
//! ## Example
//!
//! The constraint allows any of the three managers:
//!
//! ```yaml nodes.yml
//! nodes:
//!   m1: {role: manager}
//!   m2: {role: manager}
//!   m3: {role: manager}
//! ```
//!
//! ```yaml bad
//! services:
//!   proxy:
//!     image: example/proxy:1.4
//!     ports: [{target: 443, published: 443, mode: host}]
//!     deploy:
//!       placement:
//!         constraints: [node.role == manager]
//! ```
//!
//! ## Fix
//!
//! Keep the task on the node that your clients use:
//!
//! ```yaml good
//! services:
//!   proxy:
//!     image: example/proxy:1.4
//!     ports: [{target: 443, published: 443, mode: host}]
//!     deploy:
//!       placement:
//!         constraints: [node.hostname == m1]
//! ```
//!
//! Ignore the finding if a load balancer or a floating address follows the task.
//!
//! ## Source
//!
//! Docker's manual, "Bypass the routing mesh". SwarmKit's scheduler does not prefer the node of the previous task.

use swarm_plan_core::cluster::Cluster;
use swarm_plan_core::cluster::running::{RunningService, Tasks};
use swarm_plan_core::plan::moved::{allowed_nodes, may_run_on};
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::nodes::{HoldsOnNodes, NodeSigns, SwarmNodes};
use swarm_plan_core::stack::{Service, Stack};
use swarm_plan_core::swarm::spec::{Mode, ServiceSpec};

use crate::behavior::constraints::has_unread_constraint;
use crate::behavior::services::{
    backticked_name, host_port, known_replica_count, published_port_location, start_first_setting,
};
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::FindingOrigin;
use crate::rules::framework::rule::{
    Absence, ChangeRole, Check, Group, Rule, RuleContext, RuleImpact, StackOnCluster,
};

pub(crate) const RULE: Rule = Rule {
    id: "host-port-unpinned",
    summary: "only task with a host port can move to another node",
    group: Group::Rollout,
    severity: Severity::Warning,
    impact: RuleImpact::Breaks,
    check: Check::Several(&[Check::Service(on_assumed_nodes), Check::Placement(on_known_nodes)]),
    absence: Absence::Common,
    in_change: ChangeRole::EachRestart,
    in_table: Some("its port can move to another node"),
    ..Rule::DEFAULT
};

/// Without an inventory, reports only if the repository shows that there is a second node.
fn on_assumed_nodes(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    let nodes = &stack.context.nodes;
    let has_second_node = matches!(
        nodes,
        SwarmNodes::Assumed(NodeSigns { has_second_node: true, is_complete: true, .. })
    );
    if has_second_node
        && is_candidate(service)
        && nodes.has_several_nodes_for(service) == HoldsOnNodes::Yes
    {
        report(service, None, FindingOrigin::State, context);
    }
}

/// Reports a service whose only task publishes a host port and can run on several nodes, if an inventory or the running
/// swarm shows the nodes.
fn on_known_nodes(
    service: &Named<Service>,
    deployment: &StackOnCluster,
    context: &mut RuleContext,
) {
    let are_nodes_known = matches!(deployment.stack.context.nodes, SwarmNodes::Known { .. });
    if !are_nodes_known || !is_candidate(service) {
        return;
    }

    let cluster = deployment.cluster;
    let Some(spec) = deployment.spec(service) else { return };
    let swarm = cluster.running.as_ref().filter(|it| it.is_real_swarm());
    let running = swarm.and_then(|it| it.service(&spec.name));
    if !can_move_port(spec, running, cluster) {
        return;
    }

    // If the port can't move with the running spec, mark the finding as caused by this change. The later comparison
    // with the swarm could miss that, because a removed constraint leaves no changed line.
    let is_added = running.is_some_and(|it| !can_move_port(&it.spec, running, cluster));
    let origin = if is_added { FindingOrigin::Change } else { FindingOrigin::State };
    let node = current_node(spec, running, cluster).and_then(|it| cluster.node(it));
    report(service, node.map(|it| cluster.nodes[it].hostname.as_str()), origin, context);
}

/// Whether a service has a host port and one task, and all of its constraints are known.
fn is_candidate(service: &Service) -> bool {
    service.ports.iter().any(|it| host_port(it).is_some())
        && known_replica_count(service) == Some(1)
        && !has_unread_constraint(service)
}

/// Whether a spec publishes a host port on at most one node, which an update can exchange for another.
fn can_move_port(spec: &ServiceSpec, running: Option<&RunningService>, cluster: &Cluster) -> bool {
    let is_single = matches!(&spec.mode, Mode::Replicated(it) if it.replicas.unwrap_or(1) <= 1);
    let mut ports = spec.endpoint_spec.iter().flat_map(|it| &it.ports);
    let mut nodes = allowed_nodes(spec, cluster);
    // A paused node takes no new task, but can have the current one.
    nodes.extend(current_node(spec, running, cluster));

    is_single && nodes.len() > 1 && ports.any(|it| !it.is_ingress() && it.published_port > 0)
}

/// Returns the ID of the node that has the service's only task, if `spec` lets the task stay there.
fn current_node<'a>(
    spec: &ServiceSpec,
    running: Option<&'a RunningService>,
    cluster: &Cluster,
) -> Option<&'a str> {
    let mut tasks = running?.tasks.iter().flat_map(Tasks::wanted);
    let node = tasks.next()?.node.as_str();
    (tasks.next().is_none() && may_run_on(spec, node, cluster)).then_some(node)
}

/// Reports the first host port of a service whose task can move. `current_host` is the node that runs it, if known.
fn report(
    service: &Named<Service>,
    current_host: Option<&str>,
    origin: FindingOrigin,
    context: &mut RuleContext,
) {
    let mut ports = service.ports.iter();
    let Some((port, number)) = ports.find_map(|it| Some((it, host_port(it)?))) else { return };

    let mut help = "add a `node.hostname` constraint for the node that clients use".to_owned();
    if start_first_setting(service).is_some() {
        // On one node, the new task would wait forever for the old task's port.
        help.push_str("; also use `order: stop-first`");
    }

    let name = backticked_name(service);
    let message = format!("host port {number} of {name} can move to another node in any update");
    let node = current_host.unwrap_or("its old node");
    let finding = context.report(published_port_location(port), message);
    finding.origin = origin;
    finding.note(format!("The port will then be closed on {node}.")).help(help);
}
