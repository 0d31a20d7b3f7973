//! Queries about a service that several rules share.

pub use crate::behavior::calls::command_line;
pub(crate) use crate::behavior::calls::networks::{DEFAULT_NETWORK, attached_network_keys};
pub(crate) use crate::behavior::execution::has_unknown_option;

use std::collections::BTreeMap;

use swarm_plan_core::image::{self, RecognizedImage};
use swarm_plan_core::plan::diff::Diff;
use swarm_plan_core::source::{Named, Span, ValueLocation};
use swarm_plan_core::stack::field::{
    FieldValue, could_start_with, has_unknown, known_items, known_start,
};
use swarm_plan_core::stack::model::{Port, Text, UpdateConfig, text};
use swarm_plan_core::stack::nodes::HoldsOnNodes;
use swarm_plan_core::stack::{Network, Service, Stack};
use swarm_plan_core::value::constraint::{Key, Operator};
use swarm_plan_core::value::image::Image;
use swarm_plan_core::value::keyword::{ServiceMode, UpdateOrder};

use crate::behavior::constraints::parsed_constraints;
use crate::behavior::message_format::backticked;

/// Returns the image, or `None` if it is empty or unknown.
pub(crate) fn resolved_image_text(service: &Service) -> Option<&Text> {
    known_items(&service.image).find(|it| !it.value.is_empty())
}

/// Returns the image as written and as parsed, or `None` if it is incomplete or invalid.
pub(crate) fn parsed_image_reference(service: &Service) -> Option<(&Text, &Image)> {
    Some((resolved_image_text(service)?, service.reference.as_ref()?))
}

/// Returns whether an image is one of Docker's official images, which have no health check.
pub(crate) fn is_official(image: &Text) -> bool {
    image::is_official(image::image_repository_name(&image.value))
}

/// Returns the built-in facts about the service's image, if it is a known product.
pub(crate) fn recognized_image(service: &Service) -> Option<RecognizedImage<'_>> {
    image::recognize_image(&resolved_image_text(service)?.value)
}

/// Returns the location for a finding about a whole service: its image, or else its name.
pub(crate) fn service_report_location(service: &Named<Service>) -> ValueLocation {
    service.image.as_ref().map_or(service.name.place, |it| it.place)
}

/// Returns the location for a finding about a service that the stack lacks: the key `services`.
pub(crate) fn services_key_span(stack: &Stack) -> Option<Span> {
    let root = &stack.files.first()?.document.root;
    Some(root.as_map().and_then(|it| it.entry("services")).map_or(root.span(), |it| it.key.span))
}

/// Returns the name of the stack if it is a guess that no swarm confirms.
pub(crate) fn unconfirmed_stack_name<'a>(diff: &Diff<'a>, stack: &Stack) -> Option<&'a str> {
    (stack.unknown.name && !diff.running.is_real_swarm()).then_some(diff.name)
}

/// Returns the service's name in backticks.
pub(crate) fn backticked_name(service: &Named<Service>) -> String {
    backticked(&service.name.value)
}

/// Whether the service may have one task on each node.
pub(crate) fn may_be_global(service: &Service) -> bool {
    service.mode().may_be(|it| ServiceMode::looks_global(it))
}

/// Whether `max_replicas_per_node` may be 1.
pub(crate) fn may_have_one_per_node(service: &Service) -> bool {
    service.max_replicas_per_node().may_be(|it| *it == 1)
}

/// Whether some replicas may stay pending if only one node can run the service, because of `max_replicas_per_node` or
/// a port in host mode.
pub(crate) fn needs_several_nodes(service: &Service) -> bool {
    let count = known_replica_count(service);
    let exceeds = |most: u64| most > 0 && count.is_none_or(|it| it > most);
    let has_host_port = service.ports.iter().any(|it| host_port(it).is_some());
    let is_limited = match service.max_replicas_per_node() {
        FieldValue::Absent => false,
        FieldValue::Unknown(_) => exceeds(1),
        FieldValue::Known(most) => exceeds(most.value),
    };
    is_limited || (has_host_port && exceeds(1))
}

/// Whether the name of the service may resolve to its tasks, as with `endpoint_mode: dnsrr`.
pub(crate) fn may_skip_virtual_ip(service: &Service) -> bool {
    service.endpoint_mode().may_be(|it| it == "dnsrr")
}

/// Returns the number of replicas, or `None` if the service is not replicated or the number is
/// unknown.
pub fn known_replica_count(service: &Service) -> Option<u64> {
    if service.known_mode() != Some(ServiceMode::Replicated) {
        return None;
    }
    match service.replicas() {
        FieldValue::Absent => Some(1),
        FieldValue::Unknown(_) => None,
        FieldValue::Known(it) => Some(it.value),
    }
}

/// Whether the service has several replicas, or is global and can use several nodes.
pub(crate) fn has_several_tasks(service: &Named<Service>, stack: &Stack) -> bool {
    known_replica_count(service).is_some_and(|it| it > 1)
        || (service.is_global()
            && stack.context.nodes.has_several_nodes_for(service) == HoldsOnNodes::Yes)
}

