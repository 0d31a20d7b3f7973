//! The `NAME=value` lines of a file that is written for a shell, and the ways in which a shell misreads them.
//!
//! This module looks at single lines. `repository/discovery/shell/` runs the files that a deploy sources.
//!
//! Start with this file, which splits a text into `AssignmentLine`s. `word` works out the value of one, and
//! `misread` records the faulty ones for the rules.

pub mod misread;
mod word;

use std::ops::Range;

use swarm_plan_core::shell::quote;
use swarm_plan_core::stack::loader::Misreading;
pub use word::UnexpandedValue;

use crate::deploy_tools::compose::template::is_name;
use crate::deploy_tools::env_file::{EnvAssignment, EnvFile, SkippedEnvLine, check_name};

/// A line that starts like an assignment. A quoted value can continue on further lines.
#[derive(Debug)]
pub struct AssignmentLine {
    /// Starts at 1.
    pub number: usize,
    /// The byte range of all before the `=`, without `export`.
    pub name: Range<usize>,
    /// The byte range of the value that the author meant, with its quotes.
    pub value: Range<usize>,
    /// Why a shell reads something else.
    pub misreading: Option<Misreading>,
}

/// Returns the assignments of a file, and as errors its other lines, except for comments.
pub fn lines(text: &str) -> impl Iterator<Item = Result<AssignmentLine, SkippedEnvLine>> {
    let newline = if text.trim_end().contains('\n') || !text.contains('\r') { '\n' } else { '\r' };
    Lines { text, newline, end: 0, start: 0, number: 1, has_open_quote: false }
}

/// The state of [`lines`].
struct Lines<'t> {
    text: &'t str,
    newline: char,
    /// The offset at which the content of the current line starts.
    start: usize,
    /// The offset at which the current line ends, or the last line of its value.
    end: usize,
    /// The one-based number of the current line.
    number: usize,
    /// Whether an earlier value has left a quote open.
    has_open_quote: bool,
}

impl Iterator for Lines<'_> {
    type Item = Result<AssignmentLine, SkippedEnvLine>;

    /// Parses the next line of an env file as `NAME=value`, with an optional `export`. Blank lines and comments are
    /// skipped, and a line without `=` is an error.
    fn next(&mut self) -> Option<Self::Item> {
        let line = self.advance()?;
        // Without a space after it, `export` is the start of a name, as in `exports=1`.
        let exported = line.strip_prefix("export").filter(|it| it.starts_with([' ', '\t']));
        let rest = exported.map_or(line, str::trim_start);
        let name_start = self.end - rest.len();

        Some(match rest.find('=') {
            Some(length) => Ok(self.assignment(line, name_start..name_start + length)),
            None => Err(SkippedEnvLine {
                range: self.start..self.end,
                line: self.number,
                reason: "expected `NAME=value`",
            }),
        })
    }
}

impl<'t> Lines<'t> {
    /// Moves to the next line that is neither blank nor a comment, and returns it.
    fn advance(&mut self) -> Option<&'t str> {
        let text = self.text;
        loop {
            let start = self.end
                + text[self.end..].find(|it: char| !it.is_whitespace() && it != '\u{feff}')?;
            self.number += text[self.start..start].matches(self.newline).count();
            self.start = start;
            self.end = self.line_end(start);

            let line = &text[start..self.end];
            if !line.starts_with('#') {
                return Some(line);
            }
        }
    }

    /// Reads the value of the assignment in the current `line`, and works out whether a shell would misread it, as
    /// it does `TITLE=My shop`. `name` is the byte range in the file before the `=`.
    ///
    /// A quoted value can span lines, so `self.end`, the end of the current line, moves to the value's last line.
    fn assignment(&mut self, line: &str, name: Range<usize>) -> AssignmentLine {
        let text = self.text;
        let from = name.end + 1;

        // `word` is what a shell assigns: `My` in `TITLE=My shop`. `after` is the rest of its line. Once a quote has
        // stayed open, words are only searched within their line, because scanning the rest of the file for each such
        // quote would take quadratic time.
        let limit = if self.has_open_quote { self.end } else { text.len() };
        let array = array_length(&text[from..limit]);
        let word_end = from + array.unwrap_or_else(|| quote::word(&text[from..limit]));
        let word = &text[from..word_end];
        let after = without_comment(&text[word_end..self.line_end(word_end)]);

        // A word that runs past the end of its line is intended if it starts with a quote, a substitution or an array,
        // or if the line ends in a backslash. Otherwise, the cause is a stray quote, as in `A=it's`.
        let has_stray_quote = word_end > self.end
            && !word.starts_with(['"', '\'', '$', '(', '`'])
            && !line.trim_end().ends_with('\\');
        // A Bash array such as `HOSTS=(a b)` is valid, despite its parentheses and spaces.
        let misreading = if array.is_some() && after.is_empty() {
            None
        } else if has_stray_quote || !quote::is_closed(word) {
            self.has_open_quote = true;
            Some(Misreading::Syntax)
        } else if text[name.clone()].ends_with([' ', '\t']) {
            Some(Misreading::SpaceAtEquals)
        } else {
            // Look for the other mistakes, such as an unquoted space or `&`.
            misreading(word, after)
        };

        // The author of a misread line meant all of it as the value. After a syntax error such as an open quote, the
        // value ends with the current line, so that the next lines are still read on their own.
        let value_end = if misreading == Some(Misreading::Syntax) {
            from + without_comment(&text[from..self.end]).len()
        } else {
            self.end = self.line_end(word_end);
            if misreading.is_some() { word_end + after.len() } else { word_end }
        };
        AssignmentLine { number: self.number, name, value: from..value_end, misreading }
    }

    fn line_end(&self, at: usize) -> usize {
        self.text[at..].find(self.newline).map_or(self.text.len(), |it| at + it)
    }
}

