//! A model of `docker compose config | docker stack deploy`.
//!
//! ```text
//! files ─ files, variables ─▶ documents ─ merge ─▶ one tree ─ output ─▶ the tree that Docker reads
//! ```
//!
//! It covers the differences between Compose and Docker that are known to change the verdict or the specs.
//! Piping the real output to `swarm-plan check -` gives an exact answer.

pub(crate) mod convert;
mod files;
mod merge;
mod output;
mod pipeline;
mod scalars;
pub(super) mod template;
mod variables;

use std::cell::RefCell;
use std::path::Path;

pub(crate) use pipeline::Pipeline;

use swarm_plan_core::source::{Named, Sources, Spanned};
use swarm_plan_core::stack::model::{Text, is_true, text};
use swarm_plan_core::stack::{self, File, Input, Network, Stack};

use crate::deployers::compose::files::Project;
use crate::deployers::compose::output::Printer;
use crate::deployers::tool_files::ComposeEnvFiles;
use crate::deployers::{ToolLoader, tree};

/// The files that Compose looks for if none is named, in its order.
pub(crate) const DEFAULT_FILES: [&str; 4] =
    ["compose.yaml", "compose.yml", "docker-compose.yml", "docker-compose.yaml"];

/// Compose adds the first of these that is next to the default file, whatever the name of that is.
pub(crate) const OVERRIDE_FILES: [&str; 4] = [
    "compose.override.yml",
    "compose.override.yaml",
    "docker-compose.override.yml",
    "docker-compose.override.yaml",
];

pub(super) fn load(loader: &ToolLoader, sources: &mut Sources, input: &Input) -> Stack {
    let pipeline = loader.method.pipeline.clone().unwrap_or_else(Pipeline::unknown);
    let (project, mut documents) = Project::read(sources, input, &loader.root);
    let mut is_rewritten = false;
    for (_, document) in &mut documents {
        is_rewritten |= variables::simplify(&mut document.root, input.environment);
    }
    let raw = RefCell::default();
    let mut printer = Printer::new(&pipeline, input, &raw);
    let mut written_name = None;
    let mut combine = |files: &[File], sources: &Sources| {
        let mut root = project.merge(files, sources, input.working_dir);
        written_name = root.get("name").and_then(tree::scalar_text);
        printer.print(&mut root);
        root
    };
    let disk = ComposeEnvFiles { disk: input.disk, environment: input.environment, raw: &raw };
    let docker_input = Input { disk: &disk, ..*input };
    let mut stack = stack::load_documents(sources, &docker_input, documents, Some(&mut combine));
    stack.tool.is_rewritten = is_rewritten;
    stack.tool.is_merged = true;
    project.report_unread(&mut stack);
    printer.report(&mut stack);
    if pipeline.names_objects() {
        let from_variable = input.environment.get("COMPOSE_PROJECT_NAME").cloned();
        let name = pipeline.project_name.clone().or(from_variable).or(written_name);
        let name = name.unwrap_or_else(|| directory_name(&pipeline, &loader.root, input));
        // A name that only the deploy knows is most likely that of the stack.
        let name = if name.is_empty() || name.contains('$') { &loader.stack_name } else { &name };
        name_objects(&mut stack, name);
    }
    stack
}

/// Returns the project name that Compose derives from the project directory.
fn directory_name(pipeline: &Pipeline, root: &Path, input: &Input) -> String {
    let directory = pipeline.project_directory.as_ref().map(|it| root.join(it));
    let directory = directory.as_deref().unwrap_or(input.working_dir);
    project_name(&directory.file_name().unwrap_or_default().to_string_lossy())
}

/// Returns a text without the characters that Compose does not allow in the name of a project.
fn project_name(text: &str) -> String {
    let mut name = text.to_lowercase();
    name.retain(|it| it.is_ascii_alphanumeric() || matches!(it, '_' | '-'));
    name.trim_start_matches(['_', '-']).to_owned()
}

/// Names objects after the Compose project and spells out the targets of secrets, as Compose does.
fn name_objects(stack: &mut Stack, project: &str) {
    let on_default = stack.services.iter().find(|service| {
        service.networks.is_empty() || service.networks.iter().any(|it| it.name.value == "default")
    });
    if let Some(service) = on_default
        && stack.networks.iter().all(|it| it.name.value != "default")
    {
        let place = service.name.place;
        let name = Spanned::new("default".to_owned(), place);
        stack.networks.push(Named { name, value: Network { place, ..Network::default() } });
    }
    let set_name = |key: &Text, name: &mut Option<Text>, is_external: bool| {
        if !is_external && text(name.as_ref()).is_empty() {
            *name = Some(Spanned::new(format!("{project}_{}", key.value), key.place));
        }
    };
    for Named { name, value } in &mut stack.networks {
        set_name(name, &mut value.name, is_true(&value.external));
    }
    for Named { name, value } in &mut stack.volumes {
        set_name(name, &mut value.name, is_true(&value.external));
    }
    for Named { name, value } in stack.secrets.iter_mut().chain(&mut stack.configs) {
        set_name(name, &mut value.name, is_true(&value.external));
    }
    for secret in stack.services.iter_mut().flat_map(|it| &mut it.value.secrets) {
        if secret.target.is_none() {
            secret.target =
                secret.source.clone().map(|it| it.map(|it| format!("/run/secrets/{it}")));
        }
    }
}
