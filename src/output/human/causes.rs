//! A summary for reports about many findings or stacks. A few findings are all listed. Of many, it lists those that stop a
//! deploy or break something, counts the others by rule, and names the stacks with the most.

use indexmap::IndexMap;
use rustc_hash::{FxHashMap, FxHashSet};
use std::collections::BTreeMap;
use std::io;
use swarm_plan_core::plural;

use termcolor::WriteColor;

use crate::output::CheckExtras;
use crate::output::finding::{
    FindingBlock, FindingLocation, HelpLine, fold, group_by_remedy, repetitions,
};
use crate::output::human::{count, files};
use crate::output::mark::{RankedFinding, ranked};
use crate::output::style::Style;
use crate::output::{CheckView, Checked, escaped, text};
use crate::rules;
use crate::rules::framework::diagnostic::{Diagnostic, Severity};
use crate::rules::framework::rule::Impact;

/// A report is summarized if more than `STACKS` stacks have findings, or if it has more than
/// `FINDINGS` findings.
const STACKS: usize = 3;
const FINDINGS: usize = 20;

/// The maximum number of stacks, and of rules under one heading, in a summary. Errors are never left
/// out.
const MOST: usize = 10;

/// The maximum number of messages under one heading. The other findings are counted by rule.
const MOST_LISTED: usize = 30;

/// The width of the three counts after a stack's name.
const COUNTS: usize = "  ERRORS  WARNINGS  INFO".len();

/// Returns whether the report has too many findings to show each one.
pub(super) fn needs_summary(report: CheckView) -> bool {
    let mut stacks = 0;
    let mut findings = 0;
    shortens(report)
        && counts(report).any(|count| {
            stacks += 1;
            findings += count;
            stacks > STACKS || findings > FINDINGS
        })
}

/// Returns whether the report may be shortened. That requires a command that can show the rest.
fn shortens(report: CheckView) -> bool {
    report.again.is_some() && !report.whole
}

/// Returns the number of visible findings for each stack that has any.
fn counts(report: CheckView<'_>) -> impl Iterator<Item = usize> {
    // A group of repeated findings counts as one.
    let of_stack = move |stack: &Checked| {
        let groups = repetitions(stack.diagnostics, &[]);
        groups
            .iter()
            .filter(|(first, _)| stack.diagnostics[*first].severity >= report.least)
            .count()
    };
    report.stacks.iter().map(of_stack).filter(|it| *it > 0)
}

/// Writes the findings under a heading for each kind of impact.
pub(super) fn write(
    report: CheckView,
    extras: Option<CheckExtras>,
    out: &mut dyn WriteColor,
) -> io::Result<()> {
    let quoted = QuotableFindings::of(report);
    let mut all = ranked(report, extras);
    all.retain(|it| it.finding.severity >= report.least || report.show.info);

    let mut sections: IndexMap<&str, Vec<RankedFinding>> = IndexMap::new();
    for it in all {
        sections.entry(heading(it)).or_default().push(it);
    }

    for (heading, found) in sections {
        Style::Strong.write_line(heading, out)?;
        section(report, quoted, found, out)?;
        writeln!(out)?;
    }
    Ok(())
}

/// Writes the messages of the findings under one heading that can be quoted, and counts the others by rule.
fn section(
    report: CheckView,
    quoted: QuotableFindings,
    found: Vec<RankedFinding>,
    out: &mut dyn WriteColor,
) -> io::Result<()> {
    let (quotable, mut counted): (Vec<_>, Vec<_>) =
        found.into_iter().partition(|it| quoted.includes(it.harm, it.finding.severity));

    let mut messages = FxHashSet::default();
    let mut listed = Vec::new();
    for ranked in quotable {
        let key = (ranked.finding.message.as_str(), ranked.only_in);
        if messages.len() < MOST_LISTED || messages.contains(&key) {
            messages.insert(key);
            listed.push(ranked);
        } else {
            counted.push(ranked);
        }
    }

    // One habit can cause a warning in every stack, so those with the same remedy share a block.
    let (warnings, others): (Vec<RankedFinding>, Vec<_>) = listed
        .iter()
        .partition(|it| it.finding.severity == Severity::Warning && it.only_in.is_none());
    let warnings = group_by_remedy(warnings.into_iter().map(|it| it.compact_block()), false);
    let others = others.into_iter().map(|it| (it.only_in, it.compact_block()));

    let mut explained_rules = FxHashSet::default();
    let blocks = others.chain(warnings.into_iter().map(|it| (None, it)));
    let blocks = blocks.map(|(only_in, mut block)| {
        // Only the first finding of each rule shows its help.
        if !explained_rules.insert(block.rule) {
            block.help.clear();
        }
        (only_in, block)
    });
    fold(blocks).iter().try_for_each(|(_, block)| block.write(report.width, out))?;
    causes(report, &counted, out)
}

