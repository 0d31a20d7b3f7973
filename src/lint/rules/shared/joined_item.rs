//! Finds a list item that YAML reads as a part of the value above it, because that value has no quotes and goes on in
//! each line that is indented further.
//!
//! `list-item-joined` reports it. If Docker rejects the resulting value, that error gets these words instead.

use std::collections::BTreeMap;

use swarm_plan_core::plural::format_count;
use swarm_plan_core::source::Span;
use swarm_plan_core::stack::check::ViolationKind;
use swarm_plan_core::stack::{StackProblem, StackProblemDetails};
use swarm_plan_core::yaml::{self, Correction, Node};

use crate::rules::framework::diagnostic::Fix;
use crate::rules::framework::rule::RuleContext;
use crate::rules::shared::fixes::correction_fix;

/// The number of spaces by which a list is indented below its key, if the file does not show it.
const USUAL_OFFSET: usize = 2;

/// The number of lines at the start of a file that show how it indents its lists.
const SAMPLED_LINES: usize = 1000;

/// The description of a value that has taken in one or more list items.
pub(crate) struct JoinedItem {
    /// The text of the line to correct.
    pub span: Span,
    pub message: String,
    pub help: String,
    pub fix: Option<Fix>,
}

impl JoinedItem {
    /// Describes `node` if it is a string without quotes, and one of its later lines starts with a dash and a space.
    pub(crate) fn of(node: &Node, context: &RuleContext) -> Option<Self> {
        let value = node.span();
        // The lines of such a string are joined with spaces, or with a line break if there is an empty one.
        let text = node.as_text().filter(|it| it.contains(" - ") || it.contains("\n- "));
        if text.is_none() || context.text(value).starts_with(['"', '\'', '|', '>']) {
            return None;
        }

        let value = PlainValue::at(value, context.whole_text(value))?;
        if value.is_item() { Some(value.align()) } else { Some(value.outside_list()) }
    }

    /// Returns the joined item that has caused a problem, as in the port `80:80 - 443:443`.
    pub(crate) fn causing(problem: &StackProblem, context: &RuleContext) -> Option<Self> {
        if !is_about_content(problem) {
            return None;
        }
        let node = context.readonly_entry_at(problem.span)?.node();
        Self::of(node, context).filter(|_| node.span().contains(problem.span))
    }
}

/// Whether Docker rejects what a string says, which a joined item changes.
pub(crate) fn is_about_content(problem: &StackProblem) -> bool {
    let is_of_content = match &problem.fact {
        StackProblemDetails::Shape(violation) => {
            matches!(violation.kind, ViolationKind::InvalidPort)
        }
        StackProblemDetails::Value { .. }
        | StackProblemDetails::EnvFileMissing { .. }
        | StackProblemDetails::Refused { .. } => true,
        _ => false,
    };
    is_of_content && problem.refusal.is_some()
}

/// A line of a file, without its break.
#[derive(Clone, Copy)]
struct Line<'t> {
    start: usize,
    text: &'t str,
}

impl<'t> Line<'t> {
    fn indent(&self) -> usize {
        self.text.len() - self.text.trim_start_matches([' ', '\t']).len()
    }

    /// Returns the line without its indentation and its comment.
    fn content(&self) -> &'t str {
        let content = self.text.trim();
        if content.starts_with('#') {
            ""
        } else {
            content.split(" #").next().unwrap_or(content).trim_end()
        }
    }

    fn is_item(&self) -> bool {
        self.content().starts_with("- ")
    }

    fn opens_block(&self) -> bool {
        self.content().ends_with(':')
    }
}

/// Returns the lines with content, from the one that starts at the byte `from`.
fn lines_from(text: &str, from: usize) -> impl Iterator<Item = Line<'_>> {
    let lines = text[from..].split_inclusive('\n').scan(from, |next, line| {
        let start = std::mem::replace(next, *next + line.len());
        Some(Line { start, text: line.trim_end() })
    });
    lines.filter(|it| !it.content().is_empty())
}

/// A string without quotes that has lines which look like list items.
struct PlainValue<'t> {
    span: Span,
    /// The text of its file.
    text: &'t str,
    first: Line<'t>,
    /// Its later lines that start with a dash and a space. There is at least one.
    items: Vec<Line<'t>>,
    /// The line after its last.
    next: Option<Line<'t>>,
}

