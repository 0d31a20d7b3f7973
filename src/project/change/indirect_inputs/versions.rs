//! A file before and after the change.

use std::collections::BTreeSet;
use std::sync::{Arc, Mutex, OnceLock};

use rustc_hash::FxHashMap;
use swarm_plan_core::memo::Memo;
use swarm_plan_core::shell::without_comment;

use crate::change::indirect_inputs::cached;
use crate::change::indirect_inputs::outline::ScriptOutline;
use crate::change::indirect_inputs::purpose::is_script;

/// The size in bytes of the largest file of settings whose values are all kept to find the changed ones.
const MAX_OUTLINED: usize = 64 << 10;

/// The total size in bytes of the outlined files above which the cached outlines are dropped.
const MAX_REMEMBERED: usize = 4 << 20;

/// The versions of a file, the old one first. An unchanged file has only one. One that is absent or too large is empty.
#[derive(Debug)]
pub(crate) struct FileVersions {
    pub path: String,
    texts: Vec<String>,
    pub is_script: bool,
    /// Whether this is a Compose or Kubernetes file. Its variables are set in containers, and not for the deploy.
    pub is_container_manifest: bool,
    outlines: OnceLock<Vec<Arc<ScriptOutline>>>,
    /// The answers of [`Self::changes`].
    changes: Mutex<FxHashMap<String, bool>>,
}

impl FileVersions {
    /// Classifies the file at `path` from its text before and after the change.
    ///
    /// `old` is `None` if the file has not changed. A file in which only comments differ also counts as unchanged.
    pub(crate) fn new(path: &str, old: Option<String>, new: String) -> Self {
        // An added file has an empty old text. It counts as changed even if it has only comments.
        let old = old.filter(|old| old.is_empty() || !code_lines(old).eq(code_lines(&new)));
        let texts: Vec<_> = old.into_iter().chain([new]).collect();
        let has_containers = |text: &String| {
            ["\nservices:", "\napiVersion:"].iter().any(|key_after_newline| {
                let key = &key_after_newline[1..];
                text.starts_with(key) || text.contains(key_after_newline)
            })
        };
        let is_script = texts.iter().any(|it| is_script(path, it));

        Self {
            path: path.to_owned(),
            is_script,
            is_container_manifest: !is_script && texts.iter().any(has_containers),
            texts,
            outlines: OnceLock::new(),
            changes: Mutex::default(),
        }
    }

    /// Whether the file has changed, apart from comments and blank lines.
    pub(crate) fn is_changed(&self) -> bool {
        self.texts.len() > 1
    }

    pub(super) fn is_new(&self) -> bool {
        self.texts[0].is_empty()
    }

    /// Returns the text after the change.
    pub(super) fn text(&self) -> &str {
        &self.texts[self.texts.len() - 1]
    }

    pub(super) fn outlines(&self) -> &[Arc<ScriptOutline>] {
        /// `diff --last` and the editor compare many trees, whose scripts are mostly the same.
        static OUTLINES: Memo<Arc<ScriptOutline>> = Memo::with_limit(MAX_REMEMBERED);

        let kind = if self.is_script { "script" } else { "settings" };
        let read = |text: &String| {
            let build = || Arc::new(ScriptOutline::of(&self.path, text, self.is_script));
            OUTLINES.of_list([kind, &self.path, text], build)
        };
        self.outlines.get_or_init(|| self.texts.iter().map(read).collect())
    }

    /// Returns the outline before the change.
    pub(super) fn old_outline(&self) -> &ScriptOutline {
        &self.outlines()[0]
    }

    /// Returns the outline after the change.
    pub(super) fn outline(&self) -> &ScriptOutline {
        &self.outlines()[self.texts.len() - 1]
    }

    /// Whether a test holds for the text of one of the versions.
    pub(super) fn any(&self, test: impl Fn(&str) -> bool) -> bool {
        self.texts.iter().any(|it| test(it))
    }

    /// Whether the old or the new version contains `text`.
    pub(super) fn mentions(&self, text: &str) -> bool {
        let finder = memchr::memmem::Finder::new(text);
        self.any(|it| finder.find(it.as_bytes()).is_some())
    }

    /// Whether the file sets a variable after the change.
    pub(super) fn sets(&self, name: &str) -> bool {
        self.mentions(name) && self.outline().assignments_by_name.contains_key(name)
    }

    /// Whether the change adds, removes or edits an assignment to the variable `name`, or a condition around one.
    pub(super) fn changes(&self, name: &str) -> bool {
        let [old, new] = &self.texts[..] else { return false };
        cached(&self.changes, name, || {
            // A script defines `version()` with a function, and `steps.build` with a step whose ID is `build`.
            let name_as_written = if self.is_script {
                name.trim_end_matches("()").trim_start_matches("steps.")
            } else {
                name
            };
            if !self.mentions(name_as_written) {
                return false;
            }
            if self.is_script || old.len().max(new.len()) <= MAX_OUTLINED {
                return !self.old_outline().agrees_on(name, self.outline());
            }

            // A file of data can have a million keys, so only the wanted one is kept.
            !ScriptOutline::of_name(old, name).agrees_on(name, &ScriptOutline::of_name(new, name))
        })
    }

    /// Like [`Self::changes`], for any of several variables.
    pub(super) fn changes_any(&self, names: &BTreeSet<String>) -> bool {
        names.iter().any(|it| self.changes(it))
    }

    /// Whether each changed line sets a variable whose name is in upper case.
    pub(super) fn changes_only_assignments(&self) -> bool {
        let [old, new] =
            [&self.texts[0], self.text()].map(|it| code_lines(it).collect::<BTreeSet<_>>());
        old != new
            && old.symmetric_difference(&new).all(|line| {
                let assignment = line.trim_start_matches("export ").split_once(['=', ':']);
                assignment.is_some_and(|(name, _)| !name.contains(char::is_lowercase))
            })
    }
}

/// Returns the lines of `text` without comments and blank lines.
fn code_lines(text: &str) -> impl Iterator<Item = &str> {
    // Jenkinsfiles and JavaScript start a comment with `//`, and batch files with `REM`.
    let is_comment =
        |line: &str| ["// ", "REM "].iter().any(|it| line.trim_start().starts_with(it));
    text.lines().map(without_comment).filter(move |it| !it.is_empty() && !is_comment(it))
}
