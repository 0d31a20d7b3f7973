//! The commands that reports tell people to run.
//!
//! A command for a swarm is given its [`SwarmSelection`]: that of the swarm which the run reads, or else the
//! one that the stack's deploy script uses, or else the default.

use std::fmt;
use std::path::{Path, PathBuf};
use std::sync::{Arc, OnceLock};

use swarm_plan_core::stack::Object;
use swarm_plan_core::value::shell;

use crate::deploy_tools::{DeployFlags, ResolveImage};

/// Stands for an inferred stack name, which another stack might have. A shell stops if the variable is unset.
pub const SOME_STACK: &str = "\"${STACK:?}\"";

/// The options with which the user, or a deploy script, has selected a swarm.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct SwarmSelection {
    /// The address of a manager, without a password.
    pub host: Option<String>,
    pub context: Option<String>,
    /// The directory of the Docker CLI's configuration, which has the contexts.
    pub config: Option<String>,
    /// The options of the Docker CLI that start with `--tls`, as `--name` or `--name=value`.
    pub tls: Vec<String>,
    /// Whether this run reads the swarm, so that a suggested `swarm-plan` command has to read it too.
    pub is_read: bool,
}

/// The arguments of this run that a suggested `swarm-plan` command needs to see the same inputs.
#[derive(Clone, Debug, Default)]
pub struct Invocation {
    /// The global options, with their values as words of their own.
    pub global: Vec<String>,
    /// The options that select the stacks and their inputs, with their values.
    pub stack_options: Vec<(&'static str, String)>,
    /// The files, directories and names of stacks.
    pub stacks: Vec<String>,
}

/// Only the command-line program sets it, at startup, so it does not affect users of the library.
static INVOCATION: OnceLock<Invocation> = OnceLock::new();

impl SwarmSelection {
    /// The swarm that the Docker CLI reaches without options.
    pub const DEFAULT: &Self =
        &Self { host: None, context: None, config: None, tls: Vec::new(), is_read: false };
    /// Stands for a host that is not known. Without it, a command would reach the default swarm.
    pub const SOME_HOST: &str = "HOST";
    /// Like [`Self::SOME_HOST`], for a context.
    pub const SOME_CONTEXT: &str = "CONTEXT";

    /// Returns a selection whose context the user has to fill in.
    pub fn some_context() -> Self {
        Self { context: Some(Self::SOME_CONTEXT.to_owned()), ..Self::default() }
    }

    /// Like [`Self::some_context`], for a deploy that runs Docker on another machine.
    pub fn some_ssh_host() -> Self {
        Self { host: Some(format!("ssh://{}", Self::SOME_HOST)), ..Self::default() }
    }

    /// Whether it names a daemon that can be on another machine than the client.
    pub fn may_be_remote(&self) -> bool {
        self.remote_host().is_some() || self.context.as_ref().is_some_and(|it| it != "default")
    }

    /// Returns its host, unless that is the machine of the client.
    pub fn remote_host(&self) -> Option<&str> {
        let local = ["unix:", "npipe:", "localhost", "127.0.0.1"];
        self.host.as_deref().filter(|host| !local.iter().any(|it| host.contains(it)))
    }

    /// Whether the user has to fill in the host or the context.
    pub fn has_placeholder(&self) -> bool {
        let host = self.host.as_deref().map(|it| it.trim_start_matches("ssh://"));
        host == Some(Self::SOME_HOST) || self.context.as_deref() == Some(Self::SOME_CONTEXT)
    }

    /// Returns the selection of several deploys, which has a placeholder if they differ.
    pub fn common<'a>(all: impl IntoIterator<Item = &'a Arc<Self>>) -> Option<Arc<Self>> {
        all.into_iter().cloned().reduce(|one, other| {
            if (&one.host, &one.context) == (&other.host, &other.context) {
                one
            } else if one.host.is_some() || other.host.is_some() {
                Arc::new(Self { host: Some(Self::SOME_HOST.to_owned()), ..Self::default() })
            } else {
                Arc::new(Self::some_context())
            }
        })
    }
}

