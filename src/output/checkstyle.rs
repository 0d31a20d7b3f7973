//! The Checkstyle XML format: a `file` element for each file with findings, and an `error` element
//! for each finding.

use std::io;

use indexmap::IndexMap;
use quick_xml::Writer;
use swarm_plan_lint::rules::framework::diagnostic::Severity;
use termcolor::WriteColor;

use crate::output::CheckReport;
use crate::output::check::ListedFinding;
use crate::output::xml::{self, fit};
use crate::review::location::place;

/// Writes the findings as Checkstyle XML, with a `<file>` element for each file that has any.
pub(super) fn write(report: &CheckReport, out: &mut dyn WriteColor) -> io::Result<()> {
    let mut by_file: IndexMap<_, Vec<_>> = IndexMap::new();
    for finding in report.findings() {
        let path = report.path(&finding.stack.unmasked(), finding.unmasked().span);
        by_file.entry(path).or_default().push(finding);
    }

    let mut writer = Writer::new_with_indent(&mut *out, ' ', 2);
    xml::declaration(&mut writer)?;

    // This is the version of Checkstyle's format, and not ours.
    let root = writer.create_element("checkstyle").with_attribute(("version", "4.3"));
    root.write_inner_content(|writer| {
        for (name, findings) in by_file {
            // `fit` replaces the characters that XML does not allow.
            let file = writer.create_element("file").with_attribute(("name", &*fit(&name)));
            file.write_inner_content(|writer| {
                findings.into_iter().try_for_each(|finding| write_error_element(writer, finding))
            })?;
        }
        Ok(())
    })?;
    writeln!(out)
}

/// Writes the `<error>` element for one finding. Checkstyle's format uses that name at every severity, and has no field
/// for help, so the help is appended to the message.
fn write_error_element(
    writer: &mut Writer<impl io::Write>,
    listed: ListedFinding,
) -> io::Result<()> {
    let (stack, finding) = (listed.stack.masked(), listed.masked());
    let (line, column) = place(stack.sources, finding.span, finding.span.start());
    let severity = match finding.severity {
        Severity::Error => "error",
        Severity::Warning => "warning",
        Severity::Info | Severity::Hint => "info",
    };

    let mut message = finding.message().to_string();
    if finding.has_help() {
        // The message is an attribute, which has only one line.
        message.push_str("; ");
        message.push_str(&finding.typed_help().in_one_line());
    }

    let error = writer.create_element("error").with_attributes([
        ("line", line.to_string().as_str()),
        ("column", column.to_string().as_str()),
        ("severity", severity),
        ("message", &*fit(&message)),
        ("source", &format!("swarm-plan.{}", finding.rule)),
    ]);
    error.write_empty()?;
    Ok(())
}
