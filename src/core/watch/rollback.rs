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
    /// Reads an item of `GET /services`. A rollback follows the settings of the spec to which it returns.
    pub(super) fn read(service: &Value) -> Self {
        let spec = &service["Spec"];
        let previous = &service["PreviousSpec"];
        let config = &previous["RollbackConfig"];
        if previous.is_null()
            || spec["UpdateConfig"]["Order"] != UpdateOrder::StartFirst.as_str()
            || config["Order"] == UpdateOrder::StartFirst.as_str()
            || spec["TaskTemplate"] == previous["TaskTemplate"]
        {
            return Self::default();
        }

        let at_once = config["Parallelism"].as_u64().unwrap_or(1);
        let replicas = spec["Mode"]["Replicated"]["Replicas"].as_u64();
        Self {
            changes_order: true,
            stops_all_tasks: at_once == 0 || replicas.is_none_or(|it| it <= at_once),
        }
    }
}
