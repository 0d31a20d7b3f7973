//! Markdown for pull request comments. Text from the user's files is escaped, so that it cannot
//! create a mention, link, HTML tag or table column. Comments are truncated to GitHub's size limit.

use std::fmt::Write;

use crate::output::escape_control_chars;

/// The maximum length of a comment in characters. GitHub accepts 65,536.
pub(super) const MOST: usize = 65_000;

/// The room reserved for truncation notes and closing tags.
const RESERVE: usize = 500;

/// A comment that accepts parts until it reaches the size limit.
#[derive(Default)]
pub(super) struct MarkdownComment {
    text: String,
    /// The length in UTF-16 code units, as GitHub counts it.
    length: usize,
    /// The text that follows all parts.
    end: String,
}

impl MarkdownComment {
    /// Adds a part if all of it fits, and returns whether it did.
    pub(super) fn add(&mut self, part: &str) -> bool {
        let length = self.length + part.encode_utf16().count();
        let fits = length + RESERVE <= MOST;
        if fits {
            self.text.push_str(part);
            self.length = length;
        }
        fits
    }

    /// Adds parts until one does not fit, then the note that `more` returns for the number left
    /// out.
    pub(super) fn add_all(&mut self, parts: &[String], more: impl FnOnce(usize) -> String) {
        let added = parts.iter().take_while(|it| self.add(it)).count();
        if added < parts.len() {
            self.close(&more(parts.len() - added));
        }
    }

    /// Sets the end of the comment, and keeps room for it.
    pub(super) fn end_with(&mut self, text: String) {
        self.length += text.encode_utf16().count();
        self.end = text;
    }

    /// Adds a short text without checking the limit, using the reserved room.
    pub(super) fn close(&mut self, text: &str) {
        self.text.push_str(text);
        self.length += text.encode_utf16().count();
    }

    pub(super) fn into_text(self) -> String {
        self.text + &self.end
    }
}

/// Escapes text so that Markdown, HTML, GitHub and GitLab show it literally.
pub(super) fn escape_markdown(text: &str) -> String {
    neutral(text, "|`*_[]\\#~@$")
}

/// Escapes a message, and renders its parts between backticks as code.
pub(super) fn message_to_markdown(message: &str) -> String {
    let mut text = String::new();
    for (at, part) in message.split('`').enumerate() {
        let part = if at % 2 == 1 { code(part) } else { escape_markdown(part) };
        // The backticks of two spans that touch would not end the first.
        if text.ends_with('`') && part.starts_with('`') {
            text.push(' ');
        }
        text += &part;
    }
    text
}

/// Escapes text for use between HTML tags.
fn html(text: &str) -> String {
    neutral(text, "")
}

/// Makes text from the user's files safe for a comment on GitHub or GitLab. It escapes HTML, puts a backslash before
/// the characters in `escape`, and keeps mentions, references and URLs from becoming links.
fn neutral(text: &str, escape: &str) -> String {
    let text = escape_control_chars(text);
    let mut safe = String::with_capacity(text.len());
    let mut rest = text.chars().peekable();
    while let Some(c) = rest.next() {
        match c {
            '&' => safe.push_str("&amp;"),
            '<' => safe.push_str("&lt;"),
            '>' => safe.push_str("&gt;"),
            c if escape.contains(c) => safe.extend(['\\', c]),
            c => safe.push(c),
        }

        let next = rest.peek().copied().unwrap_or(' ');
        // Mentions, references and URLs are detected after rendering, so a backslash does not stop them, but a
        // zero-width space does. Besides `@user` and `#12`, GitLab links forms such as `!12` and `~"a label"`.
        let is_reference = matches!(c, '@' | '#' | '!' | '$' | '%' | '~' | '&')
            && (next.is_alphanumeric() || matches!(next, '"' | '_'));
        let is_address = c == ':' && next == '/';
        let is_host = next == '.' && safe.to_ascii_lowercase().ends_with("www");
        if is_reference || is_address || is_host {
            safe.push_str(ZERO_WIDTH_SPACE);
        }
    }
    safe
}

