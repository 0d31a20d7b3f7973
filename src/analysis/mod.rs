//! Prepares a deploy and judges it. All commands show parts of the one outcome.
//!
//! [`analyze`] does both for a deploy with Docker's defaults, and returns its findings.
//!
//! To read the code, start with `prepare.rs`, which turns stack files into specs. `judge.rs` then runs the rules, and
//! `outcome.rs` holds the result. Most other files are steps of these:
//!
//! - Preparing: `contents`, `problems`, `adapt_specs` and `removed_services`.
//! - Placing tasks: `inventory`, `swarm`, `simulation` and `cluster_rules`.
//! - Recording what a finding assumes: `certainty`, `defaults` and `unparsed`.
//! - Joining, dropping and silencing findings: `indentation`, `merge_by_cause`, `filters` and `suppressions`.
//! - Matching the findings of two versions: `identify` and `match_findings`.
//! - Asking Git about a running swarm: `history`, `manual_changes` and `lost_defaults`.
//! - Masking what a running swarm has: `running_values` and `vocabulary`.
//!
//! `settings` and `policy` read the user's configuration, `fix` applies fixes, and `verdict` decides whether a
//! command fails.

pub(crate) mod adapt_specs;
mod assumed_constraints;
mod certainty;
pub(crate) mod cluster_rules;
mod conflicts;
pub(crate) mod contents;
pub(crate) mod debug_log;
mod defaults;
mod emptied_secrets;
mod engine;
mod filters;
pub mod fix;
pub(crate) mod history;
mod identify;
mod indentation;
pub(crate) mod inventory;
pub(crate) mod judge;
mod lasting_problems;
mod lost_defaults;
mod manual_changes;
pub(crate) mod match_findings;
pub(crate) mod merge_by_cause;
mod mounted_files;
pub(crate) mod not_checked;
pub(crate) mod outcome;
pub(crate) mod partial;
pub(crate) mod pending_tasks;
pub(crate) mod policy;
pub(crate) mod prepare;
pub(crate) mod private_text;
mod problems;
pub(crate) mod removed_services;
pub(crate) mod requests;
mod running_twin;
pub(crate) mod running_values;
pub mod settings;
pub(crate) mod simulation;
pub(crate) mod suppressions;
pub(crate) mod swarm;
mod tool_findings;
mod unparsed;
pub(crate) mod value_origin;
pub(crate) mod verdict;
pub(crate) mod vocabulary;

pub(crate) use contents::ContentLoading;
pub(crate) use judge::{JudgmentScope, PlanRequest, RulesToRun, judge};
pub(crate) use outcome::DeployAnalysis;
pub(crate) use prepare::{DeployContext, PreparationDepth, PreparedDeploy, prepare, refusal};

use std::path::Path;
use std::sync::Arc;

use swarm_plan_core::cluster::{self, Cluster};
use swarm_plan_core::hidden::StackSecrets;
use swarm_plan_core::source::{Files, SourceId, Sources};
use swarm_plan_core::stack::environment::Environment;
use swarm_plan_core::stack::neighborhood::Neighborhood;
use swarm_plan_core::stack::neighbors::Neighbors;
use swarm_plan_core::stack::{self, Input, Stack};
use swarm_plan_core::swarm::convert::Existing;
use swarm_plan_core::swarm::spec::Specs;

use crate::analysis::outcome::DeployFindings;
use crate::analysis::settings::Levels;
use crate::rules::framework::diagnostic::Diagnostic;
use crate::rules::framework::found::Unlisted;
use crate::rules::framework::suppression::Silenced;

/// The inputs for analyzing one stack.
#[derive(Clone, Copy)]
pub struct Request<'a> {
    /// The files of one stack, in the order in which they are merged.
    pub files: &'a [SourceId],
    /// The absolute path of the directory that contains the first file.
    pub working_dir: &'a Path,
    /// The variables that Docker would see.
    pub environment: &'a Environment,
    pub disk: &'a dyn Files,
    pub levels: &'a Levels,
    /// The stack name, which prefixes the names of the objects that the deploy creates.
    pub stack_name: &'a str,
    /// The objects that already exist in the swarm.
    pub existing: &'a Existing,
    /// The inventory.
    pub cluster: Option<&'a Cluster>,
    /// The problems that were found while reading the inventory.
    pub inventory: &'a [cluster::Problem],
}

/// The result of analyzing a stack.
#[derive(Debug, Default)]
pub struct Analysis {
    pub stack: Stack,
    /// The specs that a deploy would send, as far as they can be determined.
    pub specs: Specs,
    /// The findings, sorted by file and position.
    pub diagnostics: Vec<Diagnostic>,
    /// The findings beyond each rule's limit. `diagnostics` has only a summary that counts them.
    pub unlisted: Vec<Unlisted>,
    /// The findings that suppression comments silence, sorted like `diagnostics`.
    pub silenced: Vec<Silenced>,
}

