//! Finds what the names in routers, middlewares, services and options refer to.

use rustc_hash::FxHashSet;
use swarm_plan_core::image::traefik::Meaning;
use swarm_plan_core::stack::Stack;
use swarm_plan_core::stack::neighbors::{NeighborService, names};

use crate::models::calls::config::traefik::tree::{Node, has_unknown_part, may_be_equal};
use crate::models::subject::{Subject, step};
use crate::models::traefik::complete::service_of;
use crate::models::traefik::fault::{Certainty, Effect, Fault, Topic};
use crate::models::traefik::labels::{Labels, Object, Protocol, Section};
use crate::models::traefik::proxy::{Proxy, TRAEFIK};
use crate::models::traefik::startup::EntryPoint;
use crate::models::traefik::view::{Definition, Level, Link, OfContainer, View};
use crate::models::words::{code, listed, nearest};

/// The number of definitions that are followed from one router, or searched for a similar name.
const MAX_VISITED: usize = 256;

/// Traefik's own services, each with the option that creates it.
const INTERNAL: [(&str, Option<&str>); 7] = [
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
pub(crate) struct Reference<'a> {
    pub section: Section,
    pub name: &'a str,
    /// The key that has it.
    node: &'a Node,
}

impl<'a> Reference<'a> {
    /// Returns the name without its provider.
    pub(super) fn bare_name(self) -> &'a str {
        self.name.split_once('@').map_or(self.name, |it| it.0)
    }
}

impl Section {
    /// Returns the kind of thing that a value with this meaning names.
    pub(crate) fn of(meaning: Meaning) -> Option<Self> {
        match meaning {
            Meaning::Middleware => Some(Self::Middlewares),
            Meaning::Service => Some(Self::Services),
            Meaning::Transport => Some(Self::Transports),
            Meaning::TlsOptions => Some(Self::TlsOptions),
            _ => None,
        }
    }
}

/// Returns the names that the values below a node use.
pub(super) fn references(root: &Node) -> Vec<Reference<'_>> {
    let mut all = Vec::new();
    for node in root.all() {
        if let Some(section) = node.meaning().and_then(Section::of) {
            all.extend(node.items().into_iter().map(|name| Reference { section, name, node }));
        }
    }
    all
}

/// Everything that a router or a middleware uses, also through others.
#[derive(Default)]
pub(crate) struct Parts<'a> {
    /// It comes first itself.
    pub known: Vec<Definition<'a>>,
    /// The names that the table does not have.
    pub unknown: Vec<Reference<'a>>,
    /// Whether it uses itself.
    pub(super) is_cycle: bool,
}

impl<'a> Parts<'a> {
    /// Returns the types of the middlewares, such as `basicauth`, with their keys.
    pub(crate) fn middlewares(&self) -> impl Iterator<Item = &'a Node> {
        self.known
            .iter()
            .filter(|it| it.object.section == Section::Middlewares)
            .flat_map(|it| &it.object.node.children)
    }
}

impl Proxy {
    /// Returns the entry points on which a router may listen.
    pub(crate) fn entry_points_of(&self, router: Object) -> Vec<EntryPoint<'_>> {
        let mut all = self.entry_points();
        all.retain(|it| {
            it.address.is_none_or(|it| it.is_udp == (router.protocol == Protocol::Udp))
        });
        let is_default = |it: &EntryPoint| {
            it.options.is_some_and(|it| it.boolean_at("asdefault", false) != Some(false))
        };
        match router.node.filled("entrypoints").map(Node::items) {
            Some(names) => all.retain(|it| names.iter().any(|name| may_be_equal(name, it.name))),
            None if all.iter().any(is_default) => all.retain(is_default),
            None => all.retain(|it| it.name != TRAEFIK),
        }
        all
    }
}

impl View {
    /// Whether the labels of services may belong to the provider of this name.
    fn is_of_labels(&self, provider: &str) -> bool {
        let own = self.provider_name();
        own.map_or(matches!(provider, "docker" | "swarm"), |it| it == provider)
    }

