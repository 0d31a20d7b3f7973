//! Groups the findings that have the same remedy, so that a report explains it once.

use std::hash::Hash;

use indexmap::{IndexMap, IndexSet};
use rustc_hash::{FxHashMap, FxHashSet};
use swarm_plan_lint::rules;
use swarm_plan_lint::rules::framework::diagnostic::Severity;
use swarm_plan_lint::rules::framework::finding::{Help, InventoryNote};
use swarm_plan_lint::rules::framework::rule::Grouping;

use crate::output::finding::{FindingBlock, OtherPlace, orphans};
use crate::review::finding_names::distinguishing_name;

/// The most other findings that a block names.
const MAX_OTHERS: usize = 4;

/// How `also:` tells a finding whose message says something else than the quoted one.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(in crate::output) enum OtherLabels {
    /// By a name or a port, for the default report of `check`.
    Names,
    /// By its message, for a report that has few findings, or is asked for all.
    Messages,
}

/// What the findings in one block have in common.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(in crate::output) struct Remedy {
    rule: Option<&'static str>,
    severity: Severity,
    /// Empty if the rule states that all its findings have one remedy.
    help: Vec<Help>,
}

impl Remedy {
    /// Returns the remedy of a finding with this `help`.
    pub(in crate::output) fn new(
        rule: Option<&'static str>,
        severity: Severity,
        help: &[Help],
    ) -> Self {
        let help = if grouping(rule) == Grouping::OneRemedy { &[] } else { help };
        Self { rule, severity, help: help.iter().map(Help::generalized).collect() }
    }
}

fn grouping(rule: Option<&str>) -> Grouping {
    rule.map_or(Grouping::ByHelp, |it| rules::definition(it).grouping)
}

/// Groups items by their keys, in order of first appearance. Each group is its first item and the rest.
pub(in crate::output) fn group<K: Hash + Eq, T>(
    items: impl Iterator<Item = (K, T)>,
) -> Vec<(T, Vec<T>)> {
    let mut groups: IndexMap<K, (T, Vec<T>)> = IndexMap::new();
    for (key, item) in items {
        if let Some((_, rest)) = groups.get_mut(&key) {
            rest.push(item);
        } else {
            groups.insert(key, (item, Vec::new()));
        }
    }
    groups.into_values().collect()
}

/// Merges the findings that have the same rule, severity, remedy and `is_existing` into one block, so that a report
/// explains the remedy once. For example, ten services that need the same edit get one block.
///
/// With `shows_all`, only the copies of one finding and the sides of one conflict are merged.
pub(crate) fn group_by_remedy(
    blocks: impl Iterator<Item = FindingBlock>,
    shows_all: bool,
) -> Vec<FindingBlock> {
    // Blocks with the same `key` are merged. These maps give a block the key of an earlier one that it must join
    // although their remedies differ.
    let mut conflict_keys = FxHashMap::default();
    let mut keys_by_text = FxHashMap::default();
    let keyed = blocks.map(|block| {
        // With `-v`, and for a problem that no rule reports, a similar remedy is not enough to merge blocks. Putting
        // the message and the locations in the key keeps them apart.
        let unique_part = (shows_all || block.rule.is_none())
            .then(|| (block.message.clone(), block.locations.clone()));
        let can_share = unique_part.is_none();
        // The services in one block that are left running get a single command to remove them all. So their key also
        // has their stacks, and the notes about their data.
        let removal = orphans::name(block.rule, &block.names)
            .map(|_| (block.stacks.clone(), block.notes.clone()));
        let remedy = Remedy::new(block.rule, block.severity, &block.help);
        let mut key = (block.is_existing, remedy, unique_part, removal);
        if can_share {
            // Also merge blocks with equal texts although their stacks differ, as when staging and production both
            // leave `shop_mailer` running.
            let help: Vec<_> = block.help.iter().map(Help::for_any_swarm).collect();
            let text = (block.is_existing, block.rule, block.severity, block.message.clone(), help);
            key = keys_by_text.entry(text).or_insert(key).clone();
        }
        // All sides of a conflict between stacks, such as over a published port, join the group of the first.
        if let Some(conflict) = &block.conflict {
            key = conflict_keys.entry((conflict.clone(), block.severity)).or_insert(key).clone();
        }
        (key, block)
    });

    let groups = group(keyed).into_iter().map(|(first, rest)| merge_group(first, rest, shows_all));
    let mut blocks: Vec<_> = groups.collect();
    name_inventories_once(&mut blocks, shows_all);
    blocks
}

