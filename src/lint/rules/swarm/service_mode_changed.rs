//! Detects a change to the mode of an existing service.
//!
//! ## Why
//!
//! Swarm can't change a service's mode, for example from replicated to global, so the deployment fails when it
//! reaches that service. Docker updates services in random order, so some of the others might already have been
//! updated.
//!
//! ## Example
//!
//! ```yaml old.yml
//! services:
//!   agent:
//!     image: nginx:1.27
//! ```
//!
//! ```yaml bad
//! services:
//!   agent:
//!     image: nginx:1.27
//!     deploy: {mode: global}
//! ```
//!
//! ## Fix
//!
//! Remove the service with `docker service rm shop_agent` before you deploy, or give it a new name:
//!
//! ```yaml good
//! services:
//!   agent-everywhere:
//!     image: nginx:1.27
//!     deploy: {mode: global}
//! ```
//!
//! If you rename the service, the old one keeps running until you remove it or deploy with `--prune`.
//!
//! ## Source
//!
//! SwarmKit, `manager/controlapi/service.go`.

use swarm_plan_core::plan::diff::Diff;
use swarm_plan_core::plan::{self, Cause};
use swarm_plan_core::swarm::spec::ServiceSpec;

use crate::behavior::message_format::backticked;
use crate::behavior::services::unconfirmed_stack_name;
use crate::deploy_tools::command::SwarmSelection;
use crate::rules::advice::{SuggestedAction, remove_service};
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::{
    Check, Group, Rule, RuleContext, RuleImpact, RuleTag, StackOnCluster,
};

pub(crate) const RULE: Rule = Rule {
    id: "service-mode-changed",
    summary: "mode of an existing service cannot change",
    group: Group::Swarm,
    severity: Severity::of(Cause::Refused),
    impact: RuleImpact::StopsDeploy,
    check: Check::Several(&[Check::Cluster(listed), Check::Change(check)]),
    tags: &[RuleTag::InPlan, RuleTag::NamesInventoryItem],
    ..Rule::DEFAULT
};

/// Reports a service whose `deploy.mode` differs from that of the running one in the inventory. Swarm refuses to change
/// a mode.
fn listed(deployment: &StackOnCluster, context: &mut RuleContext) {
    // If the full running specs are known, `check` reports the change instead.
    if deployment.cluster.running.is_some() {
        return;
    }

    for service in &deployment.stack.services {
        let Some(spec) = deployment.spec(service) else { continue };
        // Another mode is the only reason for a refusal.
        let Some(message) = plan::refusal(spec, deployment.cluster) else { continue };

        let mode = service.deploy.as_ref().and_then(|it| it.mode.as_ref());
        let at = mode.map_or(service.name.place, |it| it.place);
        let text = format!("the running service {} has another mode", backticked(&spec.name));
        let swarm = context.swarm_selection();
        let finding = context.report(at, text);
        finding.service = Some(service.name.value.clone());
        finding.help(help(&swarm, spec, deployment, None));
        context.quote_docker(message);
    }
}

/// Reports a change of `deploy.mode`, such as from `replicated` to `global`. Swarm can't change the mode of an existing
/// service, so the deploy fails unless the service is removed first.
fn check(diff: &Diff, deployment: &StackOnCluster, context: &mut RuleContext) {
    for change in diff.changes() {
        let Some(field) = change.fields.iter().find(|it| it.path == "Mode") else { continue };
        let Some(span) = field.span.or(change.span) else { continue };
        let Some(spec) = change.key.as_ref().and_then(|it| diff.specs.services.get(it)) else {
            continue;
        };

        let mode_name = |mode: &Option<serde_json::Value>| {
            mode.as_ref().and_then(|it| it.as_str()).unwrap_or_default().to_owned()
        };
        let old = mode_name(&field.old);
        let new = mode_name(&field.new);
        let message =
            format!("Swarm cannot change {} from {old} to {new}", backticked(&change.name));

        let swarm = context.swarm_selection();
        let finding = context.report(span, message);
        finding.service.clone_from(&change.key);
        finding.help(help(
            &swarm,
            spec,
            deployment,
            unconfirmed_stack_name(diff, deployment.stack),
        ));
        if let Some(error) = change.message() {
            context.quote_docker(error);
        }
    }
}

fn help(
    swarm: &SwarmSelection,
    spec: &ServiceSpec,
    deployment: &StackOnCluster,
    guessed_stack: Option<&str>,
) -> Help {
    SuggestedAction::Recreate(spec, &deployment.stack.context.inventory.shared_paths)
        .help_with_caveats(
            remove_service(swarm, &spec.name, guessed_stack, " first").of_kind("remove"),
        )
}
