//! Routes from the root to a node. The tree has a copy of the node for each route, so aliases need limits.

use super::YamlDecoder;
use crate::source::Span;
use crate::yaml::Error;
use crate::yaml::graph::{GraphNodeId, GraphNodeShape, NONE};

/// The maximum number of string bytes that aliases may duplicate.
pub(in crate::yaml) const MAX_REPEATED: usize = 16 << 20;

/// How a node is reached.
#[derive(Clone, Copy, Default)]
pub(super) struct AliasPath {
    /// The alias or merge key to which the node is attributed.
    pub(super) via: Option<Span>,
    /// The number of collections and aliases on the way.
    pub(super) depth: u32,
    /// The number of aliases among them. They are the first ones of [`AliasCopies::trail`].
    pub(super) aliases: u32,
    /// Whether it leads through a mapping with duplicate keys, inside which Docker reports nothing else.
    pub(super) is_muted: bool,
}

impl AliasPath {
    pub(super) fn deeper(self) -> Self {
        Self { depth: self.depth + 1, ..self }
    }

    /// Attributes what follows to an alias or merge key, unless the route has passed another one.
    pub(super) fn through(self, span: Span) -> Self {
        Self { via: self.via.or(Some(span)), ..self }
    }

    /// Whether it leads through an alias.
    pub(super) fn is_copy(self) -> bool {
        self.aliases > 0
    }
}

/// The account of what aliases have copied.
#[derive(Default)]
pub(super) struct AliasCopies {
    /// The aliases of the latest route, outermost first. Routes are taken depth first, so each one that is
    /// still in use shares its start.
    trail: Vec<GraphNodeId>,
    /// The number of nodes that were reached without an alias.
    originals: u64,
    /// The number of nodes that were reached through one.
    nodes: u64,
    /// The length of their strings, in bytes.
    bytes: usize,
    /// Whether a limit is exceeded, so that aliases lead nowhere.
    is_closed: bool,
}

impl AliasCopies {
    /// Whether Docker refuses this many copies. In a tree of over 1,000 nodes they may be 99%, and this share
    /// falls evenly to 10% between 400,000 and 4 million nodes. The document is a node too.
    fn are_excessive(&self) -> bool {
        let size = 1 + self.originals + self.nodes;
        let fall = (size.clamp(400_000, 4_000_000) - 400_000) as f64 / 3_600_000.0;
        size > 1000 && self.nodes as f64 / size as f64 > 0.99 - 0.89 * fall
    }

    /// Returns `route`, continued through an alias.
    fn extend(&mut self, route: AliasPath, alias: GraphNodeId) -> AliasPath {
        self.trail.truncate(route.aliases as usize);
        self.trail.push(alias);
        AliasPath { aliases: route.aliases + 1, ..route.deeper() }
    }
}

impl YamlDecoder<'_, '_> {
    /// Follows a YAML alias to the node of its anchor. `route` has the aliases that lead to `alias`, and is returned
    /// with this one added. Returns `None` if the alias can't be followed.
    pub(super) fn jump(
        &mut self,
        alias: GraphNodeId,
        route: AliasPath,
    ) -> Option<(GraphNodeId, AliasPath)> {
        let GraphNodeShape::Alias { name, target } = self.graph.node(alias).shape else {
            return None;
        };
        // The anchor is unknown, or aliases have already copied too much. Neither is a new error at this point.
        if target == NONE || self.copies.is_closed {
            return None;
        }
        // Meeting an alias again on its own route means a cycle, as in `a: &a {b: *a}`.
        if self.copies.trail[..route.aliases as usize].contains(&alias) {
            let problem = format!("anchor '{name}' value contains itself");
            let help = "move the shared part to a separate anchor";
            self.report_as(alias, route, "an anchor contains an alias of itself", problem, help);
            return None;
        }
        Some((target, self.copies.extend(route, alias).through(self.span(alias))))
    }

    /// Counts a decoded node toward Docker's limit on the share of nodes that aliases copy. `route` has the aliases
    /// that lead to the node, if any.
    ///
    /// The first time that the limit is exceeded, this sets `is_closed` so that no further alias is expanded. It also
    /// reports the outermost alias, unless `route` is muted.
    #[inline]
    pub(super) fn charge_node(&mut self, route: AliasPath) {
        if !route.is_copy() {
            self.copies.originals += 1;
            return;
        }

        self.copies.nodes += 1;
        if !self.copies.is_closed && self.copies.are_excessive() {
            self.copies.is_closed = true;
            let problem = "document contains excessive aliasing".to_owned();
            self.report(
                self.copies.trail[0],
                route,
                problem,
                "use fewer aliases, or write the values out",
            );
        }
    }

    /// Like [`Self::charge_node`] for a key. If that is an alias, its target counts too.
    pub(super) fn charge_key(&mut self, key: GraphNodeId, route: AliasPath) {
        self.charge_node(route);
        if ![key, NONE].contains(&self.graph.resolved(key)) {
            let route = self.copies.extend(route, key);
            self.charge_node(route);
        }
    }

    /// Counts a string toward the limit on the text that aliases copy, if `route` leads to it through an alias. Docker
    /// shares such strings instead of copying them, so only this parser has the limit.
    ///
    /// The first time that it is exceeded, this reports the outermost alias, and sets `is_closed` so that no further
    /// alias is expanded.
    pub(super) fn charge_text(&mut self, text: &str, route: AliasPath) {
        if !route.is_copy() || self.copies.is_closed {
            return;
        }

        self.copies.bytes += text.len();
        if self.copies.bytes > MAX_REPEATED {
            self.copies.is_closed = true;
            let message = format!("aliases repeat more than {} MiB of text", MAX_REPEATED >> 20);
            let help = "use fewer aliases; swarm-plan does not expand them all, but Docker has no such limit";
            self.found.errors.push(Error::parser_limit(
                self.span(self.copies.trail[0]),
                message,
                help,
            ));
        }
    }
}
