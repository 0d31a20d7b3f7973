//! The releases that a tag can mean, and where a table about releases ends.
//!
//! The newest release in a table is not the newest one that exists. So each table names the last release that was
//! read for it, and its users ask whether a tag can mean a later one.

use serde::Deserialize;

use crate::image::parse_tag_version;

/// The major, minor and patch number of a release. [`ANY_LATER`] stands for the newest.
pub type ReleaseNumber = [u32; 3];

/// A part of a [`ReleaseNumber`] that is higher than that of any release.
pub const ANY_LATER: u32 = u32::MAX;

/// Completes the numbers of a release with `missing`.
pub(crate) fn release_number(numbers: &[u32], missing: u32) -> ReleaseNumber {
    std::array::from_fn(|at| numbers.get(at).copied().unwrap_or(missing))
}

/// The releases that a tag can mean.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum ReleaseRange {
    /// One release, as for `8.12.2`.
    One(ReleaseNumber),
    /// A series with its later releases, as for `v3.7` or `8`. They share `length` numbers with the `oldest`.
    Series { oldest: ReleaseNumber, length: usize },
    /// The newest release that we know, or any later one, as for `latest`.
    Onward(ReleaseNumber),
    /// Any release, because the tag has no version that we can read.
    #[default]
    Any,
}

impl ReleaseRange {
    /// Returns all releases that start with the `numbers` of a tag. A running service or a digest can have any of them.
    pub fn starting_with(numbers: &[u32]) -> Self {
        let oldest = release_number(numbers, 0);
        match numbers.len() {
            0 => Self::Any,
            length @ (1 | 2) => Self::Series { oldest, length },
            _ => Self::One(oldest),
        }
    }

    /// Leaves out the releases of a series that a pull no longer gets, because the tag has moved on.
    #[must_use]
    pub fn when_pulled(self, table: &[LastRead]) -> Self {
        let Self::Series { oldest, length } = self else { return self };
        let mut read = table.iter().map(|it| it.0);
        let last_read = read.rfind(|it| it[..length] == oldest[..length]);
        Self::Series { oldest: last_read.unwrap_or(self.newest()), length }
    }

    pub fn oldest(self) -> ReleaseNumber {
        match self {
            Self::One(oldest) | Self::Series { oldest, .. } | Self::Onward(oldest) => oldest,
            Self::Any => [0; 3],
        }
    }

    pub fn newest(self) -> ReleaseNumber {
        match self {
            Self::One(release) => release,
            Self::Series { oldest, length } => release_number(&oldest[..length], ANY_LATER),
            Self::Onward(_) | Self::Any => [ANY_LATER; 3],
        }
    }

    /// Returns the major version. For a tag that follows the newest release, it is the newest that we know, since what
    /// that version has removed or changed does not come back.
    pub fn major(self) -> Option<u32> {
        (self != Self::Any).then(|| self.oldest()[0])
    }

    /// Whether all of its releases are at least this one.
    pub fn is_since(self, release: ReleaseNumber) -> bool {
        self.oldest() >= release
    }

    /// Whether all of its releases are older than this one.
    pub fn is_before(self, release: ReleaseNumber) -> bool {
        self.newest() < release
    }

    /// Says how far its releases can go beyond a table. `table` has the last release that was read of each series that
    /// still gets patches, the newest last.
    pub fn coverage(self, table: &[LastRead]) -> TableCoverage {
        let newest = self.newest();
        if table.last().is_none_or(|it| it.0[..2] < newest[..2]) {
            return TableCoverage::LaterSeries;
        }

        let can_be_later = |it: &LastRead| self.oldest()[..2] == it.0[..2] && it.0 < newest;
        if table.iter().any(can_be_later) {
            TableCoverage::LaterPatch
        } else {
            TableCoverage::Complete
        }
    }
}

/// The last release that was read for a table. A table file writes it as text, such as `"8.12.2"`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(from = "String")]
pub struct LastRead(pub ReleaseNumber);

impl From<String> for LastRead {
    fn from(text: String) -> Self {
        Self(release_number(&parse_tag_version(&text), 0))
    }
}

/// How much a table knows about the releases that a tag can mean.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TableCoverage {
    /// It has all of them.
    Complete,
    /// It has their major and minor version, but the tag can mean a later patch.
    LaterPatch,
    /// The tag can mean a later major or minor version.
    LaterSeries,
}

#[cfg(test)]
mod tests {
    use super::TableCoverage::{Complete, LaterPatch, LaterSeries};
    use super::{LastRead, ReleaseRange};
    use crate::image::parse_tag_version;

    const TABLE: [LastRead; 3] = [LastRead([2, 11, 9]), LastRead([3, 7, 5]), LastRead([3, 8, 1])];

    fn pulled(tag: &str) -> ReleaseRange {
        ReleaseRange::starting_with(&parse_tag_version(tag)).when_pulled(&TABLE)
    }

    #[test]
    fn a_table_knows_which_tags_can_go_beyond_it() {
        for (tags, expected) in [
            ("3.8.1 3.7.5 3.7.0 3.6 3.6.99 1", Complete),
            ("3.8 3.8.2 3.7 3.7.6 2.11 2", LaterPatch),
            ("3 3.9 3.9.0 4 latest", LaterSeries),
        ] {
            for tag in tags.split(' ') {
                assert_eq!(pulled(tag).coverage(&TABLE), expected, "{tag}");
            }
        }
    }

    #[test]
    fn a_pull_gets_no_release_that_the_tag_has_left() {
        assert!(pulled("3").is_since([3, 8, 1]) && pulled("3.6").is_since([3, 6, 40]));
        assert!(!ReleaseRange::starting_with(&[3]).is_since([3, 0, 1]));
        assert!(pulled("3.7").is_before([3, 8, 0]) && !pulled("3").is_before([3, 99, 0]));
    }
}
