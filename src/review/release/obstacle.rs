//! Finds the reasons for which the commands of a release would not do what the real deploy does.

use std::sync::Arc;

use swarm_plan_lint::deploy_tools::Tool;
use swarm_plan_lint::deploy_tools::command::SwarmSelection;
use swarm_plan_project::deploy::step_variables::StepVariables;
use swarm_plan_project::deploy::{DeploySource, StackDeploy, is_stdin, relativize_path};
use swarm_plan_project::repository::discovery::Origin;
use swarm_plan_project::repository::disk::{is_handed_over, path_for_display};

use crate::review::release::ReleaseFacts;
use crate::review::release::variables::{HOST_VARIABLE, is_secret};
use crate::review::text::join_abbreviated;

/// The end of the reason for a deploy that sets variables.
pub(super) const POINTER_TO_SCRIPT: &str =
    "to deploy in steps, put `diff --live --script` in place of its deploy line";

/// Returns the first reason why the commands of a release would not do what the real deploy does, as a clause that
/// follows "because".
///
/// For example, if `deploy.sh` renders the stack file first, a command that reads the file directly would deploy
/// something else. The result is then "deploy.sh prepares its files".
pub(super) fn find(variables: &StepVariables, facts: ReleaseFacts) -> Option<String> {
    let deploy = &facts.inputs.deploy;
    let script = deploy.script().unwrap_or("its deploy");
    // If the repository itself deploys with `diff --script`, the script that this run writes is the real deploy.
    let is_the_deploy = facts.script_swarm.is_some() && deploy.is_deployed_by_script();
    if !is_the_deploy && let Some(action) = unrepeatable_action(facts) {
        return Some(format!("{script} {action}"));
    }
    // Each step reads the files again, which fails for `-c -` and `<(…)`.
    let mut files = deploy.source.files.iter().chain(&deploy.source.env_files);
    if files.any(|it| is_stdin(it) || is_handed_over(it)) {
        return Some("a pipe can be read only once".to_owned());
    }

    // Commands that the user pastes into a shell lack the variables that the deploy script sets.
    let Some(swarm) = facts.script_swarm else {
        let names = Vec::from_iter(&variables.set_by_deploy);
        return (!names.is_empty()).then(|| {
            format!("{script} can set {}; {POINTER_TO_SCRIPT}", join_abbreviated(&names))
        });
    };
    let elsewhere = if is_the_deploy {
        None
    } else {
        other_directory_or_swarm(script, variables, swarm, facts)
    };
    elsewhere
        .or_else(|| doubt_about_environment(deploy).map(str::to_owned))
        .or_else(|| variable_out_of_reach(variables))
}

/// Returns a reason to write no release script if the stack uses `${PWD}` and the repository's deploy `script` runs in
/// another directory than this command, or if an ignored env file selects another `swarm` than the compared one.
fn other_directory_or_swarm(
    script: &str,
    variables: &StepVariables,
    swarm: &SwarmSelection,
    facts: ReleaseFacts,
) -> Option<String> {
    // The directory matters only if the stack uses `${PWD}`.
    let uses_directory =
        variables.from_shell.contains_key("PWD") || variables.missing.contains("PWD");
    if uses_directory && let Some(directory) = facts.inputs.deploy.other_working_directory() {
        let directory = path_for_display(&relativize_path(directory));
        return Some(format!(
            "the stack uses PWD, and {script} deploys it from {directory}; run `diff` there"
        ));
    }

    // An env file that Git ignores can select a swarm. `cli::diff::script` checks the swarm that the deploy command is
    // known to name.
    let selections = [(HOST_VARIABLE, &swarm.host), ("DOCKER_CONTEXT", &swarm.context)];
    let (name, _) = selections.into_iter().find(|(name, compared)| {
        facts.inputs.ignored_values.get(*name).is_some_and(|it| Some(it) != compared.as_ref())
    })?;
    Some(format!("an env file of {script} selects another swarm with {name}; export that variable"))
}

/// Names the variables that a step would not get, so that the release would end halfway.
fn variable_out_of_reach(variables: &StepVariables) -> Option<String> {
    if !variables.missing.is_empty() {
        let names = join_abbreviated(&Vec::from_iter(&variables.missing));
        return Some(format!("no value is known for {names}; export a value, which can be empty"));
    }
    let (name, _) = variables.listed.iter().find(|(name, value)| is_secret(name, value))?;
    Some(format!("it would contain the value of {name} in the settings; move that to an env file"))
}

/// Returns what the repository's deploy script does that the commands of a release could not repeat, as the end of a
/// sentence such as "deploy.sh prepares its files". Returns `None` if there is no such thing.
fn unrepeatable_action(facts: ReleaseFacts) -> Option<&'static str> {
    let (deploy, stack) = (&facts.inputs.deploy, &facts.change.prepared.stack);
    let method = &deploy.source.method;

    // Docker gets something other than these files as they are here: they may be rewritten or merged with others, pass
    // through `docker stack config`, need env files that only the deploy has, or be read from another directory.
    let prepares_files = !stack.unknown.reaches_docker_unchanged()
        || method.interpolates_twice
        || !stack.files_elsewhere.is_empty()
        || method.working_dir.is_some();
    // A script deploys the stack, but to no swarm that a command could name: none is selected, or only the placeholder
    // for an SSH host.
    let has_no_swarm = matches!(deploy.source.origin, Some(Origin::Deployed { .. }))
        && deploy.script().is_some()
        && deploy.swarm_selection().is_none_or(|it| **it == SwarmSelection::some_ssh_host());
    // A client behind `ssh` has the env files and the paths of that machine, which a script here would not repeat.
    let has_remote_client = facts.script_swarm.is_some()
        && !deploy.source.routes.is_empty()
        && method.tool == Some(Tool::Docker)
        && method.swarm.as_ref().is_none_or(|it| **it == SwarmSelection::some_ssh_host());

    // A substitution marker is a text such as `__TAG__`, which a script replaces.
    if method.tool() != Tool::Docker {
        Some("deploys it through another tool")
    } else if !stack.unknown.substitution_markers.is_empty() {
        Some("supplies its values")
    } else if prepares_files {
        Some("prepares its files")
    } else if method.removal.is_some() {
        Some("removes it first")
    } else {
        (has_no_swarm || has_remote_client).then_some("deploys it from another machine")
    }
}

/// Returns a reason to write no release script if it might deploy the values of one environment, such as staging, to
/// the swarm of another.
fn doubt_about_environment(deploy: &StackDeploy) -> Option<&'static str> {
    // Several environments can share the stack files. Variables from the shell are the same for all of them, but the
    // `variables` and `env-files` in the settings depend on which one was chosen.
    let has_other_settings = |other: &Arc<DeploySource>| {
        other.listed_variables != deploy.source.listed_variables
            || other
                .env_files
                .iter()
                .any(|it| !deploy.source.env_files.contains(&relativize_path(it.clone())))
    };
    if deploy.swarm.wrong_swarm.is_some() {
        Some("this swarm belongs to another environment")
    } else {
        deploy.swarm.other_environments.iter().any(has_other_settings).then_some(
            "several environments have these files; pass the name of one instead of `-c`, or its `--env-file`",
        )
    }
}
