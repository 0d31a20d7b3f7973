//! The one type for a finding, from the rule that states it to the report that prints it.
//!
//! A rule makes a `Finding<Stated>`. Only [`decide`](super::assumption::decide) turns that into a `Finding`, so a rule
//! cannot read what is not decided yet.
//!
//! | Step | Fills |
//! |---|---|
//! | A rule | The texts, the subjects, the facts and the assumptions |
//! | `decide` | The final severity, and what the problem stops |
//! | The end of the analysis of a stack | The identities that match it in another version, and its age |
//! | The report of a repository | The [`Listing`] |
//!
//! If a later step needs something new from a few rules, add a variant to `FindingFact` in `fact`, and no field.

mod cause;
mod fact;
mod inventory_note;
mod listing;
mod password;
mod stage;
mod text;

pub(crate) use crate::behavior::help::with_clause;
pub use crate::behavior::help::{CostRole, Help, HelpAlternative};
pub use cause::FindingCause;
pub(crate) use fact::FindingFact;
pub use fact::{DataDestination, FirstStartVariable, LeftData, PartialRelease};
pub use inventory_note::InventoryNote;
pub use listing::Listing;
pub use password::{ExposedPassword, PassedSecret, PasswordKind, PasswordStrength};
pub use stage::{Decided, Stage, Stated};
pub use text::{Note, NoteRole, step_as_note};

use swarm_plan_core::source::Span;

use crate::behavior::subject::FindingSubject;
use crate::rules::framework::acceptance::Acceptance;
use crate::rules::framework::age::Age;
use crate::rules::framework::assumption::Assumption;
use crate::rules::framework::diagnostic::{Fix, Label, Severity};
use crate::rules::framework::finding::text::FindingTexts;
use crate::rules::framework::identity::FindingIdentity;
use crate::rules::framework::rule::{FailureScope, Rule};

/// A problem in a stack: a message, its locations, a help and an optional fix.
///
/// For a volume with `target: data`, `rule` is `mount-target-relative`, `span` covers `data`, `message` says that
/// no task can start, and [`Self::help_text`] and `fix` both suggest `/data`.
///
/// Its texts can quote secrets from the files. The reports of the `output` module mask them.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Finding<S = Decided> {
    /// The ID of the rule.
    pub rule: &'static str,
    /// Its level, after the settings and what is uncertain about it have been applied.
    pub severity: Severity,
    /// A one-line description of the problem, without a final period.
    pub message: String,
    pub span: Span,
    /// The service that it is about.
    pub service: Option<String>,
    /// Related locations that explain it.
    pub related: Vec<Label>,
    pub fix: Option<Fix>,

    /// Whether the message names its service, so that a report need not repeat the name.
    #[doc(hidden)]
    pub names_service: bool,
    /// What it is about. If its rule names no subject, one is derived from the span. A finding that stands for
    /// several places, such as the uses of an anchor, has the subject of each.
    #[doc(hidden)]
    pub subjects: Vec<FindingSubject>,
    #[doc(hidden)]
    pub origin: FindingOrigin,
    /// What must be true for it to hold.
    #[doc(hidden)]
    pub assumptions: Vec<Assumption>,
    /// The number of findings that it stands for, if it is beyond the limit of its rule and only counted.
    #[doc(hidden)]
    pub unlisted: Option<usize>,
    texts: FindingTexts,
    #[doc(hidden)]
    pub acceptance: Acceptance,
    facts: Vec<FindingFact>,
    /// What only its rule states, or what is only known once its level is decided.
    #[doc(hidden)]
    pub stage: S,
}

/// How a rule has come to a finding.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum FindingOrigin {
    /// It follows from the files and the nodes.
    #[default]
    State,
    /// It follows from the difference to what runs.
    Change,
    /// It follows from a restart, but any other restart would bring it too.
    Restart,
    /// Another stack has the same conflict at a better place, such as the call that goes wrong.
    OtherSide,
}

