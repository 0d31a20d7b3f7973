//! Detects a placement preference that Swarm ignores.
//!
//! ## Why
//!
//! A `spread` preference only works with a node label or an engine label. Swarm silently ignores any other
//! attribute, such as `node.hostname`.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.27
//!     deploy:
//!       placement:
//!         preferences: [{spread: node.hostname}]
//! ```
//!
//! ## Fix
//!
//! To spread tasks across groups of nodes, such as zones, use a node label:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: nginx:1.27
//!     deploy:
//!       placement:
//!         preferences: [{spread: node.labels.zone}]
//! ```
//!
//! If you only want tasks on different nodes, remove the preference. Swarm already spreads tasks across nodes by
//! default.
//!
//! ## Source
//!
//! SwarmKit, `manager/scheduler/scheduler.go`: `decisionTree`.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::field::known_items;
use swarm_plan_core::stack::model::Text;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::message_format::backticked;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::edit::Patch;
use crate::rules::framework::rule::{Check, Group, Mark, Rule, RuleContext, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "preference-ignored",
    summary: "placement preference has no effect",
    group: Group::Placement,
    severity: Severity::Warning,
    impact: RuleImpact::Minor,
    check: Check::Service(check),
    mark: Mark::Unnecessary,
    can_be_info: true,
    in_table: Some("its preference has no effect"),
    ..Rule::DEFAULT
};

fn check(service: &Named<Service>, _: &Stack, context: &mut RuleContext) {
    let preferences = service.deploy.iter().flat_map(|it| &it.placement.preferences).flatten();
    for spread in known_items(preferences).filter(|it| !it.is_empty()) {
        let key = spread.value.to_lowercase();
        if let Some((label, _)) = spread.value.split_once(['=', '!']) {
            report_comparison(spread, label.trim(), context);
        } else if !is_label(&key) {
            report_other_key(spread, &key, context);
        }
    }
}

fn is_label(key: &str) -> bool {
    ["node.labels.", "engine.labels."]
        .iter()
        .any(|prefix| key.len() > prefix.len() && key.starts_with(prefix))
}

fn report_comparison(spread: &Text, label: &str, context: &mut RuleContext) {
    let patch = context.literal_entry_at(spread.span()).and_then(|it| it.replace(label));
    context
        .report(spread, "`spread` takes the name of a label, not a comparison")
        .note("Swarm looks for a label with this whole text as its name, so nothing is spread.")
        .help(format!("write {}, or move the comparison to `constraints`", backticked(label)))
        .fix(Patch::risky(patch, "spread over the label"));
}

fn report_other_key(spread: &Text, key: &str, context: &mut RuleContext) {
    let patch = context.editable_entry_at(spread.span()).and_then(|it| it.up()?.remove());
    // Swarm spreads tasks over nodes anyway, so this preference is harmless.
    let is_harmless = matches!(key, "node.id" | "node.hostname");

    let finding = context.draft().downgrade_if(is_harmless, Severity::Info).report(
        spread,
        format!("Swarm ignores {}", backticked(&format!("spread: {}", spread.value))),
    );
    finding
        .note("Swarm always spreads tasks over nodes. A preference can only use a label.")
        .help("remove the preference, or use a node label, such as `node.labels.zone`")
        .fix(Patch::risky(patch, "remove the preference"));
}
