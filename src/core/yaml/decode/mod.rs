//! Converts the node graph into the typed tree. Resolves aliases and merge keys, and records the
//! errors that go-yaml reports at this stage.

mod duplicate;
mod merge;

use base64::Engine;
use base64::alphabet::STANDARD;
use base64::engine::{GeneralPurpose, GeneralPurposeConfig};

use crate::source::{Place, SourceId, Span, Written};
use crate::yaml::depth;
use crate::yaml::graph::{Graph, Id, NONE, Shape};
use crate::yaml::node::{Entry, Key, Map, Node, Value};
use crate::yaml::piece::Style;
use crate::yaml::resolve;
use crate::yaml::{Duplicate, Error, syntax};
use merge::SeenKeys;

/// The maximum number of string bytes that aliases may duplicate.
const MAX_REPEATED: usize = 16 << 20;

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
pub(super) fn decode(graph: &Graph, source: SourceId) -> Decoded {
    let mut decoder = Decoder {
        graph,
        source,
        found: Decoded::default(),
        decodes: 1,
        alias_decodes: 0,
        repeated: 0,
        followed: Vec::new(),
        exhausted: false,
        muted: false,
        deepest: depth::most(),
        too_deep: false,
    };
    if let Some(root) = graph.root {
        decoder.found.root = decoder.node(root, None, 0);
    }
    decoder.found
}

struct Decoder<'g, 't> {
    graph: &'g Graph<'t>,
    source: SourceId,
    found: Decoded,
    /// The number of decoded nodes. `alias_decodes` counts those reached through an alias.
    decodes: u64,
    alias_decodes: u64,
    /// The number of string bytes copied because of aliases.
    repeated: usize,
    /// The aliases that are being resolved, outermost first.
    followed: Vec<Id>,
    /// Whether an alias limit was exceeded. No further aliases are resolved.
    exhausted: bool,
    /// Whether errors are suppressed, because go-yaml does not look inside a mapping with duplicate
    /// keys.
    muted: bool,
    deepest: u32,
    too_deep: bool,
}

impl Decoder<'_, '_> {
    fn span(&self, id: Id) -> Span {
        let node = self.graph.node(id);
        Span::new(self.source, node.start as usize, node.end as usize)
    }

    /// Decodes a node. `via` is the alias or merge key through which it was reached.
    fn node(&mut self, id: Id, via: Option<Span>, depth: u32) -> Node {
        self.count(id);
        let place = Place { span: self.span(id), via, written: Written::Encoded };
        if depth > self.deepest {
            self.report_depth(id);
            return Node::new(Value::Null, place);
        }
        let value = match &self.graph.node(id).shape {
            Shape::Alias { .. } => return self.follow(id, via, depth),
            Shape::Scalar { verbatim, .. } => {
                let written = verbatim.map_or(Written::Encoded, Written::Verbatim);
                return Node::new(self.scalar(id), Place { written, ..place });
            }
            &Shape::List { first, len, .. } => {
                let mut items = Vec::with_capacity(len as usize);
                let mut next = first;
                while next != NONE {
                    items.push(self.node(next, via, depth + 1));
                    next = self.graph.node(next).next;
                }
                Value::List(items)
            }
            &Shape::Map { len, .. } => {
                let mut map = Map { entries: Vec::with_capacity(len as usize / 2) };
                let into_text = self.has_text_keys(id);
                self.fill(id, &mut TargetMap { map: &mut map, into_text }, None, via, depth);
                Value::Map(map)
            }
        };
        Node::new(value, place)
    }

    /// Decodes the target of an alias.
    fn follow(&mut self, id: Id, via: Option<Span>, depth: u32) -> Node {
        let span = self.span(id);
        let target = self.enter(id);
        if target == NONE {
            return Node::new(Value::Null, Place { span, via, written: Written::Encoded });
        }
        let node = self.node(target, via.or(Some(span)), depth + 1);
        self.followed.pop();
        node
    }

    /// Pushes an alias onto `followed` and returns its target, or returns `NONE` if it cannot be
    /// resolved.
    fn enter(&mut self, id: Id) -> Id {
        let Shape::Alias { name, target } = self.graph.node(id).shape else { return NONE };
        if target == NONE || self.exhausted {
            return NONE;
        }
        if self.followed.contains(&id) {
            let problem = format!("anchor '{name}' value contains itself");
            let help = "move the shared part to a separate anchor";
            self.report_as(id, "an anchor contains an alias of itself", problem, help);
            return NONE;
        }
        self.followed.push(id);
        target
    }

