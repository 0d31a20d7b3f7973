//! Tables that fit a terminal by wrapping their cells. They have the same columns and the same words at every width.

use std::collections::BTreeMap;
use std::io;

use termcolor::WriteColor;
use unicode_width::UnicodeWidthStr;

use crate::output::escape_control_chars;
use crate::output::status_symbols::StatusSymbol;
use crate::output::style::Style;

/// The number of spaces between two columns.
const GAP: usize = 2;

/// The width of a table in a file or a pipe.
pub(in crate::output) const PIPED_WIDTH: usize = 100;

/// A column of sentences is hard to read if it is narrower than this.
const NARROWEST_PROSE: usize = 18;

/// The width that a wide last column keeps before the long names in the first column stay in one piece.
const WIDE_PROSE: usize = 22;

/// The width that the last column keeps before an item of a list, such as `node.role == manager`, stays in one piece.
const COMFORTABLE_PROSE: usize = 30;

/// Where a list, such as `w1, w2 ×2` or `2 at a time, start-first`, is wrapped, from the best place to the worst.
const LIST_BREAKS: &[&str] = &["; ", ", ", " ", "_", "-", ".", ""];

/// The same for sentences. To prefer commas would leave a line such as `db, cache,` almost empty.
const PROSE_BREAKS: &[&str] = &["; ", " ", "_", "-", ".", ""];

/// A table with column headings. Its texts are escaped.
#[derive(Clone)]
pub(crate) struct ColumnTable {
    pub(in crate::output) heads: Vec<String>,
    /// The indexes of the right-aligned columns.
    right: Vec<usize>,
    pub(in crate::output) rows: Vec<Vec<TableCell>>,
    /// The title of each group of rows, by the index of its first row. An empty title only ends the previous group.
    pub(in crate::output) groups: BTreeMap<usize, String>,
    has_wide_last_column: bool,
}

/// A cell, optionally in the color of a status.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(in crate::output) struct TableCell {
    pub text: String,
    pub status: Option<StatusSymbol>,
    /// A dimmed remark. It follows the text in parentheses, or else takes the next line.
    pub detail: Option<String>,
    /// Lines such as `stays down: db`, each optionally in the color of a status. Their continuations are indented.
    pub facts: Vec<(Option<StatusSymbol>, String)>,
    /// A line that starts with this status, and is in its color.
    pub mark: Option<(StatusSymbol, String)>,
}

/// One line of a cell: its text with a style, and a dimmed rest.
#[derive(Clone)]
struct CellLine {
    text: String,
    style: Style,
    dimmed: String,
}

impl From<&str> for TableCell {
    fn from(text: &str) -> Self {
        Self { text: escape_control_chars(text).into_owned(), ..Self::default() }
    }
}

impl From<String> for TableCell {
    fn from(text: String) -> Self {
        Self::from(text.as_str())
    }
}

impl TableCell {
    /// Creates a cell in the color of `status`. The status itself is not added to the text.
    pub(in crate::output) fn with_status(text: &str, status: StatusSymbol) -> Self {
        Self { status: Some(status), ..Self::from(text) }
    }

    /// Creates a cell with only a problem, such as `✗ 2 pending`.
    pub(in crate::output) fn of_problem(status: StatusSymbol, problem: &str) -> Self {
        Self::with_status(&format!("{} {problem}", status.sign()), status)
    }

    pub(in crate::output) fn with_detail(self, detail: &str) -> Self {
        Self { detail: Some(escape_control_chars(detail).into_owned()), ..self }
    }

    /// Extends the detail by those `parts` that are not empty.
    pub(in crate::output) fn with_details(self, parts: impl IntoIterator<Item = String>) -> Self {
        let parts = parts.into_iter().filter(|it| !it.is_empty());
        let parts = parts.map(|it| escape_control_chars(&it).into_owned());
        let detail = self.detail.into_iter().chain(parts).reduce(|all, next| all + ", " + &next);
        Self { detail, ..self }
    }

    /// Creates a cell with a line for each fact.
    pub(in crate::output) fn of_facts(facts: &[(Option<StatusSymbol>, String)]) -> Self {
        let facts =
            facts.iter().map(|(status, it)| (*status, escape_control_chars(it).into_owned()));
        Self { facts: facts.collect(), ..Self::default() }
    }

    /// Adds a line with a problem.
    pub(in crate::output) fn with_mark(self, status: StatusSymbol, problem: &str) -> Self {
        Self { mark: Some((status, Self::of_problem(status, problem).text)), ..self }
    }

    /// Returns the text followed by its detail.
    pub(in crate::output) fn text_with_detail(&self) -> String {
        self.detail.as_ref().map_or_else(|| self.text.clone(), |it| format!("{} ({it})", self.text))
    }

