//! Reads the disk and Git, and finds the stacks that a repository deploys.
//!
//! `disk` provides the files of the work tree, the index or a commit. `discovery` reads them to learn which stacks
//! there are, and how each is deployed. Start with `Project::open_before` in `discovery/project.rs`.

pub mod discovery;
#[expect(clippy::disallowed_methods, reason = "this module reads the disk for the others")]
pub mod disk;
pub mod phase;
