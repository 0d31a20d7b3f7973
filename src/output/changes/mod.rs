//! The output of `diff`. Each format has its own file, and all are built from the same document.

mod advice;
mod answer;
mod blocks;
mod body;
mod brief;
mod document;
mod draft_edits;
mod edit;
mod effect;
mod headline;
mod help;
mod html;
mod human;
mod left;
mod line;
mod markdown;
mod overview;
mod place;
mod problem;
mod review;
mod routes;
mod row;
mod shorten;
mod summary;
mod table;
mod totals;
mod value;
mod view;
mod words;
mod written;

pub(super) use draft_edits::DraftEdits;
pub use line::service_lines;
pub(crate) use overview::GateReport;
pub use overview::{Overview, StackChange};
pub(crate) use review::{DiffReview, RejectionSummary, ReviewedComparison};
pub use view::View;

use std::io;

use swarm_plan_core::plan::Plan;
use swarm_plan_core::plan::diff::Diff;
use swarm_plan_core::source::Sources;
use termcolor::WriteColor;

use crate::masking::mask::Mask;
use crate::output::changes::answer::DiffAnswer;
use crate::output::changes::document::{DiffJson, UndeclaredStackJson};
use crate::output::{Checked, PlanFormat};

/// A diff with everything that is needed to print it.
#[derive(Clone, Copy, Debug)]
pub struct Comparison<'a> {
    pub diff: &'a Diff<'a>,
    /// The simulation of the deploy, if the nodes are known.
    pub plan: Option<&'a Plan<'a>>,
    /// The source files of the new stack.
    pub sources: &'a Sources,
    /// The stacks whose secrets must be masked, or `None` with `--show-secrets`.
    pub hidden: Option<&'a [Checked<'a>]>,
}

impl Comparison<'_> {
    /// Writes the diff with the default view: no optional sections and no line wrapping.
    pub fn write(&self, format: PlanFormat, out: &mut dyn WriteColor) -> io::Result<()> {
        self.show(format, View::default(), out)
    }

    /// Writes the diff with the sections and the width of `view`.
    pub fn show(&self, format: PlanFormat, view: View, out: &mut dyn WriteColor) -> io::Result<()> {
        ReviewedComparison { comparison: *self, review: &DiffReview::of(self) }
            .show(format, view, out)
    }

    /// Writes the diff as JSON. `undeclared` lists the running stacks without a file, each with its
    /// services.
    pub fn json_of_swarm(
        &self,
        undeclared: &[(String, Vec<String>)],
        out: &mut dyn WriteColor,
    ) -> io::Result<()> {
        ReviewedComparison { comparison: *self, review: &DiffReview::of(self) }.json_of_swarm(
            undeclared,
            &[],
            out,
        )
    }
}

impl ReviewedComparison<'_> {
    /// Writes the changes, the findings that they introduce, and what was not checked.
    pub(crate) fn show(
        &self,
        format: PlanFormat,
        view: View,
        out: &mut dyn WriteColor,
    ) -> io::Result<()> {
        let mask = Mask::of_comparison(self);
        let document = DiffJson::of(self, &mask);
        self.write(&document, &DiffAnswer::of(self, &document, &mask, view), format, view, out)
    }

    fn write(
        &self,
        document: &DiffJson,
        answer: &DiffAnswer,
        format: PlanFormat,
        view: View,
        out: &mut dyn WriteColor,
    ) -> io::Result<()> {
        match format {
            PlanFormat::Json => document.write(out),
            PlanFormat::Human => human::write(answer, self.plan, view, out),
            PlanFormat::Markdown => markdown::write(answer, self.plan, view, out),
            PlanFormat::Html => html::write(self, answer, view, out),
        }
    }

    /// Writes the diff as JSON. `undeclared` lists the running stacks without a file, each with its
    /// services, and `standalone` the services that belong to no stack.
    pub(crate) fn json_of_swarm(
        &self,
        undeclared: &[(String, Vec<String>)],
        standalone: &[String],
        out: &mut dyn WriteColor,
    ) -> io::Result<()> {
        let mask = Mask::of_comparison(self);
        let mut document = DiffJson::of(self, &mask);
        document.undeclared = UndeclaredStackJson::all(undeclared);
        document.standalone_services = standalone.iter().map(String::as_str).collect();
        document.write(out)
    }
}
