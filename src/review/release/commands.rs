//! Puts each step of a release into words and into commands.

use std::path::PathBuf;

use swarm_plan_core::plan::diff::Diff;
use swarm_plan_core::swarm::spec::ServiceSpec;
use swarm_plan_lint::deploy_tools::DeployFlags;
use swarm_plan_lint::deploy_tools::command::{SOME_STACK, SuggestedCommand, SwarmSelection};
use swarm_plan_lint::rules::advice::SuggestedAction;
use swarm_plan_lint::rules::framework::finding::DataDestination;
use swarm_plan_lint::rules::shared::restores::Restore;

use crate::review::release::steps::Step;
use crate::review::release::variables::HOST_VARIABLE;
use crate::review::release::{ReleaseFacts, ReleaseStep, StepAction, StepCommand};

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
    pub(super) fn new(facts: ReleaseFacts<'a>) -> Self {
        let ReleaseFacts { change, diff, inputs, script_swarm, .. } = facts;
        let method = &inputs.deploy.source.method;
        let selected = inputs.deploy.swarm_selection().map_or(SwarmSelection::DEFAULT, |it| it);
        let has_option = selected.host.is_some() || selected.context.is_some();

        let has_private_host = method.ci_secrets.contains(HOST_VARIABLE)
            || inputs.ignored_values.contains_key(HOST_VARIABLE);
        let needs_host_variable = !has_option
            && has_private_host
            && script_swarm.is_some_and(|it| it.remote_host().is_some());
        // `sudo` is for the local socket, and would lose the user's own contexts and keys.
        let has_own_access = (selected.is_read && has_option)
            || script_swarm.is_some_and(SwarmSelection::may_be_remote);
        Self {
            facts,
            swarm: script_swarm.filter(|_| !needs_host_variable).unwrap_or(selected),
            sudo: if has_own_access { &[] } else { &method.sudo },
            is_name_guessed: change.prepared.stack.unknown.name && !diff.running.is_real_swarm(),
            needs_host_variable,
        }
    }

    /// Returns a step in words, so far without commands.
    pub(super) fn step(&self, step: &Step) -> ReleaseStep {
        let specs = self.facts.diff.specs;
        let name_of = |key: &str| specs.services.get(key).map_or(key, |it| &it.name).to_owned();
        let shown_key = |key: &&str| specs.facts.shown_key(&name_of(key), key).to_owned();
        let (action, services, text) = match step {
            Step::Deploy(keys) => {
                let shown: Vec<_> = keys.iter().map(shown_key).collect();
                let names = keys.iter().map(|it| name_of(it)).collect();
                (StepAction::Deploy, names, format!("deploy {}", shown.join(", ")))
            }
            Step::Wait(restore) => {
                (StepAction::Wait, vec![name_of(&restore.service)], self.instruction(restore))
            }
            Step::Remove { specs, .. } => {
                let names: Vec<_> = specs.iter().map(|it| it.name.clone()).collect();
                let text = format!("remove {}", names.join(", "));
                (StepAction::Remove, names, text)
            }
        };
        let services = services.iter().map(|it| specs.facts.shown_name(it).to_owned()).collect();
        ReleaseStep { action, services, text, commands: Vec::new() }
    }

    /// Says what to restore, and where.
    fn instruction(&self, Restore { service, data, is_overdue }: &Restore) -> String {
        let shown = |storage: &str| self.facts.mask.redact(storage);
        let place = match &data.destination {
            DataDestination::Storage(storage) => format!("into {}", shown(storage)),
            DataDestination::OtherNode => "on its new node".to_owned(),
            DataDestination::Task => "into its container, which has no volume for it".to_owned(),
        };
        let old_files = match (&data.storage, &data.destination) {
            (Some(storage), DataDestination::OtherNode) => {
                format!(" (the old files stay in {} on the old node)", shown(storage))
            }
            (Some(storage), _) => format!(" (the old files stay in {})", shown(storage)),
            (None, _) => String::new(),
        };
        let condition = if *is_overdue { ", unless that is done" } else { "" };
        format!("restore the data of {service} {place}{old_files}{condition}")
    }

    /// Gives the `worded` form of each of the `steps` its commands. `config` reads the `env_files` itself.
    pub(super) fn add_commands(
        &self,
        steps: &[Step],
        env_files: &[PathBuf],
        worded: &mut [ReleaseStep],
    ) {
        for (step, worded) in steps.iter().zip(worded) {
            worded.commands = match step {
                Step::Deploy(keys) => vec![self.deploy(keys, env_files)],
                Step::Wait(_) => Vec::new(),
                Step::Remove { specs, seconds, .. } => {
                    let names: Vec<_> = specs.iter().map(|it| it.name.as_str()).collect();
                    let wait = seconds.map(|it| format!("sleep {it}"));
                    self.removal(&names).into_iter().chain(wait).map(StepCommand::from).collect()
                }
            };
        }
    }

    /// Returns the command that deploys the services with these `keys`, and waits for them.
    fn deploy(&self, keys: &[&str], env_files: &[PathBuf]) -> StepCommand {
        let deploy = &self.facts.inputs.deploy;
        let name = (!self.is_name_guessed).then_some(self.facts.diff.name);
        let print = SuggestedCommand::swarm_plan(SwarmSelection::DEFAULT, "config")
            .stack_files(&deploy.source.files)
            .env_files(env_files)
            .option("--only", &keys.join(","))
            .arguments(name);

        // With `--prune`, Docker would remove all other services.
        let flags = DeployFlags { prune: None, ..deploy.flags() };
        let docker = SuggestedCommand::deploy(self.swarm, flags).text("-c -");
        let docker = match name {
            Some(name) => docker.argument(name),
            None => docker.text(SOME_STACK),
        };
        // `watch` reads the Docker socket too, so it needs the same rights as the deploy that it starts.
        let watch =
            SuggestedCommand::swarm_plan(SwarmSelection::DEFAULT, "watch").behind(self.sudo);
        StepCommand { input: Some(print.into()), text: format!("{watch} -- {docker}") }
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
