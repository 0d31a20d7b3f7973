//! The addresses under which a proxy serves a service, and what a deploy can do to them.

use std::collections::BTreeSet;

use serde::Serialize;

use crate::behavior::calls::ServiceId;

/// One alternative of a rule.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct RequestPattern {
    pub host: Option<String>,
    /// The regular expression for the host.
    pub host_pattern: Option<String>,
    pub path: Option<String>,
    /// Whether the rule asks for more than the host and the start of the path.
    pub has_condition: bool,
    pub has_client_filter: bool,
}

/// Whether something holds, from worst to best.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Presence {
    No,
    Maybe,
    Yes,
}

/// One alternative of the rule of a router that works.
#[derive(Clone, Debug)]
pub struct Route {
    /// The whole rule, as it is written.
    pub rule: String,
    pub requests: RequestPattern,
    /// The requests in a few words, such as `shop.example.org/api`.
    pub address: String,
    /// The name of the service in the swarm, or else that of a Traefik service, such as `api@internal`.
    pub target: String,
    /// Whether the router only sends clients to HTTPS.
    pub is_redirection: bool,
    /// Whether Traefik reads the router.
    pub presence: Presence,
    pub login: Presence,
    /// Whether only some client addresses get through.
    pub filter: Presence,
    pub tls: Presence,
    /// The name of the router.
    pub router: String,
    /// The service with the labels of the router; `None` if a file of the proxy has it.
    pub owner: Option<ServiceId>,
    /// The services that define its middlewares and its other parts.
    pub suppliers: Vec<ServiceId>,
    pub proxy: Option<ServiceId>,
    /// The ports of its entry points, inside the container of the proxy.
    pub ports: Vec<u16>,
    /// Whether a file of the proxy has the router or one of its parts, or one of its entry points has `http` options.
    pub uses_file: bool,
    /// Whether a variable hides which requests the rule matches.
    pub has_unknown_rule: bool,
    /// The variables that stand for whole middlewares of the router, as they are written.
    pub unknown_middlewares: BTreeSet<String>,
    /// Whether a middleware may send its clients to another address.
    pub may_lead_away: bool,
}

/// Identifies a fault that can disable routes. The routing table has it for each of them, and so has its finding.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum RouteFault {
    /// A name refers to nothing. Holds a hash of the fault.
    Reference(u64),
    /// Any other fault in one of Traefik's steps, with its hash.
    Step(u64),
    /// No proxy reads the labels of services.
    NoProvider,
    /// The service with this key has its labels on its containers.
    ContainerLabels(String),
    /// The service with this key uses a name that only a proxy out of sight could confirm.
    UnconfirmedName(String),
}

/// What happens to an address.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum RouteEvent {
    Goes,
    LosesLogin,
    LosesAddressFilter,
    LosesTls,
    Moves,
    Appears,
}

/// A change of an address that Traefik serves.
#[derive(Clone, Debug, Serialize)]
pub struct RouteChange {
    /// The host and the path, such as `shop.example.org/api`, or `tcp://*:5432`. `*` is any host.
    pub address: String,
    pub change: RouteEvent,
    /// False if it depends on a proxy or a middleware that was not read.
    pub certain: bool,
    /// The services that answer before the deploy, by their names in the swarm.
    pub old_services: BTreeSet<String>,
    /// The services that answer after the deploy.
    pub new_services: BTreeSet<String>,
    /// The route before the change, or after it if it appears.
    #[serde(skip)]
    pub route: Route,
    /// The service whose edit causes it.
    #[serde(skip)]
    pub cause: Option<ServiceId>,
    /// The published port on which it no longer answers, if that is how it goes.
    #[serde(skip)]
    pub closed_port: Option<u32>,
    /// The address as a finding can name it, without secrets.
    #[serde(skip)]
    pub name: String,
    /// The faults that the routing table has for the route after the change, and not before it.
    #[serde(skip)]
    pub faults: BTreeSet<RouteFault>,
    /// Whether a finding about a fault already reports it.
    #[serde(skip)]
    pub is_explained: bool,
}
