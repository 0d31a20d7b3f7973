//! A finding in each of its phases. Every type wraps the one before it, and adds what one step has decided.
//!
//! | Type | Made by | Adds |
//! |---|---|---|
//! | [`Finding`] | A rule | The texts, the subject, the cause and the assumptions |
//! | [`JudgedFinding`] | [`decide`](super::assumption::decide) | The final severity, and what the problem stops |
//! | [`TrackedFinding`] | The end of the analysis of a stack | The identities that match it in another version, and its age |
//!
//! Two more types carry a finding to the user. `RepositoryFinding` in `deploy/report/` adds the stacks that share
//! it and whether a baseline accepts it. `FindingBlock` is the form that `output/finding/` prints.

mod conversion;
mod judged;
mod password;
mod text;
mod tracked;

pub(crate) use crate::models::help::{CostRole, Help, HelpAlternative, with_clause};
pub(crate) use judged::JudgedFinding;
pub(crate) use password::{ExposedPassword, PassedSecret, PasswordKind};
pub(crate) use text::{Note, NoteRole, step_as_note};
pub(crate) use tracked::TrackedFinding;

use swarm_plan_core::source::Span;

use crate::deploy_tools::command::SuggestedCommand;
use crate::models::calls::route::RouteFault;
use crate::models::subject::FindingSubject;
use crate::rules::framework::assumption::Assumption;
use crate::rules::framework::change::ChangeDoubt;
use crate::rules::framework::diagnostic::{Fix, Label, Severity};
use crate::rules::framework::rule::FailureScope;
use crate::rules::framework::shared_cause::SharedCause;

/// What a rule states about a problem, before assumptions and settings adjust its severity.
///
/// Its texts, locations and fix are for people, and [`Self::to_diagnostic`] returns them as the released type. The
/// other fields are for later steps, which combine findings by `cause`, match them across versions by `subjects`, and
/// lower them for their `assumptions`.
///
/// For example, a change from `postgres:16` to `postgres:17` has `17` in `acceptance_keys`. The comment
/// `# swarm-plan: ignore[image-major-jump: 17]` then accepts this upgrade, but not a later one to 18.
#[derive(Clone, Debug)]
pub(crate) struct Finding {
    /// The ID of the rule.
    pub rule: &'static str,
    pub severity: Severity,
    /// A one-line description of the problem, without a final period.
    pub message: String,
    pub span: Span,
    /// The service that it is about.
    pub service: Option<String>,
    /// Related locations that explain it.
    pub related: Vec<Label>,
    pub fix: Option<Fix>,
    /// How to resolve it. Its text and the notes with its caveats are made from this when they are needed.
    help: Help,
    /// The help that replaces it if the service is not deployed yet.
    first_deploy_help: Option<Box<Help>>,
    /// The notes that don't come from the help.
    own_notes: Vec<(NoteRole, String)>,
    /// How many of `own_notes` come before the caveats of the help.
    notes_before_caveats: usize,
    /// Whether the message names its service, so that a report need not repeat the name.
    pub names_service: bool,
    /// What it is about. If its rule names no subject, one is derived from the span. A finding that stands for
    /// several places, such as the uses of an anchor, has the subject of each.
    pub subjects: Vec<FindingSubject>,
    pub cause: FindingCause,
    pub origin: FindingOrigin,
    /// What must be true for it to hold.
    pub assumptions: Vec<Assumption>,
    /// What it stops, if that differs from the usual finding of its rule.
    pub stated_stops: Option<FailureScope>,
    /// Whether it is only info, except in the change that adds it.
    pub is_mild_unless_added: bool,
    /// The words that tell it from a later finding on the same line. A comment that accepts it names them.
    pub acceptance_keys: Vec<String>,
    /// Whether those words were removed, because they are private.
    pub has_hidden_keys: bool,
    /// The number of findings that it stands for, if it is beyond the limit of its rule and only counted.
    pub unlisted: Option<usize>,
    /// The services that could be deployed without running into it, until that becomes a part of its help.
    pub partial_release: Option<Box<PartialRelease>>,
}

