//! Hypothetical changes that the user requests: nodes that go down, are drained or are added.

use crate::cluster::{Cluster, Node, Platform};
use crate::plan::Lost;
use crate::source::{Named, Spanned, ValueLocation};
use crate::value::constraint::Role;
use crate::value::{cpus, size};

/// The nodes to take down or drain after the deploy.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct WhatIf {
    /// The indices of the nodes that go down.
    pub down: Vec<u32>,
    /// The indices of the nodes that are drained.
    pub drain: Vec<u32>,
}

impl WhatIf {
    /// Takes the indices of the nodes that go `down`, and of those to `drain`.
    pub const fn new(down: Vec<u32>, drain: Vec<u32>) -> Self {
        Self { down, drain }
    }

    /// Returns the indices of the nodes that a word selects: the name of a node, or `KEY=VALUE` for a zone,
    /// a host or a label.
    #[doc(hidden)]
    pub fn select(cluster: &Cluster, word: &str) -> Vec<u32> {
        if let Some(index) = cluster.node(word) {
            return vec![index as u32];
        }

        let Some((key, value)) = word.split_once('=') else { return Vec::new() };
        (0..)
            .zip(&cluster.nodes)
            .filter(|(_, node)| has_value(node, key, value))
            .map(|(index, _)| index)
            .collect()
    }

    pub(super) fn lost(&self) -> Option<Lost> {
        let is_requested = !self.down.is_empty() || !self.drain.is_empty();
        is_requested.then(|| Lost::Asked { down: self.down.clone(), drain: self.drain.clone() })
    }
}

/// The maximum number of nodes that one call of [`add_nodes`] adds.
const MAX_ADDED_NODES: usize = 1_000;

/// Adds nodes from a description such as `4cpu8GiB`, `2x4cpu8GiB,storage=ssd,zone=a` or
/// `3x2cpu4GiB,manager`: an optional count, a size, and then labels or a role. The `zone` label
/// also sets the node's zone.
///
/// Returns a message for the user if the description is invalid.
pub fn add_nodes(cluster: &mut Cluster, text: &str) -> Result<(), String> {
    let (count, node) =
        parse_nodes(text, cluster).map_err(|reason| format!("`{text}`: {reason}"))?;

    let total = cluster.nodes.len() + count;
    let mut number = 0;
    while cluster.nodes.len() < total {
        number += 1;
        let name = unspanned(format!("new-{number}"));
        if cluster.node(&name.value).is_none() {
            let value = Node { id: name.clone(), hostname: name.clone(), ..node.clone() };
            cluster.nodes.push(Named { name, value });
        }
    }
    Ok(())
}

/// Whether the zone, host, node label or engine label that `key` names has this value on `node`.
fn has_value(node: &Node, key: &str, value: &str) -> bool {
    let field = match key {
        "zone" => node.zone.as_deref(),
        "host" => node.host.as_deref(),
        _ => None,
    };
    let label = node.labels.get(key.trim_prefix("node.labels."));
    let engine_label = node.engine_labels.get(key);

    field.into_iter().chain(label).chain(engine_label).any(|it| it == value)
}

/// Parses a description such as `2x4cpu8GiB,storage=ssd` into the number of nodes and a node without
/// a name, or returns why it is invalid.
fn parse_nodes(text: &str, cluster: &Cluster) -> Result<(usize, Node), String> {
    let mut parts = text.split(',').map(str::trim);
    let first = parts.next().unwrap_or_default();
    let (count, shape) = first.split_once('x').unwrap_or(("1", first));

    let Ok(count @ 1..=MAX_ADDED_NODES) = count.parse::<usize>() else {
        return Err(format!("add between 1 and {MAX_ADDED_NODES} nodes"));
    };
    let Some(mut node) = node_of_size(shape, cluster) else {
        return Err("write it as `2x4cpu8GiB`, with labels as `,storage=ssd`".to_owned());
    };

    for part in parts {
        match part.split_once('=') {
            Some((name, value)) if !name.is_empty() => {
                // Besides being a label, `zone` groups the nodes for simulating the loss of a zone.
                if name == "zone" {
                    node.zone = Some(unspanned(value.to_owned()));
                }
                node.labels.insert(name.to_owned(), value.to_owned());
            }
            None if part == "manager" => node.role = unspanned(Role::Manager),
            None if part == "worker" => node.role = unspanned(Role::Worker),
            _ => return Err(format!("`{part}` is neither NAME=VALUE nor a role")),
        }
    }
    Ok((count, node))
}

/// Returns a node of a size such as `4cpu8GiB`, with the default platform of the cluster.
fn node_of_size(shape: &str, cluster: &Cluster) -> Option<Node> {
    let (cores, memory) = shape.split_once("cpu")?;
    let nano_cpus = cpus::read(cores).ok().filter(|it| *it > 0)?;
    let memory_bytes = size::read(memory.trim_start_matches('s')).ok().filter(|it| *it > 0)?;

    let os = cluster.defaults.os.as_ref().map_or("linux", |it| it.value.as_str());
    let arch = cluster.defaults.arch.as_ref().map_or("x86_64", |it| it.value.as_str());
    Some(Node {
        nano_cpus: Some(unspanned(nano_cpus)),
        memory_bytes: Some(unspanned(memory_bytes)),
        platform: Some(Platform { os: os.to_owned(), arch: arch.to_owned() }),
        ..Node::default()
    })
}

fn unspanned<T>(value: T) -> Spanned<T> {
    Spanned::new(value, ValueLocation::default())
}

#[cfg(test)]
mod tests {
    use super::add_nodes;
    use crate::cluster::Cluster;
    use crate::value::constraint::Role;

    #[test]
    fn adds_nodes_from_a_description() {
        let mut cluster = Cluster::default();
        assert_eq!(add_nodes(&mut cluster, "2x4cpu8GiB,storage=ssd,zone=a"), Ok(()));
        assert_eq!(add_nodes(&mut cluster, "0.5cpus512m,manager"), Ok(()));
        let names: Vec<_> = cluster.nodes.iter().map(|it| it.name.value.as_str()).collect();
        assert_eq!(names, ["new-1", "new-2", "new-3"]);
        let amount = |index: usize| {
            let node = &cluster.nodes[index];
            node.nano_cpus
                .as_ref()
                .zip(node.memory_bytes.as_ref())
                .map(|(cpus, memory)| (cpus.value, memory.value))
        };
        assert_eq!(amount(1), Some((4_000_000_000, 8 << 30)));
        assert_eq!(amount(2), Some((500_000_000, 512 << 20)));
        assert_eq!(cluster.nodes[0].labels["storage"], "ssd");
        assert_eq!(cluster.nodes[1].zone.as_ref().map(|it| it.value.as_str()), Some("a"));
        assert_eq!(cluster.nodes[2].role.value, Role::Manager);
    }

    #[test]
    fn rejects_invalid_descriptions() {
        for text in ["", "4", "0x4cpu8g", "9999x1cpu1g", "4cpu", "xcpu8g", "4cpu8g,boss", "-1cpu8g"]
        {
            let mut cluster = Cluster::default();
            assert!(add_nodes(&mut cluster, text).is_err(), "{text}");
            assert!(cluster.nodes.is_empty());
        }
    }
}
