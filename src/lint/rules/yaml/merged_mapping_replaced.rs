//! Detects a key that replaces a mapping from a YAML merge key (`<<`) instead of extending it.
//!
//! ## Why
//!
//! A merge key doesn't combine nested mappings. If you define a key that the merged mapping also has, your value
//! replaces the merged one entirely.
//!
//! ## Example
//!
//! Here, `web` defines its own `environment`, so it doesn't get `TZ`:
//!
//! ```yaml bad
//! x-base: &base
//!   environment:
//!     TZ: Europe/Berlin
//! services:
//!   web:
//!     <<: *base
//!     image: example/shop:4.2
//!     environment:
//!       LEVEL: info
//! ```
//!
//! ## Fix
//!
//! Add an anchor to the shared `environment` mapping, and merge that into the service's `environment` too:
//!
//! ```yaml good
//! x-base: &base
//!   environment: &environment
//!     TZ: Europe/Berlin
//! services:
//!   web:
//!     <<: *base
//!     image: example/shop:4.2
//!     environment:
//!       <<: *environment
//!       LEVEL: info
//! ```
//!
//! ## Source
//!
//! The merge key of YAML 1.1 (`tag:yaml.org,2002:merge`).

use swarm_plan_core::source::Span;
use swarm_plan_core::stack::Stack;
use swarm_plan_core::yaml::{Map, Node, Value};

use crate::behavior::message_format::{backticked, backticked_short_list};
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Preset, Rule, RuleContext, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "merged-mapping-replaced",
    summary: "key replaces a merged mapping instead of adding to it",
    group: Group::Yaml,
    severity: Severity::Info,
    impact: RuleImpact::Minor,
    preset: Preset::Pedantic,
    check: Check::Stack(check),
    ..Rule::DEFAULT
};

/// The maximum nesting depth that is searched.
const DEPTH: usize = 64;
const MOST_KEYS: usize = 100;

/// For each `<<: *base`, reports the keys next to it that replace a nested mapping of `base` instead of extending it.
fn check(stack: &Stack, context: &mut RuleContext) {
    for document in stack.files.iter().map(|it| &it.document) {
        for anchor in &document.anchors {
            let Some(base) = anchored(&document.root, anchor.span).and_then(Node::as_map) else {
                continue;
            };
            // Each alias is compared with every key, so this bounds the work.
            if base.entries.len() > MOST_KEYS {
                continue;
            }

            for alias in &anchor.uses {
                // If the deploy joins files, the alias can be in a later one.
                if let Some(file) = stack.files.iter().find(|it| it.source == alias.source)
                    && let Some(map) = around(&file.document.root, *alias)
                    && is_merged(*alias, context)
                {
                    report_replaced_mappings(map, base, context);
                }
            }
        }
    }
}

/// Returns whether an alias is the value of a merge key, or an item of its list.
fn is_merged(alias: Span, context: &RuleContext) -> bool {
    // A list of aliases is short, so looking back 200 bytes is enough.
    let start = alias.start().saturating_sub(200);
    let before = context.whole_text(alias).get(start..alias.start()).unwrap_or_default();
    let between = |c: char| c.is_alphanumeric() || " ,*[_-.\n".contains(c);
    before.trim_end_matches(between).ends_with("<<:")
}

/// Returns the node that an anchor labels.
fn anchored(root: &Node, anchor: Span) -> Option<&Node> {
    let mut node = root;
    for _ in 0..DEPTH {
        if node.place.via.is_none() && node.span().start() >= anchor.end() {
            return Some(node);
        }
        node = child(node, anchor)?;
    }
    None
}

/// Returns the innermost mapping whose text contains a span.
fn around(root: &Node, span: Span) -> Option<&Map> {
    let holds = |it: &Node| it.span().start() <= span.start() && span.end() <= it.span().end();
    let mut innermost = root.as_map();
    let mut node = root;
    for _ in 0..DEPTH {
        let Some(next) = child(node, span).filter(|it| holds(it)) else { break };
        innermost = next.as_map().or(innermost);
        node = next;
    }
    innermost
}

/// Returns the child of `node` in which `span` may lie, by binary search over the children's
/// positions.
fn child(node: &Node, span: Span) -> Option<&Node> {
    // The search skips merged entries, so a node with `via` is an alias, whose children are written at its anchor.
    if node.place.via.is_some() {
        return None;
    }
    match &node.value {
        Value::Map(map) => {
            // Skip merged entries. They follow the mapping's own, which are in source order.
            let own = &map.entries[..map.entries.partition_point(|it| it.key.via.is_none())];
            let after = own.partition_point(|it| it.key.span.start() <= span.start());
            after.checked_sub(1).map(|at| &own[at].node)
        }
        Value::List(items) => {
            // For an item that is an alias, take the position of the alias, and not that of its anchor.
            let end = |it: &Node| it.place.via.unwrap_or(it.span()).end();
            items.get(items.partition_point(|it| end(it) < span.start()))
        }
        _ => None,
    }
}

/// Reports each key of `map` that replaces a nested mapping of `base`, the anchor that it merges with `<<`.
///
/// YAML only merges the top level. If `base` has `environment: {A: 1}` and `map` has `environment: {B: 2}`, then `A` is
/// lost.
///
/// Only the first `MOST_KEYS` keys of each nested mapping are compared, which bounds the work.
fn report_replaced_mappings(map: &Map, base: &Map, context: &mut RuleContext) {
    for base_entry in &base.entries {
        // A key with `via` comes from a merge itself, instead of being written in `map`.
        let Some(entry) = map.entry(&base_entry.key.text).filter(|it| it.key.via.is_none()) else {
            continue;
        };
        let (Some(own_mapping), Some(base_mapping)) =
            (entry.node.as_map(), base_entry.node.as_map())
        else {
            continue;
        };

        let keys = base_mapping.entries.iter().map(|it| it.key.text.as_str()).take(MOST_KEYS);
        let lost: Vec<_> = keys.filter(|it| own_mapping.get(it).is_none()).collect();
        if !lost.is_empty() {
            let key = backticked(&entry.key.text);
            let are = if lost.len() == 1 { "is" } else { "are" };
            let message = format!(
                "{key} replaces the merged {key}, so {} {are} missing",
                backticked_short_list(lost)
            );
            context
                .report(entry.key.span, message)
                .related(base_entry.key.span, "this value is not used")
                .help("add an anchor to the merged mapping, and merge it here with `<<`");
        }
    }
}
