//! The names of Docker Hub's official images, which have no namespace.

use std::sync::OnceLock;

use rustc_hash::FxHashSet;

/// Whether `name` is a current or former official image on Docker Hub.
///
/// Checked on 2026-08-22 against <https://github.com/docker-library/official-images>.
pub fn is_official(name: &str) -> bool {
    static NAMES: OnceLock<FxHashSet<&str>> = OnceLock::new();
    NAMES.get_or_init(|| include_str!("official.txt").lines().collect()).contains(name)
}

#[cfg(test)]
mod tests {
    use super::is_official;
    use crate::image::product::recognize_image;

    #[test]
    fn official_images_are_known() {
        let names = include_str!("official.txt").lines();
        assert!(names.is_sorted(), "sort them");
        assert!(is_official("nginx") && is_official("rocket.chat") && !is_official("shop"));
        for name in ["postgres", "zookeeper", "percona"] {
            assert!(recognize_image(name).is_some() && is_official(name), "{name}");
        }
    }
}
