//! Builds a node graph from parser events. Aliases are linked to anchors, but scalars have no types
//! yet.

use std::borrow::Cow;
use std::collections::HashMap;

use crate::yaml::parse::{Event, EventKind, Parser, Properties};
use crate::yaml::scan::CommentRange;
use crate::yaml::token::{Failure, ParseResult, Style};

/// An index into [`Graph::nodes`].
pub(super) type Id = u32;

/// The ID that means "no node".
pub(super) const NONE: Id = u32::MAX;

/// The maximum number of nodes in a document, and of comments. A tree of this size needs about 150 MB.
pub(super) const MAX_NODES: usize = 1_000_000;

/// The most nodes for which room is made in advance. A large text may be a single value.
const MANY_NODES: usize = MAX_NODES / 8;

/// The maximum number of aliases with an unknown anchor that are recorded.
const MAX_UNKNOWN: usize = 1000;

/// A node as written, before aliases and types are resolved.
#[derive(Debug)]
pub(super) struct RawNode<'t> {
    pub(super) shape: Shape<'t>,
    /// The explicit tag in its short form, such as `!!str`.
    pub(super) tag: Option<Box<str>>,
    /// The byte offset of the content, after any anchor or tag.
    pub(super) start: u32,
    pub(super) end: u32,
    /// The 1-based line at which go-yaml reports the node. The column is 1-based too.
    pub(super) line: u32,
    pub(super) column: u32,
    /// Whether the node has an anchor or a tag.
    pub(super) has_properties: bool,
    /// The next sibling. In a mapping, keys and values alternate.
    pub(super) next: Id,
}

#[derive(Debug)]
pub(super) enum Shape<'t> {
    Scalar { text: Cow<'t, str>, style: Style, verbatim: Option<u32> },
    List { flow: bool, first: Id, len: u32 },
    Map { flow: bool, first: Id, len: u32 },
    Alias { name: &'t str, target: Id },
}

/// An anchor with its node and the locations of its aliases.
#[derive(Debug)]
pub(super) struct RawAnchor<'t> {
    pub(super) name: &'t str,
    pub(super) start: u32,
    pub(super) end: u32,
    pub(super) target: Id,
    pub(super) uses: Vec<(u32, u32)>,
}

/// An alias of an anchor that does not exist.
#[derive(Debug)]
pub(super) struct UnknownAlias<'t> {
    pub(super) name: &'t str,
    pub(super) start: u32,
    pub(super) end: u32,
}

/// The nodes of one YAML document.
#[derive(Debug, Default)]
pub(super) struct Graph<'t> {
    pub(super) nodes: Vec<RawNode<'t>>,
    pub(super) root: Option<Id>,
    pub(super) anchors: Vec<RawAnchor<'t>>,
    pub(super) unknown: Vec<UnknownAlias<'t>>,
    /// The number of unknown aliases beyond [`MAX_UNKNOWN`], and the location of the first of them.
    pub(super) more_unknown: (usize, (u32, u32)),
    pub(super) comments: Vec<CommentRange>,
    /// The byte offset at which the document ends.
    pub(super) end: u32,
    /// The location of the first node or comment beyond [`MAX_NODES`], if any.
    pub(super) beyond: Option<(u32, u32)>,
    names: HashMap<&'t str, usize>,
}

/// A list or mapping that is still being read.
struct OpenCollection {
    id: Id,
    /// The most recently added child.
    last: Id,
    len: u32,
}

/// The reason why parsing stopped.
#[derive(Clone, Debug, Default)]
pub(super) struct ParseEnd {
    pub(super) failure: Option<Box<Failure>>,
    /// The last quoted scalar that spans several lines. Its closing quote may really be the opening
    /// quote of a later scalar.
    pub(super) long_quote: Option<(usize, usize)>,
}

/// Parses the first document. After a failure, the graph holds the nodes before it.
pub(super) fn compose(text: &str) -> (Graph<'_>, ParseEnd) {
    compose_by(Parser::new(text), text)
}

