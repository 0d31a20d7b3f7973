//! The report of `check` for a terminal: the findings or their summary, the verdict, and suggested
//! commands.

mod causes;
mod corrections;
mod finding;
mod next;
mod notes;
mod repeated;
mod verdict;
mod words;

pub(crate) use causes::Quoted;
pub(super) use causes::{names, of as causes};
pub(crate) use corrections::Corrections;
pub(super) use verdict::sentence;

use std::io;

use termcolor::WriteColor;

use crate::analysis::not_checked::NotChecked;
use crate::output::CheckExtras;
use crate::output::Novelty;
use crate::output::human::notes::SharedNotes;
use crate::output::mark::{Ranked, ranked};
use crate::output::style::Style;
use crate::output::{CheckView, Checked, Mark, escaped, not_checked, place};
use crate::rules::framework::diagnostic::{Diagnostic, Severity};
use crate::rules::inventory::invalid_inventory;

/// The minimum and maximum width to which prose is wrapped.
const MIN_WIDTH: usize = 40;
const MAX_WIDTH: usize = 100;

/// Writes the findings or their summary, the verdict, the suggested commands, and what was not checked.
pub(super) fn write(
    report: CheckView,
    extras: Option<CheckExtras>,
    gaps: &NotChecked,
    out: &mut dyn WriteColor,
) -> io::Result<()> {
    let by_cause = causes::needs_summary(report);
    if by_cause {
        causes::write(report, extras, out)?;
    } else {
        findings(report, extras, out)?;
    }

    let labels = extras.map(|it| it.labels).unwrap_or_default();
    match extras.and_then(|it| it.novelty) {
        Some(novelty) => verdict::with_sign(report, novelty.verdict(report, labels), out)?,
        None if report.stacks.is_empty() && extras.is_some() => {
            verdict::with_sign(report, Novelty::default().verdict(report, labels), out)?;
        }
        None => verdict::write(report, gaps, by_cause, out)?,
    }
    if let Some(corrections) = extras.and_then(|it| it.corrections) {
        corrections.write(report.text_width(), out)?;
    }

    let commands = next::suggestions(report, extras, by_cause);
    next::write(report, &commands, out)?;
    if report.whole {
        not_checked::human_with_all_names(gaps, report.width, out)
    } else {
        not_checked::brief(gaps, report.width, commands.is_empty(), out)
    }
}

/// With more findings than this, notes are shown only in the full report.
const WITH_NOTES: usize = 4;

/// Whether findings are shown without their notes.
fn is_brief(report: CheckView) -> bool {
    if !causes::shortens(report) {
        return false;
    }

    let (_, findings) = causes::shown(report);
    findings > WITH_NOTES
}

/// A finding, and the indexes of the stack's other findings that are grouped with it.
struct FindingGroup<'a> {
    stack: &'a Checked<'a>,
    diagnostic: &'a Diagnostic,
    others: Vec<usize>,
    /// The stacks that have it, unless all users of its file do.
    only_in: Option<&'a str>,
    /// What a comment names to accept it.
    accepted_by: Option<&'a str>,
    /// Whether the change adds it.
    is_new: bool,
}

/// Returns the visible findings with their repetitions, the worst first.
fn finding_groups<'a>(
    report: CheckView<'a>,
    extras: Option<CheckExtras<'a>>,
) -> Vec<FindingGroup<'a>> {
    let groups = |(index, stack): (usize, &Checked)| {
        let marks = extras.and_then(|it| it.marks.get(index).copied()).unwrap_or_default();
        let all = stack.diagnostics;
        if report.whole {
            vec![Some(Vec::new()); all.len()]
        } else {
            repeated::groups_with_marks(all, marks)
        }
    };
    let mut groups: Vec<_> = report.stacks.iter().enumerate().map(groups).collect();

    let visible =
        ranked(report, extras).into_iter().filter(|it| it.finding.severity >= report.least);
    let finding_groups = visible.filter_map(|ranked| {
        let others = groups[ranked.stack_index][ranked.index].take()?;
        let Ranked { stack, finding, only_in, accepted_by, is_new, .. } = ranked;
        Some(FindingGroup { stack, diagnostic: finding, others, only_in, accepted_by, is_new })
    });
    finding_groups.collect()
}

