//! The paths of the library, apart from `output`. Each item is listed by name, so that nothing else is promised.

mod check_report;
#[doc(hidden)]
pub mod testing;

/// Checks a stack. [`analyze`](analysis::analyze) prepares a deploy with Docker's defaults, and returns its findings.
pub mod analysis {
    pub use swarm_plan_lint::analysis::{Analysis, Request, analyze};
}

/// The nodes of a swarm, and what runs on them.
pub mod cluster {
    pub use swarm_plan_core::cluster::{Cluster, Node, Problem};

    /// Reads `nodes.yml` and the other descriptions of a swarm.
    pub mod inventory {
        pub use swarm_plan_core::cluster::inventory::read;
    }

    /// The services and tasks of a swarm.
    pub mod running {
        pub use swarm_plan_core::cluster::running::{DeployedState, RunningService, RunningTask};
    }
}

/// Findings and their severities.
pub mod diagnostic {
    pub use swarm_plan_lint::rules::framework::diagnostic::Severity;
    pub use swarm_plan_lint::rules::framework::finding::Finding;
}

/// The real file system.
pub mod disk {
    pub use swarm_plan_project::repository::disk::Disk;
}

/// Explains the errors of Docker.
pub mod explain {
    pub use crate::output::explain::{Explanation, explain};
}

/// Places the tasks of a stack on nodes.
pub mod plan {
    pub use swarm_plan_core::plan::{Assumptions, Pending, Plan, Policy, Request, WhatIf, plan};

    /// Compares a stack with what runs.
    pub mod diff {
        pub use swarm_plan_core::plan::diff::{Change, Diff, Outcome, Request, diff};
    }
}

/// The levels of the rules.
pub mod settings {
    pub use swarm_plan_lint::analysis::settings::Levels;
}

/// The old side of a comparison.
pub mod side {
    pub use swarm_plan_lint::analysis::contents::running;
}

/// Source files and locations in them.
pub mod source {
    pub use swarm_plan_core::source::{Files, NoFiles, SourceId, Sources, Span};
}

/// A stack as Docker loads it.
pub mod stack {
    pub use swarm_plan_core::stack::Stack;

    /// The variables of a deploy.
    pub mod environment {
        pub use swarm_plan_core::stack::environment::Environment;
    }
}

/// The specs that a deploy sends to the manager, and the objects that it needs.
pub mod swarm {
    /// The objects that a deploy needs.
    pub mod convert {
        pub use swarm_plan_core::swarm::convert::Existing;
    }

    /// The specs of services, networks, configs and secrets.
    pub mod spec {
        pub use swarm_plan_core::swarm::spec::Specs;
    }
}
