//! Writes paragraphs and tables that fit the width of the terminal.

use std::io;

use termcolor::WriteColor;

use crate::output::finding::FindingBlock;
use crate::output::status_symbols::Sign;
use crate::output::style::Style;
use crate::output::text::{padded, wrap_to};
use crate::output::{WIDTH, escaped};

/// An output stream and its width in columns.
pub(in crate::output) struct TerminalPage<'o> {
    pub(in crate::output) out: &'o mut dyn WriteColor,
    pub(in crate::output) width: usize,
}

/// The maximum width of prose, because longer lines are hard to read.
const PROSE: usize = 100;

impl TerminalPage<'_> {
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
        let text = wrap_to(&escaped(text), indent, indent, self.prose());
        Style::Prose.write_line(&(" ".repeat(indent) + &text), self.out)
    }

    /// Like `line`, but indents the continuation lines by two more spaces.
    pub(in crate::output) fn entry(&mut self, indent: usize, text: &str) -> io::Result<()> {
        let text = wrap_to(&escaped(text), indent, indent + 2, self.prose());
        Style::Prose.write_line(&(" ".repeat(indent) + &text), self.out)
    }

    /// Like `entry`, for a cell after its heading, in the color of its status.
    pub(super) fn field(&mut self, indent: usize, head: &str, cell: &TableCell) -> io::Result<()> {
        let lead = format!("{:indent$}{head}: ", "");
        let text = wrap_to(&cell.text, lead.len(), indent + 2, self.prose());

        write!(self.out, "{lead}")?;
        cell.status.map_or(Style::Plain, Style::Sign).write_line(&text, self.out)
    }

    /// Writes a heading in bold.
    pub(in crate::output) fn title(&mut self, text: &str) -> io::Result<()> {
        let text = wrap_to(&escaped(text), 0, 2, self.prose());
        self.bold(&text)?;
        writeln!(self.out)
    }

    /// Writes a command without wrapping it, so that it can be copied.
    pub(in crate::output) fn command(&mut self, indent: usize, text: &str) -> io::Result<()> {
        writeln!(self.out, "{}{}", " ".repeat(indent), escaped(text))
    }

    /// Writes a status and a paragraph. Continuation lines are aligned with the text.
    pub(in crate::output) fn marked(
        &mut self,
        indent: usize,
        status: Sign,
        text: &str,
    ) -> io::Result<()> {
        write!(self.out, "{}", " ".repeat(indent))?;
        status.write(self.out)?;
        write!(self.out, " ")?;
        Style::Prose
            .write_line(&wrap_to(&escaped(text), indent + 2, indent + 2, self.prose()), self.out)
    }

    /// Writes the headline of a report.
    pub(in crate::output) fn verdict(&mut self, status: Sign, text: &str) -> io::Result<()> {
        status.write(self.out)?;
        write!(self.out, " ")?;
        let text = wrap_to(&escaped(text), 2, 2, self.prose());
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
        let widths = items.iter().map(|(name, _)| escaped(name).chars().count());
        let width = widths.filter(|it| *it <= most).max().unwrap_or(0);
        for (name, text) in items {
            let name = padded(&escaped(name), width);
            let column = indent + name.chars().count() + 2;
            let below = indent + width + 2;
            let text = wrap_to(&escaped(text), column, below, self.prose());
            self.bold(&(" ".repeat(indent) + &name))?;
            writeln!(self.out, "  {text}")?;
        }
        Ok(())
    }

    pub(in crate::output) fn bold(&mut self, text: &str) -> io::Result<()> {
        Style::Strong.write(text, self.out)
    }

    /// Writes a table. If it does not fit, or the terminal is narrow, writes each row as a block of
    /// `heading: value` lines.
    pub(in crate::output) fn table(&mut self, table: &ColumnTable) -> io::Result<()> {
        let is_narrow = self.width < WIDTH || table.width() > self.width;
        if is_narrow { self.blocks(table) } else { self.columns(table) }
    }

    /// Writes a table with aligned columns, whatever its width.
    pub(super) fn columns(&mut self, table: &ColumnTable) -> io::Result<()> {
        let widths = table.widths();
        let heads: Vec<TableCell> =
            table.heads.iter().map(|it| TableCell::from(it.as_str())).collect();
        let heads = table.laid_out(&heads, &widths);
        let heads: String = heads.into_iter().map(|(gap, text)| gap + &text).collect();
        Style::Dim.write_line(heads.trim_end(), self.out)?;

        for row in &table.rows {
            let last = row.iter().rposition(|it| !it.text.is_empty()).map_or(0, |it| it + 1);
            for (column, (gap, text)) in table.laid_out(&row[..last], &widths).iter().enumerate() {
                let usual = if column == 0 { Style::Strong } else { Style::Plain };
                write!(self.out, "{gap}")?;
                row[column].status.map_or(usual, Style::Sign).write(text, self.out)?;
            }
            writeln!(self.out)?;
        }
        Ok(())
    }

    fn blocks(&mut self, table: &ColumnTable) -> io::Result<()> {
        for row in &table.rows {
            let mut cells = row.iter().zip(&table.heads);
            if let Some((first, _)) = cells.next() {
                Style::Strong.write_line(&wrap_to(&first.text, 0, 0, self.prose()), self.out)?;
            }
            for (cell, head) in cells.filter(|(cell, _)| !matches!(cell.text.as_str(), "" | "-")) {
                self.line(2, &format!("{}: {}", head.to_lowercase(), cell.text))?;
            }
        }
        Ok(())
    }
}

