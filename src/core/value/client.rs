//! The Docker client that deploys a stack.
//!
//! Clients before version 28 are modeled as [`Release::V28`], with one difference: they accept repeated keys.
//! Clients since 29.8 are modeled as [`Release::V29`], with one difference: they reject a date without quotes.

use std::fmt;
use std::ops::RangeInclusive;
use std::str::FromStr;

use crate::value::day::Day;
use crate::value::release::{Release, Version};

/// The last major version that accepts repeated keys.
const LAST_WITH_REPEATED_KEYS: u32 = 27;

/// The day on which Docker 28.0 was released.
const FIRST_DAY_OF_28: Day = Day::new(2025, 2, 19);

/// The first version that rejects a date without quotes, and the day on which it was released.
const FIRST_WITHOUT_DATES: Version = Version(29, 8, 0);
const FIRST_DAY_WITHOUT_DATES: Day = Day::new(2026, 9, 3);

/// The major version of a client, and how it is known. The default is the newest one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct DockerClient {
    major: u32,
    accepts_dates: bool,
    pub evidence: ClientEvidence,
}

/// Where the version of a client comes from.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ClientEvidence {
    /// `--docker` or the settings name it.
    Configured,
    /// No newer version existed on the day of the deploy.
    Date,
    /// The managers run it.
    Managers,
    None,
}

impl DockerClient {
    /// The major versions that can be configured.
    pub const VERSIONS: RangeInclusive<u32> = 20..=29;

    /// Returns the client that came with a manager's Engine.
    pub(crate) fn of_manager(version: Version) -> Self {
        Self::of_version(version, ClientEvidence::Managers)
    }

    fn of_version(version: Version, evidence: ClientEvidence) -> Self {
        Self { major: version.0, accepts_dates: version < FIRST_WITHOUT_DATES, evidence }
    }

    /// Returns the client of a deploy on this `day`, if Docker 28 did not exist yet.
    pub fn of_past_deploy(day: Day) -> Option<Self> {
        let client = Self::of_version(Version(LAST_WITH_REPEATED_KEYS, 0, 0), ClientEvidence::Date);
        (day < FIRST_DAY_OF_28).then_some(client)
    }

    /// Returns the closest release that is modeled.
    pub fn release(self) -> Release {
        Release::of_major(self.major)
    }

    /// Whether a mapping can have a key, or the merge key, more than once.
    pub fn accepts_repeated_keys(self) -> bool {
        self.major <= LAST_WITH_REPEATED_KEYS
    }

    /// Whether a value can be a date without quotes, such as `2024-03-01`.
    pub(crate) fn accepts_dates(self) -> bool {
        self.accepts_dates
    }

    /// Returns the client as it was before it began to reject dates.
    #[must_use]
    pub fn accepting_dates(self) -> Self {
        Self { accepts_dates: true, ..self }
    }

    /// Returns the client as it was on the `day` of a past deploy, if there is one.
    #[must_use]
    pub fn on_day(self, day: Option<Day>) -> Self {
        if day.is_some_and(|it| it < FIRST_DAY_WITHOUT_DATES) {
            self.accepting_dates()
        } else {
            self
        }
    }
}

impl Default for DockerClient {
    fn default() -> Self {
        Self::of_version(FIRST_WITHOUT_DATES, ClientEvidence::None)
    }
}

impl From<Release> for DockerClient {
    fn from(release: Release) -> Self {
        let modeled = match release {
            Release::V28 => Version(28, 2, 2),
            Release::V29 => Version(29, 7, 0),
        };
        Self::of_version(modeled, ClientEvidence::Configured)
    }
}

impl fmt::Display for DockerClient {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", self.major)
    }
}

/// The error for a version that is not among [`DockerClient::VERSIONS`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("expected a version from 20 to 29")]
pub struct UnknownClient;

impl FromStr for DockerClient {
    type Err = UnknownClient;

    /// Parses a version such as `26` or `29.7`. A major version alone stands for its last release.
    fn from_str(text: &str) -> Result<Self, UnknownClient> {
        let mut numbers = text.split('.').map(|it| it.parse().ok());
        let major = numbers.next().flatten().filter(|it| Self::VERSIONS.contains(it));
        let major = major.ok_or(UnknownClient)?;
        let minor = numbers.next().flatten().unwrap_or(u32::MAX);
        Ok(Self::of_version(Version(major, minor, 0), ClientEvidence::Configured))
    }
}
