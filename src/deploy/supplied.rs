//! Which findings the real deploy might resolve, by supplying something that the repository does not show.
//!
//! Reports suggest `swarm-plan add` for these findings, and that command tries a setting for each kind.

use std::path::Path;

use swarm_plan_core::source::{Files, Sources};

use crate::repository::discovery::{looks_like_mark, path, suspected_marks};
use crate::repository::disk::Disk;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::TrackedFinding;
use crate::rules::{self, id};

/// What a deploy can add to the files that we check.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum SuppliedInput {
    /// The value of text such as `{{ tag }}`.
    Placeholder,
    /// A run of `compose config`, which honors `!reset`.
    ComposeMerge,
    Variable,
    /// An env file, or the content of a config or secret.
    File,
    /// Another `-c`, with an image or a declaration.
    StackFile,
}

impl SuppliedInput {
    /// Returns the input whose absence would explain an error or a warning. There is none for a typo.
    pub(crate) fn that_resolves(finding: &TrackedFinding, sources: &Sources) -> Option<Self> {
        let rule = finding.rule;
        if finding.severity < Severity::Warning {
            return None;
        }
        if [id::UNSET_VARIABLE, id::REQUIRED_VARIABLE_MISSING].contains(&rule) {
            return Some(Self::Variable);
        }
        if !placeholder_patterns(finding, sources).is_empty() {
            return Some(Self::Placeholder);
        }

        match rule {
            _ if finding.has_spelling_fix() => None,
            id::MERGE_TAG_IGNORED => Some(Self::ComposeMerge),
            id::IMAGE_MISSING => Some(Self::StackFile),
            _ if id::UNDECLARED_IN_SECTION.iter().any(|(it, _)| *it == rule) => {
                Some(Self::StackFile)
            }
            _ => id::ABSENT_FILES.contains(&rule).then_some(Self::File),
        }
    }
}

/// Returns narrow patterns for the setting `placeholders`, for the text that an error touches.
pub(crate) fn placeholder_patterns(finding: &TrackedFinding, sources: &Sources) -> Vec<String> {
    if finding.severity < Severity::Error && !rules::is_refusal(finding.rule, Severity::Error) {
        return Vec::new();
    }

    let text = &sources.get(finding.span.source).text;
    let Some(value) = text.get(finding.span.range()) else { return Vec::new() };
    let start = text[..finding.span.start()].rfind('\n').map_or(0, |it| it + 1);
    let line = text[start..].lines().next().unwrap_or_default();
    let line = line.split(" #").next().unwrap_or_default();

    let expressions = suspected_marks(line).into_iter().filter(|it| it.starts_with("{{"));
    let mut patterns: Vec<_> = expressions.filter_map(expression_pattern).collect();
    for (open, close) in [("<%", "%>"), ("((", "))")] {
        // `$((1 + 2))` belongs to a shell.
        if line
            .split_once(open)
            .is_some_and(|(before, rest)| !before.ends_with('$') && rest.contains(close))
        {
            patterns.push(format!("{open}...{close}"));
        }
    }
    if patterns.is_empty()
        && id::INVALID_NUMBERS.contains(&finding.rule)
        && expects_number(finding.rule, line)
    {
        let words = value.split([':', '/', '"', '\'']);
        let names = words.filter(|it| looks_like_mark(it) && !it.starts_with(char::is_numeric));
        patterns.extend(names.filter(|it| !it.contains(['$', '{', ' '])).map(str::to_owned));
    }
    patterns
}

/// A value of the wrong type can also be `cap_add: NET_ADMIN`, which needs a list.
fn expects_number(rule: &str, line: &str) -> bool {
    const KEYS: [&str; 9] = [
        "replicas",
        "published",
        "target",
        "parallelism",
        "retries",
        "max_",
        "pids",
        "soft",
        "hard",
    ];
    rule != id::WRONG_TYPE || KEYS.iter().any(|it| line.contains(it))
}

/// Returns `{{domain}}` as it is, and `{{ vault:...}}` for `{{ vault:shop/key }}`, whose rest could have a password.
fn expression_pattern(mark: &str) -> Option<String> {
    let name = mark.trim_start_matches(['{', '-', ' ', '.']);
    let rest = name.trim_start_matches(|it: char| it.is_alphanumeric() || it == '_');
    if rest.len() == name.len() {
        return None;
    }
    if rest.trim_start() == "}}" {
        return Some(mark.to_owned());
    }
    let end = mark.len() - rest.trim_start_matches(':').len();
    Some(format!("{}...}}}}", &mark[..end]))
}

/// Whether an absent file probably has a wrong path, because another of the `files` below `root` has its name.
pub(crate) fn is_misplaced(absent: &Path, root: &Path, files: &[String]) -> bool {
    let is_namesake = |file: &&String| absent.file_name().is_some_and(|it| it == path::name(file));
    files.iter().filter(is_namesake).any(|it| root.join(it) != absent) && !Disk.is_ignored(absent)
}
