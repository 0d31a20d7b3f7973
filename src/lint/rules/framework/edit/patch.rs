//! Text edits, together with the changes that they are meant to make.

use std::ops::Range;

use swarm_plan_core::source::{SourceMapping, Span, ValueLocation};

use crate::rules::framework::diagnostic::{Edit, Fix, FixEffect, Safety, TreeChange};
use crate::rules::framework::edit::layout;

/// A set of non-overlapping edits that are applied together.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Patch {
    pub edits: Vec<Edit>,
    pub changes: Vec<TreeChange>,
}

impl Patch {
    /// Replaces the bytes of `span` and records that the value there may change.
    pub fn raw(span: Span, replacement: impl Into<String>) -> Self {
        Self::edit(span, replacement).changing(span)
    }

    /// Replaces a byte range of a string value. Returns `None` if the value differs from its source
    /// text because of escapes, line folding or variables.
    pub fn part(place: ValueLocation, range: &Range<usize>, replacement: &str) -> Option<Self> {
        let verbatim = matches!(place.written, SourceMapping::Verbatim(_));
        verbatim.then(|| Self::raw(place.part(range.start, range.end), replacement))
    }

    /// Removes a comment, and its line if the line contains nothing else.
    pub fn comment(text: &str, span: Span) -> Self {
        let before = layout::before(text, span.start());
        let range = if before.trim().is_empty() {
            layout::line_start(text, span.start())..layout::next_line(text, span.end())
        } else {
            span.start() - (before.len() - before.trim_end().len())..span.end()
        };
        Self::edit(Span::new(span.source, range.start, range.end), "")
    }

    /// Creates a fix that can be applied without review, because it keeps the specs, or is the only
    /// sensible repair of something that Docker rejects. It becomes unsafe if it turns out to change
    /// a working deploy.
    pub fn safe(patch: Option<Self>, title: impl Into<String>) -> Option<Fix> {
        patch.map(|it| it.fix(title.into(), Safety::Safe))
    }

    /// Creates a fix that the user should review.
    pub fn risky(patch: Option<Self>, title: impl Into<String>) -> Option<Fix> {
        patch.map(|it| it.fix(title.into(), Safety::Unsafe))
    }

    fn fix(self, title: String, safety: Safety) -> Fix {
        let Self { edits, changes } = self;
        let effect = FixEffect::Changed;
        let services = [].into();
        Fix { title, safety, edits, changes, effect, services }
    }

    /// Combines two patches, or returns `None` if they overlap. An insertion inside a range that
    /// the other patch removes is moved to the end of that range.
    pub fn and(mut self, mut other: Self) -> Option<Self> {
        move_out_of_removals(&self.edits, &mut other.edits);
        move_out_of_removals(&other.edits, &mut self.edits);
        // Two insertions of lines at one offset become one edit, if their indentation decides their order.
        join(&mut self.edits, &mut other.edits);
        self.edits.append(&mut other.edits);
        self.edits.sort();
        self.changes.append(&mut other.changes);

        // In one file, each edit must end before the next starts. The last comparison rejects two insertions at the
        // same offset, whose order would be ambiguous.
        let apart = self.edits.is_sorted_by(|a, b| {
            a.span.source != b.span.source
                || (a.span.end() <= b.span.start()
                    && a.span.start() < b.span.start().max(b.span.end()))
        });
        apart.then_some(self)
    }

    /// Adds comment lines above the list item that this patch inserts. Returns `None` if they have no room, because
    /// the item is in brackets.
    pub(crate) fn with_comments_above_item(mut self, comments: &[&str]) -> Option<Self> {
        let text = &mut self.edits.first_mut()?.replacement;
        if comments.is_empty() {
            return Some(self);
        }

        let dash = text.find("- ").filter(|it| layout::before(text, *it).trim().is_empty())?;
        let separator = [layout::line_break(text), layout::before(text, dash)].concat();
        text.insert_str(dash, &(comments.join(&separator) + &separator));
        Some(self)
    }

    pub(super) fn edit(span: Span, replacement: impl Into<String>) -> Self {
        let edit = Edit { span, replacement: replacement.into() };
        Self { edits: vec![edit], changes: Vec::new() }
    }

    /// Records that the key at `span` is removed or renamed, or that the value at `span` changes.
    pub(super) fn changing(mut self, span: Span) -> Self {
        self.changes.push(TreeChange { span, adds: None });
        self
    }

    /// Records that `key` is added to `mapping`.
    pub(super) fn adding(mut self, mapping: Span, key: &str) -> Self {
        self.changes.push(TreeChange { span: mapping, adds: Some(key.to_owned()) });
        self
    }
}

/// Moves an insertion of whole lines from `others` into the one of `edits` at the same offset, such as the end of the
/// file. The more deeply indented one comes first, because it belongs to the preceding entry.
///
/// With equal indentation, nothing decides their order, so both stay as they are.
fn join(edits: &mut [Edit], others: &mut Vec<Edit>) {
    // At the end of a file without a final line break, the new lines start with one.
    const BREAKS: [char; 2] = ['\r', '\n'];
    let indent = |it: &Edit| {
        it.replacement.trim_start_matches(BREAKS).bytes().take_while(|byte| *byte == b' ').count()
    };
    let inserts_lines = |it: &Edit| {
        it.span.range().is_empty()
            && (it.replacement.ends_with('\n') || it.replacement.starts_with(BREAKS))
    };
    others.retain(|other| {
        let same = edits.iter_mut().find(|it| it.span == other.span && inserts_lines(it));
        let Some(it) = same.filter(|it| inserts_lines(other) && indent(it) != indent(other)) else {
            return true;
        };
        let (first, second) =
            if indent(it) > indent(other) { (&*it, other) } else { (other, &*it) };
        it.replacement = format!("{}{}", first.replacement, second.replacement);
        false
    });
}

/// Moves each insertion that is inside a removed range to the end of that range.
fn move_out_of_removals(removals: &[Edit], insertions: &mut [Edit]) {
    for Edit { span, .. } in insertions.iter_mut().filter(|it| it.span.start() == it.span.end()) {
        let around = removals.iter().find(|removal| {
            removal.span.source == span.source
                && removal.replacement.is_empty()
                && removal.span.start() < span.start()
                && span.start() < removal.span.end()
        });
        if let Some(removal) = around {
            let end = removal.span.end();
            *span = Span::new(span.source, end, end);
        }
    }
}
