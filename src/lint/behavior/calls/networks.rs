//! The names that the networks of a stack have in the swarm.

use swarm_plan_core::stack::field::FieldValue;
use swarm_plan_core::stack::{Network, Service, Stack};

/// The network of services that have no `networks` key.
pub(crate) const DEFAULT_NETWORK: &str = "default";

/// The name that a network of the stack has in the swarm.
pub(crate) enum SwarmName<'a> {
    /// An external network, or one with `name`.
    Exact(&'a str),
    /// The name of the stack, `_`, and this key.
    Prefixed(&'a str),
    /// The network is not declared, or its name depends on an unset variable.
    Unknown,
}

/// The keys of the networks that a service is on.
pub(crate) fn attached_network_keys(service: &Service) -> Vec<&str> {
    service.network_keys().collect()
}

fn declared<'a>(key: &str, stack: &'a Stack) -> Option<&'a Network> {
    stack.networks.iter().find(|it| it.name.value == key).map(|it| &it.value)
}

/// Returns the name that the network with this `key` gets in the swarm. Docker prefixes the key with the name of the
/// stack, unless the network has a `name` or is `external`.
pub(crate) fn swarm_name<'a>(key: &'a str, stack: &'a Stack) -> SwarmName<'a> {
    let declared = declared(key, stack);
    let external = FieldValue::of(declared.and_then(|it| it.external.as_ref()));
    match FieldValue::of(declared.and_then(|it| it.name.as_ref())) {
        FieldValue::Unknown(_) => SwarmName::Unknown,
        FieldValue::Known(name) => SwarmName::Exact(&name.value),
        FieldValue::Absent if external.is(|it| *it) => SwarmName::Exact(key),
        // `external` comes from an unset variable, or the declaration is missing, which only `default` doesn't need.
        FieldValue::Absent
            if external.is_unknown() || (declared.is_none() && key != DEFAULT_NETWORK) =>
        {
            SwarmName::Unknown
        }
        FieldValue::Absent => SwarmName::Prefixed(key),
    }
}

/// Whether the stack creates the network with `internal: true`.
pub(crate) fn is_internal(key: &str, stack: &Stack) -> bool {
    declared(key, stack).is_some_and(|network| {
        FieldValue::of(&network.internal).is(|internal| *internal)
            && !FieldValue::of(&network.external).may_be(|external| *external)
    })
}

/// Whether `name` is the name of any stack, `_`, and `key`.
pub(crate) fn has_key(name: &str, key: &str) -> bool {
    name.strip_suffix(key).is_some_and(|it| it.len() > 1 && it.ends_with('_'))
}

/// Whether all networks of a service belong to its stack alone.
pub(super) fn is_isolated(service: &Service, stack: &Stack) -> bool {
    attached_network_keys(service).iter().all(|key| {
        let is_attachable = declared(key, stack).is_some_and(|network| {
            FieldValue::of(&network.attachable).may_be(|attachable| *attachable)
        });
        !is_attachable && matches!(swarm_name(key, stack), SwarmName::Prefixed(_))
    })
}
