//! The entry point for analysis: loads the files of a stack and runs all rules on it.

mod certainty;
mod cluster_rules;
mod filters;
pub(crate) mod object_names;
mod pipeline;
mod problems;
mod suppressions;
mod unparsed;

use std::path::Path;
use std::sync::Arc;

use self::pipeline::Pipeline;
use crate::cluster::{self, Cluster};
use crate::diagnostic::Diagnostic;
use crate::found::Unlisted;
use crate::rule::Subjects;
use crate::rules;
use crate::settings::Levels;
use crate::source::{Files, SourceId, Sources};
use crate::stack::environment::Environment;
use crate::stack::neighbors::Neighbors;
use crate::stack::{self, Input, Stack};
use crate::suppression::Silenced;
use crate::swarm::convert::Existing;
use crate::swarm::spec::Specs;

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
    /// The former name of `unlisted`.
    #[deprecated(note = "use `unlisted`")]
    pub untold: Vec<Unlisted>,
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
        object_names::give(&mut stack, pattern, request.stack_name, working_dir, disk);
    }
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

/// Like [`analyze_among`] for several independent stacks. Each phase runs for all stacks before the
/// next starts, to keep its code in the instruction cache.
pub fn analyze_all<'a>(subjects: impl IntoIterator<Item = Subject<'a>>) -> Vec<Analysis> {
    let mut pipelines: Vec<_> = subjects.into_iter().map(Pipeline::load).collect();
    pipelines.iter_mut().for_each(Pipeline::convert);
    pipelines.iter_mut().for_each(Pipeline::read_related_files);
    let available =
        pipelines.iter().map(Pipeline::subjects).fold(Subjects::default(), Subjects::and);
    for rule in rules::about(available) {
        for pipeline in &mut pipelines {
            pipeline.run_rule(rule);
        }
    }
    pipelines.into_iter().map(Pipeline::finish).collect()
}
