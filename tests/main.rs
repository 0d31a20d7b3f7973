//! The integration tests. They share one binary, so that it is linked only once.
//!
//! Modules that need a POSIX shell, Unix sockets, file modes or recordings with Unix paths are not
//! compiled on Windows. `safety::windows` tests the path rules of Windows on Unix.

#![expect(
    clippy::format_collect,
    clippy::format_push_string,
    clippy::needless_pass_by_value,
    clippy::unwrap_used,
    clippy::disallowed_methods,
    clippy::print_stdout,
    unreachable_pub,
    reason = "tests read files, panic and print"
)]
#![cfg_attr(not(unix), expect(dead_code, unused_imports, reason = "only Unix uses all helpers"))]

#[cfg(unix)]
mod advice;
mod bad_input;
#[cfg(unix)]
mod check;
#[cfg(unix)]
mod command_line;
mod commands_agree;
#[cfg(unix)]
mod conformance;
#[cfg(unix)]
mod connections;
mod conventions;
#[cfg(unix)]
mod deploy_tools;
#[cfg(unix)]
mod diff;
#[cfg(unix)]
mod engine;
#[cfg(unix)]
mod explain;
#[cfg(unix)]
mod file_encodings;
mod finding_stacks;
#[cfg(unix)]
mod fix;
#[cfg(unix)]
mod github_action;
#[cfg(unix)]
mod hidden_secrets;
#[cfg(unix)]
mod images;
mod inventory;
#[cfg(unix)]
mod lsp;
#[cfg(unix)]
mod manual;
#[cfg(unix)]
mod messages;
#[cfg(unix)]
mod plan;
#[cfg(unix)]
mod policies;
#[cfg(unix)]
mod ports;
#[cfg(unix)]
mod rules;
#[cfg(unix)]
mod running_swarm;
#[cfg(unix)]
mod safety;
mod settings;
#[cfg(unix)]
mod several_stacks;
mod support;
#[cfg(unix)]
mod suppression;
#[cfg(unix)]
mod swarm;
#[cfg(unix)]
mod traefik;
#[cfg(unix)]
mod unknown_values;
#[cfg(unix)]
mod unused;
#[cfg(unix)]
mod watch;
mod yaml;
