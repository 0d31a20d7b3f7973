//! The releases of MinIO whose drives no later release, and no fork, can read.
//!
//! A single drive used to have the format `fs`. New drives have had another since June 2022 (minio/minio#15030), and
//! the old one was removed that October (minio/docs#624). Servers with several drives never used it.

use swarm_plan_core::image::drives::Drives;
use swarm_plan_core::image::{program_for_image, recognize_image, tag};
use swarm_plan_core::value::day::Day;

/// The first release that creates a single drive in the new format.
const NEW_FORMAT_SINCE: &str = "2022-06-02";

/// The first release that no longer reads the old format.
const OLD_FORMAT_REMOVED: &str = "2022-10-29";

/// Whether the drive of a server has the old format.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum OldDrive {
    Certain,
    /// It does if an earlier release has created it.
    Possible,
}

impl OldDrive {
    /// Returns `None` unless the image is MinIO from before the removal, and serves one drive. `settings` are the
    /// words of its command, and the value of `MINIO_VOLUMES`.
    pub(crate) fn of<'a>(image: &str, settings: impl Iterator<Item = &'a str>) -> Option<Self> {
        let day =
            release_day(image).filter(|_| is_minio(image) && has_one_drive(image, settings))?;
        if is_before(day, NEW_FORMAT_SINCE) {
            return Some(Self::Certain);
        }
        is_before(day, OLD_FORMAT_REMOVED).then_some(Self::Possible)
    }
}

/// Whether an image is MinIO or its fork, in a release that rejects the old format.
pub(crate) fn rejects_old_drive(image: &str) -> bool {
    let is_new = match release_day(image) {
        Some(day) => !is_before(day, OLD_FORMAT_REMOVED),
        None => {
            image.contains("pgsty/")
                || (tag(image).is_none_or(|it| it == "latest") && !image.contains('@'))
        }
    };
    is_new && is_minio(image)
}

fn is_minio(image: &str) -> bool {
    recognize_image(image).is_some_and(|it| it.program().origin() == "minio/minio")
}

/// Returns the day in a tag such as `RELEASE.2021-06-17T00-10-46Z`.
fn release_day(image: &str) -> Option<Day> {
    tag(image)?.strip_prefix("RELEASE.")?.split('T').next()?.parse().ok()
}

fn is_before(day: Day, release: &str) -> bool {
    release.parse().is_ok_and(|it| day < it)
}

/// Whether the settings name one directory, and not a list, URLs or a pattern such as `/disk{1...4}`.
fn has_one_drive<'a>(image: &str, settings: impl Iterator<Item = &'a str>) -> bool {
    let drives = program_for_image(image).and_then(|it| Drives::of(it, settings));
    drives.is_some_and(|it| it.single().is_some())
}
