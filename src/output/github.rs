//! GitHub Actions annotations: one workflow command per finding, printed to the log.

use std::fmt::Write;
use std::io;

use swarm_plan_lint::masking::escape::escape_within_lines;
use swarm_plan_lint::masking::mask::stream;
use swarm_plan_lint::rules::framework::diagnostic::Severity;
use swarm_plan_lint::rules::framework::finding::Finding;
use swarm_plan_lint::rules::is_unchecked_input;
use termcolor::WriteColor;

use crate::output::{CheckReport, escape_control_chars};
use crate::review::location::place;
use crate::review::stack_diagnostics::StackDiagnostics;

/// Writes the worst findings first, because GitHub shows only ten annotations of each level.
pub(super) fn write(report: &CheckReport, out: &mut dyn WriteColor) -> io::Result<()> {
    for it in report.ranked() {
        if is_unchecked_input(it.rule, it.severity) {
            continue;
        }

        let command = annotation(report, &it.stack.masked(), it.masked());
        stream::allow_command(&command);
        writeln!(out, "{command}")?;
    }
    Ok(())
}

/// Returns the workflow command for a finding, such as `::error file=stack.yml,line=3,…::MESSAGE`.
fn annotation(report: &CheckReport, stack: &StackDiagnostics, finding: &Finding) -> String {
    let command = match finding.severity {
        Severity::Error => "error",
        Severity::Warning => "warning",
        Severity::Info | Severity::Hint => "notice",
    };
    let path = report.path_in_repository(stack, finding.span);
    let (line, column) = place(stack.sources, finding.span, finding.span.start());
    let (end_line, end_column) = place(stack.sources, finding.span, finding.span.end());

    let mut text = format!(
        "::{command} file={},line={line},endLine={end_line}",
        property(&escape_control_chars(&path))
    );
    // GitHub accepts columns only if the annotation is on one line.
    if line == end_line {
        // Writing to a string cannot fail.
        let _ = write!(text, ",col={column},endColumn={end_column}");
    }

    let mut message = escape_control_chars(finding.message()).into_owned();
    if let Some(help) = &finding.help_text() {
        message.push_str("\nhelp: ");
        message.push_str(&escape_within_lines(help));
    }
    let _ = write!(text, ",title={}::{}", property(finding.rule), data(&message));
    text
}

fn data(text: &str) -> String {
    text.replace('%', "%25").replace('\r', "%0D").replace('\n', "%0A")
}

fn property(text: &str) -> String {
    data(text).replace(':', "%3A").replace(',', "%2C")
}

#[cfg(test)]
mod tests {
    use super::{data, property};

    #[test]
    fn escapes_property_delimiters() {
        assert_eq!(property("a,b:c%\r\n"), "a%2Cb%3Ac%25%0D%0A");
        assert_eq!(data("a,b:c%0A\n"), "a,b:c%250A%0A");
    }
}
