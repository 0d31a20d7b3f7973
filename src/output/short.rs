//! One line per finding: `file:line:column: severity: message [rule]`.
//!
//! If only some of the stacks that use the file have the finding, the message ends with their labels.

use std::io;

use termcolor::WriteColor;

use crate::output::{CheckReport, escape_control_chars};
use crate::review::location::place;

/// Writes one line for each finding: `file:line:column: severity: message [rule]`. Secrets are masked.
pub(super) fn write(report: &CheckReport, out: &mut dyn WriteColor) -> io::Result<()> {
    for stack in report.masked_stacks() {
        for finding in stack.diagnostics {
            // Several stacks can share a file, so the line may have to say which of them have the finding.
            let labels = finding
                .only_in()
                .map_or_default(|it| format!("; in {}", escape_control_chars(&it)));
            let name = escape_control_chars(&stack.sources.get(finding.span.source).name);
            let (line, column) = place(stack.sources, finding.span, finding.span.start());

            let severity = finding.severity;
            let message = escape_control_chars(finding.message());
            let rule = finding.rule;
            writeln!(out, "{name}:{line}:{column}: {severity}: {message}{labels} [{rule}]")?;
        }
    }
    Ok(())
}
