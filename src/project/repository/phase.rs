//! Times the phases of a command, for the debug log.

use std::time::Instant;

/// A part of the work, which logs its duration when it is dropped.
#[must_use = "the phase ends when this is dropped"]
pub struct Phase {
    name: &'static str,
    started: Instant,
}

impl Phase {
    /// Starts a phase. Its `name` is the subject of "… took 3 ms".
    #[expect(clippy::disallowed_methods, reason = "the time reaches only the log")]
    pub fn start(name: &'static str) -> Self {
        Self { name, started: Instant::now() }
    }
}

impl Drop for Phase {
    fn drop(&mut self) {
        log::debug!("{} took {} ms", self.name, self.started.elapsed().as_millis());
    }
}
