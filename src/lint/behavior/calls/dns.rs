//! Resolves hosts as Docker does in a task: first `/etc/hosts`, then the first of the task's networks
//! that has the name.

use std::borrow::Cow;
use std::cell::OnceCell;
use std::net::Ipv4Addr;

use rustc_hash::FxHashMap;
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::field::{FieldValue, could_start_with};
use swarm_plan_core::stack::model::Text;
use swarm_plan_core::stack::neighborhood::{IndexedService, NeighborKey, StackName};
use swarm_plan_core::stack::neighbors::{NeighborService, NeighborStack};
use swarm_plan_core::stack::{Service, Stack};
use swarm_plan_core::value::namespace::Namespace;

use crate::behavior::calls::call::{
    CallTarget, DnsAnswer, HostResolution, NameKind, ServiceCall, ServiceId, TASKS,
};
use crate::behavior::calls::networks::{
    SwarmName, attached_network_keys, has_key, is_internal, is_isolated, swarm_name,
};

/// The ends of domains that can follow `tasks.`, and are unlikely as the name of a service.
const TOP_LEVEL_DOMAINS: &[&str] =
    &["com", "home", "internal", "io", "lan", "local", "localhost", "net", "org", "test"];

/// A service of the checked stack or of another stack in its swarm.
#[derive(Clone, Copy)]
pub(super) struct DnsMember<'a> {
    pub service: &'a Named<Service>,
    home: Home<'a>,
}

#[derive(Clone, Copy)]
enum Home<'a> {
    Own(&'a Stack),
    Neighbor(&'a NeighborStack, &'a NeighborService),
}

/// A network that a service is on.
pub(super) struct JoinedNetwork<'a> {
    /// Its key in the checked stack.
    key: Option<&'a str>,
    /// Its name in the swarm, if that is known.
    pub name: Option<Cow<'a, str>>,
    /// Whether it is known to have `internal: true`.
    is_internal: bool,
}

impl<'a> JoinedNetwork<'a> {
    /// Returns the network that has this name in the swarm.
    pub(super) fn named(name: &'a str) -> Self {
        Self { key: None, name: Some(name.into()), is_internal: false }
    }

    fn is(&self, other: &Self) -> bool {
        (self.key.is_some() && self.key == other.key)
            || (self.name.is_some() && self.name == other.name)
    }

    /// Returns a key that sorts networks as Docker asks them (`Endpoint.Less` in libnetwork): internal ones
    /// last, and otherwise by name. A network with an unknown name may be the first.
    fn rank(&self) -> (bool, Option<&str>) {
        (self.is_internal, self.name.as_deref())
    }
}

impl<'a> DnsMember<'a> {
    pub(super) fn own(service: &'a Named<Service>, stack: &'a Stack) -> Self {
        Self { service, home: Home::Own(stack) }
    }

    pub(super) fn neighbor(stack: &'a NeighborStack, service: &'a NeighborService) -> Self {
        Self { service: &service.service, home: Home::Neighbor(stack, service) }
    }

