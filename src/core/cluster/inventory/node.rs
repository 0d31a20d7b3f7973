//! Reads the `nodes` section of an inventory.

use crate::cluster::inventory::keys::{CSI, NODE, RESERVED};
use crate::cluster::inventory::reader::{InventoryReader, InventoryRecord};
use crate::cluster::inventory::{firewall, spelling};
use crate::cluster::{
    Amount, Availability, Csi, Defaults, Generic, Kind, Node, NodeStatus, Platform, Plugin,
};
use crate::source::{Named, Spanned, ValueLocation};
use crate::value::constraint::Role;
use crate::yaml::{self, Entry, Value};
use std::collections::BTreeMap;
use std::net::IpAddr;

/// The keys whose nodes have a role without saying so.
pub(super) const GROUPS: [(&str, Role); 2] =
    [("managers", Role::Manager), ("workers", Role::Worker)];

/// Reads a list of nodes, or a mapping from their names.
pub(super) fn all(
    reader: &mut InventoryReader,
    key: &str,
    nodes: Option<&yaml::Node>,
    defaults: &Defaults,
) -> Vec<Named<Node>> {
    let mut found: Vec<_> = if let Some(items) = nodes.and_then(yaml::Node::as_list) {
        items.iter().filter_map(|it| read_list_item(reader, it, defaults)).collect()
    } else {
        let entries = reader.entries(key, nodes).iter();
        entries.flat_map(|it| of_entry(reader, it, defaults)).collect()
    };

    infer_roles(reader, key, &mut found);
    found
}

/// Decides the role of each node that has none, or has the ambiguous `role: follower`. `key` is the section of the
/// inventory that lists the `nodes`.
///
/// In the sections `managers` and `workers`, such a node gets the role of its section. In `nodes`, it stays a worker,
/// except that a follower is a manager if another node has `role: worker`.
fn infer_roles(reader: &InventoryReader, key: &str, nodes: &mut [Named<Node>]) {
    // The parsed role cannot tell `worker` from `follower` or from a missing key, so look at the file's text.
    let written_role = |node: &Node| {
        let written = reader.text.get(node.role.span().range()).unwrap_or_default();
        written.trim_matches(['"', '\'']).to_ascii_lowercase()
    };
    let of_group = GROUPS.iter().find(|(group, _)| *group == key);
    // Next to workers, `follower` is Raft's word for a manager that does not lead.
    let has_workers = nodes.iter().any(|node| written_role(node) == "worker");

    for node in nodes {
        match (written_role(node).as_str(), of_group) {
            ("" | "follower", Some((_, role))) => {
                node.value.role = Spanned::new(*role, node.name.place);
            }
            ("follower", None) if has_workers => node.value.role.value = Role::Manager,
            _ => {}
        }
    }
}

/// Reads a node under its name, or the list of a group such as `managers`.
fn of_entry(reader: &mut InventoryReader, entry: &Entry, defaults: &Defaults) -> Vec<Named<Node>> {
    if entry.node.as_list().is_some() && GROUPS.iter().any(|(group, _)| *group == entry.key.text) {
        return all(reader, &entry.key.text, Some(&entry.node), defaults);
    }
    vec![keyed(reader, entry, defaults)]
}

/// Reads a name with the mapping of its node, or with only its role.
fn keyed(reader: &mut InventoryReader, entry: &Entry, defaults: &Defaults) -> Named<Node> {
    let name = Spanned::new(entry.key.text.clone(), ValueLocation::at(entry.key.span));
    if entry.node.as_text().is_none() {
        let record = reader.record(&name.value, &entry.node, &NODE);
        return read_node(reader, name, record, defaults);
    }
    let mut node = read_node(reader, name, InventoryRecord::default(), defaults);
    node.value.role = role(reader, &entry.node).unwrap_or_default();
    node
}

/// Whether a value is a role, or a mapping that has one.
pub(super) fn has_role(node: &yaml::Node) -> bool {
    let word = node.get("role").unwrap_or(node).as_text().unwrap_or_default().to_ascii_lowercase();
    matches!(spelling::word(&word).unwrap_or(&word), "manager" | "worker")
}

