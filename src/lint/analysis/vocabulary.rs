//! The words of the program itself, which no mask hides.

use std::sync::LazyLock;

use crate::rules;

/// The words of our own messages: the pages of all rules, and the words of reports that no page has.
pub static VOCABULARY: LazyLock<String> = LazyLock::new(|| {
    let pages = rules::BUILT_IN.iter().map(|it| it.documentation() + "\n" + it.id + "\n");
    pages.collect::<String>() + include_str!("report_words.txt")
});
