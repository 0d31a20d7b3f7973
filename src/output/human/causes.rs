//! A summary for reports about many findings or stacks. A few findings are all listed. Of many, it lists those that stop a
//! deploy or break something, counts the others by rule, and names the stacks with the most.

use indexmap::IndexMap;
use rustc_hash::FxHashMap;
use std::collections::BTreeMap;
use std::io;
use swarm_plan_core::plural;

use termcolor::WriteColor;

use crate::output::CheckExtras;
use crate::output::human::finding::color;
use crate::output::human::{MAX_WIDTH, count, files, repeated, words};
use crate::output::mark::{Ranked, ranked};
use crate::output::style::Style;
use crate::output::{CheckView, Checked, escaped, place, text};
use crate::rules;
use crate::rules::framework::diagnostic::{Diagnostic, Severity};
use crate::rules::framework::rule::Harm;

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
pub(super) fn shortens(report: CheckView) -> bool {
    report.again.is_some() && !report.whole
}

/// Returns the number of stacks with visible findings, and the total number of these findings.
pub(super) fn shown(report: CheckView) -> (usize, usize) {
    counts(report).fold((0, 0), |(stacks, all), it| (stacks + 1, all + it))
}

/// Returns the number of visible findings for each stack that has any.
fn counts(report: CheckView<'_>) -> impl Iterator<Item = usize> {
    // A group of repeated findings counts as one.
    let of_stack = move |stack: &Checked| {
        let groups = repeated::groups(stack.diagnostics).into_iter().zip(stack.diagnostics);
        groups.filter(|(group, it)| group.is_some() && it.severity >= report.least).count()
    };
    report.stacks.iter().map(of_stack).filter(|it| *it > 0)
}

pub(super) fn write(
    report: CheckView,
    extras: Option<CheckExtras>,
    out: &mut dyn WriteColor,
) -> io::Result<()> {
    let names = names(report, extras);
    let quoted = Quoted::of(report);
    let mut all = ranked(report, extras);
    all.retain(|it| it.finding.severity >= report.least || report.show.info);

    let mut sections: IndexMap<&str, Vec<Ranked>> = IndexMap::new();
    for it in all {
        sections.entry(heading(it)).or_default().push(it);
    }

    for (heading, found) in sections {
        Style::Strong.write_line(heading, out)?;
        section(report, &names, quoted, found, out)?;
        writeln!(out)?;
    }

    let has_table = report.show.stacks || quoted == Quoted::Failures;
    if has_table && report.stacks.len() > 1 { stacks(report, &names, out) } else { Ok(()) }
}

/// Writes the messages of the findings under one heading that can be quoted, and counts the others by rule.
fn section(
    report: CheckView,
    names: &[String],
    quoted: Quoted,
    found: Vec<Ranked>,
    out: &mut dyn WriteColor,
) -> io::Result<()> {
    let mut listed: IndexMap<_, Vec<Ranked>> = IndexMap::new();
    let mut counted = Vec::new();
    for ranked in found {
        // Findings that read the same share an entry.
        let finding = ranked.finding;
        let key = (finding.rule, finding.severity, finding.message.as_str(), ranked.only_in);
        let has_room = || listed.len() < MOST_LISTED || listed.contains_key(&key);
        if quoted.includes(ranked.harm, finding.severity) && has_room() {
            listed.entry(key).or_default().push(ranked);
        } else {
            counted.push(ranked);
        }
    }

    listed.values().try_for_each(|it| message(report, it, out))?;
    causes(report, names, &counted, out)
}

/// The findings whose messages a report can show. Their secrets must be located first.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Quoted {
    All,
    /// Those of at least this severity.
    From(Severity),
    /// The errors and warnings that stop a deploy or break something.
    Failures,
}

impl Quoted {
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

    /// Whether such a finding is among them.
    pub(crate) fn includes(self, harm: Harm, severity: Severity) -> bool {
        match self {
            Self::All => true,
            Self::From(least) => severity >= least,
            Self::Failures => harm >= Harm::Failure && severity >= Severity::Warning,
        }
    }
}

fn heading(it: Ranked) -> &'static str {
    match (it.finding.severity, it.harm) {
        (Severity::Hint, _) => "HINTS",
        (Severity::Info, _) => "INFO",
        (_, Harm::Refusal) => "STOPS THE DEPLOY",
        (_, Harm::Failure) => "BREAKS OR LOSES DATA",
        (_, Harm::Exposure) => "EXPOSED",
        (Severity::Error, Harm::Other) => "OTHER ERRORS",
        (Severity::Warning, Harm::Other) => "OTHER WARNINGS",
    }
}