/// The findings whose messages a report can show. Their secrets must be located first.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum QuotableFindings {
    All,
    /// Those of at least this severity.
    From(Severity),
    /// The errors and warnings that stop a deploy or break something.
    Failures,
}

impl QuotableFindings {
    /// Decides for the report in a terminal.
    pub(in crate::output) fn of(report: CheckView) -> Self {
        let all = report.stacks.iter().flat_map(|it| it.diagnostics);
        if !needs_summary(report) {
            Self::All
        } else if all.filter(|it| it.severity >= report.least).count() <= FINDINGS {
            Self::From(report.least)
        } else {
            Self::Failures
        }
    }

    /// Whether the report might print the message or the help of such a finding.
    pub(crate) fn needs_masking(self, harm: Impact, severity: Severity) -> bool {
        severity == Severity::Error || self.includes(harm, severity)
    }

    /// Whether such a finding is among them.
    fn includes(self, harm: Impact, severity: Severity) -> bool {
        match self {
            Self::All => true,
            Self::From(least) => severity >= least,
            Self::Failures => harm >= Impact::Failure && severity >= Severity::Warning,
        }
    }
}

fn heading(it: RankedFinding) -> &'static str {
    match (it.finding.severity, it.harm) {
        (Severity::Hint, _) => "HINTS",
        (Severity::Info, _) => "INFO",
        (_, Impact::Refusal) => "STOPS THE DEPLOY",
        (_, Impact::Failure) => "OUTAGES AND DATA LOSS",
        (_, Impact::Exposure) => "SECURITY",
        (Severity::Error, Impact::Other) => "OTHER ERRORS",
        (Severity::Warning, Impact::Other) => "OTHER WARNINGS",
    }
}

/// Groups the findings of one severity by rule, the largest group first. Each finding comes with
/// the index of its stack.
pub(in crate::output) fn of(
    report: CheckView<'_>,
    severity: Severity,
) -> Vec<(&'static str, Vec<(usize, &Diagnostic)>)> {
    let mut causes: BTreeMap<&str, Vec<(usize, &Diagnostic)>> = BTreeMap::new();
    for (at, stack) in report.stacks.iter().enumerate() {
        for finding in stack.diagnostics.iter().filter(|it| it.severity == severity) {
            causes.entry(finding.rule).or_default().push((at, finding));
        }
    }
    let mut causes: Vec<_> = causes.into_iter().collect();
    causes.sort_by_key(|(_, found)| std::cmp::Reverse(found.len()));
    causes
}

/// Writes an entry for each rule of the findings, the worst first.
fn causes(
    report: CheckView,
    findings: &[RankedFinding],
    out: &mut dyn WriteColor,
) -> io::Result<()> {
    let causes = by_rule(findings);
    // List every rule with errors, because each error fails the command.
    let with_errors =
        causes.iter().filter(|(_, found)| worst_severity(found) == Some(Severity::Error));
    let most = with_errors.count() + MOST;

    for (rule, found) in causes.iter().take(most) {
        rule_block(report, rule, found).write(report.width, out)?;
    }

    if causes.len() > most {
        writeln!(out, "and findings from {}", plural::count(causes.len() - most, "more rule"))?;
    }
    Ok(())
}

/// Returns one block for all findings of a rule, with the title of the rule as its message.
fn rule_block(report: CheckView, rule: &'static str, found: &[InStack]) -> FindingBlock {
    let severity = worst_severity(found).unwrap_or(Severity::Hint);
    let title = rules::find(rule).map_or(rule, |it| it.rule.summary);
    let message = format!("{title} ({})", plural::count(found.len(), "finding"));

    let location =
        |(stack, it): &InStack| FindingLocation::of(report.stacks[*stack].sources, it.span);
    let limit = if severity == Severity::Error { found.len() } else { plural::NAMED };
    let first_error = found.iter().find(|(_, it)| it.severity == Severity::Error);
    FindingBlock {
        rule: Some(rule),
        locations: found.iter().take(limit).map(location).collect(),
        omitted_locations: found.len().saturating_sub(limit),
        help: first_error.iter().flat_map(|(_, it)| it.help_lines()).map(HelpLine::new).collect(),
        ..FindingBlock::new(severity, message)
    }
}

