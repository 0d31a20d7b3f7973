//! Checks one stack with the same analysis as the command line.

use std::ops::Deref;
use std::path::{Path, PathBuf};
use std::sync::{Arc, OnceLock};

use swarm_plan_core::hidden::MaskingClues;
use swarm_plan_core::source::{SourceId, Sources};
use swarm_plan_core::stack::environment::Environment;
use swarm_plan_lint::analysis::Analysis;
use swarm_plan_lint::analysis::vocabulary::VOCABULARY;
use swarm_plan_lint::masking::mask::Mask;
use swarm_plan_lint::rules;
use swarm_plan_lint::rules::framework::finding::Finding;
use swarm_plan_lint::rules::framework::rule::Check;
use swarm_plan_project::deploy::DeployInputs;
use swarm_plan_project::deploy::report::{Baseline, StackReport};
use swarm_plan_project::repository::disk::{AccessRecord, RecordingFiles};
use swarm_plan_project::repository::phase::Phase;

use crate::lsp::commit::{self, SinceLastCommit};
use crate::lsp::convert::normalize_path;
use crate::lsp::files::EditorFiles;
use crate::lsp::neighbors::RelatedStacks;
use crate::lsp::placement::{self, PlacementSummary};
use crate::lsp::project::{CheckJob, ProjectCache};

/// The inputs of a deploy at one moment, with the result of checking them.
#[derive(Debug)]
pub(super) struct CheckSnapshot {
    pub job: CheckJob,
    inputs: DeployInputs,
    /// The sources of the inputs, followed by the env files that the analysis has read.
    pub sources: Sources,
    pub analysis: Analysis,
    /// Its part of the report, with absolute paths, before copies and the baseline are settled.
    pub report: StackReport,
    /// The conflicts among its findings that are shown as info; see [`RelatedStacks::listed_elsewhere`].
    pub listed_elsewhere: Vec<Finding>,
    pub baselines: Arc<[Baseline]>,
    /// What the stack has asked of `tree`, apart from its inventory.
    pub record: AccessRecord,
    pub related: Arc<RelatedStacks>,
    /// The files that it was checked in.
    pub tree: EditorFiles,
    past: OnceLock<SinceLastCommit>,
    findings: OnceLock<Vec<Finding>>,
    placements: OnceLock<Vec<PlacementSummary>>,
}

/// The largest product of services and nodes for which tasks are placed while a request waits.
const MAX_SYNCHRONOUS_PLACEMENTS: usize = 60;

/// Checks the stack of a `job`, with the same analysis as the command line. `base` has the environment variables of the
/// editor, and `disk` the files, with open documents in place of saved ones. Unreadable files are skipped.
///
/// The snapshot keeps the inputs and the analysis besides the report, so that features such as code actions can
/// reuse them. It also records which paths were read, to tell when it is out of date.
pub(super) fn check(
    job: CheckJob,
    projects: &ProjectCache,
    base: &Environment,
    disk: &EditorFiles,
) -> CheckSnapshot {
    let _phase = Phase::start("checking a stack for the editor");
    let related = RelatedStacks::around(&job, projects, base, disk);
    // Prefer the copy that is linked to its neighbors, which the rules about several stacks need.
    let deploy = related.deploys.get(&job.key).unwrap_or(&job.deploy).clone();
    let recorded = Arc::new(RecordingFiles::new(Box::new(disk.clone())));
    let workspace = projects.workspace(disk, base).with_files(recorded.clone());
    // An editor's workspace skips what it cannot read, so this does not fail.
    let inputs = deploy.read_from(&workspace).unwrap_or_default();

    let mut sources = inputs.sources.clone();
    let mut analyzed = inputs.findings(&mut sources);
    if inputs.files.is_empty() {
        // An inventory is checked without a stack.
        analyzed.report.findings.retain(|it| is_about_nodes(it.rule));
    }

    // The position of the stack in a report of the whole project decides under which stack a shared finding is listed.
    let index = related
        .keys
        .iter()
        .position(|it| it.name == job.key.name && *it == job.key)
        .unwrap_or_default();
    // Keep what is needed to find the secrets that messages must mask.
    let clues = MaskingClues::of(&analyzed.stack, &inputs.environment);
    let record = recorded.take_record();
    let mut report = StackReport::new(index, &inputs, sources.clone(), &mut analyzed, clues);
    make_paths_absolute(&mut report, &sources, &inputs.working_dir);

    // Building the report has taken the findings out of the analysis. Put them back, because fixes work on it.
    analyzed.report.findings.clone_from(&report.findings);
    analyzed.report.silenced = std::mem::take(&mut report.silenced);

    let snapshot = CheckSnapshot {
        baselines: projects.baselines(&inputs.deploy, disk),
        listed_elsewhere: related.listed_elsewhere(&report, &projects.workspace(disk, base)),
        job,
        inputs,
        sources,
        analysis: Analysis::of(analyzed),
        report,
        record,
        related,
        tree: disk.clone(),
        past: OnceLock::new(),
        findings: OnceLock::new(),
        placements: OnceLock::new(),
    };

    // Compare with the last commit now only if it has already been read. Searching a commit for stacks is slow, and the
    // findings should not wait for that.
    if projects.commits.is_ready_for(&snapshot) {
        snapshot.past(projects, base);
    }
    snapshot
}

