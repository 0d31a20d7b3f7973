//! Loads and analyzes a group of stacks on one thread.
//!
//! Analyzing small stacks together is faster, because each phase stays in the instruction cache.
//! Parsed files take many times the memory of their source, so large stacks are analyzed separately.

use std::sync::Mutex;

use swarm_plan_core::hidden::MaskingClues;
use swarm_plan_core::source::Sources;
use swarm_plan_core::stack::Stack;
use swarm_plan_lint::analysis::{self, AnalyzedDeploy, DeployContext};

use crate::deploy::footprint::LoadedStack;
use crate::deploy::report::{ReportOptions, RepositoryReport, StackReport, StacksToCheck};
use crate::deploy::{DeployInputs, InputError};

/// The size in bytes from which source files count as large.
const LARGE_SOURCE_BYTES: usize = 1 << 20;

/// In a report of more stacks than this, each is freed after its check to make room for the findings of the next.
const MAX_STACKS_KEPT_AFTER_CHECK: usize = 100;

/// A stack whose files have been read.
struct StackInBatch {
    index: usize,
    /// Moved out of `inputs`, because the analysis adds to the sources while it borrows `inputs`.
    sources: Sources,
    inputs: DeployInputs,
    /// The stack, if it was parsed for its neighbors.
    parsed: Mutex<Option<Stack>>,
    /// Whether the parsed stack can be kept after its check without raising the peak memory use by much.
    is_cheap_to_keep: bool,
}

impl StackInBatch {
    /// Reads the files of the stack at `index` of `stacks.chosen`. If the search for stacks that share a swarm has
    /// already parsed it, `preloaded` is used instead.
    fn read(
        index: usize,
        preloaded: Option<LoadedStack>,
        stacks: &StacksToCheck,
        options: ReportOptions,
    ) -> Result<Self, InputError> {
        if let Some(LoadedStack { inputs, sources, stack }) = preloaded {
            return Ok(Self {
                index,
                sources,
                inputs,
                parsed: Mutex::new(Some(stack)),
                // All preloaded stacks were in memory at once, so keeping this one adds little to the peak.
                is_cheap_to_keep: true,
            });
        }

        let mut inputs = stacks.chosen[index].clone().read_from(&stacks.workspace)?;
        // Comparing two revisions needs the stack several times, so a small one is parsed now, through the
        // workspace's cache. Any other stack is parsed later, by its analysis.
        let (sources, stack) = if options.is_compared && inputs.size() < LARGE_SOURCE_BYTES {
            let (sources, stack) = stacks.workspace.parse_cache.load(&inputs);
            (sources, Some(stack))
        } else {
            (std::mem::take(&mut inputs.sources), None)
        };

        // A stack is freed after its check to make room for the next, which is pointless if it is the only one.
        let is_cheap_to_keep = stacks.chosen.len() == 1;
        Ok(Self { index, sources, inputs, parsed: Mutex::new(stack), is_cheap_to_keep })
    }

    fn source_bytes(&self) -> usize {
        self.sources.all().map(|(_, source)| source.text.len()).sum()
    }
}

/// Checks a group of stacks in order, and returns their report. A stack that cannot be read is listed as unreadable,
/// and does not affect the others.
///
/// Each job is an index into `stacks.chosen`, with the parsed stack if that is already available.
pub(super) fn check(
    jobs: Vec<(usize, Option<LoadedStack>)>,
    stacks: &StacksToCheck,
    options: ReportOptions,
) -> RepositoryReport {
    let mut report = RepositoryReport::default();
    let mut readable = Vec::new();
    let job_count = jobs.len();
    for (index, preloaded) in jobs {
        match StackInBatch::read(index, preloaded, stacks, options) {
            Ok(stack) => readable.push(stack),
            Err(error) => report.unreadable.push((index, error)),
        }
    }

    // The stacks of a batch are in memory in parsed form together, so a large stack gets a batch of its own.
    for batch in readable.chunk_by_mut(are_small_together) {
        let analyses = analyze(batch);
        for (stack, analysis) in batch.iter_mut().zip(analyses) {
            let mut checked = finish_stack_report(stack, analysis, options);
            // With many stacks, free each parsed one to make room for the findings of the next.
            if stacks.chosen.len() > MAX_STACKS_KEPT_AFTER_CHECK {
                checked.analyzed = None;
            }
            report.stacks.push(checked);
        }
    }

    if let Some(progress) = options.progress {
        progress.step(job_count);
    }
    report
}

/// Whether two consecutive stacks are small enough to be held in memory in parsed form together.
fn are_small_together(first: &StackInBatch, second: &StackInBatch) -> bool {
    first.source_bytes() + second.source_bytes() < LARGE_SOURCE_BYTES
}

/// Returns one analysis for each stack of the batch, in the same order.
fn analyze(batch: &mut [StackInBatch]) -> Vec<AnalyzedDeploy> {
    let deploys = batch.iter_mut().map(|StackInBatch { sources, inputs, parsed, .. }| {
        (sources, DeployContext { loaded: Some(parsed), ..inputs.context() })
    });
    analysis::findings_of(deploys.collect())
}

/// Moves the stack's sources and findings into its report, with the clues that are needed to mask its secrets.
/// The report also keeps the `analysis` if freeing it would gain nothing.
fn finish_stack_report(
    stack: &mut StackInBatch,
    mut analysis: AnalyzedDeploy,
    options: ReportOptions,
) -> StackReport {
    // Clues locate the secrets to mask. A comparison can quote even a stack without findings, as for a lost route.
    let has_findings = !analysis.report.findings.is_empty() || !analysis.report.silenced.is_empty();
    let may_be_quoted = has_findings || options.is_compared;
    let clues = if options.show_secrets || !may_be_quoted {
        MaskingClues::default()
    } else {
        MaskingClues::of(&analysis.stack, &stack.inputs.environment)
    };

    let sources = std::mem::take(&mut stack.sources);
    let mut checked = StackReport::new(stack.index, &stack.inputs, sources, &mut analysis, clues);
    if options.is_compared {
        // A file behind a filter such as `git-crypt` cannot be read in an old revision, so drop the findings that may
        // depend on it. This runs for both sides of a comparison, but only affects the old one.
        checked.drop_unproven(&stack.inputs.deploy, stack.inputs.tree());
    }

    // Freeing a large parsed stack is slow, so leave that to the exit of the process if possible.
    let process_exits_soon = options.is_last;
    if stack.is_cheap_to_keep && process_exits_soon {
        checked.analyzed = Some(analysis.into());
    }
    checked
}
