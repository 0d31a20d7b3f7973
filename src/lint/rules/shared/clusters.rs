//! Finds the services that are members of one cluster, such as `etcd1`, `etcd2` and `etcd3`.
//!
//! Members share an image and have names that differ by a number or a letter. So do plain workers, so a
//! cluster needs one more sign. Data stores that name each other can have any names.

use std::collections::BTreeMap;

use rustc_hash::{FxHashMap, FxHashSet};
use swarm_plan_core::image::{self, Kind, Product};
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::{Service, Stack};
use swarm_plan_core::value::namespace::Namespace;

use crate::behavior::services::{command_line, known_replica_count, may_be_job};
use crate::rules::storage::replicas_unconnected::has_links;

/// The members of a cluster, in the order of the stack.
pub(crate) type Members<'a> = Vec<&'a Named<Service>>;

/// Returns the groups of services that form a cluster, such as `etcd1`, `etcd2` and `etcd3`. No service is in two.
///
/// Members have the same image repository. Two unrelated databases have that too, so each group is narrowed down by
/// its `Family`, and by the services that settings name.
pub(crate) fn clusters(stack: &Stack) -> Vec<Members<'_>> {
    let mut by_image: BTreeMap<&str, Members> = BTreeMap::new();
    // A job and a service with 0 replicas keep no task running, so they can't be members.
    for service in
        stack.services.iter().filter(|it| !may_be_job(it) && known_replica_count(it) != Some(0))
    {
        if let Some(written) = &service.image {
            by_image.entry(image::image_repository_name(&written.value)).or_default().push(service);
        }
    }
    by_image.retain(|_, same_image| same_image.len() > 1);
    // Without candidates, there is no need to search all settings for names.
    if by_image.is_empty() {
        return Vec::new();
    }

    let mentions = Mentions::of(stack);
    let mut found = Vec::new();
    for same_image in by_image.into_values() {
        let mut groups: BTreeMap<Family, Members> = BTreeMap::new();
        for service in same_image {
            groups.entry(Family::of(service)).or_default().push(service);
        }

        let candidates = groups
            .into_iter()
            .map(|(family, services)| cluster_among(services, &family, &mentions));
        found.extend(candidates.filter(|members| members.len() > 1));
    }
    found
}

/// Returns those of the `services` that form a cluster. They all have the same image repository, and the same `family`:
/// a MongoDB replica set, a numbered name such as `etcd1`, or neither.
///
/// `mentions` says which services the variables and commands of the stack name.
fn cluster_among<'a>(
    mut services: Members<'a>,
    family: &Family,
    mentions: &Mentions<'a>,
) -> Members<'a> {
    match family {
        Family::ReplicaSet(_) => services,
        Family::Numbered { .. } => {
            // Plain workers have numbered names too, so a cluster needs another sign: a program with peers, a list such
            // as `etcd1,etcd2`, or members that name each other.
            let is_cluster = services.iter().any(|it| is_clustered_program(it))
                || mentions.lists_several(&services)
                || !mentions.mutual(&services).is_empty();
            if is_cluster { services } else { Vec::new() }
        }
        // Without similar names, only stores that name each other count.
        Family::Other => {
            services.retain(|it| store(it).is_some());
            mentions.mutual(&services)
        }
    }
}

/// What the members of a cluster have in common besides their image.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Family<'a> {
    /// The name of a replica set of MongoDB.
    ReplicaSet(&'a str),
    /// The name around its last number, or before a single last letter.
    Numbered {
        before: &'a str,
        after: &'a str,
    },
    Other,
}

impl<'a> Family<'a> {
    /// Returns what a service would have in common with the other members of its cluster: MongoDB's `--replSet`, or
    /// else its name without the part that numbers it.
    fn of(service: &'a Named<Service>) -> Self {
        let options = command_line(service).flat_map(|it| words(it));
        if let Some(set) = options.skip_while(|it| *it != "--replSet").nth(1) {
            return Self::ReplicaSet(set);
        }

        let name = service.name.value.as_str();
        // As in `db-a` and `db-b`.
        if let Some((before, letter)) = name.rsplit_once(['-', '_'])
            && letter.len() == 1
        {
            return Self::Numbered { before, after: "" };
        }

        // As in `etcd1` and `etcd2`, or `node1-data` and `node2-data`.
        let is_digit = |it: char| it.is_ascii_digit();
        name.rsplit_once(is_digit).map_or(Self::Other, |(before, after)| Self::Numbered {
            before: before.trim_end_matches(is_digit).trim_end_matches(['-', '_']),
            after,
        })
    }
}

