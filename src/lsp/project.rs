//! Which files belong together: the stacks of the repositories around what is open, as `check` sees
//! them.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, PoisonError};
use std::time::{Duration, Instant};

use crate::deploy::{Configuration, Deploy, Texts, Workspace};
use crate::disk;
use crate::disk::discover::{self, Kind};
use crate::lsp::convert::clean;
use crate::lsp::files::{Document, Overlay, is_folder};
use crate::project::{
    Deployment, Inventories, Project, SettingsFile, Tree, is_named_inventory, root_of,
};
use crate::source::{Files, Span};
use crate::stack::environment::Environment;

pub(super) use crate::project::NAME as SETTINGS;

/// A stack to check, or an inventory by itself.
#[derive(Clone, Debug)]
pub(super) struct Job {
    pub key: Key,
    pub deploy: Deploy,
    /// The settings that brought it here.
    pub settings: Option<PathBuf>,
}

/// What tells one job from another.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Key {
    /// The files of a stack; none where only the inventory is looked at.
    pub files: Vec<PathBuf>,
    /// The same files may be several stacks.
    pub name: Option<String>,
    pub nodes: Option<PathBuf>,
}

/// What an open file is to us.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Role {
    Stack,
    /// It may become a stack: its name or its text says so, and nothing deploys it yet.
    Draft,
    Inventory,
    Settings,
    Nothing,
}

/// Languages that only stack files are written in.
const LANGUAGES: &[&str] = &["dockercompose", "docker-compose", "yaml.docker-compose"];

/// The repositories around what is open.
#[derive(Clone, Debug, Default)]
pub(super) struct Projects {
    /// The settings, in place of the nearest.
    pub settings: Option<PathBuf>,
    /// The folder of files that are in none.
    pub folder: PathBuf,
    /// What the editor has opened: searched to the bottom, be it a repository or not.
    pub folders: Vec<PathBuf>,
    /// The inventory that the user names in the editor, in place of every other.
    pub nodes: Option<String>,
    /// By their roots, as they were when somebody last asked.
    known: Arc<Mutex<BTreeMap<PathBuf, Known>>>,
    inventories: Arc<Mutex<Inventories>>,
}

/// A repository, and how long it took to look through it.
#[derive(Clone, Debug)]
struct Known {
    project: Arc<Project>,
    took: Duration,
}

/// What takes longer is not looked through after each pause in typing.
const SHORT: Duration = Duration::from_millis(20);

impl Projects {
    pub(super) fn new(settings: Option<PathBuf>, folder: PathBuf) -> Self {
        Self { settings, folder, ..Self::default() }
    }

    /// What is in the repositories may have changed.
    pub(super) fn forget(&self) {
        self.known.lock().unwrap_or_else(PoisonError::into_inner).clear();
        self.forget_inventories();
    }

    fn forget_inventories(&self) {
        *self.inventories.lock().unwrap_or_else(PoisonError::into_inner) = Inventories::default();
    }

    /// A text has changed, and with it, perhaps, what is a stack. In a large repository one stays one while
    /// somebody types in it.
    pub(super) fn typed(&self, path: &Path) {
        let mut known = self.known.lock().unwrap_or_else(PoisonError::into_inner);
        known.retain(|_, it| it.took > SHORT && it.project.stacks_with(path).next().is_some());
        drop(known);
        if is_named_inventory(path) {
            self.forget_inventories();
        }
    }

    /// The top of the repository around a folder, else of what the editor has opened around it, else the
    /// folder; and whether it is a repository's.
    fn root(&self, folder: &Path, files: &Overlay) -> (PathBuf, bool) {
        let top = root_of(folder, files);
        let is_repository = is_folder(&top.join(".git"));
        let opened = self.folders.iter().filter(|it| folder.starts_with(it));
        let opened = opened.min_by_key(|it| it.as_os_str().len()).filter(|_| !is_repository);
        (opened.cloned().unwrap_or(top), is_repository)
    }

    /// The repository around a folder; of one whose settings cannot be read, nothing is known.
    pub(super) fn around(&self, folder: &Path, files: &Overlay) -> Arc<Project> {
        let (root, is_repository) = self.root(folder, files);
        let mut known = self.known.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(it) = known.get(&root) {
            return Arc::clone(&it.project);
        }
        let began = Instant::now();
        // Outside of all that a whole disk may lie below.
        let is_whole = is_repository || self.folders.contains(&root);
        let found = if is_whole { disk::walk::files(&root) } else { disk::walk::beside(&root) };
        let mut paths = found.0;
        // A new file counts before it is saved.
        let opened = files.open_below(&root).filter(|it| is_whole || !it.contains('/'));
        paths.extend(opened);
        paths.sort_unstable();
        paths.dedup();
        let tree = Tree::new(root.clone(), paths, files);
        let project = Arc::new(Project::open(&tree, self.settings.clone()).unwrap_or_default());
        let it = Known { project: Arc::clone(&project), took: began.elapsed() };
        known.insert(root, it);
        project
    }

    /// The settings that apply to a file.
    pub(super) fn settings(&self, path: &Path, files: &Overlay) -> Option<Arc<SettingsFile>> {
        let mut project = Project::of_settings(self.settings.clone());
        project.settings(&self.folder_of(path), files).ok().flatten()
    }

    /// Where the settings of a file belong that has none: at the top of its repository, else of what the
    /// editor has opened around it.
    pub(super) fn place_of_settings(&self, path: &Path, files: &Overlay) -> PathBuf {
        self.root(&self.folder_of(path), files).0.join(SETTINGS)
    }

