//! Recognizes a deploy that takes a running service back to the storage that it used before.

use swarm_plan_core::cluster::running::RunningService;
use swarm_plan_core::swarm::spec::ServiceSpec;

use crate::behavior::revert::previous_in_use;
use crate::rules::shared::data::before_failed_release;

/// The change of storage that a deploy reverts.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum RevertedMove {
    /// No task has worked with the current storage, so it has no data.
    NeverUsed,
    /// The last deploy made it.
    Latest,
    /// Other deploys have followed, so the current storage may have a lot of data by now.
    Older,
}

impl RevertedMove {
    /// Tells whether the deploy takes a service back to storage that it has used before, as when a volume was
    /// renamed from `db` to `db2` and is now renamed back. Returns `None` if it doesn't.
    ///
    /// `is_destination` tells whether a version keeps its data where the deploy will (`db`), and `is_origin`
    /// whether it keeps it where the current version does (`db2`).
    ///
    /// `NeverUsed` means that no task has served with the current storage. `Latest` means that the last deploy made the
    /// move that is undone, and `Older` that only an earlier task shows the destination.
    pub(super) fn find(
        service: &RunningService,
        is_origin: impl Fn(&ServiceSpec) -> bool,
        is_destination: impl Fn(&ServiceSpec) -> bool,
    ) -> Option<Self> {
        let versions = service.versions();
        // The specs of the tasks that have served, oldest first.
        let served: Vec<ServiceSpec> =
            versions.served().map(|it| service.made_from(versions.version_of(it))).collect();

        // If the service had the current storage before it first had the destination, the history is `db2`, `db`,
        // `db2`. Going to `db` then repeats a move that was undone, and leads away from the original data, so it is no
        // return.
        let first_at_destination = served.iter().position(&is_destination);
        if first_at_destination.is_some_and(|at| served[..at].iter().any(&is_origin)) {
            return None;
        }

        // No task has served with the current storage, and the version before the failed release had the destination.
        // The current storage then has nothing to lose.
        if !served.iter().any(&is_origin)
            && before_failed_release(service).is_some_and(|it| is_destination(&it))
        {
            return Some(Self::NeverUsed);
        }

        if previous_in_use(service).is_some_and(is_destination) {
            return Some(Self::Latest);
        }
        first_at_destination.map(|_| Self::Older)
    }
}
