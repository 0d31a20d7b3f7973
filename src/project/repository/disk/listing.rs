//! Lists the entries of a commit or of the index, and the differences between two trees. Git only reads for this, and
//! takes no lock.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::sync::{Arc, OnceLock};

use indexmap::IndexMap;
use indexmap::map::Slice;
use rustc_hash::{FxBuildHasher, FxHashMap};
use swarm_plan_core::source::Files;

use crate::repository::disk::{git, git_process, is_yaml};

/// The number of edits up to which a [`TreeListing`] never builds a new shared layer.
const MAX_UNSHARED: usize = 1_000;

/// The entries of a tree, by their paths from the root. Names that are not UTF-8 are left out.
///
/// Commits differ in few of their files. So the listings that are derived from one share its entries, and each only
/// stores its differences.
#[derive(Debug)]
pub(super) struct TreeListing {
    shared: Arc<Layer>,
    /// What this tree has instead of the `shared` entries.
    edits: Layer,
}

impl TreeListing {
    pub(super) fn get(&self, path: &str) -> Option<&TreeEntry> {
        self.edits.entries.get(path).or_else(|| self.shared.entries.get(path))?.as_ref()
    }

    /// Returns the entries whose paths start with `prefix`, sorted.
    pub(super) fn starting_with(&self, prefix: &str) -> impl Iterator<Item = (&str, &TreeEntry)> {
        let mut shared = self.shared.starting_with(prefix).iter().peekable();
        let mut edits = self.edits.starting_with(prefix).iter().peekable();
        let merged = std::iter::from_fn(move || {
            let Some(&(edited, _)) = edits.peek() else { return shared.next() };
            shared.next_if(|(path, _)| *path < edited).or_else(|| {
                shared.next_if(|(path, _)| *path == edited);
                edits.next()
            })
        });
        merged.filter_map(|(path, entry)| Some((&**path, entry.as_ref()?)))
    }

    /// Returns the names of the regular files in a `directory`, and of the subdirectories that lead to one. The latter
    /// end with `/`. The root is the empty path.
    pub(super) fn names_in(&self, directory: &str) -> Vec<&str> {
        let prefix = if directory.is_empty() { String::new() } else { format!("{directory}/") };
        let files = self.starting_with(&prefix).filter(|(_, entry)| entry.kind == EntryKind::File);

        let mut names: Vec<&str> = Vec::new();
        for below in files.map(|(path, _)| &path[prefix.len()..]) {
            let is_in_last =
                names.last().is_some_and(|it| it.ends_with('/') && below.starts_with(it));
            if !is_in_last {
                names.extend(below.split_inclusive('/').next());
            }
        }
        names
    }

    /// Returns all entries, sorted by path.
    pub(super) fn all(&self) -> impl Iterator<Item = (&str, &TreeEntry)> {
        self.starting_with("")
    }

    /// Returns the last listed path that equals `path` if letter case is ignored.
    pub(super) fn in_any_case(&self, path: &str) -> Option<&str> {
        let folded = path.to_lowercase();
        let spellings = self.shared.spellings(&folded).iter().chain(self.edits.spellings(&folded));
        spellings.map(|it| &**it).filter(|it| self.get(it).is_some()).max()
    }

    /// Returns the listing after some `edits`, each of which gives a path its new entry, or none.
    pub(super) fn edited(&self, edits: &BTreeMap<&str, Option<&TreeEntry>>) -> Self {
        let mut entries = self.edits.entries.clone();
        entries.extend(edits.iter().map(|(path, entry)| (Arc::from(*path), entry.cloned())));
        let edited = Self { shared: Arc::clone(&self.shared), edits: Layer::new(entries) };

        // A derived listing copies all edits. If there are many, as after a directory has moved, merge them into a new
        // shared layer instead.
        if edited.edits.entries.len() > MAX_UNSHARED.max(self.shared.entries.len() / 8) {
            return edited.all().map(|(path, entry)| (path, entry.clone())).collect();
        }
        edited
    }
}

