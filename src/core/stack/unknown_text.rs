//! Unknown text is neither equal nor empty.
//!
//! The schema is checked with stand-ins for variables, and without the lines of a template. Two ports from different
//! variables then look the same, and a key that `{% include %}` fills looks empty.

use std::ops::Range;

use crate::source::{Sources, Span};
use crate::stack::check::ViolationKind;
use crate::stack::keys::Type;
use crate::stack::{Stack, StackProblem, StackProblemDetails, substitution_markers};

/// The statements of Jinja that can print text, or that start a branch which is not read.
const PRINTING_STATEMENTS: [&str; 5] = ["block", "call", "elif", "else", "include"];

/// Drops the schema errors about empty values and repeated items that may go away once the deploy supplies its values.
///
/// For example, a key that `{% include %}` fills looks empty, and two ports from different variables look equal. Such a
/// duplicate is also marked as caused by a variable if that is unset.
pub(super) fn revise_violations(
    problems: &mut Vec<StackProblem>,
    stack: &Stack,
    sources: &Sources,
) {
    let marks = &stack.unknown.substitution_markers;
    for source in stack.files.iter().map(|it| it.source) {
        // A file without problems need not be searched for the text that the deploy replaces.
        if !problems.iter().any(|it| it.span.source == source) {
            continue;
        }

        let text = &sources.get(source).text;
        let file = WrittenFile { text, marks: substitution_markers::find(text, marks), stack };
        problems.retain_mut(|it| it.span.source != source || file.confirms(it));
    }
}

/// A stack file before its variables and marks are replaced.
struct WrittenFile<'a> {
    text: &'a str,
    marks: Vec<Range<usize>>,
    stack: &'a Stack,
}

impl WrittenFile<'_> {
    fn confirms(&self, problem: &mut StackProblem) -> bool {
        let StackProblemDetails::Shape(violation) = &problem.fact else { return true };
        match violation.kind {
            ViolationKind::WrongType { found: Type::Null, .. } => {
                !self.is_filled_after(problem.span.end())
            }
            ViolationKind::DuplicateItem { first } if first.source == problem.span.source => {
                self.confirms_duplicate(first, problem)
            }
            _ => true,
        }
    }

    /// Whether to keep the `problem` that a list item repeats the one at `first`. The two may only look equal because
    /// of their variables, as `${HTTP}:80` and `${ALT}:80` do if both are unset.
    ///
    /// If they are written differently and have an unset variable, the problem is marked as caused by that.
    fn confirms_duplicate(&self, first: Span, problem: &mut StackProblem) -> bool {
        let again = problem.span;
        // With a Jinja statement between them, the items may be in the branches of an `{% if %}`, of which Docker gets
        // only one.
        let mut between = self.marks_from(first.end()).take_while(|it| it.end <= again.start());
        if between.any(|it| self.text[it.clone()].starts_with("{%")) {
            return false;
        }
        // Items that are written alike, apart from quotes and spaces, are equal whatever their variables are.
        if self.essence(first).eq(self.essence(again)) {
            return true;
        }

        let is_in_items = |span: Span| first.contains(span) || again.contains(span);
        let mut unset = self.stack.variables.iter().filter(|it| !it.is_set && !it.has_default);
        problem.lacks_variable |= unset.any(|it| is_in_items(it.place.span));
        // A value that only the deploy knows may make them differ.
        !self.stack.unknown_value_spans.iter().copied().any(is_in_items)
    }

    /// Returns the text of a value without its quotes and layout.
    fn essence(&self, span: Span) -> impl Iterator<Item = char> {
        let written = self.text.get(span.range()).unwrap_or_default();
        written.chars().filter(|it| !it.is_whitespace() && !"\"'{},".contains(*it))
    }

    /// Whether a template supplies the value of a key that looks empty, as with `environment:` above a line
    /// `{% include "env.yml" %}`. The key ends at `offset`. A *mark* is such a piece of template.
    fn is_filled_after(&self, mut offset: usize) -> bool {
        while let Some(mark) = self.marks_from(offset).next() {
            let gap = self.text.get(offset..mark.start).unwrap_or_default();
            let mut lines = gap.trim_start_matches(':').lines().map(str::trim);
            let rest_of_line = self.text[mark.end..].lines().next().unwrap_or_default();
            let is_in_next_key = rest_of_line.contains(':');
            // The mark belongs to a later entry if anything but blank lines and comments precedes it, or if it is a
            // part of a key, as in `{{ name }}:`.
            if !lines.all(|it| it.is_empty() || it.starts_with('#')) || is_in_next_key {
                return false;
            }
            // A mark such as `{% endif %}` prints nothing, so the search goes on after it.
            if may_print(&self.text[mark.clone()]) {
                return true;
            }
            offset = mark.end;
        }
        false
    }

    fn marks_from(&self, offset: usize) -> impl Iterator<Item = &Range<usize>> {
        self.marks[self.marks.partition_point(|it| it.start < offset)..].iter()
    }
}

/// Whether a mark can be replaced by any text, unlike `{% endif %}`.
fn may_print(mark: &str) -> bool {
    let Some(statement) = mark.strip_prefix("{%") else { return !mark.starts_with("{#") };
    let statement = statement.trim_start_matches(['-', '+', ' ']);
    let has_body = statement.split_once("%}").is_some_and(|(_, rest)| !rest.trim().is_empty());
    PRINTING_STATEMENTS.iter().any(|it| statement.starts_with(it))
        || (has_body && !statement.starts_with("macro"))
}
