//! Detects a deployment that will undo a change made with `docker service update`.
//!
//! ## Why
//!
//! A deployment replaces each service's whole definition with the one in the stack file. If someone set a variable
//! or a memory limit during an incident, that change is lost, even if you only meant to release another service.
//!
//! ## Example
//!
//! Since the last commit, someone has run `docker service update --env-add CHECKOUT=fallback shop_web`, but the stack
//! file doesn't set `CHECKOUT`.
//!
//! swarm-plan sees such a change when you pass `--live`.
//!
//! ```json HEAD/snapshot.json
//! {"schema": "swarm-plan/snapshot/1", "services": []}
//! ```
//!
//! ```json snapshot.json
//! {
//!   "schema": "swarm-plan/snapshot/1",
//!   "nodes": [{
//!     "ID": "n1",
//!     "Spec": {"Role": "manager", "Availability": "active"},
//!     "Description": {"Hostname": "m1"},
//!     "Status": {"State": "ready"}
//!   }],
//!   "services": [{
//!     "ID": "s1",
//!     "Spec": {
//!       "Name": "shop_web",
//!       "Labels": {"com.docker.stack.namespace": "shop", "com.docker.stack.image": "example/shop:4.2"},
//!       "TaskTemplate": {
//!         "ContainerSpec": {
//!           "Image": "example/shop:4.2",
//!           "Env": ["CHECKOUT=fallback"],
//!           "Labels": {"com.docker.stack.namespace": "shop"}
//!         },
//!         "Networks": [{"Target": "shop_default", "Aliases": ["web"]}]
//!       },
//!       "Mode": {"Replicated": {"Replicas": 1}}
//!     }
//!   }]
//! }
//! ```
//!
//! ```toml swarm-plan.toml
//! [[stacks]]
//! name = "shop"
//! files = ["stack.yml"]
//! nodes = "snapshot.json"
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
//! To keep the change, add the `CHECKOUT` variable to the stack file:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: example/shop:4.2
//!     environment: {CHECKOUT: fallback}
//! ```
//!
//! ## Details
//!
//! This rule needs your Git history. It considers a setting to be a manual change if the service matches no commit on
//! any branch. It searches the last 30 commits that changed the stack's files, and reports nothing if the last deployment
//! may be older. It doesn't report values that come from outside Git, or a version whose tasks are failing.
//!
//! Images and replica counts have their own rules, `image-overwritten` and `scale-overwritten`.
//!
//! ## Source
//!
//! docker/cli, `cli/command/stack`: a deploy sends a complete spec for each service.

use indexmap::IndexSet;
use swarm_plan_core::plan::diff::Diff;

use crate::behavior::manual_change::{IMAGE_PATH, REPLICAS_PATH, overwritten};
use crate::behavior::message_format::{backticked, backticked_short_list};
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{
    ChangeRole, Check, Group, Rule, RuleContext, RuleImpact, StackOnCluster,
};

pub(crate) const RULE: Rule = Rule {
    id: "manual-change-overwritten",
    summary: "deploy overwrites a change made with `docker service update`",
    group: Group::Rollout,
    severity: Severity::Warning,
    impact: RuleImpact::Breaks,
    check: Check::Change(check),
    in_change: ChangeRole::Intentional,
    in_table: Some("undoes a manual change"),
    ..Rule::DEFAULT
};

/// Reports the settings that the deploy will overwrite, if they seem to come from `docker service update`.
fn check(diff: &Diff, deployment: &StackOnCluster, context: &mut RuleContext) {
    // A step of the deploy that we cannot follow might have set these values.
    if !deployment.stack.unknown.reaches_docker_unchanged() {
        return;
    }

    let facts = context.change_facts();
    for change in diff.changes() {
        let mut fields = overwritten(change, diff, &facts.running.services);
        // `image-overwritten` and `scale-overwritten` report these two.
        fields.retain(|it| it.path != IMAGE_PATH && it.path != REPLICAS_PATH);
        let Some(span) = fields.first().and_then(|it| it.span.or(change.span)) else { continue };

        let names: IndexSet<String> = fields.iter().map(|it| it.name.replace(' ', ".")).collect();
        let message = format!(
            "this deploy will overwrite a manual change to {} of {}",
            backticked_short_list(names.iter().map(String::as_str)),
            backticked(&change.name)
        );
        let finding = context.draft().with_acceptance_keys(names).report(span, message);
        finding.service.clone_from(&change.key);
        finding
            .note("The running service matches no recent commit.")
            .help("copy the running value into the stack file to keep it");
    }
}
