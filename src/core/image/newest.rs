//! The major versions that tags such as `latest` currently point to.

use crate::image::{name_and_tag, table, without_registry};

/// Returns the newest major version of an image if its tag follows that version. Returns `None` if
/// it is pinned by a digest.
pub fn newest(image: &str) -> Option<u32> {
    let (name, tag) = name_and_tag(image);
    newest_of(image, without_registry(name), tag)
}

/// Like [`newest`], for callers that already have the [`repository`](crate::image::repository) and
/// the tag.
pub(super) fn newest_of(image: &str, name: &str, tag: Option<&str>) -> Option<u32> {
    let program = table::named(name)?.1.program;
    let newest = program.newest.as_ref().filter(|_| program.names[0] == name)?;
    let is_followed =
        tag.is_none_or(|tag| tag == "latest" || newest.tags.iter().any(|it| it == tag));
    (is_followed && !image.contains('@')).then_some(newest.major)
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
