//! Reads the `tasks` section of an inventory.

use crate::cluster::inventory::keys::TASK;
use crate::cluster::inventory::reader::{InventoryReader, InventoryRecord};
use crate::cluster::{Cluster, Kind, ListedTask, TaskState};
use crate::source::Spanned;
use crate::yaml::Node;
use rustc_hash::FxHashMap;
use std::collections::BTreeSet;

/// The maximum `count` of one entry.
pub(super) const MAX_COUNT: u64 = 1_000_000;

/// Maps the name, ID and hostname of each node to its index.
fn node_indexes(cluster: &Cluster) -> FxHashMap<&str, usize> {
    // The name of a node takes precedence over the ID or the hostname of another.
    let mut nodes: FxHashMap<&str, usize> = FxHashMap::default();
    for (index, node) in cluster.nodes.iter().enumerate() {
        nodes.entry(&node.name.value).or_insert(index);
    }
    for (index, node) in cluster.nodes.iter().enumerate() {
        nodes.entry(&node.id.value).or_insert(index);
        nodes.entry(&node.hostname.value).or_insert(index);
    }
    nodes
}

/// Reads the inventory's `tasks`, such as `- {service: shop_web, node: web1}`, and reports those whose node or
/// service is not in `cluster`. They stay in the result, but one with an unknown node has no `node_index`.
pub(super) fn all(
    reader: &mut InventoryReader,
    node: Option<&Node>,
    cluster: &Cluster,
) -> Vec<ListedTask> {
    let nodes = node_indexes(cluster);
    let services: Option<BTreeSet<&str>> = cluster
        .services
        .as_ref()
        .map(|listed| listed.iter().map(|it| it.name.value.as_str()).collect());

    let items = reader.items("tasks", node);
    let mut tasks: Vec<ListedTask> = items.iter().filter_map(|it| read_task(reader, it)).collect();
    for task in &mut tasks {
        task.node_index = nodes.get(task.node.value.as_str()).copied();
        if task.node_index.is_none() {
            let name = task.node.value.clone();
            reader.report(Kind::UnknownNode { name }, task.node.place.span);
        }

        // If the inventory doesn't list services, any name may be right.
        let Some(services) = &services else { continue };
        if !services.contains(task.service.value.as_str()) {
            let name = task.service.value.clone();
            reader.report(Kind::UnknownService { name }, task.service.place.span);
        }
    }
    tasks
}

/// Reads an item of the inventory's `tasks`, such as `{service: shop_web, node: web1}`. The caller looks up its
/// `node_index`.
fn read_task(reader: &mut InventoryReader, node: &Node) -> Option<ListedTask> {
    let record = reader.record("tasks", node, &TASK);
    // Skip an empty item, and one whose wrong type `record` has reported, instead of reporting its keys as missing.
    node.as_map()?;
    let max_slot = i64::MAX as u64;
    let task = ListedTask {
        service: required(reader, record, "service", node)?,
        node: required(reader, record, "node", node)?,
        node_index: None,
        slot: reader.number(record, "slot", 0..=max_slot).map(|it| it.value),
        count: reader.number(record, "count", 0..=MAX_COUNT).map_or(1, |it| it.value),
        state: state(reader, record, "state"),
        desired: state(reader, record, "desired_state"),
    };
    Some(task)
}

fn required(
    reader: &mut InventoryReader,
    record: InventoryRecord,
    key: &'static str,
    node: &Node,
) -> Option<Spanned<String>> {
    if record.get(key).is_none() {
        reader.report(Kind::MissingKey { key }, node.span());
    }
    reader.text(record, key)
}

fn state(reader: &mut InventoryReader, record: InventoryRecord, key: &str) -> TaskState {
    let state = reader.word(record, key, &TaskState::WORDS, TaskState::read);
    state.map_or(TaskState::Running, |it| it.value)
}
