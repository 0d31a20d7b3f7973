//! Adds facts about images to the specs that the planner and the comparison receive.
//!
//! A spec has no field for some of these facts. They are stored in reserved labels of the service,
//! which the comparison ignores and no output shows.

use crate::image::facts::{Access, ImageConfig, ImageFacts, ImagePlatform};
use crate::stack::{Service, Stack};
use crate::swarm::spec::{HealthConfig, Platform, ServiceSpec, Specs};

/// The health check that the Engine runs, including the parts from the image, as JSON.
const HEALTH_CHECK_LABEL: &str = "swarm-plan.internal.health-check";

/// Marks a spec whose image is sent exactly as it is, so that a missing digest is a change.
const EXACT_IMAGE_LABEL: &str = "swarm-plan.internal.exact-image";

/// Marks a spec whose image the nodes cannot pull, because the registry does not have it.
const MISSING_IMAGE_LABEL: &str = "swarm-plan.internal.missing-image";

/// Adds the platforms that the Docker CLI would add, and the health checks of the images.
pub fn add_facts(stack: &Stack, specs: &mut Specs) {
    let images = &stack.images;
    for service in &stack.services {
        let Some(spec) = specs.services.get_mut(&service.name.value) else { continue };
        if let Some(facts) = images.facts(service).filter(|_| !images.deploy.never_resolves) {
            spec.task_template.placement.get_or_insert_default().platforms = platforms(facts);
        }
        if is_certainly_missing(stack, service) {
            spec.labels.insert(MISSING_IMAGE_LABEL.to_owned(), String::new());
        }
        if images.config(service).is_some_and(|it| it.healthcheck.is_some())
            && let Some(check) = images.health_check(service)
        {
            let times = HealthConfig {
                interval: check.interval,
                start_period: check.start_period,
                start_interval: check.start_interval,
                ..HealthConfig::default()
            };
            let json = serde_json::to_string(&times).unwrap_or_default();
            spec.labels.insert(HEALTH_CHECK_LABEL.to_owned(), json);
        } else if images.config(service).is_some_and(ImageConfig::is_complete)
            && spec.task_template.container_spec.healthcheck.is_some()
            && images.health_check(service).is_none()
        {
            // The stack file has only times and the image has no command, so no check runs.
            spec.labels.insert(HEALTH_CHECK_LABEL.to_owned(), r#"{"Test":["NONE"]}"#.to_owned());
        }
    }
}

/// Returns the value of `Placement.Platforms` for an image.
pub fn platforms(facts: &ImageFacts) -> Vec<Platform> {
    let platform = |ImagePlatform { os, architecture }: &ImagePlatform| Platform {
        os: os.clone(),
        // Nodes report 32-bit ARM under many names, so the Docker CLI allows any architecture.
        architecture: if architecture == "arm" { String::new() } else { architecture.clone() },
    };
    facts.platforms.iter().filter(|_| !facts.hides_platforms).map(platform).collect()
}

/// Returns the health check that decides when a task of the service counts as running.
pub fn health_check(spec: &ServiceSpec) -> Option<HealthConfig> {
    let with_image =
        spec.labels.get(HEALTH_CHECK_LABEL).and_then(|it| serde_json::from_str(it).ok());
    with_image.or_else(|| spec.task_template.container_spec.healthcheck.clone())
}

/// Records that the deploy certainly sends the image of the spec without a digest.
pub fn mark_exact(spec: &mut ServiceSpec) {
    spec.labels.insert(EXACT_IMAGE_LABEL.to_owned(), String::new());
}

/// Returns whether [`mark_exact`] was called for the spec.
pub fn is_exact(spec: &ServiceSpec) -> bool {
    spec.labels.contains_key(EXACT_IMAGE_LABEL)
}

/// Removes the reserved labels.
pub fn remove_labels(spec: &mut ServiceSpec) {
    spec.labels.remove(HEALTH_CHECK_LABEL);
    spec.labels.remove(EXACT_IMAGE_LABEL);
    spec.labels.remove(MISSING_IMAGE_LABEL);
}

/// Returns whether the registry lacks the image, the stack does not build it, and its name has no
/// variable that can have a different value in the real deploy.
#[doc(hidden)]
pub fn is_certainly_missing(stack: &Stack, service: &Service) -> bool {
    let Some(image) = &service.image else { return false };
    let mut variables = stack.variables.iter().filter(|it| it.place.span == image.place.span);
    stack.images.facts(service).is_some_and(|it| it.access == Access::Missing)
        && !stack.images.is_built(service)
        && !variables
            .any(|it| stack.assumed.contains(&it.name) || (!it.is_set && stack.unknown.variables))
}

/// Returns whether [`add_facts`] found that the registry does not have the image of the spec.
pub(crate) fn is_missing(spec: &ServiceSpec) -> bool {
    spec.labels.contains_key(MISSING_IMAGE_LABEL)
}
