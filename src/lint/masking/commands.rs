//! Keeps users' text from starting a workflow command.
//!
//! GitHub Actions obeys a line of the log that starts with `::name::`, and `##[name]` anywhere in a line.
//! Azure Pipelines obeys `##vso[name]`.

use std::borrow::Cow;

/// Escapes one character of each workflow command, so that a CI runner doesn't obey text from a user's files in its
/// log. The lines that `is_allowed` accepts, such as our own annotations, stay as they are.
///
/// GitHub Actions obeys `::name::` at the start of a line and `##[name]` anywhere. Azure Pipelines obeys `##vso[name]`.
pub(super) fn defused(text: &str, is_allowed: impl Fn(&str) -> bool) -> Cow<'_, str> {
    if !text.contains("::") && !text.contains("##") {
        return Cow::Borrowed(text);
    }

    let mut out = String::with_capacity(text.len());
    for line in text.split_inclusive(['\n', '\r']) {
        if is_allowed(line.trim_end_matches('\n')) {
            out.push_str(line);
            continue;
        }

        // In a JSON string, this escape leaves the value unchanged.
        let line = line.replace("##[", r"#\u0023[").replace("##vso[", r"#\u0023vso[");
        if is_command(&line) {
            out.push_str(&line.replacen(':', r"\u{3a}", 1));
        } else {
            out.push_str(&line);
        }
    }
    Cow::Owned(out)
}

/// Returns whether a line has the form `::name …::`. An IPv6 address such as `::ffff:0:1` does not.
fn is_command(line: &str) -> bool {
    let head = line.trim_start().strip_prefix("::").and_then(|it| it.split_once("::"));
    let name = head.and_then(|(head, _)| head.split_whitespace().next()).unwrap_or_default();
    name.contains(|c: char| c.is_alphabetic() && !c.is_ascii_hexdigit())
}
