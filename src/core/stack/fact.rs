//! The problems that a stack can have, as data. Each is turned into a message by one rule.

use std::sync::Arc;

use crate::sentence::Sentence;
use crate::source::{Span, Unreadable};
use crate::stack::check::Violation;
use crate::stack::fault::{CredentialFault, Misread, MountFault, Undecodable};
use crate::stack::problem::Object;
use crate::stack::refused::Refused;
use crate::value::{cast, env_file, image};
use crate::yaml::Correction;

/// A problem in a stack, with the details needed for its message.
#[derive(Clone, Debug)]
pub enum StackProblemDetails {
    /// The file is not valid YAML for Docker's parser.
    Syntax {
        message: Sentence,
        /// Whether the message repeats a value, which may be a secret.
        repeats_value: bool,
        help: Option<Sentence>,
        related: Option<(Span, Sentence)>,
        /// The full error message of Docker's YAML parser.
        docker: Sentence,
        /// The edits that fix the error, if they are known.
        repair: Option<Correction>,
    },
    /// A second YAML document, which Docker ignores.
    SecondDocument,
    DuplicateKey {
        key: String,
        first: Span,
        /// Docker's message for all duplicate keys of the file. Set only on the first duplicate.
        answer: Option<Sentence>,
    },
    /// A key that YAML reads as a number, a boolean, null or a time.
    KeyNotText {
        /// Whether the key is at the top level.
        is_top: bool,
    },
    /// `.inf` or `.nan`.
    NotFinite {
        /// The number in Go's notation, such as `+Inf`.
        number: &'static str,
    },
    /// The root of the file is not a mapping.
    NotMapping {
        found: &'static str,
    },
    UnsupportedVersion {
        found: String,
    },
    VersionMismatch {
        first: String,
        found: String,
    },
    ForbiddenKey {
        key: String,
        advice: &'static str,
    },
    /// A value violates the schema.
    Shape(Box<Violation>),
    /// A `${…}` expression with invalid syntax.
    Interpolation {
        expression: String,
        /// The whole string that contains the expression, which Docker prints.
        text: Arc<str>,
    },
    /// `${NAME:?message}` without a value.
    RequiredVariable {
        name: String,
        message: String,
    },
    /// An interpolated value cannot be converted to the field's type. The value is omitted, as it
    /// may be a secret.
    Cast {
        wanted: &'static str,
        empty: bool,
        /// The first unset variable in the value, or the first variable if all are set.
        variable: String,
        reason: cast::Reason,
    },
    /// A string with invalid syntax, such as a malformed duration.
    Value {
        text: String,
        reason: Misread,
    },
    /// A number that is negative or too large for its field.
    OutOfRange {
        number: String,
        /// The width of the field, in bits.
        bits: u8,
    },
    /// A number that Docker silently truncates.
    Wrapped {
        number: String,
        becomes: String,
    },
    /// A value that passes the schema, but that Docker's decoder refuses or crashes on.
    Undecodable {
        /// Go's name for the type of the value.
        found: String,
        fault: Undecodable,
    },
    EnvFileMissing {
        path: String,
        reason: Unreadable,
        /// Whether Git ignores the file, so that it may exist on other machines.
        is_ignored: bool,
    },
    EnvFileLine {
        path: String,
        line: usize,
        reason: env_file::Reason,
    },
    /// `external` is combined with a key that conflicts with it.
    ExternalConflict {
        object: Object,
        key: &'static str,
    },
    /// A secret with a driver and a file.
    DriverAndFile,
    ExternalNameDeprecated {
        object: Object,
    },
    /// Docker warns and drops the key.
    UnsupportedKey {
        key: String,
    },
    /// Docker warns about the key.
    DeprecatedKey {
        key: String,
        advice: &'static str,
    },
    /// Docker silently drops the key.
    IgnoredKey {
        key: String,
    },
    /// `~` without a home directory.
    HomeUnset,
    /// Docker ignores the IP address of a port.
    PortAddressIgnored {
        address: String,
        warnings: Vec<String>,
    },
    /// Docker ignores an option of a mount in short syntax.
    IgnoredOption {
        option: String,
    },
    /// A bind mount without a source.
    BindWithoutSource,
    ImageMissing,
    ImageInvalid {
        reason: image::Reason,
    },
    Undefined {
        object: Object,
        name: String,
        known: Vec<String>,
    },
    /// The file of a secret or a config cannot be read.
    FileUnreadable {
        object: Object,
        path: String,
        reason: Unreadable,
        /// Whether Git ignores the file, so that it may exist on other machines.
        is_ignored: bool,
    },
    /// The file of a secret or config is close to or above the size limit. `size` is in bytes.
    FileSize {
        object: Object,
        size: u64,
    },
    UnknownMode {
        mode: String,
    },
    ReplicasWithoutReplicated {
        mode: String,
    },
    TestAndDisable,
    /// A mount has a source or options that do not match its type.
    MountMismatch {
        reason: MountFault,
    },
    DuplicateTarget {
        object: Object,
        /// The target path that is used twice.
        name: String,
        /// The secret's or config's name in the swarm.
        of: String,
    },
    CredentialSpec {
        reason: CredentialFault,
    },
    /// The Engine or the Swarm manager refuses the spec.
    Refused {
        reason: Refused,
        /// The location that this one conflicts with, if any.
        other: Option<Other>,
    },
    /// An external network, secret or config does not exist.
    ExternalMissing {
        object: Object,
        name: String,
        known: Vec<String>,
        scope: Option<String>,
    },
    InvalidStackName {
        name: String,
    },
}

/// The earlier of two conflicting declarations.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Other {
    pub span: Span,
    /// The service that contains it, if that is a different service.
    pub service: Option<String>,
}
