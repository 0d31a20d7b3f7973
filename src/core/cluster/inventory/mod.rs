//! Reads an inventory: a `nodes.yml` that was written by hand or by `nodes export`. Also accepts a
//! snapshot, or the output of `docker node inspect` or `docker node ls`.
//!
//! Start with `read`. `documents` parses the file into one tree, and `node`, `object`, `service` and `task`
//! read its sections through `reader`. `keys` lists the valid keys, for both the reader and the `schema`.

mod documents;
mod firewall;
mod ini;
mod keys;
mod misplaced;
mod node;
mod object;
mod reader;
mod schema;
mod service;
mod snapshot;
mod spelling;
mod table;
mod task;
#[cfg(test)]
mod tests;

pub use misplaced::proper_location;
pub use schema::json_schema;
pub use spelling::{is_key, reported_architecture};
pub use table::is_node_table;

use crate::cluster::inventory::documents::InventoryDocuments;
use crate::cluster::inventory::reader::{InventoryReader, InventoryRecord};
use crate::cluster::running::DeployedState;
use crate::cluster::snapshot::Snapshot;
use crate::cluster::{
    Cluster, Defaults, Firewall, Kind, NodeStatus, Problem, Settings, Twice, inspect,
};
use crate::source::{SourceId, Span, Spanned};
use crate::value::inventory_facts::InventoryFacts;
use crate::value::shared_paths::SharedPaths;
use crate::yaml::{self, Value};
use std::collections::BTreeMap;
use std::net::IpAddr;

/// Reads an inventory. Never fails: returns the usable part, and the problems in the order of the text.
pub fn read(source: SourceId, text: &str) -> (Cluster, Vec<Problem>) {
    let mut facts = InventoryFacts::default();
    let (cluster, problems) = read_text(source, text, &mut facts);
    facts.reported.leader = facts.reported.leader.or_else(|| written_leader(&cluster, text));
    (Cluster { facts, ..cluster }, problems)
}

/// Whether a text is printed by `docker node`, and is neither YAML nor JSON that describes nodes.
pub fn is_docker_listing(text: &str) -> bool {
    is_node_table(text) || inspect::unusable_output(SourceId::default(), text).is_some()
}

/// Returns the index of the node whose role is written as `Leader`, in a table or in YAML.
fn written_leader(cluster: &Cluster, text: &str) -> Option<u32> {
    let mut roles =
        cluster.nodes.iter().map(|it| text.get(it.role.span().range()).unwrap_or_default());
    let index = roles.position(|it| it.trim_matches(['"', '\'']).eq_ignore_ascii_case("leader"))?;
    Some(index as u32)
}

/// Reads a file that describes a swarm, which is the table of `docker node ls`, or else YAML or JSON. Returns the
/// usable part, and the problems in the order of the text. Further facts, such as `shared-paths`, go into `facts`.
fn read_text(source: SourceId, text: &str, facts: &mut InventoryFacts) -> (Cluster, Vec<Problem>) {
    if is_node_table(text) {
        facts.reported.is_node_table = true;
        return table::read(source, text);
    }
    if let Some(problem) = inspect::unusable_output(source, text) {
        return (Cluster::default(), vec![problem]);
    }

    let document = InventoryDocuments::read(source, text);
    if let Some(problem) = ini::wrong_format(source, text, &document) {
        return (Cluster::default(), vec![problem]);
    }

    let mut reader = InventoryReader { text, problems: document.errors.clone() };
    let cluster = any_format(&mut reader, &document.root, facts);

    for (key, first, again) in document.duplicates {
        reader.report(duplicate_key(&cluster, key, first, again), again);
    }
    // Report the nodes that share an ID or an address.
    duplicates(&mut reader, &cluster);

    let mut problems = reader.problems;
    // After a syntax error, other problems may be false.
    if !document.errors.is_empty() {
        problems.retain(|it| it.kind == Kind::Syntax);
    }
    problems.sort_by_key(|it| (it.span.start(), it.span.end()));
    (cluster, problems)
}

