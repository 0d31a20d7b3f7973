//! The images that the repository builds, and the programs in them.

use swarm_plan_core::image::{self, Known};
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::{Service, Stack, placeholder};

use crate::rules::framework::assumption::Assumption;
use crate::rules::services::known;

/// Whether the stack, a script or a workflow builds the image of a service.
pub(super) fn is_built(service: &Service, stack: &Stack) -> bool {
    let Some(image) = &service.image else { return false };
    let image = placeholder::replace(&image.value, "*");
    stack.images.is_built(service) || stack.surroundings.builds.of(&image).next().is_some()
}

/// Returns the product that the Dockerfile of a service starts from, or else the one that its image names.
pub(super) fn known_or_base<'a>(
    service: &'a Named<Service>,
    stack: &'a Stack,
) -> Option<Known<'a>> {
    let base = stack.images.dockerfile(service).and_then(|it| it.base.as_deref());
    base.and_then(image::known).map(Known::as_base).or_else(|| known(service))
}

/// Returns what a finding assumes if it rests on the table of programs, and the image only looks like a copy.
pub(super) fn unchanged_copy(service: &Service) -> Option<Assumption> {
    known(service).filter(Known::is_copy).map(|_| Assumption::Likely)
}
