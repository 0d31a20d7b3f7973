//! Finds the lines that differ between two contents of a config, and decides which of them a report may show.

use std::path::{Path, PathBuf};

use rustc_hash::FxHashMap;
use similar::DiffTag;
use swarm_plan_core::plan::diff::Diff;
use swarm_plan_core::private::config;
use swarm_plan_core::source::{FileKind, has_replaced_bytes, utf8_mark};
use swarm_plan_core::swarm::spec::Data;
use swarm_plan_lint::rules::framework::edit::lines::bounded_steps;

use crate::change::old_state::OldState;
use crate::deploy::DeployInputs;
use crate::repository::disk::{git, history};

/// How the text of a config changes.
#[derive(Clone, Debug, Default)]
pub struct ConfigEdit {
    /// The file with the new content, as the user sees it.
    pub file: String,
    pub added: usize,
    pub removed: usize,
    /// The changed lines that a report may show, if they were asked for.
    pub lines: Vec<ChangedLine>,
    /// The number of those that it may not show, because no commit is known to have them.
    pub withheld: usize,
    /// The number of those that it doesn't show, because they have invalid bytes and might be parts of a binary key.
    pub undecodable: usize,
    /// Whether a word in one of the `lines` is masked.
    pub has_masks: bool,
}

/// A line that a config gains or loses.
#[derive(Clone, Debug)]
pub struct ChangedLine {
    pub is_added: bool,
    /// Its number in the version that has it. Starts at 1.
    pub number: usize,
    pub text: String,
    /// Whether it is added, and a removed line differs from it only in the whitespace at its ends.
    pub is_reindented: bool,
}

/// How much a report says about the changed lines of a config.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum LineDetail {
    #[default]
    Counted,
    /// The lines that are known to be public, without what might still be secret.
    Masked,
    /// The lines as they are, for `--show-secrets`.
    Unmasked,
}

/// A config that a deploy sends in the place of a running one.
#[derive(Clone, Copy)]
pub struct ConfigVersions<'a> {
    pub inputs: &'a DeployInputs,
    pub diff: &'a Diff<'a>,
    pub old: &'a OldState,
    /// Its names in the swarm, which can be equal.
    pub old_name: &'a str,
    pub new_name: &'a str,
    /// The absolute path of the file with the new content.
    pub path: &'a Path,
    /// The absolute paths of the files that any stack of the repository has as secrets.
    pub secret_files: &'a [PathBuf],
}

impl OldState {
    /// Returns the absolute paths of the files that the old stack files give the config or secret with this name.
    pub fn files_of(&self, name: &str) -> Vec<PathBuf> {
        let all = self.stack().into_iter().flat_map(|it| &it.object_names);
        all.filter(|(_, it)| *it == name).map(|(file, _)| file.clone()).collect()
    }
}

