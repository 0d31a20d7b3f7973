//! Detects a Linux capability that doesn't exist.
//!
//! ## Why
//!
//! `docker stack deploy` doesn't validate the names of capabilities. The deployment succeeds, but
//! the nodes reject the service's tasks, so none of them can start.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.27
//!     cap_add: [NET_ADMN]
//! ```
//!
//! ## Fix
//!
//! Correct the capability's name:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: nginx:1.27
//!     cap_add: [NET_ADMIN]
//! ```
//!
//! ## Source
//!
//! capabilities(7); Moby, `oci/caps/utils.go`: `unknown capability`. Reported in
//! bubuntux/nordvpn#331.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::field::FieldValue;
use swarm_plan_core::stack::{Service, Stack};
use swarm_plan_core::value::capability::{KNOWN, normalize};

use crate::behavior::message_format::{
    backticked, closest_spelling, did_you_mean_help, spelling_fix_title,
};
use crate::behavior::services::backticked_name;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::edit::Patch;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact, RuleTag};

pub(crate) const RULE: Rule = Rule {
    id: "unknown-capability",
    summary: "capability does not exist",
    group: Group::Compose,
    severity: Severity::Error,
    impact: RuleImpact::StopsTasks,
    check: Check::Service(check),
    tags: &[RuleTag::SuggestsSpelling],
    ..Rule::DEFAULT
};

/// Reports a name in `cap_add` or `cap_drop` that is not a Linux capability, such as `NET_ADMN`. The deploy doesn't
/// validate the names, so it succeeds, and the nodes then reject every task.
fn check(service: &Named<Service>, _: &Stack, context: &mut RuleContext) {
    for capability in service.cap_add.iter().chain(&service.cap_drop) {
        let normalized = normalize(&capability.value);
        let name = normalized.trim_prefix("CAP_");
        if FieldValue::of(capability).is_unknown()
            || KNOWN.split_whitespace().any(|known| known == name)
        {
            continue;
        }

        let meant = closest_spelling(name, KNOWN.split_whitespace());
        let patch =
            meant.and_then(|meant| context.editable_entry_at(capability.span())?.replace(meant));
        let help = meant.map_or_else(
            || "use a name from the manual page capabilities(7)".into(),
            did_you_mean_help,
        );
        let message = format!(
            "no task of {} can start: unknown capability {}",
            backticked_name(service),
            backticked(&capability.value)
        );
        context
            .draft()
            .of_typo_if(patch.is_some())
            .report(capability, message)
            .help(help)
            .fix(Patch::risky(patch, spelling_fix_title(meant)));
    }
}
