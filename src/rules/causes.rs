//! Lists the rules whose findings are grouped or kept apart in the output, from their traits.

use crate::rules::list::LIST;

/// The IDs of the rules that have a trait, followed by any others.
macro_rules! ids_with {
    ($field:ident $(, $other:expr)?) => {{
        const ALL: ([&str; LIST.len()], usize) = {
            let mut ids = [""; LIST.len()];
            let mut count = 0;
            let mut at = 0;
            while at < LIST.len() {
                if LIST[at].traits.$field {
                    ids[count] = LIST[at].rule.id;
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
pub const ONE_CAUSE: &[&str] = ids_with!(has_one_cause);

/// Rules that can suggest a spelling. Their findings are not grouped, because each suggestion is
/// different.
pub const GUESSING: &[&str] = ids_with!(suggests_spelling, "settings");
