//! Applies what is known about the images of a stack to its specs.

use crate::image::facts::{Access, ImageConfig, ImageFacts, ImagePlatform};
use crate::source::Named;
use crate::stack::{Service, Stack};
use crate::swarm::spec::{HealthConfig, Platform, ServiceSpec, Specs};
use crate::value::image::Image;

/// Adds what is known about the images of a stack to its `specs`.
///
/// The platforms go where the Docker CLI would put them. A spec has no field for a missing image or for the health
/// check that results from an image, so those go to `specs.facts`.
pub fn apply(stack: &Stack, specs: &mut Specs) {
    let images = &stack.images;
    for service in &stack.services {
        let Some(spec) = specs.services.get_mut(&service.name.value) else { continue };
        // The CLI gets the platforms from the registry, which it doesn't ask with `--resolve-image never`.
        if !images.deploy.never_resolves
            && let Some(image) = images.facts(service)
        {
            spec.task_template.placement.get_or_insert_default().platforms = platforms(image);
        }
        if is_certainly_missing(stack, service) {
            specs.facts.entry(spec).lacks_image = true;
        }
        if let Some(check) = health_check(stack, service, spec) {
            specs.facts.entry(spec).health_check = Some(check);
        }
    }
}

/// Returns how the image of a service changes the health check in its `spec`.
///
/// The result is either the times of the check that really runs, or the test `NONE` if no check runs. Returns `None`
/// if the image is unknown, or is not known to make a difference.
fn health_check(
    stack: &Stack,
    service: &Named<Service>,
    spec: &ServiceSpec,
) -> Option<HealthConfig> {
    let config = stack.images.config(service)?;
    let Some(check) = stack.images.health_check(service) else {
        // If the stack file has only times such as `interval`, and the image has no command, no check runs. That is
        // only certain if no base image can supply one.
        let has_times = spec.task_template.container_spec.healthcheck.is_some();
        let none = || HealthConfig { test: vec!["NONE".to_owned()], ..HealthConfig::default() };
        return (has_times && ImageConfig::is_complete(config)).then(none);
    };

    // An image's `HEALTHCHECK` supplies the times that the stack file leaves out.
    config.healthcheck.is_some().then(|| HealthConfig {
        interval: check.interval,
        start_period: check.start_period,
        start_interval: check.start_interval,
        ..HealthConfig::default()
    })
}

/// Returns the value of `Placement.Platforms` for an image.
pub fn platforms(facts: &ImageFacts) -> Vec<Platform> {
    if facts.hides_platforms {
        return Vec::new();
    }

    let platform = |ImagePlatform { os, architecture }: &ImagePlatform| Platform {
        os: os.clone(),
        // Nodes report 32-bit ARM under many names, so the Docker CLI allows any architecture.
        architecture: if architecture == "arm" { String::new() } else { architecture.clone() },
    };
    facts.platforms.iter().map(platform).collect()
}

/// Returns whether the registry lacks the image, the stack does not build it, and its name has no
/// variable that can have a different value in the real deploy.
pub fn is_certainly_missing(stack: &Stack, service: &Service) -> bool {
    let Some(image) = &service.image else { return false };
    let mut variables = stack.variables.iter().filter(|it| it.place.span == image.place.span);
    stack.images.facts(service).is_some_and(|it| it.access == Access::Missing)
        && !stack.images.is_built(service)
        && !variables
            .any(|it| stack.assumed.contains(&it.name) || (!it.is_set && stack.unknown.variables))
}

/// Returns the reference as the Docker CLI sends it: with `latest` if it has no tag or digest.
pub fn with_tag(image: &Image) -> String {
    let latest = if image.tag.is_none() && image.digest.is_none() { ":latest" } else { "" };
    format!("{}{latest}", image.familiar())
}
