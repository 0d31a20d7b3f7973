//! Rules for references to things that do not exist, and for unused definitions.
//!
//! Each module is one rule, except `unused`, which the four `unused_*` rules share. For the rules about hosts,
//! start with `unknown_host`, which reads the calls that `behavior/calls/` finds.

pub(super) mod called_port_closed;
pub(super) mod called_service_removed;
pub(super) mod config_must_be_writable;
pub(super) mod config_path_not_read;
pub(super) mod deploy_command_refused;
pub(super) mod deploy_input_missing;
pub(super) mod localhost_for_service;
pub(super) mod merge_conflict;
pub(super) mod missing_external_volume;
pub(super) mod misspelt_host;
pub(super) mod nginx_upstream_stale;
pub(super) mod nginx_upstream_unresolved;
pub(super) mod path_misses_mount;
pub(super) mod read_file_removed;
pub(super) mod read_variable_removed;
pub(super) mod script_not_executable;
pub(super) mod script_with_windows_lines;
pub(super) mod secret_file_path_mismatch;
pub(super) mod tasks_of_no_service;
pub(super) mod undefined_service;
pub(super) mod unknown_host;
mod unused;
pub(super) mod unused_config;
pub(super) mod unused_network;
pub(super) mod unused_secret;
pub(super) mod unused_volume;
