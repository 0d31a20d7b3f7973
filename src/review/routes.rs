//! Masks the changes to Traefik's routes.

use std::collections::BTreeSet;

use swarm_plan_lint::behavior::traefik::route_change::RouteChange;
use swarm_plan_lint::masking::mask::Mask;

/// Returns the changes with their secrets masked. A mask needs the whole secret, so a rule that has one is shown in
/// place of the address that was cut from it.
pub(super) fn masked(changes: &[RouteChange], mask: &Mask) -> Vec<RouteChange> {
    let names = |all: &BTreeSet<String>| all.iter().map(|it| mask.redact(it)).collect();
    let masked = |change: &RouteChange| {
        let rule = mask.values(&change.route.rule);
        let address = if rule == change.route.rule { mask.redact(&change.address) } else { rule };
        RouteChange {
            address,
            name: mask.redact(&change.name),
            old_services: names(&change.old_services),
            new_services: names(&change.new_services),
            ..change.clone()
        }
    };
    changes.iter().map(masked).collect()
}
