//! Compares the timestamps of services and tasks, which all come from the leader's clock.

use jiff::Timestamp;
use serde_json::Value;

/// Swarm can still write to a service for this many milliseconds after it has created the first tasks.
const SAME_MOMENT: u64 = 1_000;

/// Returns when the last deploy of an item of `GET /services` began.
pub(crate) fn deployed_at(service: &Value) -> Option<&str> {
    // Each deploy resets the status. Swarm's own changes to it also count for `UpdatedAt`.
    service["UpdateStatus"]["StartedAt"].as_str().or(service["UpdatedAt"].as_str())
}

/// Whether a task was created before a deploy.
pub(crate) fn predates(created_at: &str, deployed_at: &str) -> bool {
    between(created_at, deployed_at).is_some_and(|it| it > SAME_MOMENT)
}

/// Returns the milliseconds between two timestamps such as `2026-12-23T20:26:49.789204457Z`.
pub(crate) fn between(from: &str, to: &str) -> Option<u64> {
    unix_millis(to)?.checked_sub(unix_millis(from)?)
}

/// Returns the milliseconds since 1970 of a timestamp in the format of RFC 3339, or `None` for any other text.
pub fn unix_millis(timestamp: &str) -> Option<u64> {
    let millis = timestamp.parse::<Timestamp>().ok()?.as_millisecond();
    // Go writes a time that is not set as `0001-01-01T00:00:00Z`.
    Some(u64::try_from(millis).unwrap_or(0))
}

#[cfg(test)]
mod tests {
    use super::{between, unix_millis};

    #[test]
    fn durations_can_span_midnight() {
        let at = |it: &str| format!("2026-12-{it}Z");
        assert_eq!(between(&at("23T23:59:59.5"), &at("24T00:00:01.75")), Some(2250));
        assert_eq!(between(&at("23T20:00:00"), &at("23T20:01:00")), Some(60_000));
        assert_eq!(between(&at("23T20:00:00"), &at("23T19:00:00")), None);
        assert_eq!(between("", "x"), None);
        assert_eq!(between("2026-12-24T01:30:00+05:30", "2026-12-23T15:00:01-05:00"), Some(1000));
    }

    #[test]
    fn an_unset_time_is_the_earliest() {
        assert_eq!(unix_millis("0001-01-01T00:00:00Z"), Some(0));
        assert_eq!(unix_millis("1970-01-01T00:00:01.789204457Z"), Some(1789));
    }
}
