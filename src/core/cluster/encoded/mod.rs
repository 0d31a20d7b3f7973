//! The two facts about a swarm that are stored inside another field, because a released struct cannot gain one.
//!
//! A program can pass the result of `inventory::read` to the planner, and only the released `Cluster` connects the two
//! calls. `manager_status` therefore uses an entry of `Node::label_places`, and `task_error` the text of
//! `RunningTask::error`. All other code uses their types.
//!
//! Don't add another encoding. A new fact belongs in `SpecFacts`, `StackContext` or `ServiceNote`.

mod manager_status;
mod task_error;

pub use manager_status::Reachability;
pub use task_error::TaskError;