    pub(super) fn folder_of(&self, path: &Path) -> PathBuf {
        let folder = path.parent().filter(|it| it.is_absolute());
        folder.unwrap_or(&self.folder).to_owned()
    }

    /// The inventory for a stack file, as `check` takes it; the user can name another in the editor.
    fn nodes(
        &self,
        file: &Path,
        settings: Option<&SettingsFile>,
        files: &Overlay,
    ) -> Option<PathBuf> {
        self.named_nodes(file).or_else(|| {
            let mut known = self.inventories.lock().unwrap_or_else(PoisonError::into_inner);
            known.of(&self.folder_of(file), settings, files)
        })
    }

    /// The inventory that the user names in the editor: a relative path begins at the folder that the
    /// editor has opened around the file.
    fn named_nodes(&self, file: &Path) -> Option<PathBuf> {
        let named = self.nodes.as_ref()?;
        if let Some(rest) = named.strip_prefix('~').filter(|it| it.starts_with(['/', '\\'])) {
            return Some(clean(&std::env::home_dir()?.join(&rest[1..])));
        }
        let around = self.folders.iter().filter(|it| file.starts_with(it));
        let around = around.max_by_key(|it| it.as_os_str().len()).or(self.folders.first());
        Some(clean(&around.unwrap_or(&self.folder).join(named)))
    }

    /// What an open file is.
    pub(super) fn role(&self, document: &Document, files: &Overlay) -> Role {
        let path = &document.path;
        let Some(name) = path.file_name() else { return Role::Nothing };
        if name == SETTINGS || Some(path) == self.settings.as_ref() {
            return Role::Settings;
        }
        let project = self.around(&self.folder_of(path), files);
        if project.stacks_with(path).next().is_some() {
            return Role::Stack;
        }
        let nodes = || self.settings(path, files).and_then(|it| it.nodes());
        if is_named_inventory(path) || self.named_nodes(path).or_else(nodes).as_ref() == Some(path)
        {
            return Role::Inventory;
        }
        let is_said = LANGUAGES.contains(&document.language.as_str());
        let kind = discover::kind_of(name);
        let holds = |kind| discover::reason_to_pass(&document.text, kind).is_none();
        match kind {
            Some(_) => Role::Draft,
            None if is_said || holds(Kind::Stack) => Role::Draft,
            None => Role::Nothing,
        }
    }

    /// What is to be checked because this file is open.
    pub(super) fn jobs(&self, document: &Document, files: &Overlay) -> Vec<Job> {
        let path = &document.path;
        match self.role(document, files) {
            Role::Stack => self.stacks_of(path, files),
            Role::Inventory => {
                let Deploy { levels, settings, .. } = self.alone(path, files).deploy;
                let nodes = Some(path.clone());
                let job = Job::of(Deploy { settings, levels, nodes, ..Deploy::default() });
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

    /// All stacks of the repository around a file.
    pub(super) fn all(&self, path: &Path, files: &Overlay) -> Vec<Job> {
        let project = self.around(&self.folder_of(path), files);
        project.stacks.iter().map(|it| self.job(&project, it, files)).collect()
    }

    /// The stacks that a file belongs to, or itself, on top of its base if it has one.
    pub(super) fn stacks_of(&self, path: &Path, files: &Overlay) -> Vec<Job> {
        let project = self.around(&self.folder_of(path), files);
        let found: Vec<_> =
            project.stacks_with(path).map(|it| self.job(&project, it, files)).collect();
        if found.is_empty() { vec![self.alone(path, files)] } else { found }
    }

    /// A file that is a stack by itself.
    fn alone(&self, path: &Path, files: &Overlay) -> Job {
        let project = self.around(&self.folder_of(path), files);
        self.job(&project, &project.alone(path), files)
    }

    fn job(&self, project: &Project, stack: &Deployment, files: &Overlay) -> Job {
        let first = clean(&project.path(stack.files.first().map_or("-", String::as_str)));
        let configuration = self.settings(&first, files).map(Configuration::new);
        let settings = configuration.as_ref().map(|it| &*it.file);
        let deploy = Deploy {
            nodes: self.nodes(&first, settings, files),
            ..Deploy::found(project, stack, configuration.as_ref()).map_paths(|it| clean(&it))
        };
        Job::of(deploy)
    }

    /// The open documents over the disk, with the variables of the server.
    pub(super) fn workspace(&self, files: &Overlay, variables: &Environment) -> Workspace {
        let files: Texts = Arc::new(files.clone());
        Workspace {
            inventories: Arc::clone(&files),
            files,
            variables: variables.clone(),
            editor: Some(self.folder.clone()),
        }
    }
}

impl Job {
    fn of(deploy: Deploy) -> Self {
        let Deploy { files, name, nodes, .. } = &deploy;
        let key = Key { files: files.clone(), name: name.clone(), nodes: nodes.clone() };
        Self { key, settings: deploy.settings.as_ref().map(|it| it.path.clone()), deploy }
    }
}

/// Files that the settings name and that are not there, each with its place.
pub(super) fn missing(settings: &SettingsFile, files: &Overlay) -> Vec<(Span, String)> {
    let stacks = &settings.settings.stacks;
    let named = stacks.iter().flat_map(|it| it.files.iter().chain(&it.env_files));
    let gone = settings.absent(named.chain(&settings.settings.nodes), files as &dyn Files);
    let mut gone: Vec<_> = gone.into_iter().map(|it| (it.span(), it.value.clone())).collect();
    gone.sort();
    gone.dedup();
    gone
}
