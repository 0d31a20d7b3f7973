//! Hover information for a variable: its value and where it comes from.

use std::collections::BTreeSet;
use std::fmt::Write;
use std::ops::Range;
use std::path::{Path, PathBuf};

use swarm_plan_core::secret;
use swarm_plan_core::source::{Place, Span, Written};
use swarm_plan_core::value::interpolation::{self, VariableUse};

use crate::deployers::shell_file;
use crate::lsp::hover::Target;
use crate::lsp::server::Server;
use crate::lsp::target::target;
use crate::lsp::trees::Tree;

/// The longest value that is shown, in characters.
const MAX_VALUE_CHARS: usize = 200;

/// Describes the variable at `offset`.
pub(super) fn at(
    server: &mut Server,
    path: &Path,
    tree: &Tree,
    target: &Target,
    offset: usize,
) -> Option<(String, Span)> {
    let (used, span) = use_at(target, offset)?;
    debug_assert!(span.end() <= tree.text.len());
    Some((describe(server, path, &used), span))
}

/// Returns the names in env files that set the variable at `offset`, or `None` if there are none.
pub(in crate::lsp) fn definitions(
    server: &mut Server,
    path: &Path,
    offset: usize,
) -> Option<Vec<(PathBuf, Range<usize>)>> {
    let (used, _) = use_at(&target(&server.tree(path)?.document.root, offset)?, offset)?;
    let files = server.files();
    let jobs = server.projects.stacks_of(path, &files);
    let env_files: BTreeSet<_> = jobs.iter().flat_map(|it| it.deploy.all_env_files()).collect();
    let found = env_files.into_iter().filter_map(|file| {
        let all = shell_file::as_meant(&files.text(file)?).assignments;
        Some((file.clone(), all.into_iter().rfind(|it| it.name == used.written)?.range))
    });
    Some(found.collect::<Vec<_>>()).filter(|it| !it.is_empty())
}

fn use_at(target: &Target, offset: usize) -> Option<(VariableUse, Span)> {
    let text = target.node.as_text().filter(|it| !target.on_key && it.contains('$'))?;
    let Place { written: Written::Verbatim(start), .. } = target.node.place else { return None };
    let start = start as usize;
    let uses = interpolation::substitute(text, &|_| None).uses;
    let own = uses
        .into_iter()
        .find(|it| (start + it.range.start..=start + it.range.end).contains(&offset))?;
    let span = Span::new(target.span().source, start + own.range.start, start + own.range.end);
    Some((own, span))
}

fn describe(server: &mut Server, path: &Path, used: &VariableUse) -> String {
    let files = server.files();
    let jobs = server.projects.stacks_of(path, &files);
    let name = &used.written;
    let mut stacks: Vec<_> =
        server.snapshot(path).or_else(|| server.last_snapshot(path)).into_iter().collect();
    stacks.extend(server.other_snapshots(path));
    let is_public = |value: &str| {
        secret::in_variable(name, value).is_empty()
            && stacks.iter().all(|it| it.mask().text(value) == value)
    };
    let mut description = format!("**variable** `{name}`");
    // The environment of the process wins over files, and a later file over an earlier one.
    let own = server
        .environment
        .get(name)
        .map(|it| (it.clone(), "the environment of the editor".to_owned()));
    let from_files = || {
        let env_files = jobs.iter().flat_map(|it| it.deploy.all_env_files().rev());
        env_files.into_iter().find_map(|file| {
            let text = files.text(file)?;
            let parsed = shell_file::as_meant(&text);
            let values = parsed.values(|_, earlier| earlier.cloned());
            let value = values.into_iter().rfind(|it| it.0.name == *name)?.1;
            let file = file.file_name()?.to_string_lossy().into_owned();
            Some((value, format!("`{file}`")))
        })
    };
    match own.or_else(from_files) {
        Some((value, source)) => {
            let shown = if is_public(&value) {
                let short: String = value.chars().take(MAX_VALUE_CHARS).collect();
                format!("`{}`", short.replace('`', "'").escape_debug())
            } else {
                "a hidden value".to_owned()
            };
            // Writing to a string cannot fail.
            let _ = write!(description, " is {shown}, from {source}");
        }
        None if jobs.iter().any(|it| it.deploy.given.holds(name)) => {
            description.push_str(" gets its value during the deploy");
        }
        None => description.push_str(" is not set"),
    }
    if let Some(operator) = used.operator {
        use interpolation::Operator::{DefaultIfEmpty, DefaultIfUnset};
        let is_default = matches!(operator, DefaultIfEmpty | DefaultIfUnset);
        if !is_default {
            description.push_str("\n\nDocker refuses the file if it is not set.");
        } else if is_public(&used.argument) {
            let shown = used.argument.replace('`', "'");
            // Writing to a string cannot fail.
            let _ = write!(description, "\n\nThe default is `{shown}`.");
        } else {
            description.push_str("\n\nIt has a default.");
        }
    }
    description
}
