//! Deprecated functions and types of earlier releases. Each forwards to its replacement, and is
//! re-exported at its old path.

#![expect(deprecated, reason = "this module defines the deprecated items")]

use crate::image::ended_by;
use crate::plan;
use crate::plan::diff::{Change, Remark};
use crate::rollout::{Status, Timeline};
use crate::scheduler::{Scheduled, Task};
use crate::source::Span;
use crate::stack::check::{Violation, unprintable};
use crate::stack::fact::{Other, StackProblemDetails};
use crate::stack::fault::Misread;
use crate::stack::problem::{FileStep, Object, Problem, Step};
use crate::stack::refused::{self, Amount, Choice, Templated};
use crate::value::cast::{Cast, Scalar};
use crate::value::number::{read_float, read_integer};
use crate::value::release::Release;
use crate::value::restart::{self, Policy};
use crate::value::{Refusal, constraint, cpus, digest, duration, image, mount, port, shlex, size};
use crate::yaml::Node;

/// Like [`shlex::words`], but the error holds only Docker's message.
#[deprecated(note = "use `shlex::words`")]
pub fn split_shlex(text: &str) -> Result<Vec<String>, Refusal> {
    shlex::words(text).map_err(Refusal::from)
}

/// Like [`digest::verify`], but the error holds only Docker's message.
#[deprecated(note = "use `digest::verify`")]
pub fn check_digest(text: &str) -> Result<(), Refusal> {
    digest::verify(text).map_err(Refusal::from)
}

/// Like [`constraint::read`], but the error holds only Docker's message.
#[deprecated(note = "use `constraint::read`")]
pub fn parse_constraint(text: &str) -> Result<constraint::Constraint, Refusal> {
    constraint::read(text).map_err(Refusal::from)
}

/// Like [`mount::read`], but the error holds only Docker's message.
#[deprecated(note = "use `mount::read`")]
pub fn parse_mount(text: &str) -> Result<mount::Mount, Refusal> {
    mount::read(text).map_err(Refusal::from)
}

/// Like [`cpus::read`], but the error holds only Docker's message.
#[deprecated(note = "use `cpus::read`")]
pub fn parse_cpus(text: &str) -> Result<i64, Refusal> {
    cpus::read(text).map_err(Refusal::from)
}

/// Like [`duration::read`], but the error holds only Docker's message.
#[deprecated(note = "use `duration::read`")]
pub fn parse_duration(text: &str) -> Result<i64, Refusal> {
    duration::read(text).map_err(Refusal::from)
}

/// Like [`size::read`], but the error holds only Docker's message.
#[deprecated(note = "use `size::read`")]
pub fn parse_size(text: &str) -> Result<i64, Refusal> {
    size::read(text).map_err(Refusal::from)
}

/// Like [`image::read`], but the error holds only Docker's message.
#[deprecated(note = "use `image::read`")]
pub fn parse_image(text: &str) -> Result<image::Image, Refusal> {
    image::read(text).map_err(Refusal::from)
}

/// Like [`port::read`], but the error holds only Docker's message.
#[deprecated(note = "use `port::read`")]
pub fn parse_port(text: &str) -> Result<port::Ports, Refusal> {
    port::read(text).map_err(Refusal::from)
}

/// A restart policy as client 28 interprets it.
#[deprecated(note = "see `Policy`")]
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Restart {
    /// `no` or an empty string. Swarm then uses its default, which is to always restart.
    Unsaid,
    /// `always` and `unless-stopped`.
    Any,
    /// `on-failure`. A count of 0 means unlimited.
    OnFailure { max_attempts: u64 },
}

/// Parses a policy as client 28 does. The error holds only Docker's message.
#[deprecated(note = "use `restart::read`")]
pub fn parse_restart(text: &str) -> Result<Restart, Refusal> {
    Ok(match restart::read_as(text, Release::V28)? {
        Policy::Unsaid => Restart::Unsaid,
        Policy::Any { .. } => Restart::Any,
        Policy::OnFailure { max_attempts } => {
            Restart::OnFailure { max_attempts: max_attempts.unwrap_or_default() }
        }
    })
}

