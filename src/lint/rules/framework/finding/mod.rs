//! The one type for a finding, from the rule that states it to the report that prints it.
//!
//! Each step fills its own group of fields:
//!
//! | Step | Fills |
//! |---|---|
//! | A rule | The texts, the subjects, the cause and the assumptions |
//! | [`decide`](super::assumption::decide) | The final severity, and what the problem stops |
//! | The end of the analysis of a stack | The identities that match it in another version, and its age |
//! | The report of a repository | The [`Listing`] |

mod cause;
mod listing;
mod password;
mod text;

pub use crate::behavior::help::{CostRole, Help, HelpAlternative, with_clause};
pub use cause::FindingCause;
pub use listing::Listing;
pub use password::{ExposedPassword, PassedSecret, PasswordKind, PasswordStrength};
pub use text::{Note, NoteRole, step_as_note};

use std::sync::Arc;

use swarm_plan_core::hidden::StackSecrets;
use swarm_plan_core::source::Span;

use crate::behavior::calls::route::RouteFault;
use crate::behavior::subject::FindingSubject;
use crate::deploy_tools::command::SuggestedCommand;
use crate::rules::framework::age::Age;
use crate::rules::framework::assumption::Assumption;
use crate::rules::framework::diagnostic::{Fix, Label, Severity};
use crate::rules::framework::identity::FindingIdentity;
use crate::rules::framework::rule::{FailureScope, Impact, Rule};
use crate::rules::framework::shared_cause::SharedCause;

/// A problem in a stack: a message, its locations, a help and an optional fix.
///
/// For a volume with `target: data`, `rule` is `mount-target-relative`, `span` covers `data`, `message` says that
/// no task can start, and [`Self::help_text`] and `fix` both suggest `/data`.
///
/// Its texts can quote secrets from the files. The reports of the `output` module mask them.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Finding {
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

    // What else its rule states.
    /// How to resolve it. Its text and the notes with its caveats are made from this when they are needed.
    help: Help,
    /// The help that replaces it if the service is not deployed yet.
    first_deploy_help: Option<Box<Help>>,
    /// The notes that don't come from the help.
    own_notes: Vec<(NoteRole, String)>,
    /// How many of `own_notes` come before the caveats of the help.
    notes_before_caveats: usize,
    /// Whether the message names its service, so that a report need not repeat the name.
    #[doc(hidden)]
    pub names_service: bool,
    /// What it is about. If its rule names no subject, one is derived from the span. A finding that stands for
    /// several places, such as the uses of an anchor, has the subject of each.
    #[doc(hidden)]
    pub subjects: Vec<FindingSubject>,
    #[doc(hidden)]
    pub cause: FindingCause,
    /// What makes a report join it with other findings of its rule.
    pub(crate) shared_cause: Option<SharedCause>,
    /// The faults of the routing table that it reports, or that cause the loss which it reports.
    #[doc(hidden)]
    pub route_faults: Vec<RouteFault>,
    /// The variable that its help changes, although the service only reads it at its first start.
    #[doc(hidden)]
    pub first_start_variable: Option<Box<FirstStartVariable>>,
    #[doc(hidden)]
    pub origin: FindingOrigin,
    /// What must be true for it to hold.
    #[doc(hidden)]
    pub assumptions: Vec<Assumption>,
    /// What it stops, if that differs from the usual finding of its rule.
    pub(crate) stated_stops: Option<FailureScope>,
    /// Whether it is only info, except in the change that adds it.
    pub(crate) is_mild_unless_added: bool,
    /// The words that tell it from a later finding on the same line. A change from `postgres:16` to `postgres:17` has
    /// `17`, so `# swarm-plan: ignore[image-major-jump: 17]` accepts this upgrade, but not a later one to 18.
    #[doc(hidden)]
    pub acceptance_keys: Vec<String>,
    /// Whether those words were removed, because they are private.
    pub(crate) has_hidden_keys: bool,
    /// The number of findings that it stands for, if it is beyond the limit of its rule and only counted.
    #[doc(hidden)]
    pub unlisted: Option<usize>,
    /// The services that could be deployed without running into it, until that becomes a part of its help.
    #[doc(hidden)]
    pub partial_release: Option<Box<PartialRelease>>,

    // What follows from its assumptions, the settings and the other findings.
    /// What does not work if it holds. The severity doesn't say that, because assumptions and settings change it.
    #[doc(hidden)]
    pub stops: FailureScope,
    /// How bad it is, for the order of a report.
    #[doc(hidden)]
    pub impact: Impact,
    /// Whether it is an error whatever the settings say.
    #[doc(hidden)]
    pub is_certain: bool,
    /// Its level in the change that adds it, if it is milder in a stack that already has it.
    pub(crate) level_if_added: Option<Severity>,
    /// Whether it is a warning only because the hook cannot know which version is deployed.
    #[doc(hidden)]
    pub is_error_in_diff: bool,
    /// The messages of the other findings that it stands for.
    #[doc(hidden)]
    pub effects: Vec<String>,
    /// The lesser findings that it makes redundant. They are not reported, but they are not new once it is fixed.
    #[doc(hidden)]
    pub covered: Vec<Self>,
    /// The addresses that worked before the change which adds it, and that it takes down.
    #[doc(hidden)]
    pub outages: Vec<String>,

    // What recognizes it in another version of its stack.
    /// Its identity at each of its subjects, which depends on neither its wording nor its line. Without any, it matches
    /// no finding of another version.
    #[doc(hidden)]
    pub identities: Vec<FindingIdentity>,
    /// A hash of the values behind its text. Stacks that give a shared line different values have different findings.
    #[doc(hidden)]
    pub values: u64,
    /// Whether a change introduces it, and why.
    #[doc(hidden)]
    pub age: Age,
    /// The findings with a shared cause that were joined into this one, if there are several.
    #[doc(hidden)]
    pub parts: Vec<Self>,
    /// The location and the service of each of those that is about another service.
    #[doc(hidden)]
    pub joined_services: Vec<(Span, String)>,

    // What a report needs.
    #[doc(hidden)]
    pub listing: Listing,
    /// The secrets of its stack, so that a report of the library can mask them. The program keeps them apart.
    #[doc(hidden)]
    pub secrets: Option<Arc<StackSecrets>>,
}