/// Returns the data store that a service runs.
pub(crate) fn store(service: &Service) -> Option<&'static Product> {
    let product = image::recognize_image(&service.image.as_ref()?.value)?.product;
    matches!(product.kind, Kind::Database | Kind::Quorum | Kind::Queue | Kind::Cache)
        .then_some(product)
}

/// Whether a service runs a program that needs a majority, or is set up to have peers.
fn is_clustered_program(service: &Service) -> bool {
    // As in `http://minio{1...4}/data`.
    let has_range_of_hosts = |text: &str| {
        let host = text.split_once("://").and_then(|(_, rest)| rest.split('/').next());
        host.is_some_and(|it| it.contains("..."))
    };
    // Elasticsearch's `discovery.type=single-node` looks like a setting for clustering, but turns that off.
    let is_single_node = || settings(service).any(|it| it == "single-node");
    // The nodes of a RabbitMQ cluster share this secret.
    let has_erlang_cookie =
        || service.environment.iter().any(|it| it.name.contains("ERLANG_COOKIE"));
    let has_peers = |product: &Product| {
        product.kind == Kind::Quorum
            || (has_links(service, product.speaks) && !is_single_node())
            || has_erlang_cookie()
    };
    // Patroni replicates PostgreSQL, and usually runs from an image that its users build themselves.
    let runs_patroni = service.environment.iter().any(|it| it.name.starts_with("PATRONI_"));
    store(service).is_some_and(has_peers)
        || runs_patroni
        || settings(service).any(has_range_of_hosts)
}

/// Returns the values of the variables and the words of the command.
fn settings(service: &Service) -> impl Iterator<Item = &str> {
    let values = service.environment.iter().filter_map(|it| it.value.as_ref());
    values.chain(command_line(service)).map(|it| it.value.as_str())
}

fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|it: char| !it.is_alphanumeric() && !"-_".contains(it)).filter(|it| !it.is_empty())
}

/// The services that settings name, by their keys. Lists of peers have too many formats for the table of calls.
#[derive(Default)]
struct Mentions<'a> {
    /// The other services that each one names.
    named_by: FxHashMap<&'a str, FxHashSet<&'a str>>,
    /// The numbers of the lists that contain each service.
    lists: FxHashMap<&'a str, FxHashSet<usize>>,
}

impl<'a> Mentions<'a> {
    /// Finds which services are named in the variables and commands of a stack. The members of a cluster usually list
    /// each other there, as in `PEERS=etcd1,etcd2`.
    ///
    /// A word names a service if it is its key in the file or its `hostname`, with or without the stack's prefix.
    /// `named_by` maps each service to the others that it names. `lists` maps it to the numbers of the comma-separated
    /// values that contain it.
    fn of(stack: &'a Stack) -> Self {
        let mut keys: FxHashMap<&str, &str> = FxHashMap::default();
        for service in &stack.services {
            let names = service.hostname.iter().chain([&service.name]);
            keys.extend(names.map(|it| (it.value.as_str(), service.name.value.as_str())));
        }
        let namespace = Namespace(&stack.context.stack_name);
        let key =
            |word: &str| keys.get(word).or_else(|| keys.get(namespace.key_of(word)?)).copied();

        let texts = stack
            .services
            .iter()
            .flat_map(|service| settings(service).map(move |text| (service, text)));
        let mut found = Self::default();
        for (text_index, (service, text)) in texts.enumerate() {
            // A value such as `PEERS=etcd1,etcd2` ties its services together, whichever service has it.
            let is_list = text.contains(',');
            for named in words(text).filter_map(key) {
                if named != service.name.value {
                    found.named_by.entry(&service.name.value).or_default().insert(named);
                }
                if is_list {
                    found.lists.entry(named).or_default().insert(text_index);
                }
            }
        }
        found
    }

    /// Whether one list has two or more of the services.
    fn lists_several(&self, services: &[&Named<Service>]) -> bool {
        let lists = services.iter().filter_map(|it| self.lists.get(it.name.value.as_str()));
        let mut seen = FxHashSet::default();
        lists.flatten().any(|it| !seen.insert(it))
    }

    /// Returns those of the services that name another of them, and are named by it.
    fn mutual(&self, services: &[&'a Named<Service>]) -> Members<'a> {
        let keys: FxHashSet<&str> = services.iter().map(|it| it.name.value.as_str()).collect();
        let has_peer = |own: &str| {
            self.named_by.get(own).into_iter().flatten().any(|other| {
                keys.contains(other) && self.named_by.get(other).is_some_and(|it| it.contains(own))
            })
        };
        services.iter().copied().filter(|it| has_peer(&it.name.value)).collect()
    }
}
