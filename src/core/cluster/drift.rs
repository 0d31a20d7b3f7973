//! Compares an inventory with the running swarm. Tasks are not compared, and neither are properties
//! that the inventory omits.

use crate::amount;
use crate::cluster::{Amount, Cluster, Generic, Kind, Node, Problem};
use crate::source::{Named, SourceId, Span, Spanned};
use crate::value::constraint::Role;
use rustc_hash::{FxHashMap, FxHashSet};
use std::collections::{BTreeMap, BTreeSet};

/// A difference between an inventory and the swarm.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Drift {
    /// A node that the swarm does not have.
    NodeGone { node: String },
    /// A node that the inventory does not have.
    NodeNew { node: String },
    /// A property of a node differs.
    Node { node: String, what: Property, file: String, live: String },
    /// A node label or engine label differs. A value is `None` if the label is missing.
    Label { node: String, label: String, engine: bool, file: Option<String>, live: Option<String> },
    /// A secret, config, network or service that the swarm does not have.
    Gone { what: &'static str, name: String },
    /// A secret, config, network or service that the inventory does not have.
    New { what: &'static str, name: String },
}

/// A property of a node that is compared.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Property {
    Role,
    Availability,
    State,
    Address,
    Os,
    Arch,
    Cpus,
    Memory,
    GenericResources,
    Plugins,
}

impl Property {
    /// Returns the key of the property in an inventory.
    pub fn key(self) -> &'static str {
        match self {
            Self::Role => "role",
            Self::Availability => "availability",
            Self::State => "state",
            Self::Address => "address",
            Self::Os => "os",
            Self::Arch => "arch",
            Self::Cpus => "cpus",
            Self::Memory => "memory",
            Self::GenericResources => "generic_resources",
            Self::Plugins => "plugins",
        }
    }

    /// Returns the value that a node has, in the form in which it is compared.
    fn value(self, node: &Node) -> Option<String> {
        let text = |it: &str| (!it.is_empty()).then(|| it.to_owned());
        match self {
            Self::Role => text(if node.role.value == Role::Manager { "manager" } else { "worker" }),
            Self::Availability => text(node.availability.value.as_str()),
            Self::State => text(node.state.value.as_str()),
            Self::Address => text(&node.address.value),
            Self::Os => text(&node.platform.as_ref()?.os),
            Self::Arch => text(&node.platform.as_ref()?.arch),
            Self::Cpus => Some(node.nano_cpus.as_ref()?.value.to_string()),
            Self::Memory => Some(node.memory_bytes.as_ref()?.value.to_string()),
            Self::GenericResources => text(&generic(&node.generic_resources)),
            Self::Plugins => plugins(node),
        }
    }

    /// Returns the location of the value in the inventory, if that is known.
    fn span(self, node: &Node) -> Option<Span> {
        let place = match self {
            Self::Role => node.role.place,
            Self::Availability => node.availability.place,
            Self::State => node.state.place,
            Self::Address => node.address.place,
            Self::Cpus => node.nano_cpus.as_ref()?.place,
            Self::Memory => node.memory_bytes.as_ref()?.place,
            Self::Os | Self::Arch | Self::GenericResources | Self::Plugins => return None,
        };
        (!place.span.range().is_empty()).then_some(place.span)
    }
}

/// Compares the inventory `file`, which was read from `source`, with the running swarm.
///
/// It returns a problem for each difference, such as a node that has left the swarm or a label that was changed, so
/// that users can see that `nodes.yml` is out of date. A list that either side doesn't know, such as `secrets`, is
/// not compared.
pub fn drift(file: &Cluster, source: SourceId, live: &Cluster) -> Vec<Problem> {
    let mut found = Vec::new();
    // Something new has no entry to point at. If its list is empty, it is reported at the start of the file.
    let top = Span::new(source, 0, 0);
    let mut report =
        |drift: Drift, span: Span| found.push(Problem::new(Kind::Drift(Box::new(drift)), span));

    compare_nodes(file, live, top, &mut report);
    compare_objects(
        "secret",
        listed(file.secrets.as_deref()),
        listed(live.secrets.as_deref()),
        top,
        &mut report,
    );
    compare_objects(
        "config",
        listed(file.configs.as_deref()),
        listed(live.configs.as_deref()),
        top,
        &mut report,
    );
    compare_objects("network", swarm_networks(file), swarm_networks(live), top, &mut report);
    compare_objects("service", services(file), services(live), top, &mut report);
    found
}

