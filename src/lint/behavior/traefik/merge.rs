//! Compares the definitions that several services give one name. Traefik has one set of names for the whole swarm.

use std::cell::LazyCell;
use std::collections::BTreeMap;

use swarm_plan_core::image::traefik::TraefikKeyType;
use swarm_plan_core::stack::Stack;
use swarm_plan_core::stack::neighbors::is_certain;

use crate::behavior::calls::config::traefik::tree::{
    TraefikLocation, TraefikNode, boolean, has_unknown_part, nanoseconds,
};
use crate::behavior::message_format::backticked;
use crate::behavior::subject::FindingSubject;
use crate::behavior::traefik::fault::{FaultCertainty, FaultEffect, FaultTopic, TraefikFault};
use crate::behavior::traefik::implicit_defaults::{is_separate_router, service_of};
use crate::behavior::traefik::labels::{TraefikObject, TraefikSection};
use crate::behavior::traefik::select::ProviderSelection;
use crate::behavior::traefik::values::is_zero;
use crate::behavior::traefik::view::{ProviderEntry, ProxyView, TraefikDefinition};

/// The number of other definitions with which one is compared.
const MAX_COMPARED: usize = 16;

impl ProviderEntry {
    /// Whether a text of its labels is the same in every deploy.
    pub(super) fn is_fixed(&self, at: &TraefikLocation, stack: &Stack) -> bool {
        !at.place.is_interpolated() || (self.stack.is_none() && is_certain(at.place, stack))
    }

    /// Whether the proxy certainly gets a definition of its labels, with the values that we see.
    fn certainly_defines(&self, node: &TraefikNode, stack: &Stack) -> bool {
        self.is_certainly_in_swarm
            && self.selection == ProviderSelection::Read
            && !self.is_dropped()
            && node.all().iter().all(|it| it.is_unknown() || self.is_fixed(&it.value_at, stack))
    }
}

fn has_same_value(one: &TraefikNode, other: &TraefikNode) -> bool {
    let own = one.written();
    let others = other.written();
    match one.key.map(|it| it.kind) {
        _ if one.is_unknown() || other.is_unknown() => true,
        Some(TraefikKeyType::Switch | TraefikKeyType::Section) => true,
        Some(TraefikKeyType::Boolean) => boolean(own) == boolean(others),
        Some(TraefikKeyType::Duration | TraefikKeyType::Integer) => {
            nanoseconds(own) == nanoseconds(others)
        }
        _ => one.items() == other.items(),
    }
}

/// Compares two definitions of the same router, middleware or Traefik service, and returns the path of a key in which
/// they certainly differ, such as `rule`. Traefik discards both if there is one.
fn difference(one: TraefikDefinition, other: TraefikDefinition) -> Option<String> {
    let is_router = one.object.section == TraefikSection::Routers;
    let [own, others] =
        [one.object.node, other.object.node].map(|it| BTreeMap::from_iter(it.paths()));
    let differs = |path: &&String| match (own.get(*path), others.get(*path)) {
        // Traefik joins the servers of both. The service of a router is compared below.
        _ if path.starts_with("loadbalancer.server.") || (is_router && *path == "service") => false,
        (Some(one), Some(other)) => !has_same_value(one, other),
        // A key on one side only is no difference if it may have its default, or if a variable hides its value or its
        // name.
        (Some(only), None) | (None, Some(only)) => {
            !may_be_default(only) && !only.is_unknown() && !has_unknown_part(path)
        }
        (None, None) => false,
    };
    if let Some(path) = own.keys().chain(others.keys()).find(differs) {
        return Some(path.clone());
    }

    // A router that names no service gets the only one that its labels define.
    let own = service_of(one.object, one.entry.map(|it| &*it.labels))?;
    let others = service_of(other.object, other.entry.map(|it| &*it.labels))?;
    let differs = is_router && own != others && !has_unknown_part(own) && !has_unknown_part(others);
    differs.then(|| "service".to_owned())
}

/// Whether leaving a key out may give it the same value.
fn may_be_default(node: &TraefikNode) -> bool {
    node.key.is_some_and(|key| {
        key.has_default || key.kind == TraefikKeyType::Section || (key.name != "*" && is_zero(node))
    })
}

