//! The last sentence of a report, with the number of findings and the files or stacks that have
//! them.

use std::io;

use indexmap::IndexSet;
use swarm_plan_core::plural;
use termcolor::WriteColor;

use crate::analysis::not_checked::{Kind, NotChecked};
use crate::output::human::{count, files, is_brief, words};
use crate::output::novelty::with_doubts;
use crate::output::style::Style;
use crate::output::{CheckView, Checked, Sign, escaped, not_checked, text};
use crate::rules::framework::diagnostic::{Diagnostic, Severity};
use crate::rules::id;

/// Returns the option that shows what the report leaves out, or an empty text.
fn show_hint(report: CheckView, by_cause: bool) -> &'static str {
    if by_cause {
        if report.stacks.len() > 1 { "" } else { " (--show all)" }
    } else if is_brief(report) {
        " (--show all)"
    } else if report.leaves_out_info() {
        " (--show info)"
    } else {
        ""
    }
}

/// Writes the verdict and its caveats. `by_cause` says that the report is a summary.
pub(super) fn write(
    report: CheckView,
    gaps: &NotChecked,
    by_cause: bool,
    out: &mut dyn WriteColor,
) -> io::Result<()> {
    let by_stack = by_cause && report.stacks.len() > 1;
    let hint = show_hint(report, by_cause);

    // Assumed nodes get a line of their own below.
    let mut short_gaps = gaps.clone();
    short_gaps.remove(Kind::AssumedNodes);
    let text = text(report, by_stack, hint) + &not_checked::clause(&short_gaps);

    let sign = match worst(report) {
        None => Some(Sign::Works),
        Some(Severity::Error) => Some(Sign::Fails),
        Some(Severity::Warning) => Some(Sign::Risk),
        // Only `--fail-on` decides whether info passes.
        Some(_) => None,
    };

    match sign {
        Some(sign) => with_sign(report, with_doubts(report, sign, text), out)?,
        None => Style::Strong.write_line(&words::wrapped("", &text, report.text_width()), out)?,
    }

    for caveat in passed_secrets(report).into_iter().chain(assumed_nodes(gaps)) {
        write!(out, "  ")?;
        Style::Prose
            .write_line(&text::wrap_to(&escaped(&caveat), 2, 4, report.text_width()), out)?;
    }
    Ok(())
}

/// Writes a verdict after its sign.
pub(super) fn with_sign(
    report: CheckView,
    (sign, text): (Sign, String),
    out: &mut dyn WriteColor,
) -> io::Result<()> {
    sign.write(out)?;
    write!(out, " ")?;
    Style::Strong.write_line(&text::wrap_to(&escaped(&text), 2, 2, report.text_width()), out)
}

/// Returns the verdict without hints about command-line options.
pub(in crate::output) fn sentence(report: CheckView, gaps: &NotChecked) -> String {
    let secrets = passed_secrets(report).map(|it| format!("; {it}")).unwrap_or_default();
    text(report, report.stacks.len() > 1, "") + &secrets + &not_checked::clause(gaps)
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

    let sum = |count: fn(&Checked) -> usize| report.stacks.iter().map(count).sum::<usize>();
    let more = [
        (sum(|it| it.silenced.len()), "ignored by comments"),
        (sum(|it| it.accepted), "already in the baseline"),
    ];
    let more = more.into_iter().filter(|(count, _)| *count > 0);
    let more: Vec<_> = more.map(|(count, how)| format!("{count} {how}")).collect();
    if more.is_empty() { text } else { format!("{text}; {}", more.join(", ")) }
}

/// Says which nodes are assumed, if that lowers findings.
fn assumed_nodes(gaps: &NotChecked) -> Option<String> {
    let mut nodes = gaps.clone();
    nodes.keep(Kind::AssumedNodes);
    not_checked::clause(&nodes).strip_prefix("; ").map(str::to_owned)
}

/// Says how many secrets are in the environment, if their findings are only counted.
fn passed_secrets(report: CheckView) -> Option<String> {
    let all = report.stacks.iter().flat_map(|it| it.diagnostics);
    let secrets = all.filter(|it| it.rule == id::SECRET_FROM_VARIABLE);
    let only_counted = secrets.filter(|it| it.severity < report.least && !report.show.info);
    match only_counted.count() {
        0 => None,
        1 => Some("1 secret is passed in the environment".to_owned()),
        count => Some(format!("{count} secrets are passed in the environment")),
    }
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
    let words = counts.filter(|(_, count)| *count > 0).map(|(severity, count)| match severity {
        // "info" has no plural.
        Severity::Info => format!("{count} info"),
        _ => plural::count(count, severity.word()),
    });
    words.collect()
}

/// Names the files if there is one stack, and otherwise counts the stacks. If the verdict is about
/// problems, it also counts the stacks with findings.
fn place(report: CheckView) -> String {
    let [stack] = report.stacks else {
        let found = report.stacks.iter().filter(|it| !it.diagnostics.is_empty()).count();
        let all = plural::count(report.stacks.len(), "stack");
        return if worst(report).is_none() || found == report.stacks.len() {
            all
        } else {
            format!("{found} of {all}")
        };
    };

    let mut files = files(report, 0);
    // The findings can be in the inventory, an env file or a config.
    let shown =
        stack.diagnostics.iter().filter(|it| it.severity >= report.least || report.show.info);
    let with_findings: IndexSet<_> =
        shown.map(|it| &stack.sources.get(it.span.source).name).collect();
    if with_findings.iter().any(|it| !files.contains(it)) {
        files = with_findings.into_iter().cloned().collect();
    }

    let files = files.into_iter().map(|it| match it.as_str() {
        "-" | "<stdin>" => "standard input".to_owned(),
        _ => escaped(&it).into_owned(),
    });
    text::few(&files.collect::<Vec<_>>())
}
