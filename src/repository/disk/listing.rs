//! Lists the entries of a commit or of the index, and the differences between two trees. Git only reads for this, and
//! takes no lock.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use swarm_plan_core::source::Files;

use crate::repository::disk::{git, git_process, is_yaml};

/// The entries of a tree, by their paths from the root. Names that are not UTF-8 are left out.
pub(super) type TreeListing = BTreeMap<String, TreeEntry>;

/// What a tree has at one path.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct TreeEntry {
    pub kind: EntryKind,
    /// The hash of the content, or of the commit of a submodule, in hexadecimal. Empty outside Git.
    pub hash: String,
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
        Some(Self { kind, hash: hash.to_owned() })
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
    let mut listing = list(root, &["ls-files", "--stage", "-z"], 1)?;
    for path in git::only_announced(root) {
        listing.remove(&path);
    }
    Some(listing)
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
        Some((path.to_owned(), TreeEntry::new(head, head.split(' ').nth(hash_column)?)?))
    });
    entries.collect()
}

/// The differences between a tree and a later one, such as the index. Paths start at the root of the repository.
#[derive(Debug, Default)]
pub(crate) struct TreeChanges {
    /// All paths that differ, with both names of a renamed file.
    pub changed: BTreeSet<String>,
    /// The changed paths that pre-commit does not pass to a hook: deleted files, links and submodules.
    pub unpassed: BTreeSet<String>,
    /// The old path of each renamed file, by its new one.
    pub renamed: BTreeMap<String, String>,
    /// The earlier entries of the changed paths; `None` unless Git has compared the trees.
    replaced: Option<TreeListing>,
}

impl TreeChanges {
    /// Runs a `command` of Git that compares two trees. This runs no filter.
    pub(super) fn of_git(root: &Path, command: &[&str]) -> Self {
        const LISTS: [&str; 4] =
            [".git/info/exclude", ".git/info/attributes", ".gitattributes", ".gitignore"];

        // Git would wait forever for a named pipe.
        if LISTS.iter().any(|list| root.join(list).metadata().is_ok_and(|it| !it.is_file())) {
            return Self::default();
        }

        let compare = |renames| {
            let options = ["-r", "-z", "--ignore-submodules=none", renames, "--"];
            git::answer(root, &[command, &options].concat())
        };
        // A partial clone may lack the content that shows a rename.
        let output = compare("-M").or_else(|| compare("--no-renames"));
        output.and_then(|it| Self::parse(&it)).unwrap_or_default()
    }

    /// Reads the output of a Git diff with `--raw -z`. Returns `None` if it is malformed.
    ///
    /// Besides the changed and renamed paths, the result has the old tree's entries for them (`replaced`), and the
    /// paths that pre-commit would not pass to a hook (`unpassed`).
    pub(super) fn parse(output: &str) -> Option<Self> {
        let mut changes = Self::default();
        let mut replaced = TreeListing::new();

        // `:100644 100644 <hash> <hash> M`, the path, and the new path of a renamed file.
        let mut fields = output.split('\0');
        while let Some((head, path)) = fields.next().zip(fields.next()) {
            let words: Vec<&str> = head.trim_start_matches(':').split(' ').collect();
            let [old_mode, mode, old_hash, _, status] = words[..] else { return None };
            let new_path = if status.starts_with('R') { fields.next()? } else { path };

            changes.changed.extend([path, new_path].map(str::to_owned));
            if new_path != path {
                changes.renamed.insert(new_path.to_owned(), path.to_owned());
                changes.unpassed.insert(path.to_owned());
            }

            // Deleted files, links and submodules have other modes, and pre-commit doesn't pass them to a hook.
            let is_regular_file = mode.starts_with("100");
            if !is_regular_file {
                changes.unpassed.insert(new_path.to_owned());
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

        for (content, name) in added {
            changes
                .renamed
                .extend(removed_by_content.remove(&content).map(|old_name| (name, old_name)));
        }
        changes
    }

    /// Returns the entry that the earlier tree has for a changed path.
    pub(super) fn earlier_entry(&self, path: &str) -> Option<&TreeEntry> {
        self.replaced.as_ref()?.get(path)
    }

    /// Derives the listing of the earlier tree from that of the `later` one, which saves a run of Git.
    pub(super) fn undo(&self, mut later: TreeListing) -> Option<TreeListing> {
        for path in &self.changed {
            later.remove(path);
        }
        later.extend(self.replaced.clone()?);
        Some(later)
    }
}
