//! Line-based diffs.

use std::convert::Infallible;

use rustc_hash::FxHashMap;
use similar::DiffOp;
use similar::algorithms::{Capture, Compact, IdentifyDistinct, Replace, myers};

/// Splits `text` into lines, keeping their line breaks.
pub fn lines(text: &str) -> Vec<&str> {
    text.split_inclusive('\n').collect()
}

/// Returns the operations that turn `old` into `new`, including runs of equal lines.
pub fn steps(old: &[&str], new: &[&str]) -> Vec<DiffOp> {
    // Calling Myers' algorithm directly on line ids compiles in a tenth of the time of `TextDiff`.
    let ids = IdentifyDistinct::<u32>::new(old, 0..old.len(), new, 0..new.len());
    let before = ids.old_lookup();
    let after = ids.new_lookup();
    let mut steps = Compact::new(Replace::new(Capture::new()), before, after);
    let result = myers::diff(&mut steps, before, ids.old_range(), after, ids.new_range());
    result.unwrap_or_else(|it: Infallible| match it {});
    steps.into_inner().into_inner().into_ops()
}

/// The most items that are matched in their order, which can take quadratic time.
const MAX_MATCHED: usize = 4_000;

/// Returns the diff operations that turn `old` into `new`, in bounded time.
///
/// An exact diff can take quadratic time. If the changed part is long, this only lists the items that were removed or
/// added, and ignores those that moved, unless nothing else differs.
pub fn bounded_steps(old: &[&str], new: &[&str]) -> Vec<DiffOp> {
    // The changed part is what lies between the common prefix and the common suffix.
    let start = old.iter().zip(new).take_while(|(old, new)| old == new).count();
    let rests = old[start..].iter().rev().zip(new[start..].iter().rev());
    let common_length = start + rests.take_while(|(old, new)| old == new).count();
    if old.len() + new.len() - 2 * common_length <= MAX_MATCHED {
        return steps(old, new);
    }

    let removed = without_counterpart(old, new).into_iter();
    let removed = removed.map(|at| DiffOp::Delete { old_index: at, old_len: 1, new_index: start });
    let added = without_counterpart(new, old).into_iter();
    let added = added.map(|at| DiffOp::Insert { old_index: start, new_index: at, new_len: 1 });
    let steps: Vec<_> = removed.chain(added).collect();
    // Only the order differs. Replace the whole changed part, so that the lists don't look equal.
    if steps.is_empty() {
        let [old_len, new_len] = [old, new].map(|it| it.len() - common_length);
        return vec![DiffOp::Replace { old_index: start, old_len, new_index: start, new_len }];
    }
    steps
}

/// Returns the indexes of the items that `own` has more often than `other`.
fn without_counterpart(own: &[&str], other: &[&str]) -> Vec<usize> {
    let mut unpaired: FxHashMap<&str, usize> = FxHashMap::default();
    for item in other {
        *unpaired.entry(item).or_default() += 1;
    }
    let mut pair = |item: &str| {
        let count = unpaired.get_mut(item).filter(|it| **it > 0);
        count.map(|it| *it -= 1).is_some()
    };
    (0..own.len()).filter(|at| !pair(own[*at])).collect()
}
