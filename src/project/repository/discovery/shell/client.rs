//! Reads which swarm a Docker command of a script reaches.

use swarm_plan_core::shell::deploy::GLOBAL_OPTIONS_WITH_VALUE;
use swarm_plan_lint::deploy_tools::DockerLogin;
use swarm_plan_lint::deploy_tools::command::SwarmSelection;

use crate::repository::discovery::base::{path, placeholder};
use crate::repository::discovery::interpreting::programs::ProgramAction;
use crate::repository::discovery::shell::docker::{options, ssh_destination};
use crate::repository::discovery::shell::run_state::{CiRunner, host_name};
use crate::repository::discovery::shell::ssh_address;
use crate::repository::discovery::shell::state::ShellState;

/// One call of the Docker client. Its strings can have unknown parts.
pub(super) struct DockerCall<'a> {
    state: &'a ShellState,
    /// The words from `docker` up to the arguments of its command.
    words: &'a [String],
    /// The destination of the `ssh` that runs the client.
    remote: Option<String>,
    /// The same with its login and port.
    ssh_address: Option<String>,
    host: Option<String>,
    context: Option<String>,
    /// Whether `DOCKER_TLS_VERIFY` is set.
    verifies_tls: bool,
    /// The value of `DOCKER_CERT_PATH`.
    certificate_directory: Option<String>,
}

impl<'a> DockerCall<'a> {
    /// Works out where a Docker client runs, and which daemon it reaches. `words` are those before the arguments of its
    /// subcommand, as in `ssh host docker --context prod stack deploy`.
    pub(super) fn read(state: &'a ShellState, words: &'a [String]) -> Self {
        let (wrappers, words) = words.split_at(program_index(words).unwrap_or_default());
        let remote = ssh_destination(wrappers);

        // Returns a variable as the client sees it. An assignment such as `env DOCKER_HOST=…` wins over the variables
        // that the script exports, which `ssh` is assumed not to pass on. An empty value counts as unset.
        let variable = |name: &str| {
            let assigned = wrappers.iter().find_map(|it| it.strip_prefix(name)?.strip_prefix('='));
            let is_exported = remote.is_none() && state.given.contains(name);
            let exported = is_exported.then(|| {
                placeholder::resolve(&state.value(name), |it| {
                    state.variables.get(it).map(str::to_owned)
                })
            });
            assigned.map(str::to_owned).or(exported).filter(|it| !it.is_empty())
        };

        // Either option overrides both variables.
        let option = |names: [&str; 2]| options(words, &names).pop();
        let (context, host) = match (option(["--context", "-c"]), option(["--host", "-H"])) {
            (None, None) => (variable("DOCKER_CONTEXT"), variable("DOCKER_HOST")),
            named => named,
        };
        let verifies_tls = variable("DOCKER_TLS_VERIFY").is_some();
        let certificate_directory = variable("DOCKER_CERT_PATH");
        // The address of `ssh` leads to the swarm only if the client there selects no other host, and the script is not
        // already running on another machine.
        let is_direct = host.is_none() && state.run_state.host.is_none();
        let ssh_address = ssh_address::of_command(wrappers).filter(|_| is_direct);
        Self {
            state,
            words,
            remote,
            ssh_address,
            host,
            context,
            verifies_tls,
            certificate_directory,
        }
    }

    /// Returns the machine on which the client runs, or `None` for the local one. `DOCKER_HOST` doesn't change it.
    pub(super) fn machine(&self) -> Option<String> {
        let host = self.remote.as_ref().or(self.state.run_state.host.as_ref())?;
        Some(host_name(host)).filter(|it| it != "localhost")
    }

    /// Whether the client runs on a machine outside the swarm: on a hosted runner that selects another daemon, or
    /// wherever it needs SSH to reach the manager. A TCP address or a context can also lead to the same machine.
    pub(super) fn is_outside_swarm(&self) -> bool {
        let Some(selection) = self.selection() else { return false };
        match self.state.run_state.runner {
            Some(CiRunner::Hosted) => selection.may_be_remote(),
            Some(CiRunner::SelfHosted) => false,
            None => selection.remote_host().is_some_and(|it| it.starts_with("ssh://")),
        }
    }

    /// Returns the state with the target of the command.
    pub(super) fn aimed(self) -> ShellState {
        let mut state = self.state.clone();
        if let Some(host) = self.host.filter(|it| !it.starts_with("unix:")).or(self.remote) {
            state.run_state.host = Some(host);
            state.run_state.ssh_address = self.ssh_address;
            state.run_state.context = None;
        }
        if self.context.is_some() {
            state.run_state.context = self.context;
        }
        state
    }

    /// Returns the options with which another command reaches the same swarm. Returns `None` if the client runs
    /// on another machine, whose contexts and addresses mean nothing here.
    pub(super) fn selection(&self) -> Option<SwarmSelection> {
        if self.remote.is_some() || self.state.run_state.host.is_some() {
            return None;
        }

        // The client refuses both options together, and prefers `DOCKER_HOST` to any other context.
        let context = self.context.as_ref().or(self.state.run_state.context.as_ref());
        Some(SwarmSelection {
            host: self.host.clone(),
            context: if self.host.is_none() { context.cloned() } else { None },
            config: self.known_option("--config"),
            tls: self.tls_options(),
            is_read: false,
        })
    }

    fn known_option(&self, name: &str) -> Option<String> {
        options(self.words, &[name]).pop().filter(|it| placeholder::is_known(it))
    }