/// What a rule knows about the cause of a finding. Findings with one cause are reported together.
#[derive(Clone, Debug, Default)]
pub(crate) struct FindingCause {
    /// The full name of the service whose removal causes it.
    pub removed_service: Option<String>,
    /// The full name of the external object that the swarm lacks.
    pub missing_object: Option<String>,
    /// A cause that other findings of its rule can have too.
    pub shared: Option<SharedCause>,
    /// The location and the service of each finding that was joined with this one for that cause.
    pub joined_services: Vec<(Span, String)>,
    /// The faults of the routing table that it reports, or that cause the loss which it reports.
    pub route_faults: Vec<RouteFault>,
    /// The stacks that do not fit together, if it is one side of such a shortage.
    pub shortage: Option<FindingSubject>,
    /// Whether it is a conflict between two stacks, and nothing is known to deploy one of them.
    pub needs_undeployed_stack: bool,
    /// The absolute form of the relative path that it reports.
    pub resolved_path: Option<String>,
    /// Whether that path is on a machine outside the swarm, so that a node has it only as a copy.
    pub is_path_off_nodes: bool,
    /// The keys of the services that get a default image because the deploy lacks the variable that it reports.
    pub with_lost_image: Vec<String>,
    /// Whether it only says that the removal of a stack takes all its services down.
    pub is_only_downtime: bool,
    /// Whether it is a misspelled word.
    pub is_typo: bool,
    /// Whether it is wrong indentation, so that the structure of the file is not what its author meant.
    pub is_indentation: bool,
    /// Whether it is about a name that no known service calls.
    pub is_uncalled_name: bool,
    /// Why the effect of a change is unknown, if that is what it reports.
    pub doubt: ChangeDoubt,
    /// The password in plain text that it reports.
    pub password: Option<Box<ExposedPassword>>,
    /// The secret that it reports because a variable passes it.
    pub passed_secret: Option<Box<PassedSecret>>,
    /// The variable that its help changes, although the service only reads it at its first start.
    pub first_start_variable: Option<Box<FirstStartVariable>>,
}

/// A variable whose value a service stores in its volume when it first starts, such as `POSTGRES_USER`.
#[derive(Clone, Debug)]
pub(crate) struct FirstStartVariable {
    /// The key of the service.
    pub service: String,
    pub name: String,
}

/// How a rule has come to a finding.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum FindingOrigin {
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
    pub(crate) fn new(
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
            cause: FindingCause::default(),
            origin: FindingOrigin::State,
            assumptions: Vec::new(),
            stated_stops: None,
            is_mild_unless_added: false,
            acceptance_keys: Vec::new(),
            has_hidden_keys: false,
            unlisted: None,
            partial_release: None,
        }
    }

    /// Lowers the severity of a finding that is milder than others of its rule.
    pub(crate) fn at_most(&mut self, severity: Severity) -> &mut Self {
        self.severity = self.severity.min(severity);
        self
    }

    /// Raises the severity of a finding that is worse than others of its rule.
    pub(crate) fn at_least(&mut self, severity: Severity) -> &mut Self {
        self.severity = self.severity.max(severity);
        self
    }

    /// Whether it has a fix that corrects a misspelled word.
    pub(crate) fn has_spelling_fix(&self) -> bool {
        self.cause.is_typo && self.fix.is_some()
    }

    /// Whether another analysis of the same files has it as `other`.
    pub(crate) fn is_at_place_of(&self, other: &Self) -> bool {
        (self.rule, self.span) == (other.rule, other.span)
    }

    /// Returns the conflict between stacks that it is about, if any.
    pub(crate) fn conflict(&self) -> Option<&FindingSubject> {
        self.subjects.iter().find(|it| matches!(it, FindingSubject::Shared { .. }))
    }
}

/// A deploy of only the changed services that an outage does not affect.
///
/// A rule attaches it to a finding. `partial_release::offer_all` puts it into words once the errors of all rules are known.
#[derive(Clone, Debug)]
pub(crate) struct PartialRelease {
    /// The keys of the services to deploy.
    pub keys: Vec<String>,
    /// A clause that says why a changed service is not among them.
    pub obstacle: Option<String>,
    pub stack_name: String,
    pub deploy: SuggestedCommand,
}
