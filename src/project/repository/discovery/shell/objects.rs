//! Interprets the Docker commands that create or remove networks, volumes, secrets and configs, or that end their use.

use swarm_plan_core::image::build::{ScriptedMtu, ScriptedNetwork, ScriptedVolume};
use swarm_plan_core::stack::Object;
use swarm_plan_core::swarm::convert::NAMESPACE_LABEL;
use swarm_plan_core::value::file_system::network_file_system;
use swarm_plan_core::value::namespace::Namespace;

use crate::repository::discovery::base::placeholder;
use crate::repository::discovery::base::script_format::{ScriptFormat, detect_script_format};
use crate::repository::discovery::builds::recreated_objects::{ObjectAction, ObjectCommand};
use crate::repository::discovery::shell::client::DockerCall;
use crate::repository::discovery::shell::docker::{options, positionals, subcommand};
use crate::repository::discovery::shell::run::ShellInterpreter;
use crate::repository::discovery::shell::state::ShellState;

const REMOVE: &[&str] = &["rm", "remove"];

/// The drivers and the scope of a network that exists on only one node. The default driver is `bridge`.
const LOCAL_KINDS: [&str; 4] = ["bridge", "ipvlan", "local", "macvlan"];

impl ShellInterpreter<'_, '_> {
    /// Records what the Docker command `words` does to the networks, volumes, secrets and configs of a swarm.
    pub(super) fn record_objects(&mut self, state: &ShellState, words: &[String]) {
        // Returns the state for the swarm that options such as `-H` select. `at` is the index of the first argument.
        let aimed = |at: usize| DockerCall::read(state, &words[..at]).aimed();
        self.facts.builds.change_volumes(&self.facts.run, words);

        for object in [Object::Config, Object::Secret] {
            if let Some(at) = subcommand(words, &[object.word()], &["create"]) {
                self.record_creation(&aimed(at), object, &words[at..]);
            } else if let Some(at) = subcommand(words, &[object.word()], REMOVE) {
                self.record_removal(&aimed(at), object, &words[at..]);
            }
        }

        if let Some(at) = subcommand(words, &["network"], &["create"]) {
            self.record_network(&aimed(at), &words[at..]);
        } else if let Some(at) = subcommand(words, &["volume"], &["create"]) {
            self.record_volume(&aimed(at), &words[at..]);
        } else if let Some(at) = subcommand(words, &["network"], REMOVE) {
            self.record_action(
                &aimed(at),
                ObjectAction::RemoveNetworks(name_patterns(&words[at..])),
            );
        } else if let Some(at) = subcommand(words, &["service"], REMOVE) {
            // Docker refuses to remove a secret or a config that is in use. This command and the next *release* those
            // of a service.
            self.record_action(&aimed(at), ObjectAction::Release(name_patterns(&words[at..])));
        } else if let Some(at) = subcommand(words, &["service"], &["update"])
            && !options(&words[at..], &["--config-rm", "--secret-rm"]).is_empty()
        {
            self.record_action(&aimed(at), ObjectAction::Release(name_patterns(&words[at..])));
        }
    }

    /// Records that `docker stack rm`, whose arguments start at the index `at`, removes the services of its stacks.
    pub(super) fn record_removed_stacks(
        &mut self,
        state: &ShellState,
        words: &[String],
        at: usize,
    ) {
        let stacks = name_patterns(&words[at..]);
        let services = stacks.iter().map(|it| Namespace(it).qualify("*")).collect();
        let state = DockerCall::read(state, &words[..at]).aimed();
        self.record_action(&state, ObjectAction::Release(services));
    }