/// Writes the message that some findings share, their places and their rule.
fn message(report: CheckView, found: &[Ranked], out: &mut dyn WriteColor) -> io::Result<()> {
    let Some(it) = found.first() else { return Ok(()) };
    let Diagnostic { severity, rule, .. } = it.finding;
    let places =
        locations(report, &found.iter().map(|it| (it.stack_index, it.finding)).collect::<Vec<_>>());
    let only_in = it.only_in.map(|it| format!(" in {it}")).unwrap_or_default();
    let width = report.text_width();

    write!(out, "  ")?;
    out.set_color(&color(*severity))?;
    write!(out, "{severity}")?;
    out.reset()?;
    let message = format!(": {}", escaped(it.finding.message()));
    Style::Prose.write_line(&text::wrap_to(&message, 2 + severity.word().len(), 4, width), out)?;

    let places = words::wrapped("    ", &(places + &only_in), width.min(MAX_WIDTH));
    let end = places.lines().next_back().unwrap_or_default().chars().count();
    let gap = if end + 2 + rule.len() <= width.min(MAX_WIDTH) { "  " } else { "\n    " };
    Style::Dim.write_line(&format!("{places}{gap}{}", escaped(rule)), out)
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
    names: &[String],
    findings: &[Ranked],
    out: &mut dyn WriteColor,
) -> io::Result<()> {
    const MIN_COUNT_WIDTH: usize = 4;

    let causes = by_rule(findings);
    let width = findings.len().to_string().len().max(MIN_COUNT_WIDTH);
    // List every rule with errors, because each error fails the command.
    let with_errors =
        causes.iter().filter(|(_, found)| worst_severity(found) == Some(Severity::Error));
    let most = with_errors.count() + MOST;

    for (rule, found) in causes.iter().take(most) {
        let title = rules::find(rule).map_or(*rule, |it| it.rule.summary);
        let lead = format!("{:>width$}  ", found.len());
        writeln!(out, "{}", words::wrapped(&lead, title, report.text_width()))?;

        let places = match worst_severity(found) {
            Some(Severity::Error) => format!("{rule} (error): {}", locations(report, found)),
            _ if found.len() <= plural::NAMED => format!("{rule}: {}", locations(report, found)),
            _ => format!("{rule}: {}", places(report, names, found)),
        };
        let lead = " ".repeat(width + 2);
        // The list can be very long, so it is wrapped in a pipe too.
        Style::Dim
            .write_line(&words::wrapped(&lead, &places, report.text_width().min(MAX_WIDTH)), out)?;
    }

    if causes.len() > most {
        writeln!(out, "{:width$}  and {} more", "", causes.len() - most)?;
    }
    Ok(())
}

/// The most places in one file that a summary lists for a rule with many findings.
const PLACES_IN_FILE: usize = 3;

/// Returns the number of the line in which a finding starts.
fn line(stack: &Checked, finding: &Diagnostic) -> usize {
    let (line, _) = place(stack.sources, finding.span, finding.span.start());
    line
}

/// The first lines with a finding in each file, which a terminal or an editor can open.
fn locations(report: CheckView, found: &[(usize, &Diagnostic)]) -> String {
    let location = |(index, finding): &(usize, &Diagnostic)| {
        let stack = &report.stacks[*index];
        (stack.sources.get(finding.span.source).name.as_str(), line(stack, finding))
    };
    let mut locations: Vec<_> = found.iter().map(location).collect();
    locations.dedup();

    let by_file = locations.chunk_by(|(left, _), (right, _)| left == right);
    let most = if locations.len() <= FINDINGS { FINDINGS } else { PLACES_IN_FILE };
    let first = by_file.flat_map(|it| it.iter().take(most));
    let shown: Vec<_> = first.map(|(file, line)| format!("{file}:{line}")).collect();
    match locations.len() - shown.len() {
        0 => shown.join(", "),
        more => format!("{} and {more} more", shown.join(", ")),
    }
}

/// Returns a short list of where a rule has findings: stack names, or lines if there is only one
/// stack.
fn places(report: CheckView, names: &[String], found: &[(usize, &Diagnostic)]) -> String {
    let file = found.first().map(|(_, finding)| finding.span.source);
    let is_one_file = found.iter().all(|(_, finding)| Some(finding.span.source) == file);
    let place = |(at, it): &(usize, &Diagnostic)| match report.stacks {
        [stack] if is_one_file => line(stack, it).to_string(),
        [stack] => format!("{}:{}", stack.sources.get(it.span.source).name, line(stack, it)),
        _ => names[*at].clone(),
    };

    // The findings are sorted by stack and line, so duplicates are adjacent.
    let mut places: Vec<_> = found.iter().map(place).collect();
    places.dedup();

    let word = match (report.stacks, places.len()) {
        ([_], 1) if is_one_file => "line ",
        ([_], _) if is_one_file => "lines ",
        _ => "",
    };
    format!("{word}{}", text::few(&places))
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
fn by_rule<'a>(findings: &[Ranked<'a>]) -> Vec<(&'static str, Vec<InStack<'a>>)> {
    let mut groups: BTreeMap<_, Vec<InStack>> = BTreeMap::new();
    for &Ranked { finding, stack_index, .. } in findings {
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

/// Returns a row for each stack with findings to show, the worst first.
fn stack_rows(report: CheckView, names: &[String]) -> Vec<StackRow> {
    let least = if report.show.stacks || report.show.info { Severity::Hint } else { report.least };

    let mut rows = Vec::new();
    for (stack, name) in report.stacks.iter().zip(names) {
        if stack.diagnostics.iter().any(|it| it.severity >= least) {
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
fn stacks(report: CheckView, names: &[String], out: &mut dyn WriteColor) -> io::Result<()> {
    const MIN_NAME_ROOM: usize = 10;

    let rows = stack_rows(report, names);
    let most = if report.show.stacks { rows.len() } else { MOST };
    let (shown, rest) = rows.split_at(rows.len().min(most));

    let name_room = report.width.saturating_sub(COUNTS).max(MIN_NAME_ROOM);
    let cut_names: Vec<_> = shown.iter().map(|row| words::cut(&row.name, name_room)).collect();
    let longest = cut_names.iter().map(|name| name.chars().count()).max().unwrap_or_default();
    let width = longest.max("STACK".len());

    Style::Dim.write_line(&format!("{:width$}  ERRORS  WARNINGS  INFO", "STACK"), out)?;
    for (row, name) in shown.iter().zip(&cut_names) {
        let [errors, warnings, info] = row.counts;
        Style::Strong.write(&text::padded(name, width), out)?;
        writeln!(out, "  {errors:6}  {warnings:8}  {info:4}")?;
    }
    if !rest.is_empty() {
        writeln!(out, "and {} (--show stacks)", plural::count(rest.len(), "more stack"))?;
    }
    writeln!(out)
}
