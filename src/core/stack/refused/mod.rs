//! The reasons for which the Engine or the Swarm manager refuses a spec.
//!
//! This file has the reasons as data, and `words` has Docker's message for each.

mod words;

use std::fmt;

use crate::stack::problem::Object;
use crate::value::constraint;

/// The reason why a spec is refused. Displays as Docker's message, without the `rpc error` prefix.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Refused {
    ServiceName(NameFault),
    ObjectName(Object, NameFault),
    /// A name differs from another only in case. `object` is `None` for a service.
    NameTaken {
        object: Option<Object>,
        name: String,
    },
    Constraint(constraint::Reason),
    /// A service publishes the same port twice.
    DuplicatePort,
    /// A service with `endpoint_mode: dnsrr` publishes a port in the routing mesh.
    MeshPortWithDnsrr,
    /// Two services publish the same port. `by` is the first, and `is_mesh` is whether it uses the
    /// routing mesh.
    PortTaken {
        port: u32,
        by: String,
        is_mesh: bool,
    },
    /// A key has a value that is not one of its choices.
    Word(Choice, String),
    /// A CPU amount is below the minimum of 0.001.
    Cpus {
        nano_cpus: i64,
    },
    /// A memory amount is below 4 MiB.
    Memory {
        bytes: i64,
    },
    Negative(Amount),
    /// A job with an update config.
    JobUpdate,
    /// A failure ratio that is not between 0 and 1.
    FailureRatio,
    /// A duration of a health check is shorter than a millisecond.
    HealthTime(HealthTime),
    /// The image is missing or is not a valid reference.
    Image {
        image: String,
    },
    /// Two mounts at one path.
    MountTaken {
        target: String,
    },
    /// Two secrets or configs with one target.
    TargetTaken {
        object: Object,
        names: [String; 2],
        target: String,
    },
    /// A reference to a secret or config is incomplete.
    Reference(Object, ReferenceFault),
    /// A placeholder such as `{{.Node.Hostname}}` cannot be expanded.
    Template {
        of: Templated,
        fault: TemplateFault,
    },
    /// A credential spec does not have exactly one source. Holds the sources that it has.
    CredentialSources(Vec<&'static str>),
    /// A credential spec's config that the service does not refer to.
    CredentialConfig {
        config: String,
    },
    /// A subnet is invalid. If it only has host bits set, `block` is the corrected subnet.
    Subnet {
        subnet: String,
        block: Option<String>,
    },
    /// An IP range or gateway is invalid or outside the subnet.
    Address {
        subnet: String,
        what: &'static str,
        address: String,
        is_outside: bool,
    },
    /// A network has the same name as the ingress network.
    IngressExists {
        name: String,
    },
    IngressAttachable,
    /// A service is explicitly attached to the ingress network.
    IngressAttached {
        name: String,
    },
    /// A secret's driver without a name.
    DriverName,
    /// A secret or config that is empty, or not smaller than the limit in bytes.
    Size {
        object: Object,
        limit: usize,
    },
}

/// The reason why a name is invalid.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NameFault {
    Missing,
    /// A character is not allowed, either anywhere or at the start or end.
    Characters,
    /// The name of a service or network has more than 63 characters.
    TooLong,
}

/// A key with a fixed set of values.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Choice {
    EndpointMode,
    FailureAction,
    UpdateOrder,
    RestartCondition,
    MountType,
    Propagation,
}

impl Choice {
    /// Returns the allowed values. The key can also be left empty.
    pub fn words(self) -> &'static [&'static str] {
        match self {
            Self::EndpointMode => &["vip", "dnsrr"],
            Self::FailureAction => &["pause", "continue", "rollback"],
            Self::UpdateOrder => &["stop-first", "start-first"],
            Self::RestartCondition => &["none", "on-failure", "any"],
            // The client also accepts `image`, but no manager does: moby/swarmkit#3198.
            Self::MountType => &["bind", "volume", "tmpfs", "npipe", "cluster"],
            Self::Propagation => &["private", "rprivate", "shared", "rshared", "slave", "rslave"],
        }
    }
}

