//! Decides the verdict of a command: its status, whether it fails, and why.
//!
//! Each command lists its problems as [`Entry`] values, and passes them to [`Verdict::of`] with the user's options. A
//! report only puts the verdict into words, and the exit code follows from it.
//!
//! `weight` defines how much one problem counts, and `ports` decides the result of the command of that name.

mod ports;
mod weight;

pub(crate) use ports::{PortFacts, PortsOutcome, severity_of_blocked_port};
pub(crate) use weight::{Blame, Effect, ProblemAssessment};

use indexmap::IndexSet;

use crate::analysis::outcome::DeployStatus;
use crate::rules::framework::diagnostic::{Diagnostic, Severity};

/// One problem that a verdict takes into account.
#[derive(Clone, Debug)]
pub(crate) struct Entry {
    /// The label of its stack.
    pub stack: String,
    /// `None` if no rule reports it, for example because the rule is turned off.
    pub rule: Option<&'static str>,
    pub weight: ProblemAssessment,
}

/// The options that decide which problems make a command fail.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Policy {
    /// The lowest severity at which a finding that is blamed on the change fails the command.
    pub fail_on: Option<Severity>,
    pub deploys: FailingDeploys,
    /// A reason to fail that does not come from a finding.
    pub objection: Option<Objection>,
}

/// Which deploys make a command fail if they would not succeed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum FailingDeploys {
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
pub(crate) enum Objection {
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
pub(crate) struct DeployFailure {
    pub effect: Effect,
    pub blame: Blame,
    /// The labels of the stacks that fail in this way.
    pub stacks: Vec<String>,
}

/// Why a command fails.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum FailureReason {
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
///
/// The core's `stack::Verdict` is something else: the first error that Docker prints for a stack.
#[derive(Clone, Debug)]
pub(crate) struct Verdict {
    status: DeployStatus,
    reason: Option<FailureReason>,
    tolerated: Option<DeployFailure>,
}

impl Entry {
    /// Returns the entry for a CI job that cannot compare with a base.
    pub(crate) fn without_base() -> Self {
        Self::of_trouble("the repository")
    }

    /// Returns the entry for a node, a stack or a service that needs attention, whether or not anything is deployed.
    pub(crate) fn of_trouble(name: &str) -> Self {
        let weight = ProblemAssessment::without_finding(Effect::Risk, Blame::Deploy);
        Self { stack: name.to_owned(), rule: None, weight }
    }

    /// Returns the entry for a stack that was not checked, given the path of its file or its deploy command.
    pub(crate) fn of_unchecked_stack(path: &str) -> Self {
        let weight = ProblemAssessment::without_finding(Effect::Unknown, Blame::Deploy);
        Self { stack: path.to_owned(), rule: None, weight }
    }

    /// Returns the entry for a finding in a list of nodes.
    pub(crate) fn of_inventory(finding: &Diagnostic) -> Self {
        let weight = ProblemAssessment::of_listed(finding, None);
        Self { stack: "the inventory".to_owned(), rule: Some(finding.rule), weight }
    }

    /// Returns the entry for a stack that Docker rejects.
    pub(crate) fn of_rejection(stack: &str) -> Self {
        let weight = ProblemAssessment::without_finding(Effect::Rejects, Blame::Deploy);
        Self { stack: stack.to_owned(), rule: None, weight }
    }
}

impl Policy {
    /// Asks only whether a deploy succeeds, whatever the options of the command are.
    pub(crate) const DEPLOY: Self =
        Self { fail_on: None, deploys: FailingDeploys::All, objection: None };

    /// Returns the policy of `check`, for which only the severities count.
    pub(crate) fn of_check(fail_on: Severity) -> Self {
        Self { fail_on: Some(fail_on), deploys: FailingDeploys::None, objection: None }
    }

    /// Whether a problem makes the command fail.
    pub(crate) fn rejects(self, weight: ProblemAssessment) -> bool {
        self.rejects_deploy(weight) || self.reaches_threshold(weight)
    }

    fn rejects_deploy(self, weight: ProblemAssessment) -> bool {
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

    fn reaches_threshold(self, weight: ProblemAssessment) -> bool {
        weight.blame() == Blame::Change && self.fail_on.is_some_and(|it| weight.severity() >= it)
    }
}

impl Verdict {
    /// Decides the verdict. The status is [`DeployStatus::Fails`] exactly if the command fails because of a problem.
    pub(crate) fn of(entries: &[Entry], policy: Policy) -> Self {
        let (failing, passing): (Vec<_>, Vec<_>) = entries
            .iter()
            .filter(|it| it.weight.effect().is_failure())
            .partition(|it| policy.rejects_deploy(it.weight));
        let reason = reason_to_fail(entries, &failing, policy);

        // These objections ask whether something differs, so they say nothing about the state of the stacks.
        let status = match reason {
            None
            | Some(FailureReason::Objection(
                Objection::Changes | Objection::OtherChanges | Objection::PendingFixes,
            )) => entries.iter().map(|it| it.weight.status_if_passing()).max().unwrap_or_default(),
            Some(_) => DeployStatus::Fails,
        };

        let tolerated: Vec<_> = passing.into_iter().filter(|it| it.weight.is_of_change()).collect();
        Self { status, reason, tolerated: worst_failure(&tolerated) }
    }

