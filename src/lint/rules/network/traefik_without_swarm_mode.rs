//! Detects a Traefik service that isn't configured to read the labels of Swarm services.
//!
//! ## Why
//!
//! With only `--providers.docker`, Traefik reads the labels of the containers on its own node. It ignores
//! `deploy.labels`, so requests for the routes that you define there return 404.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   proxy:
//!     image: traefik:v3.7
//!     command: [--providers.docker=true]
//!     volumes: ["/var/run/docker.sock:/var/run/docker.sock:ro"]
//!   web:
//!     image: example/shop:4.2
//!     deploy:
//!       labels:
//!         traefik.http.routers.shop.rule: Host(`shop.example.com`)
//!         traefik.http.services.shop.loadbalancer.server.port: "8080"
//! ```
//!
//! ## Fix
//!
//! Replace `--providers.docker` with `--providers.swarm`. Only managers know about services, so
//! also keep Traefik on a manager.
//!
//! ```yaml good
//! services:
//!   proxy:
//!     image: traefik:v3.7
//!     command: [--providers.swarm=true]
//!     volumes: ["/var/run/docker.sock:/var/run/docker.sock:ro"]
//!     deploy: {placement: {constraints: [node.role == manager]}}
//!   web:
//!     image: example/shop:4.2
//!     deploy:
//!       labels:
//!         traefik.http.routers.shop.rule: Host(`shop.example.com`)
//!         traefik.http.services.shop.loadbalancer.server.port: "8080"
//! ```
//!
//! In Traefik 2, use `--providers.docker.swarmMode=true` instead.
//!
//! ## Details
//!
//! Routes under a service's `labels` work with the Docker provider, but only on a node where Traefik runs. If your nodes
//! are known, the rule warns about such a service if it can run on a node without a task of Traefik. If the provider's
//! `endpoint` is a socket proxy in the same stack, the nodes of that proxy count instead.
//!
//! ## Source
//!
//! Traefik's manual, "Docker" and "Docker Swarm" providers.

use swarm_plan_core::stack::neighbors::SameSwarmEvidence;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::calls::route::RouteFault;
use crate::behavior::traefik::{
    TraefikLabels, TraefikProxy, is_label, is_traefik, labels_of, proxy_of, traefik_routing_table,
};
use crate::rules::framework::assumption::Assumption;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Absence, Check, Group, Rule, RuleContext, RuleImpact};
use crate::rules::shared::traefik::other_nodes;

pub(crate) const RULE: Rule = Rule {
    id: "traefik-without-swarm-mode",
    summary: "Traefik does not read the labels of services",
    group: Group::Network,
    severity: Severity::Error,
    impact: RuleImpact::Breaks,
    check: Check::Several(&[Check::Stack(check), Check::Placement(other_nodes::check)]),
    absence: Absence::Specific,
    ..Rule::DEFAULT
};

fn check(stack: &Stack, context: &mut RuleContext) {
    // Another Traefik may read the labels of services.
    if traefik_routing_table(stack)
        .views
        .iter()
        .filter_map(|it| it.proxy())
        .any(TraefikProxy::may_read_services)
    {
        return;
    }
    for proxy in stack.services.iter().filter_map(|it| proxy_of(it, stack)) {
        check_proxy(proxy, stack, context);
    }
}

