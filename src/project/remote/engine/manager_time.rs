//! The clock of a manager, which stamps its tasks. It can differ from ours.

use std::time::{Instant, SystemTime};

use serde_json::Value;
use swarm_plan_core::cluster::running::unix_millis;

/// One reading of the manager's clock.
#[derive(Clone, Copy, Debug)]
pub(super) struct ManagerTime {
    /// Milliseconds since 1970.
    millis: u64,
    read_at: Instant,
}

impl ManagerTime {
    /// Takes the time out of the response to `GET /info`, so that two snapshots of one state are equal. Without it,
    /// our own clock stands in.
    pub(super) fn take_from(info: &mut Value) -> Self {
        let stated = info.as_object_mut().and_then(|it| it.shift_remove("SystemTime"));
        let stated = stated.as_ref().and_then(Value::as_str).and_then(unix_millis);
        let own = SystemTime::UNIX_EPOCH.elapsed().unwrap_or_default().as_millis() as u64;

        Self { millis: stated.unwrap_or(own), read_at: Instant::now() }
    }

    /// Returns what the clock shows now, in milliseconds since 1970.
    pub(super) fn now(self) -> u64 {
        self.millis.saturating_add(self.read_at.elapsed().as_millis() as u64)
    }
}
