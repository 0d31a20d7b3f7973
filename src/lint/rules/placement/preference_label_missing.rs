//! Detects a placement preference for a label that no node has.
//!
//! ## Why
//!
//! Swarm treats all nodes that lack the label as one group. If no node has the label, the preference has no effect,
//! so all tasks might end up in the same rack or zone.
//!
//! ## Example
//!
//! ```yaml nodes.yml
//! nodes:
//!   m1: {role: manager, labels: {zone: a}}
//! ```
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.27
//!     deploy:
//!       placement:
//!         preferences: [spread: node.labels.rack]
//! ```
//!
//! ## Fix
//!
//! Use a label that your nodes have, such as `zone`, or add the missing label with
//! `docker node update --label-add rack=r1 m1`:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: nginx:1.27
//!     deploy:
//!       placement:
//!         preferences: [spread: node.labels.zone]
//! ```
//!
//! ## Source
//!
//! SwarmKit, `manager/scheduler/nodeset.go`.

use swarm_plan_core::cluster::Node;
use swarm_plan_core::scheduler::Preference;
use swarm_plan_core::sentence::Sentence;
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::Service;
use swarm_plan_core::stack::field::known_items;

use crate::behavior::message_format::{backticked, did_you_mean};
use crate::deploy_tools::command::SuggestedCommand;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{
    Check, Group, Rule, RuleContext, RuleImpact, RuleTag, StackOnCluster,
};
use crate::rules::placement::placing::label_in_other_case;

pub(crate) const RULE: Rule = Rule {
    id: "preference-label-missing",
    summary: "no node has the label of a placement preference",
    group: Group::Placement,
    severity: Severity::Warning,
    impact: RuleImpact::Minor,
    check: Check::Placement(check),
    covered_by: &[super::preference_ignored::RULE.id],
    tags: &[RuleTag::SuggestsSpelling],
    in_table: Some("its preference has no effect"),
    ..Rule::DEFAULT
};

/// Reports a placement preference such as `spread: node.labels.rack` if no node has that label.
fn check(service: &Named<Service>, deployment: &StackOnCluster, context: &mut RuleContext) {
    // Nodes that come from the table of `docker node ls` have no labels, whatever the real ones have.
    if deployment.stack.context.inventory.reported.is_node_table {
        return;
    }
    let nodes = &deployment.cluster.nodes;
    let preferences = service.deploy.iter().flat_map(|it| &it.placement.preferences).flatten();
    for text in known_items(preferences) {
        let Some(preference) = Preference::read(&text.value) else { continue };
        if nodes.is_empty() || nodes.iter().any(|it| has_label(preference, it)) {
            continue;
        }

        let (Preference::NodeLabel(name) | Preference::EngineLabel(name)) = preference;
        let help = help(&text.value, preference, deployment, context);
        context
            .report(text, format!("no node has the label {}", backticked(name)))
            .note("Without this label the preference has no effect.")
            .help(help);
    }
}

/// Returns the help for a preference such as `spread: node.labels.zone` whose label no node has. `written` is that
/// whole value.
///
/// It suggests a label of the nodes that differs only in case, then one that is spelled similarly, and otherwise the
/// command that adds the label.
fn help(
    written: &str,
    preference: Preference,
    deployment: &StackOnCluster,
    context: &RuleContext,
) -> Sentence {
    let (Preference::NodeLabel(name) | Preference::EngineLabel(name)) = preference;
    let is_engine = matches!(preference, Preference::EngineLabel(_));
    if let Some(label) = label_in_other_case(name, is_engine, deployment.cluster) {
        let prefix = written.strip_suffix(name).unwrap_or_default();
        let label = backticked(&format!("{prefix}{label}"));
        return format!("use {label}; label names are case-sensitive").into();
    }

    let nodes = deployment.cluster.nodes.iter();
    let known =
        nodes.flat_map(|it| if is_engine { it.engine_labels.keys() } else { it.labels.keys() });
    if let Some(guess) = did_you_mean(name, known.map(String::as_str)) {
        return guess;
    }

    let update = SuggestedCommand::docker(&context.swarm_selection(), "node update")
        .option("--label-add", &format!("{name}=VALUE"));
    format!("run `{update} NODE` for each node").into()
}

/// Returns whether a node has the label that a preference spreads over.
fn has_label(preference: Preference, node: &Node) -> bool {
    match preference {
        Preference::NodeLabel(name) => node.labels.contains_key(name),
        Preference::EngineLabel(name) => node.engine_labels.contains_key(name),
    }
}
