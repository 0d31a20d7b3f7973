//! How an update affects requests. [`Entrance`] is their route to a service, and [`Outage`] the time in which they fail.
//!
//! This file finds the route. `outage` then computes when requests fail, and `remedy` chooses the edits to suggest.

mod outage;
mod remedy;

pub use outage::Outage;
pub use remedy::{OutageEdit, OutageRemedy, can_overlap, stops_all_tasks};

use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};

use swarm_plan_core::image::{image_repository_name, is_official};
use swarm_plan_core::plan::WITHDRAWAL;
use swarm_plan_core::source::{Named, Sources};
use swarm_plan_core::stack::field::FieldValue;
use swarm_plan_core::stack::{Service, Stack};
use swarm_plan_core::swarm::lifetime::has_health_check;
use swarm_plan_core::swarm::spec::{PortConfig, ServiceSpec};

use crate::analysis::PreparedDeploy;
use crate::behavior::calls::{DnsAnswer, ServiceId};
use crate::behavior::traefik::fault::FaultEffect;
use crate::behavior::traefik::polling::{Polling, RunningProxies};
use crate::behavior::traefik::{self, ProxyView, TraefikLabels};
use crate::rules;

/// Traefik's default time between two readings of the tasks, in milliseconds.
const REFRESH: u64 = 15_000;

/// How requests find the tasks of a service.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RequestPath {
    /// No way from the outside is known.
    None,
    /// The routing mesh, or a proxy that uses the virtual address. Both notice task changes immediately.
    VirtualAddress,
    HostPort,
    /// Traefik holds the addresses of the tasks, and reads them again after `refresh` milliseconds. `edit` ends
    /// that lag.
    Traefik {
        refresh: u64,
        /// Whether the proxy is not known, so that `refresh` is only its default.
        is_default: bool,
        edit: OutageEdit,
    },
    /// The proxy with this name holds the addresses that the tasks had when it started.
    ResolvedOnce(String),
}

/// The way to one service.
#[derive(Clone, Debug)]
pub struct Entrance {
    pub way: RequestPath,
    /// Whether a new task gets requests only after it has passed a health check. `None` if the image decides, and is
    /// not known.
    pub has_health_check: Option<bool>,
}

/// The entrances of services, by their names in the swarm.
#[derive(Clone, Debug, Default)]
pub struct InboundRoutes(BTreeMap<String, Entrance>);

impl InboundRoutes {
    /// Knows nothing beyond the specs.
    pub const NONE: &Self = &Self(BTreeMap::new());

    /// Finds out how requests reach each service of a deploy: through an nginx that holds the addresses of its tasks,
    /// through Traefik, or through published ports. That decides which requests fail while the service is updated.
    pub fn new(prepared: &PreparedDeploy, sources: &Sources) -> Self {
        let stack = &prepared.stack;
        let mut resolving_proxies = address_holders(prepared, sources);
        let unreachable = unreachable_for_traefik(stack);

        let running_proxies = running_proxies(prepared);

        let mut entrances = BTreeMap::new();
        for service in &stack.services {
            let Some(spec) = prepared.specs.services.get(&service.name.value) else { continue };
            let way = match resolving_proxies.remove(&spec.name) {
                // This nginx looks up the addresses of the tasks only when it starts.
                Some(proxy) => RequestPath::ResolvedOnce(proxy),
                // The service has Traefik's labels, but a fault keeps Traefik from sending it requests.
                None if unreachable.contains(service.name.value.as_str()) => through_ports(spec),
                None => through_routing_table(service, spec, stack, running_proxies.serving(spec))
                    .unwrap_or_else(|| through_ports(spec)),
            };
            let has_health_check = runs_health_check(service, stack);
            entrances.insert(spec.name.clone(), Entrance { way, has_health_check });
        }
        Self(entrances)
    }

    /// Adds those of another stack of the swarm.
    pub fn extend(&mut self, other: Self) {
        self.0.extend(other.0);
    }

    /// Returns the entrance of a service. If its stack is not known, Traefik is assumed to have its defaults.
    pub fn of(&self, spec: &ServiceSpec) -> Entrance {
        self.0.get(&spec.name).cloned().unwrap_or_else(|| Entrance {
            way: through_traefik(
                &TraefikLabels::of_spec(&spec.labels),
                spec,
                Polling::of(None, None),
            )
            .unwrap_or_else(|| through_ports(spec)),
            has_health_check: has_health_check(spec).then_some(true),
        })
    }
}

impl Entrance {
    /// Returns the longest time, in milliseconds, that Traefik keeps using a task that has been told to stop.
    pub fn lag(&self) -> Option<u64> {
        let RequestPath::Traefik { refresh, .. } = self.way else { return None };
        refresh.checked_sub(WITHDRAWAL).filter(|it| *it > 0)
    }
}

/// Returns the Traefik services of a real swarm. A snapshot has only what their commands say.
fn running_proxies<'a>(prepared: &'a PreparedDeploy) -> Cow<'a, RunningProxies> {
    let context = &prepared.context;
    if let Some(proxies) = context.running_proxies {
        return Cow::Borrowed(proxies);
    }
    let snapshot = context.running().filter(|it| it.is_real_swarm());
    Cow::Owned(snapshot.map_or_default(|it| RunningProxies::of_swarm(it, &|_| None)))
}