const ZERO_WIDTH_SPACE: &str = "&#8203;";

/// Formats text as a code span that is safe in a table cell.
pub(super) fn code(text: &str) -> String {
    let text = escape_control_chars(text);
    // A backslash before `|` would cancel its escape, so split the span there.
    let parts: Vec<String> = text.split("\\|").map(|it| it.replace('|', "\\|")).collect();
    let last = parts.len() - 1;
    let parts = parts.iter().enumerate().map(|(at, part)| {
        let part = if at < last { format!("{part}\\") } else { part.clone() };
        span(&part)
    });
    parts.collect::<Vec<_>>().join("<code>&#124;</code>")
}

/// Encloses text in a run of backticks that is longer than any inside it.
fn span(text: &str) -> String {
    if text.is_empty() {
        return String::new();
    }
    let fence = "`".repeat(longest_run(text) + 1);
    let is_bare = |it: char| it != '`' && it != ' ';
    let pad = if text.starts_with(is_bare) && text.ends_with(is_bare) { "" } else { " " };
    format!("{fence}{pad}{text}{pad}{fence}")
}

/// Formats text as a fenced code block.
pub(super) fn fenced_code_block(text: &str) -> String {
    block_of("text", text)
}

/// Formats text as a fenced code block that is highlighted as this language.
pub(super) fn block_of(language: &str, text: &str) -> String {
    let fence = "`".repeat(longest_run(text).max(2) + 1);
    format!("{fence}{language}\n{}\n{fence}\n", text.trim_end_matches('\n'))
}

fn longest_run(text: &str) -> usize {
    text.split(|c| c != '`').map(str::len).max().unwrap_or(0)
}

/// Returns a collapsed `<details>` section. `title` is plain text, and `body` is Markdown.
pub(super) fn folded(title: &str, body: &str) -> String {
    let mut text = String::with_capacity(body.len() + 80);
    // Writing to a string cannot fail.
    let _ = write!(text, "\n<details><summary>{}</summary>\n\n", html(title));
    text + body.trim_end_matches('\n') + "\n\n</details>\n"
}

#[cfg(test)]
mod tests {
    use super::{MOST, MarkdownComment, code, escape_markdown, fenced_code_block, folded};

    #[test]
    fn names_cannot_inject_markdown() {
        assert_eq!(escape_markdown("a|b <img> *x* 5 @ 6"), "a\\|b &lt;img&gt; \\*x\\* 5 \\@ 6");
        assert_eq!(escape_markdown("@all #12"), "\\@&#8203;all \\#&#8203;12");
        assert_eq!(escape_markdown("https://a.b"), "https:&#8203;//a.b");
        assert_eq!(escape_markdown("WWW.a.b"), "WWW&#8203;.a.b");
    }

    #[test]
    fn text_cannot_close_its_code_span() {
        assert_eq!(code("a@b"), "`a@b`");
        assert_eq!(code("Host(`a`)"), "``Host(`a`)``");
        assert_eq!(code("`a`"), "`` `a` ``");
        assert_eq!(code("a || b"), "`a \\|\\| b`");
        assert_eq!(code("a\\|b"), "`a\\`<code>&#124;</code>`b`");
    }

    #[test]
    fn text_cannot_close_its_code_block() {
        assert_eq!(fenced_code_block("a\n```\nb\n"), "````text\na\n```\nb\n````\n");
        assert_eq!(
            folded("<b>", "x\n"),
            "\n<details><summary>&lt;b&gt;</summary>\n\nx\n\n</details>\n"
        );
    }

    #[test]
    fn full_comment_counts_the_omitted_rows() {
        let mut comment = MarkdownComment::default();
        let rows = vec!["→ row\n".repeat(100); 200];
        comment.add_all(&rows, |count| format!("and {count} more\n"));
        assert!(!comment.add(&"x".repeat(1000)));
        let text = comment.into_text();
        assert!(text.chars().count() <= MOST, "{}", text.len());
        assert!(text.ends_with("and 93 more\n"), "{}", &text[text.len() - 20..]);
    }
}