/// Returns a label for each stack: that of `extras`, or else its name, or its first file if the name is not unique.
pub(in crate::output) fn names(report: CheckView, extras: Option<CheckExtras>) -> Vec<String> {
    if let Some(extras) = extras {
        return extras.labels.iter().map(|&it| it.to_owned()).collect();
    }

    let mut named: FxHashMap<&str, usize> = FxHashMap::default();
    for about in report.about {
        *named.entry(&about.name).or_default() += 1;
    }
    let name = |it: usize| match report.about.get(it) {
        Some(about) if named.get(about.name.as_str()) == Some(&1) => about.name.clone(),
        _ => files(report, it).into_iter().next().unwrap_or_default(),
    };
    (0..report.stacks.len()).map(name).collect()
}

/// A finding, after the index of its stack.
type InStack<'a> = (usize, &'a Diagnostic);

/// Groups findings by their rule. The most severe group comes first, and of equally severe ones the largest.
fn by_rule<'a>(findings: &[RankedFinding<'a>]) -> Vec<(&'static str, Vec<InStack<'a>>)> {
    let mut groups: BTreeMap<_, Vec<InStack>> = BTreeMap::new();
    for &RankedFinding { finding, stack_index, .. } in findings {
        groups.entry(finding.rule).or_default().push((stack_index, finding));
    }

    let mut groups: Vec<_> = groups.into_iter().collect();
    groups.sort_by_key(|(_, found)| std::cmp::Reverse((worst_severity(found), found.len())));
    groups
}

fn worst_severity(found: &[InStack]) -> Option<Severity> {
    found.iter().map(|(_, finding)| finding.severity).max()
}

/// A row in the table of stacks.
struct StackRow {
    name: String,
    /// The numbers of errors, of warnings and of milder findings.
    counts: [usize; 3],
}

/// Returns a row for each stack with findings to show, or for all with `--show stacks`. The worst comes first.
fn stack_rows(report: CheckView, names: &[String]) -> Vec<StackRow> {
    let least = if report.show.info { Severity::Hint } else { report.least };

    let mut rows = Vec::new();
    for (stack, name) in report.stacks.iter().zip(names) {
        if report.show.stacks || stack.diagnostics.iter().any(|it| it.severity >= least) {
            let [hints, info, warnings, errors] =
                Severity::ALL.map(|severity| count(stack.diagnostics, severity));
            let counts = [errors, warnings, info + hints];
            rows.push(StackRow { name: escaped(name).into_owned(), counts });
        }
    }

    rows.sort_by(|a, b| b.counts.cmp(&a.counts).then_with(|| a.name.cmp(&b.name)));
    rows
}

/// Writes a table with the number of findings per stack, the worst stack first.
pub(super) fn stacks(
    report: CheckView,
    names: &[String],
    out: &mut dyn WriteColor,
) -> io::Result<()> {
    const MIN_NAME_ROOM: usize = 10;

    let rows = stack_rows(report, names);
    let most = if report.show.stacks { rows.len() } else { MOST };
    let (shown, rest) = rows.split_at(rows.len().min(most));

    let name_room = report.width.saturating_sub(COUNTS).max(MIN_NAME_ROOM);
    let cut_names: Vec<_> = shown.iter().map(|row| text::cut(&row.name, name_room)).collect();
    let longest = cut_names.iter().map(|name| name.chars().count()).max().unwrap_or_default();
    let width = longest.max("STACK".len());

    Style::Dim.write_line(&format!("{:width$}  ERRORS  WARNINGS  INFO", "STACK"), out)?;
    for (row, name) in shown.iter().zip(&cut_names) {
        let [errors, warnings, info] = row.counts;
        Style::Strong.write(&text::padded(name, width), out)?;
        writeln!(out, "  {errors:6}  {warnings:8}  {info:4}")?;
    }
    if !rest.is_empty() {
        writeln!(
            out,
            "and {} (use --show stacks to list all)",
            plural::count(rest.len(), "more stack")
        )?;
    }
    writeln!(out)
}
