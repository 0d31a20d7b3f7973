//! Finds the commits that changed the inputs of a stack or its deploy command, newest first.
//!
//! Comparing a commit takes far longer than listing it, so Git selects the commits by path. The paths start as those of
//! today's stacks, and grow as the comparisons reveal what earlier versions have read.

use std::collections::{BTreeSet, VecDeque};
use std::path::{Path, PathBuf};

use crate::change::history::commits::deploy_files;
use crate::change::{documentation_edits, earlier, read};
use crate::deploy::report::StackReads;
use crate::deploy::{InputError, SharedFileSource, StackDeploy, Workspace, full_path};
use crate::repository::discovery::{Origin, Project, root_of};
use crate::repository::disk::history::{self, CommitChanges};
use crate::repository::disk::revision::{Revision, TreeSource};
use crate::repository::disk::{Checkout, Disk, FileAccess, is_yaml};

/// The number of commits that Git is asked for at a time.
const BATCH_SIZE: usize = 40;

/// The most bytes of paths that fit in a command line on every system. With more, Git lists all commits.
const MAX_PATHSPEC_BYTES: usize = 24_000;

/// The longest chain of symbolic links that is followed.
const MAX_LINKS: usize = 8;

/// A commit that the search has selected.
pub enum Candidate {
    /// The commit edits an input of a stack, so it has to be compared with its parent.
    ToCompare(CommitChanges),
    /// It only changes a deploy that discovery cannot follow.
    Unchecked,
    /// Git cannot list the changes of the commit with this hash, or of one before it. The search ends here.
    Unlisted(String),
}

/// A search along the first parents of a commit. All paths are relative to the root of the repository.
pub struct StackCommits {
    root: PathBuf,
    /// Gives access to the files of all commits.
    head: Revision,
    inputs: BTreeSet<String>,
    /// The inputs that only describe a deploy command, such as a README.
    documents: BTreeSet<String>,
    /// The scripts and files of the deploys that lead to no stack.
    unfollowed: BTreeSet<String>,
    /// The newest commit that has not been looked at.
    next: Option<String>,
    listed: VecDeque<CommitChanges>,
}

impl StackCommits {
    pub fn new(root: &Path, head: Revision) -> Self {
        let next = head.commit().map(str::to_owned);
        let (inputs, documents, unfollowed, listed) = Default::default();
        Self { root: root.to_owned(), head, inputs, documents, unfollowed, next, listed }
    }

    /// Opens a commit, to be shown instead of the work tree. Fails if Git cannot run, or does not know the commit.
    ///
    /// It takes over the Git processes and the caches of the `previous` one, unless that has met a failure. In a partial
    /// clone, Git can exit when an object is missing, and that must not make the older commits unreadable too.
    pub fn open(&self, commit: &str, previous: &Checkout) -> Result<Revision, InputError> {
        if let Some(previous) = previous.tree_of(&self.root).filter(|it| !it.has_met_failure())
            && let Some(revision) = previous.other_commit(commit)
        {
            return Ok(revision.with_listing_from(previous));
        }

        let source = TreeSource::Commit(commit.to_owned());
        let revision = earlier::revision(&Checkout::WorkTree, &self.root, &source)?;
        Ok(revision.with_cache_of(&self.head).with_listing_from(&self.head))
    }

    /// Adds the inputs of one version of a `deploy` to the paths whose commits are listed. `files` is the tree of
    /// that version. Versions can have different inputs, as when an older one still used `prod.env`.
    pub fn follow(&mut self, deploy: &StackDeploy, files: &SharedFileSource) {
        // Load the stack, and record each file whose content that reads, such as an env file.
        let reads = StackReads::of(&deploy.without_nodes(), &Workspace::of(files.clone()));
        let contents = reads.record.questions().filter(|(it, _)| *it == FileAccess::Content);

        let mut paths = deploy_files(deploy);
        // The deploy command can come from a document, such as a README.
        if let Some(Origin::Deployed { path, .. }) = &deploy.source.origin
            && documentation_edits::is_document(Path::new(path))
        {
            self.documents.insert(path.clone());
            paths.insert(self.root.join(path));
        }
        paths.extend(deploy.source.files.iter().map(|it| full_path(it)));
        paths.extend(contents.map(|(_, path)| full_path(path)));
        paths.extend(reads.stack.iter().flat_map(|(inputs, stack)| inputs.needed_files(stack)));
        for path in &paths {
            self.add_input(path);
        }
    }

    /// Adds the symbolic links on the way to the inputs in the commit that has these `files`, and their targets. Git
    /// records an edit under the link's target, which can differ between commits.
    pub fn follow_links(&mut self, files: &SharedFileSource) {
        let inputs: Vec<_> = self.inputs.iter().map(|it| self.root.join(it)).collect();
        for input in inputs {
            let links = std::iter::successors(files.follow_link(&input), |(_, target)| {
                files.follow_link(target)
            });
            for (link, target) in links.take(MAX_LINKS) {
                self.add_input(&link);
                self.add_input(&target);
            }
        }
    }