/// Reports a Traefik that ignores `deploy.labels`, although services have routes there. With only `--providers.docker`,
/// it reads the labels of containers instead, so those routes return 404.
///
/// A Traefik with the Docker provider is reported if any `deploy.labels` for Traefik are in sight. One with neither
/// provider may be meant to serve just its files, so it is only reported if the finding is certain.
fn check_proxy(proxy: &TraefikProxy, stack: &Stack, context: &mut RuleContext) {
    // Look for an ignored label in this stack. A service that also has Traefik labels on its containers doesn't count,
    // since the Docker provider reads those.
    let mut services = stack.services.iter().filter(|it| !has_container_labels(it));
    let label = services.find_map(|it| labels_of(it, stack)?.place());
    // This is the best evidence that another stack with routes runs in the same swarm, if there is any.
    let tie = closest_routed_stack(stack);
    let is_certain = surely_loses_route(proxy, tie, stack);

    let first_option = proxy.options.child("providers").or(proxy.options.children.first());
    let (node, message) = match (proxy.container_provider(), first_option) {
        (Some(provider), _) if label.is_some() || tie.is_some() => {
            (provider, "Traefik reads only the labels of containers, and ignores `deploy.labels`")
        }
        // There is no provider to point at, so use `providers` or the first option. Skip a Traefik that doesn't start,
        // and one without a published port, which is probably behind another proxy that the labels are for.
        (None, Some(first_option))
            if is_certain && proxy.starts() && !proxy.service.ports.is_empty() =>
        {
            (first_option, "Traefik has no Swarm provider, and ignores `deploy.labels`")
        }
        _ => return,
    };

    let place = node.name_at.narrowed(context);
    let finding = context
        .draft()
        .of_route_faults([RouteFault::NoProvider])
        .assuming_if(!is_certain, Assumption::Likely)
        .report(place, message);
    node.name_at.explain(finding).help(node.name_at.advise(help(proxy), stack));
    if let Some(label) = label {
        finding.related(label.span, "Traefik ignores this label");
    }
}

/// Whether some route certainly fails because the Traefik `proxy` ignores `deploy.labels`. `tie` is the best evidence
/// that another stack with routes runs in the same swarm.
fn surely_loses_route(proxy: &TraefikProxy, tie: Option<SameSwarmEvidence>, stack: &Stack) -> bool {
    // There must be a route to a service's tasks, in this stack or in one that certainly shares the swarm. `Named`, the
    // weakest evidence, only suggests that.
    let has_routed_service = tie > Some(SameSwarmEvidence::Named)
        || stack.services.iter().any(|it| is_routed(it) && labels_of(it, stack).is_some());
    // The route might still work through options that we don't see, through another provider such as a key-value store,
    // or through another Traefik that reads services.
    has_routed_service
        && proxy.is_known()
        && !has_store(proxy)
        && !traefik_routing_table(stack).proxies().any(TraefikProxy::may_read_services)
}

fn has_container_labels(service: &Service) -> bool {
    service.labels.iter().any(|it| is_label(&it.name))
}

/// Whether only its `deploy.labels` lead Traefik to the tasks of a service.
fn is_routed(service: &Service) -> bool {
    !has_container_labels(service)
        && !is_traefik(service)
        && TraefikLabels::of(service).leads_to_tasks()
}

/// Returns the closest tie to another stack that has a routed service.
fn closest_routed_stack(stack: &Stack) -> Option<SameSwarmEvidence> {
    let neighbors = stack.neighborhood().all();
    let users = neighbors
        .0
        .iter()
        .filter(|neighbor| neighbor.stack.services.iter().any(|it| is_routed(&it.service)));
    users.map(|it| it.tie).max()
}

/// Whether Traefik reads a store, to which a program can copy the labels.
fn has_store(proxy: &TraefikProxy) -> bool {
    proxy.options.below("providers").iter().any(|provider| {
        !["docker", "file", "providersthrottleduration"].iter().any(|name| provider.is(name))
    })
}

/// Says how to make a Traefik read the labels of services. Traefik 2 does that with an option of its Docker provider,
/// and Traefik 3 with a provider of its own. If the version is unknown, the help names both.
fn help(proxy: &TraefikProxy) -> String {
    let option = match proxy.version.major() {
        Some(2) => proxy.option("providers.docker.swarmMode", "true"),
        _ => proxy.option("providers.swarm", ""),
    };
    let [docker, swarm, mode] =
        ["providers.docker", "providers.swarm", "providers.docker.swarmMode"]
            .map(|it| proxy.form.name(it));

    match proxy.version.major() {
        Some(3..) if proxy.container_provider().is_some() => {
            format!("replace {docker} with {swarm}")
        }
        Some(_) => format!("configure Traefik with {option}"),
        None => format!("configure Traefik with {option} (Traefik 2: {mode})"),
    }
}
