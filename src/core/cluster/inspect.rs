//! Reads nodes from the output of `docker node inspect`.

use crate::cluster::{
    Amount, Availability, Cluster, Csi, Generic, Kind, Node, NodeStatus, Platform, Plugin, Problem,
    Reachability,
};
use crate::source::{Named, SourceId, Span, Spanned, ValueLocation};
use crate::value::constraint::Role;
use crate::yaml::{self, Value};
use std::collections::BTreeMap;
use std::net::SocketAddr;

/// Returns a problem if an inventory is an output of `docker node` that cannot be used: that of `ls --format`, which
/// can lack the roles, or that of `inspect --pretty`, which is not machine-readable.
pub(super) fn unusable_output(source: SourceId, text: &str) -> Option<Problem> {
    let body = text.trim_start_matches(|c: char| c.is_whitespace() || c == '\u{feff}');
    // A copied table can begin with the prompt and the command, so its header need not be the first line.
    let mut lines = body.lines().take(3);
    let first = lines.clone().next()?.trim_end();

    // `docker node ls --format json` sorts its keys, so each row starts with `Availability`.
    let is_json_row = first.trim_start_matches('[').starts_with("{\"Availability\":");
    let command = if is_json_row || lines.any(is_table_header) {
        "docker node ls --format"
    } else if is_pretty_output(first, body) {
        "docker node inspect --pretty"
    } else {
        return None;
    };

    let start = text.len() - body.len();
    let span = Span::new(source, start, start + first.len());
    Some(Problem::new(Kind::Syntax, span).with_message(format!(
        "the output of `{command}` is not an inventory; delete this file, and run `swarm-plan nodes export -o nodes.yml`, \
         or `docker node inspect $(docker node ls -q) > nodes.json`"
    )))
}

/// Reads the list of nodes that `docker node inspect` prints. An item is taken for a node if it has `Spec` or
/// `Description`, the two sections that describe one. Any other is reported.
pub(super) fn nodes(root: &yaml::Node) -> (Cluster, Vec<Problem>) {
    let mut cluster = Cluster::default();
    let mut problems = Vec::new();
    for item in root.as_list().unwrap_or_default() {
        if item.get("Spec").is_some() || item.get("Description").is_some() {
            cluster.nodes.push(named(item));
        } else {
            let wanted = "a node as `docker node inspect` prints it";
            let kind = Kind::WrongType {
                key: "the inventory".to_owned(),
                wanted,
                found: "something else",
            };
            problems.push(Problem::new(kind, item.span()));
        }
    }
    (cluster, problems)
}

/// Returns the index in `cluster` of the node that a list of nodes marks as the leader.
pub(super) fn leader(list: &yaml::Node, cluster: &Cluster) -> Option<u32> {
    let leads = |item: &&yaml::Node| {
        at(item, "ManagerStatus.Leader").is_some_and(|it| matches!(it.value, Value::Bool(true)))
    };
    let id = text(list.as_list()?.iter().find(leads)?, "ID");
    cluster.node(&id).map(|it| it as u32)
}

fn named(item: &yaml::Node) -> Named<Node> {
    let mut node = node(item);
    let advertised = text(item, "ManagerStatus.Addr").parse::<SocketAddr>();
    node.correct_unspecified_address(advertised.ok().map(|it| it.ip()));
    match text(item, "ManagerStatus.Reachability").value.as_str() {
        "reachable" => node.set_reachability(Reachability::Reachable),
        "unreachable" => node.set_reachability(Reachability::Unreachable),
        _ => {}
    }
    let name = if node.hostname.value.is_empty() { &node.id } else { &node.hostname };
    Named { name: name.clone(), value: node }
}

/// Returns the value at a dotted path, or `None` if it is absent or null.
fn at<'n>(item: &'n yaml::Node, path: &str) -> Option<&'n yaml::Node> {
    path.split('.').try_fold(item, |node, key| node.get(key)).filter(|it| !it.is_null())
}

fn text(item: &yaml::Node, path: &str) -> Spanned<String> {
    match at(item, path) {
        Some(node) => Spanned::new(node.as_text().unwrap_or_default().to_owned(), node.place),
        None => Spanned::new(String::new(), ValueLocation::at(item.span())),
    }
}

/// Parses a case-insensitive keyword. Returns the default if it is absent or unknown.
fn word<T: Default>(item: &yaml::Node, path: &str, read: impl Fn(&str) -> Option<T>) -> Spanned<T> {
    text(item, path).map(|it| read(&it.to_lowercase()).unwrap_or_default())
}

fn labels(item: &yaml::Node, path: &str) -> BTreeMap<String, String> {
    let entries = at(item, path).and_then(yaml::Node::as_map);
    let entries = entries.into_iter().flat_map(|it| &it.entries);
    let label = |it: &yaml::Entry| Some((it.key.text.clone(), it.node.as_text()?.to_owned()));
    entries.filter_map(label).collect()
}

