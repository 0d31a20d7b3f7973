//! The routing table of one Traefik, as far as it concerns some services.
//!
//! A swarm can have thousands of services. So a view takes from the other stacks only those that define or use
//! the same names or hosts, and finds them through the index of the neighborhood.

use std::sync::Arc;

use rustc_hash::{FxHashMap, FxHashSet};
use swarm_plan_core::image::releases::ReleaseRange;
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::model::Text;
use swarm_plan_core::stack::neighborhood::{IndexedService, NeighborKey};
use swarm_plan_core::stack::neighbors::{NeighborService, NeighborStack, SameSwarmEvidence};
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::calls::config::traefik::tree::{TraefikNode, has_unknown_part};
use crate::behavior::services::known_replica_count;
use crate::behavior::traefik::fault::{FaultEffect, TraefikFault};
use crate::behavior::traefik::implicit_defaults;
use crate::behavior::traefik::labels::{
    self, TraefikLabels, TraefikObject, TraefikProtocol, TraefikSection,
};
use crate::behavior::traefik::proxy::TraefikProxy;
use crate::behavior::traefik::resolve::references;
use crate::behavior::traefik::select::ProviderSelection;

/// The number of services of other stacks that are taken for one name or host.
const MAX_HOLDERS: usize = 4;

/// A Traefik as one stack sees it.
#[derive(Clone, Debug)]
pub struct VisibleProxy {
    pub proxy: Arc<TraefikProxy>,
    /// The name of its stack, if that is another one.
    pub stack: Option<String>,
    /// Whether it certainly runs in the same swarm.
    pub is_certainly_in_swarm: bool,
}

impl VisibleProxy {
    /// Whether it certainly runs in the same swarm, with the options that we see.
    pub fn is_known(&self) -> bool {
        self.is_certainly_in_swarm && self.proxy.is_known()
    }
}

/// Whose labels a provider reads.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum LabelLevel {
    /// `deploy.labels`.
    #[default]
    Service,
    /// `labels`, for the tasks on the node of the proxy.
    Container,
}

/// A service of the swarm with its labels.
pub(super) struct LabeledService<'a> {
    pub service: &'a str,
    /// The name of its stack, if that is another one.
    pub stack: Option<&'a str>,
    pub labels: &'a [Named<Text>],
    /// Whether it may have tasks. Traefik finds labels through them.
    pub has_tasks: bool,
    /// Whether it certainly runs in the same swarm.
    pub is_certainly_in_swarm: bool,
}

impl<'a> LabeledService<'a> {
    pub(super) fn of(service: &'a Named<Service>, stack: Option<&'a str>) -> Self {
        let labels = labels::written(service);
        let has_tasks = known_replica_count(service) != Some(0);
        Self { service: &service.name, stack, labels, has_tasks, is_certainly_in_swarm: true }
    }
}

/// A service that has labels for Traefik.
#[derive(Debug)]
pub struct ProviderEntry {
    /// Its key in its stack.
    pub service: String,
    /// The name of its stack, if that is another one. Places in its labels then mean nothing here.
    pub stack: Option<String>,
    pub labels: Arc<TraefikLabels>,
    pub selection: ProviderSelection,
    pub(super) has_tasks: bool,
    pub(super) is_certainly_in_swarm: bool,
}

impl ProviderEntry {
    /// Whether Traefik refuses all of its labels.
    pub(super) fn is_dropped(&self) -> bool {
        self.labels.faults.iter().any(|it| it.effect == FaultEffect::DropsService && it.is_outage())
    }

    /// Whether its definitions can meet those of other services.
    pub(super) fn is_active(&self) -> bool {
        self.selection.may_be_read()
            && self.has_tasks
            && !self.labels.is_open
            && !self.labels.may_be_off()
    }

    pub fn definitions(
        &self,
        section: TraefikSection,
    ) -> impl Iterator<Item = TraefikDefinition<'_>> {
        self.labels.objects(section).map(|object| TraefikDefinition { object, entry: Some(self) })
    }
}

