//! Searches the Git history of a stack for the version that is deployed.
//!
//! With a running swarm, `provenance` finds the commit that each service matches. Without one, `timeline` walks back
//! from the base of a change to the last version that could have been deployed. Both open only the commits that touch
//! the stack's inputs, and share them with the other stacks through `commits`.
//!
//! For a swarm, start with `running`, which lists the questions. `versions` keeps the commits that `recent` reads,
//! and `comparison` compares one with the swarm. `stale` recognizes the job of an older commit, and `running_text` finds
//! the commits that say which running text is secret.
//!
//! Otherwise, start with `timeline`, for which `stack_commits` lists the commits to try. Three files act on a
//! timeline: `rejected` replaces a base that Docker rejects, `uncertain` lowers findings that depend on whether the
//! base ran, and `failed_gate` repeats the findings of commits that failed CI.

mod commits;
mod comparison;
mod failed_gate;
mod filled_keys;
mod head;
pub(crate) mod provenance;
mod recent;
mod rejected;
mod running;
mod running_text;
pub(crate) mod stack_commits;
mod stale;
mod supplied_image;
mod timeline;
pub(super) mod uncertain;
mod versions;

pub use provenance::Origin;
pub(super) use rejected::Acceptance;
pub(crate) use rejected::FixedRejection;
pub(crate) use timeline::{BaseBranch, StackHistory};
