//! Lists a finding once, however many stacks use its file or take part in its conflict.

use rustc_hash::FxHashMap;

use crate::cli::check::checked_stack::CheckedStack;
use crate::output::{Mark, few};
use crate::rules::framework::copies::first_holders;
use crate::rules::framework::finding::Origin;

/// Lists each finding in the first stack that has it, with the names of all that do. If some stacks use its file
/// without having it, a note names those that have it.
pub(super) fn list_once(stacks: &mut [CheckedStack]) {
    let mut users: FxHashMap<String, usize> = FxHashMap::default();
    for file in stacks.iter().flat_map(CheckedStack::files) {
        *users.entry(file.to_owned()).or_default() += 1;
    }
    let mut all = Vec::new();
    for (at, stack) in stacks.iter_mut().enumerate() {
        let findings = std::mem::take(&mut stack.findings).into_iter();
        all.extend(findings.map(|it| (at, it.copies(&stack.sources), it)));
    }
    let holders = first_holders(
        all.iter().map(|(at, copies, it)| (*at, copies, it.origin == Origin::OtherSide)),
    );
    let mut having = vec![Vec::new(); all.len()];
    for (at, holder) in holders.iter().enumerate() {
        having[*holder].push(all[at].0);
        all[*holder].2.is_new |= all[at].2.is_new;
    }
    for ((at, copies, mut finding), having) in all.into_iter().zip(having) {
        if having.is_empty() {
            stacks[at].unshown.push(finding.diagnostic);
            continue;
        }
        let mut names: Vec<_> = having.iter().map(|it| stacks[*it].label.clone()).collect();
        names.dedup();
        let users = users.get(stacks[at].file_of(finding.span)).copied().unwrap_or_default();
        let only_in = (having.len() < users && copies.conflict.is_none()).then(|| few(&names));
        if let Some(stacks) = &only_in {
            finding.note(Mark::note(stacks));
        }
        let mark = Mark { only_in, ..Mark::of(&finding, names) };
        stacks[at].list(finding, mark);
    }
}
