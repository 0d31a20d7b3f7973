//! Finds the markers that Git leaves in a file when a merge has a conflict.

/// The start of the line that opens a conflict.
pub const MARKER: &str = "<<<<<<<";

/// Returns the index of the line that opens the first conflict. One marker alone may be a banner.
pub fn first_line(text: &str) -> Option<usize> {
    if !text.contains(MARKER) {
        return None;
    }

    let is_marker = |line: &str, marker: &str| {
        line.strip_prefix(marker).is_some_and(|it| it.is_empty() || it.starts_with(' '))
    };
    let mut lines = text.trim_start_matches('\u{feff}').lines();
    let first = lines.position(|it| is_marker(it, MARKER))?;
    lines.any(|it| is_marker(it, ">>>>>>>")).then_some(first)
}
