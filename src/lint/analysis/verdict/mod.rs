//! The verdict of a command: its status, whether it fails, and why.
//!
//! Each command lists its problems as [`Entry`] values, and passes them to `review::verdict` with the user's options. A
//! report only puts the verdict into words, and the exit code follows from it.
//!
//! `weight` defines how much one problem counts, and `ports` decides the result of the command of that name.

mod ports;
mod weight;

pub use ports::{PortFacts, PortsOutcome, severity_of_blocked_port};
pub use weight::{Blame, ProblemAssessment, ProblemEffect};

use crate::analysis::outcome::DeployStatus;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::Finding;

/// One problem that a verdict takes into account.
#[derive(Clone, Debug)]
pub struct Entry {
    /// The label of its stack.
    pub stack: String,
    /// `None` if no rule reports it, for example because the rule is turned off.
    pub rule: Option<&'static str>,
    pub weight: ProblemAssessment,
}

/// The options that decide which problems make a command fail.
#[derive(Clone, Copy, Debug)]
pub struct ExitPolicy {
    /// The lowest severity at which a finding that is blamed on the change fails the command.
    pub fail_on: Option<Severity>,
    pub deploys: FailingDeploys,
    /// A reason to fail that does not come from a finding.
    pub objection: Option<Objection>,
}

/// Which deploys make a command fail if they would not succeed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FailingDeploys {
    /// Only the severities of the findings count, as in `check`.
    None,
    /// Those that did not fail before the change, as in `diff --new`.
    New,
    /// All, except those of unchanged files that nothing is known to deploy, and of stacks that a swarm doesn't run.
    Known,
    All,
}

/// A reason for a command to fail, although no finding requires it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Objection {
    /// `diff --exit-code` has found changes.
    Changes,
    /// `diff --check` has found other changes than the saved ones.
    OtherChanges,
    /// `check --diff` shows fixes that have not been written.
    PendingFixes,
    /// An input could not be read.
    UnreadableInput,
}

/// The most serious deploys that will not succeed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DeployFailure {
    pub effect: ProblemEffect,
    pub blame: Blame,
    /// The labels of the stacks that fail in this way.
    pub stacks: Vec<String>,
}

/// Why a command fails.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum FailureReason {
    Deploy(DeployFailure),
    /// A finding reaches this level of `--fail-on`.
    Threshold(Severity),
    Objection(Objection),
}

/// The result of a whole command, from which both its closing sentence and its exit code follow.
///
/// A failing deploy need not fail the command. If an edited stack already failed before the change, `diff --new`
/// passes: `reason` is `None`, `status` is `Risk`, and `tolerated` names the stack. Conversely, `diff --exit-code`
/// fails for a harmless change, whose `status` stays `Works`.
#[derive(Clone, Debug, Default)]
pub struct Verdict {
    status: DeployStatus,
    reason: Option<FailureReason>,
    tolerated: Option<DeployFailure>,
}

impl Entry {
    /// Returns the entry for a CI job that cannot compare with a base.
    pub fn without_base() -> Self {
        Self::of_trouble("the repository")
    }

    /// Returns the entry for a node, a stack or a service that needs attention, whether or not anything is deployed.
    pub fn of_trouble(name: &str) -> Self {
        let weight = ProblemAssessment::without_finding(ProblemEffect::Risk, Blame::Deploy);
        Self { stack: name.to_owned(), rule: None, weight }
    }

    /// Returns the entry for a stack that was not checked, given the path of its file or its deploy command.
    pub fn of_unchecked_stack(path: &str) -> Self {
        let weight = ProblemAssessment::without_finding(ProblemEffect::Unknown, Blame::Deploy);
        Self { stack: path.to_owned(), rule: None, weight }
    }

    /// Returns the entry for a finding in a list of nodes.
    pub fn of_inventory(finding: &Finding) -> Self {
        let weight = ProblemAssessment::of_listed(finding);
        Self { stack: "the inventory".to_owned(), rule: Some(finding.rule), weight }
    }

    /// Returns the entry for a stack that Docker rejects.
    pub fn of_rejection(stack: &str) -> Self {
        let weight = ProblemAssessment::without_finding(ProblemEffect::Rejects, Blame::Deploy);
        Self { stack: stack.to_owned(), rule: None, weight }
    }
}

impl ExitPolicy {
    /// Asks only whether a deploy succeeds, whatever the options of the command are.
    pub const DEPLOY: Self = Self { fail_on: None, deploys: FailingDeploys::All, objection: None };

    /// Returns the policy of `check`, for which only the severities count.
    pub fn of_check(fail_on: Severity) -> Self {
        Self { fail_on: Some(fail_on), deploys: FailingDeploys::None, objection: None }
    }

    /// Whether a problem makes the command fail.
    pub fn rejects(self, weight: ProblemAssessment) -> bool {
        self.rejects_deploy(weight) || self.reaches_threshold(weight)
    }

    /// Whether a deploy that will not succeed makes the command fail.
    pub fn rejects_deploy(self, weight: ProblemAssessment) -> bool {
        let counts = match self.deploys {
            FailingDeploys::None => false,
            FailingDeploys::New => matches!(weight.blame(), Blame::Change | Blame::Deploy),
            FailingDeploys::Known => {
                !matches!(weight.blame(), Blame::UnchangedGuess | Blame::Undeployed)
            }
            FailingDeploys::All => true,
        };
        counts && weight.effect().is_failure()
    }

    /// Whether a finding of the change reaches the level of `--fail-on`.
    pub fn reaches_threshold(self, weight: ProblemAssessment) -> bool {
        weight.blame() == Blame::Change && self.fail_on.is_some_and(|it| weight.severity() >= it)
    }
}

impl Verdict {
    /// Takes what `review::verdict` has decided.
    pub fn new(
        status: DeployStatus,
        reason: Option<FailureReason>,
        tolerated: Option<DeployFailure>,
    ) -> Self {
        Self { status, reason, tolerated }
    }

    pub fn status(&self) -> DeployStatus {
        self.status
    }

    pub fn fails(&self) -> bool {
        self.reason.is_some()
    }

    /// Returns why the command fails, or `None` if it passes.
    pub fn reason(&self) -> Option<&FailureReason> {
        self.reason.as_ref()
    }

    /// Returns the deploys of changed stacks that will not succeed, although they don't make the command fail.
    pub fn tolerated(&self) -> Option<&DeployFailure> {
        self.tolerated.as_ref()
    }
}
