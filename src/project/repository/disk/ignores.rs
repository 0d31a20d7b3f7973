//! The rules of `.gitignore` and `.ignore` files.
//!
//! The `ignore` crate can read these files itself, but it opens whatever has the name. A named pipe, or a
//! link to a device, would then block the program or fill its memory. Here only regular files are read.

use std::ffi::OsString;
use std::path::{Path, PathBuf};
use std::sync::{Arc, PoisonError, RwLock};

use ignore::Match;
use ignore::gitignore::{Gitignore, GitignoreBuilder};
use rustc_hash::FxHashMap;
use swarm_plan_core::memo::Memo;
use swarm_plan_core::source::Files;

use crate::repository::disk::{absolute, git, normalize_path, read_regular};

/// The total size in bytes of the lists above which their compiled patterns are dropped.
const MAX_REMEMBERED: usize = 4 << 20;

/// Returns the patterns of the user's own list, for the repository around an absolute directory.
pub(super) fn global_list(directory: &Path) -> Gitignore {
    GitignoreBuilder::new(git::root_of(directory).unwrap_or(directory)).build_global().0
}

/// Returns whether the repository around a file ignores it. The nearest matching `.gitignore` decides.
pub(super) fn is_ignored(path: &Path) -> bool {
    is_ignored_by(path, &|list| read_regular(list).ok())
}

/// Like [`is_ignored`], with the `content` of each list of patterns, if it exists.
pub(super) fn is_ignored_by(path: &Path, content: &dyn Fn(&Path) -> Option<Vec<u8>>) -> bool {
    let Some(root) = path.parent().and_then(git::root_of) else { return false };
    let directories = path.ancestors().skip(1).take_while(|it| it.starts_with(root));
    let lists = directories.map(|it| (it, it.join(".gitignore")));
    let excluded = git::folder(root).map(|it| (root, exclude_file(&it)));

    for (directory, list) in lists.chain(excluded) {
        let patterns = compile(directory, content(&list));
        if let Some(is_ignored) = verdict(&patterns.matched_path_or_any_parents(path, false)) {
            return is_ignored;
        }
    }
    false
}

/// Whether a list above an absolute `directory` ignores it, or names something in it, as `state/*.db` does. A pattern
/// for all directories, such as `*.log`, doesn't count. `tree` has the `.gitignore` files.
pub(crate) fn has_ignore_rule_for(directory: &Path, tree: &dyn Files) -> bool {
    let Some(root) = directory.parent().and_then(git::root_of) else { return false };
    let parents = directory.ancestors().skip(1).take_while(|it| it.starts_with(root));
    let lists = parents.map(|it| (it, tree.read_hint(&it.join(".gitignore")).ok()));
    let excluded = git::folder(root).map(|it| (root, read_regular(&exclude_file(&it)).ok()));

    lists.chain(excluded).any(|(parent, content)| {
        let named = content.as_deref().map(|it| named_directories(&String::from_utf8_lossy(it)));
        compile(parent, content).matched_path_or_any_parents(directory, true).is_ignore()
            || compile(parent, named.map(String::into_bytes)).matched(directory, true).is_ignore()
    })
}

/// Returns a list with a pattern for each directory in the patterns of a `list`: `/ops` and `/ops/db` for `ops/db/*.log`.
fn named_directories(list: &str) -> String {
    /// The most directories of one pattern.
    const MAX_DEPTH: usize = 32;

    let mut named = String::new();
    for line in list.lines().filter(|it| !it.starts_with(['#', '!'])) {
        let pattern = line.trim_end().trim_matches('/');
        let directories =
            pattern.match_indices('/').take(MAX_DEPTH).map(|(end, _)| &pattern[..end]);
        for directory in directories.filter(|it| !matches!(*it, "*" | "**")) {
            named.extend(["/", directory, "\n"]);
        }
    }
    named
}

/// Keeps the files for which [`is_ignored`] holds, and reads each list only once. The paths are relative to
/// `directory`, which is in a repository.
pub(super) fn retain_ignored(directory: &Path, paths: &mut Vec<String>) {
    let cache = Cache::default();
    let top = absolute(directory).map_or_default(|it| normalize_path(&it));
    paths.retain(|path| {
        let path = top.join(path);
        let lists = path.parent().map_or_default(|it| cache.lists(it));
        let mut matches = lists.git.iter().map(|it| it.matched_path_or_any_parents(&path, false));
        matches.find_map(|it| verdict(&it)).unwrap_or(false)
    });
}

