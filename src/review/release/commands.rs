//! Puts each step of a release into words and into commands.

use swarm_plan_core::plan::diff::Diff;
use swarm_plan_core::swarm::spec::ServiceSpec;
use swarm_plan_lint::deploy_tools::command::{SOME_STACK, SuggestedCommand, SwarmSelection};
use swarm_plan_lint::deploy_tools::{DeployFlags, ResolveImage};
use swarm_plan_lint::rules::advice::SuggestedAction;
use swarm_plan_lint::rules::framework::finding::DataDestination;
use swarm_plan_lint::rules::shared::restores::Restore;

use crate::review::release::steps::Step;
use crate::review::release::variables::HOST_VARIABLE;
use crate::review::release::{ReleaseFacts, ReleaseStep, StepAction, StepCommand, Verification};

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
        let shown_keys = |keys: &[&str]| keys.iter().map(shown_key).collect::<Vec<_>>().join(", ");
        let names_of = |keys: &[&str]| keys.iter().map(|it| name_of(it)).collect();
        let (action, services, text) = match step {
            Step::Deploy(keys) => {
                (StepAction::Deploy, names_of(keys), format!("deploy {}", shown_keys(keys)))
            }
            Step::RenewLogins(keys) => {
                let text = format!("renew the registry login of {}", shown_keys(keys));
                (StepAction::Renew, names_of(keys), text)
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
        let shown = services.iter().map(|it| specs.facts.shown_name(it).to_owned()).collect();
        let changed_services = if action == StepAction::Wait { Vec::new() } else { services };
        ReleaseStep { action, services: shown, text, commands: Vec::new(), changed_services }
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

    /// Returns the commands of a `step`.
    pub(super) fn commands(&self, step: &Step) -> Vec<StepCommand> {
        // With `--prune`, Docker would remove all other services.
        let flags = DeployFlags { prune: None, ..self.facts.inputs.deploy.flags() };
        match step {
            Step::Deploy(keys) => {
                // `watch` reads the Docker socket too, so it needs the same rights as the deploy that it starts.
                let watch = SuggestedCommand::swarm_plan(SwarmSelection::DEFAULT, "watch")
                    .behind(self.sudo);
                vec![self.with_stack_file(keys, format!("{watch} -- {}", self.deploy(flags)))]
            }
            Step::RenewLogins(keys) => {
                // A new lookup could replace the tasks, and nothing would wait for them.
                let never = flags.resolve_image.filter(|it| *it == ResolveImage::Never);
                let flags =
                    DeployFlags { resolve_image: never.or(Some(ResolveImage::Changed)), ..flags };
                vec![self.with_stack_file(keys, self.deploy(flags).behind(self.sudo).into())]
            }
            Step::Wait(_) => Vec::new(),
            Step::Remove { specs, seconds, .. } => {
                let names: Vec<_> = specs.iter().map(|it| it.name.as_str()).collect();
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
        Verification {
            stack: self.reading_stack("verify-stack").option("--stack", self.facts.diff.name),
            // `sudo` would drop the variables, so the stack is read without it.
            swarm: SuggestedCommand::reading_swarm(self.swarm, "verify-swarm").behind(self.sudo),
        }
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
