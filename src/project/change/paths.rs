//! The paths that a change has, and whether a stack reads one of them.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, PoisonError};

use rustc_hash::FxHashMap;
use swarm_plan_core::source::Files;
use swarm_plan_core::stack::Stack;
use swarm_plan_lint::rules::framework::changed_file_gap_reason::ChangedFileGapReason;

use crate::change::context::{ChangeContext, ChangedDeploy};
use crate::change::indirect_inputs::ChangeReach;
use crate::change::unused_inputs::edits_only_unused_variables;
use crate::change::{ChangeProximity, ChangeRequest, documentation_edits, read};
use crate::deploy::report::{StackReads, StacksToCheck};
use crate::deploy::{StackDeploy, Workspace, full_path};
use crate::repository::discovery::{Origin, Project};
use crate::repository::disk::revision::Revision;
use crate::repository::disk::{FileAccess, ReadAhead};

/// The paths that differ from a base, or those that the user gives in their place.
pub(super) struct ChangedPaths {
    /// The absolute path of the repository.
    pub root: PathBuf,
    pub base: Option<Arc<Revision>>,
    pub is_commit: bool,
    /// The files through which today's stacks were found.
    pub searched: Arc<ReadAhead>,
    /// Set by [`Self::record_changed_files`], if a changed file can reach a deploy.
    pub reach: Option<Arc<ChangeReach>>,
    /// One for each stack that [`Self::record_changed_files`] was given.
    contexts: Vec<ChangeContext>,
    given: Option<BTreeSet<PathBuf>>,
    counts_any_script_edit: bool,
    is_merge: bool,
    /// Set by [`Self::record_changed_files`].
    has_several_stacks: bool,
    /// The given documents whose commands are those of the base.
    prose: BTreeSet<PathBuf>,
    /// The files that were compared with the base. Many stacks ask for the same.
    compared: Mutex<FxHashMap<PathBuf, bool>>,
}

/// Returns the untracked files that describe today's swarm, and that the change does not add.
pub(super) fn unversioned(request: &ChangeRequest, today: &StacksToCheck) -> BTreeSet<PathBuf> {
    let named = [&request.settings, &request.nodes, &request.baseline].into_iter().flatten();
    let mut files: BTreeSet<_> = named.map(|it| full_path(it)).collect();
    if request.is_commit {
        let found = today.chosen.iter().flat_map(StackDeploy::configuration_files);
        files.extend(found.map(|it| full_path(&it)));
    }

    let is_given = |file: &PathBuf| request.given.as_ref().is_some_and(|it| it.contains(file));
    files.retain(|file| !is_given(file) && !request.searched.checkout.is_in_git(file));
    files
}

/// Whether `path` is a document whose commands are those that it has in `base`.
fn is_prose_edit(path: &Path, root: &Path, base: &Revision) -> bool {
    let Ok(inside) = path.strip_prefix(root) else { return false };
    if !documentation_edits::is_document(inside) {
        return false;
    }

    let old = read::if_readable(base.show(&inside.to_string_lossy().replace('\\', "/")), path);
    let new = read::bytes(base.later(), path);
    old.zip(new).is_some_and(|(old, new)| documentation_edits::has_same_commands(&old, &new))
}

impl ChangedPaths {
    /// Takes the list of changed files that the hook was given, adds those that pre-commit omits, and notes the documents
    /// in which only prose was edited. Without a list, each file is compared with the `base` on demand.
    ///
    /// The pre-commit framework passes the changed files as arguments, which arrive in `request.given`. It leaves out
    /// some that can matter to a stack, such as a deleted env file.
    pub(super) fn new(request: &ChangeRequest, root: &Path, base: Option<Arc<Revision>>) -> Self {
        let mut given = request.given.clone();
        let is_merge = request.bases.len() > 1;
        if let (Some(given), Some(base)) = (&mut given, &base) {
            let omitted_by_pre_commit = if is_merge {
                // Any file that only one side has edited is omitted, so take all staged changes.
                &base.staged().changed
            } else {
                // Deleted files, links and submodules.
                &base.staged().unpassed
            };
            given.extend(omitted_by_pre_commit.iter().map(|it| root.join(it)));
        }

        // An edit to a README cannot affect any stack unless it changes a command there.
        let is_prose =
            |path: &&PathBuf| base.as_ref().is_some_and(|it| is_prose_edit(path, root, it));
        Self {
            prose: given.iter().flatten().filter(is_prose).cloned().collect(),
            root: root.to_owned(),
            is_commit: request.is_commit,
            searched: Arc::clone(&request.searched),
            // Without a base, we cannot tell what was edited in a deploy script, so any edit affects its stacks.
            counts_any_script_edit: request.counts_scripts || base.is_none(),
            base,
            given,
            is_merge,
            has_several_stacks: false,
            reach: None,
            contexts: Vec::new(),
            compared: Mutex::default(),
        }
    }

