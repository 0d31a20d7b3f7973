//! A cache of file metadata for one run. Many stacks share their parent directories, and look for
//! the same files there.

use std::cell::RefCell;
use std::ffi::OsString;
use std::fs;
use std::io::{self, ErrorKind};
use std::path::Path;

use rustc_hash::FxHashMap;
use swarm_plan_core::source::Files;

use crate::repository::disk::{Checkout, walk};

/// The maximum size of a cached directory listing. In larger directories, looking up a few names is
/// faster than listing all of them.
const MAX_ENTRIES: usize = 32;

/// The disk, with a cache of file sizes, lookup errors and directory listings.
#[derive(Debug, Default)]
pub struct Remembered {
    checkout: Checkout,
    sizes: RefCell<FxHashMap<OsString, Result<u64, ErrorKind>>>,
    /// The entries of each directory, or `None` if it is too large or cannot be listed.
    folders: FxHashMap<OsString, Option<Vec<Entry>>>,
}

#[derive(Debug)]
struct Entry {
    name: String,
    /// Whether it is a regular file, and not a link to one.
    is_file: bool,
}

impl Remembered {
    /// Returns an empty cache for a tree.
    pub fn new(checkout: Checkout) -> Self {
        Self { checkout, ..Self::default() }
    }

    /// Caches the entries of a small directory, so that looking up a missing file there needs no
    /// system call.
    pub fn list(&mut self, folder: &Path) {
        self.folders.entry(folder.into()).or_insert_with(|| entries(folder));
    }

    /// Adds the directory listings of another cache.
    pub fn append(&mut self, other: Self) {
        self.folders.extend(other.folders);
    }

    /// Like [`walk::beside`], but uses the cached listing if there is one.
    pub fn beside(&self, folder: &Path) -> (Vec<String>, Vec<String>) {
        let Some(entries) = self.listed(folder) else { return walk::beside(folder) };
        let files = entries.iter().filter(|it| it.is_file).map(|it| it.name.clone());
        (walk::without_ignored(folder, files.collect()), Vec::new())
    }

    fn listed(&self, folder: &Path) -> Option<&[Entry]> {
        self.folders.get(folder.as_os_str())?.as_deref()
    }

    /// Returns whether the cached listing proves that a file does not exist, even on a
    /// case-insensitive file system.
    fn lacks(&self, path: &Path) -> bool {
        let parts = path.to_str().and_then(|it| it.rsplit_once(std::path::is_separator));
        let Some((folder, name)) = parts else { return false };
        let lacks = |all: &[Entry]| !all.iter().any(|it| it.name.eq_ignore_ascii_case(name));
        name.is_ascii()
            && !matches!(name, "" | "." | "..")
            && self.listed(Path::new(folder)).is_some_and(lacks)
    }
}

/// Lists a directory. Returns `None` if it has too many entries, or one cannot be read.
fn entries(folder: &Path) -> Option<Vec<Entry>> {
    let mut found = Vec::new();
    for entry in fs::read_dir(folder).ok()? {
        if found.len() >= MAX_ENTRIES {
            return None;
        }

        let entry = entry.ok()?;
        let is_file = entry.file_type().ok()?.is_file();
        found.push(Entry { name: entry.file_name().into_string().ok()?, is_file });
    }
    Some(found)
}

impl Files for Remembered {
    fn file_names(&self, directory: &Path) -> Vec<String> {
        self.checkout.file_names(directory)
    }

    fn read(&self, path: &Path) -> io::Result<Vec<u8>> {
        self.checkout.read(path)
    }

    /// Returns the size of a file, and caches the result, even if it is an error.
    fn size(&self, path: &Path) -> io::Result<u64> {
        // The cached listing of its directory can prove that the file is missing, without a system call.
        if self.lacks(path) {
            return Err(ErrorKind::NotFound.into());
        }

        let mut known = self.sizes.borrow_mut();
        if let Some(&known) = known.get(path.as_os_str()) {
            return known.map_err(io::Error::from);
        }

        let found = self.checkout.size(path);
        // An `io::Error` can't be cloned, so only its kind is cached.
        let answer = match &found {
            Ok(size) => Ok(*size),
            Err(error) => Err(error.kind()),
        };
        known.insert(path.into(), answer);
        found
    }

    fn is_executable(&self, path: &Path) -> Option<bool> {
        self.checkout.is_executable(path)
    }

    fn is_tracked(&self, path: &Path) -> bool {
        self.checkout.is_tracked(path)
    }

    fn is_ignored(&self, path: &Path) -> bool {
        self.checkout.is_ignored(path)
    }
}

#[cfg(test)]
#[expect(clippy::unwrap_used, reason = "a test may panic")]
mod tests {
    use super::*;

    #[test]
    fn cached_listings_give_the_same_results_as_the_disk() {
        // With the filler files, the directory is too large for its listing to be cached.
        for filler_count in [0, MAX_ENTRIES] {
            let folder = tempfile::TempDir::new().unwrap();
            let folder = folder.path();
            fs::create_dir(folder.join(".git")).unwrap();
            let names = ["a.yml", "b.yml", "Nodes.yml", ".ignore"].map(str::to_owned);
            // All files get the same text, which makes `.ignore` hide `b.yml`.
            for it in (0..filler_count).map(|it| it.to_string()).chain(names) {
                fs::write(folder.join(it), "b.*\n").unwrap();
            }
            #[cfg(unix)]
            std::os::unix::fs::symlink("a.yml", folder.join("link.yml")).unwrap();
            let mut disk = Remembered::default();
            disk.list(folder);
            assert_eq!(disk.lacks(&folder.join("absent")), filler_count == 0);
            assert_eq!(disk.beside(folder), walk::beside(folder));
            // Try an ignored file, another letter case, a link, a directory, a missing file and special names.
            for it in ["b.yml", "nodes.yml", "link.yml", ".git", "absent", "", ".", ".."] {
                let size = |disk: &dyn Files| disk.size(&folder.join(it)).map_err(|it| it.kind());
                assert_eq!(size(&disk), size(&Checkout::WorkTree), "{it}");
            }
        }
    }
}
