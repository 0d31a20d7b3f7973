//! Finds the actions of a template: the parts from `{{` to `}}`.

use std::ops::Range;

use super::word::{BLANKS, TemplateWord, TemplateWordError, TemplateWordKind};

/// An action or a comment.
#[derive(Debug)]
pub(crate) struct Action<'a> {
    /// The literal text since the previous action, without the blanks that `{{-` removes.
    pub before: &'a str,
    /// The byte range from `{{` to `}}`, with the blanks that `-}}` removes. Without `}}`, it
    /// reaches to the end of the template.
    pub range: Range<usize>,
    /// The words, including invalid ones. The last is `}}` or invalid. A valid comment has none.
    pub words: Vec<TemplateWord<'a>>,
}

impl Action<'_> {
    /// Whether this is a comment, valid or not.
    pub(crate) fn is_comment(&self) -> bool {
        let class = self.words.first().map(|it| it.class);
        matches!(
            class,
            None | Some(TemplateWordKind::Invalid(
                TemplateWordError::OpenComment | TemplateWordError::AfterComment
            ))
        )
    }
}

/// Returns the actions of `template`, in order. An invalid word does not end the search.
pub(crate) fn actions(template: &str) -> impl Iterator<Item = Action<'_>> {
    std::iter::successors(next(template, 0), |last| next(template, last.range.end))
}

/// Returns the first action at or after the byte offset `from`.
fn next(template: &str, from: usize) -> Option<Action<'_>> {
    let (before, inside) = template[from..].split_once("{{")?;
    let start = from + before.len();
    let (before, inside) = match inside.strip_prefix('-').and_then(|it| it.strip_prefix(BLANKS)) {
        Some(inside) => (before.trim_end_matches(BLANKS), inside),
        None => (before, inside),
    };
    let at = template.len() - inside.len();
    let (words, after) =
        if inside.starts_with("/*") { comment(template, at) } else { words(template, at) };
    let end = template.len() - after.map_or(0, str::len);
    Some(Action { before, range: start..end, words })
}

/// If `rest` starts with `}}`, or with a blank and `-}}`, returns the text that follows the action.
fn after_end(rest: &str) -> Option<&str> {
    let trimmed =
        || Some(rest.strip_prefix(BLANKS)?.strip_prefix("-}}")?.trim_start_matches(BLANKS));
    rest.strip_prefix("}}").or_else(trimmed)
}

/// Reads the comment at `at`. Returns its flaw, or else the text after the action.
fn comment(template: &str, at: usize) -> (Vec<TemplateWord<'_>>, Option<&str>) {
    let flaw = match template[at + 2..].split_once("*/").map(|(_, rest)| after_end(rest)) {
        Some(Some(after)) => return (Vec::new(), Some(after)),
        Some(None) => TemplateWordError::AfterComment,
        None => TemplateWordError::OpenComment,
    };
    (vec![TemplateWord::invalid(flaw, at)], None)
}

/// Splits the inside of a `{{ … }}` into words, starting at the byte `at`. Also returns the text after the
/// `}}`, or `None` if the template ends first.
///
/// Syntax errors, such as unbalanced parentheses, become `Invalid` words, and reading goes on.
fn words(template: &str, mut at: usize) -> (Vec<TemplateWord<'_>>, Option<&str>) {
    let mut words = Vec::new();
    let mut open_parentheses = 0_usize;
    loop {
        let rest = &template[at..];
        if let Some(after) = after_end(rest) {
            // The last word is the `}}`, unless a parenthesis is still open.
            words.push(match open_parentheses {
                0 => TemplateWord::read(template, at + rest.find('}').unwrap_or(0)),
                _ => TemplateWord::invalid(TemplateWordError::OpenParenthesis, at),
            });
            return (words, Some(after));
        }
        if rest.starts_with(BLANKS) {
            at += 1;
            continue;
        }

        let mut word = TemplateWord::read(template, at);
        match (word.class, open_parentheses) {
            (TemplateWordKind::Open, _) => open_parentheses += 1,
            (TemplateWordKind::Close, 0) => {
                word.class = TemplateWordKind::Invalid(TemplateWordError::ExtraParenthesis);
            }
            (TemplateWordKind::Close, _) => open_parentheses -= 1,
            // The action already has an error, so the parentheses that are open at it are not reported too.
            (TemplateWordKind::Invalid(_), _) => open_parentheses = 0,
            _ => {}
        }

        words.push(word);
        // At the end of the template, the word just added is the error for the missing `}}`.
        if rest.is_empty() {
            return (words, None);
        }
        at = word.end();
    }
}
