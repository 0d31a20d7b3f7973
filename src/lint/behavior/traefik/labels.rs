//! The labels of one service, decoded into routers, middlewares and services.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, PoisonError};

use rustc_hash::FxHashMap;
use swarm_plan_core::image::releases::{ReleaseNumber, ReleaseRange};
use swarm_plan_core::image::traefik::TraefikKey;
use swarm_plan_core::private::{StoredHash, pieces};
use swarm_plan_core::source::{Named, Spanned, ValueLocation};
use swarm_plan_core::stack::Service;
use swarm_plan_core::stack::model::Text;
use swarm_plan_core::stack::neighborhood::{IndexedService, Neighborhood};

use crate::behavior::calls::config::traefik::tree::{
    MAX_SETTINGS, TraefikLocation, TraefikNode, TraefikOrigin, TraefikValue, boolean,
    has_unknown_part, may_be_equal,
};
use crate::behavior::message_format::{backticked, closest_spelling};
use crate::behavior::traefik::decode::{TraefikTreeKind, decode, only_in_files};
use crate::behavior::traefik::fault::{FaultCertainty, FaultEffect, FaultTopic, TraefikFault};
use crate::behavior::traefik::proxy::TRAEFIK;

const PREFIX: &str = "traefik.";

/// Traefik decodes the labels that go on with one of these texts, and ignores all others.
const SELECTED: [&str; 6] = ["http", "enable", "tcp", "udp", "docker.", "tls.stores.default"];

/// The first release that reads `traefik.swarm.`.
const SWARM_LABELS: ReleaseNumber = [3, 2, 2];

/// The sections that only Traefik 1 reads.
const OF_VERSION_1: [&str; 5] = ["backend", "frontend", "port", "protocol", "weight"];

fn starts_with(text: &str, start: &str) -> bool {
    text.as_bytes().get(..start.len()).is_some_and(|it| it.eq_ignore_ascii_case(start.as_bytes()))
}

/// Whether the name of a label is one for Traefik.
pub fn is_label(name: &str) -> bool {
    starts_with(name, PREFIX)
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum TraefikProtocol {
    Http,
    Tcp,
    Udp,
}

impl TraefikProtocol {
    pub const ALL: [Self; 3] = [Self::Http, Self::Tcp, Self::Udp];

    pub fn key(self) -> &'static str {
        match self {
            Self::Http => "http",
            Self::Tcp => "tcp",
            Self::Udp => "udp",
        }
    }
}

/// A kind of thing that has a name.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum TraefikSection {
    Routers,
    Middlewares,
    Services,
    Transports,
    /// They belong to no protocol, and count as those of HTTP.
    TlsOptions,
}

impl TraefikSection {
    pub(super) const OF_LABELS: [Self; 3] = [Self::Routers, Self::Middlewares, Self::Services];

    fn key(self) -> &'static str {
        match self {
            Self::Routers => "routers",
            Self::Middlewares => "middlewares",
            Self::Services => "services",
            Self::Transports => "serverstransports",
            Self::TlsOptions => "options",
        }
    }

    pub fn noun(self) -> &'static str {
        match self {
            Self::Routers => "router",
            Self::Middlewares => "middleware",
            Self::Services => "service",
            Self::Transports => "transport",
            Self::TlsOptions => "TLS options",
        }
    }

    /// Returns the things of this kind in the tree of labels or of a file.
    pub(super) fn nodes(self, protocol: TraefikProtocol, tree: &TraefikNode) -> &[TraefikNode] {
        let first = if self == Self::TlsOptions { "tls" } else { protocol.key() };
        tree.child(first).and_then(|it| it.child(self.key())).map_or(&[], |it| &it.children)
    }
}

/// A router, a middleware or a service of Traefik.
#[derive(Clone, Copy, Debug)]
pub struct TraefikObject<'a> {
    pub protocol: TraefikProtocol,
    pub section: TraefikSection,
    pub node: &'a TraefikNode,
    /// Whether a label with an unknown or wrong name may be meant to give it more keys.
    pub is_open: bool,
}

impl<'a> TraefikObject<'a> {
    pub fn name(self) -> &'a str {
        &self.node.name
    }

    pub fn may_have(self, path: &str) -> bool {
        self.is_open || self.node.has(path)
    }

    /// Returns where findings about all of it go: the rule of a router, or else its first key.
    pub(super) fn at(self) -> &'a TraefikLocation {
        &self.node.child("rule").unwrap_or(self.node).name_at
    }
}

