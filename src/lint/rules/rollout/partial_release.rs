//! Tells how to release the other services of a stack, if deploying all of it would make an outage worse.

use std::collections::BTreeSet;

use swarm_plan_core::cluster::running::RunningTask;
use swarm_plan_core::plan::diff::{Change, Diff, Object, Outcome};
use swarm_plan_core::source::{Named, Spanned};
use swarm_plan_core::stack::{Service, Stack};
use swarm_plan_core::value::namespace::Namespace;

use crate::behavior::message_format::{backticked, backticked_sorted_list};
use crate::deploy_tools::command::{SuggestedCommand, SwarmSelection};
use crate::deploy_tools::{DeployFlags, ResolveImage};
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::{Finding, Help, PartialRelease};
use crate::rules::framework::rule::{FailureScope, RuleContext};
use crate::rules::rollout::prospect::down_callee;
use crate::rules::shared::order::Dependencies;

impl PartialRelease {
    /// Works out which changed services can be deployed on their own, if a failing one holds up the full deploy. `keys`
    /// has those services, and `obstacle` says why another is left out.
    ///
    /// Returns `None` if there is no other service to release.
    pub(super) fn of(diff: &Diff, stack: &Stack, context: &RuleContext) -> Option<Box<Self>> {
        let mut keys = Vec::new();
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
                None => keys.extend(change.key.clone()),
            }
        }
        if keys.is_empty() && obstacle.is_none() {
            return None;
        }
        // The suggested command bypasses the user's deploy script, so it would miss what that does to the files.
        if !keys.is_empty() && !stack.unknown.reaches_docker_unchanged() {
            let reason =
                "the deploy might change or add to the stack files before Docker reads them";
            obstacle = Some(reason.to_owned());
            keys.clear();
        }

        let deploy = SuggestedCommand::deploy(&context.swarm_selection(), flags(stack))
            .text("-c -")
            .argument(diff.name);
        // A service that has to be deployed after a failing one must wait too, so record the order.
        let failing = diff
            .changes()
            .filter(|it| repeats_failure(it, diff))
            .map(|it| it.name.clone())
            .collect();
        let dependencies = Dependencies::of(stack, context.calls());
        let before = |key: &String| dependencies.predecessors(&Namespace(diff.name).qualify(key));
        let predecessors = keys.iter().map(|key| (key.clone(), before(key))).collect();
        let stack_name = diff.name.to_owned();
        let mut release = Self { keys, obstacle, failing, predecessors, stack_name, deploy };
        release.hold_back_followers();
        Some(Box::new(release))
    }

    /// Leaves out the services that have to be deployed after a failing one, such as the API after its migration.
    fn hold_back_followers(&mut self) {
        let namespace = Namespace(&self.stack_name);
        for failing in &self.failing {
            let follows = |key: &mut String| self.predecessors[key.as_str()].contains(failing);
            for key in self.keys.extract_if(.., follows) {
                self.obstacle.get_or_insert_with(|| {
                    format!(
                        "{} has to wait for {}",
                        backticked(&key),
                        backticked(namespace.strip(failing))
                    )
                });
            }
        }
    }

    /// Whether it has a service to deploy.
    pub(super) fn is_possible(&self) -> bool {
        !self.keys.is_empty()
    }

    /// Returns the line of help that pipes `swarm-plan config --only` into the deploy. `environment` is the label of
    /// the stack, if its name alone doesn't select it.
    fn help(&self, stack: &Stack, environment: Option<&str>) -> Help {
        let print = SuggestedCommand::swarm_plan(SwarmSelection::DEFAULT, "config")
            .option("--only", &self.keys.join(","));
        // This run may have chosen the environment by the running swarm. `config` doesn't read that, so it needs the
        // label.
        let print = match environment {
            Some(label) => print.with_same_inputs().argument(label),
            None => print.with_stack(&self.stack_name),
        };
        let watch = SuggestedCommand::swarm_plan(SwarmSelection::DEFAULT, "watch");

        let variable_names: BTreeSet<&str> =
            stack.variables.iter().map(|it| it.name.as_str()).collect();
        // Without this, the command would silently deploy the default of a variable that a script sets.
        let export = if variable_names.is_empty() {
            String::new()
        } else {
            format!("export {} and ", backticked_sorted_list(variable_names))
        };
        Help::from(format!("{export}run `{print} | {watch} -- {}`", self.deploy))
            .provided("you want to release only the other services")
    }

    /// Adds the command for this partial release to the help of a finding, or a note that says why there is none.
    ///
    /// It leaves out the `faulty` services, which have an error, and those that have to wait for them.
    fn offer(
        mut self,
        finding: &mut Finding,
        faulty: &BTreeSet<&str>,
        stack: &Stack,
        environment: Option<&str>,
    ) {
        for key in self.keys.extract_if(.., |it| faulty.contains(it.as_str())) {
            self.obstacle.get_or_insert_with(|| format!("{} has an error", backticked(&key)));
            self.failing.push(Namespace(&self.stack_name).qualify(&key));
        }
        self.hold_back_followers();

        if self.is_possible() {
            let release = self.help(stack, environment);
            finding.extend_help(|it| it.or(release.clone()));
        } else if let Some(reason) = self.obstacle {
            finding.essential_note(format!(
                "The other changes cannot be released on their own, because {reason}."
            ));
        }
    }
}

