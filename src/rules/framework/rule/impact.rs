//! What the findings of a rule prevent or cost.

/// What the usual finding of a rule does. It decides the status in `plan` and `diff`, and the order in a report.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum RuleImpact {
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
    pub(crate) fn stops(self) -> Stops {
        match self {
            Self::Minor | Self::Exposes | Self::Breaks => Stops::Nothing,
            Self::StopsTasks => Stops::Tasks,
            Self::StopsDeploy => Stops::Deploy,
        }
    }

    /// Returns the impact of one finding of the rule, given what that finding `stops`.
    pub(crate) fn of_finding(self, stops: Stops) -> Impact {
        match (stops, self) {
            (Stops::Deploy, _) => Impact::Refusal,
            (Stops::Nothing, Self::Minor) => Impact::Other,
            (Stops::Nothing, Self::Exposes) => Impact::Exposure,
            _ => Impact::Failure,
        }
    }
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
