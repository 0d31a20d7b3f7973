//! Proposes shifts of consecutive rows to the left or right, and describes them.

use std::collections::BTreeSet;
use std::iter::successors;
use std::ops::RangeInclusive;

use swarm_plan_core::plural::format_count;

use crate::analysis::indentation::outline::{Alignment, Row, indent_of, parent};
use crate::behavior::message_format::{backticked, backticked_sorted_list};

/// The most places at which the shifts that start at one row can end.
const MAX_ENDS: usize = 40;

/// Moves the rows `first` to `last` by the same distance, so that the first is indented by `width` spaces.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub(super) struct Shift {
    pub first: usize,
    pub last: usize,
    pub width: usize,
}

impl Shift {
    /// Returns the ways to correct the indentation near the row with the index `at`, the most likely first.
    ///
    /// A *row* is a key or a list item, and a *shift* moves the rows from `first` to `last` so that the first is
    /// indented by `width` spaces. Only shifts after which all rows line up are returned. `before` describes the
    /// unshifted file.
    pub(super) fn near(rows: &[Row], at: usize, before: &Alignment) -> Vec<Self> {
        let mut ranked = Vec::new();
        for first in suspects(rows, at) {
            for width in widths(rows, first, before.step) {
                for last in ends(rows, first, before.step) {
                    let shift = Self { first, last, width };
                    let after = Alignment::of(&shift.moved_rows(rows));
                    // If the rows already line up, a shift must not add blocks with an unusual indentation.
                    let is_tidy = before.first_misfit.is_some()
                        || after.irregular_blocks <= before.irregular_blocks;
                    if after.first_misfit.is_none() && is_tidy {
                        // Prefer the most regular result, then the fewest moved rows, then the shortest move.
                        let distance = width.abs_diff(rows[first].indent);
                        ranked.push(((after.irregular_blocks, last - first, distance), shift));
                    }
                }
            }
        }
        ranked.sort_by_key(|(rank, _)| *rank);
        ranked.into_iter().map(|(_, shift)| shift).collect()
    }

    pub(super) fn is_to_the_right(self, rows: &[Row]) -> bool {
        self.width > rows[self.first].indent
    }

    /// Whether the rows become children of the key that they are next to now.
    pub(super) fn is_one_level_deeper(self, rows: &[Row]) -> bool {
        let new_parent = parent(&self.moved_rows(rows), self.first);
        self.is_to_the_right(rows)
            && new_parent.is_some_and(|it| rows[it].indent == rows[self.first].indent)
    }

    /// Returns the indexes of the lines that move.
    pub(super) fn lines(self, rows: &[Row]) -> RangeInclusive<usize> {
        rows[self.first].line.first..=rows[self.last].line.last
    }

    /// Returns the new indentation of a line that moves.
    pub(super) fn new_indent(self, indent: usize, rows: &[Row]) -> usize {
        (indent + self.width).saturating_sub(rows[self.first].indent)
    }

