//! Fits a table into a terminal by continuing its long cells on further lines.

use crate::output::plan::page::{Cell, Table};

impl Table {
    /// Returns the table in at most `width` columns, or `None` if that would break a phrase.
    pub(super) fn wrapped(mut self, width: usize) -> Option<Self> {
        let whole = self.widths();
        let gaps = self.width() - whole.iter().sum::<usize>();
        let mut widths: Vec<usize> = (0..whole.len()).map(|it| self.longest_phrase(it)).collect();
        let mut spare = width.checked_sub(gaps + widths.iter().sum::<usize>())?;

        // Keep as many columns whole as possible. The first that must wrap gets the remaining room.
        let mut columns: Vec<usize> = (0..whole.len()).collect();
        columns.sort_by_key(|it| whole[*it] - widths[*it]);
        for column in columns {
            let added = spare.min(whole[column] - widths[column]);
            widths[column] += added;
            spare -= added;
        }

        self.rows = self.rows.iter().flat_map(|it| wrap_row(it, &widths)).collect();
        Some(self)
    }

    fn longest_phrase(&self, column: usize) -> usize {
        let all = self.rows.iter().flat_map(|it| phrases(&it[column].text));
        all.map(|it| it.chars().count()).fold(self.heads[column].len(), usize::max)
    }
}

/// Returns the lines of a row whose columns have these widths.
fn wrap_row(row: &[Cell], widths: &[usize]) -> Vec<Vec<Cell>> {
    let mut lines: Vec<Vec<Cell>> = Vec::new();

    for (column, cell) in row.iter().enumerate() {
        for (number, text) in wrap_text(&cell.text, widths[column]).into_iter().enumerate() {
            if number == lines.len() {
                lines.push(vec![Cell::from(""); row.len()]);
            }
            lines[number][column] = Cell { text, sign: cell.sign };
        }
    }
    lines
}

fn wrap_text(text: &str, width: usize) -> Vec<String> {
    let mut lines: Vec<String> = Vec::new();

    for phrase in phrases(text) {
        match lines.last_mut() {
            Some(line) if line.chars().count() + 1 + phrase.chars().count() <= width => {
                line.push(' ');
                line.push_str(phrase);
            }
            _ => lines.push(phrase.to_owned()),
        }
    }
    lines
}

/// Splits text after each comma, and before each parenthesis and each word that starts an addition.
fn phrases(text: &str) -> Vec<&str> {
    const STARTS: [&str; 4] = [" (", " and ", " on ", " for "];

    let mut phrases = Vec::new();
    let mut start = 0;
    for (space, _) in text.match_indices(' ') {
        let (before, after) = text.split_at(space);
        if before.ends_with(',') || STARTS.iter().any(|it| after.starts_with(it)) {
            phrases.push(&text[start..space]);
            start = space + 1;
        }
    }
    phrases.push(&text[start..]);
    phrases
}
