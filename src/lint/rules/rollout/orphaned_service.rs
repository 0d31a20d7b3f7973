//! Detects a service that was removed from the stack file, but will keep running.
//!
//! ## Why
//!
//! `docker stack deploy` doesn't remove a service when you delete or rename it in the stack file. The old service keeps
//! running, so it still reserves memory, holds its ports and answers under its old name.
//!
//! ## Example
//!
//! This change deletes `legacy` from the stack `shop`.
//!
//! ```yaml old.yml
//! services:
//!   web:
//!     image: nginx:1.27
//!   legacy:
//!     image: redis:7.4
//! ```
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.27
//! ```
//!
//! ## Fix
//!
//! Run `docker service rm shop_legacy`, or deploy with `--prune`, which removes all of the stack's services that aren't
//! in the file. If you deleted the service by mistake, put it back, as shown here.
//!
//! ```yaml good
//! services:
//!   web:
//!     image: nginx:1.27
//!   legacy:
//!     image: redis:7.4
//! ```
//!
//! ## Details
//!
//! If the running version still calls the service or routes to it, removing it first causes an outage, and so does
//! `docker stack deploy --prune`. [Accept the finding](../ignoring.md#allowing-an-intentional-change), deploy, and then
//! remove the service. If a new service needs its published port or its writable volume, remove it just before the deploy
//! instead. It is then down until the new one has started. With `--prune`, the
//! [steps of a release](../deploying.md#removing-services) do either for you.
//!
//! ## Source
//!
//! docker/cli, `cli/command/stack`, `--prune`. Reported in moby/moby#29898.

use swarm_plan_core::plan::diff::{Diff, Object, Outcome, Remark};
use swarm_plan_core::plural::joined;
use swarm_plan_core::source::Span;
use swarm_plan_core::swarm::spec::ServiceSpec;

use crate::behavior::message_format::backticked;
use crate::behavior::running_commit::ServiceHistory;
use crate::behavior::services::{services_key_span, unconfirmed_stack_name};
use crate::deploy_tools::command::{SuggestedCommand, SwarmSelection};
use crate::rules::advice::{SuggestedAction, remove_service};
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::{Finding, Help, Stated};
use crate::rules::framework::rule::{
    ChangeRole, Check, Group, Rule, RuleContext, RuleImpact, StackOnCluster,
};
use crate::rules::shared::removal::{heirs, is_in_use};

pub(crate) const RULE: Rule = Rule {
    id: "orphaned-service",
    summary: "service still runs, but is not in the file any more",
    group: Group::Rollout,
    severity: Severity::Warning,
    impact: RuleImpact::Minor,
    check: Check::Change(check),
    in_change: ChangeRole::Intentional,
    ..Rule::DEFAULT
};

/// Reports the services that are no longer in the stack file, and that keep running because the deploy doesn't
/// prune.
fn check(diff: &Diff, deployment: &StackOnCluster, context: &mut RuleContext) {
    let top = services_key_span(deployment.stack);
    let facts = context.change_facts();
    for orphan in diff.left.iter().filter(|it| it.object == Object::Service) {
        // If the service comes from a newer commit or another branch, nobody has removed it from the file.
        if facts.running.services.get(&orphan.name).is_some_and(ServiceHistory::is_beyond_head) {
            check_added_elsewhere(&orphan.name, diff, context);
            continue;
        }
        let is_rename_of_orphan = |remark: &Remark| matches!(remark, Remark::RenamedFrom { old, .. } if *old == orphan.name);
        let renamed = diff.changes().find(|change| change.remarks.iter().any(is_rename_of_orphan));
        // The service has no line any more, so point at its new name, or else at `services`.
        let Some(span) = renamed.and_then(|it| it.span).or(top) else { continue };
        let message = match renamed {
            Some(new) => {
                format!(
                    "{} will keep running next to {}",
                    backticked(&orphan.name),
                    backticked(&new.name)
                )
            }
            None => describe_removed(&[&orphan.name]),
        };
        let Some(service) = diff.running.service(&orphan.name) else { continue };

        let help = help(&service.spec, diff, deployment, context);
        context
            .draft()
            .with_acceptance_keys([&orphan.name])
            .of_removed(Some(&orphan.name))
            .report(span, message)
            .help(help);
    }
}

