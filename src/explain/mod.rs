//! Explains Docker's error messages: their meaning, their cause and the remedy.
//!
//! The known messages are listed in TOML files and are searched for in text that the user supplies.

mod pattern;

use std::ops::Range;
use std::sync::LazyLock;

use serde::Deserialize;

use crate::explain::pattern::Pattern;

/// The tables of known messages, with more specific messages first.
const FILES: [&str; 6] = [
    include_str!("schema.toml"),
    include_str!("engine.toml"),
    include_str!("container.toml"),
    include_str!("connection.toml"),
    include_str!("swarm.toml"),
    include_str!("values.toml"),
];

/// A known error message and its explanation.
#[derive(Debug, Deserialize)]
pub struct Entry {
    /// The message, with `{name}` placeholders for its variable parts.
    says: String,
    means: String,
    why: String,
    #[serde(rename = "do")]
    todo: String,
    /// The rule that detects this error in the stack file before a deploy.
    pub rule: Option<String>,
    /// The condition under which the rule finds the fault, such as "with an inventory of the nodes".
    /// `None` if it always does.
    only: Option<String>,
    /// Whether the entry is a fallback that applies only if no earlier entry has matched.
    #[serde(default)]
    alone: bool,
    /// Examples of the message, exactly as Docker prints it.
    pub examples: Vec<String>,
    #[serde(skip)]
    pattern: Pattern,
}

/// The explanation of one error message found in the input.
#[derive(Debug, PartialEq, Eq)]
pub struct Explanation {
    /// The matched text, with each run of whitespace replaced by one space.
    pub text: String,
    pub means: String,
    pub why: String,
    pub todo: String,
    /// The rule that detects this error in the stack file before a deploy.
    pub rule: Option<&'static str>,
}

#[derive(Deserialize)]
struct Table {
    error: Vec<Entry>,
}

/// All known error messages, with more specific ones first.
pub static ENTRIES: LazyLock<Vec<Entry>> = LazyLock::new(|| {
    let mut entries = Vec::new();
    for text in FILES {
        // Parsing cannot fail in practice: the files are embedded, and a test reads each one.
        entries.extend(toml::from_str::<Table>(text).map(|it| it.error).unwrap_or_default());
    }
    for it in &mut entries {
        it.pattern = Pattern::new(&it.says);
    }
    entries
});

/// Explains every known error message in `text`, in order of appearance.
pub fn explain(text: &str) -> Vec<Explanation> {
    explain_with_conditions(text).into_iter().map(|(explanation, _)| explanation).collect()
}

/// Like [`explain`], but also returns the condition under which each rule finds its fault.
pub(crate) fn explain_with_conditions(text: &str) -> Vec<(Explanation, Option<&'static str>)> {
    let text = text.split_whitespace().collect::<Vec<_>>().join(" ");
    let mut found: Vec<(Range<usize>, _)> = Vec::new();
    for entry in ENTRIES.iter() {
        if entry.alone && !found.is_empty() {
            continue;
        }
        for (range, words) in entry.pattern.find(&text) {
            // Skip text that a more specific entry has already matched.
            if found.iter().any(|(it, _)| it.start < range.end && range.start < it.end) {
                continue;
            }
            let fill = |text: &str| pattern::fill(text, &words);
            // A pattern with `node` also matches `nodes`.
            let end = range.end
                + usize::from(
                    text[range.clone()].ends_with(char::is_alphabetic)
                        && text[range.end..].starts_with('s'),
                );
            let explanation = Explanation {
                text: pattern::unquoted(&text[range.start..end]).to_owned(),
                means: fill(&entry.means),
                why: fill(&entry.why),
                todo: fill(&entry.todo),
                rule: entry.rule.as_deref(),
            };
            found.push((range, (explanation, entry.only.as_deref())));
        }
    }
    found.sort_by_key(|(range, _)| range.start);
    let mut all = Vec::new();
    for (_, it) in found {
        if !all.contains(&it) {
            all.push(it);
        }
    }
    all
}
