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
mod loops;
mod processing;
mod program;
mod quiet;
mod relevant;
mod run;
mod script_cache;
mod state;
mod sudo;
mod table;
mod trail;

pub(super) use client::bind_selection;
pub(super) use docker::{deploy_flags, options};
pub(super) use exported::{ExportedEnvironment, RenderCommand};
pub(super) use filter::{SedSubstitution, substitutions};
pub(super) use processing::{FileEdit, OutputProcessing};
pub(super) use relevant::used;
pub(super) use run::ShellInterpreter;
pub(super) use script_cache::ParsedScripts;
pub(super) use state::{ProgramOutput, ScriptPath, ShellState};
pub(super) use swarm_plan_core::shell::is_name;
pub(super) use trail::RunState;
