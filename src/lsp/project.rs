//! Finds the stacks that open documents belong to, with the same discovery as `check`.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, PoisonError};
use std::time::{Duration, Instant};

use swarm_plan_core::source::{Files, Span};
use swarm_plan_core::stack::environment::Environment;

use crate::deploy::Memory;
use crate::deploy::{StackDeploy, Texts, Workspace};
use crate::lsp::convert::clean;
use crate::lsp::files::{Document, Overlay, is_folder};
use crate::lsp::neighbors;
use crate::repository::disk;
use crate::repository::disk::discover::{self, Kind};
use crate::repository::project::{
    Configuration, DeployId, Deployment, Inventories, Project, SettingsFile, Tree,
    is_named_inventory, root_of,
};

pub(super) use crate::repository::project::NAME as SETTINGS;

/// A stack to check, or an inventory to check without a stack.
#[derive(Clone, Debug)]
pub(super) struct Job {
    pub key: Key,
    pub deploy: StackDeploy,
    /// The path of the settings file that applies to the job.
    pub settings: Option<PathBuf>,
}

/// The identity of a job, used as the key of cached results.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Key {
    /// The stack files. Empty if only the inventory is checked.
    pub files: Vec<PathBuf>,
    /// The stack name, which is needed because the same files can be deployed as several stacks.
    pub name: Option<String>,
    pub nodes: Option<PathBuf>,
    /// Tells apart the deploys that differ only in their variables or targets.
    pub id: Option<DeployId>,
}

/// The role of an open document, which determines the features it gets.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Role {
    Stack,
    /// A file that looks like a stack by its name, language or contents, but is not yet part of
    /// one.
    Draft,
    Inventory,
    Settings,
    Nothing,
}

/// The language ids that editors use only for Compose files.
const LANGUAGES: &[&str] = &["dockercompose", "docker-compose", "yaml.docker-compose"];

/// A cache of the projects that contain the open documents.
#[derive(Clone, Debug, Default)]
pub(super) struct Projects {
    /// The settings file to use instead of the nearest one.
    pub settings: Option<PathBuf>,
    /// The working directory for documents that have no path.
    pub folder: PathBuf,
    /// The editor's workspace folders. They are searched recursively even if they are not
    /// repositories.
    pub folders: Vec<PathBuf>,
    /// The inventory set in the editor's configuration, which overrides all others.
    pub nodes: Option<String>,
    /// The projects discovered so far, by root directory.
    cache: Arc<Mutex<BTreeMap<PathBuf, CachedProject>>>,
    inventories: Arc<Mutex<Inventories>>,
    /// The inventories and the neighboring stacks that earlier checks have parsed.
    memory: Arc<Memory>,
    /// It is replaced after each change, so that a check of older documents cannot add to it.
    pub current: Arc<Current>,
}

/// The results that hold until the next change to any file.
#[derive(Debug, Default)]
pub(super) struct Current {
    /// A project without stacks, which reads each settings file once.
    settings: Mutex<Option<Project>>,
    pub related: neighbors::Cache,
}

/// A project and the time that its discovery took.
#[derive(Clone, Debug)]
struct CachedProject {
    project: Arc<Project>,
    discovery_time: Duration,
}

/// Projects that take longer than this to discover are not rediscovered after each edit.
const MAX_REDISCOVERY_TIME: Duration = Duration::from_millis(20);

impl Projects {
    pub(super) fn new(settings: Option<PathBuf>, folder: PathBuf) -> Self {
        Self { settings, folder, ..Self::default() }
    }

    /// Clears the cache, because files may have been added, changed or removed.
    pub(super) fn forget(&mut self) {
        self.current = Arc::default();
        self.cache.lock().unwrap_or_else(PoisonError::into_inner).clear();
        self.forget_inventories();
    }

    fn forget_inventories(&self) {
        *self.inventories.lock().unwrap_or_else(PoisonError::into_inner) = Inventories::default();
    }

    /// Invalidates the cache after an edit to `path`, which can change the set of stacks.
    ///
    /// A project that is slow to discover is kept if `path` is one of its stack files. The file is
    /// then assumed to remain a stack while the user types.
    pub(super) fn invalidate_after_edit(&mut self, path: &Path) {
        self.current = Arc::default();
        let mut cache = self.cache.lock().unwrap_or_else(PoisonError::into_inner);
        cache.retain(|_, it| {
            it.discovery_time > MAX_REDISCOVERY_TIME
                && it.project.stacks_with(path).next().is_some()
        });
        drop(cache);
        if is_named_inventory(path) {
            self.forget_inventories();
        }
    }

