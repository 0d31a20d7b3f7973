//! Finds and reads the nearest `swarm-plan.toml`, searching upwards to the repository root.

use std::ffi::OsString;
use std::io::{self, ErrorKind};
use std::path::{Path, PathBuf};
use std::sync::Arc;

use rustc_hash::FxHashMap;
use swarm_plan_core::source::{FileKind, Files, NotText, Sources, Spanned};
use swarm_plan_lint::analysis::policy;
use swarm_plan_lint::analysis::settings::{
    self, DeploySettings, Levels, Mistake, Settings, StackSetting, WILDCARD,
};

use crate::repository::disk::normalize_path;

/// The path of a settings file that exists but cannot be read, and the error.
pub type Failure = (PathBuf, Unreadable);

/// The name of the settings file.
pub const NAME: &str = "swarm-plan.toml";

/// The size in bytes of the largest settings file. It has room for 20,000 stacks.
const MAX_SIZE: usize = 4 << 20;

/// A parsed settings file. Invalid entries are omitted from `settings` and listed in `mistakes`.
#[derive(Debug, Default)]
pub struct SettingsFile {
    /// The absolute path of the file.
    pub path: PathBuf,
    /// The absolute directory that paths in the file are relative to.
    pub folder: PathBuf,
    pub settings: Settings,
    pub mistakes: Vec<Mistake>,
    /// The text of the file, which the spans of `mistakes` refer to, followed by the schemas of its
    /// policies.
    pub sources: Sources,
}

/// The reason why a settings file cannot be read at all.
#[derive(Debug, thiserror::Error)]
pub enum Unreadable {
    #[error(transparent)]
    Io(#[from] io::Error),
    #[error(transparent)]
    Text(#[from] NotText),
}

/// All that a settings file says. Commands use this type, which may grow; programs get its `file`.
#[derive(Debug)]
pub struct ProjectSettings {
    pub file: Arc<SettingsFile>,
    pub deploys: DeploySettings,
}

impl ProjectSettings {
    /// Returns the absolute path of the baseline, if the settings name one.
    pub fn baseline(&self) -> Option<PathBuf> {
        self.deploys.baseline.as_ref().filter(|it| !it.is_empty()).map(|it| self.file.path(it))
    }
}

impl SettingsFile {
    /// Returns whether `other` was read from the same files, with the same content.
    pub fn is_same_as(&self, other: &Self) -> bool {
        let [own, others] = [self, other].map(|it| it.sources.all().map(|(_, file)| &file.text));
        self.path == other.path && own.eq(others)
    }

    /// Reads the settings file at the absolute `path`.
    pub fn read(path: PathBuf, files: &dyn Files) -> Result<Self, Unreadable> {
        Self::read_all(path, files).map(|(file, _)| file)
    }

    /// Reads the settings file at the absolute `path`, with the schemas that its policies name. Also returns its keys
    /// about deploys, which [`SettingsFile`] does not hold. An invalid entry is listed in `mistakes`, and is no `Err`.
    fn read_all(path: PathBuf, files: &dyn Files) -> Result<(Self, DeploySettings), Unreadable> {
        let bytes = files.read(&path)?;
        if bytes.len() > MAX_SIZE {
            let text = format!("larger than the {} MiB that are read", MAX_SIZE >> 20);
            return Err(io::Error::new(ErrorKind::FileTooLarge, text).into());
        }

        let text = FileKind::Own.decode(&bytes)?;
        let mut sources = Sources::default();
        let id = sources.add(path.display().to_string(), text);
        let (settings, deploys, mut mistakes) = settings::parse_all(id, &sources.get(id).text);

        let folder = path.parent().unwrap_or(&path).to_owned();
        if mistakes.is_empty() {
            let errors = policy::read_schemas(&mut sources, &folder, files);
            mistakes.extend(errors.into_iter().map(|it| Mistake::of_policy(id, it)));
        }
        Ok((Self { path, folder, settings, mistakes, sources }, deploys))
    }

    /// Resolves a path from the settings to an absolute path.
    pub fn path(&self, text: &str) -> PathBuf {
        normalize_path(&self.folder.join(text))
    }

    /// Returns the inventory that the settings name, or `None` if the path is absent or empty.
    pub fn nodes(&self) -> Option<PathBuf> {
        let named = self.settings.nodes.as_ref().filter(|it| !it.value.is_empty());
        named.map(|it| self.path(&it.value))
    }

    /// Returns the rule configuration for a stack with these files, given as absolute paths.
    pub fn levels(&self, files: &[PathBuf]) -> Levels {
        let relative: Vec<_> =
            files.iter().map(|it| it.strip_prefix(&self.folder).unwrap_or(it)).collect();
        self.settings.levels(&relative).with_policies(policy::compile_all(&self.sources))
    }

    /// Returns the paths in `named` that do not exist. Other I/O errors are reported later, when
    /// the file is read.
    pub fn absent<'a>(
        &'a self,
        named: impl Iterator<Item = &'a Spanned<String>>,
        files: &dyn Files,
    ) -> Vec<&'a Spanned<String>> {
        let is_absent = |path: &&Spanned<String>| {
            files
                .size(&self.path(&path.value))
                .is_err_and(|error| error.kind() == ErrorKind::NotFound)
        };
        named.filter(is_absent).collect()
    }

