//! Which networks a reverse proxy shares with a service, also if the proxy is in another stack.

use swarm_plan_core::image::has_role;
use swarm_plan_core::image::program::Role;
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::neighborhood::NeighborKey;
use swarm_plan_core::stack::neighbors::{NeighborService, NeighborStack};
use swarm_plan_core::stack::{Service, Stack};
use swarm_plan_core::swarm::lifetime::has_route;
use swarm_plan_core::value::namespace::Namespace;

use crate::behavior::calls::networks::{SwarmName, has_key, swarm_name};
use crate::behavior::message_format::{backticked, backticked_snippet};
use crate::behavior::services::{
    attached_network_keys, has_unknown_network, image_basename, resolved_image_text,
};
use crate::behavior::traefik::{TraefikLabels, is_traefik, traefik_routing_table};

/// Returns the name of the stack, unless it is a guess.
pub(crate) fn known_name(stack: &Stack) -> Option<&str> {
    let name = stack.context.stack_name.as_str();
    (stack.unknown.is_named && !name.is_empty()).then_some(name)
}

/// Whether the network with this key can have `name` in the swarm. A stack without a known name can have any prefix.
pub fn is_called(key: &str, name: &str, stack: &Stack) -> bool {
    match swarm_name(key, stack) {
        SwarmName::Exact(own) => own == name,
        SwarmName::Prefixed(key) => match known_name(stack) {
            Some(prefix) if !name.contains("${") => name == Namespace(prefix).qualify(key),
            _ => has_key(name, key),
        },
        SwarmName::Unknown => true,
    }
}

/// Returns the name in the swarm of the network with this key, if it is known.
fn full_name(key: &str, stack: &Stack) -> Option<String> {
    match swarm_name(key, stack) {
        SwarmName::Exact(name) => Some(name.to_owned()),
        SwarmName::Prefixed(key) => Some(Namespace(known_name(stack)?).qualify(key)),
        SwarmName::Unknown => None,
    }
}

/// Returns the name in the swarm of the network with this key for a help, or describes it if it is not known.
pub(crate) fn described_name(key: &str, stack: &Stack) -> String {
    match (full_name(key, stack), swarm_name(key, stack)) {
        (Some(name), _) => backticked(&name),
        (None, SwarmName::Prefixed(key)) => {
            format!("the stack name followed by {}", backticked(&format!("_{key}")))
        }
        (None, _) => format!("the `name` of the network {}", backticked(key)),
    }
}

/// Returns the help that tells Traefik which network of a service to use.
///
/// The label needs the network's full name, such as `shop_front` for the key `front`. The help names the first
/// network that every Traefik may be on, and has a placeholder if there is none or its name is unknown.
pub(crate) fn add_network_label(
    service: &Service,
    labels: &TraefikLabels,
    stack: &Stack,
) -> String {
    let proxies = PeerService::find(stack, ProxyKind::Traefik);
    let is_shared =
        |key: &&str| !proxies.is_empty() && proxies.iter().all(|it| it.may_be_on(key, stack));
    let shared = attached_network_keys(service).into_iter().find(is_shared);
    let (name, placeholder_hint) = match (shared.and_then(|key| full_name(key, stack)), shared) {
        (Some(name), _) => (name, String::new()),
        (None, Some(key)) => {
            ("NETWORK".to_owned(), format!(", where NETWORK is {}", described_name(key, stack)))
        }
        (None, None) => {
            ("NETWORK".to_owned(), " with the full name of Traefik's network".to_owned())
        }
    };

    let label = |provider: &str| backticked_snippet(&format!("traefik.{provider}.network={name}"));
    let versions: Vec<_> = traefik_routing_table(stack).proxies().map(|it| it.version).collect();
    // Traefik drops a service that has labels of both providers, so keep to the one that the service already uses.
    // Otherwise the versions decide, because `traefik.swarm` labels exist only since 3.2.2.
    let label = if labels.tree.has("swarm") {
        label("swarm")
    } else if labels.tree.has("docker") || versions.iter().any(|it| it.is_before([3, 2, 2])) {
        label("docker")
    } else if versions.iter().any(|it| it.is_since([3, 2, 2])) {
        label("swarm")
    } else {
        format!("{} (before Traefik 3.2.2: {})", label("swarm"), label("docker"))
    };
    format!("add the label {label}{placeholder_hint}")
}

