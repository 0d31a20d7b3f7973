//! Detects a change that makes your deploy command target a different swarm.
//!
//! ## Why
//!
//! Docker will create all of the stack's services in the other swarm, without the data in their volumes. If that
//! swarm already has a stack with the same name, its services will be replaced. Meanwhile, the services in the
//! original swarm keep running.
//!
//! ## Example
//!
//! This change switches the deploy script from the Docker context `staging` to `production`.
//!
//! ```sh HEAD/deploy.sh
//! docker --context staging stack deploy -c stack.yml shop
//! ```
//!
//! ```sh deploy.sh
//! docker --context production stack deploy -c stack.yml shop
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
//! If you meant to move the stack, copy its data to the new swarm before you deploy. Otherwise, restore the
//! original destination:
//!
//! ```sh deploy.sh good
//! docker --context staging stack deploy -c stack.yml shop
//! ```
//!
//! ## Details
//!
//! This rule compares your files with a Git revision, so it runs in `check --new`, the Git hook and `diff`.
//!
//! With `--live`, it also warns if you select one environment, but connect to the swarm that your deploy command
//! gives to another, as in `swarm-plan diff --live --context staging production`.
//!
//! For Ansible, the destination is the `hosts` of the play. It stays the same if the task still selects the same
//! machine, with `run_once` or with a `when` such as `inventory_hostname == groups['managers'][0]`.
//!
//! ## Source
//!
//! Docker manual, "Docker contexts".

use swarm_plan_core::plan::diff::Diff;

use crate::behavior::message_format::{backticked, backticked_path};
use crate::behavior::services::services_key_span;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::{
    ChangeRole, Check, Group, Rule, RuleContext, RuleImpact, StackOnCluster,
};

pub(crate) const RULE: Rule = Rule {
    id: "deploy-destination-changed",
    summary: "deploy goes to another swarm",
    group: Group::Rollout,
    severity: Severity::Warning,
    impact: RuleImpact::Breaks,
    check: Check::Change(check),
    in_change: ChangeRole::Intentional,
    ..Rule::DEFAULT
};

/// Reports a deploy that goes to another swarm: either a change edits its destination, such as `--context`, or the user
/// selects one environment while connected to the swarm of another (`wrong_swarm`).
fn check(_: &Diff, deployment: &StackOnCluster, context: &mut RuleContext) {
    let Some(span) = services_key_span(deployment.stack) else { return };
    if let Some(wrong) = context.surroundings.wrong_swarm {
        context.report(span, wrong.message()).help(wrong.help());
    }

    let change = context.change_facts();
    let Some(moved) = change.destination() else { return };
    // If a variable, for example, hides whether the swarm changes, `change-effect-unknown` reports that.
    if !moved.is_known {
        return;
    }

    let [old, new] = [&moved.old, &moved.new]
        .map(|it| it.as_deref().map_or_else(|| "the default swarm".to_owned(), backticked));
    let doubt = if moved.is_certain { "" } else { ", which might be another swarm" };
    let message =
        format!("{} now deploys to {new} instead of {old}{doubt}", backticked_path(&moved.script));
    context
        .draft()
        // An ignore comment that names the new destination doesn't hide a later move to another one.
        .with_acceptance_keys([moved.new.as_deref().unwrap_or("default")])
        .report(span, message)
        .note("The services will keep running in the old swarm, and their data stays there.")
        .help(Help::from("copy the data to the new swarm first").or("keep the destination"));
}
