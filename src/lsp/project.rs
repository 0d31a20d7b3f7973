//! Finds the stacks that open documents belong to, with the same discovery as `check`.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, OnceLock};

use swarm_plan_core::source::{Files, SourceId};
use swarm_plan_core::stack::environment::Environment;
use swarm_plan_core::yaml;
use swarm_plan_lint::analysis::settings::Mistake;
use swarm_plan_project::deploy::report::Baseline;
use swarm_plan_project::deploy::{DeploySource, ParseCache, RunOptions};
use swarm_plan_project::deploy::{SharedFileSource, StackDeploy, Workspace};
use swarm_plan_project::repository::discovery::{
    DeployId, Inventories, Project, ProjectSettings, SettingsFile, StackDefinition, Tree,
    is_named_inventory, is_repository, root_of,
};
use swarm_plan_project::repository::disk::discover;
use swarm_plan_project::repository::disk::{self, Disk, FileAccess, Head};

use crate::lsp::commit::{LastCommits, OldStates};
use crate::lsp::convert::normalize_path;
use crate::lsp::files::{EditorFiles, OpenDocument, SeenDisk};
use crate::lsp::{lock, neighbors};
use crate::output::in_saved_form;

pub(super) use swarm_plan_project::repository::discovery::NAME as SETTINGS;

/// A stack to check, or an inventory to check without a stack.
#[derive(Clone, Debug)]
pub(super) struct CheckJob {
    pub key: CheckJobKey,
    pub deploy: StackDeploy,
    /// The path of the settings file that applies to the job.
    pub settings: Option<PathBuf>,
}

/// The identity of a job, used as the key of cached results.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct CheckJobKey {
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
pub(super) enum DocumentRole {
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
pub(super) struct ProjectCache {
    /// The settings file to use instead of the nearest one.
    pub settings: Option<PathBuf>,
    /// The working directory for documents that have no path.
    pub folder: PathBuf,
    /// The editor's workspace folders. They are searched recursively even if they are not
    /// repositories.
    pub folders: Vec<PathBuf>,
    /// The inventory set in the editor's configuration, which overrides all others.
    pub nodes: Option<String>,
    /// The projects discovered so far, by root directory. Like `current`, it is replaced instead of cleared.
    cache: Arc<Mutex<BTreeMap<PathBuf, Arc<Discovery>>>>,
    pub commits: Arc<LastCommits>,
    pub old_states: Arc<OldStates>,
    /// The inventories and the neighboring stacks that earlier checks have parsed.
    memory: Arc<ParseCache>,
    /// It is replaced after each change, so that a check of older documents cannot add to it.
    pub current: Arc<Current>,
}

/// The results that hold until the next change to any file.
#[derive(Debug, Default)]
pub(super) struct Current {
    /// A project without stacks, which reads each settings file once.
    settings: Mutex<Option<Project>>,
    pub related: neighbors::RelatedStacksCache,
    /// The baselines, by their paths.
    baselines: Mutex<BTreeMap<PathBuf, Arc<[Baseline]>>>,
    /// What all work except discovery has asked of the disk.
    pub disk: SeenDisk,
}

/// A project, and all that it was discovered from.
#[derive(Debug)]
struct Discovery {
    project: Arc<Project>,
    is_recursive: bool,
    /// The sorted paths of the files on disk, from the root.
    listing: Vec<String>,
    head: Head,
    disk: SeenDisk,
    inventories: Mutex<Inventories>,
    /// The inventories of its stacks, listed on first use.
    used_nodes: OnceLock<BTreeSet<PathBuf>>,
}

/// Returns the sorted paths of the files that discovery starts from.
fn list(root: &Path, is_recursive: bool) -> Vec<String> {
    let (paths, ..) = if is_recursive { disk::walk::files(root) } else { disk::walk::beside(root) };
    paths
}

impl ProjectCache {
    pub(super) fn new(settings: Option<PathBuf>, folder: PathBuf) -> Self {
        Self { settings, folder, ..Self::default() }
    }

