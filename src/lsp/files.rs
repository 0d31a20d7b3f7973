//! A view of the file system in which open documents override the files on disk.

use std::collections::{BTreeMap, BTreeSet};
use std::io;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, PoisonError};

use gen_lsp_types::TextDocumentContentChangeEvent;
use swarm_plan_core::source::Files;

use crate::lsp::convert::{Encoding, Lines, clean};
use crate::repository::disk::Disk;
use crate::repository::disk::decode::decode;

/// A document that is open in the editor.
#[derive(Clone, Debug)]
pub(super) struct Document {
    pub path: PathBuf,
    pub language: String,
    pub version: i32,
    pub text: Arc<String>,
    pub lines: Lines,
}

impl Document {
    /// Applies the client's changes in order. Each range refers to the result of the previous
    /// change.
    pub(super) fn change(&mut self, changes: &[TextDocumentContentChangeEvent], by: Encoding) {
        for change in changes {
            match change {
                TextDocumentContentChangeEvent::TextDocumentContentChangePartial(it) => {
                    let bytes = self.lines.bytes(&self.text, it.range);
                    Arc::make_mut(&mut self.text).replace_range(bytes, &it.text);
                }
                TextDocumentContentChangeEvent::TextDocumentContentChangeWholeDocument(it) => {
                    self.text = Arc::new(it.text.clone());
                }
            }
            self.lines = Lines::of(&self.text, by);
        }
    }
}

/// A copy of the open documents that falls back to the disk for other files. It records every path
/// that is accessed, to find the dependencies of a check.
#[derive(Clone, Debug, Default)]
pub(super) struct Overlay {
    texts: BTreeMap<PathBuf, Arc<String>>,
    accessed: Arc<Mutex<BTreeSet<PathBuf>>>,
}

impl Overlay {
    pub(super) fn of<'a>(documents: impl Iterator<Item = &'a Document>) -> Self {
        let texts = documents.map(|it| (it.path.clone(), it.text.clone())).collect();
        Self { texts, accessed: Arc::default() }
    }

    /// Returns the paths accessed since the last call, including those that do not exist.
    pub(super) fn take_accessed(&self) -> BTreeSet<PathBuf> {
        std::mem::take(&mut *self.accessed.lock().unwrap_or_else(PoisonError::into_inner))
    }

    /// Returns the contents of a file, or `None` if it cannot be read.
    pub(super) fn text(&self, path: &Path) -> Option<Arc<String>> {
        self.open(path).or_else(|| decode(Disk.read(path).ok()?).ok().map(Arc::new))
    }

    /// Returns the open documents under `folder`, as relative paths separated by `/`.
    pub(super) fn open_below(&self, folder: &Path) -> impl Iterator<Item = String> {
        let below = self.texts.keys().filter_map(move |it| it.strip_prefix(folder).ok()?.to_str());
        below.map(|it| if cfg!(windows) { it.replace('\\', "/") } else { it.to_owned() })
    }

    fn open(&self, path: &Path) -> Option<Arc<String>> {
        let path = clean(path);
        let text = self.texts.get(&path).cloned();
        self.accessed.lock().unwrap_or_else(PoisonError::into_inner).insert(path);
        text
    }
}

impl Files for Overlay {
    fn file_names(&self, directory: &Path) -> Vec<String> {
        Disk.file_names(directory)
    }

    fn read(&self, path: &Path) -> io::Result<Vec<u8>> {
        self.open(path).map_or_else(|| Disk.read(path), |it| Ok(it.as_bytes().to_vec()))
    }

    fn size(&self, path: &Path) -> io::Result<u64> {
        self.open(path).map_or_else(|| Disk.size(path), |it| Ok(it.len() as u64))
    }

    fn is_tracked(&self, path: &Path) -> bool {
        Disk.is_tracked(path)
    }

    fn is_ignored(&self, path: &Path) -> bool {
        Disk.is_ignored(path)
    }
}

/// Returns whether `path` is a directory on disk.
pub(super) fn is_folder(path: &Path) -> bool {
    Disk.size(path).is_err_and(|it| it.kind() == io::ErrorKind::IsADirectory)
}