    /// Returns the project root for `folder` and whether that root is a git repository. The root is
    /// the enclosing repository, or else the outermost workspace folder that contains `folder`, or
    /// else `folder` itself.
    pub(super) fn root(&self, folder: &Path, files: &Overlay) -> (PathBuf, bool) {
        let top = root_of(folder, files);
        let is_repository = is_folder(&top.join(".git"));
        let opened = self.folders.iter().filter(|it| folder.starts_with(it));
        let opened = opened.min_by_key(|it| it.as_os_str().len()).filter(|_| !is_repository);
        (opened.cloned().unwrap_or(top), is_repository)
    }

    /// Returns the project that contains `folder`, discovering it if it is not cached. The project
    /// is empty if its settings cannot be read.
    pub(super) fn project_at(&self, folder: &Path, files: &Overlay) -> Arc<Project> {
        let (root, is_repository) = self.root(folder, files);
        let mut cache = self.cache.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(it) = cache.get(&root) {
            return Arc::clone(&it.project);
        }
        let started = Instant::now();
        // Recurse only in a repository or a workspace folder. Any other root could contain the
        // whole disk.
        let is_recursive = is_repository || self.folders.contains(&root);
        let found = if is_recursive { disk::walk::files(&root) } else { disk::walk::beside(&root) };
        let mut paths = found.0;
        // Include new files that have not been saved yet.
        let opened = files.open_below(&root).filter(|it| is_recursive || !it.contains('/'));
        paths.extend(opened);
        paths.sort_unstable();
        paths.dedup();
        let tree = Tree::new(root.clone(), paths, files);
        let project = Arc::new(Project::open(&tree, self.settings.clone()).unwrap_or_default());
        let it = CachedProject { project: Arc::clone(&project), discovery_time: started.elapsed() };
        cache.insert(root, it);
        project
    }

    /// Returns the settings that apply to a file.
    pub(super) fn settings(&self, path: &Path, files: &Overlay) -> Option<Arc<SettingsFile>> {
        self.configuration(path, files).map(|it| it.file.clone())
    }

    fn configuration(&self, path: &Path, files: &Overlay) -> Option<Arc<Configuration>> {
        let mut project = self.current.settings.lock().unwrap_or_else(PoisonError::into_inner);
        let project = project.get_or_insert_with(|| Project::of_settings(self.settings.clone()));
        project.configuration(&self.folder_of(path), files).ok().flatten()
    }

    /// Returns the path at which to create a settings file for `path`, in the project root.
    pub(super) fn default_settings_path(&self, path: &Path, files: &Overlay) -> PathBuf {
        self.root(&self.folder_of(path), files).0.join(SETTINGS)
    }

    pub(super) fn folder_of(&self, path: &Path) -> PathBuf {
        let folder = path.parent().filter(|it| it.is_absolute());
        folder.unwrap_or(&self.folder).to_owned()
    }

    /// Returns the inventory for a stack file: the one set in the editor, or else the one that
    /// `check` would use.
    fn nodes(
        &self,
        file: &Path,
        settings: Option<&SettingsFile>,
        files: &Overlay,
    ) -> Option<PathBuf> {
        self.named_nodes(file).or_else(|| {
            let mut cache = self.inventories.lock().unwrap_or_else(PoisonError::into_inner);
            cache.of(&self.folder_of(file), settings, files)
        })
    }

    /// Resolves the inventory set in the editor. A relative path starts at the innermost workspace
    /// folder that contains `file`.
    fn named_nodes(&self, file: &Path) -> Option<PathBuf> {
        let named = self.nodes.as_ref()?;
        if let Some(rest) = named.strip_prefix('~').filter(|it| it.starts_with(['/', '\\'])) {
            return Some(clean(&std::env::home_dir()?.join(&rest[1..])));
        }
        let enclosing = self.folders.iter().filter(|it| file.starts_with(it));
        let enclosing = enclosing.max_by_key(|it| it.as_os_str().len()).or(self.folders.first());
        Some(clean(&enclosing.unwrap_or(&self.folder).join(named)))
    }

