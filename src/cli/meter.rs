//! A progress bar, shown after one second if standard error is a terminal.

use std::io::{self, IsTerminal};
use std::sync::OnceLock;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::{Duration, Instant};

use indicatif::{ProgressBar, ProgressStyle};

/// The time before the bar appears, so that a short run shows none.
const DELAY: Duration = Duration::from_secs(1);

/// Counts the checked stacks, and draws the progress bar. Threads can share it.
pub(super) struct Meter {
    started: Instant,
    total: u64,
    done: AtomicU64,
    is_shown: bool,
    bar: OnceLock<ProgressBar>,
}

impl Meter {
    pub(super) fn new(total: usize, quiet: bool) -> Self {
        Self {
            started: Instant::now(),
            total: total as u64,
            done: AtomicU64::new(0),
            is_shown: total > 1 && !quiet && io::stderr().is_terminal(),
            bar: OnceLock::new(),
        }
    }

    /// Adds `count` to the number of checked stacks, and updates the bar.
    pub(super) fn step(&self, count: usize) {
        let count = count as u64;
        let done = self.done.fetch_add(count, Ordering::Relaxed) + count;
        if self.is_shown && self.started.elapsed() > DELAY {
            self.bar.get_or_init(|| bar(self.total)).set_position(done);
        }
    }

    /// Erases the bar, if it was drawn.
    pub(super) fn finish(&self) {
        if let Some(bar) = self.bar.get() {
            bar.finish_and_clear();
        }
    }

    pub(super) fn elapsed(&self) -> Duration {
        self.started.elapsed()
    }
}

fn bar(total: u64) -> ProgressBar {
    let bar = ProgressBar::new(total);
    match ProgressStyle::with_template("{wide_bar} {pos} of {len} stacks") {
        Ok(style) => bar.with_style(style),
        Err(_) => bar,
    }
}
