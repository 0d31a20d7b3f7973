//! The output of `diff`. People get the [`DiffReport`] in a terminal, as Markdown or as HTML. Programs get JSON.
//!
//! Start with `report`, which decides what is said. `terminal`, `markdown` and `html` print it, and `document` and
//! `documents` write the JSON for one stack and for several. `gate` builds the report of a CI job on it, and `last`
//! that of `diff --last`.

mod advice;
mod document;
mod documents;
mod gate;
mod html;
mod last;
mod leftover_objects;
mod line;
mod markdown;
mod report;
mod terminal;
mod value;
mod view;
mod words;

pub(crate) use documents::{JsonShape, SwarmTrouble, UndeclaredObjects};
pub(crate) use gate::{FindingKey, GateReport, key_of};
pub(crate) use last::{CommitVerdict, JudgedCommit, LastCommits};
pub(crate) use report::{
    ComparedChange, ComparedStack, DeployLikelihood, DeployVerdict, DiffReport, EffectsIfAccepted,
    ReportOptions, ShownProblem, StackState,
};
pub(crate) use value::SAVED_AS_HASH;
pub(crate) use view::View;

use std::io;

use swarm_plan_lint::analysis::verdict::Verdict;
use termcolor::WriteColor;

use crate::output::PlanFormat;
use crate::output::links::WebLinks;

impl ComparedChange {
    /// Writes the report in the format of the `options`.
    pub(crate) fn write(
        &self,
        verdict: &Verdict,
        options: ReportOptions,
        out: &mut dyn WriteColor,
    ) -> io::Result<()> {
        let report = || DiffReport::new(self, verdict, options);
        match options.format {
            PlanFormat::Json => {
                // Give the reason only for a comparison with a whole swarm, which can fail although no stack shows why.
                self.write_json_with(verdict.reason().filter(|_| self.is_of_whole_swarm), out)
            }
            PlanFormat::Human => report().write_text(options.view, out),
            PlanFormat::Markdown => {
                write!(out, "{}", report().markdown(WebLinks::default()).into_text())
            }
            PlanFormat::Html => report().write_page(out),
        }
    }
}
