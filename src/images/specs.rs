//! Gives specs the digests that the deploy sends, and explains the restarts that follow.

use std::collections::BTreeMap;

use crate::cluster::running::Running;
use crate::image::facts::Access;
use crate::images::is_resolved;
use crate::images::manager::with_tag;
use crate::stack::Stack;
use crate::swarm::convert::IMAGE_LABEL;
use crate::swarm::images;
use crate::swarm::spec::Specs;
use crate::tools::Flags;

/// Changes the specs of the services that run in a real swarm to what the Docker CLI sends for them.
pub(crate) fn apply(stack: &Stack, name: &str, flags: Flags, running: &Running, specs: &mut Specs) {
    for service in &stack.services {
        let Some(spec) = specs.services.get_mut(&service.name.value) else { continue };
        let Some(old) = running.services.get(&spec.name) else { continue };
        if !is_resolved(service, name, flags, running) {
            spec.task_template.placement.iter_mut().for_each(|it| it.platforms.clear());
            continue;
        }
        let (Some(facts), Some(image)) = (stack.images.facts(service), &service.reference) else {
            continue;
        };
        // A service without an id comes from earlier stack files, whose digests are unknown.
        if old.id.is_empty() || image.digest.is_some() {
            continue;
        }
        let with_login = stack.images.deploy.with_registry_auth;
        match (facts.access, with_login, &facts.digest) {
            (Access::Readable, _, Some(digest)) | (Access::Private, Some(true), Some(digest)) => {
                spec.task_template.container_spec.image = format!("{}@{digest}", with_tag(image));
            }
            (Access::Missing, ..) if !stack.images.is_built(service) => images::mark_exact(spec),
            (Access::Private | Access::Denied, Some(false), _) => images::mark_exact(spec),
            _ => {}
        }
    }
}

/// Returns why the image of a service changes although the stack file names the same one, by the
/// name of the service in the swarm.
pub(crate) fn explain(
    stack: &Stack,
    running: &Running,
    specs: &Specs,
) -> BTreeMap<String, &'static str> {
    let reasons = stack.services.iter().filter_map(|service| {
        let new = specs.services.get(&service.name.value)?;
        let old = &running.services.get(&new.name)?.spec;
        if old.labels.get(IMAGE_LABEL) != new.labels.get(IMAGE_LABEL) {
            return None;
        }
        let [before, after] =
            [old, new].map(|it| it.task_template.container_spec.image.split_once('@').map(|it| it.1));
        let reason = match (before, after, stack.images.facts(service)?.access) {
            (None, Some(_), _) => "the service runs without a digest, and the deploy adds it",
            (Some(before), Some(after), _) if before != after => {
                "the tag now points to another image"
            }
            (Some(_), None, Access::Missing) if images::is_exact(new) => {
                "the registry no longer has the tag, so the deploy removes the digest"
            }
            (Some(_), None, _) if images::is_exact(new) => {
                "the image is private, so a deploy without `--with-registry-auth` removes its digest"
            }
            _ => return None,
        };
        Some((new.name.clone(), reason))
    });
    reasons.collect()
}
