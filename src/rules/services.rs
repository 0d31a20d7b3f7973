//! Queries about a service that several rules share.

use std::collections::BTreeMap;

use crate::image::{self, Known};
use crate::rules::constraints::parsed_constraints;
use crate::rules::words::code;
use crate::source::{Named, Place};
use crate::stack::model::{Port, Text, UpdateConfig, text};
use crate::stack::{Network, Service, Stack};
use crate::value::constraint::{Constraint, Key, Operator};
use crate::value::image::Image;

/// The network of services that have no `networks` key.
pub(super) const DEFAULT_NETWORK: &str = "default";

/// Returns the image, or `None` if it is empty or uses an unset variable.
pub(super) fn image(service: &Service) -> Option<&Text> {
    service.image.as_ref().filter(|it| !it.value.is_empty() && !it.place.is_unset())
}

/// Returns the image as written and as parsed, or `None` if it is incomplete or invalid.
pub(super) fn reference(service: &Service) -> Option<(&Text, &Image)> {
    Some((image(service)?, service.reference.as_ref()?))
}

/// Returns whether an image is one of Docker's official images, which have no health check.
pub(super) fn is_official(image: &Text) -> bool {
    image::is_official(image::repository(&image.value))
}

/// Returns the built-in facts about the service's image, if it is a known product.
pub(super) fn known(service: &Service) -> Option<Known<'_>> {
    image::known(&image(service)?.value)
}

/// Returns the location for a finding about a whole service: its image, or else its name.
pub(super) fn head(service: &Named<Service>) -> Place {
    service.image.as_ref().map_or(service.name.place, |it| it.place)
}

/// Returns the service's name in backticks.
pub(super) fn named(service: &Named<Service>) -> String {
    code(&service.name.value)
}

/// `deploy.mode`, `replicated` by default.
pub(super) fn mode(service: &Service) -> &str {
    match text(service.deploy.as_ref().and_then(|it| it.mode.as_ref())) {
        "" => "replicated",
        mode => mode,
    }
}

/// Returns the number of replicas, or `None` if the service is not replicated or the number uses an
/// unset variable.
pub(super) fn replicas(service: &Service) -> Option<u64> {
    if mode(service) != "replicated" {
        return None;
    }
    match service.deploy.as_ref().and_then(|it| it.replicas.as_ref()) {
        None => Some(1),
        Some(it) if it.place.is_unset() => None,
        Some(it) => Some(it.value),
    }
}

/// Returns `update_config.order` if it is `start-first`.
pub(super) fn start_first(service: &Service) -> Option<&Text> {
    update(service)?.order.as_ref().filter(|it| it.value == "start-first")
}

/// Whether a constraint names the one node that may run the service.
pub(super) fn has_one_node(service: &Named<Service>) -> bool {
    parsed_constraints(service).iter().any(|it| {
        it.constraint.operator == Operator::Equal
            && matches!(it.constraint.key, Key::Id | Key::Hostname | Key::Ip)
    })
}

/// Returns the published number of a port in host mode.
pub(super) fn host_port(port: &Port) -> Option<u32> {
    let published = port.published.as_ref().filter(|it| !it.place.is_unset())?;
    (text(port.mode.as_ref()) == "host" && published.value > 0).then_some(published.value)
}

/// Returns the location of a port's published number, or of the whole port if it has none.
pub(super) fn published_at(port: &Port) -> Place {
    port.published.as_ref().filter(|it| it.value > 0).map_or(port.place, |it| it.place)
}

/// The names of the networks that a service is on.
pub(super) fn networks(service: &Service) -> Vec<&str> {
    if service.networks.is_empty() {
        return vec![DEFAULT_NETWORK];
    }
    service.networks.iter().map(|it| it.name.value.as_str()).collect()
}

/// Returns the top-level declaration of a network.
pub(super) fn network<'a>(stack: &'a Stack, name: &str) -> Option<&'a Named<Network>> {
    stack.networks.iter().find(|it| it.name.value == name)
}

/// Whether the service runs once and ends.
pub(super) fn is_job(service: &Service) -> bool {
    mode(service).ends_with("-job")
}

/// Whether a failed update is rolled back.
pub(super) fn rolls_back(service: &Service) -> bool {
    text(update(service).and_then(|it| it.failure_action.as_ref())) == "rollback"
}

/// Returns whether the constraints might pin the tasks to one node. The stack file does not show
/// how many nodes have a label or how many managers there are, so most constraints count, even with
/// an unset variable. Exclusions, platforms and `node.role == worker` do not.
pub(super) fn may_have_one_node(service: &Service) -> bool {
    let placement = service.deploy.iter().map(|it| &it.placement);
    let mut constraints = placement.flat_map(|it| it.constraints.iter().zip(&it.conditions));
    let is_worker =
        |it: &Constraint| it.key == Key::Role && it.value.text.eq_ignore_ascii_case("worker");
    constraints.any(|(text, condition)| {
        let text = text.value.to_lowercase();
        let is_worker = condition.as_ref().is_some_and(is_worker);
        !text.contains("!=") && !text.contains("platform") && !is_worker
    })
}

/// Returns `deploy.update_config`.
pub(super) fn update(service: &Service) -> Option<&UpdateConfig> {
    service.deploy.as_ref()?.update_config.as_ref()
}

/// Whether the file gives the service a health check, or the image is known to have one.
pub(super) fn is_checked(service: &Named<Service>, stack: &Stack) -> bool {
    service.healthcheck.as_ref().is_some_and(|it| !it.test.is_empty())
        || stack.images.health_check(service).is_some()
}

/// The services on each network.
pub(super) fn users(stack: &Stack) -> BTreeMap<&str, Vec<&Named<Service>>> {
    let mut found: BTreeMap<&str, Vec<_>> = BTreeMap::new();
    for service in &stack.services {
        for name in networks(service) {
            found.entry(name).or_default().push(service);
        }
    }
    found
}

/// Whether a constraint keeps the tasks on nodes with Windows.
pub(super) fn is_on_windows(service: &Service) -> bool {
    let constraints = service.deploy.iter().flat_map(|it| &it.placement.constraints);
    constraints.into_iter().any(|it| it.value.to_ascii_lowercase().contains("windows"))
}

/// The value of an environment variable. `None` if it is missing or depends on an unset variable.
pub(super) fn variable<'a>(service: &'a Service, name: &str) -> Option<&'a Text> {
    let variable = service.environment.iter().find(|it| it.name.value == name)?;
    variable.value.as_ref().filter(|it| !it.place.is_unset())
}

/// The words of the entrypoint, followed by those of the command.
pub(super) fn command_line(service: &Service) -> impl Iterator<Item = &Text> + Clone {
    service.entrypoint.iter().chain(&service.command).flatten()
}

/// The last part of the image's repository, such as `sonarr` of `lscr.io/linuxserver/sonarr:4`.
pub(super) fn program(service: &Service) -> Option<&str> {
    image::repository(&image(service)?.value).rsplit('/').next()
}
