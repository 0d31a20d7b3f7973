//! Finds the faults of names that refer to nothing: entry points, certificate resolvers, middlewares and services.

use swarm_plan_core::image::traefik::TraefikValueKind;
use swarm_plan_core::stack::Stack;
use swarm_plan_core::stack::neighbors::{NeighborService, names};

use crate::behavior::calls::config::traefik::tree::{TraefikNode, has_unknown_part, may_be_equal};
use crate::behavior::help::Help;
use crate::behavior::message_format::{
    backticked, backticked_short_list, backticked_sorted_list, closest_spelling,
};
use crate::behavior::subject::{FindingSubject, step};
use crate::behavior::traefik::fault::{FaultCertainty, FaultEffect, FaultTopic, TraefikFault};
use crate::behavior::traefik::labels::{TraefikLabels, TraefikProtocol, TraefikSection};
use crate::behavior::traefik::proxy::TraefikProxy;
use crate::behavior::traefik::resolve::{INTERNAL, MAX_VISITED, TraefikReference, references};
use crate::behavior::traefik::startup::EntryPoint;
use crate::behavior::traefik::view::{
    CrossStackLink, LabelLevel, OfContainer, ProxyView, TraefikDefinition,
};

/// Checks the names in a definition, or in the options of the proxy.
pub(super) struct ReferenceChecker<'a> {
    pub view: &'a ProxyView,
    pub stack: &'a Stack,
    /// `None` for the options.
    pub user: Option<TraefikDefinition<'a>>,
}

