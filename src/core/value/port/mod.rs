//! The short syntax of `ports`: `[[IP:]HOST:]TARGET[/PROTOCOL]`, with ranges.

use std::fmt;
use std::net::IpAddr;
use std::ops::{Range, RangeInclusive};

use crate::value::release::Release;
use crate::value::{Part, ValueParseError};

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

/// Reads one item, such as `8080:80/udp`.
///
/// Errors match those of `docker run --publish`. For a stack, Docker reports only that the item
/// does not match the format.
pub fn read(text: &str) -> Result<Ports, ValueParseError<Reason>> {
    read_as(text, Release::default())
}

/// Parses a port in short syntax, such as `127.0.0.1:8080-8081:80-81/udp`, as the client `release` does.
/// Ranges are expanded into single ports.
pub fn read_as(text: &str, release: Release) -> Result<Ports, ValueParseError<Reason>> {
    let fields = Fields::of(text, release);
    let address = fields.address()?;
    let (targets, published) = fields.numbers(release)?;
    let protocol = fields.protocol()?;

    let mut ports = expand(protocol, targets.clone(), published.clone());
    // Docker sorts the target ports as text, so 10 comes before 9.
    ports.sort_by_cached_key(|it| it.target.to_string());

    // Swarm ignores an address, and Docker warns about that once for each target port.
    let warnings = address.map_or_else(Vec::new, |address| {
        let warn = |published: &str, target| warning(address, published, target, protocol);
        match &published {
            None => ports.iter().map(|it| warn("", it.target)).collect(),
            // `8000-8010:80` has only one target, so its one warning names the whole range.
            Some(range) if range.len() > targets.len() => {
                vec![warn(&format!("{}-{}", range.start(), range.end()), *targets.start())]
            }
            Some(_) => ports.iter().map(|it| warn(&it.published.to_string(), it.target)).collect(),
        }
    });

    Ok(Ports {
        ports,
        ignored_address: address.map(|_| Part::of(text, fields.address.clone())),
        warnings,
        published_range: published.map(|_| fields.published),
        target_range: fields.target,
    })
}

/// The numbers of a port range, or the one number of a port.
type Numbers = RangeInclusive<u16>;

/// The byte ranges of an item's fields. An absent field is empty.
struct Fields<'a> {
    text: &'a str,
    address: Range<usize>,
    published: Range<usize>,
    target: Range<usize>,
    protocol: Range<usize>,
}

impl<'a> Fields<'a> {
    /// Splits a port in the short syntax, `[[ADDRESS:]PUBLISHED:]TARGET[/PROTOCOL]`, into the byte ranges of its
    /// fields, as this `release` of the Docker client does. An absent field is empty.
    fn of(text: &'a str, release: Release) -> Self {
        // Only the address can contain colons, so the fields are counted from the right.
        let cut_last = |end: usize| match text[..end].rfind(':') {
            Some(colon) => (colon, colon + 1..end),
            None => (0, 0..end),
        };
        let cut_at_slash = |it: Range<usize>| match text[it.clone()].find('/') {
            Some(slash) => (it.start..it.start + slash, it.start + slash + 1..it.end),
            None => (it.clone(), it.end..it.end),
        };

        let (end, last) = cut_last(text.len());
        let (end, published) = cut_last(end);
        let (target, rest) = cut_at_slash(last);
        // Docker 28 reads `80/tcp/udp` as `80/tcp`. Docker 29 takes `tcp/udp` as the protocol, and later refuses it.
        let protocol = match release {
            Release::V28 => {
                let (protocol, _ignored) = cut_at_slash(rest);
                protocol
            }
            Release::V29 => rest,
        };
        Self { text, address: 0..end, published, target, protocol }
    }

