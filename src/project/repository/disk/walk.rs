//! Lists the files of a repository, or of a directory outside any repository.

use std::fs::{self, DirEntry, FileType};
use std::io::{self, ErrorKind};
use std::path::{Path, PathBuf};
use std::sync::Arc;

use ignore::gitignore::Gitignore;
use swarm_plan_core::parallel::in_parallel;
use swarm_plan_core::source::without_number;

use crate::repository::disk::discover;
use crate::repository::disk::ignores::{self, IgnoreLists};
use crate::repository::disk::{absolute, git, normalize_path};

/// The file with patterns to skip. Unlike `.gitignore`, it also applies outside a repository.
const IGNORE: &str = ".ignore";

/// The most directories of one depth that are listed without further threads.
const MAX_IN_SEQUENCE: usize = 128;

/// Returns the sorted paths of the files below a directory, with `/` as the separator, and a message for
/// each entry that could not be read. Skips untracked files that `.gitignore` matches, symbolic links,
/// Git's own files, and names that are not UTF-8.
pub fn files(folder: &Path) -> (Vec<String>, Vec<String>) {
    let top = absolute(folder).map_or_default(|it| normalize_path(&it));
    let mut pending =
        vec![Directory { prefix: String::new(), inherited: IgnoreLists::above(&top) }];
    let walk = Walk { start: folder, global: ignores::global_list(&top), top };

    let mut found = Vec::new();
    let mut unreadable = Vec::new();
    // Each round lists the directories of one depth.
    while !pending.is_empty() {
        let directories = std::mem::take(&mut pending);
        // Threads pay off only for many directories.
        let contents = if directories.len() > MAX_IN_SEQUENCE {
            in_parallel(directories, |it| walk.list(&it))
        } else {
            directories.iter().map(|it| walk.list(it)).collect()
        };

        for content in contents {
            found.extend(content.files);
            pending.extend(content.directories);
            unreadable.extend(content.unreadable);
        }
    }

    // The walk has skipped all ignored files. Add those that Git tracks anyway, which needs a sorted list.
    found.sort_unstable();
    found.extend(committed_but_ignored(folder, &found));
    found.sort_unstable();
    unreadable.sort_unstable();
    (found, unreadable)
}

/// A search for all files. The walker of `ignore` does not show a directory's entries together, so each directory would
/// have to be probed for `.git` and for lists of patterns.
struct Walk<'a> {
    /// The directory as the caller names it, and its absolute path.
    start: &'a Path,
    top: PathBuf,
    global: Gitignore,
}

/// A directory that is still to be listed.
struct Directory {
    /// Its path from the start with a slash at the end, or nothing for the start itself.
    prefix: String,
    inherited: Arc<IgnoreLists>,
}

/// The entries of one directory that are not skipped.
#[derive(Default)]
struct Content {
    files: Vec<String>,
    directories: Vec<Directory>,
    unreadable: Vec<String>,
}

impl Walk<'_> {
    fn list(&self, Directory { prefix, inherited }: &Directory) -> Content {
        let below = |start: &Path| match prefix.strip_suffix('/') {
            Some(path) => start.join(path),
            None => start.to_owned(),
        };
        let mut content = Content::default();
        let entries = entries(&below(self.start), &mut content.unreadable);

        // The disk may ignore letter case.
        let has = |wanted: &str| entries.iter().any(|(name, _)| name.eq_ignore_ascii_case(wanted));
        let directory = below(&self.top);
        let lists = Arc::new(inherited.enter(&directory, has));
        if lists.is_linked_work_tree && !prefix.is_empty() {
            return content;
        }

        for (name, kind) in &entries {
            if name == ".git" || lists.exclude(&directory.join(name), kind.is_dir(), &self.global) {
                continue;
            }
            if kind.is_file()
                || (kind.is_symlink() && is_linked_stack(&self.top, &format!("{prefix}{name}")))
            {
                content.files.push([prefix.as_str(), name].concat());
            } else if kind.is_dir() {
                let prefix = format!("{prefix}{name}/");
                content.directories.push(Directory { prefix, inherited: Arc::clone(&lists) });
            }
        }
        content
    }
}

/// Returns the entries of a directory whose names are UTF-8, and adds a message for each failure to `unreadable`.
fn entries(directory: &Path, unreadable: &mut Vec<String>) -> Vec<(String, FileType)> {
    let mut report =
        |error: io::Error| unreadable.push(reason(&format!("{}: {error}", directory.display())));
    let Ok(listing) = fs::read_dir(directory).map_err(&mut report) else { return Vec::new() };

    let mut found = Vec::new();
    for entry in listing {
        match entry.and_then(|it| Ok((it.file_name(), it.file_type()?))) {
            Ok((name, kind)) => found.extend(name.into_string().map(|name| (name, kind))),
            Err(error) => report(error),
        }
    }
    found
}