    /// Records the secret or the config that `docker secret create` or `docker config create` makes from these
    /// `arguments`.
    fn record_creation(&mut self, state: &ShellState, object: Object, arguments: &[String]) {
        let with_value = ["-d", "--driver", "-l", "--label", "--template-driver"];
        let operands = positionals(arguments, &with_value);
        let Some(name) = operands.first() else { return };
        // The first record is for all stacks of the repository, and the second for the later deploys in this file.
        self.facts.builds.create(object.word(), name);
        self.facts.create(state, object, name);

        // After `docker secret rm`, the script replaces the object, so record the files from which it gets its content:
        // the second operand, or those that are piped to `-`.
        if self.facts.builds.has_removed(name) {
            let piped = state.input.sources.iter().map(|it| &it.path);
            let paths = operands.get(1).copied().into_iter().chain(piped);
            let files = paths.flat_map(|it| self.find(state, it)).map(|it| it.path).collect();
            self.record_action(
                state,
                ObjectAction::Create { object, name: (*name).clone(), files },
            );
        }
    }

    /// Interprets the `arguments` of `docker secret rm` or `docker config rm`.
    fn record_removal(&mut self, state: &ShellState, object: Object, arguments: &[String]) {
        let Some(location) = self.command_location() else { return };
        // A name with an unknown part can be new in each deploy.
        for name in positionals(arguments, &[]).into_iter().filter(|it| placeholder::is_known(it)) {
            let removal =
                ObjectAction::Remove { object, name: name.clone(), location: location.clone() };
            self.record_action(state, removal);
        }
    }

    /// Records the network that `docker network create` makes from these `arguments`, so that rules can compare it with
    /// the external networks of a stack.
    fn record_network(&mut self, state: &ShellState, arguments: &[String]) {
        const WITH_VALUE: [&str; 9] = [
            "-d",
            "--driver",
            "-o",
            "--opt",
            "--subnet",
            "--gateway",
            "--ip-range",
            "--label",
            "--scope",
        ];

        let operands = positionals(arguments, &WITH_VALUE);
        let Some(&name) = operands.last() else { return };
        // A further operand can be a variable with any options, as in `docker network create $OPTIONS proxy`.
        let is_name_only_operand = operands.len() == 1;
        // A network spans the swarm with `--driver overlay`, or with any driver and `--scope swarm`.
        let kinds = options(arguments, &["-d", "--driver", "--scope"]);
        let is_overlay = kinds.iter().any(|it| it == "overlay");
        let spans_swarm = is_overlay || kinds.iter().any(|it| it == "swarm");
        if spans_swarm {
            // Services can use it. These records are for all stacks, and for the later deploys in this file.
            self.facts.builds.create(Object::Network.word(), name);
            self.facts.create(state, Object::Network, name);
        }

        // The rest records the settings of the network, which needs its name. Those in documentation are only examples.
        if self.facts.is_example {
            return;
        }
        let Some(name) = placeholder::settled(name) else { return };
        let subnets = options(arguments, &["--subnet"]);
        if spans_swarm {
            self.facts.builds.size_network(&name, &subnets);
        }

        // There is no location once the work limit is reached.
        let Some(location) = self.command_location() else { return };
        if is_overlay {
            let mtu = network_mtu(arguments).filter(|_| is_name_only_operand);
            let network = name.to_string();
            self.facts.builds.set_network_mtu(ScriptedMtu {
                network,
                location: location.clone(),
                mtu,
            });
        }

        let subnets = subnets.iter().filter(|it| is_overlay && placeholder::is_known(it));
        let network = ScriptedNetwork {
            name: name.into_owned(),
            location,
            // It exists on one node only, as a bridge does. Without `kinds`, the default driver is `bridge`.
            is_local: is_name_only_operand
                && kinds.iter().all(|it| LOCAL_KINDS.contains(&it.as_str())),
            subnets: subnets.flat_map(|it| it.split(',')).map(str::to_owned).collect(),
            // If the script goes on after a failure, the network may already exist with other settings.
            is_certain: self.must_succeed(),
            has_stack_label: options(arguments, &["--label"])
                .iter()
                .any(|it| it.starts_with(NAMESPACE_LABEL)),
        };
        self.record_action(state, ObjectAction::CreateNetwork(network));
    }

