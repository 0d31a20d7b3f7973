//! The settings for updates and rollbacks.

use crate::swarm::spec::is_empty;
use crate::value::keyword::UpdateOrder;
use serde::{Deserialize, Serialize};

/// The pace of an update, and what to do when it fails.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default, rename_all = "PascalCase")]
pub struct UpdateConfig {
    /// The number of tasks to update at the same time, or 0 for all.
    pub parallelism: u64,
    #[serde(skip_serializing_if = "is_empty")]
    pub delay: i64,
    /// `pause`, `continue` or `rollback`.
    #[serde(skip_serializing_if = "is_empty")]
    pub failure_action: String,
    #[serde(skip_serializing_if = "is_empty")]
    pub monitor: i64,
    #[serde(with = "ratio")]
    pub max_failure_ratio: f32,
    /// `stop-first` or `start-first`; empty is `stop-first`.
    pub order: String,
}

impl UpdateConfig {
    /// Whether each new task starts before the old one stops.
    pub fn starts_first(&self) -> bool {
        UpdateOrder::parse(&self.order) == Some(UpdateOrder::StartFirst)
    }
}

/// Serializes an `f32` as Go does: with the shortest digits that round-trip, and without a fraction
/// if it is a whole number.
mod ratio {
    use serde::{Deserialize, Deserializer, Serialize, Serializer};

    #[expect(clippy::trivially_copy_pass_by_ref, reason = "serde passes a reference")]
    pub(super) fn serialize<S: Serializer>(ratio: &f32, serializer: S) -> Result<S::Ok, S::Error> {
        let digits = ratio.to_string();
        match digits.parse::<i64>() {
            Ok(whole) => whole.serialize(serializer),
            Err(_) => digits.parse::<f64>().unwrap_or_default().serialize(serializer),
        }
    }

    pub(super) fn deserialize<'de, D: Deserializer<'de>>(from: D) -> Result<f32, D::Error> {
        f64::deserialize(from).map(|it| it as f32)
    }
}
