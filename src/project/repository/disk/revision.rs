//! Reads the files of a repository at a revision as a checkout has them, by running Git.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::io::{self, ErrorKind};
use std::path::{Path, PathBuf};
use std::sync::atomic::Ordering;
use std::sync::{Arc, Mutex, OnceLock};

use rustc_hash::FxHashMap;
use swarm_plan_core::source::Files;

use crate::repository::disk::checkout_cache::{CachedFile, CheckoutCache};
use crate::repository::disk::git::{self, command as git};
use crate::repository::disk::history::CommitChanges;
use crate::repository::disk::listing::{self, EntryKind, TreeChanges, TreeEntry, TreeListing};
use crate::repository::disk::objects::{CheckoutConversion, GitObjects, has_hash, locked};
use crate::repository::disk::work_tree_cache::{PathAnswers, WorkTreeCache};
use crate::repository::disk::{
    Checkout, DirectoryOverlay, Disk, ask_git, below, git_process, ignores, is_tidy,
    normalize_path, read_regular, touched,
};

/// The most symbolic links that one path can lead through, as on Linux.
const MAX_LINKS: usize = 40;

/// The number of files from which asking Git about them is faster than reading them.
const MANY_FILES: usize = 200;

/// Where a version of the files of a repository is stored.
#[derive(Clone, Debug)]
pub enum TreeSource {
    /// Holds the name of a revision. In an open [`Revision`], that is the full hash.
    Commit(String),
    Index,
    Directory(DirectoryOverlay),
}

/// A revision of a repository.
pub struct Revision {
    /// The absolute path of the root of the repository.
    pub(super) root: PathBuf,
    source: TreeSource,
    /// Whether a [`Checkout`] shows it instead of the work tree.
    is_shown: bool,
    /// The tree that it is compared with. That also provides the files that Git does not store.
    later: Checkout,
    objects: Arc<GitObjects>,
    /// The path of the first file that matters, and whose content Git could not give.
    pub lost: OnceLock<String>,
    /// Listed on first use. Holds the message of a failure.
    entries: OnceLock<Result<TreeListing, String>>,
    /// A later commit from which the entries can be derived.
    descendant: Option<Descendant>,
    /// The submodules that are checked out, by their paths from the root.
    submodules: OnceLock<BTreeMap<String, Revision>>,
    /// The files that were read so far, also from other commits.
    cache: Arc<CheckoutCache>,
    /// Only a shown tree and its bases have this. The editor keeps any other tree while the user changes the work tree.
    work_tree: Option<Arc<WorkTreeCache>>,
    /// The answers of [`Self::has_pattern_for`]. They are kept only with a `work_tree`, whose lists count too.
    pattern_matches: PathAnswers,
    /// The differences to `later`, listed on first use.
    staged: OnceLock<Arc<TreeChanges>>,
    /// The listing of the index that `staged` leads to, as Git has printed it, if that was at hand.
    compared_index: OnceLock<Arc<Vec<u8>>>,
    /// The differences since earlier commits, by their hashes.
    differences: Mutex<FxHashMap<String, Arc<TreeChanges>>>,
    /// The absolute paths of the untracked files that count as they are today, like ignored ones.
    unversioned: BTreeSet<PathBuf>,
}

/// A later commit, and the changes that lead to it. A search of the history reads a few files from many commits, so it
/// looks them up here instead of listing each commit.
struct Descendant {
    tree: Arc<Revision>,
    /// Newest first.
    differences: Vec<Arc<TreeChanges>>,
}

impl Descendant {
    fn earlier_entry(&self, name: &str) -> Option<&TreeEntry> {
        match self.differences.iter().rfind(|it| it.changed.contains(name)) {
            Some(first_change) => first_change.earlier_entry(name),
            None => self.tree.entry(name),
        }
    }

    fn earlier_entries(&self) -> Option<TreeListing> {
        listing::undo(self.tree.entries().ok()?, &self.differences)
    }
}

/// Where a checkout gets a file from.
enum Origin<'a> {
    /// The file of the commit with this path from the root.
    Commit(String),
    /// The tree is a directory, which has the file at this absolute path.
    Directory(PathBuf),
    /// The commit does not have the content, so only today's file at this absolute path is known.
    Disk(PathBuf),
    /// A submodule has the file with this absolute path.
    Submodule(&'a Revision, PathBuf),
    Missing,
}

impl Drop for Revision {
    fn drop(&mut self) {
        if let Some(objects) = Arc::get_mut(&mut self.objects) {
            objects.stop();
        }
    }
}

impl fmt::Debug for Revision {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Revision({})", self.commit().unwrap_or("uncommitted"))
    }
}

impl Revision {
    /// Opens a revision of the repository at `root`. Returns `None` if the revision does not exist.
    ///
    /// # Errors
    ///
    /// Git cannot be run.
    pub fn open(root: &Path, name: &str) -> io::Result<Option<Self>> {
        Self::before(&Checkout::WorkTree, root, TreeSource::Commit(name.to_owned()))
    }

