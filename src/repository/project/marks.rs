//! Marks in a stack file that a script replaces before the deploy, such as `{{domain}}` or `__TAG__`.

use std::collections::BTreeSet;
use std::ops::Range;
use std::sync::LazyLock;

use memchr::memmem;
use regex::Regex;

use crate::repository::project::shell::{Substitution, substitutions};

/// The usual spellings of a mark.
static MARK: LazyLock<Option<Regex>> = LazyLock::new(|| {
    let name = "[A-Za-z][A-Za-z0-9_.-]*";
    let upper = "[A-Z][A-Z0-9_]+";
    Regex::new(&format!(
        r"\{{\{{[^{{}}\n]+\}}\}}|\[\[ *{name} *\]\]|#\{{{name}\}}|__{name}__|%%{name}%%|@@{name}@@|<{name}>|%{upper}%|@{upper}@"
    ))
    .ok()
});

/// The starts of template expressions that Swarm and the log drivers expand themselves, including
/// Go template functions.
const SWARM_PLACEHOLDERS: [&str; 14] = [
    ".Service", ".Node", ".Task", ".Name", ".ID", ".FullID", ".Image", ".Daemon", ".State",
    "index ", "join ", "printf ", "json ", "\"",
];

/// The maximum number of marks that one command yields in one file.
const MAX_MARKS: usize = 200;

/// Returns the strings that a command replaces in a stack file. `words` are the program and its arguments.
///
/// A program that is not understood may replace everything that is spelled like a mark.
pub(super) fn replaced_by(words: &[String], text: &str) -> BTreeSet<String> {
    let Some((program, arguments)) = words.split_first() else { return BTreeSet::new() };
    if matches!(program.as_str(), "envsubst" | "grep" | "egrep" | "head" | "tail" | "tr") {
        return BTreeSet::new();
    }
    let lines: Vec<&str> = text.lines().filter(|it| !it.trim_start().starts_with('#')).collect();
    let Some(substitutions) = substitutions(program, arguments) else {
        return lines.into_iter().flat_map(marks).take(MAX_MARKS).map(str::to_owned).collect();
    };
    let mut found = BTreeSet::new();
    for Substitution { address, pattern } in substitutions {
        let applies = |line: &str| address.as_ref().is_none_or(|it| it.is_match(line));
        let (matched, others): (Vec<&str>, Vec<&str>) =
            lines.iter().partition(|it| applies(it) && pattern.is_match(it));
        let values = matched
            .into_iter()
            .flat_map(|line| pattern.find_iter(line).map(move |it| within_value(line, it.range())));
        // A mark stands for all its occurrences. One that also occurs where it stays, such as `1`, is a real value.
        let is_mark = |it: &&str| {
            it.contains(char::is_alphanumeric) && !others.iter().any(|line| line.contains(it))
        };
        found.extend(values.take(MAX_MARKS).filter(is_mark).map(str::to_owned));
    }
    found
}

/// Returns a part of a line without the indentation, the key and the quotes that it may span.
fn within_value(line: &str, part: Range<usize>) -> &str {
    let item = line.trim_start_matches([' ', '-']);
    let key = item.find(": ").filter(|it| !item[..*it].contains([' ', '"', '\'']));
    let value = key.map_or(item, |it| item[it + 1..].trim_start());
    let (start, end) = (line.len() - value.len(), line.find(" #").unwrap_or(line.len()));
    let is_in_key = part.start >= line.len() - item.len()
        && marks(&line[part.clone()]).next().is_some()
        && part.end < start;
    let part = if is_in_key { part } else { part.start.max(start)..part.end.min(end) };
    line.get(part).unwrap_or_default().trim().trim_matches(['"', '\''])
}

/// Returns the marks that a program in another language replaces with `replace("…", …)`.
pub(super) fn replaced_in_code<'c>(code: &'c str, text: &'c str) -> impl Iterator<Item = String> {
    let literals = code.split("eplace(").skip(1).filter_map(|arguments| {
        let quote = arguments.chars().next().filter(|it| matches!(it, '"' | '\''))?;
        Some(arguments[1..].split_once(quote)?.0)
    });
    literals.filter(move |it| looks_like_mark(it) && text.contains(it)).map(str::to_owned)
}

/// Returns the marks in `text`, except for Swarm's own placeholders.
pub(super) fn marks(text: &str) -> impl Iterator<Item = &str> {
    let all = MARK.iter().flat_map(move |it| it.find_iter(text)).map(|it| it.as_str());
    all.filter(|mark| {
        let inner = mark.strip_prefix("{{").map(|it| it.trim_start_matches(['-', ' ']));
        !inner.is_some_and(|inner| SWARM_PLACEHOLDERS.iter().any(|it| inner.starts_with(it)))
    })
}

/// Returns the strings of a stack file that look like marks, whether or not a script replaces them.
pub(super) fn suspected_marks(text: &str) -> BTreeSet<&str> {
    // `{{.Nod.ID}}` is more likely a misspelled placeholder of Swarm.
    let is_for_swarm =
        |it: &str| it.strip_prefix("{{").is_some_and(|it| it.trim_start().starts_with('.'));
    let mut found: BTreeSet<_> = marks(text).filter(|it| !is_for_swarm(it)).collect();
    let signs = ["((", "image: "].into_iter().flat_map(|it| memmem::find_iter(text.as_bytes(), it));
    // One long line can have many signs.
    let mut seen = 0..0;
    let lines = signs.filter_map(|at| {
        if seen.contains(&at) {
            return None;
        }
        let start = text[..at].rfind('\n').map_or(0, |it| it + 1);
        seen = start..text[at..].find('\n').map_or(text.len(), |it| at + it);
        Some(&text[seen.clone()])
    });
    for (key, value) in lines.filter_map(|it| it.split_once(": ")) {
        let value = value.split(" #").next().unwrap_or_default().trim().trim_matches(['"', '\'']);
        // Tools that merge YAML files write their operators as `(( name ))`.
        let is_operator = value.starts_with("((") && value.ends_with("))");
        if is_operator || key.trim_start() == "image" && has_placeholder_name(value) {
            found.insert(value);
        }
    }
    found
}

/// Returns whether a part of an image's name is all in upper case, as in `REGISTRY/web:1`.
fn has_placeholder_name(image: &str) -> bool {
    let mut parts = image.split('/').filter_map(|it| it.split([':', '@']).next());
    !image.contains('$') && parts.any(looks_like_mark)
}

/// Returns the keys that contain a variable, which only a template can replace.
pub(super) fn variable_keys(text: &str) -> impl Iterator<Item = &str> {
    let lines = text.contains("${").then(|| text.lines()).into_iter().flatten();
    let keys = lines.filter_map(|it| it.trim().strip_suffix(':'));
    keys.filter(|it| it.contains("${") && !it.starts_with(['#', '-']))
}

/// Returns whether a string has one of the usual spellings of a mark, or is a word in upper case.
pub(super) fn looks_like_mark(pattern: &str) -> bool {
    let is_upper = |it: char| it.is_ascii_uppercase() || it.is_ascii_digit() || it == '_';
    marks(pattern).next().is_some()
        || pattern.len() > 3
            && pattern.chars().all(is_upper)
            && pattern.contains(char::is_alphabetic)
}