/// What the labels of a service tell Traefik.
#[derive(Clone, Debug, Default)]
pub struct TraefikLabels {
    /// The labels that Traefik decodes, without `traefik.`.
    pub tree: TraefikNode,
    /// The other labels that start with `traefik.`.
    pub ignored: TraefikNode,
    /// Whether the name of a label is so unknown that it may be any key.
    pub is_open: bool,
    /// Whether a key is wrong. What is missing because of it is no second fault.
    pub(super) has_wrong_key: bool,
    has_unknown_name: bool,
    pub(super) faults: Vec<TraefikFault>,
}

/// Returns the labels under `deploy`.
pub(crate) fn written(service: &Service) -> &[Named<Text>] {
    service.deploy.as_ref().map_or(&[], |it| &it.labels)
}

/// Returns the labels of a spec in the form of a stack file, without places.
pub(super) fn of_spec(labels: &BTreeMap<String, String>) -> Vec<Named<Text>> {
    // A snapshot has hashes in place of secrets.
    let text = |it: &str| {
        let hashes: Vec<_> = StoredHash::all_in(it).map(|(range, _)| range).collect();
        Spanned::new(pieces::replaced(it, &hashes, |_| "${…}".to_owned()), ValueLocation::default())
    };
    labels.iter().map(|(name, value)| Named { name: text(name), value: text(value) }).collect()
}

impl TraefikLabels {
    /// Decodes the labels of a service for any version of Traefik. Rules get them from the table instead.
    pub fn of(service: &Service) -> Self {
        Self::read(written(service), ReleaseRange::default())
    }

    /// Like [`Self::of`], for the labels of a spec.
    pub fn of_spec(labels: &BTreeMap<String, String>) -> Self {
        Self::read(&of_spec(labels), ReleaseRange::default())
    }

    /// Decodes the labels of a service of another stack. The result is cached by the service's position in the run,
    /// `other.order`, because many stacks can ask for it.
    pub(super) fn of_neighbor(
        other: IndexedService,
        version: ReleaseRange,
        neighbors: &Neighborhood,
    ) -> Arc<Self> {
        type ByService = Mutex<FxHashMap<((usize, usize), ReleaseRange), Arc<TraefikLabels>>>;

        let written = written(&other.service.service);
        let read = || Arc::new(Self::read(written, version));
        match neighbors.labels() {
            // A neighbor that is a copy of the checked stack with other variables loses its labels, but keeps its
            // position. Empty labels aren't cached, so that they can't hide the real ones.
            Some(shared) if !written.is_empty() => {
                let known = shared.get_or_init(ByService::default);
                let mut known = known.lock().unwrap_or_else(PoisonError::into_inner);
                Arc::clone(known.entry((other.order, version)).or_insert_with(read))
            }
            _ => read(),
        }
    }

    /// Decodes the `labels` of one service as this `version` of Traefik does, and collects their faults.
    pub fn read(labels: &[Named<Text>], version: ReleaseRange) -> Self {
        // Labels beyond the limit are not read, so they may set any key.
        let mut own = Self { is_open: labels.len() > MAX_SETTINGS, ..Self::default() };
        labels.iter().take(MAX_SETTINGS).for_each(|it| own.add(it, version));
        if !own.tree.children.is_empty() {
            let decoded = decode(&mut own.tree, TraefikTreeKind::Labels, version);
            own.is_open |= decoded.is_open;
            own.faults.extend(decoded.faults);
        }

        own.check_ignored();
        // Record whether a label has a wrong key, so that the key it was meant to set is not also reported as missing.
        // This comes before the check for labels of version 1, which must not count.
        own.has_wrong_key = own
            .faults
            .iter()
            .any(|it| it.topic == FaultTopic::Label && it.certainty > FaultCertainty::Possible);
        own.check_version_1(version);
        own.check_mixed_providers(version);
        own
    }

    /// Puts a label into the tree that Traefik decodes, or into that of the ignored ones.
    fn add(&mut self, Named { name, value }: &Named<Text>, version: ReleaseRange) {
        let at =
            |offset| TraefikLocation { place: name.place, origin: TraefikOrigin::Label(offset) };
        let (first, rest) = name.split_once('.').unwrap_or((name, ""));
        let is_selected = SELECTED.iter().any(|it| starts_with(rest, it))
            || (starts_with(rest, "swarm.") && !version.is_before(SWARM_LABELS));

        let is_unknown = has_unknown_part(name);
        if is_unknown {
            self.has_unknown_name = true;
            self.is_open |=
                may_be_equal(name, "traefik.${…}") && (first != TRAEFIK || !is_selected);
        }

        if is_selected && is_misspelled_prefix(first) {
            let effect =
                if is_label(name) { FaultEffect::DropsService } else { FaultEffect::Other("") };
            let message =
                format!("Traefik does not read a label that starts with {}", backticked(first));
            let fault = TraefikFault::new(FaultTopic::Label, effect, &at(0), message);
            self.faults.push(fault.with_spelling_suggestion(first, Some(TRAEFIK)));
        }

        if is_label(name) {
            let tree = if is_selected { &mut self.tree } else { &mut self.ignored };
            let node = tree.insert(rest, &at(PREFIX.len()));
            let is_stand_in = value.place.is_unset() && !is_unknown && !has_unknown_part(value);
            node.value = TraefikValue::of(if is_stand_in { "${…}" } else { value });
            node.value_at = TraefikLocation::at(value.place);
        }
    }

