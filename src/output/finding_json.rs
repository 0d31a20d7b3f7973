//! A finding in the JSON of `diff` and `plan`.

use serde::{Serialize, Serializer};
use swarm_plan_lint::rules;
use swarm_plan_lint::rules::framework::diagnostic::Severity;
use swarm_plan_lint::rules::framework::rule::RuleTag;

use crate::review::reported_finding::ReportedFinding;

/// A finding that affects the verdict on a deploy.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub(super) struct StatusFindingJson {
    rule: &'static str,
    #[serde(serialize_with = "severity")]
    #[cfg_attr(test, schemars(with = "String", extend("enum" = ["error", "warning"])))]
    severity: Severity,
    message: String,
    /// The name of the service in the stack file.
    service: Option<String>,
    help: Option<String>,
    path: String,
    /// Starts at 1.
    #[cfg_attr(test, schemars(range(min = 1)))]
    line: usize,
    /// Starts at 1, in characters.
    #[cfg_attr(test, schemars(range(min = 1)))]
    column: usize,
    /// Whether the deploy is refused, or its tasks do not run, because of it.
    breaks: bool,
}

impl StatusFindingJson {
    /// Converts the errors and warnings among some findings.
    pub(super) fn all<'a>(findings: impl Iterator<Item = &'a ReportedFinding>) -> Vec<Self> {
        let listed = findings.filter(|it| {
            it.severity >= Severity::Warning || rules::definition(it.rule).has(RuleTag::AlwaysShown)
        });
        listed.map(Self::from).collect()
    }
}

impl From<&ReportedFinding> for StatusFindingJson {
    fn from(finding: &ReportedFinding) -> Self {
        Self {
            rule: finding.rule,
            severity: finding.severity,
            message: finding.message.clone(),
            service: finding.service.clone(),
            help: finding.help_text(),
            path: finding.path.clone(),
            line: finding.line,
            column: finding.column,
            breaks: finding.fails_deploy,
        }
    }
}

#[expect(clippy::trivially_copy_pass_by_ref, reason = "Serde passes a reference")]
fn severity<S: Serializer>(severity: &Severity, serializer: S) -> Result<S::Ok, S::Error> {
    serializer.serialize_str(severity.word())
}
