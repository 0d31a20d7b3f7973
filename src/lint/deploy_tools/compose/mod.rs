//! A model of `docker compose config | docker stack deploy`.
//!
//! ```text
//! files ─ project, variables ─▶ documents ─ project ─▶ one tree ─ output ─▶ the tree that Docker reads
//! ```
//!
//! It covers the differences between Compose and Docker that are known to change the verdict or the specs.
//! Piping the real output to `swarm-plan check -` gives an exact answer.
//!
//! Start at `load`. `pipeline` describes the user's command, and `merge`, `template`, `scalars` and `command` each
//! model one behavior of Compose. `convert` shares them and `project`, but writes a stack file for the user to
//! keep.

mod command;
pub mod convert;
mod merge;
pub(crate) mod mounted_file;
mod output;
mod pipeline;
mod project;
mod scalars;
pub(super) mod template;
mod variables;

use std::cell::RefCell;
use std::path::Path;
use std::sync::Arc;

pub use pipeline::ComposePipeline;

use swarm_plan_core::source::{Named, Sources, Spanned, normalize_path};
use swarm_plan_core::stack::environment::{DeployTimeVariables, Environment};
use swarm_plan_core::stack::model::{Text, is_true, text};
use swarm_plan_core::stack::{
    self, File, Input, Network, RefusingStep, Stack, StackProblem, StackProblemDetails,
};
use swarm_plan_core::value::keyword::MountType;
use swarm_plan_core::value::namespace::Namespace;

use crate::deploy_tools::compose::output::ComposeConfigPrinter;
use crate::deploy_tools::compose::project::{ComposeProject, PathStyle, SkippedProjectPart};
use crate::deploy_tools::tool_files::ComposeEnvFiles;
use crate::deploy_tools::{ToolLoader, tree};
use crate::masking::mask::stream;

/// The files that Compose looks for if none is named, in its order.
pub const DEFAULT_FILES: [&str; 4] =
    ["compose.yaml", "compose.yml", "docker-compose.yml", "docker-compose.yaml"];

/// Compose adds the first of these that is next to the default file, whatever the name of that is.
pub const OVERRIDE_FILES: [&str; 4] = [
    "compose.override.yml",
    "compose.override.yaml",
    "docker-compose.override.yml",
    "docker-compose.override.yaml",
];

/// Loads a stack as Docker gets it from `docker compose config | docker stack deploy -c -`, without running Compose.
///
/// Compose merges files, expands variables and names objects differently from Docker. The files go through Docker's
/// loader, but with Compose's rules for those steps, so that findings still point into the user's files.
pub(super) fn load(loader: &ToolLoader, sources: &mut Sources, input: &Input) -> Stack {
    let pipeline = loader.method.pipeline.clone().unwrap_or_else(ComposePipeline::unknown);
    load_printed_by(&pipeline, loader, sources, input)
}

/// Loads a stack as Docker gets it from `docker compose config | docker stack deploy -c -`, without running Compose.
///
/// `pipeline` describes the user's command: the options of Compose, and filters such as `sed` between it and Docker.
pub(super) fn load_printed_by(
    pipeline: &ComposePipeline,
    loader: &ToolLoader,
    sources: &mut Sources,
    input: &Input,
) -> Stack {
    let mut project = read_project(pipeline, &loader.root, sources, input);
    let mut documents = std::mem::take(&mut project.documents);

    // Compose names objects after the project, whose name only the deploy may know, as with `-p $PROJECT`.
    let given_name = pipeline.project_name.as_ref().or(input.environment.get(template::PROJECT));
    let is_unknown = |name: &str| name.is_empty() || name.contains('$');
    let mut is_name_unknown =
        given_name.is_some_and(|it| is_unknown(it)) || project.name.is_empty();
    let environment = with_variables(input.environment, &project, is_name_unknown);

    // If the documents no longer match the text of the files, a fix can't derive its edits from them.
    let mut is_rewritten = !project.renamed.is_empty();
    // Rewrite what only Compose can interpolate, such as nested defaults, into a form that Docker reads.
    for (_, document) in &mut documents {
        is_rewritten |= variables::simplify(&mut document.root, &environment);
    }

    // Docker's loader interpolates each file, and then calls `combine`. That merges them by the rules of Compose, and
    // `printer` rewrites the result into what `docker compose config` prints. It also collects in `raw` the env files
    // with `format: raw`, so that `disk` can tell them from those in the syntax of Compose.
    let raw = RefCell::default();
    let mut printer = ComposeConfigPrinter::new(pipeline, input, &raw);
    let mut combine = |files: &[File], sources: &Sources| {
        let roots: Vec<_> = files.iter().map(File::tree).collect();
        let paths = PathStyle { base: input.working_dir, variables: None };
        let mut root = project.merge(&roots, &paths, sources);
        // Without `-p` or `COMPOSE_PROJECT_NAME`, the top-level `name` decides. It can have an unknown variable too.
        if given_name.is_none()
            && let Some(name) = root.get("name").and_then(tree::scalar_text)
        {
            is_name_unknown |= is_unknown(&name);
        }
        printer.print(&mut root);
        root
    };

    let disk = ComposeEnvFiles { disk: input.disk, environment: input.environment, raw: &raw };
    let docker_input = Input { disk: &disk, environment: &environment, ..*input };
    let mut stack = stack::load_documents(sources, &docker_input, documents, Some(&mut combine));
    stack.tool.is_rewritten = is_rewritten;
    stack.tool.is_merged = true;
    // Report what could not be read, such as a missing `include`, and what Compose prints in a form that Docker
    // refuses.
    report_given_up(&project.given_up, &mut stack);
    printer.report(&mut stack);

    // Compose prints each short bind mount with a `bind` section.
    add_bind_options(&mut stack);
    // Compose prints a `name` for each object, unless an option or a filter of the pipeline prevents that.
    if pipeline.names_objects() {
        // A name that only the deploy knows is most likely that of the stack.
        name_objects(&mut stack, if is_name_unknown { &loader.stack_name } else { &project.name });
    }
    stack
}

