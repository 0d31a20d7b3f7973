//! Builds the table of rules that report the same problem from each rule's `covered_by` list.

use crate::rules::list::BUILT_IN;

/// Pairs of rule IDs. A finding of the second rule is dropped if the first reports the same span
/// with at least the same severity.
pub const COVERED: &[(&str, &str)] = &pairs();

const COUNT: usize = {
    let mut count = 0;
    let mut at = 0;
    while at < BUILT_IN.len() {
        count += BUILT_IN[at].covered_by.len();
        at += 1;
    }
    count
};

const fn pairs() -> [(&'static str, &'static str); COUNT] {
    let mut pairs = [("", ""); COUNT];
    let mut count = 0;
    let mut at = 0;
    while at < BUILT_IN.len() {
        let rule = &BUILT_IN[at];
        let mut by = 0;
        while by < rule.covered_by.len() {
            pairs[count] = (rule.covered_by[by], rule.id);
            count += 1;
            by += 1;
        }
        at += 1;
    }
    pairs
}
