//! The short syntax of `ports`: `[[IP:]HOST:]TARGET[/PROTOCOL]`, with ranges.

use std::fmt;
use std::net::IpAddr;
use std::ops::{Range, RangeInclusive};

use crate::value::release::Release;
use crate::value::{Misfit, Part};

#[expect(deprecated, reason = "part of the released API")]
pub use crate::compat::parse_port as parse;

/// The transport protocol of a port.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Protocol {
    #[default]
    Tcp,
    Udp,
    Sctp,
}

impl Protocol {
    /// The protocol's name in lower case.
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Tcp => "tcp",
            Self::Udp => "udp",
            Self::Sctp => "sctp",
        }
    }
}

impl fmt::Display for Protocol {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.as_str())
    }
}

/// One port of a service.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Port {
    pub protocol: Protocol,
    /// The port in the container.
    pub target: u16,
    /// The port on the nodes. If it is 0, Swarm chooses one.
    pub published: u16,
}

/// The ports that one short-syntax item expands to.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Ports {
    /// The ports in Docker's order, which sorts targets as strings: 10, 11, 9.
    pub ports: Vec<Port>,
    /// The host address, if Docker warns about it. Swarm ignores the address.
    pub ignored_address: Option<Part>,
    /// Docker's warnings about the address.
    pub warnings: Vec<String>,
    /// The byte range of the published port or port range.
    pub published_range: Option<Range<usize>>,
    /// The byte range of the target port or port range.
    pub target_range: Range<usize>,
}

/// The reason why a port is invalid.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum Reason {
    #[error("no port specified: {text}<empty>")]
    NoPort { text: String },
    #[error("invalid containerPort: {text}")]
    Target { text: String },
    #[error("invalid hostPort: {text}")]
    Published { text: String },
    /// The two port ranges have different lengths.
    #[error("invalid ranges specified for container and host Ports: {targets} and {published}")]
    Ranges { targets: String, published: String },
    #[error("invalid proto: {name}")]
    Protocol { name: String },
    #[error("invalid IP address: {text}")]
    Address { text: String },
    /// The brackets around the address are malformed.
    #[error("invalid IP address {text}: address {text}:: {fault}")]
    Brackets { text: String, fault: &'static str },
}

/// Reads one item, such as `8080:80/udp` (`nat.ParsePortSpec` of go-connections).
///
/// Errors match those of `docker run --publish`. For a stack, Docker reports only that the item
/// does not match the format.
pub fn read(text: &str) -> Result<Ports, Misfit<Reason>> {
    read_as(text, Release::default())
}

/// Like [`read`], but with the behavior of a specific client release.
pub fn read_as(text: &str, release: Release) -> Result<Ports, Misfit<Reason>> {
    let (target, before) = last_section(text, text.len());
    let (host, address) = match before {
        Some(end) => {
            let (host, before) = last_section(text, end);
            (Some(host).filter(|it| !it.is_empty()), before.map(|end| Part::of(text, 0..end)))
        }
        None => (None, None),
    };
    let ip = match address.as_ref().filter(|it| !it.text.is_empty()) {
        Some(part) => parse_address(part)?,
        None => None,
    };
    let at = |range: Range<usize>| text.get(range).unwrap_or_default();
    let (target, protocol) = split_protocol(text, target, release);
    if target.is_empty() {
        return Err(Misfit::new(Reason::NoPort { text: text.to_owned() }, target));
    }
    let targets = parse_range(at(target.clone()), release).ok_or_else(|| {
        Misfit::new(Reason::Target { text: at(target.clone()).to_owned() }, target.clone())
    })?;
    let hosts = match &host {
        Some(host) => Some(parse_range(at(host.clone()), release).ok_or_else(|| {
            Misfit::new(Reason::Published { text: at(host.clone()).to_owned() }, host.clone())
        })?),
        None => None,
    };
    if let (Some(host), Some(hosts)) = (&host, &hosts)
        && hosts.len() != targets.len()
        && targets.len() > 1
    {
        let (targets, published) = (at(target.clone()).to_owned(), at(host.clone()).to_owned());
        let reason = Reason::Ranges { targets, published };
        return Err(Misfit::new(reason, host.start..target.end));
    }
    let name = at(protocol.clone());
    let Some(protocol) = parse_protocol(name) else {
        return Err(Misfit::new(Reason::Protocol { name: name.to_owned() }, protocol));
    };
    let ports = combine(protocol, &targets, hosts.as_ref());
    let ignored = ip.filter(|it| !it.address.to_canonical().is_unspecified());
    let warnings = ignored.as_ref().map(|it| it.warnings(protocol, &targets, hosts.as_ref()));
    Ok(Ports {
        ports,
        ignored_address: address.filter(|_| ignored.is_some()),
        warnings: warnings.unwrap_or_default(),
        published_range: host,
        target_range: target,
    })
}

