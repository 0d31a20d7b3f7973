//! Lists the files of a repository, or of a directory outside any repository.

use std::fs::{self, DirEntry};
use std::io::{self, ErrorKind};
use std::path::Path;
use std::sync::mpsc;

use ignore::WalkState;
use ignore::gitignore::Gitignore;
use swarm_plan_core::source::without_number;

use crate::repository::disk::{git, ignores};

/// The file with patterns to skip. Unlike `.gitignore`, it also applies outside a repository.
const IGNORE: &str = ".ignore";

/// Returns the sorted paths of the files below a directory, with `/` as the separator, and a message for
/// each entry that could not be read. Skips untracked files that `.gitignore` matches, symbolic links,
/// Git's own files, and names that are not UTF-8.
pub fn files(folder: &Path) -> (Vec<String>, Vec<String>) {
    let (send, receive) = mpsc::channel();
    ignores::walker(folder).build_parallel().run(|| {
        let send = send.clone();
        Box::new(move |entry| {
            let seen = match entry {
                Ok(it) if it.file_type().is_some_and(|it| it.is_file()) => {
                    it.path().strip_prefix(folder).ok().and_then(slashed).map(Ok)
                }
                Ok(_) => None,
                Err(error) => Some(Err(reason(&error.to_string()))),
            };
            // The receiver outlives the walk.
            let _ = seen.map(|it| send.send(it));
            WalkState::Continue
        })
    });
    drop(send);
    let (mut found, mut unreadable) = (Vec::new(), Vec::new());
    for it in receive {
        match it {
            Ok(path) => found.push(path),
            Err(error) => unreadable.push(error),
        }
    }
    found.sort_unstable();
    found.extend(committed_but_ignored(folder, &found));
    found.sort_unstable();
    unreadable.sort_unstable();
    (found, unreadable)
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
    paths.retain(|path| fs::symlink_metadata(root.join(path)).is_ok_and(|it| it.is_file()));
    paths
}

/// Like [`files`], but without subdirectories, for a directory outside any repository. Ignore files
/// in parent directories do not apply.
pub fn beside(folder: &Path) -> (Vec<String>, Vec<String>) {
    let (mut found, mut unreadable) = (Vec::new(), Vec::new());
    let mut add = |it: io::Result<DirEntry>| match it {
        Ok(it) if it.file_type().is_ok_and(|it| it.is_file()) => {
            found.extend(slashed(Path::new(&it.file_name())));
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

/// Returns the path from `root` of the file that a path below it leads to, unless that is outside.
pub(crate) fn link_target(root: &Path, path: &str) -> Option<String> {
    let link = Some(root.join(path))
        .filter(|it| !path.starts_with('/') && !path.starts_with("..") && it.is_file())?;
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
