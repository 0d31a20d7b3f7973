//! The merge rules of the Compose Specification, which differ from those of Docker.

use indexmap::IndexMap;
use swarm_plan_core::source::Sources;
use swarm_plan_core::yaml::{Entry, Map, Node, Value};

use crate::deploy_tools::compose::variables::fields;
use crate::deploy_tools::tree;

/// Keys whose lists are replaced instead of extended.
const REPLACED: [&str; 4] = ["config", "command", "entrypoint", "test"];

/// Keys that take a mapping, or a list of names or of `NAME=value`.
const MAPPINGS: [&str; 7] =
    ["environment", "labels", "sysctls", "args", "annotations", "networks", "depends_on"];

/// Keys that take a list, or a single string.
const LISTS: [&str; 5] = ["dns", "dns_search", "env_file", "label_file", "tmpfs"];

pub(super) struct ComposeMerger<'a> {
    pub(super) sources: &'a Sources,
}

/// Brings the values that two Compose files give to a `key` into the same syntax, so that they can be merged.
fn unify_forms(key: &str, base: &mut Node, later: &mut Node) {
    for node in [&mut *base, &mut *later] {
        // `dns: 1.1.1.1` is short for a list with one item.
        if LISTS.contains(&key) && node.as_text().is_some() {
            node.value = Value::List(vec![node.clone()]);
        }
    }
    // One file can have `environment: [A=1]`, and the other `environment: {B: 2}`.
    if MAPPINGS.contains(&key) && base.as_map().is_some() != later.as_map().is_some() {
        list_to_mapping(base);
        list_to_mapping(later);
    }
    // A host can have several addresses, so a later file adds to them. Merging mappings would replace them.
    if key == "extra_hosts" {
        hosts_to_list(base);
        hosts_to_list(later);
    }
}

impl ComposeMerger<'_> {
    /// Merges the value of `key` in a later file into the earlier value.
    pub(super) fn merge(&self, key: &str, base: &mut Node, mut later: Node) {
        unify_forms(key, base, &mut later);

        // The options of one logging driver mean nothing to another.
        let drivers = base.get("driver").zip(later.get("driver"));
        if key == "logging" && drivers.is_some_and(|(old, new)| old != new) {
            base.value = Value::Null;
        }

        match (&mut base.value, later.value) {
            (Value::Map(base), Value::Map(later)) => self.merge_entries(base, later),
            // Lists are joined, except for keys such as `command`, which a later file replaces.
            (Value::List(base), Value::List(later)) if !REPLACED.contains(&key) => {
                *base = unique(key, std::mem::take(base).into_iter().chain(later));
            }
            // A key without a value, such as a bare `ports:`, adds nothing.
            (Value::Map(_) | Value::List(_), Value::Null) if !REPLACED.contains(&key) => {}
            // The later value wins. `alone` applies the tags such as `!reset` inside it.
            (_, value) => *base = self.alone(key, Node::new(value, later.place)),
        }
    }

    /// Merges the entries of a mapping in a `later` Compose file into `base`. The tag `!reset` removes an entry, and
    /// `!override` replaces it without merging.
    fn merge_entries(&self, base: &mut Map, later: Map) {
        let entries = std::mem::take(&mut base.entries).into_iter();
        let mut entries: IndexMap<_, _> = entries.map(|it| (it.key.text.clone(), it)).collect();
        for Entry { key, node } in later.entries {
            let tag = key.tag(&self.sources.get(key.span.source).text);
            match entries.get_mut(&key.text) {
                _ if tag.starts_with("!reset") => drop(entries.shift_remove(&key.text)),
                Some(earlier) if !tag.starts_with("!override") => {
                    self.merge(&key.text, &mut earlier.node, node);
                }
                _ => {
                    // The key is new or has `!override`. The tags inside its value still apply.
                    let node = self.alone(&key.text, node);
                    entries.insert(key.text.clone(), Entry { key, node });
                }
            }
        }
        base.entries = entries.into_values().collect();
    }

    /// Applies the tags within a value that has no earlier value, and drops its repeated variables and mounts.
    fn alone(&self, key: &str, mut node: Node) -> Node {
        if let Value::List(items) = &mut node.value
            && matches!(key, "environment" | "labels" | "sysctls" | "volumes")
        {
            *items = unique(key, std::mem::take(items).into_iter());
        }
        let Value::Map(later) = node.value else { return node };
        let mut map = Map::default();
        self.merge_entries(&mut map, later);
        Node::new(Value::Map(map), node.place)
    }
}

