//! The addresses that Traefik serves, with the service, the login and the TLS of each.

use std::collections::BTreeSet;

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::{Service, Stack};
use swarm_plan_core::swarm::spec::ServiceSpec;

use crate::behavior::calls::ServiceId;
use crate::behavior::calls::config::traefik::tree::TraefikNode;
pub use crate::behavior::calls::route::{Presence, Route};
use crate::behavior::traefik::disabled::{DisabledRoutes, DisabledScope};
use crate::behavior::traefik::fault::{FaultEffect, TraefikFault};
use crate::behavior::traefik::implicit_defaults::service_of;
use crate::behavior::traefik::labels::{self, TraefikObject, TraefikProtocol, TraefikSection};
use crate::behavior::traefik::matchers::RequestPattern;
use crate::behavior::traefik::proxy::is_traefik;
use crate::behavior::traefik::resolve::UsedDefinitions;
use crate::behavior::traefik::select::ProviderSelection;
use crate::behavior::traefik::startup::EntryPoint;
use crate::behavior::traefik::swarm_state::RoutingState;
use crate::behavior::traefik::tables::{proxies, readers};
use crate::behavior::traefik::unresolved::ReferenceChecker;
use crate::behavior::traefik::view::{
    LabeledService, ProviderEntry, ProxyView, TraefikDefinition, VisibleProxy,
};
use crate::behavior::traefik::{judge, matchers, merge, select};

/// A protection of a route.
struct Guard {
    /// The types of middleware that give it.
    kinds: &'static [&'static str],
    /// Words that suggest it in the name of an unknown middleware.
    words: &'static [&'static str],
}

const LOGIN: &Guard = &Guard {
    kinds: &["basicauth", "digestauth", "forwardauth"],
    words: &["auth", "jwt", "keycloak", "login", "oidc", "protect", "secured", "sso", "${"],
};
const FILTER: &Guard = &Guard {
    kinds: &["ipallowlist", "ipwhitelist"],
    words: &["allowlist", "whitelist", "-only", "vpn"],
};

impl Presence {
    fn of(is_certain: bool, is_possible: bool) -> Self {
        match (is_certain, is_possible) {
            (true, _) => Self::Yes,
            (_, true) => Self::Maybe,
            _ => Self::No,
        }
    }
}

fn has_guard(parts: &UsedDefinitions, Guard { kinds, words }: &Guard) -> Presence {
    let unknown = parts
        .unknown
        .iter()
        .filter(|it| it.section == TraefikSection::Middlewares)
        .map(|it| it.name);
    let plugins = parts.middlewares().filter(|it| it.is("plugin")).flat_map(|it| &it.children);
    let mut names = unknown.chain(plugins.map(|it| it.name.as_str())).map(str::to_ascii_lowercase);
    let is_certain = parts.middlewares().any(|node| kinds.iter().any(|it| node.is(it)));
    Presence::of(is_certain, names.any(|name| words.iter().any(|it| name.contains(it))))
}

/// A routing table.
#[derive(Debug, Default)]
pub struct RoutingTable {
    /// The routes that work.
    pub routes: Vec<Route>,
    pub(super) disabled: DisabledRoutes,
}

impl RoutingTable {
    /// Builds the table of `proxies` for these services of the swarm of a stack called `name`.
    pub(super) fn new(
        proxies: &[VisibleProxy],
        members: &[LabeledService],
        name: &str,
        stack: &Stack,
    ) -> Self {
        let mut table = Self::default();
        for seen in readers(proxies) {
            table.add(&ProxyView::new(seen, members, stack), name, stack);
        }
        table
    }

    /// Adds the routes of one proxy, and the faults that may explain why a route is missing.
    pub(super) fn add(&mut self, view: &ProxyView, name: &str, stack: &Stack) {
        for entry in &view.entries {
            let skipped = select::check(entry, view);
            let faults = entry.labels.faults.iter().chain(&skipped).filter(|it| it.may_disable());
            self.disabled
                .add(DisabledScope::FormerRouters(entry.id(name)), faults.map(TraefikFault::id));
        }

        for router in view.routers() {
            self.add_router(router, view, name, stack);
        }
    }

