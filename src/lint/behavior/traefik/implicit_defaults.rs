//! What Traefik adds to the labels of a service, and what it cannot add: ports, services of routers, and rules.

use swarm_plan_core::image::releases::ReleaseRange;
use swarm_plan_core::stack::Stack;

use crate::behavior::calls::config::traefik::tree::{TraefikNode, has_unknown_part};
use crate::behavior::help::Help;
use crate::behavior::listening::declared_ports;
use crate::behavior::message_format::{backticked, backticked_sorted_list};
use crate::behavior::proxy_networks::known_name;
use crate::behavior::services::{known_replica_count, may_have_one_per_node};
use crate::behavior::traefik::fault::{FaultCertainty, FaultEffect, FaultTopic, TraefikFault};
use crate::behavior::traefik::labels::{
    TraefikLabels, TraefikObject, TraefikProtocol, TraefikSection,
};
use crate::behavior::traefik::select::ProviderSelection;
use crate::behavior::traefik::view::{ProviderEntry, ProxyView, TraefikDefinition};

/// Returns the fault of a Swarm service that Traefik drops because no label sets its port, or because a `url` conflicts
/// with `port` or `scheme`. `entry` has its labels.
pub(super) fn check_ports(
    entry: &ProviderEntry,
    version: ReleaseRange,
    stack: &Stack,
) -> Option<TraefikFault> {
    let labels = &entry.labels;
    // A label with an unknown name (`is_open`) or a misspelled one may be meant to set the port.
    if labels.is_open || labels.has_wrong_key {
        return None;
    }

    labels
        .objects(TraefikSection::Services)
        .filter(|service| !service.is_open)
        .find_map(|service| check_server(service, entry, version, stack))
        .or_else(|| {
            TraefikProtocol::ALL.into_iter().find_map(|it| check_has_service(it, entry, stack))
        })
        .or_else(|| check_frontend(entry))
}

/// Returns the fault of a Traefik service whose labels don't say where its server is, or say it twice.
///
/// Traefik cannot detect the port of a Swarm service, so it needs `loadbalancer.server.port` or
/// `loadbalancer.server.url`. Since version 3.4, it rejects `url` next to `port` or `scheme`. In both cases, it drops
/// the labels of `entry`, the Swarm service that defines `service`.
fn check_server(
    service: TraefikObject,
    entry: &ProviderEntry,
    version: ReleaseRange,
    stack: &Stack,
) -> Option<TraefikFault> {
    let server_key = |name| service.node.get("loadbalancer.server")?.get_non_empty(name);
    let port = server_key("port");
    // Older releases have no `url` in labels.
    let url = if version.is_before([3, 0, 1]) { None } else { server_key("url") };

    if port.is_none() && url.is_none() {
        let lacking = format!("the port of its service {}", backticked(service.name()));
        let help = port_help(service.protocol, Some(service.name()), entry, stack);
        let fault = no_port(service.node, entry, "", &lacking).help(help);
        // If there is a `url` that this version ignores, a newer Traefik would accept the labels.
        return Some(fault.only_if(server_key("url").is_some(), FaultCertainty::ForThisProxy));
    }

    let url = url?;
    let port_or_scheme = port.or(server_key("scheme"))?;
    // The conflict must be certain: the version is known to refuse it, and no variable can leave the other key empty.
    if !version.is_since([3, 4, 0]) || port_or_scheme.is_unknown() {
        return None;
    }
    let message = "Traefik does not accept `url` together with `port` or `scheme`";
    let fault =
        TraefikFault::new(FaultTopic::Value, FaultEffect::DropsService, &url.value_at, message);
    Some(fault.help("keep only `url`, or remove it").cap_certainty(FaultCertainty::ForThisProxy))
}

