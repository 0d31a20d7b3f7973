//! Reads the disk and Git, and finds the stacks that a repository deploys.

pub mod discovery;
#[expect(clippy::disallowed_methods, reason = "this module reads the disk for the others")]
pub mod disk;
pub(crate) mod phase;