    /// Clears the cache, because files may have been added, changed or removed.
    pub(super) fn forget(&mut self) {
        self.current = Arc::default();
        self.cache = Arc::default();
        self.old_states = Arc::default();
        self.commits.forget_outdated();
    }

    /// Whether a project has another commit checked out than at its discovery. This is cheap.
    pub(super) fn has_new_commit(&self) -> bool {
        lock(&self.cache).iter().any(|(root, it)| Head::of(root) != it.head)
    }

    /// Whether the disk still has what was read, listed and missed. This reads all of it again.
    pub(super) fn match_the_disk(&self) -> bool {
        let holds = |disk: &SeenDisk| disk.with_known(|it| it.holds_in(&Disk));
        holds(&self.current.disk)
            && lock(&self.cache)
                .iter()
                .all(|(root, it)| holds(&it.disk) && list(root, it.is_recursive) == it.listing)
    }

    /// Passes each question that was asked of the disk to `visit`, which must not read through an [`EditorFiles`].
    pub(super) fn for_each_question(&self, mut visit: impl FnMut(FileAccess, &Path)) {
        let cache = lock(&self.cache);
        for disk in cache.values().map(|it| &it.disk).chain([&self.current.disk]) {
            disk.with_known(|it| it.questions().for_each(|(question, path)| visit(question, path)));
        }
    }

    /// Returns the roots of the discovered projects that are repositories.
    pub(super) fn repositories(&self) -> Vec<PathBuf> {
        lock(&self.cache).keys().filter(|it| is_repository(it, &Disk)).cloned().collect()
    }

    /// Whether discovery has found this file on disk.
    pub(super) fn has_listed(&self, path: &Path) -> bool {
        lock(&self.cache).iter().any(|(root, it)| {
            path.starts_with(root) && it.listing.binary_search(&it.project.relative(path)).is_ok()
        })
    }

    /// Adds a file to the records, because results that came from its document now rest on the disk.
    pub(super) fn record(&self, path: &Path) {
        for it in lock(&self.cache).values() {
            // A failure is recorded too.
            let _ = it.disk.read(path);
        }
    }

    /// Returns the baseline of a deploy, if it has one. One that cannot be read accepts nothing.
    pub(super) fn baselines(&self, deploy: &StackDeploy, files: &EditorFiles) -> Arc<[Baseline]> {
        let Some(path) = deploy.options.baseline.clone() else { return Arc::default() };
        let read = || {
            Baseline::all(None, std::slice::from_ref(deploy), files, in_saved_form)
                .unwrap_or_default()
                .into()
        };
        Arc::clone(lock(&self.current.baselines).entry(path).or_insert_with(read))
    }

    /// Invalidates the cache after an edit to a stack file. The discovered stacks are kept until the user pauses.
    pub(super) fn invalidate_after_edit(&mut self, path: &Path) {
        self.current = Arc::default();
        self.old_states = Arc::new(self.old_states.of_stacks_with(path));
    }

    /// Whether a check has read the file at `path`, or discovery has a use for the text that it has in `files`.
    pub(super) fn depends_on(&self, path: &Path, files: &EditorFiles) -> bool {
        let disk = &self.current.disk;
        if disk.with_known(|it| it.questions().any(|(_, asked)| normalize_path(asked) == path)) {
            return true;
        }

        let project = self.project_at(&self.folder_of(path), files);
        let file = project.relative(path);
        let unrecorded = files.over(&SeenDisk::default());
        let tree = Tree::new(project.root.clone(), vec![file.clone()], &unrecorded);
        project.overview.script_reads.includes(&file) || !tree.is_unrelated_yaml(&file)
    }

    /// Whether `path` is a settings file.
    pub(super) fn is_settings(&self, path: &Path) -> bool {
        path.ends_with(SETTINGS) || Some(path) == self.settings.as_deref()
    }

