//! Finds which services of a swarm need each other, across stacks, and including those that only the swarm lists.

use std::collections::BTreeSet;

use rustc_hash::FxHashMap;

use crate::image::has_role;
use crate::image::program::Role;
use crate::plan::Service;
use crate::swarm::facts::SpecFacts;
use crate::swarm::lifetime::{has_host, has_route};
use crate::swarm::spec::ServiceSpec;

/// The links of one service. All numbers are indexes into the services of a plan.
#[derive(Clone, Debug, Default)]
pub(super) struct Links {
    pub(super) callees: BTreeSet<usize>,
    pub(super) callers: BTreeSet<usize>,
    /// The proxies that can forward its routes.
    pub(super) proxies: Vec<usize>,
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

/// Returns the links of each service.
pub(super) fn links(services: &[Service], facts: &SpecFacts) -> Vec<Links> {
    let mut links = vec![Links::default(); services.len()];
    let names = DnsNames::of(services);
    for (caller, service) in services.iter().enumerate() {
        let hosts = called_hosts(service.spec, facts, &names);
        for callee in
            hosts.into_iter().flat_map(|it| names.resolve(it, service)).filter(|it| *it != caller)
        {
            links[caller].callees.insert(callee);
            links[callee].callers.insert(caller);
        }
    }

    for kind in Proxy::ALL {
        let proxies: Vec<_> =
            (0..services.len()).filter(|it| kind.runs_in(services[*it].spec)).collect();
        for (own, service) in
            links.iter_mut().zip(services).filter(|(_, it)| kind.is_asked_for_by(it.spec))
        {
            own.proxies.extend(
                proxies.iter().filter(|it| may_share_network(service.spec, services[**it].spec)),
            );
        }
    }
    links
}

/// Returns the hosts that the files of a service name, or else the service names in its variables and arguments.
fn called_hosts<'a>(spec: &'a ServiceSpec, facts: &'a SpecFacts, names: &DnsNames) -> Vec<&'a str> {
    let without_tasks = |host: &'a str| host.strip_prefix("tasks.").unwrap_or(host);
    if let Some(hosts) = &facts.of(spec).called_hosts {
        return hosts.iter().map(|it| without_tasks(it)).collect();
    }

    let container = &spec.task_template.container_spec;
    let hosts = container.env.iter().chain(&container.args).flat_map(|setting| {
        let words = setting.split(|it: char| !it.is_alphanumeric() && !"-_.".contains(it));
        words.map(without_tasks).filter(|it| names.owners.contains_key(it) && has_host(setting, it))
    });
    hosts.collect()
}

/// The services that answer to each name.
struct DnsNames<'p, 'a> {
    services: &'p [Service<'a>],
    owners: FxHashMap<&'a str, BTreeSet<usize>>,
}

impl<'p, 'a> DnsNames<'p, 'a> {
    fn of(services: &'p [Service<'a>]) -> Self {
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

    /// Returns the services that a `caller` means by a `host`. One in its own stack takes precedence.
    fn resolve(&self, host: &str, caller: &Service) -> Vec<usize> {
        let owners = self.owners.get(host).into_iter().flatten().copied();
        let reachable = owners.filter(|it| may_share_network(caller.spec, self.services[*it].spec));
        let (own_stack, _) = stack_and_key(caller);
        let (own, others): (Vec<_>, Vec<_>) =
            reachable.partition(|it| stack_and_key(&self.services[*it]).0 == own_stack);
        if own.is_empty() { others } else { own }
    }
}

fn stack_and_key<'a>(service: &Service<'a>) -> (&'a str, &'a str) {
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