    /// Whether a file or the target of its link counts as changed.
    pub(super) fn has(&self, path: &Path) -> bool {
        let Some(given) = &self.given else { return self.differs(path) };
        // A given directory is a submodule, or stands for its files.
        let is_given = |path: &Path| path.ancestors().any(|it| given.contains(it));
        is_given(&full_path(path)) || path.canonicalize().is_ok_and(|it| is_given(&it))
    }

    /// Whether the work tree or the index has another file than the base.
    pub(super) fn differs(&self, path: &Path) -> bool {
        let Some(base) = &self.base else { return true };
        let mut compared = self.compared.lock().unwrap_or_else(PoisonError::into_inner);
        *compared.entry(full_path(path)).or_insert_with_key(|path| {
            let Ok(inside) = path.strip_prefix(&self.root) else {
                // Only a directory has its own version of the files above it.
                return base.commit().is_none() && base.differs(path);
            };
            base.differs(path)
                || base.staged().changed.contains(&inside.to_string_lossy().replace('\\', "/"))
        })
    }

    /// Lists the changed files, so that each of the `deploys` can later work out which ones affect it.
    /// Also sets the two fields that need the `project`: `reach` and `has_several_stacks`.
    ///
    /// Returns the absolute paths of the changed files that might affect a deploy for which discovery has found no stack,
    /// such as a template from which a script generates the stack file. Each comes with the reason.
    pub(super) fn record_changed_files(
        &mut self,
        project: &Project,
        deploys: &[StackDeploy],
    ) -> BTreeMap<PathBuf, ChangedFileGapReason> {
        let Some(base) = &self.base else { return BTreeMap::new() };
        if self.is_only_prose() {
            return BTreeMap::new();
        }

        self.has_several_stacks = project.stacks.len() > 1;

        let changed = self.list_changed_files(project, base);
        let absolute_paths = Arc::new(changed.iter().map(|it| project.path(it)).collect());
        self.reach = ChangeReach::new(project, deploys, base, changed).map(Arc::new);
        let context = ChangeContext {
            changed_files: Some(absolute_paths),
            reach: self.reach.clone(),
            departed: Vec::new(),
        };
        self.contexts = vec![context; deploys.len()];
        self.reach.as_ref().map_or_default(|it| it.changes_to_unfollowed_deploys(project))
    }

    /// Returns the changed files that might affect the chosen stack with this index.
    pub(super) fn context(&self, index: usize) -> ChangeContext {
        self.contexts.get(index).cloned().unwrap_or_default()
    }

    /// Returns the files that count as changed since `base`, relative to the root.
    #[expect(clippy::disallowed_methods, reason = "the hook is given paths of the work tree")]
    fn list_changed_files(&self, project: &Project, base: &Revision) -> BTreeSet<String> {
        let mut changed = base.staged().changed.clone();
        let scan_work_tree = || base.unstaged(&project.overview.files);
        let Some(given) = &self.given else {
            changed.extend(scan_work_tree());
            return changed;
        };

        // A given directory, such as `shop/`, does not say which of its files have changed.
        if given.iter().any(|it| it.is_dir()) {
            changed.extend(scan_work_tree());
        } else {
            let in_repository = given.iter().filter(|it| it.starts_with(&self.root));
            changed.extend(in_repository.map(|it| project.relative(it)));
        }

        let is_in_given_paths = |file: &String| self.has(&project.path(file));
        changed.retain(is_in_given_paths);
        changed
    }

