//! Runs the user's deploy command, and reads the stack and the Engine from its arguments.

use std::io::ErrorKind;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use swarm_plan_core::shell::deploy::{DeployArguments, GLOBAL_OPTIONS_WITH_VALUE};
use swarm_plan_project::remote::engine::ClientOptions;
use swarm_plan_project::repository::phase::Phase;

use crate::cli::error::Error;
use crate::cli::swarm_args::EngineArgs;

/// The arguments of a `docker stack deploy` command.
#[derive(Debug, Default, PartialEq, Eq)]
pub(super) struct WatchedCommand {
    pub name: Option<String>,
    pub files: Vec<PathBuf>,
    pub host: Option<String>,
    pub context: Option<String>,
    pub client: ClientOptions,
    /// Whether it has `--detach=false`, which can wait forever.
    pub waits: bool,
}

impl WatchedCommand {
    /// Reads `docker [OPTIONS] stack deploy [OPTIONS] NAME`. Returns `None` for any other command, such as a script.
    ///
    /// `watch` runs this command for the user, and needs to know which swarm, stack and files it is about. Words before
    /// `docker`, such as `env DOCKER_HOST=…`, can select the swarm too.
    pub(super) fn read(words: &[String]) -> Option<Self> {
        let is_docker = |word: &String| {
            let name = word.rsplit(['/', '\\']).next().unwrap_or_default();
            name == "docker" || name.eq_ignore_ascii_case("docker.exe")
        };
        let program = words.iter().position(is_docker)?;

        let mut command = Self::default();
        let mut arguments = words[program + 1..].iter().map(String::as_str);

        // The global options of `docker` end at `stack`.
        loop {
            match option(&mut arguments)? {
                ("-H" | "--host", value) => command.host = Some(value?.to_owned()),
                ("-c" | "--context", value) => command.context = Some(value?.to_owned()),
                ("--config", value) => command.client.config = Some(PathBuf::from(value?)),
                ("stack", _) => break,
                (name, value) if name.starts_with("--tls") => {
                    let option = value.map_or_else(|| name.to_owned(), |it| format!("{name}={it}"));
                    command.client.tls.push(option);
                }
                _ => {}
            }
        }
        command.apply_variables(&words[..program]);

        // Skip to `deploy` or its alias. After it, `-c` names a file instead of a context.
        arguments.find(|word| matches!(*word, "deploy" | "up"))?;
        let arguments = DeployArguments::read(arguments);
        command.files = arguments.files().into_iter().map(PathBuf::from).collect();
        command.waits = arguments.switch("--detach") == Some(false);
        command.name = arguments.names().last().map(|it| (*it).to_owned());
        Some(command)
    }

    /// Applies the variables of a prefix such as `env DOCKER_HOST=…`. Options take precedence.
    fn apply_variables(&mut self, prefix: &[String]) {
        let variable = |name: &str| {
            let values = prefix.iter().filter_map(|it| it.strip_prefix(name)?.strip_prefix('='));
            values.rev().find(|it| !it.is_empty())
        };

        if self.client.config.is_none() {
            self.client.config = variable("DOCKER_CONFIG").map(|it| Path::new(it).to_owned());
        }
        if self.host.is_none() && self.context.is_none() {
            self.host = variable("DOCKER_HOST").map(str::to_owned);
            if self.host.is_none() {
                self.context = variable("DOCKER_CONTEXT").map(str::to_owned);
            }
        }
    }

    /// Returns the Engine that the command deploys to, unless `requested` names one.
    pub(super) fn engine(&self, requested: &EngineArgs) -> EngineArgs {
        if requested.host.is_some() || requested.context.is_some() {
            return requested.clone();
        }
        let client = self.client.clone();
        EngineArgs { host: self.host.clone(), context: self.context.clone(), client }
    }
}

/// Returns the next argument, and its value if it is an option that has one.
fn option<'w>(words: &mut impl Iterator<Item = &'w str>) -> Option<(&'w str, Option<&'w str>)> {
    let word = words.next()?;
    if !word.starts_with('-') {
        return Some((word, None));
    }

    if GLOBAL_OPTIONS_WITH_VALUE.contains(&word) {
        return Some((word, words.next()));
    }

    // A short option can have its value attached, as in `-cstack.yml`.
    if let Some((name, value)) = word.split_at_checked(2)
        && GLOBAL_OPTIONS_WITH_VALUE.contains(&name)
    {
        return Some((name, Some(value.trim_prefix('='))));
    }
    Some(word.split_once('=').map_or((word, None), |(name, value)| (name, Some(value))))
}

/// Runs the user's deploy command, the `words` after `watch --`, and returns whether it succeeded. Having no command
/// counts as success. Fails if the command cannot be started.
pub(super) fn run(words: &[String], is_json: bool) -> Result<bool, Error> {
    let [program, args @ ..] = words else { return Ok(true) };
    let _phase = Phase::start("the deploy command");

    let mut command = Command::new(program);
    command.args(args);
    // Standard output must have only the JSON of `watch`.
    if is_json {
        command.stdout(Stdio::from(std::io::stderr()));
    }

    let status = command.status().map_err(|error| match error.kind() {
        ErrorKind::NotFound => Error::usage(format!("cannot run {program}: command not found")),
        _ => Error::usage(format!("cannot run {program}: {error}")),
    })?;
    Ok(status.success())
}

#[cfg(test)]
mod tests {
    use super::WatchedCommand;

    fn read(text: &str) -> Option<WatchedCommand> {
        WatchedCommand::read(&text.split(' ').map(str::to_owned).collect::<Vec<_>>())
    }

    #[test]
    fn reads_the_stack_and_its_files() {
        let command = read("docker stack deploy -c a.yml --compose-file=b.yml --prune shop");
        let command = command.expect("a deploy");
        assert_eq!(
            (command.name.as_deref(), command.files.len(), command.waits),
            (Some("shop"), 2, false)
        );
        let command =
            read("sudo /usr/bin/docker --context prod stack up --detach=false shop -c a,b");
        let command = command.expect("a deploy");
        assert_eq!(
            (command.name.as_deref(), command.files.len(), command.waits),
            (Some("shop"), 2, true)
        );
        assert_eq!(command.context.as_deref(), Some("prod"));
        let command = read("docker -H ssh://m stack deploy --resolve-image never -c - shop");
        assert_eq!(command.expect("a deploy").host.as_deref(), Some("ssh://m"));
    }

    #[test]
    fn reads_how_the_client_connects() {
        let command =
            read("docker.exe -Htcp://m:2376 --tlsverify --tlskey k stack deploy -ca.yml shop");
        let command = command.expect("a deploy");
        assert_eq!((command.host.as_deref(), command.files.len()), (Some("tcp://m:2376"), 1));
        assert_eq!(command.client.tls, ["--tlsverify", "--tlskey=k"]);
        let command = read("env DOCKER_CONTEXT=prod DOCKER_CONFIG=ci docker stack deploy shop");
        let command = command.expect("a deploy");
        assert_eq!(
            (command.context.as_deref(), command.client.config),
            (Some("prod"), Some("ci".into()))
        );
    }

    #[test]
    fn ignores_other_commands() {
        for line in ["make deploy", "docker service update web", "docker", "./deploy.sh stack"] {
            assert_eq!(read(line), None, "{line}");
        }
    }
}
