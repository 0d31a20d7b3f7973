//! The report of `check` as a pull request comment: the verdict, a table of findings, and collapsed
//! details.

use std::io;

use termcolor::{NoColor, WriteColor};

use crate::analysis::not_checked::NotChecked;
use crate::output::CheckExtras;
use crate::output::finding::RemarkLine;
use crate::output::human::{by_severity, causes, findings, names};
use crate::output::links::WebLinks;
use crate::output::mark::RankedFinding;
use crate::output::markdown::{MarkdownComment, block, code, folded, with_code};
use crate::output::not_checked;
use crate::output::summary::{CheckSummary, finding_counts};
use crate::output::text::few;
use crate::output::{CheckView, Checked, Show, WIDTH, place};
use crate::rules;
use crate::rules::framework::diagnostic::{Diagnostic, Severity};

/// With more findings than this, the table has one row per rule.
const MOST: usize = 20;

/// Writes the comment. Many findings are summarized by cause, with the full list folded below.
pub(super) fn write(
    report: CheckView,
    extras: Option<CheckExtras>,
    gaps: &NotChecked,
    out: &mut dyn WriteColor,
) -> io::Result<()> {
    let (reported, mild): (Vec<_>, Vec<_>) =
        by_severity(report, extras).into_iter().partition(|it| it.finding.severity >= report.least);

    let CheckSummary { status, verdict, details } = CheckSummary::of(report, extras);
    let mut comment = MarkdownComment::default();
    comment.close(&format!("### {} {}\n", status.emoji(), with_code(&verdict)));
    for sentence in details {
        comment.add(&format!("\n{}\n", with_code(&sentence)));
    }

    if reported.len() > MOST {
        table(&by_cause(report, extras), &mut comment);
        fold("All errors and warnings", &rows(report, &reported), &mut comment);
    } else if !reported.is_empty() {
        table(&rows_with(report, &reported, true, WebLinks::default()), &mut comment);
    }
    if !reported.is_empty() {
        add_details(report, extras, &mut comment)?;
    }

    let title = finding_counts(mild.iter().map(|it| it.finding.severity));
    fold(&title, &rows(report, &mild), &mut comment);
    comment.close(&not_checked::markdown(gaps));
    write!(out, "{}", comment.into_text())
}

/// Adds the findings as a terminal shows them, collapsed.
fn add_details(
    report: CheckView,
    extras: Option<CheckExtras>,
    comment: &mut MarkdownComment,
) -> io::Result<()> {
    let mut page = NoColor::new(Vec::new());
    findings(CheckView { show: Show::default(), width: WIDTH, ..report }, extras, &mut page)?;

    let page = String::from_utf8_lossy(page.get_ref());
    if !comment.add(&folded("Details", &block(&page))) {
        comment.close("\nThe details are too long for a comment.\n");
    }
    Ok(())
}

/// Adds a table of all findings to the comment about a change. Their secrets must be masked.
pub(super) fn add_findings(
    report: CheckView,
    title: &str,
    is_folded: bool,
    links: WebLinks,
    comment: &mut MarkdownComment,
) {
    let found = by_severity(report, None);
    if is_folded {
        fold(title, &rows_with(report, &found, false, links), comment);
    } else {
        comment.add(&format!("\n{title}\n"));
        table(&rows_with(report, &found, true, links), comment);
    }
}

/// The header rows of every table.
const HEAD: &str = "| Severity | Problem | Location |\n|---|---|---|\n";

fn table(rows: &[String], comment: &mut MarkdownComment) {
    comment.add(&format!("\n{HEAD}"));
    comment.add_all(rows, |count| format!("| | and {count} more | |\n"));
}

/// Adds a collapsed table, halving the number of rows until it fits in the comment.
fn fold(title: &str, lines: &[String], comment: &mut MarkdownComment) {
    let mut shown = lines.len();
    while shown > 0 {
        let rest = lines.len() - shown;
        let more = if rest > 0 { format!("\nand {rest} more\n") } else { String::new() };
        if comment.add(&folded(title, &format!("{HEAD}{}{more}", lines[..shown].concat()))) {
            return;
        }
        shown /= 2;
    }
}

/// A row for each finding.
fn rows(report: CheckView, found: &[RankedFinding]) -> Vec<String> {
    rows_with(report, found, false, WebLinks::default())
}

/// Like [`rows`]. If they `have_help`, the rule and the help follow the message.
fn rows_with(
    report: CheckView,
    found: &[RankedFinding],
    have_help: bool,
    links: WebLinks,
) -> Vec<String> {
    let row = |ranked: &RankedFinding| {
        let RankedFinding { stack, finding, .. } = ranked;
        let mut parts = vec![with_code(finding.message())];
        if have_help {
            parts[0] = format!("{} {}", parts[0], code(finding.rule));
            parts.extend(ranked.compact_block().remarks().iter().map(RemarkLine::markdown));
        }

        let (number, _) = place(stack.sources, finding.span, finding.span.start());
        let location = code(&line(report, stack, finding));
        let location = links.to(&report.path(stack, finding.span), number, location);
        format!("| {} | {} | {location} |\n", finding.severity, parts.join("<br>"))
    };
    found.iter().map(row).collect()
}

/// Returns a row for each rule that has findings.
fn by_cause(report: CheckView, extras: Option<CheckExtras>) -> Vec<String> {
    let names = names(report, extras);
    let severities = Severity::ALL.into_iter().rev().filter(|it| *it >= report.least);
    let causes = severities.flat_map(|it| causes(report, it).into_iter().map(move |of| (it, of)));
    let rows = causes.map(|(severity, (rule, found))| {
        let title = rules::find(rule).map_or(rule, |it| it.rule.summary);
        let mut places: Vec<String> = match report.stacks {
            [stack] => {
                found.iter().map(|(_, finding)| code(&line(report, stack, finding))).collect()
            }
            _ => found.iter().map(|(stack, _)| code(&names[*stack])).collect(),
        };

        places.dedup();
        let count = finding_counts(found.iter().map(|_| severity));
        format!("| {count} | {} | {} |\n", with_code(title), few(&places))
    });
    rows.collect()
}

/// The file and the line of a finding, from the top of the repository.
fn line(report: CheckView, stack: &Checked, finding: &Diagnostic) -> String {
    let (line, _) = place(stack.sources, finding.span, finding.span.start());
    format!("{}:{line}", report.path_in_repository(stack, finding.span))
}