impl ReferenceChecker<'_> {
    /// Returns the faults of the names below `root` that seem to refer to nothing, such as a misspelled middleware,
    /// entry point or certificate resolver.
    pub(super) fn check(&self, root: &TraefikNode) -> Vec<TraefikFault> {
        let mut faults: Vec<_> =
            references(root).into_iter().filter_map(|it| self.check_reference(it)).collect();
        // Traefik's options define the entry points and resolvers, so an unread option (`is_open`) may add any.
        let Some(proxy) = self.view.proxy().filter(|it| !it.is_open) else { return faults };
        for node in root.all() {
            match node.meaning() {
                Some(TraefikValueKind::EntryPoint) => {
                    faults.extend(self.check_entry_points(node, proxy));
                }
                Some(TraefikValueKind::Resolver) => {
                    faults.extend(check_certificate_resolver(node, proxy));
                }
                _ => {}
            }
        }
        faults
    }

    fn protocol(&self) -> TraefikProtocol {
        self.user.map_or(TraefikProtocol::Http, |it| it.object.protocol)
    }

    /// Checks a `node` that names entry points, such as a router's `entrypoints=web,websecure`. Returns a fault for
    /// each name that the proxy lacks, or has only for the other one of TCP and UDP.
    fn check_entry_points(&self, node: &TraefikNode, proxy: &TraefikProxy) -> Vec<TraefikFault> {
        let points = EntryPointNames::new(proxy, self.protocol() == TraefikProtocol::Udp);
        let items = node.items();
        let is_redirection = node.is("to");
        let exists = |name: &str| {
            // A redirection can also name a port.
            let is_port = is_redirection && name.starts_with(':');
            is_port
                || has_unknown_part(name)
                || points.usable.iter().any(|it| may_be_equal(it, name))
        };

        // `self.user` is the router that names the entry point, or `None` if the proxy's own options do.
        let effect = match self.user {
            Some(_) if items.iter().any(|it| exists(it)) => {
                FaultEffect::Other("The router will listen only on its other entry points.")
            }
            Some(_) => FaultEffect::DisablesRouter,
            None if is_redirection => {
                FaultEffect::Other("Requests will get 404 instead of the redirect.")
            }
            None => FaultEffect::Other("Traefik will start, but will not answer these requests."),
        };
        // If one entry point is named and only one is usable, suggest that one, however it is spelled.
        let only_choice = match (&items[..], &points.usable[..]) {
            ([_], [only]) => Some(*only),
            _ => None,
        };
        let proxy_stack = self.view.visible_proxy.as_ref().and_then(|it| it.stack.as_deref());
        let proxy_stack = proxy_stack.unwrap_or(&self.stack.context.stack_name);

        let fault = |name: &&str| {
            let mut fault = TraefikFault::new(
                FaultTopic::EntryPoint,
                effect,
                &node.value_at,
                points.message(name),
            );
            // All uses of one missing entry point have the same subject, so that it is reported once. `step` hashes its
            // name.
            let claim = format!("entry point {:x}", step(0, name));
            fault.shared_name = Some((*name).to_owned());
            fault.subject = Some(FindingSubject::shared(claim, [proxy_stack]));

            let near = closest_spelling(name, points.usable.iter().copied());
            let help = points.help(name, near.is_some());
            let meant = near.or(only_choice).or_else(|| points.synonym(name));
            fault
                .with_spelling_suggestion(name, meant)
                .help(help)
                .cap_certainty(FaultCertainty::ForThisProxy)
                .in_known_part()
        };
        items.iter().filter(|it| !exists(it)).map(fault).collect()
    }

    fn is_in_file(&self) -> bool {
        self.user.is_some_and(|it| it.entry.is_none())
    }

    /// Whether the table has a definition for a reference, or it needs none.
    fn is_resolved(&self, TraefikReference { section, name, .. }: TraefikReference) -> bool {
        let exists = |is_in_file| {
            self.view.find(self.protocol(), section, name, is_in_file).next().is_some()
        };
        let is_default = name == "default"
            && matches!(section, TraefikSection::TlsOptions | TraefikSection::Transports);
        // A name in the options has the provider of each router.
        let exists_for_options = || self.user.is_none() && exists(true);
        exists(self.is_in_file()) || is_default || has_unknown_part(name) || exists_for_options()
    }

    /// Returns the fault of a name that nothing defines, such as `auth` in a router's `middlewares=auth`. Traefik then
    /// disables the router.
    ///
    /// A suffix such as `@file` says which provider must define the name. Without one, it is the provider of
    /// `self.user`, the definition that has the reference. Returns `None` if the name resolves, or may be defined where
    /// we can't see it.
    fn check_reference(&self, reference: TraefikReference) -> Option<TraefikFault> {
        if self.is_resolved(reference) {
            return None;
        }

        let TraefikReference { section, name, node } = reference;
        let fault = |message| {
            TraefikFault::new(
                FaultTopic::Reference,
                FaultEffect::DisablesRouter,
                &node.value_at,
                message,
            )
            .in_known_part()
        };
        if name.is_empty() {
            return Some(
                fault(format!("Traefik takes a stray comma for the name of a {}", section.noun()))
                    .help("remove the comma"),
            );
        }

        // Missing TLS options are known to disable an HTTP router in Traefik 2.11 and newer. Anywhere else, as in the
        // proxy's own options, which have no `user`, the fault is only likely.
        let is_known_case = self.user.is_some()
            && self.protocol() != TraefikProtocol::Tcp
            && self.view.proxy().is_some_and(|it| it.version.is_since([2, 11, 0]));
        let may_be_tolerated = section == TraefikSection::TlsOptions && !is_known_case;
        let fault = fault(format!("Traefik has no {} {}", section.noun(), backticked(name)))
            .only_if(may_be_tolerated, FaultCertainty::Likely);

        // The provider decides where the name must be defined, and whether the fault stands.
        let fault = match name.split_once('@').map(|(_, provider)| provider) {
            Some("internal") => self.in_internal_provider(reference, fault),
            Some("file") => self.in_files(reference, fault),
            None if self.is_in_file() => self.in_files(reference, fault),
            Some(provider) if !self.view.is_of_labels(provider) => {
                self.of_other_provider(reference, provider, fault)
            }
            _ => self.in_labels(reference, fault),
        }?;

        // If another provider has the name, the best help is the right suffix, such as `auth@file` for `auth`.
        let Some(elsewhere) = self.with_right_provider(reference) else { return Some(fault) };
        Some(fault.help(format!("write {}", backticked(&elsewhere))))
    }

    /// Returns the full name of a definition that differs from a reference only in its provider.
    fn with_right_provider(&self, reference: TraefikReference) -> Option<String> {
        let mut all = self.view.named(self.protocol(), reference.section, reference.bare_name());
        let provider = match all
            .find(|definition| definition.entry.is_none_or(|entry| entry.selection.may_be_read()))?
            .entry
        {
            Some(_) => self.view.provider_name()?,
            None => "file",
        };
        Some(format!("{}@{provider}", reference.bare_name()))
    }

    /// Decides on the `fault` for an unresolved name such as `api@internal`. Returns it with a help, or `None` if
    /// Traefik may provide that name itself.
    fn in_internal_provider(
        &self,
        reference: TraefikReference,
        fault: TraefikFault,
    ) -> Option<TraefikFault> {
        let name = reference.bare_name();
        if reference.section != TraefikSection::Services {
            // The middlewares and other definitions that Traefik creates itself have these prefixes.
            let is_built_in =
                ["default", "dashboard_", "redirect-"].iter().any(|it| name.starts_with(it));
            return (!is_built_in).then(|| fault.help("specify the provider that defines it"));
        }

        let Some((_, option)) = INTERNAL.iter().find(|(own, _)| *own == name) else {
            let names = backticked_sorted_list(INTERNAL.map(|(name, _)| name));
            return Some(fault.help(format!("before `@internal`, use one of {names}")));
        };

        // A service such as `noop` always exists. One such as `api` needs its option, which is certainly missing only
        // if all options were read.
        let option = (*option)?;
        let proxy = self.view.proxy()?;
        let help = format!("configure Traefik with {}", proxy.option(option, ""));
        (!proxy.is_open && !proxy.options.has(option))
            .then(|| fault.help(help).cap_certainty(FaultCertainty::ForThisProxy))
    }

    /// Decides on the `fault` for an unresolved name that one of Traefik's files would have to define, such as
    /// `auth@file`. Returns it with a help, or `None` if a file may define the name after all.
    fn in_files(&self, reference: TraefikReference, fault: TraefikFault) -> Option<TraefikFault> {
        let proxy = self.view.proxy()?;
        let name = reference.bare_name();
        let fault = fault.cap_certainty(FaultCertainty::ForThisProxy);
        let nodes = proxy.routes.iter().flat_map(|it| reference.section.nodes(self.protocol(), it));
        let names = nodes.map(|it| it.name.as_str());
        // The name may be in a file that was not read, or be hidden behind a variable.
        if !self.view.is_complete() || names.clone().any(|it| may_be_equal(it, name)) {
            return None;
        }

        let help = if proxy.options.has("providers.file") {
            "define it in Traefik's dynamic configuration".to_owned()
        } else {
            format!(
                "define it in a file, and configure Traefik with {}",
                proxy.option("providers.file.filename", "PATH")
            )
        };
        Some(
            fault
                .help(help)
                .with_spelling_suggestion(name, closest_spelling(name, names.take(MAX_VISITED))),
        )
    }

    /// Completes the fault of a name whose provider is neither `file`, `internal` nor the one that reads this view's
    /// labels, such as `auth@consul`.
    ///
    /// If the provider is off, the name can't resolve, and the fault stands. If it may be on, we can't see what it
    /// defines, so this returns `None`, as it does with no proxy in sight. The exception is `auth@docker` while a
    /// service or a file defines `auth`: that is probably the wrong suffix, and is reported with less certainty.
    fn of_other_provider(
        &self,
        reference: TraefikReference,
        provider: &str,
        fault: TraefikFault,
    ) -> Option<TraefikFault> {
        let proxy = self.view.proxy()?;
        // Traefik 2 has no Swarm provider, whatever its options are.
        let is_impossible = provider == "swarm" && proxy.version.major() == Some(2);
        // A suffix can differ from the name of its option: `providers.plugin` gives `@plugin-NAME`, and
        // `providers.kubernetesIngress` gives `@kubernetes`. So a prefix is enough, and a Kubernetes provider is taken
        // to match any suffix.
        let may_provide = |option: &TraefikNode| {
            let name = option.name.to_ascii_lowercase();
            provider.starts_with(&name) || name.starts_with("kubernetes")
        };
        let may_be_on = !is_impossible
            && (proxy.is_open || proxy.options.below("providers").iter().any(may_provide));

        if may_be_on {
            // `with_right_provider` finds a definition of the same name under another suffix. `auth@docker` is still
            // not certainly wrong, because a container may define the name too.
            let has_wrong_suffix =
                provider == "docker" && self.with_right_provider(reference).is_some();
            // The suspicion counts for less if the proxy is known to read the labels of Swarm services.
            let certainty = if proxy.provider().is_some() {
                FaultCertainty::Possible
            } else {
                FaultCertainty::Likely
            };
            return has_wrong_suffix.then(|| fault.cap_certainty(certainty));
        }

        let help = match (provider, self.view.provider_name()) {
            ("docker" | "swarm", Some(own)) => {
                format!("write {}", backticked(&format!("{}@{own}", reference.bare_name())))
            }
            _ => "after `@`, specify a provider that is enabled in Traefik".to_owned(),
        };
        Some(fault.help(help).cap_certainty(FaultCertainty::ForThisProxy))
    }

    /// Decides on the `fault` for an unresolved name that labels would have to define, such as `auth` in a router's
    /// `middlewares=auth`.
    ///
    /// Returns the fault with a help for its likely cause, or `None` if labels that we don't see may define the name.
    fn in_labels(
        &self,
        reference: TraefikReference,
        mut fault: TraefikFault,
    ) -> Option<TraefikFault> {
        let section = reference.section;
        let name = reference.bare_name();
        let protocol = self.protocol();
        // Some kinds, such as TLS options, can only be defined in a file.
        if !TraefikSection::OF_LABELS.contains(&section) {
            return Some(fault.help(
                "define it in a dynamic configuration file, and write `NAME@file`; labels \
                     cannot define it",
            ));
        }

        // If the proxy reads only the labels of containers, those may define the name, and this view doesn't have them.
        let has_only_containers =
            |it: &TraefikProxy| it.provider().is_none() && it.container_provider().is_some();
        let reads_containers = self.view.level == LabelLevel::Service
            && self.view.proxy().is_some_and(has_only_containers);
        if reads_containers || self.may_be_defined(section, name) {
            return None;
        }

        // A stack that we do not see may define the name.
        fault = fault.cap_certainty(FaultCertainty::Likely);

        // The name did not resolve, so any definition in labels is on a service that Traefik ignores.
        let ignored_definition =
            self.view.named(protocol, section, name).find_map(|it| Some((it.object, it.entry?)));
        if let Some((object, entry)) = ignored_definition {
            let text = format!("Traefik ignores the labels of {}", backticked(&entry.service));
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
        self.undefined_in_labels(section, name, fault)
    }

    /// Returns the defined name in labels that an undefined `name` was probably meant to be, such as `auth` for `auht`.
    /// `self.user` is the definition that has the reference.
    fn meant_in_labels(&self, section: TraefikSection, name: &str) -> Option<&str> {
        let protocol = self.protocol();
        let entry = self.user.and_then(|it| it.entry);
        let own = entry.map_or(&[][..], |it| section.nodes(protocol, &it.labels.tree));
        let entries = self.view.entries.iter().take(MAX_VISITED);
        let others = entries.flat_map(|it| section.nodes(protocol, &it.labels.tree));
        let near = closest_spelling(
            name,
            own.iter().chain(others).take(MAX_VISITED).map(|it| it.name.as_str()),
        );

        let is_service_of_router = section == TraefikSection::Services
            && self.user.is_some_and(|it| it.object.section == TraefikSection::Routers);
        // Without a similar name, a router most likely means the Traefik service in its own labels.
        if near.is_none() && is_service_of_router {
            return own.first().map(|it| it.name.as_str());
        }
        near
    }

    /// Adds a help to the `fault` for a name that none of the labels that we see define. Returns `None` if it is more
    /// likely defined elsewhere.
    fn undefined_in_labels(
        &self,
        section: TraefikSection,
        name: &str,
        fault: TraefikFault,
    ) -> Option<TraefikFault> {
        let meant = self.meant_in_labels(section, name);
        // With no Traefik in sight, most stacks of the swarm are probably in other repositories. Container labels can
        // also come from containers outside any stack. In both cases, report only if another name was probably meant.
        let sees_swarm = self.view.proxy().is_some() && self.view.level == LabelLevel::Service;
        if !sees_swarm && meant.is_none() {
            return None;
        }

        let is_login = section == TraefikSection::Middlewares && name.contains("auth");
        let example = if is_login {
            ", such as `basicauth.usersfile` with a Docker secret of Traefik"
        } else {
            ""
        };
        let help = Help::naming(&backticked(name), |it| {
            format!("define the {} {it} with labels{example}", section.noun())
        });
        Some(fault.help(help).with_spelling_suggestion(name, meant))
    }

    /// Whether a name that did not resolve may still be defined, by unknown or misspelled labels or by another stack.
    ///
    /// For example, `traefik.http.middlewares.${NAME}.compress` may define `gzip`, so a router that uses `gzip` gets
    /// no fault.
    fn may_be_defined(&self, section: TraefikSection, name: &str) -> bool {
        let may_define = |labels: &TraefikLabels| {
            let mut nodes = section.nodes(self.protocol(), &labels.tree).iter();
            labels.is_open
                || nodes.any(|it| has_unknown_part(&it.name) && may_be_equal(&it.name, name))
        };
        // A misspelled label next to the reference may be the missing definition.
        let has_wrong_key =
            self.user.and_then(|it| it.entry).is_some_and(|it| it.labels.has_wrong_key);
        if has_wrong_key || self.view.own_entries().any(|it| may_define(&it.labels)) {
            return true;
        }

        let neighbors = self.stack.neighborhood();
        let defines = || CrossStackLink::Defines(section, name.to_owned());
        // *Neighbors* are the other stacks in this swarm. A view that reads service labels already has the definitions
        // that it needs from them, but a view of container labels doesn't.
        if self.view.level == LabelLevel::Container
            && neighbors.services(OfContainer(defines())).next().is_some()
        {
            return true;
        }

        // A neighbor's label can have an unknown name too.
        let mut with_unknown_names =
            neighbors.services(CrossStackLink::DefinesUnknown).take(MAX_VISITED);
        if with_unknown_names.any(|it| may_define(&TraefikLabels::of(&it.service.service))) {
            return true;
        }

        // *Strangers* are the stacks that aren't known to run next to this one. A common network suggests that they do.
        neighbors.strangers(&defines()).any(|it| self.may_share_network(it))
    }

    /// Whether a service of another stack may be on a network of this one. An unknown network has an empty name.
    fn may_share_network(&self, other: &NeighborService) -> bool {
        let mut own = self.stack.services.iter().flat_map(|it| names(it, self.stack));
        own.any(|(own, _)| {
            other.names.iter().any(|(its, _)| *its == own || its.is_empty() || own.is_empty())
        })
    }
}

