//! Completes variable names: those that an image reads, and those available for interpolation.

use std::collections::BTreeSet;

use gen_lsp_types::CompletionItemKind;
use swarm_plan_core::image;
use swarm_plan_core::value::env_file;
use swarm_plan_core::value::interpolation;
use swarm_plan_core::yaml::{Node, Value};

use crate::lsp::complete::CompletionInputs;
use crate::lsp::complete::item::CompletionCandidate;
use crate::lsp::complete::punctuation::closing_brace;
use crate::lsp::cursor::ExpectedElement;
use crate::lsp::files::EditorFiles;
use crate::lsp::server::Server;
use crate::lsp::trees;
use std::path::{Path, PathBuf};

/// The path of a service's environment.
const ENVIRONMENT: &str = "services.*.environment";

/// Offers variable names after `$` or `${`. Returns `None` if the cursor is not in a variable.
pub(super) fn open(context: &CompletionInputs) -> Option<Vec<CompletionCandidate>> {
    let typed = context.typed();
    let dollar = typed.rfind('$')?;
    // `$$` is a literal dollar sign.
    let is_escaped = typed[..dollar].chars().rev().take_while(|it| *it == '$').count() % 2 == 1;
    let name = typed[dollar + 1..].trim_start_matches('{');
    let is_name = |c: char| c.is_ascii_alphanumeric() || c == '_';
    if is_escaped || !name.chars().all(is_name) {
        return None;
    }

    let mut names: BTreeSet<String> = context.settings_variables.iter().cloned().collect();
    for tree in context.trees {
        used(&tree.document.root, &mut names);
    }

    // The partial name at the cursor was collected as a use, so remove it.
    names.retain(|it| it != name);
    Some(names.iter().map(|name| variable_item(context, &typed[..dollar], name)).collect())
}

/// Offers `${name}`, and keeps the text that was typed `before` its `$`.
fn variable_item(context: &CompletionInputs, before: &str, name: &str) -> CompletionCandidate {
    let source = if context.settings_variables.iter().any(|it| it == name) {
        "from an env file"
    } else if context.environment.contains_key(name) {
        "set in the environment of the editor"
    } else {
        "used in this stack"
    };

    let rest = context.document.text.get(context.place.typed.end..).unwrap_or_default();
    // Add no second `}` if the user edits the name in `${TA}`. After a bare `$`, a brace that follows closes a flow
    // mapping and not the variable.
    let is_closed = closing_brace(rest).is_some() && context.typed()[before.len()..].contains('{');
    let end = if is_closed { "" } else { "}" };
    let item = CompletionCandidate::word(name).of_kind(CompletionItemKind::Variable).detail(source);
    item.inserting(format!("{before}${{{name}{end}"))
}

/// Collects the names of the variables that a tree uses.
fn used(node: &Node, found: &mut BTreeSet<String>) {
    let mut open = vec![node];
    while let Some(node) = open.pop() {
        match &node.value {
            Value::Text(text) if text.contains('$') => {
                let uses = interpolation::substitute(text, &|_| None).uses;
                found.extend(uses.into_iter().map(|it| it.written).filter(|it| !it.is_empty()));
            }
            // Skip a collection from an alias or a merge key (`via`). An alias only repeats what its anchor has.
            Value::List(items) if node.place.via.is_none() => open.extend(items),
            Value::Map(map) if node.place.via.is_none() => {
                open.extend(map.entries.iter().map(|it| &it.node));
            }
            _ => {}
        }
    }
}

/// Offers the image's variables as list items, in the form `NAME=`.
pub(super) fn of(context: &CompletionInputs) -> Vec<CompletionCandidate> {
    let is_environment = context.is_at("services.*.environment.*");
    if !is_environment || context.place.slot != ExpectedElement::Item {
        return Vec::new();
    }
    let item = |(name, path): (String, Option<String>)| {
        let text = format!("{name}={}", path.clone().unwrap_or_default());
        CompletionCandidate::word(&text)
            .of_kind(CompletionItemKind::Variable)
            .detail(detail(context, path.as_ref()))
    };
    image_variables(context).into_iter().map(item).collect()
}

/// Offers the image's variables as keys of a mapping.
pub(super) fn keys(context: &CompletionInputs) -> Vec<CompletionCandidate> {
    if !context.is_at(ENVIRONMENT) {
        return Vec::new();
    }
    let item = |(name, path): (String, Option<String>)| {
        let text = format!("{name}: {}", path.clone().unwrap_or_default());
        let item = CompletionCandidate::word(&name).of_kind(CompletionItemKind::Property);
        item.inserting(text).detail(detail(context, path.as_ref()))
    };
    image_variables(context).into_iter().map(item).collect()
}

fn detail(context: &CompletionInputs, path: Option<&String>) -> String {
    let image = context.image().unwrap_or_default();
    let name = image::image_repository_name(image);
    match path {
        Some(_) => format!("{name} reads the value from a file"),
        None => format!("variable for {name}"),
    }
}

/// Returns the variables that the service's image is known to read. Those that name a file, such as
/// `POSTGRES_PASSWORD_FILE`, come first, with a suggested value that names a secret of the service if one matches.
fn image_variables(context: &CompletionInputs) -> Vec<(String, Option<String>)> {
    let Some(image) = context.image() else { return Vec::new() };
    // Each pair has a plain variable, and the one that takes its value from a file, which usually ends with `_FILE`.
    let known = image::file_variables(image);
    let others = image::variables(image).filter(|it| known.iter().all(|(name, _)| name != it));
    let others = others.map(|it| (it.to_owned(), None));

    // The first two steps of the path are `services` and the service's name.
    let service = context.place.path.get(..2).and_then(|it| trees::at(context.root, it));
    let secrets = service.and_then(|it| it.get("secrets")).and_then(Node::as_list);
    let secrets: Vec<&str> = secrets.into_iter().flatten().filter_map(Node::as_text).collect();
    let path = |variable: &str, file: &str| {
        image::secret_reference(image, file, secret_like(variable, &secrets).unwrap_or_default())
    };

    let files = known.iter().map(|(name, file)| ((*file).to_owned(), Some(path(name, file))));
    let plain = known.iter().map(|&(name, _)| (name.to_owned(), None));
    files.chain(plain).chain(others).collect()
}

/// Picks the secret whose name is part of a variable's, or else one that has its last word.
fn secret_like<'s>(variable: &str, secrets: &[&'s str]) -> Option<&'s str> {
    let variable = variable.to_ascii_lowercase();
    let last_word = variable.rsplit('_').next().unwrap_or_default();

    let named =
        secrets.iter().find(|it| variable.contains(&it.to_ascii_lowercase().replace('-', "_")));
    named.or_else(|| secrets.iter().find(|it| it.to_ascii_lowercase().contains(last_word))).copied()
}

impl Server {
    /// Returns the variable names from the stack's configured env files and from the `.env` in the
    /// file's directory.
    pub(in crate::lsp) fn settings_variables(
        &self,
        path: &Path,
        files: &EditorFiles,
    ) -> Vec<String> {
        let jobs = self.projects.stacks_of(path, files);
        let mut paths: Vec<PathBuf> = jobs
            .into_iter()
            .flat_map(|it| it.deploy.all_env_files().cloned().collect::<Vec<_>>())
            .collect();
        paths.push(self.projects.folder_of(path).join(".env"));
        let texts = paths.iter().filter_map(|it| files.env_text(it));
        let mut names: Vec<String> = texts
            .flat_map(|it| env_file::parse(it.as_bytes()).unwrap_or_default())
            .map(|it| it.name)
            .collect();
        names.sort();
        names.dedup();
        names
    }
}