    fn is_only_prose(&self) -> bool {
        self.given.as_ref() == Some(&self.prose)
    }

    /// Whether a given path is in a directory.
    fn is_given_below(&self, directory: &Path) -> bool {
        let Some(given) = &self.given else { return false };
        let mut names = [full_path(directory)].into_iter().chain(directory.canonicalize());
        self.has(directory)
            || names
                .any(|own| given.range(own.clone()..).next().is_some_and(|it| it.starts_with(own)))
    }

    /// Whether a search for stacks can find others in the base than today.
    #[expect(clippy::disallowed_methods, reason = "the hook is given paths of the work tree")]
    pub(super) fn may_alter_search(&self) -> bool {
        let Some(base) = &self.base else { return false };
        let alters = |path: &PathBuf| {
            let is_file_on_both_sides =
                base.later().has(path) && !path.is_dir() && base.is_tracked(path);
            let is_edited_search_input = || self.searched.has_read(path) && self.differs(path);
            !is_file_on_both_sides || is_edited_search_input()
        };
        self.given.as_ref().is_none_or(|given| given.difference(&self.prose).any(alters))
    }

    /// Whether a stack is no part of the commit: nothing deploys it, and Git does not know its files.
    pub(super) fn leave_out(&self, deploy: &StackDeploy) -> bool {
        let is_outside = |it: &PathBuf| {
            !(self.searched.checkout.is_in_git(&full_path(it))
                || (self.given.is_some() && self.has(it)))
        };
        self.is_commit && deploy.script().is_none() && deploy.source.files.iter().all(is_outside)
    }

    /// Returns the relation that follows from the paths that the chosen stack with this index reads.
    pub(super) fn relation(
        &self,
        index: usize,
        deploy: &StackDeploy,
        workspace: &Workspace,
    ) -> ChangeProximity {
        let relation = self.closest_relation(deploy, &self.context(index), workspace);
        match self.base {
            Some(_) => relation,
            // With nothing to compare, either all findings of a stack count or none.
            None if relation > ChangeProximity::Bystander => ChangeProximity::CountsInFull,
            None => ChangeProximity::Unaffected,
        }
    }

    /// Decides from the changed paths how closely the change affects one stack, which says how much has to be checked
    /// again.
    ///
    /// An edit of a stack file touches it, and so can an edit of its script. Otherwise the stack is loaded to see
    /// whether it reads a changed file, such as an env file. An edit of its settings or inventory makes it at least
    /// `Reconfigured`.
    fn closest_relation(
        &self,
        deploy: &StackDeploy,
        context: &ChangeContext,
        workspace: &Workspace,
    ) -> ChangeProximity {
        // For the Git hook, and without a base, any edit of the deploy script counts. Otherwise, `ChangeBase::relation`
        // compares what the two versions of the script do.
        let is_script_changed = match &deploy.source.origin {
            Some(Origin::Deployed { path, .. }) if self.counts_any_script_edit => {
                self.has(&deploy.source.root.join(path))
            }
            _ => false,
        };
        let is_stack_file_changed = deploy.source.files.iter().any(|it| self.has(it));
        if is_stack_file_changed && self.is_given_unedited_stack_file(deploy) {
            return ChangeProximity::CountsInFull;
        }
        // A stack from a pipe cannot be read again to find its inputs, so it counts as touched.
        if is_stack_file_changed || is_script_changed || !deploy.is_repeatable() {
            return ChangeProximity::Touched;
        }

        let is_reconfigured = deploy.configuration_files().any(|it| self.has(&it));
        let by_other_inputs =
            self.relation_by_reads(deploy, context, &StackReads::of(deploy, workspace));
        if is_reconfigured {
            by_other_inputs.max(ChangeProximity::Reconfigured)
        } else {
            by_other_inputs
        }
    }

    /// Whether the hook was given a stack file of `deploy` that is the same in the base. The user has then run
    /// `pre-commit run --all-files`, and expects all findings.
    fn is_given_unedited_stack_file(&self, deploy: &StackDeploy) -> bool {
        // In a merge, that does not follow, because `differs` compares with only one of the parents.
        !self.is_merge && deploy.source.files.iter().any(|it| self.has(it) && !self.differs(it))
    }