impl Finding<Stated> {
    /// Creates a finding with only a message and a location.
    #[doc(hidden)]
    pub fn new(
        rule: &'static str,
        severity: Severity,
        span: Span,
        message: impl Into<String>,
    ) -> Self {
        Self {
            rule,
            severity,
            message: message.into(),
            span,
            service: None,
            related: Vec::new(),
            fix: None,
            names_service: false,
            subjects: Vec::new(),
            origin: FindingOrigin::State,
            assumptions: Vec::new(),
            unlisted: None,
            texts: FindingTexts::default(),
            acceptance: Acceptance::default(),
            facts: Vec::new(),
            stage: Stated::default(),
        }
    }

    /// Turns a finding as its rule has stated it into one that reports can use. `stage` has what is decided about it
    /// afterwards, such as whether it stops the deploy.
    ///
    /// The type parameter changes, so `..self` can't copy the other fields.
    pub(super) fn with_stage(self, stage: Decided) -> Finding {
        Finding {
            rule: self.rule,
            severity: self.severity,
            message: self.message,
            span: self.span,
            service: self.service,
            related: self.related,
            fix: self.fix,
            names_service: self.names_service,
            subjects: self.subjects,
            origin: self.origin,
            assumptions: self.assumptions,
            unlisted: self.unlisted,
            texts: self.texts,
            acceptance: self.acceptance,
            facts: self.facts,
            stage,
        }
    }
}

impl<S> Finding<S> {
    /// Lowers the severity of a finding that is milder than others of its rule.
    pub(crate) fn at_most(&mut self, severity: Severity) -> &mut Self {
        self.severity = self.severity.min(severity);
        self
    }

    /// Raises the severity of a finding that is worse than others of its rule.
    #[doc(hidden)]
    pub fn at_least(&mut self, severity: Severity) -> &mut Self {
        self.severity = self.severity.max(severity);
        self
    }

    /// Whether it has a fix that corrects a misspelled word.
    #[doc(hidden)]
    pub fn has_spelling_fix(&self) -> bool {
        self.is_typo() && self.fix.is_some()
    }

    /// Whether another analysis of the same files has it as `other`.
    #[doc(hidden)]
    pub fn is_at_place_of(&self, other: &Self) -> bool {
        (self.rule, self.span) == (other.rule, other.span)
    }

    /// Returns the conflict between stacks that it is about, if any.
    #[doc(hidden)]
    pub fn conflict(&self) -> Option<&FindingSubject> {
        self.subjects.iter().find(|it| matches!(it, FindingSubject::Shared { .. }))
    }
}

impl Finding {
    /// Creates a finding that comes from no check, such as a mistake in the settings. No assumption and no setting
    /// changes its level, and it stops nothing.
    #[doc(hidden)]
    pub fn without_decision(
        rule: &'static str,
        severity: Severity,
        span: Span,
        message: impl Into<String>,
    ) -> Self {
        let stage = Decided::stopping(FailureScope::Nothing, Rule::DEFAULT.impact);
        Finding::new(rule, severity, span, message).with_stage(stage)
    }

    /// Returns a copy with another severity and message, and without a help, notes, related locations or a fix.
    #[doc(hidden)]
    pub fn restated(&self, severity: Severity, message: String) -> Self {
        let mut copy = Self { severity, message, related: Vec::new(), fix: None, ..self.clone() };
        copy.clear_help_and_notes();
        copy
    }

    /// Gives it its identities, and [its own age](Self::with_own_age).
    pub(crate) fn identified(mut self, identities: Vec<FindingIdentity>) -> Self {
        self.stage.identities = identities;
        self.with_own_age()
    }

    /// Gives it the age that it has until it is compared with another version.
    pub(super) fn with_own_age(self) -> Self {
        Self { stage: Decided { age: Age::without_base(self.origin), ..self.stage }, ..self }
    }

    /// Becomes another finding, but keeps its age and its place in the report.
    pub(super) fn replace_with(&mut self, other: Self) {
        let listing = std::mem::take(&mut self.stage.listing);
        *self = Self { stage: Decided { age: self.stage.age, listing, ..other.stage }, ..other };
    }

    /// Whether the change introduces it.
    #[doc(hidden)]
    pub fn is_new(&self) -> bool {
        matches!(self.stage.age, Age::New(_))
    }

    /// Returns the level that it has if a change adds it.
    #[doc(hidden)]
    pub fn highest_level(&self) -> Severity {
        self.stage.level_if_added.map_or(self.severity, |it| it.max(self.severity))
    }
}
