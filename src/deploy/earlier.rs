//! The deploys of a repository as they were at a Git revision.

use std::path::{Path, PathBuf};
use std::sync::Arc;

use crate::deploy::{Configuration, Deploy, Error, Texts};
use crate::disk::revision::Revision;
use crate::project::{Project, Tree, name_of};
use crate::stack::unknown::Unknown;

/// A repository at a revision. Each of its stacks is matched with at most one of today's.
pub(crate) struct EarlierProject {
    revision: Arc<Revision>,
    project: Project,
    /// All files of the revision, sorted, as paths from the root.
    files: Vec<String>,
    /// The indices of the stacks that are not matched yet.
    unmatched: Vec<usize>,
}

impl EarlierProject {
    /// Finds the stacks of the repository at `root` in a revision. `settings` replaces the nearest
    /// settings file.
    ///
    /// # Errors
    ///
    /// If Git cannot run, does not know the revision, or the settings cannot be read.
    pub(crate) fn open(root: &Path, name: &str, settings: Option<PathBuf>) -> Result<Self, Error> {
        let failed = |error| Error::Invalid(format!("cannot run git: {error}"));
        let unknown = || Error::Invalid(format!("git does not know the revision `{name}`"));
        let revision = Revision::open(root, name).map_err(failed)?.ok_or_else(unknown)?;
        let mut files = revision.files().map_err(failed)?;
        let project =
            Project::open(&Tree::new(root.to_owned(), files.clone(), &revision), settings)?;
        files.sort_unstable();
        let unmatched = (0..project.stacks.len()).collect();
        Ok(Self { revision: Arc::new(revision), project, files, unmatched })
    }

    /// The files of the revision.
    pub(crate) fn texts(&self) -> Texts {
        self.revision.clone()
    }

    /// The earlier version of one of today's deploys; `None` if the stack is new. If the user
    /// `names_stack`, its files count even if nothing deployed them then.
    ///
    /// # Errors
    ///
    /// If the settings of the revision cannot be read.
    pub(crate) fn version_of(
        &mut self,
        new: &Deploy,
        name: &str,
        names_stack: bool,
    ) -> Result<Option<Deploy>, Error> {
        let absolute = new.files.iter().filter_map(|it| std::path::absolute(it).ok());
        let files: Vec<String> = absolute.map(|it| self.project.relative(&it)).collect();
        let existed = files.iter().all(|it| self.files.binary_search(it).is_ok());
        let old = match self.project.earlier(&self.unmatched, Some(name), &files) {
            Some(position) => {
                let index = self.unmatched.remove(position);
                self.deploy(index)?
            }
            None if names_stack && existed => new.clone(),
            None => return Ok(None),
        };
        Ok(Some(old.before(new, name)))
    }

    /// The unmatched stacks that have a file below an absolute directory.
    ///
    /// # Errors
    ///
    /// If the settings of the revision cannot be read.
    pub(crate) fn removed(&mut self, directory: &Path) -> Result<Vec<Deploy>, Error> {
        let mut removed = Vec::new();
        for index in std::mem::take(&mut self.unmatched) {
            let stack = &self.project.stacks[index];
            if stack.files.iter().any(|it| self.project.path(it).starts_with(directory)) {
                let name = name_of(&self.project.root, stack);
                removed.push(Deploy { name, ..self.deploy(index)? });
            }
        }
        Ok(removed)
    }

    fn deploy(&mut self, index: usize) -> Result<Deploy, Error> {
        let directory = self.project.folder(&self.project.stacks[index]);
        let settings = self.project.settings(&directory, &*self.revision)?;
        let configuration = settings.map(Configuration::new);
        Ok(Deploy::found(&self.project, &self.project.stacks[index], configuration.as_ref()))
    }
}

impl Deploy {
    /// Makes this deploy the old side of a comparison with `new`, whose stack is called `name`.
    /// Both sides then have the same rules, nodes and neighbors, so that their findings differ
    /// only because of the files.
    pub(crate) fn before(mut self, new: &Self, name: &str) -> Self {
        self.given.names.extend(new.given.names.iter().cloned());
        Self {
            name: Some(name.to_owned()),
            strict: new.strict,
            // The same variables must be unknown on both sides, or every use would be a change.
            unknown: Unknown { variables: new.unknown.variables, ..self.unknown.clone() },
            levels: new.levels.clone(),
            nodes: new.nodes.clone(),
            neighbors: Arc::clone(&new.neighbors),
            created_earlier: Arc::clone(&new.created_earlier),
            ..self
        }
    }
}
