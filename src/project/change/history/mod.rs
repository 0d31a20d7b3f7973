//! Searches the Git history of a stack for the version that is deployed.
//!
//! With a running swarm, `running_commit` finds the commit that each service runs. Without one, `timeline` walks back
//! from the base of a change to the last version that could have been deployed. Both open only the commits that touch
//! the stack's inputs, and share them with the other stacks through `commits`.
//!
//! The search for the running commit caches `HEAD` and the committed versions until the process ends. The editor and the
//! library therefore never use it.
//!
//! For a swarm, start with `running`, which lists the questions. `versions` keeps the commits that `recent` reads,
//! and `comparison` compares one with the swarm. `running_commit` weighs the `tagged` commits, the `update_dates` and
//! the `best_match`. `earlier_versions` lists what a revert can return to, and `running_text` finds the commits that say
//! which running text is secret.
//!
//! Otherwise, start with `timeline`, for which `stack_commits` lists the commits to try. Three files act on a
//! timeline: `rejected` replaces a base that Docker rejects, `assumed_base` lowers findings that depend on whether the
//! base ran, and `failed_gate` repeats the findings of commits that failed CI.

pub(super) mod assumed_base;
mod best_match;
mod commits;
mod comparison;
mod deployed_variables;
mod earlier_versions;
mod failed_gate;
mod filled_keys;
mod head;
mod recent;
mod rejected;
mod running;
pub mod running_commit;
mod running_text;
pub mod stack_commits;
mod supplied_image;
mod tagged;
mod timeline;
mod update_dates;
mod versions;

pub(super) use rejected::Acceptance;
pub use rejected::FixedRejection;
pub use timeline::{BaseBranch, StackHistory};