    /// Classifies an open document.
    pub(super) fn role(&self, document: &Document, files: &Overlay) -> Role {
        let path = &document.path;
        let Some(name) = path.file_name() else { return Role::Nothing };
        if name == SETTINGS || Some(path) == self.settings.as_ref() {
            return Role::Settings;
        }
        let project = self.project_at(&self.folder_of(path), files);
        if project.stacks_with(path).next().is_some() {
            return Role::Stack;
        }
        let nodes = || self.settings(path, files).and_then(|it| it.nodes());
        if is_named_inventory(path) || self.named_nodes(path).or_else(nodes).as_ref() == Some(path)
        {
            return Role::Inventory;
        }
        let has_compose_language = LANGUAGES.contains(&document.language.as_str());
        let kind = discover::kind_of(name);
        let holds = |kind| discover::reason_to_pass(&document.text, kind).is_none();
        match kind {
            Some(_) => Role::Draft,
            None if has_compose_language || holds(Kind::Stack) => Role::Draft,
            None => Role::Nothing,
        }
    }

    /// Returns the jobs to check while `document` is open.
    pub(super) fn jobs(&self, document: &Document, files: &Overlay) -> Vec<Job> {
        let path = &document.path;
        match self.role(document, files) {
            Role::Stack => self.stacks_of(path, files),
            Role::Inventory => {
                let StackDeploy { levels, settings, .. } = self.alone(path, files).deploy;
                let nodes = Some(path.clone());
                let job =
                    Job::of(StackDeploy { settings, levels, nodes, ..StackDeploy::default() });
                let stacks = self.all(path, files);
                let served = stacks.into_iter().filter(|it| it.key.nodes.as_ref() == Some(path));
                std::iter::once(job).chain(served).collect()
            }
            Role::Settings => {
                let all = self.all(path, files).into_iter();
                all.filter(|it| it.settings.as_ref() == Some(path)).collect()
            }
            Role::Draft | Role::Nothing => Vec::new(),
        }
    }

    /// Returns a job for every stack in the project that contains `path`.
    pub(super) fn all(&self, path: &Path, files: &Overlay) -> Vec<Job> {
        let project = self.project_at(&self.folder_of(path), files);
        project.stacks.iter().map(|it| self.job(&project, it, files)).collect()
    }

    /// Returns the stacks that include `path`. If there are none, treats the file as its own stack,
    /// on top of its base file if it has one.
    pub(super) fn stacks_of(&self, path: &Path, files: &Overlay) -> Vec<Job> {
        let project = self.project_at(&self.folder_of(path), files);
        let found: Vec<_> =
            project.stacks_with(path).map(|it| self.job(&project, it, files)).collect();
        if found.is_empty() { vec![self.alone(path, files)] } else { found }
    }

    /// Returns a job that treats `path` as its own stack.
    fn alone(&self, path: &Path, files: &Overlay) -> Job {
        let project = self.project_at(&self.folder_of(path), files);
        self.job(&project, &project.alone(path), files)
    }

    fn job(&self, project: &Project, stack: &Deployment, files: &Overlay) -> Job {
        let first = clean(&project.path(stack.files.first().map_or("-", String::as_str)));
        let configuration = self.configuration(&first, files);
        let settings = configuration.as_deref().map(|it| &*it.file);
        let mut deploy =
            StackDeploy::found(project, stack, configuration.as_deref()).map_paths(|it| clean(&it));
        deploy.nodes = match &deploy.listed_nodes {
            Some(listed) => listed.0.clone(),
            None => self.nodes(&first, settings, files),
        };
        Job::of(deploy)
    }

    /// Returns a workspace that reads from `files` and uses the server's environment variables.
    pub(super) fn workspace(&self, files: &Overlay, variables: &Environment) -> Workspace {
        let files: Texts = Arc::new(files.clone());
        Workspace {
            inventories: Arc::clone(&files),
            files,
            variables: variables.clone(),
            editor: Some(self.folder.clone()),
            memory: Arc::clone(&self.memory),
        }
    }
}

impl Job {
    fn of(deploy: StackDeploy) -> Self {
        let StackDeploy { files, name, nodes, id, .. } = &deploy;
        let key =
            Key { files: files.clone(), name: name.clone(), nodes: nodes.clone(), id: id.clone() };
        Self { key, settings: deploy.settings.as_ref().map(|it| it.path.clone()), deploy }
    }
}

/// Returns the span and the name of each missing file that the settings refer to.
pub(super) fn missing(settings: &SettingsFile, files: &Overlay) -> Vec<(Span, String)> {
    let stacks = &settings.settings.stacks;
    let named = stacks.iter().flat_map(|it| it.files.iter().chain(&it.env_files));
    let missing = settings.absent(named.chain(&settings.settings.nodes), files as &dyn Files);
    let mut missing: Vec<_> = missing.into_iter().map(|it| (it.span(), it.value.clone())).collect();
    missing.sort();
    missing.dedup();
    missing
}