/// Reads a list item, which is a name, a mapping with a `name` key, or a mapping from one name.
///
/// For example, `- web1`, `- {name: web1, role: manager}` and `- web1: manager` each describe the node `web1`.
/// Returns `None`, and reports why, if the item has no usable name.
fn read_list_item(
    reader: &mut InventoryReader,
    node: &yaml::Node,
    defaults: &Defaults,
) -> Option<Named<Node>> {
    // `- web1: {role: manager}` names a node. `- labels: {zone: a}` has the same shape, but its key is one of a
    // node's settings.
    if let Some([only]) = node.as_map().map(|it| &it.entries[..])
        && (only.node.as_map().is_some() || has_role(&only.node))
        && !NODE.iter().any(|it| spelling::is_key(&only.key.text, it.name))
    {
        return Some(keyed(reader, only, defaults));
    }

    let (record, name) = if node.as_text().is_some() {
        (InventoryRecord::default(), Some(node))
    } else {
        let record = reader.record("a node", node, &NODE);
        // The record accepts `name` as another spelling of `hostname`.
        (record, ["hostname", "id", "host"].into_iter().find_map(|it| record.get(it)))
    };

    let Some(name) = name else {
        reader.report(Kind::MissingKey { key: "name" }, node.span());
        return None;
    };
    let name = reader.text_of("name", name)?;
    Some(read_node(reader, name, record, defaults))
}

pub(super) fn named<T>(entry: &Entry, value: T) -> Named<T> {
    let name = Spanned::new(entry.key.text.clone(), ValueLocation::at(entry.key.span));
    Named { name, value }
}

/// Reads the settings of one node in an inventory. Its ID and hostname default to its `name`, and `defaults`
/// supplies the platform and the MTU. Invalid values are reported to `reader`, and treated as absent.
fn read_node(
    reader: &mut InventoryReader,
    name: Spanned<String>,
    record: InventoryRecord,
    defaults: &Defaults,
) -> Named<Node> {
    let mut node = Node {
        platform: platform(reader, record, defaults),
        id: reader.text(record, "id").unwrap_or_else(|| name.clone()),
        hostname: reader.text(record, "hostname").unwrap_or_else(|| name.clone()),
        role: record.get("role").and_then(|it| role(reader, it)).unwrap_or_default(),
        availability: reader
            .word(record, "availability", &Availability::WORDS, Availability::read)
            .unwrap_or_default(),
        state: reader
            .word(record, "state", &NodeStatus::WORDS, NodeStatus::read)
            .unwrap_or_default(),
        address: address(reader, record).unwrap_or_default(),
        engine: reader.scalar(record, "engine"),
        zone: reader.scalar(record, "zone"),
        host: reader.scalar(record, "host"),
        mtu: super::mtu(reader, record).or_else(|| defaults.mtu.clone()),
        generic_resources: generic(reader, record.get("generic_resources")),
        // `whole` drops a firewall that has lost a rule to an error, because its other rules alone would mislead.
        firewall: record
            .get("firewall")
            .and_then(|it| reader.whole(|reader| firewall::read(reader, it))),
        ..Node::default()
    };

    read_resources(reader, record, &mut node);
    read_labels(reader, record, &mut node);
    read_plugins(reader, record, &mut node);
    node.correct_unspecified_address(None);
    Named { name, value: node }
}

fn platform(
    reader: &mut InventoryReader,
    record: InventoryRecord,
    defaults: &Defaults,
) -> Option<Platform> {
    let os = super::os(reader, record).or_else(|| defaults.os.clone());
    let os = os.map_or_else(|| "linux".to_owned(), |it| it.value);
    let arch = super::arch(reader, record).or_else(|| defaults.arch.clone());
    let arch = arch.map_or_else(|| "x86_64".to_owned(), |it| it.value);

    // An empty `os` and `arch` represent a node that has not reported its description.
    if os.is_empty() && arch.is_empty() { None } else { Some(Platform { os, arch }) }
}

/// Reads the CPUs and the memory of a node, and the part that its system needs.
fn read_resources(reader: &mut InventoryReader, record: InventoryRecord, node: &mut Node) {
    let resources = record.get("resources").map(|it| reader.record("resources", it, &RESERVED));
    let resources = resources.unwrap_or_default();
    node.nano_cpus = cpus(reader, record).or(reader.cpus(resources, "cpus"));
    node.memory_bytes = memory(reader, record).or(reader.memory(resources, "memory"));

    if let Some(reserved) = record.get("reserved") {
        let record = reader.record("reserved", reserved, &RESERVED);
        node.reserved_nano_cpus = reader.cpus(record, "cpus");
        node.reserved_memory_bytes = reader.memory(record, "memory");
    }
}

fn read_labels(reader: &mut InventoryReader, record: InventoryRecord, node: &mut Node) {
    for key in ["labels", "engine_labels"] {
        for (place, name, value) in reader.labels(key, record.get(key)) {
            let map = if key == "labels" { &mut node.labels } else { &mut node.engine_labels };
            map.insert(name.clone(), value.value.clone());
            node.label_places.push(Named { name: Spanned::new(name, place), value });
        }
    }
}

