//! Notes on a service's update that the public [`Remark`](super::Remark) has no variant for.

/// A fact about the update of one service.
#[doc(hidden)]
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ServiceNote {
    /// New constraints start and stop tasks of a global service. The other tasks keep running.
    GlobalTasks { started: u64, stopped: u64 },
    /// Like `GlobalTasks`, but the nodes or tasks are unknown.
    GlobalTasksUnknown,
    /// A global service matches no node after the deploy.
    NoNode,
    /// The last update was rolled back, and its version is unknown.
    RolledBack,
    /// The last update deployed the same version and was rolled back. `error` is that of its tasks.
    SameVersionRolledBack { error: String },
    /// The deploy discards the previous spec, which has the same image and differs in these keys.
    RollbackLost { keys: Vec<String> },
}
