//! Loads and analyzes a group of stacks on one thread.
//!
//! Analyzing small stacks together is faster, because each phase stays in the instruction cache.
//! Parsed files take many times the memory of their source, so large stacks are analyzed separately.

use std::sync::Mutex;

use swarm_plan_core::hidden::Clues;
use swarm_plan_core::source::Sources;
use swarm_plan_core::stack::Stack;

use crate::analysis::{self, Analyzed, Context};
use crate::cli::check::checked_stack::CheckedStack;
use crate::cli::error::Error;
use crate::deploy::footprint::Loaded;
use crate::deploy::{Inputs, StackDeploy, Workspace};

/// The size in bytes from which source files count as large.
const LARGE_SOURCE_BYTES: usize = 1 << 20;

/// The properties of a run that apply to all of its batches.
#[derive(Clone, Copy)]
pub(super) struct BatchOptions {
    /// Whether the run has only one stack, so that the process exits soon after checking it.
    pub(super) is_only_stack: bool,
    pub(super) show_secrets: bool,
    /// Whether findings are added later, so that the report may quote a stack that has none now.
    pub(super) may_gain_findings: bool,
}

/// A stack whose files have been read.
struct LoadedStack {
    /// Moved out of `inputs`, because the analysis adds to the sources while it borrows `inputs`.
    sources: Sources,
    inputs: Inputs,
    /// The stack, if it was parsed for its neighbors.
    parsed: Mutex<Option<Stack>>,
    /// Whether it was in memory together with all its neighbors, so that freeing it lowers no peak.
    was_kept: bool,
}

impl LoadedStack {
    fn source_bytes(&self) -> usize {
        self.sources.all().map(|(_, source)| source.text.len()).sum()
    }
}

/// Checks the stacks in order. Returns the results, and an error for each stack that cannot be read.
pub(super) fn check(
    deploys: Vec<(StackDeploy, Option<Loaded>)>,
    workspace: &Workspace,
    options: BatchOptions,
) -> (Vec<CheckedStack>, Vec<Error>) {
    let (mut loaded, errors) = load(deploys, workspace);
    let mut checked = Vec::new();
    for batch in loaded.chunk_by_mut(can_share_batch) {
        let analyses = analyze(batch);
        for (stack, analysis) in batch.iter_mut().zip(analyses) {
            checked.push(finish(stack, analysis, options));
        }
    }
    (checked, errors)
}

/// Reads the files of each stack. An error in one stack does not affect the others.
fn load(
    deploys: Vec<(StackDeploy, Option<Loaded>)>,
    workspace: &Workspace,
) -> (Vec<LoadedStack>, Vec<Error>) {
    let (mut loaded, mut errors) = (Vec::new(), Vec::new());
    for (deploy, earlier) in deploys {
        if let Some(Loaded { inputs, sources, stack, .. }) = earlier {
            let parsed = Mutex::new(Some(stack));
            loaded.push(LoadedStack { sources, inputs, parsed, was_kept: true });
            continue;
        }
        match deploy.read_from(workspace) {
            Ok(mut inputs) => {
                let sources = std::mem::take(&mut inputs.sources);
                loaded.push(LoadedStack {
                    sources,
                    inputs,
                    parsed: Mutex::default(),
                    was_kept: false,
                });
            }
            Err(error) => errors.push(error.into()),
        }
    }
    (loaded, errors)
}

/// Whether two consecutive stacks are small enough to be held in memory in parsed form together.
fn can_share_batch(first: &LoadedStack, second: &LoadedStack) -> bool {
    first.source_bytes() + second.source_bytes() < LARGE_SOURCE_BYTES
}

/// Returns one analysis for each stack of the batch, in the same order.
fn analyze(batch: &mut [LoadedStack]) -> Vec<Analyzed> {
    let deploys = batch.iter_mut().map(|LoadedStack { sources, inputs, parsed, .. }| {
        (sources, Context { loaded: Some(parsed), ..inputs.context() })
    });
    analysis::findings_of(deploys.collect())
}

/// Moves the stack's sources and findings into its result, and releases the parsed files.
fn finish(stack: &mut LoadedStack, mut analysis: Analyzed, options: BatchOptions) -> CheckedStack {
    // The report does not quote a stack without findings, so there is nothing to mask.
    let is_clean = analysis.report.findings.is_empty() && analysis.report.silenced.is_empty();
    let clues = if options.show_secrets || is_clean && !options.may_gain_findings {
        Clues::default()
    } else {
        Clues::of(&analysis.stack, &stack.inputs.environment)
    };
    let leave_to_exit =
        stack.was_kept || options.is_only_stack && stack.source_bytes() > LARGE_SOURCE_BYTES;
    let sources = std::mem::take(&mut stack.sources);
    let checked = CheckedStack::new(&stack.inputs, sources, &mut analysis, clues);
    if leave_to_exit {
        // Exiting frees a tree faster than dropping it node by node.
        std::mem::forget(analysis.stack);
    }
    checked
}
