//! Placement preference has no effect.
//!
//! ## Why
//!
//! Swarm can spread tasks over the values of a node label or an engine label. It silently ignores
//! every other preference. It always spreads the tasks of a service over the nodes.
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
//! Use a node label:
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
//! ## Source
//!
//! SwarmKit, `manager/scheduler/scheduler.go`: `decisionTree`.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::field::known_items;
use swarm_plan_core::stack::{Service, Stack};

use crate::models::words::code;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::edit::Patch;
use crate::rules::framework::rule::{Check, Findings, Group, Mark, Preset, Rule, Traits};

pub(crate) const RULE: Rule = Rule {
    id: "preference-ignored",
    summary: "placement preference has no effect",
    group: Group::Placement,
    severity: Severity::Warning,
    preset: Preset::Default,
    check: Check::Service(check),
    mark: Mark::Unnecessary,
    ..Rule::USUAL
};

pub(crate) const TRAITS: Traits = Traits { can_be_info: true, ..Traits::STOPS_NOTHING };

fn check(service: &Named<Service>, _: &Stack, found: &mut Findings) {
    let preferences = service.deploy.iter().flat_map(|it| &it.placement.preferences).flatten();
    for it in known_items(preferences).filter(|it| !it.is_empty()) {
        let key = it.value.to_lowercase();
        if let Some((label, _)) = it.value.split_once(['=', '!']) {
            let label = label.trim();
            let patch = found.site(it.span()).and_then(|it| it.replace(label));
            found
                .report(it, "`spread` takes the name of a label, not a comparison")
                .note("Swarm looks for a label with this whole text as its name, so nothing is spread.")
                .help(format!("write {}, or move the comparison to `constraints`", code(label)))
                .fix(Patch::risky(patch, "spread over the label"));
            continue;
        }
        let known = ["node.labels.", "engine.labels."];
        if !known.iter().any(|prefix| key.len() > prefix.len() && key.starts_with(prefix)) {
            let patch = found.site(it.span()).and_then(|it| it.up()?.remove());
            // Swarm spreads tasks over nodes anyway, so this preference is harmless.
            let is_harmless = matches!(key.as_str(), "node.id" | "node.hostname");
            let finding = found
                .draft()
                .milder_if(is_harmless, Severity::Info)
                .report(it, format!("Swarm ignores {}", code(&format!("spread: {}", it.value))));
            finding
                .note("Swarm always spreads tasks over nodes. A preference can only use a label.")
                .help("remove the preference, or use a node label, such as `node.labels.zone`")
                .fix(Patch::risky(patch, "remove the preference"));
        }
    }
}
