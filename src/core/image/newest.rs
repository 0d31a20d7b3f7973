//! The major versions that tags such as `latest` currently point to.

use crate::image::{name_and_tag, without_registry};

/// Each image, its tags other than `latest` that follow the newest version, and the newest major
/// version.
///
/// Checked on 2026-08-22 against <https://github.com/docker-library/official-images>.
const NEWEST: &[(&str, &[&str], u32)] = &[
    ("postgres", &["alpine", "bookworm", "trixie"], 18),
    ("solr", &["slim"], 10),
    ("traefik", &[], 3),
];

/// Returns the newest major version of an image if its tag follows that version. Returns `None` if
/// it is pinned by a digest.
pub fn newest(image: &str) -> Option<u32> {
    let (name, tag) = name_and_tag(image);
    newest_of(image, without_registry(name), tag)
}

/// Like [`newest`], for callers that already have the [`repository`](crate::image::repository) and
/// the tag.
pub(super) fn newest_of(image: &str, name: &str, tag: Option<&str>) -> Option<u32> {
    let (_, tags, major) = NEWEST.iter().find(|it| it.0 == name)?;
    let is_followed = tag.is_none_or(|it| it == "latest" || tags.contains(&it));
    (is_followed && !image.contains('@')).then_some(*major)
}

#[cfg(test)]
mod tests {
    use super::newest;

    #[test]
    fn tags_without_a_version_are_the_newest() {
        for image in ["postgres", "docker.io/library/postgres:latest", "postgres:alpine"] {
            assert_eq!(newest(image), Some(18), "{image}");
        }
        let digest = format!("postgres:latest@sha256:{}", "0".repeat(64));
        for image in ["postgres:17", "postgres:alpine3.20", "me/postgres", "nginx", &digest] {
            assert_eq!(newest(image), None, "{image}");
        }
    }
}
