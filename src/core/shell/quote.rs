//! Finds the ends of shell words, quoted strings and parentheses.

/// The maximum nesting depth of quotes and brackets.
const DEPTH: usize = 30;

/// The most bytes that are searched for the end of a here-document inside `$(…)`.
const MAX_HERE_DOCUMENT: usize = 8192;

/// Returns the length in bytes of the shell word at the start of `text`, or 0 if `text` does not start
/// with one.
pub fn word(text: &str) -> usize {
    let bytes = text.as_bytes();
    let mut at = 0;
    while at < bytes.len() {
        at = match bytes[at] {
            // An array, as in `files=(a b)`, belongs to its word.
            b'(' if at > 0 && bytes[at - 1] == b'=' => at + 1 + bracket(&text[at + 1..]),
            // So does a process substitution, such as `<(sort a)`.
            b'<' | b'>' if bytes.get(at + 1) == Some(&b'(') => at + 2 + bracket(&text[at + 2..]),
            b' ' | b'\t' | b'\n' | b'\r' | b';' | b'&' | b'|' | b')' | b'(' | b'<' | b'>' => {
                return at;
            }
            // Unlike plain single quotes, `$'…'` can contain an escaped quote.
            b'$' if bytes.get(at + 1) == Some(&b'\'') => at + escaped_string(&bytes[at..]),
            // Spaces and operators don't end the word inside an escape, a quoted string or a substitution.
            it if is_special(it) => at + step(&text[at..]),
            _ => at + 1,
        };
    }
    at.min(text.len())
}

/// Returns the length in bytes of the first unit of `text`: a character, an escape, a quoted string
/// or a substitution.
pub fn step(text: &str) -> usize {
    deep_step(text, 0)
}

/// Returns the length in bytes up to and including the `)` that closes an already open parenthesis.
pub fn bracket(text: &str) -> usize {
    until(text, b'(', b')', 0)
}

/// Returns the length of the escape, quoted string, substitution or single character that `text` starts with.
/// `depth` counts the enclosing ones, and limits the recursion.
fn deep_step(text: &str, depth: usize) -> usize {
    let bytes = text.as_bytes();
    // Double quotes and substitutions can nest. At the limit, their first byte counts as an ordinary character.
    let is_deep = depth >= DEPTH;
    let length = match bytes.first() {
        None => 0,
        Some(b'\\') => 1 + text[1..].chars().next().map_or(0, char::len_utf8),
        // These end at the next such sign. The length includes both signs, and an unclosed one takes all the text.
        Some(b'\'') => text[1..].find('\'').map_or(text.len(), |it| it + 2),
        Some(b'`') => text[1..].find('`').map_or(text.len(), |it| it + 2),
        Some(b'"') if !is_deep => double_quoted_length(text, depth + 1),
        Some(b'$') if !is_deep && bytes.get(1) == Some(&b'(') => {
            "$(".len() + until(&text[2..], b'(', b')', depth + 1)
        }
        Some(b'$') if !is_deep && bytes.get(1) == Some(&b'{') => {
            "${".len() + until(&text[2..], b'{', b'}', depth + 1)
        }
        Some(_) => text.chars().next().map_or(1, char::len_utf8),
    };
    length.min(text.len())
}

/// Returns the length of a leading string in double quotes. It counts the closing quote even if that is missing.
fn double_quoted_length(text: &str, depth: usize) -> usize {
    let bytes = text.as_bytes();
    let mut at = 1;
    while at < bytes.len() && bytes[at] != b'"' {
        // A single quote is an ordinary character inside double quotes.
        let is_nested = is_special(bytes[at]) && bytes[at] != b'\'';
        at += if is_nested { deep_step(&text[at..], depth) } else { 1 };
    }
    at + 1
}

/// Finds the end of a construct such as `$(…)` or `${…}`. `text` starts right after the bracket `open`. Returns the
/// offset after the matching `close`, or the length of `text` if there is none.
///
/// Brackets in quotes, comments and here-documents do not count, so the arms below skip those. `depth` is the number of
/// enclosing constructs, and limits the recursion.
fn until(text: &str, open: u8, close: u8, depth: usize) -> usize {
    // Only parentheses, as in `$(…)`, enclose commands. The `#` in `${name#prefix}` starts no comment.
    let has_commands = open == b'(';
    let bytes = text.as_bytes();
    let mut at = 0;
    let mut unclosed = 1;

    while at < bytes.len() {
        match bytes[at] {
            byte if byte == open => unclosed += 1,
            byte if byte == close => unclosed -= 1,
            b'#' if has_commands && bytes[..at].last().is_some_and(u8::is_ascii_whitespace) => {
                at += text[at..].find('\n').unwrap_or(text.len());
            }
            b'<' if has_commands => at += here_document(&bytes[at..]).unwrap_or_default(),
            // Unlike plain single quotes, `$'…'` can contain an escaped quote.
            b'$' if bytes.get(at + 1) == Some(&b'\'') => at += escaped_string(&bytes[at..]) - 1,
            // Skip a whole escape, quoted string or nested substitution. Unlike the arms above, this moves past its
            // last byte.
            byte if is_special(byte) => {
                at += deep_step(&text[at..], depth);
                continue;
            }
            _ => {}
        }

        at += 1;
        if unclosed == 0 {
            return at;
        }
    }
    text.len()
}

/// Returns the length of the `$'…'` at the start of `text`, in which a backslash escapes a quote.
fn escaped_string(text: &[u8]) -> usize {
    let mut at = 2;
    while at < text.len() && text[at] != b'\'' {
        at += if text[at] == b'\\' { 2 } else { 1 };
    }
    text.len().min(at + 1)
}

/// Returns the offset of the last byte of the here-document that `text` starts with, as in `<<END`. Returns `None` if
/// there is none, or if its `END` line is not within [`MAX_HERE_DOCUMENT`] bytes.
fn here_document(text: &[u8]) -> Option<usize> {
    let text = &text[..text.len().min(MAX_HERE_DOCUMENT)];
    let after = text.strip_prefix(b"<<")?;
    // A dash, spaces or quoting can precede the name, as in `<<- 'END'` and `<<\END`.
    let name = &after[after.iter().position(|it| !b"- '\"\\".contains(it))?..];
    let name = &name[..name.iter().position(|it| !it.is_ascii_alphanumeric() && *it != b'_')?];
    if name.is_empty() {
        return None;
    }

    let mut start = 0;
    for end in memchr::memchr_iter(b'\n', text) {
        if text[start..end].trim_ascii() == name {
            return Some(end);
        }
        start = end;
    }
    None
}

/// Whether a byte can start an escape, a quoted string or an expansion.
pub fn is_special(byte: u8) -> bool {
    matches!(byte, b'\\' | b'\'' | b'"' | b'`' | b'$')
}

/// Whether all quotes and brackets of a word are closed.
pub fn is_closed(text: &str) -> bool {
    word(&format!("{text} ")) == text.len()
}