    /// Returns the project root for `folder` and whether that root is a git repository. The root is
    /// the enclosing repository, or else the outermost workspace folder that contains `folder`, or
    /// else `folder` itself.
    pub(super) fn root(&self, folder: &Path, files: &EditorFiles) -> (PathBuf, bool) {
        let top = root_of(folder, files);
        if Head::is_checked_out_in(&top) {
            return (top, true);
        }
        let opened = self.folders.iter().filter(|it| top.starts_with(it));
        let root = opened.min_by_key(|it| it.as_os_str().len()).cloned().unwrap_or(top);
        let is_repository = is_repository(&root, files);
        (root, is_repository)
    }

    /// Returns the project that contains `folder`, discovering it if it is not cached. The project
    /// is empty if its settings cannot be read.
    pub(super) fn project_at(&self, folder: &Path, files: &EditorFiles) -> Arc<Project> {
        Arc::clone(&self.discovery(folder, files).project)
    }

    /// Finds the stacks of the project around `folder`. The result is cached for each root.
    fn discovery(&self, folder: &Path, files: &EditorFiles) -> Arc<Discovery> {
        let (root, is_repository) = self.root(folder, files);
        let mut cache = lock(&self.cache);
        if let Some(it) = cache.get(&root) {
            return Arc::clone(it);
        }

        let head = Head::of(&root);
        let disk = SeenDisk::default();
        let files = &files.over(&disk);

        // Recurse only in a repository or a workspace folder. Any other root could contain the
        // whole disk.
        let is_recursive = is_repository || self.folders.contains(&root);
        let listing = list(&root, is_recursive);
        let mut paths = listing.clone();
        // Include new files that have not been saved yet.
        let opened = files.open_below(&root).filter(|it| is_recursive || !it.contains('/'));
        paths.extend(opened);
        paths.sort_unstable();
        paths.dedup();

        let tree = Tree::new(root.clone(), paths, files);
        let project = Arc::new(Project::open(&tree, self.settings.clone()).unwrap_or_default());
        let found = Arc::new(Discovery {
            project,
            is_recursive,
            listing,
            head,
            disk,
            inventories: Mutex::default(),
            used_nodes: OnceLock::new(),
        });
        cache.insert(root, Arc::clone(&found));
        found
    }

    /// Returns the settings that apply to a file.
    pub(super) fn settings(&self, path: &Path, files: &EditorFiles) -> Option<Arc<SettingsFile>> {
        self.configuration(path, files).map(|it| it.file.clone())
    }

    fn configuration(&self, path: &Path, files: &EditorFiles) -> Option<Arc<ProjectSettings>> {
        let mut project = lock(&self.current.settings);
        let project = project.get_or_insert_with(|| Project::of_settings(self.settings.clone()));
        project.configuration(&self.folder_of(path), files).ok().flatten()
    }

    /// Returns the path at which to create a settings file for `path`, in the project root.
    pub(super) fn default_settings_path(&self, path: &Path, files: &EditorFiles) -> PathBuf {
        let (root, _) = self.root(&self.folder_of(path), files);
        root.join(SETTINGS)
    }

    pub(super) fn folder_of(&self, path: &Path) -> PathBuf {
        let folder = path.parent().filter(|it| it.is_absolute());
        folder.unwrap_or(&self.folder).to_owned()
    }

    /// Resolves the inventory set in the editor. A relative path starts at the innermost workspace
    /// folder that contains `file`.
    fn named_nodes(&self, file: &Path) -> Option<PathBuf> {
        let named = self.nodes.as_ref()?;
        if let Some(rest) = named.strip_prefix('~').filter(|it| it.starts_with(['/', '\\'])) {
            return Some(normalize_path(&std::env::home_dir()?.join(&rest[1..])));
        }
        let enclosing = self.folders.iter().filter(|it| file.starts_with(it));
        let enclosing = enclosing.max_by_key(|it| it.as_os_str().len()).or(self.folders.first());
        Some(normalize_path(&enclosing.unwrap_or(&self.folder).join(named)))
    }