    /// Returns its lines for a format that wraps them itself.
    pub(in crate::output) fn unwrapped_lines(&self) -> Vec<String> {
        let mut lines = vec![self.text_with_detail()];
        lines.extend(self.facts.iter().map(|(_, it)| it.clone()));
        lines.extend(self.mark.iter().map(|(_, it)| it.clone()));
        lines.retain(|it| !it.is_empty());
        lines
    }

    /// Returns the status of its problem, if it has one.
    pub(in crate::output) fn problem(&self) -> Option<StatusSymbol> {
        self.status.or(self.mark.as_ref().map(|(status, _)| *status))
    }

    /// Wraps the cell into lines of at most `width` columns: its text, its dimmed detail, its facts, and its marked problem.
    ///
    /// The text has the color of the cell's status, or else the `usual` style. The detail follows it in parentheses if
    /// it fits on the last line, and otherwise starts a new one. `breaks` are the separators at which the text and the
    /// mark are wrapped, the best first. The detail is always wrapped as a list.
    fn lines(&self, width: usize, breaks: &[&str], usual: Style) -> Vec<CellLine> {
        let style = self.status.map_or(usual, Style::Sign);
        let styled = |text: &str, breaks, style| {
            wrap(text, width, breaks).into_iter().map(move |text| CellLine {
                text,
                style,
                dimmed: String::new(),
            })
        };

        let mut lines: Vec<_> = styled(&self.text, breaks, style).collect();
        if let Some(detail) = &self.detail {
            let in_parentheses = format!(" ({detail})");
            match lines.last_mut() {
                Some(last) if last.width() + in_parentheses.width() <= width => {
                    last.dimmed = in_parentheses;
                }
                _ => lines.extend(styled(detail, LIST_BREAKS, Style::Dim)),
            }
        }
        for (status, fact) in &self.facts {
            let style = status.map_or(usual, Style::Sign);
            let wrapped = wrap_hanging(fact, width, GAP, breaks).into_iter();
            lines.extend(wrapped.map(|text| CellLine { text, style, dimmed: String::new() }));
        }
        if let Some((status, problem)) = &self.mark {
            lines.extend(styled(problem, breaks, Style::Sign(*status)));
        }
        lines
    }
}

impl CellLine {
    fn width(&self) -> usize {
        self.text.width() + self.dimmed.width()
    }
}

impl ColumnTable {
    pub(in crate::output) fn new(heads: &[impl AsRef<str>], right: &[usize]) -> Self {
        let heads = heads.iter().map(|it| escape_control_chars(it.as_ref()).into_owned()).collect();
        Self {
            heads,
            right: right.to_vec(),
            rows: Vec::new(),
            groups: BTreeMap::new(),
            has_wide_last_column: false,
        }
    }

    /// Makes the table wrap long names before its last column gets narrower than [`WIDE_PROSE`].
    pub(in crate::output) fn with_wide_last_column(self) -> Self {
        Self { has_wide_last_column: true, ..self }
    }

    /// Starts a group with the next row.
    pub(in crate::output) fn start_group(&mut self, title: &str) {
        self.groups.insert(self.rows.len(), escape_control_chars(title).into_owned());
    }

    /// Returns the width of the table if no cell is wrapped.
    pub(in crate::output) fn width(&self) -> usize {
        (0..self.heads.len())
            .map(|column| self.used_width(column, usize::MAX) + GAP)
            .sum::<usize>()
            .saturating_sub(GAP)
    }

    /// Writes the table in at most `width` columns. `usize::MAX` stands for output that is not a terminal.
    pub(in crate::output) fn write(
        &self,
        width: usize,
        out: &mut dyn WriteColor,
    ) -> io::Result<()> {
        let widths = self.fitting_widths(if width == usize::MAX { PIPED_WIDTH } else { width });
        let heads: Vec<_> = self
            .heads
            .iter()
            .map(|it| TableCell { text: it.clone(), ..TableCell::default() })
            .collect();
        self.write_row(&heads, &widths, 0, [Style::Dim; 2], out)?;

        let mut indent = 0;
        for (index, row) in self.rows.iter().enumerate() {
            // A group, such as the services of a stack, has a title and indented rows. An empty title ends the group.
            if let Some(title) = self.groups.get(&index) {
                indent = if title.is_empty() { 0 } else { GAP };
                for line in wrap(title, width, PROSE_BREAKS) {
                    Style::Strong.write_line(&line, out)?;
                }
            }
            // The first cell of a row is emphasized, unless a title above it already is.
            let name_style = if indent == 0 { Style::Strong } else { Style::Plain };
            self.write_row(row, &widths, indent, [name_style, Style::Plain], out)?;
        }
        Ok(())
    }

