//! The calls and public routes of a swarm as reports show them, and who depends on a service.

mod caddy;

use std::collections::BTreeSet;
use std::path::Path;

use serde::Serialize;
use swarm_plan_core::hidden::Redactions;
use swarm_plan_core::source::{Named, Sources};
use swarm_plan_core::stack::{Service, Stack};
use swarm_plan_lint::analysis::PreparedDeploy;
use swarm_plan_lint::analysis::requests::InboundRoutes;
use swarm_plan_lint::behavior::calls::{
    Balancing, HostResolution, ServiceCall, ServiceCalls, ServiceId, incoming,
};
use swarm_plan_lint::behavior::proxy_networks::ProxyKind;
use swarm_plan_lint::behavior::stand_ins::StandIns;
use swarm_plan_lint::behavior::traefik::route;
use swarm_plan_lint::rules::advice::dependents::{Caller, Dependents, PublicRoute};
use swarm_plan_lint::rules::shared::order::Dependencies;
use swarm_plan_project::deploy::{DeployInputs, relativize_path};
use swarm_plan_project::repository::disk;

use crate::review::location::place;
use crate::review::mask::mask_of;
use crate::review::stack_diagnostics::StackDiagnostics;

/// Who calls whom, with the services by their names in the swarm.
#[derive(Clone, Debug, Default, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub(crate) struct Connections {
    /// The addresses that the services connect to, and the calls of other stacks to these services.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[cfg_attr(test, schemars(default))]
    pub(crate) calls: Vec<ShownCall>,
    /// The public hosts in the Traefik and Caddy labels of the services and of their callers.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[cfg_attr(test, schemars(default))]
    pub(crate) routes: Vec<ShownRoute>,
    /// How requests reach each service.
    #[serde(skip)]
    pub entrances: InboundRoutes,
    /// What decides a safe order of updates.
    #[serde(skip)]
    pub dependencies: Dependencies,
}

/// An address that a service connects to.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub(crate) struct ShownCall {
    /// The name of the calling service in the swarm, such as `shop_web`.
    pub caller: String,
    pub host: String,
    pub port: Option<u16>,
    /// What Swarm's DNS answers: the `virtual-address` of a service, its `tasks`, either of these
    /// (`service`), the container `itself`, a host `outside` the swarm, nothing (`missing`), or
    /// `unknown`.
    pub resolution: &'static str,
    /// The services that answer to the host.
    pub services: Vec<String>,
    /// Whether the caller shares a network with the first of these; null if unknown, or if there is
    /// none.
    pub shares_network: Option<bool>,
    /// The kind of text that has the address: `variable`, `env-file`, `command`, `health-check` or `config`.
    pub source: &'static str,
    /// The variable, option or directive. Can be empty.
    pub setting: String,
    /// Where the address is written; null for a caller in a stack that the report does not cover.
    pub place: Option<Line>,
    /// Whether the call only collects metrics, so that the caller works without it.
    #[serde(skip)]
    pub is_scrape: bool,
}

/// A line of a file.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub(crate) struct Line {
    file: String,
    /// Starts at 1.
    line: usize,
}

/// A public address that Traefik or Caddy forwards to a service.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub(crate) struct ShownRoute {
    host: String,
    path: Option<String>,
    /// The name of the service in the swarm.
    pub service: String,
    /// The service that runs that proxy; null unless exactly one is known.
    pub proxy: Option<String>,
    /// Its address with the placeholders of a template, where `host` and `path` have their stand-ins.
    #[serde(skip)]
    written: Option<String>,
}

impl ShownRoute {
    /// Returns the host with the path, such as `example.org/api`.
    pub(crate) fn address(&self) -> String {
        let path = self.path.as_deref().unwrap_or_default();
        self.written.clone().unwrap_or_else(|| format!("{}{path}", self.host))
    }
}

/// A stack with its table of calls.
#[derive(Clone, Copy)]
pub(crate) struct CallingStack<'a> {
    pub name: &'a str,
    pub stack: &'a Stack,
    pub calls: &'a ServiceCalls,
    pub sources: &'a Sources,
    /// Returns the name under which the report shows a file.
    pub file_name: &'a dyn Fn(&str) -> String,
    /// The secrets to mask, or `None` with `--show-secrets`.
    pub hidden: Option<&'a StackDiagnostics<'a>>,
}