impl Invocation {
    /// Makes all later commands repeat these arguments.
    pub fn remember(self) {
        INVOCATION.get_or_init(|| self);
    }
}

/// A command that can be pasted into a shell. Text of the type `&'static str` is ours, and is taken as it is.
/// All other text is quoted.
#[derive(Clone, Debug)]
#[must_use]
pub struct SuggestedCommand {
    text: String,
    /// Whether it has `--`, after which no word is an option.
    has_end_of_options: bool,
}

impl SuggestedCommand {
    /// Starts a command that does not depend on the swarm, or that has to run on a certain node.
    pub fn local(words: &'static str) -> Self {
        Self { text: words.to_owned(), has_end_of_options: false }
    }

    /// Starts a command of the Docker CLI for the swarm, such as `service rm`.
    pub fn docker(swarm: &SwarmSelection, words: &'static str) -> Self {
        Self::client(swarm).text(words)
    }

    /// Starts `docker stack deploy` with these flags. Its files come next.
    pub fn deploy(swarm: &SwarmSelection, flags: DeployFlags) -> Self {
        Self::docker(swarm, "stack deploy")
            .text(if flags.prune == Some(true) { "--prune" } else { "" })
            .text(if flags.with_registry_auth == Some(true) { "--with-registry-auth" } else { "" })
            .text(match flags.resolve_image {
                Some(ResolveImage::Never) => "--resolve-image never",
                Some(ResolveImage::Changed) => "--resolve-image changed",
                Some(ResolveImage::Always) | None => "",
            })
    }

    /// Starts the command that creates an object which all nodes can use. Its name comes next.
    pub fn create(swarm: &SwarmSelection, object: Object) -> Self {
        match object {
            Object::Config => Self::docker(swarm, "config create"),
            Object::Secret => Self::docker(swarm, "secret create"),
            Object::Network => Self::docker(swarm, "network create -d overlay"),
            Object::Volume => Self::docker(swarm, "volume create --type mount"),
        }
    }

    /// Returns `docker` with the options for the swarm. Tables of texts write it as `{docker}`.
    pub fn client(swarm: &SwarmSelection) -> Self {
        Self::local("docker")
            .optional("--config", swarm.config.as_deref())
            .optional("-H", swarm.host.as_deref())
            .optional("--context", swarm.context.as_deref())
            .words(&swarm.tls)
    }

    /// Starts a command of swarm-plan, with `--live` if this run reads the swarm.
    pub fn swarm_plan(swarm: &SwarmSelection, name: &'static str) -> Self {
        Self::own(swarm, name, if swarm.is_read { "--live" } else { "" })
    }

    /// Starts a command of swarm-plan whose `words` already make it read a swarm, such as `nodes export`.
    pub fn reading_swarm(swarm: &SwarmSelection, words: &'static str) -> Self {
        Self::own(swarm, words, "")
    }

    /// Returns the command that refreshes an inventory from `swarm`, or `None` if the file is not one that it can edit.
    pub(crate) fn update_inventory(swarm: &SwarmSelection, file: &str) -> Option<Self> {
        let extension = std::path::Path::new(file).extension()?;
        // The command reads the swarm even if this run does not.
        let swarm = SwarmSelection { is_read: true, ..swarm.clone() };
        (extension == "yml" || extension == "yaml")
            .then(|| Self::reading_swarm(&swarm, "nodes export").text("--update").argument(file))
    }

    fn own(swarm: &SwarmSelection, words: &'static str, flag: &'static str) -> Self {
        let swarm = if swarm.is_read { swarm } else { SwarmSelection::DEFAULT };
        let variable = swarm.config.as_ref().map(|it| format!("DOCKER_CONFIG={}", shell::word(it)));
        Self { text: variable.unwrap_or_default(), has_end_of_options: false }
            .text("swarm-plan")
            .text(words)
            .text(flag)
            .optional("--host", swarm.host.as_deref())
            .optional("--context", swarm.context.as_deref())
            .words(INVOCATION.get().iter().flat_map(|it| &it.global))
    }

