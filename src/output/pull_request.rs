//! The report of `check` as a pull request comment: the verdict, a table of findings, and collapsed
//! details.

use std::io;

use termcolor::{NoColor, WriteColor};

use crate::analysis::not_checked::NotChecked;
use crate::output::CheckExtras;
use crate::output::Sign;
use crate::output::human::{causes, findings, names, sentence};
use crate::output::links::Links;
use crate::output::mark::ranked;
use crate::output::markdown::{Comment, block, code, folded, with_code};
use crate::output::not_checked;
use crate::output::novelty::with_doubts;
use crate::output::text::few;
use crate::output::{CheckView, Checked, Show, WIDTH, place};
use crate::rules;
use crate::rules::framework::diagnostic::{Diagnostic, Severity};

/// With more findings than this, the table has one row per rule.
const MOST: usize = 20;

/// A finding and its stack.
type StackFinding<'a> = (&'a Checked<'a>, &'a Diagnostic);

/// Writes the comment. Many findings are summarized by cause, with the full list folded below.
pub(super) fn write(
    report: CheckView,
    extras: Option<CheckExtras>,
    gaps: &NotChecked,
    out: &mut dyn WriteColor,
) -> io::Result<()> {
    let all = ranked(report, extras).into_iter().map(|it| (it.stack, it.finding));
    let (reported, mild): (Vec<StackFinding>, Vec<_>) =
        all.partition(|(_, finding)| finding.severity >= report.least);
    let novelty = extras.and_then(|it| it.novelty);

    let (sign, verdict) = match novelty {
        Some(novelty) => novelty.verdict(report, extras.map(|it| it.labels).unwrap_or_default()),
        None => with_doubts(report, worst_sign(&reported), sentence(report, gaps)),
    };
    let mut comment = Comment::default();
    comment.close(&format!("### {} {}\n", sign.emoji(), with_code(&verdict)));

    if reported.len() > MOST {
        table(&by_cause(report, extras), &mut comment);
        fold("All errors and warnings", &rows(report, &reported), &mut comment);
    } else if !reported.is_empty() {
        let has_help = novelty.is_some();
        table(&rows_with(report, &reported, has_help, Links::default()), &mut comment);
    }
    if !reported.is_empty() {
        add_details(report, extras, &mut comment)?;
    }

    fold("Worth knowing", &rows(report, &mild), &mut comment);
    comment.close(&not_checked::markdown(gaps));
    write!(out, "{}", comment.into_text())
}

fn worst_sign(reported: &[StackFinding]) -> Sign {
    match reported.iter().map(|(_, finding)| finding.severity).max() {
        Some(Severity::Error) => Sign::Fails,
        Some(_) => Sign::Risk,
        None => Sign::Works,
    }
}

/// Adds the findings as a terminal shows them, collapsed.
fn add_details(
    report: CheckView,
    extras: Option<CheckExtras>,
    comment: &mut Comment,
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
    links: Links,
    comment: &mut Comment,
) {
    let mut found: Vec<_> =
        ranked(report, None).into_iter().map(|it| (it.stack, it.finding)).collect();
    found.sort_by_key(|(_, it)| std::cmp::Reverse(it.severity));
    if is_folded {
        fold(title, &rows_with(report, &found, false, links), comment);
    } else {
        comment.add(&format!("\n{title}\n"));
        table(&rows_with(report, &found, true, links), comment);
    }
}

/// The header rows of every table.
const HEAD: &str = "| | Problem | Where |\n|---|---|---|\n";

fn table(rows: &[String], comment: &mut Comment) {
    comment.add(&format!("\n{HEAD}"));
    comment.add_all(rows, |count| format!("| | and {count} more | |\n"));
}

/// Adds a collapsed table, halving the number of rows until it fits in the comment.
fn fold(title: &str, lines: &[String], comment: &mut Comment) {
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
fn rows(report: CheckView, found: &[StackFinding]) -> Vec<String> {
    rows_with(report, found, false, Links::default())
}

/// Like [`rows`]. If they `have_help`, it follows the message.
fn rows_with(
    report: CheckView,
    found: &[StackFinding],
    have_help: bool,
    links: Links,
) -> Vec<String> {
    let row = |(stack, finding): &StackFinding| {
        let message = with_code(finding.message());
        let help = match finding.advice() {
            Some(help) if have_help => format!("<br>{}", with_code(help)),
            _ => String::new(),
        };

        let (number, _) = place(stack.sources, finding.span, finding.span.start());
        let location = code(&line(report, stack, finding));
        let location = links.to(&report.path(stack, finding.span), number, location);
        format!("| {} | {message}{help} | {location} |\n", finding.severity)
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
        format!("| {} × {severity} | {} | {} |\n", found.len(), with_code(title), few(&places))
    });
    rows.collect()
}

/// The file and the line of a finding, from the top of the repository.
fn line(report: CheckView, stack: &Checked, finding: &Diagnostic) -> String {
    let (line, _) = place(stack.sources, finding.span, finding.span.start());
    format!("{}:{line}", report.path_in_repository(stack, finding.span))
}
