//! A release: the steps that deploy a stack in a safe order, and their commands.
//!
//! `steps` decides what the steps are, unless `hazards` finds that following them would do harm. `commands` and `stops` word
//! them, after the `variables` that they need, unless an `obstacle` keeps commands from doing what the deploy does. `notes`
//! adds what they cost. `listing` and `script` only lay out the resulting [`Release`].

mod commands;
mod hazards;
mod listing;
mod notes;
mod obstacle;
mod script;
mod steps;
mod stops;
mod variables;

pub(super) use hazards::is_down;
pub(crate) use script::ReviewHashes;

use std::collections::BTreeSet;
use std::fmt;

use serde::Serialize;
use swarm_plan_core::plan::diff::Diff;
use swarm_plan_lint::analysis::vocabulary::VOCABULARY;
use swarm_plan_lint::deploy_tools::command::{SuggestedCommand, SwarmSelection};
use swarm_plan_lint::masking::mask::Mask;
use swarm_plan_lint::rules::framework::restore::Restores;
use swarm_plan_lint::rules::shared::order::Dependencies;
use swarm_plan_project::change::reportable::ReportableChange;
use swarm_plan_project::deploy::DeployInputs;

use crate::review::diff_review::DiffReview;
use crate::review::order::CaptionedLines;
use crate::review::release::commands::CommandWriter;

/// The steps that deploy a stack in a safe order. Its texts have no private values.
#[derive(Clone, Debug, Default, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub(crate) struct Release {
    /// The shell commands that precede the steps. They require the variables of the review, or set them.
    pub variables: Vec<String>,
    /// The steps, in order. Each may only start once the one before it has succeeded.
    pub steps: Vec<ReleaseStep>,
    /// Why the steps have no commands, or why there are no steps. `null` if they can be run.
    pub obstacle: Option<String>,
    /// The command that removes the services which have left the stack file, if no step does. It is for after the steps.
    pub removal_afterwards: Option<String>,
    /// Sentences about what to do before the steps, and about what they cost.
    pub notes: Vec<String>,
    /// The label of the stack.
    #[serde(skip)]
    pub label: String,
    /// Whether the commands have the variable `STACK`, because the name of the stack is a guess.
    #[serde(skip)]
    has_stack_placeholder: bool,
    /// `None` if the steps have no commands.
    #[serde(skip)]
    verification: Option<Verification>,
}

/// The commands that compare the present with the review, so far without the hashes to expect.
#[derive(Clone, Debug)]
struct Verification {
    stack: SuggestedCommand,
    swarm: SuggestedCommand,
}

/// One step of a release.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub(crate) struct ReleaseStep {
    pub action: StepAction,
    /// The names in the swarm of the services that it is about.
    pub services: Vec<String>,
    /// What it does, or what a person has to do, such as `deploy db`.
    pub text: String,
    /// Its shell commands, in order. Empty if it waits for a person.
    #[cfg_attr(test, schemars(with = "Vec<String>"))]
    pub commands: Vec<StepCommand>,
    /// The real names of the services that it deploys or removes.
    #[serde(skip)]
    changed_services: Vec<String>,
    /// How a person does what it waits for.
    #[serde(skip)]
    instructions: Vec<CaptionedLines>,
}

/// What a step of a release does.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "lowercase")]
pub(crate) enum StepAction {
    /// It deploys services, and waits until they run.
    Deploy,
    /// It waits for a person, who dumps or restores a database.
    Wait,
    /// It creates the config that holds back the callers of a database until its restore.
    Lock,
    /// It removes that config, because the database has gone back to its old storage.
    Unlock,
    /// It removes services that have left the stack file.
    Remove,
    /// It gives unchanged services the current registry login.
    Renew,
}

/// A shell command of a step.
#[derive(Clone, Debug)]
pub(crate) struct StepCommand {
    /// The command whose output it reads, if any.
    input: Option<String>,
    text: String,
}

/// What a release is worked out from.
#[derive(Clone, Copy)]
struct ReleaseFacts<'a> {
    change: ReportableChange<'a>,
    diff: &'a Diff<'a>,
    inputs: &'a DeployInputs,
    /// Which service needs which.
    dependencies: &'a Dependencies,
    /// For a script, the options that reach the compared swarm from any shell.
    script_swarm: Option<&'a SwarmSelection>,
    /// It hides private values even with `--show-secrets`, because commands end up in files and logs.
    mask: &'a Mask,
}

