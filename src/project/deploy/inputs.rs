//! The inputs of a deploy after they are read, and the specs and findings that follow from them.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::path::PathBuf;
use std::sync::{Arc, Mutex};

use swarm_plan_core::cluster::{self, Cluster};
use swarm_plan_core::hidden::{self, Redactions};
use swarm_plan_core::source::{Files, SourceId, Sources};
use swarm_plan_core::stack::Stack;
use swarm_plan_core::stack::environment::{DeployTimeVariables, Environment};
use swarm_plan_core::swarm::convert::Existing;
use swarm_plan_lint::analysis::PreparationDepth;
use swarm_plan_lint::analysis::gaps::FileGap;
use swarm_plan_lint::analysis::{
    self, Analysis, AnalyzedDeploy, ContentLoading, DeployContext, Request,
};
use swarm_plan_lint::masking::mask::stream;

use crate::deploy::{SharedFileSource, StackDeploy};
use crate::repository::discovery::Origin;
use crate::repository::disk::{self, Disk, normalize_path};

/// The file system of a deploy: the disk, a revision, or the buffers of an editor.
#[derive(Clone)]
pub struct SharedFiles(pub SharedFileSource);

impl Default for SharedFiles {
    fn default() -> Self {
        Self(Arc::new(Disk))
    }
}

impl fmt::Debug for SharedFiles {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("SharedFiles")
    }
}

/// A deploy whose files have been read, but whose stack has not been parsed and merged.
///
/// Where a [`StackDeploy`] has the paths `stack.yml`, `prod.env` and `nodes.yml`, this type has the text of the first
/// in `sources`, the variables of the second in `environment`, and the nodes of the third in `cluster`. Files that
/// the stack itself names, such as an `env_file`, are read later through `disk`.
///
/// [`StackDeploy::read_from`] builds it, and [`Self::context`] lends it to the analysis as a [`DeployContext`].
#[derive(Clone, Debug, Default)]
pub struct DeployInputs {
    pub deploy: StackDeploy,
    /// That deploy with the values of its ignored env files, if any were read. It is kept apart, so that those values never
    /// pass for committed ones when `deploy` is read again.
    pub local_deploy: Option<StackDeploy>,
    /// The content of the stack files, followed by that of the inventory.
    pub sources: Sources,
    /// The stack files, in the order in which they are merged.
    pub files: Vec<SourceId>,
    /// The name of the stack, which may be a guess.
    pub name: String,
    pub environment: Environment,
    /// The variables in the env files that the deploy reads, and that Git ignores.
    pub ignored_values: Arc<BTreeMap<String, String>>,
    /// The absolute directory that relative paths in the stack start from.
    pub working_dir: PathBuf,
    /// The files that the stack names.
    pub disk: SharedFiles,
    /// The nodes and what runs on them, if known.
    pub cluster: Option<Arc<Cluster>>,
    /// The mistakes in the inventory.
    pub inventory: Vec<cluster::Problem>,
    /// Whether the stack files mention a property of nodes that `docker node ls` lacks, such as a label.
    pub needs_node_details: bool,
    /// The networks, secrets and configs that exist when the deploy starts.
    pub existing: Existing,
    /// The lines of the deploy's env files that are not followed.
    pub given_up: Vec<FileGap>,
    /// Whether the language server reads the deploy. It does not have the variables of the deploy.
    pub in_editor: bool,
}

impl DeployInputs {
    /// Returns a copy of these inputs for another swarm.
    pub fn with_cluster(&self, cluster: Cluster) -> Self {
        let existing = self.deploy.existing_in(Some(&cluster));
        let mut deploy = self.deploy.clone();
        deploy.swarm.in_swarm = None;
        Self {
            deploy,
            cluster: Some(Arc::new(cluster)),
            inventory: Vec::new(),
            existing,
            ..self.clone()
        }
    }

    /// Returns a copy in which every variable that is not set here is unknown, for comparing with a
    /// deploy that runs elsewhere.
    pub fn with_unknown_variables(&self) -> Self {
        let given = DeployTimeVariables { others: true, ..self.environment.given().clone() };
        Self { environment: self.environment.with(given), ..self.clone() }
    }

    /// The file system that the deploy was read from.
    pub fn tree(&self) -> &(dyn Files + Send + Sync) {
        let SharedFiles(files) = &self.disk;
        &**files
    }

    /// The deploy whose variables `environment` has.
    pub(super) fn loading_deploy(&self) -> &StackDeploy {
        self.local_deploy.as_ref().unwrap_or(&self.deploy)
    }

    /// The size of the stack files in bytes.
    pub(super) fn size(&self) -> usize {
        self.files.iter().map(|it| self.sources.get(*it).text.len()).sum()
    }

    /// Whether the nodes of `inventory` can have properties that were not read: because of a mistake in it, or because
    /// this stack asks for something that `docker node ls` does not print.
    pub fn misses_details_in(&self, inventory: &Self) -> bool {
        inventory.inventory.iter().any(|it| it.kind.loses_value())
            || (inventory.deploy.swarm.inventory.reported.is_node_table && self.needs_node_details)
    }

