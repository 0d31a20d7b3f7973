//! The parser for env files that a shell or Compose reads. Docker's own is in the core.

use std::collections::BTreeMap;
use std::ops::Range;

use crate::deployers::compose::template::{self, Part, Variable};

/// The maximum size in bytes of a value after interpolation. Linux passes no longer one to a program.
pub(crate) const MAX_VALUE: usize = 1 << 17;

/// The maximum number of bytes that references may add to the values of one file.
const MAX_INSERTED: usize = 16 * MAX_VALUE;

/// The program that reads an env file.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Dialect {
    /// A shell, or a tool that imitates one. An unquoted value may have spaces.
    Shell,
    Compose,
}

/// The lines of a file that set a variable, and those that do something else.
#[derive(Debug, Default)]
pub(crate) struct EnvFile {
    pub(crate) assignments: Vec<Assignment>,
    pub(crate) given_up: Vec<GivenUp>,
}

/// One variable of an env file.
#[derive(Debug)]
pub(crate) struct Assignment {
    pub(crate) name: String,
    /// The byte range of the name.
    pub(crate) range: Range<usize>,
    /// The one-based line of the name.
    pub(crate) line: usize,
    /// The value in the syntax of a Compose file, or `None` if the line has only a name.
    pub(crate) text: Option<String>,
    pub(crate) is_exported: bool,
    /// Whether a CR follows the value directly, so that a shell takes it for a part of the value.
    pub(crate) ends_with_cr: bool,
}

/// A line that is no assignment.
#[derive(Debug)]
pub(crate) struct GivenUp {
    /// The byte range of the line, without its indentation.
    pub(crate) range: Range<usize>,
    /// The one-based number of the line.
    pub(crate) line: usize,
    /// It has no part of the line.
    pub(crate) reason: &'static str,
}

/// Parses a file, and continues after a line that it cannot read.
pub(crate) fn parse(text: &str, dialect: Dialect) -> EnvFile {
    let newline = if text.trim_end().contains('\n') || !text.contains('\r') { '\n' } else { '\r' };
    let parser = Parser { dialect, newline };
    let (mut file, mut rest, mut line, mut counted) = (EnvFile::default(), text, 1, 0);
    loop {
        rest = rest.trim_start_matches(|it: char| it.is_whitespace() || it == '\u{feff}');
        if rest.is_empty() {
            return file;
        }
        let start = text.len() - rest.len();
        line += text[counted..start].matches(newline).count();
        counted = start;
        let (first, after) = parser.split_line(rest);
        rest = match (!first.starts_with('#')).then(|| parser.assignment(rest, start, line)) {
            None => after,
            Some(Ok((assignment, after))) => {
                file.assignments.push(assignment);
                after
            }
            Some(Err(reason)) => {
                file.given_up.push(GivenUp { range: start..start + first.len(), line, reason });
                after
            }
        };
    }
}

impl EnvFile {
    /// Returns each assignment that has a value, with that value. `lookup` gets the name of a variable and its
    /// value in the earlier lines. An expression whose variable it does not know stays in the value.
    pub(crate) fn values(
        &self,
        lookup: impl Fn(&str, Option<&String>) -> Option<String>,
    ) -> Vec<(&Assignment, String)> {
        self.values_with_unset(lookup, |_| false)
    }

    /// Like [`Self::values`]. A variable that `lookup` does not know has no value if it `is_unset`.
    pub(super) fn values_with_unset(
        &self,
        lookup: impl Fn(&str, Option<&String>) -> Option<String>,
        is_unset: impl Fn(&Variable) -> bool,
    ) -> Vec<(&Assignment, String)> {
        let (mut earlier, mut found) = (BTreeMap::new(), Vec::new());
        let mut budget = MAX_INSERTED;
        for assignment in &self.assignments {
            let Some(text) = &assignment.text else { continue };
            let known = |name: &str| lookup(name, earlier.get(name));
            let value = template::parse(text)
                .map_or_else(|| text.clone(), |it| expand(&it, &known, &is_unset, &mut budget));
            earlier.insert(assignment.name.as_str(), value.clone());
            found.push((assignment, value));
        }
        found
    }
}

/// Replaces the variables that are known, as long as their bytes fit into `budget`.
fn expand(
    parts: &[Part],
    known: &dyn Fn(&str) -> Option<String>,
    is_unset: &dyn Fn(&Variable) -> bool,
    budget: &mut usize,
) -> String {
    let mut result = String::new();
    for part in parts {
        let variable = match part {
            Part::Text(text) => {
                result.push_str(text);
                continue;
            }
            Part::Variable(it) => it,
        };
        let value = (*budget > 0).then(|| known(variable.name));
        let is_absent = value == Some(None) && is_unset(variable);
        let value = value.flatten();
        *budget = budget.saturating_sub(value.as_ref().map_or(0, String::len));
        let argument = expand(&variable.argument, known, is_unset, budget);
        match value.filter(|it| result.len() + it.len() <= MAX_VALUE) {
            Some(value) if variable.uses_argument(Some(&value)) => result.push_str(&argument),
            Some(value) => result.push_str(&value),
            None if is_absent && variable.uses_argument(None) => result.push_str(&argument),
            None if is_absent => {}
            None if variable.is_braced => {
                result.extend(["${", variable.name, variable.operator, &argument, "}"]);
            }
            None => result.extend(["$", variable.name]),
        }
    }
    result
}

struct Parser {
    dialect: Dialect,
    newline: char,
}