/// Returns the range after the last colon before `end`, and the offset of that colon.
fn last_section(text: &str, end: usize) -> (Range<usize>, Option<usize>) {
    match text.get(..end).and_then(|it| it.rfind(':')) {
        Some(colon) => (colon + 1..end, Some(colon)),
        None => (0..end, None),
    }
}

/// Splits a section into ports and protocol at the first slash. Client 28 ignores everything from a
/// second slash on, while client 29 treats it as part of the protocol.
fn split_protocol(
    text: &str,
    range: Range<usize>,
    release: Release,
) -> (Range<usize>, Range<usize>) {
    let section = text.get(range.clone()).unwrap_or_default();
    let mut slashes = section.match_indices('/').map(|(at, _)| range.start + at);
    let Some(first) = slashes.next() else { return (range.clone(), range.end..range.end) };
    {
        let second = slashes.next().filter(|_| release == Release::V28);
        (range.start..first, first + 1..second.unwrap_or(range.end))
    }
}

fn parse_protocol(name: &str) -> Option<Protocol> {
    let all = [Protocol::Tcp, Protocol::Udp, Protocol::Sctp];
    let known = all.into_iter().find(|it| name.eq_ignore_ascii_case(it.as_str()));
    if name.is_empty() { Some(Protocol::Tcp) } else { known }
}

/// `A` or `A-B`; client 28 ignores a third part.
fn parse_range(text: &str, release: Release) -> Option<RangeInclusive<u16>> {
    let mut parts = text.split('-').map(|it| parse_port(it, release));
    let first = parts.next()??;
    let last = parts.next().unwrap_or(Some(first))?;
    let is_read = release == Release::V28 || parts.next().is_none();
    (first <= last && is_read).then_some(first..=last)
}

/// Client 29 accepts a leading `+`, as Rust's parser does.
fn parse_port(text: &str, release: Release) -> Option<u16> {
    if release == Release::V28 && text.starts_with('+') { None } else { text.parse().ok() }
}

fn combine(
    protocol: Protocol,
    targets: &RangeInclusive<u16>,
    hosts: Option<&RangeInclusive<u16>>,
) -> Vec<Port> {
    let Some(hosts) = hosts else {
        let port = |target| Port { protocol, target, published: 0 };
        return sorted(targets.clone().map(port).collect());
    };
    if targets.len() == 1 {
        let target = *targets.start();
        return hosts.clone().map(|published| Port { protocol, target, published }).collect();
    }
    let pairs = targets.clone().zip(hosts.clone());
    sorted(pairs.map(|(target, published)| Port { protocol, target, published }).collect())
}

/// Docker sorts the targets as strings.
fn sorted(mut ports: Vec<Port>) -> Vec<Port> {
    ports.sort_by_cached_key(|it| it.target.to_string());
    ports
}

struct Address {
    text: String,
    address: IpAddr,
}

impl Address {
    fn warnings(
        &self,
        protocol: Protocol,
        targets: &RangeInclusive<u16>,
        hosts: Option<&RangeInclusive<u16>>,
    ) -> Vec<String> {
        let ip =
            if self.text.contains(':') { format!("[{}]", self.text) } else { self.text.clone() };
        let warning = |host: &str, target: u16| {
            format!(
                "ignoring IP-address ({ip}:{host}:{target}/{protocol}) service will listen on '0.0.0.0'"
            )
        };
        match hosts {
            Some(hosts) if targets.len() == 1 && hosts.len() > 1 => {
                vec![warning(&format!("{}-{}", hosts.start(), hosts.end()), *targets.start())]
            }
            _ => combine(protocol, targets, hosts)
                .into_iter()
                .map(|port| {
                    let host = hosts.map(|_| port.published.to_string()).unwrap_or_default();
                    warning(&host, port.target)
                })
                .collect(),
        }
    }
}

fn parse_address(part: &Part) -> Result<Option<Address>, Misfit<Reason>> {
    let written = part.text.as_str();
    let text = if written.starts_with('[') {
        without_brackets(written).map_err(|reason| {
            let reason = Reason::Brackets { text: written.to_owned(), fault: reason };
            Misfit::new(reason, part.range.clone())
        })?
    } else {
        written
    };
    if text.is_empty() {
        return Ok(None);
    }
    match text.parse() {
        Ok(address) => Ok(Some(Address { text: text.to_owned(), address })),
        Err(_) => Err(Misfit::new(Reason::Address { text: text.to_owned() }, part.range.clone())),
    }
}

/// Applies Go's `net.SplitHostPort` to `text` followed by a colon.
fn without_brackets(text: &str) -> Result<&str, &'static str> {
    let Some((host, rest)) = text.get(1..).and_then(|it| it.split_once(']')) else {
        return Err("missing ']' in address");
    };
    match rest {
        "" if host.contains('[') => Err("unexpected '[' in address"),
        "" => Ok(host),
        _ if rest.starts_with(':') => Err("too many colons in address"),
        _ => Err("missing port in address"),
    }
}

#[cfg(test)]
mod tests;
