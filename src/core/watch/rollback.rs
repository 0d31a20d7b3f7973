//! Compares the rollback of a service with its updates.

use serde_json::Value;

use crate::value::keyword::UpdateOrder;

/// What `docker service rollback` would do to a service.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct RollbackEffect {
    /// Whether it stops tasks before it replaces them, although updates are `start-first`.
    pub changes_order: bool,
    /// Whether it replaces all tasks at the same time.
    pub stops_all_tasks: bool,
}

impl RollbackEffect {
    /// Finds out from an item of `GET /services` whether a rollback would stop tasks before replacing them, although
    /// the service is updated with `order: start-first`, and if so, whether all at once. Otherwise returns the default.
    pub(super) fn read(service: &Value) -> Self {
        let spec = &service["Spec"];
        let previous = &service["PreviousSpec"];
        // A rollback follows the settings of the spec to which it returns.
        let config = &previous["RollbackConfig"];
        let update_starts_first = spec["UpdateConfig"]["Order"] == UpdateOrder::StartFirst.as_str();
        let rollback_starts_first = config["Order"] == UpdateOrder::StartFirst.as_str();
        if !update_starts_first || rollback_starts_first {
            return Self::default();
        }
        // Without a previous spec, there is no rollback. With the same task template, assume that no task is replaced.
        if previous.is_null() || spec["TaskTemplate"] == previous["TaskTemplate"] {
            return Self::default();
        }

        let at_once = config["Parallelism"].as_u64().unwrap_or(1);
        let replicas = spec["Mode"]["Replicated"]["Replicas"].as_u64();
        Self {
            changes_order: true,
            // A parallelism of 0 means all at once. Without a number of replicas, as for a global service, assume the
            // worst.
            stops_all_tasks: at_once == 0 || replicas.is_none_or(|it| it <= at_once),
        }
    }
}