    /// Writes the lines of one row. `styles` are those of its first cell, and of the others.
    fn write_row(
        &self,
        row: &[TableCell],
        widths: &[usize],
        indent: usize,
        styles: [Style; 2],
        out: &mut dyn WriteColor,
    ) -> io::Result<()> {
        let room =
            |column: usize| widths[column].saturating_sub(if column == 0 { indent } else { 0 });
        let cells: Vec<_> = row
            .iter()
            .enumerate()
            .map(|(column, it)| it.lines(room(column), self.breaks(column), styles[column.min(1)]))
            .collect();

        for number in 0..cells.iter().map(Vec::len).max().unwrap_or_default() {
            // Padding is only written before more text, so that no line ends with spaces.
            let mut padding = indent;
            for (column, lines) in cells.iter().enumerate() {
                let Some(line) = lines.get(number) else {
                    padding += room(column) + GAP;
                    continue;
                };
                let spare = room(column).saturating_sub(line.width());
                let (before, after) =
                    if self.right.contains(&column) { (spare, 0) } else { (0, spare) };
                write!(out, "{}", " ".repeat(padding + before))?;
                line.style.write(&line.text, out)?;
                if !line.dimmed.is_empty() {
                    Style::Dim.write(&line.dimmed, out)?;
                }
                padding = after + GAP;
            }
            writeln!(out)?;
        }
        Ok(())
    }

    /// Returns where the cells of a column are wrapped. The last column has sentences, and the others have lists.
    fn breaks(&self, column: usize) -> &'static [&'static str] {
        if column + 1 == self.heads.len() { PROSE_BREAKS } else { LIST_BREAKS }
    }

    /// Returns the width of each column, so that the table fits in `width` if possible. The widest columns shrink
    /// first, and words are split only as a last resort.
    fn fitting_widths(&self, width: usize) -> Vec<usize> {
        let columns = 0..self.heads.len();
        let room = width.saturating_sub(GAP * columns.len().saturating_sub(1));
        let mut widths: Vec<_> =
            columns.clone().map(|it| self.used_width(it, usize::MAX).min(room.max(1))).collect();
        if widths.iter().sum::<usize>() <= room {
            return widths;
        }

        // The last column has the sentences, so the weights 2 and 3 below let it stay half as wide again as the others.
        let last = columns.len() - 1;
        for minimums in self.minimum_widths(&widths) {
            while widths.iter().sum::<usize>() > room {
                let reducible = (0..=last).filter(|it| widths[*it] > minimums[*it]);
                let Some(widest) =
                    reducible.max_by_key(|it| widths[*it] * if *it == last { 2 } else { 3 })
                else {
                    break;
                };
                widths[widest] -= 1;
            }
        }

        // A list of long names can leave much of its column empty.
        for column in 0..last {
            let spare = widths[column].saturating_sub(self.used_width(column, widths[column]));
            widths[column] -= spare;
            widths[last] += spare;
        }
        widths
    }

    /// Returns the passes in which a table shrinks to fit the terminal, each with a minimum width for every column. A
    /// pass is only used if the table is still too wide after the one before. `unwrapped` has the widths before
    /// shrinking.
    ///
    /// The first pass keeps the items of lists whole, and the next two the words. Then long words are broken, and
    /// those in the first column last. A heading is only wrapped if the headings alone do not fit.
    fn minimum_widths(&self, unwrapped: &[usize]) -> Vec<Vec<usize>> {
        let last = unwrapped.len() - 1;
        let longest_words: Vec<_> = (0..=last).map(|it| self.longest_piece(it, " ")).collect();
        // Unlike `longest_words`, this also keeps a column of short words wide enough to read.
        let whole_words: Vec<_> = (0..=last)
            .map(|it| longest_words[it].max(NARROWEST_PROSE.min(unwrapped[it])))
            .collect();
        let mut whole_items: Vec<_> =
            (0..last).map(|it| self.longest_piece(it, ", ").max(whole_words[it])).collect();
        // The last column has sentences instead of lists.
        whole_items.push(whole_words[last].max(COMFORTABLE_PROSE));
        let short_words: Vec<_> = longest_words.iter().map(|it| NARROWEST_PROSE.min(*it)).collect();
        // The first column has the names of the rows.
        let mut whole_names = short_words.clone();
        whole_names[0] = longest_words[0];

        let mut passes =
            vec![whole_items, whole_words, longest_words, whole_names, short_words.clone()];
        // A wide last column does not shrink below `WIDE_PROSE` until the long words in the other columns are broken.
        if self.has_wide_last_column {
            for minimums in &mut passes {
                minimums[last] = minimums[last].max(WIDE_PROSE);
            }
        }
        // This leaves room for an indentation and one character.
        let narrowest = vec![GAP + 1; unwrapped.len()];
        passes.extend([short_words, narrowest.clone()]);
        // Every pass but the last keeps the headings on one line.
        for minimums in &mut passes {
            for (minimum, head) in minimums.iter_mut().zip(&self.heads) {
                *minimum = head.width().max(*minimum);
            }
        }
        passes.push(narrowest);
        passes
    }

    /// Returns the cells of a column, each with its indentation.
    fn cells(&self, column: usize) -> impl Iterator<Item = (usize, &TableCell)> {
        self.rows.iter().enumerate().filter_map(move |(index, row)| {
            let is_in_group =
                self.groups.range(..=index).next_back().is_some_and(|(_, title)| !title.is_empty());
            Some((if column == 0 && is_in_group { GAP } else { 0 }, row.get(column)?))
        })
    }

    /// Returns the width of the longest line in a column whose cells are wrapped at `most`.
    fn used_width(&self, column: usize, most: usize) -> usize {
        let lines = self.cells(column).flat_map(|(indent, cell)| {
            cell.lines(most.saturating_sub(indent), self.breaks(column), Style::Plain)
                .into_iter()
                .map(move |it| indent + it.width())
        });
        lines.fold(self.heads[column].width(), usize::max)
    }

    /// Returns the width that a column needs if its cells are only wrapped at this `separator`.
    fn longest_piece(&self, column: usize, separator: &str) -> usize {
        let longest = self.cells(column).filter_map(|(indent, cell)| {
            let text = cell.text.replace(" ×", "_×");
            let of_text = text.split_inclusive(separator).map(|it| it.trim_end().width());
            let of_facts = cell.facts.iter().flat_map(|(_, it)| it.split_inclusive(separator));
            Some(indent + of_text.chain(of_facts.map(|it| GAP + it.trim_end().width())).max()?)
        });
        longest.max().unwrap_or_default()
    }
}