    /// Reports the labels that Traefik ignores although they are meant for it: `traefik.tls.options` and
    /// `traefik.tls.certificates`, which only work in files, and slips such as `traefik.routers` without `http`.
    fn check_ignored(&mut self) {
        for node in &self.ignored.children {
            if node.is("tls") {
                let of_files =
                    node.children.iter().filter(|it| it.is("options") || it.is("certificates"));
                self.faults.extend(of_files.map(only_in_files));
            } else if let Some(meant) = meant_section(node) {
                let start = backticked(&format!("{PREFIX}{}", node.name));
                let message = format!("Traefik ignores a label that starts with {start}");
                let fault = TraefikFault::new(
                    FaultTopic::Label,
                    FaultEffect::Other(""),
                    &node.name_at,
                    message,
                );
                self.faults.push(fault.with_spelling_suggestion(&node.name, Some(&meant)));
            }
        }
    }

    /// Reports the first label that only Traefik 1 reads, such as `traefik.port`, if the major version is known.
    fn check_version_1(&mut self, version: ReleaseRange) {
        let old =
            self.ignored.children.iter().find(|node| OF_VERSION_1.iter().any(|it| node.is(it)));
        if let Some((old, major)) = old.zip(version.major()) {
            let message = format!("Traefik {major} ignores labels of version 1");
            let fault =
                TraefikFault::new(FaultTopic::Label, FaultEffect::Other(""), &old.name_at, message);
            // The old labels can simply go if there is a router, unless `traefik.frontend` has a route to carry over.
            let has_new_routes = self.router().is_some() && !self.ignored.has("frontend");
            self.faults.push(fault.help(if has_new_routes {
                "remove them, because the service also has labels for this version of Traefik"
            } else {
                "replace them with labels such as `traefik.http.routers.NAME.rule`"
            }));
        }
    }

    /// Finds labels for both the Docker and the Swarm provider.
    ///
    /// Traefik ignores a service that has, say, `traefik.docker.network` and `traefik.swarm.lbswarm`. That is certain
    /// since version 3.3.
    fn check_mixed_providers(&mut self, version: ReleaseRange) {
        let Some((docker, swarm)) = self.tree.child("docker").zip(self.tree.child("swarm")) else {
            return;
        };

        let message = "Traefik ignores this service because it has `traefik.docker` and `traefik.swarm` labels";
        let mut fault = TraefikFault::new(
            FaultTopic::MixedLabels,
            FaultEffect::DropsService,
            &docker.name_at,
            message,
        );
        fault.related = Some((swarm.name_at.place.span, "the other provider".to_owned()));
        // If both providers have the same option, renaming the label would only repeat it.
        let fault = if docker.children.iter().any(|it| swarm.has(&it.name)) {
            fault.help("remove the `traefik.docker` label")
        } else {
            fault
                .with_spelling_suggestion(&docker.name, Some("swarm"))
                .help("replace `traefik.docker` with `traefik.swarm`")
        };

        let certainty = if version.is_since([3, 3, 0]) {
            FaultCertainty::ForThisProxy
        } else {
            FaultCertainty::Likely
        };
        self.faults.push(fault.cap_certainty(certainty));
    }

    /// Whether no label is meant for Traefik.
    pub fn is_empty(&self) -> bool {
        self.tree.children.is_empty() && self.ignored.children.is_empty() && self.faults.is_empty()
    }

    /// Whether `traefik.enable` has an unknown value.
    pub(super) fn may_be_off(&self) -> bool {
        self.tree.child("enable").is_some_and(TraefikNode::is_unknown)
    }

    /// Whether `traefik.enable` is false.
    pub(crate) fn is_off(&self) -> bool {
        self.tree.boolean_at("enable", true) == Some(false)
    }

    /// Returns the place of one of the first labels.
    pub fn place(&self) -> Option<ValueLocation> {
        self.tree.children.iter().chain(&self.ignored.children).next().map(|it| it.name_at.place)
    }

