//! Rule IDs from earlier releases, which are still accepted wherever a rule can be named.

use crate::rules;

/// The IDs of removed rules. Naming one has no effect.
pub const GONE: &[&str] = &[
    "boolean-word-without-quotes",
    "byte-order-mark",
    "failure-action-without-node",
    "host-port-on-internal-network",
    "isolation-not-linux",
    "job-restart-condition",
    "logging-disabled",
    "max-replicas-on-global",
    "network-encrypted-anyway",
    "no-replicas",
    "number-silently-changed",
    "port-in-dynamic-range",
    "restart-delay-zero",
    "rollback-of-rollback",
    "start-period-too-short",
];

/// Returns whether `id` belongs to a rule that was removed without a replacement.
pub fn is_gone(id: &str) -> bool {
    GONE.contains(&id)
}

/// Maps a former rule ID to the current one. Other IDs are returned unchanged.
pub fn current(id: &str) -> &str {
    rules::lookup(id).map_or(id, |it| it.id)
}