/// A table with column headings.
#[derive(Clone)]
pub(crate) struct ColumnTable {
    pub(in crate::output) heads: Vec<String>,
    /// The indexes of the right-aligned columns.
    right: Vec<usize>,
    pub(in crate::output) rows: Vec<Vec<TableCell>>,
}

/// A table cell, optionally in the color of a status.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(in crate::output) struct TableCell {
    pub(in crate::output) text: String,
    pub(in crate::output) status: Option<Sign>,
}

impl From<&str> for TableCell {
    fn from(text: &str) -> Self {
        Self { text: escaped(text).into_owned(), status: None }
    }
}

impl From<String> for TableCell {
    fn from(text: String) -> Self {
        Self::from(text.as_str())
    }
}

impl TableCell {
    /// Creates a cell in the color of `status`. The status itself is not added to the text.
    pub(in crate::output) fn with_status(text: &str, status: Sign) -> Self {
        Self { status: Some(status), ..Self::from(text) }
    }
}

impl ColumnTable {
    pub(in crate::output) fn new(heads: &[impl AsRef<str>], right: &[usize]) -> Self {
        let heads = heads.iter().map(|it| escaped(it.as_ref()).into_owned()).collect();
        Self { heads, right: right.to_vec(), rows: Vec::new() }
    }

    /// Returns the width of each column.
    fn widths(&self) -> Vec<usize> {
        let width = |column: usize| {
            let cells = self.rows.iter().filter_map(|it| it.get(column)).map(|it| &it.text);
            let all = cells.chain(&self.heads[column..=column]);
            all.map(|it| it.chars().count()).max().unwrap_or_default()
        };
        (0..self.heads.len()).map(width).collect()
    }

    /// Returns the width of the table in columns.
    pub(in crate::output) fn width(&self) -> usize {
        let widths = self.widths();
        widths.iter().sum::<usize>() + 2 * widths.len().saturating_sub(1)
    }

    /// Continues long cells of the last column in further rows, if that makes the table fit in `width` columns.
    pub(in crate::output) fn wrap_last_column(&mut self, width: usize) {
        // A narrow terminal gets blocks anyway.
        if width < WIDTH || self.width() <= width {
            return;
        }

        let last = self.heads.len() - 1;
        let room = width.saturating_sub(self.width() - self.widths()[last]);
        let mut rows = Vec::new();
        let mut remaining = self.rows.iter().peekable();
        while let Some(row) = remaining.next() {
            for (index, line) in wrap_to(&row[last].text, 0, 2, room).split('\n').enumerate() {
                // A row without text in this column continues the one above, so it has room for a wrapped line.
                let own = if index == 0 {
                    Some(row)
                } else {
                    remaining.next_if(|it| it[last].text.is_empty())
                };
                let mut cells =
                    own.cloned().unwrap_or_else(|| vec![TableCell::from(""); row.len()]);
                line.clone_into(&mut cells[last].text);
                rows.push(cells);
            }
        }
        if rows.iter().all(|it| it[last].text.chars().count() <= room) {
            self.rows = rows;
        }
    }

    /// Returns the padding before each cell, and its text.
    fn laid_out(&self, cells: &[TableCell], widths: &[usize]) -> Vec<(String, String)> {
        let mut owed = 0;
        let mut done = Vec::new();
        for (column, (cell, width)) in cells.iter().zip(widths).enumerate() {
            let missing = width.saturating_sub(cell.text.chars().count());
            let is_right = self.right.contains(&column);
            let (before, after) = if is_right { (missing, 0) } else { (0, missing) };
            done.push((" ".repeat(owed + before), cell.text.clone()));
            owed = after + 2;
        }
        done
    }
}

#[cfg(test)]
mod tests {
    use termcolor::NoColor;

    use super::{ColumnTable, TableCell, TerminalPage};
    use crate::output::status_symbols::Sign;

    fn shown(width: usize) -> String {
        let mut table = ColumnTable::new(&["SERVICE", "TASKS", "NEXT UPDATE"], &[1]);
        table.rows.push(vec!["shop_api".into(), "4".into(), "no downtime".into()]);
        table.rows.push(vec!["db".into(), TableCell::with_status("10", Sign::Fails), "".into()]);
        let mut out = NoColor::new(Vec::new());
        TerminalPage { out: &mut out, width }.table(&table).expect("a list takes everything");
        String::from_utf8(out.into_inner()).expect("texts stay texts")
    }

    #[test]
    fn table_has_no_trailing_spaces() {
        let expected =
            "SERVICE   TASKS  NEXT UPDATE\nshop_api      4  no downtime\ndb           10\n";
        assert_eq!(shown(80), expected);
    }

    #[test]
    fn a_narrow_terminal_gets_blocks() {
        let expected = "shop_api\n  tasks: 4\n  next update: no downtime\ndb\n  tasks: 10\n";
        assert_eq!(shown(26), expected);
    }
}
