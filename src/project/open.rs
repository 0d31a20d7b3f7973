//! A repository as every command and the editor see it: its stacks, each with the settings that apply.

use rustc_hash::{FxHashMap, FxHashSet};
use std::borrow::Cow;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use globset::GlobSet;

use crate::disk::{base, below, clean, is_tidy, stack_name};
use crate::project::facts::Discovered;
use crate::project::settings::{NAME, SettingsCache, SettingsFile, Unreadable, is_repository};
use crate::project::{DeployFacts, Deployment, LeftOut, Origin, Reason, Tree, discover};
use crate::settings::StackSetting;
use crate::source::Files;
use crate::stack::environment::Environment;

/// The stacks of a repository, and of what its settings list.
#[derive(Debug, Default)]
pub struct Project {
    /// Absolute: the paths of the stacks start here.
    pub root: PathBuf,
    /// Those of the settings first.
    pub stacks: Vec<Deployment>,
    /// Files with services that are in no stack, sorted by path.
    pub left_out: Vec<LeftOut>,
    /// The facts about each of `stacks`, in the same order.
    facts: Vec<DeployFacts>,
    settings: SettingsCache,
    /// The folders whose stacks were looked for, as paths from the root; all where there are none.
    asked: BTreeSet<String>,
    /// Which of the stacks have a file.
    by_file: FxHashMap<String, Vec<usize>>,
}

/// The path of a settings file that is there and cannot be read, and why.
pub type Failure = (PathBuf, Unreadable);

/// The top of the repository around a folder, or the folder itself; both absolute.
pub fn root_of(folder: &Path, files: &dyn Files) -> PathBuf {
    let top = folder.ancestors().find(|it| is_repository(it, files));
    top.unwrap_or(folder).to_owned()
}

