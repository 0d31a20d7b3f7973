//! The wording of the changes to Traefik's routes.

use std::collections::BTreeSet;

use crate::masking::mask::Mask;
use crate::models::traefik::route_change::{RouteChange, RouteEvent};
use crate::output::text::few;

/// Returns the changes with their secrets masked. A mask needs the whole secret, so a rule that has one is shown in
/// place of the address that was cut from it.
pub(super) fn masked(changes: &[RouteChange], mask: &Mask) -> Vec<RouteChange> {
    let names = |all: &BTreeSet<String>| all.iter().map(|it| mask.text(it)).collect();
    let masked = |change: &RouteChange| {
        let rule = mask.values(&change.route.rule);
        let address = if rule == change.route.rule { mask.text(&change.address) } else { rule };
        RouteChange {
            address,
            name: mask.text(&change.name),
            old_services: names(&change.old_services),
            new_services: names(&change.new_services),
            ..change.clone()
        }
    };
    changes.iter().map(masked).collect()
}

/// Describes a route that is added, moved or removed, such as `added: wiki.example.org`.
pub(super) fn line(route: &RouteChange) -> Option<String> {
    let [old, new] = [&route.old_services, &route.new_services].map(|it| few(&Vec::from_iter(it)));
    match route.change {
        RouteEvent::Moves => Some(format!("{} will move from {old} to {new}", route.address)),
        RouteEvent::Appears if route.cause.as_ref().is_some_and(|it| it.full_name() == new) => {
            Some(format!("added: {}", route.address))
        }
        RouteEvent::Appears => Some(format!("added: {}, served by {new}", route.address)),
        RouteEvent::Goes => Some(format!("removed: {}", route.name)),
        _ => None,
    }
}
