//! The properties of a rule that decide how other commands treat its findings.

/// What the commands know about a rule besides its [`Rule`](super::Rule), which cannot gain fields.
///
/// A rule's file defines `TRAITS` next to `RULE` if they differ from [`Traits::USUAL`].
#[derive(Clone, Copy, Debug)]
pub(crate) struct Traits {
    /// What an error of the rule stops. A warning says that this may happen.
    pub(crate) stops: Stops,
    /// Whether the table of `diff` shows the same as the findings.
    pub(crate) is_in_diff: bool,
    /// Whether `plan` explains the same problem. This is implied for the rules that place tasks.
    pub(crate) is_in_plan: bool,
    /// Whether the findings are about tasks that find no node. Old tasks may make room for them during
    /// the deploy, so the simulation must confirm each finding.
    pub(crate) is_of_pending: bool,
    /// Whether findings with the same message have one cause, such as a missing file, and are merged.
    pub(crate) has_one_cause: bool,
    /// Whether the findings can suggest a spelling, so that they must not be shown as one group.
    pub(crate) suggests_spelling: bool,
    /// Whether the rule reports a lack that another file of the stack could make up for. This is
    /// implied by [`Rule::is_of_absence`](super::Rule::is_of_absence).
    pub(crate) needs_all_files: bool,
    /// Whether a warning is an error that rests on an assumption, such as that two stacks share a swarm.
    pub(crate) warns_of_failure: bool,
    /// Whether the findings depend on how much room the other stacks of the swarm take.
    pub(crate) depends_on_capacity: bool,
}

impl Traits {
    /// Default values for struct update syntax.
    pub(crate) const USUAL: Self = Self {
        stops: Stops::Nothing,
        is_in_diff: false,
        is_in_plan: false,
        is_of_pending: false,
        has_one_cause: false,
        suggests_spelling: false,
        needs_all_files: false,
        warns_of_failure: false,
        depends_on_capacity: false,
    };
    /// The traits of a rule whose errors stop the deploy.
    pub(crate) const STOPS_DEPLOY: Self = Self { stops: Stops::Deploy, ..Self::USUAL };
    /// The traits of a rule whose errors keep tasks from running.
    pub(crate) const STOPS_TASKS: Self = Self { stops: Stops::Tasks, ..Self::USUAL };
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
