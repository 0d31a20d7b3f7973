//! Relates the stacks of a project to each other, once for all checks between two edits.

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::sync::{Arc, Mutex};

use swarm_plan_core::stack::environment::Environment;

use crate::deploy::report::StackReport;
use crate::deploy::{StackDeploy, Workspace, neighbors};
use crate::lsp::files::Overlay;
use crate::lsp::lock;
use crate::lsp::project::{Job, Key, Projects};
use crate::models::subject::Subject;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::{Finding, Origin};
use crate::rules::framework::rule::Stops;

/// The stacks of a project, each with its neighbors and its place in a swarm.
#[derive(Debug, Default)]
pub(super) struct Related {
    pub deploys: BTreeMap<Key, StackDeploy>,
    /// Their keys, in the order of a report.
    pub keys: Vec<Key>,
}

/// The related stacks of each project root, for one state of the documents. A stack that the project
/// does not have, such as a draft, gets an entry of its own.
pub(super) type Cache = Mutex<BTreeMap<(PathBuf, Option<Key>), Arc<Related>>>;

impl Related {
    /// Returns the errors of a stack about conflicts that `check` lists on another side, and also as a task that cannot
    /// run. Marking them would make a third error of one cause.
    pub(super) fn listed_elsewhere(
        &self,
        stack: &StackReport,
        workspace: &Workspace,
    ) -> Vec<Finding> {
        let check = |deploy: &StackDeploy| {
            let inputs = deploy.clone().read_from(workspace).unwrap_or_default();
            inputs.findings(&mut inputs.sources.clone()).report.findings
        };
        let rank = |it: &Finding, index: usize| (it.origin == Origin::OtherSide, index);
        let stops_tasks = |side: &Finding, all: &[Finding]| {
            all.iter().any(|it| {
                it.stops == Stops::Tasks && it.service == side.service && it.rule != side.rule
            })
        };
        let mut checked = BTreeMap::new();
        let is_copy = |own: &&Finding| {
            let Some(Subject::Shared { stacks, .. }) = own.conflict() else { return false };
            let sides = self.keys.iter().map(|it| &self.deploys[it]).enumerate();
            let mut sides = sides.filter(|(index, it)| {
                (false, *index) < rank(own, stack.index) && stacks.contains(&it.stack_name())
            });
            sides.any(|(index, deploy)| {
                let others = &*checked.entry(index).or_insert_with(|| check(deploy));
                others.iter().any(|it| {
                    (it.rule, it.severity, it.conflict())
                        == (own.rule, own.severity, own.conflict())
                        && index != stack.index
                        && (stops_tasks(own, &stack.findings) || stops_tasks(it, others))
                        && rank(it, index) < rank(own, stack.index)
                })
            })
        };
        stack
            .findings
            .iter()
            .filter(|it| it.severity == Severity::Error)
            .filter(is_copy)
            .cloned()
            .collect()
    }

    /// Returns the stacks of the project of `job`, which is always among them.
    pub(super) fn around(
        job: &Job,
        projects: &Projects,
        variables: &Environment,
        files: &Overlay,
    ) -> Arc<Self> {
        let relate = |jobs: Vec<Job>| {
            let (keys, mut deploys): (Vec<_>, Vec<_>) =
                jobs.into_iter().map(|it| (it.key, it.deploy)).unzip();
            neighbors::link(&mut deploys, &[], &projects.workspace(files, variables));
            let deploys = keys.iter().cloned().zip(deploys).collect();
            Arc::new(Self { deploys, keys })
        };
        let Some(first) = job.key.files.first() else { return relate(vec![job.clone()]) };
        let root = projects.root(&projects.folder_of(first), files).0;
        let mut cache = lock(&projects.current.related);
        let all = || projects.all(first, files);
        let found = cache.entry((root.clone(), None)).or_insert_with(|| relate(all()));
        if found.deploys.contains_key(&job.key) {
            return Arc::clone(found);
        }
        let with_own = || relate(std::iter::once(job.clone()).chain(all()).collect());
        Arc::clone(cache.entry((root, Some(job.key.clone()))).or_insert_with(with_own))
    }
}