/// A variable whose value a service stores in its volume when it first starts, such as `POSTGRES_USER`.
#[derive(Clone, Debug)]
pub struct FirstStartVariable {
    /// The key of the service.
    pub service: String,
    pub name: String,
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

impl Finding {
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
            help: Help::default(),
            first_deploy_help: None,
            own_notes: Vec::new(),
            notes_before_caveats: 0,
            names_service: false,
            subjects: Vec::new(),
            cause: FindingCause::Other,
            shared_cause: None,
            route_faults: Vec::new(),
            first_start_variable: None,
            origin: FindingOrigin::State,
            assumptions: Vec::new(),
            stated_stops: None,
            is_mild_unless_added: false,
            acceptance_keys: Vec::new(),
            has_hidden_keys: false,
            unlisted: None,
            partial_release: None,
            stops: FailureScope::Nothing,
            impact: Rule::DEFAULT.impact.of_finding(FailureScope::Nothing),
            is_certain: false,
            level_if_added: None,
            is_error_in_diff: false,
            effects: Vec::new(),
            covered: Vec::new(),
            outages: Vec::new(),
            identities: Vec::new(),
            values: 0,
            age: Age::without_base(FindingOrigin::State),
            parts: Vec::new(),
            joined_services: Vec::new(),
            listing: Listing::default(),
            secrets: None,
        }
    }

    /// Returns a copy with another severity and message, and without a help, notes, related locations or a fix.
    #[doc(hidden)]
    pub fn restated(&self, severity: Severity, message: String) -> Self {
        let mut copy = Self { severity, message, related: Vec::new(), fix: None, ..self.clone() };
        copy.clear_help_and_notes();
        copy
    }

    /// Gives it its identities, and [its own age](Self::with_own_age).
    pub(crate) fn identified(self, identities: Vec<FindingIdentity>) -> Self {
        Self { identities, ..self }.with_own_age()
    }

    /// Gives it the age that it has until it is compared with another version.
    pub(super) fn with_own_age(self) -> Self {
        Self { age: Age::without_base(self.origin), ..self }
    }

    /// Becomes another finding, but keeps its age and its place in the report.
    pub(super) fn replace_with(&mut self, other: Self) {
        *self = Self { age: self.age, listing: std::mem::take(&mut self.listing), ..other };
    }

    /// Whether the change introduces it.
    #[doc(hidden)]
    pub fn is_new(&self) -> bool {
        matches!(self.age, Age::New(_))
    }

    /// Returns the level that it has if a change adds it.
    #[doc(hidden)]
    pub fn highest_level(&self) -> Severity {
        self.level_if_added.map_or(self.severity, |it| it.max(self.severity))
    }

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
        self.cause.is_typo() && self.fix.is_some()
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

/// A deploy of only the changed services that an outage does not affect.
///
/// A rule attaches it to a finding. `partial_release::offer_all` puts it into words once the errors of all rules are known.
#[derive(Clone, Debug)]
pub struct PartialRelease {
    /// The keys of the services to deploy.
    pub keys: Vec<String>,
    /// A clause that says why a changed service is not among them.
    pub obstacle: Option<String>,
    pub stack_name: String,
    pub deploy: SuggestedCommand,
}
