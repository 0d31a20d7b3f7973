//! Marks in a stack file that a script replaces before the deploy, such as `{{domain}}` or `__TAG__`.

use std::collections::BTreeSet;
use std::sync::LazyLock;

use regex::Regex;

use crate::project::path;
use crate::project::script::Script;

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

/// Words that indicate that a script replaces text.
const TOOLS: [&str; 12] = [
    "sed", "perl", "awk", "replace", "template", "j2", "jinja", "jinja2", "mustache", "gomplate",
    "envtpl", "m4",
];

/// A script that replaces text.
#[derive(Debug)]
pub(super) struct Rewriter<'s> {
    script: &'s Script,
    /// The pattern of each `s/PATTERN/…/` and `replace("PATTERN", …)`, and its line.
    patterns: Vec<(String, &'s str)>,
    /// The marks that appear literally in the script.
    marks: BTreeSet<&'s str>,
}

impl<'s> Rewriter<'s> {
    /// Returns `None` if the script replaces nothing.
    pub(super) fn new(script: &'s Script) -> Option<Self> {
        let text = script.text.as_str();
        let is_tool = |word: &str| TOOLS.iter().any(|it| word.eq_ignore_ascii_case(it));
        if !text.split(|it: char| !it.is_ascii_alphanumeric()).any(is_tool) {
            return None;
        }
        let patterns = text.lines().flat_map(|line| {
            patterns(line).chain(replaced_literals(line)).map(move |it| (it, line))
        });
        let lines = text.lines().filter(|line| line.to_ascii_lowercase().contains("replace"));
        Some(Self { script, patterns: patterns.collect(), marks: lines.flat_map(marks).collect() })
    }

    pub(super) fn path(&self) -> &'s str {
        &self.script.path
    }

    /// Returns the marks that the script replaces in a stack file with this path and text.
    pub(super) fn marks_in(&self, file: &str, text: &str) -> BTreeSet<String> {
        let name = path::name(file);
        let script = self.script.text.as_str();
        let is_template_line =
            |line: &str| line.contains(name) && !line.contains("deploy") && renders(line);
        let is_rendered = script.contains(name)
            && (script.contains("template:") || script.lines().any(is_template_line));
        let mut found: BTreeSet<String> = marks(text)
            .filter(|it| self.marks.contains(it) || is_rendered && it.starts_with("{{"))
            .map(str::to_owned)
            .collect();
        for (pattern, line) in &self.patterns {
            let is_for_file = line.contains(name)
                || looks_like_mark(pattern)
                || pattern.starts_with('$') && script.contains(name);
            if is_for_file && has_word(text, pattern) {
                found.insert(pattern.clone());
            }
        }
        // The pattern may be built from a variable, as in `s/__${key}__/$value/`.
        if script.lines().any(|line| line.contains(name) && has_word(line, "sed")) {
            found.extend(marks(text).map(str::to_owned));
        }
        found
    }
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
    for (key, value) in text.lines().filter_map(|it| it.split_once(": ")) {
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
    let keys = text.lines().filter_map(|it| it.trim().strip_suffix(':'));
    keys.filter(|it| it.contains("${") && !it.starts_with(['#', '-']))
}

fn renders(line: &str) -> bool {
    TOOLS.iter().any(|it| has_word(line, it))
}

fn looks_like_mark(pattern: &str) -> bool {
    let is_upper = |it: char| it.is_ascii_uppercase() || it.is_ascii_digit() || it == '_';
    marks(pattern).next().is_some() || pattern.len() > 3 && pattern.chars().all(is_upper)
}

/// Returns whether `word` appears in `text` other than as part of a longer name or as a variable.
fn has_word(text: &str, word: &str) -> bool {
    let is_name = |it: char| it.is_ascii_alphanumeric() || it == '_';
    let is_delimited = !word.starts_with(|it: char| it.is_ascii_alphanumeric());
    text.match_indices(word).any(|(start, _)| {
        let (before, after) = (&text[..start], &text[start + word.len()..]);
        let is_variable = before.ends_with('$') || before.ends_with("${");
        is_delimited || !before.ends_with(is_name) && !after.starts_with(is_name) && !is_variable
    })
}

/// Returns the patterns of the `s` commands in a line, without their backslashes.
fn patterns(line: &str) -> impl Iterator<Item = String> {
    line.match_indices('s').filter_map(move |(start, _)| {
        let mut rest = line[start + 1..].chars();
        let delimiter = rest.next().filter(|it| "/|#~@,!+:%".contains(*it))?;
        let is_command = line[..start].ends_with(['\'', '"', ';', ' ']);
        let (pattern, replacement) = is_command.then(|| rest.as_str().split_once(delimiter))??;
        let pattern = pattern.replace('\\', "");
        (pattern.len() > 2 && replacement.contains(delimiter)).then_some(pattern)
    })
}

/// Returns the first argument of each `replace("…", …)` in a line.
fn replaced_literals(line: &str) -> impl Iterator<Item = String> {
    line.split("eplace(").skip(1).filter_map(|arguments| {
        let quote = arguments.chars().next().filter(|it| matches!(it, '"' | '\''))?;
        let (pattern, _) = arguments[1..].split_once(quote)?;
        (pattern.len() > 2).then(|| pattern.to_owned())
    })
}