/// Reports the nodes that are gone, different or new. `top` is the start of the inventory.
fn compare_nodes(file: &Cluster, live: &Cluster, top: Span, report: &mut impl FnMut(Drift, Span)) {
    let ids: BTreeMap<&str, &Node> =
        live.nodes.iter().map(|it| (it.value.id.value.as_str(), &it.value)).collect();
    let hosts: FxHashMap<&str, &Node> =
        live.nodes.iter().map(|it| (it.value.hostname.value.as_str(), &it.value)).collect();

    let mut matched_ids = FxHashSet::default();
    for entry in &file.nodes {
        // If the inventory gives no matching ID, match by hostname.
        let listed_node = &entry.value;
        let live_node = ids
            .get(listed_node.id.value.as_str())
            .or_else(|| hosts.get(listed_node.hostname.value.as_str()));
        let Some(live_node) = live_node else {
            let node = entry.name.value.clone();
            report(Drift::NodeGone { node }, entry.name.place.span);
            continue;
        };

        matched_ids.insert(live_node.id.value.as_str());
        compare_properties(entry, live_node, report);
        generic_resources(entry, live_node, report);
        compare_labels(entry, live_node, report);
    }

    // A new node has no entry to point at, so it is reported at the last one.
    let last = file.nodes.last().map_or(top, |it| it.name.place.span);
    for added in live.nodes.iter().filter(|it| !matched_ids.contains(it.value.id.value.as_str())) {
        report(Drift::NodeNew { node: added.name.value.clone() }, last);
    }
}

/// The names of the objects of one kind, or `None` if they are unknown.
type Objects<'a> = Option<Vec<&'a Spanned<String>>>;

fn listed(names: Option<&[Spanned<String>]>) -> Objects<'_> {
    Some(names?.iter().collect())
}

fn swarm_networks(cluster: &Cluster) -> Objects<'_> {
    let all = cluster.networks.as_deref()?.iter();
    Some(all.filter(|it| it.value.scope.value == "swarm").map(|it| &it.name).collect())
}

fn services(cluster: &Cluster) -> Objects<'_> {
    Some(cluster.services.as_deref()?.iter().map(|it| &it.name).collect())
}

/// Reports the objects of one kind that only the inventory `file` lists, and those other than `ingress` that only the
/// `live` swarm has. `what` names the kind, such as `secret`. Nothing is reported if either side is unknown.
fn compare_objects(
    what: &'static str,
    file: Objects,
    live: Objects,
    top: Span,
    report: &mut impl FnMut(Drift, Span),
) {
    let (Some(file), Some(live)) = (file, live) else { return };
    let in_swarm: BTreeSet<&str> = live.iter().map(|it| it.value.as_str()).collect();
    let in_inventory: FxHashSet<&str> = file.iter().map(|it| it.value.as_str()).collect();

    for name in file.iter().filter(|it| !in_swarm.contains(it.value.as_str())) {
        report(Drift::Gone { what, name: name.value.clone() }, name.place.span);
    }

    // A new object has no entry to point at, so it is reported at the last one, or else at the `top` of the file.
    let last = file.last().map_or(top, |it| it.place.span);
    // Every swarm has the ingress network, so inventories usually omit it.
    let is_new = |it: &&str| !in_inventory.contains(it) && *it != "ingress";
    for name in in_swarm.iter().copied().filter(is_new) {
        report(Drift::New { what, name: name.to_owned() }, last);
    }
}

/// The properties that are compared only if both sides have a value, in the order of the report.
const OPTIONAL_PROPERTIES: [Property; 9] = [
    Property::Role,
    Property::Availability,
    Property::State,
    Property::Address,
    Property::Os,
    Property::Arch,
    Property::Cpus,
    Property::Memory,
    Property::Plugins,
];

fn compare_properties(entry: &Named<Node>, live: &Node, report: &mut impl FnMut(Drift, Span)) {
    for what in OPTIONAL_PROPERTIES {
        if let Some(file) = what.value(entry)
            && let Some(live) = what.value(live)
            && file != live
        {
            let span = what.span(entry).unwrap_or(entry.name.place.span);
            report(Drift::Node { node: entry.name.value.clone(), what, file, live }, span);
        }
    }
}

