//! Prepares a deploy and judges it. All commands show parts of the one outcome.
//!
//! [`analyze`] does both for a deploy with Docker's defaults, and returns its findings.
//!
//! To read the code, start with `prepare.rs`, which turns stack files into specs. `judge.rs` then runs the rules, and
//! `outcome.rs` holds the result. Most other files are steps of these:
//!
//! - Preparing: `contents`, `problems`, `adapt_specs` and `removed_services`.
//! - Placing tasks: `inventory`, `swarm`, `simulation` and `cluster_rules`.
//! - Recording what a finding assumes: `stack_assumptions`, `defaults` and `unparsed`.
//! - Joining, dropping and silencing findings: `indentation`, `merge_by_cause`, `filters` and `suppressions`.
//! - Matching the findings of two versions: `identify` and `match_findings`.
//! - Asking Git about a running swarm: `history`, `manual_changes` and `lost_defaults`.
//! - Masking what a running swarm has: `running_values` and `vocabulary`.
//!
//! `settings` and `policy` read the user's configuration, `fix` applies fixes, and `verdict` decides whether a
//! command fails.

pub(crate) mod adapt_specs;
mod assumed_constraints;
pub(crate) mod cluster_rules;
mod conflicts;
pub mod contents;
pub mod debug_log;
mod defaults;
mod emptied_secrets;
mod engine;
mod filters;
pub mod fix;
pub mod gaps;
pub mod history;
mod identify;
mod indentation;
pub mod inventory;
pub mod judge;
mod lasting_problems;
pub mod library;
mod lost_comments;
mod lost_defaults;
mod manual_changes;
pub mod match_findings;
pub mod merge_by_cause;
pub mod outcome;
pub mod partial;
pub mod pending_tasks;
pub mod policy;
pub mod prepare;
pub mod private_text;
mod problems;
pub(crate) mod release;
mod removed_services;
pub mod requests;
mod running_twin;
pub mod running_values;
pub mod settings;
pub mod simulation;
mod stack_assumptions;
mod stopped_services;
pub mod suppressions;
pub mod swarm;
mod tool_findings;
mod unparsed;
pub mod value_origin;
pub mod verdict;
pub mod vocabulary;

pub use contents::ContentLoading;
pub use judge::{JudgmentScope, PlanRequest, RulesToRun, judge};
pub use library::{Analysis, analyze};
pub use outcome::DeployAnalysis;
pub use prepare::{DeployContext, PreparationDepth, PreparedDeploy, prepare, refusal};

use std::path::Path;

use swarm_plan_core::cluster::{self, Cluster};
use swarm_plan_core::source::{Files, SourceId, Sources};
use swarm_plan_core::stack::environment::Environment;
use swarm_plan_core::stack::{self, Input, Stack};
use swarm_plan_core::swarm::convert::Existing;
use swarm_plan_core::swarm::spec::Specs;

use crate::analysis::outcome::DeployFindings;
use crate::analysis::settings::Levels;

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

/// Merges the files of a stack as a deploy does, and applies the `object-names` setting to its
/// configs and secrets. Env files are added to `sources`.
pub fn load(sources: &mut Sources, request: &Request, interpolate: bool) -> Stack {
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
    // Docker lists the names of the stack and its objects to everyone, so the output normally need not mask them.
    crate::masking::mask::stream::add_names(request.stack_name, &stack, environment);
    stack
}

/// The stack, specs and findings of an analyzed deploy.
#[derive(Debug, Default)]
pub struct AnalyzedDeploy {
    pub stack: Stack,
    pub specs: Specs,
    pub report: DeployFindings,
}

/// Prepares and judges several deploys, and keeps only their stacks, specs and findings.
pub fn findings_of(deploys: Vec<(&mut Sources, DeployContext)>) -> Vec<AnalyzedDeploy> {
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