/// Reads the Engine plugins and the CSI drivers of a node.
fn read_plugins(reader: &mut InventoryReader, record: InventoryRecord, node: &mut Node) {
    let plugins = reader.whole(|reader| {
        let texts = reader.texts("plugins", record.get("plugins"));
        texts.into_iter().filter_map(|it| plugin(reader, &it)).collect()
    });
    node.plugins = record.get("plugins").and(plugins);

    let csi = reader.items("csi", record.get("csi"));
    node.csi = csi.iter().map(|it| driver(reader, it)).collect();
}

fn role(reader: &mut InventoryReader, node: &yaml::Node) -> Option<Spanned<Role>> {
    reader.word_of("role", node, &["worker", "manager"], |word| match word {
        "worker" => Some(Role::Worker),
        "manager" => Some(Role::Manager),
        _ => None,
    })
}

fn address(reader: &mut InventoryReader, record: InventoryRecord) -> Option<Spanned<String>> {
    let text = reader.text(record, "address")?;
    if text.value.parse::<IpAddr>().is_err() {
        reader.bad("address", text.value, text.place.span);
        return None;
    }
    Some(text)
}

/// Reads `nano_cpus` or else `cpus`, in billionths of a CPU.
pub(super) fn cpus(reader: &mut InventoryReader, record: InventoryRecord) -> Option<Spanned<i64>> {
    let exact = reader.number(record, "nano_cpus", 0..=i64::MAX as u64);
    let cpus = reader.cpus(record, "cpus");
    exact.map(|field| field.map(|nano_cpus| nano_cpus as i64)).or(cpus)
}

/// Reads `memory_bytes` or else `memory`, in bytes.
pub(super) fn memory(
    reader: &mut InventoryReader,
    record: InventoryRecord,
) -> Option<Spanned<i64>> {
    let exact = reader.number(record, "memory_bytes", 0..=i64::MAX as u64);
    let memory = reader.memory(record, "memory");
    exact.map(|field| field.map(|bytes| bytes as i64)).or(memory)
}

/// Reads `generic_resources`, which maps each kind to a count or a list of names.
///
/// For example, `{gpu: 2}` and `{gpu: [a, b]}` both offer two GPUs for services to reserve. An invalid entry, such
/// as a negative count, is reported and skipped.
pub(super) fn generic(reader: &mut InventoryReader, node: Option<&yaml::Node>) -> Vec<Generic> {
    let mut found = Vec::new();
    for entry in reader.entries("generic_resources", node) {
        let kind = entry.key.text.clone();
        let amount = match &entry.node.value {
            Value::Int(it) if *it >= 0 => Amount::Count(*it),
            Value::List(_) => {
                let names = reader.texts(&kind, Some(&entry.node));
                Amount::Named(names.into_iter().map(|it| it.value).collect())
            }
            Value::Int(it) => {
                reader.bad(&kind, it.to_string(), entry.node.span());
                continue;
            }
            _ => {
                let wanted = "a count or a list of names";
                let found = "something else";
                let kind = Kind::WrongType { key: kind, wanted, found };
                reader.report(kind, entry.node.span());
                continue;
            }
        };
        found.push(Generic { kind, amount });
    }
    found
}

/// Parses a plugin such as `volume/local`. The type is case-insensitive.
fn plugin(reader: &mut InventoryReader, text: &Spanned<String>) -> Option<Plugin> {
    let known = ["Volume", "Network", "Log", "Authorization"];
    let found = text.value.split_once('/').and_then(|(kind, name)| {
        let kind = known.iter().find(|it| it.eq_ignore_ascii_case(kind))?;
        Some(Plugin { kind: (*kind).to_owned(), name: name.to_owned() })
    });
    if found.is_none() {
        reader.bad("plugins", text.value.clone(), text.place.span);
    }
    found
}

fn driver(reader: &mut InventoryReader, node: &yaml::Node) -> Csi {
    let record = reader.record("csi", node, &CSI);
    let topology = reader.labels("topology", record.get("topology"));
    Csi {
        plugin: reader.text(record, "plugin").map_or_default(|it| it.value),
        topology: plain(topology),
    }
}

pub(super) fn plain(
    labels: Vec<(ValueLocation, String, Spanned<String>)>,
) -> BTreeMap<String, String> {
    labels.into_iter().map(|(_, name, value)| (name, value.value)).collect()
}
