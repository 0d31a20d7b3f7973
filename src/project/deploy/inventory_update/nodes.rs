//! Updates the nodes of an inventory. Keys that Swarm does not know, such as `firewall`, are never edited.

use std::collections::BTreeMap;

use swarm_plan_core::amount::format_memory;
use swarm_plan_core::cluster::pairing::MANUAL_KEYS;
use swarm_plan_core::cluster::{Node, inventory};
use swarm_plan_core::source::Named;
use swarm_plan_core::value::constraint::Role;
use swarm_plan_core::yaml;
use swarm_plan_lint::rules::framework::edit::{YamlCursor, YamlFragment, to_yaml_scalar};

use crate::deploy::inventory_update::editor::{Edited, Editor, refusal};
use crate::deploy::inventory_update::objects::{block, update_items};
use crate::deploy::inventory_update::{
    Comparison, Export, child, differing_keys, entries, spelling,
};

/// Where a node is written.
struct WrittenNode<'a> {
    /// The entry or list item that has the node.
    whole: YamlCursor<'a>,
    /// Its mapping, or the role or name that stands for one.
    settings: YamlCursor<'a>,
}

impl<'a> WrittenNode<'a> {
    fn find(top: &YamlCursor<'a>, node: &Named<Node>) -> Option<Self> {
        let name = top.find(node.name.span())?;
        let parent = name.up()?;
        let is_in_list_item = parent.depth() > 0 && parent.key().is_none();
        Some(match name.key() {
            // `- {name: m1}`
            Some(key) if key.span != node.name.span() => {
                Self { whole: parent.clone(), settings: parent }
            }
            // `- m1: {}`
            Some(_) if is_in_list_item => Self { whole: parent, settings: name },
            // `m1: {}` or `- m1`
            _ => Self { whole: name.clone(), settings: name },
        })
    }
}

/// Returns the entries of a node that no export can restore.
pub(super) fn manual_keys(top: &YamlCursor, node: &Named<Node>) -> Vec<yaml::Entry> {
    let is_manual = |key: &str| {
        key.starts_with("x-") || MANUAL_KEYS.iter().any(|it| inventory::is_key(key, it))
    };
    let settings = WrittenNode::find(top, node).map(|it| it.settings.node());
    entries(settings).iter().filter(|it| is_manual(&it.key.text)).cloned().collect()
}

/// Makes the nodes of an inventory match the swarm: edits the keys that differ, removes the nodes that the swarm lacks,
/// and adds its new ones. `top` is the root of the file.
pub(super) fn update(top: &YamlCursor, comparison: &Comparison, editor: &mut Editor) -> Edited {
    let Comparison { file, live, pairs, old, new, .. } = comparison;
    // `old` and `new` are exports of the file and of the swarm, in which equal values have the same spelling. `pairs`
    // has each listed node's index in the swarm.
    for ((listed, exported), index) in file.nodes.iter().zip(old.nodes()).zip(pairs) {
        let WrittenNode { whole, settings } =
            WrittenNode::find(top, listed).ok_or_else(|| refusal(top))?;
        let Some(index) = *index else {
            editor.remove(&whole)?;
            continue;
        };

        let fresh = &new.nodes()[index].node;
        let node = NodeUpdate { settings, listed, live: &live.nodes[index], fresh, export: new };
        node.apply(differing_keys(&exported.node, fresh), editor)?;
    }
    add_nodes(top, comparison, editor)
}

/// A node that both the file and the swarm have.
struct NodeUpdate<'a> {
    settings: YamlCursor<'a>,
    listed: &'a Node,
    live: &'a Node,
    /// The node's mapping in the `export` of the swarm.
    fresh: &'a yaml::Node,
    export: &'a Export,
}

