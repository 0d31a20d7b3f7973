//! Derives a deploy from another one, for a command that asks about other files, another name or other variables.

use std::path::{Path, PathBuf};
use std::sync::Arc;

use swarm_plan_core::source::Files;
use swarm_plan_core::stack::environment::DeployTimeVariables;
use swarm_plan_core::stack::unknown::{UnknownDeployInputs, UnknownDeployment};
use swarm_plan_lint::analysis::settings::Levels;
use swarm_plan_lint::deploy_tools::{ReleaseMode, Tool};

use crate::deploy::lookups::ImageLookups;
use crate::deploy::{AbsentEnvFiles, DeploySource, InputError, RunOptions, StackDeploy, full_path};
use crate::repository::discovery::{DeployEvidence, Inventories, Project, ProjectSettings};

impl StackDeploy {
    /// Deploys other stack files in the same way.
    pub fn with_files(mut self, files: Vec<PathBuf>) -> Self {
        self.own_source().files = files;
        self
    }

    /// Deploys the files of `-c`. The options can give the stack other variables than any of its environments has.
    pub fn with_given_files(mut self, files: Vec<PathBuf>) -> Self {
        self.options.strict = true;
        self.own_source().qualifier = None;
        self.with_known_inputs().with_files(files)
    }

    /// Uses the `text` that was exported from a running stack instead of reading the stack file.
    pub fn with_export(mut self, text: Arc<str>) -> Self {
        self.own_source().exported = Some(text);
        self
    }

    /// Uses another stack name, which is no more certain than the previous one.
    pub fn with_name(mut self, name: String) -> Self {
        self.own_source().name = Some(name);
        self
    }

    /// Uses the stack name that the user states.
    pub fn with_stated_name(mut self, name: String) -> Self {
        let unknown = &mut self.own_source().unknown;
        unknown.name = false;
        unknown.is_name_inferred = false;
        self.with_name(name)
    }

    /// Adds env files, which take precedence over the others.
    pub fn with_env_files(mut self, files: &[PathBuf]) -> Self {
        if !files.is_empty() {
            let own = &mut self.own_source().env_files;
            own.retain(|it| !files.contains(it));
            own.extend_from_slice(files);
        }
        self
    }

    /// Changes which variables are set only at deploy time.
    pub fn with_given(mut self, given: DeployTimeVariables) -> Self {
        self.own_source().deploy_time_variables = given;
        self
    }

    /// Treats all variables as unknown, for comparing with a deploy that ran elsewhere.
    pub fn with_unknown_variables(mut self) -> Self {
        self.options.has_unknown_variables = true;
        self.own_source().deploy_time_variables.others = true;
        self
    }

    /// Adapts the deploy to `diff --script`, which writes a script that releases the stack in steps. That script takes
    /// the place of `docker stack deploy`, so it has the variables of this shell and not those of a discovered script.
    pub fn with_release_script(mut self) -> Self {
        self.options.has_only_given_variables = true;
        let method = &mut self.own_source().method;
        method.waits_for_tasks = false;
        method.release = ReleaseMode::StepsOfThisRun;
        // If the repository deploys the stack in another way, the other facts about that command still apply.
        if !self.is_deployed_by_script() {
            return self;
        }

        // The repository deploys with `diff --script`, so assume that this run is that deploy. Earlier steps, such as
        // `docker stack rm`, have then already happened, and the files go to Docker as they are.
        self.options.strict = true;
        let method = &mut self.own_source().method;
        method.tool = Some(Tool::Docker);
        method.pipeline = None;
        method.removal = None;
        method.working_dir = None;
        method.interpolates_twice = false;
        self.with_known_inputs()
    }

    /// Returns a copy without the variables that discovery has found in scripts and in the env files that they load.
    pub(super) fn without_discovered_variables(&self) -> Self {
        let mut deploy = self.clone();
        deploy.options.has_only_given_variables = false;
        let source = deploy.own_source();
        source.sourced_env_files.clear();
        source.deploy_time_variables = DeployTimeVariables::default();
        source.unknown.variables = false;
        source.method.variables.clone_from(&source.listed_variables);
        source.method.loaded_env_files = Arc::default();
        source.method.lost_variables.clear();
        deploy
    }

    /// Reads the env files that the deploy loads and the repository lacks, as the deploy would on this machine.
    pub fn with_absent_env_files(mut self) -> Self {
        self.options.absent_env_files = AbsentEnvFiles::Read;
        let DeploySource { method, deploy_time_variables: given, .. } = self.own_source();
        given.others = method.loaded_env_files.sequence.has_unknown_source(given.others);
        self
    }

    /// Counts unknown inputs as absent.
    pub fn into_strict(mut self) -> Self {
        self.options.strict = true;
        self.own_source().deploy_time_variables.others = false;
        self
    }

    /// Treats all inputs as known, as for files that the user names: a variable that this process
    /// lacks is unset, and an absent file is missing. A template keeps its placeholders.
    pub fn with_known_inputs(mut self) -> Self {
        let is_name_inferred = self.is_name_inferred();
        self.options.has_known_inputs = true;

        let source = self.own_source();
        // `is_complete` lets rules infer a single node from a repository that shows no sign of a second one. That says
        // nothing about a file that the repository doesn't deploy.
        source.node_signs.is_complete = source.evidence == DeployEvidence::Deployed;
        // The guesses about what the deploy supplies are dropped. What stays is true whoever names the files.
        let guessed = std::mem::take(&mut source.unknown);
        source.unknown = UnknownDeployInputs {
            // Advice must still not harm the other deploys that use this name or these files.
            is_name_inferred,
            namesake: guessed.namesake,
            is_reused: guessed.is_reused,
            // Known values don't show that the files belong together.
            deployment: guessed.deployment.filter(|it| *it == UnknownDeployment::GuessedMerge),
            // Nobody deploys a template with its placeholders.
            is_template: guessed.is_template,
            substitution_markers: if guessed.is_template {
                guessed.substitution_markers
            } else {
                Vec::new()
            },
            ..UnknownDeployInputs::default()
        };
        self
    }

