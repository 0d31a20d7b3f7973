//! Finds the routes in container labels that Traefik misses, because its Docker provider sees only one node.

use swarm_plan_core::cluster::Cluster;
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::constraints::parsed_constraints;
use crate::behavior::message_format::backticked;
use crate::behavior::services::{backticked_name, known_replica_count, needs_several_nodes};
use crate::behavior::traefik::{ProxyView, TraefikLabels, is_traefik, traefik_routing_table};
use crate::rules::advice::{SuggestedAction, Workload};
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::{RuleContext, StackOnCluster};
use crate::rules::placement::placing::nodes_matching_constraints;

/// The nodes on which a service can run.
struct EligibleNodes<'a> {
    names: Vec<&'a str>,
    /// Whether each of them gets a task. Otherwise, Swarm chooses.
    are_all_used: bool,
}

impl<'a> EligibleNodes<'a> {
    /// Returns `None` if a value is unknown, or if the service runs nowhere.
    fn of(service: &Named<Service>, cluster: &'a Cluster) -> Option<Self> {
        if parsed_constraints(service).len() < service.constraints().len() {
            return None;
        }
        let tasks = if service.is_global() { u64::MAX } else { known_replica_count(service)? };
        let nodes = nodes_matching_constraints(service, cluster);
        let names: Vec<_> = nodes.into_iter().map(|it| it.name.value.as_str()).collect();

        // The scheduler spreads the replicas of a service over its nodes.
        let are_all_used = tasks >= names.len() as u64;
        (tasks > 0 && !names.is_empty()).then_some(Self { names, are_all_used })
    }

    fn surely_include(&self, node: &str) -> bool {
        self.are_all_used && self.names.contains(&node)
    }

    /// Whether there is a task on every node that the `other` service can use.
    fn cover(&self, other: &Self) -> bool {
        other.names.iter().all(|it| self.surely_include(it))
    }
}

/// Warns about a service whose routes are only in the labels of its containers, and that can run on a node which no
/// Traefik watches. Traefik's Docker provider sees only the containers on the node of its socket.
pub(crate) fn check(
    service: &Named<Service>,
    deployment: &StackOnCluster,
    context: &mut RuleContext,
) {
    let StackOnCluster { stack, cluster, .. } = *deployment;
    // Assume that Traefik watches its own node, and so finds its own labels.
    if service.labels.is_empty() || is_traefik(service) {
        return;
    }

    // Each view is that of a Traefik that reads container labels. One of them must find a router for this service.
    let views = &traefik_routing_table(stack).container_views;
    let router_in = |view: &ProxyView| {
        let entry = view.entry(&service.name).filter(|_| view.reads(&service.name))?;
        Some(entry.labels.router()?.name_at.place)
    };
    let Some(router) = views.iter().find_map(router_in) else { return };
    // A router in `deploy.labels` doesn't depend on the node of the task.
    if TraefikLabels::of(service).router().is_some() {
        return;
    }

    // Give up unless it is known on which nodes this service, and each service with a watched socket, can run.
    let Some(own) = EligibleNodes::of(service, cluster) else { return };
    let watched = views.iter().map(|it| EligibleNodes::of(socket_holder(it, stack)?, cluster));
    let Some(watched) = watched.collect::<Option<Vec<_>>>() else { return };
    // A Traefik finds a service that has a task on each node that it may watch, such as a global one without
    // constraints.
    if watched.iter().any(|it| own.cover(it)) {
        return;
    }
    let is_watched = |node: &str| watched.iter().any(|it| it.surely_include(node));
    let is_never_watched = |node: &str| watched.iter().all(|it| !it.names.contains(&node));
    let unwatched = own.names.iter().filter(|it| !is_watched(it));
    // The clearest example is a node on which Traefik cannot run at all.
    let Some(node) = unwatched.min_by_key(|it| !is_never_watched(it)) else { return };

    let message = format!(
        "Traefik reads the container labels of only one node, and can miss {} on node {}",
        backticked_name(service),
        backticked(node)
    );
    let pin = (!needs_several_nodes(service)).then(|| {
        SuggestedAction::Move(Workload::of(service, stack))
            .help_with_caveats("run both on the same node")
    });
    let help = Help::from("move the labels to `deploy.labels`, and use Traefik's Swarm provider");
    context
        .draft()
        .downgrade_to(Severity::Warning)
        .report_known_part(router, message)
        .help(help.or_maybe(pin));
}

/// Returns the service whose node the Docker provider of a `view` sees: Traefik itself, or the socket proxy in its
/// `endpoint`. Returns `None` for any other endpoint.
fn socket_holder<'a>(view: &'a ProxyView, stack: &'a Stack) -> Option<&'a Named<Service>> {
    let proxy = view.proxy()?;
    let Some(endpoint) = proxy.container_provider()?.get_non_empty("endpoint") else {
        return Some(&proxy.service);
    };

    let (scheme, address) = endpoint.written().split_once("://")?;
    if scheme == "unix" {
        return Some(&proxy.service);
    }
    let host = address.split([':', '/']).next()?;
    stack.services.iter().find(|it| view.has_own_proxy() && it.name.value == host)
}
