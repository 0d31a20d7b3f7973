//! Keeps a warning about a relative path old if its file has only moved within the repository.
//!
//! That doesn't hold if the deploy runs outside the swarm, because the nodes then keep their copies at the old path.

use std::path::Path;

use swarm_plan_core::source::Files;
use swarm_plan_lint::rules::framework::finding::{Finding, FindingCause};

use crate::change::base::{ChangeBase, Predecessor};
use crate::deploy::report::{RepositoryReport, StacksToCheck};

impl ChangeBase {
    /// Decides whether a warning about a relative path, such as `./conf:/etc/app`, counts as new after its file has
    /// moved. It does not, unless the path is resolved off the nodes, as by a remote client. A move then does not reach
    /// the copies on the nodes.
    ///
    /// Findings of two versions are matched by their *identities*. To make them match, an `earlier` finding gets those
    /// of its counterpart in `today`'s `report`.
    pub(super) fn follow_moved_files(
        &self,
        earlier: &mut RepositoryReport,
        today: &StacksToCheck,
        report: &RepositoryReport,
    ) {
        let versions =
            FileVersions { old: &*self.stacks.workspace.files, new: &*today.workspace.files };
        for stack in &report.stacks {
            let Predecessor::SameStack(index) = self.predecessors[stack.index] else { continue };
            let about_paths = stack.findings.iter().filter(|it| it.resolved_path().is_some());
            for new in about_paths {
                let old_stack = earlier.stacks.iter_mut().find(|it| it.index == index);
                let mut old_findings = old_stack.into_iter().flat_map(|it| &mut it.findings);
                let is_deployed_from_outside = matches!(
                    new.cause(),
                    Some(FindingCause::RelativePath { is_off_nodes: true, .. })
                );
                if is_deployed_from_outside {
                    // If the stack file has moved too, the path is written as before and would still match. Prevent
                    // that by clearing the identities of an old finding whose path is gone.
                    let is_outdated = |old: &&mut Finding| {
                        let path = old.resolved_path();
                        has_same_subject(old, new)
                            && stack.findings.iter().all(|it| it.resolved_path() != path)
                    };
                    old_findings.filter(is_outdated).for_each(|old| old.stage.identities.clear());
                } else if let Some(old) = old_findings.find(|old| versions.follows_move(old, new)) {
                    old.stage.identities.clone_from(&new.stage.identities);
                }
            }
        }
    }
}

fn has_same_subject(old: &Finding, new: &Finding) -> bool {
    let subject = |finding: &Finding| finding.stage.identities.first().map(|it| it.subject);
    (old.rule, subject(old)) == (new.rule, subject(new))
}

/// The files of a base, and those of today.
struct FileVersions<'a> {
    old: &'a dyn Files,
    new: &'a dyn Files,
}

impl FileVersions<'_> {
    /// Whether two findings are about one mount of a service, whose file or directory has moved.
    fn follows_move(&self, old: &Finding, new: &Finding) -> bool {
        let paths = old.resolved_path().zip(new.resolved_path());
        has_same_subject(old, new)
            && paths
                .is_some_and(|(from, to)| from != to && self.has_moved(from.as_ref(), to.as_ref()))
    }

    /// Whether the change has moved a file or a directory from the path `from` to `to`: none of its files is left at
    /// the old path, and at least one has arrived at the new one.
    fn has_moved(&self, from: &Path, to: &Path) -> bool {
        // If `to` existed before, the mount has switched to other files.
        if !self.old.committed(to).is_empty() {
            return false;
        }

        let exists = |path: &Path| self.new.size(path).is_ok();
        let has_arrived = |file: &Path| match file.strip_prefix(from) {
            // `from` is a directory, and its files keep their relative paths.
            Ok(below) if !below.as_os_str().is_empty() => exists(&to.join(below)),
            // `from` is a single file, which must keep either its name or its content.
            _ if from.file_name() == to.file_name() => exists(to),
            _ => self
                .old
                .read_hint(from)
                .is_ok_and(|old| self.new.read_hint(to).is_ok_and(|new| old == new)),
        };
        let files = self.old.committed(from);
        files.iter().any(|it| has_arrived(it)) && !files.iter().any(|it| exists(it))
    }
}