    /// Leaves out the env files that Git does not store in `tree`, and the values that come from them.
    pub(crate) fn with_committed_values(mut self, tree: &dyn Files) -> Self {
        let is_stored = |path: &Path| tree.is_tracked(path) && !tree.is_ignored(path);
        let DeploySource { env_files, sourced_env_files: sourced, method, root, .. } =
            self.own_source();
        env_files.retain(|it| is_stored(&full_path(it)));
        sourced.retain(|it| is_stored(&full_path(it)));
        Arc::make_mut(&mut method.loaded_env_files)
            .values
            .retain(|_, (file, _)| is_stored(&root.join(&*file)));
        self
    }

    /// Drops the variables and objects that only other stacks use, and some facts about all scripts, so that two
    /// versions of a deploy can be compared without them. `may_use` says whether this stack may use a given name.
    ///
    /// For example, an edit of `export BLOG_TAG=2` is then no difference for a stack that never mentions `BLOG_TAG`.
    pub(crate) fn used_part(mut self, may_use: impl Fn(&str) -> bool) -> Self {
        let used = self.own_source();
        used.deploy_time_variables.names.retain(|name| may_use(name));
        used.method.variables.retain(|name, _| may_use(name));
        used.method.computed_variables.retain(|name| may_use(name));
        used.method.read_variables.retain(|name| may_use(name));
        used.method.ci_secrets.retain(|name| may_use(name));
        used.method.lost_variables.retain(|it| may_use(&it.name));
        used.method.created_objects.retain(|(_, name)| may_use(name));
        used.method.builds.networks.retain(|it| may_use(&it.name));
        used.method.builds.network_volumes.retain(|it| may_use(&it.name));
        used.method.builds.recreated.retain(|it| may_use(&it.name));
        Arc::make_mut(&mut used.method.loaded_env_files).values.retain(|name, _| may_use(name));

        // These describe all scripts of the repository. They can change a stack's findings, but not its specs.
        used.method.builds.all = Arc::default();
        used.method.builds.pushed = Arc::default();
        used.method.builds.created = Arc::default();
        used.method.builds.network_sizes = Arc::default();
        used.method.builds.network_mtus = Arc::default();
        used.method.builds.rewritten = Arc::default();
        used.unknown.files.created.clear();
        used.unknown.files.guessed.clear();
        self
    }

    /// Forgets the command of an earlier commit, because none is known to deploy the stack among today's `files`.
    pub(crate) fn without_command(mut self, files: &dyn Files) -> Self {
        let source = self.own_source();
        source.evidence = DeployEvidence::Resembles;
        source.routes.clear();
        // The inventory named in the old settings would override today's inventory.
        source.listed_nodes = None;

        // An env file that the change deletes can no longer be read.
        source.sourced_env_files.retain(|it| files.size(it).is_ok());
        source.env_files.retain(|it| files.size(it).is_ok());
        // Without the old command and its `-c base.yml -c prod.yml`, merging the files is only a guess.
        if source.files.len() > 1 {
            source.unknown.deployment = Some(UnknownDeployment::GuessedMerge);
        }
        self
    }

    /// Applies the settings. The paths of the stack files must still be absolute.
    pub fn configured(mut self, configuration: Option<&ProjectSettings>) -> Self {
        if let Some(configuration) = configuration {
            self.own_source().configure(configuration);
            self.options.configure(configuration, &self.source.files);
        }
        self
    }

    /// Returns this deploy with the settings and the node inventory that apply to it in the tree `files`, such as an
    /// earlier commit. Its paths must be absolute. Fails if the settings cannot be read.
    pub(crate) fn configured_in(
        self,
        project: &mut Project,
        inventories: &mut Inventories,
        files: &dyn Files,
    ) -> Result<Self, InputError> {
        let directory = self.directory()?;
        let configuration = project.configuration(&directory, files)?;
        // Clear the previous settings file with its levels and baseline, since this tree may have none to replace it.
        let options = RunOptions {
            levels: Levels::default(),
            settings: None,
            baseline: None,
            ..self.options
        };
        let mut deploy = Self { options, ..self }.configured(configuration.as_deref());
        deploy.find_nodes(&directory, inventories, files);
        Ok(deploy)
    }

    /// Replaces each path that reports show, for example by a relative one.
    pub fn map_paths(mut self, shown: impl Fn(PathBuf) -> PathBuf) -> Self {
        let DeploySource { files, sourced_env_files: sourced, env_files, .. } = self.own_source();
        for path in files.iter_mut().chain(sourced).chain(env_files) {
            *path = shown(std::mem::take(path));
        }
        self
    }

    /// Returns a copy without an inventory, a swarm or image lookups, for callers that only need the stack.
    pub fn without_nodes(&self) -> Self {
        let deploy = self.without_lookups();
        Self { swarm: deploy.swarm.without_nodes(), ..deploy }
    }

    /// Returns a copy that looks up no images.
    pub(crate) fn without_lookups(&self) -> Self {
        let mut deploy = self.clone();
        deploy.options.lookups = ImageLookups::default();
        deploy
    }
}
