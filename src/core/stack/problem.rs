//! A problem in a stack, and the step of a deploy at which Docker refuses it.

use crate::source::{Span, ValueLocation};
use crate::stack::fact::StackProblemDetails;
use crate::value::release::Release;

/// A part of a stack that Docker refuses, drops or changes.
///
/// For example, `ports: ["127.0.0.1:80:80"]` gives [`StackProblemDetails::PortAddressIgnored`] without a `refusal`,
/// because Docker only drops the address. A service without an image gives [`StackProblemDetails::ImageMissing`] with
/// one.
///
/// A problem records what Docker does, and has no severity. The rule that is responsible for its
/// [`StackProblemDetails`] turns it into a finding, which is what users see and can ignore.
#[derive(Clone, Debug)]
pub struct StackProblem {
    /// The kind of problem and its details.
    pub fact: StackProblemDetails,
    pub span: Span,
    /// The alias or merge key through which the value is used, if any.
    pub via: Option<Span>,
    /// The service that contains the problem, if any.
    pub service: Option<String>,
    /// How Docker refuses the stack, or `None` if it accepts it.
    pub refusal: Option<StackRefusal>,
    /// Whether the value depends on an unset variable, so that the file itself may be correct.
    pub lacks_variable: bool,
}

/// When and for which field Docker refuses a stack. [`StackProblem::answer`] combines this with the
/// [`StackProblemDetails`] into Docker's message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StackRefusal {
    /// The step at which Docker fails. It prints only the error of the earliest step.
    pub step: RefusingStep,
    /// The release of the Docker client, which affects the wording.
    pub release: Release,
    /// Docker's name for the field, such as `Deploy.Resources.Limits.memory`, or the path of a
    /// file. Empty if the message has neither.
    pub field: String,
    /// The part of Docker's message that describes this problem. [`StackProblem::answer`] returns the whole message,
    /// which can have a heading.
    pub text: String,
    /// The priority within a step. Docker prints the error with the highest weight.
    pub weight: usize,
}

/// The steps of a deploy, in order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum RefusingStep {
    /// The stack name is validated.
    Name,
    /// All files are parsed as YAML.
    Read,
    /// The file with this index is processed.
    File(usize, FileStep),
    /// The image references are parsed.
    Image,
    /// External networks are looked up.
    Networks,
    /// Secret files are read.
    Secrets,
    Configs,
    /// Services are converted.
    Services,
    /// The manager validates the specs.
    Manager,
}

/// The steps of processing one file, in order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum FileStep {
    Version,
    Forbidden,
    Interpolate,
    Encode,
    Schema,
    Services,
    Networks,
    Volumes,
    Secrets,
    Configs,
}

/// The kind of a top-level object.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Object {
    Network,
    Volume,
    Secret,
    Config,
}

impl Object {
    /// Returns the lowercase name of the kind, such as `network`.
    pub fn word(self) -> &'static str {
        match self {
            Self::Network => "network",
            Self::Volume => "volume",
            Self::Secret => "secret",
            Self::Config => "config",
        }
    }
}

impl StackProblem {
    /// Creates a problem that Docker accepts, until [`Self::refused`] marks it.
    pub fn new(fact: StackProblemDetails, place: ValueLocation) -> Self {
        Self {
            fact,
            span: place.span,
            via: place.via,
            service: None,
            refusal: None,
            lacks_variable: place.is_unset(),
        }
    }

    /// Like [`StackProblem::new`], but the problem has no `via`, and is not blamed on an unset variable.
    pub fn at(fact: StackProblemDetails, span: Span) -> Self {
        Self::new(fact, ValueLocation::at(span))
    }

    /// Marks the problem as one for which Docker refuses the stack at `step`.
    pub fn refused(self, release: Release, step: RefusingStep) -> Self {
        self.refused_at(release, step, String::new())
    }

    /// Like [`refused`](Self::refused), with the field name that Docker's message includes.
    pub(crate) fn refused_at(
        mut self,
        release: Release,
        step: RefusingStep,
        field: String,
    ) -> Self {
        let text = String::new();
        self.refusal = Some(StackRefusal { step, release, field, text, weight: 0 });
        self.with_updated_text()
    }

    /// Sets the priority of the refusal among those of the same step.
    pub fn weighing(mut self, weight: usize) -> Self {
        if let Some(refusal) = &mut self.refusal {
            refusal.weight = weight;
        }
        self
    }

    pub fn of_service(mut self, name: &str) -> Self {
        self.service = Some(name.to_owned());
        self.with_updated_text()
    }

    /// Updates the `text` of the refusal, which depends on the service.
    fn with_updated_text(mut self) -> Self {
        let Some(refusal) = &self.refusal else { return self };
        let text = self.line(refusal);
        if let Some(refusal) = &mut self.refusal {
            refusal.text = text;
        }
        self
    }
}
