//! Splits the configuration of a proxy into directives.

use crate::behavior::calls::config::ConfigReading;

/// The language of a file.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum ConfigSyntax {
    Caddy,
    HaProxy,
    Nginx,
}

/// A directive. All its words are slices of the file, without their quotes.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct ConfigDirective<'a> {
    pub words: Vec<&'a str>,
    pub end: DirectiveEnd,
}

/// What ends a directive.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum DirectiveEnd {
    /// A semicolon in nginx, and else the end of the line.
    Plain,
    /// The start of its block.
    Open,
    /// The end of the block around it. It may have no words.
    Close,
}

/// Splits the configuration of a proxy into directives, such as the words `proxy_pass` and `http://api` for nginx's
/// `proxy_pass http://api;`. Blocks aren't nested: a brace just ends a directive with `Open` or `Close`.
///
/// If a quote is never closed, the rest of the file is added to `reading.given_up`, which records the text in which a
/// call might have been missed.
pub(super) fn directives<'a>(
    content: &'a str,
    syntax: ConfigSyntax,
    reading: &mut ConfigReading<'a>,
) -> Vec<ConfigDirective<'a>> {
    let mut found = Vec::new();
    let mut words = Vec::new();
    let mut rest = content;
    while let Some(first) = rest.bytes().next() {
        // In a Caddyfile, a brace that text follows belongs to a word, such as the placeholder `{host}`.
        let stands_alone = rest.as_bytes().get(1).is_none_or(u8::is_ascii_whitespace);
        let brace_is_block = match syntax {
            ConfigSyntax::Nginx => true,
            ConfigSyntax::Caddy => stands_alone,
            ConfigSyntax::HaProxy => false,
        };

        // The length of the next token, and how it ends the directive, if it does.
        let (length, end) = match first {
            b'\n' | b'\r' if syntax != ConfigSyntax::Nginx => (1, Some(DirectiveEnd::Plain)),
            b';' if syntax == ConfigSyntax::Nginx => (1, Some(DirectiveEnd::Plain)),
            b'{' if brace_is_block => (1, Some(DirectiveEnd::Open)),
            b'}' if brace_is_block => (1, Some(DirectiveEnd::Close)),
            // A backslash continues the line.
            b'\\' if rest[1..].starts_with("\r\n") => (3, None),
            b'\\' if rest[1..].starts_with(['\n', '\r']) => (2, None),
            b'#' => (rest.find(['\n', '\r']).unwrap_or(rest.len()), None),
            _ if first.is_ascii_whitespace() => (1, None),
            _ => {
                let Some((word, length)) = word(rest, syntax) else {
                    reading.given_up.push(rest);
                    break;
                };
                words.push(word);
                (length, None)
            }
        };

        // A brace counts even without words, but an empty line does not.
        if let Some(end) = end.filter(|it| *it != DirectiveEnd::Plain || !words.is_empty()) {
            found.push(ConfigDirective { words: std::mem::take(&mut words), end });
        }
        rest = &rest[length..];
    }

    if !words.is_empty() {
        found.push(ConfigDirective { words, end: DirectiveEnd::Plain });
    }
    found
}

/// Returns the word at the start of `text` and its length with quotes, or `None` if it has no end.
fn word(text: &str, syntax: ConfigSyntax) -> Option<(&str, usize)> {
    let quotes: &[u8] = if syntax == ConfigSyntax::Caddy { b"\"`" } else { b"\"'" };
    if let Some(quote) = text.bytes().next().filter(|it| quotes.contains(it)) {
        return quoted_word(text, quote);
    }

    let (word, rest) = text.split_at(unquoted_length(text.as_bytes(), syntax));
    // A heredoc of Caddy ends where its marker is repeated.
    if syntax == ConfigSyntax::Caddy
        && let Some(marker) = word.strip_prefix("<<")
        && !marker.is_empty()
    {
        let (body, _) = rest.split_once(marker)?;
        return Some((body, word.len() + body.len() + marker.len()));
    }
    Some((word, word.len()))
}

/// Like [`word`], for a text that starts with `quote`.
fn quoted_word(text: &str, quote: u8) -> Option<(&str, usize)> {
    let bytes = text.as_bytes();
    let mut end = 1;
    while *bytes.get(end)? != quote {
        let is_escape = bytes[end] == b'\\' && quote != b'`';
        end += if is_escape { 2 } else { 1 };
    }
    Some((&text[1..end], end + 1))
}

/// Returns the length of the unquoted word at the start of `bytes`, in a proxy's configuration. It ends at whitespace,
/// or at a character with a meaning of its own, such as nginx's `;`.
fn unquoted_length(bytes: &[u8], syntax: ConfigSyntax) -> usize {
    let mut at = 0;
    while let Some(&byte) = bytes.get(at).filter(|it| !it.is_ascii_whitespace()) {
        match (syntax, byte) {
            // The brace of `${name}` opens no block.
            (ConfigSyntax::Nginx, b'{') if at > 0 && bytes[at - 1] == b'$' => {}
            (ConfigSyntax::Nginx, b';' | b'{') | (ConfigSyntax::HaProxy, b'#') => break,
            (ConfigSyntax::Nginx | ConfigSyntax::HaProxy, b'\\') => {
                // Skip escaped punctuation, such as `\;`, so that it doesn't end the word.
                at += usize::from(bytes.get(at + 1).is_some_and(u8::is_ascii_punctuation));
            }
            _ => {}
        }
        at += 1;
    }
    at
}

#[cfg(test)]
mod tests {
    use super::*;

    fn words(content: &str, syntax: ConfigSyntax) -> Vec<String> {
        let all = directives(content, syntax, &mut ConfigReading::default());
        all.iter().map(|it| it.words.join("|")).collect()
    }

    #[test]
    fn quotes_comments_and_line_ends_are_understood() {
        assert_eq!(
            words("a \"#b;\" c#d; # it's\re ${F}{ }", ConfigSyntax::Nginx),
            ["a|#b;|c#d", "e|${F}", ""]
        );
        assert_eq!(
            words("a {b} {\r\nc `d\ne` \\\r\n f\n}", ConfigSyntax::Caddy),
            ["a|{b}", "c|d\ne|f", ""]
        );
        assert_eq!(words("a <<END\nb {\nEND 200\n", ConfigSyntax::Caddy), ["a|\nb {\n|200"]);
        assert_eq!(words("a b#c\rd 'é'", ConfigSyntax::HaProxy), ["a|b", "d|é"]);
    }

    #[test]
    fn an_open_quote_is_given_up() {
        let mut reading = ConfigReading::default();
        assert_eq!(directives("a;\nb \"c\\é;", ConfigSyntax::Nginx, &mut reading).len(), 2);
        assert_eq!(reading.given_up, ["\"c\\é;"]);
    }
}
