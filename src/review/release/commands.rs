//! Puts each step of a release into words and into commands.

use swarm_plan_core::plan::diff::Diff;
use swarm_plan_core::stack::Object;
use swarm_plan_core::swarm::spec::ServiceSpec;
use swarm_plan_core::unused::RESTORE_LOCK_SUFFIX;
use swarm_plan_lint::deploy_tools::command::{SOME_STACK, SuggestedCommand, SwarmSelection};
use swarm_plan_lint::deploy_tools::{DeployFlags, ResolveImage};
use swarm_plan_lint::rules::advice::SuggestedAction;
use swarm_plan_lint::rules::shared::restore_lock::name_of_lock;

use crate::review::release::steps::Step;
use crate::review::release::variables::HOST_VARIABLE;
use crate::review::release::{
    ReleaseFacts, ReleaseStep, StepAction, StepCommand, Verification, stops,
};

/// Words the steps of one release.
pub(super) struct CommandWriter<'a> {
    facts: ReleaseFacts<'a>,
    swarm: &'a SwarmSelection,
    /// The `sudo` of the deploy script, if the steps need it.
    sudo: &'a [String],
    /// Whether the name of the stack is a guess that no swarm confirms, so that a variable stands for it.
    pub is_name_guessed: bool,
    /// Whether the address of the swarm is private, so that the commands take it from the shell.
    pub needs_host_variable: bool,
}

impl<'a> CommandWriter<'a> {
    /// Decides how the commands of a deploy in steps reach the swarm: with which `--host` or `--context`, and whether
    /// through `sudo`. `facts.script_swarm` is set if they are written to a script.
    pub(super) fn new(facts: ReleaseFacts<'a>) -> Self {
        let ReleaseFacts { change, diff, inputs, script_swarm, .. } = facts;
        let method = &inputs.deploy.source.method;
        let selected = inputs.deploy.swarm_selection().map_or(SwarmSelection::DEFAULT, |it| it);
        let has_option = selected.host.is_some() || selected.context.is_some();

        // A `DOCKER_HOST` from a CI secret or an ignored env file must not be written into a script, which therefore
        // requires that variable from its shell. That is not needed if an option selects the swarm, or if it is local.
        let has_private_host = method.ci_secrets.contains(HOST_VARIABLE)
            || inputs.ignored_values.contains_key(HOST_VARIABLE);
        let needs_host_variable = !has_option
            && has_private_host
            && script_swarm.is_some_and(|it| it.remote_host().is_some());
        // Assume that the deploy's `sudo` is for the local socket. If this run reads the swarm through `--host` or
        // `--context`, or a script may go to a remote one, `sudo` would lose the user's own contexts and keys.
        let has_own_access = (selected.is_read && has_option)
            || script_swarm.is_some_and(SwarmSelection::may_be_remote);
        Self {
            facts,
            swarm: script_swarm.filter(|_| !needs_host_variable).unwrap_or(selected),
            sudo: if has_own_access { &[] } else { &method.sudo },
            // With a real swarm, assume that a guessed name of the stack is right.
            is_name_guessed: change.prepared.stack.unknown.name && !diff.running.is_real_swarm(),
            needs_host_variable,
        }
    }

