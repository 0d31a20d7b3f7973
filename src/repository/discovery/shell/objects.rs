//! Interprets the Docker commands that create or remove networks, secrets and configs, or that end their use.

use swarm_plan_core::stack::Object;
use swarm_plan_core::value::namespace::Namespace;

use crate::repository::discovery::builds::recreated_objects::{ObjectAction, ObjectCommand};
use crate::repository::discovery::placeholder;
use crate::repository::discovery::shell::client::DockerCall;
use crate::repository::discovery::shell::docker::{options, positionals, subcommand};
use crate::repository::discovery::shell::run::ShellInterpreter;
use crate::repository::discovery::shell::state::ShellState;

const REMOVE: &[&str] = &["rm", "remove"];

impl ShellInterpreter<'_, '_> {
    /// Records what the command `words` does to the networks, secrets and configs of a swarm.
    pub(super) fn record_objects(&mut self, state: &ShellState, words: &[String]) {
        let aimed = |at: usize| DockerCall::read(state, &words[..at]).aimed();

        for object in [Object::Config, Object::Secret] {
            if let Some(at) = subcommand(words, &[object.word()], &["create"]) {
                self.record_creation(&aimed(at), object, &words[at..]);
            } else if let Some(at) = subcommand(words, &[object.word()], REMOVE) {
                self.record_removal(&aimed(at), object, &words[at..]);
            }
        }

        if let Some(at) = subcommand(words, &["network"], &["create"]) {
            self.record_network(state, &words[at..]);
        } else if let Some(at) = subcommand(words, &["service"], REMOVE) {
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

    /// Interprets the `arguments` of `docker secret create` or `docker config create`.
    fn record_creation(&mut self, state: &ShellState, object: Object, arguments: &[String]) {
        let with_value = ["-d", "--driver", "-l", "--label", "--template-driver"];
        let operands = positionals(arguments, &with_value);
        let Some(name) = operands.first() else { return };
        self.facts.builds.create(object.word(), name);
        self.facts.create(state, object, name);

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
        if !self.facts.budget.spend(self.at / 16) {
            return;
        }

        let before = self.place.text.get(..self.at).unwrap_or_default();
        let line = self.place.lines.get(before.matches('\n').count()).unwrap_or(&1);
        let location = format!("{}:{line}", self.place.path);
        // A name with an unknown part can be new in each deploy.
        for name in positionals(arguments, &[]).into_iter().filter(|it| placeholder::is_known(it)) {
            let removal =
                ObjectAction::Remove { object, name: name.clone(), location: location.clone() };
            self.record_action(state, removal);
        }
    }

    /// Interprets the `arguments` of `docker network create`, if the network is for the whole swarm.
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

        let kinds = options(arguments, &["-d", "--driver", "--scope"]);
        if !kinds.iter().any(|it| it == "overlay" || it == "swarm") {
            return;
        }
        let Some(name) = positionals(arguments, &WITH_VALUE).pop() else { return };
        self.facts.builds.create(Object::Network.word(), name);
        self.facts.create(state, Object::Network, name);

        if !self.facts.is_example
            && let Some(name) = placeholder::settled(name)
        {
            self.facts.builds.size_network(&name, &options(arguments, &["--subnet"]));
        }
    }

    /// Records an action in the swarm that `state` selects. The commands of a document are only examples.
    fn record_action(&mut self, state: &ShellState, action: ObjectAction) {
        let facts = &mut *self.facts;
        if facts.is_example {
            return;
        }

        let last_deploy = facts.deploys.last().filter(|it| it.run == facts.run);
        facts.builds.add_object_command(ObjectCommand {
            action,
            target: state.run_state.target(),
            run: facts.run.clone(),
            position: last_deploy.map_or(0, |it| it.position + 1),
            branches: state.run_state.branches.clone(),
        });
    }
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
