//! The ways in which a repository deploys a stack: where to, in which run, and under which conditions.

/// One way in which a stack is deployed.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Route {
    /// The swarm that receives the deploy, such as `context staging` or `host m1.example.org`. Equal targets
    /// have equal texts. `None` if the deploy goes wherever the Docker client points.
    pub(crate) target: Option<String>,
    /// Identifies one run of a script, CI job or Make target, including everything that it calls, or a tool's
    /// list of stacks. It starts with the path of the file or its directory.
    pub(crate) run: String,
    /// Increases with each deploy of the run.
    pub(crate) position: usize,
    /// The alternatives that the run has taken on its way to the deploy.
    pub(crate) branches: Vec<Branch>,
}

/// One alternative of a condition that cannot be decided, or one value of a matrix or of an unknown variable.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Branch {
    /// Identifies the condition within its run.
    pub(super) condition: String,
    pub(super) arm: String,
}

impl Route {
    /// Returns whether both deploys can reach one swarm.
    pub(crate) fn meets(&self, other: &Self) -> bool {
        self.target == other.target && !self.excludes(other)
    }

    /// Returns whether both deploys belong to the same run, but no execution of it reaches both.
    pub(crate) fn excludes(&self, other: &Self) -> bool {
        let differs = |own: &Branch| {
            other.branches.iter().any(|it| it.condition == own.condition && it.arm != own.arm)
        };
        self.run == other.run && self.branches.iter().any(differs)
    }
}