/// Returns `update_config.order` if it is `start-first`.
pub(crate) fn start_first_setting(service: &Service) -> Option<&Text> {
    let FieldValue::Known(order) = service.update_order() else { return None };
    (UpdateOrder::parse(order) == Some(UpdateOrder::StartFirst)).then_some(order)
}

/// Whether an update may start the new task before it stops the old one.
pub(crate) fn may_start_first(service: &Service) -> bool {
    service.update_order().may_be(|it| UpdateOrder::parse(it) == Some(UpdateOrder::StartFirst))
}

/// Whether a constraint names the one node that may run the service. `node.hostname == ${DB_NODE}` does, whatever its
/// value is.
pub fn has_one_node(service: &Named<Service>) -> bool {
    let names_known_node = parsed_constraints(service).iter().any(|it| {
        let is_unique = match it.constraint.key {
            Key::Id | Key::Hostname => true,
            // `node.ip == 10.0.0.0/24` allows every node in that subnet.
            Key::Ip => it.constraint.value.text.split_once('/').is_none_or(|(address, bits)| {
                bits == if address.contains(':') { "128" } else { "32" }
            }),
            _ => false,
        };
        is_unique && it.constraint.operator == Operator::Equal
    });
    let mut unknown_comparisons =
        service.constraints().iter().filter_map(|it| known_start(it)?.split_once("=="));
    names_known_node
        || unknown_comparisons.any(|(key, _)| matches!(key.trim(), "node.hostname" | "node.id"))
}

/// Returns the published number of a port in host mode.
pub(crate) fn host_port(port: &Port) -> Option<u32> {
    let FieldValue::Known(published) = FieldValue::of(&port.published) else { return None };
    (text(port.mode.as_ref()) == "host" && published.value > 0).then_some(published.value)
}

/// Returns the location of a port's published number, or of the whole port if it has none. `${PORT}:5432` is published
/// whatever `PORT` is, so its location is that of the target.
pub(crate) fn published_port_location(port: &Port) -> ValueLocation {
    match (FieldValue::of(&port.published), FieldValue::of(&port.target)) {
        (FieldValue::Unknown(_), FieldValue::Known(target)) => target.place,
        _ => port.published.as_ref().filter(|it| it.value > 0).map_or(port.place, |it| it.place),
    }
}

/// Whether the name of one of the service's networks is unknown, so that it may be on any network.
pub fn has_unknown_network(service: &Service) -> bool {
    has_unknown(service.networks.iter().map(|it| &it.name))
}

/// Returns the top-level declaration of a network.
pub fn network<'a>(stack: &'a Stack, name: &str) -> Option<&'a Named<Network>> {
    stack.networks.iter().find(|it| it.name.value == name)
}

/// Whether the service may run once and end.
pub(crate) fn may_be_job(service: &Service) -> bool {
    service.mode().may_be(|it| ServiceMode::looks_like_job(it))
}

/// Whether a failed update is rolled back.
pub(crate) fn rolls_back(service: &Service) -> bool {
    service.failure_action().is(|it| it == "rollback")
}

/// Returns `deploy.update_config`.
pub(crate) fn update_config_of(service: &Service) -> Option<&UpdateConfig> {
    service.deploy.as_ref()?.update_config.as_ref()
}

/// Whether the file gives the service a health check, or the image is known to have one.
pub(crate) fn has_known_healthcheck(service: &Named<Service>, stack: &Stack) -> bool {
    service.healthcheck.as_ref().is_some_and(|it| !it.test.is_empty())
        || stack.images.health_check(service).is_some()
}

/// The services on each network.
pub fn users(stack: &Stack) -> BTreeMap<&str, Vec<&Named<Service>>> {
    let mut found: BTreeMap<&str, Vec<_>> = BTreeMap::new();
    for service in &stack.services {
        for name in attached_network_keys(service) {
            found.entry(name).or_default().push(service);
        }
    }
    found
}

/// Whether a constraint may keep the tasks on nodes with Windows.
pub(crate) fn may_be_on_windows(service: &Service) -> bool {
    service.constraints().iter().any(|it| {
        it.to_ascii_lowercase().contains("windows") || could_start_with(it, "node.platform.os")
    })
}

/// The value of an environment variable. `None` if it is missing or depends on an unset variable.
pub(crate) fn known_env_value<'a>(service: &'a Service, name: &str) -> Option<&'a Text> {
    let variable = service.environment.iter().find(|it| it.name.value == name)?;
    known_items(&variable.value).next()
}

/// Whether the name of an environment variable is unknown, or an env file was not read, so that the
/// service may have any variable.
pub(crate) fn has_unknown_variable(service: &Service) -> bool {
    let is_read = |file: usize| service.environment.iter().any(|it| it.env_file == Some(file));
    has_unknown(service.environment.iter().map(|it| &it.name))
        || !(0..service.env_file.len()).all(is_read)
}

/// The last part of the image's repository, such as `sonarr` of `lscr.io/linuxserver/sonarr:4`.
pub(crate) fn image_basename(service: &Service) -> Option<&str> {
    image::image_repository_name(&resolved_image_text(service)?.value).rsplit('/').next()
}
