//! Groups the rows of one or more stacks under headings: one for each service, and one for a widely shared edit.

use std::collections::BTreeSet;

use indexmap::{IndexMap, IndexSet};
use rustc_hash::FxHashSet;
use swarm_plan_core::plan::diff::Object;
use swarm_plan_core::plural::plural;

use crate::output::changes::answer::StackDiffContent;
use crate::output::changes::edit::ShownEdit;
use crate::output::changes::place::LinesByFile;
use crate::output::changes::row::{ChangeRow, ReachedByDeploy};
use crate::output::status_symbols::Sign;
use crate::output::text::{few, listed};

/// The number of services from which an edit that reaches them all gets a heading of its own.
const LEAST_SHARED: usize = 3;

/// The edits that reach the same objects.
pub(super) struct EditBlock<'a> {
    pub reached: ReachedByDeploy,
    /// At least one, the worst first.
    pub targets: Vec<EditTargets<'a>>,
    pub edits: Vec<(&'a ShownEdit, LinesByFile<'a>)>,
    pub notes: Vec<String>,
}

impl EditBlock<'_> {
    /// Whether anything follows its headings.
    pub(super) fn has_details(&self) -> bool {
        !self.edits.is_empty() || !self.notes.is_empty()
    }
}

/// The objects on which a deploy has the same effect.
pub(super) struct EditTargets<'a> {
    pub sign: Sign,
    pub word: &'static str,
    /// The type of the objects, if the heading has to name it.
    pub kind: Option<Object>,
    pub names: Vec<&'a str>,
    pub effect: String,
    pub place: LinesByFile<'a>,
}

impl EditTargets<'_> {
    /// Returns the text in front of the names, such as `networks `.
    pub(super) fn kind_prefix(&self) -> String {
        self.kind.map(|it| plural(self.names.len(), it.word()) + " ").unwrap_or_default()
    }
}

/// What goes into one block.
#[derive(Default)]
struct Group<'a> {
    /// The indexes of its rows.
    indexes: Vec<usize>,
    /// The copies of each of its edits.
    edits: Vec<Vec<&'a ShownEdit>>,
}

/// Returns the blocks of the rows that are shown, in the order of the deploys. Those that Docker refuses come last.
pub(super) fn of<'a>(
    stacks: &[&'a StackDiffContent],
    is_shown: fn(&ChangeRow) -> bool,
) -> Vec<EditBlock<'a>> {
    let mentions = mentions(stacks, is_shown);

    let mut groups = groups(&mentions);
    groups.sort_by_cached_key(|group| sort_key(group, &mentions));
    let homes = homes(&groups, mentions.len());

    let mut blocks = Vec::new();
    for (group_index, Group { indexes, edits }) in groups.into_iter().enumerate() {
        // A row can be in several blocks, but only its home shows its effect.
        let mention =
            |&index: &usize| Mention { has_row: homes[index] == group_index, ..mentions[index] };
        let members: Vec<_> = indexes.iter().map(mention).collect();
        let reached = members.iter().map(|it| it.row.reached).min().unwrap_or(ReachedByDeploy::Yes);

        let mut targets = targets(&members, reached);
        let mut notes = notes(&members, &edits);
        let others = listed_elsewhere(&members, &mentions);
        if targets.is_empty() {
            targets.push(EditTargets {
                sign: Sign::Update,
                word: "edited",
                kind: None,
                names: others,
                effect: String::new(),
                place: LinesByFile::default(),
            });
        } else if !others.is_empty() {
            let subject = if edits.len() == 1 { "edit applies" } else { "edits apply" };
            notes.insert(0, format!("The same {subject} to {}.", listed(&others)));
        }
        blocks.push(EditBlock { reached, targets, edits: with_places(&edits), notes });
    }
    blocks
}

/// A row as a block names it.
#[derive(Clone, Copy)]
struct Mention<'a> {
    row: &'a ChangeRow,
    /// What tells its deploy from others with the same name.
    qualifier: Option<&'a str>,
    /// Whether this is the one block that shows its effect.
    has_row: bool,
}

fn mentions<'a>(
    stacks: &[&'a StackDiffContent],
    is_shown: fn(&ChangeRow) -> bool,
) -> Vec<Mention<'a>> {
    let mut mentions = Vec::new();
    for stack in stacks {
        let qualifier = if stacks.len() > 1 { stack.qualifier.as_deref() } else { None };
        let rows = stack.rows.iter().filter(|it| is_shown(it));
        mentions.extend(rows.map(|row| Mention { row, qualifier, has_row: true }));
    }
    mentions
}

