//! Lists a finding once, however many stacks use its file or take part in its conflict.

use rustc_hash::FxHashMap;
use swarm_plan_lint::rules::framework::duplicates::{CopyKeys, first_holders};
use swarm_plan_lint::rules::framework::finding::{FindingOrigin, InventoryNote, Listing};

use crate::deploy::report::{StackReport, shared_ignores};

/// Where a finding is in a report, as indexes.
#[derive(Clone, Copy)]
pub(super) struct Position {
    pub stack: usize,
    pub finding: usize,
}

/// A finding, with what it has in common with its copies.
struct Occurrence {
    position: Position,
    keys: CopyKeys,
    is_other_side: bool,
}

/// Makes the report show each finding once, even if several stacks have a copy of it: because they share a file, or
/// because they are the sides of one conflict, such as two stacks that publish the same port.
///
/// One copy represents the others, and its `listing` names all their stacks. The others are marked with `is_copy`, and
/// hidden. Returns the position of each hidden copy, paired with that of its representative.
pub(super) fn list_once(stacks: &mut [StackReport]) -> Vec<(Position, Position)> {
    let stacks_per_file = count_stacks_per_file(stacks);
    shared_ignores::drop_used_in_report(stacks, &stacks_per_file);

    let occurrences = occurrences(stacks);
    let representatives = representative_indexes(&occurrences);

    // A representative's group has all its copies, including itself. Other groups stay empty.
    let mut groups = vec![Vec::new(); occurrences.len()];
    for (occurrence, representative) in occurrences.iter().zip(&representatives) {
        groups[*representative].push(occurrence.position);
    }

    for (Occurrence { position, keys, .. }, group) in occurrences.iter().zip(groups) {
        let stacks_with_file = stacks_per_file[&keys.in_file.file];
        // The copies of a conflict can be in different files.
        let is_about_one_file = keys.conflict.is_none();
        // For example, staging and production share the file, but only staging has the finding.
        let is_partial = is_about_one_file && group.len() < stacks_with_file;
        let mut labels: Vec<_> = group.iter().map(|it| stacks[it.stack].label.clone()).collect();
        labels.dedup();
        // When two revisions are compared, these are the copies that the change has introduced.
        let added = group.iter().filter(|it| stacks[it.stack].findings[it.finding].is_new());
        let is_new = added.clone().next().is_some();
        // A conflict concerns all its sides, even if it is new in only one, so no stack is singled out.
        let added = added.filter(|_| is_about_one_file);
        let labels_where_added = added.map(|it| stacks[it.stack].label.clone()).collect();

        // The copies can be on different swarms, so the one that is shown gets the commands and inventories of all.
        if group.len() > 1 {
            let copies = group.iter().map(|it| &stacks[it.stack].findings[it.finding]);
            let helps: Vec<_> = copies.clone().map(|it| it.typed_help().clone()).collect();
            let inventories = InventoryNote::joined(copies.filter_map(|it| it.inventory_note()));
            stacks[position.stack].findings[position.finding].cover_swarms_of(&helps, inventories);
        }

        let listing = &mut stacks[position.stack].findings[position.finding].stage.listing;
        *listing = Listing {
            labels,
            labels_where_added,
            is_partial,
            is_new,
            is_copy: group.is_empty(),
            ..*listing
        };
    }

    let position_of = |index: usize| occurrences[index].position;
    representatives
        .into_iter()
        .enumerate()
        .filter(|(copy, representative)| copy != representative)
        .map(|(copy, representative)| (position_of(copy), position_of(representative)))
        .collect()
}

/// Returns, for each of the `occurrences`, the index of the copy that the report shows for it.
///
/// That is the first copy, unless another stack has the same conflict at a better place, such as the call that fails.
fn representative_indexes(occurrences: &[Occurrence]) -> Vec<usize> {
    first_holders(
        occurrences.iter().map(|copy| (copy.position.stack, &copy.keys, copy.is_other_side)),
    )
}

/// Counts the stacks that use each file.
fn count_stacks_per_file(stacks: &[StackReport]) -> FxHashMap<String, usize> {
    let mut users: FxHashMap<String, usize> = FxHashMap::default();
    for (_, source) in stacks.iter().flat_map(|it| it.sources.all()) {
        *users.entry(source.name.clone()).or_default() += 1;
    }
    users
}

/// Returns the findings of all stacks, in order.
fn occurrences(stacks: &[StackReport]) -> Vec<Occurrence> {
    let mut all = Vec::with_capacity(stacks.iter().map(|it| it.findings.len()).sum());
    for (index, stack) in stacks.iter().enumerate() {
        for (at, finding) in stack.findings.iter().enumerate() {
            all.push(Occurrence {
                position: Position { stack: index, finding: at },
                keys: finding.copies(&stack.sources),
                is_other_side: finding.origin == FindingOrigin::OtherSide,
            });
        }
    }
    all
}