/// One of several stacks to analyze.
pub struct Subject<'a> {
    pub sources: &'a mut Sources,
    pub request: Request<'a>,
    /// The other stacks of its swarm, as far as they are known.
    pub neighbors: &'a Arc<Neighbors>,
}

/// Merges the files of a stack as a deploy does, and applies the `object-names` setting to its
/// configs and secrets. Env files are added to `sources`.
pub(crate) fn load(sources: &mut Sources, request: &Request, interpolate: bool) -> Stack {
    let Request { files, working_dir, environment, disk, .. } = *request;
    let mut stack =
        stack::load(sources, &Input { files, working_dir, environment, interpolate, disk });
    if let Some(pattern) = request.levels.object_names() {
        crate::deploy_tools::names::give(
            &mut stack,
            pattern,
            request.stack_name,
            working_dir,
            disk,
        );
    }
    crate::masking::mask::stream::add_names(request.stack_name, &stack, environment);
    stack
}

/// Analyzes a stack. This never fails, because all problems are returned as findings. Env files are
/// added to `sources`.
pub fn analyze(sources: &mut Sources, request: &Request) -> Analysis {
    analyze_among(sources, request, &Arc::default())
}

/// Like [`analyze`], but also checks the stack against the other stacks in its swarm.
pub fn analyze_among(
    sources: &mut Sources,
    request: &Request,
    neighbors: &Arc<Neighbors>,
) -> Analysis {
    let mut analyses = analyze_all([Subject { sources, request: *request, neighbors }]);
    analyses.pop().unwrap_or_default()
}

/// Like [`analyze_among`] for several independent stacks, which is faster than one by one.
pub fn analyze_all<'a>(subjects: impl IntoIterator<Item = Subject<'a>>) -> Vec<Analysis> {
    let subjects: Vec<_> = subjects.into_iter().collect();
    let lists: Vec<_> = subjects.iter().map(|it| it.neighbors).collect();
    let environments: Vec<_> = subjects.iter().map(|it| it.request.environment).collect();
    let neighborhoods: Vec<_> = lists.iter().map(|it| Neighborhood::of(it)).collect();

    let deploy = |(Subject { sources, request, .. }, neighbors): (Subject<'a>, _)| {
        (sources, DeployContext::plain(request, neighbors))
    };
    let checked = findings_of(subjects.into_iter().zip(&neighborhoods).map(deploy).collect());

    let mut analyses: Vec<_> = checked.into_iter().map(Analysis::of).collect();
    for ((Analysis { stack, diagnostics, .. }, neighbors), environment) in
        analyses.iter_mut().zip(lists).zip(environments)
    {
        let secrets = Arc::new(StackSecrets::of(stack, environment));
        for diagnostic in diagnostics {
            diagnostic.secrets = Some(Arc::clone(&secrets));
        }
        stack.neighbors = Arc::clone(neighbors);
        stack.context.neighborhood.take();
    }
    analyses
}

/// The stack, specs and findings of an analyzed deploy.
#[derive(Debug, Default)]
pub(crate) struct AnalyzedDeploy {
    pub stack: Stack,
    pub specs: Specs,
    pub report: DeployFindings,
}

/// Prepares and judges several deploys, and keeps only their stacks, specs and findings.
pub(crate) fn findings_of(deploys: Vec<(&mut Sources, DeployContext)>) -> Vec<AnalyzedDeploy> {
    let prepared = deploys.into_iter().map(|(sources, it)| (prepare(sources, it), &*sources));
    let prepared: Vec<(PreparedDeploy, &Sources)> = prepared.collect();

    let deploys = prepared.iter().map(|(deploy, sources)| (deploy, *sources));
    let outcomes = judge::judge_all(deploys, JudgmentScope::default());
    let reports: Vec<DeployFindings> = outcomes.into_iter().map(|it| it.report).collect();

    let analyzed = |((PreparedDeploy { stack, specs, .. }, _), report)| AnalyzedDeploy {
        stack,
        specs,
        report,
    };
    prepared.into_iter().zip(reports).map(analyzed).collect()
}

impl Analysis {
    pub(crate) fn of(AnalyzedDeploy { stack, specs, report }: AnalyzedDeploy) -> Self {
        let DeployFindings { findings, unlisted, silenced, .. } = report;
        let diagnostics = findings.iter().map(|it| it.to_diagnostic()).collect();
        Self { stack, specs, diagnostics, unlisted, silenced }
    }
}
