//! The nodes that are assumed if there is no inventory: the fewest that can run all services.

use std::collections::BTreeMap;
use std::fmt::Write;

use crate::stack::field::FieldValue;
use crate::stack::model::text;
use crate::stack::{Service, Stack};
use crate::value::constraint::{self, Constraint, Key, Operator};
use crate::value::file_system::network_file_system;

/// The most nodes that are assumed for one service.
const MAX_NODES: u64 = 100;

/// Whether the text of a stack file shows that its swarm has a second node, as `node.role == worker` or an NFS volume
/// does. Unlike [`shows_second_node`], this only scans the lines, so the file need not be parsed.
pub fn text_shows_second_node(text: &str) -> bool {
    let mut replicas = None;
    for line in text.lines().map(str::trim) {
        // The `replicas` seen so far belong to another service.
        if line == "deploy:" {
            replicas = None;
        }
        let number = |key: &str| line.strip_prefix(key)?.trim().parse::<u64>().ok();
        replicas = number("replicas:").or(replicas);

        // A limit below the preceding `replicas` spreads them over several nodes. A limit of 0 means none.
        let needs_more_nodes =
            number("max_replicas_per_node:").is_some_and(|most| most > 0 && Some(most) < replicas);
        if needs_more_nodes || line_shows_second_node(line) {
            return true;
        }
    }
    false
}

fn line_shows_second_node(line: &str) -> bool {
    let line = line.split('#').next().unwrap_or_default().trim_start_matches([' ', '-']);
    let value = |key: &str| {
        // `contains` is much faster than `split_once` for the many lines without the key.
        if !line.contains(key) {
            return None;
        }
        let (_, value) = line.split_once(key)?;
        Some(value.trim_start_matches([' ', '"', '\'']))
    };

    line.starts_with("spread:")
        || (line.contains("node.") && constraint_shows_second_node(line))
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

/// Whether the driver of a volume, or its `type`, shows storage on the network.
fn is_network_storage(name: &str) -> bool {
    name.split(|it: char| !it.is_ascii_alphanumeric())
        .next()
        .is_some_and(|it| it == "rexray" || network_file_system(it).is_some())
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
        (FieldValue::Known(all), FieldValue::Known(most)) if most.value > 0 => {
            all.value.div_ceil(most.value)
        }
        _ => 1,
    }
}

