//! Turns converted specs into those that a swarm receives: with what the tool adds, and with the images
//! that the client resolves.

use swarm_plan_core::cluster::running::DeployedState;
use swarm_plan_core::image::facts::{Access, ImageFacts};
use swarm_plan_core::stack::Stack;
use swarm_plan_core::swarm::convert::IMAGE_LABEL;
use swarm_plan_core::swarm::images::{self, with_tag};
use swarm_plan_core::swarm::spec::{Mode, Specs};

use crate::analysis::prepare::DeployContext;
use crate::deploy_tools::DeployFlags;

/// Turns the specs of the stack files into those that the swarm would receive, and adds to their `facts`.
///
/// A running service has things that no file mentions, such as the digest in `nginx:1.27@sha256:…`, or what the
/// deploy tool has added. Without this step, they could look like changes.
pub(super) fn adapt(specs: &mut Specs, stack: &Stack, context: &DeployContext) {
    // Add what is known about each image, such as its platforms and its health check.
    images::apply(stack, specs);

    // The remaining steps only matter if there is an earlier state to compare with.
    let Some(running) = context.running() else { return };
    if context.is_export {
        // The file was exported from the swarm, and nothing is deployed. It cannot express all that a service can have,
        // such as the order of its variables, so the running specs replace its own.
        for spec in specs.services.values_mut() {
            if let Some(service) = running.services.get(&spec.name) {
                let written = std::mem::replace(spec, service.spec.clone());
                // The number of replicas differs only if `--scale` has set it.
                if matches!(written.mode, Mode::Replicated(_)) {
                    spec.mode = written.mode;
                }
            }
        }
        return;
    }

    // Keep what the deploy tool has added to the running services, because it will add that again. This needs a real
    // swarm. A state that is built from earlier stack files has no such additions.
    if running.is_real_swarm() {
        context.method.keep_additions(specs, stack, running, context.request.stack_name);
    }
    // Unless `--resolve-image` is `always`, Docker keeps the running image if the file's image is unchanged.
    if !context.flags.resolves_all_images() {
        keep_images(specs, running);
    }

    // Add the digests that the deploy would look up, but only if we know whether it does. Some tools have a switch for
    // that in their web interface, which we cannot see. Unless `--resolve-image` says how it is set, a guess could
    // invent a restart.
    let is_resolution_known =
        context.flags.resolve_image.is_some() || !context.method.tool().has_switches();
    if is_resolution_known {
        resolve_images(specs, stack, context.flags, running);
    }
}

/// Keeps the running image of each service whose image in the file is unchanged. Docker does this
/// unless `--resolve-image` is `always`, even if the image was changed by hand.
pub(crate) fn keep_images(specs: &mut Specs, running: &DeployedState) {
    for service in specs.services.values_mut() {
        let Some(old) = running.services.get(&service.name) else { continue };
        let image = &mut service.task_template.container_spec.image;
        if old.spec.labels.get(IMAGE_LABEL) == Some(image) {
            image.clone_from(&old.spec.task_template.container_spec.image);
        }
    }
}

/// Gives the services that run in a real swarm the digests that the Docker CLI sends for them.
///
/// The CLI pins a tag to its current digest, so an unedited `image: nginx:1.27` restarts the service if the tag has
/// moved. If the lookup fails, the CLI sends the bare tag, which is recorded in their `facts`.
fn resolve_images(specs: &mut Specs, stack: &Stack, flags: DeployFlags, running: &DeployedState) {
    for service in &stack.services {
        let Some(spec) = specs.services.get_mut(&service.name.value) else { continue };
        let Some(running_service) = running.services.get(&spec.name) else { continue };

        // This label has the image as the stack file names it. `--resolve-image changed` compares that.
        let is_image_edited =
            running_service.spec.labels.get(IMAGE_LABEL) != spec.labels.get(IMAGE_LABEL);
        if !flags.resolves(is_image_edited) {
            // The CLI takes the platforms from the same lookup, so without one it sends none.
            spec.task_template.placement.iter_mut().for_each(|it| it.platforms.clear());
            continue;
        }

        // If we have not looked the image up, we cannot tell what the CLI would get, so the spec stays as it is.
        let (Some(lookup), Some(image)) = (stack.images.facts(service), &service.reference) else {
            continue;
        };
        // A service without an id comes from earlier stack files, whose digests are unknown. An image that the file
        // already pins keeps its own digest.
        if running_service.id.is_empty() || image.digest.is_some() {
            continue;
        }

        let with_login = stack.images.deploy.with_registry_auth;
        if let Some(digest) = readable_digest(lookup, with_login) {
            spec.task_template.container_spec.image = format!("{}@{digest}", with_tag(image));
        } else if lookup_fails(lookup, with_login, stack.images.is_built(service)) {
            specs.facts.entry(spec).drops_digest = true;
        }
    }
}

/// Returns the digest that the lookup of the deploy finds. `with_login` is its `--with-registry-auth`.
fn readable_digest(image: &ImageFacts, with_login: Option<bool>) -> Option<&String> {
    let is_readable =
        matches!((image.access, with_login), (Access::Readable, _) | (Access::Private, Some(true)));
    if is_readable { image.digest.as_ref() } else { None }
}

/// Whether the lookup of the deploy certainly fails. An image that `is_built` is pushed before.
fn lookup_fails(image: &ImageFacts, with_login: Option<bool>, is_built: bool) -> bool {
    match image.access {
        Access::Missing => !is_built,
        Access::Private | Access::Denied => with_login == Some(false),
        Access::Unknown | Access::Readable => image.is_unreachable,
    }
}