    /// Returns the definitions that a name can mean. A name without a provider has that of its user, which
    /// `is_in_file` or else in labels.
    pub(crate) fn find<'v>(
        &'v self,
        protocol: Protocol,
        section: Section,
        name: &str,
        is_in_file: bool,
    ) -> impl Iterator<Item = Definition<'v>> + use<'v> {
        let (name, in_files, in_labels) = match name.split_once('@') {
            Some((name, provider)) => (name, provider == "file", self.is_of_labels(provider)),
            None => (name, is_in_file, !is_in_file),
        };
        let all = self.named(protocol, section, name);
        all.filter(move |it| {
            it.entry.map_or(in_files, |it| in_labels && it.selection.may_be_read())
        })
    }

    /// Follows the names that a definition uses. A router also has the middlewares of its entry points.
    pub(crate) fn parts<'v>(&'v self, start: Definition<'v>) -> Parts<'v> {
        let mut parts = Parts { known: vec![start], ..Parts::default() };
        let mut next = 0;
        let mut seen = FxHashSet::from_iter([start.id()]);
        while let Some(&Definition { object, entry }) =
            parts.known.get(next).filter(|_| next < MAX_VISITED)
        {
            let mut used = references(object.node);
            if object.section == Section::Routers {
                let name = service_of(object, entry.map(|it| &*it.labels));
                used.extend(name.map(|name| Reference {
                    section: Section::Services,
                    name,
                    node: object.node,
                }));
                let proxy = self.proxy().filter(|_| object.protocol == Protocol::Http);
                let points = proxy.map(|it| it.entry_points_of(object)).unwrap_or_default();
                used.extend(points.iter().filter_map(|it| it.options).flat_map(references));
            }
            for reference in used {
                match self
                    .find(object.protocol, reference.section, reference.name, entry.is_none())
                    .next()
                {
                    Some(it) if seen.insert(it.id()) => parts.known.push(it),
                    Some(it) => parts.is_cycle |= it.id() == start.id(),
                    None => parts.unknown.push(reference),
                }
            }
            next += 1;
        }
        parts
    }

    /// Returns the names by which labels can refer to things of a kind. Options need them `with_provider`.
    pub(crate) fn names(
        &self,
        protocol: Protocol,
        section: Section,
        with_provider: bool,
    ) -> Vec<String> {
        let of_labels = self.provider_name().filter(|_| with_provider);
        let all = self.definitions().filter(|it| it.object.section == section);
        let all = all.filter(|it| it.object.protocol == protocol || section == Section::TlsOptions);
        let named = all.map(|it| (it.object.name(), it.entry.map_or(Some("file"), |_| of_labels)));
        let internal =
            INTERNAL.iter().filter(|_| (protocol, section) == (Protocol::Http, Section::Services));
        let internal = internal
            .filter(|it| it.1.zip(self.proxy()).is_none_or(|(option, it)| it.options.has(option)));
        let named = named.chain(internal.map(|it| (it.0, Some("internal"))));
        named
            .map(|(name, provider)| {
                provider.map_or_else(|| name.to_owned(), |it| format!("{name}@{it}"))
            })
            .collect()
    }

    /// Returns the names of the middlewares that labels, files or options use.
    pub(crate) fn applied_middlewares(&self) -> FxHashSet<&str> {
        let of_proxy =
            self.proxy().into_iter().flat_map(|it| it.routes.iter().chain([&it.options]));
        let all =
            self.entries.iter().map(|it| &it.labels.tree).chain(of_proxy).flat_map(references);
        all.filter(|it| it.section == Section::Middlewares).map(Reference::bare_name).collect()
    }
}

/// Checks the names in a definition, or in the options of the proxy.
pub(super) struct Resolver<'a> {
    pub view: &'a View,
    pub stack: &'a Stack,
    /// `None` for the options.
    pub user: Option<Definition<'a>>,
}