impl<P: Into<Arc<str>>> FromIterator<(P, TreeEntry)> for TreeListing {
    fn from_iter<I: IntoIterator<Item = (P, TreeEntry)>>(entries: I) -> Self {
        let entries = entries.into_iter().map(|(path, entry)| (path.into(), Some(entry)));
        Self { shared: Arc::new(Layer::new(entries.collect())), edits: Layer::default() }
    }
}

/// Paths with their entries. `None` stands for a removed one.
type Entries = IndexMap<Arc<str>, Option<TreeEntry>, FxBuildHasher>;

/// A part of a [`TreeListing`].
#[derive(Debug, Default)]
struct Layer {
    /// Reading a file looks its path up several times, so these are hashed as well as sorted.
    entries: Entries,
    /// The paths by their forms in lower case, collected on first use.
    by_folded_path: OnceLock<FxHashMap<String, Vec<Arc<str>>>>,
}

impl Layer {
    fn new(mut entries: Entries) -> Self {
        if !entries.keys().is_sorted() {
            entries.sort_keys();
        }
        Self { entries, by_folded_path: OnceLock::new() }
    }

    fn starting_with(&self, prefix: &str) -> &Slice<Arc<str>, Option<TreeEntry>> {
        let later = &self.entries[self.entries.partition_point(|path, _| **path < *prefix)..];
        &later[..later.partition_point(|path, _| path.starts_with(prefix))]
    }

    /// Returns the paths that become `folded` in lower case.
    fn spellings(&self, folded: &str) -> &[Arc<str>] {
        let paths = self.by_folded_path.get_or_init(|| {
            let mut paths = FxHashMap::<_, Vec<_>>::default();
            for path in self.entries.keys() {
                let spellings = paths.entry(path.to_lowercase());
                spellings.or_insert_with(|| Vec::with_capacity(1)).push(Arc::clone(path));
            }
            paths
        });
        paths.get(folded).map_or(&[], Vec::as_slice)
    }
}

/// What a tree has at one path.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct TreeEntry {
    pub kind: EntryKind,
    /// The hash of the content, or of the commit of a submodule, in hexadecimal. Empty outside Git.
    pub hash: Arc<str>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum EntryKind {
    File,
    Link,
    Submodule,
}

impl TreeEntry {
    /// Returns `None` for the mode of an absent file.
    fn new(mode: &str, hash: &str) -> Option<Self> {
        let kind = match mode.get(..2)? {
            "10" => EntryKind::File,
            "12" => EntryKind::Link,
            "16" => EntryKind::Submodule,
            _ => return None,
        };
        Some(Self { kind, hash: hash.into() })
    }
}

/// Lists a commit. Returns `None` if Git fails.
pub(super) fn of_commit(root: &Path, commit: &str) -> Option<TreeListing> {
    // `100644 blob <hash>\t<path>`
    list(root, &["ls-tree", "-r", "-z", "--full-tree", commit], 2)
}

/// Lists what a commit of the index would have. Returns `None` if Git fails.
pub(super) fn of_index(root: &Path) -> Option<TreeListing> {
    // `100644 <hash> 0\t<path>`
    let listing = list(root, &["ls-files", "--stage", "-z"], 1)?;
    let announced = git::only_announced(root);
    Some(listing.edited(&announced.iter().map(|path| (path.as_str(), None)).collect()))
}

/// Reads the output of `git ls-files --stage -z`. Returns `None` if it has a conflict.
pub(super) fn of_merged_index(output: &[u8]) -> Option<TreeListing> {
    let is_merged = memchr::memchr_iter(b'\t', output).all(|at| output[..at].ends_with(b" 0"));
    is_merged.then(|| parse(output, 1))
}

fn list(root: &Path, args: &[&str], hash_column: usize) -> Option<TreeListing> {
    let output =
        git_process::output(git::command(root).args(args)).ok().filter(|it| it.status.success())?;
    Some(parse(&output.stdout, hash_column))
}

