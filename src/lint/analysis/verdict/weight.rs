//! What a problem means for a verdict: its effect on the deploy, and whether the change is to blame for it.

use crate::analysis::outcome::DeployStatus;
use crate::rules;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::Finding;
use crate::rules::framework::rule::FailureScope;

/// What a problem does to a deploy, from the least to the most serious.
///
/// [`FailureScope`] says what would fail if a finding holds. The effect also takes its certainty into account: an
/// invalid port `Rejects` the deploy, but is only a `Risk` if it is the default in `${PORT:-99999}` and the deploy may
/// set `PORT`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum ProblemEffect {
    None,
    /// The effect of a changed input is not known.
    Unknown,
    /// The deploy succeeds, but something can go wrong.
    Risk,
    /// Docker's random order of updates decides whether the deploy stops.
    MightStop,
    /// Docker accepts the deploy, but tasks will not run or a route will go down.
    Breaks,
    /// Docker rejects the deploy, or a part of it.
    Rejects,
}

/// How closely a problem is tied to the change under review, from the least to the most.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Blame {
    /// It is in an unchanged file that no script, document or setting deploys.
    UnchangedGuess,
    /// It is in a stack that the change does not touch.
    UnchangedStack,
    /// The stack has changed, but had the same failure before.
    Past,
    /// It is in a stack that doesn't run, and the command only describes the swarm.
    Undeployed,
    /// The change introduces it, and an ignore comment accepts it.
    Accepted,
    /// It is not new, but the deploy of this change runs into it.
    Deploy,
    /// The change introduces it. If there is no change to compare with, this applies to every finding.
    Change,
}

/// All that a verdict needs to know about a problem.
///
/// For example, a commit attaches a service to an undeclared network. The severity is `Error`, which `--fail-on`
/// looks at. The effect is [`ProblemEffect::Rejects`], because Docker refuses the deploy. The blame is
/// [`Blame::Change`], because the base did not have the mistake.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ProblemAssessment {
    severity: Severity,
    effect: ProblemEffect,
    blame: Blame,
}

impl ProblemEffect {
    /// Whether the deploy cannot be relied on to succeed.
    pub fn is_failure(self) -> bool {
        self >= Self::MightStop
    }

    /// Whether the deploy certainly fails.
    pub fn is_certain_failure(self) -> bool {
        self >= Self::Breaks
    }

    fn of_status(status: DeployStatus) -> Self {
        match status {
            DeployStatus::Works => Self::None,
            DeployStatus::Unknown => Self::Unknown,
            DeployStatus::Risk => Self::Risk,
            DeployStatus::Fails => Self::Breaks,
        }
    }
}

impl ProblemAssessment {
    /// Weighs a finding that gives its deploy this `status`.
    pub fn in_deploy(finding: &Finding, status: DeployStatus, blame: Blame) -> Self {
        let effect = match ProblemEffect::of_status(status) {
            ProblemEffect::Breaks if finding.stage.stops == FailureScope::Deploy => {
                ProblemEffect::Rejects
            }
            effect => effect,
        };
        Self { severity: finding.severity, effect, blame }
    }

    /// Weighs a finding that `check` lists.
    pub fn of_listed(finding: &Finding) -> Self {
        let severity = finding.severity;
        let effect = match finding.stage.stops {
            _ if rules::is_doubt(finding.rule, severity) => ProblemEffect::Unknown,
            _ if severity < Severity::Warning => ProblemEffect::None,
            _ if !finding.fails_deploy() => ProblemEffect::Risk,
            FailureScope::Deploy => ProblemEffect::Rejects,
            FailureScope::Tasks | FailureScope::Nothing => ProblemEffect::Breaks,
        };
        Self { severity, effect, blame: Blame::Change }
    }

    /// Weighs a finding that a caller lists without options. Even one at the level info takes the `✓` from its report.
    pub fn of_supplied(finding: &Finding) -> Self {
        let weight = Self::of_listed(finding);
        if weight.is_notable() { weight } else { weight.with_effect(ProblemEffect::Risk) }
    }