/// Returns the items of a list. A later item takes the place of an earlier one with the same identity.
fn unique(key: &str, items: impl Iterator<Item = Node>) -> Vec<Node> {
    let items = items.enumerate().map(|(index, item)| (identity(key, &item).ok_or(index), item));
    items.collect::<IndexMap<_, _>>().into_values().collect()
}

/// Turns the mapping of `extra_hosts` into a list with one item for each address.
pub(super) fn hosts_to_list(node: &mut Node) {
    let Some(map) = node.as_map() else { return };
    let items = map.entries.iter().flat_map(|host| {
        let addresses = host.node.as_list().unwrap_or(std::slice::from_ref(&host.node));
        addresses.iter().map(move |address| {
            let mut item = address.clone();
            let text = tree::scalar_text(address).unwrap_or_default();
            tree::set_text(&mut item, format!("{}:{text}", host.key.text));
            item
        })
    });
    node.value = Value::List(items.collect());
}

/// Returns what identifies an item of the list `key` when Compose files are merged, such as the target of a mount or
/// the name of a variable. A later item with the same identity replaces it. One without an identity always stays.
fn identity(key: &str, item: &Node) -> Option<String> {
    let field = |name: &str| item.get(name).and_then(tree::scalar_text);
    let Some(text) = tree::scalar_text(item) else {
        return match key {
            "volumes" => field("target").map(|it| it.trim_end_matches('/').to_owned()),
            "secrets" | "configs" => field("target").or_else(|| field("source")),
            "env_file" => field("path"),
            // Spell a TCP port in the short syntax, so that it matches `"80:80"` and `"80:80/tcp"`.
            "ports" if field("protocol").is_none_or(|it| it == "tcp") => {
                let address = field("host_ip").map_or_default(|it| it + ":");
                Some(format!("{address}{}:{}", field("published")?, field("target")?))
            }
            _ => None,
        };
    };

    let part = match key {
        "volumes" => mount_target(&text),
        "ports" => Some(text.trim_end_matches("/tcp")),
        _ if MAPPINGS.contains(&key) => text.split('=').next(),
        _ => Some(text.as_str()),
    };
    part.map(str::to_owned)
}

/// Returns the target of a mount in the short form, whose source can start with a drive letter.
fn mount_target(text: &str) -> Option<&str> {
    let parts = fields(text);
    let has_drive =
        parts.len() > 2 && parts[0].len() == 1 && parts[0] != "." && parts[2].starts_with('/');
    let target = parts.into_iter().take(2 + usize::from(has_drive)).next_back()?;
    Some(target.trim_end_matches('/'))
}

/// Turns a list of names or of `NAME=value` into a mapping.
fn list_to_mapping(node: &mut Node) {
    let Some(items) = node.as_list() else { return };
    let entries = items.iter().filter_map(|item| {
        let text = item.as_text()?;
        let (name, node) = match text.split_once('=') {
            Some((name, value)) => {
                let place = item.place.inner(&(name.len() + 1..text.len()));
                (name, Node::new(Value::Text(value.to_owned()), place))
            }
            None => (text, Node::new(Value::Null, item.place)),
        };
        Some(Entry { key: tree::key(name, item.place), node })
    });
    node.value = Value::Map(Map { entries: entries.collect() });
}
