//! Words how the content of a config changes: a count in its row, and with `-v` the lines.

use swarm_plan_core::plural::format_count;
use swarm_plan_lint::masking::mask::Mask;
use swarm_plan_project::change::config_edit::ConfigEdit;

use crate::output::diff::report::line::{EditLine, LineKind, Mark};
use crate::output::diff::report::rows::Row;

/// The number of changed lines that are shown of one config. A generated file can have thousands.
const MOST_LINES: usize = 200;

/// The number of characters that are shown of a line. A minified file has only one.
const LONGEST_LINE: usize = 400;

/// Returns a phrase such as `2 lines added, 1 removed`.
pub(super) fn counts(edit: &ConfigEdit) -> String {
    match (edit.added, edit.removed) {
        (added, 0) => format!("{} added", format_count(added, "line")),
        (0, removed) => format!("{} removed", format_count(removed, "line")),
        (added, removed) => format!("{} added, {removed} removed", format_count(added, "line")),
    }
}

/// Returns the changed lines of a config's content for the report, masked, and each after its file and line number.
/// Lines that are not shown are counted at the end, with the reason.
pub(super) fn lines(edit: &ConfigEdit, mask: &Mask) -> Vec<EditLine> {
    let file = mask.redact(&edit.file);
    let shown = edit.lines.iter().take(MOST_LINES).map(|line| {
        let side = if line.is_added { Mark::Added } else { Mark::Removed };
        let place = format!("{file}:{}", line.number);
        let mut shown = EditLine::new(side, &place, &shortened(&mask.redact(&line.text)));
        // This kind makes the report add a sentence that explains the masks.
        if edit.has_masks {
            shown.kind = LineKind::MaskedConfigLine;
        }
        shown.remarks.extend(line.is_reindented.then(|| "other whitespace".to_owned()));
        shown
    });

    let left_out = [
        (edit.lines.len().saturating_sub(MOST_LINES), "the edit is too long"),
        (edit.withheld, "no commit is known to have that text"),
        (edit.undecodable, "that text is not UTF-8"),
    ];
    let left_out = left_out.into_iter().filter(|(count, _)| *count > 0).map(|(count, reason)| {
        let text = format!("{} not shown, because {reason}", format_count(count, "line"));
        EditLine::new(Mark::Changed, &file, &text)
    });
    shown.chain(left_out).collect()
}

/// Returns the sentence that says where to read the lines of configs, if these `rows` have masked ones.
pub(super) fn note_about_masks(rows: &[Row]) -> Option<String> {
    let mut edits = rows.iter().flat_map(|it| &it.edits);
    let note = "Words in configs are masked if they might be secret. `git diff` shows the text.";
    edits.any(|it| it.kind == LineKind::MaskedConfigLine).then(|| note.to_owned())
}

fn shortened(line: &str) -> String {
    match line.char_indices().nth(LONGEST_LINE) {
        Some((end, _)) => format!("{}…", &line[..end]),
        None => line.to_owned(),
    }
}
