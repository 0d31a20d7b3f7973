//! The releases of Traefik that the tag of an image can mean.

use swarm_plan_core::image;
use swarm_plan_core::image::traefik::{CHECKED, TraefikKey, TraefikRelease, release};
use swarm_plan_core::value::day::Day;

const LAST: u32 = u32::MAX;

/// The newest release whose keys are known.
const NEWEST: TraefikRelease = CHECKED[CHECKED.len() - 1];

/// A range of releases, with both ends.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct ReleaseRange {
    low: TraefikRelease,
    high: TraefikRelease,
}

impl Default for ReleaseRange {
    /// Any release since 2.0.
    fn default() -> Self {
        Self { low: [2, 0, 0], high: [LAST; 3] }
    }
}

impl ReleaseRange {
    /// Reads the tag of an image. A tag without a patch number follows the newest patch, and `latest` is what it was on
    /// the `day` of the deploy.
    pub(super) fn of(image: &str, day: Option<Day>) -> Self {
        // In `v2.${MINOR}`, the start is known.
        let start = image::tag(image).and_then(|it| it.split_once(".$")).map(|(start, _)| start);
        let start = start.filter(|it| !it.contains('$')).map_or_default(image::parse_tag_version);
        if !start.is_empty() {
            return Self { low: release(&start, 0), high: release(&start, LAST) };
        }

        let tag = image::tag(image).filter(|it| !it.contains('$'));
        let mut numbers = tag.map_or_default(image::parse_tag_version);
        if numbers.is_empty() {
            numbers.extend(image::recognize_image(image).and_then(|it| it.as_of(day).newest()));
        }

        let high = release(&numbers, LAST);
        match numbers[..] {
            [] => Self::default(),
            // A digest keeps the release that the tag once had.
            _ if image.contains('@') => Self { low: release(&numbers, 0), high },
            // 2.11 is the last minor release of Traefik 2.
            [2] => Self { low: [2, 11, LAST], high: [2, 11, LAST] },
            [major] if major == NEWEST[0] => Self { low: NEWEST, high },
            _ => Self { low: high, high },
        }
    }

    pub fn major(self) -> Option<u32> {
        Some(self.low[0]).filter(|it| *it == self.high[0])
    }

    /// Whether all of its releases are at least this one.
    pub(crate) fn is_since(self, release: TraefikRelease) -> bool {
        self.low >= release
    }

    /// Whether all of its releases are older than this one.
    pub fn is_before(self, release: TraefikRelease) -> bool {
        self.high < release
    }

    /// Whether none of its releases has a key.
    pub(super) fn lacks(self, key: &TraefikKey) -> bool {
        !key.releases.is_empty()
            && key.releases.iter().all(|[first, last]| self.high < *first || *last < self.low)
    }

    /// Whether the table has the keys of its minor versions.
    pub(super) fn is_known(self) -> bool {
        self.high[..2] <= NEWEST[..2]
    }

    /// Whether the tag names a patch that came after the table.
    pub(super) fn is_newer_patch(self) -> bool {
        self.is_known() && !self.is_fully_known() && self.high[2] != LAST
    }

    /// Returns the last release of its series that the table has, or else the newest series.
    pub(super) fn last_checked(self) -> TraefikRelease {
        let own = CHECKED.into_iter().find(|it| it[..2] == self.high[..2]);
        own.unwrap_or([NEWEST[0], NEWEST[1], LAST])
    }

    /// Whether the table also has the keys of its patches.
    pub(super) fn is_fully_known(self) -> bool {
        self.is_known() && !CHECKED.iter().any(|it| it[..2] == self.high[..2] && *it < self.high)
    }
}

/// Formats the start or the end of a range, such as `3.2` or `3.3.6`.
pub(crate) fn shown([major, minor, patch]: TraefikRelease) -> String {
    match patch {
        0 | LAST => format!("{major}.{minor}"),
        _ => format!("{major}.{minor}.{patch}"),
    }
}