    /// Returns the TLS options with which another Docker command reaches the same daemon as this call. What the script
    /// sets with `DOCKER_TLS_VERIFY` and `DOCKER_CERT_PATH` is turned into options too.
    fn tls_options(&self) -> Vec<String> {
        let flags = self.words.iter().filter(|it| matches!(it.as_str(), "--tls" | "--tlsverify"));
        let mut tls: Vec<_> = flags.cloned().collect();
        // `DOCKER_TLS_VERIFY` counts only with a host, because a context has its own TLS settings.
        if self.verifies_tls && self.host.is_some() && !tls.iter().any(|it| it == "--tlsverify") {
            tls.push("--tlsverify".to_owned());
        }

        // The certificates matter only with TLS. If only the script's shell can work out their directory, as for
        // `~/certs`, the name of the variable stands in for it.
        let directory =
            self.certificate_directory.as_deref().filter(|_| !tls.is_empty()).map(|it| {
                let is_literal = placeholder::is_known(it) && !it.starts_with('~');
                if is_literal { it.trim_end_matches('/') } else { "DOCKER_CERT_PATH" }
            });
        for (option, file) in
            [("--tlscacert", "ca.pem"), ("--tlscert", "cert.pem"), ("--tlskey", "key.pem")]
        {
            // An option with a known value wins over the file with Docker's default name in that directory.
            let path = self.known_option(option).or_else(|| Some(format!("{}/{file}", directory?)));
            tls.extend(path.map(|it| format!("{option}={it}")));
        }
        tls
    }
}

/// Adapts the `logins` before a deploy to the `machine` of its client, which can only forward its own credentials.
/// A login on another machine still shows that the registry is private.
pub(super) fn limit_logins(logins: &mut [DockerLogin], machine: Option<&str>) {
    let is_forwarded = |login: &DockerLogin| match (login.machine.as_deref(), machine) {
        (Some(one), Some(other)) => {
            one == other || !placeholder::is_known(one) || !placeholder::is_known(other)
        }
        (one, other) => one == other,
    };

    // The last login to a registry wins, so those on other machines go first.
    logins.sort_by_key(is_forwarded);
    for login in logins.iter_mut().filter(|it| !is_forwarded(it)) {
        login.expiry = None;
    }
}

/// Returns the unknown program that takes the place of `docker` in the `words` before `stack deploy`, such as
/// `docker-sdp`. A variable such as `$DOCKER` is taken for Docker itself.
pub(super) fn unknown_client(words: &[String]) -> Option<String> {
    let action = |word: &str| ProgramAction::of(word.rsplit(['/', '\\']).next().unwrap_or(word));
    if program_index(words).is_some_and(|at| action(&words[at]) == ProgramAction::Docker) {
        return None;
    }

    let at = (0..words.len()).rfind(|at| !is_part_of_option(words, *at))?;
    let program = placeholder::settled(path::name(&words[at]))?;
    let is_name = program.chars().all(|it| it.is_alphanumeric() || "-_.".contains(it));
    (is_name && action(&program) == ProgramAction::Unknown).then(|| program.into_owned())
}

/// Returns the index of the first argument of `docker login`, which can follow options such as `--context NAME`.
pub(super) fn login_arguments(words: &[String]) -> Option<usize> {
    let is_login = |at: &usize| words[*at] == "login" && !is_part_of_option(words, *at);
    let login = (0..words.len()).find(is_login)?;
    let program = (0..login).rfind(|at| path::name(&words[*at]) == "docker")?;
    (program + 1..login).all(|at| is_part_of_option(words, at)).then_some(login + 1)
}

/// Returns `--env-file` and its value, if they are among the `words` between `docker` and `stack deploy`. Compose takes
/// the option in that place, but Docker rejects it there too.
pub(super) fn misplaced_env_file(words: &[String]) -> &[String] {
    let client = &words[program_index(words).unwrap_or(words.len())..];
    let option =
        client.iter().enumerate().find_map(|(at, word)| match word.strip_prefix("--env-file")? {
            "" => client.get(at..=at + 1),
            _ => client.get(at..=at),
        });
    option.unwrap_or_default()
}

/// Whether the word with the index `at` is an option of the client, or the value of one.
fn is_part_of_option(words: &[String], at: usize) -> bool {
    let previous = at.checked_sub(1).map_or("", |it| words[it].as_str());
    words[at].starts_with('-') || GLOBAL_OPTIONS_WITH_VALUE.contains(&previous)
}

/// Returns the index of the word that names the Docker client, or a wrapper with a similar name.
fn program_index(words: &[String]) -> Option<usize> {
    let candidates =
        || (0..words.len()).rev().filter(|it| path::name(&words[*it]).starts_with("docker"));

    // The value of an option can look like the program, as in `--context docker-prod`. But `sudo` has an option `-H`
    // without a value.
    candidates().find(|it| !is_part_of_option(words, *it)).or_else(|| candidates().next_back())
}

/// Fills in the `values` of variables in the options with which a script selects its `swarm`, as in `-H ssh://$1`.
///
/// The result appears in suggested commands. So a host or a context that stays unknown, or has a password as in
/// `ssh://user:secret@host`, becomes a word such as `HOST` for the user to replace.
pub(in crate::repository::discovery) fn bind_selection(
    swarm: &SwarmSelection,
    values: &[(String, String)],
) -> SwarmSelection {
    let bind = |text: &str, unknown: &str| {
        let text = placeholder::bind(text, values);
        let has_password = text.rsplit_once('@').is_some_and(|(login, _)| {
            login.split_once("://").map_or(login, |(_, credentials)| credentials).contains(':')
        });
        if placeholder::is_known(&text) && !has_password { text } else { unknown.to_owned() }
    };

    SwarmSelection {
        host: swarm.host.as_deref().map(|it| bind(it, SwarmSelection::SOME_HOST)),
        context: swarm.context.as_deref().map(|it| bind(it, SwarmSelection::SOME_CONTEXT)),
        ..swarm.clone()
    }
}