/// Returns the length in bytes of the Bash array at the start of a text. One bare word in parentheses is rather a
/// value that lacks its quotes.
fn array_length(text: &str) -> Option<usize> {
    let mut rest = text.strip_prefix('(')?.trim_start();
    while !rest.starts_with(')') {
        let length = if rest.starts_with('#') { rest.find('\n')? } else { quote::word(rest) };
        if length == 0 {
            return None;
        }
        rest = rest[length..].trim_start();
    }
    let array = &text[..=text.len() - rest.len()];
    (array == "()" || array.contains([' ', '\n', '"', '\'', '$'])).then_some(array.len())
}

/// Returns how a shell misreads the value in a line of an env file, or `None` if no mistake is recognized.
///
/// `word` is what the shell assigns, and `after` is the rest of the line without its comment. For `TITLE=My shop`, they
/// are `My` and ` shop`.
fn misreading(word: &str, after: &str) -> Option<Misreading> {
    let rest = after.trim_start();

    match after.chars().next() {
        // The shell takes the whole value, but changes it, as in `A={"a":1}` or `A=pa$$word`.
        None if looks_like_json(word) => Some(Misreading::QuotesRemoved),
        None => has_stray_dollar(word).then_some(Misreading::Dollar),
        // `A=f(x)` and a placeholder such as `A=<token>` are syntax errors.
        Some('(' | ')') => Some(Misreading::Syntax),
        Some('<' | '>') if after.ends_with(['<', '>']) => Some(Misreading::Syntax),
        // `A=1; export A` is intended, but in `A=a;b` or `A=a&b`, the operator cuts the value off.
        Some(';') if is_command(&after[1..], word) => None,
        Some(it @ ('&' | ';' | '|' | '<' | '>')) => Some(Misreading::Operator(it)),
        // In the remaining cases, a space ends the word. Assume that this is intended if the rest looks like shell
        // code, as in `A=1 && run`, `A=1 B=2` or `A=1 docker ps`.
        _ if ["&&", "||", ";", "\\", "2>", ">"].iter().any(|it| rest.starts_with(it)) => None,
        _ if is_variable(rest) || rest.contains("docker ") => None,
        _ if word.is_empty() => Some(Misreading::SpaceAtEquals),
        // `A=Shop <a@example.org>` and `A=Shop (EU)` are syntax errors. A parenthesis can be valid in quotes or after
        // `$`.
        _ if rest.ends_with('>') || (rest.contains('(') && !rest.contains(['$', '"', '\''])) => {
            Some(Misreading::Syntax)
        }
        _ => Some(Misreading::Space),
    }
}

/// Whether a text starts with the assignment of a variable in upper case.
fn is_variable(text: &str) -> bool {
    text.split_once('=')
        .is_some_and(|(name, _)| is_name(name) && !name.contains(char::is_lowercase))
}

/// Whether the text after `word;` is meant as a command, and not as the rest of the value.
fn is_command(text: &str, word: &str) -> bool {
    let first = text.split_whitespace().next().unwrap_or(";");
    let is_builtin = matches!(
        first,
        ";" | "." | "source" | "export" | "readonly" | "set" | "unset" | "shift" | "echo"
    );
    is_builtin || (is_variable(first) && !word.contains('='))
}

fn looks_like_json(word: &str) -> bool {
    word.trim_start_matches('"').starts_with(['{', '['])
        && (word.contains("{\"") || word.contains("[\""))
}