/// Compares the generic resources. Unlike other properties, omitting them means that there are none.
fn generic_resources(entry: &Named<Node>, live: &Node, report: &mut impl FnMut(Drift, Span)) {
    let what = Property::GenericResources;
    let value = |node: &Node| what.value(node).unwrap_or_else(|| "none".to_owned());
    let file = value(&entry.value);
    let live = value(live);

    if file != live {
        let node = entry.name.value.clone();
        report(Drift::Node { node, what, file, live }, entry.name.place.span);
    }
}

fn plugins(node: &Node) -> Option<String> {
    let plugins = node.plugins.as_ref()?.iter();
    let mut names: Vec<_> =
        plugins.map(|it| format!("{}/{}", it.kind.to_lowercase(), it.name)).collect();
    names.sort();
    Some(names.join(", "))
}

fn generic(them: &[Generic]) -> String {
    let one = |resource: &Generic| match &resource.amount {
        Amount::Count(count) => format!("{}: {count}", resource.kind),
        Amount::Named(names) => format!("{}: {}", resource.kind, names.join(" ")),
    };
    them.iter().map(one).collect::<Vec<_>>().join(", ")
}

/// Reports each node label and engine label that differs between an inventory's entry and the live node.
fn compare_labels(entry: &Named<Node>, live: &Node, report: &mut impl FnMut(Drift, Span)) {
    let file = &entry.value;
    // `engine` is set for the labels from the daemon's configuration, unlike those from `docker node update`.
    for (engine, file_labels, live_labels) in
        [(false, &file.labels, &live.labels), (true, &file.engine_labels, &live.engine_labels)]
    {
        let names: BTreeSet<&String> = file_labels.keys().chain(live_labels.keys()).collect();
        for label in names {
            let file_value = file_labels.get(label);
            let live_value = live_labels.get(label);
            if file_value == live_value {
                continue;
            }

            // A label that only the swarm has is reported at the name of the node.
            let span = if file_value.is_some() { label_span(file, label, engine) } else { None };

            let drift = Drift::Label {
                node: entry.name.value.clone(),
                label: label.clone(),
                engine,
                file: file_value.cloned(),
                live: live_value.cloned(),
            };
            report(drift, span.unwrap_or(entry.name.place.span));
        }
    }
}

fn label_span(node: &Node, label: &str, is_engine_label: bool) -> Option<Span> {
    // `label_places` lists node labels before engine labels.
    let mut places = node.label_places.iter().filter(|it| it.name.value == label);
    let place = if is_engine_label && node.labels.contains_key(label) {
        places.nth(1)
    } else {
        places.next()
    };
    place.map(|it| it.name.place.span)
}

impl std::fmt::Display for Drift {
    /// Writes the message for a difference between the inventory, which it calls "this file", and the live swarm.
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self {
            Self::NodeGone { node } => write!(f, "node `{node}` is not in the swarm"),
            Self::NodeNew { node } => {
                write!(f, "node `{node}` is in the swarm, but not in this file")
            }
            Self::Node { node, what, file, live } => {
                // `shown` also takes the other value, so that two different amounts of memory don't look equal.
                let actual = shown(*what, live, file);
                let listed = shown(*what, file, live);
                write!(f, "`{}` of `{node}` is `{actual}` in the swarm, not `{listed}`", what.key())
            }
            Self::Label { node, label, engine, file, live } => {
                let whose = if *engine { "engine label" } else { "label" };
                match (file, live) {
                    (Some(_), None) => {
                        write!(f, "`{node}` does not have the {whose} `{label}` in the swarm")
                    }
                    (None, _) => {
                        write!(
                            f,
                            "`{node}` has the {whose} `{label}` in the swarm, but not in this file"
                        )
                    }
                    // Label values may be secrets, so they are not printed.
                    (Some(_), Some(_)) => {
                        write!(
                            f,
                            "the {whose} `{label}` of `{node}` has a different value in the swarm"
                        )
                    }
                }
            }
            Self::Gone { what, name } => write!(f, "{what} `{name}` is not in the swarm"),
            Self::New { what, name } => {
                write!(f, "{what} `{name}` is in the swarm, but not in this file")
            }
        }
    }
}

