//! The shell commands that move a project from Compose to a swarm. None has the value of a variable.

use std::path::PathBuf;

use swarm_plan_core::value::shell;

use crate::deployers::compose::convert::converter::Converter;

/// A command that must run before the deploy.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Step {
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

impl Converter<'_, '_> {
    /// Returns all commands in order. The project stops as late as possible.
    pub(super) fn commands_to_run(&self) -> Vec<String> {
        let request = &self.request;
        let paths = |flag: &str, paths: &[PathBuf]| -> String {
            let word = |it: &PathBuf| {
                let path = self.shown(it);
                shell::word(&if path.starts_with('-') { format!("./{path}") } else { path })
            };
            paths.iter().flat_map(|it| [flag.to_owned(), word(it)]).collect()
        };
        let env_files = paths(" --env-file ", &request.env_files);
        let profiles =
            request.profiles.iter().flat_map(|it| [" --profile ".into(), shell::word(it)]);
        let profiles: String = profiles.collect();
        let compose =
            format!("docker compose{}{env_files}{profiles}", paths(" -f ", &request.files));
        let with_variables = if self.from_files.iter().any(|it| self.used.contains(it)) {
            format!("swarm-plan convert{}{env_files} -- ", paths(" ", &request.files))
        } else {
            String::new()
        };
        let command = |step: &Step| match step {
            Step::Build => format!("{compose} build"),
            Step::Directory(path) => format!("mkdir -p {}", shell::argument(path)),
            Step::Network(name) => format!(
                "docker network ls --filter scope=swarm --format '{{{{.Name}}}}' | grep -qxF {0} || \
                 docker network create --driver overlay --attachable {0}",
                shell::argument(name)
            ),
            Step::Plain(command) => command.clone(),
            Step::Piped { variable, into } => {
                let print = shell::word(&format!("printf %s \"${variable}\""));
                format!("{with_variables}sh -c {print} | {into}")
            }
        };
        let stack = format!("-c {} {}", shell::word(&self.shown(&request.output)), self.name);
        let last = [
            format!("{with_variables}swarm-plan check {stack}"),
            format!("{compose} down"),
            format!("{with_variables}docker stack deploy {stack}"),
        ];
        self.steps.iter().map(command).chain(last).collect()
    }
}
