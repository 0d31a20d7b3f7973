//! Explains why the image of a service changes although the stack file names the same one.

use std::collections::BTreeMap;

use swarm_plan_core::cluster::running::Running;
use swarm_plan_core::image::facts::{Access, ImageFacts};
use swarm_plan_core::swarm::convert::IMAGE_LABEL;
use swarm_plan_core::swarm::spec::ServiceSpec;
use swarm_plan_core::value::image;

use crate::analysis::Prepared;

/// Returns the reason for each such service, by its name in the swarm.
pub(crate) fn reasons(prepared: &Prepared, running: &Running) -> BTreeMap<String, &'static str> {
    let Prepared { stack, specs, facts, .. } = prepared;
    let reasons = stack.services.iter().filter_map(|service| {
        let new = specs.services.get(&service.name.value)?;
        let old = &running.services.get(&new.name)?.spec;
        if old.labels.get(IMAGE_LABEL) != new.labels.get(IMAGE_LABEL) {
            return None;
        }
        let found = stack.images.facts(service)?;
        Some((new.name.clone(), reason(old, new, found, facts.of(new).drops_digest)?))
    });
    reasons.collect()
}

/// Says why the running service (`old`) and its new spec differ in their image, or returns `None` if nothing explains it.
fn reason(
    old: &ServiceSpec,
    new: &ServiceSpec,
    found: &ImageFacts,
    drops_digest: bool,
) -> Option<&'static str> {
    let read = |spec: &ServiceSpec| image::read(&spec.task_template.container_spec.image).ok();
    let old = read(old)?;
    let new = read(new)?;
    let tag = |it: &image::Image| it.tag.as_ref().map_or("latest".to_owned(), |it| it.text.clone());
    if old.name() != new.name() || tag(&old) != tag(&new) {
        // The registry is not the cause. `image-overwritten` decides whether this is a manual change.
        return None;
    }

    Some(match (old.digest, new.digest) {
        (None, Some(_)) => "the service runs without a digest, and the deploy will add one",
        (Some(old), Some(new)) if old.text != new.text => "the tag now points to another image",
        (Some(_), None) if drops_digest => match found.access {
            _ if found.is_unreachable => {
                "the manager cannot reach the registry, so the deploy will remove the digest, \
                 and nodes might not find the image; `--resolve-image changed` avoids this"
            }
            Access::Missing => {
                "the registry no longer has the tag, so the deploy will remove the digest"
            }
            _ => {
                "the image is private, so a deploy without `--with-registry-auth` will remove \
                 its digest"
            }
        },
        _ => return None,
    })
}