impl<'a> ReleaseFacts<'a> {
    fn restores(self) -> &'a Restores {
        static NONE: Restores = Restores { pending: Vec::new(), abandoned: Vec::new() };
        self.change.outcome.report.change.as_ref().map_or(&NONE, |it| &it.restores)
    }

    /// Returns the key of the service with this `name`, or that name if it belongs to another stack.
    fn shown_key(self, name: &'a str) -> &'a str {
        let specs = self.diff.specs;
        let key =
            specs.services.iter().find(|(_, it)| it.name == name).map_or(name, |(key, _)| key);
        specs.facts.shown_key(name, key)
    }
}

impl ReleaseStep {
    /// Returns a step without services and commands.
    fn new(action: StepAction, text: String) -> Self {
        Self {
            action,
            text,
            services: Vec::new(),
            commands: Vec::new(),
            changed_services: Vec::new(),
            instructions: Vec::new(),
        }
    }
}

impl Release {
    /// Works out the *release* of a reviewed `change`: the steps that deploy it in a safe order, and their commands.
    ///
    /// `updated` has the names of the services that it may change, and `order` what it requires of their order.
    /// `script_swarm` is set if the steps are written to a script.
    pub(super) fn of(
        change: ReportableChange,
        review: &DiffReview,
        updated: &BTreeSet<&str>,
        order: &Dependencies,
        script_swarm: Option<&SwarmSelection>,
    ) -> Self {
        let mask = &Mask::new([(change.sources, change.hidden)].into_iter(), &VOCABULARY);
        let (diff, inputs) = (change.diff(), review.inputs);
        let dependencies = &review.connections.dependencies;
        let facts = ReleaseFacts { change, diff, inputs, dependencies, script_swarm, mask };
        // There are no steps at all if they would do harm, such as stopping a running migration.
        if let Some(reason) = hazards::find(updated, facts) {
            return Self::withheld(review.label(), reason);
        }

        let steps = steps::in_order(updated, order, facts);
        let writer = CommandWriter::new(facts);
        let mut release = Self {
            steps: steps.iter().map(|it| writer.step(it)).collect(),
            removal_afterwards: writer.removal(&steps::left_running(facts)),
            notes: notes::of_steps(&steps, facts),
            label: review.label(),
            has_stack_placeholder: writer.is_name_guessed,
            ..Self::default()
        };

        // The steps stay without commands if those would not do what the real deploy does, as when a deploy script
        // renders the stack file first.
        let variables = variables::of_steps(&steps, facts);
        release.obstacle = obstacle::find(&variables, facts);
        if release.obstacle.is_none() {
            release.notes.extend(variables::note(&variables));
            release.variables = variables::commands(&variables, writer.needs_host_variable, facts);
            release.verification = Some(writer.verification());
            for (step, worded) in steps.iter().zip(&mut release.steps) {
                worded.commands = writer.commands(step);
            }
        }
        release
    }

    /// Returns a release without steps. `reason` continues "There are no steps, because".
    pub(super) fn withheld(label: String, reason: String) -> Self {
        Self { label, obstacle: Some(reason), ..Self::default() }
    }

    /// Whether it has commands to run.
    pub(crate) fn has_commands(&self) -> bool {
        self.steps.iter().any(|it| !it.commands.is_empty())
    }

    /// Returns the names of the databases for whose restore it stops.
    pub(crate) fn restored_services(&self) -> impl Iterator<Item = &String> {
        let last_stop = self.steps.iter().rfind(|it| it.action.is_stop());
        last_stop.into_iter().flat_map(|it| &it.services)
    }
}

impl StepAction {
    /// Whether the release stops at this step, to wait for a person.
    fn is_stop(self) -> bool {
        match self {
            Self::Wait => true,
            Self::Deploy | Self::Lock | Self::Unlock | Self::Remove | Self::Renew => false,
        }
    }
}

impl StepCommand {
    /// Returns its lines, of which the last has this `end`.
    fn lines(&self, end: &str) -> Vec<String> {
        match &self.input {
            Some(input) => vec![format!("{input} |"), format!("  {}{end}", self.text)],
            None => vec![format!("{}{end}", self.text)],
        }
    }
}

impl From<String> for StepCommand {
    fn from(text: String) -> Self {
        Self { input: None, text }
    }
}

impl fmt::Display for StepCommand {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.input.iter().try_for_each(|it| write!(f, "{it} | "))?;
        f.write_str(&self.text)
    }
}

impl Serialize for StepCommand {
    fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}
