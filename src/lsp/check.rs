//! One stack, checked as the command line checks it.

use std::collections::BTreeSet;
use std::ops::Deref;
use std::path::{Path, PathBuf};
use std::sync::{Arc, OnceLock};

use crate::analysis::Analysis;
use crate::deploy::{Deploy, Inputs, Workspace, neighbors};
use crate::diagnostic::Diagnostic;
use crate::hidden::{self, Hidden};
use crate::lsp::convert::clean;
use crate::lsp::files::Overlay;
use crate::lsp::placement::{self, Placement};
use crate::lsp::project::{Job, Projects};
use crate::output::{self, Checked};
use crate::rule::Check;
use crate::rules;
use crate::source::{SourceId, Sources};
use crate::stack::environment::Environment;

/// The inputs of a deploy at one moment, with the result of checking them.
#[derive(Debug)]
pub(super) struct Snapshot {
    pub job: Job,
    inputs: Inputs,
    /// The sources of the inputs, followed by the env files that the analysis has read.
    pub sources: Sources,
    pub analysis: Analysis,
    pub hidden: Hidden,
    /// What an editor may show, in the order of the texts.
    pub findings: Vec<Diagnostic>,
    /// Every file that had a part in it, whether it is there or not.
    pub depends: BTreeSet<PathBuf>,
    placements: OnceLock<Vec<Placement>>,
}

/// So many services times nodes are placed while somebody waits for an answer.
const SMALL: usize = 60;

/// In larger repositories, stacks are not compared with each other while someone types.
const MAX_NEIGHBORS: usize = 50;

/// Checks a stack. Files that cannot be read are skipped.
pub(super) fn check(job: Job, projects: &Projects, base: &Environment, disk: &Overlay) -> Snapshot {
    disk.asked();
    let workspace = projects.workspace(disk, base);
    let deploy = with_neighbors(&job, projects, &workspace, disk);
    // An editor's workspace skips what it cannot read, so this does not fail.
    let inputs = deploy.read_from(&workspace).unwrap_or_default();
    let mut sources = inputs.sources.clone();
    let analysis = inputs.analyze(&mut sources);
    let hidden = hidden::hidden(&sources, &analysis.stack, &inputs.environment);
    let checked = Checked { hidden: &hidden, ..Checked::new(&sources, &analysis.diagnostics) };
    let mut findings = output::without_secrets(&checked);
    if inputs.files.is_empty() {
        // An inventory is checked without a stack.
        findings.retain(|it| is_about_nodes(it.rule));
    }
    let mut depends = disk.asked();
    depends.extend(job.settings.clone());
    let placements = OnceLock::new();
    Snapshot { job, inputs, sources, analysis, hidden, findings, depends, placements }
}

/// The deploy of a job, which knows the other stacks that have the same inventory.
fn with_neighbors(job: &Job, projects: &Projects, workspace: &Workspace, disk: &Overlay) -> Deploy {
    let mut deploys = vec![job.deploy.clone()];
    if let (Some(nodes), Some(first)) = (&job.key.nodes, job.key.files.first())
        && (2..=MAX_NEIGHBORS)
            .contains(&projects.around(&projects.folder_of(first), disk).stacks.len())
    {
        let others = projects.all(first, disk).into_iter();
        let others = others.filter(|it| it.key.nodes.as_ref() == Some(nodes) && it.key != job.key);
        deploys.extend(others.map(|it| it.deploy));
        neighbors::introduce(&mut deploys, false, workspace);
    }
    deploys.swap_remove(0)
}

impl Deref for Snapshot {
    type Target = Inputs;

    fn deref(&self) -> &Inputs {
        &self.inputs
    }
}

impl Snapshot {
    /// Where the tasks of each service go.
    pub(super) fn placements(&self) -> &[Placement] {
        self.placements.get_or_init(|| placement::of(self))
    }

    /// Whether placing the tasks takes longer than an answer may.
    pub(super) fn is_large(&self) -> bool {
        let nodes = self.cluster.as_ref().map_or(0, |it| it.nodes.len());
        nodes * self.analysis.specs.services.len() > SMALL
    }

    /// The rules that found something in a line, or in the one below.
    pub(super) fn rules_at(&self, path: &Path, line: usize) -> Vec<&'static str> {
        let Some(source) = self.source(path) else { return Vec::new() };
        let text = self.sources.get(source);
        let own = self.findings.iter().filter(|it| it.span.source == source);
        let here = own.filter(|it| [line, line + 1].contains(&text.line_of(it.span.start())));
        here.map(|it| it.rule).collect()
    }

    /// The text of a file that had a part in it.
    pub(super) fn source(&self, path: &Path) -> Option<SourceId> {
        self.sources.all().map(|it| it.0).find(|it| self.path(*it) == path)
    }

    /// The file that a text came from.
    pub(super) fn path(&self, source: SourceId) -> PathBuf {
        let name = &self.sources.get(source).name;
        clean(&self.working_dir.join(name))
    }
}

fn is_about_nodes(rule: &str) -> bool {
    let entry = rules::find(rule);
    entry.is_some_and(|entry| {
        let mut checks = entry.rule.checks().iter();
        checks.any(|it| matches!(it, Check::Inventory(_) | Check::Cluster(_)))
    })
}

/// What the worker hands over.
pub(super) type Shared = Arc<Snapshot>;
