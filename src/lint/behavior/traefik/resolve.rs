//! Finds what the names in routers, middlewares, services and options refer to.

use rustc_hash::FxHashSet;
use swarm_plan_core::image::traefik::TraefikValueKind;

use crate::behavior::calls::config::traefik::tree::{TraefikNode, may_be_equal};
use crate::behavior::traefik::implicit_defaults::service_of;
use crate::behavior::traefik::labels::{TraefikObject, TraefikProtocol, TraefikSection};
use crate::behavior::traefik::proxy::{TRAEFIK, TraefikProxy};
use crate::behavior::traefik::startup::EntryPoint;
use crate::behavior::traefik::view::{ProxyView, TraefikDefinition};

/// The number of definitions that are followed from one router, or searched for a similar name.
pub(super) const MAX_VISITED: usize = 256;

/// Traefik's own services, each with the option that creates it.
pub(super) const INTERNAL: [(&str, Option<&str>); 7] = [
    ("acme-http", None),
    ("api", Some("api")),
    ("dashboard", Some("api")),
    ("noop", None),
    ("ping", Some("ping")),
    ("prometheus", Some("metrics.prometheus")),
    ("rest", Some("providers.rest")),
];

/// The use of a name, such as `login@file`.
#[derive(Clone, Copy, Debug)]
pub struct TraefikReference<'a> {
    pub section: TraefikSection,
    pub name: &'a str,
    /// The key that has it.
    pub(super) node: &'a TraefikNode,
}

impl<'a> TraefikReference<'a> {
    /// Returns the name without its provider.
    pub(super) fn bare_name(self) -> &'a str {
        self.name.split_once('@').map_or(self.name, |(name, _)| name)
    }
}

impl TraefikSection {
    /// Returns the kind of thing that a value with this meaning names.
    pub fn of(meaning: TraefikValueKind) -> Option<Self> {
        match meaning {
            TraefikValueKind::Middleware => Some(Self::Middlewares),
            TraefikValueKind::Service => Some(Self::Services),
            TraefikValueKind::Transport => Some(Self::Transports),
            TraefikValueKind::TlsOptions => Some(Self::TlsOptions),
            _ => None,
        }
    }
}

/// Returns the names that the values below a node use.
pub(super) fn references(root: &TraefikNode) -> Vec<TraefikReference<'_>> {
    let mut all = Vec::new();
    for node in root.all() {
        if let Some(section) = node.meaning().and_then(TraefikSection::of) {
            all.extend(node.items().into_iter().map(|name| TraefikReference {
                section,
                name,
                node,
            }));
        }
    }
    all
}

/// Everything that a router or a middleware uses, also through others.
#[derive(Default)]
pub struct UsedDefinitions<'a> {
    /// It comes first itself.
    pub known: Vec<TraefikDefinition<'a>>,
    /// The names that the table does not have.
    pub unknown: Vec<TraefikReference<'a>>,
    /// Whether it uses itself.
    pub(super) is_cycle: bool,
}

impl<'a> UsedDefinitions<'a> {
    /// Returns the types of the middlewares, such as `basicauth`, with their keys.
    pub fn middlewares(&self) -> impl Iterator<Item = &'a TraefikNode> {
        self.known
            .iter()
            .filter(|it| it.object.section == TraefikSection::Middlewares)
            .flat_map(|it| &it.object.node.children)
    }
}

impl TraefikProxy {
    /// Returns the entry points on which a router may listen: those in its `entrypoints`, or else Traefik's defaults.
    pub(crate) fn entry_points_of(&self, router: TraefikObject) -> Vec<EntryPoint<'_>> {
        let mut all = self.entry_points();
        // A UDP router needs a UDP entry point, and the others need TCP. An unknown address may be either.
        all.retain(|point| {
            point
                .address
                .is_none_or(|address| address.is_udp == (router.protocol == TraefikProtocol::Udp))
        });

        // An unknown value of `asDefault` counts as true.
        let is_default = |point: &EntryPoint| {
            point
                .options
                .is_some_and(|options| options.boolean_at("asdefault", false) != Some(false))
        };
        match router.node.get_non_empty("entrypoints").map(TraefikNode::items) {
            Some(names) => all.retain(|it| names.iter().any(|name| may_be_equal(name, it.name))),
            None if all.iter().any(is_default) => all.retain(is_default),
            // Without `asDefault`, a router gets all entry points except the one for Traefik's own pages.
            None => all.retain(|it| it.name != TRAEFIK),
        }
        all
    }
}

impl ProxyView {
    /// Whether the labels of services may belong to the provider of this name.
    pub(super) fn is_of_labels(&self, provider: &str) -> bool {
        let own = self.provider_name();
        own.map_or(matches!(provider, "docker" | "swarm"), |it| it == provider)
    }

