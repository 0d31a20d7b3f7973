//! Builds the error that Docker prints for a problem, in the wording of the selected client
//! release.

use crate::sentence::Sentence;
use crate::source::Unreadable;
use crate::stack::fact::StackProblemDetails;
use crate::stack::fault::{Crash, Undecodable};
use crate::stack::problem::{Object, RefusingStep, StackProblem, StackRefusal};
use crate::value::cast::Cast;
use crate::value::interpolation::{Error, ErrorKind};
use crate::value::quote::go_quote;
use crate::value::release::Release;

/// The group of errors that Docker prints as one message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum ErrorGroup {
    /// The error is printed on its own.
    Alone,
    /// All decoding errors of one service, or of one other section.
    Decoding,
    /// All forbidden keys of a file.
    Forbidden,
}

impl StackProblem {
    /// Returns the error that Docker would print if this were the only problem, or `None` if Docker
    /// accepts it.
    pub fn answer(&self) -> Option<Sentence> {
        let refusal = self.refusal.as_ref()?;
        let line = self.line(refusal);
        Some(whole(self.together(), refusal.release, &[line]))
    }

    /// Whether Docker combines this problem with others in one message.
    pub fn is_told_with_others(&self) -> bool {
        self.together() != ErrorGroup::Alone
            || matches!(self.fact, StackProblemDetails::DuplicateKey { .. })
    }

    /// Returns the group of errors with which Docker prints this problem in one message.
    pub(super) fn together(&self) -> ErrorGroup {
        let is_converting =
            self.refusal.as_ref().is_some_and(|it| it.step == RefusingStep::Services);
        match &self.fact {
            StackProblemDetails::ForbiddenKey { .. } => ErrorGroup::Forbidden,
            // These don't come from the decoder's list of errors: Docker panics, or fails to write a timestamp as JSON.
            StackProblemDetails::Undecodable {
                fault: Undecodable::Crash(_) | Undecodable::TimeZone,
                ..
            } => ErrorGroup::Alone,
            // A value such as `cpus` is parsed only when the decoded service is converted to a spec, and Docker stops
            // at the first error there.
            StackProblemDetails::Value { .. } if is_converting => ErrorGroup::Alone,
            StackProblemDetails::Value { .. }
            | StackProblemDetails::OutOfRange { .. }
            | StackProblemDetails::Undecodable { .. } => ErrorGroup::Decoding,
            _ => ErrorGroup::Alone,
        }
    }

    /// Returns the part of Docker's message that describes this problem.
    pub(super) fn line(&self, refusal: &StackRefusal) -> String {
        let text = self.docker_message(refusal);
        match &self.service {
            Some(service) if refusal.step == RefusingStep::Services && !self.is_crash() => {
                format!("service {service}: {text}")
            }
            _ => text,
        }
    }

    pub(super) fn is_crash(&self) -> bool {
        matches!(self.fact, StackProblemDetails::Undecodable { fault: Undecodable::Crash(_), .. })
    }

