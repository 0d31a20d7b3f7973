//! The statistics of `check --statistics`: findings by rule, the size of the input, and the time.

use std::collections::BTreeMap;
use std::io::{self, Write};
use std::time::Duration;

use swarm_plan_core::plural;

use crate::review::stack_diagnostics::StackDiagnostics;

/// Writes the statistics of `check --verbose`: the number of findings for each rule, most first, and then how much was
/// checked in the time `took`.
pub(super) fn write(
    stacks: &[StackDiagnostics],
    took: Duration,
    out: &mut dyn Write,
) -> io::Result<()> {
    let mut rules: BTreeMap<&str, usize> = BTreeMap::new();
    for finding in stacks.iter().flat_map(|it| it.diagnostics) {
        *rules.entry(finding.rule).or_default() += 1;
    }

    let mut rules: Vec<_> = rules.into_iter().collect();
    rules.sort_by_key(|(id, count)| (std::cmp::Reverse(*count), *id));
    for (id, count) in rules {
        writeln!(out, "{count:7}  {id}")?;
    }

    let texts = stacks.iter().flat_map(|it| it.sources.all()).map(|(_, it)| it);
    let mut files = 0_usize;
    let mut lines = 0_usize;
    let mut bytes = 0_usize;
    for source in texts {
        let is_last_line_empty = source.text.is_empty() || source.text.ends_with('\n');
        files += 1;
        lines += source.lines() - usize::from(is_last_line_empty);
        bytes += source.text.len();
    }

    let stacks = plural::format_count(stacks.len(), "stack");
    let files = plural::format_count(files, "file");
    let lines = plural::format_count(lines, "line");
    let bytes = plural::format_count(bytes, "byte");
    writeln!(out, "{stacks}, {files}, {lines}, {bytes} in {:.3} s", took.as_secs_f64())
}