impl<'t> PlainValue<'t> {
    fn at(span: Span, text: &'t str) -> Option<Self> {
        if !text.get(span.range())?.contains('\n') {
            return None;
        }
        let start = text[..span.start()].rfind('\n').map_or(0, |it| it + 1);
        let mut lines = lines_from(text, start).peekable();
        let first = lines.next()?;

        let later = std::iter::from_fn(|| lines.next_if(|it| it.start < span.end()));
        let items: Vec<_> = later.filter(Line::is_item).collect();
        (!items.is_empty()).then(|| Self { span, text, first, items, next: lines.next() })
    }

    /// Whether it is an item of a list itself, perhaps with an anchor, and not the value of a key.
    fn is_item(&self) -> bool {
        let mut before = self.text[self.first.start..self.span.start()].split_whitespace();
        before.next() == Some("-") && before.all(|it| it.starts_with(['&', '!']))
    }

    /// Describes a list item (`first`) whose value takes in the `items` below it, because they are indented further.
    ///
    /// The fix lines them up. It moves the first item if that is the one out of place, and otherwise the later ones.
    fn align(&self) -> JoinedItem {
        let is_first_misplaced = self.is_too_far_left();
        let (moved, width, message) = if is_first_misplaced {
            let message =
                "this list item is indented less than the next, which becomes a part of its value";
            (std::slice::from_ref(&self.first), self.items[0].indent(), message)
        } else {
            let message =
                "this list item is indented too far, so it becomes a part of the item above";
            (&self.items[..], self.first.indent(), message)
        };

        let lines = match moved.len() {
            1 => "the line".to_owned(),
            count => format!("this item and the next {}", format_count(count - 1, "item")),
        };
        let title = format!("indent {lines} with {}", format_count(width, "space"));
        let indentation = |it: &Line| Span::new(self.span.source, it.start, it.start + it.indent());
        let edits = moved.iter().map(|it| (indentation(it), " ".repeat(width))).collect();
        let correction = Correction { title, edits };

        JoinedItem {
            span: self.span_of(&moved[0]),
            message: message.to_owned(),
            fix: correction_fix(&correction, Some(self.span)),
            help: format!(
                "{}, or put the whole value in quotes if it is one item",
                correction.title
            ),
        }
    }

    /// Whether it is the only item of its list, and those that it has taken in are indented like the other lists of the
    /// file.
    fn is_too_far_left(&self) -> bool {
        let mut above =
            self.text[..self.first.start].lines().rev().map(|text| Line { start: 0, text });
        let key = above.find(|it| !it.content().is_empty()).filter(Line::opens_block);
        let has_sibling =
            self.next.is_some_and(|it| it.is_item() && it.indent() == self.first.indent());
        let Some(key) = key.filter(|_| !has_sibling) else { return false };

        let usual = key.indent() + self.usual_offset();
        self.items.iter().all(|it| it.indent() == usual)
    }

    /// Returns the number of spaces by which most other lists of the file are indented below their key.
    fn usual_offset(&self) -> usize {
        let lines = || lines_from(self.text, 0).take(SAMPLED_LINES);
        let mut counts: BTreeMap<usize, usize> = BTreeMap::new();
        for (key, item) in lines().zip(lines().skip(1)) {
            if key.opens_block() && item.is_item() && item.start != self.first.start {
                *counts.entry(item.indent().saturating_sub(key.indent())).or_default() += 1;
            }
        }
        counts
            .into_iter()
            .max_by_key(|(_, count)| *count)
            .map_or(USUAL_OFFSET, |(offset, _)| offset)
    }

    /// Describes a key's unquoted value that has lines like `- item` below it, which YAML reads as a part of the
    /// string. If they line up with the value, that was probably meant as the first item of a list.
    fn outside_list(&self) -> JoinedItem {
        // With a schema that rejects anything but a list, the search finds the typing slip, such as a missing dash.
        let expect_list =
            |node: &Node| Vec::from_iter(node.as_list().is_none().then(|| node.span()));
        let is_aligned = self.items[0].indent() == self.first.indent();
        if is_aligned && let Some(slip) = yaml::slip_in_value(self.text, self.span, &expect_list) {
            return JoinedItem {
                span: slip.span,
                message: format!("{}, so YAML reads the list as one string", slip.message),
                help: slip.help,
                fix: slip.repair.and_then(|it| correction_fix(&it, Some(self.span))),
            };
        }

        JoinedItem {
            span: self.span_of(&self.items[0]),
            message: "this line looks like a list item, but it is a part of the value above"
                .to_owned(),
            help: "correct its indentation, or put the whole value in quotes if it is one string"
                .to_owned(),
            fix: None,
        }
    }

    fn span_of(&self, line: &Line) -> Span {
        let start = line.start + line.indent();
        Span::new(self.span.source, start, start + line.content().len())
    }
}
