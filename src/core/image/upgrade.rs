//! The steps by which a program takes its data to another version.

use std::fmt;

use serde::Deserialize;

use crate::image::parse_tag_version;
use crate::image::releases::{ANY_LATER, LastRead, ReleaseRange};

/// The upgrades that a program supports.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Upgrade {
    by: Method,
    /// The series that two numbers name, such as `8.4`, the oldest first. No upgrade can skip one.
    #[serde(default)]
    series: Vec<String>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "kebab-case")]
enum Method {
    /// Each series reads only its own data.
    Dump,
    /// An upgrade can skip neither a major version nor a listed series.
    Major,
    /// An upgrade can skip anything but a listed series.
    Series,
}

/// The releases that share a format of the data, such as `17` or `8.4`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Series {
    major: u32,
    minor: Option<u32>,
}

/// A change of the version that the data does not survive.
#[derive(Debug)]
pub struct VersionJump {
    pub from: Series,
    pub to: Series,
    /// The first series that it skips. `None` if only a dump gets the data there.
    pub skipped: Option<Series>,
}

/// A change of the tag that the data does not survive with some of the releases that the tags can mean.
#[derive(Debug)]
pub enum PossibleJump {
    /// The new tag has no version, and a later release can be too far ahead.
    LaterReader { from: Series },
    /// The data can be from a series that the new one does not read.
    OtherWriter { from: Series, to: Series },
}

impl Upgrade {
    /// Returns why version `new` certainly does not start with the data of version `old`. Both are the numbers of tags.
    pub fn jump(&self, old: &[u32], new: &[u32]) -> Option<VersionJump> {
        let from = self.series_of(old)?;
        let written = self.series_of(new)?;
        // The tag `8` now means the last series of 8. What runs under that tag can be any of them.
        let to = self.last_of(written);
        let latest_old = self.last_of(from);
        if to < from || (self.by == Method::Dump && latest_old < to) {
            return Some(VersionJump { from, to, skipped: None });
        }

        let next_major = Series { major: from.major.saturating_add(1), minor: None };
        let is_step = self.by == Method::Major && !self.divides(next_major.major);
        let steps = self.listed().chain(is_step.then_some(next_major));
        let skipped = steps.filter(|it| latest_old < *it && *it < to).min()?;
        Some(VersionJump { from, to, skipped: Some(skipped) })
    }

    /// Returns why some release of `new` might not start with the data of `old`. Ask [`Self::jump`] first.
    ///
    /// An old tag without a version counts as `last_read`, so that pinning it to that series passes.
    pub fn possible_jump(
        &self,
        old: ReleaseRange,
        new: ReleaseRange,
        last_read: LastRead,
    ) -> Option<PossibleJump> {
        let [newest_known, ..] = last_read.0;
        let (written, read) = match (shared_numbers(old), shared_numbers(new)) {
            // Both tags move, so the change adds no risk.
            (None, None) => return None,
            (Some(written), None) => {
                let from = self.series_of(&written)?;
                // This is the first version that no program reaches in one step.
                let later = from.major.max(newest_known).saturating_add(2);
                return self.jump(&written, &[later]).map(|_| PossibleJump::LaterReader { from });
            }
            (written, Some(read)) => (written.unwrap_or_else(|| vec![newest_known]), read),
        };

        // The tag `8` can have written the data of its last series.
        let from = self.last_of(self.series_of(&written)?);
        let to = self.last_of(self.series_of(&read)?);
        if to < from || self.jump(&written, &read).is_some() {
            return Some(PossibleJump::OtherWriter { from, to });
        }

        // Beyond the table, any minor version can have a new format. With dumps, the second number is the patch.
        let minor_series = |numbers: &[u32]| Some([*numbers.first()?, *numbers.get(1)?]);
        let (from, to) = (minor_series(&written)?, minor_series(&read)?);
        let is_unknown_step_back =
            self.by != Method::Dump && to < from && last_read.0[..2] < from[..];
        let [from, to] = [from, to].map(|[major, minor]| Series { major, minor: Some(minor) });
        is_unknown_step_back.then_some(PossibleJump::OtherWriter { from, to })
    }

    fn listed(&self) -> impl Iterator<Item = Series> {
        self.series.iter().filter_map(|it| match parse_tag_version(it)[..] {
            [major, minor] => Some(Series { major, minor: Some(minor) }),
            _ => None,
        })
    }

    /// Whether a major version has several series.
    fn divides(&self, major: u32) -> bool {
        self.listed().any(|it| it.major == major)
    }

    fn series_of(&self, numbers: &[u32]) -> Option<Series> {
        let major = *numbers.first()?;
        let minor = if self.divides(major) { numbers.get(1).copied() } else { None };
        Some(Series { major, minor })
    }

    /// Completes a series that lacks its second number.
    fn last_of(&self, series: Series) -> Series {
        let same = self.listed().filter(|it| series.minor.is_none() && it.major == series.major);
        same.max().unwrap_or(series)
    }
}

/// Returns the numbers with which all `releases` start, or `None` if they can have any major version.
fn shared_numbers(releases: ReleaseRange) -> Option<Vec<u32>> {
    let numbers: Vec<_> = releases.newest().into_iter().take_while(|it| *it != ANY_LATER).collect();
    (!numbers.is_empty()).then_some(numbers)
}

impl fmt::Display for Series {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.minor {
            Some(minor) => write!(f, "{}.{minor}", self.major),
            None => write!(f, "{}", self.major),
        }
    }
}
