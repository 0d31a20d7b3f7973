//! Records what scripts learn from the files of a tree, so that a later search can tell whether it still holds.

use std::ffi::OsString;
use std::io;
use std::path::Path;
use std::sync::{Arc, Mutex, PoisonError};

use rustc_hash::{FxHashMap, FxHashSet};
use swarm_plan_core::source::Files;

/// A call of a method of [`Files`].
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
enum Question {
    Content,
    Size,
    Names,
    IsTracked,
    IsIgnored,
}

#[derive(PartialEq)]
enum Answer {
    Content(Option<Vec<u8>>),
    Size(Option<u64>),
    Names(Vec<String>),
    Flag(bool),
}

impl Question {
    fn ask(self, files: &dyn Files, path: &Path) -> Answer {
        match self {
            Self::Content => Answer::Content(files.read(path).ok()),
            Self::Size => Answer::Size(files.size(path).ok()),
            Self::Names => Answer::Names(files.file_names(path)),
            Self::IsTracked => Answer::Flag(files.is_tracked(path)),
            Self::IsIgnored => Answer::Flag(files.is_ignored(path)),
        }
    }
}

type Key = (Question, OsString);

/// The answers of some files.
#[derive(Default)]
pub(super) struct Answers(FxHashMap<Key, Arc<Answer>>);

/// The questions that one script has asked.
#[derive(Default)]
pub(super) struct Questions(FxHashSet<Key>);

impl Answers {
    /// Forgets the answers that `files` do not give.
    pub(super) fn keep_those_of(&mut self, files: &dyn Files) {
        self.0.retain(|(question, path), answer| question.ask(files, Path::new(path)) == **answer);
    }

    /// Whether all of these questions have an answer.
    pub(super) fn cover(&self, questions: &Questions) -> bool {
        questions.0.iter().all(|it| self.0.contains_key(it))
    }
}

/// The files of a tree. They are asked each question only once.
pub(super) struct RecordingFiles<'a> {
    files: &'a (dyn Files + Sync),
    record: Mutex<(Answers, Questions)>,
}

impl<'a> RecordingFiles<'a> {
    /// Takes the answers that `files` are known to give.
    pub(super) fn new(files: &'a (dyn Files + Sync), known: Answers) -> Self {
        Self { files, record: Mutex::new((known, Questions::default())) }
    }

    /// Returns the questions since the last call.
    pub(super) fn take_questions(&self) -> Questions {
        std::mem::take(&mut self.record.lock().unwrap_or_else(PoisonError::into_inner).1)
    }

    /// Returns all answers so far.
    pub(super) fn into_answers(self) -> Answers {
        self.record.into_inner().unwrap_or_else(PoisonError::into_inner).0
    }

    fn ask(&self, question: Question, path: &Path) -> Arc<Answer> {
        let (answers, questions) = &mut *self.record.lock().unwrap_or_else(PoisonError::into_inner);
        let key = (question, path.as_os_str().to_owned());
        questions.0.insert(key.clone());
        Arc::clone(answers.0.entry(key).or_insert_with(|| Arc::new(question.ask(self.files, path))))
    }
}

impl Files for RecordingFiles<'_> {
    fn read(&self, path: &Path) -> io::Result<Vec<u8>> {
        match &*self.ask(Question::Content, path) {
            Answer::Content(Some(content)) => Ok(content.clone()),
            _ => Err(io::ErrorKind::NotFound.into()),
        }
    }

    fn size(&self, path: &Path) -> io::Result<u64> {
        match *self.ask(Question::Size, path) {
            Answer::Size(Some(size)) => Ok(size),
            _ => Err(io::ErrorKind::NotFound.into()),
        }
    }

    fn file_names(&self, directory: &Path) -> Vec<String> {
        match &*self.ask(Question::Names, directory) {
            Answer::Names(names) => names.clone(),
            _ => Vec::new(),
        }
    }

    fn is_tracked(&self, path: &Path) -> bool {
        *self.ask(Question::IsTracked, path) == Answer::Flag(true)
    }

    fn is_ignored(&self, path: &Path) -> bool {
        *self.ask(Question::IsIgnored, path) == Answer::Flag(true)
    }
}
