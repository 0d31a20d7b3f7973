//! Compares the services of two files, to tell whether one overrides or repeats the other.

use std::collections::BTreeSet;
use std::sync::Arc;

use swarm_plan_core::memo::Memo;
use swarm_plan_core::source::SourceId;
use swarm_plan_core::yaml::{self, Node};

use crate::repository::discovery::base::path;
use crate::repository::discovery::base::yaml_nodes::entries;
use crate::repository::discovery::reading::file_matching::DiscoveryFiles;

/// Whether `other` has more than half of the services of `file`, so that they are two versions of one application.
pub(crate) fn has_most_services_of(world: &DiscoveryFiles, other: &str, file: &str) -> bool {
    let [others, own] = [other, file].map(|it| services_where(&world.stack_text(it), |_| true));
    2 * others.intersection(&own).count() > own.len()
}

/// Whether `other` has each service of `file`.
pub(crate) fn has_all_services_of(world: &DiscoveryFiles, other: &str, file: &str) -> bool {
    let [others, own] = [other, file].map(|it| services_where(&world.stack_text(it), |_| true));
    own.is_subset(&others)
}

/// Whether a service of a file has a `build` key.
pub(crate) fn builds_image(world: &DiscoveryFiles, file: &str) -> bool {
    let text = world.stack_text(file);
    text.contains("build") && !services_where(&text, |it| it.has_build).is_empty()
}

/// Whether a file seems to be meant for merging into another, which supplies the images of its services.
pub(crate) fn is_override(world: &DiscoveryFiles, file: &str) -> bool {
    let lacking = services_where(&world.stack_text(file), |it| !it.has_image);
    // Several services and no image at all are taken to be intended. Otherwise, an image may just have been forgotten,
    // so another file must have one for such a service.
    if lacking.len() > 1 && world.stack_files.get(file).is_some_and(|it| it.lacks_images) {
        return true;
    }

    // The base is usually in the same directory, which saves parsing the other files.
    let (near, far): (Vec<_>, Vec<_>) = world
        .stack_files
        .keys()
        .filter(|it| *it != file)
        .partition(|it| path::folder(it) == path::folder(file));
    near.into_iter().chain(far).any(|other| {
        let text = world.stack_text(other);
        // The search of the text saves parsing a file that cannot have the service.
        lacking.iter().any(|it| text.contains(it))
            && !services_where(&text, |it| it.has_image).is_disjoint(&lacking)
    })
}

/// Where a service gets its image from.
#[derive(Clone, Copy)]
pub(crate) struct ImageKeys {
    /// Whether it has `image`, `build` or `extends`.
    pub has_image: bool,
    pub has_build: bool,
}

/// Returns the keys of the wanted services in the `text` of a stack file.
pub(crate) fn services_where(text: &str, is_wanted: fn(ImageKeys) -> bool) -> BTreeSet<String> {
    /// A file is compared with many others, in each revision.
    static SERVICES: Memo<Arc<[(String, ImageKeys)]>> = Memo::with_limit(4 << 20);

    let services = SERVICES.of(text.as_bytes(), || {
        let root = yaml::parse(SourceId::default(), text).root;
        let services = entries(root.get("services")).iter();
        services.map(|it| (it.key.text.clone(), image_keys(&it.node))).collect()
    });
    services.iter().filter(|(_, it)| is_wanted(*it)).map(|(key, _)| key.clone()).collect()
}

fn image_keys(service: &Node) -> ImageKeys {
    let has = |key: &str| service.get(key).is_some();
    ImageKeys { has_image: has("image") || has("build") || has("extends"), has_build: has("build") }
}