/// Gives stacks of one folder, which would all be called after it, the names of their files.
fn name_neighbours(stacks: &mut [Deployment]) {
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

/// Words in the names of stack files that say nothing of the stack.
const GENERIC: &[&str] = &["stack", "compose", "docker", "swarm", "service", "services"];

impl Project {
    /// Without any stack: for commands that need the settings alone.
    pub fn of_settings(settings: Option<PathBuf>) -> Self {
        Self { settings: SettingsCache::new(settings), ..Self::default() }
    }

    /// Looks for all stacks of a tree. `settings` is a file in place of the nearest: absolute.
    pub fn open(tree: &Tree, settings: Option<PathBuf>) -> Result<Self, Failure> {
        Self::open_with(tree, SettingsCache::new(settings))
    }

    /// The same for somebody who knows settings already.
    pub fn open_with(tree: &Tree, settings: SettingsCache) -> Result<Self, Failure> {
        let (root, asked) = (tree.root.clone(), tree.asked.clone());
        let mut project = Self { root, settings, asked, ..Self::default() };
        let files = tree.texts;
        let mut listed: Vec<Arc<SettingsFile>> = Vec::new();
        let below = tree.files.iter().filter(|it| it.rsplit('/').next() == Some(NAME));
        let folders = below.filter_map(|it| tree.path(it).parent().map(Path::to_owned));
        for folder in std::iter::once(tree.root.clone()).chain(folders) {
            let Some(file) = project.settings.of(&folder, files)? else { continue };
            if !listed.iter().any(|it| it.path == file.path) {
                listed.push(file);
            }
        }
        let (found, left_out) = discover(tree);
        let named = listed
            .iter()
            .flat_map(|it| it.settings.stacks.iter().map(|stack| project.listed(stack, it)));
        let mut named: Vec<_> = named.map(Discovered::from).collect();
        project.left_out = left_out;
        for Discovered { stack, facts } in &mut named {
            // Listing a stack does not discard the facts from its deploy command.
            for found in found.iter().filter(|it| it.stack.files == stack.files) {
                stack.given.names.extend(found.stack.given.names.iter().cloned());
                stack.given.others |= found.stack.given.others;
                stack.made.extend(found.stack.made.iter().cloned());
                if facts.method.tool.is_none() || found.stack.name == stack.name {
                    facts.method = found.facts.method.clone();
                }
            }
        }
        project.take(found, &named, &listed, tree);
        project.facts.splice(0..0, named.iter().map(|it| it.facts.clone()));
        project.stacks.splice(0..0, named.into_iter().map(|it| it.stack));
        name_neighbours(&mut project.stacks);
        for (at, stack) in project.stacks.iter().enumerate() {
            for file in stack.files.iter().collect::<BTreeSet<_>>() {
                project.by_file.entry(file.clone()).or_default().push(at);
            }
        }
        Ok(project)
    }

    /// Takes what was found, as far as the settings do not say it otherwise.
    fn take(
        &mut self,
        found: Vec<Discovered>,
        named: &[Discovered],
        settings: &[Arc<SettingsFile>],
        tree: &Tree,
    ) {
        let taken: BTreeSet<&String> = named.iter().flat_map(|it| &it.stack.files).collect();
        self.left_out.retain(|it| !taken.contains(&it.path));
        let says = |globs: fn(&SettingsFile) -> &GlobSet, path: &str| {
            let path = tree.path(path);
            settings
                .iter()
                .any(|it| path.strip_prefix(&it.folder).is_ok_and(|path| globs(it).is_match(path)))
        };
        for Discovered { stack, facts } in found {
            if stack.files.iter().all(|file| taken.contains(file)) {
                continue;
            }
            if stack.files.iter().any(|file| says(|it| &it.settings.exclude, file)) {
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
            .filter(|it| !known.contains(it) && says(|it| &it.settings.include, it));
        let wanted: Vec<String> = wanted.cloned().collect();
        self.left_out.retain(|it| !wanted.contains(&it.path));
        let alone = |it: String| Deployment { files: vec![it], ..Deployment::default() };
        self.stacks.extend(wanted.into_iter().map(alone));
        self.facts.resize_with(self.stacks.len(), DeployFacts::default);
    }

    /// Returns the facts about one of [`Self::stacks`], or the default for any other stack.
    pub(crate) fn facts(&self, stack: &Deployment) -> DeployFacts {
        let indexes = stack.files.first().and_then(|it| self.by_file.get(it));
        let index = indexes.into_iter().flatten().find(|it| self.stacks.get(**it) == Some(stack));
        index.and_then(|it| self.facts.get(*it)).cloned().unwrap_or_default()
    }

    /// Returns `environment` as the tool that deploys `stack` changes it.
    #[doc(hidden)]
    pub fn tool_environment(&self, stack: &Deployment, environment: Environment) -> Environment {
        let name = stack.name.as_deref().unwrap_or_default();
        self.facts(stack).method.environment(environment, &self.root, name)
    }

    /// Whether the stacks of all folders were looked for.
    pub fn is_whole(&self) -> bool {
        self.asked.is_empty()
    }

    /// Whether the stacks of a folder were looked for: its path is absolute.
    pub fn covers(&self, folder: &Path) -> bool {
        self.is_whole() || self.asked.contains(&self.relative(folder))
    }

    /// A stack of the settings.
    fn listed(&self, stack: &StackSetting, file: &SettingsFile) -> Deployment {
        let paths = |all: &[crate::source::Spanned<String>]| {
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

    /// The settings that apply to a folder: absolute.
    pub fn settings(
        &mut self,
        folder: &Path,
        files: &dyn Files,
    ) -> Result<Option<Arc<SettingsFile>>, Failure> {
        self.settings.of(folder, files)
    }

    /// The absolute path of one that starts from the root.
    pub fn path(&self, path: &str) -> PathBuf {
        self.root.join(path)
    }

    /// The path from the root, where it lies below.
    pub fn relative(&self, path: &Path) -> String {
        let path = if is_tidy(path) { Cow::from(path) } else { clean(path).into() };
        let path = below(&path, &self.root).unwrap_or(&path).to_string_lossy().into_owned();
        if cfg!(windows) { path.replace('\\', "/") } else { path }
    }

    /// The folder of a stack's first file: absolute.
    pub fn folder(&self, stack: &Deployment) -> PathBuf {
        let first = stack.files.first().map(|it| self.path(it));
        first.and_then(|it| it.parent().map(Path::to_owned)).unwrap_or_else(|| self.root.clone())
    }

    /// The stacks that have a file, whose path is absolute.
    pub fn stacks_with(&self, path: &Path) -> impl Iterator<Item = &Deployment> {
        let places = self.by_file.get(&self.relative(path));
        places.into_iter().flatten().filter_map(|at| self.stacks.get(*at))
    }

    /// A file that is a stack by itself, on top of its base if it is an override of one.
    pub fn alone(&self, path: &Path) -> Deployment {
        let base = base::base_of(path).into_iter();
        let names = base.chain([path.to_owned()]).map(|it| self.relative(&it)).collect();
        Deployment { files: names, ..Deployment::default() }
    }
}
