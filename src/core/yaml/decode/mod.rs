//! Converts the node graph into the typed tree. Resolves aliases and merge keys, and records the
//! errors that go-yaml reports at this stage.
//!
//! Start with the method `node`. `merge` finds the *bases* of each mapping, which are the mappings that its
//! `<<` names. `mapping` combines their entries, and `duplicate` finds repeated keys. `route` follows
//! aliases, and limits how far they expand. `in_order` replaces `mapping` for clients that accept repeated keys.

mod duplicate;
mod in_order;
mod mapping;
mod merge;
mod route;

pub(super) use route::MAX_REPEATED;

use std::collections::BTreeMap;

use base64::Engine;
use base64::alphabet::STANDARD;
use base64::engine::{GeneralPurpose, GeneralPurposeConfig};

use crate::source::{SourceId, SourceMapping, Span, ValueLocation};
use crate::yaml::depth;
use crate::yaml::graph::{GraphNodeId, GraphNodeShape, NONE, NodeGraph};
use crate::yaml::node::{Node, Value};
use crate::yaml::piece::ScalarStyle;
use crate::yaml::resolve;
use crate::yaml::{Duplicate, Error, RepeatedKeys};
use merge::MergeKey;
use route::{AliasCopies, AliasPath};

/// The maximum number of errors that are recorded.
const MAX_ERRORS: usize = 1000;

/// Go's standard base64, which ignores trailing bits.
const BASE64: GeneralPurpose = GeneralPurpose::new(
    &STANDARD,
    GeneralPurposeConfig::new().with_decode_allow_trailing_bits(true),
);

/// The result of decoding a graph.
#[derive(Debug, Default)]
pub(super) struct Decoded {
    pub(super) root: Node,
    /// The errors, in the order in which go-yaml finds them.
    pub(super) errors: Vec<Error>,
    /// The location of the first error beyond [`MAX_ERRORS`], and the number of such errors.
    pub(super) more: Option<(Span, usize)>,
    pub(super) duplicates: Vec<Duplicate>,
    /// The lines of go-yaml's error about duplicate keys.
    pub(super) refusals: Vec<String>,
}

/// Decodes `graph` into a typed tree.
pub(super) fn decode(graph: &NodeGraph, source: SourceId, repeated_keys: RepeatedKeys) -> Decoded {
    let merges = merge::merges(graph);
    let mut decoder = YamlDecoder {
        graph,
        source,
        repeated_keys,
        found: Decoded::default(),
        merges: &merges,
        copies: AliasCopies::default(),
        deepest: depth::most(),
        too_deep: false,
    };

    if let Some(root) = graph.root {
        decoder.found.root = decoder.node(root, AliasPath::default());
    }
    decoder.found
}

struct YamlDecoder<'g, 't> {
    graph: &'g NodeGraph<'t>,
    source: SourceId,
    repeated_keys: RepeatedKeys,
    found: Decoded,
    /// The merge keys, by their mapping.
    merges: &'g BTreeMap<GraphNodeId, MergeKey>,
    copies: AliasCopies,
    deepest: u32,
    too_deep: bool,
}

impl YamlDecoder<'_, '_> {
    fn span(&self, id: GraphNodeId) -> Span {
        let node = self.graph.node(id);
        Span::new(self.source, node.start as usize, node.end as usize)
    }

    /// Converts the graph node `id` into a typed node, with a copy of the anchor's value for each alias.
    /// `route` records the aliases that lead here. A node that is too deep, or an alias that can't be
    /// followed, becomes null.
    fn node(&mut self, id: GraphNodeId, route: AliasPath) -> Node {
        // Nested aliases can expand exponentially, so every node counts toward a limit.
        self.charge_node(route);
        let mut place =
            ValueLocation { span: self.span(id), via: route.via, written: SourceMapping::Encoded };
        if self.is_too_deep(id, route) {
            return Node::new(Value::Null, place);
        }

        let value = match self.graph.node(id).shape {
            GraphNodeShape::Alias { .. } => match self.jump(id, route) {
                Some((target, route)) => return self.node(target, route),
                None => Value::Null,
            },
            GraphNodeShape::Scalar { verbatim, .. } => {
                place.written = verbatim.map_or(SourceMapping::Encoded, SourceMapping::Verbatim);
                self.scalar(id, route)
            }
            GraphNodeShape::List { len, .. } => {
                let mut items = Vec::with_capacity(len as usize);
                for item in self.graph.children(id) {
                    items.push(self.node(item, route.deeper()));
                }
                Value::List(items)
            }
            // Before version 28, Docker accepts repeated keys, and applies entries and merge keys from top to bottom.
            GraphNodeShape::Map { .. } if self.repeated_keys != RepeatedKeys::Rejected => {
                Value::Map(self.mapping_in_order(id, route))
            }
            // `len` counts both keys and values.
            GraphNodeShape::Map { len, .. } => {
                Value::Map(self.mapping(id, len as usize / 2, route))
            }
        };

        Node::new(value, place)
    }

