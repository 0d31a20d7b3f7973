//! Judges one stack: its files go in, and findings come out. It reads no disk and no network.
//!
//! Depend on [swarm-plan](https://crates.io/crates/swarm-plan) instead, which exports the stable names. This crate is
//! separate so that no compiler process needs much memory.

// Each folder uses only those above it. `tests/conventions/` enforces that.
pub mod masking;

pub mod deploy_tools;

pub mod behavior;

pub mod rules;

pub mod analysis;