    /// Returns a mistake for each path in the `files` or `env_files` of a `[[stacks]]` entry that leads to no file.
    ///
    /// A pattern such as `stacks/*.yml` is allowed only with a `*` in the entry's name. Discovery makes a stack of each
    /// match of the first pattern in `files`, and keeps the entry as it is if nothing matches. So `is_in_stack`, which
    /// says whether a stack has a file with this absolute path, reveals a pattern without matches.
    pub fn missing_files(
        &self,
        entry: &StackSetting,
        files: &dyn Files,
        is_in_stack: impl Fn(&Path) -> bool,
    ) -> Vec<Mistake> {
        const RELATIVE: &str = "use a path relative to the directory of this file";

        let mut mistakes = Vec::new();
        for path in self.absent(entry.files.iter().chain(&entry.env_files), files) {
            let (message, help) = if !path.contains(WILDCARD) {
                ("there is no file", RELATIVE)
            } else if !entry.name.contains(WILDCARD) {
                (
                    "there is no file",
                    "list each file, or write `name = \"*\"` for one stack per file",
                )
            } else if is_in_stack(&self.path(&path.value)) {
                ("no file matches", RELATIVE)
            } else {
                // Assume that discovery has filled in the `*`. The resulting paths are not checked here.
                continue;
            };
            let message = format!("{message} `{}`", path.value);
            mistakes.push(Mistake { span: path.span(), message, help: Some(help.to_owned()) });
        }
        mistakes
    }
}

/// A cache that reads each settings file once.
#[derive(Debug, Default)]
pub struct SettingsCache {
    /// The absolute path of a settings file that applies to all directories instead of the nearest
    /// one.
    only: Option<PathBuf>,
    by_path: FxHashMap<PathBuf, Arc<ProjectSettings>>,
    by_folder: FxHashMap<OsString, Option<Arc<ProjectSettings>>>,
}

impl SettingsCache {
    pub fn new(only: Option<PathBuf>) -> Self {
        Self { only, ..Self::default() }
    }

    /// Returns a new cache that already has the settings for the absolute path `folder`, so that it
    /// does not search the parent directories again.
    ///
    /// # Errors
    ///
    /// Returns the path and the error if a settings file exists but cannot be read.
    pub fn for_folder(
        &mut self,
        folder: &Path,
        files: &dyn Files,
    ) -> Result<Self, (PathBuf, Unreadable)> {
        let found = self.configuration(folder, files)?;
        let mut other = Self::new(self.only.clone());
        other.by_path.extend(found.iter().map(|it| (it.file.path.clone(), it.clone())));
        other.by_folder.insert(folder.into(), found);
        Ok(other)
    }

    /// Returns the settings that apply to the directory at the absolute path `folder`.
    ///
    /// # Errors
    ///
    /// Returns the path and the error if a settings file exists but cannot be read.
    pub fn of(
        &mut self,
        folder: &Path,
        files: &dyn Files,
    ) -> Result<Option<Arc<SettingsFile>>, (PathBuf, Unreadable)> {
        Ok(self.configuration(folder, files)?.map(|it| it.file.clone()))
    }

    /// Returns the settings file that was chosen for all directories, or else the nearest `swarm-plan.toml` in or above
    /// the absolute path `folder`. The search ends at the root of the Git repository. Unlike [`Self::of`], the result
    /// also has the keys about deploys.
    pub fn configuration(
        &mut self,
        folder: &Path,
        files: &dyn Files,
    ) -> Result<Option<Arc<ProjectSettings>>, (PathBuf, Unreadable)> {
        if let Some(path) = self.only.clone() {
            return self.read(path, files).map(Some);
        }
        if let Some(known) = self.by_folder.get(folder.as_os_str()) {
            return Ok(known.clone());
        }

        let own = folder.join(NAME);
        let found = if files.size(&own).is_ok() {
            Some(self.read(own, files)?)
        } else if is_repository(folder, files) {
            None
        } else {
            folder.parent().map_or(Ok(None), |it| self.configuration(it, files))?
        };

        self.by_folder.insert(folder.into(), found.clone());
        Ok(found)
    }

    /// Reads the settings file at `path`, or returns it from the cache.
    fn read(
        &mut self,
        path: PathBuf,
        files: &dyn Files,
    ) -> Result<Arc<ProjectSettings>, (PathBuf, Unreadable)> {
        if let Some(known) = self.by_path.get(&path) {
            return Ok(known.clone());
        }

        let (file, deploys) =
            SettingsFile::read_all(path.clone(), files).map_err(|it| (path.clone(), it))?;
        let configuration = Arc::new(ProjectSettings { file: Arc::new(file), deploys });
        self.by_path.insert(path, configuration.clone());
        Ok(configuration)
    }
}

/// Returns whether a directory is the root of a git repository.
pub fn is_repository(folder: &Path, files: &dyn Files) -> bool {
    match files.size(&folder.join(".git")) {
        Ok(_) => true,
        Err(error) => error.kind() == ErrorKind::IsADirectory,
    }
}