    /// Returns Docker's exact message for this problem, without the `service web:` that `line` may put before
    /// it. It is empty for facts that have no error of the client, such as an ignored key.
    #[expect(clippy::too_many_lines, reason = "one table of messages")]
    fn docker_message(&self, refusal: &StackRefusal) -> String {
        let StackRefusal { field, release, .. } = refusal;
        match &self.fact {
            StackProblemDetails::Syntax { docker, .. } => docker.to_string(),
            StackProblemDetails::DuplicateKey { answer, .. } => {
                answer.as_deref().unwrap_or_default().to_owned()
            }
            StackProblemDetails::KeyNotText { is_top: true }
            | StackProblemDetails::NotMapping { .. } => {
                "top-level object must be a mapping".to_owned()
            }
            StackProblemDetails::KeyNotText { .. } => {
                "json: unsupported type: map[interface {}]interface {}".to_owned()
            }
            StackProblemDetails::NotFinite { number } => {
                format!("json: unsupported value: {number}")
            }
            StackProblemDetails::UnsupportedVersion { found } => {
                format!("unsupported Compose file version: {found}")
            }
            StackProblemDetails::VersionMismatch { first, found } => {
                format!("version mismatched between two composefiles : {first} and {found}")
            }
            StackProblemDetails::ForbiddenKey { key, advice } => format!("{key}: {advice}"),
            StackProblemDetails::Shape(violation) => violation.docker.clone(),
            StackProblemDetails::Interpolation { text, .. } => {
                let kind = ErrorKind::Format { text: text.clone() };
                Error { kind, range: 0..0 }.message(field)
            }
            StackProblemDetails::RequiredVariable { name, message } => {
                let name = name.clone();
                let message = message.clone();
                Error { kind: ErrorKind::Required { name, message }, range: 0..0 }.message(field)
            }
            StackProblemDetails::Cast { reason, .. } => Cast::message(field, &reason.to_string()),
            // In this step, Docker converts services that are already decoded, so the decoder's prefix is absent.
            StackProblemDetails::Value { reason, .. } if refusal.step == RefusingStep::Services => {
                reason.to_string()
            }
            StackProblemDetails::Value { reason, .. } => decoding(field, reason, *release),
            StackProblemDetails::OutOfRange { number, bits } => match release {
                Release::V28 => format!("cannot parse '{field}', {number} overflows uint"),
                Release::V29 => {
                    format!("'{field}' cannot parse value as 'uint{bits}': {number} overflows uint")
                }
            },
            StackProblemDetails::Undecodable { found, fault } => {
                undecodable(field, found, fault, *release)
            }
            StackProblemDetails::EnvFileMissing { reason, .. } => match reason {
                Unreadable::IsDirectory => {
                    format!("invalid env file ({field}): read {field}: {reason}")
                }
                _ => format!("open {field}: {reason}"),
            },
            StackProblemDetails::EnvFileLine { reason, .. } => {
                format!("invalid env file ({field}): {reason}")
            }
            StackProblemDetails::ExternalConflict { object: Object::Volume, key }
                if *key != "name" =>
            {
                format!(
                    "conflicting parameters \"external\" and \"{key}\" specified for volume \"{field}\""
                )
            }
            StackProblemDetails::ExternalConflict { object, .. } => {
                let word = object.word();
                format!(
                    "{word} {field}: {word}.external.name and {word}.name conflict; only use \
                     {word}.name"
                )
            }
            StackProblemDetails::DriverAndFile => format!(
                "secret {field}: secret.driver and secret.file conflict; only use secret.driver"
            ),
            StackProblemDetails::BindWithoutSource => {
                "invalid mount config for type \"bind\": field Source must not be empty".to_owned()
            }
            StackProblemDetails::ImageMissing => self.image("no image specified"),
            StackProblemDetails::ImageInvalid { reason } => self.image(reason),
            StackProblemDetails::Undefined { object, name, .. } => {
                format!("undefined {} {}", object.word(), go_quote(name))
            }
            StackProblemDetails::FileUnreadable { path, reason, .. } => {
                let is_opened = matches!(reason, Unreadable::IsDirectory);
                format!("{} {path}: {reason}", if is_opened { "read" } else { "open" })
            }
            StackProblemDetails::UnknownMode { mode } => match release {
                Release::V28 => format!("Unknown mode: {mode}"),
                Release::V29 => format!("unknown mode: {mode}"),
            },
            StackProblemDetails::ReplicasWithoutReplicated { .. } => {
                "replicas can only be used with replicated or replicated-job mode".to_owned()
            }
            StackProblemDetails::TestAndDisable => {
                "test and disable can't be set at the same time".to_owned()
            }
            StackProblemDetails::MountMismatch { reason } => reason.to_string(),
            StackProblemDetails::DuplicateTarget { object, of, .. } => {
                format!("duplicate {} target for {of} not allowed", object.word())
            }
            StackProblemDetails::CredentialSpec { reason } => {
                format!("invalid credential spec: {reason}")
            }
            StackProblemDetails::Refused { reason, .. } => {
                format!("Error response from daemon: {}", reason.answer())
            }
            StackProblemDetails::ExternalMissing {
                object: Object::Network, name, scope, ..
            } => external_network(name, scope.as_deref()),
            StackProblemDetails::ExternalMissing { object, name, .. } => {
                format!("{} not found: {name}", object.word())
            }
            StackProblemDetails::InvalidStackName { name } => {
                format!("invalid stack name: {}", go_quote(name))
            }
            StackProblemDetails::SecondDocument
            | StackProblemDetails::Wrapped { .. }
            | StackProblemDetails::ExternalNameDeprecated { .. }
            | StackProblemDetails::UnsupportedKey { .. }
            | StackProblemDetails::DeprecatedKey { .. }
            | StackProblemDetails::IgnoredKey { .. }
            | StackProblemDetails::HomeUnset
            | StackProblemDetails::PortAddressIgnored { .. }
            | StackProblemDetails::IgnoredOption { .. }
            | StackProblemDetails::FileSize { .. } => String::new(),
        }
    }

