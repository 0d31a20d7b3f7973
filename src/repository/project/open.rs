//! Combines discovered stacks with the settings into the view of a repository that all commands and
//! the editor share.

use rustc_hash::{FxHashMap, FxHashSet};
use std::borrow::Cow;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use swarm_plan_core::source::Files;
use swarm_plan_core::stack::environment::Environment;
use swarm_plan_core::stack::nodes::NodeSigns;

use globset::GlobSet;

use crate::analysis::not_checked::GivenUp;
use crate::analysis::settings::StackSetting;
use crate::deployers::shell_file::misread::MisreadFile;
use crate::repository::disk::{base, below, clean, is_tidy, stack_name};
use crate::repository::project::absent::AbsentFile;
use crate::repository::project::facts::{Discovered, ListedEntry};
use crate::repository::project::role::NodesByEnvironment;
use crate::repository::project::settings::{
    Configuration, NAME, SettingsCache, SettingsFile, Unreadable, is_repository,
};
use crate::repository::project::words::GENERIC;
use crate::repository::project::{
    DeployFacts, DeployId, Deployment, Discovery, Evidence, LeftOut, Origin, Overview, Reason,
    Tree, discover, forgotten, label, listed, name_of,
};

/// The stacks of a repository, both discovered and listed in the settings.
#[derive(Debug, Default)]
pub struct Project {
    /// The absolute directory that the paths of the stacks are relative to.
    pub root: PathBuf,
    /// The stacks, starting with those that the settings list.
    pub stacks: Vec<Deployment>,
    /// The files that resemble stack files but belong to no stack.
    pub left_out: Vec<LeftOut>,
    /// The facts about each of `stacks`, in the same order.
    facts: Vec<DeployFacts>,
    nodes: NodesByEnvironment,
    /// The scripts and deploy commands that are not followed.
    pub(crate) given_up: Vec<GivenUp>,
    /// The files that deploy commands name in vain.
    pub(crate) absent: Vec<AbsentFile>,
    pub(crate) overview: Arc<Overview>,
    settings: SettingsCache,
    /// The directories that were searched, relative to the root. Empty if all were searched.
    asked: BTreeSet<String>,
    /// The indexes of the stacks that include each file.
    by_file: FxHashMap<String, Vec<usize>>,
}

/// The path of a settings file that exists but cannot be read, and the error.
pub type Failure = (PathBuf, Unreadable);

/// Returns the root of the repository that contains `folder`, or `folder` itself if there is none.
/// Both paths are absolute.
pub fn root_of(folder: &Path, files: &dyn Files) -> PathBuf {
    let top = folder.ancestors().find(|it| is_repository(it, files));
    top.unwrap_or(folder).to_owned()
}

/// Names unnamed stacks after their files if several share a directory. They would otherwise all
/// get the directory's name.
fn name_siblings(stacks: &mut [Deployment]) {
    let folder = |it: &Deployment| {
        let first = it.files.first();
        first.map(|it| it.rsplit_once('/').map_or("", |it| it.0).to_owned()).unwrap_or_default()
    };
    let mut counts: FxHashMap<String, usize> = FxHashMap::default();
    for it in stacks.iter().filter(|it| it.name.is_none()) {
        *counts.entry(folder(it)).or_default() += 1;
    }
    let nameless = stacks.iter_mut().filter(|it| it.name.is_none());
    for it in nameless.filter(|it| counts.get(&folder(it)).is_some_and(|it| *it > 1)) {
        let file = it.files.last().and_then(|it| it.rsplit('/').next()).unwrap_or_default();
        let stem = file.rsplit_once('.').map_or(file, |it| it.0);
        let part = |it: &&str| !GENERIC.contains(it);
        let words: Vec<_> = stem.split(['.', '-']).filter(part).collect();
        if !words.is_empty() {
            it.name = Some(stack_name(Path::new(&words.join("-"))));
        }
    }
}

impl Project {
    /// Creates a project without stacks, for commands that need only the settings.
    pub fn of_settings(settings: Option<PathBuf>) -> Self {
        Self { settings: SettingsCache::new(settings), ..Self::default() }
    }

    /// Discovers the stacks of a tree. `settings` is the absolute path of a settings file to use
    /// instead of the nearest one.
    pub fn open(tree: &Tree, settings: Option<PathBuf>) -> Result<Self, Failure> {
        Self::open_with(tree, SettingsCache::new(settings))
    }

