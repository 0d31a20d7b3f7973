//! One line per finding: `file:line:column: severity: message [rule]`.
//!
//! If only some of the stacks that use the file have the finding, the message ends with their labels.

use std::io;

use termcolor::WriteColor;

use crate::output::{CheckExtras, CheckView, escaped, place};

pub(super) fn write(
    report: CheckView,
    extras: Option<CheckExtras>,
    out: &mut dyn WriteColor,
) -> io::Result<()> {
    for (index, stack) in report.stacks.iter().enumerate() {
        let marks = extras.and_then(|it| it.marks.get(index).copied()).unwrap_or_default();
        for (at, finding) in stack.diagnostics.iter().enumerate() {
            let only_in = marks.get(at).and_then(|it| it.only_in.as_deref());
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