    /// Returns `docker service rm` for a service. If `guessed_stack` is the name of its stack, a variable
    /// stands for that: another stack may have the name.
    pub fn remove_service(
        swarm: &SwarmSelection,
        service: &str,
        guessed_stack: Option<&str>,
    ) -> Self {
        Self::docker(swarm, "service rm").service(service, guessed_stack)
    }

    /// Adds the name of a service that loses something, as in [`Self::remove_service`].
    pub fn service(self, name: &str, guessed_stack: Option<&str>) -> Self {
        match guessed_stack.and_then(|it| name.strip_prefix(it)) {
            Some(rest) => self.text(SOME_STACK).suffix(rest),
            None => self.argument(name),
        }
    }

    /// Returns the command that replaces all tasks of a service, and starts those that have ended.
    pub fn restart_service(swarm: &SwarmSelection, service: &str) -> Self {
        Self::docker(swarm, "service update --force").argument(service)
    }

    /// Adds the options of this run that select the stacks and their inputs.
    pub fn with_same_inputs(self) -> Self {
        let options = INVOCATION.get().into_iter().flat_map(|it| &it.stack_options);
        options.fold(self, |command, (name, value)| command.option(name, value))
    }

    /// Like [`Self::with_same_inputs`], and adds the stacks that this run names.
    pub fn with_same_stacks(self) -> Self {
        self.with_same_inputs().arguments(INVOCATION.get().iter().flat_map(|it| &it.stacks))
    }

    /// Like [`Self::with_same_stacks`], for a command that takes one stack or all.
    pub fn with_same_stack(self) -> Self {
        let is_one = INVOCATION.get().is_some_and(|it| it.stacks.len() == 1);
        if is_one { self.with_same_stacks() } else { self.with_same_inputs() }
    }

    /// Like [`Self::with_same_stack`], for a command with `--live`, which cannot be combined with an inventory.
    pub fn with_same_stack_without_inventory(self) -> Self {
        let Some(Invocation { stack_options, stacks, .. }) = INVOCATION.get() else { return self };
        let options = stack_options.iter().filter(|(name, _)| *name != "-n");
        let command = options.fold(self, |command, (name, value)| command.option(name, value));
        if let [only] = &stacks[..] { command.argument(only) } else { command }
    }

    /// Like [`Self::with_same_stack`], and adds `name` if this run does not name one stack.
    pub(crate) fn with_stack(self, name: &str) -> Self {
        let is_named = INVOCATION.get().is_some_and(|it| {
            it.stacks.len() == 1 || it.stack_options.iter().any(|(option, _)| *option == "-s")
        });
        if is_named { self.with_same_stack() } else { self.with_same_inputs().argument(name) }
    }

    /// Adds a placeholder for the old side of `diff`. Beside `-c`, a bare word would be taken for the name of the stack.
    pub fn some_revision(self) -> Self {
        let mut options = INVOCATION.get().into_iter().flat_map(|it| &it.stack_options);
        let names_files = options.any(|(option, _)| *option == "-c");
        self.text(if names_files { "--git REVISION" } else { "REVISION" })
    }

    /// Adds flags, or a placeholder such as `FILE`.
    pub fn text(self, words: &'static str) -> Self {
        self.push(words)
    }

    /// Puts a wrapper such as `sudo` in front of the command.
    pub fn behind(self, wrapper: &[String]) -> Self {
        let text = Self::local("").words(wrapper).push(&self.text).text;
        Self { text, ..self }
    }

    /// Continues the last word.
    pub fn suffix(mut self, text: &str) -> Self {
        self.text.push_str(&shell::word(text));
        self
    }