/// An object, and where it comes from.
#[derive(Clone, Copy, Debug)]
pub struct TraefikDefinition<'a> {
    pub object: TraefikObject<'a>,
    /// `None` if a file of the proxy defines it.
    pub entry: Option<&'a ProviderEntry>,
}

impl TraefikDefinition<'_> {
    /// Tells it from all other definitions of its view.
    pub(super) fn id(self) -> *const TraefikNode {
        self.object.node
    }
}

/// What services of different stacks have to do with each other.
#[derive(Clone, PartialEq, Eq, Hash)]
pub(super) enum CrossStackLink {
    Defines(TraefikSection, String),
    /// The name of something that it defines has an unknown part.
    DefinesUnknown,
    Uses(TraefikSection, String),
    Host(String),
}

impl CrossStackLink {
    pub(super) fn of(labels: &TraefikLabels) -> Vec<Self> {
        let mut links = Vec::from_iter(labels.is_open.then_some(Self::DefinesUnknown));
        for object in TraefikSection::OF_LABELS.into_iter().flat_map(|it| labels.objects(it)) {
            links.push(Self::Defines(object.section, object.name().to_owned()));
            links.extend(has_unknown_part(object.name()).then_some(Self::DefinesUnknown));
            links.extend(object.requests().into_iter().filter_map(|it| it.host).map(Self::Host));
        }
        links.extend(Self::uses(&labels.tree));
        links
    }

    fn uses(tree: &TraefikNode) -> impl Iterator<Item = Self> {
        references(tree).into_iter().map(|it| Self::Uses(it.section, it.bare_name().to_owned()))
    }

    /// Returns the links by which a service with this one finds those that matter to it.
    fn counterparts(self) -> Vec<Self> {
        match &self {
            Self::Defines(section, name) => vec![Self::Uses(*section, name.clone()), self],
            Self::Uses(section, name) => vec![Self::Defines(*section, name.clone())],
            Self::Host(_) => vec![self],
            Self::DefinesUnknown => Vec::new(),
        }
    }
}

impl NeighborKey for CrossStackLink {
    fn of_service(_: &NeighborStack, it: &NeighborService) -> Vec<Self> {
        Self::of(&TraefikLabels::of(&it.service))
    }
}

/// A link in the labels of containers.
#[derive(Clone, PartialEq, Eq, Hash)]
pub(super) struct OfContainer(pub CrossStackLink);

impl NeighborKey for OfContainer {
    fn of_service(_: &NeighborStack, it: &NeighborService) -> Vec<Self> {
        let labels = TraefikLabels::read(&it.service.labels, ReleaseRange::default());
        CrossStackLink::of(&labels).into_iter().map(Self).collect()
    }
}

/// The position of a definition in a view.
#[derive(Clone, Copy, Debug)]
struct Position {
    is_in_file: bool,
    /// The index of the file or of the entry.
    owner: usize,
    protocol: TraefikProtocol,
    section: TraefikSection,
    index: usize,
}

/// What one Traefik sees: the routers, middlewares and services from labels and from its own files.
///
/// For example, `web` has the label `traefik.http.routers.web.middlewares=auth`, and a service of another stack
/// defines `auth`. The view has an entry for both, so that the name resolves. Unrelated services of other stacks are
/// left out.
///
/// If no Traefik is in sight, as when another repository deploys it, `visible_proxy` is `None`. The labels are still
/// checked, but without a version, entry points or files.
///
/// A [`TraefikProxy`] has only the proxy's own options and files. A `RoutingTable` is built from views, and has the
/// addresses that are served.
#[derive(Debug, Default)]
pub struct ProxyView {
    /// `None` if no Traefik is in sight.
    pub visible_proxy: Option<VisibleProxy>,
    pub(super) level: LabelLevel,
    /// The services that were asked for, followed by those of other stacks that matter to them.
    pub(super) entries: Vec<ProviderEntry>,
    /// The indexes of the entries of the own stack, by their keys.
    own: FxHashMap<String, usize>,
    positions: Vec<Position>,
    by_name: FxHashMap<String, Vec<Position>>,
    /// Whether a file has routers below other routers, which then need no service.
    pub(super) has_child_routers: bool,
}

