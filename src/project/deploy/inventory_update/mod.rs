//! Edits the text of an inventory so that it describes a running swarm, for `nodes export --update`.
//!
//! Both the file and the swarm are exported, which removes differences of spelling such as `ram: 8Gi`. Only the values
//! whose exports differ are edited, so all else stays as its owner wrote it. One edit can require another, as when a
//! node inherits from an anchor, so this repeats until nothing differs.
//!
//! `nodes` and `objects` choose the edits of a round, `editor` applies them, and `changes` describes the result.

mod changes;
mod editor;
mod nodes;
mod objects;

use swarm_plan_core::cluster::pairing::{ManualSettings, pair_nodes};
use swarm_plan_core::cluster::{Cluster, Kind, Node, export, inventory};
use swarm_plan_core::source::{Named, Source, SourceId, Span};
use swarm_plan_core::yaml;
use swarm_plan_lint::behavior::message_format::backticked_short_list;
use swarm_plan_lint::rules::framework::edit::YamlCursor;
use thiserror::Error;

use crate::deploy::inventory_update::editor::Editor;
use crate::repository::discovery::{has_assumed_nodes, without_assumed_mark};

/// The number of rounds after which the edits are taken to undo each other.
const MAX_ROUNDS: usize = 16;

/// An inventory after its update.
pub struct UpdatedInventory {
    pub text: String,
    /// One line for each change, such as `+ secret api_key`.
    pub changes: Vec<String>,
}

/// Why an inventory cannot be updated.
#[derive(Debug, Error)]
pub enum UpdateRefusal {
    #[error("line {0} has a mistake")]
    Mistake(usize),
    #[error("it is JSON or a table, and only YAML can be edited")]
    NotYaml,
    #[error("it has several YAML documents")]
    SeveralDocuments,
    #[error("none of its nodes is in this swarm")]
    OtherSwarm,
    #[error("none of its node IDs is in this swarm")]
    OtherIds,
    #[error(
        "`{gone}` would be removed with its {keys}, although the new node `{new}` might be the same machine"
    )]
    MaybeRenamed { gone: String, keys: String, new: String },
    #[error("it is not an inventory")]
    NoInventory,
    #[error("an anchor, a comment or the layout of `{0}` prevents a safe edit")]
    Layout(String),
    #[error("the edits would also change other values, or make the file invalid")]
    WrongResult,
}

/// A swarm in the form that `nodes export` writes.
struct Export {
    text: String,
    root: yaml::Node,
}

impl Export {
    fn of(cluster: &Cluster) -> Self {
        let mut cluster = cluster.clone();
        // Docker lists the plugins in any order.
        for plugins in cluster.nodes.iter_mut().filter_map(|it| it.value.plugins.as_mut()) {
            plugins.sort_by(|a, b| (&a.kind, &a.name).cmp(&(&b.kind, &b.name)));
        }

        let text = export::inventory(&cluster, "");
        Self { root: yaml::parse(SourceId::default(), &text).root, text }
    }

    /// Returns the text of one of its values.
    fn written(&self, value: &yaml::Node) -> &str {
        &self.text[value.span().range()]
    }

    /// Returns the entries of its nodes, in the order of the cluster.
    fn nodes(&self) -> &[yaml::Entry] {
        entries(self.root.get("nodes"))
    }
}

/// A version of the inventory next to the swarm.
struct Comparison {
    file: Cluster,
    /// The swarm, whose nodes have the names that the file gives them.
    live: Cluster,
    /// For each node of the file, its index in the swarm.
    pairs: Vec<Option<usize>>,
    /// For each node of the file that the swarm lacks, the keys that only its owner knows.
    lost_keys: Vec<Vec<yaml::Entry>>,
    old: Export,
    new: Export,
}

impl Comparison {
    /// Reads the `text` of an inventory, and pairs its nodes with those of the `live` swarm. Both are also exported, so
    /// that they can be compared regardless of spelling.
    fn of(text: &str, live: &Cluster) -> Self {
        let (file, _) = inventory::read(SourceId::default(), text);
        let pairs = pair_nodes(&file, live);

        // A paired node keeps the name that the file gives it. A new node whose name is taken gets its ID as a suffix.
        let mut live = live.clone();
        for (index, node) in live.nodes.iter_mut().enumerate() {
            if let Some(entry) = pairs.iter().position(|it| *it == Some(index)) {
                node.name = file.nodes[entry].name.clone();
            } else if file.nodes.iter().any(|it| it.name.value == node.name.value) {
                node.name.value = format!("{}-{}", node.name.value, node.id.value);
            }
        }
        // A node that the swarm lacks will be removed with keys that no export can restore, such as `firewall`.
        let root = yaml::parse(SourceId::default(), text).root;
        let top = YamlCursor::top(SourceId::default(), text, &root);
        let lost_keys = file.nodes.iter().zip(&pairs).map(|(node, pair)| {
            if pair.is_none() { nodes::manual_keys(&top, node) } else { Vec::new() }
        });
        let lost_keys = lost_keys.collect();
        Self { old: Export::of(&file), new: Export::of(&live), file, live, pairs, lost_keys }
    }

