//! The current date.

use std::env;
use std::time::{Duration, SystemTime};

use swarm_plan_core::value::day::Day;

/// Returns the current date, or that of `SOURCE_DATE_EPOCH` if it is set, so that a run can be
/// reproduced.
pub(crate) fn today() -> Day {
    Day::at(now())
}

/// Like [`today`], as the time since the Unix epoch.
pub(super) fn now() -> Duration {
    let epoch = env::var("SOURCE_DATE_EPOCH").ok().and_then(|it| it.parse().ok());
    let by_clock = || SystemTime::UNIX_EPOCH.elapsed().unwrap_or_default();
    epoch.map_or_else(by_clock, Duration::from_secs)
}
