//! The findings that keep a deploy from getting a tick, as `diff` and `plan` show them.

use serde::{Serialize, Serializer};
use swarm_plan_core::plan::{Cause, Plan, Problem};

use crate::analysis::outcome;
use crate::output::finding::{FindingBlock, FindingLocation, HelpLine, IgnoreHint};
use crate::output::signs::Sign;
use crate::output::{Mark, fingerprint};
use crate::rules;
use crate::rules::framework::change::ChangeDoubt;
use crate::rules::framework::copies::Copies;
use crate::rules::framework::diagnostic::{DOCKER_ERROR, Severity};
use crate::rules::framework::identity::Identity;
use crate::rules::framework::rule::{Group, Harm, Stops};

/// A finding that affects the verdict on a deploy.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub(crate) struct ShownConcern {
    pub rule: &'static str,
    #[serde(serialize_with = "severity")]
    #[cfg_attr(test, schemars(with = "String", extend("enum" = ["error", "warning"])))]
    pub severity: Severity,
    pub message: String,
    /// The name of the service in the stack file.
    pub service: Option<String>,
    pub help: Option<String>,
    pub path: String,
    /// Starts at 1.
    #[cfg_attr(test, schemars(range(min = 1)))]
    pub line: usize,
    /// Starts at 1, in characters.
    #[cfg_attr(test, schemars(range(min = 1)))]
    pub column: usize,
    /// Whether the deploy is refused, or its tasks do not run, because of it.
    pub breaks: bool,
    /// Whether the deploy introduces it.
    #[serde(skip)]
    pub is_new: bool,
    /// Whether Docker rejects the files as they are written.
    #[serde(skip)]
    pub is_rejection: bool,
    /// The notes that the compact form keeps, such as assumptions.
    #[serde(skip)]
    pub caveats: Vec<String>,
    /// Whether the table of the changes says the same.
    #[serde(skip)]
    pub is_in_diff: bool,
    /// Whether it is about placing tasks, which a plan explains in more detail.
    #[serde(skip)]
    pub is_of_placement: bool,
    /// What does not work if it holds.
    #[serde(skip)]
    pub stops: Stops,
    /// What it has in common with its copies in other stacks.
    #[serde(skip)]
    pub copies: Copies,
    /// Whether another stack has the same conflict at a better place.
    #[serde(skip)]
    pub is_other_side: bool,
    /// Its [`outcome::doubted_service`].
    #[serde(skip)]
    pub doubted_service: Option<String>,
    #[serde(skip)]
    pub harm: Harm,
    /// The full name of the service whose removal causes it.
    #[serde(skip)]
    pub removed_service: Option<String>,
    /// Why the effect of a change is unknown, if that is what it reports.
    #[serde(skip)]
    pub doubt: ChangeDoubt,
    /// The error that Docker will print.
    #[serde(skip)]
    pub docker_error: Option<String>,
    /// The messages of the other findings that it stands for.
    #[serde(skip)]
    pub effects: Vec<String>,
    /// The addresses that it takes down.
    #[serde(skip)]
    pub outages: Vec<String>,
    /// What a comment names to accept it, if a change can have this effect on purpose.
    #[serde(skip)]
    pub accepted_by: Option<String>,
    /// The services that the message names.
    #[serde(skip)]
    pub named_services: Vec<String>,
    /// Identifies the finding regardless of its wording.
    #[serde(skip)]
    pub identities: Vec<Identity>,
}

/// The part of a service's row in a plan that an error disproves, from least to most.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Broken {
    /// The deploy of the service does not go as simulated.
    Update,
    /// Nor does a task work once it has a node.
    Tasks,
}

#[expect(clippy::trivially_copy_pass_by_ref, reason = "Serde passes a reference")]
fn severity<S: Serializer>(severity: &Severity, serializer: S) -> Result<S::Ok, S::Error> {
    serializer.serialize_str(severity.word())
}

impl ShownConcern {
    /// The sign that the finding gives its deploy.
    pub(crate) fn sign(&self) -> outcome::DeploySign {
        if self.is_doubt() && !self.breaks {
            return outcome::DeploySign::Unknown;
        }
        outcome::DeploySign::of_concern(self.breaks)
    }

    /// Whether it only says that a changed input was not understood.
    pub(crate) fn is_doubt(&self) -> bool {
        rules::is_doubt(self.rule, self.severity)
    }

    /// Returns whether the finding breaks the service's tasks or its update. Returns `None` if it breaks neither,
    /// or if the simulation already shows the failure.
    pub(super) fn broken(&self) -> Option<Broken> {
        if !self.breaks || self.is_of_placement {
            return None;
        }

        let entry = rules::find(self.rule)?;
        match self.stops {
            Stops::Nothing => None,
            Stops::Tasks if entry.rule.group != Group::Rollout => Some(Broken::Tasks),
            Stops::Tasks | Stops::Deploy => Some(Broken::Update),
        }
    }

    /// Whether a plan reports the same problem, at least as severely.
    pub(super) fn is_in_plan(&self, plan: &Plan) -> bool {
        let is_enough = |it: &Problem| match self.stops {
            // Pending tasks don't explain why the deploy command fails.
            Stops::Deploy => matches!(it.cause, Cause::NoQuorum | Cause::Refused),
            Stops::Tasks | Stops::Nothing => it.cause.is_fatal() || !self.breaks,
        };
        self.is_of_placement && plan.problems().iter().any(is_enough)
    }

    /// Whether `check` has reported the same finding, given that the rules are equal.
    pub(super) fn is_same_as(&self, mark: &Mark) -> bool {
        let key = |it: &Identity| (it.subject, it.value);
        self.identities.iter().any(|own| mark.identities.iter().any(|it| key(it) == key(own)))
    }

    /// Returns the finding in its compact form.
    pub(crate) fn block(&self) -> FindingBlock {
        let location =
            FindingLocation { path: self.path.clone(), line: self.line, column: self.column };
        let ignore_comment =
            self.accepted_by.clone().map(|name| IgnoreHint { location: location.clone(), name });
        let effects = self.effects.iter().map(|it| format!("Also, {it}."));
        let error = self.docker_error.iter().map(|it| format!("{DOCKER_ERROR}{it}"));
        let conflict = self.copies.conflict.as_ref();

        FindingBlock {
            rule: Some(self.rule),
            locations: vec![location],
            services: Vec::from_iter(self.service.clone()),
            named_services: self.named_services.clone(),
            conflict: conflict.map(|(rule, _, subject)| fingerprint::of_conflict(rule, subject)),
            notes: effects.chain(error).chain(self.caveats.iter().cloned()).collect(),
            help: self.help.as_deref().map(HelpLine::split).unwrap_or_default(),
            ignore_comments: Vec::from_iter(ignore_comment),
            ..FindingBlock::new(self.severity, &self.message)
        }
    }
}

impl From<outcome::DeploySign> for Sign {
    fn from(sign: outcome::DeploySign) -> Self {
        match sign {
            outcome::DeploySign::Works => Self::Works,
            outcome::DeploySign::Unknown => Self::Unknown,
            outcome::DeploySign::Risk => Self::Risk,
            outcome::DeploySign::Fails => Self::Fails,
        }
    }
}

/// Returns the value of `verdict` in JSON.
pub(super) fn verdict_word(sign: Sign) -> &'static str {
    match sign {
        Sign::Works => "good",
        Sign::Unknown | Sign::Risk => "doubtful",
        _ => "bad",
    }
}
