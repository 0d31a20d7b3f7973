//! A model of what Docker and SwarmKit do with a stack. It computes data, including Docker's own
//! messages, and leaves rules and reports to the other crates.
//!
//! Depend on [swarm-plan](https://crates.io/crates/swarm-plan) instead, which exports the stable names. This crate is
//! separate so that no compiler process needs much memory.

#![cfg_attr(test, expect(clippy::disallowed_methods, reason = "tests read recorded answers"))]

/// Source files, spans, and values with their source location.
pub mod source;

/// Messages for users, which code must not parse.
pub mod sentence;

/// Counts and short lists in sentences.
pub mod plural;

/// The limits at which the search for stacks and the analysis stop.
pub mod limit;

/// Parsers for scalar values, such as images, ports, durations and constraints.
pub mod value;

/// Amounts of CPUs, memory and time in sentences and files.
pub mod amount;

/// Results that stacks with the same input share.
pub mod memo;

/// Values that are copied only when they change.
pub mod shared;

/// The syntax of shells, and the wrappers of commands.
pub mod shell;

/// Knowledge about popular images, such as where they store data and which files they read.
pub mod image;

/// A YAML parser that records source locations. It knows nothing about stacks.
pub mod yaml;

/// Detection of secrets, such as tokens, passwords in URLs and credential variables.
pub mod secret;

/// The rule for which text from a swarm or a shell may be shown.
pub mod private;

/// Runs work on all CPUs.
pub mod parallel;

/// Loading of stack files into a typed model, with the location of every value.
pub mod stack;

/// The Engine API specs that a deploy sends, and Swarm's validation of them.
pub mod swarm;

/// The secrets to mask in all output.
pub mod hidden;

/// The existing state of a swarm: nodes, services and tasks.
pub mod cluster;

/// Detection of unused configs, secrets and networks.
pub mod unused;

/// Tracking of a deploy until it converges or fails.
pub mod watch;

/// A model of Swarm's scheduler, which assigns tasks to nodes.
pub mod scheduler;

/// A simulation of rolling updates, including availability and stuck updates.
pub mod rollout;

/// The predicted result of a deploy and of node failures.
pub mod plan;

/// The ports that must be open between nodes and to clients.
pub mod ports;
