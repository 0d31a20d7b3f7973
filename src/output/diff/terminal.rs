//! Prints the report of `diff` in a terminal.

use std::io;

use swarm_plan_project::change::settings::has_named_entries;
use termcolor::WriteColor;

use crate::output::diff::View;
use crate::output::diff::report::{ComparedStack, DiffReport, EditLine, Mark, Section, ShownRow};
use crate::output::plan::TerminalPage;
use crate::output::status_symbols::StatusSymbol;
use crate::output::style::Style;
use crate::output::{escape_control_chars, gaps};
use crate::review::text::wrap_to;

/// The indentation of a row, of its further lines, of its edits, and of their further lines.
const ROW: usize = 2;
const ROW_TEXT: usize = 4;
const EDIT: usize = 6;
const EDIT_TEXT: usize = 10;

/// Writes paragraphs with an empty line between them.
pub(super) struct Printer<'a> {
    out: &'a mut dyn WriteColor,
    width: usize,
    is_empty: bool,
}

impl DiffReport<'_> {
    pub(super) fn write_text(&self, view: View, out: &mut dyn WriteColor) -> io::Result<()> {
        let mut printer = Printer::new(view, out);
        printer.body(self)?;
        printer.ending(self)
    }
}

impl<'a> Printer<'a> {
    pub(super) fn new(view: View, out: &'a mut dyn WriteColor) -> Self {
        Self { out, width: view.room(), is_empty: true }
    }

    /// Starts a paragraph, and returns the output for it.
    pub(super) fn paragraph(&mut self) -> io::Result<&mut dyn WriteColor> {
        if !std::mem::take(&mut self.is_empty) {
            writeln!(self.out)?;
        }
        Ok(self.out)
    }

    /// Writes the changed stacks, the findings, and the details that the user has asked for.
    pub(super) fn body(&mut self, report: &DiffReport) -> io::Result<()> {
        self.sentences(&report.base_notes)?;
        report.sections.iter().try_for_each(|it| self.section(it))?;
        for finding in &report.findings {
            self.paragraph()?;
            finding.write(self.width, self.out)?;
        }
        report.stacks.iter().try_for_each(|it| self.details(it, report.stacks.len() > 1))
    }

    /// Writes what the deploy needs, what was not checked, and the verdict.
    pub(super) fn ending(&mut self, report: &DiffReport) -> io::Result<()> {
        self.sentences(&report.closing)?;
        if report.all_gaps.iter().next().is_some() {
            gaps::table_with_all_topics(&report.all_gaps, self.width, self.out)?;
            self.is_empty = false;
        }

        let symbol = StatusSymbol::from(report.verdict.status());
        self.paragraph()?;
        symbol.write(self.out)?;
        write!(self.out, " ")?;
        Style::Strong.write_line(&self.wrap(&report.verdict_text, 2, 2), self.out)
    }

    fn sentences(&mut self, sentences: &[impl AsRef<str>]) -> io::Result<()> {
        if !sentences.is_empty() {
            self.paragraph()?;
        }
        sentences
            .iter()
            .try_for_each(|it| Style::Prose.write_line(&self.wrap(it.as_ref(), 0, 2), self.out))
    }

    fn section(&mut self, section: &Section) -> io::Result<()> {
        self.paragraph()?;
        Style::Strong.write_line(&self.wrap(&section.heading, 0, EDIT), self.out)?;
        section.rows.iter().try_for_each(|it| self.row(it))?;
        section.omitted.iter().try_for_each(|it| self.indented(it, ROW, Style::Dim))
    }

    /// Writes a row such as `↻ web will restart`, followed by its edits and notes. The effect is colored if it is a
    /// failure.
    fn row(&mut self, row: &ShownRow) -> io::Result<()> {
        write!(self.out, "{:ROW$}", "")?;
        let color = Style::Sign(if row.fails { StatusSymbol::Fails } else { row.symbol });
        color.write(row.symbol.sign(), self.out)?;
        write!(self.out, " ")?;

        // The subject and the predicate are wrapped together, but styled differently. Wrapping the subject alone shows
        // where it ends.
        let text = self.wrap(&format!("{} {}", row.subject, row.predicate), ROW_TEXT, ROW_TEXT);
        let subject = self.wrap(&row.subject, ROW_TEXT, ROW_TEXT);
        let predicate = text.strip_prefix(&subject).unwrap_or(&text);
        Style::Strong.write(&text[..text.len() - predicate.len()], self.out)?;
        (if row.fails { color } else { Style::Prose }).write_line(predicate, self.out)?;

        row.edits.iter().try_for_each(|it| self.edit(it))?;
        row.notes.iter().try_for_each(|it| self.indented(it, EDIT, Style::Prose))
    }