    /// Returns the router, middleware or Traefik service at `index` in a `section` of the labels.
    ///
    /// The result `is_open` if a label with an unknown or misspelled name may be meant to give it more keys.
    pub(super) fn object(
        &self,
        protocol: TraefikProtocol,
        section: TraefikSection,
        index: usize,
    ) -> TraefikObject<'_> {
        let all = section.nodes(protocol, &self.tree);
        let node = &all[index];
        // `routers.${NAME}.tls` may belong to the router `web`. Two names that both have variables, such as
        // `${APP}-http` and `${APP}-https`, are taken to differ.
        let may_be_same = |it: &TraefikNode| {
            has_unknown_part(&it.name) != has_unknown_part(&node.name)
                && may_be_equal(&it.name, &node.name)
        };
        let is_open = self.is_open
            || self.has_wrong_key
            || (self.has_unknown_name && all.iter().any(may_be_same));
        TraefikObject { protocol, section, node, is_open }
    }

    /// Returns the things of one kind and protocol that the labels define.
    pub(crate) fn of_protocol(
        &self,
        protocol: TraefikProtocol,
        section: TraefikSection,
    ) -> impl Iterator<Item = TraefikObject<'_>> {
        (0..section.nodes(protocol, &self.tree).len())
            .map(move |it| self.object(protocol, section, it))
    }

    /// Like [`Self::of_protocol`], for all protocols.
    pub fn objects(&self, section: TraefikSection) -> impl Iterator<Item = TraefikObject<'_>> {
        TraefikProtocol::ALL.into_iter().flat_map(move |it| self.of_protocol(it, section))
    }

    /// Returns the first router.
    pub fn router(&self) -> Option<&TraefikNode> {
        self.objects(TraefikSection::Routers).next().map(|it| it.node)
    }

    /// Returns a key of `traefik.swarm` or `traefik.docker`.
    pub fn setting(&self, name: &str) -> Option<&TraefikNode> {
        ["swarm", "docker"].iter().find_map(|it| self.tree.child(it)?.child(name))
    }

    /// Returns the label `lbswarm`, if it makes Traefik use the virtual address in place of those of the tasks.
    pub(crate) fn virtual_address(&self) -> Option<&TraefikNode> {
        self.setting("lbswarm").filter(|it| it.text().and_then(boolean) == Some(true))
    }

    /// Returns the Traefik services that lead to the tasks, without those that exist only because a port is required.
    pub(crate) fn balancers(&self) -> impl Iterator<Item = TraefikObject<'_>> {
        let is_used = |protocol| {
            let mut routers = self.of_protocol(protocol, TraefikSection::Routers).peekable();
            routers.peek().is_none() || !routers.all(leads_elsewhere)
        };
        let protocols = TraefikProtocol::ALL.into_iter().filter(move |it| is_used(*it));
        let services = protocols.flat_map(|it| self.of_protocol(it, TraefikSection::Services));
        services.filter(|it| !it.node.has("loadbalancer.server.url"))
    }

    /// Whether a router of the labels sends requests to the tasks of the service.
    pub(crate) fn leads_to_tasks(&self) -> bool {
        !self.is_off()
            && !self.objects(TraefikSection::Routers).all(leads_elsewhere)
            && !self
                .objects(TraefikSection::Services)
                .any(|it| it.node.has("loadbalancer.server.url"))
    }
}

/// Whether the first word of a label differs from `traefik` only in its case, or by one typo.
fn is_misspelled_prefix(word: &str) -> bool {
    word != TRAEFIK
        && word.bytes().all(|it| it.is_ascii_alphabetic())
        && strsim::osa_distance(&word.to_ascii_lowercase(), TRAEFIK) <= 1
}

/// Returns what the word after `traefik.` in an ignored label was probably meant to be.
fn meant_section(node: &TraefikNode) -> Option<String> {
    let lacks_protocol = TraefikSection::OF_LABELS.iter().any(|it| node.is(it.key()));
    if lacks_protocol {
        return Some(format!("http.{}", node.name));
    }

    let fits = |key: &&TraefikKey| {
        node.children.first().map_or(key.is_value(), |it| key.child(&it.name).is_some())
    };
    let candidates = TraefikKey::routes().children.iter().filter(fits).map(|it| it.name);
    closest_spelling(&node.name, candidates).map(str::to_owned)
}

fn leads_elsewhere(router: TraefikObject) -> bool {
    let service = router.node.child("service").map_or("", TraefikNode::written);
    service.ends_with("@internal") || service.ends_with("@file")
}