    /// Returns all rows as they are after the shift.
    pub(super) fn moved_rows<'t>(self, rows: &[Row<'t>]) -> Vec<Row<'t>> {
        let mut moved = rows.to_vec();
        for row in &mut moved[self.first..=self.last] {
            row.indent = self.new_indent(row.indent, rows);
        }
        moved
    }

    /// Returns the text of the file after the shift.
    pub(super) fn moved_text(self, lines: &[&str], rows: &[Row]) -> String {
        let mut text = String::new();
        for (at, line) in lines.iter().enumerate() {
            if self.lines(rows).contains(&at) && !line.trim().is_empty() {
                let indent = indent_of(line);
                text.push_str(&" ".repeat(self.new_indent(indent, rows)));
                text.push_str(&line[indent..]);
            } else {
                text.push_str(line);
            }
        }
        text
    }

    /// Returns a message and a help that count spaces, as the parser does for invalid YAML.
    pub(super) fn describe_in_spaces(self, rows: &[Row]) -> (String, String) {
        let side = if self.is_to_the_right(rows) { "left" } else { "right" };
        let distance = format_count(self.width.abs_diff(rows[self.first].indent), "space");
        let message = format!("wrong indentation: the line is {distance} too far {side}");

        let own_line = match self.width {
            0 => "remove the spaces at the start of the line".to_owned(),
            width => format!("indent the line with {}", format_count(width, "space")),
        };
        let help = match self.lines(rows).count() - 1 {
            0 => own_line,
            1 => format!("{own_line}, and move the next line with it"),
            others => format!("{own_line}, and move the next {others} lines with it"),
        };
        (message, help)
    }

    /// Returns a message and a help that name keys, if the shift moves keys from one level to another.
    ///
    /// An example is "`replicas` is next to `deploy`, not under it", with the help "indent `replicas` under
    /// `deploy`".
    ///
    /// `self` moves the rows from `first` to `last`, so that the first is indented by `width`. Returns `None` if the
    /// move is better described in spaces, as for a list item.
    pub(super) fn describe_in_keys(self, rows: &[Row]) -> Option<(String, String)> {
        // "Indent it under `deploy`" only describes a move by one level.
        if self.is_to_the_right(rows) && !self.is_one_level_deeper(rows) {
            return None;
        }

        let row = &rows[self.first];
        let key = backticked(row.key.filter(|_| !row.is_item())?);
        let moved = rows[self.first..=self.last].iter();
        let names = backticked_sorted_list(
            moved.filter(|it| it.indent == row.indent && !it.is_item()).filter_map(|it| it.key),
        );

        // Find the key above, at the outer of the two levels. It is the new parent after a shift to the right, and
        // the new sibling after a shift to the left.
        let outer_indent = row.indent.min(self.width);
        let other =
            rows[..self.first].iter().rfind(|it| it.indent <= outer_indent && !it.is_item())?;
        let other = backticked(other.key.filter(|_| other.indent == outer_indent)?);
        let (message, help) = if self.is_to_the_right(rows) {
            (
                format!("{key} is next to {other}, not under it"),
                format!("indent {names} under {other}"),
            )
        } else {
            (
                format!("{key} is under {other}, not next to it"),
                format!("unindent {names} to the level of {other}"),
            )
        };

        // The names say which lines to move only if the keys keep exactly the lines that are under them now.
        let moves_whole_blocks =
            rows.get(self.last + 1).is_none_or(|next| next.indent <= outer_indent);
        Some((message, if moves_whole_blocks { help } else { self.describe_in_spaces(rows).1 }))
    }
}

/// Returns the rows whose indentation can cause a problem at the row `at`: itself, the one above, its parent, and the
/// first one below that parent. If the parent is a list item, the key of the list is also a suspect.
fn suspects(rows: &[Row], at: usize) -> BTreeSet<usize> {
    let own_parent = parent(rows, at);
    let list_key = own_parent.filter(|it| rows[*it].is_item()).and_then(|it| parent(rows, it));
    let first_sibling = own_parent.map_or(0, |it| it + 1);
    let nearby = [at, at.saturating_sub(1), first_sibling];
    nearby.into_iter().chain(own_parent).chain(list_key).collect()
}

/// Returns the other indentations that a row could have: next to or inside the blocks that are open above it, and next
/// to the row below.
fn widths(rows: &[Row], at: usize, step: usize) -> BTreeSet<usize> {
    let mut widths = BTreeSet::from([0]);
    widths.extend(rows.get(at + 1).map(|it| it.indent));
    for above in successors(at.checked_sub(1), |it| parent(rows, *it)).map(|it| rows[it]) {
        widths.extend([above.indent, above.column()]);
        widths.extend(above.is_open().then_some(above.column() + step));
    }
    widths.remove(&rows[at].indent);
    widths
}

/// Returns the rows at which a shift that starts at `first` can end. After a block has moved to the left, the keys
/// that follow it look like its children, so the shift can also end between those.
fn ends(rows: &[Row], first: usize, step: usize) -> Vec<usize> {
    let indent = rows[first].indent;
    let reach = rows[first..].iter().take_while(|it| it.indent >= indent).count();
    let can_end = |last: &usize| {
        *last == first || rows.get(last + 1).is_none_or(|next| next.indent <= indent + step)
    };
    (first..first + reach).filter(can_end).take(MAX_ENDS).collect()
}
