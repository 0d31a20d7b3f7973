//! Explains why the image of a service changes although the stack file names the same one.

use std::collections::BTreeMap;

use swarm_plan_core::cluster::running::DeployedState;
use swarm_plan_core::image::facts::{Access, ImageFacts};
use swarm_plan_core::swarm::convert::IMAGE_LABEL;
use swarm_plan_core::swarm::spec::ServiceSpec;
use swarm_plan_core::value::image;
use swarm_plan_lint::analysis::PreparedDeploy;

/// Explains for each service why a deploy changes the digest of its image although the stack file names the same one,
/// as when `nginx:1.27` points to a newer build. The keys are the names of the services in the swarm.
pub fn reasons(
    prepared: &PreparedDeploy,
    running: &DeployedState,
) -> BTreeMap<String, &'static str> {
    let PreparedDeploy { stack, specs, .. } = prepared;
    let reasons = stack.services.iter().filter_map(|service| {
        let new = specs.services.get(&service.name.value)?;
        let old = &running.services.get(&new.name)?.spec;
        // This label has the image as the stack file wrote it. An edit of that needs no explanation.
        if old.labels.get(IMAGE_LABEL) != new.labels.get(IMAGE_LABEL) {
            return None;
        }
        let found = stack.images.facts(service)?;
        Some((
            new.name.clone(),
            why_digest_differs(old, new, found, specs.facts.of(new).drops_digest)?,
        ))
    });
    reasons.collect()
}

/// Explains why the running service (`old`) and its `new` spec have the same image tag but not the same digest.
/// Returns `None` if they differ in another way, or not at all.
///
/// A deploy normally pins the tag to its current digest. `lookup` is the registry's answer for the tag, and
/// `drops_digest` says that this deploy certainly sends the image without a digest.
fn why_digest_differs(
    old: &ServiceSpec,
    new: &ServiceSpec,
    lookup: &ImageFacts,
    drops_digest: bool,
) -> Option<&'static str> {
    let parse_image =
        |spec: &ServiceSpec| image::read(&spec.task_template.container_spec.image).ok();
    let old = parse_image(old)?;
    let new = parse_image(new)?;
    let tag = |image: &image::Image| {
        image.tag.as_ref().map_or("latest".to_owned(), |tag| tag.text.clone())
    };
    if old.name() != new.name() || tag(&old) != tag(&new) {
        // The registry is not the cause, as after `docker service update --image`. The rule `image-overwritten`
        // covers that case.
        return None;
    }

    Some(match (old.digest, new.digest) {
        (None, Some(_)) => "the service runs without a digest, and the deploy will add one",
        (Some(running), Some(resolved)) if running.text != resolved.text => {
            "the tag now points to another image"
        }
        (Some(_), None) if drops_digest => why_digest_is_dropped(lookup),
        _ => return None,
    })
}

/// Explains why a deploy cannot resolve a tag to a digest, given the result of the `lookup` in its registry.
fn why_digest_is_dropped(lookup: &ImageFacts) -> &'static str {
    if lookup.is_unreachable {
        "the manager cannot reach the registry, so the deploy will remove the digest, \
         and nodes might not find the image; `--resolve-image changed` avoids this"
    } else if matches!(lookup.access, Access::Missing) {
        "the registry no longer has the tag, so the deploy will remove the digest"
    } else {
        "the image is private, so a deploy without `--with-registry-auth` will remove its digest"
    }
}