/// Returns the names that identify a service of another stack. A stack without a name is told apart by its file.
fn stack_and_service(other: IndexedService<'_>) -> (&str, &str) {
    let name = other.stack.name.as_str();
    let stack = if name.is_empty() { other.stack.file.as_str() } else { name };
    (stack, other.service.service.name.as_str())
}

impl ProxyView {
    /// Builds what the Traefik `seen` makes of the services in `members` and of its own files. `seen` is `None` if no
    /// Traefik in sight reads the labels of services, or too many do.
    pub(super) fn new(
        seen: Option<VisibleProxy>,
        members: &[LabeledService],
        stack: &Stack,
    ) -> Self {
        let mut view = Self { visible_proxy: seen, ..Self::default() };
        for member in members {
            view.add(member, stack);
        }
        view.add_files();

        // Services of other stacks can share names or hosts with these. That only matters if labels are read.
        if !stack.neighborhood().is_alone()
            && view.proxy().is_none_or(TraefikProxy::may_read_services)
        {
            view.add_linked_neighbors(members, stack);
        }
        view
    }

    /// Returns the names and hosts that this view defines or uses, by which the related services of other stacks are
    /// found.
    fn links(&self) -> Vec<CrossStackLink> {
        let mut links: Vec<_> =
            self.entries.iter().flat_map(|it| CrossStackLink::of(&it.labels)).collect();
        let Some(proxy) = self.proxy() else { return links };

        // The middlewares of an entry point apply to every HTTP router on it, whichever stack runs the proxy.
        links.extend(proxy.options.child("entrypoints").into_iter().flat_map(CrossStackLink::uses));
        // Only the stack that runs the proxy reports the faults of its files. Their definitions have no `entry`.
        if self.has_own_proxy() {
            links.extend(proxy.routes.iter().flat_map(CrossStackLink::uses));
            for TraefikDefinition { object, .. } in
                self.definitions().filter(|it| it.entry.is_none())
            {
                links.push(CrossStackLink::Defines(object.section, object.name().to_owned()));
            }
        }
        links
    }

    /// Adds services of other stacks that share a name or a host with this view, a few for each, and in turn those
    /// whose definitions they use. The `members` are in the view already.
    ///
    /// For example, if a router uses the middleware `auth`, the *counterpart* of that link finds the services that
    /// define `auth`.
    fn add_linked_neighbors(&mut self, members: &[LabeledService], stack: &Stack) {
        let mut links = self.links();
        let mut taken: FxHashSet<_> =
            members.iter().filter_map(|it| Some((it.stack?, it.service))).collect();
        let mut asked = FxHashSet::default();

        // Each link is looked up once, and each service is added once.
        while let Some(link) = links.pop() {
            for link in link.counterparts().into_iter().filter(|it| asked.insert(it.clone())) {
                // One user of a name is enough to show that its definition is in use.
                let most = if matches!(link, CrossStackLink::Uses(..)) { 1 } else { MAX_HOLDERS };
                let linked = stack.neighborhood().services(link).take(most);
                for other in linked.filter(|it| taken.insert(stack_and_service(*it))) {
                    self.add_neighbor(other, stack);
                    let added = self.entries.last().into_iter();
                    links.extend(added.flat_map(|it| CrossStackLink::uses(&it.labels.tree)));
                }
            }
        }
    }

    fn add_neighbor(&mut self, other: IndexedService, stack: &Stack) {
        let mut member = LabeledService::of(&other.service.service, Some(&other.stack.name));
        member.is_certainly_in_swarm = other.tie > SameSwarmEvidence::Named;
        let labels = TraefikLabels::of_neighbor(other, self.version(), stack.neighborhood());
        self.add_decoded(&member, labels, stack);
    }