    /// Returns how closely the change affects a deploy through its other inputs, such as an env file or the file of a
    /// config. `reads` records each file access that loading the stack makes.
    fn relation_by_reads(
        &self,
        deploy: &StackDeploy,
        context: &ChangeContext,
        reads: &StackReads,
    ) -> ChangeProximity {
        // Besides reading files, loading can list a directory or ask whether Git ignores a path.
        let accesses = reads.record.questions();
        let relations = accesses.filter_map(|(access, path)| {
            let relation = self.relation_by_access(access, path)?;
            // If stacks share a `.env`, an edit of `BLOG_TAG` does not touch those that never use that variable.
            let is_edit_for_other_stacks = self.has_several_stacks
                && self.base.as_ref().is_some_and(|base| {
                    edits_only_unused_variables(path, deploy, &**base, base.later())
                });
            Some(if is_edit_for_other_stacks { ChangeProximity::Bystander } else { relation })
        });
        let relation = relations.max().unwrap_or(ChangeProximity::Unaffected);

        // The record lacks the files that only a container or a deploy script reads, such as a bind mount.
        if relation < ChangeProximity::Touched
            && let Some((inputs, stack)) = &reads.stack
            && self.has_unread_input(ChangedDeploy { inputs, context }, stack)
        {
            return ChangeProximity::Touched;
        }
        relation
    }

    /// Returns how closely the change affects a stack whose loading makes this `access` to `path`. Returns `None` if
    /// the change cannot alter the result of the access.
    fn relation_by_access(&self, access: FileAccess, path: &Path) -> Option<ChangeProximity> {
        match access {
            // Such a file can explain a finding, but is not an input of the deploy.
            FileAccess::Hint => self.has(path).then_some(ChangeProximity::Bystander),
            // A `.gitignore` in any parent directory can alter the answer, but Docker doesn't read that file either.
            FileAccess::IsIgnored => {
                let mut parents =
                    path.ancestors().skip(1).take_while(|it| it.starts_with(&self.root));
                let is_gitignore_changed = parents.any(|it| self.has(&it.join(".gitignore")));
                is_gitignore_changed.then_some(ChangeProximity::Bystander)
            }
            FileAccess::Names => {
                // Only the base lists a file that the change deletes from the directory.
                let old_names = self.base.iter().flat_map(|it| it.file_names(path));
                let mut names = self.searched.file_names(path).into_iter().chain(old_names);
                let has_changed_entry = names.any(|it| self.has(&path.join(it)));
                has_changed_entry.then_some(ChangeProximity::Touched)
            }
            FileAccess::Content | FileAccess::Size | FileAccess::IsTracked => {
                self.has(path).then_some(ChangeProximity::Touched)
            }
        }
    }

    /// Whether a file has changed that only a container or the deploy script reads, such as a bind-mounted
    /// `nginx.conf`, or `VERSION` in `TAG=$(cat VERSION)`.
    fn has_unread_input(&self, deploy: ChangedDeploy, stack: &Stack) -> bool {
        let old = self.base.as_deref().map(|it| it as &dyn Files);
        // The hook is given the changed files, so one of them inside a mounted directory settles it.
        let has_given_path =
            |source: &PathBuf| source.starts_with(&self.root) && self.is_given_below(source);
        if deploy.bind_mount_sources(stack, old).iter().any(has_given_path) {
            return true;
        }

        // The other tests compare with the base. Assume that they find nothing if only prose in documents has changed.
        let Some(base) = old else { return false };
        if self.is_only_prose() {
            return false;
        }

        let indirect_inputs = deploy.changed_indirect_inputs(stack, base);
        if self.given.is_some() {
            // Only the given paths count as changed, and those in mounts are covered above.
            return indirect_inputs.iter().any(|it| self.has(Path::new(&it.path)));
        }
        let edited_mounts = deploy.edited_mount_sources(stack, base);
        !edited_mounts.is_empty() || !indirect_inputs.is_empty()
    }
}
