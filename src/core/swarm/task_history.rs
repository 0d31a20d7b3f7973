//! How many tasks of a slot Swarm remembers, and how often it restarts one.

use crate::swarm::spec::{RestartPolicy, TaskSpec};

/// The number of tasks kept per slot, which is Swarm's default task history limit.
const HISTORY_LIMIT: usize = 5;

/// Returns the `max_attempts` of a policy, or `None` if restarts are unlimited.
pub(crate) fn attempt_limit(policy: &RestartPolicy) -> Option<usize> {
    policy.max_attempts.filter(|it| *it > 0).map(|it| usize::try_from(it).unwrap_or(usize::MAX))
}

/// Returns how many tasks Swarm keeps in each slot of a service. It keeps enough to count the attempts to restart one.
pub(crate) fn history_limit(template: &TaskSpec) -> usize {
    let attempts = template.restart_policy.as_ref().and_then(attempt_limit);
    attempts.map_or(HISTORY_LIMIT, |it| it.saturating_add(1))
}