impl Connections {
    /// Collects the calls of the services in the stack `own`, the calls to them from other stacks, the public routes
    /// that depend on them, and the `dependencies` that order their updates. The `hidden` secrets are masked.
    ///
    /// If `has_own_table` holds for another stack, the report collects its connections separately, so they are skipped.
    pub(crate) fn of(own: CallingStack, has_own_table: impl Fn(&str) -> bool) -> Self {
        let mut calls: Vec<ShownCall> =
            own.calls.connections().map(|it| ShownCall::of(it, Some(own.line(it)))).collect();
        let incoming = own.stack.services.iter().flat_map(|it| incoming::to_service(own.stack, it));
        let incoming: Vec<ServiceCall> = incoming
            .filter(|call| {
                // These calls only might lead here, so check that a service of this stack answers to the host.
                !has_own_table(&call.caller.stack) && targets(call).any(|it| it.stack == own.name)
            })
            .collect();
        calls.extend(incoming.iter().map(|it| ShownCall::of(it, None)));

        let callers = incoming.iter().map(|it| &it.caller).collect();
        let routes =
            PROXIES.iter().flat_map(|it| it.routes(&own, &callers, &has_own_table)).collect();

        let dependencies = Dependencies::of(own.stack, own.calls.all());
        // `extend` also sorts the calls and routes, and removes duplicates.
        let mut connections = Self { dependencies, ..Self::default() };
        connections.extend(Self { calls, routes, ..Self::default() }.masked(own.hidden));
        connections
    }

    fn masked(mut self, hidden: Option<&StackDiagnostics>) -> Self {
        if self.calls.is_empty() && self.routes.is_empty() {
            return self;
        }

        let mask = mask_of(hidden.map(std::slice::from_ref));
        let calls = self.calls.iter_mut().flat_map(|it| [&mut it.host, &mut it.setting]);
        let routes = self.routes.iter_mut().flat_map(|it| it.path.iter_mut().chain([&mut it.host]));
        for text in calls.chain(routes) {
            *text = mask.redact(text);
        }
        self
    }

    /// Adds the calls and routes of another stack of the swarm.
    pub(crate) fn extend(&mut self, other: Self) {
        self.calls.extend(other.calls);
        self.calls.sort();
        self.calls.dedup();
        self.routes.extend(other.routes);
        self.routes.sort();
        self.routes.dedup();
        self.entrances.extend(other.entrances);
        self.dependencies.extend(other.dependencies);
    }

    /// Lets the routes show their placeholders as the stack files have them.
    pub(crate) fn add_written_routes(&mut self, stand_ins: &StandIns) {
        for route in &mut self.routes {
            route.written = Some(stand_ins.in_value(&route.address()));
        }
    }

    /// Returns who notices if a service is down: its callers and its public routes, by the name of that service.
    pub(crate) fn dependents(&self) -> Dependents<'_> {
        let mut index = Dependents::default();
        // A call without a shared network fails anyway, and a service that calls itself is not its own client.
        for call in self.calls.iter().filter(|it| it.shares_network != Some(false)) {
            for service in call.services.iter().filter(|it| **it != call.caller) {
                index
                    .callers
                    .entry(service)
                    .or_default()
                    .push(Caller { name: &call.caller, is_scrape: call.is_scrape });
            }
        }

        // A route needs both its proxy and the service behind it.
        for route in &self.routes {
            for service in route.proxy.iter().chain([&route.service]) {
                index
                    .routes
                    .entry(service)
                    .or_default()
                    .push(PublicRoute { text: route.address(), service: &route.service });
            }
        }
        index
    }
}

impl CallingStack<'_> {
    fn line(&self, call: &ServiceCall) -> Line {
        if let Some(part) = &call.file {
            return Line { file: (self.file_name)(&part.path), line: part.line };
        }
        let span = call.span.unwrap_or(call.place.span);
        let file = (self.file_name)(&self.sources.get(span.source).name);
        let (line, _) = place(self.sources, span, span.start());
        Line { file, line }
    }
}

/// A reverse proxy that takes its routes from the labels of services.
struct Router {
    proxy: ProxyKind,
    routes_to: fn(&[InStack], &CallingStack) -> Vec<ShownRoute>,
}

/// A service, after the name of its stack.
type InStack<'a> = (&'a str, &'a Named<Service>);

fn full_name((stack, service): InStack) -> String {
    ServiceId { stack: stack.to_owned(), service: service.name.value.clone() }.full_name()
}

fn traefik_routes(services: &[InStack], own: &CallingStack) -> Vec<ShownRoute> {
    let names: BTreeSet<_> = services.iter().copied().map(full_name).collect();
    let routes = route::to_services(services, own.name, own.stack).into_iter();
    let shown = routes.filter(|it| names.contains(&it.target)).filter_map(|route| {
        Some(ShownRoute {
            host: route.requests.host?,
            path: route.requests.path,
            service: route.target,
            proxy: None,
            written: None,
        })
    });
    shown.collect()
}

