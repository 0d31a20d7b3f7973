//! Hover information for inventories and settings files.

use swarm_plan_core::source::{SourceId, Span};
use swarm_plan_core::yaml::Node;
use swarm_plan_lint::rules;

use crate::lsp::cursor::ExpectedElement;
use crate::lsp::target::target;
use crate::lsp::{schema, toml};

/// Describes the inventory key at `offset`.
pub(super) fn inventory(root: &Node, offset: usize) -> Option<(String, Span)> {
    let target = target(root, offset)?;
    let mut path = target.path.clone();
    // List items use the description of their list.
    while path.last().is_some_and(|segment| segment.bytes().all(|byte| byte.is_ascii_digit())) {
        path.pop();
    }
    let description = schema::description(schema::nodes(), &path)?;
    Some((format!("**{}**: {description}", path.last()?), target.span()))
}

/// Returns the hover text for the word at `offset` in our TOML settings file, and the span of that word. For a rule ID,
/// the text is the rule's documentation.
pub(super) fn settings(text: &str, offset: usize) -> Option<(String, Span)> {
    let place = toml::place(text, offset)?;
    let span = Span::new(SourceId::default(), place.typed.start, place.end);
    let word = text.get(place.typed.start..place.end)?.trim();

    // On a key, the path only leads to the table around it.
    let mut path = place.path;
    if place.slot == ExpectedElement::Key {
        path.push(word.trim_matches('"').to_owned());
    }

    // The keys of a `[rules]` table are rule IDs.
    let is_in_rules_table = path.len() > 1 && path[path.len() - 2] == "rules";
    if is_in_rules_table && let Some(entry) = path.last().and_then(|it| rules::lookup(it)) {
        return Some((entry.readable_page(), span));
    }

    // List items use the description of their list.
    while path.last().is_some_and(|it| it.parse::<usize>().is_ok()) {
        path.pop();
    }
    let description = schema::description(schema::settings(), &path)?;
    Some((format!("**{}**: {description}", path.last()?), span))
}