    fn stack_name(self) -> &'a str {
        match self.home {
            Home::Own(stack) => &stack.context.stack_name,
            Home::Neighbor(stack, _) => &stack.name,
        }
    }

    pub(super) fn id(self) -> ServiceId {
        ServiceId { stack: self.stack_name().to_owned(), service: self.service.name.value.clone() }
    }

    fn is_in_stack_of(self, other: Self) -> bool {
        match (self.home, other.home) {
            (Home::Own(_), Home::Own(_)) => true,
            (Home::Neighbor(one, _), Home::Neighbor(other, _)) => std::ptr::eq(one, other),
            _ => false,
        }
    }

    /// Returns the networks of the service, or only those on which it has an alias.
    pub(super) fn networks(self, alias: Option<&str>) -> Vec<JoinedNetwork<'a>> {
        match self.home {
            Home::Own(stack) => {
                let keys = attached_network_keys(self.service).into_iter();
                let keys = keys.filter(|key| alias.is_none_or(|it| self.has_alias_on(key, it)));
                keys.map(|key| self.own_network(key, stack)).collect()
            }
            Home::Neighbor(_, neighbor) => self.neighbor_networks(neighbor, alias),
        }
    }

    /// Whether it is a service of another stack whose deploy may attach it to networks that its files do not show.
    fn may_have_unseen_networks(self) -> bool {
        matches!(self.home, Home::Neighbor(stack, _) if stack.may_have_unseen_networks)
    }

    /// Whether the service has an alias on the network with this key.
    fn has_alias_on(self, key: &str, alias: &str) -> bool {
        let attached = self.service.networks.iter().filter(|it| it.name.value == key);
        let mut aliases = attached.flat_map(|it| &it.value).flat_map(|it| &it.aliases);
        aliases.any(|it| alias.eq_ignore_ascii_case(it))
    }

    /// Returns the network with this key in the checked stack.
    fn own_network(self, key: &'a str, stack: &'a Stack) -> JoinedNetwork<'a> {
        let name = match swarm_name(key, stack) {
            SwarmName::Exact(name) => Some(name.into()),
            SwarmName::Prefixed(key) => Some(self.prefixed(key)),
            SwarmName::Unknown => None,
        };
        JoinedNetwork { key: Some(key), name, is_internal: is_internal(key, stack) }
    }

    /// Returns the networks of this service, which is the `neighbor` from another stack. With an `alias`, returns only
    /// those on which it has that name.
    fn neighbor_networks(
        self,
        neighbor: &'a NeighborService,
        alias: Option<&str>,
    ) -> Vec<JoinedNetwork<'a>> {
        let mut joined = Vec::new();
        let mut add = |name| joined.push(JoinedNetwork { key: None, name, is_internal: false });
        for (network, name) in &neighbor.names {
            if alias.is_none_or(|it| it.eq_ignore_ascii_case(name)) {
                // The name of a network is empty if it depends on an unset variable.
                add((!network.is_empty()).then(|| network.as_str().into()));
            }
        }

        // `names` only covers declared networks, and a stack need not declare its default network.
        if alias.is_none() && attached_network_keys(self.service).contains(&"default") {
            add(Some(self.prefixed("default")));
        }
        joined
    }

    fn prefixed(self, key: &str) -> Cow<'a, str> {
        Namespace(self.stack_name()).qualify(key).into()
    }

    /// Returns the keys under which other stacks can find this service in an index: its full name, such as `shop_db`,
    /// and its key, host name and aliases. Each of the latter is listed for the networks on which it applies, and once
    /// without a network.
    pub(super) fn dns_names(self) -> Vec<DnsName> {
        let mut keys = vec![DnsName::Full(self.id().full_name().to_ascii_lowercase())];
        let mut add = |name: &str, networks: &[JoinedNetwork]| {
            let name = name.to_ascii_lowercase();
            // The empty name stands for a network whose name is unknown.
            let networks = networks.iter().map(|it| it.name.as_deref().unwrap_or_default());
            keys.extend(networks.map(|it| DnsName::On(it.to_owned(), name.clone())));
            keys.push(DnsName::Anywhere(name));
        };

        let networks = self.networks(None);
        for name in std::iter::once(&self.service.name).chain(&self.service.hostname) {
            add(name, &networks);
        }
        for alias in self.aliases() {
            add(alias, &self.networks(Some(alias)));
        }
        keys
    }

    /// Returns the networks on which Docker looks for an answer, unless another stack has one: those up to
    /// the first on which a service of `stack`, the caller's own, answers.
    pub(super) fn asked_networks(
        self,
        stack: &NeighborStack,
        host: &str,
    ) -> Vec<JoinedNetwork<'a>> {
        let mut networks = self.networks(None);
        networks.sort_by(|a, b| a.rank().cmp(&b.rank()));
        let query = DnsQuery::parse(host, &networks);
        let own = stack.services.iter().map(|it| DnsMember::neighbor(stack, it));
        let first = own.filter_map(|it| Candidate::new(self, &networks, it, &query)?.turn).min();
        networks.truncate(first.map_or(networks.len(), |it| it + 1));
        networks
    }

    fn aliases(self) -> impl Iterator<Item = &'a Text> {
        self.service.value.networks.iter().flat_map(|it| &it.value).flat_map(|it| &it.aliases)
    }

    /// Returns which of the service's names `name` is.
    fn name_kind(self, name: &str) -> Option<NameKind> {
        let is_name = |it: &str| it.eq_ignore_ascii_case(name);
        let key = self.service.name.as_str();
        let has_alias = || match self.home {
            Home::Own(_) => {
                self.aliases().any(|alias| FieldValue::of(alias).is(|text| is_name(text)))
            }
            Home::Neighbor(_, neighbor) => neighbor.names.iter().any(|(_, alias)| is_name(alias)),
        };

        if is_name(key) {
            Some(NameKind::Short)
        } else if Namespace(self.stack_name())
            .key_of_host(name)
            .is_some_and(|it| it.eq_ignore_ascii_case(key))
        {
            Some(NameKind::Full)
        } else if has_alias() {
            Some(NameKind::Alias)
        } else {
            FieldValue::of(&self.service.hostname)
                .is(|it| is_name(it))
                .then_some(NameKind::Hostname)
        }
    }

    /// Whether a name with a template or an unknown part can become `host`.
    fn could_be_called(self, name: &Text, host: &str) -> bool {
        if !is_open(name) {
            return false;
        }
        let name = name.replace("{{.Service.Name}}", &self.id().full_name());
        let Some((start, end)) = name.find(['{', '$']).zip(name.rfind('}')) else {
            // An unset variable leaves no trace in the name.
            return !name.starts_with(&self.id().full_name()) || name == host;
        };
        host.starts_with(&name[..start]) && host.ends_with(&name[end + 1..])
    }
}

