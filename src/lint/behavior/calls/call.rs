//! One row of the table of calls.

use std::ops::Range;

use swarm_plan_core::source::{Named, Span, ValueLocation};
use swarm_plan_core::stack::neighborhood::StackName;
use swarm_plan_core::stack::{Service, Stack};
use swarm_plan_core::value::namespace::Namespace;

use crate::behavior::calls::address::AddressRanges;
use crate::behavior::calls::config::ConfiguredProgram;

/// A service of the swarm.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct ServiceId {
    /// The name of the stack. It is empty for another stack whose name is unknown.
    pub stack: String,
    /// The key under `services`.
    pub service: String,
}

impl ServiceId {
    /// Returns the service, which is in `stack` or in one of its neighbors.
    pub fn find<'a>(&self, stack: &'a Stack) -> Option<&'a Named<Service>> {
        if self.stack == stack.context.stack_name {
            return stack.service(&self.service);
        }
        let stacks = stack.neighborhood().stacks(StackName(self.stack.clone()));
        let mut services = stacks.flat_map(|(stack, _)| &stack.services).map(|it| &it.service);
        services.find(|it| it.name.value == self.service)
    }

    /// Returns the name that the service has in the swarm.
    pub fn full_name(&self) -> String {
        match self.stack.as_str() {
            "" => self.service.clone(),
            stack => Namespace(stack).qualify(&self.service),
        }
    }
}

/// An address that a service names. It never holds the user, the password or the path of a URL.
#[derive(Clone, Debug)]
pub struct ServiceCall {
    pub caller: ServiceId,
    pub host: String,
    pub port: Option<u16>,
    /// The scheme of a URL. Empty for other addresses.
    pub scheme: String,
    /// The variable, option or directive that has the address. Empty for a plain argument.
    pub setting: String,
    pub source: CallSource,
    pub role: AddressRole,
    pub balancing: Balancing,
    /// Whether the text only looks like an address, as `redis:7` does, and names no known service. An address in an
    /// env file that several services share is a guess too.
    pub is_guess: bool,
    /// The value that contains the address. For a config it is the mount, and for the health check of
    /// an image it is the image.
    pub place: ValueLocation,
    /// The bytes of the host, if a stack file or an env file has them literally.
    pub span: Option<Span>,
    /// Whether no variable supplies a part of the address. One can still supply the password of its URL.
    pub is_literal: bool,
    /// The location of the host in a config.
    pub file: Option<ExternalFileRange>,
    pub resolution: HostResolution,
}

/// A part of a file that is not among the sources of a stack.
#[derive(Clone, Debug)]
pub struct ExternalFileRange {
    /// The absolute path.
    pub path: String,
    /// The one-based line.
    pub line: usize,
    /// The byte range.
    pub range: Range<usize>,
}

/// The kind of text in which an address is written.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CallSource {
    Variable,
    EnvFile,
    /// A word of the entrypoint or the command.
    Command,
    /// A shell script within such a word.
    Script,
    HealthCheck,
    /// The health check of the image or its Dockerfile.
    ImageHealthCheck,
    Config(ConfiguredProgram),
}

impl CallSource {
    /// Returns the name that machine-readable output uses.
    pub fn name(self) -> &'static str {
        match self {
            Self::Variable => "variable",
            Self::EnvFile => "env-file",
            Self::Command | Self::Script => "command",
            Self::HealthCheck | Self::ImageHealthCheck => "health-check",
            Self::Config(_) => "config",
        }
    }

    pub(crate) fn is_health_check(self) -> bool {
        matches!(self, Self::HealthCheck | Self::ImageHealthCheck)
    }
}

/// How a service uses an address.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AddressRole {
    Connect,
    Listen,
    /// The service advertises the address to its peers or clients.
    Advertise,
    /// It only shows or compares the name, or gives it to a browser.
    Public,
}

/// Whether a caller needs to choose among the tasks of a service.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Balancing {
    /// Any task will do.
    Any,
    /// It collects the metrics of each task.
    Scrape,
    /// It sends each client to the same task again.
    Sticky,
}

/// The result of resolving a host name in the caller's containers.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum HostResolution {
    Service(CallTarget),
    /// A loopback address, or the `hostname` of the container.
    Itself,
    /// A domain, an IP address, an entry of `extra_hosts`, or the node.
    Outside,
    /// No service has the name, and no other stack can join the networks of the caller.
    Missing,
    /// No known service has the name, but a stack or a node that we do not see may have it.
    Unseen,
    /// The answer depends on an unknown value, or on name servers other than Docker's.
    Unknown,
}

