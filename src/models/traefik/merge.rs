//! Compares the definitions that several services give one name. Traefik has one set of names for the whole swarm.

use std::collections::BTreeMap;

use swarm_plan_core::image::traefik::Type;
use swarm_plan_core::stack::Stack;
use swarm_plan_core::stack::neighbors::is_certain;

use crate::models::calls::config::traefik::tree::{
    Location, Node, boolean, has_unknown_part, nanoseconds,
};
use crate::models::subject::Subject;
use crate::models::traefik::complete::{is_separate_router, service_of};
use crate::models::traefik::fault::{Certainty, Effect, Fault, Topic};
use crate::models::traefik::labels::Section;
use crate::models::traefik::select::Selection;
use crate::models::traefik::values::is_zero;
use crate::models::traefik::view::{Definition, Entry, View};
use crate::models::words::code;

/// The number of other definitions with which one is compared.
const MAX_COMPARED: usize = 16;

impl Entry {
    /// Whether a text of its labels is the same in every deploy.
    pub(super) fn is_fixed(&self, at: &Location, stack: &Stack) -> bool {
        !at.place.is_interpolated() || self.stack.is_none() && is_certain(at.place, stack)
    }
}

fn has_same_value(one: &Node, other: &Node) -> bool {
    let own = one.written();
    let others = other.written();
    match one.key.map(|it| it.kind) {
        _ if one.is_unknown() || other.is_unknown() => true,
        Some(Type::Switch | Type::Section) => true,
        Some(Type::Boolean) => boolean(own) == boolean(others),
        Some(Type::Duration | Type::Integer) => nanoseconds(own) == nanoseconds(others),
        _ => one.items() == other.items(),
    }
}

/// Returns the path of a key in which two definitions differ after decoding.
fn difference(one: Definition, other: Definition) -> Option<String> {
    let is_router = one.object.section == Section::Routers;
    let [own, others] =
        [one.object.node, other.object.node].map(|it| BTreeMap::from_iter(it.paths()));
    let differs = |path: &&String| match (own.get(*path), others.get(*path)) {
        // The servers of both are joined.
        _ if path.starts_with("loadbalancer.server.") || is_router && *path == "service" => false,
        (Some(one), Some(other)) => !has_same_value(one, other),
        (Some(it), None) | (None, Some(it)) => {
            let is_default = it.key.is_some_and(|key| {
                key.has_default || key.kind == Type::Section || key.name != "*" && is_zero(it)
            });
            !is_default && !it.is_unknown() && !has_unknown_part(path)
        }
        (None, None) => false,
    };
    own.keys().chain(others.keys()).find(differs).cloned().or_else(|| {
        let own = service_of(one.object, one.entry.map(|it| &*it.labels))?;
        let others = service_of(other.object, other.entry.map(|it| &*it.labels))?;
        let differs =
            is_router && own != others && !has_unknown_part(own) && !has_unknown_part(others);
        differs.then(|| "service".to_owned())
    })
}

/// Whether two services that share a Traefik service are different programs. Versions of one program have the same
/// routers, or only one of them has any.
fn is_mix(one: &Entry, other: &Entry, name: &str) -> bool {
    let routers = |it: &'_ Entry| {
        it.labels.objects(Section::Routers).map(|it| it.name().to_owned()).collect::<Vec<_>>()
    };
    let own = routers(one);
    let others = routers(other);
    let are_versions =
        own.is_empty() || others.is_empty() || own.iter().any(|it| others.contains(it));
    [one, other].iter().any(|it| it.labels.balancers().any(|it| it.name() == name))
        && (one.stack != other.stack || !are_versions)
}

/// Returns the conflict of a definition with another of its name. With `is_report`, the services of its stack
/// that come after it are left out, because they report it themselves.
pub(super) fn check(own: Definition, view: &View, stack: &Stack, is_report: bool) -> Option<Fault> {
    let entry = own.entry?;
    let object = own.object;
    let counts = |it: &Definition| {
        !it.object.is_open
            && it.entry.is_some_and(|entry| {
                entry.is_active() && entry.is_fixed(&it.object.node.name_at, stack)
            })
    };
    let mut is_later = false;
    let others = view
        .named(object.protocol, object.section, object.name())
        .take(MAX_COMPARED)
        .filter(|it| {
            is_later |= it.id() == own.id();
            let is_left = is_report && is_later && it.entry.is_some_and(|it| it.stack.is_none());
            it.id() != own.id()
                && !is_left
                && counts(it)
                && counts(&own)
                && !has_unknown_part(object.name())
        });
    others.filter_map(|other| conflict(own, entry, other, stack)).min_by_key(|it| !it.is_outage())
}

fn conflict(own: Definition, entry: &Entry, other: Definition, stack: &Stack) -> Option<Fault> {
    let object = own.object;
    let holder = other.entry?;
    let key = difference(own, other);
    let effect = match (&key, object.section) {
        (Some(_), _) => Effect::DisablesRouter,
        (None, Section::Services) if is_mix(entry, holder, object.name()) => {
            Effect::Other("Traefik sends the requests to the tasks of both in turn.")
        }
        (None, _) => return None,
    };
    let noun = object.section.noun();
    let owner = if object.section == Section::Services { "Traefik " } else { "" };
    let what = format!("the {owner}{noun} {}", code(object.name()));
    let message = match (&holder.stack, &key) {
        (Some(name), _) => format!("the stack {} also defines {what}", code(name)),
        (None, Some(_)) => format!(
            "{} and {} define {what} differently",
            code(&holder.service),
            code(&entry.service)
        ),
        (None, None) => {
            format!("{} and {} both define {what}", code(&holder.service), code(&entry.service))
        }
    };
    let reason =
        key.map(|it| format!("; Traefik discards both, because they differ in {}", code(&it)));
    let users = if object.section == Section::Routers {
        ""
    } else {
        ", also where routers in labels or files name it"
    };
    let mut routers = entry.labels.of_protocol(object.protocol, Section::Routers);
    let help = match routers.find(|it| it.node.has("rule")) {
        // Under a new name, this stray label would be a router without a rule.
        Some(meant) if object.section == Section::Routers && !object.node.has("rule") => {
            let name = code(meant.name());
            if is_separate_router(object, meant) {
                format!(
                    "use a different name for each router, and add a `rule`, such as that of {name}"
                )
            } else {
                format!("use the name {name} here also")
            }
        }
        _ => format!("use a different name for each {noun}{users}{}", reason.unwrap_or_default()),
    };
    let fault = Fault::new(Topic::Conflict, effect, object.at(), message).help(help);
    let is_sure =
        [(entry, object.node), (holder, other.object.node)].iter().all(|(entry, node)| {
            entry.is_tied
                && entry.selection == Selection::Read
                && !entry.is_dropped()
                && node
                    .all()
                    .iter()
                    .all(|it| it.is_unknown() || entry.is_fixed(&it.value_at, stack))
        });
    let claim = format!("{noun} {} {}", object.protocol.key(), object.name().to_ascii_lowercase());
    Some(between(fault, claim, other, stack).only_if(!is_sure, Certainty::Likely))
}

/// Adds the other side to a conflict about `claim`.
pub(super) fn between(mut fault: Fault, claim: String, other: Definition, stack: &Stack) -> Fault {
    fault.shared_name = Some(claim.clone());
    match other.entry.and_then(|it| it.stack.as_deref()) {
        Some(name) => {
            fault.subject = Some(Subject::shared(claim, [&*stack.surroundings.stack_name, name]));
        }
        None => {
            fault.related = Some((other.object.at().place.span, "the other definition".to_owned()));
        }
    }
    fault
}
