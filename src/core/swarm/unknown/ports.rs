//! The ports whose published numbers only the deploy knows, such as `${PORT}:80`.
//!
//! The specs omit them, because a stand-in number could conflict by chance. But a variable has one value in a deploy, so
//! two ports with the same text do conflict. In another stack, the same name can have another value.

use std::collections::BTreeMap;

use crate::source::{Named, SourceMapping, Spanned, ValueLocation};
use crate::stack::fact::Other;
use crate::stack::field::FieldValue;
use crate::stack::model::{Port, text};
use crate::stack::refused::Refused;
use crate::stack::{Service, Stack};

/// The number that stands for an unknown one in [`Refused::PortTaken`]. A real port 0 never conflicts.
pub const UNKNOWN_NUMBER: u32 = 0;

/// A port of which only the published number is unknown.
#[derive(Clone, Copy, Debug)]
pub(crate) struct VariablePort<'a> {
    /// The published number as it is written, such as `${PORT}` or `80${INDEX}`.
    pub published: &'a str,
    pub transport: &'static str,
    pub is_ingress: bool,
    place: ValueLocation,
}

impl<'a> VariablePort<'a> {
    /// Returns such ports of a service.
    pub(crate) fn all(service: &Service, stack: &'a Stack) -> Vec<Self> {
        service.ports.iter().filter_map(|it| Self::of(it, stack)).collect()
    }

    /// Returns a port such as `${PORT}:80`, whose published number only the deploy knows, if it can be compared with
    /// other ports by the text of that number.
    fn of(port: &Port, stack: &'a Stack) -> Option<Self> {
        let FieldValue::Unknown(place) = FieldValue::of(&port.published) else { return None };
        let written = stack.unknown_values.text(place)?;
        // The short syntax is `[IP:]PUBLISHED:TARGET`.
        let published = if port.short { written.rsplit(':').nth(1)? } else { written };

        // The same text need not be the same number. `${PORT:-}` may be empty, for which Swarm picks a free port, and a
        // template can give a placeholder another value at each place.
        let mut uses = stack.variables.iter().filter(|it| it.place.span == place.span);
        let may_differ = uses.any(|it| it.has_default) || stack.unknown.is_template;
        // Whether two ports conflict also depends on their protocols and modes.
        let is_rest_known =
            [&port.protocol, &port.mode].iter().all(|it| !FieldValue::of(*it).is_unknown());
        if may_differ || !is_rest_known {
            return None;
        }

        // The variable must be in the published number itself, and not in another part of the string.
        stack.unknown_values.names.occur_in(published).then(|| Self {
            published,
            transport: port.transport(),
            is_ingress: text(port.mode.as_ref()) != "host",
            // A refusal of it holds for any port number but 0, so it must not be blamed on an unset variable.
            place: ValueLocation { written: SourceMapping::Interpolated { unset: false }, ..place },
        })
    }

    fn has_number_of(&self, other: &Self) -> bool {
        (self.published, self.transport) == (other.published, other.transport)
    }

    /// Whether two services cannot publish both. Two ports in host mode do not conflict.
    pub(crate) fn conflicts_with(&self, other: &Self) -> bool {
        self.has_number_of(other) && (self.is_ingress || other.is_ingress)
    }
}

/// A reason for which the manager refuses a [`VariablePort`], whatever its number is.
pub(crate) struct PortRefusal<'a> {
    /// The key of the service.
    pub service: &'a str,
    pub place: ValueLocation,
    pub reason: Refused,
    /// The port that it conflicts with.
    pub other: Option<Other>,
}

/// Returns the manager's refusals of ports that have a variable which only the deploy knows. They hold for any port
/// number but 0, as when two services publish `${PORT}:80`.
///
/// `name_of` gives the name of a service in the swarm.
pub(crate) fn refusals(
    stack: &Stack,
    name_of: impl Fn(&str) -> Option<String>,
) -> Vec<PortRefusal<'_>> {
    if stack.unknown_values.names.is_empty() {
        return Vec::new();
    }

    let mut earlier: BTreeMap<_, Vec<(&Named<Service>, VariablePort)>> = BTreeMap::new();
    let mut found = Vec::new();
    for service in &stack.services {
        for port in VariablePort::all(service, stack) {
            let same = earlier.entry((port.published, port.transport)).or_default();
            if let Some((reason, other)) = refusal(service, &port, same, &name_of) {
                found.push(PortRefusal {
                    service: &service.name.value,
                    place: port.place,
                    reason,
                    other,
                });
            }
            same.push((service, port));
        }
    }
    found.extend(refusals_for_any_target(stack, &name_of));
    found
}