impl HostResolution {
    /// Returns the name that machine-readable output uses.
    pub fn name(&self) -> &'static str {
        match self {
            Self::Service(target) => match target.answer {
                DnsAnswer::VirtualAddress => "virtual-address",
                DnsAnswer::Tasks => "tasks",
                DnsAnswer::Unknown => "service",
            },
            Self::Itself => "itself",
            Self::Outside => "outside",
            Self::Missing => "missing",
            Self::Unseen | Self::Unknown => "unknown",
        }
    }
}

/// The service that a host names.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CallTarget {
    pub service: ServiceId,
    /// Whether its stack is not that of the caller.
    pub is_in_other_stack: bool,
    pub name: NameKind,
    pub answer: DnsAnswer,
    /// Whether the caller is on a network where the service has this name. `None` if that is unknown.
    pub shares_network: Option<bool>,
    /// The other services that answer the caller under the same name.
    pub others: Vec<ServiceId>,
    /// The name in the swarm of the network that answers, if it is known.
    pub network: Option<String>,
    /// The service of the caller's stack that has the name too, if only other stacks answer.
    pub passed_over: Option<ServiceId>,
}

impl CallTarget {
    /// Returns all services that answer.
    pub fn owners(&self) -> impl Iterator<Item = &ServiceId> {
        std::iter::once(&self.service).chain(&self.others)
    }
}

/// The names under which Docker registers a service.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NameKind {
    /// The key under `services`.
    Short,
    /// The name of the stack, `_`, and the key.
    Full,
    Alias,
    /// The `hostname` of its containers.
    Hostname,
}

/// The addresses that Docker returns for a name of a service.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DnsAnswer {
    /// The one address of the service's load balancer.
    VirtualAddress,
    /// The address of each running, healthy task.
    Tasks,
    /// An unknown value decides.
    Unknown,
}

impl ServiceCall {
    /// Returns an unresolved call for an address that was found in `text`.
    pub(super) fn new(
        caller: ServiceId,
        source: CallSource,
        place: ValueLocation,
        text: &str,
        address: &AddressRanges,
    ) -> Self {
        Self {
            caller,
            host: text[address.host.clone()].to_owned(),
            port: address.port,
            scheme: text[address.scheme.clone()].to_owned(),
            setting: String::new(),
            source,
            role: AddressRole::Connect,
            balancing: Balancing::Any,
            is_guess: address.is_guess,
            place,
            span: None,
            is_literal: true,
            file: None,
            resolution: HostResolution::Unknown,
        }
    }

    /// Whether the caller connects to the address.
    pub(crate) fn is_connection(&self) -> bool {
        self.role == AddressRole::Connect && !self.is_guess
    }

    pub fn target(&self) -> Option<&CallTarget> {
        match &self.resolution {
            HostResolution::Service(target) => Some(target),
            _ => None,
        }
    }

    /// Returns the target if it is the calling service.
    pub fn own_service(&self) -> Option<&CallTarget> {
        self.target().filter(|it| it.service == self.caller)
    }

    /// Whether nginx resolves the host when it starts, and exits if that fails.
    pub(crate) fn stops_nginx(&self) -> bool {
        self.source == CallSource::Config(ConfiguredProgram::Nginx)
            && !matches!(&*self.setting, "resolve" | "set")
    }

    /// Whether the host is `localhost` or an address that means the same.
    pub fn is_loopback(&self) -> bool {
        self.host.eq_ignore_ascii_case("localhost")
            || self.host.parse::<std::net::Ipv4Addr>().is_ok_and(|it| it.is_loopback())
    }

    /// Whether the name of the setting contains one of the words, which are in upper case.
    pub(crate) fn setting_has(&self, words: &[&str]) -> bool {
        let setting = self.setting.to_ascii_uppercase();
        words.iter().any(|it| setting.contains(it))
    }

    /// Returns the bytes of the host that are the key of the target, if they mean no other service.
    pub fn service_name_span(&self) -> Option<Span> {
        let target = self.target().filter(|it| it.others.is_empty())?;
        let prefix = match target.name {
            NameKind::Short => 0,
            NameKind::Full => target.service.stack.len() + 1,
            NameKind::Alias | NameKind::Hostname => return None,
        };
        let start = prefix + if self.host.starts_with(TASKS) { TASKS.len() } else { 0 };
        Some(self.span?.part(start, start + target.service.service.len()))
    }
}

/// The prefix of the names that resolve to the tasks of a service.
pub const TASKS: &str = "tasks.";
