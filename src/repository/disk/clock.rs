//! The current date.

use std::env;
use std::time::{Duration, SystemTime};

use swarm_plan_core::value::day::Day;

/// Returns the current date, or that of `SOURCE_DATE_EPOCH` if it is set, so that a run can be
/// reproduced.
pub fn today() -> Day {
    let epoch = env::var("SOURCE_DATE_EPOCH").ok().and_then(|it| it.parse().ok());
    let now = || SystemTime::UNIX_EPOCH.elapsed().unwrap_or_default();
    Day::at(epoch.map_or_else(now, Duration::from_secs))
}