    /// Like [`Self::open`], for any tree, which is then compared with the `later` one.
    pub fn before(later: &Checkout, root: &Path, source: TreeSource) -> io::Result<Option<Self>> {
        let objects = match later.tree_of(root) {
            Some(tree) => Arc::clone(&tree.objects),
            None => Arc::new(GitObjects::new(root)),
        };
        let mut revision = Self::new(later, root, source, objects);

        if let TreeSource::Commit(name) = &mut revision.source {
            let Some(hash) = revision.objects.commit(name)? else { return Ok(None) };
            *name = hash;
        }
        Ok(Some(revision))
    }

    /// Returns the tree before some `steps`, newest first, that lead to this commit. No further process of Git starts.
    pub(crate) fn before_steps(self: &Arc<Self>, steps: &[CommitChanges]) -> Option<Self> {
        self.entries().ok()?;
        let differences = steps.iter().map(|it| Arc::clone(&it.difference)).collect();

        let mut earlier = self.sibling(steps.last()?.parent.clone());
        earlier.descendant = Some(Descendant { tree: Arc::clone(self), differences });
        Some(earlier)
    }

    /// Opens another commit of the repository through the same Git processes, if it exists.
    pub(crate) fn other_commit(&self, name: &str) -> Option<Self> {
        Some(self.sibling(self.objects.commit(name).ok()??))
    }

    fn sibling(&self, hash: String) -> Self {
        Self::new(&self.later, &self.root, TreeSource::Commit(hash), Arc::clone(&self.objects))
            .with_cache_of(self)
    }

    /// Shares the files that either commit reads with an `other` one. Both must be compared with the same later tree.
    pub(crate) fn with_cache_of(mut self, other: &Self) -> Self {
        self.cache = Arc::clone(&other.cache);
        self.work_tree.clone_from(&other.work_tree);
        self
    }

    /// Derives the entries of this commit from those of an `other` one. In a large repository, comparing two commits is
    /// much faster than listing one.
    pub(crate) fn with_listing_from(self, other: &Self) -> Self {
        let derive = || {
            let (own, others) = self.commit().zip(other.commit())?;
            // Unlike `since`, this does not keep the difference, which can have as many paths as the repository.
            let compare = || Arc::new(TreeChanges::of_git(&self.root, &["diff-tree", own, others]));
            listing::undo(other.entries().ok()?, (own != others).then(compare).as_slice())
        };
        if let Some(entries) = derive() {
            self.entries.get_or_init(|| Ok(entries));
        }
        self
    }

    /// Returns the old absolute path of each file that this commit renames, by its new one.
    pub(crate) fn renamed_files(&self) -> BTreeMap<PathBuf, PathBuf> {
        let Some(hash) = self.commit() else { return BTreeMap::new() };
        let difference = self.since(&format!("{hash}^"));
        difference
            .renamed()
            .iter()
            .map(|(new, old)| (self.root.join(new), self.root.join(old)))
            .collect()
    }

    /// Creates a revision of the repository at `root`, without reading anything yet. `later` is the tree that it is
    /// compared with, and `objects` has the Git processes that read its files.
    fn new(later: &Checkout, root: &Path, source: TreeSource, objects: Arc<GitObjects>) -> Self {
        Self {
            root: root.to_owned(),
            source,
            is_shown: false,
            later: later.clone(),
            objects,
            lost: OnceLock::new(),
            entries: OnceLock::new(),
            descendant: None,
            submodules: OnceLock::new(),
            cache: Arc::default(),
            // If the later tree is a revision too, share its cache of the work tree.
            work_tree: later.tree_of(root).and_then(|it| it.work_tree.clone()),
            pattern_matches: PathAnswers::default(),
            staged: OnceLock::new(),
            compared_index: OnceLock::new(),
            differences: Mutex::default(),
            unversioned: BTreeSet::new(),
        }
    }

    /// Prepares the tree for a [`Checkout`] to show. Fails if it cannot be listed.
    pub fn into_shown(mut self) -> io::Result<Arc<Self>> {
        self.is_shown = true;
        self.work_tree.get_or_insert_default();
        self.entries()?;
        Ok(Arc::new(self))
    }

    /// Returns the full hash of the commit, if the tree is one.
    pub fn commit(&self) -> Option<&str> {
        match &self.source {
            TreeSource::Commit(hash) => Some(hash),
            TreeSource::Index | TreeSource::Directory(_) => None,
        }
    }

    /// Returns the tree that this one is compared with.
    pub fn later(&self) -> &Checkout {
        &self.later
    }

    /// Returns an absolute path as Git names it, or `None` if it is outside the repository.
    fn name_of(&self, path: &Path) -> Option<String> {
        if is_tidy(path) {
            return Some(below(path, &self.root)?.to_str()?.to_owned());
        }
        git::slashed(normalize_path(path).strip_prefix(&self.root).ok()?)
    }

    fn entry(&self, name: &str) -> Option<&TreeEntry> {
        match &self.descendant {
            Some(descendant) if self.listed_entries().is_none() => descendant.earlier_entry(name),
            _ => self.entries().ok()?.get(name),
        }
    }

