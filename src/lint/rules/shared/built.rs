//! The images that the repository builds, and the programs in them.

use swarm_plan_core::image::{self, RecognizedImage};
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::{Service, Stack, placeholder};

use crate::behavior::mounts::is_writable;
use crate::behavior::services::recognized_image;
use crate::rules::framework::assumption::Assumption;

/// Whether the stack, a script or a workflow builds the image of a service.
pub(crate) fn is_built(service: &Service, stack: &Stack) -> bool {
    let Some(image) = &service.image else { return false };
    let image = placeholder::replace(&image.value, "*");
    stack.images.is_built(service) || stack.context.builds.of(&image).next().is_some()
}

/// Returns the product that the Dockerfile of a service starts from, or else the one that its image names,
/// or else the database that its settings show.
pub(crate) fn known_or_base<'a>(
    service: &'a Named<Service>,
    stack: &'a Stack,
) -> Option<RecognizedImage<'a>> {
    let base = stack.images.dockerfile(service).and_then(|it| it.base.as_deref());
    base.and_then(image::recognize_image)
        .map(RecognizedImage::as_base)
        .or_else(|| recognized_image(service))
        .or_else(|| private_database(service))
}

/// Returns the database whose variables a service has, and to whose data directory it can write.
fn private_database(service: &Service) -> Option<RecognizedImage<'static>> {
    let names = service.environment.iter().map(|it| it.name.trim_end_matches("_FILE"));
    let variables: Vec<_> = names.collect();
    if variables.is_empty() {
        return None;
    }

    let mut targets = service.volumes.iter().filter(|it| is_writable(it)).flat_map(|it| &it.target);
    targets.find_map(|it| image::recognized(it.trim_end_matches('/'), &variables))
}

/// Returns what a finding assumes if it rests on the table of programs, and the image only looks like a copy.
pub(crate) fn unmodified_image_assumption(service: &Service) -> Option<Assumption> {
    recognized_image(service).filter(RecognizedImage::is_copy).map(|_| Assumption::Likely)
}