    /// Decides whether an open document is a settings file, a stack file, an inventory of nodes, or none of these. The
    /// role determines which features it gets.
    ///
    /// The roles are tried in that order, and the first that fits wins. A `Draft` comes last: it looks like a stack
    /// file by its name, language or content, but belongs to none of the project's stacks.
    pub(super) fn role(&self, document: &OpenDocument, files: &EditorFiles) -> DocumentRole {
        let path = &document.path;
        let Some(name) = path.file_name() else { return DocumentRole::Nothing };
        if self.is_settings(path) {
            return DocumentRole::Settings;
        }

        let found = self.discovery(&self.folder_of(path), files);
        if found.project.stacks_with(path).next().is_some() {
            return DocumentRole::Stack;
        }

        // An inventory is known by its name, or because the editor, the settings or a stack point to it.
        let configured_nodes = || self.settings(path, files).and_then(|it| it.nodes());
        let nodes_of_stacks =
            || self.all(path, files).into_iter().filter_map(|it| it.key.nodes).collect();
        if is_named_inventory(path)
            || self.named_nodes(path).or_else(configured_nodes).as_ref() == Some(path)
            || found.used_nodes.get_or_init(nodes_of_stacks).contains(path)
        {
            return DocumentRole::Inventory;
        }

        let has_compose_language = LANGUAGES.contains(&document.language.as_str());
        let looks_like_stack = discover::kind_of(name).is_some()
            || has_compose_language
            || has_services(&document.text);
        if looks_like_stack { DocumentRole::Draft } else { DocumentRole::Nothing }
    }

    /// Returns the checks that an open `document` needs for its diagnostics. Each job is one stack, or an inventory of
    /// nodes by itself.
    pub(super) fn jobs(&self, document: &OpenDocument, files: &EditorFiles) -> Vec<CheckJob> {
        let path = &document.path;
        match self.role(document, files) {
            DocumentRole::Stack => self.stacks_of(path, files),
            DocumentRole::Inventory => {
                // Check the inventory by itself, and with each stack that uses it. By itself, it gets the settings,
                // rule levels and baseline that a stack file at its path would get.
                let RunOptions { levels, settings, baseline, .. } =
                    self.alone(path, files).deploy.options;
                let job = CheckJob::of(StackDeploy {
                    options: RunOptions { settings, levels, baseline, ..RunOptions::default() },
                    ..StackDeploy::of_nodes(Some(path.clone()), None)
                });

                let stacks = self.all(path, files);
                let served = stacks.into_iter().filter(|it| it.key.nodes.as_ref() == Some(path));
                std::iter::once(job).chain(served).collect()
            }
            DocumentRole::Settings => {
                let all = self.all(path, files).into_iter();
                all.filter(|it| it.settings.as_ref() == Some(path)).collect()
            }
            // A draft looks like a stack file, but belongs to no stack, so `check` would skip it too.
            DocumentRole::Draft | DocumentRole::Nothing => Vec::new(),
        }
    }

    /// Returns a job for every stack in the project that contains `path`.
    pub(super) fn all(&self, path: &Path, files: &EditorFiles) -> Vec<CheckJob> {
        let found = self.discovery(&self.folder_of(path), files);
        found.project.stacks.iter().map(|it| self.job(&found, it, files)).collect()
    }

    /// Returns the checks to run for the stacks in a workspace folder. Each stack is found in the same project as if
    /// one of its files were open, so that opening the file does not change how it is checked.
    pub(super) fn below(&self, folder: &Path, files: &EditorFiles) -> Vec<CheckJob> {
        let mut jobs = Vec::new();
        // Any path in the folder selects its project. The settings file need not exist.
        for job in self.all(&folder.join(SETTINGS), files) {
            // The project can be a repository of which the folder is only a part.
            let Some(file) = job.key.files.iter().find(|it| it.starts_with(folder)) else {
                continue;
            };
            let (root, _) = self.root(&self.folder_of(file), files);
            if root == job.deploy.source.root {
                jobs.push(job);
            } else {
                // The file belongs to another project, such as a repository inside the folder.
                jobs.extend(self.stacks_with(file, files));
            }
        }
        jobs
    }