    /// Returns the entries if they have been listed already.
    fn listed_entries(&self) -> Option<&TreeListing> {
        self.entries.get()?.as_ref().ok()
    }

    /// Returns the length and the kind of the start of a `path` that is listed. It can be a link or a submodule.
    fn listed_prefix(&self, path: &str) -> Option<(usize, EntryKind)> {
        // Nothing is listed below an entry, so at most one start matches. It is usually the whole path.
        let mut lengths = [path.len()].into_iter().chain(path.match_indices('/').map(|(at, _)| at));
        lengths.find_map(|length| Some((length, self.entry(&path[..length])?.kind)))
    }

    /// Whether there is an entry at an absolute path. Links are not followed.
    pub(super) fn lists(&self, path: &Path) -> bool {
        self.name_of(path)
            .is_some_and(|it| self.entry(&it).is_some() || self.in_other_case(&it).is_some())
    }

    /// Whether an absolute path leads to a file of this tree.
    pub(super) fn has_file(&self, path: &Path) -> bool {
        match self.origin(path) {
            Ok(Origin::Submodule(submodule, path)) => submodule.has_file(&path),
            origin => matches!(origin, Ok(Origin::Commit(_) | Origin::Directory(_))),
        }
    }

    /// Whether there is an entry below an absolute path.
    pub(super) fn has_directory(&self, path: &Path) -> bool {
        let (Some(name), Ok(entries)) = (self.name_of(path), self.entries()) else { return false };
        entries.starting_with(&(name + "/")).next().is_some()
    }

    /// Whether the `.gitignore` files of this tree match an absolute path.
    pub(super) fn has_pattern_for(&self, path: &Path) -> bool {
        let content = |list: &Path| match self.origin(list) {
            Ok(Origin::Commit(name)) => self.check_out(&name).ok(),
            Ok(Origin::Directory(list)) => read_regular(&list).ok(),
            _ if self.is_on_disk(list) => read_regular(list).ok(),
            _ => None,
        };
        let has_match = || ignores::is_ignored_by(path, &content);
        if self.work_tree.is_some() {
            self.pattern_matches.get(path, has_match)
        } else {
            has_match()
        }
    }

    /// Whether the work tree has a file at an absolute path.
    pub(super) fn is_on_disk(&self, path: &Path) -> bool {
        self.work_tree.as_ref().map_or_else(|| path.is_file(), |it| it.is_file(path))
    }

    fn is_ignored_on_disk(&self, path: &Path) -> bool {
        self.work_tree.as_ref().map_or_else(|| Disk.is_ignored(path), |it| it.is_ignored(path))
    }

    /// Whether the shown tree lacks a file that `HEAD` and the work tree have, without ignoring it.
    pub(super) fn removes(&self, path: &Path) -> bool {
        self.is_on_disk(path)
            && self.name_of(path).is_some_and(|it| self.staged().changed.contains(&it))
            && matches!(self.origin(path), Ok(Origin::Missing))
    }

    /// Whether the shown tree changes a file, and stores it as it is on disk. Its filter, if any, is not set up.
    pub(super) fn adds_verbatim(&self, path: &Path) -> bool {
        let Ok(Origin::Commit(name)) = self.origin(path) else { return false };
        self.staged().changed.contains(&name) && self.show(&name).ok() == Disk.read(path).ok()
    }

    /// Takes the files at these absolute paths from the disk if the commit lacks them.
    pub fn with_unversioned(mut self, paths: BTreeSet<PathBuf>) -> Self {
        self.unversioned = paths;
        self
    }

    /// Returns the sorted paths of all files, relative to the root and with `/` as the separator.
    /// Skips links and names that are not UTF-8.
    ///
    /// # Errors
    ///
    /// Git cannot be run.
    pub fn files(&self) -> io::Result<Vec<String>> {
        let files = self.entries()?.all().filter(|(_, entry)| entry.kind == EntryKind::File);
        Ok(files.map(|(path, _)| path.to_owned()).collect())
    }

    /// Returns the sorted paths of the files that a checkout of this revision has. Unlike [`Self::files`], it includes
    /// the files of checked-out submodules and some links, and leaves out what a sparse checkout lacks.
    pub(crate) fn files_with_submodules(&self) -> io::Result<Vec<String>> {
        let mut files = self.files()?;
        let links = self.entries()?.all().filter(|(_, entry)| entry.kind == EntryKind::Link);
        // A link such as `stack.yml -> shop.yml` is listed if it leads to an entry of this tree. If that target is
        // named like a stack too, the link would only repeat it.
        let is_linked_stack = |link: &&str| {
            super::walk::has_stack_name(link)
                && self.link_target(link).is_ok_and(|it| {
                    !super::walk::has_stack_name(&it) && self.lists(&normalize_path(&it))
                })
        };
        files.extend(links.map(|(path, _)| path).filter(is_linked_stack).map(str::to_owned));
        if git::is_sparse(&self.root) {
            files.retain(|it| !git::is_withheld(&self.root.join(it)));
        }

        for (path, submodule) in self.submodules() {
            files
                .extend(submodule.files_with_submodules()?.iter().map(|it| format!("{path}/{it}")));
        }
        files.sort_unstable();
        Ok(files)
    }