/// Removes the files that the work tree's `.ignore` files hide. The paths are relative to `directory`, and need not exist.
///
/// Both sides of a comparison use the same lists. Otherwise, a hidden deploy script would look deleted.
pub(crate) fn remove_hidden(directory: &Path, paths: &mut Vec<String>) {
    let top = absolute(directory).map_or_default(|it| normalize_path(&it));
    // Most repositories have no `.ignore`, so match only if one is in or above the directory, or among the `paths`.
    let has_list = top.ancestors().any(|it| it.join(".ignore").exists())
        || paths.iter().any(|it| it.ends_with("/.ignore"));
    if !has_list {
        return;
    }

    let cache = Cache::default();
    let is_hidden = |entry: &str, is_directory: bool| {
        let path = top.join(entry);
        let lists = path.parent().map_or_default(|it| cache.lists(it));
        // `own` has the `.ignore` files, nearest first. The first with a matching pattern decides.
        lists.own.iter().find_map(|it| verdict(&it.matched(&path, is_directory))).unwrap_or(false)
    };
    // A file is also hidden if one of the directories on its path is.
    paths.retain(|path| {
        !path.match_indices('/').any(|(end, _)| is_hidden(&path[..end], true))
            && !is_hidden(path, false)
    });
}

/// Reads a list of patterns that are relative to `directory`. Like Git, skips what it cannot read.
fn read(directory: &Path, list: &Path) -> Arc<Gitignore> {
    compile(directory, read_regular(list).ok())
}

fn compile(directory: &Path, content: Option<Vec<u8>>) -> Arc<Gitignore> {
    /// Compiling a list takes far longer than reading it, and a comparison alternates between its versions.
    static COMPILED: Memo<Arc<Gitignore>> = Memo::with_limit(MAX_REMEMBERED);

    let Some(bytes) = content else { return Arc::new(Gitignore::empty()) };
    // No path has a zero byte.
    let key = [directory.as_os_str().as_encoded_bytes(), b"\0", &bytes].concat();
    COMPILED.of(&key, || {
        let mut builder = GitignoreBuilder::new(directory);
        for line in String::from_utf8_lossy(&bytes).trim_start_matches('\u{feff}').lines() {
            let _ = builder.add_line(None, line);
        }
        Arc::new(builder.build().unwrap_or_else(|_| Gitignore::empty()))
    })
}

/// Returns the path of `info/exclude` for a Git directory. All work trees of a repository share it.
fn exclude_file(git: &Path) -> PathBuf {
    git::common_folder(git).join("info/exclude")
}

/// Returns whether a match ignores the path, or `None` if no pattern matched.
fn verdict<T>(found: &Match<T>) -> Option<bool> {
    (!found.is_none()).then(|| found.is_ignore())
}

/// The non-empty lists that apply in a directory, nearest first.
#[derive(Clone, Default)]
pub(super) struct IgnoreLists {
    /// From `.ignore` files, which take precedence.
    own: Vec<Arc<Gitignore>>,
    /// From `.gitignore` files up to the root of the repository, and from `info/exclude`.
    git: Vec<Arc<Gitignore>>,
    /// Whether the directory is the root of a further work tree, all of which is skipped.
    pub is_linked_work_tree: bool,
}

impl IgnoreLists {
    /// Returns the lists that an absolute directory inherits.
    pub(super) fn above(directory: &Path) -> Arc<Self> {
        directory.parent().map_or_default(|it| Cache::default().lists(it))
    }

    /// Returns the ignore rules that apply in a subdirectory: those that it inherits, and its own lists. The path must
    /// be absolute. To save system calls, a name is looked up there only if it `may_exist`.
    pub(super) fn enter(&self, directory: &Path, may_exist: impl Fn(&str) -> bool) -> Self {
        let mut lists = Self { is_linked_work_tree: false, ..self.clone() };
        if may_exist(".git")
            && let Some(git) = git::folder(directory)
        {
            lists.is_linked_work_tree = git::is_of_linked_work_tree(&git);
            // This is the root of a repository, so the `.gitignore` files above it don't apply.
            lists.git = vec![read(directory, &exclude_file(&git))];
        }

        for (name, patterns) in [(".gitignore", &mut lists.git), (".ignore", &mut lists.own)] {
            if may_exist(name) {
                // The nearest list takes precedence.
                patterns.insert(0, read(directory, &directory.join(name)));
            }
            patterns.retain(|it| !it.is_empty());
        }
        lists
    }

    /// Whether an entry of the directory is skipped, given its absolute path.
    pub(super) fn exclude(&self, path: &Path, is_directory: bool, global: &Gitignore) -> bool {
        let mut lists = self.own.iter().chain(&self.git).map(|it| &**it).chain([global]);
        lists.find_map(|it| verdict(&it.matched(path, is_directory))).unwrap_or(false)
    }
}

/// The lists of each directory, by its absolute path.
#[derive(Default)]
struct Cache(RwLock<FxHashMap<OsString, Arc<IgnoreLists>>>);

impl Cache {
    fn lists(&self, directory: &Path) -> Arc<IgnoreLists> {
        let key = directory.as_os_str();
        if let Some(lists) = self.0.read().unwrap_or_else(PoisonError::into_inner).get(key) {
            return lists.clone();
        }

        let inherited = directory.parent().map_or_default(|it| self.lists(it));
        let lists = Arc::new(inherited.enter(directory, |_| true));
        self.0.write().unwrap_or_else(PoisonError::into_inner).insert(key.into(), lists.clone());
        lists
    }
}