/// Like [`compose`], but also accepts JSON's surrogate pairs.
pub(super) fn compose_json(text: &str) -> (Graph<'_>, ParseEnd) {
    compose_by(Parser::for_json(text), text)
}

fn compose_by<'t>(mut parser: Parser<'t>, text: &'t str) -> (Graph<'t>, ParseEnd) {
    let mut graph = Graph::default();
    graph.nodes.reserve((text.len() / 8).min(MANY_NODES));
    let failure = read_document(&mut parser, &mut graph).err();
    if failure.is_some() || graph.beyond.is_some() {
        graph.end = text.len() as u32;
    }
    let long_quote = parser.long_quote();
    graph.comments = parser.into_comments();
    graph.beyond = graph.beyond.or(graph.comments.get(MAX_NODES).map(|it| (it.start, it.end)));
    (graph, ParseEnd { failure, long_quote })
}

/// Reads one document into `graph`. Returns `false` at the end of the input.
pub(super) fn read_document<'t>(
    parser: &mut Parser<'t>,
    graph: &mut Graph<'t>,
) -> ParseResult<bool> {
    let mut open = Vec::new();
    let outcome = read_nodes(parser, graph, &mut open);
    while let Some(innermost) = open.pop() {
        graph.close(&innermost, None);
    }
    outcome
}

fn read_nodes<'t>(
    parser: &mut Parser<'t>,
    graph: &mut Graph<'t>,
    open: &mut Vec<OpenCollection>,
) -> ParseResult<bool> {
    loop {
        let Event { what, mark, start, end, properties } = parser.next()?;
        let shape = match what {
            EventKind::DocumentStart => continue,
            EventKind::StreamEnd => {
                graph.end = start;
                return Ok(false);
            }
            EventKind::DocumentEnd => {
                graph.end = start;
                return Ok(true);
            }
            EventKind::ListEnd | EventKind::MapEnd => {
                let flow_end = (end > start).then_some(end);
                if let Some(innermost) = open.pop() {
                    graph.close(&innermost, flow_end);
                }
                continue;
            }
            EventKind::Alias(name) => graph.alias(name, start, end),
            EventKind::Scalar(scalar) => {
                Shape::Scalar { text: scalar.text, style: scalar.style, verbatim: scalar.verbatim }
            }
            EventKind::ListStart { flow } => Shape::List { flow, first: NONE, len: 0 },
            EventKind::MapStart { flow } => Shape::Map { flow, first: NONE, len: 0 },
        };
        // Growing by steps would need twice the memory at the limit.
        if graph.nodes.len() == MANY_NODES {
            graph.nodes.reserve_exact(MAX_NODES - MANY_NODES);
        }
        if graph.nodes.len() >= MAX_NODES {
            graph.beyond = Some((start, end));
            return Ok(true);
        }
        let opens = matches!(shape, Shape::List { .. } | Shape::Map { .. });
        let id = graph.add(RawNode {
            shape,
            tag: None,
            start,
            end,
            line: mark.line + 1,
            column: mark.column + 1,
            has_properties: false,
            next: NONE,
        });
        if let Some(properties) = properties {
            graph.set_properties(id, *properties);
        }
        match open.last_mut() {
            Some(parent) => graph.link(parent, id),
            None => graph.root = Some(id),
        }
        if opens {
            open.push(OpenCollection { id, last: NONE, len: 0 });
        }
    }
}

