//! Lines of `NAME=value` that give variables to a stack.

use crate::invisible;

/// The lines of a file, however they end: in LF, in CR LF, or all of them in CR alone.
pub(crate) fn lines(text: &str) -> impl DoubleEndedIterator<Item = &str> {
    text.split(if text.trim_end().contains('\n') { '\n' } else { '\r' })
}

/// A line as a shell that sources the file would take it, as far as no shell is needed.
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

/// A value without its quotes, and without the comment after it.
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
    // Quotes in quotes, such as those of JSON.
    inner.strip_suffix(quote).unwrap_or(value).to_owned()
}

/// Where the comment begins: at a `#` after a blank.
fn comment(text: &str) -> usize {
    let after_blank = |(at, _): &(usize, &str)| text[..*at].ends_with([' ', '\t']);
    text.match_indices('#').find(after_blank).map_or(text.len(), |it| it.0)
}

/// The text up to the closing quote, and what comes after it. Between double quotes a backslash takes
/// the meaning of the character after it, where it has one there.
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
    fn lines_are_variables_comments_or_wrong() {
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

    /// As `sh` takes these lines.
    #[test]
    fn a_comment_after_the_value_is_none_of_it() {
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
    fn quotes_in_quotes_are_kept() {
        assert_eq!(parse(r#"A="{"x":1}""#), Ok(Some(pair("A", r#"{"x":1}"#))));
    }
}
