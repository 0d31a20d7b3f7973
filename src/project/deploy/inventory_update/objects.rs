//! Updates the sections of an inventory other than its nodes. A section that the swarm does not show stays as it is.

use swarm_plan_core::yaml::{Node, Value};
use swarm_plan_lint::rules::framework::edit::{YamlCursor, YamlFragment};

use crate::deploy::inventory_update::editor::{Edited, Editor, refusal};
use crate::deploy::inventory_update::{Comparison, Export, child, differing_keys, entries, items};

/// Edits the sections of an inventory other than `nodes`, such as `secrets`, where they differ from the swarm, and adds
/// those that the file lacks. `top` is the root of the file.
pub(super) fn update(top: &YamlCursor, comparison: &Comparison, editor: &mut Editor) -> Edited {
    let export = &comparison.new;
    for entry in entries(Some(&export.root)).iter().filter(|it| it.key.text != "nodes") {
        let key = entry.key.text.as_str();
        let new = &entry.node;
        let old = comparison.old.root.get(key).cloned().unwrap_or_default();
        if old == *new {
            continue;
        }
        let Some(section) = child(top, key) else {
            editor.insert(top, key, block(new, export))?;
            continue;
        };

        let is_list = section.node().as_list().is_some();
        match key {
            // The section is an alias, as in `secrets: *names`. Editing the anchor could change its other uses.
            _ if section.node().place.via.is_some() => return Err(refusal(&section)),
            "cluster" => update_settings(&section, &old, new, export, editor)?,
            "networks" if is_list => update_network_names(&section, comparison, editor)?,
            // A list is the output of `docker service inspect`. It is emptied, and the next round writes the short
            // form.
            "services" if is_list => editor.replace(&section, "{}")?,
            "networks" | "services" => update_named(&section, &old, new, comparison, editor)?,
            _ => update_items(&section, Some(new), export, editor)?,
        }
    }
    Ok(())
}

/// Converts a value of an export for insertion, with one line for each entry or item.
pub(super) fn block(value: &Node, export: &Export) -> YamlFragment {
    let inline = |it: &Node| YamlFragment::Inline(export.written(it).to_owned());
    match &value.value {
        Value::Map(map) => YamlFragment::Map(
            map.entries.iter().map(|it| (it.key.text.clone(), inline(&it.node))).collect(),
        ),
        Value::List(items) => YamlFragment::List(items.iter().map(inline).collect()),
        _ => inline(value),
    }
}

/// Edits a `list` in the inventory so that it has the items of `new`, a list in the `export` of the swarm. The items
/// that it already has keep their order, and the others are appended.
pub(super) fn update_items(
    list: &YamlCursor,
    new: Option<&Node>,
    export: &Export,
    editor: &mut Editor,
) -> Edited {
    // Keys that start with `x-` are the user's own, so the swarm never has them.
    let is_same = |old: &Node, new: &Node| {
        old == new
            || (old.as_map().is_some()
                && differing_keys(old, new).iter().all(|it| it.starts_with("x-")))
    };

    let mut missing: Vec<&Node> = items(new).iter().collect();
    for item in list.children() {
        match missing.iter().position(|it| is_same(item.node(), it)) {
            Some(at) => _ = missing.remove(at),
            None => editor.remove(&item)?,
        }
    }
    let added = missing.into_iter().map(|it| YamlFragment::Inline(export.written(it).to_owned()));
    editor.append(list, added.collect())
}

/// Edits the keys of a mapping that differ between its `old` and its `new` export.
fn update_settings(
    mapping: &YamlCursor,
    old: &Node,
    new: &Node,
    export: &Export,
    editor: &mut Editor,
) -> Edited {
    for key in differing_keys(old, new) {
        match new.get(key) {
            Some(value) => editor.set(mapping, key, export.written(value))?,
            None => editor.remove(&child(mapping, key).ok_or_else(|| refusal(mapping))?)?,
        }
    }
    Ok(())
}

/// Updates the `networks` or `services` of an inventory, as a mapping by name. `old` and `new` are that `section` in
/// the exports of the file and of the swarm.
fn update_named(
    section: &YamlCursor,
    old: &Node,
    new: &Node,
    comparison: &Comparison,
    editor: &mut Editor,
) -> Edited {
    let export = &comparison.new;
    // A manager cannot see the local networks of other nodes, so they stay although the swarm seems to lack them.
    let is_local_network = |entry: &YamlCursor| {
        let mut networks = comparison.file.networks.iter().flatten();
        networks.any(|it| {
            it.scope.value == "local" && entry.key().is_some_and(|key| key.span == it.name.span())
        })
    };

    for name in differing_keys(old, new) {
        match (section.child(name).zip(old.get(name)), new.get(name)) {
            // The output of `docker service inspect` has other keys than an export, so it is replaced as a whole.
            (Some((entry, _)), Some(new)) if is_in_api_format(entry.node()) => {
                editor.replace(&entry, export.written(new))?;
            }
            (Some((entry, old)), Some(new)) => update_settings(&entry, old, new, export, editor)?,
            (Some((entry, _)), None) if is_local_network(&entry) => {}
            (Some((entry, _)), None) => editor.remove(&entry)?,
            (None, Some(new)) => {
                editor.insert(
                    section,
                    name,
                    YamlFragment::Inline(export.written(new).to_owned()),
                )?;
            }
            // The entry has to go, but it is not written in this section itself.
            (None, None) => return Err(refusal(section)),
        }
    }
    Ok(())
}

fn is_in_api_format(service: &Node) -> bool {
    ["Spec", "TaskTemplate"].iter().any(|it| service.get(it).is_some())
}

/// Updates a list of network names. Such a list cannot say that a network is local, so none of those is added.
fn update_network_names(list: &YamlCursor, comparison: &Comparison, editor: &mut Editor) -> Edited {
    let networks = comparison.live.networks.clone().unwrap_or_default();
    let listed = list.children();
    for item in &listed {
        if networks.iter().all(|it| item.node().as_text() != Some(it.name.as_str())) {
            editor.remove(item)?;
        }
    }

    let names = networks.iter().filter(|it| it.scope.value == "swarm").map(|it| it.name.as_str());
    let added = names.filter(|name| listed.iter().all(|it| it.node().as_text() != Some(name)));
    editor.append(list, added.map(YamlFragment::text).collect())
}
