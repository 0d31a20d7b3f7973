//! Finds and reads `swarm-plan.toml`: the nearest one above a file, up to the repository's root.

use std::ffi::OsString;
use std::io::{self, ErrorKind};
use std::path::{Path, PathBuf};
use std::sync::Arc;

use rustc_hash::FxHashMap;

use crate::disk::clean;
use crate::disk::decode::{Undecodable, decode};
use crate::policy;
use crate::settings::{self, Levels, Mistake, Settings};
use crate::source::{Files, Sources, Spanned};

/// What the file is called.
pub const NAME: &str = "swarm-plan.toml";

/// A settings file as it was read. What cannot be used of it is left out of the settings.
#[derive(Debug, Default)]
pub struct SettingsFile {
    /// Absolute.
    pub path: PathBuf,
    /// The folder that its paths start from: absolute.
    pub folder: PathBuf,
    pub settings: Settings,
    pub mistakes: Vec<Mistake>,
    /// Its text, which the places of mistakes are in, followed by the schemas of its policies.
    pub sources: Sources,
}

/// Why a settings file cannot be used at all.
#[derive(Debug, thiserror::Error)]
pub enum Unreadable {
    #[error(transparent)]
    Io(#[from] io::Error),
    #[error(transparent)]
    Text(#[from] Undecodable),
}

impl SettingsFile {
    /// Reads a file, whose path is absolute.
    pub fn read(path: PathBuf, files: &dyn Files) -> Result<Self, Unreadable> {
        let text = decode(files.read(&path)?)?;
        let mut sources = Sources::default();
        let id = sources.add(path.display().to_string(), text);
        let (settings, mut mistakes) = settings::parse(id, &sources.get(id).text);
        let folder = path.parent().unwrap_or(&path).to_owned();
        if mistakes.is_empty() {
            let errors = policy::read_schemas(&mut sources, &folder, files);
            mistakes.extend(errors.into_iter().map(|it| Mistake::of_policy(id, it)));
        }
        Ok(Self { path, folder, settings, mistakes, sources })
    }

    /// A path that the settings name: absolute.
    pub fn path(&self, text: &str) -> PathBuf {
        clean(&self.folder.join(text))
    }

    /// The inventory that they name; none also where they name an empty path.
    pub fn nodes(&self) -> Option<PathBuf> {
        let named = self.settings.nodes.as_ref().filter(|it| !it.value.is_empty());
        named.map(|it| self.path(&it.value))
    }

    /// What the settings say to the rules for a stack of these files, whose paths are absolute.
    pub fn levels(&self, files: &[PathBuf]) -> Levels {
        let relative: Vec<_> =
            files.iter().map(|it| it.strip_prefix(&self.folder).unwrap_or(it)).collect();
        self.settings.levels(&relative).with_policies(policy::compile_all(&self.sources))
    }

    /// The files of a stack that are not there, each with the place that names it. What cannot be
    /// looked at is told when it is read.
    pub fn absent<'a>(
        &'a self,
        named: impl Iterator<Item = &'a Spanned<String>>,
        files: &dyn Files,
    ) -> Vec<&'a Spanned<String>> {
        let is_absent = |it: &&Spanned<String>| {
            files.size(&self.path(&it.value)).is_err_and(|it| it.kind() == ErrorKind::NotFound)
        };
        named.filter(is_absent).collect()
    }
}

/// The settings files of one run, each read once.
#[derive(Debug, Default)]
pub struct SettingsCache {
    /// One for all folders, in place of the nearest: absolute.
    only: Option<PathBuf>,
    by_path: FxHashMap<PathBuf, Arc<SettingsFile>>,
    by_folder: FxHashMap<OsString, Option<Arc<SettingsFile>>>,
}

impl SettingsCache {
    pub fn new(only: Option<PathBuf>) -> Self {
        Self { only, ..Self::default() }
    }

    /// Another one that knows what applies to a folder, given as an absolute path, and need not look above.
    ///
    /// # Errors
    ///
    /// The path of a settings file that is there and cannot be read.
    pub fn for_folder(
        &mut self,
        folder: &Path,
        files: &dyn Files,
    ) -> Result<Self, (PathBuf, Unreadable)> {
        let found = self.of(folder, files)?;
        let mut other = Self::new(self.only.clone());
        other.by_path.extend(found.iter().map(|it| (it.path.clone(), it.clone())));
        other.by_folder.insert(folder.into(), found);
        Ok(other)
    }

    /// The settings that apply to a folder, given as an absolute path.
    ///
    /// # Errors
    ///
    /// The path of a settings file that is there and cannot be read.
    pub fn of(
        &mut self,
        folder: &Path,
        files: &dyn Files,
    ) -> Result<Option<Arc<SettingsFile>>, (PathBuf, Unreadable)> {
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
            folder.parent().map_or(Ok(None), |it| self.of(it, files))?
        };
        self.by_folder.insert(folder.into(), found.clone());
        Ok(found)
    }

    fn read(
        &mut self,
        path: PathBuf,
        files: &dyn Files,
    ) -> Result<Arc<SettingsFile>, (PathBuf, Unreadable)> {
        if let Some(known) = self.by_path.get(&path) {
            return Ok(known.clone());
        }
        let file = SettingsFile::read(path.clone(), files).map_err(|it| (path.clone(), it))?;
        let file = Arc::new(file);
        self.by_path.insert(path, file.clone());
        Ok(file)
    }
}

/// Whether a folder is the top of a repository.
pub fn is_repository(folder: &Path, files: &dyn Files) -> bool {
    match files.size(&folder.join(".git")) {
        Ok(_) => true,
        Err(error) => error.kind() == ErrorKind::IsADirectory,
    }
}
