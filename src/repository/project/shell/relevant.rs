//! Finds the variables of a script that can affect what it deploys. Only these are tracked, because
//! each value that differs between two branches doubles the number of paths to follow.

use std::collections::BTreeSet;

/// Substrings that mark a line whose variables are relevant.
const MARKS: [&str; 17] = [
    "stack", "docker", "compose", "deploy", "cd ", "pushd", "source ", ". ", "envsubst", "cp ",
    "mv ", "for ", "case ", "eval", "find ", "sed -i", "> ",
];

/// The maximum number of assignments that are considered in one line.
const MAX_PER_LINE: usize = 16;

/// Adds the relevant variables of a script to `names`.
pub(super) fn add(text: &str, names: &mut BTreeSet<String>) {
    let mut functions = BTreeSet::new();
    let mut assignments: Vec<(&str, &str)> = Vec::new();
    let mut is_open = false;
    for line in text.lines() {
        let trimmed = line.trim_start();
        if trimmed.starts_with('#') {
            continue;
        }
        if let Some((name, _)) = trimmed.split_once("()") {
            functions.insert(name.trim_start_matches("function ").trim());
        }
        let first = trimmed.split_whitespace().next().unwrap_or_default();
        let is_marked = MARKS.iter().any(|it| trimmed.contains(it)) || functions.contains(&first);
        if is_marked || is_open {
            names.extend(used(trimmed));
        }
        is_open = (is_marked || is_open) && trimmed.ends_with('\\');
        for (at, _) in trimmed.match_indices('=').take(MAX_PER_LINE) {
            let left = trimmed[..at].trim_end_matches('+');
            let before = left.trim_end_matches(|it: char| it.is_ascii_alphanumeric() || it == '_');
            let name = &left[before.len()..];
            if !name.is_empty() && assignments.len() < 5000 {
                assignments.push((name, &trimmed[at + 1..]));
            }
        }
    }
    // A variable that is assigned to a relevant one is relevant too.
    for _ in 0..6 {
        let before = names.len();
        for (name, value) in &assignments {
            if names.contains(*name) && value.contains('$') {
                names.extend(used(value));
            }
        }
        if names.len() == before {
            break;
        }
    }
}

/// Returns the names of the variables that `text` refers to with `$`.
pub(in crate::repository::project) fn used(text: &str) -> impl Iterator<Item = String> {
    text.split('$').skip(1).filter_map(|after| {
        let name = after.trim_start_matches(['{', '!', '#']);
        let end = name.find(|it: char| !(it.is_ascii_alphanumeric() || it == '_'));
        let end = end.unwrap_or(name.len());
        (end > 0).then(|| name[..end].to_owned())
    })
}