/// Returns the fault of labels that have a router or a middleware for a protocol, but no Traefik service.
///
/// Traefik cannot detect the port of a Swarm service. It needs a label such as
/// `traefik.http.services.web.loadbalancer.server.port`, even if the other labels only define middlewares.
fn check_has_service(
    protocol: TraefikProtocol,
    entry: &ProviderEntry,
    stack: &Stack,
) -> Option<TraefikFault> {
    let labels = &entry.labels;
    let first_in = |section: TraefikSection| section.nodes(protocol, &labels.tree).first();
    if first_in(TraefikSection::Services).is_some() {
        return None;
    }

    // A service with only middlewares counts as one for HTTP, and needs that port. Report this only if Traefik is known
    // to read these labels.
    let router_or_middleware = match first_in(TraefikSection::Routers) {
        Some(router) => router,
        None if protocol == TraefikProtocol::Http && entry.selection == ProviderSelection::Read => {
            first_in(TraefikSection::Middlewares)?
        }
        None => return None,
    };

    let what = if labels.router().is_some() { "" } else { "the middlewares of " };
    // If another protocol has a port, say which protocol lacks one.
    let port = match labels.objects(TraefikSection::Services).next() {
        Some(_) => format!("its port for {}", protocol.key().to_ascii_uppercase()),
        None => "its port".to_owned(),
    };
    // Suggest the service that the router already names, unless it has a provider, as in `api@internal`.
    let name =
        router_or_middleware.text_at("service").filter(|it| !it.is_empty() && !it.contains('@'));
    let help = port_help(protocol, name, entry, stack);
    Some(no_port(router_or_middleware, entry, what, &port).help(help))
}

/// Returns the fault of labels for Traefik 1 that have a frontend, but no port.
fn check_frontend(entry: &ProviderEntry) -> Option<TraefikFault> {
    let labels = &entry.labels;
    let frontend = labels.ignored.child("frontend")?;
    if labels.ignored.all().into_iter().chain(labels.tree.all()).any(|it| it.is("port")) {
        return None;
    }
    Some(no_port(frontend, entry, "", "its port").help("add the label `traefik.port=PORT`"))
}

/// Starts the fault about a missing `port`. `what` precedes the name of the service, if Traefik ignores only a part.
fn no_port(node: &TraefikNode, entry: &ProviderEntry, what: &str, port: &str) -> TraefikFault {
    let message = format!(
        "Traefik ignores {what}{}, because no label sets {port}",
        backticked(&entry.service)
    );
    TraefikFault::new(FaultTopic::NoPort, FaultEffect::DropsService, &node.name_at, message)
        .only_if(entry.labels.router().is_none(), FaultCertainty::Likely)
}

/// Returns the help that adds a port label to the Traefik service `name`, or to a new one.
///
/// The port comes from the image, or else from the targets under `ports`. If that does not give exactly one, the help
/// has a placeholder.
fn port_help(
    protocol: TraefikProtocol,
    name: Option<&str>,
    entry: &ProviderEntry,
    stack: &Stack,
) -> Help {
    let ports = stack.service(&entry.service).map_or_default(|it| declared_ports(it, stack));

    // Traefik needs the label even if no router sends requests to the tasks.
    let is_unused = name.is_none() && !entry.labels.leads_to_tasks();
    let (port, about_port) = match ports[..] {
        _ if is_unused => ("8080".to_owned(), "; any port works here"),
        [only] => (only.to_string(), ""),
        _ => ("PORT".to_owned(), ", with the port on which the container listens"),
    };

    // The name has to be unique in the swarm.
    let own_name = || match known_name(stack) {
        Some(prefix) => format!("{prefix}-{}", entry.service),
        None => entry.service.clone(),
    };
    // A dot would split the name into two keys of the label.
    let name = name.map_or_else(|| own_name().replace('.', "-"), str::to_owned);
    let key = protocol.key();
    Help::naming(&name, |it| {
        format!(
            "add the label `traefik.{key}.services.{it}.loadbalancer.server.port={port}`{about_port}"
        )
    })
}

/// Returns the fault of a replicated service whose container labels define a router, but no Traefik service.
///
/// Traefik then creates a service for each container, under the name of that container. Replicas on its node therefore
/// define the same router with different services, and Traefik discards it.
pub(super) fn check_replicas(entry: &ProviderEntry, stack: &Stack) -> Option<TraefikFault> {
    let labels = &entry.labels;
    let service = stack.service(&entry.service)?;
    // Traefik sees only the containers of its own node, so two replicas must be able to run there, with labels that it
    // reads.
    if known_replica_count(service)? < 2 || may_have_one_per_node(service) || !entry.is_active() {
        return None;
    }
    let router = labels.objects(TraefikSection::Routers).find(|it| {
        !it.may_have("service")
            && TraefikSection::Services.nodes(it.protocol, &labels.tree).is_empty()
    })?;

    let message = format!(
        "the replicas of {} define the router {} differently if they share Traefik's node",
        backticked(&entry.service),
        backticked(router.name())
    );
    let help = format!(
        "give them one Traefik service, with the label `traefik.{}.services.NAME.loadbalancer.server.port=PORT`",
        router.protocol.key()
    );
    let fault =
        TraefikFault::new(FaultTopic::Conflict, FaultEffect::DisablesRouter, router.at(), message);
    Some(fault.help(help).cap_certainty(FaultCertainty::Likely))
}

