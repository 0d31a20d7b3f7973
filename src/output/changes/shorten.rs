//! Cuts long values and lists, so that one edit cannot bury the others. `--verbose` skips this.

use swarm_plan_core::plural::count;

use crate::output::changes::edit::{NEW_VALUE, OLD_VALUE, ShownEdit};
use crate::output::changes::row::ChangeRow;

/// The most characters in one line of an edit.
const MAX_CHARACTERS: usize = 140;
/// The number of common characters that stay in front of the first difference between two long lines.
const CONTEXT: usize = 16;
/// The most removed lines of one edit, and the most added ones.
const MAX_LINES: usize = 6;
/// The most edits of one row that are shown as they were written.
const MAX_WRITTEN_EDITS: usize = 6;

/// Shortens the edits of some rows. Returns whether anything was left out.
pub(super) fn rows(rows: &mut [ChangeRow]) -> bool {
    let mut is_shortened = false;
    for row in rows {
        if row.is_as_written && row.edits.len() > MAX_WRITTEN_EDITS + 1 {
            let hidden = row.edits.drain(MAX_WRITTEN_EDITS..).count();
            row.notes.push(format!("Use -v to see {}.", count(hidden, "more edit")));
        }

        for ShownEdit { lines, .. } in &mut row.edits {
            let mut short = limit_lines(lines);
            skip_common_starts(&mut short, OLD_VALUE, NEW_VALUE);
            skip_common_starts(&mut short, "- ", "+ ");
            short.iter_mut().for_each(cut);
            is_shortened |= short != *lines;
            *lines = short;
        }
    }
    is_shortened
}

/// Keeps the first removed lines and the first added ones, and counts the rest.
fn limit_lines(lines: &[String]) -> Vec<String> {
    let mut kept = Vec::new();
    let mut removed = 0;
    let mut added = 0;
    let mut is_removed = false;
    for line in lines {
        // An indented line continues the one above.
        if !line.starts_with("  ") {
            is_removed = line.starts_with("- ") || line.starts_with(OLD_VALUE);
        }
        let seen = if is_removed { &mut removed } else { &mut added };
        *seen += 1;
        if *seen <= MAX_LINES {
            kept.push(line.clone());
        }
    }

    let hidden = lines.len() - kept.len();
    if hidden <= 1 {
        return lines.to_vec();
    }
    kept.push(format!("… and {}", count(hidden, "more line")));
    kept
}

/// Removes the start that a long removed line shares with the added line after it. Otherwise [`cut`] would hide the
/// difference between two values without spaces, such as JSON or Base64.
fn skip_common_starts(lines: &mut [String], old_label: &str, new_label: &str) {
    for index in 1..lines.len() {
        let (Some(old), Some(new)) =
            (lines[index - 1].strip_prefix(old_label), lines[index].strip_prefix(new_label))
        else {
            continue;
        };
        let common = old.chars().zip(new.chars()).take_while(|(old, new)| old == new).count();
        if old.len().max(new.len()) + old_label.len() <= MAX_CHARACTERS || common <= 2 * CONTEXT {
            continue;
        }

        let [old, new] = [old, new].map(|it| it.chars().skip(common - CONTEXT).collect::<String>());
        lines[index - 1] = format!("{old_label}…{old}");
        lines[index] = format!("{new_label}…{new}");
    }
}

fn cut(line: &mut String) {
    // Both ends of `old → new` matter, and only an image or a list of keys makes such a line long.
    if line.contains(" → ")
        && !["+", "-", OLD_VALUE, NEW_VALUE].iter().any(|it| line.starts_with(it))
    {
        return;
    }
    if let Some((end, _)) = line.char_indices().nth(MAX_CHARACTERS) {
        let boundary = line[..end].rfind([' ', ',']).filter(|it| *it > end / 2);
        line.replace_range(boundary.unwrap_or(end).., "…");
    }
}