    /// Weighs a problem that no rule reports.
    pub fn without_finding(effect: ProblemEffect, blame: Blame) -> Self {
        let severity = match effect {
            ProblemEffect::None | ProblemEffect::Unknown => Severity::Info,
            ProblemEffect::Risk | ProblemEffect::MightStop => Severity::Warning,
            ProblemEffect::Breaks | ProblemEffect::Rejects => Severity::Error,
        };
        Self { severity, effect, blame }
    }

    /// Weighs a finding that only `check` reports in a CI job. Its stack is not deployed, so only its severity counts.
    pub fn of_other_in_job(finding: &Finding) -> Self {
        let weight = Self::of_listed(finding);
        Self { effect: weight.effect.min(ProblemEffect::Risk), ..weight }
    }

    /// Weighs a deploy that failed before the change too.
    pub fn of_old_failure(is_rejection: bool) -> Self {
        Self::without_finding(
            if is_rejection { ProblemEffect::Rejects } else { ProblemEffect::Breaks },
            Blame::Past,
        )
    }

    /// Weighs the result of a simulation.
    pub fn of_simulation(status: DeployStatus) -> Self {
        Self::without_finding(ProblemEffect::of_status(status), Blame::Deploy)
    }

    /// Returns the weight with another effect, which follows from the deploy as a whole.
    pub fn with_effect(self, effect: ProblemEffect) -> Self {
        Self { effect, ..self }
    }

    /// Returns the weight with another tie to the change.
    pub fn with_blame(self, blame: Blame) -> Self {
        Self { blame, ..self }
    }

    /// Joins the weight with the `same` finding of `check`, in a CI job that fails at the level `fail_on`. Both get the
    /// higher severity, because each analysis lowers a finding only if it lacks evidence. Whatever `check` lists counts.
    pub fn joined_with(self, same: &mut Finding, fail_on: Severity) -> Self {
        let severity = same.at_least(self.severity).severity;
        let blame = if severity >= fail_on { Blame::Change } else { self.blame };
        Self { severity, blame, ..self }
    }

    pub fn severity(self) -> Severity {
        self.severity
    }

    pub fn effect(self) -> ProblemEffect {
        self.effect
    }

    pub fn blame(self) -> Blame {
        self.blame
    }

    /// Whether the problem is in a stack that the change affects.
    pub fn is_of_change(self) -> bool {
        self.blame >= Blame::Past
    }

    /// Whether the problem can affect a verdict without `--fail-on`.
    pub fn is_notable(self) -> bool {
        self.effect > ProblemEffect::None
    }

    /// Returns the status that the problem gives a command that does not fail.
    pub fn status_if_passing(self) -> DeployStatus {
        match self.effect {
            _ if !self.is_of_change() => DeployStatus::Works,
            ProblemEffect::None => DeployStatus::Works,
            ProblemEffect::Unknown => DeployStatus::Unknown,
            _ => DeployStatus::Risk,
        }
    }

    /// Describes the weight for the debug log. The text follows the name of the rule.
    pub fn explanation(self) -> String {
        let effect = match self.effect {
            ProblemEffect::None => "has no effect",
            ProblemEffect::Unknown => "has an unknown effect",
            ProblemEffect::Risk => "is a risk",
            ProblemEffect::MightStop => "might stop the deploy",
            ProblemEffect::Breaks => "breaks the stack",
            ProblemEffect::Rejects => "stops the deploy",
        };
        let blame = match self.blame {
            Blame::UnchangedGuess => "is in an unchanged file that nothing is known to deploy",
            Blame::UnchangedStack => "is in an unchanged stack",
            Blame::Past => "did so before the change",
            Blame::Undeployed => "is in a stack that is not deployed",
            Blame::Accepted => "is new, but accepted by a comment",
            Blame::Deploy => "is not new",
            Blame::Change => "counts as new",
        };
        format!("{effect}, {blame}")
    }
}