/// Returns the name of a router's service: the one that it names, or else the only one of the same labels.
pub(super) fn service_of<'a>(
    router: TraefikObject<'a>,
    labels: Option<&'a TraefikLabels>,
) -> Option<&'a str> {
    router.node.get_non_empty("service").map(TraefikNode::written).or_else(|| {
        let [only] = TraefikSection::Services.nodes(router.protocol, &labels?.tree) else {
            return None;
        };
        Some(only.name.as_str())
    })
}

/// Returns the fault of a router for which Traefik cannot choose a service.
pub(super) fn check_service(
    TraefikDefinition { object: router, entry }: TraefikDefinition,
    view: &ProxyView,
) -> Option<TraefikFault> {
    if router.is_open || router.node.get_non_empty("service").is_some() {
        return None;
    }

    let help = if let Some(entry) = entry {
        let services = TraefikSection::Services.nodes(router.protocol, &entry.labels.tree);
        let names = services.iter().map(|it| it.name.as_str());
        if names.clone().filter(|it| !has_unknown_part(it)).count() < 2 {
            return None;
        }
        format!("add the option `service` with one of {}", backticked_sorted_list(names))
    } else if view.has_child_routers {
        return None;
    } else {
        "add the option `service`".to_owned()
    };

    let message =
        format!("router {} does not say which service it uses", backticked(router.name()));
    Some(
        TraefikFault::new(
            FaultTopic::Reference,
            FaultEffect::DisablesRouter,
            &router.node.name_at,
            message,
        )
        .help(help),
    )
}

/// Returns the fault of a router without a rule.
pub(super) fn check_rule(
    TraefikDefinition { object: router, entry }: TraefikDefinition,
    view: &ProxyView,
) -> Option<TraefikFault> {
    let node = router.node;
    if router.protocol == TraefikProtocol::Udp
        || router.is_open
        || node.children.is_empty()
        || node.get_non_empty("rule").is_some()
    {
        return None;
    }

    let mut siblings =
        entry.iter().flat_map(|it| it.labels.of_protocol(router.protocol, TraefikSection::Routers));
    let other = siblings.find(|it| it.node.get_non_empty("rule").is_some());

    let mut effect = FaultEffect::DisablesRouter;
    if router.protocol == TraefikProtocol::Http && entry.is_some() {
        let has_default = view.provider().map(|it| it.has("defaultrule"));
        let is_known = view.proxy().is_some_and(|it| !it.is_open);
        // A service with another router that has a rule probably does not rely on a default rule.
        if has_default == Some(true) || (!is_known && other.is_none()) {
            return None;
        }
        effect = FaultEffect::Other(
            "Traefik's default rule matches only the name of the service in the swarm.",
        );
    }

    let message = format!("router {} has no rule", backticked(router.name()));
    let mut fault = TraefikFault::new(FaultTopic::NoRule, effect, &node.name_at, message);
    let Some(other) = other else { return Some(fault.help("add a `rule`")) };
    fault.related = Some((other.at().place.span, "this router has a rule".to_owned()));

    let name = backticked(other.name());
    Some(fault.help(if is_separate_router(router, other) {
        format!("add a `rule`, such as that of {name}")
    } else {
        format!("use the name {name} here also, or add a `rule`")
    }))
}

/// Whether a router without a rule is more than stray labels of `other`, as a router for HTTP next to one for HTTPS.
/// Under one name, it would change the requests that `other` takes.
pub(super) fn is_separate_router(router: TraefikObject, other: TraefikObject) -> bool {
    let repeats_key =
        router.node.children.iter().any(|it| !it.is("tls") && other.node.has(&it.name));
    let differs_in_tls = router.node.has("tls") != other.node.has("tls");
    repeats_key || (router.node.has("entrypoints") && differs_in_tls)
}
