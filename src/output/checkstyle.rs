//! The Checkstyle XML format: a `file` element for each file with findings, and an `error` element
//! for each finding.

use std::io;

use quick_xml::Writer;
use termcolor::WriteColor;

use crate::output::xml::{self, fit};
use crate::output::{CheckReport, StackDiagnostics, place};
use crate::rules::framework::diagnostic::{Diagnostic, Severity};

pub(super) fn write(report: &CheckReport, out: &mut dyn WriteColor) -> io::Result<()> {
    let stacks = report.masked_stacks();
    let mut writer = Writer::new_with_indent(&mut *out, b' ', 2);
    xml::declaration(&mut writer)?;

    let root = writer.create_element("checkstyle").with_attribute(("version", "4.3"));
    root.write_inner_content(|writer| {
        for (name, findings) in xml::by_file(report, &stacks) {
            let file = writer.create_element("file").with_attribute(("name", &*fit(&name)));
            file.write_inner_content(|writer| {
                findings
                    .into_iter()
                    .try_for_each(|(stack, finding)| write_error_element(writer, stack, finding))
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
    stack: &StackDiagnostics,
    finding: &Diagnostic,
) -> io::Result<()> {
    let (line, column) = place(stack.sources, finding.span, finding.span.start());
    let severity = match finding.severity {
        Severity::Error => "error",
        Severity::Warning => "warning",
        Severity::Info | Severity::Hint => "info",
    };

    let mut message = finding.message().to_string();
    if let Some(help) = &finding.help {
        // The message is an attribute, which has only one line.
        message.push_str("; ");
        message.push_str(&help.replace(":\n", ": ").replace('\n', "; "));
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
