//! Lists a finding once, however many stacks use its file or take part in its conflict.

use rustc_hash::FxHashMap;

use crate::deploy::report::StackReport;
use crate::rules;
use crate::rules::framework::copies::{Copies, first_holders};
use crate::rules::framework::finding::{Finding, Listing, Origin};

/// Where a finding is in a report, as indexes.
#[derive(Clone, Copy)]
pub(super) struct Position {
    pub stack: usize,
    pub finding: usize,
}

/// A finding, with what it has in common with its copies.
struct Occurrence {
    position: Position,
    copies: Copies,
    is_other_side: bool,
}

/// Lists each finding in the first stack that has it, with the labels of all that do. Returns each other copy,
/// with the listed finding that stands for it.
pub(super) fn list_once(stacks: &mut [StackReport]) -> Vec<(Position, Position)> {
    let users = count_users(stacks);
    keep_used_comments(stacks, &users);

    let occurrences = occurrences(stacks);
    let holders = first_holders(
        occurrences.iter().map(|it| (it.position.stack, &it.copies, it.is_other_side)),
    );

    // A listed finding holds itself and its copies. The group of a copy stays empty.
    let mut groups = vec![Vec::new(); occurrences.len()];
    for (occurrence, holder) in occurrences.iter().zip(&holders) {
        groups[*holder].push(occurrence.position);
    }

    for (Occurrence { position, copies, .. }, group) in occurrences.iter().zip(groups) {
        // Only some of the stacks that use the file have the finding.
        let is_partial = group.len() < users[&copies.in_file.file] && copies.conflict.is_none();
        stacks[position.stack].findings[position.finding].listing =
            listing(&group, is_partial, stacks);
    }

    let copies = holders.into_iter().enumerate().filter(|(index, holder)| index != holder);
    copies
        .map(|(copy, holder)| (occurrences[copy].position, occurrences[holder].position))
        .collect()
}

/// Counts the stacks that use each file.
fn count_users(stacks: &[StackReport]) -> FxHashMap<String, usize> {
    let mut users: FxHashMap<String, usize> = FxHashMap::default();
    for (_, source) in stacks.iter().flat_map(|it| it.sources.all()) {
        *users.entry(source.name.clone()).or_default() += 1;
    }
    users
}

/// Returns the findings of all stacks, in order.
fn occurrences(stacks: &[StackReport]) -> Vec<Occurrence> {
    let mut all = Vec::new();
    for (index, stack) in stacks.iter().enumerate() {
        for (at, finding) in stack.findings.iter().enumerate() {
            all.push(Occurrence {
                position: Position { stack: index, finding: at },
                copies: finding.copies(&stack.sources),
                is_other_side: finding.origin == Origin::OtherSide,
            });
        }
    }
    all
}

/// Returns how a `group` of equal findings is listed, or `None` if it is empty.
fn listing(group: &[Position], is_partial: bool, stacks: &[StackReport]) -> Option<Listing> {
    if group.is_empty() {
        return None;
    }

    let mut labels: Vec<_> = group.iter().map(|it| stacks[it.stack].label.clone()).collect();
    labels.dedup();
    let is_new = group.iter().any(|it| stacks[it.stack].findings[it.finding].is_new());
    Some(Listing { labels, is_partial, is_new })
}

/// Keeps a finding about an unused ignore comment only if all `users` of its file report it.
fn keep_used_comments(stacks: &mut [StackReport], users: &FxHashMap<String, usize>) {
    let is_unused = |it: &Finding| it.rule == rules::id::UNUSED_IGNORE;
    let mut counts: FxHashMap<_, usize> = FxHashMap::default();
    for stack in &*stacks {
        for finding in stack.findings.iter().filter(|it| is_unused(it)) {
            let comment = (stack.file_of(finding.span).to_owned(), finding.span.start());
            *counts.entry(comment).or_default() += 1;
        }
    }

    for StackReport { findings, sources, .. } in stacks {
        findings.retain_mut(|finding| {
            if !is_unused(finding) {
                return true;
            }

            let file = &sources.get(finding.span.source).name;
            if users[file] > 1 {
                // Fixes are made for one stack at a time.
                finding.fix = None;
            }
            counts[&(file.clone(), finding.span.start())] >= users[file]
        });
    }
}
