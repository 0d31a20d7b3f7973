//! The parser for env files that Compose and similar tools read. Docker's own is in the core.

use std::collections::BTreeMap;
use std::ops::Range;

use crate::deploy_tools::compose::template::{self, InterpolationPart, VariableReference};

/// The maximum size in bytes of a value after interpolation. Linux passes no longer one to a program.
pub const MAX_VALUE: usize = 1 << 17;

/// The maximum number of bytes that references may add to the values of one file.
const MAX_INSERTED: usize = 16 * MAX_VALUE;

/// The lines of a file that set a variable, and those that do something else.
#[derive(Debug, Default)]
pub struct EnvFile {
    pub assignments: Vec<EnvAssignment>,
    pub given_up: Vec<SkippedEnvLine>,
}

/// One variable of an env file.
#[derive(Debug)]
pub struct EnvAssignment {
    pub name: String,
    /// The byte range of the name.
    pub range: Range<usize>,
    /// The one-based line of the name.
    pub line: usize,
    /// The value in the syntax of a Compose file, or `None` if the line has only a name.
    pub text: Option<String>,

    /// Whether a CR follows the value directly, so that a shell takes it for a part of the value.
    pub ends_with_cr: bool,
}

/// A line that is no assignment.
#[derive(Debug)]
pub struct SkippedEnvLine {
    /// The byte range of the line, without its indentation.
    pub range: Range<usize>,
    /// The one-based number of the line.
    pub line: usize,
    /// It has no part of the line.
    pub reason: &'static str,
}

/// Parses an env file in the syntax of Compose, in which values can be quoted and span lines. Variables in the values
/// are not expanded yet.
///
/// A line that cannot be read is recorded in `given_up`, and parsing continues after it.
pub fn parse(text: &str) -> EnvFile {
    // A file can have a lone CR as its line ending.
    let has_only_cr = text.contains('\r') && !text.trim_end().contains('\n');
    let newline = if has_only_cr { '\r' } else { '\n' };
    let parser = Parser { newline };

    let mut file = EnvFile::default();
    let mut rest = text;
    let mut line = 1;
    let mut lines_counted_to = 0;

    loop {
        rest = rest.trim_start_matches(|it: char| it.is_whitespace() || it == '\u{feff}');
        if rest.is_empty() {
            return file;
        }

        let start = text.len() - rest.len();
        line += text[lines_counted_to..start].matches(newline).count();
        lines_counted_to = start;

        let (first_line, after) = parser.split_line(rest);
        if first_line.starts_with('#') {
            rest = after;
            continue;
        }

        rest = match parser.assignment(rest, start, line) {
            Ok((assignment, after)) => {
                file.assignments.push(assignment);
                after
            }
            Err(reason) => {
                // In `A="b"/c`, `A="b"` was read as an assignment before `/c` failed. Take it back, since that is not
                // the value.
                file.assignments.pop_if(|it| it.line == line);
                file.given_up.push(SkippedEnvLine {
                    range: start..start + first_line.len(),
                    line,
                    reason,
                });
                after
            }
        };
    }
}

impl EnvFile {
    /// Returns each assignment that has a value, with that value. `lookup` gets the name of a variable and its
    /// value in the earlier lines. An expression whose variable it does not know stays in the value.
    pub fn values(
        &self,
        lookup: impl Fn(&str, Option<&String>) -> Option<String>,
    ) -> Vec<(&EnvAssignment, String)> {
        self.values_with_unset(lookup, |_| false)
    }

