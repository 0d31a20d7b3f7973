//! Plans for people and machines. A format is one file or folder and one arm below.

mod amount;
mod html;
mod human;
mod inventory;
mod json;
mod markdown;
mod mermaid;
mod page;
mod view;
mod words;

pub(in crate::output) use amount::{count, cpus, memory_written, time};
pub(in crate::output) use html::{STYLE, escaped as escaped_html};
pub(in crate::output) use human::{placement, problems};
pub use inventory::write_nodes;
pub(in crate::output) use json::PlanJson;
pub(in crate::output) use page::{Cell, Page, Table};
pub use view::{PlanSection, PlanView};
pub(in crate::output) use words::{left_out, nowhere, resumes};

use std::io;

use termcolor::{Color, WriteColor};

use crate::output::signs::Sign;
use crate::plan::{Cause, Plan};

/// What speaks against a plan: a color, a sign, and the words.
pub(in crate::output) fn causes(plan: &Plan) -> Vec<(Color, &'static str, String)> {
    let causes = words::verdict(plan).causes.into_iter();
    // The verdict of a diff says what is refused, what does not run, and how many tasks are pending.
    let told = [Cause::Refused, Cause::NotRunning, Cause::Pending];
    let causes = causes.filter(|it| !told.contains(&it.0));
    let told = |(cause, text): (Cause, String)| {
        let sign = if cause.is_fatal() { Sign::Fails } else { Sign::Risk };
        (sign.color(), sign.sign(), text)
    };
    causes.map(told).collect()
}

/// How a plan is written.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PlanFormat {
    Human,
    Json,
    Markdown,
    Html,
}

impl PlanFormat {
    /// Writes a plan.
    pub fn write(self, plan: &Plan, out: &mut dyn WriteColor) -> io::Result<()> {
        self.write_view(plan, &PlanView::default(), out)
    }

    /// Writes a plan; the view is for people at a terminal.
    pub fn write_view(
        self,
        plan: &Plan,
        view: &PlanView,
        out: &mut dyn WriteColor,
    ) -> io::Result<()> {
        match self {
            Self::Human => human::write(plan, view, out),
            Self::Json => json::write(plan, out),
            Self::Markdown => markdown::write(plan, out),
            Self::Html => html::write(plan, out),
        }
    }
}
