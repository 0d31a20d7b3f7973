//! Recognizes valid inventory keys that were written at the wrong level.

use crate::cluster::inventory::keys::{CLUSTER, DEFAULTS, FIREWALL, InventoryKey, NODE, ROOT};
use crate::cluster::inventory::spelling;

/// Returns where an unknown `key` belongs, such as "under a node" for a top-level `firewall`.
/// `known` lists the keys that are valid where it was found.
pub fn proper_location(key: &str, known: &[&str]) -> Option<&'static str> {
    let levels: [(&[InventoryKey], &str); 5] = [
        (&NODE, "under a node"),
        (&ROOT, "at the top level"),
        (&CLUSTER, "under `cluster`"),
        (&DEFAULTS, "under `defaults`"),
        (&FIREWALL, "under a node's `firewall`"),
    ];

    // Elsewhere, a matching name is a coincidence: the `labels` of a service are not node labels.
    let is_current =
        |keys: &[InventoryKey]| keys.iter().map(|it| it.name).eq(known.iter().copied());
    if !levels.iter().any(|(keys, _)| is_current(keys)) {
        return None;
    }

    let has_key = |keys: &[InventoryKey]| keys.iter().any(|it| spelling::is_key(key, it.name));
    levels.into_iter().find(|(keys, _)| has_key(keys)).map(|(_, location)| location)
}
