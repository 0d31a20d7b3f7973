//! The rows for edits that are shown as they were written, because the comparison of the specs does not have them.

use indexmap::IndexMap;
use swarm_plan_core::source::Sources;

use crate::output::changes::edit::{Edit, of_lines, with_short_masks};
use crate::output::changes::place::Place;
use crate::output::changes::row::Row;
use crate::output::place;
use crate::output::signs::Sign;
use crate::rules::framework::change::{UnshownEdit, WrittenEdit, WrittenLine};
use crate::secrecy::mask::Mask;

/// Returns a row for each service of `stack` that has such edits, and one for the rest of each file.
pub(super) fn rows_of_stack(
    stack: &str,
    edits: &[UnshownEdit],
    sources: &Sources,
    mask: &Mask,
) -> Vec<Row> {
    let mut rows = IndexMap::new();
    for UnshownEdit { file, edit, variables } in edits {
        let (name, keys) = match &edit.keys[..] {
            [section, service, keys @ ..] if section == "services" => {
                (mask.text(&format!("{stack}_{service}")), keys)
            }
            keys => (file.clone(), keys),
        };
        let (sign, effect) = if variables.is_empty() {
            (Sign::Unknown, "the effect is not known")
        } else {
            (Sign::Update, "no effect unless the variable is set")
        };

        let row = rows
            .entry((name.clone(), effect))
            .or_insert_with(|| Row::new(sign, "edit", name, effect.to_owned()));
        row.edits.push(shown(edit, keys, sources, mask));
    }
    rows.into_values().collect()
}

/// Returns the row for a file that belongs to no stack. The secrets in its `edits` are masked already.
pub(super) fn row_of_file(file: &str, edits: &[WrittenEdit], sources: &Sources) -> Option<Row> {
    let mut row = Row::new(
        Sign::Unknown,
        "edit",
        file.to_owned(),
        "not part of any stack that was found".to_owned(),
    );
    row.edits = edits.iter().map(|it| shown(it, &it.keys, sources, &Mask::default())).collect();
    (!edits.is_empty()).then_some(row)
}

fn shown(edit: &WrittenEdit, keys: &[String], sources: &Sources, mask: &Mask) -> Edit {
    let values = |lines: &[WrittenLine]| -> Vec<String> {
        lines.iter().map(|it| with_short_masks(&mask.values(&it.value))).collect()
    };
    let place = edit.added.first().map(|WrittenLine { span, .. }| {
        let (line, _) = place(sources, *span, span.start());
        Place { file: sources.get(span.source).name.clone(), line }
    });

    // A merge key changes the mapping that it is in.
    let keys: Vec<_> =
        keys.iter().filter(|key| *key != "<<" || keys.len() == 1).map(String::as_str).collect();
    Edit {
        name: mask.text(&keys.join(".")),
        lines: of_lines(&values(&edit.removed), &values(&edit.added)),
        place,
        note: None,
        tags: None,
    }
}