    /// The request that analyzes this deploy.
    pub fn request(&self) -> Request<'_> {
        Request {
            files: &self.files,
            working_dir: &self.working_dir,
            environment: &self.environment,
            disk: self.tree(),
            levels: &self.deploy.options.levels,
            stack_name: &self.name,
            existing: &self.existing,
            cluster: self.cluster.as_deref(),
            inventory: &self.inventory,
        }
    }

    /// Borrows these inputs as the argument for [`analysis::prepare`], which parses the stack and converts it to specs.
    ///
    /// The result has the settings of an ordinary check. Callers override single fields, as in
    /// `DeployContext { loaded: Some(…), ..inputs.context() }`.
    pub fn context(&self) -> DeployContext<'_> {
        let deploy = &self.deploy;
        DeployContext {
            request: self.request(),
            neighbors: &deploy.swarm.neighbors,
            inventory_facts: &deploy.swarm.inventory,
            method: &self.loading_deploy().source.method,
            command_location: match &deploy.source.origin {
                Some(Origin::Deployed { path, line }) => Some((path, *line)),
                _ => None,
            },
            swarm: deploy.swarm_selection(),
            running_proxies: deploy.swarm.live.as_ref().map(|it| &it.proxies),
            variable_origins: Some(self),
            flags: deploy.flags(),
            // Read the content of configs and secrets only if it is compared with something.
            contents: ContentLoading::IfCompared,
            in_swarm: deploy.swarm.in_swarm.as_ref(),
            // This says that the nodes are those for which `in_swarm` was made. It does not hold for other nodes.
            can_reuse_simulation: true,
            is_inventory_half_read: self.misses_details_in(self),
            wrong_swarm: deploy.swarm.wrong_swarm.as_deref(),
            // With `--live`, the nodes come from the running swarm, and not from this file.
            inventory_path: deploy.swarm.nodes.as_deref().filter(|_| deploy.swarm.live.is_none()),
            node_signs: deploy.source.node_signs,
            // No parsed stack is at hand, so `prepare` parses the files.
            loaded: None,
            // The editor cannot wait for Git.
            history: (!self.in_editor).then_some(self),
            is_export: deploy.source.exported.is_some(),
            shows_release: true,
            // The greatest depth also finds the secrets that a report has to mask.
            depth: PreparationDepth::Secrets,
        }
    }

    /// Like [`DeployInputs::context`], for a deploy to another swarm than the one that was read.
    pub fn context_on<'a>(&'a self, cluster: &'a Cluster) -> DeployContext<'a> {
        let request = Request { cluster: Some(cluster), ..self.request() };
        DeployContext { request, can_reuse_simulation: false, ..self.context() }
    }

    /// Returns the sources to prepare this deploy with, and the value for [`DeployContext::loaded`]. `parsed` is the
    /// stack if it has been loaded.
    pub(crate) fn to_prepare(
        &self,
        parsed: Option<(Sources, Stack)>,
    ) -> (Sources, Mutex<Option<Stack>>) {
        let (sources, stack) = parsed.unzip();
        (sources.unwrap_or_else(|| self.sources.clone()), Mutex::new(stack))
    }

    /// Runs the rules. `sources` is a copy of [`DeployInputs::sources`], which fixes can have edited.
    pub fn findings(&self, sources: &mut Sources) -> AnalyzedDeploy {
        analysis::findings_of(vec![(sources, self.context())]).pop().unwrap_or_default()
    }

    /// Like [`DeployInputs::findings`], for the trial of a fix.
    ///
    /// Fixed files differ from a running swarm, but the history of that has no bearing on the fix, and is not read.
    pub fn analyze(&self, sources: &mut Sources) -> Analysis {
        let context = DeployContext { history: None, ..self.context() };
        Analysis::of(analysis::findings_of(vec![(sources, context)]).pop().unwrap_or_default())
    }

    /// Merges the stack files as the deploy does, without running any rule.
    pub fn load(&mut self) -> Stack {
        self.with_sources(|inputs, sources| analysis::load(sources, &inputs.request(), true))
    }

    /// Like [`DeployInputs::load`], but does not interpolate variables.
    pub fn load_uninterpolated(&mut self) -> Stack {
        self.with_sources(|inputs, sources| analysis::load(sources, &inputs.request(), false))
    }

    /// Finds the secrets of a prepared stack, which no output may show, and hides them in the streams of the program.
    pub fn secrets(&self, sources: &Sources, stack: &Stack) -> Redactions {
        let hidden = hidden::hidden(sources, stack, &self.environment);
        stream::add_located(sources, &hidden);
        hidden
    }

    /// The absolute paths of the files of a stack's configs and secrets.
    pub fn object_files(&self, stack: &Stack) -> BTreeSet<PathBuf> {
        let objects = stack.configs.iter().chain(&stack.secrets);
        let files = objects.filter_map(|it| it.value.file.as_ref());
        let directory = self.working_dir.join(&stack.working_dir);
        files.map(|file| normalize_path(&directory.join(&file.value))).collect()
    }

    /// The absolute paths of the env files of a stack's services, including those that are missing.
    pub fn service_env_files(&self, stack: &Stack) -> BTreeSet<PathBuf> {
        let files = stack.services.iter().flat_map(|it| it.value.env_file.iter());
        // A deploy tool can have a working directory of its own.
        let directory = self.working_dir.join(&stack.working_dir);
        files.map(|file| normalize_path(&directory.join(&file.value))).collect()
    }

    /// The absolute paths of the files without which a stack cannot be deployed.
    pub fn needed_files(&self, stack: &Stack) -> BTreeSet<PathBuf> {
        let own = self.deploy.source.files.iter().chain(self.deploy.all_env_files());
        let own = own.filter_map(|it| disk::absolute(it).ok()).map(|it| normalize_path(&it));
        own.chain(self.object_files(stack)).chain(self.service_env_files(stack)).collect()
    }

    /// Lends the sources mutably while the other fields stay readable.
    pub(crate) fn with_sources<T>(&mut self, work: impl FnOnce(&Self, &mut Sources) -> T) -> T {
        let mut sources = std::mem::take(&mut self.sources);
        let result = work(self, &mut sources);
        self.sources = sources;
        result
    }
}
