//! The Docker client that deploys a stack.
//!
//! Clients before version 28 are modeled as [`Release::V28`], with one difference: they accept repeated keys.

use std::fmt;
use std::ops::RangeInclusive;
use std::str::FromStr;

use crate::value::day::Day;
use crate::value::release::{Release, Version};

/// The last major version that accepts repeated keys.
const LAST_WITH_REPEATED_KEYS: u32 = 27;

/// The day on which Docker 28.0 was released.
const FIRST_DAY_OF_28: Day = Day::new(2025, 2, 19);

/// The major version of a client, and how it is known. The default is the newest one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct DockerClient {
    major: u32,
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
    pub(crate) fn of_manager(Version(major, ..): Version) -> Self {
        Self { major, evidence: ClientEvidence::Managers }
    }

    /// Returns the client of a deploy on this `day`, if Docker 28 did not exist yet.
    pub fn of_past_deploy(day: Day) -> Option<Self> {
        let client = Self { major: LAST_WITH_REPEATED_KEYS, evidence: ClientEvidence::Date };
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
}

impl Default for DockerClient {
    fn default() -> Self {
        Self { evidence: ClientEvidence::None, ..Release::default().into() }
    }
}

impl From<Release> for DockerClient {
    fn from(release: Release) -> Self {
        let major = match release {
            Release::V28 => 28,
            Release::V29 => 29,
        };
        Self { major, evidence: ClientEvidence::Configured }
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

    /// Parses a version such as `26` or `20.10`, and ignores everything after the first dot.
    fn from_str(text: &str) -> Result<Self, UnknownClient> {
        match text.split('.').next().unwrap_or_default().parse() {
            Ok(major) if Self::VERSIONS.contains(&major) => {
                Ok(Self { major, evidence: ClientEvidence::Configured })
            }
            _ => Err(UnknownClient),
        }
    }
}