    /// Returns each assignment of this env file that has a value, with the variables in that value expanded.
    ///
    /// `lookup` gets the name of a variable and its value in the earlier lines, and returns the value to use. If it has
    /// none, `is_unset` decides whether `${A:-x}` becomes `x`, or stays as it is written because `A` is unknown.
    pub(super) fn values_with_unset(
        &self,
        lookup: impl Fn(&str, Option<&String>) -> Option<String>,
        is_unset: impl Fn(&VariableReference) -> bool,
    ) -> Vec<(&EnvAssignment, String)> {
        let mut earlier = BTreeMap::new();
        let mut found = Vec::new();
        // This limits the inserted bytes, since repeated lines such as `A=$A$A` grow exponentially.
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

/// Returns the value of a line of an env file, which is split into `parts`, with the known variables replaced.
///
/// A variable without a `known` value is either certainly unset, so that `${A:-x}` gives `x`, or unknown, so that it
/// stays as written. `is_unset` tells which. `budget` is the number of bytes that may still be inserted. It stops lines
/// such as `A=$A$A` from growing exponentially.
fn expand(
    parts: &[InterpolationPart],
    known: &dyn Fn(&str) -> Option<String>,
    is_unset: &dyn Fn(&VariableReference) -> bool,
    budget: &mut usize,
) -> String {
    let mut result = String::new();
    for part in parts {
        let variable = match part {
            InterpolationPart::Text(text) => {
                result.push_str(text);
                continue;
            }
            InterpolationPart::Variable(it) => it,
        };

        // Once the budget is used up, every variable counts as unknown.
        let has_budget = *budget > 0;
        let value = if has_budget { known(variable.name) } else { None };
        let is_certainly_unset = has_budget && value.is_none() && is_unset(variable);
        *budget = budget.saturating_sub(value.as_ref().map_or(0, String::len));

        // The argument is the `x` of `${A:-x}` or `${A:+x}`. `uses_argument` says whether it is the result: for `:-` if
        // `A` is unset or empty, and for `:+` otherwise.
        let argument = expand(&variable.argument, known, is_unset, budget);
        match value.filter(|it| result.len() + it.len() <= MAX_VALUE) {
            Some(value) if variable.uses_argument(Some(&value)) => result.push_str(&argument),
            Some(value) => result.push_str(&value),
            None if is_certainly_unset && variable.uses_argument(None) => {
                result.push_str(&argument);
            }
            None if is_certainly_unset => {}
            // A variable whose value is unknown or too long stays as it is written.
            None if variable.is_braced => {
                result.extend(["${", variable.name, variable.operator, &argument, "}"]);
            }
            None => result.extend(["$", variable.name]),
        }
    }
    result
}

struct Parser {
    newline: char,
}

impl Parser {
    fn split_line<'t>(&self, text: &'t str) -> (&'t str, &'t str) {
        text.split_once(self.newline).unwrap_or((text, ""))
    }

    /// Reads one assignment of a Compose env file from the start of `text`: `NAME=value`, `NAME: value` or a bare
    /// `NAME`, each with an optional `export`. `start` and `line` give the position of `text` in the file.
    ///
    /// Returns the assignment and the text after it, or the reason why the line cannot be read.
    fn assignment<'t>(
        &self,
        text: &'t str,
        start: usize,
        line: usize,
    ) -> Result<(EnvAssignment, &'t str), &'static str> {
        let exported = text.strip_prefix("export").filter(|it| it.starts_with([' ', '\t']));
        let rest = exported.map_or(text, |it| it.trim_start_matches([' ', '\t']));
        let end = rest.find(['=', self.newline, ':']);
        let (written, after) = rest.split_at(end.unwrap_or(rest.len()));
        let name = written.trim_end();
        let value = after.strip_prefix(['=', ':']);

        // `check_name` comes first, because it has more helpful reasons for spaces and invisible characters.
        check_name(name)?;
        if !name.chars().all(|it| it.is_alphanumeric() || "_.-[]".contains(it)) {
            return Err("this line does not start with the name of a variable");
        }

        // The name starts after any `export`.
        let start = start + text.len() - rest.len();
        let mut assignment = EnvAssignment {
            name: name.to_owned(),
            range: start..start + name.len(),
            line,
            text: None,
            ends_with_cr: false,
        };

        let Some(value) = value else { return Ok((assignment, after)) };
        let (text, rest) = self.value(value)?;
        template::parse(&text).ok_or("this value has an invalid `${…}`")?;
        assignment.text = Some(text);
        Ok((assignment, rest))
    }

    /// Returns the value at the start of `text` as Compose reads it, and the text after it.
    fn value<'t>(&self, text: &'t str) -> Result<(String, &'t str), &'static str> {
        let text = text.trim_start_matches([' ', '\t']);
        if text.starts_with(['"', '\'']) {
            return quoted(text).ok_or("the quote of this value is never closed");
        }
        let (line, rest) = self.split_line(text);
        Ok((line.split(" #").next().unwrap_or_default().trim_end().to_owned(), rest))
    }
}

/// Fails with the reason if the text before a `=` is no name.
pub(super) fn check_name(name: &str) -> Result<(), &'static str> {
    let has_no_width = |it| {
        matches!(it, '\u{ad}' | '\u{200b}' | '\u{200e}' | '\u{200f}' | '\u{2060}' | '\u{feff}')
    };
    if name.contains('\u{a0}') {
        Err("there is a no-break space (U+00A0) before the `=`")
    } else if name.contains(has_no_width) {
        Err("there is an invisible character before the `=`; type the name again")
    } else if name.is_empty() || name.contains(char::is_whitespace) {
        Err("expected a name without spaces before the `=`")
    } else {
        Ok(())
    }
}

/// Reads the quoted value of a Compose env file at the start of `text`. Returns it with the text after the closing
/// quote, or `None` if the quote is never closed.
///
/// Variables in the result are expanded later, so a literal dollar sign is written as `$$`. In single quotes, every `$`
/// is literal, and a backslash escapes only the quote.
fn quoted(text: &str) -> Option<(String, &str)> {
    let mut value = String::new();
    let mut characters = text.chars();
    let quote = characters.next()?;
    loop {
        match characters.next()? {
            it if it == quote => return Some((value, characters.as_str())),
            '$' if quote == '\'' => value.push_str("$$"),
            '\\' => match (characters.next()?, quote) {
                (it, _) if it == quote => value.push(it),
                ('$', '"') => value.push_str("$$"),
                ('$', _) => value.push_str("\\$$"),
                ('\\', '"') => value.push('\\'),
                ('n', '"') => value.push('\n'),
                ('r', '"') => value.push('\r'),
                ('t', '"') => value.push('\t'),
                (it, _) => value.extend(['\\', it]),
            },
            it => value.push(it),
        }
    }
}
