//! Builds fixes for misspelled words.

use swarm_plan_core::source::Span;
use swarm_plan_core::yaml::Node;

use crate::rules::framework::edit::{Patch, YamlCursor};
use crate::rules::framework::rule::RuleContext;

impl RuleContext<'_> {
    /// Returns a patch that replaces the misspelled word `written` with `meant` in a key or value.
    /// Returns `None` if the word does not appear literally in the file, or if the fix would create
    /// a duplicate.
    pub fn corrected(&self, span: Span, written: &str, meant: &str) -> Option<Patch> {
        let site = self.top(span.source)?.find(span);
        if let Some(site) = &site {
            // Correcting `bakc` in `networks: [back, bakc]` would list the network twice.
            if is_listed(site, meant) {
                return None;
            }
            if site.key().is_some_and(|it| it.span == span) {
                return site.rename(meant);
            }
            if site.node().as_text() == Some(written) {
                return site.replace(meant);
            }
        }

        // The word can also be a part of a value, such as `data` in `data:/data`. That edit changes the raw text, so
        // neither word may need quotes or escapes.
        let text = self.text(span);
        let is_plain = |it: &str| !it.is_empty() && it.chars().all(is_name_char);
        if !is_plain(written) || !is_plain(meant) {
            return None;
        }
        let at = find_word(text, written)?;
        Some(Patch::raw(span.part(at, at + written.len()), meant))
    }
}

/// Returns whether the list that contains `site` already has an item called `name`. The site is an
/// item or its `source`.
fn is_listed(site: &YamlCursor, name: &str) -> bool {
    let around = [site.up(), site.up().and_then(|it| it.up())];
    let lists = around.iter().flatten().filter_map(|it| it.node().as_list());
    let name_of = |item: &Node| {
        let text = item.as_text().or_else(|| item.get("source")?.as_text())?;
        Some(text.split(':').next().unwrap_or(text) == name)
    };
    lists.take(1).flatten().filter_map(name_of).any(|it| it)
}

/// Returns whether a character can be part of a name without needing quotes.
fn is_name_char(c: char) -> bool {
    c.is_alphanumeric() || matches!(c, '_' | '-' | '.')
}

/// Returns the offset of `word` as a whole word in `text`. If it occurs more than once, only an
/// occurrence at the start counts, such as the source in `data:/data`.
fn find_word(text: &str, word: &str) -> Option<usize> {
    let is_whole = |at: &usize| {
        let before = &text[..*at];
        let after = &text[at + word.len()..];
        !before.ends_with(is_name_char) && !after.starts_with(is_name_char)
    };
    let mut places = text.match_indices(word).map(|(at, _)| at).filter(is_whole);
    let first = places.next()?;
    let is_first = text[..first].chars().all(|it| matches!(it, '"' | '\''));
    (is_first || places.next().is_none()).then_some(first)
}

#[cfg(test)]
mod tests {
    use super::find_word;

    #[test]
    fn finds_a_whole_word_unless_it_is_ambiguous() {
        for (text, word, at) in [
            ("dta:/data", "dta", Some(0)),
            ("\"data1:/data1\"", "data1", Some(1)),
            ("node.labels.disk == flopy", "flopy", Some(20)),
            ("a-b a-b", "a-b", Some(0)),
            ("x a a", "a", None),
            ("database", "data", None),
        ] {
            assert_eq!(find_word(text, word), at, "{text}");
        }
    }
}
