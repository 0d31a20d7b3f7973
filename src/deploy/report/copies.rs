//! Lists a finding once, however many stacks use its file or take part in its conflict.

use rustc_hash::FxHashMap;

use crate::deploy::report::StackReport;
use crate::rules;
use crate::rules::framework::copies::first_holders;
use crate::rules::framework::finding::{Finding, Listing, Origin};

/// The index of a stack, and that of a finding in it.
type Position = (usize, usize);

/// Lists each finding in the first stack that has it, with the labels of all that do. Returns each other copy,
/// with the listed finding that stands for it.
pub(super) fn list_once(stacks: &mut [StackReport]) -> Vec<(Position, Position)> {
    let mut users: FxHashMap<String, usize> = FxHashMap::default();
    for (_, source) in stacks.iter().flat_map(|it| it.sources.all()) {
        *users.entry(source.name.clone()).or_default() += 1;
    }
    keep_used_comments(stacks, &users);
    let mut all = Vec::new();
    for (index, stack) in stacks.iter().enumerate() {
        all.extend(stack.findings.iter().enumerate().map(|(at, it)| {
            ((index, at), it.copies(&stack.sources), it.origin == Origin::OtherSide)
        }));
    }
    let holders = first_holders(all.iter().map(|it| (it.0.0, &it.1, it.2)));
    let mut having = vec![Vec::new(); all.len()];
    for (at, holder) in holders.iter().enumerate() {
        having[*holder].push(all[at].0);
    }
    for (((index, at), copies, _), having) in all.iter().zip(having) {
        let mut labels: Vec<_> = having.iter().map(|it| stacks[it.0].label.clone()).collect();
        labels.dedup();
        let is_new = having.iter().any(|it| stacks[it.0].findings[it.1].is_new);
        let is_partial = having.len() < users[&copies.in_file.3] && copies.conflict.is_none();
        let finding = &mut stacks[*index].findings[*at];
        finding.listing = (!labels.is_empty()).then_some(Listing { labels, is_partial, is_new });
    }
    let copies = holders.into_iter().enumerate().filter(|(at, holder)| at != holder);
    copies.map(|(at, holder)| (all[at].0, all[holder].0)).collect()
}

/// Drops the findings about unused comments that another of the `users` of their file needs.
fn keep_used_comments(stacks: &mut [StackReport], users: &FxHashMap<String, usize>) {
    let is_unused = |it: &Finding| it.rule == rules::id::UNUSED_IGNORE;
    let mut counts: FxHashMap<_, usize> = FxHashMap::default();
    for stack in &*stacks {
        for it in stack.findings.iter().filter(|it| is_unused(it)) {
            *counts.entry((stack.file_of(it.span).to_owned(), it.span.start())).or_default() += 1;
        }
    }
    for StackReport { findings, sources, .. } in stacks {
        findings.retain_mut(|it| {
            let file = &sources.get(it.span.source).name;
            if is_unused(it) && users[file] > 1 {
                // Fixes are made for one stack at a time.
                it.fix = None;
            }
            !is_unused(it) || counts[&(file.clone(), it.span.start())] >= users[file]
        });
    }
}