/// A port whose published number, protocol and mode are known. Its target may be unknown.
struct PublishedPort<'a> {
    service: &'a Named<Service>,
    number: &'a Spanned<u32>,
    transport: &'static str,
    is_ingress: bool,
    has_unknown_target: bool,
}

impl<'a> PublishedPort<'a> {
    fn of(service: &'a Named<Service>, port: &'a Port) -> Option<Self> {
        let FieldValue::Known(number) = FieldValue::of(&port.published) else { return None };
        let is_rest_known =
            [&port.protocol, &port.mode].iter().all(|it| !FieldValue::of(*it).is_unknown());
        (is_rest_known && number.value > 0).then(|| Self {
            service,
            number,
            transport: port.transport(),
            is_ingress: text(port.mode.as_ref()) != "host",
            has_unknown_target: FieldValue::of(&port.target).is_unknown(),
        })
    }

    /// Whether it conflicts with the port of another service, and the specs lack one of the two.
    fn has_hidden_conflict_with(&self, other: &Self) -> bool {
        self.service.name.value != other.service.name.value
            && (self.is_ingress || other.is_ingress)
            && (self.has_unknown_target || other.has_unknown_target)
    }
}

/// Returns the manager's refusals that involve a port such as `80:${PORT}`, whose target only the deploy knows. The
/// specs omit such a port, so their validation misses that its published number is taken, for example.
///
/// `name_of` gives the name of a service in the swarm.
fn refusals_for_any_target(
    stack: &Stack,
    name_of: impl Fn(&str) -> Option<String>,
) -> Vec<PortRefusal<'_>> {
    let ports = stack.services.iter().flat_map(|service| {
        service.ports.iter().filter_map(move |it| PublishedPort::of(service, it))
    });

    let mut first_holders: BTreeMap<_, PublishedPort> = BTreeMap::new();
    let mut found = Vec::new();
    for port in ports {
        let service = port.service.name.value.as_str();
        let place = port.number.place;
        let key = (port.number.value, port.transport);
        // Compare this port with the first one that has the same number and protocol. Skip a conflict if both targets
        // are known, because the validation of the specs reports that.
        let holder = first_holders.get(&key).filter(|it| it.has_hidden_conflict_with(&port));

        // With `endpoint_mode: dnsrr`, a service can't publish any port on the routing mesh.
        let has_dnsrr = port.service.endpoint_mode().is(|it| it == "dnsrr");
        if port.has_unknown_target && port.is_ingress && has_dnsrr {
            let reason = Refused::MeshPortWithDnsrr;
            found.push(PortRefusal { service, place, reason, other: None });
        } else if let Some(holder) = holder
            && let Some(by) = name_of(&holder.service.name.value)
        {
            let reason = Refused::PortTaken { port: key.0, by, is_mesh: holder.is_ingress };
            let holder_key = Some(holder.service.name.value.clone());
            let other = Some(Other { span: holder.number.place.span, service: holder_key });
            found.push(PortRefusal { service, place, reason, other });
        }
        first_holders.entry(key).or_insert(port);
    }
    found
}

/// Returns why the manager refuses a `port` such as `${PORT}:80` for any number but 0, and the port that it conflicts
/// with.
///
/// `same` has the stack's earlier ports with the same published text and protocol, in the order of their services.
/// `name_of` gives the name of a service in the swarm.
fn refusal(
    service: &Named<Service>,
    port: &VariablePort,
    same: &[(&Named<Service>, VariablePort)],
    name_of: impl Fn(&str) -> Option<String>,
) -> Option<(Refused, Option<Other>)> {
    // With `endpoint_mode: dnsrr`, a service can't publish any port on the routing mesh.
    if port.is_ingress && service.endpoint_mode().is(|it| it == "dnsrr") {
        return Some((Refused::MeshPortWithDnsrr, None));
    }
    // A service can't publish a port twice. Its own earlier ports are the last ones in the list.
    if let Some((_, own)) = same.last().filter(|(it, _)| it.name.value == service.name.value) {
        return Some((Refused::DuplicatePort, Some(Other { span: own.place.span, service: None })));
    }

    // Two services can share a port only if both publish it in host mode.
    let (holder, held) = same.iter().find(|(_, it)| it.conflicts_with(port))?;
    let by = name_of(&holder.name.value)?;
    let reason = Refused::PortTaken { port: UNKNOWN_NUMBER, by, is_mesh: held.is_ingress };
    Some((reason, Some(Other { span: held.place.span, service: Some(holder.name.value.clone()) })))
}
