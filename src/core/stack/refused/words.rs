//! The error messages of the Engine and the manager.

use std::fmt;

use crate::stack::Object;
use crate::stack::refused::{
    Amount, Choice, NameFault, ReferenceFault, Refused, TemplateFault, Templated,
};
use crate::value::number;
use crate::value::quote::go_quote;

impl fmt::Display for Refused {
    /// Writes the reason in the words of the Engine or the Swarm manager. Reports quote it as Docker's error, so
    /// the texts must match Docker's exactly, including their odd spelling.
    #[expect(clippy::too_many_lines, reason = "one table of messages")]
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::ServiceName(fault) | Self::ObjectName(Object::Network, fault) => {
                f.write_str(match fault {
                    NameFault::Missing => "meta: name must be provided",
                    NameFault::Characters => "name must be valid as a DNS name component",
                    NameFault::TooLong => "name must be 63 characters or fewer",
                })
            }
            Self::ObjectName(_, NameFault::Missing) => f.write_str("name must be provided"),
            Self::ObjectName(..) => f.write_str(
                "invalid name, only 64 [a-zA-Z0-9-_.] characters allowed, \
                 and the start and end character must be [a-zA-Z0-9]",
            ),
            Self::NameTaken { object: None, name } => {
                let message = "name conflicts with an existing object: service";
                write!(f, "{message} {name} already exists")
            }
            Self::NameTaken { object: Some(Object::Network | Object::Volume), .. } => {
                f.write_str("name conflicts with an existing object")
            }
            Self::NameTaken { object: Some(object), name } => {
                write!(f, "{} {name} already exists", object.word())
            }
            Self::Constraint(reason) => reason.fmt(f),
            Self::DuplicatePort => f.write_str("EndpointSpec: duplicate published ports provided"),
            Self::MeshPortWithDnsrr => f.write_str(
                "EndpointSpec: port published with ingress mode can't be used with dnsrr mode",
            ),
            Self::PortTaken { port, by, is_mesh } => {
                let how = if *is_mesh { "an ingress port" } else { "a host-published port" };
                // Only a port whose number is unknown can conflict as port 0.
                let port = if *port == 0 { "<port>".to_owned() } else { port.to_string() };
                write!(
                    f,
                    "port '{port}' is already in use by service '{by}' (<service-id>) as {how}"
                )
            }
            Self::Word(choice, word) => word_refused(*choice, word, f),
            Self::Cpus { nano_cpus } => {
                let cpus = number::format_float(*nano_cpus as f64 / 1e9);
                write!(f, "invalid cpu value {cpus}: Must be at least 0.001")
            }
            Self::Memory { bytes } => {
                write!(f, "invalid memory value {bytes}: Must be at least 4MiB")
            }
            Self::Negative(amount) => f.write_str(negative(*amount)),
            Self::JobUpdate => f.write_str("Jobs may not have an update config"),
            Self::FailureRatio => f.write_str(
                "TaskSpec: update-maxfailureratio cannot be less than 0 or bigger than 1",
            ),
            Self::HealthTime(time) => {
                write!(f, "ContainerSpec: {time:?} in HealthConfig cannot be less than 1ms")
            }
            Self::Image { image } if image.is_empty() => {
                f.write_str("ContainerSpec: image reference must be provided")
            }
            Self::Image { image } => {
                write!(f, "ContainerSpec: {} is not a valid repository/tag", go_quote(image))
            }
            Self::MountTaken { target } => {
                write!(f, "ContainerSpec: duplicate mount point: {target}")
            }
            Self::TargetTaken { object, names: [first, second], target } => {
                let word = object.word();
                write!(
                    f,
                    "{word} references '{first}' and '{second}' have a conflicting target: "
                )?;
                write!(f, "'{target}'")
            }
            Self::Reference(object, fault) => reference(*object, *fault, f),
            Self::Template { of, fault } => template(of, fault, f),
            Self::CredentialSources(given) => credential_sources(given, f),
            Self::CredentialConfig { config } => write!(
                f,
                "CredentialSpec references config '{config}', \
                 but that config isn't in config references with RuntimeTarget"
            ),
            Self::Subnet { subnet, block } => {
                write!(f, "invalid network config:\ninvalid subnet {subnet}: ")?;
                match block {
                    Some(block) => write!(f, "it should be {block}"),
                    None => f.write_str("invalid CIDR block notation"),
                }
            }
            Self::Address { subnet, what, address, is_outside: true } => {
                write!(f, "ipam configuration: subnet {subnet} does not contain {what} {address}")
            }
            Self::Address { what, address, .. } => {
                write!(f, "ipam configuration: invalid {what} {address}")
            }
            Self::IngressExists { name } => write!(f, "network with name {name} already exists"),
            Self::IngressAttachable => f.write_str("ingress network cannot be attachable"),
            Self::IngressAttached { name } => {
                let message = "Service cannot be explicitly attached to the ingress network";
                write!(f, "{message} {}", go_quote(name))
            }
            Self::DriverName => f.write_str("secret driver must have a name"),
            Self::Size { object, limit } => {
                let word = object.word();
                write!(f, "{word} data must be larger than 0 and less than {limit} bytes")
            }
        }
    }
}