    fn submodules(&self) -> &BTreeMap<String, Self> {
        self.submodules.get_or_init(|| {
            let entries = self.entries().into_iter().flat_map(TreeListing::all);
            entries
                .filter(|(_, entry)| entry.kind == EntryKind::Submodule)
                .filter_map(|(path, entry)| {
                    Some((path.to_owned(), self.open_submodule(path, entry)?))
                })
                .collect()
        })
    }

    /// Opens the commit that an entry names, if its submodule is checked out.
    fn open_submodule(&self, path: &str, entry: &TreeEntry) -> Option<Self> {
        let root = self.root.join(path);
        git::folder(&root)?;
        let mut submodule =
            Self::before(&self.later, &root, TreeSource::Commit(entry.hash.to_string())).ok()??;
        submodule.is_shown = self.is_shown;
        Some(submodule)
    }

    /// Whether Git has both this tree and the later one, so that it can compare them.
    fn is_compared_by_git(&self) -> bool {
        let is_directory = |tree: &Self| matches!(tree.source, TreeSource::Directory(_));
        !is_directory(self) && !self.later.tree_of(&self.root).is_some_and(is_directory)
    }

    /// Whether the later tree is a commit or the index, and Git has this one too.
    fn is_before_tree_in_git(&self) -> bool {
        self.later.tree_of(&self.root).is_some() && self.is_compared_by_git()
    }

    /// Returns the differences between this tree and `later`, or `HEAD` if this tree is shown. Between a commit and the
    /// work tree, Git compares the index in place of the latter, so unstaged edits are left out.
    pub fn staged(&self) -> &TreeChanges {
        self.staged.get_or_init(|| {
            // A *shown* tree is checked in place of the work tree, as in a hook. It is compared with `HEAD` instead.
            if self.is_shown {
                return self.since("HEAD");
            }
            if let Some(commit) = self.commit()
                && self.is_compared_by_git()
            {
                return self.compare_by_git(commit);
            }

            // Git cannot compare these trees, as when one is a plain directory, so compare the contents of all files.
            let (later_paths, _) = self.later.files(&self.root);
            let paths = self.files().into_iter().flatten().chain(later_paths).collect();
            Arc::new(TreeChanges::of_contents(&self.root, paths, self, &self.later))
        })
    }

    /// Returns the paths that may differ in the later tree, which has these `files`, although [`Self::staged`] lacks
    /// them.
    pub(crate) fn unstaged(&self, files: &[String]) -> Vec<String> {
        if !self.is_compared_by_git() {
            return Vec::new();
        }
        match self.later.tree_of(&self.root) {
            // These are in submodules.
            Some(tree) => files.iter().filter(|it| tree.entry(it).is_none()).cloned().collect(),
            None => touched::since_index(&self.root, files),
        }
    }

    /// Returns the hash of the commit that a revision names, without starting Git again.
    pub(super) fn commit_of(&self, revision: &str) -> Option<String> {
        self.objects.commit(revision).ok().flatten()
    }

    /// Returns the differences between a revision and this tree, and asks Git only once for them.
    pub(super) fn since(&self, revision: &str) -> Arc<TreeChanges> {
        let Ok(Some(base)) = self.objects.commit(revision) else { return Arc::default() };
        let command = match &self.source {
            TreeSource::Commit(own) => vec!["diff-tree", &base, own],
            TreeSource::Index => vec!["diff-index", "--cached", "--ita-invisible-in-index", &base],
            TreeSource::Directory(_) => return Arc::default(),
        };
        let compare = || Arc::new(TreeChanges::of_git(&self.root, &command));
        Arc::clone(locked(&self.differences).entry(base.clone()).or_insert_with(compare))
    }

    /// Whether the file at an absolute path has another content in the later tree, or only one side has it.
    pub fn differs(&self, path: &Path) -> bool {
        if self.name_of(path).is_some_and(|it| self.is_known_unchanged(&it)) {
            return false;
        }
        self.read(path).ok() != self.later.read(path).ok() || self.hides_change(path)
    }

    fn entries(&self) -> io::Result<&TreeListing> {
        let entries = self.entries.get_or_init(|| self.list().map_err(|it| it.to_string()));
        entries.as_ref().map_err(|it| io::Error::other(it.clone()))
    }

    /// Lists all entries of this tree, which is a commit, the index or a plain directory.
    fn list(&self) -> io::Result<TreeListing> {
        let entries = match &self.source {
            TreeSource::Commit(hash) => {
                // Deriving the entries from the listing of a later tree saves a run of Git.
                self.derived_entries(hash).or_else(|| listing::of_commit(&self.root, hash))
            }
            TreeSource::Index => listing::of_index(&self.root),
            TreeSource::Directory(overlay) => {
                let (files, unreadable) = overlay.files(&self.root);
                // In an incomplete list, the unreadable files would seem not to exist.
                if let Some(reason) = unreadable.first() {
                    return Err(io::Error::other(format!("cannot read {reason}")));
                }
                // These files come from the disk, so they have no hashes.
                let entry = TreeEntry { kind: EntryKind::File, hash: Arc::default() };
                Some(files.into_iter().map(|path| (path, entry.clone())).collect())
            }
        };
        entries.ok_or_else(|| self.lacks("the list of files"))
    }

