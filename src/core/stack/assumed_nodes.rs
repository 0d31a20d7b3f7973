//! The nodes that are assumed if there is no inventory: the fewest that can run all services.

use std::collections::BTreeMap;
use std::fmt::Write;

use crate::stack::field::Field;
use crate::stack::model::text;
use crate::stack::{Service, Stack};
use crate::value::constraint::{self, Constraint, Key, Operator};

/// The most nodes that are assumed for one service.
const MAX_NODES: u64 = 100;

/// Words that show storage on the network, in the driver of a volume or in its `type`.
const NETWORK_STORAGE: [&str; 8] =
    ["nfs", "nfs4", "cifs", "smb3", "glusterfs", "ceph", "cephfs", "rexray"];

/// Like [`shows_second_node`] for the text of a stack file, which need not be parsed. `max_replicas_per_node`
/// is compared with the `replicas` that precede it.
pub fn text_shows_second_node(text: &str) -> bool {
    let mut replicas = None;
    text.lines().map(str::trim).any(|line| {
        let number = |key: &str| line.strip_prefix(key)?.trim().parse::<u64>().ok();
        replicas = number("replicas:").or(replicas.filter(|_| line != "deploy:"));
        number("max_replicas_per_node:").is_some_and(|most| most > 0 && Some(most) < replicas)
            || line_shows_second_node(line)
    })
}

fn line_shows_second_node(line: &str) -> bool {
    let line = line.split('#').next().unwrap_or_default().trim_start_matches([' ', '-']);
    let value = |key: &str| {
        // `contains` is much faster than `split_once` for the many lines without the key.
        let (_, value) = line.contains(key).then(|| line.split_once(key))??;
        Some(value.trim_start_matches([' ', '"', '\'']))
    };
    line.starts_with("spread:")
        || line.contains("node.") && constraint_shows_second_node(line)
        || value("type:").or_else(|| value("driver:")).is_some_and(is_network_storage)
}

fn constraint_shows_second_node(text: &str) -> bool {
    let text = text.replace(' ', "").to_ascii_lowercase();
    let signs = [
        "node.labels.",
        "node.hostname=",
        "node.hostname!",
        "node.id=",
        "node.id!",
        "node.role==worker",
        "node.role!=manager",
    ];
    signs.iter().any(|it| text.contains(it)) && text.contains('=')
}

fn is_network_storage(name: &str) -> bool {
    name.split(|it: char| !it.is_ascii_alphanumeric())
        .next()
        .is_some_and(|it| NETWORK_STORAGE.contains(&it))
}

/// Returns whether a stack shows that its swarm has a second node.
pub fn shows_second_node(stack: &Stack) -> bool {
    let of_service = |service: &Service| {
        service.constraints().iter().any(|it| constraint_shows_second_node(it))
            || service.deploy.iter().any(|it| !it.placement.preferences.is_empty())
            || nodes_for_replicas(service) > 1
    };
    let is_remote = |volume: &crate::stack::model::Volume| {
        let mut kinds = volume.driver_opts.iter().flatten().filter(|it| it.name.value == "type");
        is_network_storage(text(volume.driver.as_ref()))
            || kinds.any(|it| is_network_storage(&it.value))
    };
    stack.services.iter().any(|it| of_service(it)) || stack.volumes.iter().any(|it| is_remote(it))
}

/// Returns the number of nodes that `max_replicas_per_node` requires.
pub(super) fn nodes_for_replicas(service: &Service) -> u64 {
    match (service.replicas(), service.max_replicas_per_node()) {
        (Field::Known(all), Field::Known(most)) if most.value > 0 => all.value.div_ceil(most.value),
        _ => 1,
    }
}

/// Returns the constraints of a service that are known and valid.
pub(super) fn known_constraints(service: &Service) -> impl Iterator<Item = &Constraint> {
    let written = service
        .deploy
        .iter()
        .flat_map(|it| it.placement.constraints.iter().zip(&it.placement.conditions));
    written.filter(|it| !Field::of(it.0).is_unknown()).filter_map(|it| it.1.as_ref())
}

/// Whether the role in the constraints of a service keeps it off the managers.
pub(super) fn excludes_managers(service: &Service) -> bool {
    let manager = Node { is_manager: true, ..Node::default() };
    known_constraints(service).any(|it| it.key == Key::Role && !manager.meets(&[it]))
}

