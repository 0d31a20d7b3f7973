//! What the repository says about the deploy of one stack.

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::sync::Arc;

use swarm_plan_core::stack::environment::DeployTimeVariables;
use swarm_plan_core::stack::nodes::NodeSigns;
use swarm_plan_core::stack::unknown::UnknownDeployInputs;
use swarm_plan_lint::analysis::settings::RenderingSettings;
use swarm_plan_lint::deploy_tools::{DeployMethod, Tool};

use crate::repository::discovery::base::path;
use crate::repository::discovery::{
    CommandExports, DeployEnvironment, DeployEvidence, DeployId, DeployRoute, DeployedNames,
    Origin, Project, ProjectSettings, Qualifier, RepositoryOverview, StackDefinition,
};
use crate::repository::disk;

/// The files, variables and command of a deploy. Paths are as the user sees them, and `-` is standard input.
///
/// For `docker stack deploy --prune -c stack.yml shop` in `deploy.sh`, `files` has `stack.yml`, `name` is `shop`,
/// `method` has the flag, and `origin` points at that line of the script.
///
/// It repeats fields of discovery's `DeployFacts`, because it holds their final values, after `swarm-plan.toml` has
/// overridden the tool, the flags or the variables. It also describes deploys that discovery has never seen.
#[derive(Clone, Debug, Default)]
pub struct DeploySource {
    /// The stack files, in the order in which they are merged.
    pub files: Vec<PathBuf>,
    /// The absolute paths of the files that Compose pulls into the stack with `extends` or `include`.
    pub parts: Vec<PathBuf>,
    /// The text of the only stack file, if it was exported from a running stack.
    pub exported: Option<Arc<str>>,
    /// The name of the stack; `None` if it has to be guessed from the directory.
    pub name: Option<String>,
    /// Which of its repository's deploys it is; `None` if it belongs to no repository.
    pub id: Option<DeployId>,
    /// What its label adds to its name, if another deploy of the repository has that name too.
    pub qualifier: Option<Qualifier>,
    /// What its environment is called, and where it goes.
    pub environment: DeployEnvironment,
    /// The absolute path of the repository, where the paths in `method` start.
    pub root: PathBuf,
    /// The place of the evidence for the stack; `None` if the user names it.
    pub origin: Option<Origin>,
    pub evidence: DeployEvidence,
    /// The one-based line of the comment in the last stack file that describes the deploy.
    pub comment: Option<usize>,
    /// Whether the settings list the stack, and say with `discover = false` that their list is complete.
    pub is_in_complete_list: bool,
    /// The tool that deploys, and what the repository tells it.
    pub method: DeployMethod,
    /// The ways in which the repository deploys the stack.
    pub routes: Vec<DeployRoute>,
    /// What each of those ways exports.
    pub exports: Vec<Arc<CommandExports>>,
    /// The files of its repository, and those that the scripts read.
    pub overview: Arc<RepositoryOverview>,
    /// Whether the search has found other stacks too.
    pub has_other_stacks: bool,
    /// Whether `deployed-with` in its entry would remove the doubts about what Docker gets.
    pub is_settled_by_tool: bool,
    /// The names of all stacks of its repository.
    pub repository_names: Arc<DeployedNames>,
    /// The names of the files in which it is saved on its way to Docker.
    pub saved_as: Vec<String>,
    /// Env files that the user names. Each line must be `NAME=value`.
    pub env_files: Vec<PathBuf>,
    /// Env files that a deploy script sources. Lines that only a shell understands are skipped.
    pub sourced_env_files: Vec<PathBuf>,
    /// The absolute paths of the env files that the repository lacks, and whose values `method` has nevertheless.
    pub followed_env_files: Vec<PathBuf>,
    /// On the old side of a comparison, the values that replace those of the shell.
    pub shell_values: BTreeMap<String, String>,
    /// Variables whose values only the deploy knows.
    pub deploy_time_variables: DeployTimeVariables,
    /// The inputs that cannot be seen from the repository.
    pub unknown: UnknownDeployInputs,
    /// What the settings say happens to the files. It also holds if all inputs are known.
    pub rendering: RenderingSettings,
    /// The `variables` of the stack's entry in the settings. They are among those of `method` too.
    pub listed_variables: BTreeMap<String, String>,
    /// The inventory that this entry names.
    pub listed_nodes: Option<ListedNodes>,
    /// The value of `strict` in that entry.
    pub listed_strict: Option<bool>,
    /// The signs of a second node in the repository.
    pub node_signs: NodeSigns,
}

/// The absolute path of the inventory of one stack, or `None` if the stack is to have none.
#[derive(Clone, Debug)]
pub struct ListedNodes(pub Option<PathBuf>);