/// Returns, by the full name of a service, the proxy that resolves the addresses of its tasks only when it starts.
fn address_holders(prepared: &PreparedDeploy, sources: &Sources) -> BTreeMap<String, String> {
    let mut holders = BTreeMap::new();
    for call in prepared.calls(sources).connections().filter(|it| it.stops_nginx()) {
        if let Some(target) = call.target()
            && target.answer == DnsAnswer::Tasks
            && target.service != call.caller
        {
            holders.insert(target.service.full_name(), call.caller.full_name());
        }
    }
    holders
}

/// Returns the keys of the services that get no requests from Traefik despite their labels.
fn unreachable_for_traefik(stack: &Stack) -> BTreeSet<&str> {
    let faults = traefik::tables::faults(stack).iter();
    let dropped = faults.filter(|it| it.is_outage() && it.effect == FaultEffect::DropsService);
    dropped.map(|it| it.service.as_str()).chain(rules::cut_off_from_traefik(stack)).collect()
}

/// Returns how requests reach a service through Traefik, or `None` if its labels give it no route, or if it is Traefik
/// itself. `running` says how often the Traefik that serves it in a real swarm polls for tasks.
fn through_routing_table(
    service: &Named<Service>,
    spec: &ServiceSpec,
    stack: &Stack,
    running: Option<&Polling>,
) -> Option<RequestPath> {
    let view = traefik::traefik_routing_table(stack).view_of(&service.name)?;
    // Requests reach Traefik itself through its ports, even if it has labels, as for its dashboard.
    if traefik::is_traefik(service) {
        return None;
    }

    let labels = &view.entry(&service.name)?.labels;
    // The deploy updates a proxy of its own stack, so the files say how that will poll. `stack` is only set for a proxy
    // in another stack.
    let is_own_proxy = view.visible_proxy.as_ref().is_some_and(|it| it.stack.is_none());
    let polling = running
        .filter(|_| !is_own_proxy)
        .cloned()
        .unwrap_or_else(|| Polling::of(view.proxy(), proxy_name(view, &stack.context.stack_name)));
    through_traefik(labels, spec, polling)
}

/// Whether the tasks of a service have a health check, from the stack file or from the image. Returns `None` if that
/// depends on an unknown variable, or on an image that might have a check which we don't see.
fn runs_health_check(service: &Named<Service>, stack: &Stack) -> Option<bool> {
    let disables = service.disables_healthcheck();
    if disables.is_unknown() {
        return None;
    }
    if stack.images.health_check(service).is_some() {
        return Some(true);
    }

    // Both `disable: true` and `test: ["NONE"]` also turn off the check of the image.
    let mut tests = service.healthcheck.iter().filter_map(|it| it.test.first());
    let is_disabled = disables.is(|it| *it) || tests.any(|it| it.value == "NONE");
    let image_has_none = || match stack.images.config(service) {
        Some(_) => stack.images.inherits_no_health_check(service),
        // Docker's official images have no health check.
        None => FieldValue::of(&service.image).is(|it| is_official(image_repository_name(it))),
    };
    (is_disabled || image_has_none()).then_some(false)
}

fn through_ports(spec: &ServiceSpec) -> RequestPath {
    let ports = || spec.endpoint_spec.iter().flat_map(|it| &it.ports);
    if ports().any(|it| !it.is_ingress() && it.published_port > 0) {
        RequestPath::HostPort
    } else if ports().any(PortConfig::is_ingress) {
        RequestPath::VirtualAddress
    } else {
        RequestPath::None
    }
}

/// Returns how requests reach a service through Traefik, if its labels route any, with the edit that makes Traefik
/// follow an update sooner.
///
/// Traefik polls Swarm for the addresses of tasks, and sends requests to a stopped task until the next poll. The edit
/// either shortens that interval, or routes through the service's virtual IP, which Swarm keeps up to date.
fn through_traefik(
    labels: &TraefikLabels,
    spec: &ServiceSpec,
    polling: Polling,
) -> Option<RequestPath> {
    let has_backend = || labels.leads_to_tasks() || labels.balancers().next().is_some();
    if labels.is_off() || !has_backend() {
        return None;
    }
    // The `lbswarm` label already makes Traefik use the virtual IP.
    if labels.virtual_address().is_some() {
        return Some(RequestPath::VirtualAddress);
    }

    // With `endpoint_mode: dnsrr` there is no virtual IP, and sticky sessions must reach one particular task.
    let needs_task_addresses = spec.endpoint_spec.iter().any(|it| it.mode == "dnsrr")
        || labels.balancers().any(|it| it.node.has("loadbalancer.sticky"));
    // Suggest a shorter interval if we know which Traefik to edit, or if the virtual IP is not an option.
    let edit = if polling.proxy.is_some() || needs_task_addresses {
        OutageEdit::Refresh { proxy: polling.proxy, option: polling.fast_option }
    } else {
        // Traefik drops a service with labels of both providers, and its older releases know only `docker`.
        let provider = if labels.tree.has("swarm") { "swarm" } else { "docker" };
        OutageEdit::VirtualAddress { provider }
    };

    Some(RequestPath::Traefik {
        refresh: polling.refresh.unwrap_or(REFRESH),
        is_default: polling.refresh.is_none(),
        edit,
    })
}

/// Returns the full name of the Traefik service that the stack `stack_name` sees in `view`.
fn proxy_name(view: &ProxyView, stack_name: &str) -> Option<String> {
    let seen = view.visible_proxy.as_ref()?;
    let stack = seen.stack.as_deref().unwrap_or(stack_name).to_owned();
    Some(ServiceId { stack, service: seen.proxy.service.name.value.clone() }.full_name())
}
