//! Deprecated problem types with reasons as strings, derived from [`Fact`] for compatibility.

#![expect(deprecated, reason = "all of it is kept for programs that know it")]

use crate::source::Span;
use crate::stack::answer::Together;
use crate::stack::check::Violation;
use crate::stack::fact::{Fact, Other};
use crate::stack::fault::Misread;
use crate::stack::problem::{Object, Problem};
use crate::stack::refused::{self, Amount, Choice, Templated};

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

impl From<&Fact> for Kind {
    fn from(fact: &Fact) -> Self {
        match fact.clone() {
            Fact::Syntax { message, help, related, .. } => Self::Syntax {
                message: message.into(),
                help: help.map(Into::into),
                related: related.map(|(span, text)| (span, text.into())),
            },
            Fact::SecondDocument => Self::SecondDocument,
            Fact::DuplicateKey { key, first, .. } => Self::DuplicateKey { key, first },
            Fact::KeyNotText { .. } => Self::KeyNotText { key: String::new() },
            Fact::NotFinite { .. } => Self::NotFinite,
            Fact::NotMapping { found } => Self::NotMapping { found },
            Fact::UnsupportedVersion { found } => Self::UnsupportedVersion { found },
            Fact::VersionMismatch { first, found } => Self::VersionMismatch { first, found },
            Fact::ForbiddenKey { key, advice } => Self::ForbiddenKey { key, advice },
            Fact::Shape(violation) => Self::Shape(violation),
            Fact::Interpolation { expression, .. } => Self::Interpolation { expression },
            Fact::RequiredVariable { name, message } => Self::RequiredVariable { name, message },
            Fact::Cast { wanted, empty, variable, .. } => Self::Cast { wanted, empty, variable },
            Fact::Value { text, reason } => {
                Self::Value { grammar: Grammar::from(&reason), text, reason: reason.to_string() }
            }
            Fact::OutOfRange { number, .. } => Self::OutOfRange { number },
            Fact::Wrapped { number, becomes } => Self::Wrapped { number, becomes },
            Fact::Undecodable { found, .. } => Self::Undecodable { found },
            Fact::EnvFileMissing { path, reason, is_ignored } => {
                Self::EnvFileMissing { path, reason: reason.to_string(), is_ignored }
            }
            Fact::EnvFileLine { path, line, reason } => {
                Self::EnvFileLine { path, line, reason: reason.to_string() }
            }
            Fact::ExternalConflict { object, key } => Self::ExternalConflict { object, key },
            Fact::DriverAndFile => Self::DriverAndFile,
            Fact::ExternalNameDeprecated { object } => Self::ExternalNameDeprecated { object },
            Fact::UnsupportedKey { key } => Self::UnsupportedKey { key },
            Fact::DeprecatedKey { key, advice } => Self::DeprecatedKey { key, advice },
            Fact::IgnoredKey { key } => Self::IgnoredKey { key },
            Fact::HomeUnset => Self::HomeUnset,
            Fact::PortAddressIgnored { address, warnings } => {
                Self::PortAddressIgnored { address, warnings }
            }
            Fact::IgnoredOption { option } => Self::IgnoredOption { option },
            Fact::BindWithoutSource => Self::BindWithoutSource,
            Fact::ImageMissing => Self::ImageMissing,
            Fact::ImageInvalid { reason } => Self::ImageInvalid { reason: reason.to_string() },
            Fact::Undefined { object, name, known } => Self::Undefined { object, name, known },
            Fact::FileUnreadable { object, path, reason, is_ignored } => {
                Self::FileUnreadable { object, path, reason: reason.to_string(), is_ignored }
            }
            Fact::FileSize { object, size } => Self::FileSize { object, size },
            Fact::UnknownMode { mode } => Self::UnknownMode { mode },
            Fact::ReplicasWithoutReplicated { mode } => Self::ReplicasWithoutReplicated { mode },
            Fact::TestAndDisable => Self::TestAndDisable,
            Fact::MountMismatch { reason } => Self::MountMismatch { reason: reason.to_string() },
            Fact::DuplicateTarget { object, name, .. } => Self::DuplicateTarget { object, name },
            Fact::CredentialSpec { reason } => Self::CredentialSpec { reason: reason.to_string() },
            Fact::Refused { reason, other } => Self::Refused {
                subject: Refused::from(&reason),
                reason: reason.to_string(),
                other: other.map(label),
            },
            Fact::ExternalMissing { object, name, known, scope } => {
                Self::ExternalMissing { object, name, known, scope }
            }
            Fact::InvalidStackName { name } => Self::InvalidStackName { name },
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

impl From<&refused::Refused> for Refused {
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

impl Problem {
    /// Returns a key that is shared by the errors that Docker prints in one message.
    pub(super) fn group(&self) -> String {
        match self.together() {
            Together::Alone if matches!(self.fact, Fact::DuplicateKey { .. }) => "yaml".to_owned(),
            Together::Alone => String::new(),
            Together::Decoding => {
                format!("decode {}", self.service.as_deref().unwrap_or_default())
            }
            Together::Forbidden => "forbidden".to_owned(),
        }
    }
}
