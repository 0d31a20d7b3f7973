//! Lists the rules whose findings are grouped or kept apart in the output.

use crate::rules::framework::rule::{Grouping, RuleTag};
use crate::rules::list::BUILT_IN;

/// The IDs of the rules that have a property, followed by any others.
macro_rules! ids_with {
    (|$rule:ident| $test:expr $(, $other:expr)?) => {{
        const ALL: ([&str; BUILT_IN.len()], usize) = {
            let mut ids = [""; BUILT_IN.len()];
            let mut count = 0;
            let mut at = 0;
            while at < BUILT_IN.len() {
                let $rule = &BUILT_IN[at];
                if $test {
                    ids[count] = BUILT_IN[at].id;
                    count += 1;
                }
                at += 1;
            }
            $(
                ids[count] = $other;
                count += 1;
            )?
            (ids, count)
        };
        ALL.0.split_at(ALL.1).0
    }};
}

/// Rules whose findings have one cause if they have the same message, such as a missing file. They
/// are merged into one finding with several locations.
pub const ONE_CAUSE: &[&str] = ids_with!(|rule| matches!(rule.grouping, Grouping::OneCause));

/// Rules that can suggest a spelling. Their findings are not grouped, because each suggestion is
/// different.
pub const GUESSING: &[&str] = ids_with!(|rule| rule.has(RuleTag::SuggestsSpelling), "settings");
