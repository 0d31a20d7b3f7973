//! Checks one stack with the same analysis as the command line.

use std::collections::BTreeSet;
use std::ops::Deref;
use std::path::{Path, PathBuf};
use std::sync::{Arc, OnceLock};

use swarm_plan_core::hidden::{self, Hidden};
use swarm_plan_core::source::{SourceId, Sources};
use swarm_plan_core::stack::environment::Environment;

use crate::analysis::Analysis;
use crate::deploy::Inputs;
use crate::deploy::change::consequences;
use crate::lsp::baseline::{Baseline, BaselineCache};
use crate::lsp::convert::clean;
use crate::lsp::files::Overlay;
use crate::lsp::neighbors::Related;
use crate::lsp::placement::{self, Placement};
use crate::lsp::project::{Job, Projects};
use crate::output::{self, Checked};
use crate::rules;
use crate::rules::framework::diagnostic::Diagnostic;
use crate::rules::framework::rule::Check;

/// The inputs of a deploy at one moment, with the result of checking them.
#[derive(Debug)]
pub(super) struct Snapshot {
    pub job: Job,
    inputs: Inputs,
    /// The sources of the inputs, followed by the env files that the analysis has read.
    pub sources: Sources,
    pub analysis: Analysis,
    pub hidden: Hidden,
    /// The findings in source order, with secrets removed so that the editor can show them.
    pub findings: Vec<Diagnostic>,
    /// The findings about the change since the last commit, also without secrets.
    pub consequences: Vec<Diagnostic>,
    /// Every path that the check tried to read, including missing files.
    depends: BTreeSet<PathBuf>,
    related: Arc<Related>,
    placements: OnceLock<Vec<Placement>>,
}

/// The largest product of services and nodes for which tasks are placed while a request waits.
const MAX_SYNCHRONOUS_PLACEMENTS: usize = 60;

/// Checks a stack. Files that cannot be read are skipped.
pub(super) fn check(job: Job, projects: &Projects, base: &Environment, disk: &Overlay) -> Snapshot {
    let related = Related::around(&job, projects, base, disk);
    let deploy = related.deploys.get(&job.key).unwrap_or(&job.deploy).clone();
    disk.take_accessed();
    let workspace = projects.workspace(disk, base);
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
    let mut depends = disk.take_accessed();
    depends.extend(job.settings.clone());
    let placements = OnceLock::new();
    Snapshot {
        job,
        inputs,
        sources,
        analysis,
        hidden,
        findings,
        consequences: Vec::new(),
        depends,
        related,
        placements,
    }
}

impl Deref for Snapshot {
    type Target = Inputs;

    fn deref(&self) -> &Inputs {
        &self.inputs
    }
}

impl Snapshot {
    /// Adds the findings about the change since the last commit, if that has been loaded.
    pub(super) fn compared_with(mut self, baselines: &BaselineCache) -> Self {
        self.consequences = baselines
            .loaded_commit(&self)
            .flatten()
            .map(|it| self.changes_since(&it))
            .unwrap_or_default();
        self
    }

    /// Returns the findings about the change since a commit that the check has not found too.
    pub(super) fn changes_since(&self, baseline: &Baseline) -> Vec<Diagnostic> {
        let Baseline::Commit(old) = baseline else { return Vec::new() };
        let found = consequences(&self.with_unknown_variables(), None, old, false)
            .findings
            .into_iter()
            .filter(|it| it.is_new);
        let mut found: Vec<_> = found.map(|it| it.diagnostic).collect();
        found.retain(|new| {
            !self.findings.iter().any(|it| (it.rule, it.span) == (new.rule, new.span))
        });
        output::without_secrets(&Checked {
            hidden: &self.hidden,
            ..Checked::new(&self.sources, &found)
        })
    }

    /// Returns whether a change to the file at `path` makes the snapshot stale.
    pub(super) fn depends_on(&self, path: &Path) -> bool {
        self.depends.contains(path) || self.related.depends.contains(path)
    }

    /// Returns the placement of each service's tasks, computed on first use.
    pub(super) fn placements(&self) -> &[Placement] {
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
        let own = self.findings.iter().filter(|it| it.span.source == source);
        let here = own.filter(|it| [line, line + 1].contains(&text.line_of(it.span.start())));
        here.map(|it| it.rule).collect()
    }

    /// Returns the source that was read from `path`, if the check used that file.
    pub(super) fn source(&self, path: &Path) -> Option<SourceId> {
        self.sources.all().map(|it| it.0).find(|it| self.path(*it) == path)
    }

    /// Returns the absolute path of a source.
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

/// A snapshot shared by the worker and the main loop. Each check creates a new one, so equal
/// pointers mean equal inputs.
pub(super) type SharedSnapshot = Arc<Snapshot>;
