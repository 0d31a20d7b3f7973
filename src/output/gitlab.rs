//! The GitLab Code Quality format: a JSON array of issues, each identified by a fingerprint.

use std::borrow::Cow;
use std::io;

use serde::Serialize;
use swarm_plan_lint::masking::escape::write_json;
use swarm_plan_lint::rules;
use swarm_plan_lint::rules::framework::diagnostic::Severity;
use swarm_plan_lint::rules::framework::finding::Finding;
use swarm_plan_lint::rules::framework::rule::Group;
use termcolor::WriteColor;

use crate::output::CheckReport;
use crate::review::location::place;
use crate::review::stack_diagnostics::StackDiagnostics;

#[derive(Serialize)]
struct Issue<'a> {
    r#type: &'static str,
    check_name: &'a str,
    categories: [&'static str; 1],
    description: &'a str,
    #[serde(skip_serializing_if = "Option::is_none")]
    content: Option<Content>,
    fingerprint: String,
    severity: &'static str,
    location: Location<'a>,
}

/// The help text of an issue, in Markdown.
#[derive(Serialize)]
struct Content {
    body: String,
}

#[derive(Serialize)]
struct Location<'a> {
    path: Cow<'a, str>,
    lines: Lines,
}

/// An inclusive range of lines, counted from one.
#[derive(Serialize)]
struct Lines {
    begin: usize,
    end: usize,
}

pub(super) fn write(report: &CheckReport, out: &mut dyn WriteColor) -> io::Result<()> {
    let stacks = report.masked_stacks();
    let mut issues = Vec::new();
    for (stack, prints) in stacks.iter().zip(report.fingerprints()) {
        for (it, print) in stack.diagnostics.iter().zip(prints.diagnostics) {
            if !rules::is_unchecked_input(it.rule, it.severity) {
                issues.push(issue(report, stack, it, print));
            }
        }
    }
    write_json(out, &issues)?;
    writeln!(out)
}

/// Converts a finding to an issue, with GitLab's names for its severity and category.
fn issue<'a>(
    report: &CheckReport,
    stack: &'a StackDiagnostics,
    finding: &'a Finding,
    fingerprint: String,
) -> Issue<'a> {
    let severity = match finding.severity {
        Severity::Error => "critical",
        Severity::Warning => "major",
        Severity::Info => "minor",
        Severity::Hint => "info",
    };
    let group = rules::lookup(finding.rule).map(|it| it.group);
    let category = match group {
        Some(Group::Secrets | Group::Security) => "Security",
        Some(Group::Style) => "Style",
        _ => "Bug Risk",
    };

    let (begin, _) = place(stack.sources, finding.span, finding.span.start());
    let (end, _) = place(stack.sources, finding.span, finding.span.end());

    Issue {
        r#type: "issue",
        check_name: finding.rule,
        categories: [category],
        description: finding.message(),
        content: finding.help_text().map(|body| Content { body }),
        fingerprint,
        severity,
        location: Location {
            path: report.path_in_repository(stack, finding.span),
            lines: Lines { begin, end: end.max(begin) },
        },
    }
}