fn parse(output: &[u8], hash_column: usize) -> TreeListing {
    let entries = output.split(|byte| *byte == 0).filter_map(|line| {
        let (head, path) = str::from_utf8(line).ok()?.split_once('\t')?;
        Some((path, TreeEntry::new(head, head.split(' ').nth(hash_column)?)?))
    });
    entries.collect()
}

/// The differences between a tree and a later one, such as the index. Paths start at the root of the repository.
#[derive(Debug, Default)]
pub struct TreeChanges {
    /// All paths that differ, with both names of a renamed file.
    pub changed: BTreeSet<String>,
    /// The changed paths that pre-commit does not pass to a hook: deleted files, links and submodules.
    pub unpassed: BTreeSet<String>,
    renames: Renames,
    /// The earlier entries of the changed paths; `None` unless Git has compared the trees.
    replaced: Option<BTreeMap<String, TreeEntry>>,
}

/// The old path of each renamed file, by its new one.
type OldPaths = BTreeMap<String, String>;

/// The files that were renamed between two trees.
#[derive(Debug, Default)]
enum Renames {
    /// Renames were not searched for, as for the commits that `git log --no-renames` lists.
    #[default]
    Unknown,
    Known(OldPaths),
    /// Git is asked on first use. That is slow, because it compares each added file with each deleted one.
    InGit {
        root: PathBuf,
        command: Vec<String>,
        found: OnceLock<OldPaths>,
    },
}

/// Runs a `command` of Git that compares two trees, with further `options`. This runs no filter.
fn compare(root: &Path, command: &[impl AsRef<str>], options: &[&str]) -> Option<String> {
    let mut args: Vec<_> = command.iter().map(AsRef::as_ref).collect();
    args.extend(["-r", "-z", "--ignore-submodules=none"].iter().chain(options).chain(&["--"]));
    // Between two commits, the index only supplies attributes, which matter to the search for renames.
    if args.starts_with(&["diff-tree"]) && options.contains(&"--no-renames") {
        git::answer_without_index(root, &args)
    } else {
        git::answer(root, &args)
    }
}

/// Asks Git for the renamed files. Returns an empty map if Git fails, which can happen in a partial clone that lacks
/// the content of the files.
fn find_renames(root: &Path, command: &[String]) -> OldPaths {
    let output = compare(root, command, &["-M", "--diff-filter=R", "--name-status"]);
    let output = output.unwrap_or_default();

    // Each file has a status such as `R100`, its old path and its new path.
    let fields: Vec<_> = output.split('\0').collect();
    fields
        .as_chunks()
        .0
        .iter()
        .map(|[_, old, new]| ((*new).to_owned(), (*old).to_owned()))
        .collect()
}

impl TreeChanges {
    /// Returns the changes between two trees, according to a `command` of Git such as `diff-tree OLD NEW`. The result
    /// is empty if Git fails, or might block.
    pub(super) fn of_git(root: &Path, command: &[&str]) -> Self {
        const LISTS: [&str; 4] =
            [".git/info/exclude", ".git/info/attributes", ".gitattributes", ".gitignore"];

        // Git may read these files, and would wait forever if one is a named pipe.
        if LISTS.iter().any(|list| root.join(list).metadata().is_ok_and(|it| !it.is_file())) {
            return Self::default();
        }

        let output = compare(root, command, &["--no-renames"]);
        let changes = output.and_then(|it| Self::parse(&it)).unwrap_or_default();
        // The search for renames is slow, so keep the command, and run that search only on first use.
        let renames = Renames::InGit {
            root: root.to_owned(),
            command: command.iter().map(|it| (*it).to_owned()).collect(),
            found: OnceLock::new(),
        };
        Self { renames, ..changes }
    }

