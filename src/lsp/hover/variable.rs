//! Hover information for a variable: its value and where it comes from.

use std::collections::BTreeSet;
use std::ops::Range;
use std::path::{Path, PathBuf};

use swarm_plan_core::private::generated_pieces;
use swarm_plan_core::secret;
use swarm_plan_core::source::{Files, SourceMapping, Span, ValueLocation};
use swarm_plan_core::value::interpolation::{self, VariableUse};
use swarm_plan_lint::deploy_tools::shell_file;

use crate::lsp::files::EditorFiles;
use crate::lsp::hover::NodeAtOffset;
use crate::lsp::project::CheckJob;
use crate::lsp::server::Server;
use crate::lsp::target::target;
use crate::lsp::trees::ParsedStackFile;

/// The longest value that is shown, in characters.
const MAX_VALUE_CHARS: usize = 200;

/// Describes the variable at `offset`.
pub(super) fn at(
    server: &mut Server,
    path: &Path,
    tree: &ParsedStackFile,
    target: &NodeAtOffset,
    offset: usize,
) -> Option<(String, Span)> {
    let (used, span) = use_at(target, offset)?;
    debug_assert!(span.end() <= tree.text.len());
    Some((describe(server, path, &used), span))
}

/// Finds where env files set the variable at `offset`, for "go to definition". For `${TAG}` in a stack file, that is
/// the `TAG` of `TAG=1.2` in each env file of its stacks. Returns `None` if there is no such place.
pub(in crate::lsp) fn definitions(
    server: &mut Server,
    path: &Path,
    offset: usize,
) -> Option<Vec<(PathBuf, Range<usize>)>> {
    let (variable, _) = use_at(&target(&server.tree(path)?.document.root, offset)?, offset)?;
    let files = server.files();
    let jobs = server.projects.stacks_of(path, &files);
    let env_files: BTreeSet<_> = jobs.iter().flat_map(|it| it.deploy.all_env_files()).collect();
    let found = env_files.into_iter().filter_map(|file| {
        let assignments = shell_file::as_meant(&files.env_text(file)?).assignments;
        // If a file sets the variable twice, the last assignment wins.
        let last = assignments.into_iter().rfind(|it| it.name == variable.written)?;
        Some((file.clone(), last.range))
    });
    Some(found.collect::<Vec<_>>()).filter(|it| !it.is_empty())
}

fn use_at(target: &NodeAtOffset, offset: usize) -> Option<(VariableUse, Span)> {
    let text = target.node.as_text().filter(|it| !target.on_key && it.contains('$'))?;
    let ValueLocation { written: SourceMapping::Verbatim(start), .. } = target.node.place else {
        return None;
    };
    let start = start as usize;
    let uses = interpolation::substitute(text, &|_| None).uses;
    let own = uses
        .into_iter()
        .find(|it| (start + it.range.start..=start + it.range.end).contains(&offset))?;
    let span = Span::new(target.span().source, start + own.range.start, start + own.range.end);
    Some((own, span))
}

/// Returns the hover text for a variable such as `${TAG}` in the file at `path`: its value, where that comes from, and
/// any default.
///
/// A value is hidden if it looks like a secret, if its source makes it private, or if any stack that uses the file masks it.
fn describe(server: &mut Server, path: &Path, used: &VariableUse) -> String {
    let files = server.files();
    let jobs = server.projects.stacks_of(path, &files);
    let name = &used.written;

    // Collect the checks of the stacks that use this file. Their masks know which values are secrets.
    let mut stacks: Vec<_> =
        server.snapshot(path).or_else(|| server.last_snapshot(path)).into_iter().collect();
    stacks.extend(server.other_snapshots(path));
    let is_public = |value: &str| {
        secret::in_variable(name, value).is_empty()
            && stacks.iter().all(|it| it.mask().redact(value) == value)
    };

    // The environment of the process wins over files.
    let value = match server.environment.get(name) {
        Some(value) => Some(VariableValue {
            text: value.clone(),
            source: "the environment of the editor".to_owned(),
            is_private: !generated_pieces(value).is_empty(),
        }),
        None => value_in_files(name, &jobs, &files),
    };
    let state = match value {
        Some(VariableValue { text, source, is_private: false }) if is_public(&text) => {
            let short: String = text.chars().take(MAX_VALUE_CHARS).collect();
            format!("is `{}`, from {source}", short.replace('`', "'").escape_debug())
        }
        Some(VariableValue { source, .. }) => format!("is a hidden value, from {source}"),
        None if jobs.iter().any(|it| it.deploy.source.deploy_time_variables.holds(name)) => {
            "is set at deploy time".to_owned()
        }
        None => "is not set".to_owned(),
    };

    format!("**variable** `{name}` {state}{}", if_unset(used, is_public))
}

/// The value of a variable, and where it comes from.
struct VariableValue {
    text: String,
    source: String,
    /// Whether an env file that Git ignores has it, or the environment of the editor has it and it looks generated.
    is_private: bool,
}

/// Returns the value that env files give a variable. A later file wins.
fn value_in_files(name: &str, jobs: &[CheckJob], files: &EditorFiles) -> Option<VariableValue> {
    let mut env_files = jobs.iter().flat_map(|it| it.deploy.all_env_files().rev());
    env_files.find_map(|file| {
        let text = files.env_text(file)?;
        let parsed = shell_file::as_meant(&text);
        let values = parsed.values(|_, earlier| earlier.cloned());
        let (_, value) = values.into_iter().rfind(|(assignment, _)| assignment.name == name)?;
        Some(VariableValue {
            text: value,
            source: format!("`{}`", file.file_name()?.to_string_lossy()),
            is_private: files.is_ignored(file) && !files.is_tracked(file),
        })
    })
}

/// Returns a paragraph on what the operator of a variable does if it is not set, or nothing.
fn if_unset(used: &VariableUse, is_public: impl Fn(&str) -> bool) -> String {
    use interpolation::Operator::{DefaultIfEmpty, DefaultIfUnset};

    match used.operator {
        None => String::new(),
        Some(DefaultIfEmpty | DefaultIfUnset) if is_public(&used.argument) => {
            format!("\n\nThe default is `{}`.", used.argument.replace('`', "'"))
        }
        Some(DefaultIfEmpty | DefaultIfUnset) => "\n\nIt has a default.".to_owned(),
        Some(_) => "\n\nDocker will reject the file if the variable is not set.".to_owned(),
    }
}
