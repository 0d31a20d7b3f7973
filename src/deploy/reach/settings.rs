//! Finds the text that gives a value to a name, in a file of any language.

use std::collections::BTreeSet;

use crate::deploy::reach::way::{indentation, is_message};
use crate::deployers::shell_file::quote;

/// The most lines of one value, and the most lines that are searched for the conditions around it.
const MAX_LINES: usize = 200;

/// The most settings that are told apart. With more, the whole file counts as one.
const MAX_SETTINGS: usize = 1000;

/// The most assignments in one line that are taken apart. The last one has the rest of the line.
const MAX_PER_LINE: usize = 32;

/// The first words of the lines that decide whether the lines below them run.
const CONDITIONS: [&str; 6] = ["if", "elif", "else", "case", "ifeq", "ifneq"];

/// Returns each place of a text that sets one of `names`, as in `NAME=1`, `NAME ?= 1`, `"NAME": 1` or `name: NAME`.
/// It includes the lines that continue the value, and the conditions around it.
pub(super) fn settings(text: &str, names: &BTreeSet<String>) -> Vec<String> {
    let mut found = Vec::new();
    let places = names
        .iter()
        .flat_map(|it| memchr::memmem::find_iter(text.as_bytes(), it).take(MAX_SETTINGS));
    let starts: BTreeSet<usize> =
        places.map(|at| text[..at].rfind('\n').map_or(0, |it| it + 1)).collect();
    for start in starts {
        let line = text[start..].lines().next().unwrap_or_default();
        if found.len() > MAX_SETTINGS {
            return vec![text.to_owned()];
        }
        for (count, (at, name)) in
            words(line).filter(|it| names.contains(it.1)).take(MAX_PER_LINE).enumerate()
        {
            let (before, after) = (&line[..at], &line[at + name.len()..]);
            let lead = before.trim_matches([' ', '\t', '-', '"', '\'']);
            let sign = after.trim_start_matches(['"', '\'', ']', ' ']);
            let is_named = matches!(lead, "name:" | "key:" | "name =" | "for" | "variable")
                || lead.starts_with("read ")
                || lead == "read"
                || before.ends_with(": &");
            let is_reference =
                before.ends_with(['$', '^']) || before.ends_with("${") && !sign.starts_with(":=");
            let is_set = sign.trim_start_matches(['?', '+', '!']).starts_with('=')
                && !sign.starts_with("==")
                || sign.starts_with(":=")
                || sign.starts_with(':') && (lead.is_empty() || lead.ends_with(['{', ',', '[']))
                || sign.starts_with("<<")
                || before.ends_with(['"', '\'']) && sign.starts_with(',');
            if !(is_set || is_named)
                || is_reference
                || lead.ends_with("build-arg")
                || is_message(line)
            {
                continue;
            }
            // The command after an assignment is no part of the value.
            let is_prefix = after.starts_with('=')
                && !before.ends_with(['"', '\''])
                && (line.contains("docker ") || line.ends_with('\\'));
            let mut setting = if is_prefix && count + 1 < MAX_PER_LINE {
                format!("{name}{}", &after[..quote::word(after)])
            } else if lead == "for"
                || after.starts_with('=')
                    && !quote::is_closed(
                        &before.replace([' ', '\t', ';', '&', '|', '(', ')', '<', '>'], ""),
                    )
            {
                // Neither the body of a loop nor the lines after a string continue the value.
                format!("{name}{after}")
            } else {
                format!(
                    "{name}{after}{}",
                    continuation(
                        text[start..].lines().skip(1),
                        if is_named { indentation(line) } else { at },
                        after
                    )
                )
            };
            setting
                .extend(conditions(text[..start + line.len()].lines()).flat_map(|it| ["\n", it]));
            found.push(setting);
        }
    }
    found
}

