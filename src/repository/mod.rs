//! Reads the disk and Git, and finds the stacks that a repository deploys.

#[expect(clippy::disallowed_methods, reason = "this module reads the disk for the others")]
pub mod disk;
pub mod project;
