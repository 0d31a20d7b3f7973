//! What a deploy would change, for people and machines. A format is one file and one arm below;
//! all of them show the same document.

mod advice;
mod answer;
mod document;
mod html;
mod human;
mod left;
mod line;
mod markdown;
mod overview;
mod review;
mod value;
mod view;
mod words;

pub use line::service_lines;
pub use overview::{Overview, StackChange};
pub(crate) use review::{Introduced, Review, Reviewed};
pub use view::View;

use std::io;

use termcolor::WriteColor;

use crate::output::changes::answer::Answer;
use crate::output::changes::document::{Document, Undeclared};
use crate::output::changes::value::SecretFilter;
use crate::output::{Checked, PlanFormat};
use crate::plan::Plan;
use crate::plan::diff::Diff;
use crate::source::Sources;

/// What to show.
#[derive(Clone, Copy, Debug)]
pub struct Comparison<'a> {
    pub diff: &'a Diff<'a>,
    /// How the deploy would go on the nodes that there are.
    pub plan: Option<&'a Plan<'a>>,
    /// The texts of the new stack.
    pub sources: &'a Sources,
    /// The stacks whose secrets no output may show; none where the user wants them shown.
    pub hidden: Option<&'a [Checked<'a>]>,
}

impl Comparison<'_> {
    /// Writes what a deploy would change: to people the answer alone, in lines of any length.
    pub fn write(&self, format: PlanFormat, out: &mut dyn WriteColor) -> io::Result<()> {
        self.show(format, View::default(), out)
    }

    /// Writes what a deploy would change, with as much as the view has.
    pub fn show(&self, format: PlanFormat, view: View, out: &mut dyn WriteColor) -> io::Result<()> {
        Reviewed { comparison: *self, review: &Review::default() }.show(format, view, out)
    }

    /// Writes the JSON with the stacks that run and that no file has, each with its services.
    pub fn json_of_swarm(
        &self,
        undeclared: &[(String, Vec<String>)],
        out: &mut dyn WriteColor,
    ) -> io::Result<()> {
        Reviewed { comparison: *self, review: &Review::default() }.json_of_swarm(undeclared, out)
    }
}

impl Reviewed<'_> {
    /// Writes the changes, the findings that they introduce, and what was not checked.
    pub(crate) fn show(
        &self,
        format: PlanFormat,
        view: View,
        out: &mut dyn WriteColor,
    ) -> io::Result<()> {
        let veil = SecretFilter::of(self.hidden);
        let document = Document::of(self, &veil);
        let answer = Answer::of(self, &document);
        match format {
            PlanFormat::Json => document.write(out),
            PlanFormat::Human => human::write(&answer, self.plan, view, out),
            PlanFormat::Markdown => markdown::write(&answer, self.plan, out),
            PlanFormat::Html => html::write(self, &answer, out),
        }
    }

    /// Writes the JSON with the stacks that run and that no file has, each with its services.
    pub(crate) fn json_of_swarm(
        &self,
        undeclared: &[(String, Vec<String>)],
        out: &mut dyn WriteColor,
    ) -> io::Result<()> {
        let veil = SecretFilter::of(self.hidden);
        let mut document = Document::of(self, &veil);
        document.undeclared = Undeclared::all(undeclared);
        document.write(out)
    }
}
