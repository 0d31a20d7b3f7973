//! Detects services that aren't in alphabetical order.
//!
//! ## Why
//!
//! Sorting the services makes them easier to find, and reduces merge conflicts when several people
//! add new ones.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.27
//!   api:
//!     image: example/api:4.2
//! ```
//!
//! ## Fix
//!
//! Sort the services by name:
//!
//! ```yaml good
//! services:
//!   api:
//!     image: example/api:4.2
//!   web:
//!     image: nginx:1.27
//! ```
//!
//! ## Source
//!
//! A matter of taste.

use swarm_plan_core::stack::Stack;

use crate::behavior::message_format::backticked;
use crate::rules::framework::diagnostic::{Fix, Severity};
use crate::rules::framework::edit::Patch;
use crate::rules::framework::rule::{Check, Group, Preset, Rule, RuleContext, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "services-not-sorted",
    summary: "services are not in alphabetical order",
    group: Group::Style,
    severity: Severity::Hint,
    impact: RuleImpact::Minor,
    preset: Preset::All,
    check: Check::Stack(check),
    ..Rule::DEFAULT
};

fn check(stack: &Stack, context: &mut RuleContext) {
    // Merging several files sorts the services, so their original order is lost.
    if stack.files.len() != 1 {
        return;
    }

    for pair in stack.services.windows(2) {
        if pair[0].name.value > pair[1].name.value {
            let before = backticked(&pair[0].name.value);
            let after = backticked(&pair[1].name.value);
            let services = context.editable_entry_at(pair[1].name.span()).and_then(|it| it.up());
            let patch = services.and_then(|it| it.sort_entries());
            context
                .report(pair[1].name.place, format!("{after} comes after {before}"))
                .help("sort the services by name")
                .fix(Patch::safe(patch, "sort the services by name").map(Fix::without_effect));
            return;
        }
    }
}