impl Parser {
    fn split_line<'t>(&self, text: &'t str) -> (&'t str, &'t str) {
        text.split_once(self.newline).unwrap_or((text, ""))
    }

    /// Reads the assignment at the start of `text`, which is at the offset `start`. Also returns the rest.
    fn assignment<'t>(
        &self,
        text: &'t str,
        start: usize,
        line: usize,
    ) -> Result<(Assignment, &'t str), &'static str> {
        let is_shell = self.dialect == Dialect::Shell;
        let exported = text.strip_prefix("export").filter(|it| it.starts_with([' ', '\t']));
        let rest = exported.map_or(text, |it| it.trim_start_matches([' ', '\t']));
        let end = rest.find(|it| it == '=' || it == self.newline || it == ':' && !is_shell);
        let (written, after) = rest.split_at(end.unwrap_or(rest.len()));
        let name = if is_shell { written } else { written.trim_end() };
        let value = after.strip_prefix(['=', ':']);
        if is_shell && value.is_none() {
            return Err("expected `NAME=value`");
        }
        self.check_name(name)?;
        let start = start + text.len() - rest.len();
        let mut assignment = Assignment {
            name: name.to_owned(),
            range: start..start + name.len(),
            line,
            text: None,
            is_exported: exported.is_some(),
            ends_with_cr: false,
        };
        let Some(value) = value else { return Ok((assignment, after)) };
        let (text, rest) = if is_shell { self.shell_value(value) } else { self.value(value)? };
        assignment.ends_with_cr = rest.starts_with("\r\n");
        assignment.text = Some(match template::parse(&text) {
            Some(_) => text,
            // A shell has more kinds of expressions.
            None if is_shell => template::escape(&text),
            None => return Err("this value has an invalid `${…}`"),
        });
        Ok((assignment, if is_shell { self.split_line(rest).1 } else { rest }))
    }

    fn check_name(&self, name: &str) -> Result<(), &'static str> {
        let is_allowed = |it: char| it.is_alphanumeric() || "_.-[]".contains(it);
        let has_no_width = |it| {
            matches!(it, '\u{ad}' | '\u{200b}' | '\u{200e}' | '\u{200f}' | '\u{2060}' | '\u{feff}')
        };
        if name.contains('\u{a0}') {
            Err("there is a no-break space (U+00A0) before the `=`")
        } else if name.contains(has_no_width) {
            Err("there is an invisible character before the `=`; type the name again")
        } else if name.is_empty() || name.contains(char::is_whitespace) {
            Err("expected a name without spaces before the `=`")
        } else if self.dialect == Dialect::Compose && !name.chars().all(is_allowed) {
            Err("this line does not start with the name of a variable")
        } else {
            Ok(())
        }
    }

    /// Returns the value at the start of `text` as Compose reads it, and the text after it.
    fn value<'t>(&self, text: &'t str) -> Result<(String, &'t str), &'static str> {
        let text = text.trim_start_matches([' ', '\t']);
        if text.starts_with(['"', '\'']) {
            return self.quoted(text).ok_or("the quote of this value is never closed");
        }
        let (line, rest) = self.split_line(text);
        Ok((line.split(" #").next().unwrap_or_default().trim_end().to_owned(), rest))
    }

    /// Like [`Self::value`], for a shell.
    fn shell_value<'t>(&self, text: &'t str) -> (String, &'t str) {
        let is_quoted = text.starts_with(['"', '\'']);
        if let Some((value, rest)) = is_quoted.then(|| self.quoted(text)).flatten()
            && without_comment(self.split_line(rest).0).is_empty()
        {
            return (value, rest);
        }
        let line = self.split_line(text).0;
        let written = if is_quoted { line.trim_end() } else { without_comment(line) };
        // A value may have unescaped quotes inside, as JSON does. Only the outer ones are removed.
        let inner =
            ['"', '\''].into_iter().find_map(|it| written.strip_prefix(it)?.strip_suffix(it));
        let value = inner.unwrap_or(written);
        let value = if text.starts_with('\'') {
            template::escape(value)
        } else {
            value.replace("$$", "$$$$").replace("\\$", "$$")
        };
        (value, &text[written.len()..])
    }

    /// Reads from the quote at the start of `text` to the closing one, if there is one.
    fn quoted<'t>(&self, text: &'t str) -> Option<(String, &'t str)> {
        let is_shell = self.dialect == Dialect::Shell;
        let (mut value, mut characters) = (String::new(), text.chars());
        let quote = characters.next()?;
        loop {
            match characters.next()? {
                it if it == quote => return Some((value, characters.as_str())),
                '$' if quote == '\'' => value.push_str("$$"),
                '$' if is_shell && characters.as_str().starts_with('$') => value.push_str("$$"),
                '\\' if is_shell && quote == '\'' => value.push('\\'),
                '\\' => match (characters.next()?, quote, is_shell) {
                    (it, _, _) if it == quote => value.push(it),
                    ('$', '"', _) => value.push_str("$$"),
                    ('$', _, _) => value.push_str("\\$$"),
                    (it @ '\\', '"', _) | (it @ '`', _, true) => value.push(it),
                    ('\n', _, true) => {}
                    ('n', '"', false) => value.push('\n'),
                    ('r', '"', false) => value.push('\r'),
                    ('t', '"', false) => value.push('\t'),
                    (it, _, _) => value.extend(['\\', it]),
                },
                it => value.push(it),
            }
        }
    }
}

/// Returns a line up to the first `#` after a space or tab, without the spaces at its end.
fn without_comment(line: &str) -> &str {
    let follows_space = |(at, _): &(usize, &str)| line[..*at].ends_with([' ', '\t']);
    line[..line.match_indices('#').find(follows_space).map_or(line.len(), |it| it.0)].trim_end()
}