impl<'a> From<IndexedService<'a>> for DnsMember<'a> {
    fn from(it: IndexedService<'a>) -> Self {
        Self::neighbor(it.stack, it.service)
    }
}

/// A name of a service, in lower case.
#[derive(Clone, PartialEq, Eq, Hash)]
pub(super) enum DnsName {
    /// A network, which is empty if it is unknown, and a key, an alias or a host name on it.
    On(String, String),
    /// Such a name on any network.
    Anywhere(String),
    /// The name of the stack, `_`, and the key.
    Full(String),
}

impl NeighborKey for DnsName {
    fn of_service(stack: &NeighborStack, service: &NeighborService) -> Vec<Self> {
        DnsMember::neighbor(stack, service).dns_names()
    }
}

/// Whether a name has a template or an unknown part.
fn is_open(name: &Text) -> bool {
    FieldValue::of(name).is_unknown() || name.contains("{{")
}

/// A host without the parts that only select among the answers.
pub(super) struct DnsQuery<'h> {
    /// The name of a service, in lower case.
    pub name: &'h str,
    /// Whether `tasks.` precedes it.
    pub wants_tasks: bool,
    /// The network whose name follows it.
    network: Option<&'h str>,
}

impl<'h> DnsQuery<'h> {
    /// Parses a host in lower case. It can end with the name of one of the caller's networks.
    pub(super) fn parse(host: &'h str, networks: &[JoinedNetwork]) -> Self {
        let host = host.trim_suffix('.');
        let mut names = networks.iter().filter_map(|it| it.name.as_deref());
        let name = names.find_map(|it| host.strip_suffix(it)?.strip_suffix('.'));
        let name = name.filter(|it| *it != "tasks");
        let network = name.map(|it| &host[it.len() + 1..]);
        let name = name.unwrap_or(host);
        let of_tasks = name.strip_prefix(TASKS);
        Self { name: of_tasks.unwrap_or(name), wants_tasks: of_tasks.is_some(), network }
    }

    fn is_domain(&self) -> bool {
        self.name.contains('.') || (self.wants_tasks && TOP_LEVEL_DOMAINS.contains(&self.name))
    }
}

/// The names in the swarm of a stack.
pub(super) struct Dns<'a> {
    stack: &'a Stack,
    index: OnceCell<Index<'a>>,
}