    /// Reads the output of a Git diff with `--raw -z --no-renames`. Returns `None` if it is malformed.
    ///
    /// Besides the changed paths, the result has the old tree's entries for them (`replaced`), and the
    /// paths that pre-commit would not pass to a hook (`unpassed`).
    pub(super) fn parse(output: &str) -> Option<Self> {
        let mut changes = Self::default();
        let mut replaced = BTreeMap::new();

        // `:100644 100644 <hash> <hash> M`, and then the path.
        let mut fields = output.split('\0');
        while let Some((head, path)) = fields.next().zip(fields.next()) {
            let words: Vec<&str> = head.trim_start_matches(':').split(' ').collect();
            let [old_mode, mode, old_hash, _, _] = words[..] else { return None };
            changes.changed.insert(path.to_owned());

            // Deleted files, links and submodules have other modes, and pre-commit doesn't pass them to a hook.
            let is_regular_file = mode.starts_with("100");
            if !is_regular_file {
                changes.unpassed.insert(path.to_owned());
            }

            // A name that was not UTF-8 has lost bytes in decoding, and so identifies no entry.
            let was_utf8 = !path.contains(char::REPLACEMENT_CHARACTER);
            if was_utf8 {
                replaced.extend(TreeEntry::new(old_mode, old_hash).map(|it| (path.to_owned(), it)));
            }
        }
        Some(Self { replaced: Some(replaced), ..changes })
    }

    /// Finds the changes among `paths` by reading each file in the `old` and the `new` tree. This replaces `git diff`
    /// if Git does not have both trees, as when one is a plain directory.
    ///
    /// A YAML file counts as renamed if it disappears, and another with exactly its content appears.
    pub(super) fn of_contents(
        root: &Path,
        paths: BTreeSet<String>,
        old: &dyn Files,
        new: &dyn Files,
    ) -> Self {
        let mut changes = Self::default();
        let mut removed_by_content = BTreeMap::new();
        let mut added = Vec::new();

        for name in paths {
            let path = root.join(&name);
            match (old.read(&path).ok(), new.read(&path).ok()) {
                (before, after) if before == after => continue,
                (Some(content), None) if is_yaml(&path) => {
                    removed_by_content.insert(content, name.clone());
                }
                (None, Some(content)) if is_yaml(&path) => added.push((content, name.clone())),
                _ => {}
            }
            changes.changed.insert(name);
        }

        let renamed = added
            .into_iter()
            .filter_map(|(content, name)| Some((name, removed_by_content.remove(&content)?)));
        Self { renames: Renames::Known(renamed.collect()), ..changes }
    }

    /// Returns the old path of each renamed file, by its new one.
    pub fn renamed(&self) -> &OldPaths {
        static NONE: OldPaths = OldPaths::new();

        match &self.renames {
            Renames::Known(renamed) => renamed,
            // The old name of a renamed file is `unpassed`.
            Renames::InGit { root, command, found } if !self.unpassed.is_empty() => {
                found.get_or_init(|| find_renames(root, command))
            }
            Renames::InGit { .. } | Renames::Unknown => &NONE,
        }
    }

    /// Returns the entry that the earlier tree has for a changed path.
    pub(super) fn earlier_entry(&self, path: &str) -> Option<&TreeEntry> {
        self.replaced.as_ref()?.get(path)
    }
}

/// Derives the listing of an earlier tree from that of the `later` one, which saves a run of Git. The `differences`
/// between them are newest first. Returns `None` if Git has not compared the trees.
pub(super) fn undo(later: &TreeListing, differences: &[Arc<TreeChanges>]) -> Option<TreeListing> {
    let mut edits = BTreeMap::new();
    for difference in differences {
        let replaced = difference.replaced.as_ref()?;
        edits.extend(difference.changed.iter().map(|path| (path.as_str(), replaced.get(path))));
    }
    Some(later.edited(&edits))
}

#[cfg(test)]
#[expect(clippy::unwrap_used, reason = "a test may panic")]
mod tests {
    use super::*;

    fn listing(files: &[(&str, &str)]) -> TreeListing {
        files.iter().map(|(path, hash)| (*path, TreeEntry::new("100644", hash).unwrap())).collect()
    }

