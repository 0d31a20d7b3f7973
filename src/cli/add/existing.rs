//! Decides what becomes of the entries that the settings already have: `add` completes one, replaces one that cannot
//! be right, or leaves them all alone.

use std::cmp::Reverse;
use std::path::PathBuf;

use crate::cli::add::draft::Draft;
use crate::cli::add::trial::try_with;
use crate::cli::args::GlobalArgs;
use crate::cli::error::Error;
use crate::cli::settings_edit::SettingsDocument;
use crate::cli::settings_entry::SettingsEntry;

/// The stack that the command line describes. Its paths are absolute.
pub(super) struct WantedStack<'a> {
    pub name: &'a str,
    pub files: Vec<PathBuf>,
    pub env_files: Vec<PathBuf>,
}

impl WantedStack<'_> {
    /// Returns the draft of the entry for this stack in a `document` that has these `entries`.
    pub(super) fn draft(
        &self,
        document: SettingsDocument,
        entries: &[SettingsEntry],
        global: &GlobalArgs,
    ) -> Result<Draft, Error> {
        let mut namesakes = entries.to_vec();
        namesakes.retain(|it| it.name() == self.name && self.may_be_environment_of(*it));
        // Of the entries for staging and production, the one with more of the new files is meant.
        namesakes.sort_by_key(|entry| {
            let shared = entry.files().iter().filter(|it| self.files.contains(it)).count();
            (entry.files() != self.files, entry.env_files() != self.env_files, Reverse(shared))
        });

        for entry in namesakes {
            let old = Draft::of_entry(document.clone(), entry.index);
            let new = self.with_own_paths(old.clone(), entry)?;
            let is_replaced = entry.files() == self.files
                || !entry.files().iter().all(|it| it.exists())
                || self.completes(entry, &old, &new, global);
            if is_replaced {
                return Ok(new);
            }
        }

        let files: Vec<_> = self.files.iter().map(|it| document.written_path(it)).collect();
        Draft::new(document, self.name, &files)
    }

    /// Whether an entry can be for the same environment. Other env files make another one, unless they are gone.
    fn may_be_environment_of(&self, entry: SettingsEntry) -> bool {
        let own = entry.env_files();
        self.env_files.is_empty()
            || own.is_empty()
            || own == self.env_files
            || lacks_env_file(entry)
    }

    /// Replaces the stack files in the `draft` of an `entry` with those of this stack, and also its missing env files.
    fn with_own_paths(&self, mut draft: Draft, entry: SettingsEntry) -> Result<Draft, Error> {
        let written = |paths: &[PathBuf]| -> Vec<_> {
            paths.iter().map(|it| draft.document.written_path(it)).collect()
        };
        let (files, env_files) = (written(&self.files), written(&self.env_files));

        if entry.files() != self.files {
            draft.replace_paths("files", &files)?;
        }
        if lacks_env_file(entry) && !env_files.is_empty() {
            draft.replace_paths("env-files", &env_files)?;
        }
        Ok(draft)
    }

    /// Whether Docker rejects an `entry` for lacking what the further files of this stack supply. `old` and `new` are its
    /// drafts without and with them.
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

    /// Returns a sentence for each of the `entries` with the name or the files of this stack, except that of the `draft`.
    pub(super) fn remaining(&self, entries: &[SettingsEntry], draft: &Draft) -> Vec<String> {
        let others = entries.iter().filter(|it| it.index != draft.index);
        let related = others.filter(|it| it.name() == self.name || it.files() == self.files);
        let sentence = |entry: &SettingsEntry| {
            let setting = entry.setting();
            let paths = setting.files.iter().chain(&setting.env_files);
            let paths: Vec<_> = paths.map(|it| it.value.as_str()).collect();
            format!(
                "The other entry for {} ({}) is still there. To delete it, run `{}`.",
                entry.name(),
                paths.join(", "),
                entry.remove_command()
            )
        };
        related.map(sentence).collect()
    }
}

fn lacks_env_file(entry: SettingsEntry) -> bool {
    !entry.env_files().iter().all(|it| it.exists())
}