impl ConfigVersions<'_> {
    /// Counts the lines that a config gains and loses, and lists those that a report may show at this level of
    /// `detail`.
    ///
    /// Returns `None` if one of the two contents is unknown, binary or also a secret, or if no line differs.
    pub fn edit(self, detail: LineDetail) -> Option<ConfigEdit> {
        let [old_text, new_text] = self.texts()?;
        let mut changed = changed_lines(&old_text, &new_text);
        if changed.is_empty() {
            return None;
        }

        let added = changed.iter().filter(|it| it.is_added).count();
        let file = self.inputs.shown_path(self.path.to_owned());
        let mut edit =
            ConfigEdit { file, added, removed: changed.len() - added, ..ConfigEdit::default() };
        // Blank lines are counted above, but not listed.
        changed.retain(|it| !it.text.trim().is_empty());
        mark_reindented(&mut changed);

        match detail {
            LineDetail::Counted => {}
            // Not even `--show-secrets` lists the lines of a confidential file.
            _ if self.is_confidential(&old_text, &new_text) => {}
            LineDetail::Unmasked => edit.lines = changed,
            LineDetail::Masked => self.add_public_lines(&mut edit, changed, &old_text, &new_text),
        }
        Some(edit)
    }

    /// Whether no line of the config may be shown: a stack uses its file as a secret, it is named like a password file,
    /// or one of its versions has a private key or lists passwords.
    fn is_confidential(self, old_text: &str, new_text: &str) -> bool {
        let files = self.files();
        let is_secret_elsewhere = files.iter().any(|it| self.secret_files.contains(it));
        let names = self.file_names(&files);
        is_secret_elsewhere
            || config::is_confidential(old_text, names.iter().copied())
            || config::is_confidential(new_text, names.iter().copied())
    }

    /// Lists in `edit` the `changed` lines of a config that readers can find in Git anyway, with any words that might
    /// be secrets masked. The other lines are only counted.
    fn add_public_lines(
        self,
        edit: &mut ConfigEdit,
        changed: Vec<ChangedLine>,
        old_text: &str,
        new_text: &str,
    ) {
        let files = self.files();
        let committed = history::committed_lines(&self.inputs.deploy.source.root, &files);
        // Assume that the lines which the edit of a tracked file adds are committed, or are about to be.
        let is_under_review = self.is_under_review();
        let masked_old = config::masked_lines(old_text, new_text);
        let masked_new = config::masked_lines(new_text, old_text);

        for line in changed {
            if has_replaced_bytes(&line.text) {
                // Invalid bytes might be part of a binary key.
                edit.undecodable += 1;
            } else if (line.is_added && is_under_review) || committed.contains(line.text.as_str()) {
                let masked_version = if line.is_added { &masked_new } else { &masked_old };
                let text = masked_version[line.number - 1].clone();
                // Masking also strips the indentation, which does not count as a mask.
                edit.has_masks |= text != line.text.trim_start();
                edit.lines.push(ChangedLine { text, ..line });
            } else {
                edit.withheld += 1;
            }
        }
    }

    /// Returns the old and the new text, unless one is binary or the content of a secret.
    fn texts(self) -> Option<[String; 2]> {
        let specs = self.diff.specs;
        let new = &specs.configs.iter().find(|it| it.name == self.new_name)?.data;
        let old = match self.old {
            OldState::Swarm(swarm) => swarm.real.configs.get(self.old_name, self.diff)?,
            OldState::Files(_) => {
                &self.old.specs().configs.iter().find(|it| it.name == self.old_name)?.data
            }
        };

        let text = |data: &Data| {
            let bytes = data.bytes()?;
            // The mark is a part of the first line, for the program and for Git.
            let text = utf8_mark(&bytes).to_owned() + &FileKind::Other.decode(&bytes).ok()?;
            let mut secrets = specs.secrets.iter().chain(&self.old.specs().secrets);
            (!secrets.any(|it| it.data == *data)).then_some(text)
        };
        Some([text(old)?, text(new)?])
    }

    /// Returns the names of its `files`, and those under which services mount it.
    fn file_names<'a>(&'a self, files: &'a [PathBuf]) -> Vec<&'a str> {
        let services = self.diff.specs.services.values();
        let uses = services.flat_map(|it| &it.task_template.container_spec.configs);
        let targets = uses.filter(|it| it.name == self.new_name).filter_map(|it| it.file.as_ref());
        let paths = targets.map(|it| Path::new(&it.name)).chain(files.iter().map(PathBuf::as_path));
        paths.filter_map(|it| it.file_name()?.to_str()).collect()
    }

    /// Returns the file that the old stack files name for it, and its new one.
    fn files(self) -> Vec<PathBuf> {
        let mut files = self.old.files_of(self.old_name);
        files.push(self.path.to_owned());
        files
    }

    /// Whether its new lines are an edit of a tracked file, in a comparison with Git.
    fn is_under_review(self) -> bool {
        let root = &self.inputs.deploy.source.root;
        self.old.impact().is_some()
            && self.inputs.tree().is_tracked(self.path)
            && git::shows_edits_of(root, self.path)
    }
}

/// Returns the lines that are removed from `old_text` or added in `new_text`, unmasked and in the order of a diff.
fn changed_lines(old_text: &str, new_text: &str) -> Vec<ChangedLine> {
    let [old, new] = [old_text, new_text].map(|it| it.lines().collect::<Vec<_>>());
    let line_at = |index: usize, is_added: bool| {
        let text = if is_added { new[index] } else { old[index] };
        ChangedLine { is_added, number: index + 1, text: text.to_owned(), is_reindented: false }
    };

    let mut changed = Vec::new();
    for step in bounded_steps(&old, &new).iter().filter(|it| it.tag() != DiffTag::Equal) {
        changed.extend(step.old_range().map(|index| line_at(index, false)));
        changed.extend(step.new_range().map(|index| line_at(index, true)));
    }
    changed
}

/// Marks each added line as reindented if a removed one differs from it only in the whitespace at its ends.
fn mark_reindented(lines: &mut [ChangedLine]) {
    let (added, removed): (Vec<&mut ChangedLine>, Vec<&mut ChangedLine>) =
        lines.iter_mut().partition(|it| it.is_added);
    let removed_by_content: FxHashMap<&str, &str> =
        removed.iter().map(|it| (it.text.trim(), it.text.as_str())).collect();
    for line in added {
        let old_text = removed_by_content.get(line.text.trim());
        line.is_reindented = old_text.is_some_and(|it| *it != line.text.as_str());
    }
}