/// The services of the checked stack by their names.
#[derive(Default)]
struct Index<'a> {
    /// By key, alias and host name, in lower case.
    by_name: FxHashMap<String, Vec<DnsMember<'a>>>,
    /// Those with a name that has a template or an unknown part.
    open: Vec<DnsMember<'a>>,
}

impl<'a> Dns<'a> {
    pub(super) fn new(stack: &'a Stack) -> Self {
        Self { stack, index: OnceCell::new() }
    }

    /// Returns the services of the other stacks that have this name.
    pub(super) fn in_stack(&self, name: &str) -> impl Iterator<Item = DnsMember<'a>> + use<'a> {
        let stacks = self.stack.neighborhood().stacks(StackName(name.to_owned()));
        stacks.flat_map(|(stack, _)| stack.services.iter().map(|it| DnsMember::neighbor(stack, it)))
    }

    /// Returns the services of other stacks that might answer if `caller` looks up `name` on these `networks`.
    ///
    /// Stacks that share a network also share its names, so `db` can reach the `db` of another stack. The result has
    /// the services with that name on one of the networks, and those whose full name it is, such as `shop_db`. It can
    /// have too many, because `Candidate::new` checks each.
    ///
    /// "Other" means other than the checked stack. The caller can be in such a stack too, when `incoming` looks for the
    /// calls that reach the checked stack.
    fn neighbors(
        &self,
        caller: DnsMember<'a>,
        networks: &[JoinedNetwork],
        name: &str,
    ) -> Vec<DnsMember<'a>> {
        let other_stacks = self.stack.neighborhood();
        if other_stacks.is_alone() {
            return Vec::new();
        }

        // The empty name finds the services on networks whose names are unknown.
        let network_names = networks.iter().filter_map(|it| it.name.as_deref()).chain([""]);
        let keys = network_names.map(|network| DnsName::On(network.to_owned(), name.to_owned()));
        let mut found =
            other_stacks.services_with_any(keys.chain([DnsName::Full(name.to_owned())]).collect());

        // If the name of one of the caller's networks is unknown, any service with this name might be on it. One such
        // service is enough to make the answer uncertain.
        if networks.iter().any(|it| it.name.is_none()) {
            let mut anywhere = other_stacks.services(DnsName::Anywhere(name.to_owned()));
            found.extend(anywhere.find(|it| !DnsMember::from(*it).is_in_stack_of(caller)));
        }

