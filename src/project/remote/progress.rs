//! A progress bar. It appears after one second if standard error is a terminal.

use std::fmt::Write;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use indicatif::{ProgressBar, ProgressDrawTarget, ProgressFinish, ProgressState, ProgressStyle};

/// The delay before the bar appears, so that a short run shows none.
const DELAY: Duration = Duration::from_secs(1);

/// The interval between redraws.
const TICK: Duration = Duration::from_millis(200);

/// The width of the bar, in columns.
const WIDTH: u64 = 24;

/// A progress bar that is erased when it is dropped. Threads can share it.
pub struct TransientProgressBar {
    bar: ProgressBar,
    /// What is being done. The thread that draws reads it.
    label: Arc<Mutex<&'static str>>,
}

impl TransientProgressBar {
    /// Starts a bar for `total` steps, or for 0 if their number is not known yet. It only appears after a delay, so
    /// that a short run shows none.
    pub fn new(label: &'static str, total: usize, is_hidden: bool) -> Self {
        // This target draws nothing if standard error is not a terminal.
        let target =
            if is_hidden { ProgressDrawTarget::hidden() } else { ProgressDrawTarget::stderr() };
        let bar = ProgressBar::with_draw_target(Some(total as u64), target)
            .with_finish(ProgressFinish::AndClear);
        let label = Arc::new(Mutex::new(label));

        // `{late}` is our own template key. `draw` fills it with the whole line, or with nothing during the delay.
        if let (false, Ok(style)) = (bar.is_hidden(), ProgressStyle::with_template("{late}")) {
            let label = Arc::clone(&label);
            let draw = move |state: &ProgressState, out: &mut dyn Write| {
                if state.elapsed() >= DELAY {
                    let label = *label.lock().unwrap_or_else(PoisonError::into_inner);
                    // A bar that cannot be drawn is not worth an error.
                    let _ = out.write_str(&drawn(label, state));
                }
            };
            bar.set_style(style.with_key("late", draw));
            bar.enable_steady_tick(TICK);
        }
        Self { bar, label }
    }

    /// Adds `count` to the finished steps.
    pub fn step(&self, count: usize) {
        self.bar.inc(count as u64);
    }

    /// Shows the progress of a stage of the work.
    pub fn show(&self, label: &'static str, done: usize, total: usize) {
        *self.label.lock().unwrap_or_else(PoisonError::into_inner) = label;
        self.bar.set_length(total as u64);
        self.bar.set_position(done as u64);
    }
}

fn drawn(label: &str, state: &ProgressState) -> String {
    let done = state.pos();
    let of = state.len().unwrap_or_default();
    let seconds = state.elapsed().as_secs();
    if of == 0 {
        return format!("{label} … {seconds} s");
    }

    let filled = (done.min(of) * WIDTH / of) as usize;
    let bar = format!("{}{}", "█".repeat(filled), "░".repeat(WIDTH as usize - filled));
    format!("{bar} {label}, {done} of {of}, {seconds} s")
}
