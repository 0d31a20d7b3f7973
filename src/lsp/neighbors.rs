//! Relates the stacks of a project to each other, once for all checks between two edits.

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::sync::{Arc, Mutex};

use swarm_plan_core::stack::environment::Environment;
use swarm_plan_lint::behavior::subject::FindingSubject;
use swarm_plan_lint::rules::framework::diagnostic::Severity;
use swarm_plan_lint::rules::framework::finding::{Finding, FindingOrigin};
use swarm_plan_lint::rules::framework::rule::FailureScope;
use swarm_plan_project::deploy::report::StackReport;
use swarm_plan_project::deploy::{StackDeploy, Workspace, neighbors};

use crate::lsp::files::EditorFiles;
use crate::lsp::lock;
use crate::lsp::project::{CheckJob, CheckJobKey, ProjectCache};

/// The stacks of a project, each with its neighbors and its place in a swarm.
#[derive(Debug, Default)]
pub(super) struct RelatedStacks {
    pub deploys: BTreeMap<CheckJobKey, StackDeploy>,
    /// Their keys, in the order of a report.
    pub keys: Vec<CheckJobKey>,
}

/// The related stacks of each project root, for one state of the documents. A stack that the project
/// does not have, such as a draft, gets an entry of its own.
pub(super) type RelatedStacksCache =
    Mutex<BTreeMap<(PathBuf, Option<CheckJobKey>), Arc<RelatedStacks>>>;

impl RelatedStacks {
    /// Returns the errors of a stack that `check` lists under another stack with the same conflict. If the conflict
    /// also stops a task, it already has two errors, and marking these would make a third.
    pub(super) fn listed_elsewhere(
        &self,
        stack: &StackReport,
        workspace: &Workspace,
    ) -> Vec<Finding> {
        let mut checked = BTreeMap::new();
        let errors = stack.findings.iter().filter(|it| it.severity == Severity::Error);
        errors
            .filter(|error| self.is_listed_elsewhere(error, stack, workspace, &mut checked))
            .cloned()
            .collect()
    }

    /// Whether the editor should show an `error` of this stack as mere information, because `check` lists the same
    /// conflict under another stack.
    ///
    /// If two stacks conflict, as over a published port, the editor normally marks both. But if another rule also
    /// reports that the tasks of either side cannot run, one mistake would have three errors. Then only the side that
    /// `check` lists keeps its error, which is the one with the lowest `Rank`.
    ///
    /// The editor checks one stack at a time, so it has to check the other side here. `checked` caches those findings
    /// by the index of their stack.
    fn is_listed_elsewhere(
        &self,
        error: &Finding,
        stack: &StackReport,
        workspace: &Workspace,
        checked: &mut BTreeMap<usize, Vec<Finding>>,
    ) -> bool {
        // Only a conflict over something that several `stacks` share has another side.
        let Some(FindingSubject::Shared { stacks, .. }) = error.conflict() else { return false };
        let rank = Rank::of(error, stack.index);

        for (index, key) in self.keys.iter().enumerate() {
            let deploy = &self.deploys[key];
            // A check is costly, so skip a stack that could not come first even with its best rank, and one that is not
            // among the `stacks` of this conflict.
            let can_come_first = Rank { is_other_side: false, index } < rank;
            if !can_come_first || !stacks.contains(&deploy.stack_name()) {
                continue;
            }

            let other_findings = &*checked.entry(index).or_insert_with(|| {
                let inputs = deploy.clone().read_from(workspace).unwrap_or_default();
                inputs.findings(&mut inputs.sources.clone()).report.findings
            });
            // Find the same conflict in that stack. It only counts if one side has the third error, about its tasks.
            let mut counterparts = other_findings
                .iter()
                .filter(|other| is_same_conflict(other, error))
                .filter(|other| {
                    stops_tasks(error, stack.findings.iter())
                        || stops_tasks(other, other_findings.iter())
                });
            // `keys` includes this stack, which cannot be the other side.
            if index != stack.index && counterparts.any(|other| Rank::of(other, index) < rank) {
                return true;
            }
        }
        false
    }

    /// Returns all stacks of the project around `job`, each linked to its neighbors, which are the other stacks on its
    /// swarm. Rules need those to find conflicts between stacks. The stack of `job` is always among the results.
    ///
    /// Linking involves every stack, so all checks between two edits share the result.
    pub(super) fn around(
        job: &CheckJob,
        projects: &ProjectCache,
        variables: &Environment,
        files: &EditorFiles,
    ) -> Arc<Self> {
        let relate = |jobs: Vec<CheckJob>| {
            let (keys, mut deploys): (Vec<_>, Vec<_>) =
                jobs.into_iter().map(|it| (it.key, it.deploy)).unzip();
            neighbors::link(&mut deploys, &[], &projects.workspace(files, variables));
            let deploys = keys.iter().cloned().zip(deploys).collect();
            Arc::new(Self { deploys, keys })
        };

        // A job without stack files checks an inventory by itself.
        let Some(first) = job.key.files.first() else { return relate(vec![job.clone()]) };
        let (root, _) = projects.root(&projects.folder_of(first), files);

        let mut cache = lock(&projects.current.related);
        let project_jobs = || projects.all(first, files);
        let found = cache.entry((root.clone(), None)).or_insert_with(|| relate(project_jobs()));
        if found.deploys.contains_key(&job.key) {
            return Arc::clone(found);
        }

        // The project lacks this stack, as with a new file that nothing deploys yet. A cache entry of its own keeps it
        // from becoming a neighbor in other checks.
        let with_own = || relate(std::iter::once(job.clone()).chain(project_jobs()).collect());
        Arc::clone(cache.entry((root, Some(job.key.clone()))).or_insert_with(with_own))
    }
}

/// Orders the sides of a conflict. A report lists the lowest.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Rank {
    is_other_side: bool,
    /// The index of the stack in the report.
    index: usize,
}

impl Rank {
    fn of(finding: &Finding, index: usize) -> Self {
        Self { is_other_side: finding.origin == FindingOrigin::OtherSide, index }
    }
}

fn is_same_conflict(one: &Finding, other: &Finding) -> bool {
    one.rule == other.rule && one.severity == other.severity && one.conflict() == other.conflict()
}

/// Whether another rule reports that tasks of the service on one `side` of a conflict cannot run.
fn stops_tasks<'a>(side: &Finding, mut all: impl Iterator<Item = &'a Finding>) -> bool {
    all.any(|it| {
        it.stage.stops == FailureScope::Tasks && it.service == side.service && it.rule != side.rule
    })
}