    /// Derives the entries of this `commit` from a later listing, which saves a run of Git.
    fn derived_entries(&self, commit: &str) -> Option<TreeListing> {
        if let Some(descendant) = &self.descendant {
            return descendant.earlier_entries();
        }
        if let Some(tree) = self.later.tree_of(&self.root) {
            return listing::undo(tree.entries().ok()?, &[tree.since(commit)]);
        }
        let staged = Arc::clone(self.staged.get()?);
        listing::undo(&listing::of_merged_index(self.compared_index.get()?)?, &[staged])
    }

    /// Whether it is a commit whose files the work tree has unchanged.
    pub fn is_in_work_tree(&self) -> bool {
        let compare = |commit| {
            ask_git(
                &self.root,
                &["diff", "--quiet", "--no-ext-diff", "--no-textconv", commit, "--"],
            )
        };
        self.commit().and_then(compare).is_some()
    }

    /// Whether Git has failed to give a part of this tree, or of another one that shares its processes.
    pub(crate) fn has_met_failure(&self) -> bool {
        self.objects.has_lacked.load(Ordering::Relaxed) || self.objects.failure().is_some()
    }

    /// Returns the error for a part of this revision that Git fails to read. `what` names it, and is a file's path or
    /// "the list of files". The failure is also recorded, for [`Self::has_met_failure`].
    pub fn lacks(&self, what: &str) -> io::Error {
        self.objects.has_lacked.store(true, Ordering::Relaxed);
        let tree = self.commit().map_or("the index".to_owned(), |hash| format!("{hash:.8}"));
        let failure = self.objects.failure();
        let reason = failure.as_ref().map_or_default(|it| format!(": {it}"));

        // A partial clone fetches the files of a commit on demand, from what Git calls its "promisor remote". That can
        // be the cause, unless Git has named another.
        let may_be_partial_clone =
            self.commit().is_some() && failure.is_none_or(|it| it.contains("promisor"));
        let hint = if may_be_partial_clone {
            "; in a partial clone, the remote must be reachable"
        } else {
            ""
        };
        io::Error::other(format!("git cannot read {what} of {tree}{reason}{hint}"))
    }

    /// Asks Git for the differences between a commit and the later tree, and remembers the index that they lead to.
    fn compare_by_git(&self, commit: &str) -> Arc<TreeChanges> {
        let index = git::listed_index(&self.root);
        let staged = self.later.since(&self.root, commit);

        // Another process can write the index in between.
        if let Some(index) = index
            && git::listed_index(&self.root).is_some_and(|it| Arc::ptr_eq(&it, &index))
        {
            self.compared_index.get_or_init(|| index);
        }
        staged
    }

    /// Returns the absolute path to which a symbolic link of the tree points.
    fn link_target(&self, link: &str) -> io::Result<PathBuf> {
        let target = String::from_utf8_lossy(&self.show(link)?).into_owned();
        Ok(self.root.join(link).with_file_name(target))
    }