/// Formats a value that differs from an `other`, in the units that an inventory uses.
fn shown(what: Property, text: &str, other: &str) -> String {
    let number = |text: &str| text.parse().unwrap_or_default();
    match what {
        Property::Cpus => amount::format_cpus(number(text)),
        Property::Memory => amount::memory_next_to(number(text), number(other)),
        _ => text.to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use super::drift;
    use crate::cluster::inventory::read;
    use crate::source::SourceId;

    /// Returns each difference between two inventories as `source text: message`.
    fn differences(file: &str, live: &str) -> Vec<String> {
        let source = SourceId::default();
        let found = drift(&read(source, file).0, source, &read(source, live).0);
        found.iter().map(|it| format!("{}: {}", &file[it.span.range()], it.message())).collect()
    }

    #[test]
    fn differences_are_reported_with_their_location() {
        for (file, live, expected) in [
            (
                "nodes: {a: {}}",
                "nodes: {b: {}}",
                "a: node `a` is not in the swarm|a: node `b` is in the swarm, but not in this file",
            ),
            (
                "nodes: {a: {role: manager}}",
                "nodes: {a: {}}",
                "manager: `role` of `a` is `worker` in the swarm, not `manager`",
            ),
            (
                "nodes: {a: {}}",
                "nodes: {a: {availability: drain}}",
                "a: `availability` of `a` is `drain` in the swarm, not `active`",
            ),
            (
                "nodes: {a: {cpus: 2}}",
                "nodes: {a: {cpus: 4}}",
                "2: `cpus` of `a` is `4` in the swarm, not `2`",
            ),
            (
                "nodes: {a: {memory: 2GiB}}",
                "nodes: {a: {memory: 4GiB}}",
                "2GiB: `memory` of `a` is `4 GiB` in the swarm, not `2 GiB`",
            ),
            (
                "nodes: {a: {labels: {d: x}}}",
                "nodes: {a: {labels: {d: y}}}",
                "d: the label `d` of `a` has a different value in the swarm",
            ),
            (
                "nodes: {a: {labels: {d: x}}}",
                "nodes: {a: {}}",
                "d: `a` does not have the label `d` in the swarm",
            ),
            (
                "nodes: {a: {}}",
                "nodes: {a: {engine_labels: {d: y}}}",
                "a: `a` has the engine label `d` in the swarm, but not in this file",
            ),
            (
                "nodes: {a: {generic_resources: {GPU: 2}}}",
                "nodes: {a: {}}",
                "a: `generic_resources` of `a` is `none` in the swarm, not `GPU: 2`",
            ),
            (
                "nodes: {a: {plugins: [log/x]}}",
                "nodes: {a: {plugins: [log/y]}}",
                "a: `plugins` of `a` is `log/y` in the swarm, not `log/x`",
            ),
            (
                "secrets: [a, b]",
                "secrets: [b, c]",
                "a: secret `a` is not in the swarm|b: secret `c` is in the swarm, but not in this \
                 file",
            ),
            ("services: {a: {}}", "services: {}", "a: service `a` is not in the swarm"),
            (
                "networks: {a: {}}",
                "networks: {b: {}, ingress: {}}",
                "a: network `a` is not in the swarm|a: network `b` is in the swarm, but not in \
                 this file",
            ),
        ] {
            assert_eq!(differences(file, live).join("|"), expected, "{file} / {live}");
        }
    }

    #[test]
    fn omitted_properties_are_not_compared() {
        for (file, live) in [
            (
                "nodes: {a: {}}",
                "nodes: {a: {id: x1, cpus: 4, memory: 1GiB, address: 10.0.0.1, plugins: [log/x]}}",
            ),
            ("nodes: {m: {id: x1, hostname: old, zone: a}}", "nodes: {new: {id: x1}}"),
            ("nodes: {a: {}}", "nodes: {a: {}}\nsecrets: [b]\ntasks: [{service: x, node: a}]"),
            ("secrets: [a]", "nodes: {}"),
        ] {
            assert_eq!(differences(file, live), [""; 0], "{file} / {live}");
        }
    }
}