/// A quantity that must not be negative.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Amount {
    Replicas,
    MaxConcurrent,
    Completions,
    UpdateDelay,
    UpdateMonitor,
    RestartDelay,
    RestartWindow,
    HealthRetries,
}

/// A duration setting of a health check.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum HealthTime {
    Interval,
    Timeout,
    StartPeriod,
    StartInterval,
}

impl HealthTime {
    /// Returns the key of this setting in a stack file.
    pub fn key(self) -> &'static str {
        match self {
            Self::Interval => "interval",
            Self::Timeout => "timeout",
            Self::StartPeriod => "start_period",
            Self::StartInterval => "start_interval",
        }
    }
}

/// The reason why a reference to a secret or config is invalid.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReferenceFault {
    Malformed,
    NoTarget,
    NoFileName,
    /// A config reference has neither a file target nor a runtime target.
    NeitherFileNorRuntime,
    FileAndRuntime,
}

/// A value in which the manager expands placeholders.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Templated {
    /// An entry such as `NAME={{.Node.Hostname}}`.
    Env(String),
    MountSource(String),
    MountTarget(String),
    /// A label of a volume.
    VolumeLabel(String, String),
    DriverOption(String, String),
    Hostname,
}

/// The error for a placeholder that cannot be expanded.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TemplateFault {
    pub kind: TemplateFaultKind,
    /// Go's message, which repeats part of the value.
    words: String,
    misuse: Option<TemplateMisuse>,
}

/// What is wrong with a placeholder whose fields all exist.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TemplateMisuse {
    /// It compares values of different types.
    Comparison,
    /// It takes a part that a text does not have.
    Index,
    /// It iterates over a value that has no items.
    Range,
    /// It calls a template that nothing defines.
    UndefinedTemplate,
}

/// The kind of error in a placeholder.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum TemplateFaultKind {
    /// The template syntax is invalid.
    Syntax,
    /// A name without a leading dot is not a function. Typical of other tools' templates, such as
    /// `{{ password }}`.
    UnknownFunction,
    /// An expression cannot be evaluated, such as `.Node.Name`.
    NoValue { expression: String },
}

/// The component that refuses a spec.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum By {
    /// The Engine, before it forwards the request to the manager.
    Engine,
    /// The Swarm manager.
    Manager(Code),
}

/// The gRPC status code that the manager prints with a refusal.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Code {
    InvalidArgument,
    AlreadyExists,
    /// The error has no specific code, as for an invalid constraint.
    Unknown,
}

impl Refused {
    /// Returns the component that refuses the spec, which decides how Docker's message starts.
    ///
    /// The Engine checks a few things itself, and prints its error as it is. An error of the manager gets a prefix with
    /// its gRPC status, such as `rpc error: code = InvalidArgument desc =`.
    pub fn by(&self) -> By {
        match self {
            Self::Word(..)
            | Self::CredentialSources(_)
            | Self::Subnet { .. }
            | Self::IngressExists { .. }
            | Self::Reference(
                _,
                ReferenceFault::NeitherFileNorRuntime | ReferenceFault::FileAndRuntime,
            ) => By::Engine,
            // The manager gives these two errors no specific status.
            Self::Constraint(_) | Self::NameTaken { object: Some(Object::Network), .. } => {
                By::Manager(Code::Unknown)
            }
            Self::NameTaken { .. } => By::Manager(Code::AlreadyExists),
            _ => By::Manager(Code::InvalidArgument),
        }
    }

    /// Returns the message that follows `Error response from daemon: `.
    pub fn answer(&self) -> String {
        match self.by() {
            By::Engine => self.to_string(),
            By::Manager(code) => format!("rpc error: code = {code:?} desc = {self}"),
        }
    }
}

impl TemplateFault {
    pub(crate) fn new(kind: TemplateFaultKind, words: String) -> Self {
        Self { kind, words, misuse: None }
    }

    pub(crate) fn with_misuse(self, misuse: Option<TemplateMisuse>) -> Self {
        Self { misuse, ..self }
    }

    /// Returns the cause of a [`TemplateFaultKind::NoValue`] that is not an unknown field.
    pub fn misuse(&self) -> Option<TemplateMisuse> {
        self.misuse
    }
}

impl fmt::Display for TemplateFault {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.words)
    }
}