    /// Finds where the content of an absolute path comes from. It follows the symbolic links of the tree.
    fn origin(&self, path: &Path) -> io::Result<Origin<'_>> {
        let path = if is_tidy(path) { path.to_owned() } else { normalize_path(path) };
        if let TreeSource::Directory(overlay) = &self.source {
            let source = overlay.source_of(&path).unwrap_or_else(|| path.clone());
            if source.exists() && !self.unversioned.contains(&path) {
                return Ok(Origin::Directory(source));
            }
            return Ok(self.origin_of_unlisted(path));
        }
        self.origin_in_listing(path)
    }

    /// Returns where the content of a normalized absolute `path` is in this revision: in the commit, in a submodule,
    /// only on the disk, or nowhere.
    ///
    /// Git stores a symbolic link as an entry of its own, so links are resolved here as the file system would, by
    /// starting again with the target. A path with too many links is missing.
    fn origin_in_listing(&self, mut path: PathBuf) -> io::Result<Origin<'_>> {
        // A tree that cannot be listed must not look empty, so fail now. With a `descendant`, the entries are derived
        // from that later commit, and need no listing of their own.
        if self.descendant.is_none() {
            self.entries()?;
        }

        for _ in 0..MAX_LINKS {
            // Files outside the repository have no history.
            let Some(inside) = below(&path, &self.root) else { return Ok(Origin::Disk(path)) };
            let text = inside.to_str().ok_or(ErrorKind::NotFound)?;
            let text = if cfg!(windows) { text.replace('\\', "/") } else { text.to_owned() };

            // Find the entry for the path itself, or for a link or submodule on the way to it.
            let Some((length, kind)) = self.listed_prefix(&text) else {
                // On a disk that ignores letter case, as on macOS, `Stack.yml` can mean the listed `stack.yml`.
                let Some(listed) = self.in_other_case(&text) else {
                    return Ok(self.origin_of_unlisted(path));
                };
                path = self.root.join(listed);
                continue;
            };

            let (prefix, rest) = text.split_at(length);
            match kind {
                EntryKind::File if rest.is_empty() => return Ok(Origin::Commit(text)),
                // Nothing is below a file.
                EntryKind::File => return Ok(Origin::Missing),
                EntryKind::Link => {
                    path = normalize_path(
                        &self.link_target(prefix)?.join(rest.trim_start_matches('/')),
                    );
                }
                EntryKind::Submodule => {
                    // If the submodule's version at this revision is not available, its files are read from the disk.
                    return Ok(match self.submodules().get(prefix) {
                        Some(submodule) => Origin::Submodule(submodule, path),
                        None => Origin::Disk(path),
                    });
                }
            }
        }
        Ok(Origin::Missing)
    }

    fn origin_of_unlisted(&self, path: PathBuf) -> Origin<'_> {
        if self.is_on_disk(&path)
            && (self.unversioned.contains(&path) || self.is_ignored_on_disk(&path))
        {
            Origin::Disk(path)
        } else {
            Origin::Missing
        }
    }

    /// Returns the path under which the tree lists a file of a disk that ignores letter case, as on macOS.
    fn in_other_case(&self, name: &str) -> Option<&str> {
        if !self.is_on_disk(&self.root.join(name)) {
            return None;
        }
        let listed = self.entries().ok()?.in_any_case(name)?;
        git::ignores_case(&self.root).then_some(listed)
    }

    /// Returns what a checkout does to the file with this path from the root.
    fn conversion(&self, path: &str) -> io::Result<CheckoutConversion> {
        match self.cached(path) {
            Some(CachedFile::Changed(_, known)) => Ok(known),
            _ => self.objects.conversion(path),
        }
    }

    /// Returns this tree's version of a file, if it was read before. `path` is relative to the root.
    fn cached(&self, path: &str) -> Option<CachedFile> {
        self.cache.get(path, &self.entry(path)?.hash)
    }

    /// Whether Git stores the same file in the later tree. `path` is relative to the root.
    fn shares_blob(&self, path: &str) -> bool {
        let later = self.later.tree_of(&self.root).and_then(|tree| tree.entry(path));
        later.is_some_and(|it| it.kind == EntryKind::File && self.entry(path) == Some(it))
            && self.is_compared_by_git()
    }

    /// Whether a file is the same in the later tree, as far as that is known without reading it.
    fn is_known_unchanged(&self, path: &str) -> bool {
        self.shares_blob(path) || matches!(self.cached(path), Some(CachedFile::Unchanged(_)))
    }

    /// Returns the size in bytes of a file that was too large to read. `path` is relative to the root.
    fn excessive_size(&self, path: &str) -> Option<u64> {
        self.objects.excessive_size(&self.entry(path)?.hash)
    }

    /// Returns the size in bytes that the file at `path`, which is relative to the root, has in a checkout of this
    /// commit. That can differ from the size of its blob, as with CRLF line endings.
    fn size_in_checkout(&self, path: &str) -> io::Result<u64> {
        // If the tree that this one is compared with has the same blob, it knows the size.
        if self.shares_blob(path) {
            return self.later.size(&self.root.join(path));
        }

        let hash = &self.entry(path).ok_or(ErrorKind::NotFound)?.hash;
        let size = match self.cache.get(path, hash) {
            Some(CachedFile::Unchanged(content)) => return Ok(content.len() as u64),
            Some(CachedFile::OnlySize(size)) => return Ok(size),
            Some(CachedFile::Changed(..)) | None => match self.check_out(path) {
                Ok(content) => content.len() as u64,
                // Git reports the size even of a file that is too large to read.
                Err(error) => return self.excessive_size(path).ok_or(error),
            },
        };
        self.cache.add_size(path, hash, size);
        Ok(size)
    }

    /// Returns the content that a checkout of this commit would give the file at `path`, which is relative to the root.
    ///
    /// `today` is the file's content in `self.later`, the tree that this commit is compared with, which is often the
    /// work tree. It is used if the file is unchanged, and for a file with a `.gitattributes` filter such as
    /// `git-crypt`, because we never run filter programs.
    fn check_out(&self, path: &str) -> io::Result<Vec<u8>> {
        let read_today = || self.later.read(&self.root.join(path));
        // If the later tree is in Git too, equal entries prove that the file is unchanged, without hashing it.
        if self.shares_blob(path) {
            return read_today();
        }

        let hash = &self.entry(path).ok_or(ErrorKind::NotFound)?.hash;
        let today = match self.cache.get(path, hash) {
            Some(CachedFile::Unchanged(content)) => return Ok(content.to_vec()),
            Some(CachedFile::Changed(blob, conversion)) => {
                return self.convert(path, blob.to_vec(), conversion);
            }
            Some(CachedFile::OnlySize(_)) | None => read_today(),
        };

        // Most files are unchanged, and hashing one is faster than asking Git for it. A later tree in Git is already
        // known to have another version.
        if let Ok(content) = &today
            && !self.is_before_tree_in_git()
            && has_hash(content, hash)
        {
            self.cache.add_unchanged(path, hash, content);
            return today;
        }
        // A file that is locked by `git-crypt`, or is outside a sparse checkout, cannot be read today although nobody
        // deleted it. It fails here in the same way, so that the two trees do not seem to differ.
        if today.is_err() && git::is_withheld(&self.root.join(path)) {
            return today;
        }

        match self.show(path).and_then(|blob| Ok((blob, self.objects.conversion(path)?))) {
            Ok((blob, conversion)) => {
                self.cache.add_changed(path, hash, &blob, conversion);
                self.convert(path, blob, conversion)
            }
            // This is our own size limit, and no failure of Git, so the file does not count as `lost`.
            Err(error) if error.kind() == ErrorKind::FileTooLarge => Err(error),
            Err(_) => {
                // Git cannot give the content, as in a partial clone without its remote. Discovery skips an unreadable
                // file, so its stack would seem to be absent. Callers therefore fail if `lost` has a path. It is set
                // only if the file matters: it can be read today, or it has changed.
                let is_changed =
                    || self.is_compared_by_git() && self.staged().changed.contains(path);
                if today.is_ok() || is_changed() {
                    self.lost.get_or_init(|| path.to_owned());
                }
                Err(self.lacks(path))
            }
        }
    }

    /// Returns what a checkout makes of the stored `blob` of a file.
    ///
    /// Git may store LF where the work tree has CRLF. Comparing the raw blob would then show a change that nobody
    /// made.
    fn convert(
        &self,
        path: &str,
        blob: Vec<u8>,
        conversion: CheckoutConversion,
    ) -> io::Result<Vec<u8>> {
        // A revision `is_shown` if it is checked in place of the work tree, instead of being the base of a comparison.
        // Its stored content then counts, unless the file's attributes ask for a filter or a conversion.
        if self.is_shown && !conversion.is_filtered && !conversion.is_converted {
            return Ok(blob);
        }

        let today = self.later.read(&self.root.join(path));
        let is_normalized = |content: &Vec<u8>| {
            differs_only_by_crlf(content, &blob) && self.objects.normalizes(conversion)
        };
        // A filter such as `git-crypt` makes the content from the blob. We never run such programs, so the file counts
        // as unchanged. So does one that differs from the blob only in line endings that Git normalizes.
        if conversion.is_filtered || today.as_ref().is_ok_and(is_normalized) {
            return today;
        }

        // A checkout may still convert the blob's line endings or encoding. The signs are that its attributes say so
        // (`is_converted`), or that today's version has a CR, which suggests `core.autocrlf`.
        let may_differ = conversion.is_converted || today.is_ok_and(|it| it.contains(&b'\r'));
        // Without such a sign, the blob is the result, and no Git process is needed. The blob is also used if the
        // attributes cannot be read (`is_unknown`), because the file might have a filter, which the command below would
        // run.
        if conversion.is_unknown || !may_differ {
            return Ok(blob);
        }
        // This file has no filter program, so `--filters` applies only Git's own conversions.
        let object = self.object_name(path);
        let output = git_process::output(git(&self.root).args(["cat-file", "--filters", &object]))?;
        Ok(if output.status.success() { output.stdout } else { blob })
    }

    /// Returns the stored content of a file or link. `path` is relative to the root.
    pub fn show(&self, path: &str) -> io::Result<Vec<u8>> {
        let is_listed = self.listed_entries().is_some() || self.descendant.is_some();
        let entry = if is_listed { self.entry(path) } else { None };
        let object = match entry {
            // For a path, Git would read the directories that lead to it each time.
            Some(entry) => self.objects.read(&entry.hash)?,
            None => self.objects.read(&self.object_name(path))?,
        };
        if object.is_blob { Ok(object.content) } else { Err(ErrorKind::IsADirectory.into()) }
    }

    /// Returns Git's name for a file of the commit or the index.
    fn object_name(&self, path: &str) -> String {
        format!("{}:{path}", self.commit().unwrap_or(":0"))
    }
}

