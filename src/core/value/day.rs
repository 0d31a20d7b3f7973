//! Calendar dates such as `2026-11-12`.

use std::fmt;
use std::str::FromStr;
use std::time::Duration;

use jiff::Timestamp;
use jiff::civil::{Date, date};
use jiff::tz::Offset;
use serde::Deserialize;

/// A day in UTC.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Deserialize)]
#[serde(try_from = "String")]
pub struct Day(Date);

impl Day {
    /// Returns a date that is known to be valid.
    pub(crate) const fn new(year: i16, month: i8, day: i8) -> Self {
        Self(date(year, month, day))
    }

    /// Returns the date at the given time after the Unix epoch, at the latest in the year 9999.
    pub fn at(since: Duration) -> Self {
        let time = Timestamp::UNIX_EPOCH.checked_add(since).unwrap_or(Timestamp::MAX);
        Self(Offset::UTC.to_datetime(time).date())
    }
}

impl fmt::Display for Day {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", self.0)
    }
}

/// The error for a string that is not a valid date.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("a day is written as 2026-11-12")]
pub struct NoDay;

impl FromStr for Day {
    type Err = NoDay;

    fn from_str(text: &str) -> Result<Self, NoDay> {
        // `Date` also reads other forms, such as `20261112` and `2026-11-12T08:00`.
        text.parse().ok().map(Self).filter(|day| day.to_string() == text).ok_or(NoDay)
    }
}

impl TryFrom<String> for Day {
    type Error = NoDay;

    fn try_from(text: String) -> Result<Self, NoDay> {
        text.parse()
    }
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::Day;

    #[test]
    fn days_follow_the_calendar() {
        let seconds =
            [(0, "1970-01-01"), (951_782_400, "2000-02-29"), (1_798_761_599, "2026-12-31")];
        for (seconds, text) in seconds {
            let day = Day::at(Duration::from_secs(seconds));
            assert_eq!(day.to_string(), text);
            assert_eq!(text.parse(), Ok(day));
        }
        for text in ["", "2026-2-01", "2026-02-29", "2026-13-01", "2026-01-01-01", "x"] {
            assert!(text.parse::<Day>().is_err(), "{text}");
        }
        assert!("20260101".parse::<Day>().is_err() && "2026-01-01T08:00".parse::<Day>().is_err());
        assert!(Day::at(Duration::MAX).to_string().starts_with("9999-"));
    }
}