/// Whether two keys are labels that differ only in a number, as `db-1` and `db-2` do.
fn are_of_one_series(one: &Key, other: &Key) -> bool {
    let (Key::NodeLabel(one), Key::NodeLabel(other)) = (one, other) else { return false };
    let is_digit = |it: char| it.is_ascii_digit();
    one != other
        && one.contains(is_digit)
        && other.contains(is_digit)
        && one.matches(|it| !is_digit(it)).eq(other.matches(|it| !is_digit(it)))
}

/// A node of which only the properties are fixed that constraints ask for.
#[derive(Clone, Debug, Default)]
struct Node {
    is_manager: bool,
    values: Vec<(Key, String)>,
    /// The values that it must not get, because a service that needs the node excludes them.
    excluded: Vec<(Key, String)>,
}

impl Node {
    fn value(&self, key: &Key) -> Option<&str> {
        match key {
            Key::Role => Some(if self.is_manager { "manager" } else { "worker" }),
            _ => self.values.iter().find(|it| it.0 == *key).map(|it| it.1.as_str()),
        }
    }

    fn meets(&self, constraints: &[&Constraint]) -> bool {
        constraints.iter().all(|it| {
            let is_equal =
                self.value(&it.key).is_some_and(|own| own.eq_ignore_ascii_case(&it.value.text));
            it.key != Key::Unknown && is_equal == (it.operator == Operator::Equal)
        })
    }

    /// Returns the node with the values that the constraints ask for, unless it cannot meet them.
    fn meeting(&self, constraints: &[&Constraint]) -> Option<Self> {
        let mut node = self.clone();
        // People number labels to keep services apart, unless a service names the node or wants both.
        let has_sibling = |key: &Key| {
            let mut others =
                self.values.iter().map(|it| &it.0).filter(|it| are_of_one_series(it, key));
            others.any(|other| constraints.iter().all(|it| it.key != *other))
                && !has_identity(self, constraints)
        };
        for it in constraints.iter().filter(|it| it.key != Key::Role) {
            let pair = (it.key.clone(), it.value.text.clone());
            if it.operator == Operator::NotEqual {
                node.excluded.push(pair);
            } else if node.value(&it.key).is_none()
                && !node.excluded.contains(&pair)
                && !has_sibling(&it.key)
            {
                node.values.push(pair);
            }
        }
        node.meets(constraints).then_some(node)
    }
}

/// The assumed nodes of a swarm. They have no sizes and no addresses.
#[derive(Clone, Debug)]
pub struct AssumedNodes {
    nodes: Vec<Node>,
    has_second_node: bool,
}

impl AssumedNodes {
    /// A manager, and also a worker if there is a sign of a second node.
    pub fn new(has_second_node: bool) -> Self {
        let mut nodes = vec![Node { is_manager: true, ..Node::default() }];
        nodes.extend(has_second_node.then(Node::default));
        Self { nodes, has_second_node }
    }

    /// Gives the nodes what a service needs, and adds nodes only if those that exist cannot have it.
    pub fn add(&mut self, service: &Service) {
        self.add_with(service, None);
    }

    /// Like [`Self::add`], for a service that works only on a manager. A role in its constraints still wins.
    pub fn add_on_manager(&mut self, service: &Service) {
        let has_role = known_constraints(service).any(|it| it.key == Key::Role);
        let role = constraint::read("node.role == manager").ok().filter(|_| !has_role);
        self.add_with(service, role.as_ref());
    }

    fn add_with(&mut self, service: &Service, extra: Option<&Constraint>) {
        let constraints: Vec<_> = known_constraints(service).chain(extra).collect();
        let has_host_port = service
            .ports
            .iter()
            .any(|it| text(it.mode.as_ref()) == "host" && it.published.is_some());
        let is_unique = constraints.iter().any(|it| {
            it.operator == Operator::Equal && matches!(it.key, Key::Id | Key::Hostname | Key::Ip)
        });
        let wanted = match service.replicas() {
            _ if is_unique => 1,
            Field::Known(replicas) if has_host_port && self.has_second_node => replicas.value,
            _ => nodes_for_replicas(service),
        };
        let mut missing = wanted.clamp(1, MAX_NODES);
        // Nodes that fit already come first, and then workers.
        let mut order: Vec<usize> = (0..self.nodes.len()).collect();
        order.sort_by_key(|at| (!self.nodes[*at].meets(&constraints), self.nodes[*at].is_manager));
        for at in order {
            let is_taken = is_unique
                && self
                    .nodes
                    .iter()
                    .enumerate()
                    .any(|(other, it)| other != at && has_identity(it, &constraints));
            if let Some(node) =
                self.nodes[at].meeting(&constraints).filter(|_| missing > 0 && !is_taken)
            {
                (self.nodes[at], missing) = (node, missing - 1);
            }
        }
        if is_unique && missing > 0 {
            let mut named = self.nodes.iter_mut().filter(|it| has_identity(it, &constraints));
            if let Some(node) = named.next() {
                // Only the role can be in the way, and a worker can be promoted.
                let promoted = Node { is_manager: true, ..node.clone() }.meeting(&constraints);
                *node = promoted.unwrap_or_else(|| node.clone());
                return;
            }
        }
        let new = |is_manager| Node { is_manager, ..Node::default() }.meeting(&constraints);
        if let Some(node) = new(false).or_else(|| new(true)) {
            self.nodes.extend(std::iter::repeat_n(node, missing as usize));
        }
    }