    /// Like [`Self::open`], but reuses settings that have already been read.
    pub fn open_with(tree: &Tree, settings: SettingsCache) -> Result<Self, Failure> {
        let (root, asked) = (tree.root.clone(), tree.asked.clone());
        let mut project = Self { root, settings, asked, ..Self::default() };
        let files = tree.texts;
        let mut listed: Vec<Arc<Configuration>> = Vec::new();
        let below = tree.files.iter().filter(|it| it.rsplit('/').next() == Some(NAME));
        let folders = below.filter_map(|it| tree.path(it).parent().map(Path::to_owned));
        for folder in std::iter::once(tree.root.clone()).chain(folders) {
            let Some(found) = project.settings.configuration(&folder, files)? else { continue };
            if !listed.iter().any(|it| it.file.path == found.file.path) {
                listed.push(found);
            }
        }
        let Discovery { stacks: found, left_out, nodes, given_up, absent, overview } =
            discover(tree);
        project.nodes = nodes;
        project.given_up = given_up;
        project.absent = absent;
        project.overview = Arc::new(overview);
        project.left_out = left_out;
        let entries: Vec<_> = listed.iter().flat_map(|it| project.entries(it)).collect();
        let (named, unlisted) = listed::describe(tree, &entries, &found);
        let settings: Vec<_> = listed.iter().map(|it| Arc::clone(&it.file)).collect();
        project.add_discovered(found, &named, &unlisted, &settings, tree);
        project.facts.splice(0..0, named.iter().map(|it| it.facts.clone()));
        project.stacks.splice(0..0, named.into_iter().map(|it| it.stack));
        name_siblings(&mut project.stacks);
        forgotten::record_environments(tree, &project.stacks, &mut project.facts);
        label::identify(&project.root, &project.stacks, &mut project.facts);
        for (at, stack) in project.stacks.iter().enumerate() {
            for file in stack.files.iter().collect::<BTreeSet<_>>() {
                project.by_file.entry(file.clone()).or_default().push(at);
            }
        }
        Ok(project)
    }

    /// Adds the discovered stacks that the settings neither list nor exclude, and then the files
    /// that the settings include. `unlisted` has the indexes of deploys that only resemble an entry.
    fn add_discovered(
        &mut self,
        found: Vec<Discovered>,
        named: &[Discovered],
        unlisted: &BTreeSet<usize>,
        settings: &[Arc<SettingsFile>],
        tree: &Tree,
    ) {
        let taken: BTreeSet<&String> = named.iter().flat_map(|it| &it.stack.files).collect();
        self.left_out.retain(|it| !taken.contains(&it.path));
        let matches_any = |globs: fn(&SettingsFile) -> &GlobSet, path: &str| {
            let path = tree.path(path);
            settings
                .iter()
                .any(|it| path.strip_prefix(&it.folder).is_ok_and(|path| globs(it).is_match(path)))
        };
        for file in &mut self.left_out {
            if matches_any(|it| &it.settings.exclude, &file.path) {
                file.reason = Reason::Excluded;
            }
        }
        for (at, Discovered { stack, facts, .. }) in found.into_iter().enumerate() {
            // An entry hides no deploy of its files under another name.
            let is_other = facts.evidence == Evidence::Deployed
                && stack.name.is_some()
                && named.iter().all(|it| it.stack.name != stack.name);
            if !is_other
                && !unlisted.contains(&at)
                && stack.files.iter().all(|file| taken.contains(file))
            {
                continue;
            }
            if stack.files.iter().any(|file| matches_any(|it| &it.settings.exclude, file)) {
                let left = |path: &String| LeftOut { path: path.clone(), reason: Reason::Excluded };
                self.left_out.extend(stack.files.iter().map(left));
            } else {
                self.stacks.push(stack);
                self.facts.push(facts);
            }
        }
        if settings.iter().all(|it| it.settings.include.is_empty()) {
            return;
        }
        let known: FxHashSet<&String> =
            taken.into_iter().chain(self.stacks.iter().flat_map(|it| &it.files)).collect();
        let wanted = tree
            .files
            .iter()
            .filter(|it| !known.contains(it) && matches_any(|it| &it.settings.include, it));
        let wanted: Vec<String> = wanted.cloned().collect();
        self.left_out.retain(|it| !wanted.contains(&it.path));
        let alone = |it: String| Deployment { files: vec![it], ..Deployment::default() };
        self.stacks.extend(wanted.into_iter().map(alone));
        self.facts.resize_with(self.stacks.len(), DeployFacts::default);
    }

    /// Returns the index of one of [`Self::stacks`]. For a copy, it is that of the first equal stack.
    pub(crate) fn index_of(&self, stack: &Deployment) -> Option<usize> {
        let indexes = stack.files.first().and_then(|it| self.by_file.get(it));
        let mut indexes = indexes.into_iter().flatten().copied();
        // Stacks that differ only in their targets or variables are equal, so the address comes first.
        let is_same = |it: &usize| self.stacks.get(*it).is_some_and(|it| std::ptr::eq(it, stack));
        let index = indexes.clone().find(is_same);
        index.or_else(|| indexes.find(|it| self.stacks.get(*it) == Some(stack)))
    }

    /// Returns the facts about one of [`Self::stacks`]. Any other stack has only an identity.
    pub(crate) fn facts(&self, stack: &Deployment) -> DeployFacts {
        let known = self.index_of(stack).and_then(|it| self.facts.get(it));
        known.cloned().unwrap_or_else(|| DeployFacts {
            id: DeployId { files: stack.files.clone(), number: 0 },
            ..DeployFacts::default()
        })
    }