    fn image(&self, reason: impl std::fmt::Display) -> String {
        let service = self.service.as_deref().unwrap_or_default();
        format!("invalid image reference for service {service}: {reason}")
    }
}

/// Joins the lines of several problems into one of Docker's messages.
pub(super) fn whole(together: ErrorGroup, release: Release, lines: &[String]) -> Sentence {
    Sentence::new(match (together, release) {
        (ErrorGroup::Alone, _) => lines.concat(),
        (ErrorGroup::Decoding, _) => {
            format!("decoding failed due to the following error(s):\n\n{}", lines.join("\n"))
        }
        (ErrorGroup::Forbidden, Release::V28) => {
            format!("Compose file contains unsupported options:\n\n{}\n", lines.join("\n\n"))
        }
        (ErrorGroup::Forbidden, Release::V29) => {
            format!("compose file contains unsupported options:\n\n{}\n", lines.join("\n\n"))
        }
    })
}

fn decoding(field: &str, reason: impl std::fmt::Display, release: Release) -> String {
    match release {
        Release::V28 => format!("error decoding '{field}': {reason}"),
        Release::V29 => format!("'{field}' {reason}"),
    }
}

/// Returns Docker's error for a `field` whose value, of the Go type `found`, cannot be decoded.
fn undecodable(field: &str, found: &str, fault: &Undecodable, release: Release) -> String {
    let is_v28 = release == Release::V28;
    match fault {
        Undecodable::Text { value } => {
            let value = if is_v28 { format!(", value: '{value}'") } else { String::new() };
            format!("'{field}' expected type 'string', got unconvertible type '{found}'{value}")
        }
        // Docker's decoder has a formatting bug for this type, which is reproduced here.
        Undecodable::Flag { value } => {
            let value_suffix = if is_v28 { format!(", value: '{value}'") } else { String::new() };
            format!(
                "'{field}' expected type '%!s(bool=false)', got unconvertible type '{value}'{value_suffix}"
            )
        }
        Undecodable::Mapping if is_v28 => format!("'{field}' expected a map, got '{found}'"),
        Undecodable::Mapping => format!("'{field}' expected a map or struct, got \"{found}\""),
        Undecodable::Port => decoding(field, format!("invalid type {found} for port"), release),
        Undecodable::Ulimit => {
            decoding(field, format!("invalid type {found} for ulimits"), release)
        }
        Undecodable::TimeZone => "json: error calling MarshalJSON for type time.Time: \
                                  Time.MarshalJSON: timezone hour outside of range [0,23]"
            .to_owned(),
        Undecodable::Crash(Crash::Item) => {
            format!("panic: interface conversion: interface {{}} is {found}, not string")
        }
        Undecodable::Crash(Crash::Limit) => {
            format!("panic: interface conversion: interface {{}} is {found}, not int")
        }
        Undecodable::Crash(Crash::NoLimit) => {
            "panic: runtime error: invalid memory address or nil pointer dereference".to_owned()
        }
    }
}

fn external_network(name: &str, scope: Option<&str>) -> String {
    let declared = format!("network \"{name}\" is declared as external, but");
    match scope {
        None => format!(
            "{declared} could not be found. You need to create a swarm-scoped network before the \
             stack is deployed"
        ),
        Some(scope) => {
            format!("{declared} it is not in the right scope: \"{scope}\" instead of \"swarm\"")
        }
    }
}
