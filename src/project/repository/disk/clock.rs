//! The current date.

use std::env;
use std::time::{Duration, SystemTime};

use swarm_plan_core::value::day::Day;

/// Returns the current date, or that of `SOURCE_DATE_EPOCH` if it is set, so that a run can be
/// reproduced.
pub fn today() -> Day {
    Day::at(now())
}

/// Like [`today`], as the time since the Unix epoch.
pub(super) fn now() -> Duration {
    fixed_time().unwrap_or_else(|| SystemTime::UNIX_EPOCH.elapsed().unwrap_or_default())
}

/// Returns the time since the Unix epoch that `SOURCE_DATE_EPOCH` gives, if it is set.
pub fn fixed_time() -> Option<Duration> {
    env::var("SOURCE_DATE_EPOCH").ok()?.parse().ok().map(Duration::from_secs)
}