    /// Adds the file at an absolute `path` to the inputs, so that the search also finds the commits that change it.
    fn add_input(&mut self, path: &Path) {
        // For a known input, save the search for its repository on the disk.
        let known = path.strip_prefix(&self.root).ok().and_then(Path::to_str);
        if known.is_some_and(|it| self.inputs.contains(it)) {
            return;
        }

        // Git only sees that a submodule has changed, and not which of its files.
        let submodule = root_of(path, &Disk);
        let is_in_submodule = submodule != self.root && submodule.starts_with(&self.root);
        let path = if is_in_submodule { &submodule } else { path };
        // No commit can change a file outside the repository.
        let Ok(path_in_repository) = path.strip_prefix(&self.root) else { return };

        let name = path_in_repository.to_string_lossy().replace('\\', "/");
        // The commits were listed without this path, so they have to be listed again.
        if !name.is_empty() && self.inputs.insert(name) {
            self.listed.clear();
        }
    }

    /// Also selects the commits that change a deploy of the `project` for which discovery has found no stack.
    pub fn count_unfollowed_deploys(&mut self, project: &Project) {
        let gaps = project
            .overview
            .gaps
            .iter()
            .filter(|it| !documentation_edits::is_document(Path::new(&it.script)));
        self.unfollowed.extend(gaps.flat_map(|it| it.reads.iter().chain([&it.script])).cloned());
    }

    fn pathspecs(&self) -> Vec<String> {
        // Any YAML file can be that of a stack which no longer exists.
        let others = self.inputs.union(&self.unfollowed).filter(|it| !is_yaml(Path::new(it)));
        let mut pathspecs = vec!["*.yml".to_owned(), "*.yaml".to_owned()];
        pathspecs.extend(others.map(|it| format!(":(literal){it}")));
        if pathspecs.iter().map(String::len).sum::<usize>() > MAX_PATHSPEC_BYTES {
            pathspecs.clear();
        }
        pathspecs
    }

    /// Returns the content of a file in a commit, or `None` if it is absent or cannot be read.
    fn content(&self, commit: &str, path: &str) -> Option<Vec<u8>> {
        let content = self.head.other_commit(commit)?.show(path);
        read::if_readable(content, Path::new(path))
    }

    /// Whether a commit changes one of the `files` in a way that can matter to a deploy. An edit of the prose in a
    /// README does not, nor does a new version of an action in a workflow. A file that cannot be read counts as edited.
    fn edits(&self, step: &CommitChanges, files: &BTreeSet<String>) -> bool {
        step.difference.changed.intersection(files).any(|path| {
            let versions =
                || self.content(&step.parent, path).zip(self.content(&step.commit, path));
            if self.documents.contains(path) {
                versions()
                    .is_none_or(|(old, new)| !documentation_edits::has_same_commands(&old, &new))
            } else if path.starts_with(".github/workflows/") {
                versions().is_none_or(|(old, new)| {
                    without_action_versions(&old) != without_action_versions(&new)
                })
            } else {
                true
            }
        })
    }

    /// Whether a commit deletes a file with services, which no later version can have revealed as an input.
    fn removes_stack_file(&self, step: &CommitChanges) -> bool {
        let deleted = step.difference.unpassed.iter().filter(|it| is_yaml(Path::new(it)));
        deleted.filter_map(|it| self.content(&step.parent, it)).any(|content| {
            content.split(|it| *it == b'\n').any(|line| line.starts_with(b"services:"))
        })
    }
}

impl Iterator for StackCommits {
    type Item = Candidate;

    /// Returns the next older commit that matters to a deploy. Git lists the commits in batches, and selects them only
    /// by path, so each is also checked for a real edit.
    fn next(&mut self) -> Option<Candidate> {
        loop {
            if self.listed.is_empty() {
                let tip = self.next.take()?;
                // If Git fails at an old commit, it can still list the newer ones one by one.
                let list =
                    |most| history::steps_changing(&self.root, &tip, most, &self.pathspecs());
                let Some(steps) = list(BATCH_SIZE).or_else(|| list(1)) else {
                    return Some(Candidate::Unlisted(tip));
                };
                self.listed = steps.into();
            }

            let step = self.listed.pop_front()?;
            self.next = Some(step.parent.clone());
            // The file of a removed stack is not among the inputs, which come from newer versions.
            if self.edits(&step, &self.inputs) || self.removes_stack_file(&step) {
                return Some(Candidate::ToCompare(step));
            }
            // `unfollowed` has the files of deploy commands for which no stack was found, so there is nothing to
            // compare.
            if self.edits(&step, &self.unfollowed) {
                return Some(Candidate::Unchecked);
            }
        }
    }
}

/// Returns a workflow without the `@v4` of each `uses: actions/checkout@v4`, which a bot can update every week.
fn without_action_versions(workflow: &[u8]) -> Vec<String> {
    let text = String::from_utf8_lossy(workflow);
    let lines = text.lines().map(|line| match line.split_once('@') {
        Some((action, _)) if action.trim_start_matches([' ', '-']).starts_with("uses:") => action,
        _ => line,
    });
    lines.map(str::to_owned).collect()
}