    /// Describes a step of a release in words, such as "deploy db, cache". [`Self::commands`] supplies its commands.
    pub(super) fn step(&self, step: &Step) -> ReleaseStep {
        let specs = self.facts.diff.specs;
        // Builds a step that changes services. `names` are their names in the swarm, and `shown` those for the
        // sentence.
        let changing = |action, verb: &str, names: Vec<String>, shown: Vec<&str>| ReleaseStep {
            services: names.iter().map(|it| specs.facts.shown_name(it).to_owned()).collect(),
            changed_services: names,
            ..ReleaseStep::new(action, format!("{verb} {}", shown.join(", ")))
        };
        // Builds a step that sends the specs of the services with these keys in the stack file.
        let sending = |action, verb, keys: &[&str]| {
            let names: Vec<_> =
                keys.iter().filter_map(|it| specs.services.get(*it)).map(|it| &it.name).collect();
            let shown = names.iter().map(|it| self.facts.shown_key(it)).collect();
            changing(action, verb, names.into_iter().cloned().collect(), shown)
        };
        // Builds a step about a lock, the config that holds back the callers of a database until its data is restored.
        let of_lock = |action, verb: &str, database: &str| ReleaseStep {
            services: vec![specs.facts.shown_name(database).to_owned()],
            ..ReleaseStep::new(
                action,
                format!("{verb} the lock of {}", self.facts.shown_key(database)),
            )
        };

        match step {
            Step::Deploy(keys) => sending(StepAction::Deploy, "deploy", keys),
            Step::RenewLogins(keys) => {
                sending(StepAction::Renew, "renew the registry login of", keys)
            }
            Step::AwaitDump(restores) => stops::for_dump(restores, self, self.facts),
            Step::Lock { database, .. } => of_lock(StepAction::Lock, "create", database),
            Step::AwaitRestore(restores) => stops::for_restore(restores, self, self.facts),
            Step::Unlock(database) => of_lock(StepAction::Unlock, "remove", database),
            Step::Remove { specs: removed, .. } => {
                let names: Vec<_> = removed.iter().map(|it| it.name.as_str()).collect();
                changing(
                    StepAction::Remove,
                    "remove",
                    names.iter().map(|&it| it.to_owned()).collect(),
                    names,
                )
            }
        }
    }

    /// Returns the shell commands that carry out one `step` of a release. A step that waits for a person has none.
    pub(super) fn commands(&self, step: &Step) -> Vec<StepCommand> {
        // A step deploys only some services. With `--prune`, Docker would remove all others.
        let flags = DeployFlags { prune: None, ..self.facts.inputs.deploy.flags() };
        match step {
            Step::Deploy(keys) => {
                // `watch` reads the Docker socket too, so it needs the same rights as the deploy that it starts.
                let watch = SuggestedCommand::swarm_plan(SwarmSelection::DEFAULT, "watch")
                    .behind(self.sudo);
                vec![self.with_stack_file(keys, format!("{watch} -- {}", self.deploy(flags)))]
            }
            Step::RenewLogins(keys) => {
                // Looking up an unchanged tag again could replace the tasks, and nothing would wait for them. So use
                // `--resolve-image changed`, unless the deploy has `never`.
                let never = flags.resolve_image.filter(|it| *it == ResolveImage::Never);
                let flags =
                    DeployFlags { resolve_image: never.or(Some(ResolveImage::Changed)), ..flags };
                vec![self.with_stack_file(keys, self.deploy(flags).behind(self.sudo).into())]
            }
            Step::AwaitDump(_) | Step::AwaitRestore(_) => Vec::new(),
            Step::Lock { database, content } => {
                // The lock is a config, which holds back the callers of the database until its data is restored.
                let create = SuggestedCommand::create(self.swarm, Object::Config).behind(self.sudo);
                let input = SuggestedCommand::local("echo").argument(content);
                vec![StepCommand {
                    input: Some(input.into()),
                    text: create.argument(&name_of_lock(database)).text("-").into(),
                }]
            }
            Step::Unlock(database) => vec![self.unlock(database).into()],
            Step::Remove { specs, seconds, .. } => {
                let names: Vec<_> = specs.iter().map(|it| it.name.as_str()).collect();
                // `docker service rm` returns before the tasks have stopped, and released their ports and volumes.
                let wait = seconds.map(|it| format!("sleep {it}"));
                self.removal(&names).into_iter().chain(wait).map(StepCommand::from).collect()
            }
        }
    }

    /// Returns the command that deploys the stack file on its standard input.
    fn deploy(&self, flags: DeployFlags) -> SuggestedCommand {
        let docker = SuggestedCommand::deploy(self.swarm, flags).text("-c -");
        if self.is_name_guessed {
            docker.text(SOME_STACK)
        } else {
            docker.argument(self.facts.diff.name)
        }
    }

