//! Finds the names that a change starts to use, although nothing shows that Traefik has them.
//!
//! If the options or files of the proxy cannot be read, the names that have worked so far are the only evidence.

use std::collections::{BTreeMap, BTreeSet};

use swarm_plan_core::image::releases::ReleaseRange;
use swarm_plan_core::image::traefik::TraefikValueKind;
use swarm_plan_core::plan::diff::Diff;
use swarm_plan_core::stack::Stack;
use swarm_plan_core::stack::neighborhood::NeighborKey;
use swarm_plan_core::stack::neighbors::{NeighborService, NeighborStack};
use swarm_plan_core::value::namespace::Namespace;

use crate::behavior::calls::config::traefik::tree::{TraefikNode, has_unknown_part};
use crate::behavior::message_format::{backticked, closest_spelling, is_misspelling};
use crate::behavior::traefik::fault::{FaultCertainty, FaultEffect, FaultTopic, TraefikFault};
use crate::behavior::traefik::labels::{TraefikLabels, TraefikProtocol, TraefikSection};
use crate::behavior::traefik::tables::{faults, traefik_routing_table};
use crate::behavior::traefik::view::{ProviderEntry, ProxyView, VisibleProxy};
use crate::rules::framework::rule::RuleContext;
use crate::rules::shared::traefik::faults::report_among;

/// The names that most people choose. A change from a similar name to one of these is a repair.
const CUSTOMARY: [&str; 5] = ["http", "https", "letsencrypt", "web", "websecure"];

/// The number of new names of one stack that are judged, and of other services that are searched for a similar one.
const MAX_SEARCHED: usize = 256;

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
enum Kind {
    EntryPoint,
    Middleware,
    Resolver,
}

/// Something that labels use or define.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
struct Name {
    kind: Kind,
    /// Without the provider, if that is one of labels.
    text: String,
}

impl Name {
    /// Returns the known names in the value of a node.
    fn used_by(node: &TraefikNode) -> Vec<Self> {
        let kind = match node.meaning() {
            Some(TraefikValueKind::EntryPoint) => Kind::EntryPoint,
            Some(TraefikValueKind::Middleware) => Kind::Middleware,
            Some(TraefikValueKind::Resolver) => Kind::Resolver,
            _ => return Vec::new(),
        };
        // A default can have commas, so that only a piece of a variable is left.
        let is_known = |it: &&str| !it.is_empty() && !has_unknown_part(it) && !it.contains('}');
        let bare = |it: &str| it.trim_end_matches("@docker").trim_end_matches("@swarm").to_owned();
        node.items().into_iter().filter(is_known).map(|it| Self { kind, text: bare(it) }).collect()
    }

    fn all_in(labels: &TraefikLabels) -> Vec<Self> {
        let defined = labels.objects(TraefikSection::Middlewares);
        let defined = defined.map(|it| Self { kind: Kind::Middleware, text: it.name().to_owned() });
        labels.tree.all().into_iter().flat_map(Self::used_by).chain(defined).collect()
    }

    /// Whether the configuration that one Traefik sees (`view`) settles if it has this entry point, certificate
    /// resolver or middleware: it either defines the name, or rules it out.
    fn is_decided(&self, view: &ProxyView, stack: &Stack) -> bool {
        let section = match self.kind {
            Kind::EntryPoint => "entrypoints",
            Kind::Resolver => "certificatesresolvers",
            // A middleware can also be defined in labels or files that weren't read, so only a definition settles it.
            Kind::Middleware => {
                let find = |it| view.find(it, TraefikSection::Middlewares, &self.text, false);
                return TraefikProtocol::ALL.into_iter().flat_map(find).next().is_some();
            }
        };
        view.visible_proxy.as_ref().is_some_and(|VisibleProxy { proxy, stack: holder, .. }| {
            // If the deploy commands leave one of the stacks out, another proxy may serve this one.
            let may_be_other = stack.neighborhood().needs_left_out_stack(holder.iter());
            let defined = proxy.options.below(section);
            let is_defined = defined.iter().any(|it| it.name == self.text);
            // `is_open` means that it may have options which weren't read. A name with a variable may be this one.
            let may_have_more_names = || {
                proxy.is_open || may_be_other || defined.iter().any(|it| has_unknown_part(&it.name))
            };
            is_defined || !may_have_more_names()
        })
    }
}