    /// Counts a decoded node, and applies go-yaml's guard against exponential alias expansion.
    fn count(&mut self, id: Id) {
        self.decodes += 1;
        if self.followed.is_empty() {
            return;
        }
        self.alias_decodes += 1;
        let (aliases, all) = (self.alias_decodes, self.decodes);
        if self.exhausted || aliases <= 100 || all <= 1000 {
            return;
        }
        if aliases as f64 / all as f64 > allowed_alias_share(all) {
            self.exhausted = true;
            let at = self.followed.first().copied().unwrap_or(id);
            let help = "use fewer aliases, or write the values out";
            self.report(at, "document contains excessive aliasing".to_owned(), Some(help));
        }
    }

    /// Counts a key. If it is an alias, its target counts too.
    fn count_key(&mut self, id: Id) {
        self.count(id);
        if let Shape::Alias { target, .. } = self.graph.node(id).shape
            && target != NONE
        {
            self.followed.push(id);
            self.count(target);
            self.followed.pop();
        }
    }

    /// Counts the bytes of a string that an alias copies. go-yaml shares strings, so it needs no
    /// such limit.
    fn count_text(&mut self, length: usize) {
        if self.followed.is_empty() || self.exhausted {
            return;
        }
        self.repeated += length;
        if self.repeated > MAX_REPEATED {
            self.exhausted = true;
            let at = self.followed.first().copied().unwrap_or_default();
            let message = format!("aliases repeat more than {} MiB of text", MAX_REPEATED >> 20);
            let help =
                "use fewer aliases; swarm-plan ignores the others, but Docker has no such limit";
            self.found.errors.push(Error::parser_limit(self.span(at), message, help));
        }
    }

    /// Reports a go-yaml error, but shows the clearer `message` to the user.
    fn report_as(&mut self, id: Id, message: &str, problem: String, help: &str) {
        if let Some(error) = self.report(id, problem, Some(help)) {
            *error = error.clone().with_message(message);
        }
    }

    /// Reports a go-yaml error. Returns it, unless it was suppressed or the limit was reached.
    fn report(&mut self, id: Id, problem: String, help: Option<&str>) -> Option<&mut Error> {
        if self.muted {
            return None;
        }
        let span = self.span(id);
        if self.found.errors.len() >= MAX_ERRORS {
            self.found.more.get_or_insert((span, 0)).1 += 1;
            return None;
        }
        self.found.errors.push(Error::from_go_yaml(span, problem, help.map(str::to_owned)));
        self.found.errors.last_mut()
    }

    fn report_depth(&mut self, id: Id) {
        if !self.too_deep {
            self.too_deep = true;
            let message = format!("the file has more than {} levels", self.deepest);
            let help =
                "use fewer levels; swarm-plan ignores deeper ones, but Docker might accept them";
            self.found.errors.push(Error::parser_limit(self.span(id), message, help));
        }
    }

    fn scalar(&mut self, id: Id) -> Value {
        let node = self.graph.node(id);
        let Shape::Scalar { text, style, .. } = &node.shape else { return Value::Null };
        self.count_text(text.len());
        match node.tag.as_deref() {
            None if *style == Style::Plain => resolve::plain(text),
            Some(resolve::BINARY) => {
                let packed = text.replace(['\r', '\n'], "");
                let Ok(bytes) = BASE64.decode(packed) else {
                    let problem = "!!binary value contains invalid base64 data".to_owned();
                    self.report(id, problem, Some("write valid base64, or remove the tag"));
                    return Value::Null;
                };
                Value::Text(String::from_utf8_lossy(&bytes).into_owned())
            }
            Some(tag) if resolve::converts(tag) => {
                resolve::tagged(tag, text).unwrap_or_else(|is| {
                    let problem = format!("cannot decode {is} `{text}` as a {tag}");
                    let help = "remove the tag, or write a value that fits it";
                    if let Some(error) = self.report(id, problem, Some(help)) {
                        error.repeats_value = true;
                    }
                    Value::Text(text.to_string())
                })
            }
            _ => Value::Text(text.to_string()),
        }
    }

