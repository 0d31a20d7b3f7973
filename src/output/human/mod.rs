//! The report of `check` for a terminal: the findings, the verdict, and what was not checked.

mod block;
mod causes;

pub(crate) use causes::QuotableFindings;
pub(super) use causes::{names, of as causes};

use std::cmp::Reverse;
use std::io;

use rustc_hash::FxHashMap;
use termcolor::WriteColor;

use crate::analysis::not_checked::NotChecked;
use crate::output::finding::{
    FindingBlock, Snippet, drop_repeated_notes, other_occurrences, repetitions,
};
use crate::output::mark::{RankedFinding, ranked};
use crate::output::summary::{CheckSummary, is_listed};
use crate::output::text::MAX_PROSE_WIDTH;
use crate::output::{CheckExtras, CheckView, not_checked};
use crate::rules::framework::assumption::Assumption;
use crate::rules::framework::diagnostic::{Diagnostic, Severity};
use crate::rules::framework::rule::Stops;
use crate::rules::inventory::invalid_inventory;

/// Writes the whole report.
pub(super) fn write(
    report: CheckView,
    extras: Option<CheckExtras>,
    gaps: &NotChecked,
    out: &mut dyn WriteColor,
) -> io::Result<()> {
    let is_shortened = causes::needs_summary(report);
    if is_shortened {
        causes::write(report, extras, out)?;
    } else {
        findings(report, extras, out)?;
    }

    let has_several = report.stacks.len() > 1;
    // `--show all` includes `--show stacks`, but a table with one row would only repeat the verdict.
    let wants_table = report.show.stacks && (has_several || !report.whole);
    if wants_table
        || is_shortened && has_several && QuotableFindings::of(report) == QuotableFindings::Failures
    {
        causes::stacks(report, &names(report, extras), out)?;
    }

    let mut summary = CheckSummary::of(report, extras);
    summary.add_tips(report, extras, is_shortened);
    // The summary of a long report can list many names, so it is wrapped in a pipe too.
    let width = if is_shortened { report.width.min(MAX_PROSE_WIDTH) } else { report.width };
    summary.write(width, out)?;

    if report.whole {
        not_checked::human_with_all_names(gaps, report.width, out)
    } else {
        not_checked::human(gaps, report.width, out)
    }
}

/// Returns all findings in the order of a report without headings, where errors come before warnings.
pub(super) fn by_severity<'a>(
    report: CheckView<'a>,
    extras: Option<CheckExtras<'a>>,
) -> Vec<RankedFinding<'a>> {
    let mut all = ranked(report, extras);
    all.sort_by_key(|it| {
        let severity = it.finding.severity;
        Reverse((severity.min(Severity::Warning), it.is_new, severity))
    });
    all
}

/// A finding, and the others in its file that repeat the problem.
struct FindingGroup<'a> {
    first: RankedFinding<'a>,
    others: Vec<RankedFinding<'a>>,
}

impl<'a> FindingGroup<'a> {
    /// Returns the block of the group, and the snippet if it is printed in full.
    fn layout(&self, report: CheckView<'a>) -> (FindingBlock, Option<Snippet<'a>>) {
        let RankedFinding { stack, finding, .. } = self.first;
        let is_compact = finding.severity < report.least;
        let mut block =
            if is_compact { self.first.compact_block() } else { self.first.full_block() };

        // Each intentional change needs its own ignore comment, and often its own command.
        if !block.ignore_comments.is_empty() {
            block.absorb(self.others.iter().map(RankedFinding::compact_block));
        }

        if self.first.is_line_deleted() {
            block
                .notes
                .extend(self.others.iter().map(|it| format!("Also, {}.", it.finding.message)));
            return (block, None);
        }

        let indexes: Vec<_> = self.others.iter().map(|it| it.index).collect();
        let occurrences = other_occurrences(stack, finding, &indexes);
        if is_compact {
            block
                .pinned_notes
                .extend(occurrences.map(|it| format!("The same problem is also in {it}.")));
            return (block, None);
        }
        (block, Some(Snippet::new(report, stack, finding, occurrences)))
    }
}

/// Returns the listed findings with their repetitions, the most serious first.
fn finding_groups<'a>(
    report: CheckView<'a>,
    extras: Option<CheckExtras<'a>>,
) -> Vec<FindingGroup<'a>> {
    let mut listed = by_severity(report, extras);
    listed.retain(|it| is_listed(it.finding.severity, report));
    let by_position: FxHashMap<_, _> =
        listed.iter().map(|it| ((it.stack_index, it.index), *it)).collect();

    let mut repeated = FxHashMap::default();
    for (stack_index, stack) in report.stacks.iter().enumerate() {
        let marks = extras.and_then(|it| it.marks.get(stack_index).copied()).unwrap_or_default();
        for (first, others) in repetitions(stack.diagnostics, marks) {
            repeated.insert((stack_index, first), others);
        }
    }

    let groups = listed.into_iter().filter_map(|first| {
        if report.whole && first.finding.severity >= report.least {
            return Some(FindingGroup { first, others: Vec::new() });
        }
        let others = repeated.get(&(first.stack_index, first.index))?.iter();
        let others = others.filter_map(|index| by_position.get(&(first.stack_index, *index)));
        Some(FindingGroup { first, others: others.copied().collect() })
    });
    groups.collect()
}

/// Writes every listed finding, the most serious first.
pub(super) fn findings(
    report: CheckView,
    extras: Option<CheckExtras>,
    out: &mut dyn WriteColor,
) -> io::Result<()> {
    let mut blocks: Vec<_> =
        finding_groups(report, extras).iter().map(|it| it.layout(report)).collect();
    if !report.whole {
        // Under a finding of another rule, the same note explains something else.
        let mut by_rule: FxHashMap<_, Vec<&mut FindingBlock>> = FxHashMap::default();
        for (block, _) in &mut blocks {
            by_rule.entry(block.rule).or_default().push(block);
        }
        by_rule.into_values().for_each(drop_repeated_notes);
    }

    state_base_assumption_once(blocks.iter_mut().map(|(block, _)| block));

    for (block, snippet) in &blocks {
        match snippet {
            Some(snippet) => block.write_with(snippet, out)?,
            None => block.write(report.width, out)?,
        }
        writeln!(out)?;
    }

    let invalid = (Some(invalid_inventory::RULE.id), invalid_inventory::RULE.severity);
    if blocks.iter().any(|(it, _)| (it.rule, it.severity) == invalid) {
        writeln!(
            out,
            "An inventory looks like this:\n  {}\n",
            invalid_inventory::EXAMPLE.join("\n  ")
        )?;
    }
    Ok(())
}

/// Keeps only the first note that the previous version is assumed to be deployed. It applies to the whole change.
fn state_base_assumption_once<'a>(blocks: impl Iterator<Item = &'a mut FindingBlock>) {
    let Some(assumption) = Assumption::BaseRuns.note(Stops::Nothing) else { return };
    for block in blocks.filter(|it| it.pinned_notes.contains(&assumption)).skip(1) {
        block.pinned_notes.retain(|it| *it != assumption);
    }
}

/// Counts the findings of one severity.
fn count<'a>(all: impl IntoIterator<Item = &'a Diagnostic>, severity: Severity) -> usize {
    all.into_iter().filter(|it| it.severity == severity).count()
}

/// Returns the display names of the files of the stack with index `number`.
pub(super) fn files(report: CheckView, number: usize) -> Vec<String> {
    let first = || report.stacks.get(number)?.sources.all().next().map(|(_, it)| it.name.clone());
    let about = report.about.get(number);
    about.map_or_else(|| first().into_iter().collect(), |it| it.files.clone())
}
