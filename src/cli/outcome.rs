//! The result of a command that ran to its end.

use swarm_plan_lint::analysis::verdict::Verdict;

/// Whether a command found a problem, which decides the exit code.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outcome {
    /// Exit code 0.
    Clean,
    /// Exit code 1.
    Findings,
}

impl Outcome {
    pub(super) fn of(verdict: &Verdict) -> Self {
        Self::clean_if(!verdict.fails())
    }

    pub(super) fn clean_if(is_clean: bool) -> Self {
        if is_clean { Self::Clean } else { Self::Findings }
    }
}