impl NodeUpdate<'_> {
    /// Updates a node in the inventory. `keys` are the settings that differ from the swarm, as an export spells them.
    fn apply(&self, keys: Vec<&str>, editor: &mut Editor) -> Edited {
        let settings = &self.settings;
        // The short forms `m1: manager` and `- m1` have no room for settings, so they first become
        // `m1: {role: manager}` and `- {name: m1}`. The next round of edits updates the keys.
        if settings.node().as_text().is_some() && !keys.is_empty() {
            let key = if settings.key().is_some() { "role" } else { "name" };
            return editor.replace(settings, &format!("{{{key}: {}}}", settings.as_written()));
        }

        // An export omits the Engine's version, so it is only kept current in a file that has it.
        if let (Some(old), Some(new)) = (&self.listed.engine, &self.live.engine)
            && old.value != new.value
        {
            editor.set(settings, "engine", &to_yaml_scalar(new))?;
        }

        keys.into_iter().try_for_each(|it| self.update_key(it, editor))
    }

    /// Gives one `key` of a node in the inventory the value that it has in the swarm.
    fn update_key(&self, key: &str, editor: &mut Editor) -> Edited {
        let Self { settings, listed, live, .. } = self;
        // This is `None` if the export of the swarm omits the key, as it does for a default value.
        let value = self.fresh.get(key).map(|it| self.export.written(it));
        // Existing labels and plugins are edited one by one, which keeps their comments. Labels with `<<` are replaced
        // as a whole, because the inherited ones are written elsewhere.
        let collection = child(settings, key).filter(|it| !it.children().is_empty());
        match (key, value, collection) {
            ("labels", _, Some(at)) if !has_merge_key(&at) => {
                update_labels(&at, &listed.labels, &live.labels, editor)
            }
            ("engine_labels", _, Some(at)) if !has_merge_key(&at) => {
                update_labels(&at, &listed.engine_labels, &live.engine_labels, editor)
            }
            ("plugins", Some(_), Some(at)) => {
                update_items(&at, self.fresh.get(key), self.export, editor)
            }
            // The file can have these amounts under either key, or under `resources`.
            ("cpus" | "nano_cpus", Some(value), _) => self.update_cpus(key, value, editor),
            ("memory" | "memory_bytes", Some(value), _) => self.update_memory(value, editor),
            (_, Some(value), _) => editor.set(settings, key, value),
            (_, None, _) => self.reset(key, editor),
        }
    }

    /// Updates a key that the export omits. Writing its default keeps its comment, and overrides inherited values.
    fn reset(&self, key: &str, editor: &mut Editor) -> Edited {
        let value = match (key, omitted_value(key)) {
            ("id", _) => &to_yaml_scalar(&self.live.id),
            ("hostname", _) => &to_yaml_scalar(&self.live.hostname),
            (_, Some(default)) => default,
            // Swarm does not know the value, or the export has it under another key.
            (_, None) => return Ok(()),
        };
        editor.set(&self.settings, key, value)
    }

    fn update_cpus(&self, key: &str, value: &str, editor: &mut Editor) -> Edited {
        if key == "nano_cpus" || spelling(&self.settings, "nano_cpus").is_some() {
            let exact = self.live.nano_cpus.as_ref().map_or(0, |it| it.value);
            return editor.set(&self.settings, "nano_cpus", &exact.to_string());
        }
        editor.set(&self.holder_of("cpus"), "cpus", value)
    }

    fn update_memory(&self, value: &str, editor: &mut Editor) -> Edited {
        if spelling(&self.settings, "memory_bytes").is_none() {
            return editor.set(&self.holder_of("memory"), "memory", value);
        }

        let [old, new] = [self.listed, self.live]
            .map(|node| node.memory_bytes.as_ref().map_or(0, |bytes| bytes.value));
        // An export adds the rounded amount as a comment.
        if let Some(at) = child(&self.settings, "memory_bytes") {
            editor.replace_comment(&at, &format_memory(old), &format_memory(new));
        }
        editor.set(&self.settings, "memory_bytes", &new.to_string())
    }

    /// Returns the mapping that sets an amount: the node itself, or its `resources`.
    fn holder_of(&self, key: &str) -> YamlCursor<'_> {
        let resources = child(&self.settings, "resources")
            .filter(|it| child(it, key).is_some() && spelling(&self.settings, key).is_none());
        resources.unwrap_or_else(|| self.settings.clone())
    }
}

/// Returns the value that a key of a node has if an export omits it.
pub(super) fn omitted_value(key: &str) -> Option<&'static str> {
    Some(match key {
        "availability" => "active",
        "state" => "ready",
        "os" => "linux",
        "arch" => "x86_64",
        "labels" | "engine_labels" | "generic_resources" => "{}",
        "csi" => "[]",
        _ => return None,
    })
}

fn has_merge_key(mapping: &YamlCursor) -> bool {
    entries(Some(mapping.node())).iter().any(|it| it.key.via.is_some())
}

/// Edits the labels that differ, in a mapping or in a list of `name=value`.
fn update_labels(
    labels: &YamlCursor,
    old: &BTreeMap<String, String>,
    new: &BTreeMap<String, String>,
    editor: &mut Editor,
) -> Edited {
    let is_list = labels.node().as_list().is_some();
    let written = |name: &str, value: &str| {
        if is_list { to_yaml_scalar(&format!("{name}={value}")) } else { to_yaml_scalar(value) }
    };

    for label in labels.children() {
        let in_item = || label.node().as_text()?.split('=').next();
        let name = label
            .key()
            .map(|it| it.text.as_str())
            .or_else(in_item)
            .ok_or_else(|| refusal(labels))?;
        match new.get(name) {
            None => editor.remove(&label)?,
            Some(value) if old.get(name) != Some(value) => {
                editor.replace(&label, &written(name, value))?;
            }
            Some(_) => {}
        }
    }

    for (name, value) in new.iter().filter(|(name, _)| !old.contains_key(*name)) {
        let value = YamlFragment::Inline(written(name, value));
        if is_list {
            editor.append(labels, vec![value])?;
        } else {
            editor.insert(labels, name, value)?;
        }
    }
    Ok(())
}

/// Adds each node that only the swarm has to the inventory's section for its role, or else to `nodes`.
fn add_nodes(top: &YamlCursor, comparison: &Comparison, editor: &mut Editor) -> Edited {
    for index in comparison.added_nodes() {
        let is_manager = comparison.live.nodes[index].role.value == Role::Manager;
        let group = if is_manager { "managers" } else { "workers" };
        // A file can also list its nodes at the top level, without any section.
        let section = if inventory::has_only_nodes(top.node()) {
            Some(top.clone())
        } else {
            child(top, group).or_else(|| child(top, "nodes"))
        };
        // Create the missing section. The next round of edits fills it.
        let Some(section) = section else { return editor.set(top, "nodes", "{}") };

        let entry = &comparison.new.nodes()[index];
        let name = &entry.key.text;
        let settings = block(&entry.node, &comparison.new);
        if section.node().as_list().is_some() {
            editor.append(&section, vec![list_item(name, settings)])?;
        } else {
            editor.insert(&section, name, settings)?;
        }
    }
    Ok(())
}

/// Returns a node as an item of a list. There, `name` also sets the hostname.
fn list_item(name: &str, settings: YamlFragment) -> YamlFragment {
    match settings {
        YamlFragment::Map(mut entries) if entries.iter().all(|(key, _)| key != "hostname") => {
            entries.insert(0, ("name".to_owned(), YamlFragment::text(name)));
            YamlFragment::Map(entries)
        }
        _ => YamlFragment::Map(vec![(name.to_owned(), settings)]),
    }
}
