//! Tells the comment that describes an entry from the other comments above it.

use toml_edit::{DocumentMut, Value};

/// An instruction that `init` writes above its list. It is about all entries, and not about the first.
pub(in crate::cli) const HOW_TO_CONFIRM: &str =
    "# To confirm your stacks, correct this list and remove the first `# ` from each line.\n";

/// Another such instruction, for a list without `discover = false`.
pub(in crate::cli) const DISCOVERY_STAYS_ON: &str =
    "# Stacks that are not listed will still be discovered. Use `exclude` to skip a file.\n";

/// Splits the comments and blank lines `above` an entry into those that are about something else, and its description.
/// The description includes the indentation of the entry.
///
/// It is the prose directly above the entry. A blank line ends it, and so does a setting that is commented out.
pub(super) fn split_description(above: &str) -> (&str, &str) {
    let whole_lines = &above[..above.rfind('\n').map_or(0, |it| it + 1)];
    let own_lines = whole_lines.split_inclusive('\n').rev().take_while(|it| is_prose(it.trim()));
    above.split_at(whole_lines.len() - own_lines.map(str::len).sum::<usize>())
}

fn is_prose(line: &str) -> bool {
    let Some(text) = line.strip_prefix('#') else { return false };
    // `#:schema` is for editors, and `# # …` is a comment within a part that is commented out.
    let is_for_other_part = text.starts_with(':')
        || text.starts_with(" #")
        || [HOW_TO_CONFIRM, DISCOVERY_STAYS_ON].iter().any(|it| it.trim_end() == line);
    !is_for_other_part && !is_toml(text.trim_start_matches('#').trim())
}

/// Whether a line is a table header, a key with its value, or a part of a list that has several lines.
fn is_toml(line: &str) -> bool {
    let is_document = |text: &str| text.parse::<DocumentMut>().is_ok();
    let is_header = line.starts_with('[') && is_document(line);
    let has_key = line.split_once('=').is_some_and(|(key, _)| is_document(&format!("{key}= 0")));
    let has_items = line.starts_with(['"', '\'', '{'])
        && [format!("[{line}\n]"), format!("[{line}")].iter().any(|it| it.parse::<Value>().is_ok());

    is_header || has_key || has_items || line.starts_with([']', '}'])
}