/// Like [`read_float`], but returns the error as a string.
#[deprecated(note = "see `read_float`")]
pub fn parse_float(text: &str) -> Result<f64, String> {
    read_float(text).map_err(|it| it.to_string())
}

/// Like [`read_integer`], but returns the error as a string.
#[deprecated(note = "see `read_integer`")]
pub fn atoi(text: &str) -> Result<i64, String> {
    read_integer(text).map_err(|it| it.to_string())
}

impl Cast {
    /// Like [`Self::read`], but returns the error as a string.
    #[deprecated(note = "see `Cast::read`")]
    pub fn apply(self, text: &str) -> Result<Scalar, String> {
        self.read(text).map_err(|it| it.to_string())
    }
}

/// Like [`ended_by`], without a date.
#[deprecated(note = "see `ended_by`")]
pub fn ended(image: &str) -> Option<&'static str> {
    ended_by(image, None)
}

/// Like [`unprintable`], but returns Docker's error messages.
#[deprecated(note = "see `unprintable`")]
pub fn json_problems(root: &Node) -> Vec<(Span, String)> {
    let step = Step::File(0, FileStep::Encode);
    let answer = |(span, kind): (Span, StackProblemDetails)| {
        let problem = Problem::at(kind, span).refused(Release::default(), step);
        (span, problem.answer().map(String::from).unwrap_or_default())
    };
    unprintable(root).into_iter().map(answer).collect()
}

impl Timeline {
    /// Like [`Self::sentence`], but returns a `String`.
    #[deprecated(note = "see `Timeline::sentence`")]
    pub fn message(&self, status: &Status) -> String {
        self.sentence(status).into()
    }
}

impl plan::Service<'_> {
    /// Like [`Self::sentence_of`], but returns a string slice.
    #[deprecated(note = "see `sentence_of`")]
    pub fn message_of<'s>(&'s self, task: &'s Task) -> Option<&'s str> {
        task.fate.message(self.message.as_deref())
    }
}

impl Scheduled<'_> {
    /// Like [`Self::sentence_of`], but returns a string slice.
    #[deprecated(note = "see `sentence_of`")]
    pub fn message_of<'s>(&'s self, task: &'s Task) -> Option<&'s str> {
        task.fate.message(self.message.as_deref())
    }
}

/// Additional information about a change.
#[deprecated(note = "see `Remark`")]
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Note {
    RunsAgain,
    RollbackLost { image: String },
    RenamedFrom { old: String, runs_on: bool },
    TakenOver,
    PortFreed { port: String, by: String },
    WasPaused,
    PassedOver { field: &'static str, docker: &'static str },
    Unseen,
    UsedBy { services: Vec<String> },
}

impl Note {
    /// Converts a remark, or returns `None` if it has no equivalent note.
    fn of(remark: &Remark) -> Option<Self> {
        Some(match remark.clone() {
            Remark::RunsAgain => Self::RunsAgain,
            Remark::RollbackLost { image } => Self::RollbackLost { image },
            Remark::RenamedFrom { old, runs_on } => Self::RenamedFrom { old, runs_on },
            Remark::TakenOver => Self::TakenOver,
            Remark::PortFreed { port, by } | Remark::PortSwapped { port, by } => {
                Self::PortFreed { port, by }
            }
            Remark::WasPaused => Self::WasPaused,
            Remark::PassedOver { field, docker } => Self::PassedOver { field, docker },
            Remark::Unseen | Remark::UnseenNetwork => Self::Unseen,
            Remark::UsedBy { services } => Self::UsedBy { services },
            Remark::Resumes { .. }
            | Remark::MayResume
            | Remark::Stays { .. }
            | Remark::NotRunning { .. }
            | Remark::SameContent { .. } => return None,
        })
    }
}