/// Whether a `$` looks like a part of a password or a hash, as in `pa$$word` or `$2y$10$…`.
fn has_stray_dollar(word: &str) -> bool {
    let is_stray = |(at, _): (usize, &str)| {
        word[..at].ends_with(|it: char| it.is_ascii_alphanumeric())
            && word[at + 1..].starts_with(|it: char| {
                it.is_ascii_lowercase() || it.is_ascii_digit() || "$@#!*?".contains(it)
            })
    };
    !word.contains(['\'', '`', '(', '{', '\\'])
        && (word.contains("$apr1$") || word.match_indices('$').any(is_stray))
}

/// Returns a line up to the first `#` after a space or tab, without the spaces at its end.
fn without_comment(line: &str) -> &str {
    let follows_space = |(at, _): &(usize, &str)| line[..*at].ends_with([' ', '\t']);
    let end = line.match_indices('#').find(follows_space).map_or(line.len(), |(at, _)| at);
    line[..end].trim_end()
}

/// Returns a text without the quotes around all of it.
pub fn unquoted(text: &str) -> &str {
    ['"', '\''].into_iter().find_map(|it| text.strip_circumfix(it, it)).unwrap_or(text)
}

/// Reads a file that no script runs, such as that of `--env-file`. Each value is the one that a shell gives it
/// once the missing quotes are added. What only a running shell can expand stays as it is written.
pub fn as_meant(text: &str) -> EnvFile {
    let mut file = EnvFile::default();
    for line in lines(text) {
        match line.and_then(|it| it.assignment(text)) {
            Ok(it) => file.assignments.push(it),
            Err(it) => file.given_up.push(it),
        }
    }
    file
}

impl AssignmentLine {
    /// Returns the assignment that the author meant, even if a shell misreads it: `TITLE=My shop` gets the whole
    /// value `My shop`. `text` is the whole file. Fails for an invalid name.
    ///
    /// References to other variables stay unexpanded. A value that cannot be interpreted is taken literally.
    fn assignment(self, text: &str) -> Result<EnvAssignment, SkippedEnvLine> {
        let name = &text[self.name.clone()];
        let written = &text[self.value.clone()];
        check_name(name).map_err(|reason| SkippedEnvLine {
            range: self.name.start..self.value.end,
            line: self.number,
            reason,
        })?;

        let formula = match self.misreading {
            // Unquoted backslashes, as in a Windows path or a pattern, are meant literally, so quote the value. Double
            // quotes still reduce `\\` to `\`, so each such pair is doubled.
            None if written.contains('\\') && !written.contains(['"', '\'']) => {
                UnexpandedValue::of_word(&format!("\"{}\"", written.replace("\\\\", "\\\\\\\\")))
            }
            None => UnexpandedValue::of_word(written),
            // Read a misread value as if it were in the quotes that would repair it.
            Some(_) => self
                .quote(text)
                .and_then(|it| UnexpandedValue::of_word(&format!("{it}{}{it}", unquoted(written)))),
        };

        let UnexpandedValue(value) =
            formula.unwrap_or_else(|| UnexpandedValue::literal(unquoted(written)));
        Ok(EnvAssignment {
            name: name.to_owned(),
            range: self.name,
            line: self.number,
            text: Some(value),
            ends_with_cr: text[self.value.end..].starts_with("\r\n"),
        })
    }

    /// Returns the quote in which a shell reads the value as it is meant, if there is one.
    fn quote(&self, text: &str) -> Option<char> {
        let value = unquoted(text[self.value.clone()].trim_start());
        let is_stray = has_stray_dollar(value);
        if value.contains('\'') || (value.contains('$') && !is_stray) {
            (!is_stray && !value.contains(['"', '`', '\\'])).then_some('"')
        } else {
            Some('\'')
        }
    }
}

/// Splits a line of an env file into the name and the written value of its variable.
pub fn env_assignment(line: &str) -> Option<(&str, &str)> {
    let (name, value) = line.split_once('=')?;
    let name = name.trim_start_matches('\u{feff}').trim().trim_start_matches("export ");
    (!name.starts_with('#')).then_some((name, value))
}

#[cfg(test)]
mod line_tests {
    /// Returns the variable of a line, or `None` for a comment.
    fn parse(line: &str) -> Result<Option<(String, String)>, &'static str> {
        let file = super::as_meant(line);
        if let Some(it) = file.given_up.first() {
            return Err(it.reason);
        }
        Ok(file.values(|_, _| None).into_iter().next().map(|(it, value)| (it.name.clone(), value)))
    }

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
