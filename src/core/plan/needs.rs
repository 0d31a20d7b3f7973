//! Finds which services of a swarm need each other, across stacks, and including those that only the swarm lists.

use std::collections::{BTreeMap, BTreeSet};

use rustc_hash::FxHashMap;

use crate::image::has_role;
use crate::image::program::Role;
use crate::plan::PlannedService;
use crate::swarm::lifetime::{has_host, has_route};
use crate::swarm::spec::ServiceSpec;

/// The links that the files of a swarm's stacks show, by the full names of the services. For a service without files,
/// they are inferred from its spec.
#[derive(Debug, Default)]
pub struct KnownLinks {
    /// The hosts that each service connects to according to its variables and its command.
    pub in_settings: BTreeMap<String, Vec<String>>,
    /// The hosts that each service connects to according to its configuration files.
    pub in_configs: BTreeMap<String, Vec<String>>,
    /// The services whose labels each proxy may read. A proxy that is absent may read all.
    pub read_by_proxy: BTreeMap<String, BTreeSet<String>>,
    pub routes: Vec<RouteLinks>,
}

/// The services that take part in one route.
#[derive(Debug, Default)]
pub struct RouteLinks {
    pub proxy: String,
    /// The service whose labels define the route, unless a file of the proxy does.
    pub owner: Option<String>,
    /// The hosts to which the proxy forwards the requests.
    pub backends: Vec<String>,
    /// The hosts that must approve each request, as with Traefik's forwardAuth.
    pub logins: Vec<String>,
}

/// The links of one service. All numbers are indexes into the services of a plan.
#[derive(Clone, Debug, Default)]
pub(super) struct Links {
    pub(super) callees: BTreeSet<usize>,
    pub(super) callers: BTreeSet<usize>,
    /// The proxies that can forward its routes.
    pub(super) proxies: Vec<usize>,
    /// The other services that its routes need. Its callers within the swarm work without them.
    pub(super) route_needs: BTreeSet<usize>,
}

/// A reverse proxy that takes its routes from the labels or variables of other services.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Proxy {
    Traefik,
    Caddy,
    Nginx,
}

impl Proxy {
    const ALL: [Self; 3] = [Self::Traefik, Self::Caddy, Self::Nginx];

    fn runs_in(self, spec: &ServiceSpec) -> bool {
        let image = &spec.task_template.container_spec.image;
        match self {
            Self::Traefik => has_role(image, Role::Traefik),
            Self::Caddy => image.contains("caddy-docker-proxy"),
            Self::Nginx => has_role(image, Role::NginxProxy),
        }
    }

    /// Whether a service asks this kind of reverse proxy for a route, through the labels or the variable that the proxy
    /// reads.
    fn is_asked_for_by(self, spec: &ServiceSpec) -> bool {
        let has_labels = |prefix: &str| {
            let labels = spec.labels.iter().filter(|(name, _)| name.starts_with(prefix));
            has_route(labels.map(|(name, value)| (name.as_str(), value.as_str())))
        };
        match self {
            Self::Traefik => has_labels("traefik"),
            Self::Caddy => has_labels("caddy"),
            Self::Nginx => spec
                .task_template
                .container_spec
                .env
                .iter()
                .any(|it| it.starts_with("VIRTUAL_HOST=")),
        }
    }
}

/// Finds for each service which others it calls, which call it, which reverse proxies forward requests to it, and what
/// its routes need. `known` has what the stack files and configs show about that.
pub(super) fn links(services: &[PlannedService], known: &KnownLinks) -> Vec<Links> {
    let mut links = vec![Links::default(); services.len()];
    let names = DnsNames::of(services);
    // A service calls the others whose hostnames are in its variables, its command or its configs.
    for (caller, service) in services.iter().enumerate() {
        let mut hosts = hosts_in_settings(service.spec, known, &names);
        hosts.extend(known.in_configs.get(service.name).into_iter().flatten().map(String::as_str));
        for callee in
            hosts.into_iter().flat_map(|it| names.resolve(it, service)).filter(|it| *it != caller)
        {
            links[caller].callees.insert(callee);
            links[callee].callers.insert(caller);
        }
    }

    // A service with labels such as `traefik.*` is served by the proxies of that kind that can reach it.
    for kind in Proxy::ALL {
        let proxies: Vec<_> =
            (0..services.len()).filter(|it| kind.runs_in(services[*it].spec)).collect();
        for (own, service) in
            links.iter_mut().zip(services).filter(|(_, it)| kind.is_asked_for_by(it.spec))
        {
            let serves = |proxy: &PlannedService| {
                // A proxy can be limited to the labels of some services. Without an entry, it may read all.
                let read = known.read_by_proxy.get(proxy.name);
                may_share_network(service.spec, proxy.spec)
                    && read.is_none_or(|it| it.contains(service.name))
            };
            own.proxies.extend(proxies.iter().filter(|it| serves(&services[**it])));
        }
    }

    // Explicit routes, such as those in a proxy's config file, add more proxies and needs.
    for route in &known.routes {
        add_route(route, &names, &mut links);
    }
    links
}