/// Returns for each row the index of the group that shows its effect: the one that it shares with the fewest others.
fn homes(groups: &[Group], row_count: usize) -> Vec<usize> {
    let mut smallest = vec![(usize::MAX, 0); row_count];
    for (at, group) in groups.iter().enumerate() {
        for &index in &group.indexes {
            smallest[index] = smallest[index].min((group.indexes.len(), at));
        }
    }
    smallest.into_iter().map(|(_size, at)| at).collect()
}

fn groups<'a>(mentions: &[Mention<'a>]) -> Vec<Group<'a>> {
    let mut groups = shared_groups(mentions);
    let own = own_groups(mentions, &groups);
    groups.extend(own);
    groups.extend(unedited_groups(mentions));
    groups
}

/// Groups the widely shared edits by the rows that they reach.
fn shared_groups<'a>(mentions: &[Mention<'a>]) -> Vec<Group<'a>> {
    let mut by_edit: IndexMap<_, (Vec<usize>, Vec<&ShownEdit>)> = IndexMap::new();
    for (index, Mention { row, .. }) in mentions.iter().enumerate() {
        for edit in &row.edits {
            let (indexes, copies) = by_edit.entry(edit.key()).or_default();
            if indexes.last() != Some(&index) {
                indexes.push(index);
            }
            copies.push(edit);
        }
    }

    let mut by_rows: IndexMap<Vec<usize>, Vec<Vec<&ShownEdit>>> = IndexMap::new();
    for (indexes, copies) in by_edit.into_values() {
        let names: FxHashSet<_> = indexes.iter().map(|it| &mentions[*it].row.name).collect();
        if names.len() >= LEAST_SHARED {
            by_rows.entry(indexes).or_default().push(copies);
        }
    }

    by_rows.into_iter().map(|(indexes, edits)| Group { indexes, edits }).collect()
}

/// Groups the rows that have the same edits besides the shared ones.
fn own_groups<'a>(mentions: &[Mention<'a>], shared: &[Group<'a>]) -> Vec<Group<'a>> {
    let shared: FxHashSet<_> =
        shared.iter().flat_map(|it| &it.edits).map(|copies| copies[0].key()).collect();

    let mut groups: IndexMap<Vec<_>, Group> = IndexMap::new();
    for (index, Mention { row, .. }) in mentions.iter().enumerate() {
        let edits: Vec<_> = row.edits.iter().filter(|it| !shared.contains(&it.key())).collect();
        if edits.is_empty() {
            continue;
        }

        let group = groups.entry(edits.iter().map(|it| it.key()).collect()).or_default();
        group.indexes.push(index);
        group.edits.resize(edits.len(), Vec::new());
        for (copies, edit) in group.edits.iter_mut().zip(edits) {
            copies.push(edit);
        }
    }
    groups.into_values().collect()
}

/// Groups the rows without edits that read alike.
fn unedited_groups<'a>(mentions: &[Mention<'a>]) -> Vec<Group<'a>> {
    let mut groups: IndexMap<_, Group> = IndexMap::new();
    for (index, Mention { row, .. }) in mentions.iter().enumerate() {
        if row.edits.is_empty() {
            groups.entry((row.reached, row.word, &row.notes)).or_default().indexes.push(index);
        }
    }
    groups.into_values().collect()
}

/// Orders the groups: what the deploy reaches, where it stops, and what it does not reach. Of groups with the same
/// first row, the largest comes first.
fn sort_key(group: &Group, mentions: &[Mention]) -> impl Ord + use<> {
    let rows = || group.indexes.iter().map(|index| mentions[*index].row);
    let reached = rows().map(|row| row.reached).min();
    let stops_deploy =
        rows().any(|row| row.sign == Sign::Fails && row.reached == ReachedByDeploy::Yes);
    let first_row = group.indexes[0];
    (reached, stops_deploy, first_row, std::cmp::Reverse(group.indexes.len()))
}

/// Returns the effect of a row for its heading, such as `2 tasks (in staging) (will not be applied)`.
fn qualified_effect(
    row: &ChangeRow,
    qualifiers: &[&str],
    block_reached: ReachedByDeploy,
) -> String {
    let deploys =
        if qualifiers.is_empty() { String::new() } else { format!(" (in {})", few(qualifiers)) };
    let doubt = match row.reached {
        reached if reached == block_reached => "",
        ReachedByDeploy::No => " (will not be applied)",
        _ => " (might not be applied)",
    };
    format!("{}{deploys}{doubt}", row.effect).trim_start().to_owned()
}