impl Change {
    /// Fills the deprecated `notes` field from the remarks.
    pub(crate) fn with_notes(mut self) -> Self {
        self.notes = self.remarks.iter().filter_map(Note::of).collect();
        self
    }
}

/// The kind of a problem.
#[deprecated(note = "see `Fact`")]
#[derive(Clone, Debug)]
pub enum Kind {
    Syntax { message: String, help: Option<String>, related: Option<(Span, String)> },
    SecondDocument,
    DuplicateKey { key: String, first: Span },
    KeyNotText { key: String },
    NotFinite,
    NotMapping { found: &'static str },
    UnsupportedVersion { found: String },
    VersionMismatch { first: String, found: String },
    ForbiddenKey { key: String, advice: &'static str },
    Shape(Box<Violation>),
    Interpolation { expression: String },
    RequiredVariable { name: String, message: String },
    Cast { wanted: &'static str, empty: bool, variable: String },
    Value { grammar: Grammar, text: String, reason: String },
    OutOfRange { number: String },
    Wrapped { number: String, becomes: String },
    Undecodable { found: String },
    EnvFileMissing { path: String, reason: String, is_ignored: bool },
    EnvFileLine { path: String, line: usize, reason: String },
    ExternalConflict { object: Object, key: &'static str },
    DriverAndFile,
    ExternalNameDeprecated { object: Object },
    UnsupportedKey { key: String },
    DeprecatedKey { key: String, advice: &'static str },
    IgnoredKey { key: String },
    HomeUnset,
    PortAddressIgnored { address: String, warnings: Vec<String> },
    IgnoredOption { option: String },
    BindWithoutSource,
    ImageMissing,
    ImageInvalid { reason: String },
    Undefined { object: Object, name: String, known: Vec<String> },
    FileUnreadable { object: Object, path: String, reason: String, is_ignored: bool },
    FileSize { object: Object, size: u64 },
    UnknownMode { mode: String },
    ReplicasWithoutReplicated { mode: String },
    TestAndDisable,
    MountMismatch { reason: String },
    DuplicateTarget { object: Object, name: String },
    CredentialSpec { reason: String },
    Refused { subject: Refused, reason: String, other: Option<(Span, String)> },
    ExternalMissing { object: Object, name: String, known: Vec<String>, scope: Option<String> },
    InvalidStackName { name: String },
}

/// The part of a spec that the manager refuses.
#[deprecated(note = "see `refused::Refused`")]
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Refused {
    ServiceName,
    ObjectName(Object),
    Constraint,
    DuplicatePort,
    PortConflict,
    Endpoint,
    Resources,
    Mode,
    UpdateConfig,
    RestartPolicy,
    Healthcheck,
    Image,
    Mount,
    Target(Object),
    Template,
    CredentialSpec,
    Network,
    Ingress,
}

/// The kinds of string value that have their own syntax.
#[deprecated(note = "see `fault::Misread`")]
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Grammar {
    Duration,
    Size,
    Cpus,
    Mount,
    Command,
    Restart,
    Port,
}

impl From<&StackProblemDetails> for Kind {
    fn from(fact: &StackProblemDetails) -> Self {
        fact.clone().into()
    }
}

/// Fills the deprecated `Problem::kind`. Typed reasons become strings, and details that `Kind` lacks are dropped.
impl From<StackProblemDetails> for Kind {
    /// Converts a problem to the deprecated `Kind`, which users of earlier releases still match on. Each variant keeps
    /// its name. Typed reasons become strings, and details that `Kind` lacks are dropped.
    fn from(fact: StackProblemDetails) -> Self {
        match fact {
            StackProblemDetails::Syntax { message, help, related, .. } => Self::Syntax {
                message: message.into(),
                help: help.map(Into::into),
                related: related.map(|(span, text)| (span, text.into())),
            },
            StackProblemDetails::SecondDocument => Self::SecondDocument,
            StackProblemDetails::DuplicateKey { key, first, .. } => {
                Self::DuplicateKey { key, first }
            }
            StackProblemDetails::KeyNotText { .. } => Self::KeyNotText { key: String::new() },
            StackProblemDetails::NotFinite { .. } => Self::NotFinite,
            StackProblemDetails::NotMapping { found } => Self::NotMapping { found },
            StackProblemDetails::UnsupportedVersion { found } => Self::UnsupportedVersion { found },
            StackProblemDetails::VersionMismatch { first, found } => {
                Self::VersionMismatch { first, found }
            }
            StackProblemDetails::ForbiddenKey { key, advice } => Self::ForbiddenKey { key, advice },
            StackProblemDetails::Shape(violation) => Self::Shape(violation),
            StackProblemDetails::Interpolation { expression, .. } => {
                Self::Interpolation { expression }
            }
            StackProblemDetails::RequiredVariable { name, message } => {
                Self::RequiredVariable { name, message }
            }
            StackProblemDetails::Cast { wanted, empty, variable, .. } => {
                Self::Cast { wanted, empty, variable }
            }
            StackProblemDetails::Value { text, reason } => {
                Self::Value { grammar: Grammar::from(&reason), text, reason: reason.to_string() }
            }
            StackProblemDetails::OutOfRange { number, .. } => Self::OutOfRange { number },
            StackProblemDetails::Wrapped { number, becomes } => Self::Wrapped { number, becomes },
            StackProblemDetails::Undecodable { found, .. } => Self::Undecodable { found },
            StackProblemDetails::EnvFileMissing { path, reason, is_ignored } => {
                Self::EnvFileMissing { path, reason: reason.to_string(), is_ignored }
            }
            StackProblemDetails::EnvFileLine { path, line, reason } => {
                Self::EnvFileLine { path, line, reason: reason.to_string() }
            }
            StackProblemDetails::ExternalConflict { object, key } => {
                Self::ExternalConflict { object, key }
            }
            StackProblemDetails::DriverAndFile => Self::DriverAndFile,
            StackProblemDetails::ExternalNameDeprecated { object } => {
                Self::ExternalNameDeprecated { object }
            }
            StackProblemDetails::UnsupportedKey { key } => Self::UnsupportedKey { key },
            StackProblemDetails::DeprecatedKey { key, advice } => {
                Self::DeprecatedKey { key, advice }
            }
            StackProblemDetails::IgnoredKey { key } => Self::IgnoredKey { key },
            StackProblemDetails::HomeUnset => Self::HomeUnset,
            StackProblemDetails::PortAddressIgnored { address, warnings } => {
                Self::PortAddressIgnored { address, warnings }
            }
            StackProblemDetails::IgnoredOption { option } => Self::IgnoredOption { option },
            StackProblemDetails::BindWithoutSource => Self::BindWithoutSource,
            StackProblemDetails::ImageMissing => Self::ImageMissing,
            StackProblemDetails::ImageInvalid { reason } => {
                Self::ImageInvalid { reason: reason.to_string() }
            }
            StackProblemDetails::Undefined { object, name, known } => {
                Self::Undefined { object, name, known }
            }
            StackProblemDetails::FileUnreadable { object, path, reason, is_ignored } => {
                Self::FileUnreadable { object, path, reason: reason.to_string(), is_ignored }
            }
            StackProblemDetails::FileSize { object, size } => Self::FileSize { object, size },
            StackProblemDetails::UnknownMode { mode } => Self::UnknownMode { mode },
            StackProblemDetails::ReplicasWithoutReplicated { mode } => {
                Self::ReplicasWithoutReplicated { mode }
            }
            StackProblemDetails::TestAndDisable => Self::TestAndDisable,
            StackProblemDetails::MountMismatch { reason } => {
                Self::MountMismatch { reason: reason.to_string() }
            }
            StackProblemDetails::DuplicateTarget { object, name, .. } => {
                Self::DuplicateTarget { object, name }
            }
            StackProblemDetails::CredentialSpec { reason } => {
                Self::CredentialSpec { reason: reason.to_string() }
            }
            StackProblemDetails::Refused { reason, other } => Self::Refused {
                subject: Refused::from(&reason),
                reason: reason.to_string(),
                other: other.map(label),
            },
            StackProblemDetails::ExternalMissing { object, name, known, scope } => {
                Self::ExternalMissing { object, name, known, scope }
            }
            StackProblemDetails::InvalidStackName { name } => Self::InvalidStackName { name },
        }
    }
}

/// A `Kind` has strings where a `StackProblemDetails` has typed reasons. Such a kind becomes
/// [`StackProblemDetails::Syntax`], the only fact with a free-form message.
impl From<Kind> for StackProblemDetails {
    /// Converts the deprecated `Kind` to the current type, for users of earlier releases. Details that it lacks, such
    /// as `bits`, get fixed stand-ins. A kind whose typed reason can't be rebuilt becomes a free-form message.
    fn from(kind: Kind) -> Self {
        let free_form =
            |message: String, help: Option<String>, related: Option<(Span, String)>| Self::Syntax {
                docker: message.as_str().into(),
                message: message.into(),
                // Nothing is known about the message, so assume that it may contain a secret.
                repeats_value: true,
                help: help.map(Into::into),
                related: related.map(|(span, text)| (span, text.into())),
                repair: None,
            };

        match kind {
            Kind::SecondDocument => Self::SecondDocument,
            Kind::NotMapping { found } => Self::NotMapping { found },
            Kind::UnsupportedVersion { found } => Self::UnsupportedVersion { found },
            Kind::VersionMismatch { first, found } => Self::VersionMismatch { first, found },
            Kind::ForbiddenKey { key, advice } => Self::ForbiddenKey { key, advice },
            Kind::Shape(violation) => Self::Shape(violation),
            Kind::RequiredVariable { name, message } => Self::RequiredVariable { name, message },
            Kind::Wrapped { number, becomes } => Self::Wrapped { number, becomes },
            Kind::ExternalConflict { object, key } => Self::ExternalConflict { object, key },
            Kind::DriverAndFile => Self::DriverAndFile,
            Kind::ExternalNameDeprecated { object } => Self::ExternalNameDeprecated { object },
            Kind::UnsupportedKey { key } => Self::UnsupportedKey { key },
            Kind::DeprecatedKey { key, advice } => Self::DeprecatedKey { key, advice },
            Kind::IgnoredKey { key } => Self::IgnoredKey { key },
            Kind::HomeUnset => Self::HomeUnset,
            Kind::PortAddressIgnored { address, warnings } => {
                Self::PortAddressIgnored { address, warnings }
            }
            Kind::IgnoredOption { option } => Self::IgnoredOption { option },
            Kind::BindWithoutSource => Self::BindWithoutSource,
            Kind::ImageMissing => Self::ImageMissing,
            Kind::Undefined { object, name, known } => Self::Undefined { object, name, known },
            Kind::FileSize { object, size } => Self::FileSize { object, size },
            Kind::UnknownMode { mode } => Self::UnknownMode { mode },
            Kind::ReplicasWithoutReplicated { mode } => Self::ReplicasWithoutReplicated { mode },
            Kind::TestAndDisable => Self::TestAndDisable,
            Kind::ExternalMissing { object, name, known, scope } => {
                Self::ExternalMissing { object, name, known, scope }
            }
            Kind::InvalidStackName { name } => Self::InvalidStackName { name },
            Kind::DuplicateKey { key, first } => Self::DuplicateKey { key, first, answer: None },
            Kind::KeyNotText { .. } => Self::KeyNotText { is_top: false },
            Kind::NotFinite => Self::NotFinite { number: "NaN" },
            Kind::Interpolation { expression } => {
                Self::Interpolation { text: expression.as_str().into(), expression }
            }
            Kind::OutOfRange { number } => Self::OutOfRange { number, bits: 64 },
            Kind::DuplicateTarget { object, name } => {
                Self::DuplicateTarget { object, of: name.clone(), name }
            }
            Kind::Syntax { message, help, related } => free_form(message, help, related),
            Kind::Refused { reason, other, .. } => free_form(reason, None, other),
            Kind::Cast { wanted, variable, .. } => {
                free_form(format!("`{variable}` must be {wanted}"), None, None)
            }
            Kind::Undecodable { found } => {
                free_form(format!("Docker cannot decode this {found}"), None, None)
            }
            Kind::Value { reason, .. }
            | Kind::EnvFileMissing { reason, .. }
            | Kind::EnvFileLine { reason, .. }
            | Kind::ImageInvalid { reason }
            | Kind::FileUnreadable { reason, .. }
            | Kind::MountMismatch { reason }
            | Kind::CredentialSpec { reason } => free_form(reason, None, None),
        }
    }
}

fn label(other: Other) -> (Span, String) {
    let text = match other.service {
        Some(service) => format!("`{service}` has it already"),
        None => "the first is here".to_owned(),
    };
    (other.span, text)
}

impl From<&Misread> for Grammar {
    fn from(it: &Misread) -> Self {
        match it {
            Misread::Duration(_) => Self::Duration,
            Misread::Size(_) => Self::Size,
            Misread::Cpus(_) => Self::Cpus,
            Misread::Mount(_) => Self::Mount,
            Misread::Command(_) => Self::Command,
            Misread::Restart(_) => Self::Restart,
        }
    }
}

/// Reduces the exact reason for a refusal to the released type, which only names the refused part of the spec.
impl From<&refused::Refused> for Refused {
    /// Reduces the exact reason for a refusal to the type of earlier releases, which only names the refused part of the
    /// spec. For example, a negative `replicas` becomes `Mode`.
    fn from(it: &refused::Refused) -> Self {
        use refused::Refused as Reason;
        match it {
            Reason::ServiceName(_) | Reason::NameTaken { object: None, .. } => Self::ServiceName,
            Reason::ObjectName(object, _)
            | Reason::NameTaken { object: Some(object), .. }
            | Reason::Size { object, .. } => Self::ObjectName(*object),
            Reason::DriverName => Self::ObjectName(Object::Secret),
            Reason::Constraint(_) => Self::Constraint,
            Reason::DuplicatePort | Reason::MeshPortWithDnsrr => Self::DuplicatePort,
            Reason::PortTaken { .. } => Self::PortConflict,
            Reason::Word(Choice::EndpointMode, _) => Self::Endpoint,
            Reason::Cpus { .. } | Reason::Memory { .. } => Self::Resources,
            Reason::Negative(Amount::Replicas | Amount::MaxConcurrent | Amount::Completions) => {
                Self::Mode
            }
            Reason::Word(Choice::FailureAction | Choice::UpdateOrder, _)
            | Reason::Negative(Amount::UpdateDelay | Amount::UpdateMonitor)
            | Reason::JobUpdate
            | Reason::FailureRatio => Self::UpdateConfig,
            Reason::Word(Choice::RestartCondition, _)
            | Reason::Negative(Amount::RestartDelay | Amount::RestartWindow) => Self::RestartPolicy,
            Reason::Negative(Amount::HealthRetries) | Reason::HealthTime(_) => Self::Healthcheck,
            Reason::Image { .. } => Self::Image,
            Reason::Template { of: Templated::Env(_) | Templated::Hostname, .. } => Self::Template,
            // The remaining templates are those in the fields of a mount.
            Reason::Word(Choice::MountType | Choice::Propagation, _)
            | Reason::MountTaken { .. }
            | Reason::Template { .. } => Self::Mount,
            Reason::TargetTaken { object, .. }
            | Reason::Reference(object, _)
            | Reason::NotFound { object, .. } => Self::Target(*object),
            Reason::CredentialSources(_) | Reason::CredentialConfig { .. } => Self::CredentialSpec,
            Reason::Subnet { .. } | Reason::Address { .. } | Reason::IngressAttachable => {
                Self::Network
            }
            Reason::IngressExists { .. } | Reason::IngressAttached { .. } => Self::Ingress,
        }
    }
}