    fn get(&self, field: &Range<usize>) -> &'a str {
        &self.text[field.clone()]
    }

    /// Returns the address without its brackets, or `None` if it is absent or means all addresses.
    fn address(&self) -> Result<Option<&'a str>, ValueParseError<Reason>> {
        let misfit = |reason| ValueParseError::new(reason, self.address.clone());
        let written = self.get(&self.address);
        let bare = without_brackets(written)
            .map_err(|fault| misfit(Reason::Brackets { text: written.to_owned(), fault }))?;
        match bare.parse::<IpAddr>() {
            Ok(it) => Ok((!it.to_canonical().is_unspecified()).then_some(bare)),
            Err(_) if bare.is_empty() => Ok(None),
            Err(_) => Err(misfit(Reason::Address { text: bare.to_owned() })),
        }
    }

    /// Returns the target ports, and the published ports if there are any.
    ///
    /// For `8080-8081:80-81`, these are the ranges `80..=81` and `8080..=8081`. A single port is a range of one.
    /// The client's `release` decides which spellings of a number are valid.
    fn numbers(
        &self,
        release: Release,
    ) -> Result<(Numbers, Option<Numbers>), ValueParseError<Reason>> {
        let target = self.get(&self.target);
        let published = self.get(&self.published);
        let Some(targets) = read_numbers(target, release) else {
            let reason = match target {
                "" => Reason::NoPort { text: self.text.to_owned() },
                _ => Reason::Target { text: target.to_owned() },
            };
            return Err(ValueParseError::new(reason, self.target.clone()));
        };

        match read_numbers(published, release) {
            None if !published.is_empty() => {
                let reason = Reason::Published { text: published.to_owned() };
                Err(ValueParseError::new(reason, self.published.clone()))
            }
            // A range of targets needs a published range of the same length.
            Some(numbers) if targets.len() > 1 && targets.len() != numbers.len() => {
                let reason =
                    Reason::Ranges { targets: target.to_owned(), published: published.to_owned() };
                Err(ValueParseError::new(reason, self.published.start..self.target.end))
            }
            numbers => Ok((targets, numbers)),
        }
    }

    fn protocol(&self) -> Result<Protocol, ValueParseError<Reason>> {
        let name = self.get(&self.protocol);
        match name.to_ascii_lowercase().as_str() {
            "" | "tcp" => Ok(Protocol::Tcp),
            "udp" => Ok(Protocol::Udp),
            "sctp" => Ok(Protocol::Sctp),
            _ => Err(ValueParseError::new(
                Reason::Protocol { name: name.to_owned() },
                self.protocol.clone(),
            )),
        }
    }
}

/// Removes the brackets around an address, if it has any. The error is Docker's text for the fault.
fn without_brackets(address: &str) -> Result<&str, &'static str> {
    let Some(rest) = address.strip_prefix('[') else { return Ok(address) };
    match rest.split_once(']') {
        Some((inside, "")) if inside.contains('[') => Err("unexpected '[' in address"),
        Some((inside, "")) => Ok(inside),
        Some((_, after)) if after.starts_with(':') => Err("too many colons in address"),
        Some(_) => Err("missing port in address"),
        None => Err("missing ']' in address"),
    }
}

/// Reads `80` or `80-82`. Client 28 ignores a third number, and only client 29 allows a plus sign.
fn read_numbers(text: &str, release: Release) -> Option<Numbers> {
    let ends: Vec<&str> = match release {
        Release::V28 => text.split('-').take(2).collect(),
        Release::V29 => text.splitn(2, '-').collect(),
    };
    if release == Release::V28 && ends.iter().any(|it| it.starts_with('+')) {
        return None;
    }
    let numbers: Numbers = ends.first()?.parse().ok()?..=ends.last()?.parse().ok()?;
    (!numbers.is_empty()).then_some(numbers)
}

/// Pairs the targets with the published ports. A single target is repeated for each of them.
fn expand(protocol: Protocol, targets: Numbers, published: Option<Numbers>) -> Vec<Port> {
    let port = |(target, published)| Port { protocol, target, published };
    match published {
        Some(published) => targets.cycle().zip(published).map(port).collect(),
        None => targets.map(|it| port((it, 0))).collect(),
    }
}

/// Returns Docker's warning that it ignores `address`, which is given without brackets.
fn warning(address: &str, published: &str, target: u16, protocol: Protocol) -> String {
    let (open, close) = if address.contains(':') { ("[", "]") } else { ("", "") };
    format!(
        "ignoring IP-address ({open}{address}{close}:{published}:{target}/{protocol}) \
         service will listen on '0.0.0.0'"
    )
}

#[cfg(test)]
mod tests;