    /// Returns the explicit or implied tag of a node.
    fn tag(&self, id: Id) -> &str {
        let node = self.graph.node(id);
        match (&node.tag, &node.shape) {
            (Some(tag), _) => tag,
            (None, Shape::Scalar { text, style: Style::Plain, .. }) => resolve::plain_tag(text),
            (None, Shape::Scalar { .. }) => resolve::TEXT,
            (None, Shape::List { .. }) => "!!seq",
            (None, Shape::Map { .. }) => "!!map",
            (None, Shape::Alias { target: NONE, .. }) => resolve::NULL,
            (None, &Shape::Alias { target, .. }) => self.tag(target),
        }
    }

    /// Whether all keys are strings, in which case go-yaml decodes the mapping as `map[string]any`.
    fn has_text_keys(&self, id: Id) -> bool {
        self.graph.keys(id).all(|key| matches!(self.tag(key), resolve::TEXT | resolve::MERGE))
    }

    /// Adds the entries of a mapping to `target`, except for keys that are already in `seen`.
    fn fill(
        &mut self,
        id: Id,
        target: &mut TargetMap,
        mut seen: Option<&mut SeenKeys>,
        via: Option<Span>,
        depth: u32,
    ) {
        let repeated = self.find_duplicates(id);
        let muted = self.muted;
        self.muted |= !repeated.is_empty();
        let mut merge = None;
        let mut next = self.graph.children(id).next().unwrap_or(NONE);
        while next != NONE {
            let key = next;
            let value = self.graph.node(key).next;
            if value == NONE {
                break;
            }
            next = self.graph.node(value).next;
            if self.is_merge(key) {
                merge = Some((key, value));
                continue;
            }
            if repeated.binary_search(&key).is_ok() {
                continue;
            }
            let Some(key) = self.key(key, target.into_text, via, depth) else { continue };
            if seen.as_mut().is_some_and(|it| !it.insert((key.is_text, key.text.clone()))) {
                continue;
            }
            let node = self.node(value, via, depth + 1);
            target.map.entries.push(Entry { key, node });
        }
        if let Some((key, value)) = merge {
            let mut own;
            let seen = if let Some(seen) = seen {
                seen
            } else {
                own = self.own_keys(id, target.map);
                &mut own
            };
            self.merge(key, value, target, seen, via, depth);
        }
        self.muted = muted;
    }

    /// Decodes a key. Returns `None` if it is not a scalar, or if it is null and the target has
    /// string keys.
    fn key(&mut self, id: Id, into_text: bool, via: Option<Span>, depth: u32) -> Option<Key> {
        let mut key = Key { span: self.span(id), via, ..Key::default() };
        let target = match self.graph.node(id).shape {
            Shape::Alias { target: NONE, .. } => return None,
            Shape::Alias { target, .. } => {
                key.via = via.or(Some(key.span));
                key.span = self.span(target);
                target
            }
            _ => id,
        };
        let what = match &self.graph.node(target).shape {
            Shape::Scalar { text, .. } => {
                self.count_key(id);
                self.count_text(text.len());
                key.text = text.to_string();
                let tag = self.tag(target);
                key.is_text = into_text || matches!(tag, resolve::TEXT | resolve::MERGE);
                if into_text && tag == resolve::NULL {
                    return None;
                }
                if self.graph.node(target).tag.is_some()
                    && let Value::Text(text) = self.scalar(target)
                {
                    key.text = text;
                }
                return Some(key);
            }
            Shape::List { .. } => "list",
            _ => "mapping",
        };
        // Errors inside the key are reported first.
        let node = self.node(id, via, depth + 1);
        let help = "braces and brackets begin mappings and lists: put a template such as \
                    `{{.Node.Hostname}}` in quotes, and write a variable as `${NAME}`";
        let problem = format!("invalid map key: {}", syntax::of(&node.value));
        self.report_as(id, &format!("a {what} cannot be a key"), problem, help);
        None
    }
}

/// A mapping that is being filled.
struct TargetMap<'m> {
    map: &'m mut Map,
    /// Whether the Go map has string keys, so that merged keys are converted to strings.
    into_text: bool,
}

fn allowed_alias_share(decodes: u64) -> f64 {
    const LOW: f64 = 400_000.0;
    const HIGH: f64 = 4_000_000.0;
    let beyond = ((decodes as f64 - LOW) / (HIGH - LOW)).clamp(0.0, 1.0);
    0.99 - 0.89 * beyond
}
