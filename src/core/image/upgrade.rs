//! The steps by which a program takes its data to another version.

use std::fmt;

use serde::Deserialize;

use crate::image::parse_tag_version;
use crate::image::releases::{ANY_LATER, LastRead, ReleaseRange};

/// The upgrades that a program supports.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub struct Upgrade {
    by: Method,
    /// The series that two numbers name, such as `8.4`, the oldest first. No upgrade can skip one.
    #[serde(default)]
    series: Vec<String>,
    /// From this major version on, each minor version is a series, although an upgrade can skip most of them.
    minors_from: Option<u32>,
    /// Those among them that no upgrade can skip.
    #[serde(default)]
    via: Vec<String>,
    /// The upgrades that skip one of those, and work nevertheless.
    #[serde(default)]
    shortcuts: Vec<[String; 2]>,
    /// The last series of a major version, which a tag such as `8` means, unless another list has it.
    #[serde(default)]
    last: Vec<String>,
    /// The command that converts the data. Until it has run, the previous series still reads them.
    finalized_by: Option<String>,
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
    /// Whether an ignore comment names only its major version.
    is_minor_release: bool,
}

/// A change of the version that the data does not survive.
#[derive(Debug)]
pub struct VersionJump {
    pub from: Series,
    pub to: Series,
    /// The first series that it skips. `None` if only a dump gets the data there.
    pub skipped: Option<Series>,
    /// The command without which a version doesn't convert the data.
    pub finalized_by: Option<String>,
    /// Whether it is a step back that works unless that command has run, or the newer version has created the data.
    pub may_work: bool,
}

impl VersionJump {
    /// Returns the end of a sentence about the skipped version, if deploying it is not enough.
    pub fn then_finalize(&self) -> String {
        self.finalized_by.as_ref().map_or_default(|it| format!(" with `{it}`"))
    }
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
    /// Returns why version `new` of a program does not start with the data of version `old`, or `None` if the versions
    /// show no such failure. Both are the numbers in a tag, such as `[8, 4]`.
    ///
    /// Versions are compared by *series*: the releases that share a data format, such as PostgreSQL 17 or MySQL 8.4.
    pub fn jump(&self, old: &[u32], new: &[u32]) -> Option<VersionJump> {
        let from = self.series_of(old)?;
        // Pulling the tag `8` gets the last series of 8. What already runs under that tag can be any of them, so an
        // upgrade is judged from the latest.
        let to = self.last_of(self.series_of(new)?);
        let latest_old = self.last_of(from);
        let finalized_by = self.finalized_by.clone();
        let jump = VersionJump { from, to, skipped: None, finalized_by, may_work: false };

        if to.precedes(from) {
            // A downgrade. Some programs keep the old format until a command converts the data, as MongoDB does with
            // `setFeatureCompatibilityVersion`. Until then, one step back can work.
            let may_work = self.finalized_by.is_some() && self.first_skipped(to, from).is_none();
            return Some(VersionJump { may_work, ..jump });
        }
        // Each series of a program such as PostgreSQL reads only its own data, so a later series needs a dump.
        if self.by == Method::Dump && latest_old < to {
            return Some(jump);
        }
        // Other upgrades fail only if they skip a required series.
        Some(VersionJump { skipped: Some(self.first_skipped(latest_old, to)?), ..jump })
    }

    /// Returns the first series between two others that an upgrade needs.
    fn first_skipped(&self, from: Series, to: Series) -> Option<Series> {
        if self.shortcuts.iter().any(|ends| self.parsed(ends).eq([from, to])) {
            return None;
        }
        let listed = || self.parsed(&self.series).chain(self.parsed(&self.via));
        let next_major = from.major.saturating_add(1);
        let is_step = self.by == Method::Major
            && next_major < to.major
            && listed().all(|it| it.major != next_major);
        let steps = listed().chain(self.series_of(&[next_major]).filter(|_| is_step));
        steps.filter(|it| from < *it && *it < to).min()
    }

