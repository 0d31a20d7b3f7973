//! Recognizes a conflict between stacks, which each of them reports from its own side.

use std::collections::BTreeSet;

use rustc_hash::FxHashSet;

use crate::rules;
use crate::rules::framework::diagnostic::Severity;

/// A key that is equal for all findings about the same conflict.
#[derive(PartialEq, Eq, Hash)]
pub(crate) struct Conflict<'a> {
    rule: &'static str,
    severity: Severity,
    stacks: BTreeSet<&'a str>,
    /// The parts of the message that name no stack, service or file.
    rest: String,
}

impl<'a> Conflict<'a> {
    /// Returns the conflict that a finding of the stack `own` is about, if it involves another of the `stacks`.
    pub(crate) fn of(
        (rule, severity, message): (&'static str, Severity, &str),
        own: &'a str,
        stacks: &FxHashSet<&'a str>,
    ) -> Option<Self> {
        if !rules::id::CONFLICTS.contains(&rule) {
            return None;
        }
        let (mut sides, mut rest) = (BTreeSet::new(), String::new());
        for (at, part) in message.split('`').enumerate() {
            let mut prefixes = part.rmatch_indices('_').map(|it| &part[..it.0]);
            let stack = stacks.get(part).or_else(|| prefixes.find_map(|it| stacks.get(it)));
            match stack.filter(|_| at % 2 == 1) {
                Some(stack) => drop(sides.insert(*stack)),
                None if matches!(part.rsplit_once('.'), Some((_, "yml" | "yaml"))) => {}
                None => rest.push_str(part),
            }
        }
        // A message that lists several stacks is the same on each side.
        if sides.len() == 1 {
            sides.insert(own);
        }
        (sides.len() > 1).then_some(Self { rule, severity, stacks: sides, rest })
    }
}