    /// Returns what the repository shows about the nodes of a stack with these facts.
    pub(crate) fn node_signs(&self, stack: &Deployment, facts: &DeployFacts) -> NodeSigns {
        self.nodes.signs(stack, facts)
    }

    /// Whether `other` has the same stacks, deployed in the same way.
    pub(crate) fn has_deploys_of(&self, other: &Self) -> bool {
        (&self.stacks, &self.facts, &self.nodes) == (&other.stacks, &other.facts, &other.nodes)
    }

    /// Returns the identity of the stack at this index.
    pub(crate) fn id(&self, index: usize) -> &DeployId {
        &self.facts[index].id
    }

    /// Returns the label of the stack at this index.
    pub(crate) fn label(&self, index: usize) -> String {
        let name = name_of(&self.root, &self.stacks[index]).unwrap_or_default();
        label::label(&name, self.facts[index].qualifier.as_deref())
    }

    /// Returns `environment` with the changes made by the tool that deploys `stack`.
    #[doc(hidden)]
    pub fn tool_environment(
        &self,
        stack: &Deployment,
        tree: &Tree,
        environment: Environment,
    ) -> Environment {
        let name = stack.name.as_deref().unwrap_or_default();
        let method = self.facts(stack).method;
        let read = |it: &str| Some((tree.path(it).display().to_string(), tree.text(it)?));
        method.environment(
            MisreadFile::among(&method.loaded, &environment, read),
            environment,
            &self.root,
            name,
        )
    }

    /// Returns whether all directories were searched for stacks.
    pub fn is_whole(&self) -> bool {
        self.asked.is_empty()
    }

    /// Returns whether the directory at the absolute path `folder` was searched for stacks.
    pub fn covers(&self, folder: &Path) -> bool {
        self.is_whole() || self.asked.contains(&self.relative(folder))
    }

    /// Returns a deploy for each `[[stacks]]` entry of a settings file.
    fn entries(&self, Configuration { file, deploys }: &Configuration) -> Vec<Discovered> {
        let entries = file.settings.stacks.iter().zip(&deploys.stacks).map(|(stack, deploy)| {
            let mut it = Discovered::from(self.listed(stack, file));
            it.facts.evidence = Evidence::Deployed;
            it.facts.entry =
                Some(ListedEntry { folder: file.folder.clone(), deploy: deploy.clone() });
            it
        });
        entries.collect()
    }

    /// Converts a `[[stacks]]` entry of the settings to a deployment.
    fn listed(&self, stack: &StackSetting, file: &SettingsFile) -> Deployment {
        let paths = |all: &[swarm_plan_core::source::Spanned<String>]| {
            all.iter().map(|it| self.relative(&file.path(&it.value))).collect()
        };
        let line = file.sources.get(stack.name.span().source).line_of(stack.name.span().start());
        Deployment {
            name: Some(stack.name.value.clone()),
            files: paths(&stack.files),
            env_files: paths(&stack.env_files),
            from: Origin::Settings { path: self.relative(&file.path), line: line + 1 },
            ..Deployment::default()
        }
    }

    /// Returns the settings that apply to the directory at the absolute path `folder`.
    pub fn settings(
        &mut self,
        folder: &Path,
        files: &dyn Files,
    ) -> Result<Option<Arc<SettingsFile>>, Failure> {
        self.settings.of(folder, files)
    }

    /// Like [`Self::settings`], with all keys.
    pub(crate) fn configuration(
        &mut self,
        folder: &Path,
        files: &dyn Files,
    ) -> Result<Option<Arc<Configuration>>, Failure> {
        self.settings.configuration(folder, files)
    }

    /// Converts a path relative to the root to an absolute path.
    pub fn path(&self, path: &str) -> PathBuf {
        self.root.join(path)
    }

    /// Returns `path` relative to the root. A path outside the root stays absolute.
    pub fn relative(&self, path: &Path) -> String {
        let path = if is_tidy(path) { Cow::from(path) } else { clean(path).into() };
        let path = below(&path, &self.root).unwrap_or(&path).to_string_lossy().into_owned();
        if cfg!(windows) { path.replace('\\', "/") } else { path }
    }

    /// Returns the absolute directory of a stack's first file.
    pub fn folder(&self, stack: &Deployment) -> PathBuf {
        let first = stack.files.first().map(|it| self.path(it));
        first.and_then(|it| it.parent().map(Path::to_owned)).unwrap_or_else(|| self.root.clone())
    }

    /// Returns the stacks that include the file at the absolute `path`.
    pub fn stacks_with(&self, path: &Path) -> impl Iterator<Item = &Deployment> {
        let places = self.by_file.get(&self.relative(path));
        places.into_iter().flatten().filter_map(|at| self.stacks.get(*at))
    }

    /// Treats a file as its own stack. An override file is combined with its base.
    pub fn alone(&self, path: &Path) -> Deployment {
        let base = base::base_of(path).into_iter();
        let names = base.chain([path.to_owned()]).map(|it| self.relative(&it)).collect();
        Deployment { files: names, ..Deployment::default() }
    }
}