fn word_refused(choice: Choice, word: &str, f: &mut fmt::Formatter<'_>) -> fmt::Result {
    match choice {
        Choice::EndpointMode => write!(f, "invalid resolution mode: {}", go_quote(word)),
        Choice::FailureAction => write!(f, "unrecognized update failure action {word}"),
        Choice::UpdateOrder => write!(f, "unrecognized update order {word}"),
        Choice::RestartCondition => write!(f, "invalid RestartCondition: {}", go_quote(word)),
        Choice::MountType => write!(f, "invalid MountType: {}", go_quote(word)),
        Choice::Propagation => write!(f, "invalid MountPropagation: {}", go_quote(word)),
    }
}

fn negative(amount: Amount) -> &'static str {
    match amount {
        Amount::Replicas => "Number of replicas must be non-negative",
        Amount::MaxConcurrent => "Maximum concurrent jobs must not be negative",
        Amount::Completions => "Total completed jobs must not be negative",
        Amount::UpdateDelay => "TaskSpec: update-delay cannot be negative",
        Amount::UpdateMonitor => "TaskSpec: update-monitor cannot be negative",
        Amount::RestartDelay => "TaskSpec: restart-delay cannot be negative",
        Amount::RestartWindow => "TaskSpec: restart-window cannot be negative",
        Amount::HealthRetries => "ContainerSpec: Retries in HealthConfig cannot be negative",
    }
}

/// Writes Docker's exact error for a service's invalid reference to a secret or config. `object` says which it is.
fn reference(object: Object, fault: ReferenceFault, f: &mut fmt::Formatter<'_>) -> fmt::Result {
    let word = object.word();
    match fault {
        ReferenceFault::Malformed => write!(f, "malformed {word} reference"),
        ReferenceFault::NoTarget => {
            write!(f, "malformed {word} reference, no target provided")
        }
        ReferenceFault::NoFileName => {
            write!(f, "malformed file {word} reference, invalid target file name provided")
        }
        ReferenceFault::NeitherFileNorRuntime => {
            f.write_str("invalid Config: either File or Runtime should be set")
        }
        ReferenceFault::FileAndRuntime => {
            f.write_str("invalid Config: cannot specify both File and Runtime")
        }
    }
}

/// Writes the manager's exact error for an invalid placeholder, such as `{{.Node.Nmae}}` in a variable. `field` is
/// where the placeholder is, and `fault` is the error of Go's template engine.
fn template(field: &Templated, fault: &TemplateFault, f: &mut fmt::Formatter<'_>) -> fmt::Result {
    const MOUNTS: &str = "expanding mounts failed: expanding";
    match field {
        Templated::Env(entry) => {
            write!(f, "expanding env failed: expanding env {}: {fault}", go_quote(entry))
        }
        Templated::MountSource(text) => {
            write!(f, "{MOUNTS} mount source {}: {fault}", go_quote(text))
        }
        Templated::MountTarget(text) => {
            write!(f, "{MOUNTS} mount target {}: {fault}", go_quote(text))
        }
        Templated::VolumeLabel(key, value) => {
            let key = go_quote(key);
            let value = go_quote(value);
            write!(f, "{MOUNTS} volume labels: expanding map entry {key}={value}: {fault}")
        }
        Templated::DriverOption(key, value) => {
            let key = go_quote(key);
            let value = go_quote(value);
            write!(f, "{MOUNTS} volume driver config: expanding map entry {key}={value}: {fault}")
        }
        Templated::Hostname => write!(f, "expanding hostname failed: {fault}"),
    }
}

fn credential_sources(given: &[&str], f: &mut fmt::Formatter<'_>) -> fmt::Result {
    f.write_str("invalid CredentialSpec: ")?;
    match given {
        [] => f.write_str(
            r#"must either provide "file", "registry", or "config" for credential spec"#,
        ),
        [one] => write!(f, "{one}"),
        [one, two] => write!(f, "cannot specify both {one} and {two} credential specs"),
        [first @ .., last] => {
            write!(f, "cannot specify both {}, and {last} credential specs", first.join(", "))
        }
    }
}