/// Wraps a text after the first of the `breaks` with which its pieces fit.
fn wrap(text: &str, width: usize, breaks: &[&str]) -> Vec<String> {
    wrap_hanging(text, width, 0, breaks)
}

/// Like [`wrap`], and starts each line but the first with `indent` spaces.
fn wrap_hanging(text: &str, width: usize, indent: usize, breaks: &[&str]) -> Vec<String> {
    let mut lines = vec![String::new()];
    // A count stays with its name, as in `w1 ×2`.
    add_wrapped(&text.replace(" ×", "\u{a0}×"), width, indent, breaks, &mut lines);
    lines
        .iter()
        .map(|it| it.trim_end().replace("\u{a0}×", " ×"))
        .filter(|it| !it.is_empty())
        .collect()
}

/// Appends `text` to the last of the `lines` if it fits in `width`, or else starts a new line with `indent` spaces.
///
/// A text that is too long even for a line of its own is split after each occurrence of the first of the `separators`.
/// Pieces that are still too long are split at the next separator, and overflow once none is left.
fn add_wrapped(
    text: &str,
    width: usize,
    indent: usize,
    separators: &[&str],
    lines: &mut Vec<String>,
) {
    let needed = text.trim_end().width();
    match (lines.last_mut(), separators) {
        (Some(line), _) if line.width() + needed <= width => line.push_str(text),
        (_, [separator, finer @ ..]) if indent + needed > width => {
            for piece in text.split_inclusive(separator) {
                add_wrapped(piece, width, indent, finer, lines);
            }
        }
        _ => lines.push(" ".repeat(indent) + text),
    }
}

#[cfg(test)]
mod tests {
    use super::{LIST_BREAKS, PROSE_BREAKS};

    #[test]
    fn a_sentence_fills_its_lines() {
        let lines = super::wrap("db, cache and web are down", 24, PROSE_BREAKS);
        assert_eq!(lines, ["db, cache and web are", "down"]);
    }

    #[test]
    fn a_cell_is_wrapped_at_the_coarsest_separator_that_fits() {
        let wrap = |text, width| super::wrap(text, width, LIST_BREAKS);
        assert_eq!(wrap("2 at a time, takes 2m", 19), ["2 at a time,", "takes 2m"]);
        assert_eq!(wrap("down for 15s", 8), ["down for", "15s"]);
        assert_eq!(wrap("swarm-worker-01", 10), ["swarm-", "worker-01"]);
        assert_eq!(wrap("gateway", 4), ["gate", "way"]);
    }
}
