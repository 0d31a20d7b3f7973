//! Which releases of Redis and Valkey can read each other's dumps. These are RDB files, which have a numbered format.
//!
//! The formats are in `programs.toml`, from `src/rdb.h` and `src/rdb.c` of both programs.

use serde::Deserialize;

use crate::image::RecognizedImage;
use crate::image::releases::{LastRead, ReleaseRange};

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
    /// Some of them fail, or the dump is from a release whose format is not known.
    Possible,
}

/// Says whether the Redis or Valkey image `reader` fails to load an RDB file that the image `writer` has saved.
/// Returns `None` if no failure is expected, or if the table has no format for one of the images.
///
/// The formats are numbered. A tag such as `7` can mean several releases, so each side has a list, the oldest first.
pub fn failure(reader: &RecognizedImage, writer: &RecognizedImage) -> Option<DumpFailure> {
    let formats = &reader.program().dump_formats;
    let of_reader = formats.numbers_for(reader.releases());
    // A tag such as `latest` can have written the dump long ago, as any release.
    let writer_releases = match writer.releases() {
        ReleaseRange::Onward(_) => ReleaseRange::Any,
        releases => releases,
    };
    let written = writer.program().dump_formats.numbers_for(writer_releases);
    if formats.reads(*of_reader.last()?, *written.last()?) {
        // The newest known formats are compatible. But a writer that is newer than our table may have a new format,
        // which a reader with a lower major and minor version would refuse.
        let is_step_back = reader.releases().newest()[..2] < writer.releases().oldest()[..2];
        return (is_step_back && is_beyond_table(writer)).then_some(DumpFailure::Possible);
    }

    let may_read = of_reader.iter().any(|own| written.iter().any(|it| formats.reads(*own, *it)));
    Some(if may_read { DumpFailure::Possible } else { DumpFailure::Certain })
}

/// Whether an image is certainly of a series that came after the table. The patches of a series write one format.
pub fn is_beyond_table(image: &RecognizedImage) -> bool {
    let oldest = image.releases().oldest();
    image.program().last_read.is_some_and(|LastRead(last)| last[..2] < oldest[..2])
}

impl DumpFormats {
    /// Whether the program has no dumps.
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Whether the release that writes the format `own` reads the format `written`. Valkey has jumped from 11 to 80,
    /// and refuses the numbers in between, which belong to Redis.
    fn reads(&self, own: u32, written: u32) -> bool {
        let is_before_first = self.0.first().is_some_and(|it| written < it.number);
        written <= own && (is_before_first || self.0.iter().any(|it| it.number == written))
    }

    /// Returns the formats of the releases that a tag can mean, the oldest first. `7` can be 7.0, 7.2 or 7.4.
    fn numbers_for(&self, releases: ReleaseRange) -> Vec<u32> {
        let (oldest, newest) = (releases.oldest(), releases.newest());
        let first = self.0.iter().rposition(|it| it.since[..] <= oldest[..2]).unwrap_or(0);
        let formats = self.0[first..].iter().take_while(|it| it.since[..] <= newest[..2]);
        formats.map(|it| it.number).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::DumpFailure::{Certain, Possible};
    use super::failure;
    use crate::image::recognize_image;

    #[test]
    fn a_dump_is_unreadable_only_for_the_releases_that_the_tags_mean() {
        for (old, new, expected) in [
            ("redis:7.2.11", "valkey/valkey:9.1", None),
            ("redis:6", "valkey/valkey:8", None),
            ("redis:7.4-alpine", "valkey/valkey:9", Some(Certain)),
            ("redis:7", "valkey/valkey:8.1", Some(Possible)),
            ("redis:8", "valkey/valkey:latest", Some(Certain)),
            ("redis:8.8", "redis:8.6", Some(Certain)),
            ("redis:8.8", "redis:8", None),
            ("redis:8.4", "redis:7.4", None),
            ("redis:8", "redis:7.4", Some(Possible)),
            ("redis:7", "redis:6.2", Some(Certain)),
            ("redis:6.2", "redis:5", None),
            ("redis:alpine", "redis:7.2", Some(Possible)),
            ("valkey/valkey:8.1", "redis:7.2", None),
            ("valkey/valkey:9.0", "redis:8.8", Some(Certain)),
            ("valkey/valkey:9.1", "valkey/valkey:9.0", None),
            ("valkey/valkey:9", "valkey/valkey:8", Some(Certain)),
        ] {
            let images = recognize_image(new).zip(recognize_image(old));
            let found = images.map(|(reader, writer)| failure(&reader, &writer));
            assert_eq!(found, Some(expected), "{old} to {new}");
        }
    }
}