    /// Like [`Self::of`], for the verdict of a whole command. The debug log shows how it was reached.
    pub(crate) fn of_command(entries: &[Entry], policy: Policy) -> Self {
        let verdict = Self::of(entries, policy);
        for Entry { stack, rule, weight } in entries.iter().filter(|it| it.weight.is_notable()) {
            log::debug!(
                "{} in {stack} {}, and {}",
                rule.unwrap_or("a problem without a rule"),
                weight.explanation(),
                if policy.rejects(*weight) { "fails the command" } else { "lets the command pass" },
            );
        }
        log::debug!(
            "the verdict is {}, because {}",
            verdict.status.symbol(),
            verdict.explanation()
        );
        verdict
    }

    pub(crate) fn status(&self) -> DeployStatus {
        self.status
    }

    pub(crate) fn fails(&self) -> bool {
        self.reason.is_some()
    }

    /// Returns why the command fails, or `None` if it passes.
    pub(crate) fn reason(&self) -> Option<&FailureReason> {
        self.reason.as_ref()
    }

    /// Returns the deploys of changed stacks that will not succeed, although they don't make the command fail.
    pub(crate) fn tolerated(&self) -> Option<&DeployFailure> {
        self.tolerated.as_ref()
    }

    fn explanation(&self) -> String {
        match (&self.reason, self.status) {
            (Some(FailureReason::Deploy(it)), _) => {
                format!("the deploy of {} would not succeed", it.stacks.join(", "))
            }
            (Some(FailureReason::Threshold(level)), _) => {
                format!("a finding reaches --fail-on {level}")
            }
            (Some(FailureReason::Objection(it)), _) => {
                format!("no problem fails the command, which still fails for the reason {it:?}")
            }
            (None, DeployStatus::Works) => "no problem affects the result".to_owned(),
            (None, _) => "there are problems, but none fails the command".to_owned(),
        }
    }
}

/// Returns the reason that matters most to the author of a change. `failing` has the deploys that fail the command.
fn reason_to_fail(entries: &[Entry], failing: &[&Entry], policy: Policy) -> Option<FailureReason> {
    let deploy = worst_failure(failing);
    let is_reached = entries.iter().any(|it| policy.reaches_threshold(it.weight));
    let threshold = if is_reached { policy.fail_on } else { None };

    match (deploy, threshold) {
        (Some(deploy), _) if deploy.blame >= Blame::Past => Some(FailureReason::Deploy(deploy)),
        (_, Some(level)) => Some(FailureReason::Threshold(level)),
        (Some(deploy), None) => Some(FailureReason::Deploy(deploy)),
        (None, None) => policy.objection.map(FailureReason::Objection),
    }
}

fn worst_failure(entries: &[&Entry]) -> Option<DeployFailure> {
    let rank = |entry: &Entry| (entry.weight.blame(), entry.weight.effect());
    let (blame, effect) = entries.iter().map(|it| rank(it)).max()?;

    // A report shows no finding of an unchanged stack, so the verdict has to name each one that fails.
    let is_unchanged = blame < Blame::Past;
    let is_alike =
        |it: &&&Entry| rank(it) == (blame, effect) || (is_unchanged && it.weight.blame() == blame);
    let alike = entries.iter().filter(is_alike);

    let stacks: IndexSet<_> = alike.map(|it| it.stack.clone()).collect();
    let has_effect = |stack: &String| {
        entries.iter().any(|it| it.stack == *stack && it.weight.effect() == effect)
    };
    let effect = if stacks.iter().all(has_effect) { effect } else { Effect::Breaks };
    Some(DeployFailure { effect, blame, stacks: stacks.into_iter().collect() })
}

#[cfg(test)]
mod tests {
    use super::{
        Blame, Effect, Entry, FailingDeploys, FailureReason, Objection, Policy, ProblemAssessment,
        Verdict,
    };
    use crate::analysis::outcome::DeployStatus;
    use crate::rules::framework::diagnostic::Severity;

    fn verdict(effect: Effect, blame: Blame, policy: Policy) -> Verdict {
        let weight = ProblemAssessment::without_finding(effect, blame);
        Verdict::of(&[Entry { stack: "shop".to_owned(), rule: None, weight }], policy)
    }

    #[test]
    fn a_failing_deploy_counts_according_to_the_policy() {
        let status = |blame, deploys| {
            verdict(Effect::Breaks, blame, Policy { deploys, ..Policy::DEPLOY }).status()
        };
        assert_eq!(status(Blame::Past, FailingDeploys::Known), DeployStatus::Fails);
        assert_eq!(status(Blame::Past, FailingDeploys::New), DeployStatus::Risk);
        assert_eq!(status(Blame::UnchangedStack, FailingDeploys::Known), DeployStatus::Fails);
        assert_eq!(status(Blame::UnchangedStack, FailingDeploys::New), DeployStatus::Works);
        assert_eq!(status(Blame::UnchangedGuess, FailingDeploys::Known), DeployStatus::Works);
    }

    #[test]
    fn only_findings_of_the_change_reach_the_threshold() {
        let policy = Policy::of_check(Severity::Warning);
        let reason = FailureReason::Threshold(Severity::Warning);
        assert_eq!(verdict(Effect::Risk, Blame::Change, policy).reason(), Some(&reason));
        assert!(!verdict(Effect::Risk, Blame::Deploy, policy).fails());
    }

    #[test]
    fn differences_fail_the_command_without_changing_its_status() {
        let policy = Policy { objection: Some(Objection::Changes), ..Policy::DEPLOY };
        let verdict = Verdict::of(&[], policy);
        assert!(verdict.fails());
        assert_eq!(verdict.status(), DeployStatus::Works);
    }
}
