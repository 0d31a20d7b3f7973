//! Interprets shell scripts to find what they would deploy. No command is actually run.
//!
//! Start with `ShellInterpreter` in `run`, which handles control flow, and keeps a `ShellState` (`state`) for each
//! path through the script. Most other files add methods to these two types.
//!
//! A simple command goes to `program`, which has `expand` expand its words, and passes it to `builtin`, `docker`,
//! `call` or `files`. `environment` and `load` track variables, and `output` and `processing` track what flows
//! through pipes. `docker` records the deploy commands.

mod builtin;
mod call;
mod ci_secrets;
mod client;
mod concatenation;
mod condition;
mod docker;
mod environment;
mod expand;
mod exported;
mod fileless_deploys;
mod files;
mod filter;
mod find;
mod fresh;
mod images;
mod inert_commands;
mod load;
mod loops;
mod merge;
mod named_files;
mod objects;
mod option_loops;
mod output;
mod processing;
mod program;
pub(super) mod release_command;
mod relevant;
mod run;
mod run_state;
mod script_cache;
pub(super) mod ssh_address;
mod state;
mod sudo;
mod table;

pub(super) use client::bind_selection;
pub(super) use docker::{deploy_flags, options};
pub(super) use exported::{ExportedEnvironment, RenderCommand};
pub(super) use filter::{EditorArguments, SedSubstitution, substitutions};
pub(super) use option_loops::{OptionLoops, run_with_all_options};
pub(super) use output::{AddedText, ProgramOutput, ScriptPath, keeps_lines};
pub(super) use processing::{FileEdit, OutputProcessing};
pub(super) use run::ShellInterpreter;
pub(super) use run_state::host_name;
pub(super) use run_state::{CiRunner, RunState};
pub(super) use script_cache::ParsedScripts;
pub(super) use state::ShellState;
pub(super) use swarm_plan_core::shell::is_shell_identifier;