    /// Fails if the file seems to describe another swarm.
    fn require_same_swarm(&self) -> Result<(), UpdateRefusal> {
        let entries = &self.file.nodes;
        if !entries.is_empty() && self.pairs.iter().all(Option::is_none) {
            return Err(UpdateRefusal::OtherSwarm);
        }

        // Staging and production can both have a `manager1`, but never the same ID.
        let has_ids = entries.iter().any(|it| it.id.value != it.name.value);
        let is_live = |id: &str| self.live.nodes.iter().any(|it| it.id.value == id);
        if has_ids && !entries.iter().any(|it| is_live(&it.id)) {
            return Err(UpdateRefusal::OtherIds);
        }
        Ok(())
    }

    /// Returns the nodes that neither the swarm nor the `committed` text of the file has. They probably haven't joined
    /// yet, and nothing could restore their entries.
    fn uncommitted_absent_nodes(&self, committed: &str) -> Vec<Named<Node>> {
        let (committed, _) = inventory::read(SourceId::default(), committed);
        let is_committed = |node: &Named<Node>| {
            // Without an `id`, the name stands in for it.
            let has_id = node.id.value != node.name.value;
            committed.nodes.iter().any(|it| {
                it.hostname.value == node.hostname.value || (has_id && it.id.value == node.id.value)
            })
        };

        let absent = self.file.nodes.iter().zip(&self.pairs).filter(|(_, pair)| pair.is_none());
        absent.map(|(node, _)| node).filter(|it| !is_committed(it)).cloned().collect()
    }

    /// Fails if a node with manual keys might only have been renamed.
    fn require_certain_removals(&self) -> Result<(), UpdateRefusal> {
        let gone = self.file.nodes.iter().zip(&self.lost_keys).find(|(_, keys)| !keys.is_empty());
        let Some(((gone, keys), new)) = gone.zip(self.added_nodes().next()) else { return Ok(()) };
        Err(UpdateRefusal::MaybeRenamed {
            gone: gone.name.value.clone(),
            keys: backticked_short_list(keys.iter().map(|it| it.key.text.as_str())),
            new: self.live.nodes[new].hostname.value.clone(),
        })
    }

    /// Whether each remaining node still has what only its owner knows. An alias can tie that to an edited value.
    fn keeps_manual_settings_of(&self, earlier: &Self) -> bool {
        self.file.nodes.iter().zip(&self.pairs).all(|(node, pair)| {
            let index = earlier.pairs.iter().position(|it| it == pair);
            index.is_none_or(|it| {
                ManualSettings::of(&earlier.file.nodes[it]) == ManualSettings::of(node)
            })
        })
    }

    /// Returns the indexes of the swarm's nodes that the file lacks.
    fn added_nodes(&self) -> impl Iterator<Item = usize> {
        (0..self.live.nodes.len()).filter(|it| !self.pairs.contains(&Some(*it)))
    }
}

/// Updates the `text` of an inventory to the `live` swarm. `unmasked` is the same swarm before its secrets were hashed.
///
/// `committed` is the text of the file in `HEAD`, if Git tracks it. A node that the swarm lacks is then only removed if
/// that text has it.
///
/// # Errors
///
/// If the file describes another swarm, or cannot be edited safely.
pub fn update(
    text: &str,
    mut live: Cluster,
    unmasked: &Cluster,
    committed: Option<&str>,
) -> Result<UpdatedInventory, UpdateRefusal> {
    let file = read_editable(text)?;
    keep_plain_labels(&file, &mut live, unmasked);

    let mut before = Comparison::of(text, &live);
    let mut kept = Vec::new();
    // Made-up nodes, such as those of an unedited generated file, can be replaced without these checks.
    if !has_assumed_nodes(text, &file) {
        before.require_same_swarm()?;
        kept = committed.map_or_default(|it| before.uncommitted_absent_nodes(it));
        if !kept.is_empty() {
            // Treat them as nodes of the swarm, so that they stay, and no edit of an anchor changes them unnoticed.
            live.nodes.extend(kept.iter().cloned());
            before = Comparison::of(text, &live);
        }
        before.require_certain_removals()?;
    }

    let mut text = without_assumed_mark(text);
    // Without a final line break, an edit of the last value and a new line below it would have the same position.
    if !text.ends_with('\n') {
        text.push_str(if text.contains("\r\n") { "\r\n" } else { "\n" });
    }
    // One edit can require another, as when a node inherits from an anchor, so repeat until no edit is left. After
    // `MAX_ROUNDS`, assume that the edits undo each other.
    for _ in 0..MAX_ROUNDS {
        let current = Comparison::of(&text, &live);
        let Some(edited) = edit_once(&text, &current)? else {
            // The result must still be valid, and have the keys that only the user knows, such as `firewall`.
            read_editable(&text).map_err(|_| UpdateRefusal::WrongResult)?;
            if !current.keeps_manual_settings_of(&before) {
                return Err(UpdateRefusal::WrongResult);
            }
            let mut changes = changes::between(&before, &current);
            changes.extend(kept.iter().map(|it| changes::of_kept_node(&it.name.value)));
            return Ok(UpdatedInventory { text, changes });
        };
        text = edited;
    }
    Err(UpdateRefusal::WrongResult)
}