        // If the caller is in another stack, add all services of that stack, because it may mean one on a network that
        // they don't share. Remove those that were already found, so that none is repeated.
        let mut members: Vec<_> = found.into_iter().map(DnsMember::from).collect();
        if let Home::Neighbor(stack, _) = caller.home {
            members.retain(|it| !it.is_in_stack_of(caller));
            members.extend(stack.services.iter().map(|it| DnsMember::neighbor(stack, it)));
        }
        members
    }

    /// Returns the services of the stack by their keys, host names and aliases. The index is built on first use.
    fn index(&self) -> &Index<'a> {
        self.index.get_or_init(|| {
            let mut index = Index::default();
            for service in &self.stack.services {
                let member = DnsMember::own(service, self.stack);
                let names = std::iter::once(&service.name).chain(&service.hostname);
                for name in names.chain(member.aliases()) {
                    // A name such as `${ALIAS}` or `{{.Node.Hostname}}` can't be looked up, so its service goes into a
                    // separate list.
                    let all = if is_open(name) {
                        &mut index.open
                    } else {
                        index.by_name.entry(name.to_ascii_lowercase()).or_default()
                    };
                    // List a service only once, even if it has the same alias on several networks.
                    if all.last().is_none_or(|it| !std::ptr::eq(it.service, service)) {
                        all.push(member);
                    }
                }
            }
            index
        })
    }

    /// Decides what the host of each call of one service resolves to.
    ///
    /// Loopback and IPv4 addresses need no lookup. For a name, the task's `/etc/hosts` wins over Docker's DNS server.
    pub(super) fn resolve_all(&self, caller: DnsMember<'a>, calls: &mut [ServiceCall]) {
        let mut networks = caller.networks(None);
        // The first network that knows a name answers, so the order matters.
        networks.sort_by(|a, b| a.rank().cmp(&b.rank()));
        let is_on_host =
            networks.iter().any(|it| [it.key, it.name.as_deref()].contains(&Some("host")));

        for call in calls {
            let host = call.host.to_ascii_lowercase();
            let is_local = call.is_loopback() || host == "0.0.0.0";
            call.resolution = match from_hosts_file(caller.service, &host) {
                // On the network `host`, `localhost` is the node. A network with an unknown name may be `host`.
                _ if is_local && is_on_host => HostResolution::Outside,
                _ if is_local && networks.iter().any(|it| it.name.is_none()) => {
                    HostResolution::Unknown
                }
                _ if is_local => HostResolution::Itself,
                _ if host.parse::<Ipv4Addr>().is_ok() => HostResolution::Outside,
                Some(resolution) => resolution,
                // Braces stand for something that is expanded later, such as MinIO's range `store{1...4}`.
                None if host.contains('{') => HostResolution::Unknown,
                // A task on the network `host` asks the name servers of its node instead of Docker's.
                None if is_on_host && host.contains('.') => HostResolution::Outside,
                // We can't tell whether those know a name without a domain.
                None if is_on_host => HostResolution::Unknown,
                None => self.look_up(caller, &networks, &DnsQuery::parse(&host, &networks)),
            };

            // A word that resolves to a known place was really meant as a host.
            if is_local || matches!(call.resolution, HostResolution::Service(_)) {
                call.is_guess = false;
            }
        }
    }

    /// Resolves a query that a caller on these `networks` sends to Docker's DNS server.
    ///
    /// If no service answers, the result can still be the service that was probably meant, so that a rule can report
    /// that `web` calls `db` without sharing a network. The target's `shares_network` tells the two cases apart.
    fn look_up(
        &self,
        caller: DnsMember<'a>,
        networks: &[JoinedNetwork],
        query: &DnsQuery,
    ) -> HostResolution {
        let candidates = self.candidates(caller, networks, query);
        if let Some(target) = answering(&candidates) {
            return HostResolution::Service(target);
        }

        let targets: Vec<CallTarget> = candidates.into_iter().map(|it| it.target).collect();
        // Many stacks have a `db`, so that of another stack is only meant by its full name, `shop_db`.
        let is_meant = |it: &CallTarget| !it.is_in_other_stack || it.name == NameKind::Full;
        // Such a `db` may still answer, if a network with an unknown name connects it to the caller.
        if targets.iter().any(|it| !is_meant(it) && it.shares_network.is_none()) {
            return HostResolution::Unknown;
        }

        // An alias such as `${NAME}` may be this name, but isn't taken to stand for a domain such as `example.com`.
        // `open` has the services with such names.
        let may_have_alias =
            |it: &DnsMember| it.aliases().any(|name| it.could_be_called(name, query.name));
        if self.index().open.iter().any(may_have_alias) && !query.is_domain() {
            return HostResolution::Unknown;
        }

        match targets.into_iter().find(is_meant) {
            Some(target) => HostResolution::Service(target),
            None if query.is_domain() => HostResolution::Outside,
            None => self.without_service(caller, query),
        }
    }

    /// Returns the services that have the name in a DNS `query`: those of the checked stack, and those that `neighbors`
    /// finds. Those that answer the `caller` come first, in the order in which Docker asks its `networks`.
    fn candidates(
        &self,
        caller: DnsMember<'a>,
        networks: &[JoinedNetwork],
        query: &DnsQuery,
    ) -> Vec<Candidate> {
        let candidate = |member| Candidate::new(caller, networks, member, query);
        // A full name such as `shop_db` is indexed under its key, `db`.
        let key = Namespace(&self.stack.context.stack_name).key_of_host(query.name);
        let named = |name: &str| self.index().by_name.get(name).into_iter().flatten().copied();
        let own = named(query.name).chain(key.into_iter().flat_map(named));
        let mut all: Vec<_> = own.filter_map(candidate).collect();

        // `turn` is the index of the network on which a service answers. Docker asks no network after the first that
        // answers, so other stacks only matter up to that one.
        let last = all.iter().filter_map(|it| it.turn).min().map_or(networks.len(), |it| it + 1);
        let others = self.neighbors(caller, &networks[..last], query.name);
        all.extend(others.into_iter().filter_map(candidate));

        // On the same network, prefer the caller's own stack, and then the service whose key is the name.
        all.sort_by_key(|Candidate { turn, target }| {
            (turn.is_none(), *turn, target.is_in_other_stack, target.name != NameKind::Short)
        });
        all.dedup();
        all
    }

    /// Returns the host names with a template or an unknown part that can become the name of a query.
    fn open_hostnames(&self, query: &DnsQuery) -> Vec<&'a Text> {
        if query.wants_tasks {
            return Vec::new();
        }
        let hostnames = self.index().open.iter().filter_map(|member| {
            member.service.hostname.as_ref().filter(|it| member.could_be_called(it, query.name))
        });
        hostnames.collect()
    }

    /// Resolves a name that is neither a domain nor the name of a known service.
    fn without_service(&self, caller: DnsMember<'a>, query: &DnsQuery) -> HostResolution {
        let hostnames = self.open_hostnames(query).into_iter();
        let (of_nodes, others): (Vec<_>, Vec<_>) =
            hostnames.partition(|it| it.replace(' ', "") == "{{.Node.Hostname}}");
        let has_search_domains = caller.service.dns_search.is_some();

        if !others.is_empty() || has_search_domains || self.may_be_full_name(query) {
            HostResolution::Unknown
        } else if of_nodes.is_empty() && self.sees_all_answers(caller, query) {
            HostResolution::Missing
        } else {
            HostResolution::Unseen
        }
    }

    /// Whether a query can be `STACK_SERVICE` for a service in a stack whose name is unknown.
    fn may_be_full_name(&self, query: &DnsQuery) -> bool {
        let fits = |service: &Named<Service>| has_key(query.name, &service.name);
        let fits_own = self.stack.unknown.name && self.stack.services.iter().any(fits);
        fits_own || self.in_stack("").any(|it| fits(it.service))
    }

    /// Whether nothing but the known services of this stack can answer the query of a caller.
    fn sees_all_answers(&self, caller: DnsMember<'a>, query: &DnsQuery) -> bool {
        let stack = self.stack;
        let is_in_other_stack = || {
            let keys = [DnsName::Anywhere, DnsName::Full].map(|key| key(query.name.to_owned()));
            keys.into_iter().any(|key| stack.neighborhood().services(key).next().is_some())
        };

        // Under the real name of the stack, another may have joined one of its networks.
        matches!(caller.home, Home::Own(_))
            && is_isolated(caller.service, stack)
            && !stack.tool.adds_networks
            && stack.unknown.partial.is_none()
            && caller.service.dns.is_none()
            && !(stack.unknown.name && is_in_other_stack())
    }
}

