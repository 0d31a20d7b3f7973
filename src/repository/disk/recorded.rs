//! Records which files are read, to tell later whether a revision or an editor has the same.

use std::collections::BTreeMap;
use std::io;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, PoisonError};

use swarm_plan_core::source::Files;

/// A source of files, with what it answered for each absolute path.
pub(crate) struct Recorded {
    files: Arc<dyn Files + Send + Sync>,
    answers: Mutex<BTreeMap<PathBuf, Answer>>,
}

/// Each holds `None` if the file could not be read.
enum Answer {
    Content(Option<Vec<u8>>),
    Size(Option<u64>),
}

impl Recorded {
    pub(crate) fn of(files: Arc<dyn Files + Send + Sync>) -> Self {
        Self { files, answers: Mutex::default() }
    }

    /// Returns the paths of the files that were asked for, also of those that are missing.
    pub(crate) fn paths(&self) -> Vec<PathBuf> {
        self.answers.lock().unwrap_or_else(PoisonError::into_inner).keys().cloned().collect()
    }

    /// Whether each file that was asked for has the same content in `other`, or is missing in both.
    pub(crate) fn are_same_in(&self, other: &dyn Files) -> bool {
        let answers = self.answers.lock().unwrap_or_else(PoisonError::into_inner);
        answers.iter().all(|(path, answer)| match answer {
            Answer::Content(content) => *content == other.read(path).ok(),
            Answer::Size(size) => {
                let content = other.read(path).ok();
                content == self.files.read(path).ok()
                    && content.is_none_or(|it| Some(it.len() as u64) == *size)
            }
        })
    }
}

impl Files for Recorded {
    fn file_names(&self, directory: &Path) -> Vec<String> {
        self.files.file_names(directory)
    }

    fn read(&self, path: &Path) -> io::Result<Vec<u8>> {
        let content = self.files.read(path);
        let mut answers = self.answers.lock().unwrap_or_else(PoisonError::into_inner);
        answers.insert(path.to_owned(), Answer::Content(content.as_ref().ok().cloned()));
        content
    }

    fn read_hint(&self, path: &Path) -> io::Result<Vec<u8>> {
        self.files.read_hint(path)
    }

    fn size(&self, path: &Path) -> io::Result<u64> {
        let size = self.files.size(path);
        let mut answers = self.answers.lock().unwrap_or_else(PoisonError::into_inner);
        answers.entry(path.to_owned()).or_insert(Answer::Size(size.as_ref().ok().copied()));
        size
    }

    fn committed(&self, path: &Path) -> Vec<PathBuf> {
        self.files.committed(path)
    }

    fn hides_change(&self, path: &Path) -> bool {
        self.files.hides_change(path)
    }

    fn is_tracked(&self, path: &Path) -> bool {
        self.files.is_tracked(path)
    }

    fn is_ignored(&self, path: &Path) -> bool {
        self.files.is_ignored(path)
    }
}
