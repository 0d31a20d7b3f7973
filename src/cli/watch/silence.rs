//! Bears a manager that doesn't respond for a moment, as during the election of a leader.

use std::thread::sleep;
use std::time::{Duration, Instant};

use crate::cli::error::Error;
use crate::cli::terminal::complain;

/// The time between two requests.
pub(super) const INTERVAL: Duration = Duration::from_millis(500);

/// How long a manager may fail to respond before a notice is printed.
const SILENCE_NOTICE: Duration = Duration::from_secs(3);

/// How long a manager may fail to respond.
const MAX_SILENCE: Duration = Duration::from_secs(30);

/// The time since the manager's last response.
pub(super) struct Silence {
    answered_at: Instant,
    has_warned: bool,
}

impl Silence {
    pub(super) fn since(answered_at: Instant) -> Self {
        Self { answered_at, has_warned: false }
    }

    /// Handles a request to the manager that has failed with `error`. Returns that error if the manager has been silent
    /// for too long. Otherwise, it lets the caller go on, and warns once through `notice` if the silence lasts.
    ///
    /// `has_timed_out` means that `watch` is about to give up, so the notice says how old the reported state is.
    pub(super) fn tolerate(
        &mut self,
        error: Error,
        has_timed_out: bool,
        notice: impl Fn(&str),
    ) -> Result<(), Error> {
        let length = self.answered_at.elapsed();
        if length >= MAX_SILENCE {
            return Err(error);
        }

        if has_timed_out {
            let seconds = length.as_secs().max(1);
            notice(&format!(
                "the manager is not responding; the last known state is {seconds}s old"
            ));
        } else if !self.has_warned && length >= SILENCE_NOTICE {
            self.has_warned = true;
            notice(&format!("the manager is not responding, still trying: {error}"));
        }
        Ok(())
    }
}

/// Repeats a `request` until it succeeds, the silence is too long, or the user's `timeout` has passed. An error for which
/// `worth_retry` is false is returned at once.
pub(super) fn patiently<T>(
    timeout: Option<Duration>,
    worth_retry: fn(&Error) -> bool,
    mut request: impl FnMut() -> Result<T, Error>,
) -> Result<T, Error> {
    let start = Instant::now();
    let mut silence = Silence::since(start);
    loop {
        match request() {
            Err(error) if worth_retry(&error) && timeout.is_none_or(|it| start.elapsed() < it) => {
                silence.tolerate(error, false, complain)?;
            }
            answer => return answer,
        }
        sleep(INTERVAL);
    }
}