/// Reads an inventory, and fails unless it is one YAML document without a mistake that an update could make worse.
fn read_editable(text: &str) -> Result<Cluster, UpdateRefusal> {
    // An inventory can also be JSON or the table of `docker node ls`, but only YAML can be edited. JSON would pass as
    // YAML, so it is recognized first.
    let json = serde_json::Deserializer::from_str(text);
    let first_value = json.into_iter::<serde_json::Value>().next().and_then(Result::ok);
    if first_value.is_some_and(|it| it.is_object() || it.is_array())
        || inventory::is_node_table(text)
    {
        return Err(UpdateRefusal::NotYaml);
    }
    if yaml::parse(SourceId::default(), text).second_document.is_some() {
        return Err(UpdateRefusal::SeveralDocuments);
    }

    let (cluster, problems) = inventory::read(SourceId::default(), text);
    let is_mistake = |kind: &Kind| {
        kind.loses_value() || matches!(kind, Kind::DuplicateKey { .. } | Kind::DuplicateNode { .. })
    };
    if let Some(problem) = problems.iter().find(|it| is_mistake(&it.kind)) {
        return Err(UpdateRefusal::Mistake(line_number(text, problem.span)));
    }
    // A file without nodes must clearly be an inventory. `services` doesn't show that, because a short stack file is
    // also a valid list of services.
    if cluster.nodes.is_empty() && (cluster.services.is_some() || !inventory::has_section(text)) {
        return Err(UpdateRefusal::NoInventory);
    }
    Ok(cluster)
}

fn line_number(text: &str, span: Span) -> usize {
    Source::new("", text).line_of(span.start()) + 1
}

/// Keeps an update from replacing a node label by its hash if the inventory `file` already has it in plain text.
///
/// In `live`, the labels that look like secrets are hashed. `unmasked` is the same swarm with the real values. Each
/// label whose real value is in the file gets that value back in `live`.
fn keep_plain_labels(file: &Cluster, live: &mut Cluster, unmasked: &Cluster) {
    for (entry, index) in file.nodes.iter().zip(pair_nodes(file, unmasked)) {
        let Some(index) = index else { continue };
        let node = &mut live.nodes[index].value;
        let real = &unmasked.nodes[index];
        for (labels, listed, real) in [
            (&mut node.labels, &entry.labels, &real.labels),
            (&mut node.engine_labels, &entry.engine_labels, &real.engine_labels),
        ] {
            labels.extend(
                listed.clone().into_iter().filter(|(name, value)| real.get(name) == Some(value)),
            );
        }
    }
}

/// Makes one round of edits. Returns `None` if the text needs none.
fn edit_once(text: &str, comparison: &Comparison) -> Result<Option<String>, UpdateRefusal> {
    let document = yaml::parse(SourceId::default(), text);
    if !document.errors.is_empty() {
        return Err(UpdateRefusal::WrongResult);
    }

    let top = YamlCursor::top(SourceId::default(), text, &document.root);
    let mut editor = Editor::new(text, &document);
    nodes::update(&top, comparison, &mut editor)?;
    // A file without the key `nodes` has no place for other sections.
    if !inventory::has_only_nodes(&document.root) {
        objects::update(&top, comparison, &mut editor)?;
    }
    Ok(editor.finish())
}

fn entries(mapping: Option<&yaml::Node>) -> &[yaml::Entry] {
    mapping.and_then(yaml::Node::as_map).map_or(&[], |it| &it.entries)
}

fn items(list: Option<&yaml::Node>) -> &[yaml::Node] {
    list.and_then(yaml::Node::as_list).unwrap_or_default()
}

/// Returns the keys whose values differ between two mappings, including those that only one of them has.
fn differing_keys<'a>(old: &'a yaml::Node, new: &'a yaml::Node) -> Vec<&'a str> {
    let changed = entries(Some(new)).iter().filter(|it| old.get(&it.key.text) != Some(&it.node));
    let removed = entries(Some(old)).iter().filter(|it| new.get(&it.key.text).is_none());
    changed.chain(removed).map(|it| it.key.text.as_str()).collect()
}

/// Returns the spelling that a mapping uses for `key`, such as `ip` for `address`.
fn spelling<'a>(mapping: &YamlCursor<'a>, key: &str) -> Option<&'a str> {
    let mut keys = entries(Some(mapping.node())).iter().map(|it| it.key.text.as_str());
    keys.find(|it| inventory::is_key(it, key))
}

/// Returns the entry that is written in a mapping under any spelling of `key`.
fn child<'a>(mapping: &YamlCursor<'a>, key: &str) -> Option<YamlCursor<'a>> {
    mapping.child(spelling(mapping, key)?)
}