    /// Adds a worker about which nothing is known.
    pub(super) fn add_worker(&mut self) {
        self.nodes.push(Node::default());
    }

    /// Returns for each node that can run a service whether it is a manager. Any node may have any platform.
    pub(super) fn eligible(&self, service: &Service) -> Vec<bool> {
        let constraints =
            known_constraints(service).filter(|it| !matches!(it.key, Key::Os | Key::Arch));
        let constraints: Vec<_> = constraints.collect();
        self.nodes.iter().filter(|it| it.meets(&constraints)).map(|it| it.is_manager).collect()
    }

    /// Returns the number of nodes.
    pub fn count(&self) -> usize {
        self.nodes.len()
    }

    /// Returns the nodes as the text of an inventory.
    pub fn inventory(&self) -> String {
        let quoted = |text: &str| serde_json::Value::from(text).to_string();
        let mut text = "nodes:\n".to_owned();
        let mut numbers = [0, 0];
        for node in &self.nodes {
            let role = node.value(&Key::Role).unwrap_or_default();
            let number = &mut numbers[usize::from(node.is_manager)];
            let is_used = |name: &String| {
                let mut all = self.nodes.iter().flat_map(|it| it.values.iter().chain(&it.excluded));
                all.any(|it| it.0 == Key::Hostname && it.1.eq_ignore_ascii_case(name))
            };
            let mut names = std::iter::repeat_with(|| {
                *number += 1;
                format!("{role}-{number}")
            });
            let name =
                node.value(&Key::Hostname).map(quoted).or_else(|| names.find(|it| !is_used(it)));
            let mut fields = vec![format!("role: {role}")];
            let mut labels: BTreeMap<&str, Vec<String>> = BTreeMap::new();
            // The first platform that a service asks for is probably that of all nodes.
            let usual = |key: &Key| {
                self.nodes
                    .iter()
                    .find_map(|it| it.value(key))
                    .filter(|it| !node.excluded.contains(&(key.clone(), (*it).to_owned())))
            };
            for (field, key) in
                [("id", Key::Id), ("address", Key::Ip), ("os", Key::Os), ("arch", Key::Arch)]
            {
                let value = node
                    .value(&key)
                    .or_else(|| usual(&key).filter(|_| matches!(key, Key::Os | Key::Arch)));
                fields.extend(value.map(|it| format!("{field}: {}", quoted(it))));
            }
            for (key, value) in &node.values {
                let (field, label) = match key {
                    Key::NodeLabel(label) => ("labels", label),
                    Key::EngineLabel(label) => ("engine_labels", label),
                    _ => continue,
                };
                labels.entry(field).or_default().push(format!(
                    "{}: {}",
                    quoted(label),
                    quoted(value)
                ));
            }
            fields.extend(
                labels.iter().map(|(field, all)| format!("{field}: {{{}}}", all.join(", "))),
            );
            // Writing to a string cannot fail.
            let _ = writeln!(text, "  {}: {{{}}}", name.unwrap_or_default(), fields.join(", "));
        }
        text
    }
}

/// Whether a node has the hostname, the ID or the address that one of the constraints names.
fn has_identity(node: &Node, constraints: &[&Constraint]) -> bool {
    let named = constraints.iter().filter(|it| {
        it.operator == Operator::Equal && matches!(it.key, Key::Id | Key::Hostname | Key::Ip)
    });
    named.copied().any(|it| node.meets(&[it]))
}
