//! What the findings of a rule prevent or cost.

/// What the usual finding of a rule does. It decides the status in `plan` and `diff`, and the order in a report.
///
/// For a new rule, ask what happens if the user deploys anyway, and take the first that applies:
///
/// - The command fails, as for `service-mode-changed`: `StopsDeploy`.
/// - Tasks don't run, as for `unplaceable-task`: `StopsTasks`.
/// - They run but don't do their job, as for `route-removed`: `Breaks`.
/// - Strangers get access, as for `database-without-password`: `Exposes`.
///
/// [`FailureScope`] and [`Impact`] describe a single finding instead of a rule.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RuleImpact {
    /// It neither stops, breaks nor exposes anything.
    Minor,
    /// It leaves a port, a page, a secret or a node open.
    Exposes,
    /// The tasks run, but requests fail or data is lost.
    Breaks,
    /// Tasks do not start, do not stay up, or cannot be replaced.
    StopsTasks,
    /// Docker or the manager rejects the deploy.
    StopsDeploy,
}

impl RuleImpact {
    /// Returns what such a finding stops. A milder case stops nothing, unless its rule says otherwise.
    pub fn stops(self) -> FailureScope {
        match self {
            Self::Minor | Self::Exposes | Self::Breaks => FailureScope::Nothing,
            Self::StopsTasks => FailureScope::Tasks,
            Self::StopsDeploy => FailureScope::Deploy,
        }
    }

    /// Returns the impact of one finding of the rule, given what that finding `stops`.
    pub fn of_finding(self, stops: FailureScope) -> Impact {
        match (stops, self) {
            (FailureScope::Deploy, _) => Impact::Refusal,
            (FailureScope::Nothing, Self::Minor) => Impact::Other,
            (FailureScope::Nothing, Self::Exposes) => Impact::Exposure,
            _ => Impact::Failure,
        }
    }
}

/// What a finding costs, from least to most. Reports are in the reverse order.
///
/// [`RuleImpact::of_finding`] derives it. A finding that stops the deploy is a `Refusal`, and one that stops tasks
/// is a `Failure`. For one that stops nothing, the rule decides: `Minor` gives `Other`, `Exposes` gives `Exposure`,
/// and the rest give `Failure`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Impact {
    Other,
    /// Something is open to people who should not have it.
    Exposure,
    /// Something does not work, or data is lost.
    Failure,
    /// The deploy stops.
    Refusal,
}

/// The part of a deploy that does not work because of a finding.
///
/// Changing `deploy.mode` of a running service stops the `Deploy`. Reserving more memory than any node has stops
/// the `Tasks`, although the command succeeds. A password in `environment` stops `Nothing`. Unlike the severity,
/// this doesn't depend on the settings or on how certain the finding is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FailureScope {
    /// The deploy ends and its tasks run, as with a leaked secret or a broken policy.
    Nothing,
    /// Docker or the manager refuses the deploy.
    Deploy,
    /// Tasks do not start, do not stay up, or cannot be replaced.
    Tasks,
}