/// Returns the regular files that Git tracks although `.gitignore` matches them. `listed` is sorted.
fn committed_but_ignored(root: &Path, listed: &[String]) -> Vec<String> {
    let mut paths: Vec<String> = git::with_tracked(root, |tracked| {
        let paths = tracked.iter().filter_map(|it| std::str::from_utf8(it).ok());
        let is_unlisted =
            |path: &&str| listed.binary_search_by(|it| it.as_str().cmp(path)).is_err();
        paths.filter(is_unlisted).map(str::to_owned).collect()
    });

    paths.dedup();
    ignores::retain_ignored(root, &mut paths);
    ignores::remove_hidden(root, &mut paths);
    paths.retain(|path| fs::symlink_metadata(root.join(path)).is_ok_and(|it| it.is_file()));
    paths
}

/// Lists the regular files directly in a `folder` that is outside any repository. Returns their names, and a message
/// for each entry that cannot be read. Only the folder's own `.ignore` applies, and none in its parents.
pub fn beside(folder: &Path) -> (Vec<String>, Vec<String>) {
    let mut found = Vec::new();
    let mut unreadable = Vec::new();
    let mut add = |entry: io::Result<DirEntry>| match entry {
        Ok(entry) if entry.file_type().is_ok_and(|kind| kind.is_file()) => {
            found.extend(slashed(Path::new(&entry.file_name())));
        }
        Ok(_) => {}
        Err(error) => unreadable.push(reason(&format!("{}: {error}", folder.display()))),
    };

    match fs::read_dir(folder) {
        Ok(all) => all.for_each(add),
        // The caller reports the missing file, which is clearer than a missing directory.
        Err(error) if matches!(error.kind(), ErrorKind::NotFound | ErrorKind::NotADirectory) => {}
        Err(error) => add(Err(error)),
    }
    (without_ignored(folder, found), unreadable)
}

/// Removes the file names that the directory's `.ignore` matches, and sorts the rest.
pub(super) fn without_ignored(folder: &Path, mut found: Vec<String>) -> Vec<String> {
    if found.iter().any(|it| it == IGNORE) {
        let (ignore, _) = Gitignore::new(folder.join(IGNORE));
        found.retain(|it| !ignore.matched(it, false).is_ignore());
    }
    found.sort_unstable();
    found
}

/// Returns a path with `/` as the separator, or `None` if it is not UTF-8.
fn slashed(path: &Path) -> Option<String> {
    let text = path.to_str()?;
    Some(if cfg!(windows) { text.replace('\\', "/") } else { text.to_owned() })
}

/// Removes the OS error number and a leading `./` from an error message.
pub(super) fn reason(text: &str) -> String {
    without_number(&text).trim_start_matches("./").to_owned()
}

/// Whether a link has a name such as `stack.yml`. Only such links are listed, because others would repeat their targets.
pub(super) fn has_stack_name(link: impl AsRef<Path>) -> bool {
    link.as_ref().file_name().and_then(discover::kind_of) == Some(discover::Kind::Stack)
}

/// Whether a link below `root` is named like a stack, and leads to a file below `root` that is not.
pub(super) fn is_linked_stack(root: &Path, link: &str) -> bool {
    has_stack_name(link) && link_target(root, link).is_some_and(|it| !has_stack_name(&it))
}

/// Returns the path from `root` of the file that a path below it leads to, unless that is outside.
pub(crate) fn link_target(root: &Path, path: &str) -> Option<String> {
    let link = root.join(path);
    if path.starts_with('/') || path.starts_with("..") || !link.is_file() {
        return None;
    }
    slashed(link.canonicalize().ok()?.strip_prefix(root.canonicalize().ok()?).ok()?)
}

#[cfg(test)]
#[expect(clippy::unwrap_used, reason = "a test may panic")]
mod tests {
    use std::fs;

    use super::beside;

    #[test]
    fn listing_one_directory_skips_subdirectories_and_ignored_files() {
        let folder = tempfile::TempDir::new().unwrap();
        let names = || beside(folder.path()).0;
        fs::create_dir(folder.path().join("below")).unwrap();
        for it in ["b.yml", "a.yml", "below/c.yml"] {
            fs::write(folder.path().join(it), "").unwrap();
        }
        assert_eq!(names(), ["a.yml", "b.yml"]);
        fs::write(folder.path().join(".ignore"), "b.*\n").unwrap();
        assert_eq!(names(), [".ignore", "a.yml"]);
        assert_eq!(beside(&folder.path().join("absent")), Default::default());
    }
}
