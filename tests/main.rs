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
    deprecated,
    unreachable_pub,
    reason = "tests read files, panic, print, and use the deprecated API"
)]
#![cfg_attr(not(unix), expect(dead_code, unused_imports, reason = "only Unix uses all helpers"))]

#[cfg(unix)]
mod action;
#[cfg(unix)]
mod affected;
mod bad_input;
#[cfg(target_os = "linux")]
mod cases;
#[cfg(unix)]
mod certainty;
#[cfg(unix)]
mod cli;
mod cluster;
#[cfg(unix)]
mod commands;
#[cfg(unix)]
mod comment;
#[cfg(unix)]
mod conformance;
#[cfg(unix)]
mod diff;
mod discovery;
#[cfg(unix)]
mod doubt;
#[cfg(unix)]
mod drift;
#[cfg(unix)]
mod engine;
#[cfg(unix)]
mod explain;
#[cfg(unix)]
mod fix;
#[cfg(unix)]
mod formats;
#[cfg(unix)]
mod hidden;
#[cfg(unix)]
mod images;
#[cfg(unix)]
mod input;
mod large;
#[cfg(unix)]
mod live;
#[cfg(unix)]
mod lsp;
#[cfg(unix)]
mod manual;
#[cfg(unix)]
mod messages;
#[cfg(unix)]
mod neighbors;
#[cfg(unix)]
mod not_checked;
#[cfg(unix)]
mod outcome;
#[cfg(unix)]
mod output;
#[cfg(unix)]
mod places;
#[cfg(unix)]
mod plan;
#[cfg(unix)]
mod policies;
#[cfg(unix)]
mod ports;
mod project;
mod properties;
#[cfg(unix)]
mod released;
#[cfg(unix)]
mod repositories;
#[cfg(unix)]
mod rules;
#[cfg(unix)]
mod running;
#[cfg(unix)]
mod safety;
mod settings;
#[cfg(unix)]
mod shells;
#[cfg(unix)]
mod signal;
#[cfg(unix)]
mod stacks;
mod support;
#[cfg(unix)]
mod suppression;
#[cfg(unix)]
mod swarm;
#[cfg(unix)]
mod tools;
#[cfg(unix)]
mod unused;
mod verdicts;
#[cfg(unix)]
mod watch;
#[cfg(unix)]
mod wording;
mod yaml;