/// The entry points that a router or an option can name.
struct EntryPointNames<'a> {
    proxy: &'a TraefikProxy,
    /// Whether it needs one for UDP.
    is_udp: bool,
    all: Vec<EntryPoint<'a>>,
    /// The names of those that may have its transport.
    usable: Vec<&'a str>,
}

impl<'a> EntryPointNames<'a> {
    fn new(proxy: &'a TraefikProxy, is_udp: bool) -> Self {
        let all = proxy.entry_points();
        let usable = all.iter().filter(|point| point.address.is_none_or(|it| it.is_udp == is_udp));
        let usable = usable.map(|it| it.name).collect();
        Self { proxy, is_udp, all, usable }
    }

    fn is_defined(&self, name: &str) -> bool {
        self.all.iter().any(|it| it.name == name)
    }

    /// Returns the entry point that has the other customary name for the same purpose.
    fn synonym(&self, name: &str) -> Option<&'a str> {
        const SYNONYMS: [[&str; 2]; 2] = [["http", "web"], ["https", "websecure"]];
        let names = SYNONYMS.into_iter().find(|it| it.contains(&name))?;
        self.usable.iter().copied().find(|it| names.contains(it))
    }

    /// Says why a name is not usable.
    fn message(&self, name: &str) -> String {
        if name.is_empty() {
            "Traefik takes a stray comma for the name of an entry point".to_owned()
        } else if self.is_defined(name) {
            let transport = if self.is_udp { "UDP" } else { "TCP" };
            format!("Traefik's entry point {} is not for {transport}", backticked(name))
        } else {
            format!("Traefik does not have the entry point {}", backticked(name))
        }
    }

    /// Returns the help for a router or an option that names an entry point which Traefik lacks, or has only for the
    /// other one of TCP and UDP.
    ///
    /// It lists the `usable` entry points. It also offers to define a new one called `name`, unless that is a typo, is
    /// not a valid name, or is already taken.
    fn help(&self, name: &str, is_misspelled: bool) -> Help {
        let address = if self.is_udp { ":PORT/udp" } else { ":PORT" };
        if self.usable.is_empty() {
            return format!("define an entry point with the address `{address}`").into();
        }

        let usable = backticked_sorted_list(self.usable.iter().copied());
        if is_misspelled || !is_plain_name(name) || self.is_defined(name) {
            return format!("use an entry point that Traefik has: {usable}").into();
        }

        // Another entry point can be public or lack TLS, so name one only if it is a synonym, such as `websecure` for
        // `https`.
        let choice = match (self.synonym(name), &self.usable[..]) {
            (Some(synonym), _) => backticked(synonym),
            (None, [_]) => "it if it serves the same clients".to_owned(),
            (None, _) => "one that serves the same clients".to_owned(),
        };
        let option = self.proxy.option(&format!("entryPoints.{name}.address"), address);
        let tls = if self.is_udp { "" } else { ", without TLS unless you configure it" };
        Help::from(format!(
            "Traefik has {}; use {choice}",
            backticked_short_list(self.usable.iter().copied())
        ))
        .or(format!(
            "add {option} and publish that port; this will expose every router that names it \
             or has no `entrypoints`{tls}"
        ))
    }
}

/// Whether a text can be a name in the path of an option.
fn is_plain_name(name: &str) -> bool {
    !name.is_empty() && name.chars().all(|it| it.is_ascii_alphanumeric() || "-_".contains(it))
}

/// Returns the fault of a value such as `tls.certresolver=le`, if Traefik's options define no resolver of that name. An
/// empty value names none, and a name with a variable may match.
fn check_certificate_resolver(node: &TraefikNode, proxy: &TraefikProxy) -> Option<TraefikFault> {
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
        _ => format!(
            "use a resolver that Traefik's options define: {}",
            backticked_sorted_list(names)
        ),
    };
    let effect =
        FaultEffect::Other("Traefik will serve its self-signed default certificate instead.");
    let message = format!("Traefik has no certificate resolver {}", backticked(name));
    Some(TraefikFault::new(FaultTopic::Reference, effect, &node.value_at, message).help(help))
}
