//! Reads the `services` section of an inventory, in the short form or as `docker service inspect`
//! prints it.

use crate::cluster::inventory::keys::{PUBLISHED, RESERVATIONS, SERVICE};
use crate::cluster::inventory::node::{cpus, generic, memory, named};
use crate::cluster::inventory::reader::{InventoryReader, InventoryRecord};
use crate::cluster::{Amount, Generic, Kind, ListedService, Problem};
use crate::source::{Named, Spanned, ValueLocation};
use crate::swarm::spec::{
    DiscreteResource, EndpointSpec, GenericResource, Mode, NetworkAttachment, Placement,
    PortConfig, Reservations, Resources, ServiceSpec, TaskSpec,
};
use crate::value::keyword::ServiceMode;
use crate::yaml::{Node, Value};

pub(super) fn all(reader: &mut InventoryReader, node: Option<&Node>) -> Vec<Named<ListedService>> {
    if let Some(list) = node.and_then(Node::as_list) {
        return list.iter().filter_map(|it| listed(reader, it)).collect();
    }
    let entries = reader.entries("services", node);
    entries.iter().filter_map(|it| Some(named(it, one(reader, &it.key.text, &it.node)?))).collect()
}

/// Like [`inspected`], but reports an invalid service to `reader`.
fn listed(reader: &mut InventoryReader, node: &Node) -> Option<Named<ListedService>> {
    inspected(node).map_err(|it| reader.problems.push(it)).ok()
}

/// Reads a service in the format of `docker service inspect`.
pub(super) fn inspected(node: &Node) -> Result<Named<ListedService>, Problem> {
    let value = read(node)?;
    let name = Spanned::new(value.spec.name.clone(), ValueLocation::at(node.span()));
    Ok(Named { name, value })
}

fn one(reader: &mut InventoryReader, name: &str, node: &Node) -> Option<ListedService> {
    let is_full = ["Spec", "TaskTemplate", "Mode"].iter().any(|it| node.get(it).is_some());
    let mut service = if is_full { full(reader, node)? } else { short(reader, name, node) };
    name.clone_into(&mut service.spec.name);
    Some(service)
}

fn full(reader: &mut InventoryReader, node: &Node) -> Option<ListedService> {
    read(node).map_err(|it| reader.problems.push(it)).ok()
}

fn read(node: &Node) -> Result<ListedService, Problem> {
    let spec = node.get("Spec").unwrap_or(node);
    let spec = serde_json::from_value::<ServiceSpec>(json(spec)).map_err(|error| {
        let message = format!("{}: {error}", Kind::BadSpec);
        Problem::new(Kind::BadSpec, node.span()).with_message(message)
    })?;
    let id = node.get("ID").and_then(Node::as_text).unwrap_or_default().to_owned();
    Ok(ListedService { spec, id, is_short: false })
}

/// Converts a YAML tree to JSON, omitting null fields. The YAML parser limits the recursion depth.
fn json(node: &Node) -> serde_json::Value {
    match &node.value {
        Value::Null => serde_json::Value::Null,
        Value::Bool(it) => (*it).into(),
        Value::Int(it) => (*it).into(),
        Value::Uint(it) => (*it).into(),
        // Some programs write integers as floats, such as `4.0`. Those are exact up to 2^53, which is just above 9e15.
        Value::Float(it) if it.fract() == 0.0 && it.abs() < 9e15 => (*it as i64).into(),
        Value::Float(it) => (*it).into(),
        Value::Timestamp(it) => it.rfc3339.clone().into(),
        Value::Text(it) => it.clone().into(),
        Value::List(items) => items.iter().map(json).collect(),
        Value::Map(map) => {
            // Go writes null for empty slices and maps.
            let entries = map.entries.iter().filter(|it| !it.node.is_null());
            entries.map(|it| (it.key.text.clone(), json(&it.node))).collect()
        }
    }
}

