//! A view of the file system in which open documents override the files on disk.

use std::collections::BTreeMap;
use std::io;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use gen_lsp_types::TextDocumentContentChangeEvent;
use swarm_plan_core::source::{FileKind, Files};
use swarm_plan_project::repository::disk::{Disk, RecordingFiles};

use crate::lsp::burst::EditBurst;
use crate::lsp::convert::{ColumnEncoding, LineStarts, normalize_path};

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
    /// The latest edits, unless the document was saved or reloaded after them.
    pub burst: Option<EditBurst>,
    pub text: Arc<String>,
    /// The text that checks and discovery read. Except in a stack file, it catches up with `text` only after a pause.
    /// In a settings file, it is the last valid one.
    pub checked_text: Arc<String>,
    pub lines: LineStarts,
}

impl OpenDocument {
    /// Whether it was edited, and no pause has followed.
    pub(super) fn is_being_typed(&self) -> bool {
        self.burst.as_ref().is_some_and(|it| !it.has_ended)
    }

    /// Whether the file on disk has the same text.
    pub(super) fn is_on_disk(&self) -> bool {
        let text = Disk.read(&self.path).ok().and_then(|it| FileKind::Stack.decode(&it).ok());
        text.is_some_and(|it| it == self.text.trim_start_matches('\u{feff}'))
    }

    /// Applies the client's changes in order. Each range refers to the result of the previous
    /// change.
    pub(super) fn change(
        &mut self,
        changes: &[TextDocumentContentChangeEvent],
        by: ColumnEncoding,
    ) {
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
    }
}

/// The disk as some work has seen it: each path that it has read, listed or missed.
pub(super) type SeenDisk = Arc<RecordingFiles<Box<Disk>>>;

/// The texts of an [`OpenDocument`].
#[derive(Clone, Debug)]
struct DocumentTexts {
    current: Arc<String>,
    checked: Arc<String>,
}

/// A copy of the open documents that falls back to the disk for other files. As [`Files`], it has the texts that are
/// meant for checks.
#[derive(Clone, Debug, Default)]
pub(super) struct EditorFiles {
    texts: BTreeMap<PathBuf, DocumentTexts>,
    disk: SeenDisk,
}

impl EditorFiles {
    pub(super) fn of<'a>(
        documents: impl Iterator<Item = &'a OpenDocument>,
        disk: &SeenDisk,
    ) -> Self {
        let texts_of = |it: &OpenDocument| DocumentTexts {
            current: it.text.clone(),
            checked: it.checked_text.clone(),
        };
        let texts = documents.map(|it| (it.path.clone(), texts_of(it))).collect();
        Self { texts, disk: Arc::clone(disk) }
    }

    /// Returns the same documents over another record of the disk.
    pub(super) fn over(&self, disk: &SeenDisk) -> Self {
        Self { texts: self.texts.clone(), disk: Arc::clone(disk) }
    }

    /// Gives a file another text, in this copy only.
    pub(super) fn set(&mut self, path: PathBuf, text: String) {
        let text = Arc::new(text);
        self.texts.insert(path, DocumentTexts { current: Arc::clone(&text), checked: text });
    }

    /// Returns a copy in which checks read the current text of a document, or `None` if they already do.
    pub(super) fn with_current_text(&self, path: &Path) -> Option<Self> {
        let texts = self.texts.get(path).filter(|it| it.current != it.checked)?;
        let mut copy = self.clone();
        copy.set(path.to_owned(), texts.current.to_string());
        Some(copy)
    }

    /// Returns the contents of a stack file or of the settings as the user sees them, or `None` if it cannot be read.
    pub(super) fn text(&self, path: &Path) -> Option<Arc<String>> {
        self.text_of_kind(path, FileKind::Stack)
    }

    /// Like [`Self::text`], for an env file that a deploy loads.
    pub(super) fn env_text(&self, path: &Path) -> Option<Arc<String>> {
        self.text_of_kind(path, FileKind::Other)
    }

    fn text_of_kind(&self, path: &Path, kind: FileKind) -> Option<Arc<String>> {
        let open = self.texts.get(&normalize_path(path)).map(|it| Arc::clone(&it.current));
        open.or_else(|| kind.decode(&self.disk.read(path).ok()?).ok().map(Arc::new))
    }

    /// Returns the open documents under `folder`, as relative paths separated by `/`.
    pub(super) fn open_below(&self, folder: &Path) -> impl Iterator<Item = String> {
        let below = self.texts.keys().filter_map(move |it| it.strip_prefix(folder).ok()?.to_str());
        below.map(|it| if cfg!(windows) { it.replace('\\', "/") } else { it.to_owned() })
    }

    fn checked_text(&self, path: &Path) -> Option<Arc<String>> {
        let texts = self.texts.get(&normalize_path(path))?;
        // Record the path, so that an edit to a document that nothing reads can be told apart.
        let _ = self.disk.size(path);
        Some(Arc::clone(&texts.checked))
    }
}

impl Files for EditorFiles {
    fn file_names(&self, directory: &Path) -> Vec<String> {
        self.disk.file_names(directory)
    }

    fn read(&self, path: &Path) -> io::Result<Vec<u8>> {
        self.checked_text(path)
            .map_or_else(|| self.disk.read(path), |it| Ok(it.as_bytes().to_vec()))
    }

    fn size(&self, path: &Path) -> io::Result<u64> {
        self.checked_text(path).map_or_else(|| self.disk.size(path), |it| Ok(it.len() as u64))
    }

    fn is_executable(&self, path: &Path) -> Option<bool> {
        self.disk.is_executable(path)
    }

    fn is_tracked(&self, path: &Path) -> bool {
        self.disk.is_tracked(path)
    }

    fn is_ignored(&self, path: &Path) -> bool {
        self.disk.is_ignored(path)
    }
}
