//! Splits a pipeline or a Makefile into its jobs or targets, by indentation alone, and a line into paths.

use crate::repository::project::kind::{Kind, kind};

/// The top-level keys of a GitLab pipeline that apply to all jobs.
const GLOBAL_KEYS: [&str; 6] =
    ["before_script", "default", "include", "spec", "variables", "workflow"];

/// Consecutive lines of a file, without comments and empty lines.
#[derive(Clone, Debug)]
pub(crate) struct Part {
    /// The name of the job or target, or `None` for lines that apply to all.
    pub(crate) name: Option<String>,
    /// The number of its first line, counted from 1.
    pub(crate) line: usize,
    pub(crate) text: String,
}

/// Returns the parts of a file in order.
pub(crate) fn split(path: &str, text: &str) -> Vec<Part> {
    let kind = kind(path);
    let has_jobs_at_top =
        text.contains("\n  script:") || text.contains("\n  trigger:") || path.contains("gitlab");
    let mut parts: Vec<Part> = Vec::new();
    let (mut name, mut is_in_jobs, mut job_depth) = (None, false, None);
    for (line, number) in text.trim_start_matches('\u{feff}').lines().map(without_comment).zip(1..)
    {
        if line.is_empty() {
            continue;
        }
        let depth = indentation(line);
        let key = line.trim_start().split(": ").next().map(|it| it.trim_matches([':', '"', '\'']));
        match kind {
            Some(Kind::Make | Kind::Just) if depth == 0 => name = target(line),
            Some(Kind::Yaml) if depth == 0 => {
                (is_in_jobs, job_depth) = (matches!(key, Some("jobs" | "tasks")), None);
                name = key.filter(|it| {
                    has_jobs_at_top && !GLOBAL_KEYS.contains(it) && !it.starts_with('-')
                });
            }
            Some(Kind::Yaml) if is_in_jobs && depth == *job_depth.get_or_insert(depth) => {
                name = key.filter(|it| !it.starts_with('-'));
            }
            _ => {}
        }
        match parts.last_mut().filter(|it| it.name.as_deref() == name) {
            Some(part) => part.text.extend([line, "\n"]),
            None => parts.push(Part {
                name: name.map(str::to_owned),
                line: number,
                text: format!("{line}\n"),
            }),
        }
    }
    parts
}

/// Returns the target that a line starts, unless it is a pattern.
fn target(line: &str) -> Option<&str> {
    let (head, rest) = line.split_once(':')?;
    let mut words = head.split_whitespace();
    let name = words.next().filter(|it| !it.contains(['%', '$', '=']) && *it != "export");
    name.filter(|_| {
        !rest.starts_with('=')
            && !words
                .next()
                .is_some_and(|it| it.trim_start_matches(['?', '+', '!']).starts_with('='))
    })
}

/// Returns the number of bytes of white space at the start of a line.
pub(crate) fn indentation(line: &str) -> usize {
    line.len() - line.trim_ascii_start().len()
}

fn without_comment(line: &str) -> &str {
    let (mut quote, mut previous) = (None, ' ');
    for (at, character) in line.char_indices() {
        match (quote, character) {
            (None, '#') if previous.is_whitespace() => return line[..at].trim_end(),
            (None, '"' | '\'') => quote = Some(character),
            (Some(open), _) if open == character => quote = None,
            _ => {}
        }
        previous = character;
    }
    line.trim_end()
}

/// Returns the words of a line that can be paths, with `*` for each variable.
pub(crate) fn paths(line: &str) -> Vec<String> {
    if is_message(line) || line.len() > 4096 {
        return Vec::new();
    }
    let is_name = |it: char| it.is_ascii_alphanumeric() || it == '_';
    let (mut plain, mut rest) = (String::new(), line);
    while let Some(at) = rest.find(['$', '{']) {
        let after = rest[at..].trim_start_matches('$');
        let skipped = match after.chars().next() {
            Some('{') if after.starts_with("{{") => after.split_once("}}").map(|it| it.1),
            Some('{') if rest[at..].starts_with('$') => {
                after.split_once('}').filter(|it| !it.0.contains('.')).map(|it| it.1)
            }
            Some('{') => after[1..].trim_start_matches(is_name).strip_prefix('}'),
            Some('(') => after[1..].trim_start_matches(is_name).strip_prefix(')'),
            _ => Some(after.trim_start_matches(is_name)),
        };
        plain.extend([&rest[..at], if skipped.is_some() { "*" } else { " " }]);
        rest = skipped.unwrap_or(&rest[at + 1..]);
    }
    let plain = (plain + rest).replace('"', "");
    let words = plain.split(|it: char| !is_name(it) && !"./*-".contains(it)).map(|it| {
        it.trim_start_matches('-')
            .trim_start_matches("*/")
            .trim_start_matches("./")
            .trim_start_matches("../")
    });

    words
        .filter(|it| (2..200).contains(&it.len()) && !it.contains("**"))
        .map(str::to_owned)
        .collect()
}

/// Whether a line only prints something.
pub(crate) fn is_message(line: &str) -> bool {
    line.trim_start_matches([' ', '\t', '-', '@']).starts_with("echo ")
        && !line.contains(['>', '|', '=', '&', ';'])
}
