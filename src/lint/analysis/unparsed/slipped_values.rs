//! Finds the values that a typing slip has turned into strings, and the findings that may only follow from that.
//!
//! If the first item under `secrets` has no dash, the list is a string, and the service seems to have no secrets.

use swarm_plan_core::source::Sources;
use swarm_plan_core::stack::check::slip_behind;
use swarm_plan_core::stack::{Stack, StackProblemDetails};
use swarm_plan_core::value::name::is_in;

use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::{Finding, Stated};
use crate::rules::framework::rule::{Group, Rule};

/// The most slips of one stack that are compared with each finding.
const MAX_SLIPS: usize = 50;

/// A mapping or a list that YAML reads as something else because of a slip.
#[derive(Debug)]
pub(super) struct SlippedValue<'a> {
    text: &'a str,
    service: Option<&'a str>,
}

impl<'a> SlippedValue<'a> {
    pub(super) fn all(stack: &'a Stack, sources: &'a Sources) -> Vec<Self> {
        let values = stack.problems.iter().filter_map(|problem| {
            let StackProblemDetails::Shape(violation) = &problem.fact else { return None };
            let span = violation.span;
            let file = sources.get(span.source).text.as_str();
            slip_behind(violation, file)?;
            Some(Self { text: file.get(span.range())?, service: problem.service.as_deref() })
        });
        values.take(MAX_SLIPS).collect()
    }

    /// Whether a finding might disappear once the slip is corrected. `name` is the name that it points at.
    pub(super) fn might_explain(&self, rule: &Rule, finding: &Finding<Stated>, name: &str) -> bool {
        let is_in_service = self.service.is_some() && self.service == finding.service.as_deref();
        let lacks_setting = rule.reports_absence() && finding.severity == Severity::Error;
        // With `data {}` under the top-level `volumes`, that volume seems to be undeclared.
        let is_about_name = rule.group == Group::References && is_in(self.text, name);
        (is_in_service && lacks_setting) || is_about_name
    }
}
