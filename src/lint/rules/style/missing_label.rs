//! Detects a service that lacks a label which your settings require.
//!
//! ## Why
//!
//! Some teams want every service to have certain labels, such as an owner or a contact. To enforce
//! this, list the labels in this rule's `require` option in `swarm-plan.toml`.
//!
//! ## Example
//!
//! ```toml settings.toml
//! [rules]
//! missing-label = { require = ["com.example.team"] }
//! ```
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: example/shop:4.2
//! ```
//!
//! ## Fix
//!
//! Add the label to `deploy.labels`:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: example/shop:4.2
//!     deploy:
//!       labels: {com.example.team: shop}
//! ```
//!
//! ## Source
//!
//! The settings. Labels under `deploy.labels` belong to the service, and those under `labels` to
//! its containers.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::field::could_start_with;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::message_format::backticked;
use crate::behavior::services::backticked_name;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Absence, Check, Group, Rule, RuleContext, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "missing-label",
    summary: "required label is missing",
    group: Group::Style,
    severity: Severity::Warning,
    impact: RuleImpact::Minor,
    check: Check::Service(check),
    absence: Absence::Specific,
    ..Rule::DEFAULT
};

/// Reports each label that the rule's `require` option lists, and that is missing or empty in `deploy.labels`.
fn check(service: &Named<Service>, _: &Stack, context: &mut RuleContext) {
    for name in context.required() {
        let mut labels = service.deploy.iter().flat_map(|it| &it.labels);
        // A name with an unknown variable, such as `com.${TEAM}`, might turn out to be the required one.
        let may_have_label = labels.any(|label| {
            (label.name.value == *name && !label.value.is_empty())
                || could_start_with(&label.name, name)
        });
        if !may_have_label {
            let message = format!(
                "{} does not have the label {}",
                backticked_name(service),
                backticked(name)
            );
            context
                .report(service.name.place, message)
                .help(format!("add {} to `deploy.labels`", backticked(name)));
        }
    }
}
