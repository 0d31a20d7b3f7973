//! The released ways to print a comparison. Each builds the report that `diff` prints.

use std::io;

use termcolor::{Buffer, WriteColor};

use crate::analysis::partial::findings_of_diff;
use crate::analysis::verdict::{Blame, Effect, Policy, ProblemAssessment, Verdict};
use crate::change::assess_problems::failure_beyond;
use crate::deploy_tools::command::{SuggestedCommand, SwarmSelection};
use crate::output::{
    ComparedChange, ComparedStack, Comparison, DiffReview, JsonShape, PlanFormat, Problem,
    ReportOptions, ReviewedComparison, StackDescription, StackState, UndeclaredObjects, View,
};
use crate::review::status_findings;
use crate::rules::advice::SuggestedAction;

/// The result of comparing one stack.
pub struct StackChange(ComparedStack);

/// The stacks of one comparison.
pub struct Overview<'a> {
    pub stacks: &'a [StackChange],
}

impl Comparison<'_> {
    /// Writes the diff with the default view: no optional sections and no line wrapping.
    pub fn write(&self, format: PlanFormat, out: &mut dyn WriteColor) -> io::Result<()> {
        self.show(format, View::default(), out)
    }

    /// Writes the diff with the sections and the width of `view`.
    pub fn show(&self, format: PlanFormat, view: View, out: &mut dyn WriteColor) -> io::Result<()> {
        write(&self.alone(format, view)?, format, view, out)
    }

    /// Writes the diff as JSON. `undeclared` lists the running stacks without a file, each with its
    /// services.
    pub fn json_of_swarm(
        &self,
        undeclared: &[(String, Vec<String>)],
        out: &mut dyn WriteColor,
    ) -> io::Result<()> {
        write_json(self.alone(PlanFormat::Json, View::default())?, undeclared, out)
    }

    fn alone(&self, format: PlanFormat, view: View) -> io::Result<ComparedChange> {
        let about =
            StackDescription { name: self.diff.name.to_owned(), ..StackDescription::default() };
        Ok(ComparedChange {
            stacks: vec![self.compared(about, false, options(format, view))?],
            old_side: self.diff.running.name.clone(),
            shape: JsonShape::OneStack,
            ..ComparedChange::default()
        })
    }

    /// Adds the findings that follow from the comparison alone.
    fn compared(
        &self,
        about: StackDescription,
        is_new: bool,
        options: ReportOptions,
    ) -> io::Result<ComparedStack> {
        let findings = findings_of_diff(self.diff, self.sources);
        let status_findings = status_findings::of_findings(findings, self.sources);
        let worst =
            status_findings.iter().map(|it| it.weight.effect()).max().unwrap_or(Effect::None);
        let failure = failure_beyond(worst, self.diff, self.plan);

        let unexplained = failure.map(|it| ProblemAssessment::without_finding(it, Blame::Deploy));
        let review = &DiffReview { status_findings, unexplained, ..DiffReview::default() };
        ComparedStack::of(about, is_new, &ReviewedComparison { comparison: *self, review }, options)
    }
}

impl StackChange {
    /// Renders the comparison of one stack in the given format.
    pub fn compared(
        about: StackDescription,
        is_new: bool,
        it: &Comparison,
        how: (PlanFormat, View),
        _out: Buffer,
    ) -> io::Result<Self> {
        let (format, view) = how;
        it.compared(about, is_new, options(format, view)).map(Self)
    }

    /// Creates the entry for a stack that Docker refuses before it changes anything.
    pub fn refused(about: StackDescription) -> Self {
        let message = "Docker will reject the file and change nothing";
        let help = "run `swarm-plan check` to see why";
        Self::with_problem(about, StackState::Refused, Effect::Rejects, message, help)
    }

    /// Creates the entry for a stack that no file deploys any more. `left` names its services.
    pub fn gone(about: StackDescription, left: Vec<String>) -> Self {
        let removal =
            SuggestedCommand::docker(SwarmSelection::DEFAULT, "stack rm").argument(&about.name);
        let message = format!("no file deploys {}, but it will keep running", about.name);
        let help = SuggestedAction::RemoveStack.sentence_with_caveats(format!("run `{removal}`"));
        let Self(stack) =
            Self::with_problem(about, StackState::Gone, Effect::Risk, &message, &help);
        Self(ComparedStack { left, ..stack })
    }

    pub fn is_gone(&self) -> bool {
        self.0.state == StackState::Gone
    }

    fn with_problem(
        about: StackDescription,
        state: StackState,
        effect: Effect,
        message: &str,
        help: &str,
    ) -> Self {
        let weight = ProblemAssessment::without_finding(effect, Blame::Change);
        let problems = vec![Problem::without_finding(weight, message.to_owned(), help)];
        let label = about.name.clone();
        Self(ComparedStack { problems, ..ComparedStack::new(about, label, state) })
    }
}

impl Overview<'_> {
    /// Writes the edits and the added findings of all stacks.
    pub fn write(
        &self,
        format: PlanFormat,
        view: View,
        out: &mut dyn WriteColor,
    ) -> io::Result<()> {
        write(&self.change(), format, view, out)
    }

    /// Writes the JSON output. `undeclared` lists the running stacks that have no file, each with
    /// its services.
    pub fn json_of_swarm(
        &self,
        undeclared: &[(String, Vec<String>)],
        out: &mut dyn WriteColor,
    ) -> io::Result<()> {
        write_json(self.change(), undeclared, out)
    }

    fn change(&self) -> ComparedChange {
        let stacks = self.stacks.iter().map(|StackChange(it)| it.clone());
        ComparedChange { stacks: stacks.collect(), ..ComparedChange::default() }
    }
}

fn options(format: PlanFormat, view: View) -> ReportOptions {
    ReportOptions { format, view, ..ReportOptions::new(Policy::DEPLOY) }
}

fn write(
    change: &ComparedChange,
    format: PlanFormat,
    view: View,
    out: &mut dyn WriteColor,
) -> io::Result<()> {
    change.write(&Verdict::of(&change.entries(), Policy::DEPLOY), options(format, view), out)
}

fn write_json(
    mut change: ComparedChange,
    undeclared: &[(String, Vec<String>)],
    out: &mut dyn WriteColor,
) -> io::Result<()> {
    change.undeclared = UndeclaredObjects { stacks: undeclared.to_vec(), services: Vec::new() };
    change.write_json(out)
}