impl<'t> Graph<'t> {
    pub(super) fn node(&self, id: Id) -> &RawNode<'t> {
        &self.nodes[id as usize]
    }

    /// Returns the IDs of the children of a list or mapping.
    pub(super) fn children(&self, id: Id) -> impl Iterator<Item = Id> {
        let first = match self.node(id).shape {
            Shape::List { first, .. } | Shape::Map { first, .. } => first,
            _ => NONE,
        };
        let some = |id: Id| (id != NONE).then_some(id);
        std::iter::successors(some(first), move |&id| some(self.node(id).next))
    }

    /// Returns the IDs of the keys of a mapping.
    pub(super) fn keys(&self, id: Id) -> impl Iterator<Item = Id> {
        let mut next = self.children(id).next().unwrap_or(NONE);
        std::iter::from_fn(move || {
            let key = (next != NONE).then_some(next)?;
            let value = self.node(key).next;
            next = if value == NONE { NONE } else { self.node(value).next };
            Some(key)
        })
    }

    /// Clears `verbatim` for scalars that do not appear byte for byte in `source`, as can happen
    /// after a repair.
    pub(super) fn verify(&mut self, source: &str) {
        for node in &mut self.nodes {
            if let Shape::Scalar { text, verbatim, .. } = &mut node.shape
                && let Some(at) = *verbatim
                && !source.get(at as usize..).is_some_and(|it| it.starts_with(&**text))
            {
                *verbatim = None;
            }
        }
    }

    /// Maps every byte offset in the graph through `place`.
    pub(super) fn relocate(&mut self, place: impl Fn(u32) -> u32) {
        let moved = |at: &mut u32| *at = place(*at);
        for node in &mut self.nodes {
            moved(&mut node.start);
            moved(&mut node.end);
            if let Shape::Scalar { verbatim: Some(at), .. } = &mut node.shape {
                moved(at);
            }
        }
        for anchor in &mut self.anchors {
            moved(&mut anchor.start);
            moved(&mut anchor.end);
            for (start, end) in &mut anchor.uses {
                moved(start);
                moved(end);
            }
        }
        for alias in &mut self.unknown {
            moved(&mut alias.start);
            moved(&mut alias.end);
        }
        for comment in &mut self.comments {
            moved(&mut comment.start);
            moved(&mut comment.end);
        }
        let more = std::iter::once(&mut self.more_unknown.1);
        for (start, end) in self.beyond.iter_mut().chain(more) {
            moved(start);
            moved(end);
        }
        moved(&mut self.end);
    }

    fn add(&mut self, node: RawNode<'t>) -> Id {
        self.nodes.push(node);
        self.nodes.len() as Id - 1
    }

    fn set_properties(&mut self, id: Id, properties: Properties<'t>) {
        let node = &mut self.nodes[id as usize];
        // go-yaml treats a lone `!` as no tag.
        node.tag = properties.tag.filter(|it| it != "!").map(|it| it.into_owned().into());
        node.has_properties = node.tag.is_some() || properties.anchor.is_some();
        if let Some((name, start, end)) = properties.anchor {
            self.names.insert(name, self.anchors.len());
            self.anchors.push(RawAnchor { name, start, end, target: id, uses: Vec::new() });
        }
    }

    fn alias(&mut self, name: &'t str, start: u32, end: u32) -> Shape<'t> {
        let Some(&at) = self.names.get(name) else {
            if self.unknown.len() < MAX_UNKNOWN {
                self.unknown.push(UnknownAlias { name, start, end });
            } else {
                if self.more_unknown.0 == 0 {
                    self.more_unknown.1 = (start, end);
                }
                self.more_unknown.0 += 1;
            }
            return Shape::Alias { name, target: NONE };
        };
        let anchor = &mut self.anchors[at];
        anchor.uses.push((start, end));
        Shape::Alias { name, target: anchor.target }
    }

    fn link(&mut self, parent: &mut OpenCollection, id: Id) {
        if parent.last == NONE {
            if let Shape::List { first, .. } | Shape::Map { first, .. } =
                &mut self.nodes[parent.id as usize].shape
            {
                *first = id;
            }
        } else {
            self.nodes[parent.last as usize].next = id;
        }
        parent.last = id;
        parent.len += 1;
    }

    /// Finishes a collection. It ends at its closing bracket, or else with its last child.
    fn close(&mut self, open: &OpenCollection, flow_end: Option<u32>) {
        let &OpenCollection { id, last, len } = open;
        let inner = if last == NONE { 0 } else { self.nodes[last as usize].end };
        let node = &mut self.nodes[id as usize];
        node.end = flow_end.unwrap_or_else(|| inner.max(node.end));
        if let Shape::List { len: it, .. } | Shape::Map { len: it, .. } = &mut node.shape {
            *it = len;
        }
    }
}
