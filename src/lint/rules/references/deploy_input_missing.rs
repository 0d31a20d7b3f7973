//! Detects a change that removes a file or variable which the deployment still needs.
//!
//! ## Why
//!
//! A deploy script fails if it refers to a file that was deleted or renamed. It also fails in a
//! fresh clone if the file was never added to Git. A variable that is no longer set falls back to
//! its default, or becomes empty.
//!
//! ## Example
//!
//! This change deletes `production.yml`, but `deploy.sh` still passes it to Docker.
//!
//! ```yaml stack.yml
//! services:
//!   web:
//!     image: example/shop:4.2
//! ```
//!
//! ```yaml HEAD/production.yml
//! services:
//!   web:
//!     deploy: {replicas: 2}
//! ```
//!
//! ```sh HEAD/deploy.sh
//! docker stack deploy -c stack.yml -c production.yml shop
//! ```
//!
//! ```sh deploy.sh bad
//! docker stack deploy -c stack.yml -c production.yml shop
//! ```
//!
//! ## Fix
//!
//! Restore `production.yml`, or remove it from the deploy command in the same commit:
//!
//! ```sh deploy.sh good
//! docker stack deploy -c stack.yml shop
//! ```
//!
//! ## Details
//!
//! The finding is an error if the deployment is certain to fail, because it reads the file and no
//! earlier command could create it. Files that Git ignores aren't reported.
//!
//! This rule compares your files with a Git revision, so it runs in `check --new`, the Git hook and
//! `diff`.
//!
//! With `--live`, the rule also reports a secret variable that has a value in the swarm, if your shell sets it to an
//! empty string, as CI does for a secret that it lacks. A variable that a workflow takes from `secrets.` counts as a secret.
//! If the same deploy edits other words of a command, finding the value in it needs the Git history.
//!
//! It also reports a default such as `${TAG:-latest}` that would replace a running image, if no commit has that image.
//! This needs a clone with the whole history.
//!
//! ## Source
//!
//! docker/cli, `cli/command/stack`: the client stops if it cannot open a file.

use indexmap::{IndexMap, IndexSet};
use swarm_plan_core::plan::diff::Diff;
use swarm_plan_core::source::Span;

use crate::behavior::files::mention;
use crate::behavior::message_format::{
    backticked, backticked_path, backticked_short_list, backticked_snippet,
};
use crate::behavior::services::services_key_span;
use crate::behavior::subject::FindingSubject;
use crate::rules::framework::change::{LostImageVariable, LostInput};
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::{Finding, FindingCause, Help, Stated};
use crate::rules::framework::rule::{
    ChangeRole, Check, FailureScope, Group, Rule, RuleContext, RuleImpact, StackOnCluster,
};

pub(crate) const RULE: Rule = Rule {
    id: "deploy-input-missing",
    summary: "deploy needs something that the change removes",
    group: Group::References,
    severity: Severity::Warning,
    impact: RuleImpact::Breaks,
    check: Check::Several(&[
        Check::Change(check),
        Check::Change(check_emptied_secrets),
        Check::Change(check_lost_releases),
    ]),
    can_rise_to: Some(Severity::Error),
    in_change: ChangeRole::Repository,
    ..Rule::DEFAULT
};