impl DeploySource {
    /// Describes the deploy of a `stack` that discovery found in a repository. All paths are absolute.
    ///
    /// Three sources are applied in turn, and a later one wins: what discovery learned from scripts, the general
    /// settings in `configuration`, and the stack's own entry in the settings file.
    pub(super) fn found(
        project: &Project,
        stack: &StackDefinition,
        configuration: Option<&ProjectSettings>,
    ) -> Self {
        let absolute = |paths: &[String]| -> Vec<PathBuf> {
            paths.iter().map(|path| project.path(path)).collect()
        };
        let is_from_settings = matches!(stack.from, Origin::Settings { .. });
        let facts = project.facts(stack);

        // There are two kinds of env files: those that the settings name, and those that a script sources, as in
        // `. ./prod.env`. `stack.env_files` has the kind that belongs to the place which defines the stack. If that is
        // the settings, a script can still deploy the stack, and `facts.sourced` has the files that it sources.
        let named_env_files =
            if is_from_settings { absolute(&stack.env_files) } else { Vec::new() };
        let sourced_env_files =
            if is_from_settings { absolute(&facts.sourced) } else { absolute(&stack.env_files) };
        let mut source = Self {
            node_signs: project.node_signs(stack, &facts),
            environment: DeployEnvironment::of(stack, &facts),
            files: absolute(&stack.files),
            parts: facts.parts.iter().map(|path| project.path(path)).collect(),
            name: stack.name.clone(),
            id: Some(facts.id),
            qualifier: facts.qualifier,
            sourced_env_files,
            env_files: named_env_files,
            deploy_time_variables: stack.given.clone(),
            unknown: facts.unknown,
            root: project.root.clone(),
            method: facts.method,
            routes: facts.routes,
            exports: facts.exports,
            overview: Arc::clone(&project.overview),
            has_other_stacks: project.stacks.len() > 1,
            is_settled_by_tool: facts.is_settled_by_tool,
            repository_names: Arc::clone(&project.names),
            saved_as: facts.saved_as,
            evidence: facts.evidence,
            comment: facts.comment,
            origin: Some(stack.from.clone()),
            ..Self::default()
        };

        if let Some(configuration) = configuration {
            source.configure(configuration);
        }
        if let Some(file) = stack.files.first() {
            // If this is the old side of a comparison, the new side's placeholders apply too: a commit that
            // declares `__TAG__` as a placeholder only describes what the deploy has done all along.
            source.rendering.placeholders.extend(project.declarations.later_placeholders(file));
            // With `discover = false`, the settings are the complete list of stacks.
            source.is_in_complete_list =
                is_from_settings && project.declarations.are_complete_at(file);
        }

        if let Some(settings_entry) = facts.entry {
            let method = &mut source.method;
            let overrides = settings_entry.deploy;
            method.tool = overrides.tool.or(method.tool);
            method.flags = overrides.flags.or(method.flags);
            source.listed_variables.extend(overrides.variables);
            method.variables.extend(source.listed_variables.clone());
            source.rendering.rewritten_by = overrides.rewritten_by;
            source.listed_strict = overrides.strict;
            // With `strict = false`, the deploy may set further variables, and may have files that Git ignores or that
            // are outside the repository.
            if overrides.strict == Some(false) {
                source.unknown.variables = true;
                source.unknown.files.repository = Some(project.root.clone());
            }
            // `given-files` are missing or empty until the deploy.
            let given = overrides.given_files.iter().map(|it| settings_entry.folder.join(it));
            source.unknown.files.given = given.map(|it| disk::normalize_path(&it)).collect();
            // `nodes = ""` says that this stack has no inventory.
            let inventory_path = |path: String| {
                (!path.is_empty()).then(|| disk::normalize_path(&settings_entry.folder.join(path)))
            };
            source.listed_nodes = overrides.nodes.map(|path| ListedNodes(inventory_path(path)));
        }
        source.add_dotenv_of_compose(project, stack);
        source
    }

    /// Whether a script is known to pass these very files to `docker stack deploy`.
    pub fn is_given_to_docker(&self) -> bool {
        !self.routes.is_empty()
            && self.method.tool == Some(Tool::Docker)
            && self.unknown.steps.is_empty()
    }

    /// Adds what the general settings say about every deploy.
    pub(super) fn configure(&mut self, ProjectSettings { file, deploys }: &ProjectSettings) {
        self.deploy_time_variables
            .names
            .extend(file.settings.given.iter().map(|it| it.value.clone()));
        self.method.tool = deploys.tool.or(self.method.tool);
        self.rendering.placeholders.extend(deploys.placeholders.iter().cloned());
    }

    /// Adds the `.env` that Compose reads by default, if only the settings say that Compose renders the stack.
    fn add_dotenv_of_compose(&mut self, project: &Project, stack: &StackDefinition) {
        let is_declared = self.method.is_rendered_by_compose() && self.method.pipeline.is_none();
        if !is_declared || !self.sourced_env_files.is_empty() || !self.env_files.is_empty() {
            return;
        }

        let dotenv = path::join(stack.files.first().map_or("", |it| path::folder(it)), ".env");
        if project.overview.files.binary_search(&dotenv).is_ok() {
            self.sourced_env_files.push(project.path(&dotenv));
        }
    }
}
