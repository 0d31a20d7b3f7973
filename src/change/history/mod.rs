//! Searches the Git history of a stack for the version that is deployed.
//!
//! With a running swarm, `provenance` finds the commit that each service matches. Without one, `timeline` walks back
//! from the base of a change to the last version that could have been deployed. Both open only the commits that touch
//! the stack's inputs, and share them with the other stacks through `commits`.
//!
//! Start with `provenance` or `timeline`. `stack_commits` and `recent` list the commits to try. Three files act on a
//! timeline: `rejected` replaces a base that Docker rejects, `uncertain` lowers findings that depend on whether the
//! base ran, and `failed_gate` repeats the findings of commits that failed CI.

mod commits;
mod failed_gate;
pub(crate) mod provenance;
mod recent;
mod rejected;
pub(crate) mod stack_commits;
mod timeline;
pub(super) mod uncertain;

pub use provenance::Origin;
pub(super) use rejected::Acceptance;
pub(crate) use rejected::FixedRejection;
pub(crate) use timeline::{BaseBranch, StackHistory};
