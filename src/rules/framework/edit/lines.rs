//! Line-based diffs.

use std::convert::Infallible;

use similar::DiffOp;
use similar::algorithms::{Capture, Compact, IdentifyDistinct, Replace, myers};

/// Splits `text` into lines, keeping their line breaks.
pub(crate) fn lines(text: &str) -> Vec<&str> {
    text.split_inclusive('\n').collect()
}

/// Returns the operations that turn `old` into `new`, including runs of equal lines.
pub(crate) fn steps(old: &[&str], new: &[&str]) -> Vec<DiffOp> {
    // Calling Myers' algorithm directly on line ids compiles in a tenth of the time of `TextDiff`.
    let ids = IdentifyDistinct::<u32>::new(old, 0..old.len(), new, 0..new.len());
    let before = ids.old_lookup();
    let after = ids.new_lookup();
    let mut steps = Compact::new(Replace::new(Capture::new()), before, after);
    let result = myers::diff(&mut steps, before, ids.old_range(), after, ids.new_range());
    result.unwrap_or_else(|it: Infallible| match it {});
    steps.into_inner().into_inner().into_ops()
}
