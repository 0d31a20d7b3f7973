//! Draws the bar of one task, and the time axis below the bars. All times are in milliseconds.

use std::ops::Range;

use swarm_plan_core::amount::format_duration;
use swarm_plan_core::plan::{Happens, Track, Update};

use crate::output::status_symbols::StatusSymbol;
use crate::output::style::Style;
use crate::review::text::padded;

/// The time of an event that does not happen during the update.
const NEVER: u64 = u64::MAX;

/// What runs in the slot of a task. The variants are in the order of the legend.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum SlotState {
    Old,
    Overlap,
    /// The first task of a new replica is starting, which is not an outage.
    Added,
    Down,
    New,
}

impl SlotState {
    pub(super) fn symbol(self) -> &'static str {
        match self {
            Self::Old => "░",
            Self::Overlap => "▒",
            Self::Added => "+",
            Self::Down => "×",
            Self::New => "█",
        }
    }

    pub(super) fn meaning(self) -> &'static str {
        match self {
            Self::Old => "old version",
            Self::Overlap => "old running, new starting",
            Self::Added => "new replica starting",
            Self::Down => "down",
            Self::New => "new version",
        }
    }

    pub(super) fn style(self) -> Style {
        if self == Self::Down { Style::Sign(StatusSymbol::Fails) } else { Style::Plain }
    }
}

/// The times at which the old task of a slot gives way to the new one.
#[derive(Clone, Copy, Debug)]
pub(super) struct Handover {
    /// When the new task is created alongside the old one, with `start-first`.
    overlap_starts: u64,
    /// `None` if the deploy adds the slot.
    old_stops: Option<u64>,
    new_runs: u64,
}

impl Handover {
    /// Finds when the old task of one slot stops and its new task runs in a simulated `update`. `track` has the
    /// intervals in which the tasks of that slot ran. What does not happen during the update gets the time `NEVER`.
    pub(super) fn of(update: &Update, track: &Track) -> Self {
        let time_of = |what: Happens| {
            update
                .steps
                .iter()
                .find(|it| it.place == track.place && it.what == what)
                .map(|it| it.at)
        };
        let new_runs = track.runs.iter().find_map(|&(start, _, is_new)| is_new.then_some(start));
        let old_ends = track.runs.iter().find_map(|&(_, end, is_new)| (!is_new).then_some(end));
        // In a stuck update, an old task seems to end only because the simulation does.
        let is_stopped = new_runs.is_some() || time_of(Happens::Stopped).is_some();

        Self {
            // With `stop-first`, the new task is created early too, but it waits for the old one to stop.
            overlap_starts: time_of(Happens::Made).filter(|_| update.start_first).unwrap_or(NEVER),
            old_stops: old_ends.map(|end| if is_stopped { end } else { NEVER }),
            new_runs: new_runs.unwrap_or(NEVER),
        }
    }

    /// Returns the state in each of `columns` equal parts of the time until `end`.
    pub(super) fn bar(self, end: u64, columns: usize) -> Vec<SlotState> {
        let start_of = |column: usize| end.saturating_mul(column as u64) / columns as u64;
        (0..columns).map(|column| self.state(&(start_of(column)..start_of(column + 1)))).collect()
    }

    /// Downtime takes precedence, so that it is visible even if it is shorter than one column.
    fn state(self, period: &Range<u64>) -> SlotState {
        match self.old_stops {
            Some(stop) if stop.max(period.start) < self.new_runs.min(period.end) => SlotState::Down,
            _ if self.new_runs <= period.end => SlotState::New,
            None => SlotState::Added,
            Some(_) if self.overlap_starts <= period.end => SlotState::Overlap,
            Some(_) => SlotState::Old,
        }
    }
}

/// Returns the time axis below bars of this many `columns`, such as `0s    20s    40s`. It runs until `end`, in
/// milliseconds, and has its labels at the shortest round interval that leaves room for them.
pub(super) fn time_axis(end: u64, columns: usize) -> String {
    const ROUND_SECONDS: [u64; 13] = [1, 2, 5, 10, 20, 30, 60, 120, 300, 600, 1200, 1800, 3600];
    const MIN_COLUMNS_PER_LABEL: u64 = 10;

    let min_interval = end.saturating_mul(MIN_COLUMNS_PER_LABEL) / columns as u64;
    let mut round_intervals = ROUND_SECONDS.into_iter().map(|seconds| seconds * 1000);
    let interval = round_intervals.find(|it| *it >= min_interval).unwrap_or(min_interval);

    let mut axis = "0s".to_owned();
    for tick in (1..=end / interval).map(|number| number * interval) {
        let column = (tick.saturating_mul(columns as u64) / end) as usize;
        let label = format_duration(tick);
        // Skip a label that would touch the previous one, or reach beyond the bars.
        if column > axis.len() && column + label.len() <= columns {
            axis = padded(&axis, column) + &label;
        }
    }
    axis
}

#[cfg(test)]
mod tests {
    use super::{Handover, NEVER, time_axis};

    fn drawn(overlap_starts: u64, old_stops: Option<u64>, new_runs: u64) -> String {
        let bar = Handover { overlap_starts, old_stops, new_runs }.bar(100, 10);
        bar.iter().map(|it| it.symbol()).collect()
    }

    #[test]
    fn a_task_has_the_old_version_until_its_turn() {
        assert_eq!(drawn(NEVER, Some(40), 70), "░░░░×××███");
        assert_eq!(drawn(35, Some(80), 65), "░░░▒▒▒████");
    }

    #[test]
    fn a_short_outage_is_visible() {
        assert_eq!(drawn(NEVER, Some(41), 42), "░░░░×█████");
    }

    #[test]
    fn a_new_replica_is_neither_old_nor_down() {
        assert_eq!(drawn(0, None, 35), "+++███████");
    }

    #[test]
    fn the_axis_has_round_times() {
        assert_eq!(time_axis(65_000, 39), "0s          20s         40s         1m");
    }
}