    /// Builds what a Traefik with the Docker provider makes of the container labels of a stack, which are those outside
    /// `deploy`.
    pub(super) fn of_containers(seen: VisibleProxy, stack: &Stack) -> Self {
        let mut view =
            Self { visible_proxy: Some(seen), level: LabelLevel::Container, ..Self::default() };
        for service in stack.services.iter().filter(|it| !it.labels.is_empty()) {
            let mut labels = service.labels.clone();
            // Only the Swarm provider reads these.
            labels.retain(|it| !it.name.starts_with("traefik.swarm."));
            view.add(
                &LabeledService { labels: &labels, ..LabeledService::of(service, None) },
                stack,
            );
        }
        // This view needs the proxy's files only to resolve the names in labels.
        if !view.entries.is_empty() {
            view.add_files();
        }
        view
    }

    fn add_files(&mut self) {
        let Some(proxy) = self.visible_proxy.as_ref().map(|it| Arc::clone(&it.proxy)) else {
            return;
        };
        for (owner, tree) in proxy.routes.iter().enumerate() {
            self.index(tree, true, owner);
            self.has_child_routers |=
                tree.below("http.routers").iter().any(|it| it.has("parentrefs"));
        }
    }

    fn version(&self) -> ReleaseRange {
        self.proxy().map_or_default(|it| it.version)
    }

    fn add(&mut self, member: &LabeledService, stack: &Stack) {
        self.add_decoded(
            member,
            Arc::new(TraefikLabels::read(member.labels, self.version())),
            stack,
        );
    }

    /// Adds a Swarm service and its decoded Traefik `labels` to this view, and indexes the routers, middlewares and
    /// services that they define.
    ///
    /// A service without such labels is skipped, unless a label with an unknown name may be one (`is_open`).
    fn add_decoded(&mut self, member: &LabeledService, labels: Arc<TraefikLabels>, stack: &Stack) {
        if labels.is_empty() && !labels.is_open {
            return;
        }

        let is_in_file = false;
        self.index(&labels.tree, is_in_file, self.entries.len());
        let mut entry = ProviderEntry {
            service: member.service.to_owned(),
            stack: member.stack.map(str::to_owned),
            // Whether Traefik reads the service at all, which depends on settings such as `traefik.enable`.
            selection: ProviderSelection::of(&labels, member.labels, self),
            labels,
            has_tasks: member.has_tasks,
            is_certainly_in_swarm: member.is_certainly_in_swarm,
        };

        // Each provider has a default that fails if the labels rely on it. The Swarm provider can't detect a port. The
        // Docker provider names a Traefik service after each container, so the routers of two replicas conflict.
        let fault: Option<TraefikFault> = match self.level {
            LabelLevel::Service => implicit_defaults::check_ports(&entry, self.version(), stack),
            LabelLevel::Container => implicit_defaults::check_replicas(&entry, stack),
        };
        if let Some(fault) = fault {
            Arc::make_mut(&mut entry.labels).faults.push(fault);
        }

        // Only the services of the checked stack, which have no `stack`, are looked up by their key.
        if entry.stack.is_none() {
            self.own.insert(entry.service.clone(), self.entries.len());
        }
        self.entries.push(entry);
    }

    fn index(&mut self, tree: &TraefikNode, is_in_file: bool, owner: usize) {
        let sections = TraefikSection::OF_LABELS.into_iter().chain([TraefikSection::Transports]);
        let kinds = sections.flat_map(|section| TraefikProtocol::ALL.map(|it| (it, section)));
        for (protocol, section) in
            kinds.chain([(TraefikProtocol::Http, TraefikSection::TlsOptions)])
        {
            for (index, node) in section.nodes(protocol, tree).iter().enumerate() {
                let position = Position { is_in_file, owner, protocol, section, index };
                self.positions.push(position);
                self.by_name.entry(node.name.clone()).or_default().push(position);
            }
        }
    }