    /// Adds the routes of a `router` to the table, unless a fault disables it.
    ///
    /// Its faults are recorded in `self.disabled` in either case. If a deploy loses the route `example.com`, the
    /// comparison looks there for the cause, such as a misspelled middleware. `parts` are the definitions that the
    /// router uses, and `owner` is the service that has its labels.
    fn add_router(
        &mut self,
        router: TraefikDefinition,
        view: &ProxyView,
        stack_name: &str,
        stack: &Stack,
    ) {
        let parts = view.parts(router);
        let faults = view.faults_of(router, &parts, stack);
        let served = view.routes_of(router, &parts, stack_name);

        // A lost route finds these faults by the name of its router, or by its address. The name is recorded even
        // without faults, to show that the router still exists.
        let owner = router.entry.map(|it| it.id(stack_name));
        let mut scopes =
            vec![DisabledScope::Router(owner.clone(), router.object.name().to_owned())];
        if !faults.is_empty() {
            scopes.extend(served.iter().map(|it| DisabledScope::Address(it.address.clone())));
        }
        // A router that serves no address may be a renamed one, so its faults can explain any lost route of its
        // service.
        if served.is_empty() {
            scopes.extend(owner.map(DisabledScope::FormerRouters));
        }
        for scope in scopes {
            self.disabled.add(scope, faults.iter().map(TraefikFault::id));
        }

        // An outage is a fault that certainly costs the router. With no Traefik in sight, its version and its files are
        // unknown, so only a broken rule counts as disabling the router.
        let is_disabled = match view.proxy() {
            Some(_) => faults.iter().any(TraefikFault::is_outage),
            None => matchers::check(router.object, None).is_some_and(|it| it.is_outage()),
        };
        if !is_disabled {
            self.routes.extend(served);
        }
    }
}

impl ProviderEntry {
    /// Returns its service. `name` is that of the own stack.
    fn id(&self, name: &str) -> ServiceId {
        let stack = self.stack.as_deref().unwrap_or(name).to_owned();
        ServiceId { stack, service: self.service.clone() }
    }
}

/// Returns the variables that stand for whole middlewares.
fn unknown_middlewares(parts: &UsedDefinitions) -> BTreeSet<String> {
    let names = parts
        .unknown
        .iter()
        .filter(|it| it.section == TraefikSection::Middlewares)
        .map(|it| it.bare_name());
    names.filter(|it| it.starts_with("${") && it.ends_with('}')).map(str::to_owned).collect()
}

impl ProxyView {
    /// Returns the table of the first proxy with all stacks of the swarm. This visits every stack of the run.
    pub fn of_swarm(stack: &Stack) -> Self {
        let neighbors = stack.neighborhood().all();
        let others = neighbors.0.iter().flat_map(|it| {
            it.stack
                .services
                .iter()
                .map(|own| LabeledService::of(&own.service, Some(&it.stack.name)))
        });
        let members: Vec<_> =
            stack.services.iter().map(|it| LabeledService::of(it, None)).chain(others).collect();
        let seen = readers(&proxies(&stack.context.routing, stack)).swap_remove(0);
        Self::new(seen, &members, stack)
    }

    /// Returns the faults that may disable a `router`. `parts` has the router and all definitions that it uses.
    fn faults_of(
        &self,
        router: TraefikDefinition,
        parts: &UsedDefinitions,
        stack: &Stack,
    ) -> Vec<TraefikFault> {
        // A report names a conflict only once, but here both of its sides need the fault.
        let is_report = false;
        // Labels can have faults of their own. One that drops them all affects each of their definitions. Any other is
        // kept to explain a lost route, unless it is a certain outage, which would disable this router.
        let may_affect_part =
            |it: &&TraefikFault| it.effect == FaultEffect::DropsService || !it.is_outage();

        let mut faults = Vec::new();
        for part in &parts.known {
            faults.extend(judge::check(*part, self, stack));
            faults.extend(merge::check(*part, self, stack, is_report));
            // Only a definition from labels has an `entry`.
            let of_labels = part.entry.iter().flat_map(|it| &it.labels.faults);
            faults.extend(of_labels.filter(may_affect_part).cloned());
        }
        self.add_faults_of_proxy(router, parts, stack, &mut faults);

        faults.retain(TraefikFault::may_disable);
        faults
    }

    /// Adds to `faults` the mistakes in Traefik's own options and files that affect a `router`.
    ///
    /// For example, a syntax error in a file of routes affects a router that uses `auth@file`. `parts.known` has the
    /// router and the definitions that it uses, and `parts.unknown` the names that didn't resolve. A definition has an
    /// `entry` if it comes from labels, and none if it comes from a file.
    fn add_faults_of_proxy(
        &self,
        router: TraefikDefinition,
        parts: &UsedDefinitions,
        stack: &Stack,
        faults: &mut Vec<TraefikFault>,
    ) {
        let Some(proxy) = self.proxy() else { return };

        // A fault that drops the labels, or a file, only concerns routers that use a definition from there.
        let needs_labels = parts.known.iter().any(|it| it.entry.is_some());
        let needs_file = parts.known.iter().any(|it| it.entry.is_none())
            || parts.unknown.iter().any(|it| it.name.ends_with("@file"));
        let of_proxy = proxy.faults.iter().filter(|it| match it.effect {
            FaultEffect::DropsAll => needs_labels,
            FaultEffect::DropsFile => needs_file,
            _ => false,
        });
        faults.extend(of_proxy.cloned());

        // A name that didn't resolve can come from an entry point, whose `http.middlewares` apply to each HTTP router
        // on it. That fault is in the proxy's options instead of the router's labels, so check those options too.
        if router.object.protocol == TraefikProtocol::Http && !parts.unknown.is_empty() {
            let resolver = ReferenceChecker { view: self, stack, user: None };
            for options in proxy.entry_points_of(router.object).iter().filter_map(|it| it.options) {
                faults.extend(resolver.check(options));
            }
        }
    }