/// Returns a heading for each effect in a block, the worst first.
fn targets<'a>(mentions: &[Mention<'a>], reached: ReachedByDeploy) -> Vec<EditTargets<'a>> {
    // The objects of deploys with the same name have equal names too.
    let mut namesakes: IndexMap<_, (&ChangeRow, Vec<&str>)> = IndexMap::new();
    for Mention { row, qualifier, .. } in mentions.iter().filter(|it| it.has_row) {
        let key = (row.word, row.kind, row.effect.as_str(), row.reached, &row.name);
        let (_, qualifiers) = namesakes.entry(key).or_insert((row, Vec::new()));
        qualifiers.extend(qualifier);
    }

    // Rows with the same wording share a heading.
    let mut alike: IndexMap<_, Vec<&ChangeRow>> = IndexMap::new();
    for (row, qualifiers) in namesakes.into_values() {
        let effect = qualified_effect(row, &qualifiers, reached);
        alike.entry((row.word, row.kind, effect)).or_default().push(row);
    }

    let target = |((word, kind, effect), rows): ((_, _, String), Vec<&'a ChangeRow>)| EditTargets {
        sign: rows[0].sign,
        word,
        names: rows.iter().map(|it| it.name.as_str()).collect(),
        kind,
        effect,
        place: rows.iter().flat_map(|it| &it.place).collect(),
    };
    let mut targets: Vec<EditTargets> = alike.into_iter().map(target).collect();

    let order = [Sign::Fails, Sign::Restart, Sign::Unknown, Sign::Risk];
    targets.sort_by_key(|it| order.iter().position(|sign| *sign == it.sign).unwrap_or(order.len()));
    targets
}

/// Names the objects that share the edits of a block, but have their rows in other blocks.
fn listed_elsewhere<'a>(block: &[Mention<'a>], all: &[Mention]) -> Vec<&'a str> {
    let names: IndexSet<_> =
        block.iter().filter(|it| !it.has_row).map(|it| it.row.name.as_str()).collect();
    if names.len() > 1 && block.len() == all.len() {
        vec!["all changed services"]
    } else {
        Vec::from_iter(names)
    }
}

/// Returns the first copy of each edit, with the places of all.
fn with_places<'a>(edits: &[Vec<&'a ShownEdit>]) -> Vec<(&'a ShownEdit, LinesByFile<'a>)> {
    edits
        .iter()
        .map(|copies| (copies[0], copies.iter().filter_map(|it| it.place.as_ref()).collect()))
        .collect()
}

/// Returns each note of a block, with the names of the objects that it is about.
fn owners_of_notes<'a>(
    mentions: &[Mention<'a>],
    edits: &[Vec<&ShownEdit>],
) -> IndexMap<&'a String, IndexSet<&'a str>> {
    let keys: FxHashSet<_> = edits.iter().map(|copies| copies[0].key()).collect();

    let mut owners: IndexMap<_, IndexSet<&str>> = IndexMap::new();
    for Mention { row, has_row, .. } in mentions {
        let noted_edits =
            row.edits.iter().filter(|it| it.note.is_some() && keys.contains(&it.key()));
        let of_row = if *has_row { row.notes.as_slice() } else { &[] };
        for note in noted_edits.flat_map(|it| &it.note).chain(of_row) {
            owners.entry(note).or_default().insert(&row.name);
        }
    }
    owners
}

/// Returns each sentence of a block once. One that is only about some of its objects starts with their names.
fn notes(mentions: &[Mention], edits: &[Vec<&ShownEdit>]) -> Vec<String> {
    let owners = owners_of_notes(mentions, edits);

    let names: FxHashSet<&str> = mentions.iter().map(|it| it.row.name.as_str()).collect();
    let notes = owners.into_iter().map(|(note, owners)| {
        if owners.len() == names.len() {
            note.clone()
        } else {
            format!("{}: {note}", few(&Vec::from_iter(owners)))
        }
    });

    let rows = || mentions.iter().filter(|it| it.has_row).map(|it| it.row);
    let callers = rows().flat_map(|it| &it.callers).map(String::as_str);
    let routes: IndexSet<_> = rows().flat_map(|it| &it.routes).cloned().collect();
    let callers: BTreeSet<_> = callers.filter(|it| !names.contains(it)).collect();

    let mut users = Vec::new();
    if !callers.is_empty() {
        users.push(format!("Used by {}.", few(&Vec::from_iter(callers))));
    }
    if !routes.is_empty() {
        users.push(format!(
            "Requests to {} might fail while no task is running.",
            few(&Vec::from_iter(routes))
        ));
    }
    notes.chain((!users.is_empty()).then(|| users.join(" "))).collect()
}