/// Adds the commands for the partial releases that rules have attached to a stack's `findings`. Such a command deploys
/// only the changed services that an outage doesn't affect, and none that has an error.
///
/// `environment` is the label of the stack, if its name alone doesn't select it.
pub fn offer_all(findings: &mut [Finding], stack: &Stack, environment: Option<&str>) {
    if !findings.iter().any(Finding::has_partial_release) {
        return;
    }

    // An error also counts if it is shown as less: because it is not new, because the Git hook can't know the deployed
    // version, or because the settings lower a rule that certainly stops the deploy or its tasks.
    let is_error = |it: &&Finding| {
        it.highest_level() == Severity::Error
            || it.stage.is_error_in_diff
            || (it.stage.is_certain && it.stage.stops != FailureScope::Nothing)
    };
    let errors: Vec<_> = findings.iter().filter(is_error).collect();
    let faulty = stack
        .services
        .iter()
        .filter(|service| errors.iter().any(|it| concerns(it, service, stack)));
    let faulty = faulty.map(|it| it.name.value.as_str()).collect();

    for finding in findings {
        if let Some(release) = finding.take_partial_release() {
            release.offer(finding, &faulty, stack, environment);
        }
    }
}

/// Whether a finding is about a service, or about a network, volume, secret or config that the service uses.
fn concerns(finding: &Finding, service: &Named<Service>, stack: &Stack) -> bool {
    if finding.service.as_ref() == Some(&service.name.value) {
        return true;
    }

    let is_in_entry = |(section, name): (&str, &Spanned<String>)| {
        let sections = stack.files.iter().filter_map(|it| it.document.root.get(section)?.as_map());
        let mut entries =
            sections.flat_map(|it| &it.entries).filter(|it| it.key.text == name.value);
        entries
            .any(|it| it.key.span.contains(finding.span) || it.node.span().contains(finding.span))
    };
    // A finding that names no service belongs to this one if it is inside its definition.
    let own_entry = finding.service.is_none().then_some(("services", &service.name));
    service.used_objects().chain(own_entry).any(is_in_entry)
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
    change.object == Object::Service && is_edited && !repeats_failure(change, diff)
}

/// Whether a change deploys a version that is failing.
fn repeats_failure(change: &Change, diff: &Diff) -> bool {
    let is_failing = diff.running.service(&change.name).is_some_and(|service| {
        service.is_failing()
            || service.tasks.iter().flat_map(|it| &it.all).any(RunningTask::lacks_node)
    });
    change.retry().is_some() || (is_failing && keeps_version(change))
}