impl Resolver<'_> {
    pub(super) fn check(&self, root: &Node) -> Vec<Fault> {
        let mut faults: Vec<_> =
            references(root).into_iter().filter_map(|it| self.reference(it)).collect();
        let Some(proxy) = self.view.proxy().filter(|it| !it.is_open) else { return faults };
        for node in root.all() {
            match node.meaning() {
                Some(Meaning::EntryPoint) => faults.extend(self.entry_points(node, proxy)),
                Some(Meaning::Resolver) => faults.extend(certificate_resolver(node, proxy)),
                _ => {}
            }
        }
        faults
    }

    fn protocol(&self) -> Protocol {
        self.user.map_or(Protocol::Http, |it| it.object.protocol)
    }

    fn entry_points(&self, node: &Node, proxy: &Proxy) -> Vec<Fault> {
        let all = proxy.entry_points();
        let is_udp = self.protocol() == Protocol::Udp;
        let items = node.items();
        let usable = all.iter().filter(|it| it.address.is_none_or(|it| it.is_udp == is_udp));
        let names: Vec<_> = usable.map(|it| it.name).collect();
        // A redirection can also name a port.
        let exists = |name: &str| {
            name.starts_with(':') && node.is("to")
                || has_unknown_part(name)
                || names.iter().any(|it| may_be_equal(it, name))
        };
        let effect = match self.user {
            Some(_) if items.iter().any(|it| exists(it)) => {
                Effect::Other("The router listens only on its other entry points.")
            }
            Some(_) => Effect::DisablesRouter,
            None if node.is("to") => Effect::Other("Requests get 404 in place of the redirection."),
            None => Effect::Other("Traefik starts, but does not answer these requests."),
        };
        let is_new = |name: &str| is_plain_name(name) && all.iter().all(|it| it.name != name);
        let fault = |name: &&str| {
            let message = match *name {
                "" => "Traefik takes a stray comma for the name of an entry point".to_owned(),
                _ if all.iter().any(|it| it.name == *name) => {
                    format!(
                        "Traefik's entry point {} is not for {}",
                        code(name),
                        if is_udp { "UDP" } else { "TCP" }
                    )
                }
                _ => format!("Traefik does not have the entry point {}", code(name)),
            };
            let only = names.first().copied().filter(|_| names.len() == 1 && items.len() == 1);
            let near = nearest(name, names.iter().copied());
            let help = match names[..] {
                [] => format!(
                    "define an entry point with the address `:PORT{}`",
                    if is_udp { "/udp" } else { "" }
                ),
                // Another entry point can be public, or lack TLS.
                _ if near.is_none() && is_new(name) => format!(
                    "give Traefik {} and publish that port, which opens every router that names it or no entry point{}; or use an entry point for the same clients: {}",
                    proxy.option(
                        &format!("entryPoints.{name}.address"),
                        if is_udp { ":PORT/udp" } else { ":PORT" }
                    ),
                    if is_udp { "" } else { ", without TLS unless you set that" },
                    listed(names.iter().copied())
                ),
                _ => format!(
                    "use an entry point that its options define: {}",
                    listed(names.iter().copied())
                ),
            };
            let mut fault = Fault::new(Topic::EntryPoint, effect, &node.value_at, message);
            let holder = self.view.seen.as_ref().and_then(|it| it.stack.as_deref());
            let holder = holder.unwrap_or(&self.stack.surroundings.stack_name);
            let claim = format!("entry point {:x}", step(0, name));
            fault.shared_name = Some((*name).to_owned());
            fault.subject = Some(Subject::shared(claim, [holder]));
            fault.meant(name, near.or(only)).help(help).only(Certainty::ForThisProxy)
        };
        items.iter().filter(|it| !exists(it)).map(fault).collect()
    }

    fn reference(&self, reference: Reference) -> Option<Fault> {
        let Reference { section, name, node } = reference;
        let is_in_file = self.user.is_some_and(|it| it.entry.is_none());
        let exists = |is_in_file| {
            self.view.find(self.protocol(), section, name, is_in_file).next().is_some()
        };
        let is_default =
            name == "default" && matches!(section, Section::TlsOptions | Section::Transports);
        // A name in the options has the provider of each router.
        if exists(is_in_file)
            || is_default
            || has_unknown_part(name)
            || self.user.is_none() && exists(true)
        {
            return None;
        }
        let fault =
            |message| Fault::new(Topic::Reference, Effect::DisablesRouter, &node.value_at, message);
        if name.is_empty() {
            return Some(
                fault(format!("Traefik takes a stray comma for the name of a {}", section.noun()))
                    .help("remove the comma"),
            );
        }
        let is_lenient = self.protocol() == Protocol::Tcp
            || !self.view.proxy().is_some_and(|it| it.version.is_since([2, 11, 0]));
        let fault = fault(format!("Traefik has no {} {}", section.noun(), code(name))).only_if(
            section == Section::TlsOptions && (is_lenient || self.user.is_none()),
            Certainty::Likely,
        );
        let fault = match name.split_once('@').map(|it| it.1) {
            Some("internal") => self.internal(reference, fault),
            Some("file") => self.in_files(reference, fault),
            None if is_in_file => self.in_files(reference, fault),
            Some(provider) if !self.view.is_of_labels(provider) => {
                self.of_other_provider(reference, provider, fault)
            }
            _ => self.in_labels(reference, fault),
        }?;
        let Some(elsewhere) = self.with_right_provider(reference) else { return Some(fault) };
        Some(fault.help(format!("write {}", code(&elsewhere))))
    }

    /// Returns the full name of a definition that differs from a reference only in its provider.
    fn with_right_provider(&self, reference: Reference) -> Option<String> {
        let mut all = self.view.named(self.protocol(), reference.section, reference.bare_name());
        let provider =
            match all.find(|it| it.entry.is_none_or(|it| it.selection.may_be_read()))?.entry {
                Some(_) => self.view.provider_name()?,
                None => "file",
            };
        Some(format!("{}@{provider}", reference.bare_name()))
    }

    fn internal(&self, reference: Reference, fault: Fault) -> Option<Fault> {
        let name = reference.bare_name();
        if reference.section != Section::Services {
            let is_own =
                ["default", "dashboard_", "redirect-"].iter().any(|it| name.starts_with(it));
            return (!is_own).then(|| fault.help("name the provider that defines it"));
        }
        let Some((_, option)) = INTERNAL.iter().find(|it| it.0 == name) else {
            return Some(fault.help(format!(
                "before `@internal`, use one of {}",
                listed(INTERNAL.map(|it| it.0))
            )));
        };
        let option = (*option)?;
        let proxy = self.view.proxy()?;
        let help = format!("give Traefik {}", proxy.option(option, ""));
        (!proxy.is_open && !proxy.options.has(option))
            .then(|| fault.help(help).only(Certainty::ForThisProxy))
    }

    fn in_files(&self, reference: Reference, fault: Fault) -> Option<Fault> {
        let proxy = self.view.proxy()?;
        let name = reference.bare_name();
        let fault = fault.only(Certainty::ForThisProxy);
        let nodes = proxy.routes.iter().flat_map(|it| reference.section.nodes(self.protocol(), it));
        let names = nodes.map(|it| it.name.as_str());
        if !self.view.is_complete() || names.clone().any(|it| may_be_equal(it, name)) {
            return None;
        }
        let help = if proxy.options.has("providers.file") {
            "define it in Traefik's files of routes".to_owned()
        } else {
            format!(
                "define it in a file, and give Traefik {}",
                proxy.option("providers.file.filename", "PATH")
            )
        };
        Some(fault.help(help).meant(name, nearest(name, names.take(MAX_VISITED))))
    }

    fn of_other_provider(
        &self,
        reference: Reference,
        provider: &str,
        fault: Fault,
    ) -> Option<Fault> {
        let proxy = self.view.proxy()?;
        let is_impossible = provider == "swarm" && proxy.version.major() == Some(2);
        let is_it = |it: &Node| {
            let name = it.name.to_ascii_lowercase();
            provider.starts_with(&name) || name.starts_with("kubernetes")
        };
        if !is_impossible && (proxy.is_open || proxy.options.below("providers").iter().any(is_it)) {
            // A container may define the name too.
            let is_of_service =
                provider == "docker" && self.with_right_provider(reference).is_some();
            return is_of_service.then(|| {
                fault.only(if proxy.provider().is_some() {
                    Certainty::Possible
                } else {
                    Certainty::Likely
                })
            });
        }
        let help = match (provider, self.view.provider_name()) {
            ("docker" | "swarm", Some(own)) => {
                format!("write {}", code(&format!("{}@{own}", reference.bare_name())))
            }
            _ => "after `@`, name a provider that Traefik's options turn on".to_owned(),
        };
        Some(fault.help(help).only(Certainty::ForThisProxy))
    }

    fn in_labels(&self, reference: Reference, mut fault: Fault) -> Option<Fault> {
        let section = reference.section;
        let name = reference.bare_name();
        let protocol = self.protocol();
        if !Section::OF_LABELS.contains(&section) {
            return Some(
                fault.help("labels cannot define it; use a file of routes, and write `NAME@file`"),
            );
        }
        // A view of services does not have the labels of containers.
        let reads_containers = self.view.level == Level::Service
            && self
                .view
                .proxy()
                .is_some_and(|it| it.provider().is_none() && it.container_provider().is_some());
        if reads_containers || self.may_be_defined(section, name) {
            return None;
        }
        // A stack that we do not see may define the name.
        fault = fault.only(Certainty::Likely);
        let hidden =
            self.view.named(protocol, section, name).find_map(|it| Some((it.object, it.entry?)));
        if let Some((object, entry)) = hidden {
            let text = format!("Traefik ignores the labels of {}", code(&entry.service));
            fault.related = entry.stack.is_none().then_some((object.at().place.span, text));
            return Some(
                fault
                    .help(format!("define the {} on a service that Traefik reads", section.noun())),
            );
        }
        if name.contains([';', ' ', '[', '"', '\'']) {
            return Some(fault.help(
                "write names without spaces, quotes or brackets, and with commas between them",
            ));
        }
        let own = self
            .user
            .and_then(|it| it.entry)
            .map_or(&[][..], |it| section.nodes(protocol, &it.labels.tree));
        let others = self
            .view
            .entries
            .iter()
            .take(MAX_VISITED)
            .flat_map(|it| section.nodes(protocol, &it.labels.tree));
        let near =
            nearest(name, own.iter().chain(others).take(MAX_VISITED).map(|it| it.name.as_str()));
        let is_target = section == Section::Services
            && self.user.is_some_and(|it| it.object.section == Section::Routers);
        let meant = near.or_else(|| own.first().filter(|_| is_target).map(|it| it.name.as_str()));
        let is_login = section == Section::Middlewares && name.contains("auth");
        let example = if is_login {
            ", such as `basicauth.usersfile` with a Docker secret of Traefik"
        } else {
            ""
        };
        let help = format!("define the {} {} with labels{example}", section.noun(), code(name));
        // Without a proxy, most stacks of the swarm are probably elsewhere. Containers need no stack at all.
        (self.view.proxy().is_some() && self.view.level == Level::Service || meant.is_some())
            .then(|| fault.help(help).meant(name, meant))
    }

    /// Whether unknown or misspelled labels, or any stack that may share a network, may define a name.
    fn may_be_defined(&self, section: Section, name: &str) -> bool {
        let may_define = |it: &Labels| {
            let mut nodes = section.nodes(self.protocol(), &it.tree).iter();
            it.is_open || nodes.any(|it| has_unknown_part(&it.name) && may_be_equal(&it.name, name))
        };
        let may_share_network = |other: &NeighborService| {
            let mut own = self.stack.services.iter().flat_map(|it| names(it, self.stack));
            own.any(|own| {
                other.names.iter().any(|it| it.0 == own.0 || it.0.is_empty() || own.0.is_empty())
            })
        };
        let neighbors = self.stack.neighborhood();
        self.user.and_then(|it| it.entry).is_some_and(|it| it.labels.has_wrong_key)
            || self.view.own_entries().any(|it| may_define(&it.labels))
            || self.view.level == Level::Container
                && neighbors
                    .services(OfContainer(Link::Defines(section, name.to_owned())))
                    .next()
                    .is_some()
            || neighbors
                .services(Link::DefinesUnknown)
                .take(MAX_VISITED)
                .any(|it| may_define(&Labels::of(&it.service.service)))
            || neighbors.strangers(&Link::Defines(section, name.to_owned())).any(may_share_network)
    }
}

/// Whether a text can be a name in the path of an option.
fn is_plain_name(name: &str) -> bool {
    !name.is_empty() && name.chars().all(|it| it.is_ascii_alphanumeric() || "-_".contains(it))
}

fn certificate_resolver(node: &Node, proxy: &Proxy) -> Option<Fault> {
    let names: Vec<_> =
        proxy.options.below("certificatesresolvers").iter().map(|it| it.name.as_str()).collect();
    let name = node
        .text()
        .filter(|name| !name.is_empty() && !names.iter().any(|it| may_be_equal(it, name)))?;
    let help = match names[..] {
        _ if name.contains(['"', '\'']) => "remove the quotes".to_owned(),
        [] => format!(
            "define the resolver with the options {}",
            proxy.form.name(&format!("certificatesResolvers.{name}.acme"))
        ),
        _ => format!("use a resolver that Traefik's options define: {}", listed(names)),
    };
    let effect = Effect::Other("Traefik serves its self-signed default certificate instead.");
    let message = format!("Traefik has no certificate resolver {}", code(name));
    Some(Fault::new(Topic::Reference, effect, &node.value_at, message).help(help))
}
