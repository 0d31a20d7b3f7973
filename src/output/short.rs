//! One line per finding: `file:line:column: severity: message [rule]`.
//!
//! If only some of the stacks that use the file have the finding, the message ends with their labels.

use std::io;

use termcolor::WriteColor;

use crate::output::{CheckReport, escaped, place};

pub(super) fn write(report: &CheckReport, out: &mut dyn WriteColor) -> io::Result<()> {
    for (stack, reported) in report.masked_stacks().iter().zip(&report.stacks) {
        for (finding, mark) in stack.diagnostics.iter().zip(reported.marks.iter()) {
            let only_in = mark.only_in.as_deref();
            let labels = only_in.map(|it| format!("; in {}", escaped(it))).unwrap_or_default();
            let name = escaped(&stack.sources.get(finding.span.source).name);
            let (line, column) = place(stack.sources, finding.span, finding.span.start());

            let severity = finding.severity;
            let message = escaped(finding.message());
            let rule = finding.rule;
            writeln!(out, "{name}:{line}:{column}: {severity}: {message}{labels} [{rule}]")?;
        }
    }
    Ok(())
}