/// Whether a reverse proxy is on the network with this key. If no proxy is known, this is a guess.
pub(crate) fn is_proxy_network(key: &str, stack: &Stack) -> bool {
    const NAMES: [&str; 4] = ["caddy", "proxy", "public", "traefik"];

    let kinds = [ProxyKind::Traefik, ProxyKind::Caddy, ProxyKind::Nginx];
    let proxies: Vec<_> = kinds.into_iter().flat_map(|it| PeerService::find(stack, it)).collect();
    if !proxies.is_empty() {
        return proxies.iter().any(|it| it.is_on(key, stack));
    }

    // Neither this stack nor a neighbor has such a proxy. Another stack usually shares a network that is external or
    // has a `name`. Assume that it is the proxy's if its name suggests that, or if a service on it has labels for a
    // route.
    let SwarmName::Exact(name) = swarm_name(key, stack) else { return false };
    let is_routed = |service: &Service| {
        let labels = service.deploy.iter().flat_map(|it| &it.labels);
        has_route(labels.map(|it| (it.name.as_str(), it.value.as_str())))
    };
    NAMES.iter().any(|it| name.contains(it) || key.contains(it))
        || stack.services.iter().any(|it| it.is_on_network(key) && is_routed(it))
}

/// A proxy that reads its routes from other services.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub enum ProxyKind {
    Traefik,
    /// `caddy-docker-proxy`.
    Caddy,
    /// `nginx-proxy`.
    Nginx,
}

impl ProxyKind {
    pub fn runs_in(self, service: &Service) -> bool {
        match self {
            Self::Traefik => is_traefik(service),
            Self::Caddy => image_basename(service) == Some("caddy-docker-proxy"),
            Self::Nginx => {
                resolved_image_text(service).is_some_and(|it| has_role(it, Role::NginxProxy))
            }
        }
    }
}

impl NeighborKey for ProxyKind {
    fn of_service(_: &NeighborStack, it: &NeighborService) -> Vec<Self> {
        let all = [Self::Traefik, Self::Caddy, Self::Nginx].into_iter();
        all.filter(|proxy| proxy.runs_in(&it.service)).collect()
    }
}

/// A service of this stack or of another stack in the swarm.
#[derive(Clone, Copy)]
pub enum PeerService<'a> {
    Own(&'a Named<Service>),
    Neighbor(&'a NeighborService),
}

impl<'a> PeerService<'a> {
    /// Returns the proxies of a kind in this stack or, if it has none, those in the other stacks.
    pub fn find(stack: &'a Stack, proxy: ProxyKind) -> Vec<Self> {
        let own = stack.services.iter().filter(|it| proxy.runs_in(it));
        let own: Vec<_> = own.map(Self::Own).collect();
        if !own.is_empty() {
            return own;
        }
        stack.neighborhood().services(proxy).map(|it| Self::Neighbor(it.service)).collect()
    }

    pub fn service(self) -> &'a Named<Service> {
        match self {
            Self::Own(service) => service,
            Self::Neighbor(neighbor) => &neighbor.service,
        }
    }

    /// Whether the peer is known to be on the network that has this key in `stack`.
    pub fn is_on(self, key: &str, stack: &Stack) -> bool {
        let name = full_name(key, stack);
        self.network_names().into_iter().any(|network| match self {
            Self::Own(_) => network == key || (name.is_some() && full_name(network, stack) == name),
            Self::Neighbor(_) => Some(network) == name.as_deref(),
        })
    }

    /// Whether this service, which can belong to another stack, might be on the network that has this `key` in `stack`.
    pub(crate) fn may_be_on(self, key: &str, stack: &Stack) -> bool {
        let keys = attached_network_keys(self.service());
        // Nothing is ruled out for a service on the node's own network, or on one whose key is unknown.
        if keys.contains(&"host") || has_unknown_network(self.service()) {
            return true;
        }

        // `Exact` is a network that is external or has a `name`. `Prefixed` is one that Docker names `STACK_KEY`.
        match (self, swarm_name(key, stack)) {
            (_, SwarmName::Unknown) => true,
            (Self::Own(_), SwarmName::Exact(name)) => {
                keys.iter().any(|it| is_called(it, name, stack))
            }
            (Self::Own(_), SwarmName::Prefixed(_)) => keys.contains(&key),
            (Self::Neighbor(peer), SwarmName::Exact(name)) => {
                // The peer's network has this name, or an unknown one, which is empty. It can also be a network that
                // the peer's stack creates, as the stack `proxy` creates `proxy_web` for its key `web`.
                peer.names.iter().any(|(network, _)| network == name || network.is_empty())
                    || keys.iter().any(|it| has_key(name, it))
            }
            (Self::Neighbor(peer), SwarmName::Prefixed(key)) => {
                peer.names.iter().any(|(network, _)| is_called(key, network, stack))
            }
        }
    }

    /// The peer's networks: their keys in this stack, or their names in the swarm.
    pub(crate) fn network_names(self) -> Vec<&'a str> {
        match self {
            Self::Own(service) => attached_network_keys(service),
            Self::Neighbor(peer) => peer
                .names
                .iter()
                .map(|(name, _)| name.as_str())
                .filter(|it| !it.is_empty())
                .collect(),
        }
    }
}
