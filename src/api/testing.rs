//! Private items that the integration tests use. None of them is stable.

use std::io;
use std::sync::OnceLock;

use swarm_plan_core::plan::Plan;
use swarm_plan_core::source::{Sources, Span};
use swarm_plan_core::stack::{Stack, StackProblem};
use swarm_plan_lint::deploy_tools::command::SwarmSelection;
use swarm_plan_lint::rules::framework::assumption;
use swarm_plan_lint::rules::framework::collected::CollectedFindings;
use swarm_plan_lint::rules::framework::diagnostic::Severity;
use swarm_plan_lint::rules::framework::finding::Finding;
use swarm_plan_lint::rules::framework::rule::{Check, CheckedStack, Options, Surroundings};
use termcolor::NoColor;

use crate::cli::verdicts::supplied;
use crate::output::{CheckView, PlanFormat, PlanReport, Prints, ShownSections, Swarms, WIDTH};
use crate::review::simulation::SwarmPlan;

pub use crate::output::explain::ENTRIES;
pub use crate::output::unified_diff::write_diff;
pub use swarm_plan_lint::analysis::fix::{Applied, Fixed, fix};
pub use swarm_plan_lint::analysis::library::{Subject, analyze_all, analyze_among};
pub use swarm_plan_lint::analysis::settings::{Settings, parse as parse_settings};
pub use swarm_plan_lint::rules::framework::diagnostic::{Edit, Fix, FixEffect, Label, Safety};
pub use swarm_plan_lint::rules::framework::edit::Patch;
pub use swarm_plan_lint::rules::framework::found::MOST;
pub use swarm_plan_lint::rules::framework::rule::{Absence, Group, Preset, Rule};
pub use swarm_plan_lint::rules::framework::suppression::directives;
pub use swarm_plan_lint::rules::{BUILT_IN, GONE, GUESSING, lookup};
pub use swarm_plan_project::repository::discovery::{Project, Tree, find as find_stacks};
pub use swarm_plan_project::repository::disk::walk::files as walk_files;

/// Lets a test see how the rules report one `problem` that loading a stack can find, such as an unknown key. Returns
/// the findings with the severities that they have without settings.
pub fn findings_of_problem(problem: &StackProblem, sources: &Sources) -> Vec<Finding> {
    let mut stack = Stack::default();
    stack.problems.push(problem.clone());

    let calls = &OnceLock::new();
    let input =
        CheckedStack { stack: &stack, sources, calls, surroundings: Surroundings::default() };
    let mut findings = CollectedFindings::default();
    for rule in BUILT_IN {
        if rule.checks().iter().any(|it| matches!(it, Check::Problem(_))) {
            rule.check_stack(input, &Options::default(), &mut findings);
        }
    }
    let decided = findings.listed.into_iter().map(|finding| {
        let rule = lookup(finding.rule);
        let (finding, _visibility) = assumption::decide(finding, rule, |_, level| Some(level));
        finding
    });
    decided.collect()
}

/// Builds a finding for a test, without running a rule.
pub fn finding(
    rule: &'static str,
    severity: Severity,
    span: Span,
    [message, help]: [&str; 2],
    note: Option<&str>,
) -> Finding {
    let mut finding = Finding::without_decision(rule, severity, span, message);
    finding.help(help);
    if let Some(note) = note {
        finding.note(note);
    }
    finding
}

/// Returns the fingerprints of a report's findings, by stack.
pub fn fingerprints(view: CheckView) -> Vec<Prints> {
    supplied::report(view.stacks, view.into()).fingerprints()
}

/// Returns the JSON report of a `plan` that was made without stack files.
pub fn plan_as_json(plan: &Plan) -> io::Result<String> {
    let planned = SwarmPlan::of_simulation(plan, SwarmSelection::DEFAULT);
    let report = PlanReport {
        status: planned.status,
        swarms: Swarms::one(planned),
        sections: ShownSections(&[]),
        width: WIDTH,
        origin: None,
    };

    let mut out = NoColor::new(Vec::new());
    report.write(PlanFormat::Json, &mut out)?;
    String::from_utf8(out.into_inner()).map_err(io::Error::other)
}
