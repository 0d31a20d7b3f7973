//! The steps by which a program takes its data to another version.

use std::fmt;

use serde::Deserialize;

use crate::image::parse_tag_version;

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

impl fmt::Display for Series {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.minor {
            Some(minor) => write!(f, "{}.{minor}", self.major),
            None => write!(f, "{}", self.major),
        }
    }
}
