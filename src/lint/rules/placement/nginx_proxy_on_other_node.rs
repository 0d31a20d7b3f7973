//! Detects a service that nginx-proxy can't discover because it can run on a different node.
//!
//! ## Why
//!
//! nginx-proxy only sees the containers on its own node. If a service has no task on that node, requests for its
//! hostname fail with status 503.
//!
//! ## Example
//!
//! The proxy always runs on `m1`, but `web` can run on any of the three nodes.
//!
//! ```yaml nodes.yml
//! nodes:
//!   m1: {role: manager, engine: 29.0.2}
//!   m2: {role: manager, engine: 29.0.2}
//!   m3: {role: manager, engine: 29.0.2}
//! ```
//!
//! ```yaml bad
//! services:
//!   proxy:
//!     image: nginxproxy/nginx-proxy:1.8
//!     deploy: {placement: {constraints: [node.hostname == m1]}}
//!   web:
//!     image: example/shop:4.2
//!     environment: {VIRTUAL_HOST: shop.example.org}
//! ```
//!
//! ## Fix
//!
//! Constrain `web` to the same node as the proxy, or switch to a proxy that supports Swarm services, such as
//! Traefik:
//!
//! ```yaml good
//! services:
//!   proxy:
//!     image: nginxproxy/nginx-proxy:1.8
//!     deploy: {placement: {constraints: [node.hostname == m1]}}
//!   web:
//!     image: example/shop:4.2
//!     environment: {VIRTUAL_HOST: shop.example.org}
//!     deploy: {placement: {constraints: [node.hostname == m1]}}
//! ```
//!
//! ## Source
//!
//! Reported in nginx-proxy/nginx-proxy#927 and nginx-proxy/nginx-proxy#1374.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::Service;
use swarm_plan_core::value::keyword::ServiceMode;

use crate::behavior::constraints::parsed_constraints;
use crate::behavior::message_format::backticked;
use crate::behavior::proxy_networks::{PeerService, ProxyKind};
use crate::behavior::services::backticked_name;
use crate::behavior::services::needs_several_nodes;
use crate::rules::advice::{SuggestedAction, Workload};
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::StackOnCluster;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact};
use crate::rules::placement::placing::nodes_matching_constraints;

pub(crate) const RULE: Rule = Rule {
    id: "nginx-proxy-on-other-node",
    summary: "service on another node is not seen by nginx-proxy",
    group: Group::Placement,
    severity: Severity::Warning,
    impact: RuleImpact::Breaks,
    check: Check::Placement(check),
    ..Rule::DEFAULT
};

/// Reports a service with `VIRTUAL_HOST` that might have no task on a node where nginx-proxy runs. That proxy only
/// sees the containers of its own node.
fn check(service: &Named<Service>, deployment: &StackOnCluster, context: &mut RuleContext) {
    let Some(host) = service.environment.iter().find(|it| it.name.value == "VIRTUAL_HOST") else {
        return;
    };

    // With a constraint that is unknown or invalid, the nodes of a service can't be determined.
    let has_unparsed = |it: &Named<Service>| parsed_constraints(it).len() < it.constraints().len();
    // With several proxies, it is unknown which one is meant to serve it.
    let [proxy] = PeerService::find(deployment.stack, ProxyKind::Nginx)[..] else { return };
    let proxy = proxy.service();
    let is_served = !ProxyKind::Nginx.runs_in(service) && !service.replicas().may_be(|it| *it == 0);
    if !is_served || has_unparsed(service) || has_unparsed(proxy) {
        return;
    }

    let nodes = nodes_matching_constraints(service, deployment.cluster);
    // A service that runs nowhere is left to the rules about constraints.
    if nodes.is_empty() {
        return;
    }

    // A node is sure to get a task only if it is the only eligible one, or if the service is global. Otherwise, Swarm
    // chooses.
    let uses_every_eligible_node = nodes.len() == 1
        || service.mode().may_be(|it| ServiceMode::parse(it) == Some(ServiceMode::Global));
    let surely_has_task =
        |name: &str| uses_every_eligible_node && nodes.iter().any(|it| it.name.value == name);
    let proxy_nodes = nodes_matching_constraints(proxy, deployment.cluster);
    if let Some(node) = proxy_nodes.iter().find(|it| !surely_has_task(&it.name.value)) {
        let node = backticked(&node.name.value);
        let name = backticked_name(service);
        let message = format!("nginx-proxy on node {node} does not see {name} on other nodes");
        let pin = (!needs_several_nodes(service)).then(|| {
            SuggestedAction::Move(Workload::of(service, deployment.stack))
                .help_with_caveats("run both on the same node")
        });
        context
            .report(&host.name, message)
            .help(Help::from("use a proxy that reads services, such as Traefik").or_maybe(pin));
    }
}