/// Names the `sources` of a report by their absolute paths, as the editor does.
fn make_paths_absolute(report: &mut StackReport, sources: &Sources, working_dir: &Path) {
    for (id, source) in sources.all() {
        report
            .sources
            .rename(id, normalize_path(&working_dir.join(&source.name)).display().to_string());
    }
}

impl Deref for CheckSnapshot {
    type Target = DeployInputs;

    fn deref(&self) -> &DeployInputs {
        &self.inputs
    }
}

impl CheckSnapshot {
    /// Compares the stack with the last commit on first use, which may have to read that commit.
    pub(super) fn past(
        &self,
        projects: &ProjectCache,
        variables: &Environment,
    ) -> &SinceLastCommit {
        self.past.get_or_init(|| commit::compare(self, projects, variables))
    }

    /// Returns the result of [`Self::past`], if it is there yet.
    pub(super) fn known_past(&self) -> Option<&SinceLastCommit> {
        self.past.get()
    }

    /// Returns the findings about the change since the last commit, as far as they are known.
    pub(super) fn consequences(&self) -> &[Finding] {
        match self.known_past() {
            Some(SinceLastCommit::Different(_, findings)) => findings,
            _ => &[],
        }
    }

    /// Returns the findings about the stack, and then those about its change. Their secrets are not masked.
    pub(super) fn all_findings(&self) -> impl Iterator<Item = &Finding> {
        self.report.findings.iter().chain(self.consequences())
    }

    /// Returns the findings of the analysis without secrets, in the same order.
    pub(super) fn findings(&self) -> &[Finding] {
        self.findings.get_or_init(|| self.without_secrets(&self.analysis.diagnostics))
    }

    /// Masks the secrets of the stack in some of its findings.
    pub(super) fn without_secrets(&self, findings: &[Finding]) -> Vec<Finding> {
        if findings.is_empty() {
            return Vec::new();
        }
        let mask = self.mask();
        let mut findings = findings.to_vec();
        for finding in &mut findings {
            finding.mask(&mask);
        }
        findings
    }

    /// Returns the mask of the stack, and of its last commit if that differs.
    pub(super) fn mask(&self) -> Mask {
        let old = match self.known_past() {
            Some(SinceLastCommit::Different(old, _)) => {
                old.stack().map(|it| (&it.sources, &it.hidden))
            }
            _ => None,
        };
        Mask::new([(&self.sources, self.report.hidden())].into_iter().chain(old), &VOCABULARY)
    }

    /// Returns the files in which the stack can have findings.
    pub(super) fn paths(&self) -> impl Iterator<Item = &Path> {
        self.report.sources.all().map(|(_, source)| Path::new(&source.name))
    }

    /// Returns the placement of each service's tasks, computed on first use.
    pub(super) fn placements(&self) -> &[PlacementSummary] {
        self.placements.get_or_init(|| placement::of(self))
    }

    /// Returns whether placing the tasks would take too long to do while a request waits.
    pub(super) fn is_large(&self) -> bool {
        let nodes = self.cluster.as_ref().map_or(0, |it| it.nodes.len());
        nodes * self.analysis.specs.services.len() > MAX_SYNCHRONOUS_PLACEMENTS
    }

    /// Returns the rules that have a finding on the zero-based `line` or on the next line.
    pub(super) fn rules_at(&self, path: &Path, line: usize) -> Vec<&'static str> {
        let Some(source) = self.source(path) else { return Vec::new() };
        let text = self.sources.get(source);
        let own = self.report.findings.iter().filter(|it| it.span.source == source);
        let here = own.filter(|it| [line, line + 1].contains(&text.line_of(it.span.start())));
        // An ignore comment has findings of its own until it is finished.
        let is_in_comment = |end: usize| {
            let line = text.text.get(..end).and_then(|it| it.rsplit('\n').next());
            line.is_some_and(|it| it.contains("swarm-plan:"))
        };
        here.filter(|it| !is_in_comment(it.span.end())).map(|it| it.rule).collect()
    }

    /// Returns the source that was read from `path`, if the check used that file.
    pub(super) fn source(&self, path: &Path) -> Option<SourceId> {
        let (id, _) =
            self.report.sources.all().find(|(_, it)| path.as_os_str() == it.name.as_str())?;
        Some(id)
    }

    /// Returns the absolute path of a source.
    pub(super) fn path(&self, source: SourceId) -> PathBuf {
        PathBuf::from(&self.report.sources.get(source).name)
    }
}

fn is_about_nodes(rule: &str) -> bool {
    let entry = rules::lookup(rule);
    entry.is_some_and(|entry| {
        let mut checks = entry.checks().iter();
        checks.any(|it| matches!(it, Check::Inventory(_) | Check::Cluster(_)))
    })
}

/// A snapshot shared by the worker and the main loop. Each check creates a new one, so equal
/// pointers mean equal inputs.
pub(super) type SharedSnapshot = Arc<CheckSnapshot>;
