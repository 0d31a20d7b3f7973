//! Which releases of Redis and Valkey can read each other's dumps. These are RDB files, which have a numbered format.
//!
//! Checked on 2027-01-05 against `src/rdb.h` and `src/rdb.c` of both programs.

use serde::Deserialize;

use crate::image::parse_tag_version;

/// The formats that the releases of a program write, the oldest first.
#[derive(Debug, Default, Deserialize)]
#[serde(transparent)]
pub struct DumpFormats(Vec<DumpFormat>);

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct DumpFormat {
    /// The major and the minor version of the first release that writes it.
    since: [u32; 2],
    number: u32,
}

/// How sure it is that a release fails on a dump.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DumpFailure {
    /// Every release that the two tags can mean fails.
    Certain,
    /// The newest releases with these tags fail, but the dump may be from an older one.
    OfNewest,
}

impl DumpFormats {
    /// Says whether the release with this `tag` fails on a dump that the `writer` has made under `writer_tag`.
    pub fn failure(&self, tag: &str, writer: &Self, writer_tag: &str) -> Option<DumpFailure> {
        let (own, written) = (self.numbers_for(tag), writer.numbers_for(writer_tag));
        if self.reads(*own.last()?, *written.last()?) {
            return None;
        }
        let may_read = own.iter().any(|own| written.iter().any(|it| self.reads(*own, *it)));
        Some(if may_read { DumpFailure::OfNewest } else { DumpFailure::Certain })
    }

    /// Whether the release that writes the format `own` reads the format `written`. Valkey has jumped from 11 to 80,
    /// and refuses the numbers in between, which belong to Redis.
    fn reads(&self, own: u32, written: u32) -> bool {
        let is_before_first = self.0.first().is_some_and(|it| written < it.number);
        written <= own && (is_before_first || self.0.iter().any(|it| it.number == written))
    }

    /// Returns the formats of the releases that a tag can mean, the oldest first. `7` can be 7.0, 7.2 or 7.4.
    fn numbers_for(&self, tag: &str) -> Vec<u32> {
        let (oldest, newest) = match parse_tag_version(tag)[..] {
            [] => ([0, 0], [u32::MAX; 2]),
            [major] => ([major, 0], [major, u32::MAX]),
            [major, minor, ..] => ([major, minor], [major, minor]),
        };
        let first = self.0.iter().rposition(|it| it.since <= oldest).unwrap_or(0);
        self.0[first..].iter().take_while(|it| it.since <= newest).map(|it| it.number).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::DumpFailure::{Certain, OfNewest};
    use crate::image::{program_for_image, tag};

    #[test]
    fn a_dump_is_unreadable_only_for_the_releases_that_the_tags_mean() {
        let formats = |image| program_for_image(image).map(|it| &it.dump_formats);
        for (old, new, expected) in [
            ("redis:7.2.11", "valkey/valkey:9.1", None),
            ("redis:6", "valkey/valkey:8", None),
            ("redis:7.4-alpine", "valkey/valkey:9", Some(Certain)),
            ("redis:7", "valkey/valkey:8.1", Some(OfNewest)),
            ("redis:8", "valkey/valkey:latest", Some(Certain)),
            ("redis:8.8", "redis:8.6", Some(Certain)),
            ("redis:8.8", "redis:8", None),
            ("redis:8.4", "redis:7.4", None),
            ("redis:8", "redis:7.4", Some(OfNewest)),
            ("redis:7", "redis:6.2", Some(Certain)),
            ("redis:6.2", "redis:5", None),
            ("redis:alpine", "redis:7.2", Some(OfNewest)),
            ("valkey/valkey:8.1", "redis:7.2", None),
            ("valkey/valkey:9.0", "redis:8.8", Some(Certain)),
            ("valkey/valkey:9.1", "valkey/valkey:9.0", None),
            ("valkey/valkey:9", "valkey/valkey:8", Some(Certain)),
        ] {
            let tags = tag(new).zip(tag(old));
            let failure = formats(new).zip(formats(old)).zip(tags);
            let failure = failure.map(|((own, writer), (new, old))| own.failure(new, writer, old));
            assert_eq!(failure, Some(expected), "{old} to {new}");
        }
    }
}