/// Recognizes the format of a file that describes a swarm, and reads it.
///
/// It can be the content of `nodes` without that key, the output of `docker node inspect`, a snapshot of the
/// Engine's responses, or a whole inventory. The first two can both be lists,
/// so the order of the checks matters.
fn any_format(
    reader: &mut InventoryReader,
    tree: &yaml::Node,
    facts: &mut InventoryFacts,
) -> Cluster {
    if has_only_nodes(tree) {
        let nodes = node::all(reader, "nodes", Some(tree), &Defaults::default());
        return Cluster { nodes, ..Cluster::default() };
    }

    // `docker node inspect` prints a JSON array.
    if matches!(tree.value, Value::List(_)) {
        let (cluster, problems) = inspect::nodes(tree);
        facts.reported.leader = inspect::leader(tree, &cluster);
        reader.problems.extend(problems);
        return cluster;
    }

    if snapshot::is_snapshot(tree) {
        let (mut cluster, problems) = snapshot::cluster(tree);
        facts.reported.leader = tree.get("nodes").and_then(|it| inspect::leader(it, &cluster));
        // Without its list of services, a snapshot has no state to compare a deploy with.
        let read = Snapshot::read(reader.text).ok().filter(|it| it.services.is_some());
        facts.reported.updated_at = read.iter().flat_map(Snapshot::update_times).collect();
        cluster.running = read.map(|it| Box::new(DeployedState::of_snapshot(&it)));
        reader.problems.extend(problems);
        return cluster;
    }

    root(reader, tree, facts)
}

/// Describes a key that is written twice, which may be the name of a node.
fn duplicate_key(cluster: &Cluster, key: String, first: Span, again: Span) -> Kind {
    let mut names = cluster.nodes.iter().map(|node| &node.name);
    if names.any(|name| name.value == key && [first, again].contains(&name.place.span)) {
        Kind::DuplicateNode { what: Twice::Name, value: key, first }
    } else {
        Kind::DuplicateKey { key, first }
    }
}

/// Whether a file has a top-level key of an inventory, and cannot be a stack file, which shares some of them.
pub fn has_section(text: &str) -> bool {
    let root = InventoryDocuments::read(SourceId::default(), text).root;
    let Some(map) = root.as_map() else { return false };

    let services = root.get("services").and_then(yaml::Node::as_map);
    let mut services = services.iter().flat_map(|it| &it.entries);
    let has_image = services.any(|it| it.node.get("image").is_some());

    !has_image && map.entries.iter().any(|it| is_section(&it.key.text))
}

fn is_section(key: &str) -> bool {
    keys::ROOT.iter().any(|it| spelling::is_key(key, it.name))
}

/// Whether a file has what belongs under `nodes`, without that key.
pub fn has_only_nodes(root: &yaml::Node) -> bool {
    let is_inspected =
        |item: &yaml::Node| ["ID", "Spec", "Description"].iter().any(|it| item.get(it).is_some());
    let is_top_level = |key: &str| key.starts_with("x-") || is_section(key);
    match &root.value {
        Value::List(items) => !items.iter().any(is_inspected),
        Value::Map(map) => {
            map.entries.iter().any(|it| it.key.text != "role" && node::has_role(&it.node))
                && !map.entries.iter().any(|it| is_top_level(&it.key.text))
        }
        _ => false,
    }
}

/// Reads a list of existing objects. Returns `None` if it is absent, or was not understood.
fn existing<T>(
    reader: &mut InventoryReader,
    root: InventoryRecord,
    key: &str,
    read: impl FnOnce(&mut InventoryReader, Option<&yaml::Node>) -> T,
) -> Option<T> {
    let node = root.raw(key)?;
    reader.whole(|reader| read(reader, Some(node)))
}

/// Reads all sections of an inventory such as `nodes.yml`. `shared-paths` goes into `facts`, and the rest into the
/// returned cluster.
fn root(reader: &mut InventoryReader, node: &yaml::Node, facts: &mut InventoryFacts) -> Cluster {
    let root = reader.record("the inventory", node, &keys::ROOT);
    let mut cluster = Cluster { settings: settings(reader, root), ..Cluster::default() };
    let (defaults, default_firewall) = defaults(reader, root);
    cluster.defaults = defaults;
    // Nodes can also be listed by their role, under `managers` and `workers`.
    for key in std::iter::once("nodes").chain(node::GROUPS.map(|(key, _)| key)) {
        cluster.nodes.extend(node::all(reader, key, root.get(key), &cluster.defaults));
    }
    for node in cluster.nodes.iter_mut().filter(|it| it.firewall.is_none()) {
        node.value.firewall.clone_from(&default_firewall);
    }

    read_shared_paths(reader, root, &mut facts.shared_paths);

    // A missing section means that its objects are unknown, but a key without a value means that there are none.
    cluster.secrets = existing(reader, root, "secrets", |reader, it| reader.texts("secrets", it));
    cluster.configs = existing(reader, root, "configs", |reader, it| reader.texts("configs", it));
    cluster.volumes = existing(reader, root, "volumes", object::volumes);
    cluster.networks = existing(reader, root, "networks", object::networks).map(Into::into);
    cluster.services =
        root.has("services").then(|| service::all(reader, root.raw("services")).into());
    let tasks = root.has("tasks").then(|| task::all(reader, root.raw("tasks"), &cluster));
    cluster.tasks = tasks.map(Into::into);
    cluster
}

