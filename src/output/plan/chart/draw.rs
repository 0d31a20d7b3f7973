//! Lays out an [`UpdateChart`] for a terminal or for Markdown.

use std::collections::BTreeSet;
use std::io;

use swarm_plan_core::plural::format_count;
use termcolor::{NoColor, WriteColor};

use crate::output::WIDTH;
use crate::output::markdown::fenced_code_block;
use crate::output::plan::chart::bar::{SlotState, time_axis};
use crate::output::plan::chart::{ChartTimeline, UpdateChart, ordinal};
use crate::output::plan::page::TerminalPage;

const MIN_BAR_WIDTH: usize = 10;
const MAX_BAR_WIDTH: usize = 52;

/// The maximum width of the service names in the list of crashes.
const MAX_NAMES_WIDTH: usize = 36;

impl UpdateChart {
    /// Writes the chart of rolling updates after a blank line: the bars, their legend, what happens if the new version
    /// works or fails, and what the simulation assumes.
    pub(in crate::output) fn write(&self, page: &mut TerminalPage) -> io::Result<()> {
        let mut states = BTreeSet::new();
        for timeline in &self.timelines {
            page.blank()?;
            states.extend(timeline.write(page)?);
        }
        if self.omitted_services > 0 {
            page.line(0, &format!("and {}", format_count(self.omitted_services, "more service")))?;
        }

        page.blank()?;
        write_legend(&states, page)?;

        let outcomes = [
            ("If the new version works:", &self.staying_up),
            ("If the new version never becomes healthy:", &self.unhealthy),
            (
                "If the new version crashes just after it starts, or after it becomes healthy:",
                &self.crashes,
            ),
        ];
        for (heading, results) in outcomes.into_iter().filter(|(_, results)| !results.is_empty()) {
            page.blank()?;
            page.line(0, heading)?;
            page.items(2, results, MAX_NAMES_WIDTH)?;
        }

        page.blank()?;
        self.assumptions.iter().try_for_each(|it| page.line(0, it))
    }

    /// Returns a blank line and the chart as a code block.
    pub(in crate::output) fn markdown(&self) -> String {
        let mut text = NoColor::new(Vec::new());
        // Writing to memory cannot fail.
        let _ = self.write(&mut TerminalPage::new(&mut text, WIDTH));
        format!("\n{}", fenced_code_block(String::from_utf8_lossy(text.get_ref()).trim()))
    }
}

impl ChartTimeline {
    /// Writes the services and the time axis. Returns the states that appear in the bars.
    fn write(&self, page: &mut TerminalPage) -> io::Result<BTreeSet<SlotState>> {
        let indent = "  1st  ".len();
        let columns =
            page.width.min(WIDTH).saturating_sub(indent).clamp(MIN_BAR_WIDTH, MAX_BAR_WIDTH);

        let mut states = BTreeSet::new();
        for (index, service) in self.services.iter().enumerate() {
            page.title(&service.title)?;
            for (position, task) in service.tasks.iter().enumerate() {
                let bar = task.bar(self.end, columns);
                write!(page.out, "  {}  ", ordinal(position))?;
                write_bar(&bar, page.out)?;
                states.extend(bar);
            }
            if index + 1 == self.services.len() {
                page.command(indent, &time_axis(self.end, columns))?;
            }
            service.notes.iter().try_for_each(|it| page.line(2, it))?;
        }
        Ok(states)
    }
}

fn write_bar(bar: &[SlotState], out: &mut dyn WriteColor) -> io::Result<()> {
    for run in bar.chunk_by(PartialEq::eq) {
        run[0].style().write(&run[0].symbol().repeat(run.len()), out)?;
    }
    writeln!(out)
}

/// Writes the legend of the chart, with the symbol and the meaning of each of the `states`, such as `× down`. Lines are
/// only broken between entries.
fn write_legend(states: &BTreeSet<SlotState>, page: &mut TerminalPage) -> io::Result<()> {
    let mut column = 0;
    for state in states {
        let entry_width = "   x ".len() + state.meaning().len();
        if column > 0 && column + entry_width > page.width.min(WIDTH) {
            writeln!(page.out)?;
            column = 0;
        }

        write!(page.out, "{}", if column == 0 { "  " } else { "   " })?;
        state.style().write(state.symbol(), page.out)?;
        write!(page.out, " {}", state.meaning())?;
        column += entry_width;
    }
    writeln!(page.out)
}