    /// Writes an edit such as `~ deploy.replicas: 2 → 3`. A remark such as `(from shop.env)` follows after two spaces,
    /// or on the next line if it does not fit.
    fn edit(&mut self, edit: &EditLine) -> io::Result<()> {
        let text = with_break_after_name(edit, self.width.saturating_sub(EDIT_TEXT));
        let text = self.wrap(&format!("{} {text}", edit.mark.symbol()), EDIT, EDIT_TEXT);
        write!(self.out, "{:EDIT$}", "")?;
        self.colored(edit, &text)?;

        let remark = edit.remark();
        let last = text.lines().next_back().unwrap_or_default().chars().count();
        // Only the first line of the wrapped text lacks its indentation.
        let column = if text.contains('\n') { last } else { EDIT + last };
        if remark.is_empty() {
            writeln!(self.out)
        } else if column + 2 + remark.chars().count() <= self.width {
            Style::Dim.write_line(&format!("  {}", escape_control_chars(&remark)), self.out)
        } else {
            writeln!(self.out)?;
            self.indented(&remark, EDIT_TEXT, Style::Dim)
        }
    }

    /// Writes the `wrapped` text of an edit, with colors only for what it adds and removes.
    fn colored(&mut self, edit: &EditLine, wrapped: &str) -> io::Result<()> {
        let mut pieces = edit.pieces();
        // The wrapped text starts with `+`, `-` or `~`, which the pieces lack.
        let (_, first_piece) = &mut pieces[0];
        first_piece.insert(0, edit.mark.symbol());

        // Wrapping only changes whitespace, so the other characters show where each piece ends.
        let mut rest = wrapped;
        for (mark, piece) in pieces {
            let length =
                escape_control_chars(&piece).chars().filter(|it| !it.is_whitespace()).count();
            let visible = rest.char_indices().filter(|(_, it)| !it.is_whitespace());
            let end = visible.take(length).last().map_or(0, |(at, it)| at + it.len_utf8());
            let text = rest[..end].trim_start();
            write!(self.out, "{}", &rest[..end - text.len()])?;
            let style = match mark {
                Mark::Added => Style::New,
                Mark::Removed => Style::Old,
                Mark::Changed => Style::Plain,
            };
            style.write(text, self.out)?;
            rest = &rest[end..];
        }
        write!(self.out, "{rest}")
    }

    /// Writes the optional sections of a stack: the chart of its updates, lists such as the steps of its deploy, and
    /// the table of where its tasks will run. The table names the stack if it `is_one_of_several`.
    fn details(&mut self, stack: &ComparedStack, is_one_of_several: bool) -> io::Result<()> {
        let details = &stack.details;
        if let Some(chart) = &details.timeline {
            chart.write(&mut TerminalPage::new(self.out, self.width))?;
            self.is_empty = false;
        }

        for listing in &details.listings {
            self.sentences(&[&listing.text])?;
            listing
                .lines
                .iter()
                .try_for_each(|it| writeln!(self.out, "  {}", escape_control_chars(it)))?;
        }
        if let Some(table) = &details.placement {
            let of = if is_one_of_several { format!(" of {}", stack.label) } else { String::new() };
            self.sentences(&[format!("After the deploy{of}:")])?;
            TerminalPage::new(self.out, self.width).table(table)?;
        }
        Ok(())
    }

    fn indented(&mut self, text: &str, indent: usize, style: Style) -> io::Result<()> {
        write!(self.out, "{:indent$}", "")?;
        style.write_line(&self.wrap(text, indent, indent), self.out)
    }

    /// Escapes text, and wraps it between words. The first line begins at `column`, and the others after `indent` spaces.
    fn wrap(&self, text: &str, column: usize, indent: usize) -> String {
        wrap_to(&escape_control_chars(text), column, indent, self.width)
    }
}

/// Returns the text of an edit, with a place to wrap after `NAME=` if the assignment is wider than `room`. The value
/// itself is never broken, so that it can be copied and searched for.
fn with_break_after_name(edit: &EditLine, room: usize) -> String {
    let value = edit.value.as_deref().unwrap_or_default();
    let first_word = value.split(' ').next().unwrap_or_default();
    let is_assignment = has_named_entries(&edit.key) && first_word.contains('=');
    if is_assignment && first_word.chars().count() > room {
        format!("{}: {}", edit.key, value.replacen('=', "= ", 1))
    } else {
        edit.text()
    }
}