    /// Returns the stacks that include `path`.
    pub(super) fn stacks_with(&self, path: &Path, files: &EditorFiles) -> Vec<CheckJob> {
        let found = self.discovery(&self.folder_of(path), files);
        found.project.stacks_with(path).map(|it| self.job(&found, it, files)).collect()
    }

    /// Returns the stacks that include `path`. If there are none, treats the file as its own stack,
    /// on top of its base file if it has one.
    pub(super) fn stacks_of(&self, path: &Path, files: &EditorFiles) -> Vec<CheckJob> {
        let found = self.stacks_with(path, files);
        if found.is_empty() { vec![self.alone(path, files)] } else { found }
    }

    /// Returns a job that treats `path` as its own stack.
    fn alone(&self, path: &Path, files: &EditorFiles) -> CheckJob {
        let found = self.discovery(&self.folder_of(path), files);
        self.job(&found, &found.project.alone(path), files)
    }

    /// Describes the check of a discovered `stack`, with the settings and the inventory of nodes that apply to it.
    fn job(&self, found: &Discovery, stack: &StackDefinition, files: &EditorFiles) -> CheckJob {
        let project = &*found.project;
        // These are looked up from the stack's first file. Without one, `-` stands in for a file in the project's root.
        let first = normalize_path(&project.path(stack.files.first().map_or("-", String::as_str)));
        let configuration = self.configuration(&first, files);
        let mut deploy = StackDeploy::found(project, stack, configuration.as_deref())
            .map_paths(|it| normalize_path(&it));

        // An inventory that is set in the editor overrides all others.
        deploy.swarm.nodes = self.named_nodes(&first);
        if deploy.swarm.nodes.is_none() {
            deploy.find_nodes(
                &self.folder_of(&first),
                &mut lock(&found.inventories),
                &files.over(&found.disk),
            );
        }
        CheckJob::of(deploy)
    }

    /// Returns a workspace that reads from `files` and uses the server's environment variables.
    pub(super) fn workspace(&self, files: &EditorFiles, variables: &Environment) -> Workspace {
        let files: SharedFileSource = Arc::new(files.clone());
        Workspace {
            inventories: Arc::clone(&files),
            files,
            variables: variables.clone(),
            editor: Some(self.folder.clone()),
            parse_cache: Arc::clone(&self.memory),
        }
    }
}

/// Whether a text has the top-level key `services`, even if it does not parse.
fn has_services(text: &str) -> bool {
    text.lines().any(|it| it.starts_with("services:"))
        || (text.contains("services")
            && yaml::parse(SourceId::default(), text).root.get("services").is_some())
}

impl CheckJob {
    fn of(deploy: StackDeploy) -> Self {
        let DeploySource { files, name, id, .. } = &*deploy.source;
        let key = CheckJobKey {
            files: files.clone(),
            name: name.clone(),
            nodes: deploy.swarm.nodes.clone(),
            id: id.clone(),
        };
        Self { key, settings: deploy.options.settings.as_ref().map(|it| it.path.clone()), deploy }
    }
}

/// Returns a mistake for each missing file that the settings of a project refer to.
pub(super) fn missing(
    settings: &SettingsFile,
    project: &Project,
    files: &EditorFiles,
) -> Vec<Mistake> {
    let inventory = settings.absent(settings.settings.nodes.iter(), files);
    let of_inventory = inventory.into_iter().map(|it| Mistake {
        span: it.span(),
        message: format!("cannot read `{}`", it.value),
        help: Some("use a path relative to the directory of this file".to_owned()),
    });

    // `missing_files` needs this to report a pattern such as `stacks/*.yml` that matches nothing. Discovery leaves such
    // a pattern among the files of its stack, and replaces any other with its matches.
    let is_in_stack = |path: &Path| project.stacks_with(path).next().is_some();
    let entries = settings.settings.stacks.iter();
    of_inventory
        .chain(entries.flat_map(|it| settings.missing_files(it, files, is_in_stack)))
        .collect()
}
