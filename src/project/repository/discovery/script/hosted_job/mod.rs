//! The jobs that run on GitHub's own machines. Such a machine is new for each job, so it is no node of the swarm, and it
//! has only the variables that the job sets.
//!
//! [`JobVariables::before`] reads the steps of a job, and `commands` their scripts. The `ShellInterpreter` looks for
//! the likely values of variables, and skips what seems unrelated. To prove that a variable is not set, these files
//! account for every step instead, and give up at the first that they don't understand.

mod commands;
mod names;

use swarm_plan_core::source::SourceId;
use swarm_plan_core::yaml::{self, Map, Node};

use crate::repository::discovery::base::path;
use crate::repository::discovery::base::tree::Tree;
use crate::repository::discovery::base::yaml_nodes::entries;
use crate::repository::discovery::interpreting::programs::ProgramAction;
use crate::repository::discovery::script::deploy_actions::DeployAction;
use crate::repository::discovery::script::hosted_job::commands::JobCommands;
use crate::repository::discovery::script::hosted_job::names::VariableNames;
use crate::repository::discovery::shell::CiRunner;

/// The starts of the names that the runner, its image and the usual setup actions export.
const RUNNER_VARIABLES: &str = "ACCEPT_EULA ACTIONS_ AGENT_ ANDROID_ ANT_HOME AZURE_EXTENSION_DIR CHROME CONDA \
    DEBIAN_FRONTEND DOCKER_METADATA_OUTPUT_ DOTNET_ GITHUB_ GOROOT GRADLE_HOME HOMEBREW_ HOSTNAME Image INPUT_ \
    JAVA_HOME LANG LD_LIBRARY_PATH NODE_AUTH_TOKEN NPM_CONFIG_ NVM_DIR OLDPWD PIPX_ RUNNER_ SHLVL SSH_AGENT_PID \
    SSH_AUTH_SOCK XDG_";

/// GitHub's own actions that run the user's code, or that bring files from another job.
const OPEN_ACTIONS: [&str; 3] =
    ["actions/cache", "actions/download-artifact", "actions/github-script"];

/// Whether a `job` of the file at `workflow` runs directly on one of GitHub's machines. Gitea and Forgejo give the same
/// labels to their users' machines, and the image of a `container` has variables of its own.
pub(super) fn is_hosted(workflow: &str, job: &Map) -> bool {
    path::folder(workflow) == ".github/workflows"
        && job.get("container").is_none()
        && job.get("runs-on").is_some_and(|it| CiRunner::of(it) == CiRunner::Hosted)
}

/// All variables that a step of a hosted job might have.
pub(crate) struct JobVariables {
    /// The one-based line of the step.
    pub line: usize,
    names: VariableNames,
}

impl JobVariables {
    /// Collects the variables that a job of the GitHub `workflow` might have set when it deploys, so that we can tell
    /// that another one is not set. `job` is its ID, and `step` the index of the step that deploys, which is read too.
    ///
    /// Returns `None` if the job might set any variable, or has a part that we don't understand.
    pub(crate) fn before(tree: &Tree, workflow: &str, job: &str, step: usize) -> Option<Self> {
        let text = tree.text(workflow)?;
        let root = yaml::parse(SourceId::default(), &text).root;
        let job = root.get("jobs")?.get(job)?;
        let steps = job.get("steps")?.as_list()?.get(..=step)?;
        let deploy_step = steps.last()?;
        // An action other than the known deploy actions can run its command on a server, which has its own variables.
        let action = deploy_step.get("uses").and_then(Node::as_text);
        let runs_on_runner = action.is_none_or(|it| DeployAction::of(&it.to_lowercase()).is_some());
        // A reusable workflow is only a part of a run, and its callers are not read here.
        if is_reusable(&root) || !runs_on_runner {
            return None;
        }

        let mut commands = JobCommands::new(tree);
        for env in [&root, job, deploy_step].into_iter().filter_map(|it| it.get("env")) {
            for entry in &env.as_map()?.entries {
                commands.names.assign(&entry.key.text);
            }
        }
        for step in steps {
            match step.get("uses") {
                Some(action) => read_action(action.as_text()?, step.get("with"), &mut commands)?,
                None if runs_in_bash(&root, job, step) => {
                    commands.read_step(step.get("run")?.as_text()?)?;
                }
                // Scripts for other shells, such as PowerShell, are not read.
                None => return None,
            }
        }

        let mut names = commands.finish()?;
        names.add_uses_of_workflow(&text);
        let line = text.get(..deploy_step.span().start())?.matches('\n').count() + 1;
        // Bash reads the file that this variable names before each script.
        (!names.may_be_set("BASH_ENV")).then_some(Self { line, names })
    }

    /// Whether the job or its runner might set a variable.
    pub(crate) fn may_have(&self, name: &str) -> bool {
        name == "CI"
            || self.names.may_be_set(name)
            || RUNNER_VARIABLES.split(' ').any(|start| name.starts_with(start))
    }

    /// Returns the variables that the job sets, but that none of its steps reads.
    pub(crate) fn unused(&self) -> impl Iterator<Item = &str> {
        // The client itself reads variables such as `DOCKER_HOST`.
        self.names.unused().filter(|it| !it.starts_with("DOCKER_"))
    }
}

/// Whether other workflows can call this one.
fn is_reusable(workflow: &Node) -> bool {
    let is_call = |event: &Node| event.as_text() == Some("workflow_call");
    workflow.get("on").is_some_and(|events| {
        is_call(events)
            || events.get("workflow_call").is_some()
            || events.as_list().unwrap_or_default().iter().any(is_call)
    })
}

/// Whether the script of a `step` is for Bash or `sh`.
fn runs_in_bash(workflow: &Node, job: &Node, step: &Node) -> bool {
    let mut defaults =
        [job, workflow].into_iter().filter_map(|it| it.get("defaults")?.get("run")?.get("shell"));
    match step.get("shell").or_else(|| defaults.next()) {
        Some(shell) => matches!(shell.as_text(), Some("bash" | "sh")),
        None => job.get("runs-on").is_some_and(|it| !CiRunner::label(it).starts_with("windows")),
    }
}

/// Adds to `commands` the variables that a step of a GitHub job sets with the action that it `uses`. Returns `None` if
/// the action might set any variable.
fn read_action(uses: &str, inputs: Option<&Node>, commands: &mut JobCommands) -> Option<()> {
    let uses = uses.to_lowercase();
    // An action that is no known deploy action is accepted only if it is known to be harmless.
    let Some(action) = DeployAction::of(&uses) else {
        let name = uses.split('@').next()?;
        // With `repository`, `actions/checkout` can bring scripts and env files that we can't read.
        let has_other_repository = inputs.is_some_and(|it| it.get("repository").is_some());
        // `OPEN_ACTIONS`, such as `actions/download-artifact`, bring files from other jobs or run the user's code.
        let is_known = ProgramAction::of(name) == ProgramAction::Reads
            && !OPEN_ACTIONS.iter().any(|it| name.starts_with(it));
        return (is_known && !has_other_repository).then_some(());
    };

    // The input may belong to a later release of the action, which could set any variable from it.
    if action.has_unknown_input(inputs) {
        return None;
    }

    commands.names.mention(action.own_variables);
    for input in entries(inputs) {
        let key = input.key.text.to_lowercase();
        let value = input.node.as_text().unwrap_or_default();
        if action.env_file_input == Some(key.as_str()) {
            commands.load_file(value);
        } else if key.contains("env") || key.contains("variable") {
            // The input has the lines of an env file, or the name of a variable that the action sets.
            commands.load_text(value);
        }
    }
    Some(())
}