    /// Returns why the image `new` might not start with the data of `old`, although [`Self::jump`] has found no certain
    /// failure. A tag such as `8` or `latest` can mean several releases, and only some of them may fail.
    ///
    /// `last_read` is where our table of programs ends, as of the day of the deploy.
    pub fn possible_jump(
        &self,
        old: ReleaseRange,
        new: ReleaseRange,
        last_read: LastRead,
    ) -> Option<PossibleJump> {
        let [newest_known, ..] = last_read.0;
        let (written, read) = match (shared_numbers(old), shared_numbers(new)) {
            // Neither tag has a version. Assume that both follow the newest release, so the change adds no risk.
            (None, None) => return None,
            (Some(written), None) => {
                let from = self.series_of(&written)?;
                // A new tag such as `latest` can one day be two major versions ahead. Try whether that step works.
                let later = from.major.max(newest_known).saturating_add(2);
                return self.jump(&written, &[later]).map(|_| PossibleJump::LaterReader { from });
            }
            // An old tag without a version counts as the newest known one, so that pinning it to that version passes.
            (written, Some(read)) => (written.unwrap_or_else(|| vec![newest_known]), read),
        };

        // The tag `8` can have written the data of its last series.
        let from = self.last_of(self.series_of(&written)?);
        let to = self.last_of(self.series_of(&read)?);
        if to.precedes(from) || self.jump(&written, &read).is_some() {
            return Some(PossibleJump::OtherWriter { from, to });
        }
        self.unknown_step_back(&written, &read, last_read)
    }

    /// Returns a possible failure for a downgrade from the version `written` to an older minor version `read`, if the
    /// former is newer than `last_read`. Our table ends there, so any later minor version can have a new data format.
    fn unknown_step_back(
        &self,
        written: &[u32],
        read: &[u32],
        last_read: LastRead,
    ) -> Option<PossibleJump> {
        // For a program that upgrades by dumps, take the second number for the patch, as it is since PostgreSQL 10.
        if self.by == Method::Dump {
            return None;
        }

        let major_and_minor = |numbers: &[u32]| Some([*numbers.first()?, *numbers.get(1)?]);
        let (from, to) = (major_and_minor(written)?, major_and_minor(read)?);
        let is_unknown_step_back = to < from && last_read.0[..2] < from[..];
        let [from, to] = [from, to].map(|[major, minor]| Series {
            major,
            minor: Some(minor),
            is_minor_release: false,
        });
        is_unknown_step_back.then_some(PossibleJump::OtherWriter { from, to })
    }

    fn parsed<'a>(&'a self, list: &'a [String]) -> impl Iterator<Item = Series> {
        list.iter().filter_map(|it| self.series_of(&parse_tag_version(it)))
    }

    fn series_of(&self, numbers: &[u32]) -> Option<Series> {
        let major = *numbers.first()?;
        let is_listed = self.series.iter().any(|it| parse_tag_version(it).first() == Some(&major));
        let is_minor_release = self.minors_from.is_some_and(|first| first <= major);
        let minor = if is_listed || is_minor_release { numbers.get(1).copied() } else { None };
        Some(Series { major, minor, is_minor_release })
    }

    /// Completes a series that lacks its second number.
    fn last_of(&self, series: Series) -> Series {
        let known =
            [&self.series, &self.via, &self.last].into_iter().flat_map(|it| self.parsed(it));
        known
            .filter(|it| series.minor.is_none() && it.major == series.major)
            .max()
            .unwrap_or(series)
    }
}

impl Series {
    /// Whether it is certainly older than an `other`. A tag such as `9` means the newest release of that version.
    pub fn precedes(self, other: Self) -> bool {
        self < other && (self.major < other.major || self.minor.is_some())
    }

    /// Returns its name in an ignore comment.
    pub fn key(self) -> String {
        if self.is_minor_release { self.major.to_string() } else { self.to_string() }
    }

    /// Returns the name in an ignore comment of the step from it `to` another series.
    pub fn key_of_step(self, to: Self) -> String {
        if self.major == to.major {
            format!("{self}-to-{to}")
        } else {
            format!("{}-to-{}", self.key(), to.key())
        }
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
