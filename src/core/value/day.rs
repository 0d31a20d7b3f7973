//! Calendar dates such as `2026-11-12`.

use std::fmt;
use std::str::FromStr;
use std::time::Duration;

use serde::Deserialize;

/// A day in UTC.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Deserialize)]
#[serde(try_from = "String")]
#[expect(clippy::struct_field_names, reason = "`day` is the day of the month")]
pub struct Day {
    year: u16,
    month: u8,
    day: u8,
}

impl Day {
    /// Returns a date that is known to be valid.
    pub(crate) const fn new(year: u16, month: u8, day: u8) -> Self {
        Self { year, month, day }
    }

    /// Returns the date at the given time after the Unix epoch.
    pub fn at(since: Duration) -> Self {
        let mut left = since.as_secs() / 86_400;
        let mut year = 1970;
        while left >= days_of(year) {
            left -= days_of(year);
            year += 1;
        }
        let mut month = 1;
        while left >= days_in(year, month) {
            left -= days_in(year, month);
            month += 1;
        }
        Self { year, month, day: left as u8 + 1 }
    }

    /// Returns the number of days since `other`, or 0 if `other` is later.
    pub fn since(self, other: Self) -> u64 {
        self.number().saturating_sub(other.number())
    }

    fn number(self) -> u64 {
        let years: u64 = (1970..self.year).map(days_of).sum();
        let months: u64 = (1..self.month).map(|it| days_in(self.year, it)).sum();
        years + months + u64::from(self.day)
    }
}

fn days_of(year: u16) -> u64 {
    if is_leap(year) { 366 } else { 365 }
}

fn days_in(year: u16, month: u8) -> u64 {
    match month {
        2 if is_leap(year) => 29,
        2 => 28,
        4 | 6 | 9 | 11 => 30,
        _ => 31,
    }
}

fn is_leap(year: u16) -> bool {
    year.is_multiple_of(4) && (!year.is_multiple_of(100) || year.is_multiple_of(400))
}

impl fmt::Display for Day {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:04}-{:02}-{:02}", self.year, self.month, self.day)
    }
}

/// The error for a string that is not a valid date.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("a day is written as 2026-11-12")]
pub struct NoDay;

impl FromStr for Day {
    type Err = NoDay;

    fn from_str(text: &str) -> Result<Self, NoDay> {
        let numbers: Vec<u16> = text.split('-').map_while(|it| it.parse().ok()).collect();
        let &[year, month @ 1..=12, day] = numbers.as_slice() else { return Err(NoDay) };
        let month = month as u8;
        let day = day as u8;
        let found = Self { year, month, day };
        let is_day = (1..=days_in(year, month)).contains(&u64::from(day));
        if is_day && found.to_string() == text { Ok(found) } else { Err(NoDay) }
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
        let day = |text: &str| text.parse::<Day>().expect("the text is a day");
        assert_eq!(day("2026-01-01").since(day("2025-12-30")), 2);
        assert_eq!(day("2025-12-30").since(day("2026-01-01")), 0);
    }
}