fn items<'n>(item: &'n yaml::Node, path: &str) -> impl Iterator<Item = &'n yaml::Node> {
    at(item, path).and_then(yaml::Node::as_list).unwrap_or_default().iter()
}

fn number(node: Option<&yaml::Node>) -> i64 {
    match node.map(|it| &it.value) {
        Some(Value::Int(it)) => *it,
        // Some programs write integers as floats, such as `4.0`.
        Some(Value::Float(it)) => *it as i64,
        _ => 0,
    }
}

/// Whether a line is the header of the table that `docker node ls` prints.
fn is_table_header(line: &str) -> bool {
    let columns = ["HOSTNAME", "STATUS", "AVAILABILITY"];
    let found = line.split_whitespace().filter(|word| columns.contains(word)).count();
    found > 1 && !line.contains(['#', ':'])
}

/// Whether a text comes from `docker node inspect --pretty`, even if its tabs have become spaces.
fn is_pretty_output(first_line: &str, text: &str) -> bool {
    if first_line.starts_with("ID:\t") {
        return true;
    }
    first_line.starts_with("ID: ") && text.contains("\nJoined at:")
}

/// Reads one item of the output of `docker node inspect`. The dotted paths are those of its JSON.
///
/// Nothing is reported here: a missing or invalid field gets its default. As in Swarm, a node without a description
/// has 0 CPUs and no memory, not an unknown amount.
fn node(item: &yaml::Node) -> Node {
    let amount = |path| {
        let node = at(item, path);
        Some(Spanned::new(number(node), node.map_or(ValueLocation::at(item.span()), |it| it.place)))
    };
    let platform = at(item, "Description.Platform")
        .map(|it| Platform { os: text(it, "OS").value, arch: text(it, "Architecture").value });
    let csi = |driver| Csi {
        plugin: text(driver, "PluginName").value,
        topology: labels(driver, "AccessibleTopology.Segments"),
    };

    Node {
        id: text(item, "ID"),
        hostname: text(item, "Description.Hostname"),
        role: word(item, "Spec.Role", |word| (word == "manager").then_some(Role::Manager)),
        availability: word(item, "Spec.Availability", Availability::read),
        state: word(item, "Status.State", NodeStatus::read),
        address: text(item, "Status.Addr"),
        platform,
        engine: Some(text(item, "Description.Engine.EngineVersion"))
            .filter(|it| !it.value.is_empty()),
        nano_cpus: amount("Description.Resources.NanoCPUs"),
        memory_bytes: amount("Description.Resources.MemoryBytes"),
        labels: labels(item, "Spec.Labels"),
        engine_labels: labels(item, "Description.Engine.Labels"),
        label_places: label_places(item),
        generic_resources: generic(item),
        plugins: at(item, "Description.Engine").map(plugins),
        csi: items(item, "Description.CSIInfo").map(csi).collect(),
        ..Node::default()
    }
}

fn plugins(engine: &yaml::Node) -> Vec<Plugin> {
    let plugin = |it| Plugin { kind: text(it, "Type").value, name: text(it, "Name").value };
    items(engine, "Plugins").map(plugin).collect()
}

/// Returns the node labels and then the engine labels, with their locations.
fn label_places(item: &yaml::Node) -> Vec<Named<Spanned<String>>> {
    let label = |entry: &yaml::Entry| Named {
        name: Spanned::new(entry.key.text.clone(), ValueLocation::at(entry.key.span)),
        value: Spanned::new(entry.node.as_text().unwrap_or_default().to_owned(), entry.node.place),
    };

    let paths = ["Spec.Labels", "Description.Engine.Labels"].into_iter();
    let maps = paths.filter_map(|path| at(item, path)?.as_map());
    maps.flat_map(|it| &it.entries).map(label).collect()
}

/// Reads the generic resources, merging entries of the same kind. The first entry decides whether
/// the kind is counted or named.
fn generic(item: &yaml::Node) -> Vec<Generic> {
    let mut found: Vec<Generic> = Vec::new();
    for resource in
        items(item, "Description.Resources.GenericResources").filter_map(generic_resource)
    {
        let Some(known) = found.iter_mut().find(|it| it.kind == resource.kind) else {
            found.push(resource);
            continue;
        };

        match (&mut known.amount, resource.amount) {
            (Amount::Count(sum), Amount::Count(more)) => *sum = sum.saturating_add(more),
            (Amount::Named(names), Amount::Named(more)) => names.extend(more),
            _ => {}
        }
    }
    found
}

/// Reads one entry of `GenericResources`, which has either a count or one name.
fn generic_resource(entry: &yaml::Node) -> Option<Generic> {
    if let Some(spec) = entry.get("DiscreteResourceSpec") {
        let amount = Amount::Count(number(spec.get("Value")));
        return Some(Generic { kind: text(spec, "Kind").value, amount });
    }

    let spec = entry.get("NamedResourceSpec")?;
    let amount = Amount::Named(vec![text(spec, "Value").value]);
    Some(Generic { kind: text(spec, "Kind").value, amount })
}
