//! The parts of a finding that users see: its severity, its locations and its fix.

use std::collections::BTreeSet;
use std::fmt;

use swarm_plan_core::plan::Cause;
use swarm_plan_core::sentence::Sentence;
use swarm_plan_core::source::{Span, Spanned, ValueLocation};
use swarm_plan_core::stack::problem::StackProblem;

use crate::behavior::calls::{CallSource, ServiceCall};

/// The severity of a finding.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Severity {
    /// A matter of style.
    Hint,
    /// Useful to know, but not a problem in itself.
    Info,
    /// The stack works, but probably not as intended, or it exposes something.
    Warning,
    /// Docker refuses the stack, tasks never run, data is lost or a secret leaks.
    Error,
}

impl Severity {
    /// All severities, lowest first.
    pub const ALL: [Self; 4] = [Self::Hint, Self::Info, Self::Warning, Self::Error];

    /// Returns the severity of a problem with a deploy. Rules and plans share this, so that they
    /// agree.
    pub const fn of(cause: Cause) -> Self {
        if cause.is_fatal() { Self::Error } else { Self::Warning }
    }

    /// Returns `hint`, `info`, `warning` or `error`.
    pub fn word(self) -> &'static str {
        match self {
            Self::Hint => "hint",
            Self::Info => "info",
            Self::Warning => "warning",
            Self::Error => "error",
        }
    }

    /// Parses the name of a severity.
    pub fn parse(word: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|it| it.word() == word)
    }
}

impl fmt::Display for Severity {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(self.word())
    }
}

/// The label for another location that has the same problem with the same cause.
pub const ALSO_HERE: &str = "also here";

/// Returns the note that quotes an error of Docker.
pub fn docker_note(error: impl fmt::Display) -> String {
    format!("Docker's error: {error}")
}

/// A location related to a finding, with a short explanation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Label {
    pub span: Span,
    /// The text that is shown at the span.
    pub text: String,
}

/// Edits that are applied together to resolve a finding. They are built by the `edit` module.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Fix {
    /// A description of the edits, such as "quote the value".
    pub title: String,
    pub safety: Safety,
    pub edits: Vec<Edit>,
    /// The parts of the YAML tree that the fix may change. Everything else must stay the same.
    pub changes: Vec<TreeChange>,
    pub effect: FixEffect,
    /// The services whose findings the fix resolves. Empty if the finding is not about a service.
    pub services: BTreeSet<String>,
}

/// The effect of a fix on the specs that a deploy sends.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FixEffect {
    /// The specs stay the same.
    None,
    /// The specs change.
    Changed,
}

/// Whether a fix can be applied without review.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Safety {
    /// The fix leaves the specs as they are, or repairs something that Docker rejects.
    Safe,
    /// The user should review the fix.
    Unsafe,
}

/// A replacement for a range of a source file.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Edit {
    pub span: Span,
    pub replacement: String,
}

/// A part of the YAML tree that a fix changes.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct TreeChange {
    /// The key that is removed, the value that is replaced, or the mapping to which a key is added.
    pub span: Span,
    /// The key that is added to the mapping.
    pub adds: Option<String>,
}

impl Label {
    pub fn new(span: Span, text: impl Into<String>) -> Self {
        Self { span, text: text.into() }
    }

    pub fn text(&self) -> &Sentence {
        Sentence::of(&self.text)
    }
}

impl Fix {
    /// Returns a description of the edits, such as "quote the value".
    pub fn title(&self) -> &Sentence {
        Sentence::of(&self.title)
    }

    /// Declares that the fix does not change the specs. The fix is rejected if it does.
    pub fn without_effect(mut self) -> Self {
        self.effect = FixEffect::None;
        self
    }
}

/// The location of a finding: a span, and the alias or merge key through which it was included.
#[derive(Clone, Copy, Debug)]
pub struct Spot {
    pub span: Span,
    pub via: Option<Span>,
}

impl From<Span> for Spot {
    fn from(span: Span) -> Self {
        Self { span, via: None }
    }
}

impl From<ValueLocation> for Spot {
    fn from(place: ValueLocation) -> Self {
        Self { span: place.span, via: place.via }
    }
}

impl<T> From<&Spanned<T>> for Spot {
    fn from(value: &Spanned<T>) -> Self {
        value.place.into()
    }
}

impl From<&ServiceCall> for Spot {
    /// Points at the value, or only at the host if the value is a script or has unknown parts.
    fn from(call: &ServiceCall) -> Self {
        let is_narrow = call.place.is_unset() || call.source == CallSource::Script;
        let span = if is_narrow { call.span.unwrap_or(call.place.span) } else { call.place.span };
        Self { span, via: call.place.via }
    }
}

impl From<&StackProblem> for Spot {
    fn from(problem: &StackProblem) -> Self {
        Self { span: problem.span, via: problem.via }
    }
}
