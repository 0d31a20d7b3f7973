//! Judges findings that come without a command's options, such as those of the library, or mistakes in the settings.

use swarm_plan_lint::analysis::verdict::{Entry, ExitPolicy, ProblemAssessment};
use swarm_plan_lint::rules::framework::diagnostic::Severity;

use crate::output::{CheckOptions, CheckReport, ReportedStack};
use crate::review::stack_diagnostics::StackDiagnostics;
use crate::review::verdict;

/// Returns the report of these findings, which fails if one is an error.
pub(crate) fn report<'a>(
    stacks: &[StackDiagnostics<'a>],
    options: CheckOptions<'a>,
) -> CheckReport<'a> {
    let entries = stacks.iter().flat_map(|it| it.diagnostics).map(|it| Entry {
        stack: String::new(),
        rule: Some(it.rule),
        weight: ProblemAssessment::of_supplied(it),
    });
    let verdict =
        verdict::decide(&entries.collect::<Vec<_>>(), ExitPolicy::of_check(Severity::Error));
    let stacks = stacks.iter().copied().map(ReportedStack::of_findings);
    CheckReport::new(stacks.collect(), verdict, options)
}
