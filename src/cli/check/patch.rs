//! The patch of `check --diff`. It has each file once, however many stacks use it.

use std::io;
use std::path::{Path, PathBuf};

use indexmap::IndexMap;
use swarm_plan_project::deploy;
use swarm_plan_project::repository::disk;
use termcolor::WriteColor;

use crate::cli::error::path_for_display;
use crate::output;

/// The text of a file, and the same with its secrets masked.
#[derive(Debug)]
pub(super) struct PatchText {
    pub text: String,
    pub starred: String,
}

/// The first and the latest version of each file that fixes change.
#[derive(Debug, Default)]
pub(super) struct FixPatch(IndexMap<PathBuf, [PatchText; 2]>);

/// Returns the path that a patch has for the source with this name.
pub(super) fn path_of(name: &str) -> PathBuf {
    let path = Path::new(name);
    disk::absolute(path)
        .map_or_else(|_| path.to_owned(), |it| deploy::relativize_path(disk::normalize_path(&it)))
}

impl FixPatch {
    /// Records that fixes turn the source `name` from `old` into `new`.
    pub(super) fn add(&mut self, name: &str, old: PatchText, new: PatchText) {
        let path = path_of(name);
        match self.0.get_mut(&path) {
            Some([_, latest]) => *latest = new,
            None => drop(self.0.insert(path, [old, new])),
        }
    }

    /// Writes the patch. Returns whether it has a masked secret, so that it does not apply.
    pub(super) fn write(&self, out: &mut dyn WriteColor) -> io::Result<bool> {
        let mut is_masked = false;
        for (path, [old, new]) in &self.0 {
            let name = path_for_display(path);
            let texts = [&*old.text, &*new.text];
            let starred = [&*old.starred, &*new.starred];
            is_masked |= output::write_starred_diff(&name, texts, starred, out)?;
        }
        Ok(is_masked)
    }
}