impl NeighborKey for Name {
    fn of_service(_: &NeighborStack, it: &NeighborService) -> Vec<Self> {
        let of_containers = TraefikLabels::read(&it.service.labels, ReleaseRange::default());
        [TraefikLabels::of(&it.service), of_containers].iter().flat_map(Self::all_in).collect()
    }
}

/// A label that has a name which no earlier label had.
struct NewUse<'a> {
    entry: &'a ProviderEntry,
    node: &'a TraefikNode,
}

/// Reports the new names in the labels of a stack that replace or resemble one that has worked.
///
/// The names are those of entry points, middlewares and certificate resolvers. If the files don't show whether
/// Traefik has `websecur`, the evidence of a typo is that other labels have `websecure`.
pub(crate) fn report(diff: &Diff, stack: &Stack, context: &mut RuleContext) {
    // Start with the names in this stack's labels that Traefik's configuration neither confirms nor rules out.
    let mut new_names = undecided_names(stack);
    if new_names.is_empty() {
        return;
    }

    // Drop the names that have probably worked already: those in the labels before the change, or in other stacks.
    let neighbors = stack.neighborhood();
    let old_labels_by_service = running_labels(diff);
    let mut working_names: BTreeSet<_> =
        old_labels_by_service.values().flatten().flat_map(Name::all_in).collect();
    new_names.retain(|name, _| {
        let is_in_neighbor_stack = || neighbors.services(name.clone()).next().is_some();
        // *Strangers* are the services of stacks that are copies, or aren't known to share the swarm. One with the same
        // key as a service here doesn't count, because it may have copied the typo.
        let is_in_unrelated_service =
            || neighbors.strangers(name).any(|it| stack.service(&it.service.name).is_none());
        !working_names.contains(name) && !is_in_neighbor_stack() && !is_in_unrelated_service()
    });
    if new_names.is_empty() {
        return;
    }

    // The names in other stacks are candidates for what was meant. `MAX_SEARCHED` bounds the number of spellings that
    // are compared.
    let others = neighbors.all();
    working_names.extend(
        others
            .services()
            .take(MAX_SEARCHED)
            .flat_map(|it| Name::all_in(&TraefikLabels::of(&it.service))),
    );

    let unconfirmed = new_names.iter().take(MAX_SEARCHED).filter_map(|(name, uses)| {
        let first_user = Namespace(diff.name).qualify(&uses[0].entry.service);
        let old = old_labels_by_service.get(first_user.as_str());
        fault_if_suspect(name, uses, old.map_or(&[], |it| &it[..]), &working_names, stack)
    });
    report_among(&unconfirmed.collect::<Vec<_>>(), FaultTopic::Unconfirmed, stack, context);
}

/// Returns the names of entry points, middlewares and certificate resolvers that the stack's labels use, but that no
/// Traefik's configuration confirms or rules out. Each comes with the labels that use it.
fn undecided_names(stack: &Stack) -> BTreeMap<Name, Vec<NewUse<'_>>> {
    let table = traefik_routing_table(stack);
    // A view is what one Traefik sees, in the labels of services or in those of containers.
    let views = || table.views.iter().chain(&table.container_views);

    let mut names: BTreeMap<Name, Vec<NewUse>> = BTreeMap::new();
    // Labels that Traefik certainly doesn't read can't break a route.
    for entry in views().flat_map(ProxyView::own_entries).filter(|it| it.selection.may_be_read()) {
        for node in entry.labels.tree.all() {
            for name in Name::used_by(node) {
                names.entry(name).or_default().push(NewUse { entry, node });
            }
        }
    }

    names.retain(|name, _| !views().any(|it| name.is_decided(it, stack)));
    names
}

/// Returns the labels of each running service and those of its containers, by its name in the swarm.
fn running_labels<'a>(diff: &Diff<'a>) -> BTreeMap<&'a str, [TraefikLabels; 2]> {
    let mut all = BTreeMap::new();
    for spec in diff.running.services.values().map(|it| &it.spec) {
        let labels = [&spec.labels, &spec.task_template.container_spec.labels];
        all.insert(spec.name.as_str(), labels.map(TraefikLabels::of_spec));
    }
    all
}