/// Returns those of the following `lines` that belong to a value. `after` follows the name, which is in `column`.
fn continuation<'t>(lines: impl Iterator<Item = &'t str>, column: usize, after: &str) -> String {
    let mut text = String::new();
    let mut is_open = after.starts_with("<<")
        || after.starts_with("=\"")
        || after.starts_with("='")
        || after.starts_with("=$(");
    for line in lines.take(MAX_LINES) {
        is_open = is_open
            && if after.starts_with("<<") {
                !text.contains("EOF")
            } else {
                let value = format!("{after}{text} ");
                quote::word(&value) == value.len()
            };
        let (depth, line) = (indentation(line), line.trim_start());
        let is_item = depth == column
            && (line.starts_with("- ") && after == ":" || line.starts_with("value"));
        if !(is_open || is_item || depth > column) {
            break;
        }
        if !["description:", "required:", "type:"].iter().any(|it| line.starts_with(it)) {
            text.extend(["\n", line]);
        }
    }
    text
}

/// Returns the conditions that enclose the last of `lines`.
fn conditions<'t>(
    lines: impl DoubleEndedIterator<Item = &'t str>,
) -> impl Iterator<Item = &'t str> {
    let mut depth = usize::MAX;
    let outer = lines.rev().take(MAX_LINES).filter(move |it| {
        let start = it.as_bytes().iter().take(depth);
        let own = start.take_while(|it| it.is_ascii_whitespace()).count();
        std::mem::replace(&mut depth, own) > own
    });
    outer.map(str::trim_start).filter(|it| is_condition(it))
}

/// Whether a line without indentation decides whether the lines below it run.
pub(super) fn is_condition(line: &str) -> bool {
    CONDITIONS.contains(&line.split(' ').next().unwrap_or_default())
}

/// Returns the names in a text, each with its offset.
pub(super) fn words(text: &str) -> impl Iterator<Item = (usize, &str)> {
    let all = text.split(|it: char| !it.is_ascii_alphanumeric() && it != '_' && it != '-');
    let all = all.map(|it| it.trim_matches('-')).filter(|it| !it.is_empty());
    all.map(move |it| (it.as_ptr().addr() - text.as_ptr().addr(), it))
}

/// Returns the names that a value is built from: `A` for `$A`, `$(A)` and `${{ matrix.A }}`, and `1` for `$1`.
pub(super) fn references(text: &str) -> Vec<&str> {
    let is_name = |it: char| it.is_ascii_alphanumeric() || it == '_';
    let mut found = Vec::new();
    for after in text.split('$').skip(1) {
        let inner = after.strip_prefix(['{', '(']).unwrap_or(after);
        let (name, rest) =
            inner.split_at(inner.find(|it| !is_name(it) && it != '.').unwrap_or(inner.len()));
        if !after.starts_with('(') || rest.starts_with(')') {
            found.extend(name.split('.').take(if after.starts_with('{') { 3 } else { 1 }).last());
        }
    }
    for (open, close) in [("{{", "}}"), ("$[[", "]]"), ("<< ", " >>")] {
        let expressions = text.split(open).skip(1).filter_map(|it| it.split_once(close));
        let paths =
            expressions.flat_map(|it| it.0.split(|it: char| !is_name(it) && !"-.'(".contains(it)));
        let paths = paths.filter_map(|it| it.rsplit('(').next()).filter(|it| !it.starts_with('\''));
        // These contexts of GitHub are not in the repository.
        let paths = paths.filter(|path| {
            path.contains("inputs.")
                || !["secrets.", "vars.", "github."].iter().any(|it| path.starts_with(it))
        });
        found.extend(
            paths
                .filter_map(|it| it.rsplit('.').next())
                .filter(|it| it.contains(char::is_alphabetic)),
        );
    }
    // An alias of YAML.
    found.extend(text.split(": *").skip(1).filter_map(|it| it.split_whitespace().next()));
    found.retain(|it| !it.is_empty() && *it != "0");
    found
}