    fn at(
        &self,
        Position { is_in_file, owner, protocol, section, index }: Position,
    ) -> TraefikDefinition<'_> {
        if is_in_file && let Some(proxy) = self.proxy() {
            let node = &section.nodes(protocol, &proxy.routes[owner])[index];
            let is_open = node.children.iter().any(|it| it.key.is_none());
            return TraefikDefinition {
                object: TraefikObject { protocol, section, node, is_open },
                entry: None,
            };
        }
        let entry = &self.entries[owner];
        TraefikDefinition {
            object: entry.labels.object(protocol, section, index),
            entry: Some(entry),
        }
    }

    pub fn proxy(&self) -> Option<&TraefikProxy> {
        self.visible_proxy.as_ref().map(|it| &*it.proxy)
    }

    /// Returns the options of the provider that reads the labels.
    pub(super) fn provider(&self) -> Option<&TraefikNode> {
        match self.level {
            LabelLevel::Service => self.proxy()?.provider(),
            LabelLevel::Container => self.proxy()?.container_provider(),
        }
    }

    /// Returns the name after `@` of what the labels define.
    pub(super) fn provider_name(&self) -> Option<&'static str> {
        match self.level {
            LabelLevel::Service => self.proxy()?.provider_name(),
            LabelLevel::Container => Some("docker"),
        }
    }

    /// Whether the options and all files of its proxy were read, if it has one. If not, a route or a middleware
    /// that it lacks may still exist.
    pub fn is_complete(&self) -> bool {
        self.proxy().is_none_or(TraefikProxy::is_complete)
    }

    /// Whether a known proxy would certainly read a service with these labels.
    pub(crate) fn would_read(&self, written: &[Named<Text>]) -> bool {
        self.visible_proxy.as_ref().filter(|it| it.is_known()).is_some_and(|seen| {
            ProviderSelection::of(&TraefikLabels::read(written, seen.proxy.version), written, self)
                == ProviderSelection::Read
        })
    }

    /// Whether a known proxy certainly reads the service of the own stack with this key.
    pub fn reads(&self, service: &str) -> bool {
        self.visible_proxy.as_ref().is_some_and(VisibleProxy::is_known)
            && self
                .entry(service)
                .is_some_and(|it| it.selection == ProviderSelection::Read && it.has_tasks)
    }

    /// Whether the proxy is a service of the stack.
    pub(crate) fn has_own_proxy(&self) -> bool {
        self.visible_proxy.as_ref().is_some_and(|it| it.stack.is_none())
    }

    /// Returns the service of the own stack with this key, if it has labels for Traefik.
    pub fn entry(&self, service: &str) -> Option<&ProviderEntry> {
        self.own.get(service).map(|it| &self.entries[*it])
    }

    /// Returns the services of the own stack that have labels for Traefik.
    pub(crate) fn own_entries(&self) -> impl Iterator<Item = &ProviderEntry> {
        self.entries.iter().filter(|it| it.stack.is_none())
    }

    /// Returns the definitions of the files, and of the services that Traefik may read.
    pub fn definitions(&self) -> impl Iterator<Item = TraefikDefinition<'_>> {
        let all = self.positions.iter().map(|it| self.at(*it));
        all.filter(|definition| definition.entry.is_none_or(|entry| entry.selection.may_be_read()))
    }

    /// Like [`Self::definitions`], for the routers.
    pub fn routers(&self) -> impl Iterator<Item = TraefikDefinition<'_>> {
        self.definitions().filter(|it| it.object.section == TraefikSection::Routers)
    }

    /// Returns all definitions of a name, also those that Traefik does not read.
    pub(super) fn named<'v>(
        &'v self,
        protocol: TraefikProtocol,
        section: TraefikSection,
        name: &str,
    ) -> impl Iterator<Item = TraefikDefinition<'v>> + use<'v> {
        let all = self.by_name.get(name).into_iter().flatten();
        let is_meant = move |it: &&Position| {
            it.section == section
                && (it.protocol == protocol || section == TraefikSection::TlsOptions)
        };
        all.filter(is_meant).map(|it| self.at(*it))
    }
}