/// Records in `links` which services depend on which because of one route of a reverse proxy.
///
/// Its `backends` get the requests. They need the proxy, and the `logins` that approve each request, as with Traefik's
/// `forwardAuth`. Its `owner` is the service whose labels define the route, and needs both backends and logins.
fn add_route(route: &RouteLinks, names: &DnsNames, links: &mut [Links]) {
    let Some(proxy) = names.index_of(&route.proxy) else { return };
    let resolve = |hosts: &[String]| -> Vec<usize> {
        let found = hosts.iter().flat_map(|it| names.resolve(it, &names.services[proxy]));
        // A route back to the proxy itself adds no dependency.
        found.filter(|it| *it != proxy).collect()
    };
    let (backends, logins) = (resolve(&route.backends), resolve(&route.logins));

    let mut needs = Vec::new();
    for &backend in &backends {
        if !links[backend].proxies.contains(&proxy) {
            links[backend].proxies.push(proxy);
        }
        needs.extend(logins.iter().map(|login| (backend, *login)));
    }
    if let Some(owner) = route.owner.as_ref().and_then(|it| names.index_of(it)) {
        needs.extend(backends.iter().chain(&logins).map(|needed| (owner, *needed)));
    }
    for (user, needed) in needs.into_iter().filter(|(user, needed)| user != needed) {
        links[user].route_needs.insert(needed);
        links[needed].callers.insert(user);
    }
}

fn without_tasks(host: &str) -> &str {
    host.trim_prefix("tasks.")
}

/// Returns the hosts that a service connects to according to its variables and arguments, such as `db` for
/// `DATABASE_URL=postgres://db/shop`.
fn hosts_in_settings<'a>(
    spec: &'a ServiceSpec,
    known: &'a KnownLinks,
    names: &DnsNames,
) -> Vec<&'a str> {
    // If the plan deploys the service, its hosts have already been found in its stack file.
    if let Some(hosts) = known.in_settings.get(&spec.name) {
        return hosts.iter().map(String::as_str).collect();
    }

    // Otherwise, look for the DNS names of services. One counts only where a host is expected, such as in a URL, before
    // a port, or as the value of a name such as `DB_HOST`.
    let container = &spec.task_template.container_spec;
    let hosts = container.env.iter().chain(&container.args).flat_map(|setting| {
        let words = setting.split(|it: char| !it.is_alphanumeric() && !"-_.".contains(it));
        words.map(without_tasks).filter(|it| names.owners.contains_key(it) && has_host(setting, it))
    });
    hosts.collect()
}

/// The services that answer to each name.
struct DnsNames<'p, 'a> {
    services: &'p [PlannedService<'a>],
    owners: FxHashMap<&'a str, BTreeSet<usize>>,
}

impl<'p, 'a> DnsNames<'p, 'a> {
    fn of(services: &'p [PlannedService<'a>]) -> Self {
        let mut owners: FxHashMap<_, BTreeSet<_>> = FxHashMap::default();
        for (index, service) in services.iter().enumerate() {
            let aliases = service.spec.task_template.networks.iter().flat_map(|it| &it.aliases);
            // An inventory has no aliases, but each service of a stack has its key as one.
            let (_, key) = stack_and_key(service);
            for name in aliases.map(String::as_str).chain([service.name, key]) {
                owners.entry(name).or_default().insert(index);
            }
        }
        Self { services, owners }
    }

    /// Returns the service with this full name.
    fn index_of(&self, name: &str) -> Option<usize> {
        self.owners.get(name)?.iter().copied().find(|it| self.services[*it].name == name)
    }

    /// Returns the services that a `caller` means by a `host`. One in its own stack takes precedence.
    fn resolve(&self, host: &str, caller: &PlannedService) -> Vec<usize> {
        let owners = self.owners.get(without_tasks(host)).into_iter().flatten().copied();
        let reachable = owners.filter(|it| may_share_network(caller.spec, self.services[*it].spec));
        let (own_stack, _) = stack_and_key(caller);
        let (own, others): (Vec<_>, Vec<_>) =
            reachable.partition(|it| stack_and_key(&self.services[*it]).0 == own_stack);
        if own.is_empty() { others } else { own }
    }
}

fn stack_and_key<'a>(service: &PlannedService<'a>) -> (&'a str, &'a str) {
    let of_file =
        service.key.and_then(|key| Some((service.name.strip_suffix(key)?.strip_suffix('_')?, key)));
    of_file.or_else(|| service.name.split_once('_')).unwrap_or(("", service.name))
}

/// Whether two services share a network, or the networks of one are not known.
fn may_share_network(one: &ServiceSpec, other: &ServiceSpec) -> bool {
    let [one, other] = [one, other].map(|it| &it.task_template.networks);
    one.is_empty()
        || other.is_empty()
        || one.iter().any(|own| other.iter().any(|it| it.target == own.target))
}
