//! The properties of a rule that decide how other commands treat its findings.

use crate::rules::framework::diagnostic::Severity;

/// What the commands know about a rule besides its [`Rule`](super::Rule), which cannot gain fields.
///
/// Each rule's file defines `TRAITS` next to `RULE`, starting from the constant that says what it stops.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Traits {
    /// What its findings stop. A milder case stops nothing, unless the rule says otherwise.
    pub(crate) stops: Stops,
    /// What those of its findings cost that stop nothing.
    pub(crate) harm: Impact,
    /// Whether a mild or doubtful finding is only info, although the rule is usually more.
    pub(crate) can_be_info: bool,
    /// The level of its worst findings, if that is above the usual one.
    pub(crate) can_rise_to: Option<Severity>,
    /// Whether `plan` explains the same problem. This is implied for the rules that place tasks.
    pub(crate) is_in_plan: bool,
    /// Whether the findings say that Docker does not get the value of a variable, on which a plan rests.
    pub(crate) loses_variable: bool,
    /// Whether the findings are about tasks that find no node. Old tasks may make room for them during
    /// the deploy, so the simulation must confirm each finding.
    pub(crate) is_of_pending: bool,
    /// Whether findings with the same message have one cause, such as a missing file, and are merged.
    pub(crate) has_one_cause: bool,
    /// Whether the help of one finding shows how to fix the others, although they have other values. Reports then
    /// make one block of them all. Otherwise the helps must be equal, apart from the service and the reported text.
    pub(crate) has_one_remedy: bool,
    /// Whether the findings can suggest a spelling.
    pub(crate) suggests_spelling: bool,
    /// Whether the rule reports a lack that another file of the stack could make up for. This is
    /// implied by [`Rule::is_of_absence`](super::Rule::is_of_absence).
    pub(crate) needs_all_files: bool,
    /// Whether the findings are about an open port or page, which does no harm on a developer's machine.
    pub(crate) needs_visitors: bool,
    /// Whether the findings depend on how much room the other stacks of the swarm take.
    pub(crate) depends_on_capacity: bool,
    /// Whether some findings need what only the registry knows about an image.
    pub(crate) needs_registry: bool,
    /// Whether a change can have the effect on purpose, so that the findings name the comment that accepts them.
    pub(crate) can_be_planned: bool,
    /// Whether the harm is done each time that the tasks of the service are replaced.
    pub(crate) is_of_restart: bool,
    /// Whether the findings compare two versions of the repository, and hold whatever runs.
    pub(crate) is_of_repository: bool,
    /// Whether the findings say that an edit was not checked, which also holds in a file that cannot be parsed.
    pub(crate) reports_unchecked_edits: bool,
    /// Whether the first finding about a subject, such as a host name, covers all later ones.
    pub(crate) reports_subject_once: bool,
}

impl Traits {
    /// The traits of a rule whose findings neither stop, break nor expose anything.
    pub(crate) const STOPS_NOTHING: Self = Self {
        stops: Stops::Nothing,
        harm: Impact::Other,
        can_be_info: false,
        can_rise_to: None,
        is_in_plan: false,
        loses_variable: false,
        is_of_pending: false,
        has_one_cause: false,
        has_one_remedy: false,
        suggests_spelling: false,
        needs_all_files: false,
        needs_visitors: false,
        depends_on_capacity: false,
        needs_registry: false,
        can_be_planned: false,
        is_of_restart: false,
        is_of_repository: false,
        reports_unchecked_edits: false,
        reports_subject_once: false,
    };
    /// The traits of a rule whose findings leave a port, a page, a secret or a node open.
    pub(crate) const EXPOSES: Self = Self { harm: Impact::Exposure, ..Self::STOPS_NOTHING };

    /// Like [`Self::EXPOSES`], for a port or a page.
    pub(crate) const OPENS: Self = Self { needs_visitors: true, ..Self::EXPOSES };

    /// The traits of a rule whose findings let the tasks run, but make requests fail or lose data.
    pub(crate) const BREAKS: Self = Self { harm: Impact::Failure, ..Self::STOPS_NOTHING };

    /// The traits of a rule whose findings keep tasks from running.
    pub(crate) const STOPS_TASKS: Self = Self { stops: Stops::Tasks, ..Self::BREAKS };

    /// The traits of a rule whose findings stop the deploy.
    pub(crate) const STOPS_DEPLOY: Self = Self { stops: Stops::Deploy, ..Self::BREAKS };
}

/// What a finding costs, from least to most. Reports are in the reverse order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Impact {
    Other,
    /// Something is open to people who should not have it.
    Exposure,
    /// Something does not work, or data is lost.
    Failure,
    /// The deploy stops.
    Refusal,
}

/// The part of a deploy that does not work because of a finding.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Stops {
    /// The deploy ends and its tasks run, as with a leaked secret or a broken policy.
    Nothing,
    /// Docker or the manager refuses the deploy.
    Deploy,
    /// Tasks do not start, do not stay up, or cannot be replaced.
    Tasks,
}

impl Stops {
    /// Returns the harm of a finding that stops this, if it stops anything.
    pub(crate) fn harm(self) -> Option<Impact> {
        match self {
            Self::Deploy => Some(Impact::Refusal),
            Self::Tasks => Some(Impact::Failure),
            Self::Nothing => None,
        }
    }
}

impl Traits {
    /// Returns the harm of a finding at the usual level of its rule.
    pub(crate) fn usual_harm(self) -> Impact {
        self.stops.harm().unwrap_or(self.harm)
    }
}
