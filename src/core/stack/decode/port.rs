//! Decodes a service's `ports`, in short and long syntax.

use std::ops::Range;

use crate::source::{SourceMapping, Span, Spanned, ValueLocation};
use crate::stack::decode::fields::scalar_text;
use crate::stack::decode::number::type_name;
use crate::stack::decode::{FieldsToDecode, StackDecoder};
use crate::stack::fact::StackProblemDetails;
use crate::stack::fault::Undecodable;
use crate::stack::model::Port;
use crate::stack::placeholder;
use crate::value::port;
use crate::yaml::{Node, Value};

/// The stand-in for a port number that only the deploy knows.
const UNKNOWN_NUMBER: u32 = 1;

impl StackDecoder<'_> {
    /// Decodes a service's `ports`, in long syntax or in short syntax such as `8080:80`.
    pub(super) fn ports(&mut self, of: &FieldsToDecode) -> Vec<Port> {
        let items = of.get("ports").and_then(Node::as_list).unwrap_or_default();
        let mut found = Vec::with_capacity(items.len());
        for (at, item) in items.iter().enumerate() {
            match &item.value {
                Value::Map(_) => found.extend(self.long_port(item, at)),
                Value::Int(_) | Value::Text(_) => self.short_port(item, &mut found),
                // The schema takes these for numbers or strings, but Docker's decoder refuses their Go types.
                Value::Float(_) | Value::Uint(_) | Value::Timestamp(_) => {
                    let found = type_name(&item.value).to_owned();
                    let fact = StackProblemDetails::Undecodable { found, fault: Undecodable::Port };
                    self.refuse(fact, item.place, "Ports");
                }
                // Any other type is left to the schema check.
                _ => {}
            }
        }
        found
    }

    fn long_port(&mut self, item: &Node, at: usize) -> Option<Port> {
        let of = &FieldsToDecode::of(item, format!("Ports[{at}]"))?;
        Some(Port {
            place: item.place,
            mode: self.text(of, "mode", "Mode"),
            target: self.unsigned32(of, "target", "Target"),
            published: self.unsigned32(of, "published", "Published"),
            protocol: self.text(of, "protocol", "Protocol"),
            short: false,
        })
    }

    /// Decodes a short port with a part that only the deploy knows, such as `${PORT}:80`. The usual parser
    /// would reject that text, but rules can still use the other parts: here, the target 80 and the protocol
    /// TCP.
    ///
    /// `place` is the source location of `text`, and marks it as unknown. A known number or protocol loses that mark.
    fn unknown_port(&self, text: &str, place: ValueLocation) -> Port {
        let placeholders = &self.unknown.names;
        // A variable by itself, as in `${PORTS}`, can supply all parts.
        let is_one_variable = placeholders.is_single_placeholder(text);
        let (numbers, protocol) = text.split_once('/').unwrap_or((text, "tcp"));

        // Read from the right, because the address and the published port are optional.
        let mut parts = numbers.rsplit(':');
        let target = parts.next().unwrap_or_default();
        let known_place =
            ValueLocation { written: SourceMapping::Interpolated { unset: false }, ..place };
        let published = match parts.next() {
            Some(published) if !published.is_empty() => {
                let end = numbers.len() - target.len() - ":".len();
                self.port_number(text, end - published.len()..end, place)
            }
            _ if is_one_variable => Spanned::new(UNKNOWN_NUMBER, place),
            // A published port of 0 means that Swarm picks one.
            _ => Spanned::new(0, known_place),
        };
        let target = self.port_number(text, numbers.len() - target.len()..numbers.len(), place);

        // `tcp` stands in for an unknown protocol.
        let protocol_place =
            if is_one_variable || placeholders.occur_in(protocol) { place } else { known_place };
        let protocol = placeholder::replace(protocol, "tcp").to_ascii_lowercase();

        Port {
            place,
            mode: Some(Spanned::new("ingress".to_owned(), known_place)),
            target: Some(target),
            published: Some(published),
            protocol: Some(Spanned::new(protocol, protocol_place)),
            short: true,
        }
    }

    /// Decodes the number at `range` in a partly unknown short port such as `${PORT}:80`, whose source location is
    /// `place`. A part that is no number gets a stand-in, and stays marked as unknown.
    fn port_number(&self, text: &str, range: Range<usize>, place: ValueLocation) -> Spanned<u32> {
        let Ok(number) = text[range.clone()].parse::<u32>() else {
            return Spanned::new(UNKNOWN_NUMBER, place);
        };
        // A finding at an unknown value is discarded, so a known number gets a place of its own.
        let span = self.written_part(text, range, place).unwrap_or(place.span);
        let written = SourceMapping::Interpolated { unset: false };
        Spanned::new(number, ValueLocation { span, written, ..place })
    }

    /// Returns where the `range` of a short port's `text` is written, if all that follows or precedes it is written as
    /// it is in `text`.
    fn written_part(&self, text: &str, range: Range<usize>, place: ValueLocation) -> Option<Span> {
        const QUOTES: [char; 2] = ['"', '\''];

        let written = self.sources.get(place.span.source).text.get(place.span.range())?;
        let from_end = written.trim_end_matches(QUOTES).strip_suffix(&text[range.start..]);
        let start = from_end.map(str::len).or_else(|| {
            let after = written.trim_start_matches(QUOTES).strip_prefix(&text[..range.end])?;
            Some(written.len() - after.len() - range.len())
        })?;
        Some(place.span.part(start, start + range.len()))
    }

    /// Reports that Swarm ignores the address of a short port with an unknown part, such as `127.0.0.1:${PORT}:80`.
    fn note_known_address(&mut self, text: &str, place: ValueLocation) {
        // The number 1 stands in for each unknown part, so that the port can be parsed.
        let short = port::read_as(&placeholder::replace(text, "1"), self.environment.release());
        let Some(address) = short.ok().and_then(|it| it.ignored_address) else { return };

        // If the text doesn't start with that address, a stand-in is a part of it. An IPv6 address follows a bracket.
        if text.trim_start_matches('[').starts_with(address.text.as_str()) {
            // Mark the place as known, or the problem would be blamed on the variable and set aside.
            let place =
                ValueLocation { written: SourceMapping::Interpolated { unset: false }, ..place };
            self.note(
                StackProblemDetails::PortAddressIgnored {
                    address: address.text,
                    warnings: Vec::new(),
                },
                place,
            );
        }
    }

    /// Decodes an item such as `8080:80/tcp`, and adds one port to `found` for each number of its range.
    ///
    /// The short syntax always publishes through the routing mesh, so the mode is `ingress`. Swarm ignores an
    /// address, as in `127.0.0.1:80:80`, and publishes on all interfaces, which is reported.
    fn short_port(&mut self, item: &Node, found: &mut Vec<Port>) {
        let Some(text) = scalar_text(item) else { return };
        // The item has a variable that only the deploy knows, as in `${PORT}:80`.
        if self.is_unknown(item.place) {
            self.note_known_address(&text, item.place);
            found.push(self.unknown_port(&text, item.place));
            return;
        }

        // Schema validation has already reported an invalid port.
        let Ok(short) = port::read_as(&text, self.environment.release()) else { return };
        if let Some(address) = &short.ignored_address {
            let place = item.place.inner(&address.range);
            let address = address.text.clone();
            let warnings = short.warnings.clone();
            self.note(StackProblemDetails::PortAddressIgnored { address, warnings }, place);
        }

        for port in short.ports {
            let target = item.place.inner(&short.target_range);
            let published = short.published_range.as_ref().map(|it| item.place.inner(it));
            let published = published.unwrap_or(item.place);
            let word = |value: &str| Some(Spanned::new(value.to_owned(), item.place));
            found.push(Port {
                place: item.place,
                mode: word("ingress"),
                target: Some(Spanned::new(port.target.into(), target)),
                published: Some(Spanned::new(port.published.into(), published)),
                protocol: word(port.protocol.as_str()),
                short: true,
            });
        }
    }
}
