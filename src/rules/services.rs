//! Queries about a service that several rules share.

pub(super) use crate::rules::calls::command_line;
pub(super) use crate::rules::calls::networks::{DEFAULT_NETWORK, networks};
pub(super) use crate::rules::execution::has_unknown_option;

use std::collections::BTreeMap;

use swarm_plan_core::image::{self, Known};
use swarm_plan_core::plan::diff::Diff;
use swarm_plan_core::source::{Named, Place, Span};
use swarm_plan_core::stack::field::{Field, could_start_with, has_unknown, known_items};
use swarm_plan_core::stack::model::{Port, Text, UpdateConfig, text};
use swarm_plan_core::stack::{Network, Service, Stack};
use swarm_plan_core::value::constraint::{Key, Operator};
use swarm_plan_core::value::image::Image;

use crate::rules::constraints::parsed_constraints;
use crate::rules::words::code;

/// Returns the image, or `None` if it is empty or unknown.
pub(super) fn image(service: &Service) -> Option<&Text> {
    known_items(&service.image).find(|it| !it.value.is_empty())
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

/// Returns the location for a finding about a service that the stack lacks: the key `services`.
pub(super) fn services_key(stack: &Stack) -> Option<Span> {
    let root = &stack.files.first()?.document.root;
    Some(root.as_map().and_then(|it| it.entry("services")).map_or(root.span(), |it| it.key.span))
}

/// Returns the name of the stack if it is a guess that no swarm confirms.
pub(super) fn guessed_stack<'a>(diff: &Diff<'a>, stack: &Stack) -> Option<&'a str> {
    (stack.unknown.name && !diff.running.is_whole).then_some(diff.name)
}

/// Returns the service's name in backticks.
pub(super) fn named(service: &Named<Service>) -> String {
    code(&service.name.value)
}

/// `deploy.mode`, `replicated` by default. An unknown mode is `unknown`, which equals no mode of Docker.
pub(super) fn mode(service: &Service) -> &str {
    match service.mode() {
        Field::Known(mode) if !mode.is_empty() => mode,
        Field::Known(_) | Field::Absent => "replicated",
        Field::Unknown(_) => "unknown",
    }
}

/// Whether the service may have one task on each node.
pub(super) fn may_be_global(service: &Service) -> bool {
    service.mode().may_be(|it| it.starts_with("global"))
}

/// Whether `max_replicas_per_node` may be 1.
pub(super) fn may_have_one_per_node(service: &Service) -> bool {
    service.max_replicas_per_node().may_be(|it| *it == 1)
}

/// Whether the name of the service may resolve to its tasks, as with `endpoint_mode: dnsrr`.
pub(super) fn may_skip_virtual_ip(service: &Service) -> bool {
    service.endpoint_mode().may_be(|it| it == "dnsrr")
}

/// Returns the number of replicas, or `None` if the service is not replicated or the number is
/// unknown.
pub(super) fn replicas(service: &Service) -> Option<u64> {
    if mode(service) != "replicated" {
        return None;
    }
    match service.replicas() {
        Field::Absent => Some(1),
        Field::Unknown(_) => None,
        Field::Known(it) => Some(it.value),
    }
}

/// Returns `update_config.order` if it is `start-first`.
pub(super) fn start_first(service: &Service) -> Option<&Text> {
    let Field::Known(order) = service.update_order() else { return None };
    (order.value == "start-first").then_some(order)
}

/// Whether an update may start the new task before it stops the old one.
pub(super) fn may_start_first(service: &Service) -> bool {
    service.update_order().may_be(|it| it == "start-first")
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
    let Field::Known(published) = Field::of(&port.published) else { return None };
    (text(port.mode.as_ref()) == "host" && published.value > 0).then_some(published.value)
}

/// Returns the location of a port's published number, or of the whole port if it has none.
pub(super) fn published_at(port: &Port) -> Place {
    port.published.as_ref().filter(|it| it.value > 0).map_or(port.place, |it| it.place)
}

/// Whether the name of one of the service's networks is unknown, so that it may be on any network.
pub(super) fn has_unknown_network(service: &Service) -> bool {
    has_unknown(service.networks.iter().map(|it| &it.name))
}

/// Returns the top-level declaration of a network.
pub(super) fn network<'a>(stack: &'a Stack, name: &str) -> Option<&'a Named<Network>> {
    stack.networks.iter().find(|it| it.name.value == name)
}

/// Whether the service may run once and end.
pub(super) fn may_be_job(service: &Service) -> bool {
    service.mode().may_be(|it| it.ends_with("-job"))
}

/// Whether a failed update is rolled back.
pub(super) fn rolls_back(service: &Service) -> bool {
    service.failure_action().is(|it| it == "rollback")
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

/// Whether a constraint may keep the tasks on nodes with Windows.
pub(super) fn may_be_on_windows(service: &Service) -> bool {
    service.constraints().iter().any(|it| {
        it.to_ascii_lowercase().contains("windows") || could_start_with(it, "node.platform.os")
    })
}

/// The value of an environment variable. `None` if it is missing or depends on an unset variable.
pub(super) fn variable<'a>(service: &'a Service, name: &str) -> Option<&'a Text> {
    let variable = service.environment.iter().find(|it| it.name.value == name)?;
    known_items(&variable.value).next()
}

/// Whether the name of an environment variable is unknown, or an env file was not read, so that the
/// service may have any variable.
pub(super) fn has_unknown_variable(service: &Service) -> bool {
    let is_read = |file: usize| service.environment.iter().any(|it| it.env_file == Some(file));
    has_unknown(service.environment.iter().map(|it| &it.name))
        || !(0..service.env_file.len()).all(is_read)
}

/// The last part of the image's repository, such as `sonarr` of `lscr.io/linuxserver/sonarr:4`.
pub(super) fn program(service: &Service) -> Option<&str> {
    image::repository(&image(service)?.value).rsplit('/').next()
}