/// Whether `content` has a CR, and is `blob` once each CRLF has become LF.
fn differs_only_by_crlf(content: &[u8], blob: &[u8]) -> bool {
    let kept = content.iter().enumerate().filter(|(at, _)| !content[*at..].starts_with(b"\r\n"));
    content.contains(&b'\r') && kept.map(|(_, byte)| byte).eq(blob)
}

impl Files for Revision {
    fn file_names(&self, directory: &Path) -> Vec<String> {
        let listed =
            self.name_of(directory).and_then(|it| Some(self.entries().ok()?.names_in(&it)));
        let mut names: BTreeSet<_> = listed.into_iter().flatten().map(str::to_owned).collect();

        // A checkout also has links, and the files that Git ignores.
        let is_there =
            |it: &String| !matches!(self.origin(&directory.join(it)), Ok(Origin::Missing));
        names.extend(Disk.file_names(directory).into_iter().filter(is_there));
        names.into_iter().collect()
    }

    fn committed(&self, path: &Path) -> Vec<PathBuf> {
        let path = normalize_path(path);
        let inside = path.strip_prefix(&self.root).ok().and_then(Path::to_str);
        let (Some(inside), Ok(entries)) = (inside, self.entries()) else { return Vec::new() };
        let start = if cfg!(windows) { inside.replace('\\', "/") } else { inside.to_owned() };

        let files =
            entries.starting_with(&start).filter(|(_, entry)| entry.kind == EntryKind::File);
        files.map(|(name, _)| self.root.join(name)).filter(|it| it.starts_with(&path)).collect()
    }

