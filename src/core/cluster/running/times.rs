//! Compares the timestamps of services and tasks, which all come from the leader's clock.

use std::str::FromStr;

use serde_json::Value;

use crate::value::day::Day;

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
    let moment = |it: &str| {
        let (day, time) = it.strip_suffix('Z')?.split_once('T')?;
        let mut parts = time.splitn(3, ':');
        let mut next = || parts.next()?.parse::<f64>().ok();
        let seconds = next()? * 3600.0 + next()? * 60.0 + next()?;
        Some((Day::from_str(day).ok()?, (seconds * 1000.0) as u64))
    };
    let ((first, start), (last, end)) = (moment(from)?, moment(to)?);
    (last.since(first) * 24 * 3600 * 1000 + end).checked_sub(start)
}

#[cfg(test)]
mod tests {
    use super::between;

    #[test]
    fn durations_can_span_midnight() {
        let at = |it: &str| format!("2026-12-{it}Z");
        assert_eq!(between(&at("23T23:59:59.5"), &at("24T00:00:01.75")), Some(2250));
        assert_eq!(between(&at("23T20:00:00"), &at("23T20:01:00")), Some(60_000));
        assert_eq!(between(&at("23T20:00:00"), &at("23T19:00:00")), None);
        assert_eq!(between("", "x"), None);
    }
}