    /// Reports a go-yaml error, but shows the clearer `message` to the user.
    fn report_as(
        &mut self,
        id: GraphNodeId,
        route: AliasPath,
        message: &str,
        problem: String,
        help: &str,
    ) {
        if let Some(error) = self.report(id, route, problem, help) {
            *error = error.clone().with_message(message);
        }
    }

    /// Records go-yaml's error `problem` for the node `id`, and returns it so that the caller can amend it. Returns
    /// `None` if it is not listed. Errors beyond `MAX_ERRORS` are only counted.
    fn report(
        &mut self,
        id: GraphNodeId,
        route: AliasPath,
        problem: String,
        help: &str,
    ) -> Option<&mut Error> {
        // The node is inside a mapping with duplicate keys, whose content Docker doesn't decode.
        if route.is_muted {
            return None;
        }
        let span = self.span(id);
        if self.found.errors.len() >= MAX_ERRORS {
            let (_, count) = self.found.more.get_or_insert((span, 0));
            *count += 1;
            return None;
        }
        self.found.errors.push(Error::from_go_yaml(span, problem, Some(help.to_owned())));
        self.found.errors.last_mut()
    }

    /// Returns whether a node is beyond the limit on depth, and reports the first such node.
    fn is_too_deep(&mut self, id: GraphNodeId, route: AliasPath) -> bool {
        let is_beyond = route.depth > self.deepest;
        if is_beyond && !self.too_deep {
            self.too_deep = true;
            let message = format!("the file has more than {} levels", self.deepest);
            let help =
                "use fewer levels; swarm-plan ignores deeper ones, but Docker might accept them";
            self.found.errors.push(Error::parser_limit(self.span(id), message, help));
        }
        is_beyond
    }

    /// Gives a scalar the type that its tag asks for, or that its plain text implies. Reports a tag that does not fit.
    ///
    /// For example, a plain `80` is a number, whereas `"80"` and `!!str 80` are strings. `!!int abc` is an error.
    /// `route` has the aliases that lead here.
    fn scalar(&mut self, id: GraphNodeId, route: AliasPath) -> Value {
        let node = self.graph.node(id);
        let GraphNodeShape::Scalar { text, style, .. } = &node.shape else { return Value::Null };
        // Aliases can copy a long text many times, so its size counts toward a limit.
        self.charge_text(text, route);

        match node.tag.as_deref() {
            None if *style == ScalarStyle::Plain => resolve::plain(text),
            Some(resolve::BINARY) => {
                let packed = text.replace(['\r', '\n'], "");
                let Ok(bytes) = BASE64.decode(packed) else {
                    let problem = "!!binary value contains invalid base64 data".to_owned();
                    self.report(id, route, problem, "write valid base64, or remove the tag");
                    return Value::Null;
                };
                Value::Text(String::from_utf8_lossy(&bytes).into_owned())
            }
            Some(tag) if resolve::converts(tag) => {
                resolve::tagged(tag, text).unwrap_or_else(|actual_tag| {
                    let problem = format!("cannot decode {actual_tag} `{text}` as a {tag}");
                    let help = "remove the tag, or write a value that fits it";
                    // The message quotes the value, which may be a secret.
                    if let Some(error) = self.report(id, route, problem, help) {
                        error.repeats_value = true;
                    }
                    Value::Text(text.to_string())
                })
            }
            _ => Value::Text(text.to_string()),
        }
    }

    /// Returns the explicit or implied tag of a node.
    fn tag(&self, id: GraphNodeId) -> &str {
        let node = self.graph.node(id);
        match (&node.tag, &node.shape) {
            (Some(tag), _) => tag,
            (None, GraphNodeShape::Scalar { text, style: ScalarStyle::Plain, .. }) => {
                resolve::plain_tag(text)
            }
            (None, GraphNodeShape::Scalar { .. }) => resolve::TEXT,
            (None, GraphNodeShape::List { .. }) => "!!seq",
            (None, GraphNodeShape::Map { .. }) => "!!map",
            (None, GraphNodeShape::Alias { target: NONE, .. }) => resolve::NULL,
            (None, &GraphNodeShape::Alias { target, .. }) => self.tag(target),
        }
    }
}
