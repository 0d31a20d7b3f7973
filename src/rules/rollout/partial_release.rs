//! Tells how to release the other services of a stack, if deploying all of it would make an outage worse.

use std::collections::BTreeSet;

use swarm_plan_core::cluster::running::RunningTask;
use swarm_plan_core::plan::diff::{Change, Diff, Object, Outcome};
use swarm_plan_core::stack::Stack;

use crate::deploy_tools::command::{SuggestedCommand, SwarmSelection};
use crate::deploy_tools::{DeployFlags, ResolveImage};
use crate::models::message_format::{backticked, backticked_sorted_list};
use crate::rules::framework::finding::Finding;
use crate::rules::framework::rule::RuleContext;
use crate::rules::rollout::prospect::down_callee;

/// The command that deploys only the changed services that an outage does not affect.
pub(super) enum PartialRelease {
    /// Holds the line of help that offers it.
    Possible(String),
    /// Holds the clause that says why there is no such command.
    Impossible(String),
}

impl PartialRelease {
    /// Works out how to deploy only the changed services, for a stack whose full deploy would harm a failing one.
    ///
    /// The result is a command that pipes `swarm-plan config --only` into the deploy, or the reason why that is
    /// unsafe. Returns `None` if there is no other service to release.
    pub(super) fn of(diff: &Diff, stack: &Stack, context: &RuleContext) -> Option<Self> {
        let mut released_keys = Vec::new();
        let mut obstacle = None;
        for change in diff.changes().filter(|it| is_released(it, diff)) {
            // A new task of a service whose database is down might not start.
            match down_callee(&change.name, diff, context) {
                Some(callee) => {
                    obstacle = Some(format!(
                        "{} depends on {}, which is down",
                        backticked(&change.name),
                        backticked(&callee)
                    ));
                }
                None => released_keys.extend(change.key.as_deref()),
            }
        }
        if released_keys.is_empty() {
            return obstacle.map(Self::Impossible);
        }
        if !stack.unknown.reaches_docker_unchanged() {
            let reason =
                "the deploy might change or add to the stack files before Docker reads them";
            return Some(Self::Impossible(reason.to_owned()));
        }

        let print = SuggestedCommand::swarm_plan(SwarmSelection::DEFAULT, "config")
            .option("--only", &released_keys.join(","))
            .with_stack(diff.name);
        let watch = SuggestedCommand::swarm_plan(SwarmSelection::DEFAULT, "watch");
        let deploy = SuggestedCommand::deploy(&context.swarm_selection(), flags(stack))
            .text("-c -")
            .argument(diff.name);

        let variable_names: BTreeSet<&str> =
            stack.variables.iter().map(|it| it.name.as_str()).collect();
        // Without this, the command would silently deploy the default of a variable that a script sets.
        let export = if variable_names.is_empty() {
            String::new()
        } else {
            format!("export {} and ", backticked_sorted_list(variable_names))
        };
        let help = format!(
            "to release only the other services, {export}run `{print} | {watch} -- {deploy}`"
        );
        Some(Self::Possible(help))
    }

    /// Adds the command to the help of a finding, or says why there is none.
    pub(super) fn offer(&self, finding: &mut Finding) {
        match self {
            Self::Possible(command) => {
                let help = finding.help.take().map(|it| it + "\n").unwrap_or_default();
                finding.help(help + command);
            }
            Self::Impossible(reason) => {
                finding.essential_note(format!(
                    "The other changes cannot be released on their own, because {reason}."
                ));
            }
        }
    }
}

/// Returns the flags of the stack's deploy, except for `--prune`, which would remove all other services.
fn flags(stack: &Stack) -> DeployFlags {
    let deploy = &stack.images.deploy;
    let resolve_image = if deploy.never_resolves {
        Some(ResolveImage::Never)
    } else {
        deploy.resolves_only_changed.then_some(ResolveImage::Changed)
    };
    DeployFlags { prune: None, resolve_image, with_registry_auth: deploy.with_registry_auth }
}

/// Whether a deploy updates a service, and keeps the tasks of its current version.
pub(super) fn keeps_version(change: &Change) -> bool {
    change.object == Object::Service
        && !matches!(change.outcome, Outcome::Create | Outcome::Delete | Outcome::Fails)
        && !change
            .fields
            .iter()
            .any(|it| it.outcome == Outcome::Restart || it.path.starts_with("TaskTemplate"))
}

/// Whether a service is new or edited, and deploying it does not repeat a failing version.
fn is_released(change: &Change, diff: &Diff) -> bool {
    let is_edited = change.outcome == Outcome::Create || !change.fields.is_empty();
    let is_failing = diff.running.services.get(&change.name).is_some_and(|service| {
        service.is_failing()
            || service.tasks.iter().flat_map(|it| &it.all).any(RunningTask::lacks_node)
    });
    let repeats_failure = change.retry().is_some() || is_failing && keeps_version(change);
    change.object == Object::Service && is_edited && !repeats_failure
}
