//! How Compose splits a command that is one string into words.

use crate::deploy_tools::compose::variables::closing_brace;

/// Returns a line that Docker splits into the same words as Compose splits `line`, and whether its end is cut.
///
/// Neither runs a shell, but they differ: for `command: migrate && serve`, Compose runs only `migrate`, while
/// Docker passes `&&` and `serve` as arguments.
pub(super) fn as_compose_splits(line: &str) -> (String, bool) {
    let mut kept = String::new();
    let mut quote = None;
    let mut rest = line;

    while let Some(character) = rest.chars().next() {
        // A variable or an escape sequence is copied in one piece.
        let mut length = character.len_utf8();
        match (character, quote) {
            ('$', _) if rest.starts_with("$$") => length = 2,
            ('$', _) if rest.starts_with("${") => {
                length += closing_brace(&rest[1..]).map_or(0, |it| it + 1);
            }
            ('\\', None | Some('"')) => {
                // Variables are replaced before the line is split, so a backslash doesn't protect a `$`.
                let escaped = rest[1..].chars().next().filter(|it| *it != '$');
                length += escaped.map_or(0, char::len_utf8);
            }
            ('"' | '\'', None) => quote = Some(character),
            (_, Some(open)) if character == open => quote = None,
            // Docker would take the rest of the line for a comment.
            ('#', None) if kept.is_empty() || kept.ends_with(char::is_whitespace) => {
                kept.push('\\');
            }
            // Compose drops everything from the first operator of the shell.
            ('&' | '|' | ';' | '<' | '>', None) => {
                // In `2>`, the number belongs to the redirection.
                let word = kept.rsplit(char::is_whitespace).next().unwrap_or_default();
                if character == '>' && word.starts_with(|it: char| it.is_ascii_digit()) {
                    kept.truncate(kept.len() - word.len());
                }
                return (kept.trim_end().to_owned(), true);
            }
            _ => {}
        }

        kept.push_str(&rest[..length]);
        rest = &rest[length..];
    }
    (kept, false)
}
