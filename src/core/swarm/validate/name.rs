//! Validates object names.

use crate::stack::Object;
use crate::stack::refused::NameFault;
use crate::swarm::validate::refusal::{Field, Refused, SpecRefusal};

/// Validates the name of a service or network: at most 63 letters, digits, `-` and `_`, starting
/// and ending with a letter or digit.
pub(crate) fn dns(name: &str, of: fn(NameFault) -> Refused) -> Vec<SpecRefusal> {
    let refused = |fault| SpecRefusal::new(Field::of("Name"), of(fault));
    if name.is_empty() {
        return vec![refused(NameFault::Missing)];
    }
    let mut refusals = Vec::new();
    if !fits(name, b"-_") {
        refusals.push(refused(NameFault::Characters));
    }
    if name.len() > 63 {
        refusals.push(refused(NameFault::TooLong));
    }
    refusals
}

/// Validates the name of a secret or config: at most 64 letters, digits, `-`, `_` and `.`, starting
/// and ending with a letter or digit.
pub(crate) fn object(name: &str, object: Object) -> Vec<SpecRefusal> {
    let fault = match name.len() {
        0 => NameFault::Missing,
        _ if !fits(name, b"-_.") => NameFault::Characters,
        65.. => NameFault::TooLong,
        _ => return Vec::new(),
    };
    vec![SpecRefusal::new(Field::of("Name"), Refused::ObjectName(object, fault))]
}

fn fits(name: &str, inside: &[u8]) -> bool {
    let ends = [name.bytes().next(), name.bytes().next_back()];
    ends.iter().flatten().all(u8::is_ascii_alphanumeric)
        && name.bytes().all(|it| it.is_ascii_alphanumeric() || inside.contains(&it))
}