/// Resolves a host by the `/etc/hosts` of a service's containers, which has their `extra_hosts` and their own
/// `hostname`. Returns `None` if it isn't there, so that DNS decides.
fn from_hosts_file(service: &Service, host: &str) -> Option<HostResolution> {
    let has_host = |entry: &str, separators: &[char]| {
        entry.split(separators).next().is_some_and(|it| it.eq_ignore_ascii_case(host))
    };
    let hostname = FieldValue::of(&service.hostname);
    // An entry is `HOST:IP` or `HOST=IP`.
    if service.extra_hosts.iter().any(|it| has_host(it, &[':', '='])) {
        Some(HostResolution::Outside)
    } else if service.extra_hosts.iter().any(|it| could_start_with(it, host)) {
        // An entry with an unknown variable may turn out to be for this host.
        Some(HostResolution::Unknown)
    } else {
        // With `hostname: web.example.com`, both that name and `web` mean the container itself.
        hostname
            .is(|it| has_host(it, &[]) || has_host(it, &['.']))
            .then_some(HostResolution::Itself)
    }
}

/// A service that has the name of a query on any network.
#[derive(PartialEq)]
struct Candidate {
    /// The index of the first of the caller's networks on which it answers.
    turn: Option<usize>,
    target: CallTarget,
}