    /// Returns the routes that a router has if it works: one for each alternative of its rule, as with two hosts that
    /// are joined by `||`.
    pub(super) fn routes_of(
        &self,
        router: TraefikDefinition,
        parts: &UsedDefinitions,
        stack_name: &str,
    ) -> Vec<Route> {
        let object = router.object;
        let entry_points = self.proxy().map_or_default(|it| it.entry_points_of(object));
        let route = |requests| self.route(router, parts, &entry_points, requests, stack_name);

        // UDP routers have no rule.
        if object.protocol == TraefikProtocol::Udp {
            return vec![route(RequestPattern::default())];
        }

        let alternatives = object.served_requests(self.proxy());
        if alternatives.is_empty()
            && let Some(rule) = object.node.child("rule")
            && rule.is_unknown()
        {
            // A rule such as `${RULE}` still serves something, so its text stands in for the address.
            let address = rule.written().to_owned();
            return vec![Route {
                address,
                has_unknown_rule: true,
                ..route(RequestPattern::default())
            }];
        }
        alternatives.into_iter().map(route).collect()
    }

    /// Returns the route for some `requests` of a router that listens on these entry `points`.
    ///
    /// A route has what is compared before and after a deploy: its address, target, login, client filter and TLS.
    /// Entry points matter because their `http` options apply to every HTTP router on them. `parts` has the definitions
    /// that the router uses (`known`), and the names that didn't resolve (`unknown`).
    fn route(
        &self,
        router: TraefikDefinition,
        parts: &UsedDefinitions,
        points: &[EntryPoint],
        requests: RequestPattern,
        stack_name: &str,
    ) -> Route {
        let TraefikDefinition { object, entry } = router;
        let service = service_of(object, entry.map(|it| &*it.labels)).unwrap_or_default();
        let point_has = |point: &EntryPoint, option: &str| {
            object.protocol == TraefikProtocol::Http
                && point.options.is_some_and(|it| it.has(option))
        };

        let has_tls = object.node.has("tls") || points.iter().any(|it| point_has(it, "http.tls"));
        // Options that were not read can turn on TLS, but hardly for an entry point that is called `web` or `http`.
        let may_have_tls = self.proxy().is_none_or(|it| it.is_open)
            && !matches!(listed_entry_points(object), "web" | "http");

        // A route without TLS that only sends its clients on to HTTPS serves no content. If we can't see a middleware,
        // a name such as `https-redirect@file` is taken to mean that.
        let has_unknown_redirect = parts.unknown.iter().any(|it| it.name.contains("redirect"));
        let middleware_redirects =
            has_unknown_redirect || parts.middlewares().any(|it| it.is("redirectscheme"));
        let entry_points_redirect =
            !points.is_empty() && points.iter().all(|it| point_has(it, "http.redirections"));
        let leads_to_https = !has_tls && (middleware_redirects || entry_points_redirect);
        // Other redirects may send only some requests to another URL. Such a route isn't reported as a new way around a
        // login.
        let may_lead_away =
            has_unknown_redirect || parts.middlewares().any(|it| it.is("redirectregex"));

        let is_read = entry.is_none_or(|it| it.selection == ProviderSelection::Read);
        let filter_in_rule = if requests.has_client_filter { Presence::Yes } else { Presence::No };
        let target = self.target_of(router, service, stack_name);
        // Record whether the route depends on the proxy's own configuration: a definition from a file, which has no
        // `entry`, or the `http` options of an entry point. If a change hides that configuration from us, the route may
        // seem to lose something that it still has.
        let uses_file = parts.known.iter().any(|it| it.entry.is_none())
            || points.iter().any(|it| point_has(it, "http"));

        Route {
            rule: object.node.child("rule").map_or("", TraefikNode::written).to_owned(),
            address: address(object, &requests, points),
            target: target.map_or_else(|| service.to_owned(), |it| it.full_name()),
            // `noop@internal` is Traefik's dummy service, for a router that serves no content.
            is_redirection: service == "noop@internal" || leads_to_https,
            presence: if is_read { Presence::Yes } else { Presence::Maybe },
            login: has_guard(parts, LOGIN),
            filter: has_guard(parts, FILTER).max(filter_in_rule),
            tls: Presence::of(has_tls, may_have_tls),
            requests,
            has_unknown_rule: false,
            unknown_middlewares: unknown_middlewares(parts),
            may_lead_away,
            router: object.name().to_owned(),
            owner: entry.map(|it| it.id(stack_name)),
            suppliers: parts
                .known
                .iter()
                .filter_map(|it| it.entry)
                .map(|it| it.id(stack_name))
                .collect(),
            proxy: self.proxy_id(stack_name),
            ports: points.iter().filter_map(|it| Some(it.address?.port)).collect(),
            uses_file,
        }
    }