/// Turns findings with the same remedy into one block. The `first` is shown in full, gains the stacks and inventories
/// of the `rest`, and names those findings too.
fn merge_group(
    mut first: FindingBlock,
    mut rest: Vec<FindingBlock>,
    shows_all: bool,
) -> FindingBlock {
    let stacks = first.stacks.iter().chain(rest.iter().flat_map(|it| &it.stacks));
    first.stacks = stacks.cloned().collect::<IndexSet<_>>().into_iter().collect();

    let inventories = first.inventory.iter().chain(rest.iter().flat_map(|it| &it.inventory));
    first.inventory = InventoryNote::joined(inventories);

    // The same finding on another swarm needs its own command, as with `--context staging`, so the help gains that.
    let copies: Vec<_> = rest.iter().filter(|it| it.message == first.message).collect();
    for (index, help) in first.help.iter_mut().enumerate() {
        let others: Vec<_> = copies.iter().filter_map(|it| it.help.get(index).cloned()).collect();
        help.add_commands_for_swarms_of(&others);
    }

    // Stacks that share a file have copies of its findings, which are named only once.
    let identity =
        |it: &FindingBlock| (it.locations.clone(), it.services.clone(), it.message.clone());
    let mut seen = FxHashSet::from_iter([identity(&first)]);
    rest.retain(|it| seen.insert(identity(it)));
    first.name_others(rest.into_iter(), shows_all, OtherLabels::Messages);
    first
}

/// Merges the notes that say which inventories (such as `nodes.yml`) the findings rest on, so that a report prints only
/// one. The first block that needs such a note gets it.
///
/// Unless the report `shows_all`, a block only needs it if its finding rests on something that comes and goes, such as
/// a label or a secret.
pub(in crate::output) fn name_inventories_once<'a>(
    blocks: impl IntoIterator<Item = &'a mut FindingBlock>,
    shows_all: bool,
) {
    let mut first = None;
    let mut notes = Vec::new();
    for block in blocks {
        if let Some(note) = block.inventory.take().filter(|it| shows_all || it.is_shown_by_default)
        {
            notes.push(note);
            first.get_or_insert(block);
        }
    }
    if let Some(block) = first {
        block.inventory = InventoryNote::joined(&notes);
    }
}

/// Removes the notes that an earlier block already has.
pub(crate) fn drop_repeated_notes<'a>(blocks: impl IntoIterator<Item = &'a mut FindingBlock>) {
    let mut printed = FxHashSet::default();
    for block in blocks {
        block.notes.retain(|it| printed.insert(it.clone()));
    }
}

impl FindingBlock {
    /// Makes the block stand for the `others` too, which have the same remedy.
    pub(in crate::output) fn name_others(
        &mut self,
        others: impl ExactSizeIterator<Item = Self>,
        shows_all: bool,
        labels: OtherLabels,
    ) {
        match orphans::name(self.rule, &self.names).map(str::to_owned) {
            Some(own) => {
                let rest = self.join_orphans(&own, others.collect());
                self.list_others(rest.into_iter(), shows_all, labels);
            }
            None => self.list_others(others, shows_all, labels),
        }
    }

    /// Lists the locations of the `others`, which are findings with the same remedy, under `also:` in this block.
    /// Unless the report `shows_all`, only the first few are listed. The rest are counted without being taken from the
    /// iterator.
    fn list_others(
        &mut self,
        others: impl ExactSizeIterator<Item = Self>,
        shows_all: bool,
        labels: OtherLabels,
    ) {
        // A line that counts one finding could as well name it.
        let all = others.len();
        let named = if shows_all || all <= MAX_OTHERS + 1 { all } else { MAX_OTHERS };

        let places = others.take(named).filter_map(|other| {
            let subject = self.subject_of(&other, labels);
            Some(OtherPlace { location: other.locations.into_iter().next()?, subject })
        });
        self.others = places.collect::<IndexSet<_>>().into_iter().collect();
        self.omitted_others += all - named;
    }

    /// Returns the label of an `other` finding that this block lists under `also:`, such as `api` in
    /// `stack.yml:12 (api)`.
    ///
    /// A name is usually enough if both findings say the same. Otherwise, `labels` chooses between the whole message
    /// and a short label, such as a port.
    fn subject_of(&self, other: &Self, labels: OtherLabels) -> Option<String> {
        // The message without the names of its service and its value.
        let statement = |block: &Self| block.names.removed_from(&block.message);
        let is_same_conflict = other.conflict.is_some() && other.conflict == self.conflict;
        // The value or key in which the other finding differs from this one, or else its service, which can be the
        // same.
        let name = other.names.difference_from(&self.names, &other.message);

        // Two different findings about one service can be on the same line. The line and the name would then only seem
        // to repeat this finding.
        let line = |block: &Self| block.locations.first().map(|it| (it.path.clone(), it.line));
        let is_name_ambiguous = line(self) == line(other)
            && name == self.names.subject
            && self.message != other.message;
        // With these groupings, assume that a name is enough to tell the findings apart.
        let is_alike = matches!(grouping(self.rule), Grouping::OneRemedy | Grouping::Alike);
        let says_same = is_alike
            || is_same_conflict
            || self.message == other.message
            || statement(self) == statement(other);
        match labels {
            _ if says_same && !is_name_ambiguous => name,
            OtherLabels::Messages => Some(other.message.clone()),
            OtherLabels::Names => {
                // Prefer a port or a quoted name that only the other message has.
                let service = || other.names.subject.clone();
                distinguishing_name(&other.message, &self.message).or_else(service).or(name)
            }
        }
    }
}
