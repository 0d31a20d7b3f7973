//! Selects the error that Docker would print from all problems of a stack.

use crate::sentence::Sentence;
use crate::source::Span;
use crate::stack::answer::{Together, whole};
use crate::stack::problem::{FileStep, Problem, Refusal, Step};

/// The error with which Docker refuses a stack.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Verdict {
    pub step: Step,
    /// Docker's error message.
    pub text: String,
    /// The location of the error, or `None` if it concerns the stack name.
    pub at: Option<Span>,
}

/// Returns the error that `docker stack deploy` prints, which is the earliest one, or `None` if it
/// accepts the stack.
pub fn verdict<'p>(problems: impl IntoIterator<Item = &'p Problem>) -> Option<Verdict> {
    let mut refused: Vec<(&Problem, &Refusal)> =
        problems.into_iter().filter_map(|it| Some((it, it.refusal.as_ref()?))).collect();
    let step = refused.iter().map(|it| it.1.step).min()?;
    refused.retain(|it| it.1.step == step);
    let weight = refused.iter().map(|it| it.1.weight).max()?;
    let mut chosen = *refused.iter().find(|it| it.1.weight == weight)?;
    // Docker collects decoding errors before printing them, so a crash in the same step wins.
    if chosen.0.together() == Together::Decoding
        && let Some(crash) = refused.iter().find(|it| it.0.is_crash())
    {
        chosen = *crash;
    }
    let (problem, refusal) = chosen;
    let together = problem.together();
    let is_printed = |it: &Problem| match together {
        Together::Alone => std::ptr::eq(it, problem),
        Together::Decoding => it.together() == together && it.service == problem.service,
        Together::Forbidden => it.together() == together,
    };
    let printed = refused.iter().filter(|it| is_printed(it.0));
    let mut lines: Vec<_> = printed.map(|(problem, refusal)| problem.line(refusal)).collect();
    if together == Together::Forbidden {
        lines.sort();
        lines.dedup();
    }
    let text = whole(together, refusal.release, &lines);
    Some(Verdict::new(step, text, (step != Step::Name).then_some(problem.span)))
}

/// Like [`verdict`], for `docker stack config`, which stops before images are parsed.
pub fn config_verdict<'p>(problems: impl IntoIterator<Item = &'p Problem>) -> Option<Verdict> {
    let verdict = verdict(problems).filter(|it| it.step < Step::Image)?;
    if matches!(verdict.step, Step::File(_, FileStep::Forbidden)) {
        let text = "Configuration contains forbidden properties";
        return Some(Verdict::new(verdict.step, text.into(), verdict.at));
    }
    Some(verdict)
}

impl Verdict {
    fn new(step: Step, text: Sentence, at: Option<Span>) -> Self {
        Self { step, text: text.into(), at }
    }

    /// Returns Docker's error message.
    pub fn sentence(&self) -> &Sentence {
        Sentence::of(&self.text)
    }
}

impl Step {
    /// Returns the name of the stage: `name`, `load`, `networks`, `secrets`, `configs`, `services`
    /// or `manager`.
    pub fn stage(self) -> &'static str {
        match self {
            Self::Name => "name",
            Self::Read | Self::File(..) | Self::Image => "load",
            Self::Networks => "networks",
            Self::Secrets => "secrets",
            Self::Configs => "configs",
            Self::Services => "services",
            Self::Manager => "manager",
        }
    }
}
