//! Runs the rules of `check` on the result of a conversion.

use swarm_plan_core::source::Sources;
use swarm_plan_core::swarm::convert::Existing;

use crate::analysis::settings::Levels;
use crate::analysis::{self, Request};
use crate::deployers::convert::{Concern, Draft, DraftFinding};
use crate::rules;
use crate::rules::framework::diagnostic::{Diagnostic, Severity};
use crate::rules::framework::rule::Group;

/// The rule about a command that Compose runs once.
const REPEATED_JOB: &str = "one-shot-repeated";

/// The rules whose warnings, too, are about something that works only under Compose.
const DIFFERENCES: [&str; 2] = ["healthcheck-misread", "service-labels-wrong-level"];

/// The error for what Compose, too, replaces with an empty text.
const UNSET_VARIABLE: &str = "unset-variable";

/// Returns the errors and warnings of the default rules.
pub(super) fn check(draft: &Draft) -> Vec<DraftFinding> {
    let mut sources = Sources::default();
    let file = sources.add("stack.yml", draft.text);
    let request = Request {
        files: &[file],
        working_dir: draft.directory,
        environment: draft.environment,
        disk: draft.disk,
        levels: &Levels::default(),
        stack_name: draft.name,
        existing: &Existing::default(),
        cluster: None,
        inventory: &[],
    };
    let analysis = analysis::analyze(&mut sources, &request);
    let refused = analysis.stack.problems.iter().filter(|it| it.refusal.is_some());
    let refused: Vec<_> = refused.map(|it| it.span).collect();
    let finding = |it: Diagnostic| {
        let rule = &rules::find(it.rule)?.rule;
        let is_error = it.severity == Severity::Error;
        let is_under_compose_too =
            matches!(rule.group, Group::Secrets | Group::Security) || it.rule == UNSET_VARIABLE;
        let is_refused = || refused.iter().any(|span| span.contains(it.span));
        let concern = if it.rule == REPEATED_JOB {
            Concern::RepeatedJob
        } else if DIFFERENCES.contains(&it.rule)
            || is_error && (!is_under_compose_too || is_refused())
        {
            Concern::Difference
        } else {
            Concern::Unrelated
        };
        Some(DraftFinding {
            concern,
            is_error,
            rule: it.rule,
            summary: rule.summary,
            help: it.help,
            range: (it.span.source == file).then(|| it.span.range()),
            service: it.service,
        })
    };
    let is_serious = |it: &Diagnostic| matches!(it.severity, Severity::Error | Severity::Warning);
    analysis.diagnostics.into_iter().filter(is_serious).filter_map(finding).collect()
}

#[test]
fn the_named_rules_exist() {
    for id in DIFFERENCES.into_iter().chain([REPEATED_JOB, UNSET_VARIABLE]) {
        assert_eq!(rules::find(id).map(|it| it.rule.id), Some(id));
    }
}