    /// Returns the committed files at or below `path`, which the caller then reads and compares. If there are many, it
    /// leaves out those that Git knows to be unchanged in the work tree, which is faster than reading them.
    fn possibly_changed(&self, path: &Path) -> Vec<PathBuf> {
        let mut files = self.committed(path);
        // The index only tells about the work tree, so this tree must be a base that Git can compare with that.
        let is_before_work_tree = self.later.tree_of(&self.root).is_none() && !self.is_shown;
        if files.len() >= MANY_FILES
            && is_before_work_tree
            && self.is_compared_by_git()
            && let Some(directory) = self.name_of(path)
        {
            // A file can differ between this tree and the index (`staged`), or between the index and the disk
            // (`touched`). One that the index does not list counts as touched.
            let names: Vec<_> = files.iter().filter_map(|it| self.name_of(it)).collect();
            let touched = touched::below(&self.root, &format!("./{directory}"), &names);
            let changed = touched.iter().chain(&self.staged().changed);
            let changed: BTreeSet<_> = changed.map(|it| self.root.join(it)).collect();
            files.retain(|it| changed.contains(it));
        }
        files
    }

    fn read(&self, path: &Path) -> io::Result<Vec<u8>> {
        match self.origin(path)? {
            Origin::Commit(name) => self.check_out(&name),
            Origin::Directory(path) => Disk.read(&path),
            Origin::Disk(path) => self.later.read(&path),
            Origin::Submodule(submodule, path) => submodule.read(&path),
            Origin::Missing => Err(ErrorKind::NotFound.into()),
        }
    }

    /// Returns the size in bytes that the file at an absolute path has in this revision.
    fn size(&self, path: &Path) -> io::Result<u64> {
        // `.git` is in no commit, but callers look for it to find the root.
        if path == self.root.join(".git") {
            return match self.source {
                // A plain directory need not be in a repository, so the disk decides.
                TreeSource::Directory(_) => Disk.size(path),
                _ => Err(ErrorKind::IsADirectory.into()),
            };
        }

        match self.origin(path)? {
            Origin::Commit(name) => self.size_in_checkout(&name),
            Origin::Directory(path) => Disk.size(&path),
            // This revision lacks the content, as for an ignored file, so the later tree's version counts.
            Origin::Disk(path) => self.later.size(&path),
            Origin::Submodule(submodule, path) => submodule.size(&path),
            Origin::Missing => Err(ErrorKind::NotFound.into()),
        }
    }

    fn follow_link(&self, path: &Path) -> Option<(PathBuf, PathBuf)> {
        let name = below(path, &self.root)?.to_str()?.replace(std::path::MAIN_SEPARATOR, "/");
        let (length, EntryKind::Link) = self.listed_prefix(&name)? else { return None };
        let (link, rest) = name.split_at(length);
        let target = self.link_target(link).ok()?.join(rest.trim_start_matches('/'));
        Some((self.root.join(link), normalize_path(&target)))
    }

    fn hides_change(&self, path: &Path) -> bool {
        let Ok(Origin::Commit(name)) = self.origin(path) else { return false };
        if self.is_known_unchanged(&name) {
            return false;
        }

        let is_unknown = self.excessive_size(&name).is_some()
            || self.conversion(&name).is_ok_and(|it| it.is_filtered);
        is_unknown
            && (self.staged().changed.contains(&name)
                || !touched::below(&self.root, &name, &[]).is_empty())
    }

    fn is_tracked(&self, path: &Path) -> bool {
        // A copy of a directory has no index. Its secrets must not seem to be newly committed.
        let is_copy = matches!(self.source, TreeSource::Directory(_));
        self.has_file(path) && (!is_copy || self.later.is_tracked(path))
    }

    /// Whether the commit does not have the content of the file, so that [`Files::read`] has today's.
    fn is_ignored(&self, path: &Path) -> bool {
        match self.origin(path) {
            Ok(Origin::Commit(path)) => self.conversion(&path).is_ok_and(|it| it.is_filtered),
            Ok(Origin::Directory(_)) => false,
            Ok(Origin::Disk(_)) => true,
            Ok(Origin::Submodule(submodule, path)) => submodule.is_ignored(&path),
            Ok(Origin::Missing) | Err(_) => self.has_pattern_for(path),
        }
    }
}
