//! Parses env files, whose `NAME=value` lines set the variables of a stack.

use crate::deploy_tools::shell_file;

/// Parses a line as a shell would when sourcing the file, but without expansions. Returns `None`
/// for a comment or an empty line.
pub fn parse(line: &str) -> Result<Option<(String, String)>, &'static str> {
    let file = shell_file::as_meant(line);
    if let Some(it) = file.given_up.first() {
        return Err(it.reason);
    }
    Ok(file.values(|_, _| None).into_iter().next().map(|(it, value)| (it.name.clone(), value)))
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
