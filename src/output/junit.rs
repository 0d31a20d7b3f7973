//! The `JUnit` XML format: a suite for each file and a test case for each finding. Errors and
//! warnings fail, milder findings pass with a message, and suppressed ones are skipped.

use std::collections::BTreeMap;
use std::io;

use indexmap::IndexMap;
use quick_xml::Writer;
use quick_xml::events::BytesText;
use swarm_plan_lint::rules::framework::diagnostic::Severity;
use swarm_plan_lint::rules::framework::finding::Finding;
use swarm_plan_lint::rules::framework::suppression::Silenced;
use termcolor::WriteColor;

use crate::output::CheckReport;
use crate::output::xml::{self, fit, fit_lines};
use crate::review::location::place;
use crate::review::stack_diagnostics::StackDiagnostics;

/// The reported and the suppressed findings of one file.
#[derive(Default)]
struct Suite<'a> {
    reported: Vec<(&'a StackDiagnostics<'a>, &'a Finding)>,
    silenced: Vec<(&'a StackDiagnostics<'a>, &'a Silenced)>,
}

/// Names the test cases of a suite. GitLab keeps only one of several cases with the same name.
#[derive(Default)]
struct CaseNames {
    counts: BTreeMap<String, usize>,
}

impl CaseNames {
    /// Returns `RULE:LINE`, or `RULE:LINE (2)` for the rule's second finding on that line.
    fn assign(&mut self, stack: &StackDiagnostics, finding: &Finding) -> String {
        let (line, _) = place(stack.sources, finding.span, finding.span.start());
        let name = format!("{}:{line}", finding.rule);
        let count = self.counts.entry(name.clone()).or_default();
        *count += 1;
        if *count == 1 { name } else { format!("{name} ({count})") }
    }
}

/// Writes the findings of `check` as a `JUnit` XML report, grouped by file.
pub(super) fn write(report: &CheckReport, out: &mut dyn WriteColor) -> io::Result<()> {
    let stacks = report.masked_stacks();
    let suites = suites(report, &stacks);
    let count = |it: fn(&Suite) -> usize| suites.values().map(it).sum::<usize>().to_string();
    let mut writer = Writer::new_with_indent(&mut *out, ' ', 2);
    xml::declaration(&mut writer)?;

    let root = writer.create_element("testsuites").with_attributes([
        ("name", "swarm-plan"),
        ("tests", &*count(tests)),
        ("failures", &*count(failures)),
        ("errors", "0"),
    ]);
    // `fit` replaces the characters that XML does not allow.
    root.write_inner_content(|writer| {
        suites.iter().try_for_each(|(name, it)| suite(writer, &fit(name), it))
    })?;
    writeln!(out)
}

/// Returns a suite for each stack's first file, even without findings, and for each other file with
/// findings.
fn suites<'a>(
    report: &CheckReport,
    stacks: &'a [StackDiagnostics<'a>],
) -> IndexMap<String, Suite<'a>> {
    let mut suites: IndexMap<String, Suite> = IndexMap::new();
    for stack in stacks {
        if let Some((first, _)) = stack.sources.all().next() {
            suites.entry(report.name(stack, first).into_owned()).or_default();
        }
        for finding in stack.diagnostics {
            let name = report.path(stack, finding.span).into_owned();
            suites.entry(name).or_default().reported.push((stack, finding));
        }
        for silenced in stack.silenced {
            let name = report.path(stack, silenced.finding.span).into_owned();
            suites.entry(name).or_default().silenced.push((stack, silenced));
        }
    }
    suites
}

/// Counts the test cases of a suite. A file without findings has one passing case.
fn tests(suite: &Suite) -> usize {
    (suite.reported.len() + suite.silenced.len()).max(1)
}

fn failures(suite: &Suite) -> usize {
    suite.reported.iter().filter(|(_, it)| fails(it)).count()
}

fn fails(finding: &Finding) -> bool {
    finding.severity >= Severity::Warning
}

/// Writes the `testsuite` element of a file. One without findings gets a test case that passes.
fn suite<W: io::Write>(writer: &mut Writer<W>, name: &str, suite: &Suite) -> io::Result<()> {
    let element = writer.create_element("testsuite").with_attributes([
        ("name", name),
        ("tests", &*tests(suite).to_string()),
        ("failures", &*failures(suite).to_string()),
        ("errors", "0"),
        ("skipped", &*suite.silenced.len().to_string()),
    ]);

    element.write_inner_content(|writer| {
        if suite.reported.is_empty() && suite.silenced.is_empty() {
            let case = writer.create_element("testcase");
            case.with_attributes([("name", "no findings"), ("classname", name)]).write_empty()?;
        }
        let mut case_names = CaseNames::default();
        for (stack, finding) in &suite.reported {
            write_finding_case(writer, name, &case_names.assign(stack, finding), stack, finding)?;
        }
        for (stack, silenced) in &suite.silenced {
            write_skipped_case(
                writer,
                name,
                &case_names.assign(stack, &silenced.finding),
                stack,
                silenced,
            )?;
        }
        Ok(())
    })?;
    Ok(())
}

/// Writes the `testcase` element of a reported finding.
///
/// An error or a warning is a failed test. A milder finding passes, and has its text as the output of the test.
fn write_finding_case<W: io::Write>(
    writer: &mut Writer<W>,
    file: &str,
    name: &str,
    stack: &StackDiagnostics,
    finding: &Finding,
) -> io::Result<()> {
    let (line, column) = place(stack.sources, finding.span, finding.span.start());
    let case =
        writer.create_element("testcase").with_attributes([("name", name), ("classname", file)]);

    let mut text =
        format!("{file}:{line}:{column}: {}: {}", finding.severity, fit(finding.message()));
    if let Some(help) = &finding.help_beside_notes() {
        text.extend(["\nhelp: ", &fit_lines(help)]);
    }
    for note in &finding.note_texts() {
        text.extend(["\nnote: ", &*fit(note)]);
    }

    case.write_inner_content(|writer| {
        let text = BytesText::new(&text);
        if fails(finding) {
            let failure = writer.create_element("failure").with_attributes([
                ("type", finding.severity.word()),
                ("message", &*fit(finding.message())),
            ]);
            failure.write_text_content(text)?;
        } else {
            writer.create_element("system-out").write_text_content(text)?;
        }
        Ok(())
    })?;
    Ok(())
}

/// Writes the `testcase` element of a finding that an ignore comment silences. The test counts as skipped, with the
/// reason from the comment if it gives one.
fn write_skipped_case<W: io::Write>(
    writer: &mut Writer<W>,
    file: &str,
    name: &str,
    stack: &StackDiagnostics,
    silenced: &Silenced,
) -> io::Result<()> {
    let case = writer.create_element("testcase");
    let case = case.with_attributes([("name", name), ("classname", file)]);
    let reason = stack.reason(silenced).map_or("silenced by a comment".into(), fit);

    case.write_inner_content(|writer| {
        writer.create_element("skipped").with_attribute(("message", &*reason)).write_empty()?;
        Ok(())
    })?;
    Ok(())
}
