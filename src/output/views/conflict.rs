//! Recognizes a conflict between stacks, which each of them reports from its own side.

use std::collections::BTreeSet;

use crate::output::ShownConcern;
use crate::rules;

/// What the findings on all sides of one conflict have in common.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Conflict<'a> {
    rule: &'static str,
    breaks: bool,
    stacks: BTreeSet<&'a str>,
    /// The parts of the message that name no stack, service or file.
    rest: String,
}

impl<'a> Conflict<'a> {
    /// Returns the conflict that a finding of the stack `own` is about, if it involves another of the `stacks`.
    pub(super) fn of(
        finding: &ShownConcern,
        own: &'a str,
        stacks: &BTreeSet<&'a str>,
    ) -> Option<Self> {
        if !rules::id::CONFLICTS.contains(&finding.rule) {
            return None;
        }
        let (mut sides, mut rest) = (BTreeSet::from([own]), String::new());
        for (at, part) in finding.message.split('`').enumerate() {
            let mut prefixes = part.rmatch_indices('_').map(|it| &part[..it.0]);
            let stack = stacks.get(part).or_else(|| prefixes.find_map(|it| stacks.get(it)));
            match stack.filter(|_| at % 2 == 1) {
                Some(stack) => drop(sides.insert(*stack)),
                None if matches!(part.rsplit_once('.'), Some((_, "yml" | "yaml"))) => {}
                None => rest.push_str(part),
            }
        }
        let ShownConcern { rule, breaks, .. } = *finding;
        (sides.len() > 1).then_some(Self { rule, breaks, stacks: sides, rest })
    }
}