/// Reads the Compose files of `input`, and those that their `include` and `extends` add, as the `docker compose config`
/// command that `pipeline` describes would. Only files inside the repository at `root` are read.
fn read_project(
    pipeline: &ComposePipeline,
    root: &Path,
    sources: &mut Sources,
    input: &Input,
) -> ComposeProject {
    // Messages name the added files in the same style as the first file, so their paths start with its directory.
    let first = input.files.first().map_or_default(|it| sources.get(*it).name.clone());
    let start = Path::new(&first).parent().unwrap_or(Path::new(""));
    let shown = |path: &Path| {
        let path = start.join(project::relative(path, input.working_dir));
        normalize_path(&path).to_string_lossy().into_owned()
    };

    let directory = pipeline.project_directory.as_ref().map(|it| root.join(it));
    let request = project::ProjectRequest {
        files: input.files,
        directory: input.working_dir,
        environment: input.environment,
        name: pipeline.project_name.as_deref(),
        named_after: directory.as_deref().unwrap_or(input.working_dir),
        root: Some(root),
        shown: &shown,
        disk: input.disk,
    };
    project::load(sources, &request)
}

/// Returns the `outer` environment with what Compose adds to it: the variables from the env files of included projects,
/// and `COMPOSE_PROJECT_NAME`. If the project's name is unknown, that is marked as a variable that the deploy sets.
fn with_variables(
    outer: &Environment,
    project: &ComposeProject,
    is_name_unknown: bool,
) -> Environment {
    let mut added = project.variables.clone();
    // Register the added variables, so that the filter on the command line's output masks the secrets among them.
    stream::add_stack("", &Environment::from(added.clone()), &Sources::default());
    // `given` has the variables that only the deploy knows. If the `.env` of an included project is missing and Git
    // ignores it, it may set any, unless this is the machine that deploys (`is_strict`).
    let mut given = DeployTimeVariables::clone(outer.given());
    given.others |= project.lacks_variables && !outer.unknown().is_strict;
    if is_name_unknown {
        given.names.insert(template::PROJECT.to_owned());
    } else {
        added.insert(template::PROJECT.to_owned(), project.name.clone());
    }
    outer.clone().with_defaults(&added).with(given)
}

/// Handles the parts of a Compose project that could not be followed, such as a missing `include` or a cycle.
///
/// If Compose may be able to follow one of them at the deploy, the stack is marked as only partly known. Otherwise, the
/// first one is reported as a mistake for which Compose refuses the project.
fn report_given_up(given_up: &[SkippedProjectPart], stack: &mut Stack) {
    if let Some(partial) = given_up.iter().find_map(|it| it.partial.clone()) {
        Arc::make_mut(&mut stack.unknown).partial.get_or_insert(partial);
    } else if let Some(SkippedProjectPart { reason, .. }) = given_up.first() {
        let fact = StackProblemDetails::Syntax {
            message: reason.message.clone().into(),
            repeats_value: false,
            help: Some("correct it; Compose refuses the project, and prints nothing".into()),
            related: None,
            // This is Docker's error for the empty input that it then gets.
            docker: "top-level object must be a mapping".into(),
            repair: None,
        };
        let problem = StackProblem::at(fact, reason.span.unwrap_or_default());
        stack.problems.push(problem.refused(stack.release, RefusingStep::Read));
    }
}

/// Gives each bind mount in the short syntax a mapping of options, because Compose prints it with one.
fn add_bind_options(stack: &mut Stack) {
    for mount in stack.services.iter_mut().flat_map(|it| &mut it.value.volumes) {
        if mount.short && mount.has_type(MountType::Bind) {
            mount.bind.get_or_insert_default();
        }
    }
}

/// Declares the network `default` if a service is on it and the files do not.
fn declare_default_network(stack: &mut Stack) {
    let on_default = stack.services.iter().find(|it| it.is_on_network("default"));
    if let Some(service) = on_default
        && stack.networks.iter().all(|it| it.name.value != "default")
    {
        let name = Spanned::new("default".to_owned(), service.name.place);
        stack.networks.push(Named { name, value: Network::default() });
    }
}

/// Names objects after the Compose project and spells out the targets of secrets, as Compose does.
///
/// `docker compose config` prints a `name` for each object. The volume `data` of the project `app` is therefore
/// `app_data`, even if the stack is deployed as `shop`.
fn name_objects(stack: &mut Stack, project: &str) {
    declare_default_network(stack);

    let set_name = |key: &Text, name: &mut Option<Text>, is_external: bool| {
        if !is_external && text(name.as_ref()).is_empty() {
            *name = Some(Spanned::new(Namespace(project).qualify(&key.value), key.place));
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
            secret.target = secret
                .source
                .clone()
                .map(|source| source.map(|name| format!("/run/secrets/{name}")));
        }
    }
}
