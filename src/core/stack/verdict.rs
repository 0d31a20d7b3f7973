//! Selects the error that Docker would print from all problems of a stack.

use crate::sentence::Sentence;
use crate::source::Span;
use crate::stack::docker_message::{ErrorGroup, whole};
use crate::stack::problem::{FileStep, RefusingStep, StackProblem, StackRefusal};

/// The error with which Docker refuses a stack.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DockerVerdict {
    pub step: RefusingStep,
    /// Docker's error message.
    pub text: String,
    /// The location of the error, or `None` if it concerns the stack name.
    pub at: Option<Span>,
}

/// Returns the error that `docker stack deploy` prints, which is the earliest one, or `None` if it
/// accepts the stack.
pub fn verdict<'p>(problems: impl IntoIterator<Item = &'p StackProblem>) -> Option<DockerVerdict> {
    let mut refused: Vec<_> = problems.into_iter().filter_map(RefusedProblem::of).collect();
    let step = refused.iter().map(|it| it.refusal.step).min()?;
    refused.retain(|it| it.refusal.step == step);

    let RefusedProblem { problem, refusal } = dockers_choice(&refused)?;
    let lines = lines_printed_with(problem, &refused);
    let text = whole(problem.together(), refusal.release, &lines);
    Some(DockerVerdict::new(step, text, (step != RefusingStep::Name).then_some(problem.span)))
}

/// A problem for which Docker refuses the stack.
#[derive(Clone, Copy)]
struct RefusedProblem<'p> {
    problem: &'p StackProblem,
    refusal: &'p StackRefusal,
}

impl<'p> RefusedProblem<'p> {
    fn of(problem: &'p StackProblem) -> Option<Self> {
        Some(Self { problem, refusal: problem.refusal.as_ref()? })
    }
}

/// Returns the one that Docker reports among the problems of a step.
fn dockers_choice<'p>(refused: &[RefusedProblem<'p>]) -> Option<RefusedProblem<'p>> {
    let weight = refused.iter().map(|it| it.refusal.weight).max()?;
    let heaviest = refused.iter().find(|it| it.refusal.weight == weight)?;

    // Docker collects decoding errors before printing them, so a crash in the same step wins.
    if heaviest.problem.together() == ErrorGroup::Decoding
        && let Some(crash) = refused.iter().find(|it| it.problem.is_crash())
    {
        return Some(*crash);
    }
    Some(*heaviest)
}

/// Returns the lines of Docker's error message, given the problem `chosen` at which it stops.
///
/// Docker prints most errors alone. But it lists together all decoding errors of one service or top-level section, and
/// all forbidden keys of a file. `refused` has the problems of the same step of the deploy.
fn lines_printed_with(chosen: &StackProblem, refused: &[RefusedProblem]) -> Vec<String> {
    let together = chosen.together();
    let is_printed = |other: &StackProblem| match together {
        ErrorGroup::Alone => std::ptr::eq(other, chosen),
        ErrorGroup::Decoding => other.together() == together && other.service == chosen.service,
        ErrorGroup::Forbidden => other.together() == together,
    };

    let printed = refused.iter().filter(|it| is_printed(it.problem));
    let mut lines: Vec<_> = printed.map(|it| it.problem.line(it.refusal)).collect();
    // Docker sorts the forbidden keys, and names each once even if several services have it.
    if together == ErrorGroup::Forbidden {
        lines.sort();
        lines.dedup();
    }
    lines
}

/// Like [`verdict`], for `docker stack config`, which stops before images are parsed.
pub fn config_verdict<'p>(
    problems: impl IntoIterator<Item = &'p StackProblem>,
) -> Option<DockerVerdict> {
    let verdict = verdict(problems).filter(|it| it.step < RefusingStep::Image)?;
    if matches!(verdict.step, RefusingStep::File(_, FileStep::Forbidden)) {
        let text = "Configuration contains forbidden properties";
        return Some(DockerVerdict::new(verdict.step, text.into(), verdict.at));
    }
    Some(verdict)
}

impl DockerVerdict {
    fn new(step: RefusingStep, text: Sentence, at: Option<Span>) -> Self {
        Self { step, text: text.into(), at }
    }

    /// Returns Docker's error message.
    pub fn sentence(&self) -> &Sentence {
        Sentence::of(&self.text)
    }
}