    /// Returns the Swarm service that gets the requests of a `router`, whose Traefik service is called `service`. For a
    /// built-in one such as `api@internal`, that is the proxy.
    ///
    /// Returns `None` if no such service is known, as when a file or another provider defines the Traefik service.
    /// `stack_name` is that of the checked stack.
    fn target_of(
        &self,
        router: TraefikDefinition,
        service: &str,
        stack_name: &str,
    ) -> Option<ServiceId> {
        let TraefikDefinition { object, entry } = router;
        let defines_it = |entry: &&ProviderEntry| {
            entry
                .labels
                .of_protocol(object.protocol, TraefikSection::Services)
                .any(|it| it.name() == service)
        };
        let found =
            self.find(object.protocol, TraefikSection::Services, service, entry.is_none()).next();
        let holder = match found {
            // Several Swarm services can define the name. Prefer the one that has the router, which is `entry`.
            Some(found) => entry.filter(defines_it).or(found.entry),
            None if service.contains('@') => None,
            // If the router names no service, or an undefined one, assume that it leads to its own Swarm service.
            None => entry,
        };

        match holder {
            Some(holder) => Some(holder.id(stack_name)),
            None if service.ends_with("@internal") => self.proxy_id(stack_name),
            None => None,
        }
    }

    /// Returns the service that runs the proxy. `name` is that of the own stack.
    fn proxy_id(&self, name: &str) -> Option<ServiceId> {
        let seen = self.visible_proxy.as_ref()?;
        let stack = seen.stack.as_deref().unwrap_or(name).to_owned();
        Some(ServiceId { stack, service: seen.proxy.service.name.value.clone() })
    }
}

/// Returns the option `entrypoints` of a router as it is written.
fn listed_entry_points(router: TraefikObject<'_>) -> &str {
    router.node.child("entrypoints").map_or("", TraefikNode::written)
}

/// Returns `HOST/PATH` for requests to an HTTP router, and else `PROTOCOL://HOST:PORT`.
fn address(router: TraefikObject, requests: &RequestPattern, points: &[EntryPoint]) -> String {
    let host = requests.host.as_deref().or(requests.host_pattern.as_deref()).unwrap_or("*");
    if router.protocol == TraefikProtocol::Http {
        return format!("{host}{}", requests.path.as_deref().unwrap_or_default());
    }

    let port = match points.first().and_then(|it| it.address) {
        Some(address) => address.port.to_string(),
        None => listed_entry_points(router).to_owned(),
    };
    format!("{}://{host}:{port}", router.protocol.key())
}

/// Returns the routes to some services of the swarm of a stack called `name`, and maybe to others. Each service
/// comes with the name of its stack.
pub fn to_services(services: &[(&str, &Named<Service>)], name: &str, stack: &Stack) -> Vec<Route> {
    let members: Vec<_> = services
        .iter()
        .map(|&(home, service)| LabeledService::of(service, (home != name).then_some(home)))
        .collect();
    RoutingTable::new(&proxies(&stack.context.routing, stack), &members, name, stack).routes
}

/// Returns the routes that any proxy would take from the labels of a service.
pub fn of_spec(spec: &ServiceSpec) -> Vec<Route> {
    let labels = labels::of_spec(&spec.labels);
    let member = LabeledService {
        service: &spec.name,
        stack: None,
        labels: &labels,
        has_tasks: true,
        is_certainly_in_swarm: true,
    };
    RoutingTable::new(&[], &[member], "", &Stack::default()).routes
}

/// Returns the routes that a Traefik `service` serves only on this `port` of its container, or none for 8080. The
/// routes of other stacks count too.
pub(crate) fn on_port(service: &Named<Service>, port: u32, stack: &Stack) -> Vec<Route> {
    /// The port of Traefik's own entry point, which routers do not use by default.
    const DASHBOARD: u32 = 8080;
    if port == DASHBOARD || !is_traefik(service) {
        return Vec::new();
    }

    let name = &stack.context.stack_name;
    let mut all = RoutingState::of_files(stack, name, &stack.neighborhood().all()).routing().routes;
    let proxy = Some(ServiceId { stack: name.clone(), service: service.name.value.clone() });
    all.retain(|route| {
        route.proxy == proxy
            && route.ports.iter().map(|route_port| u32::from(*route_port)).eq([port])
    });
    all
}