/// Returns the constraints of a service that are known and valid.
pub(super) fn known_constraints(service: &Service) -> impl Iterator<Item = &Constraint> {
    let written = service
        .deploy
        .iter()
        .flat_map(|it| it.placement.constraints.iter().zip(&it.placement.conditions));
    written
        .filter(|&(text, _)| !FieldValue::of(text).is_unknown())
        .filter_map(|(_, constraint)| constraint.as_ref())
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
            _ => self.values.iter().find(|(own, _)| own == key).map(|(_, value)| value.as_str()),
        }
    }

    fn is_named(&self) -> bool {
        [Key::Hostname, Key::Id, Key::Ip].iter().any(|it| self.value(it).is_some())
    }

    /// Returns the node with the role and the values of a `manager`, unless the two must be different nodes.
    fn in_place_of(&self, manager: &Self) -> Option<Self> {
        let mut node = Self { is_manager: true, ..self.clone() };
        node.excluded.extend_from_slice(&manager.excluded);
        for pair @ (key, _) in manager.values.iter().filter(|it| !self.values.contains(it)) {
            if self.value(key).is_some() || self.has_rival_label(key, &[]) {
                return None;
            }
            node.values.push(pair.clone());
        }
        node.values.iter().all(|it| !node.excluded.contains(it)).then_some(node)
    }

    fn meets(&self, constraints: &[&Constraint]) -> bool {
        constraints.iter().all(|constraint| {
            let is_equal = self
                .value(&constraint.key)
                .is_some_and(|own| own.eq_ignore_ascii_case(&constraint.value.text));
            constraint.key != Key::Unknown && is_equal == (constraint.operator == Operator::Equal)
        })
    }

    /// Returns a copy of this assumed node that meets the placement constraints, or `None` if it can't.
    ///
    /// The node takes on the properties that are still open. For `node.labels.zone == a`, it gets that label, unless it
    /// already has another `zone`, or a `!=` has ruled out `a`.
    fn meeting(&self, constraints: &[&Constraint]) -> Option<Self> {
        let mut node = self.clone();

        // The role is fixed, so only the final check considers it.
        for constraint in constraints.iter().filter(|it| it.key != Key::Role) {
            let pair = (constraint.key.clone(), constraint.value.text.clone());
            if constraint.operator == Operator::NotEqual {
                // A later service must not give the node this value.
                node.excluded.push(pair);
                continue;
            }

            // The node can't take the value if it has one for this key already, or if a `!=` has ruled it out.
            let is_free = node.value(&constraint.key).is_none() && !node.excluded.contains(&pair);
            // Numbered labels such as `db-1` and `db-2` are rivals: they are usually meant for different nodes.
            if is_free && !self.has_rival_label(&constraint.key, constraints) {
                node.values.push(pair);
            }
        }

        node.meets(constraints).then_some(node)
    }

    /// Whether the node has another label of the series of `key`, such as `db-1` for `db-2`. People number labels
    /// to keep services apart, unless the constraints name the node or mention both labels.
    fn has_rival_label(&self, key: &Key, constraints: &[&Constraint]) -> bool {
        let is_mentioned = |label: &Key| constraints.iter().any(|it| it.key == *label);
        let is_rival = |label: &Key| are_of_one_series(label, key) && !is_mentioned(label);
        self.values.iter().any(|(label, _)| is_rival(label)) && !has_identity(self, constraints)
    }

    /// Returns `labels` and `engine_labels` as an inventory has them, without those that are empty.
    fn label_fields(&self) -> Vec<String> {
        let mut labels: BTreeMap<&str, Vec<String>> = BTreeMap::new();
        for (key, value) in &self.values {
            let (field, label) = match key {
                Key::NodeLabel(label) => ("labels", label),
                Key::EngineLabel(label) => ("engine_labels", label),
                _ => continue,
            };
            labels.entry(field).or_default().push(format!("{}: {}", quoted(label), quoted(value)));
        }

        labels.iter().map(|(field, all)| format!("{field}: {{{}}}", all.join(", "))).collect()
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
        let role = if has_role { None } else { constraint::read("node.role == manager").ok() };
        self.add_with(service, role.as_ref());
    }

    /// Tries to make the assumed nodes able to run a service, with an `extra` placement constraint besides its own.
    /// Existing nodes get the labels and names that it asks for, and nodes are added only if that is not enough.
    fn add_with(&mut self, service: &Service, extra: Option<&Constraint>) {
        let constraints: Vec<_> = known_constraints(service).chain(extra).collect();
        // Assume that only one node meets a constraint such as `node.hostname == db1`.
        let names_node = constraints.iter().copied().any(names_one_node);
        let wanted = if names_node { 1 } else { self.nodes_needed(service) };

        let missing = self.adapt_nodes(&constraints, wanted);
        if missing == 0 {
            return;
        }

        if let Some(named) = self.nodes.iter_mut().find(|node| has_identity(node, &constraints)) {
            // The named node exists but doesn't fit, and no second one can have its name. It may fit as a manager.
            let manager = Node { is_manager: true, ..named.clone() };
            if let Some(promoted) = manager.meeting(&constraints) {
                *named = promoted;
            }
            return;
        }

        // New nodes are workers, unless the constraints require managers.
        let new_node = |is_manager| Node { is_manager, ..Node::default() }.meeting(&constraints);
        if let Some(node) = new_node(false).or_else(|| new_node(true)) {
            self.nodes.extend(std::iter::repeat_n(node, missing as usize));
        }
    }

    /// Returns how many nodes the replicas of a service need.
    fn nodes_needed(&self, service: &Service) -> u64 {
        let has_host_port = service
            .ports
            .iter()
            .any(|port| text(port.mode.as_ref()) == "host" && port.published.is_some());
        let needed = match service.replicas() {
            FieldValue::Known(replicas) if has_host_port && self.has_second_node => replicas.value,
            _ => nodes_for_replicas(service),
        };
        needed.clamp(1, MAX_NODES)
    }

    /// Gives up to `wanted` of the assumed nodes the labels and names that the placement constraints ask for. Returns
    /// how many suitable nodes are still missing.
    fn adapt_nodes(&mut self, constraints: &[&Constraint], wanted: u64) -> u64 {
        // Nodes that fit already come first, and then workers.
        let mut order: Vec<usize> = (0..self.nodes.len()).collect();
        order.sort_by_key(|at| (!self.nodes[*at].meets(constraints), self.nodes[*at].is_manager));

        let names_node = constraints.iter().copied().any(names_one_node);
        let mut missing = wanted;
        for at in order {
            let mut nodes = self.nodes.iter().enumerate();
            // If another node already has the name in `node.hostname == db1`, this one must not get it too.
            let names_other_node = names_node
                && nodes.any(|(other, node)| other != at && has_identity(node, constraints));
            if missing > 0
                && !names_other_node
                && let Some(adapted) = self.nodes[at].meeting(constraints)
            {
                self.nodes[at] = adapted;
                missing -= 1;
            }
        }
        missing
    }

    /// Lets a host that a constraint names take the place of the first manager, if all `services` still fit.
    ///
    /// The assumed nodes start with an invented manager. If `node.hostname == db1` has named another node, that one may
    /// well be the manager, so the swarm can do with one node fewer.
    pub fn prefer_named_manager(&mut self, services: &[&Service]) {
        let Some((manager, others)) = self.nodes.split_first() else { return };
        // The manager is a real host already.
        if manager.is_named() {
            return;
        }

        let mut hosts: Vec<_> = others.iter().enumerate().filter(|(_, it)| it.is_named()).collect();
        // Hosts that are managers anyway come first.
        hosts.sort_by_key(|(_, it)| !it.is_manager);
        let smaller = hosts.into_iter().find_map(|(at, host)| {
            let mut smaller = Self { nodes: others.to_vec(), ..*self };
            // The host inherits the manager's labels, which fails if they conflict with its own.
            smaller.nodes[at] = host.in_place_of(manager)?;
            // No service may lose a node that it needs.
            let usable_nodes = |swarm: &Self, service: &Service| {
                self.nodes_needed(service).min(swarm.eligible(service).len() as u64)
            };
            let all_fit =
                services.iter().all(|it| usable_nodes(&smaller, it) >= usable_nodes(self, it));
            all_fit.then_some(smaller)
        });
        if let Some(smaller) = smaller {
            *self = smaller;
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

    /// Returns the assumed nodes in the format of `nodes.yml`, one line for each. Without an inventory, these are the
    /// fewest nodes that can run all services, and their properties come from the placement constraints.
    pub fn inventory(&self) -> String {
        let mut text = "nodes:\n".to_owned();
        let mut last_manager = 0;
        let mut last_worker = 0;

        for node in &self.nodes {
            let role = node.value(&Key::Role).unwrap_or_default();
            let last_number = if node.is_manager { &mut last_manager } else { &mut last_worker };
            // A node keeps the hostname that a constraint asks for. The others are numbered within their
            // role.
            let name = match node.value(&Key::Hostname) {
                Some(hostname) => quoted(hostname),
                None => self.next_free_name(role, last_number),
            };

            let mut fields = vec![format!("role: {role}")];
            for (field, key) in
                [("id", Key::Id), ("address", Key::Ip), ("os", Key::Os), ("arch", Key::Arch)]
            {
                // A node without its own `os` or `arch` can get that of another node, since a swarm is usually uniform.
                // A field that still has no value is left out.
                let value = node.value(&key).or_else(|| self.usual_platform(node, &key));
                fields.extend(value.map(|it| format!("{field}: {}", quoted(it))));
            }
            fields.extend(node.label_fields());

            // Writing to a string cannot fail.
            let _ = writeln!(text, "  {name}: {{{}}}", fields.join(", "));
        }
        text
    }

    /// Counts up to the next name such as `worker-2` that no constraint mentions.
    fn next_free_name(&self, role: &str, number: &mut u32) -> String {
        loop {
            *number += 1;
            let name = format!("{role}-{number}");
            let mut mentioned =
                self.nodes.iter().flat_map(|node| node.values.iter().chain(&node.excluded));
            if !mentioned
                .any(|(key, value)| *key == Key::Hostname && value.eq_ignore_ascii_case(&name))
            {
                return name;
            }
        }
    }

    /// Returns the operating system or architecture for a node that has none, or `None` for other keys.
    fn usual_platform(&self, node: &Node, key: &Key) -> Option<&str> {
        if !matches!(key, Key::Os | Key::Arch) {
            return None;
        }

        // The first platform that a service asks for is probably that of all nodes.
        let usual = self.nodes.iter().find_map(|other| other.value(key))?;
        let is_excluded = node.excluded.contains(&(key.clone(), usual.to_owned()));
        if is_excluded { None } else { Some(usual) }
    }
}

fn quoted(text: &str) -> String {
    serde_json::Value::from(text).to_string()
}

/// Whether a constraint asks for a hostname, an ID or an address.
fn names_one_node(constraint: &Constraint) -> bool {
    constraint.operator == Operator::Equal
        && matches!(constraint.key, Key::Id | Key::Hostname | Key::Ip)
}

/// Whether a node has the hostname, the ID or the address that one of the constraints names.
fn has_identity(node: &Node, constraints: &[&Constraint]) -> bool {
    constraints.iter().any(|&constraint| names_one_node(constraint) && node.meets(&[constraint]))
}