/// Whether two Swarm services that both define the Traefik service `name` seem to run different programs, so that
/// balancing requests between them is a mistake.
///
/// Two versions of one program, such as `web-blue` and `web-green`, can share it on purpose.
fn are_different_programs(one: &ProviderEntry, other: &ProviderEntry, name: &str) -> bool {
    let routers = |entry: &'_ ProviderEntry| {
        entry
            .labels
            .objects(TraefikSection::Routers)
            .map(|router| router.name().to_owned())
            .collect::<Vec<_>>()
    };
    let own = routers(one);
    let others = routers(other);
    // Assume that versions are in the same stack, and share a router unless one of them has none.
    let shares_routers =
        own.is_empty() || others.is_empty() || own.iter().any(|it| others.contains(it));
    let are_versions = one.stack == other.stack && shares_routers;
    // Ignore a Traefik service that doesn't lead to the tasks, such as one that exists only because a port is required.
    let leads_to_tasks = [one, other]
        .iter()
        .any(|entry| entry.labels.balancers().any(|balancer| balancer.name() == name));
    leads_to_tasks && !are_versions
}

/// Returns the conflict of the router, middleware or service `own` with another definition of the same name.
///
/// Names are shared by the whole swarm. If two services both define the router `web`, with different rules, Traefik
/// drops it. Such a certain loss, an *outage*, is returned in preference to a milder conflict.
///
/// With `is_report`, later definitions in the same stack are skipped, so that a pair is reported only once. Without it,
/// both sides get the fault, which the routing table needs to disable both.
pub(super) fn check(
    own: TraefikDefinition,
    view: &ProxyView,
    stack: &Stack,
    is_report: bool,
) -> Option<TraefikFault> {
    // Only labels are compared. A definition from a file has no entry.
    let entry = own.entry?;
    let object = own.object;
    // A conflict can't be shown if a definition may have keys that we don't see (`is_open`), or if a variable can
    // change its name (`is_fixed`). Its service must also be active, which one without tasks or with
    // `traefik.enable=false` is not.
    let can_conflict = |TraefikDefinition { object, entry }: TraefikDefinition| {
        !object.is_open
            && entry.is_some_and(|it| it.is_active() && it.is_fixed(&object.node.name_at, stack))
    };
    if has_unknown_part(object.name()) || !can_conflict(own) {
        return None;
    }

    let mut is_after_own = false;
    let mut mild_conflict = None;
    let is_own_certain = LazyCell::new(|| entry.certainly_defines(object.node, stack));
    for other in view.named(object.protocol, object.section, object.name()).take(MAX_COMPARED) {
        if other.id() == own.id() {
            is_after_own = true;
            continue;
        }

        // The entries of the checked stack have no `stack`. A later definition there reports this pair when its own
        // turn comes.
        let is_in_own_stack = other.entry.is_some_and(|it| it.stack.is_none());
        let reports_itself = is_report && is_after_own && is_in_own_stack;
        if reports_itself || !can_conflict(other) {
            continue;
        }

        // The first conflict is the result, unless a later one is an outage. So once there is one, only build a fault
        // that can be an outage.
        let is_outage = || {
            *is_own_certain
                && other.entry.is_some_and(|it| it.certainly_defines(other.object.node, stack))
                && difference(own, other).is_some()
        };
        if mild_conflict.is_none() || is_outage() {
            match conflict(own, entry, other, stack) {
                Some(fault) if fault.is_outage() => return Some(fault),
                fault => mild_conflict = mild_conflict.or(fault),
            }
        }
    }
    mild_conflict
}

