//! Decides what becomes of the entries that the settings already have: `add` completes one, replaces one that cannot
//! be right, or leaves them all alone.

use std::cmp::Reverse;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use swarm_plan_project::repository::discovery::EnvironmentKinds;
use swarm_plan_project::repository::disk::Disk;

use crate::cli::add::draft::Draft;
use crate::cli::add::trial::try_with;
use crate::cli::args::GlobalArgs;
use crate::cli::error::Error;
use crate::cli::project::{OpenProjects, SearchDepth};
use crate::cli::settings_edit::SettingsDocument;
use crate::cli::settings_entry::SettingsEntry;

/// The stack that the command line describes. Its paths are absolute.
pub(super) struct WantedStack<'a> {
    pub name: &'a str,
    pub files: Vec<PathBuf>,
    pub env_files: Vec<PathBuf>,
}

impl WantedStack<'_> {
    /// Chooses the entry of the settings that `add` edits for this stack, and returns its draft. That is one of the
    /// `entries` of the `document` with the same name and environment if it fits, or else a new entry.
    pub(super) fn draft(
        &self,
        document: SettingsDocument,
        entries: &[SettingsEntry],
        projects: &mut OpenProjects,
        global: &GlobalArgs,
    ) -> Result<Draft, Error> {
        let mut namesakes = entries.to_vec();
        namesakes.retain(|it| it.name() == self.name);
        let gone = GonePaths::of(&namesakes, document.folder(), projects)?;
        namesakes.retain(|it| self.may_be_environment_of(*it, &gone));
        // The closest entry comes first: one with the same files, then the same env files, then the most files in
        // common.
        namesakes.sort_by_key(|entry| {
            let shared = entry.files().iter().filter(|it| self.files.contains(it)).count();
            (entry.files() != self.files, entry.env_files() != self.env_files, Reverse(shared))
        });

        for entry in namesakes {
            let old = Draft::of_entry(document.clone(), entry.index);
            let new = self.with_own_paths(old.clone(), entry, &gone)?;
            // An entry with other files is only taken over if it cannot be deployed: one of its files was deleted, or
            // it lacks what the new files supply.
            let is_same_stack = entry.files() == self.files
                || gone.has_any(&entry.files())
                || self.completes(entry, &old, &new, global);
            if is_same_stack {
                return Ok(new);
            }
        }

        let files: Vec<_> = self.files.iter().map(|it| document.written_path(it)).collect();
        Draft::new(document, self.name, &files)
    }

    /// Whether an entry can be for the same environment. Other env files make another one, unless they are gone.
    fn may_be_environment_of(&self, entry: SettingsEntry, gone: &GonePaths) -> bool {
        let own = entry.env_files();
        self.env_files.is_empty() || own.is_empty() || own == self.env_files || gone.has_any(&own)
    }

    /// Replaces the stack files in the `draft` of an `entry` with those of this stack. If one of the entry's env files
    /// is gone and this stack has some, replaces those too.
    fn with_own_paths(
        &self,
        mut draft: Draft,
        entry: SettingsEntry,
        gone: &GonePaths,
    ) -> Result<Draft, Error> {
        let written = |paths: &[PathBuf]| -> Vec<_> {
            paths.iter().map(|it| draft.document.written_path(it)).collect()
        };
        let (files, env_files) = (written(&self.files), written(&self.env_files));

        if entry.files() != self.files {
            draft.replace_paths("files", &files)?;
        }
        if gone.has_any(&entry.env_files()) && !env_files.is_empty() {
            draft.replace_paths("env-files", &env_files)?;
        }
        Ok(draft)
    }

    /// Whether Docker rejects an `entry` for lacking what the further files of this stack supply. `old` and `new` are
    /// its drafts without and with them.
    fn completes(
        &self,
        entry: SettingsEntry,
        old: &Draft,
        new: &Draft,
        global: &GlobalArgs,
    ) -> bool {
        entry.files().iter().all(|it| self.files.contains(it))
            && try_with(old, global)
                .is_ok_and(|old| try_with(new, global).is_ok_and(|new| old.lacks_part_of(&new)))
    }

    /// Returns a sentence for each of the `entries` with the name or the files of this stack, except that of the
    /// `draft`. It offers to delete an entry, unless that is for another environment.
    pub(super) fn remaining(&self, entries: &[SettingsEntry], draft: &Draft) -> Vec<String> {
        let others = entries.iter().filter(|it| it.index != draft.index);
        let related = others.filter(|it| it.name() == self.name || it.files() == self.files);
        let sentence = |entry: &SettingsEntry| {
            let setting = entry.setting();
            let paths = setting.files.iter().chain(&setting.env_files);
            let paths: Vec<_> = paths.map(|it| it.value.as_str()).collect();
            let fact = format!(
                "The other entry for {} ({}) is still there.",
                entry.name(),
                paths.join(", ")
            );
            if self.is_other_environment_than(*entry, &draft.document) {
                fact
            } else {
                format!("{fact} To delete it, run `{}`.", entry.remove_command())
            }
        };
        related.map(sentence).collect()
    }

    /// Whether an `entry` of the `document` seems to be for another environment than this stack, such as staging
    /// instead of production.
    fn is_other_environment_than(&self, entry: SettingsEntry, document: &SettingsDocument) -> bool {
        let (files, env_files) = (entry.files(), entry.env_files());
        // Returns the environments that words such as `prod` in the name and the paths stand for.
        let named_in = |name: &str, files: &[PathBuf], env_files: &[PathBuf]| {
            let paths = files.iter().chain(env_files).map(|it| document.written_path(it));
            EnvironmentKinds::named_in(paths.chain([name.to_owned()]))
        };
        // The base file is the same, but the override is not, as in `base.yml, staging.yml` and `base.yml, prod.yml`.
        let has_other_override = files.len() > 1
            && self.files.len() > 1
            && files[0] == self.files[0]
            && !files.iter().all(|it| self.files.contains(it));
        let has_other_env_files =
            !env_files.is_empty() && !self.env_files.is_empty() && env_files != self.env_files;

        has_other_override
            || has_other_env_files
            || named_in(entry.name(), &files, &env_files)
                != named_in(self.name, &self.files, &self.env_files)
    }
}

/// The absolute paths of the files that entries list in vain, because they were deleted or renamed.
///
/// A file that is merely absent from this clone is not among them, such as a `production.env` that Git ignores.
struct GonePaths(BTreeSet<PathBuf>);

impl GonePaths {
    /// Finds the stack files and env files of the `entries` that were deleted or renamed. `folder` is the absolute
    /// directory of their settings.
    fn of(
        entries: &[SettingsEntry],
        folder: &Path,
        projects: &mut OpenProjects,
    ) -> Result<Self, Error> {
        let mut absent = BTreeSet::new();
        for entry in entries {
            let paths = entry.files().into_iter().chain(entry.env_files());
            absent.extend(paths.filter(|it| !it.exists()));
        }
        if absent.is_empty() {
            return Ok(Self(absent));
        }

        let project = &*projects.project_containing(folder, SearchDepth::Whole)?;
        // A file that is absent from this clone may exist for the deploy, such as a `production.env` that Git ignores.
        absent.retain(|it| !project.may_get_at_deploy(it, &Disk));
        Ok(Self(absent))
    }

    fn has_any(&self, paths: &[PathBuf]) -> bool {
        paths.iter().any(|it| self.0.contains(it))
    }
}
