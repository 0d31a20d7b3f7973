//! One line per finding: `file:line:column: severity: message [rule]`.

use std::io;

use termcolor::WriteColor;

use crate::output::{CheckView, escaped, place};

pub(super) fn write(report: CheckView, out: &mut dyn WriteColor) -> io::Result<()> {
    for stack in report.stacks {
        for finding in stack.diagnostics {
            let name = escaped(&stack.sources.get(finding.span.source).name);
            let (line, column) = place(stack.sources, finding.span, finding.span.start());
            let (severity, message, rule) =
                (finding.severity, escaped(finding.message()), finding.rule);
            writeln!(out, "{name}:{line}:{column}: {severity}: {message} [{rule}]")?;
        }
    }
    Ok(())
}
