//! Detects a `depends_on` or `links` entry that refers to a service which doesn't exist.
//!
//! ## Why
//!
//! Swarm ignores both keys, so the deployment still succeeds. However, the name is usually
//! misspelled or out of date, and the same mistake might appear in settings that do matter.
//!
//! ## Example
//!
//! ```yaml bad also key-ignored
//! services:
//!   web:
//!     image: nginx:1.27
//!     depends_on: [bd]
//!   db:
//!     image: nginx:1.27
//! ```
//!
//! ## Fix
//!
//! Here, `bd` is a typo for `db`. Correct it, because `swarm-plan plan` takes its deployment order
//! from `depends_on`. Check whether you use the wrong name anywhere else.
//!
//! ```yaml good
//! services:
//!   web:
//!     image: nginx:1.27
//!     depends_on: [db]
//!   db:
//!     image: nginx:1.27
//! ```
//!
//! ## Source
//!
//! Docker CLI 28.2.2 does not check the names.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::field::known_items;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::message_format::{backticked, did_you_mean};
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{
    Absence, Check, Group, Preset, Rule, RuleContext, RuleImpact, RuleTag,
};

pub(crate) const RULE: Rule = Rule {
    id: "undefined-service",
    summary: "`depends_on` or `links` names an unknown service",
    group: Group::References,
    severity: Severity::Info,
    impact: RuleImpact::Minor,
    preset: Preset::Pedantic,
    check: Check::Service(check),
    tags: &[RuleTag::SuggestsSpelling],
    absence: Absence::Specific,
    ..Rule::DEFAULT
};

/// Reports the entries of `depends_on` and `links` that name a service which the stack doesn't have.
fn check(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    for entry in known_items(service.depends_on.iter().chain(&service.links)) {
        // A link can have an alias, as in `db:database`.
        let name = entry.value.split(':').next().unwrap_or_default();
        if name.is_empty() || stack.service(name).is_some() {
            continue;
        }

        let names = stack.services.iter().map(|it| it.name.value.as_str());
        context
            .report(entry, format!("there is no service {} in this stack", backticked(name)))
            .help(
                did_you_mean(name, names)
                    .unwrap_or_else(|| format!("remove {}", backticked(name)).into()),
            );
    }
}
