//! Records what is asked of a tree of files, to tell later whether a result holds for another tree.

use std::ffi::OsString;
use std::io;
use std::ops::Deref;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use rustc_hash::FxHashMap;
use swarm_plan_core::source::Files;

/// A call of a method of [`Files`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum FileAccess {
    Content,
    /// The content of a file that is no input, but can explain a finding. The answer is not kept.
    Hint,
    Size,
    /// The names of the files in a directory.
    Names,
    IsTracked,
    IsIgnored,
}

/// Holds `None` if the file cannot be read.
#[derive(Clone, Debug, PartialEq)]
enum Answer {
    Content(Option<Arc<Vec<u8>>>),
    Size(Option<u64>),
    Names(Vec<String>),
    Flag(bool),
    NotKept,
}

impl FileAccess {
    fn ask(self, files: &(impl Files + ?Sized), path: &Path) -> Answer {
        match self {
            Self::Content => Answer::Content(files.read(path).ok().map(Arc::new)),
            Self::Hint => Answer::NotKept,
            Self::Size => Answer::Size(files.size(path).ok()),
            Self::Names => Answer::Names(files.file_names(path)),
            Self::IsTracked => Answer::Flag(files.is_tracked(path)),
            Self::IsIgnored => Answer::Flag(files.is_ignored(path)),
        }
    }
}

/// The questions about absolute paths that some work has asked, with their answers.
#[derive(Clone, Debug, Default)]
pub struct AccessRecord(FxHashMap<(FileAccess, OsString), Answer>);

impl AccessRecord {
    /// Returns the questions in no order, also those about missing files.
    pub fn questions(&self) -> impl Iterator<Item = (FileAccess, &Path)> {
        self.0.keys().map(|(question, path)| (*question, Path::new(path)))
    }

    /// Whether `files` give the same answers.
    pub fn holds_in(&self, files: &dyn Files) -> bool {
        self.holds_where(files, |_, _| true)
    }

    /// Like [`Self::holds_in`], for the questions that `matter`.
    pub fn holds_where(
        &self,
        files: &dyn Files,
        matter: impl Fn(FileAccess, &Path) -> bool,
    ) -> bool {
        self.0.iter().all(|((question, path), it)| {
            let path = Path::new(path);
            !matter(*question, path) || question.ask(files, path) == *it
        })
    }
}

/// A tree of files that keeps an [`AccessRecord`], and answers a repeated question from it.
#[derive(Debug, Default)]
pub struct RecordingFiles<F> {
    files: F,
    records: Mutex<Records>,
}

#[derive(Debug, Default)]
struct Records {
    /// All answers.
    known: AccessRecord,
    /// Those since the last call of [`RecordingFiles::take_record`].
    recent: AccessRecord,
}

impl<F: Deref<Target: Files>> RecordingFiles<F> {
    pub fn new(files: F) -> Self {
        Self { files, records: Mutex::default() }
    }

    /// Returns what was asked since the last call.
    pub fn take_record(&self) -> AccessRecord {
        std::mem::take(&mut self.records().recent)
    }

    /// Passes all answers so far to `read`, which must not ask these files.
    pub fn with_known<T>(&self, read: impl FnOnce(&AccessRecord) -> T) -> T {
        read(&self.records().known)
    }

    fn records(&self) -> MutexGuard<'_, Records> {
        self.records.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn ask(&self, question: FileAccess, path: &Path) -> Answer {
        let Records { known: AccessRecord(known), recent: AccessRecord(recent) } =
            &mut *self.records();
        let key = (question, path.as_os_str().to_owned());
        let answer = known.entry(key.clone()).or_insert_with(|| question.ask(&*self.files, path));
        recent.entry(key).or_insert_with(|| answer.clone()).clone()
    }
}

// An error cannot be copied, so the files are asked for it again.
impl<F: Deref<Target: Files>> Files for RecordingFiles<F> {
    fn read(&self, path: &Path) -> io::Result<Vec<u8>> {
        match self.ask(FileAccess::Content, path) {
            Answer::Content(Some(content)) => Ok(content.to_vec()),
            _ => self.files.read(path),
        }
    }

    fn read_hint(&self, path: &Path) -> io::Result<Vec<u8>> {
        self.ask(FileAccess::Hint, path);
        self.files.read_hint(path)
    }

    fn size(&self, path: &Path) -> io::Result<u64> {
        match self.ask(FileAccess::Size, path) {
            Answer::Size(Some(size)) => Ok(size),
            _ => self.files.size(path),
        }
    }

    fn file_names(&self, directory: &Path) -> Vec<String> {
        match self.ask(FileAccess::Names, directory) {
            Answer::Names(names) => names,
            _ => Vec::new(),
        }
    }

    fn names_of_similar_length(&self, missing: &Path) -> Vec<String> {
        self.files.names_of_similar_length(missing)
    }

    fn committed(&self, path: &Path) -> Vec<PathBuf> {
        self.files.committed(path)
    }

    fn follow_link(&self, path: &Path) -> Option<(PathBuf, PathBuf)> {
        self.files.follow_link(path)
    }

    fn hides_change(&self, path: &Path) -> bool {
        self.files.hides_change(path)
    }

    fn is_executable(&self, path: &Path) -> Option<bool> {
        self.files.is_executable(path)
    }

    fn is_tracked(&self, path: &Path) -> bool {
        self.ask(FileAccess::IsTracked, path) == Answer::Flag(true)
    }

    fn is_ignored(&self, path: &Path) -> bool {
        self.ask(FileAccess::IsIgnored, path) == Answer::Flag(true)
    }
}
