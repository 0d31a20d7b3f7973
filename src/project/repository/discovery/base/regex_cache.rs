//! Compiles the regular expressions that come from scripts. A loop uses the same one for each file.

use std::sync::{Arc, LazyLock, Mutex, PoisonError};

use regex::{Regex, RegexBuilder};
use rustc_hash::FxHashMap;

/// The number of expressions after which all are forgotten.
const MAX_KEPT: usize = 256;

/// Returns the compiled expression, or `None` if it is invalid or needs more than `max_bytes`.
pub(crate) fn compiled(pattern: String, max_bytes: usize) -> Option<Arc<Regex>> {
    type Kept = FxHashMap<(String, usize), Option<Arc<Regex>>>;
    static KEPT: LazyLock<Mutex<Kept>> = LazyLock::new(Mutex::default);

    let mut kept = KEPT.lock().unwrap_or_else(PoisonError::into_inner);
    if kept.len() >= MAX_KEPT {
        kept.clear();
    }

    let compile = |(pattern, max_bytes): &(String, usize)| {
        RegexBuilder::new(pattern).size_limit(*max_bytes).build().ok().map(Arc::new)
    };
    kept.entry((pattern, max_bytes)).or_insert_with_key(compile).clone()
}
