//! Recognizes an override file, such as `stack.staging.yml`, that is checked alone. Anything that
//! the base file could provide is not reported as missing.

use swarm_plan_core::yaml::Node;

/// Returns whether a stack looks like an override file: one file with several services, none of
/// which has `image` or `build`. With only one service, the image may simply be forgotten.
pub fn is_part<'a>(mut files: impl Iterator<Item = &'a Node>) -> bool {
    let (Some(file), None) = (files.next(), files.next()) else { return false };
    let services = file.get("services").and_then(Node::as_map).map_or(&[][..], |it| &it.entries);
    // A typo such as `images` counts as an image, and another rule reports it.
    let is_of_image = |key: &str| key.starts_with("image") || key == "build";
    let lacks_image = |service: &Node| {
        service.as_map().is_some_and(|map| !map.entries.iter().any(|it| is_of_image(&it.key.text)))
    };
    services.len() > 1 && services.iter().all(|it| lacks_image(&it.node))
}
