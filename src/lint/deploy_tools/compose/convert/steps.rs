//! The shell commands that move a project from Compose to a swarm. None has the value of a variable.

use std::path::{Path, PathBuf};

use crate::deploy_tools::command::{SuggestedCommand, SwarmSelection};
use crate::deploy_tools::compose::convert::converter::ComposeConverter;

/// A command that must run before the deploy.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum SetupStep {
    /// Builds the images.
    Build,
    /// Creates a directory that Compose would create, and Swarm would not.
    Directory(String),
    /// Creates an external network, unless the swarm has it.
    Network(String),
    /// A command that needs no variables.
    Plain(String),
    /// Pipes the value of a variable into a command.
    Piped { variable: String, into: String },
}

impl ComposeConverter<'_, '_> {
    /// Returns the shell commands that move the project from Compose to a swarm, in order. `docker compose down` comes
    /// right before the deploy, to keep the downtime short.
    pub(super) fn commands_to_run(&self) -> Vec<String> {
        let request = &self.request;
        let compose = self.compose_command();
        let with_variables = self.variables_prefix();

        let for_stack = |command: SuggestedCommand| {
            let command = command.option("-c", &self.shown(&request.output)).argument(&self.name);
            format!("{with_variables}{command}")
        };
        let last = [
            for_stack(SuggestedCommand::swarm_plan(SwarmSelection::DEFAULT, "check")),
            format!("{compose} down"),
            for_stack(SuggestedCommand::docker(SwarmSelection::DEFAULT, "stack deploy")),
        ];
        let steps = self.steps.iter().map(|it| it.command(&compose, &with_variables));
        steps.chain(last).collect()
    }

    /// Returns `docker compose` with the options that select the project.
    fn compose_command(&self) -> SuggestedCommand {
        let command =
            self.with_paths(SuggestedCommand::local("docker compose"), "-f", &self.request.files);
        let command = self.with_paths(command, "--env-file", &self.request.env_files);
        self.request
            .profiles
            .iter()
            .fold(command, |command, name| command.option("--profile", name))
    }

    /// Returns `swarm-plan convert … -- ` if the stack uses variables from files, and else nothing.
    ///
    /// Docker reads no `.env`, so `convert` exports its variables for the command after `--`.
    fn variables_prefix(&self) -> String {
        if !self.from_files.iter().any(|it| self.used.contains(it)) {
            return String::new();
        }

        let files = self.request.files.iter().map(|it| self.path_argument(it));
        let convert = SuggestedCommand::local("swarm-plan convert").words(files);
        format!("{} -- ", self.with_paths(convert, "--env-file", &self.request.env_files))
    }

    /// Adds `option` once for each path.
    fn with_paths(
        &self,
        command: SuggestedCommand,
        option: &'static str,
        paths: &[PathBuf],
    ) -> SuggestedCommand {
        paths.iter().fold(command, |command, it| command.option(option, &self.path_argument(it)))
    }

    /// Writes a path so that it cannot be taken for an option.
    fn path_argument(&self, file: &Path) -> String {
        let path = self.shown(file);
        if path.starts_with('-') { format!("./{path}") } else { path }
    }
}

impl SetupStep {
    /// Returns the shell command for this step. `compose` is `docker compose` with the project's options, and
    /// `with_variables` is a prefix that exports the variables of its env files, if the stack needs any.
    fn command(&self, compose: &SuggestedCommand, with_variables: &str) -> String {
        match self {
            Self::Build => format!("{compose} build"),
            Self::Directory(path) => SuggestedCommand::local("mkdir -p").argument(path).into(),
            Self::Network(name) => {
                // Create the network only if the swarm lacks it. The filter leaves out Compose's local one.
                let list = SuggestedCommand::docker(
                    SwarmSelection::DEFAULT,
                    "network ls --filter scope=swarm --format '{{.Name}}'",
                );
                let search = SuggestedCommand::local("grep -qxF").argument(name);
                let create = SuggestedCommand::docker(
                    SwarmSelection::DEFAULT,
                    "network create --driver overlay --attachable",
                );
                format!("{list} | {search} || {}", create.argument(name))
            }
            Self::Plain(command) => command.clone(),
            Self::Piped { variable, into } => {
                // An inner shell expands the variable, because the user's own shell may not have it.
                let print = SuggestedCommand::local("sh")
                    .option("-c", &format!("printf %s \"${variable}\""));
                format!("{with_variables}{print} | {into}")
            }
        }
    }
}