    /// Records the `docker volume create` with these `arguments` if it mounts a network file system, such as NFS, with
    /// the `local` driver. Such a volume exists only on the node that creates it, although its files seem to be shared.
    fn record_volume(&mut self, state: &ShellState, arguments: &[String]) {
        // Without the option, the driver is `local` too.
        let is_local = options(arguments, &["-d", "--driver"]).iter().all(|it| it == "local");
        let is_remote_type =
            |option: &String| option.strip_prefix("type=").and_then(network_file_system).is_some();
        if !is_local || !options(arguments, &["-o", "--opt"]).iter().any(is_remote_type) {
            return;
        }

        let with_value = ["-d", "--driver", "-o", "--opt", "--label", "--name"];
        let operand = positionals(arguments, &with_value).last().map(|it| (*it).clone());
        let name = operand.or_else(|| options(arguments, &["--name"]).pop());
        let Some((name, location)) = name.zip(self.command_location()) else { return };
        let volume = ScriptedVolume { name: placeholder::display_with_wildcards(&name), location };
        self.record_action(state, ObjectAction::CreateNetworkVolume(volume));
    }

    /// Returns the place of the current command, such as `deploy.sh:3`, unless the work limit is exceeded.
    fn command_location(&self) -> Option<String> {
        self.facts.budget.spend(self.at / 16).then(|| {
            let before = self.place.text.get(..self.at).unwrap_or_default();
            let line = self.place.lines.get(before.matches('\n').count()).unwrap_or(&1);
            format!("{}:{line}", self.place.path)
        })
    }

    /// Whether a failure of the current command certainly ends the run: it is on a line of its own, at the top level of
    /// a shell script with `set -e`.
    fn must_succeed(&self) -> bool {
        let before = self.place.text.get(..self.at).unwrap_or_default();
        let settings = before.lines().filter(|it| it.starts_with("set ") || it.starts_with("#!"));
        let mut flags = settings.flat_map(str::split_whitespace);
        let last_flag = flags.rfind(|it| it.starts_with(['-', '+']) && it.contains('e'));

        detect_script_format(&self.place.path) == Some(ScriptFormat::Shell)
            && self.depth == 0
            && last_flag.is_some_and(|it| it.starts_with('-'))
            && before.ends_with('\n')
            && !self.place.command_at(self.at).replace(">&", "").contains(['|', '&'])
    }

    /// Records an `action`, such as the removal of a secret, with what decides whether it precedes a deploy: the swarm
    /// that `state` selects, and its place in the current run of a script or a CI job.
    fn record_action(&mut self, state: &ShellState, action: ObjectAction) {
        let facts = &mut *self.facts;
        // The commands of a document are only examples.
        if facts.is_example {
            return;
        }

        let last_deploy = facts.deploys.last().filter(|it| it.run == facts.run);
        facts.builds.add_object_command(ObjectCommand {
            action,
            target: state.run_state.target(),
            run: facts.run.clone(),
            // This places the command after the deploys that the run has made so far.
            position: last_deploy.map_or(0, |it| it.position + 1),
            branches: state.run_state.branches.clone(),
        });
    }
}

/// Returns the MTU among the `arguments` of `docker network create`, or else the default. `None` if it is not known.
fn network_mtu(arguments: &[String]) -> Option<u32> {
    let mut mtu = ScriptedMtu::DEFAULT;
    for option in options(arguments, &["-o", "--opt"]) {
        if let Some(value) = placeholder::settled(&option)?.strip_prefix(ScriptedMtu::OPTION) {
            mtu = value.strip_prefix('=')?.parse().ok()?;
        }
    }
    Some(mtu)
}

/// Returns the names among the `arguments` of a command, with `*` for each unknown part.
fn name_patterns(arguments: &[String]) -> Vec<String> {
    let names = positionals(arguments, &[]);
    // `xargs` supplies names that we don't see.
    if names.iter().all(|it| *it == "{}") {
        return vec!["*".to_owned()];
    }
    names.into_iter().map(|it| placeholder::display_with_wildcards(it)).collect()
}