    /// Returns the definitions that a reference such as `auth` or `auth@file` can mean.
    ///
    /// A name without `@` is looked up where the reference is written: in the proxy's files if `is_in_file`, and else
    /// in labels.
    pub fn find<'v>(
        &'v self,
        protocol: TraefikProtocol,
        section: TraefikSection,
        name: &str,
        is_in_file: bool,
    ) -> impl Iterator<Item = TraefikDefinition<'v>> + use<'v> {
        let (name, in_files, in_labels) = match name.split_once('@') {
            Some((name, provider)) => (name, provider == "file", self.is_of_labels(provider)),
            None => (name, is_in_file, !is_in_file),
        };
        let all = self.named(protocol, section, name);
        // A definition has an `entry` if it comes from labels, which count only if Traefik may read them.
        all.filter(move |definition| {
            definition.entry.map_or(in_files, |entry| in_labels && entry.selection.may_be_read())
        })
    }

    /// Collects what a router or a middleware uses, directly or through others, such as its service and the members of
    /// a `chain`. An HTTP router also uses the middlewares of its entry points.
    pub fn parts<'v>(&'v self, start: TraefikDefinition<'v>) -> UsedDefinitions<'v> {
        let mut parts = UsedDefinitions { known: vec![start], ..UsedDefinitions::default() };
        let mut next = 0;
        let mut seen = FxHashSet::from_iter([start.id()]);

        // `parts.known` is also the queue of a breadth-first search, and `next` is the position in it.
        while next < MAX_VISITED
            && let Some(&user) = parts.known.get(next)
        {
            // Only a definition from labels has an `entry`.
            let is_in_file = user.entry.is_none();
            for reference in self.used_by(user) {
                let TraefikReference { section, name, .. } = reference;
                match self.find(user.object.protocol, section, name, is_in_file).next() {
                    Some(it) if seen.insert(it.id()) => parts.known.push(it),
                    // A definition can be used twice. `is_cycle` only records a use that leads back to the start.
                    Some(it) => parts.is_cycle |= it.id() == start.id(),
                    None => parts.unknown.push(reference),
                }
            }
            next += 1;
        }
        parts
    }

    /// Returns the names that a definition uses directly.
    fn used_by<'v>(
        &'v self,
        TraefikDefinition { object, entry }: TraefikDefinition<'v>,
    ) -> Vec<TraefikReference<'v>> {
        let mut used = references(object.node);
        if object.section != TraefikSection::Routers {
            return used;
        }

        if let Some(name) = service_of(object, entry.map(|it| &*it.labels)) {
            used.push(TraefikReference {
                section: TraefikSection::Services,
                name,
                node: object.node,
            });
        }
        if object.protocol == TraefikProtocol::Http
            && let Some(proxy) = self.proxy()
        {
            let points = proxy.entry_points_of(object);
            used.extend(points.iter().filter_map(|it| it.options).flat_map(references));
        }
        used
    }

    /// Returns the names by which labels can refer to the definitions of a section, such as `auth` or `auth@file`.
    ///
    /// With `with_provider`, names from labels get their suffix too, as in `auth@swarm`. The proxy's options need
    /// that form.
    pub fn names(
        &self,
        protocol: TraefikProtocol,
        section: TraefikSection,
        with_provider: bool,
    ) -> Vec<String> {
        let label_provider = if with_provider { self.provider_name() } else { None };
        let all = self.definitions().filter(|it| it.object.section == section);
        // TLS options are defined outside `http` and `tcp`, so they are listed for any protocol.
        let all = all
            .filter(|it| it.object.protocol == protocol || section == TraefikSection::TlsOptions);

        let mut names = Vec::new();
        for TraefikDefinition { object, entry } in all {
            let name = object.name();
            let provider = if entry.is_some() { label_provider } else { Some("file") };
            names.push(provider.map_or_else(|| name.to_owned(), |it| format!("{name}@{it}")));
        }

        // A built-in service such as `api@internal` can depend on an option. Without a known proxy, all are listed.
        if protocol == TraefikProtocol::Http && section == TraefikSection::Services {
            for (name, option) in INTERNAL {
                if option.zip(self.proxy()).is_none_or(|(option, proxy)| proxy.options.has(option))
                {
                    names.push(format!("{name}@internal"));
                }
            }
        }
        names
    }

    /// Returns the names of the middlewares that labels, files or options use.
    pub(crate) fn applied_middlewares(&self) -> FxHashSet<&str> {
        let of_proxy =
            self.proxy().into_iter().flat_map(|it| it.routes.iter().chain([&it.options]));
        let all =
            self.entries.iter().map(|it| &it.labels.tree).chain(of_proxy).flat_map(references);
        all.filter(|it| it.section == TraefikSection::Middlewares)
            .map(TraefikReference::bare_name)
            .collect()
    }
}
