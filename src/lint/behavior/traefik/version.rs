//! The releases of Traefik that the tag of an image can mean.

use swarm_plan_core::image;
use swarm_plan_core::image::releases::{ANY_LATER, ReleaseNumber, ReleaseRange};
use swarm_plan_core::image::traefik::LAST_READ;
use swarm_plan_core::value::day::Day;

/// Returns the releases of Traefik that the tag of an `image` can mean. `v3.1` follows the newest patch of 3.1, and
/// `latest` is what it was on the `day` of the deploy.
pub(super) fn releases_of(image: &str, day: Option<Day>) -> ReleaseRange {
    // In `v2.${MINOR}`, the start is known.
    let start = image::tag(image).and_then(|it| it.split_once(".$")).map(|(start, _)| start);
    let start = start.filter(|it| !it.contains('$')).map_or_default(image::parse_tag_version);
    if !start.is_empty() {
        return ReleaseRange::starting_with(&start);
    }

    let tag = image::tag(image).filter(|it| !it.contains('$'));
    let releases = match ReleaseRange::starting_with(&tag.map_or_default(image::parse_tag_version))
    {
        // The tag has no version. It still says something if it follows the newest release, as `latest` does.
        ReleaseRange::Any => {
            let known = image::recognize_image(image).filter(|it| it.newest().is_some());
            known.map_or_default(|it| it.as_of(day).releases())
        }
        written => written,
    };
    // A pull gets at least the last patch that we know of, unless a digest pins the release that the tag once had.
    if image.contains('@') { releases } else { releases.when_pulled(&LAST_READ) }
}

/// Returns the last release that the table has of the series of `releases`, or else its newest series.
pub(super) fn last_known(releases: ReleaseRange) -> ReleaseNumber {
    let [.., newest] = LAST_READ.map(|it| it.0);
    let own = LAST_READ.iter().map(|it| it.0).find(|it| it[..2] == releases.oldest()[..2]);
    own.unwrap_or([newest[0], newest[1], ANY_LATER])
}

/// Formats the start or the end of a range, such as `3.2` or `3.3.6`.
pub(crate) fn shown([major, minor, patch]: ReleaseNumber) -> String {
    match patch {
        0 | ANY_LATER => format!("{major}.{minor}"),
        _ => format!("{major}.{minor}.{patch}"),
    }
}
