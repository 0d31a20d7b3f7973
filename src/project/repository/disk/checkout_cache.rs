//! Remembers the files that were read from commits, so that each version of a file is read and hashed only once.

use std::sync::{Arc, Mutex};

use rustc_hash::FxHashMap;

use crate::repository::disk::objects::{CheckoutConversion, locked};

/// The size in bytes of the largest file whose content is kept, and that of all kept files.
const MAX_KEPT: usize = 1 << 20;
const MAX_KEPT_IN_TOTAL: usize = 64 << 20;

/// The files of all commits that are compared with the same later tree.
///
/// Most files are the same in neighboring commits, so a version is identified by its path and its hash in Git, and not
/// by its commit.
#[derive(Default)]
pub(super) struct CheckoutCache(Mutex<CachedFiles>);

#[derive(Default)]
struct CachedFiles {
    /// The versions of each file with their hashes, by its path from the root.
    by_path: FxHashMap<String, Vec<(String, CachedFile)>>,
    kept_bytes: usize,
}

/// One version of a file.
#[derive(Clone)]
pub(super) enum CachedFile {
    /// The later tree has exactly this content.
    Unchanged(Arc<[u8]>),
    /// The later tree has another content, or none. Holds what Git stores, and what a checkout does to it.
    Changed(Arc<[u8]>, CheckoutConversion),
    /// There was no room to keep the content. Holds its size in bytes, which discovery asks for in every commit.
    OnlySize(u64),
}

impl CheckoutCache {
    /// Returns the version with this `hash` of the file at `path`, if it was read before.
    pub(super) fn get(&self, path: &str, hash: &str) -> Option<CachedFile> {
        let files = locked(&self.0);
        let (_, file) = files.by_path.get(path)?.iter().rfind(|(known, _)| known == hash)?;
        Some(file.clone())
    }

    /// Keeps a version that the later tree has too, if there is room for it.
    pub(super) fn add_unchanged(&self, path: &str, hash: &str, content: &[u8]) {
        let mut files = locked(&self.0);
        if let Some(content) = files.keep(content) {
            files.add(path, hash, CachedFile::Unchanged(content));
        }
    }

    /// Keeps the stored `blob` of a version that the later tree lacks, if there is room for it.
    pub(super) fn add_changed(
        &self,
        path: &str,
        hash: &str,
        blob: &[u8],
        conversion: CheckoutConversion,
    ) {
        let mut files = locked(&self.0);
        if let Some(blob) = files.keep(blob) {
            files.add(path, hash, CachedFile::Changed(blob, conversion));
        }
    }

    /// Records the size in bytes of a version, unless its content is kept.
    pub(super) fn add_size(&self, path: &str, hash: &str, size: u64) {
        if self.get(path, hash).is_none() {
            locked(&self.0).add(path, hash, CachedFile::OnlySize(size));
        }
    }
}

impl CachedFiles {
    /// Returns a copy of `content` if there is room for it, which then counts as taken.
    fn keep(&mut self, content: &[u8]) -> Option<Arc<[u8]>> {
        if content.len() > MAX_KEPT || self.kept_bytes >= MAX_KEPT_IN_TOTAL {
            return None;
        }
        self.kept_bytes += content.len();
        Some(content.into())
    }

    fn add(&mut self, path: &str, hash: &str, file: CachedFile) {
        self.by_path.entry(path.to_owned()).or_default().push((hash.to_owned(), file));
    }
}