/// Writes every visible finding, the worst first.
pub(super) fn findings(
    report: CheckView,
    extras: Option<CheckExtras>,
    out: &mut dyn WriteColor,
) -> io::Result<()> {
    let finding_groups = finding_groups(report, extras);
    let mut shared = SharedNotes::new(&finding_groups);
    let is_brief = is_brief(report);

    let mut needs_example = false;
    for group in finding_groups {
        let notes = if is_brief {
            group.only_in.map(Mark::note).into_iter().collect()
        } else {
            shared.take(&group)
        };
        finding::write(report, &group, &notes, out)?;
        writeln!(out)?;

        let Diagnostic { rule, severity, .. } = *group.diagnostic;
        needs_example |=
            rule == invalid_inventory::RULE.id && severity == invalid_inventory::RULE.severity;
    }

    if needs_example {
        writeln!(
            out,
            "An inventory looks like this:\n  {}\n",
            invalid_inventory::EXAMPLE.join("\n  ")
        )?;
    }

    if report.show.info {
        info(report, out)?;
    }
    Ok(())
}

/// Writes the findings below the reported severity, one line for each group.
fn info(report: CheckView, out: &mut dyn WriteColor) -> io::Result<()> {
    let mut has_written = false;
    for stack in report.stacks {
        let groups = stack.diagnostics.iter().zip(repeated::groups(stack.diagnostics));
        for (finding, others) in groups.filter(|(finding, _)| finding.severity < report.least) {
            let Some(others) = others else { continue };
            info_line(report, stack, finding, &others, out)?;
            has_written = true;
        }
    }
    if has_written { writeln!(out) } else { Ok(()) }
}

/// Writes `info: MESSAGE (FILE:LINE:COLUMN, RULE)`, and where the `others` of the group repeat it.
fn info_line(
    report: CheckView,
    stack: &Checked,
    finding: &Diagnostic,
    others: &[usize],
    out: &mut dyn WriteColor,
) -> io::Result<()> {
    let Diagnostic { span, severity, rule, .. } = *finding;
    let also = repeated::also(stack, finding, others);
    let also = also.map(|lines| format!(", {lines}")).unwrap_or_default();

    let name = escaped(&stack.sources.get(span.source).name);
    let (line, column) = place(stack.sources, span, span.start());
    let text = format!("{} ({name}:{line}:{column}, {rule}){also}", finding.message());
    let wrapped = words::wrapped(&format!("{severity}: "), &text, report.text_width());
    let after_severity = &wrapped[severity.word().len()..];

    out.set_color(&finding::color(severity))?;
    write!(out, "{severity}")?;
    out.reset()?;
    Style::Prose.write_line(after_severity, out)
}

impl CheckView<'_> {
    /// Returns the width to which prose is wrapped.
    fn text_width(self) -> usize {
        if self.width == usize::MAX { self.width } else { self.width.clamp(MIN_WIDTH, MAX_WIDTH) }
    }

    /// Returns whether some findings are only counted because their severity is too low.
    fn leaves_out_info(self) -> bool {
        let mut all = self.stacks.iter().flat_map(|it| it.diagnostics);
        !self.show.info && all.any(|it| it.severity < self.least)
    }
}

/// Counts the findings of one severity.
fn count<'a>(all: impl IntoIterator<Item = &'a Diagnostic>, severity: Severity) -> usize {
    all.into_iter().filter(|it| it.severity == severity).count()
}

/// Returns the display names of the files of the stack with index `number`.
fn files(report: CheckView, number: usize) -> Vec<String> {
    let first = || report.stacks.get(number)?.sources.all().next().map(|(_, it)| it.name.clone());
    let about = report.about.get(number);
    about.map_or_else(|| first().into_iter().collect(), |it| it.files.clone())
}
