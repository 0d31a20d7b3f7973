//! The library's way to analyze a stack, with Docker's defaults for a deploy.

use std::sync::Arc;

use swarm_plan_core::hidden::StackSecrets;
use swarm_plan_core::source::Sources;
use swarm_plan_core::stack::Stack;
use swarm_plan_core::stack::neighborhood::Neighborhood;
use swarm_plan_core::stack::neighbors::Neighbors;
use swarm_plan_core::swarm::spec::Specs;

use crate::analysis::outcome::DeployFindings;
use crate::analysis::{AnalyzedDeploy, DeployContext, Request, findings_of};
use crate::rules::framework::finding::Finding;
use crate::rules::framework::found::Unlisted;
use crate::rules::framework::suppression::Silenced;

/// The result of analyzing a stack.
#[derive(Debug, Default)]
#[non_exhaustive]
pub struct Analysis {
    pub stack: Stack,
    /// The specs that a deploy would send, as far as they can be determined.
    pub specs: Specs,
    /// The findings, sorted by file and position.
    pub diagnostics: Vec<Finding>,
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
    let neighbor_lists: Vec<_> = subjects.iter().map(|it| it.neighbors).collect();
    let environments: Vec<_> = subjects.iter().map(|it| it.request.environment).collect();
    let neighborhoods: Vec<_> = neighbor_lists.iter().map(|it| Neighborhood::of(it)).collect();

    let deploy = |(Subject { sources, request, .. }, neighbors): (Subject<'a>, _)| {
        (sources, DeployContext::plain(request, neighbors))
    };
    let checked = findings_of(subjects.into_iter().zip(&neighborhoods).map(deploy).collect());

    let mut analyses: Vec<_> = checked.into_iter().map(Analysis::of).collect();
    for ((Analysis { stack, diagnostics, .. }, neighbors), environment) in
        analyses.iter_mut().zip(neighbor_lists).zip(environments)
    {
        // Each finding carries the secrets of its stack, so that a report can mask them.
        let secrets = Arc::new(StackSecrets::of(stack, environment));
        for finding in diagnostics {
            finding.stage.secrets = Some(Arc::clone(&secrets));
        }
        // Return the stack with the caller's list of neighbors. Clearing the cached neighborhood makes the stack derive
        // it from that list when it is needed.
        stack.neighbors = Arc::clone(neighbors);
        stack.context.neighborhood.take();
    }
    analyses
}

impl Analysis {
    #[doc(hidden)]
    pub fn of(AnalyzedDeploy { stack, specs, report }: AnalyzedDeploy) -> Self {
        let DeployFindings { findings, unlisted, silenced, .. } = report;
        Self { stack, specs, diagnostics: findings, unlisted, silenced }
    }
}
