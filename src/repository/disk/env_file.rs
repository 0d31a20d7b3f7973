//! Parses env files, whose `NAME=value` lines set the variables of a stack.

use crate::rules::framework::invisible;

/// Splits a file at LF, or at CR if it has only CR line endings. A line from a CR LF file keeps its
/// CR.
pub(crate) fn lines(text: &str) -> impl DoubleEndedIterator<Item = &str> {
    text.split(if text.trim_end().contains('\n') { '\n' } else { '\r' })
}

/// The lines of a file that set a variable, and those that do something else.
#[derive(Debug, Default)]
pub(crate) struct Reading {
    pub variables: Vec<(String, String)>,
    /// The lines that are no assignment, each with its one-based number and the reason.
    pub given_up: Vec<(usize, &'static str)>,
}

/// Parses all lines of a file.
pub(crate) fn read_all(text: &str) -> Reading {
    let mut reading = Reading::default();
    for (line, number) in lines(text).zip(1..) {
        match parse(line) {
            Ok(variable) => reading.variables.extend(variable),
            Err(reason) => reading.given_up.push((number, reason)),
        }
    }
    reading
}

/// Parses a line as a shell would when sourcing the file, but without expansions. Returns `None`
/// for a comment or an empty line.
pub fn parse(line: &str) -> Result<Option<(String, String)>, &'static str> {
    let line = line.trim_start_matches('\u{feff}').trim();
    if line.is_empty() || line.starts_with('#') {
        return Ok(None);
    }
    let export = line.strip_prefix("export").filter(|it| it.starts_with([' ', '\t']));
    let line = export.unwrap_or(line).trim_start();
    let (name, value) = line.split_once('=').ok_or("expected `NAME=value`")?;
    if name.contains('\u{a0}') {
        return Err("there is a no-break space (U+00A0) before the `=`");
    }
    if name.contains(invisible::has_no_width) {
        return Err("there is an invisible character before the `=`; type the name again");
    }
    if name.is_empty() || name.contains(char::is_whitespace) {
        return Err("expected a name without spaces before the `=`");
    }
    Ok(Some((name.to_owned(), read(value))))
}

/// Removes the quotes and the trailing comment from a value.
fn read(value: &str) -> String {
    let Some(quote) = value.chars().next().filter(|it| matches!(it, '"' | '\'')) else {
        return value[..comment(value)].trim_end().to_owned();
    };
    let inner = &value[1..];
    if let Some((text, rest)) = quoted(inner, quote)
        && rest[..comment(rest)].trim().is_empty()
    {
        return text;
    }
    // The value has unescaped quotes inside, as JSON does. Only the outer ones are removed.
    inner.strip_suffix(quote).unwrap_or(value).to_owned()
}

/// Returns the offset of the first `#` after a space or tab, or the length of `text` if there is
/// none.
fn comment(text: &str) -> usize {
    let follows_space = |(at, _): &(usize, &str)| text[..*at].ends_with([' ', '\t']);
    text.match_indices('#').find(follows_space).map_or(text.len(), |it| it.0)
}

/// Splits `text` at the closing quote and unescapes the first part. As in a shell, a backslash is
/// an escape only between double quotes, and only before a quote, backslash, dollar sign or
/// backtick.
fn quoted(text: &str, quote: char) -> Option<(String, &str)> {
    let mut found = String::new();
    let mut chars = text.char_indices().peekable();
    while let Some((at, c)) = chars.next() {
        if c == quote {
            return Some((found, &text[at + 1..]));
        }
        let next = chars.peek().map(|it| it.1).filter(|_| quote == '"' && c == '\\');
        match next.filter(|it| matches!(it, '"' | '\\' | '$' | '`')) {
            Some(next) => {
                found.push(next);
                chars.next();
            }
            None => found.push(c),
        }
    }
    None
}

#[cfg(test)]
mod tests {
    use super::parse;

    fn pair(name: &str, value: &str) -> (String, String) {
        (name.to_owned(), value.to_owned())
    }

    #[test]
    fn parses_variables_and_comments_and_rejects_other_lines() {
        assert_eq!(parse("A=b c"), Ok(Some(pair("A", "b c"))));
        assert_eq!(parse("export A='b'"), Ok(Some(pair("A", "b"))));
        assert_eq!(parse("export\tA=b\r"), Ok(Some(pair("A", "b"))));
        assert_eq!(parse("A="), Ok(Some(pair("A", ""))));
        assert_eq!(parse("A=\""), Ok(Some(pair("A", "\""))));
        assert_eq!(parse("  # A=b"), Ok(None));
        assert_eq!(parse("\u{feff}A=b"), Ok(Some(pair("A", "b"))));
        assert!(parse("A").is_err());
        assert!(parse("A B=c").is_err());
    }

    /// The expected values are those that `sh` gives.
    #[test]
    fn trailing_comments_are_removed() {
        for (line, value) in [
            ("A=info  # checked", "info"),
            ("A=\"1.4\" # quoted", "1.4"),
            ("A='1.4'\t# say 'hi'", "1.4"),
            ("A=\"a # b\"", "a # b"),
            ("A=a#b", "a#b"),
            ("A='#'", "#"),
            ("A= # nothing", ""),
            (r#"A="a \"b\" \$c \n""#, r#"a "b" $c \n"#),
            (r"A='a\b'", r"a\b"),
        ] {
            assert_eq!(parse(line), Ok(Some(pair("A", value))), "{line}");
        }
    }

    #[test]
    fn inner_quotes_are_kept() {
        assert_eq!(parse(r#"A="{"x":1}""#), Ok(Some(pair("A", r#"{"x":1}"#))));
    }
}