/// Returns the names that the label of a use had in the `old` labels of its service, and no longer has.
fn replaced(NewUse { entry, node }: &NewUse, old: &[TraefikLabels]) -> Vec<Name> {
    let paths = entry.labels.tree.paths();
    let Some((path, _)) = paths.iter().find(|(_, it)| std::ptr::eq(*it, *node)) else {
        return Vec::new();
    };
    let kept = Name::used_by(node);
    let had = old.iter().filter_map(|it| it.tree.get(path)).flat_map(Name::used_by);
    had.filter(|it| !kept.contains(it)).collect()
}

/// Returns a fault if a Traefik name that nothing has used so far looks like a mistake, such as the entry point
/// `websecur` in place of `websecure`.
///
/// `old_labels` has the earlier labels of the first service that uses it, and `working_names` the names that have worked.
fn fault_if_suspect(
    name: &Name,
    uses: &[NewUse],
    old_labels: &[TraefikLabels],
    working_names: &BTreeSet<Name>,
    stack: &Stack,
) -> Option<TraefikFault> {
    let first_use = uses.first()?;
    let text = name.text.as_str();
    let at = &first_use.node.value_at;
    // Skip a label that already has a fault for a wrong reference, unless that one is merely possible.
    let is_reported = faults(stack).iter().any(|fault| {
        fault.at.place.span == at.place.span
            && fault.certainty > FaultCertainty::Possible
            && fault.topic == FaultTopic::Reference
    });
    if is_reported {
        return None;
    }

    // `meant` is the name that was probably intended. If the label has lost names in this change (`replaced`), it is
    // the closest spelling among those, or else among all working names. A name that replaces none is weaker evidence:
    // it must be just one letter away from a working name, and not be one of the `CUSTOMARY` ones that most people
    // choose.
    let replaced = replaced(first_use, old_labels);
    let mut others =
        working_names.iter().filter(|it| it.kind == name.kind).map(|it| it.text.as_str());
    let meant = if replaced.is_empty() {
        others.find(|it| is_misspelling(it, text) && !CUSTOMARY.contains(&text))
    } else {
        closest_spelling(text, replaced.iter().map(|it| it.text.as_str()))
            .or_else(|| closest_spelling(text, others))
    };

    let is_intended = match meant {
        // A change to a customary name, such as `websecure`, is a repair, unless the similar one is customary too.
        Some(meant) => CUSTOMARY.contains(&text) && !CUSTOMARY.contains(&meant),
        // A name that resembles none is deliberate if it is merely added, or if several labels have it, as after a
        // rename. It is suspect if it replaces another name in just one label.
        None => {
            replaced.is_empty()
                || uses.iter().any(|it| it.node.value_at.place.span != at.place.span)
        }
    };
    if is_intended {
        return None;
    }

    Some(unconfirmed_fault(name, first_use, meant))
}

/// Builds the fault for a name that a change introduces, and that we can't confirm from Traefik's configuration, such
/// as the entry point `websecur`.
///
/// It is at the `first` label that uses the name. `meant` is a similar name that has worked, if there is one.
fn unconfirmed_fault(name: &Name, first: &NewUse, meant: Option<&str>) -> TraefikFault {
    let text = name.text.as_str();
    let (noun, effect) = match name.kind {
        Kind::EntryPoint => {
            ("entry point", "If it does not, requests for this router will get 404.")
        }
        Kind::Middleware => (
            "middleware",
            "If it does not, it will disable the router, whose routes will return 404.",
        ),
        Kind::Resolver => (
            "certificate resolver",
            "If it does not, it will serve its self-signed default certificate.",
        ),
    };
    let message = format!(
        "Traefik might not have the {noun} {}, which nothing has used so far",
        backticked(text)
    );
    let fault = TraefikFault::new(
        FaultTopic::Unconfirmed,
        FaultEffect::Other(effect),
        &first.node.value_at,
        message,
    );
    let fault = fault
        .help("check that Traefik has it before you deploy")
        .with_spelling_suggestion(text, meant);
    fault.in_known_part().of(&first.entry.service)
}
