//! The last sentence of a report, with the number of findings and the files or stacks that have
//! them.

use std::io;

use swarm_plan_core::plural;
use termcolor::WriteColor;

use crate::analysis::not_checked::NotChecked;
use crate::output::human::{count, files, finding, is_brief, words};
use crate::output::{CheckView, Checked, Sign, escaped, not_checked, text};
use crate::rules::framework::diagnostic::{Diagnostic, Severity};

pub(super) fn write(
    report: CheckView,
    gaps: &NotChecked,
    by_cause: bool,
    out: &mut dyn WriteColor,
) -> io::Result<()> {
    let by_stack = by_cause && report.stacks.len() > 1;
    let hint = match (report.leaves_out_info(), by_cause) {
        (_, true) if !by_stack => " (--show all)",
        (_, false) if is_brief(report) => " (--show all)",
        (true, false) => " (--show info)",
        _ => "",
    };
    let (sign, color) = match worst(report) {
        None => (Some(Sign::Works), finding::bold(Sign::Works.color())),
        Some(worst) if by_stack => {
            let sign = if worst == Severity::Error { Sign::Fails } else { Sign::Risk };
            (Some(sign), finding::bold(sign.color()))
        }
        Some(worst) => (None, finding::color(worst)),
    };
    let lead = sign.map(|it| format!("{} ", it.sign())).unwrap_or_default();
    out.set_color(&color)?;
    let text = text(report, by_stack, hint) + &not_checked::clause(gaps);
    write!(out, "{}", words::wrapped(&lead, &text, report.text_width()))?;
    out.reset()?;
    writeln!(out)
}

/// Writes the verdict of a report about a change.
pub(super) fn of_change(
    report: CheckView,
    (sign, text): (Sign, String),
    out: &mut dyn WriteColor,
) -> io::Result<()> {
    out.set_color(&finding::bold(sign.color()))?;
    write!(out, "{}", words::wrapped(&format!("{} ", sign.sign()), &text, report.text_width()))?;
    out.reset()?;
    writeln!(out)
}

/// Returns the verdict without hints about command-line options.
pub(in crate::output) fn sentence(report: CheckView, gaps: &NotChecked) -> String {
    text(report, report.stacks.len() > 1, "") + &not_checked::clause(gaps)
}

/// Returns the highest severity of the visible findings. Findings that are only counted do not
/// affect it.
fn worst(report: CheckView) -> Option<Severity> {
    let worst = report.stacks.iter().flat_map(|it| it.diagnostics).map(|it| it.severity).max();
    worst.filter(|it| *it >= report.least || report.show.info)
}

fn text(report: CheckView, by_stack: bool, hint: &str) -> String {
    let counts = counts(&report.stacks.iter().flat_map(|it| it.diagnostics));
    let text = match worst(report) {
        None if counts.is_empty() => format!("no problems found in {}", place(report)),
        None => format!("no problems found in {}, {}{hint}", place(report), text::listed(&counts)),
        Some(_) if by_stack => of_stacks(report, &counts),
        Some(_) => format!("{} in {}{hint}", text::listed(&counts), place(report)),
    };
    let sum = |count: fn(&Checked) -> usize| report.stacks.iter().map(count).sum();
    let more = [
        (sum(|it| it.silenced.len()), "ignored by comments"),
        (sum(|it| it.accepted), "already in the baseline"),
    ];
    let more = more.into_iter().filter(|it: &(usize, _)| it.0 > 0);
    let more: Vec<_> = more.map(|(count, how)| format!("{count} {how}")).collect();
    if more.is_empty() { text } else { format!("{text}; {}", more.join(", ")) }
}

/// Returns a verdict such as `38 errors in 28 of 36 stacks, plus 55 warnings`.
fn of_stacks(report: CheckView, counts: &[String]) -> String {
    let Some((first, milder)) = counts.split_first() else { return String::new() };
    let worst = report.stacks.iter().flat_map(|it| it.diagnostics).map(|it| it.severity).max();
    let with = |it: &&Checked| it.diagnostics.iter().any(|it| Some(it.severity) == worst);
    let with = report.stacks.iter().filter(with).count();
    let text = format!("{first} in {with} of {} stacks", report.stacks.len());
    if milder.is_empty() { text } else { format!("{text}, plus {}", text::listed(milder)) }
}

/// Returns the non-zero counts by severity, such as `3 errors`, `1 warning` and `4 info`.
fn counts<'a>(all: &(impl Iterator<Item = &'a Diagnostic> + Clone)) -> Vec<String> {
    let counts = Severity::ALL.into_iter().rev().map(|it| (it, count(all.clone(), it)));
    let words = counts.filter(|it| it.1 > 0).map(|(severity, count)| match severity {
        // "info" has no plural.
        Severity::Info => format!("{count} info"),
        _ => plural::count(count, severity.word()),
    });
    words.collect()
}

/// Names the files if there is one stack, and otherwise counts the stacks. If the verdict is about
/// problems, it also counts the stacks with findings.
fn place(report: CheckView) -> String {
    let [_] = report.stacks else {
        let found = report.stacks.iter().filter(|it| !it.diagnostics.is_empty()).count();
        let all = plural::count(report.stacks.len(), "stack");
        return if worst(report).is_none() || found == report.stacks.len() {
            all
        } else {
            format!("{found} of {all}")
        };
    };
    let files = files(report, 0).into_iter().map(|it| match it.as_str() {
        "-" | "<stdin>" => "standard input".to_owned(),
        _ => escaped(&it).into_owned(),
    });
    text::few(&files.collect::<Vec<_>>())
}
