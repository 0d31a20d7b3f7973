//! Detects renamed services. Docker treats a rename as one removed and one new service.

use rustc_hash::{FxHashMap, FxHashSet};

use crate::plan::diff::compare::compare;
use crate::plan::diff::{Request, normal, services};
use crate::plan::effect;
use crate::swarm::spec::ServiceSpec;
use crate::value::image;

/// The maximum number of removed or new services to compare pairwise.
const MAX_SERVICES: usize = 60;

/// The maximum number of fields in which a renamed service can differ.
const MAX_DIFFERENCES: usize = 2;

/// Returns a map from the new name of each renamed service to its old name.
///
/// Docker has no renames, so this is a guess: a service that leaves the file is paired with a new one that has
/// a similar spec. Each service is in at most one pair.
pub(super) fn renamed<'a>(
    request: &Request<'a>,
    removed_services: &[&'a str],
) -> FxHashMap<&'a str, &'a str> {
    let Request { specs, running, .. } = request;
    let new: Vec<&ServiceSpec> =
        specs.services.values().filter(|it| !running.services.contains_key(&it.name)).collect();
    // Every removed service is compared with every new one, which takes quadratic time.
    if removed_services.len() > MAX_SERVICES || new.len() > MAX_SERVICES {
        return FxHashMap::default();
    }

    let mut pairs = Vec::new();
    for &name in removed_services {
        let Some(old) = running.services.get(name) else { continue };
        for spec in &new {
            if let Some(differences) = differences(&old.spec, spec) {
                pairs.push((differences, name, spec.name.as_str()));
            }
        }
    }

    // The most similar pairs are matched first.
    pairs.sort_unstable();
    let mut renamed = FxHashMap::default();
    let mut matched_old_names = FxHashSet::default();
    for (_, old, new) in pairs {
        if !renamed.contains_key(new) && matched_old_names.insert(old) {
            renamed.insert(new, old);
        }
    }
    renamed
}

/// Counts the fields in which a `new` service differs from a removed one, `old`, apart from its name and its network
/// aliases. Returns `None` if they are too different to be the same service under a new name.
fn differences(old: &ServiceSpec, new: &ServiceSpec) -> Option<usize> {
    // Assume that a rename can come with a new tag, but not with another image.
    let image = |spec: &ServiceSpec| {
        let text = spec.task_template.container_spec.image.clone();
        image::read(&text).map(|parsed| parsed.name().clone()).unwrap_or(text)
    };
    if image(old) != image(new) {
        return None;
    }

    // Normalize both specs, so that what the Engine has added to the running one doesn't count.
    let mut before = normal::service(old, new);
    let mut after = normal::service(new, new);
    for spec in [&mut before, &mut after] {
        spec.name.clear();
        // The aliases include the service's name, so they always differ.
        spec.task_template.networks.iter_mut().for_each(|it| it.aliases.clear());
    }
    let count = compare(&services::json(&before), &services::json(&after), &effect::keyed).len();
    (count <= MAX_DIFFERENCES).then_some(count)
}