/// Reads a service in the short form, such as `{image: nginx, replicas: 2}`, as a partial spec.
///
/// The short form describes another service of the swarm well enough to place tasks around it. `is_short` records that
/// the omitted fields are unknown, and not unset. The spec gets no name here, and `name` only appears in errors.
fn short(reader: &mut InventoryReader, name: &str, node: &Node) -> ListedService {
    let record = reader.record(name, node, &SERVICE);
    let mut task_template = TaskSpec {
        placement: Some(Placement {
            constraints: values(reader.texts("constraints", record.get("constraints"))),
            max_replicas: number(reader, record, "max_replicas_per_node").unwrap_or_default(),
            ..Placement::default()
        }),
        resources: reservations(reader, record),
        networks: values(reader.texts("networks", record.get("networks")))
            .into_iter()
            .map(|target| NetworkAttachment { target, ..NetworkAttachment::default() })
            .collect(),
        ..TaskSpec::default()
    };

    let image = reader.text(record, "image").map(|it| it.value);
    task_template.container_spec.image = image.unwrap_or_default();

    let ports = reader.items("ports", record.get("ports"));
    let ports: Vec<_> = ports.iter().map(|it| port(reader, it)).collect();
    let endpoint_spec =
        (!ports.is_empty()).then(|| EndpointSpec { ports, ..EndpointSpec::default() });

    let mode = mode(reader, record);
    let spec = ServiceSpec { task_template, mode, endpoint_spec, ..ServiceSpec::default() };
    ListedService { spec, id: String::new(), is_short: true }
}

fn values(texts: Vec<Spanned<String>>) -> Vec<String> {
    texts.into_iter().map(|it| it.value).collect()
}

fn number(reader: &mut InventoryReader, record: InventoryRecord, key: &str) -> Option<u64> {
    reader.number(record, key, 0..=i64::MAX as u64).map(|it| it.value)
}

fn mode(reader: &mut InventoryReader, record: InventoryRecord) -> Mode {
    let replicas = number(reader, record, "replicas");
    let mode = reader.word(record, "mode", ServiceMode::KEYWORDS, ServiceMode::parse);
    Mode::new(mode.map_or(ServiceMode::Replicated, |it| it.value), replicas)
}

/// Reads the `reservations` of a service in an inventory, into the form of the Engine API, where 0 means unset.
fn reservations(reader: &mut InventoryReader, record: InventoryRecord) -> Option<Resources> {
    let record = reader.record("reservations", record.get("reservations")?, &RESERVATIONS);
    // A service can only reserve a number of units, so a list of named ones stands for its length.
    let count = |it: Generic| match it.amount {
        Amount::Count(value) => (it.kind, value),
        Amount::Named(names) => (it.kind, names.len() as i64),
    };
    let resource = |(kind, value)| GenericResource {
        named_resource_spec: None,
        discrete_resource_spec: Some(DiscreteResource { kind, value }),
    };

    let generic = generic(reader, record.get("generic_resources")).into_iter().map(count);
    let reservations = Reservations {
        generic_resources: generic.map(resource).collect(),
        nano_cpus: cpus(reader, record).map_or(0, |it| it.value),
        memory_bytes: memory(reader, record).map_or(0, |it| it.value),
    };
    Some(Resources { reservations: Some(reservations), ..Resources::default() })
}

/// Reads a published port of a service in an inventory, such as `{published: 80, mode: host}`. A missing or invalid key
/// becomes 0 or an empty string, which mean unset in the Engine API.
fn port(reader: &mut InventoryReader, node: &Node) -> PortConfig {
    let record = reader.record("ports", node, &PUBLISHED);
    let mut port = |key| reader.number(record, key, 1..=65535).map_or(0, |it| it.value as u32);
    let published_port = port("published");
    let target_port = port("target");

    let mut word = |key, known: &[&'static str]| {
        let read = |word: &str| known.contains(&word).then(|| word.to_owned());
        reader.word(record, key, known, read).map_or_default(|it| it.value)
    };
    PortConfig {
        name: String::new(),
        protocol: word("protocol", &["tcp", "udp", "sctp"]),
        target_port,
        published_port,
        publish_mode: word("mode", &["ingress", "host"]),
    }
}