fn caddy_routes(services: &[InStack], _: &CallingStack) -> Vec<ShownRoute> {
    let shown = services.iter().flat_map(|&(stack, service)| {
        let routes = caddy::routes(service).into_iter();
        routes.map(move |route| ShownRoute {
            host: route.host,
            path: route.path,
            service: full_name((stack, service)),
            proxy: None,
            written: None,
        })
    });
    shown.collect()
}

const PROXIES: [Router; 2] = [
    Router { proxy: ProxyKind::Traefik, routes_to: traefik_routes },
    Router { proxy: ProxyKind::Caddy, routes_to: caddy_routes },
];

impl Router {
    /// Returns the public routes of this kind of proxy, Traefik or Caddy, that an outage in the stack `own` can affect.
    ///
    /// `callers` are the services of other stacks that connect to it. `has_own_table` says whether the report collects
    /// the routes of another stack separately.
    fn routes(
        &self,
        own: &CallingStack,
        callers: &BTreeSet<&ServiceId>,
        has_own_table: &dyn Fn(&str) -> bool,
    ) -> Vec<ShownRoute> {
        let neighbors = own.stack.neighborhood();
        // `targets` has the services whose routes count, each with the name of its stack.
        let mut targets: Vec<_> = own.stack.services.iter().map(|it| (own.name, it)).collect();

        // The proxy is named only if the swarm has exactly one. Two from other stacks are enough to tell.
        let mut proxies: Vec<_> =
            targets.iter().filter(|(_, service)| self.proxy.runs_in(service)).copied().collect();
        let runs_proxy = !proxies.is_empty();
        let other_proxies = neighbors.services(self.proxy).take(2);
        proxies.extend(other_proxies.map(|it| (it.stack.name.as_str(), &it.service.service)));
        let proxy = if let [only] = proxies[..] { Some(full_name(only)) } else { None };

        let runs_only_proxy = runs_proxy && proxy.is_some();
        let behind_proxy = runs_only_proxy.then(|| neighbors.all());
        if let Some(behind_proxy) = &behind_proxy {
            // This stack runs the only proxy, so the routes to all other stacks depend on it too.
            let stacks = behind_proxy.0.iter().map(|neighbor| &neighbor.stack);
            for stack in stacks.filter(|stack| !has_own_table(&stack.name)) {
                targets.extend(stack.services.iter().map(|it| (stack.name.as_str(), &it.service)));
            }
        } else {
            // Otherwise, assume that an outage here reaches the routes of other stacks only through its callers.
            for caller in callers {
                targets
                    .extend(caller.find(own.stack).map(|service| (caller.stack.as_str(), service)));
            }
        }

        let routes = (self.routes_to)(&targets, own).into_iter();
        routes.map(|it| ShownRoute { proxy: proxy.clone(), ..it }).collect()
    }
}

/// Returns the services that answer to the host of a call.
fn targets(call: &ServiceCall) -> impl Iterator<Item = &ServiceId> {
    call.target().into_iter().flat_map(|it| [&it.service].into_iter().chain(&it.others))
}

impl ShownCall {
    /// Whether no service can answer to the host.
    pub(crate) fn is_missing(&self) -> bool {
        self.resolution == HostResolution::Missing.name()
    }

    fn of(call: &ServiceCall, place: Option<Line>) -> Self {
        Self {
            caller: call.caller.full_name(),
            host: call.host.clone(),
            port: call.port,
            resolution: call.resolution.name(),
            services: targets(call).map(ServiceId::full_name).collect(),
            shares_network: call.target().and_then(|it| it.shares_network),
            source: call.source.name(),
            setting: call.setting.clone(),
            place,
            is_scrape: call.balancing == Balancing::Scrape,
        }
    }
}

/// Returns who connects to whom in a deploy, such as `web` to `db` through `DATABASE_URL`, and the public routes to its
/// services. A report uses this to say who notices an outage. The `hidden` secrets are masked.
///
/// Calls from other stacks are included, except from the stacks named in `others`, for which the caller collects them
/// separately.
pub(super) fn describe(
    prepared: &PreparedDeploy,
    sources: &Sources,
    hidden: Option<&Redactions>,
    inputs: &DeployInputs,
    others: &[String],
) -> Connections {
    let file_name = |name: &str| match Path::new(name) {
        path if path.is_absolute() => {
            relativize_path(disk::normalize_path(path)).display().to_string()
        }
        _ => name.to_owned(),
    };
    let hidden =
        hidden.map(|hidden| StackDiagnostics { hidden, ..StackDiagnostics::new(sources, &[]) });

    let own = CallingStack {
        name: &inputs.name,
        stack: &prepared.stack,
        calls: prepared.calls(sources),
        sources,
        file_name: &file_name,
        hidden: hidden.as_ref(),
    };
    let mut connections = Connections::of(own, |name| others.iter().any(|it| it == name));
    connections.entrances = InboundRoutes::new(prepared, sources);
    connections
}
