//! Checks Docker Swarm stack files and predicts what a deploy would do.
//!
//! Modules are listed in the order data flows, and **a module uses only modules above it**;
//! `tests/project.rs` enforces this. The first ones are a package of their own, `src/core/`.
//!
//! ```text
//! text ─ yaml ─▶ tree ─ stack ─▶ Stack ─ swarm ─▶ specs
//! Stack, specs ─ rules ─▶ diagnostics ─ output ─▶ people and machines
//! ```
//!
//! Everything above [`diagnostic`] records facts; only [`rules`] words them.
//!
//! With the feature `miette`, `output::miette` gives findings as `miette::Diagnostic`, to programs that
//! print their own errors with miette.

#![cfg_attr(test, expect(clippy::disallowed_methods, reason = "tests read recorded answers"))]

#[doc(inline)]
pub use swarm_plan_core::{
    cluster, hidden, image, plan, ports, rollout, scheduler, secret, sentence, source, stack,
    swarm, unused, value, watch, yaml,
};

/// Counts with the right form of their noun.
mod plural;

/// What we tell people: a message, places, a fix.
pub mod diagnostic;

/// Characters that cannot be seen, as the cause of an error.
mod invisible;

/// Edits that keep every other byte: how a rule says what a fix does.
pub mod edit;

/// What was found, of each rule the first findings in full.
pub mod found;

/// Comments in a stack file that silence rules.
pub mod suppression;

/// The tools that deploy stacks, and how each differs from `docker stack deploy`.
mod tools;

/// What a rule is.
pub mod rule;

/// Every rule, one file each: the only place where anything is worded.
pub mod rules;

/// What Docker's error texts mean, and what to do about them.
pub mod explain;

/// A team's own rules, as JSON Schemas.
mod policy;

/// The settings file: which rules run, and how loudly.
pub mod settings;

/// From files to findings in one call.
pub mod analysis;

/// Applies fixes, and sees to it that nothing else changes.
pub mod fix;

/// The checks that a report could not make.
mod not_checked;

/// Findings for people and machines.
pub mod output;

/// Writes a stack file for a running stack.
mod export;

/// Files and folders of this machine.
#[expect(clippy::disallowed_methods, reason = "somebody has to read files")]
pub mod disk;

/// Which stacks a repository deploys: read from its scripts, its lists and the look of its files.
pub mod project;

/// Work shared among the processors.
mod parallel;

/// The swarm as the Docker Engine API tells it, read only.
#[expect(clippy::disallowed_methods, reason = "somebody has to ask, and to look at the clock")]
pub mod engine;

/// Manifests and configs of images, read from registries.
#[expect(clippy::disallowed_methods, reason = "it reads Docker's logins and a cache")]
mod registry;

/// Looks up the images of a deploy at the manager and in registries.
#[expect(clippy::disallowed_methods, reason = "lookups have a time limit")]
mod images;

/// One deploy, the same for all commands and for the language server.
#[expect(clippy::disallowed_methods, reason = "the inputs of a deploy are files and variables")]
mod deploy;

/// A stack as one side of a comparison: what its deploy sends, now or at a revision.
pub mod side;

/// The language server: what an editor shows while a stack file is written.
#[expect(clippy::disallowed_methods, reason = "an editor's files lie on the disk")]
pub mod lsp;

/// Commands, files and exit codes: reads and prints.
#[expect(clippy::disallowed_methods, reason = "somebody has to read files")]
pub mod cli;