/// Returns the fault of two definitions with the same name, or `None` if they work together. `entry` is the Swarm
/// service whose labels have `own`.
///
/// If they differ in a key, Traefik discards both. Equal definitions of a Traefik service are merged, which is a
/// mistake only if the two Swarm services run different applications (`are_different_programs`).
fn conflict(
    own: TraefikDefinition,
    entry: &ProviderEntry,
    other: TraefikDefinition,
    stack: &Stack,
) -> Option<TraefikFault> {
    let object = own.object;
    let other_entry = other.entry?;
    let differing_key = difference(own, other);
    let effect = match (&differing_key, object.section) {
        (Some(_), _) => FaultEffect::DisablesRouter,
        // Traefik merges equal definitions of a service into one load balancer.
        (None, TraefikSection::Services)
            if are_different_programs(entry, other_entry, object.name()) =>
        {
            FaultEffect::Other("Traefik sends the requests to the tasks of both in turn.")
        }
        (None, _) => return None,
    };

    let message = conflict_message(object, entry, other_entry, differing_key.is_some());
    let help = conflict_help(object, entry, differing_key.as_deref());
    let fault = TraefikFault::new(FaultTopic::Conflict, effect, object.at(), message).help(help);

    let is_sure = entry.certainly_defines(object.node, stack)
        && other_entry.certainly_defines(other.object.node, stack);
    let noun = object.section.noun();
    // The claim identifies the conflict. It names neither side, so the findings of both stacks can be combined.
    let claim = format!("{noun} {} {}", object.protocol.key(), object.name().to_ascii_lowercase());
    Some(between(fault, claim, other, stack).only_if(!is_sure, FaultCertainty::Likely))
}

/// Returns the message for a router, middleware or Traefik service (`object`) that two Swarm services define, `entry`
/// and `holder`. `is_different` says whether their definitions differ.
fn conflict_message(
    object: TraefikObject,
    entry: &ProviderEntry,
    holder: &ProviderEntry,
    is_different: bool,
) -> String {
    // A plain "service" would be taken for a Swarm service.
    let owner = if object.section == TraefikSection::Services { "Traefik " } else { "" };
    let what = format!("the {owner}{} {}", object.section.noun(), backticked(object.name()));
    let both = format!("{} and {}", backticked(&holder.service), backticked(&entry.service));

    // `stack` is `None` for a service of the checked stack.
    match &holder.stack {
        Some(name) => format!("the stack {} also defines {what}", backticked(name)),
        None if is_different => format!("{both} define {what} differently"),
        None => format!("{both} both define {what}"),
    }
}

/// Returns the help for a router, middleware or Traefik service (`object`) whose name another service defines too.
/// `entry` has its labels, and `key` is one in which the two definitions differ.
fn conflict_help(object: TraefikObject, entry: &ProviderEntry, key: Option<&str>) -> String {
    let is_router = object.section == TraefikSection::Routers;
    let mut routers = entry.labels.of_protocol(object.protocol, TraefikSection::Routers);

    // Renaming alone would leave a router without a rule. If the service has another router with one, the labels are
    // probably left over from a copy and belong to that router, unless they set up a separate one.
    if is_router
        && !object.node.has("rule")
        && let Some(meant) = routers.find(|it| it.node.has("rule"))
    {
        let name = backticked(meant.name());
        return if is_separate_router(object, meant) {
            format!(
                "use a different name for each router, and add a `rule`, such as that of {name}"
            )
        } else {
            format!("use the name {name} here also")
        };
    }

    let noun = object.section.noun();
    let users = if is_router { "" } else { ", also where routers in labels or files name it" };
    let reason =
        key.map(|it| format!("; Traefik discards both, because they differ in {}", backticked(it)));
    format!("use a different name for each {noun}{users}{}", reason.unwrap_or_default())
}

/// Makes the `fault` of a conflict refer to the `other` definition.
///
/// `claim` names what both sides want, such as `router http web`. If the other side is in another stack, the claim lets
/// the findings of both stacks be combined. Otherwise, the finding points at the other definition.
pub(super) fn between(
    mut fault: TraefikFault,
    claim: String,
    other: TraefikDefinition,
    stack: &Stack,
) -> TraefikFault {
    fault.shared_name = Some(claim.clone());
    match other.entry.and_then(|it| it.stack.as_deref()) {
        Some(name) => {
            fault.subject = Some(FindingSubject::shared(claim, [&*stack.context.stack_name, name]));
        }
        None => {
            fault.related = Some((other.object.at().place.span, "the other definition".to_owned()));
        }
    }
    fault
}