    /// Returns the command that lists a stack in the settings. Without a `name`, the user has to fill one in.
    pub fn add_stack(
        files: impl IntoIterator<Item = impl Into<PathBuf>>,
        name: Option<&str>,
    ) -> Self {
        let files: Vec<_> = files.into_iter().map(Into::into).collect();
        Self::local("swarm-plan add").stack_files(&files).argument(name.unwrap_or("NAME"))
    }

    /// Returns the command that excludes a file in the settings.
    pub fn remove_file(path: &Path) -> Self {
        Self::local("swarm-plan remove").argument(&as_value(path))
    }

    /// Adds `-c` for each stack file. Its value is a line of CSV.
    pub fn stack_files(mut self, paths: &[PathBuf]) -> Self {
        for path in paths {
            let path = as_value(path);
            let field = if path.contains([',', '"']) {
                format!("\"{}\"", path.replace('"', "\"\""))
            } else {
                path
            };
            self = self.option("-c", &field);
        }
        self
    }

    /// Adds `--env-file` for each path.
    pub fn env_files(self, paths: &[PathBuf]) -> Self {
        paths.iter().fold(self, |command, path| command.option("--env-file", &as_value(path)))
    }

    /// Adds an option with its value.
    pub fn option(self, name: &'static str, value: &str) -> Self {
        self.text(name).words([value])
    }

    fn optional(self, name: &'static str, value: Option<&str>) -> Self {
        value.into_iter().fold(self, |command, value| command.option(name, value))
    }

    /// Adds words that may be options.
    pub fn words(self, words: impl IntoIterator<Item = impl AsRef<str>>) -> Self {
        words.into_iter().fold(self, |command, word| command.push(&shell::word(word.as_ref())))
    }

    /// Adds a name, which is never read as an option.
    pub fn argument(self, name: &str) -> Self {
        self.arguments([name])
    }

    /// Adds names, which are never read as options.
    pub fn arguments(mut self, names: impl IntoIterator<Item = impl AsRef<str>>) -> Self {
        let names: Vec<_> = names.into_iter().collect();
        if !self.has_end_of_options && names.iter().any(|it| it.as_ref().starts_with('-')) {
            self = Self { has_end_of_options: true, ..self.text("--") };
        }
        self.words(names)
    }

    fn push(mut self, text: &str) -> Self {
        if !self.text.is_empty() && !text.is_empty() {
            self.text.push(' ');
        }
        self.text.push_str(text);
        self
    }
}

/// Returns a path in a form that is not taken for an option.
fn as_value(path: &Path) -> String {
    let text = path.to_string_lossy();
    if text.starts_with('-') && text != "-" { format!("./{text}") } else { text.into_owned() }
}

impl fmt::Display for SuggestedCommand {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.text)
    }
}

impl From<SuggestedCommand> for String {
    fn from(command: SuggestedCommand) -> Self {
        command.text
    }
}

#[cfg(test)]
mod tests {
    use super::{SuggestedCommand, SwarmSelection};

    #[test]
    fn names_stay_names() {
        let command = SuggestedCommand::docker(SwarmSelection::DEFAULT, "secret rm")
            .arguments(["a b", "-f"])
            .argument("-g");
        assert_eq!(command.to_string(), "docker secret rm -- 'a b' -f -g");
    }

    #[test]
    fn the_options_of_the_client_precede_its_command() {
        let swarm = SwarmSelection {
            host: Some("tcp://m:2376".to_owned()),
            config: Some("my config".to_owned()),
            tls: vec!["--tlsverify".to_owned()],
            ..SwarmSelection::default()
        };
        assert_eq!(
            SuggestedCommand::client(&swarm).text("node ls").to_string(),
            "docker --config 'my config' -H tcp://m:2376 --tlsverify node ls"
        );
    }

    #[test]
    fn nothing_is_removed_by_a_guessed_name() {
        let removal = |guess| {
            SuggestedCommand::remove_service(SwarmSelection::DEFAULT, "shop_web", guess).to_string()
        };
        assert_eq!(removal(None), "docker service rm shop_web");
        assert_eq!(removal(Some("shop")), r#"docker service rm "${STACK:?}"_web"#);
    }
}