fn settings(reader: &mut InventoryReader, root: InventoryRecord) -> Settings {
    let Some(node) = root.get("cluster") else { return Settings::default() };
    let record = reader.record("cluster", node, &keys::CLUSTER);
    let port = reader.number(record, "data_path_port", 1..=65535);
    let size = reader.number(record, "subnet_size", 1..=32);
    let mut pools = reader.texts("default_addr_pool", record.get("default_addr_pool"));
    pools.retain(|it| is_network(reader, "default_addr_pool", it));
    Settings {
        data_path_port: port.map(|port| port.map(|number| number as u16)),
        default_addr_pool: pools,
        subnet_size: size.map(|size| size.map(|bits| bits as u8)),
    }
}

/// Checks that a value is a subnet such as `10.0.0.0/8`, and reports it if not.
fn is_network(reader: &mut InventoryReader, key: &str, text: &Spanned<String>) -> bool {
    use crate::value::constraint::Address;
    let is = matches!(Address::read(&text.value), Some(Address::Network(_)));
    if !is {
        reader.bad(key, text.value.clone(), text.place.span);
    }
    is
}

/// Reads `defaults`. The firewall is separate, because the public [`Defaults`] cannot get another field.
fn defaults(reader: &mut InventoryReader, root: InventoryRecord) -> (Defaults, Option<Firewall>) {
    let Some(node) = root.get("defaults") else { return (Defaults::default(), None) };
    let record = reader.record("defaults", node, &keys::DEFAULTS);
    let defaults =
        Defaults { os: os(reader, record), arch: arch(reader, record), mtu: mtu(reader, record) };
    let firewall =
        record.get("firewall").and_then(|it| reader.whole(|reader| firewall::read(reader, it)));
    (defaults, firewall)
}

/// Reads an operating system, and spells it as a node would report it.
fn os(reader: &mut InventoryReader, record: InventoryRecord) -> Option<Spanned<String>> {
    let mut os = reader.text(record, "os")?;
    os.value.make_ascii_lowercase();
    Some(os)
}

/// Reads an architecture, and spells it as a node would report it.
fn arch(reader: &mut InventoryReader, record: InventoryRecord) -> Option<Spanned<String>> {
    let mut arch = reader.text(record, "arch")?;
    if let Some(reported) = reported_architecture(&arch.value) {
        reported.clone_into(&mut arch.value);
    }
    Some(arch)
}

fn mtu(reader: &mut InventoryReader, record: InventoryRecord) -> Option<Spanned<u32>> {
    reader.number(record, "mtu", 68..=65535).map(|mtu| mtu.map(|bytes| bytes as u32))
}

/// Adds the absolute paths of `shared-paths` to `shared`, and reports the others.
fn read_shared_paths(
    reader: &mut InventoryReader,
    root: InventoryRecord,
    shared: &mut SharedPaths,
) {
    for path in reader.texts("shared-paths", root.get("shared-paths")) {
        if path.value.starts_with('/') {
            shared.add(&path.value);
        } else {
            let message = format!("`shared-paths` needs absolute paths, not `{}`", path.value);
            let kind = Kind::BadValue { key: "shared-paths".to_owned(), text: path.value };
            reader.problems.push(Problem::new(kind, path.place.span).with_message(message));
        }
    }
}

/// Reports nodes that share an ID or an address.
fn duplicates(reader: &mut InventoryReader, cluster: &Cluster) {
    let mut ids: BTreeMap<&str, Span> = BTreeMap::new();
    let mut addresses: BTreeMap<IpAddr, Span> = BTreeMap::new();
    for node in &cluster.nodes {
        let span = |it: &Spanned<String>| it.place.span;
        let first = *ids.entry(&node.id.value).or_insert(span(&node.id));
        if first != span(&node.id) {
            let value = node.id.value.clone();
            reader.report(Kind::DuplicateNode { what: Twice::Id, value, first }, span(&node.id));
        }

        // A machine that has joined again has the address of its old entry, which is down.
        if node.state.value != NodeStatus::Ready {
            continue;
        }
        let Ok(address) = node.address.value.parse::<IpAddr>() else { continue };
        let first = *addresses.entry(address.to_canonical()).or_insert(span(&node.address));
        if first != span(&node.address) {
            let value = node.address.value.clone();
            let kind = Kind::DuplicateNode { what: Twice::Address, value, first };
            reader.report(kind, span(&node.address));
        }
    }
}