/// Reports what a change takes away from the deploy: a file that it needs, its command, or variables that it used
/// to set. The variables share one finding.
fn check(_: &Diff, deployment: &StackOnCluster, context: &mut RuleContext) {
    let change = context.change_facts();
    let stack = deployment.stack;
    let mut lost_variables = Vec::new();

    for input in change.lost_inputs() {
        let (file, message, help) = match input {
            LostInput::Variable(name) => {
                lost_variables.push(name.as_str());
                continue;
            }
            LostInput::File(file) | LostInput::RequiredFile(file) => (
                file,
                format!("the deploy needs {}, which is missing", backticked_path(file)),
                "restore the file, or update the reference to it".into(),
            ),
            LostInput::Untracked(file) => (
                file,
                format!("the deploy needs the untracked file {}", backticked_path(file)),
                Help::from("add it with `git add`").or("ignore it if it is secret"),
            ),
            LostInput::Command(script) => (
                script,
                format!(
                    "{} no longer deploys {}",
                    backticked_path(script),
                    backticked(deployment.name)
                ),
                Help::from("restore the command")
                    .or("list the stack with `swarm-plan add -c FILE NAME`"),
            ),
        };
        let Some(span) = mention(file, stack).or_else(|| services_key_span(stack)) else {
            continue;
        };

        let draft = context.draft().with_subject(FindingSubject::named(file));
        // A command certainly reads such a file, so the deploy fails. The other losses keep the rule's level.
        if matches!(input, LostInput::RequiredFile(_)) {
            draft
                .with_failure_scope(FailureScope::Deploy)
                .report_known_part(span, message)
                .help(help)
                .at_least(Severity::Error);
        } else {
            draft.report_known_part(span, message).help(help);
        }
    }

    if let Some(first) =
        stack.variables.iter().find(|it| lost_variables.contains(&it.name.as_str()))
    {
        let message =
            format!("the deploy no longer sets {}", backticked_short_list(lost_variables));
        context
            .report_known_part(first.place, message)
            .help(Help::from("set it again").or("list it under `given` in the settings"));
    }
}

/// Reports each secret that a running service would lose, because the shell sets its variable to an empty string.
fn check_emptied_secrets(_: &Diff, deployment: &StackOnCluster, context: &mut RuleContext) {
    for name in &context.change_facts().running.emptied_secrets {
        let Some(used) = deployment.stack.variables.iter().find(|it| it.name == *name) else {
            continue;
        };
        let message =
            format!("{} is set to an empty string, but has a value in the swarm", backticked(name));
        context
            .draft()
            .with_subject(FindingSubject::named(name))
            .report_known_part(used.span, message)
            .note("CI gives a job an empty string for a secret that it cannot find.")
            .help(
                Help::from("give the job the value of this secret").or(
                    "remove the variable from the stack file if the service no longer needs it",
                ),
            );
    }
}

/// Reports a variable without a value, as in `image: shop:${TAG:-latest}`, if its default would replace the image that
/// an earlier deploy has released. The services that use one variable share a finding.
fn check_lost_releases(_: &Diff, _: &StackOnCluster, context: &mut RuleContext) {
    let facts = context.change_facts();
    let mut by_name: IndexMap<&str, Vec<&LostImageVariable>> = IndexMap::new();
    // If the Git history can't show that the earlier deploy had a value, `change-effect-unknown` reports the variable.
    for lost in facts.running.lost_image_variables.iter().filter(|it| it.is_certain) {
        by_name.entry(&lost.used.name).or_default().push(lost);
    }

    for (name, all) in by_name {
        let first = all[0];
        let state = if first.used.is_set { "empty" } else { "not set" };
        let variable = backticked(name);
        let services: IndexSet<&str> = all.iter().map(|it| it.service.as_str()).collect();
        let message = format!(
            "{variable} is {state}, so its default will replace the running image of {}",
            backticked_short_list(services.iter().copied())
        );

        let mut help = Help::from(format!(
            "set {variable} to the value that you want to deploy, even if that is the default"
        ));
        // Unless we run with the deploy's own variables, the deploy may set one that we lack. `given` lists those.
        if !first.used.is_set && !first.is_in_deploy_job {
            help = help.or("list it under `given` in the settings if only the deploy sets it");
        }
        let finding = context
            .draft()
            .with_subject(FindingSubject::named(name))
            .report_known_part(first.used.span, message);
        finding
            .set_cause(FindingCause::LostImage(services.into_iter().map(str::to_owned).collect()));
        finding
            .note(format!(
                "No commit has the image {}, so the last deploy had a value.",
                backticked_snippet(&first.running_image)
            ))
            .help(help);
    }
}

/// Returns the finding for a command in `script` that deploys a missing `file`. It may have a `new_name`.
pub fn of_command(script: &str, file: &str, new_name: Option<&str>) -> Finding<Stated> {
    let fate =
        new_name.map_or_else(|| "missing".to_owned(), |it| format!("now {}", backticked_path(it)));
    let message =
        format!("{} deploys {}, which is {fate}", backticked_path(script), backticked_path(file));
    let mut finding = Finding::new(RULE.id, RULE.severity, Span::default(), message);
    finding.help(Help::from("change or remove the command").or("restore the file"));
    finding
}
