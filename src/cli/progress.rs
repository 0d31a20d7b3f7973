//! The progress bar of `plan`. It appears after one second if standard error is a terminal.

use std::fmt::Write;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;

use indicatif::{ProgressBar, ProgressDrawTarget, ProgressState, ProgressStyle};

use crate::cli::args::Global;
use crate::plan::{Progress, Stage};

/// The delay before the bar appears.
const DELAY: Duration = Duration::from_secs(1);

/// The interval between redraws.
const TICK: Duration = Duration::from_millis(200);

/// The width of the bar, in columns.
const WIDTH: u64 = 24;

/// The label of each stage.
const LABELS: [&str; 3] = ["placing tasks", "simulating updates", "simulating failures"];

/// A progress bar that is erased when the work is done.
pub(super) struct Bar {
    bar: ProgressBar,
    /// The index of the current label, shared with the thread that draws.
    stage: Arc<AtomicUsize>,
}

impl Bar {
    pub(super) fn new(global: &Global) -> Self {
        // This target draws nothing if standard error is not a terminal.
        let target =
            if global.quiet { ProgressDrawTarget::hidden() } else { ProgressDrawTarget::stderr() };
        let bar = ProgressBar::with_draw_target(None, target);
        let stage = Arc::new(AtomicUsize::new(0));
        let label = Arc::clone(&stage);
        if let Ok(style) = ProgressStyle::with_template("{late}") {
            bar.set_style(style.with_key(
                "late",
                move |state: &ProgressState, out: &mut dyn Write| {
                    if state.elapsed() >= DELAY {
                        let label = LABELS.get(label.load(Ordering::Relaxed)).copied();
                        // A bar that cannot be drawn is not worth an error.
                        let _ = out.write_str(&drawn(label.unwrap_or_default(), state));
                    }
                },
            ));
        }
        bar.enable_steady_tick(TICK);
        Self { bar, stage }
    }

    pub(super) fn show(&self, it: Progress) {
        let stage = match it.stage {
            Stage::Placing => 0,
            Stage::Updates => 1,
            Stage::Losses => 2,
        };
        self.stage.store(stage, Ordering::Relaxed);
        self.bar.set_length(it.of as u64);
        self.bar.set_position(it.done as u64);
    }

    pub(super) fn finish(&self) {
        self.bar.finish_and_clear();
    }
}

fn drawn(label: &str, state: &ProgressState) -> String {
    let (done, of) = (state.pos(), state.len().unwrap_or_default());
    let seconds = state.elapsed().as_secs();
    if of == 0 {
        return format!("{label} … {seconds} s");
    }
    let filled = (done.min(of) * WIDTH / of) as usize;
    let bar = format!("{}{}", "█".repeat(filled), "░".repeat(WIDTH as usize - filled));
    format!("{bar} {label}, {done} of {of}, {seconds} s")
}
