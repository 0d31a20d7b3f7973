//! A view of the file system in which open documents override the files on disk.

use std::collections::BTreeMap;
use std::io;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use gen_lsp_types::TextDocumentContentChangeEvent;
use swarm_plan_core::source::Files;

use crate::lsp::convert::{ColumnEncoding, LineStarts, normalize_path};
use crate::lsp::unfinished::TypedEdit;
use crate::repository::disk::decode::decode;
use crate::repository::disk::{Disk, RecordingFiles};

/// A document that is open in the editor.
#[derive(Clone, Debug)]
pub(super) struct OpenDocument {
    pub path: PathBuf,
    pub language: String,
    pub version: i32,
    /// Tells this time that the file is open from earlier ones.
    pub opening: u64,
    /// Whether the user has typed since it was opened, saved or reloaded.
    pub is_edited: bool,
    /// Whether it was saved, and has not changed since.
    pub is_saved: bool,
    /// The last edit, if it may be unfinished.
    pub typed: Option<TypedEdit>,
    pub text: Arc<String>,
    pub lines: LineStarts,
}

impl OpenDocument {
    /// Whether the file on disk has the same text.
    pub(super) fn is_on_disk(&self) -> bool {
        let text = Disk.read(&self.path).ok().and_then(|it| decode(it).ok());
        text.is_some_and(|it| it == *self.text)
    }

    /// Applies the client's changes in order. Each range refers to the result of the previous
    /// change.
    pub(super) fn change(
        &mut self,
        changes: &[TextDocumentContentChangeEvent],
        by: ColumnEncoding,
    ) {
        let before = Arc::clone(&self.text);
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
            self.lines = LineStarts::of(&self.text, by);
        }
        self.typed = TypedEdit::between(&before, &self.text);
    }
}

/// The disk as some work has seen it: each path that it has read, listed or missed.
pub(super) type SeenDisk = Arc<RecordingFiles<Box<Disk>>>;

/// A copy of the open documents that falls back to the disk for other files.
#[derive(Clone, Debug, Default)]
pub(super) struct EditorFiles {
    texts: BTreeMap<PathBuf, Arc<String>>,
    disk: SeenDisk,
}

impl EditorFiles {
    pub(super) fn of<'a>(
        documents: impl Iterator<Item = &'a OpenDocument>,
        disk: &SeenDisk,
    ) -> Self {
        let texts = documents.map(|it| (it.path.clone(), it.text.clone())).collect();
        Self { texts, disk: Arc::clone(disk) }
    }

    /// Returns the same documents over another record of the disk.
    pub(super) fn over(&self, disk: &SeenDisk) -> Self {
        Self { texts: self.texts.clone(), disk: Arc::clone(disk) }
    }

    /// Gives a file another text, in this copy only.
    pub(super) fn set(&mut self, path: PathBuf, text: String) {
        self.texts.insert(path, Arc::new(text));
    }

    /// Returns the contents of a file, or `None` if it cannot be read.
    pub(super) fn text(&self, path: &Path) -> Option<Arc<String>> {
        self.open(path).or_else(|| decode(self.disk.read(path).ok()?).ok().map(Arc::new))
    }

    /// Returns the open documents under `folder`, as relative paths separated by `/`.
    pub(super) fn open_below(&self, folder: &Path) -> impl Iterator<Item = String> {
        let below = self.texts.keys().filter_map(move |it| it.strip_prefix(folder).ok()?.to_str());
        below.map(|it| if cfg!(windows) { it.replace('\\', "/") } else { it.to_owned() })
    }

    fn open(&self, path: &Path) -> Option<Arc<String>> {
        self.texts.get(&normalize_path(path)).cloned()
    }
}

impl Files for EditorFiles {
    fn file_names(&self, directory: &Path) -> Vec<String> {
        self.disk.file_names(directory)
    }

    fn read(&self, path: &Path) -> io::Result<Vec<u8>> {
        self.open(path).map_or_else(|| self.disk.read(path), |it| Ok(it.as_bytes().to_vec()))
    }

    fn size(&self, path: &Path) -> io::Result<u64> {
        self.open(path).map_or_else(|| self.disk.size(path), |it| Ok(it.len() as u64))
    }

    fn is_tracked(&self, path: &Path) -> bool {
        self.disk.is_tracked(path)
    }

    fn is_ignored(&self, path: &Path) -> bool {
        self.disk.is_ignored(path)
    }
}