/// Reports a service that a newer commit or another branch has added, if the deploy creates one that it may have replaced.
/// Nobody has removed it, so no help does.
fn check_added_elsewhere(name: &str, diff: &Diff, context: &mut RuleContext) {
    let created =
        diff.changes().find(|it| it.object == Object::Service && it.outcome == Outcome::Create);
    let Some((created, span)) = created.and_then(|it| Some((&it.name, it.span?))) else { return };

    let message = format!(
        "{} comes from a commit that this one lacks, and will keep running next to {}",
        backticked(name),
        backticked(created)
    );
    let draft = context.draft().with_acceptance_keys([name]);
    draft.report(span, message).help("deploy a commit that contains the one that runs");
}

/// Returns the message about the removed services with these names. A report joins the findings of one stack.
pub fn describe_removed(names: &[&str]) -> String {
    let quoted: Vec<_> = names.iter().map(|it| backticked(it)).collect();
    let verb = if names.len() == 1 { "was" } else { "were" };
    format!("{} {verb} removed from the stack file but will keep running", joined(&quoted, "and"))
}

/// When the removal of a service does the least harm.
#[derive(Clone, Copy, PartialEq, Eq)]
enum RemovalTime {
    Any,
    /// The running version still needs it.
    AfterDeploy,
    /// A new service needs its port or its storage.
    JustBeforeDeploy,
}

impl RemovalTime {
    fn of(spec: &ServiceSpec, diff: &Diff) -> Self {
        if !heirs(spec, diff.specs, diff.running).is_empty() {
            Self::JustBeforeDeploy
        } else if is_in_use(spec, diff) {
            Self::AfterDeploy
        } else {
            Self::Any
        }
    }

    /// Returns the words before and after the command.
    fn words(self) -> (&'static str, &'static str) {
        match self {
            Self::Any => ("", ""),
            Self::AfterDeploy => ("accept this finding, deploy, and then ", ""),
            Self::JustBeforeDeploy => ("", " just before the deploy"),
        }
    }
}

/// Returns the help for a service that is no longer in the stack file but keeps running: deploy with `--prune`, or run
/// `docker service rm`. It includes when to remove the service, and what that would cost.
fn help(
    spec: &ServiceSpec,
    diff: &Diff,
    deployment: &StackOnCluster,
    context: &RuleContext,
) -> Help {
    let swarm = context.swarm_selection();
    let time = RemovalTime::of(spec, diff);
    // If the stack's name is only inferred, it could be that of another stack, so no command may contain it.
    let is_name_known = unconfirmed_stack_name(diff, deployment.stack).is_none();
    // Pruning would also remove the services of another file that is deployed under the same name.
    let shares_name = deployment.stack.unknown.namesake.is_some();
    // Docker prunes before it updates the services that still need this one. A deploy in steps prunes afterwards.
    let prunes_too_early = time == RemovalTime::AfterDeploy && !diff.specs.facts.is_in_steps;
    let can_prune = !shares_name && !prunes_too_early;

    // If a new service needs its port or its storage, the old one has to go just before the deploy.
    let action = if time == RemovalTime::JustBeforeDeploy {
        SuggestedAction::Replace(spec, deployment.all)
    } else {
        SuggestedAction::Remove(spec, deployment.all)
    };
    // These are the words before and after the command that say when to run it.
    let (lead, when) = time.words();
    let removal = action.help_with_caveats(if is_name_known {
        // `of_kind` lets a report join the commands for several services of one stack.
        remove_service(&swarm, &spec.name, None, when)
            .led_by(lead)
            .of_kind(format!("{lead}remove{when}"))
    } else {
        Help::from(format!(
            "{lead}run `{}`{when} with the name that `{}` shows",
            SuggestedCommand::docker(&swarm, "service rm"),
            SuggestedCommand::docker(&swarm, "service ls")
        ))
    });
    let prune = action
        .help_with_caveats("deploy with `--prune`, which removes all services not in the file");
    match (can_prune, is_name_known) {
        (false, _) => removal,
        (true, true) => prune.or(removal),
        (true, false) => removal.or(prune.provided("no other file is deployed to this stack")),
    }
}

/// Returns the finding for a stack that no file deploys any more. `swarm` is where it runs, or `None` if another
/// deploy may have its name, so that it must not be removed.
pub fn of_stack(
    name: &str,
    swarm: Option<&SwarmSelection>,
    action: &SuggestedAction,
) -> Finding<Stated> {
    let doubt = if swarm.is_some() { "" } else { " if it was deployed" };
    let message =
        format!("no file deploys {} any more, but it will keep running{doubt}", backticked(name));
    let mut finding = Finding::new(RULE.id, RULE.severity, Span::default(), message);
    finding.help(match swarm.map(|it| SuggestedCommand::docker(it, "stack rm").argument(name)) {
        Some(removal) => action.help_with_caveats(format!("run `{removal}`")),
        None => "check which name the stack is running under".into(),
    });
    finding
}
