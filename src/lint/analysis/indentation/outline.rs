//! The keys and list items of a file by their indentation alone, which also works for invalid YAML.

use std::ops::RangeInclusive;

use swarm_plan_core::yaml::line_shape::{LineShape, LineValue, USUAL_STEP};

/// A key or a list item, with the further lines of its scalar value.
pub(super) type Row<'t> = LineShape<'t, RowLines>;

/// The indexes of the lines of a row.
#[derive(Clone, Copy)]
pub(super) struct RowLines {
    pub first: usize,
    pub last: usize,
}

/// Reads a line without its indentation, if it is a key or a list item.
fn row_of(line: usize, indent: usize, content: &str) -> Option<Row<'_>> {
    let mut row = LineShape::of(RowLines { first: line, last: line }, indent, content);
    // `{cpus: 1}` is one value, and its indentation says nothing about `cpus`.
    if row.key.is_some_and(|it| it.starts_with(['[', '{'])) {
        row = Row { key: None, value: LineValue::Present, ..row };
    }
    row.is_entry().then_some(row)
}

/// Returns a row as one level of nesting, or as two if it is a list item with a key.
fn levels(row: Row<'_>) -> impl Iterator<Item = Row<'_>> {
    let has_both = row.is_item() && row.key.is_some();
    let outer = if has_both { Row { value: LineValue::Absent, ..row } } else { row };
    let key = has_both.then(|| Row { indent: row.column(), dash: 0, ..row });
    std::iter::once(outer).chain(key)
}

/// Returns the rows of a file, or `None` if it is indented with tabs.
///
/// A row is a key or a list item. Other lines, such as the text below `command: |`, extend the row before them, so
/// that they are shifted with it.
pub(super) fn rows<'t>(lines: &[&'t str]) -> Option<Vec<Row<'t>>> {
    let mut rows: Vec<Row> = Vec::new();
    // The lines of a block scalar are indented by more than this.
    let mut scalar_parent_column = None;

    for (line, text) in lines.iter().enumerate() {
        let indent = indent_of(text);
        let content = text[indent..].trim_end();
        let is_in_scalar = scalar_parent_column.is_some_and(|it| indent > it);
        if content.is_empty() || (!is_in_scalar && (content.starts_with('#') || content == "---")) {
            continue;
        }
        if !is_in_scalar && content.starts_with('\t') {
            return None;
        }

        if let Some(row) = row_of(line, indent, content).filter(|_| !is_in_scalar) {
            scalar_parent_column = row.parent_of_text();
            rows.push(row);
        } else if let Some(previous_row) = rows.last_mut() {
            previous_row.line.last = line;
            // This line is the row's value, so the row cannot take children any more.
            previous_row.value = LineValue::Present;
        }
    }
    Some(rows)
}

/// Returns the number of spaces at the start of a line.
pub(super) fn indent_of(line: &str) -> usize {
    line.len() - line.trim_start_matches(' ').len()
}

/// Returns the index of the row whose block contains the row `at`.
pub(super) fn parent(rows: &[Row], at: usize) -> Option<usize> {
    let row = &rows[at];
    let nearest = rows[..at].iter().rposition(|it| {
        it.indent < row.indent || (it.indent == row.indent && row.is_item() && !it.is_item())
    })?;
    rows[nearest].contains(row).then_some(nearest)
}

/// How well the rows of a file line up.
pub(super) struct Alignment {
    /// The index of the first row that does not line up with those above it.
    pub first_misfit: Option<usize>,
    /// The number of blocks that are not indented like most others.
    pub irregular_blocks: usize,
    /// The number of spaces by which most mappings are indented below their key.
    pub step: usize,
}

impl Alignment {
    /// Finds the first row that does not line up, and how far the file usually indents its blocks.
    ///
    /// `rows` are the keys and list items of a YAML file. In the result, `step` is the most common indentation of a
    /// nested mapping, usually 2. `irregular_blocks` counts the mappings and lists that deviate from the usual step for
    /// their kind.
    pub(super) fn of(rows: &[Row]) -> Self {
        let margin = rows.iter().map(|it| it.indent).min();
        // The rows whose blocks are open, each with its first child.
        let mut ancestors: Vec<(Row, Option<Row>)> = Vec::new();
        let (mut mapping_steps, mut list_steps) = (Vec::new(), Vec::new());
        let mut first_misfit = None;

        for (row_index, row) in rows.iter().enumerate() {
            // A row such as `- target: 80` has two levels: the list item, and the key within it.
            for level in levels(*row) {
                while ancestors.pop_if(|(parent, _)| !parent.contains(&level)).is_some() {}
                let fits = match ancestors.last_mut() {
                    // The top level must be a mapping at the left margin.
                    None => Some(level.indent) == margin && !level.is_item(),
                    // Siblings share a column, and are either all keys or all list items.
                    Some((_, Some(first_child))) => {
                        first_child.indent == level.indent
                            && first_child.is_item() == level.is_item()
                    }
                    // A first child can have any column, but `image: nginx` already has a value and takes no child.
                    Some((parent, first_child)) => {
                        *first_child = Some(level);
                        let steps =
                            if level.is_item() { &mut list_steps } else { &mut mapping_steps };
                        // Below a list item, the distance usually comes from the width of `- `, so it is not counted.
                        steps.extend((!parent.is_item()).then_some(level.indent - parent.indent));
                        parent.is_open()
                    }
                };
                first_misfit = first_misfit.or((!fits).then_some(row_index));
                ancestors.push((level, None));
            }
        }

        let (step, odd_mappings) = most_frequent(mapping_steps);
        let (_, odd_lists) = most_frequent(list_steps);
        Self { first_misfit, irregular_blocks: odd_mappings + odd_lists, step }
    }
}

/// Returns the most frequent step, and the number of steps that differ from it.
fn most_frequent(mut steps: Vec<usize>) -> (usize, usize) {
    steps.sort_unstable();
    let usual = steps.chunk_by(PartialEq::eq).max_by_key(|it| (it.len(), it[0] == USUAL_STEP));
    usual.map_or((USUAL_STEP, 0), |it| (it[0], steps.len() - it.len()))
}

/// Returns the lines of the services or other objects that have the rows `first` to `last`. Objects are indented by
/// `step` spaces.
pub(super) fn lines_of_objects(
    rows: &[Row],
    first: usize,
    last: usize,
    step: usize,
) -> RangeInclusive<usize> {
    let starts_object = |it: &Row| it.indent <= step && !it.is_item();
    let start = rows[..=first].iter().rfind(|it| starts_object(it)).map_or(0, |it| it.line.first);
    let next = rows[last + 1..].iter().find(|it| starts_object(it));
    start..=next.map_or(usize::MAX, |it| it.line.first - 1)
}
