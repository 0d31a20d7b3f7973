//! One test binary: it links once, and every test sees the same helpers.

#![expect(
    clippy::format_collect,
    clippy::format_push_string,
    clippy::needless_pass_by_value,
    clippy::unwrap_used,
    clippy::disallowed_methods,
    clippy::print_stdout,
    deprecated,
    unreachable_pub,
    reason = "a test may read files, panic, print, take its time, and read what programs read"
)]

mod action;
mod bad_input;
mod certainty;
mod cli;
mod cluster;
mod commands;
mod conformance;
mod diff;
mod doubt;
mod drift;
mod engine;
mod explain;
mod fix;
mod formats;
mod hidden;
mod images;
mod input;
mod large;
mod live;
mod lsp;
mod manual;
mod neighbors;
mod output;
mod places;
mod plan;
mod policies;
mod ports;
mod project;
mod properties;
mod released;
mod repositories;
mod rules;
mod running;
mod safety;
mod settings;
mod shells;
mod stacks;
mod support;
mod suppression;
mod swarm;
mod tools;
mod unused;
mod verdicts;
mod watch;
mod wording;
mod yaml;