    #[test]
    fn undoing_commits_gives_the_oldest_entries_in_order() {
        let later = listing(&[("conf/a", "a3"), ("conf/b", "b1"), ("kept", "k1"), ("z", "z3")]);
        let newer = ":100644 100644 z2 z3 M\0z\0:000000 100644 00 b1 A\0conf/b\0";
        // The file `conf` becomes a directory.
        let older = ":100644 000000 c1 00 D\0conf\0:000000 100644 00 a3 A\0conf/a\0:100644 100644 z1 z2 M\0z\0";
        let differences = [newer, older].map(|it| Arc::new(TreeChanges::parse(it).unwrap()));

        let earlier = undo(&later, &differences).unwrap();
        let entries: Vec<_> = earlier.all().map(|(path, it)| (path, &*it.hash)).collect();
        assert_eq!(entries, [("conf", "c1"), ("kept", "k1"), ("z", "z1")]);
        assert!(undo(&later, &[Arc::default()]).is_none(), "a failed comparison derives nothing");
    }

    #[test]
    fn edits_replace_the_shared_entries_in_every_lookup() {
        // Each file has a path and a hash. An edit gives a path the new hash `2`, or removes it with `None`.
        let files = listing(&[("A", "1"), ("a", "1"), ("web/a", "1"), ("web/c", "1"), ("z", "1")]);
        let new = TreeEntry::new("100644", "2");
        let new = new.as_ref();
        let first = files.edited(&[("a", None), ("web/B", new), ("z", None)].into());
        let second = first.edited(&[("web/c", new), ("z", new)].into());

        let entries: Vec<_> = second.all().map(|(path, it)| (path, &*it.hash)).collect();
        assert_eq!(
            entries,
            [("A", "1"), ("web/B", "2"), ("web/a", "1"), ("web/c", "2"), ("z", "2")]
        );
        assert_eq!(second.starting_with("web/").count(), 3);
        assert_eq!([first.get("z"), second.get("z")], [None, new]);
        // A lookup that ignores case finds the last spelling that still exists.
        assert_eq!([files.in_any_case("A"), second.in_any_case("a")], [Some("a"), Some("A")]);
        assert_eq!(
            [files.in_any_case("web/b"), second.in_any_case("web/b")],
            [None, Some("web/B")]
        );
    }

    #[test]
    fn later_listings_share_a_large_edit() {
        let paths: Vec<_> = (0..=MAX_UNSHARED).map(|it| format!("vendor/{it}")).collect();
        let new = TreeEntry::new("100644", "2");
        let added = paths.iter().map(|it| (it.as_str(), new.as_ref()));

        let first = listing(&[("gone", "1"), ("kept", "1")]);
        let second = first.edited(&added.chain([("gone", None)]).collect());
        let third = second.edited(&[("kept", new.as_ref())].into());

        assert_eq!(third.edits.entries.len(), 1);
        assert_eq!(third.all().count(), paths.len() + 1);
        assert_eq!([third.get("gone"), third.get("vendor/7")], [None, new.as_ref()]);
    }

    #[test]
    fn a_directory_has_its_files_and_each_subdirectory_once() {
        let paths = ["web", "web.yml", "webs/a/1", "webs/a/2", "webs/ab", "webs/b/c/1", "z/1"];
        let link = TreeEntry::new("120000", "");
        let files = listing(&paths.map(|it| (it, "")));
        let files = files.edited(&[("webs/link", link.as_ref()), ("z/1", None)].into());

        assert_eq!(files.names_in(""), ["web", "web.yml", "webs/"]);
        assert_eq!(files.names_in("webs"), ["a/", "ab", "b/"]);
        assert!(files.names_in("web").is_empty(), "a file is no directory");
    }

    #[test]
    fn a_prefix_selects_only_its_own_entries() {
        let files = listing(&[("web/b", ""), ("web.yml", ""), ("web/a", ""), ("webs/a", "")]);
        let paths: Vec<_> = files.starting_with("web/").map(|(path, _)| path).collect();
        assert_eq!(paths, ["web/a", "web/b"]);
    }
}
