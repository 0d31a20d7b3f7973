//! The debug log, which `SWARM_PLAN_LOG=debug` writes to standard error.

use std::env;

use log::{LevelFilter, Log, Metadata, Record};
use swarm_plan_lint::masking::escape::escape_control_chars;

use crate::cli::{terminal, version};

/// Turns the log on if the variable asks for it.
pub(super) fn start() {
    let level = env::var("SWARM_PLAN_LOG").ok().and_then(|it| it.parse().ok());

    // A program that calls `cli::main` can already have a logger of its own.
    if level >= Some(LevelFilter::Debug) && log::set_logger(&StandardError).is_ok() {
        log::set_max_level(LevelFilter::Debug);
        log::debug!("swarm-plan {} on {} {}", version::text(), env::consts::OS, env::consts::ARCH);
    }
}

struct StandardError;

impl Log for StandardError {
    /// Libraries log headers and whole documents, which can hold secrets.
    fn enabled(&self, metadata: &Metadata) -> bool {
        metadata.target().starts_with("swarm_plan")
    }

    fn log(&self, record: &Record) {
        if self.enabled(record.metadata()) {
            // The name of a file can have a line break.
            terminal::tell(&format!("debug: {}", escape_control_chars(&record.args().to_string())));
        }
    }

    fn flush(&self) {}
}
