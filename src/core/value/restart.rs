//! The short `restart` policies, which apply if `deploy.restart_policy` is absent.

use crate::value::ValueParseError;
use crate::value::number::read_integer;
use crate::value::release::Release;

/// The meaning of a short restart policy in a swarm.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Policy {
    /// `no` or an empty string. Swarm then uses its default, which is to always restart.
    Unsaid,
    /// `always` and `unless-stopped`. Client 28 drops a count after them.
    Any { max_attempts: Option<u64> },
    /// `on-failure`. Client 28 always sends a count: 0 (unlimited) if none is given, and a huge
    /// number for a negative one. Client 29 omits a count of 0.
    OnFailure { max_attempts: Option<u64> },
}

/// The reason why a restart policy is invalid.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum Reason {
    #[error("invalid restart policy format: no policy provided before colon")]
    NoPolicy,
    #[error("invalid restart policy format: maximum retry count must be an integer")]
    Count,
    /// Only client 29 rejects this.
    #[error("invalid restart policy: maximum retry count cannot be negative")]
    NegativeCount,
    #[error("{}", unknown(text, *release))]
    Unknown { text: String, release: Release },
}

fn unknown(text: &str, release: Release) -> String {
    match release {
        Release::V28 => format!("unknown restart policy: {text}"),
        Release::V29 => format!(
            "invalid restart policy: unknown policy '{}' (must be one of 'no', 'always', \
             'on-failure', or 'unless-stopped')",
            text.split(':').next().unwrap_or_default()
        ),
    }
}

/// Parses a service's `restart`, such as `on-failure:3`, into the policy that the client `release` sends.
/// Docker prefixes the error with `service NAME: `.
pub fn read_as(text: &str, release: Release) -> Result<Policy, ValueParseError<Reason>> {
    if text.starts_with(':') {
        return Err(ValueParseError::new(Reason::NoPolicy, 0..1));
    }

    let (name, count) = text.split_once(':').unwrap_or((text, ""));
    let bad_count = |reason| ValueParseError::new(reason, text.len() - count.len()..text.len());
    let count = match count {
        "" => 0,
        _ => read_integer(count).map_err(|_| bad_count(Reason::Count))?,
    };

    // Docker 28 uses the count only for `on-failure`, and lets a negative one wrap around. Docker 29 uses it
    // for both conditions, omits 0 and refuses a negative one.
    let (attempts_for_any, attempts_on_failure) = match (release, count) {
        (Release::V28, _) => (None, Some(count as u64)),
        (Release::V29, ..0) => return Err(bad_count(Reason::NegativeCount)),
        (Release::V29, 0) => (None, None),
        (Release::V29, 1..) => (Some(count as u64), Some(count as u64)),
    };

    match name {
        // The client sends no policy for these, so even `no` gets Swarm's default, which is to restart.
        "" | "no" => Ok(Policy::Unsaid),
        "always" | "unless-stopped" => Ok(Policy::Any { max_attempts: attempts_for_any }),
        "on-failure" => Ok(Policy::OnFailure { max_attempts: attempts_on_failure }),
        _ => Err(ValueParseError::new(
            Reason::Unknown { text: text.to_owned(), release },
            0..name.len(),
        )),
    }
}

#[cfg(test)]
mod tests {
    use super::{Policy, Reason, read_as};
    use crate::value::release::Release;

    #[test]
    fn policies_become_conditions() {
        for (text, restart) in [
            ("", Policy::Unsaid),
            ("no", Policy::Unsaid),
            ("no:3", Policy::Unsaid),
            ("always", Policy::Any { max_attempts: None }),
            ("always:3", Policy::Any { max_attempts: None }),
            ("unless-stopped", Policy::Any { max_attempts: None }),
            ("on-failure", Policy::OnFailure { max_attempts: Some(0) }),
            ("on-failure:", Policy::OnFailure { max_attempts: Some(0) }),
            ("on-failure:3", Policy::OnFailure { max_attempts: Some(3) }),
            ("on-failure:-1", Policy::OnFailure { max_attempts: Some(u64::MAX) }),
        ] {
            assert_eq!(read_as(text, Release::V28), Ok(restart), "{text}");
        }
    }

    #[test]
    fn client_29_sends_the_counts_that_are_written() {
        for (text, restart) in [
            ("always:3", Policy::Any { max_attempts: Some(3) }),
            ("unless-stopped", Policy::Any { max_attempts: None }),
            ("on-failure", Policy::OnFailure { max_attempts: None }),
            ("on-failure:0", Policy::OnFailure { max_attempts: None }),
            ("on-failure:3", Policy::OnFailure { max_attempts: Some(3) }),
        ] {
            assert_eq!(read_as(text, Release::V29), Ok(restart), "{text}");
        }
        let negative = read_as("on-failure:-1", Release::V29).map_err(|it| it.reason);
        assert_eq!(negative, Err(Reason::NegativeCount));
    }

    #[test]
    fn errors_match_docker() {
        let count = "invalid restart policy format: maximum retry count must be an integer";
        for (text, message, range) in [
            (":3", "invalid restart policy format: no policy provided before colon", 0..1),
            ("on-failure:x", count, 11..12),
            ("on-failure:3:4", count, 11..14),
            ("on-failure: 3", count, 11..13),
            ("on-failure:99999999999999999999", count, 11..31),
            ("no:x", count, 3..4),
            ("bogus:3", "unknown restart policy: bogus:3", 0..5),
            ("Always", "unknown restart policy: Always", 0..6),
        ] {
            let error = read_as(text, Release::V28).expect_err(text);
            assert_eq!((error.to_string().as_str(), error.range), (message, range));
        }
    }
}
