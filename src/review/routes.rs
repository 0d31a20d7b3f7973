//! Masks the changes to Traefik's routes.

use std::collections::BTreeSet;

use swarm_plan_lint::behavior::traefik::route_change::RouteChange;
use swarm_plan_lint::masking::mask::Mask;

/// Returns copies of the changes to Traefik's routes, with the secrets in their addresses and names masked. The `route`
/// of each stays as it is.
pub(super) fn masked(changes: &[RouteChange], mask: &Mask) -> Vec<RouteChange> {
    let names = |all: &BTreeSet<String>| all.iter().map(|it| mask.redact(it)).collect();
    let masked = |change: &RouteChange| {
        // The address is cut from a rule such as ``Host(`a`) && Path(`/b`)``, and can have just a part of a secret,
        // which the mask would miss. So if the rule has a secret, show the masked rule in place of the address.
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
