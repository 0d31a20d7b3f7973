//! From files to findings in one call: the one entry point.

mod certainty;
mod comments;
mod deploy;
mod doubt;
mod known;
pub(crate) mod object_names;
mod problems;
mod sift;

use std::path::Path;
use std::sync::Arc;

use self::known::Known;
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

/// What to analyze.
#[derive(Clone, Copy)]
pub struct Request<'a> {
    /// The files of one stack, in the order in which they are merged.
    pub files: &'a [SourceId],
    /// The folder of the first file: absolute.
    pub working_dir: &'a Path,
    /// The variables that Docker would see.
    pub environment: &'a Environment,
    pub disk: &'a dyn Files,
    pub levels: &'a Levels,
    /// What comes before the `_` in the name of everything that is created.
    pub stack_name: &'a str,
    /// What is in the swarm already.
    pub existing: &'a Existing,
    /// The inventory.
    pub cluster: Option<&'a Cluster>,
    /// What cannot be used of the inventory.
    pub inventory: &'a [cluster::Problem],
}

/// Everything known about a stack.
#[derive(Debug, Default)]
pub struct Analysis {
    pub stack: Stack,
    /// What a deploy would send, as far as it can be known.
    pub specs: Specs,
    /// In the order of the texts.
    pub diagnostics: Vec<Diagnostic>,
    /// What is found but not listed, save in a finding of each rule that counts its own.
    pub unlisted: Vec<Unlisted>,
    /// The name that `unlisted` had.
    #[deprecated(note = "use `unlisted`")]
    pub untold: Vec<Unlisted>,
    /// What comments silence, in the same order.
    pub silenced: Vec<Silenced>,
}

/// One of several stacks to analyze.
pub struct Subject<'a> {
    pub sources: &'a mut Sources,
    pub request: Request<'a>,
    /// The other stacks of its swarm, as far as they are known.
    pub neighbors: &'a Arc<Neighbors>,
}

/// Merges the files of a stack as its deploy does, with the names that the deploy tool gives to
/// configs and secrets. Texts of env files are added to the sources.
pub(crate) fn load(sources: &mut Sources, request: &Request, interpolate: bool) -> Stack {
    let Request { files, working_dir, environment, disk, .. } = *request;
    let mut stack =
        stack::load(sources, &Input { files, working_dir, environment, interpolate, disk });
    if let Some(pattern) = request.levels.object_names() {
        object_names::give(&mut stack, pattern, request.stack_name, working_dir, disk);
    }
    stack
}

/// Analyzes a stack. Never fails: what is wrong is in the result. Texts of env files are added to
/// the sources.
pub fn analyze(sources: &mut Sources, request: &Request) -> Analysis {
    analyze_among(sources, request, &Arc::default())
}

/// The same for a stack whose neighbors in the swarm are known.
pub fn analyze_among(
    sources: &mut Sources,
    request: &Request,
    neighbors: &Arc<Neighbors>,
) -> Analysis {
    let mut analyses = analyze_all([Subject { sources, request: *request, neighbors }]);
    analyses.pop().unwrap_or_default()
}

/// The same for several stacks, each by itself. They take each step together: its code stays at hand in the
/// processor, which would otherwise fetch all of it for each small stack.
pub fn analyze_all<'a>(subjects: impl IntoIterator<Item = Subject<'a>>) -> Vec<Analysis> {
    let mut all: Vec<_> = subjects.into_iter().map(Known::read).collect();
    all.iter_mut().for_each(Known::convert);
    all.iter_mut().for_each(Known::look_beside);
    let there = all.iter().map(Known::subjects).fold(Subjects::default(), Subjects::and);
    for rule in rules::about(there) {
        for it in &mut all {
            it.judge(rule);
        }
    }
    all.into_iter().map(Known::conclude).collect()
}
