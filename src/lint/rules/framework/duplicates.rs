//! Recognizes the copies of a finding in several stacks: those from a shared file, and the sides of a conflict.

use std::ops::Range;

use rustc_hash::{FxBuildHasher, FxHashMap};

use crate::behavior::subject::FindingSubject;
use crate::rules::framework::diagnostic::Severity;

/// The keys that a finding shares with its copies in other stacks.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct CopyKeys {
    /// Stacks that use the same file have the finding at the same place, and for the same values.
    pub in_file: InFile,
    /// Each side of a conflict has it in its own file.
    pub conflict: Option<(&'static str, Severity, FindingSubject)>,
}

/// What a finding is about, and where it is in its file.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct InFile {
    pub rule: &'static str,
    pub severity: Severity,
    pub subject: Option<FindingSubject>,
    pub file: String,
    /// In bytes.
    pub range: Range<usize>,
    /// A hash of the values that it is about.
    pub values: u64,
}

/// Returns, for each finding, the index of its *holder*: the copy that is reported for all of them.
///
/// Copies arise if two stacks use the same file, or if both report one conflict, such as a port that both publish.
/// Each item has the index of its stack, its keys, and whether another stack reports its conflict at a better
/// place. The first copy without that flag is preferred. The findings of one stack are never copies of each other.
pub fn first_holders<'a>(
    findings: impl Iterator<Item = (usize, &'a CopyKeys, bool)>,
) -> Vec<usize> {
    // The first finding that the loop sees becomes the holder. Those with the flag (`is_other_side`) go last, so that
    // they hold a finding only if nothing else does. `index` keeps the original position.
    let mut findings: Vec<_> = findings.enumerate().collect();
    findings.sort_by_key(|(_, (_, _, is_other_side))| *is_other_side);

    let mut holders = vec![0; findings.len()];
    let mut occurrences_in_stack =
        FxHashMap::with_capacity_and_hasher(holders.len(), FxBuildHasher);
    let mut first_in_file = FxHashMap::with_capacity_and_hasher(holders.len(), FxBuildHasher);
    let mut first_of_conflict = FxHashMap::default();
    for (index, (stack, copies, _)) in findings {
        // First, look for a copy from the same file. A stack can have several findings with the same `in_file` key, so
        // they are numbered: the second of one stack is a copy of the second of another.
        let occurrence: &mut usize =
            occurrences_in_stack.entry((stack, &copies.in_file)).or_default();
        *occurrence += 1;
        let first = *first_in_file.entry((&copies.in_file, *occurrence)).or_insert(index);
        if first != index {
            holders[index] = holders[first];
            continue;
        }

        // Otherwise, the finding holds itself, unless another stack has already reported the same conflict.
        holders[index] = index;
        if let Some(conflict) = &copies.conflict {
            let (reporting_stack, first) =
                *first_of_conflict.entry(conflict).or_insert((stack, index));
            if reporting_stack != stack {
                holders[index] = first;
            }
        }
    }
    holders
}