    /// Gives a `command` a stack file that has only the services with these `keys`.
    fn with_stack_file(&self, keys: &[&str], command: String) -> StepCommand {
        let print = self
            .reading_stack("config")
            .option("--only", &keys.join(","))
            .arguments((!self.is_name_guessed).then_some(self.facts.diff.name));
        StepCommand { input: Some(print.into()), text: command }
    }

    /// Starts the command of swarm-plan with this `name`, which reads the files of the stack.
    fn reading_stack(&self, name: &'static str) -> SuggestedCommand {
        let source = &self.facts.inputs.deploy.source;
        SuggestedCommand::swarm_plan(SwarmSelection::DEFAULT, name)
            .stack_files(&source.files)
            .env_files(&source.env_files)
    }

    /// Returns the commands with which a script verifies that its review still holds.
    pub(super) fn verification(&self) -> Verification {
        let dumped: Vec<_> =
            self.facts.restores().pending.iter().filter(|it| it.needs_dump).collect();
        let swarm = SuggestedCommand::reading_swarm(self.swarm, "verify-swarm");
        let swarm = stops::writers_of(&dumped)
            .iter()
            .fold(swarm, |command, it| command.option("--stopped", &it.name));
        let swarm =
            self.known_locks().iter().fold(swarm, |command, it| command.option("--lock", it));
        Verification {
            stack: self.reading_stack("verify-stack").option("--stack", self.facts.diff.name),
            // `sudo` would drop the variables, so the stack is read without it.
            swarm: swarm.behind(self.sudo),
        }
    }

    /// Returns the names of the locks that the swarm has, and of those that the steps create.
    fn known_locks(&self) -> Vec<String> {
        let configs = self.facts.diff.running.configs.keys();
        let existing = configs.filter(|it| it.ends_with(RESTORE_LOCK_SUFFIX)).cloned();
        let created = self.facts.restores().pending.iter().filter(|it| it.new_lock.is_some());
        existing.chain(created.map(|it| name_of_lock(&it.database))).collect()
    }

    /// Returns the command that removes the lock of a `database`.
    pub(super) fn unlock(&self, database: &str) -> String {
        SuggestedCommand::docker(self.swarm, "config rm")
            .behind(self.sudo)
            .argument(&name_of_lock(database))
            .into()
    }

    /// Returns the command that gives services these numbers of `replicas`.
    pub(super) fn scale<'n>(&self, replicas: impl Iterator<Item = (&'n str, u64)>) -> String {
        let guessed_stack = self.is_name_guessed.then_some(self.facts.diff.name);
        let start = SuggestedCommand::docker(self.swarm, "service scale").behind(self.sudo);
        replicas
            .fold(start, |command, (name, count)| {
                command.service(&format!("{name}={count}"), guessed_stack)
            })
            .into()
    }

    /// Returns the command that removes the services with these `names`, if there are any.
    pub(super) fn removal(&self, names: &[&str]) -> Option<String> {
        let guessed_stack = self.is_name_guessed.then_some(self.facts.diff.name);
        let start = SuggestedCommand::docker(self.swarm, "service rm").behind(self.sudo);
        let command =
            names.iter().fold(start, |command, name| command.service(name, guessed_stack));
        (!names.is_empty()).then(|| command.into())
    }
}

/// Returns a sentence if removing a service costs uptime, a route or data.
pub(super) fn cost_of_removal(
    spec: &ServiceSpec,
    is_for_heir: bool,
    diff: &Diff,
) -> Option<String> {
    let (action, when) = if is_for_heir {
        (SuggestedAction::Replace(spec, diff.specs), "just before its replacement")
    } else {
        (SuggestedAction::Remove(spec, diff.specs), "at the end")
    };
    let sentence = format!("The steps remove {} {when}", spec.name);
    (!action.losses().is_empty()).then(|| action.sentence_with_caveats(sentence) + ".")
}