impl Candidate {
    /// Describes `member` as a possible answer to the DNS `query` of a `caller` that is on these `networks`. Returns
    /// `None` if it doesn't have that name.
    ///
    /// Docker asks the caller's networks in order, and the first that knows the name answers. `turn` is the index of
    /// the first network on which `member` has the name. A member without one is still returned, so that a rule can
    /// report that `web` calls `db` without sharing a network. `shares_network` is `None` if an unknown network might
    /// connect them.
    fn new(
        caller: DnsMember,
        networks: &[JoinedNetwork],
        member: DnsMember,
        query: &DnsQuery,
    ) -> Option<Self> {
        let name = member.name_kind(query.name)?;
        // `tasks.NAME` works with the name or an alias of a service, but not with its `hostname`.
        if name == NameKind::Hostname && query.wants_tasks {
            return None;
        }

        // An alias exists only on the networks that declare it.
        let alias = (name == NameKind::Alias).then_some(query.name);
        let member_networks = member.networks(alias);

        // The member answers on the first of the caller's networks that both have joined.
        let turn = networks.iter().position(|network| {
            // A query such as `db.backend` is answered only on the network that it names.
            let is_asked = query.network.is_none_or(|asked| network.name.as_deref() == Some(asked));
            is_asked && member_networks.iter().any(|their| network.is(their))
        });

        let has_unknown_network =
            networks.iter().chain(&member_networks).any(|it| it.name.is_none());
        // Many stacks have a `db`, so only a call by full name, such as `shop_db`, suggests that a deploy connects them.
        let may_be_connected_by_deploy = name == NameKind::Full
            && (caller.may_have_unseen_networks() || member.may_have_unseen_networks());
        let shares_network = match turn {
            Some(_) => Some(true),
            None if has_unknown_network || may_be_connected_by_deploy => None,
            None => Some(false),
        };

        let target = CallTarget {
            service: member.id(),
            is_in_other_stack: !member.is_in_stack_of(caller),
            name,
            answer: answer(caller, member.service, name, query),
            shares_network,
            others: Vec::new(),
            network: turn.and_then(|it| networks[it].name.as_deref()).map(str::to_owned),
            passed_over: None,
        };
        Some(Self { turn, target })
    }
}

/// Returns the first of the sorted candidates with its rivals, if it answers on a network of the caller.
fn answering(candidates: &[Candidate]) -> Option<CallTarget> {
    let (first, rest) = candidates.split_first()?;
    let turn = first.turn?;

    let others = rest.iter().filter(|it| it.turn == Some(turn));
    let own = rest.iter().find(|it| first.target.is_in_other_stack && !it.target.is_in_other_stack);
    Some(CallTarget {
        others: others.map(|it| it.target.service.clone()).collect(),
        passed_over: own.map(|it| it.target.service.clone()),
        ..first.target.clone()
    })
}

/// Returns whether Docker's DNS server answers a `query` with the virtual address of `service` or with the addresses of
/// its tasks, if that is known. `name` is the kind of name that the query matches.
fn answer(
    caller: DnsMember,
    service: &Named<Service>,
    name: NameKind,
    query: &DnsQuery,
) -> DnsAnswer {
    // `tasks.NAME` lists the tasks, and a `hostname` belongs to the containers.
    if query.wants_tasks || name == NameKind::Hostname {
        return DnsAnswer::Tasks;
    }

    // If a service calls itself and has a `hostname` such as `${NAME}`, that may be the same name, and would then lead
    // to the container itself.
    let may_be_own_hostname =
        std::ptr::eq(caller.service, service) && service.hostname.as_ref().is_some_and(is_open);
    match service.endpoint_mode() {
        FieldValue::Known(mode) if mode.value == "dnsrr" => DnsAnswer::Tasks,
        FieldValue::Unknown(_) => DnsAnswer::Unknown,
        _ if may_be_own_hostname => DnsAnswer::Unknown,
        _ => DnsAnswer::VirtualAddress,
    }
}
