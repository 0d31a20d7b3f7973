//! Writes paragraphs and tables that fit the width of the terminal.

use std::io;

use termcolor::WriteColor;

use crate::output::escape_control_chars;
use crate::output::finding::FindingBlock;
use crate::output::status_symbols::StatusSymbol;
use crate::output::style::Style;
use crate::output::table::ColumnTable;
use crate::review::text::{padded, wrap_to};

/// An output stream and its width in columns.
pub(in crate::output) struct TerminalPage<'o> {
    pub(in crate::output) out: &'o mut dyn WriteColor,
    pub(in crate::output) width: usize,
}

/// The maximum width of prose, because longer lines are hard to read.
const PROSE: usize = 100;

impl<'o> TerminalPage<'o> {
    /// Returns a page that writes lines of at most `width` columns to `out`.
    pub(in crate::output) fn new(out: &'o mut dyn WriteColor, width: usize) -> Self {
        Self { out, width }
    }

    /// Returns the width to which prose is wrapped. Output without a width, such as a file, is not
    /// wrapped.
    fn prose(&self) -> usize {
        if self.width == usize::MAX { usize::MAX } else { self.width.min(PROSE) }
    }

    pub(in crate::output) fn blank(&mut self) -> io::Result<()> {
        writeln!(self.out)
    }

    /// Writes a paragraph with every line indented by `indent` spaces.
    pub(in crate::output) fn line(&mut self, indent: usize, text: &str) -> io::Result<()> {
        let text = wrap_to(&escape_control_chars(text), indent, indent, self.prose());
        Style::Prose.write_line(&(" ".repeat(indent) + &text), self.out)
    }

    /// Like `line`, but indents the continuation lines by two more spaces.
    pub(in crate::output) fn hanging_line(&mut self, indent: usize, text: &str) -> io::Result<()> {
        let text = wrap_to(&escape_control_chars(text), indent, indent + 2, self.prose());
        Style::Prose.write_line(&(" ".repeat(indent) + &text), self.out)
    }

    /// Writes a heading in bold.
    pub(in crate::output) fn title(&mut self, text: &str) -> io::Result<()> {
        let text = wrap_to(&escape_control_chars(text), 0, 2, self.prose());
        self.bold(&text)?;
        writeln!(self.out)
    }

    /// Writes a command without wrapping it, so that it can be copied.
    pub(in crate::output) fn command(&mut self, indent: usize, text: &str) -> io::Result<()> {
        writeln!(self.out, "{}{}", " ".repeat(indent), escape_control_chars(text))
    }

    /// Writes a status and a paragraph. Continuation lines are aligned with the text.
    pub(in crate::output) fn status_line(
        &mut self,
        indent: usize,
        status: StatusSymbol,
        text: &str,
    ) -> io::Result<()> {
        write!(self.out, "{}", " ".repeat(indent))?;
        status.write(self.out)?;
        write!(self.out, " ")?;
        Style::Prose.write_line(
            &wrap_to(&escape_control_chars(text), indent + 2, indent + 2, self.prose()),
            self.out,
        )
    }

    /// Writes the headline of a report.
    pub(in crate::output) fn verdict(
        &mut self,
        status: StatusSymbol,
        text: &str,
    ) -> io::Result<()> {
        status.write(self.out)?;
        write!(self.out, " ")?;
        let text = wrap_to(&escape_control_chars(text), 2, 2, self.prose());
        self.bold(&text)?;
        writeln!(self.out)
    }

    /// Writes each finding after a blank line.
    pub(in crate::output) fn findings(&mut self, findings: &[FindingBlock]) -> io::Result<()> {
        for finding in findings {
            self.blank()?;
            finding.write(self.width, self.out)?;
        }
        Ok(())
    }

    /// Writes names and their descriptions in two columns. Names longer than `most` do not widen
    /// the first column.
    pub(in crate::output) fn items(
        &mut self,
        indent: usize,
        items: &[(String, String)],
        most: usize,
    ) -> io::Result<()> {
        let widths = items.iter().map(|(name, _)| escape_control_chars(name).chars().count());
        let width = widths.filter(|it| *it <= most).max().unwrap_or(0);
        for (name, text) in items {
            let mut name = padded(&escape_control_chars(name), width);
            let column = indent + width + 2;
            // A name that is too long for its column gets a line of its own.
            if name.chars().count() > width {
                self.bold(&(" ".repeat(indent) + &name))?;
                writeln!(self.out)?;
                name = padded("", width);
            }
            let text = wrap_to(&escape_control_chars(text), column, column, self.prose());
            self.bold(&(" ".repeat(indent) + &name))?;
            writeln!(self.out, "  {text}")?;
        }
        Ok(())
    }

    pub(in crate::output) fn bold(&mut self, text: &str) -> io::Result<()> {
        Style::Strong.write(text, self.out)
    }

    /// Writes a table, and wraps its cells to the width of the page.
    pub(in crate::output) fn table(&mut self, table: &ColumnTable) -> io::Result<()> {
        table.write(self.width, self.out)
    }
}
