//! Interprets shell scripts to find what they would deploy. No command is actually run.

mod builtin;
mod call;
mod client;
mod condition;
mod docker;
mod environment;
mod expand;
mod exported;
mod files;
mod filter;
mod find;
mod images;
mod load;
mod parsed;
mod processing;
mod program;
mod quiet;
mod relevant;
mod run;
mod state;
mod sudo;
mod table;
mod trail;
mod turns;

pub(super) use client::bind_selection;
pub(super) use docker::{deploy_flags, options, positionals};
pub(super) use exported::{Exported, Rendering};
pub(super) use filter::{Substitution, substitutions};
pub(super) use parsed::ParsedScripts;
pub(super) use processing::{FileEdit, Processing};
pub(super) use relevant::used;
pub(super) use run::Runner;
pub(super) use state::{Output, Source, State};
pub(super) use swarm_plan_core::shell::is_name;
pub(super) use trail::Trail;
