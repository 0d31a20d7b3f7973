//! Loads and analyzes a group of stacks on one thread.
//!
//! Analyzing small stacks together is faster, because each phase stays in the instruction cache.
//! Parsed files take many times the memory of their source, so large stacks are analyzed separately.

use std::sync::Mutex;

use swarm_plan_core::hidden::Clues;
use swarm_plan_core::source::Sources;
use swarm_plan_core::stack::Stack;

use crate::analysis::{self, Analyzed, Context};
use crate::deploy::footprint::{Loaded, MAX_KEPT_BYTES};
use crate::deploy::report::{Options, Report, StackReport, Stacks};
use crate::deploy::{Error, Inputs};

/// The size in bytes from which source files count as large.
const LARGE_SOURCE_BYTES: usize = 1 << 20;

/// A stack whose files have been read.
struct LoadedStack {
    index: usize,
    /// Moved out of `inputs`, because the analysis adds to the sources while it borrows `inputs`.
    sources: Sources,
    inputs: Inputs,
    /// The stack, if it was parsed for its neighbors.
    parsed: Mutex<Option<Stack>>,
    /// Whether it was in memory together with all other stacks, so that freeing it lowers no peak.
    is_peak: bool,
}

impl LoadedStack {
    /// Reads the chosen stack with this index, unless it was `loaded` for its neighbors.
    fn read(
        index: usize,
        loaded: Option<Loaded>,
        stacks: &Stacks,
        options: Options,
    ) -> Result<Self, Error> {
        if let Some(Loaded { inputs, sources, stack }) = loaded {
            return Ok(Self {
                index,
                sources,
                inputs,
                parsed: Mutex::new(Some(stack)),
                is_peak: true,
            });
        }

        let mut inputs = stacks.chosen[index].clone().read_from(&stacks.workspace)?;
        // A comparison needs the stack several times, so a small one goes through the memory.
        let (sources, stack) = if options.is_compared && inputs.size() < MAX_KEPT_BYTES {
            let (sources, stack) = stacks.workspace.memory.load(&inputs);
            (sources, Some(stack))
        } else {
            (std::mem::take(&mut inputs.sources), None)
        };

        let is_peak = stacks.chosen.len() == 1;
        Ok(Self { index, sources, inputs, parsed: Mutex::new(stack), is_peak })
    }

    fn source_bytes(&self) -> usize {
        self.sources.all().map(|(_, source)| source.text.len()).sum()
    }
}

/// Checks some chosen stacks in order. Each is given by its index, with its loaded form if there is one. An error in
/// one stack does not affect the others.
pub(super) fn check(
    jobs: Vec<(usize, Option<Loaded>)>,
    stacks: &Stacks,
    options: Options,
) -> Report {
    let mut report = Report::default();
    let mut all = Vec::new();
    let count = jobs.len();
    for (index, loaded) in jobs {
        match LoadedStack::read(index, loaded, stacks, options) {
            Ok(stack) => all.push(stack),
            Err(error) => report.unreadable.push((index, error)),
        }
    }

    for batch in all.chunk_by_mut(can_share_batch) {
        let analyses = analyze(batch);
        for (stack, analysis) in batch.iter_mut().zip(analyses) {
            report.stacks.push(finish(stack, analysis, options));
        }
    }

    if let Some(progress) = options.progress {
        progress.step(count);
    }
    report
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
fn finish(stack: &mut LoadedStack, mut analysis: Analyzed, options: Options) -> StackReport {
    // The report does not quote a stack without findings, so there is nothing to mask.
    let is_clean = analysis.report.findings.is_empty() && analysis.report.silenced.is_empty();
    let clues = if options.show_secrets || is_clean && !options.is_compared {
        Clues::default()
    } else {
        Clues::of(&analysis.stack, &stack.inputs.environment)
    };

    let sources = std::mem::take(&mut stack.sources);
    let mut checked = StackReport::new(stack.index, &stack.inputs, sources, &mut analysis, clues);
    if options.is_compared {
        checked.drop_unproven(&stack.inputs.deploy, stack.inputs.tree());
    }

    if stack.is_peak && options.is_last {
        // Exiting also frees a tree faster than dropping it node by node.
        checked.analyzed = Some(analysis.into());
    }
    checked
}
