//! Finds the stacks of a repository, reads Git and swarms, and compares two versions of a deploy.
//!
//! Depend on [swarm-plan](https://crates.io/crates/swarm-plan) instead, which exports the stable names. This crate is
//! separate so that no compiler process needs much memory.

#![cfg_attr(test, expect(clippy::disallowed_methods, reason = "tests read recorded answers"))]

// Each folder uses only those above it. `tests/conventions/` enforces that.
pub mod repository;

#[expect(clippy::disallowed_methods, reason = "requests have a time limit, and need logins")]
pub mod remote;

pub mod deploy;

pub mod change;
