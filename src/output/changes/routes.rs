//! The wording of the changes to Traefik's routes.

use std::collections::BTreeSet;

use crate::models::traefik::route_change::{RouteChange, RouteEvent};
use crate::output::text::few;
use crate::secrecy::mask::Mask;

/// Returns the changes with their secrets masked. A mask needs the whole secret, so a rule that has one is shown in
/// place of the address that was cut from it.
pub(super) fn masked(changes: &[RouteChange], mask: &Mask) -> Vec<RouteChange> {
    let names = |all: &BTreeSet<String>| all.iter().map(|it| mask.text(it)).collect();
    let masked = |it: &RouteChange| {
        let rule = mask.values(&it.route.rule);
        let address = if rule == it.route.rule { mask.text(&it.address) } else { rule };
        RouteChange {
            address,
            old_services: names(&it.old_services),
            new_services: names(&it.new_services),
            ..it.clone()
        }
    };
    changes.iter().map(masked).collect()
}

/// Describes an address that appears or moves, such as `wiki.example.org appears`. A loss is a finding.
pub(super) fn line(it: &RouteChange) -> Option<String> {
    let [old, new] = [&it.old_services, &it.new_services].map(|it| few(&Vec::from_iter(it)));
    match it.change {
        RouteEvent::Moves => Some(format!("{} moves from {old} to {new}", it.address)),
        RouteEvent::Appears if it.cause.as_ref().is_some_and(|it| it.full_name() == new) => {
            Some(format!("{} appears", it.address))
        }
        RouteEvent::Appears => Some(format!("{} appears, and leads to {new}", it.address)),
        _ => None,
    }
}
