//! Visits the keys and strings of the stack files as they are written.

use swarm_plan_core::source::ValueLocation;
use swarm_plan_core::stack::Stack;
use swarm_plan_core::stack::model::Text;
use swarm_plan_core::value::interpolation::{VariableUse, substitute};
use swarm_plan_core::yaml::{Entry, Node, Value};

use crate::rules::framework::rule::RuleContext;

/// The maximum nesting depth that is visited.
const DEPTH: usize = 64;

/// A key or a string value in a stack file.
#[derive(Clone, Copy)]
pub(crate) enum KeyOrText<'a> {
    Key(&'a Entry),
    Text(&'a str, &'a Node),
}

/// Calls `each` for every key and string, before interpolation, with the path of keys that leads to
/// it. Content that is included through an alias or merge key is visited only at its anchor.
pub(crate) fn each<'a>(stack: &'a Stack, each: &mut dyn FnMut(&[&'a str], KeyOrText<'a>)) {
    for file in &stack.files {
        walk(&file.document.root, &mut Vec::new(), each);
    }
}

/// Calls `each` for every key and string that is written below the given `keys` of a service, such as `environment`,
/// with the path that leads to it. It skips what a service gets through an alias or a merge key.
pub(crate) fn of_services<'a>(
    stack: &'a Stack,
    keys: &[&str],
    each: &mut dyn FnMut(&[&'a str], KeyOrText<'a>),
) {
    // Skip what comes from a merge key or an alias (`via`), because it is written elsewhere.
    let own_entries = |node: &'a Node| {
        let entries = node.as_map().map_or(&[][..], |it| &it.entries);
        entries.iter().filter(|it| it.key.via.is_none() && it.node.place.via.is_none())
    };
    let sections = stack.files.iter().flat_map(|file| own_entries(&file.document.root));
    for section in sections.filter(|it| it.key.text == "services") {
        for service in own_entries(&section.node) {
            for entry in
                own_entries(&service.node).filter(|it| keys.contains(&it.key.text.as_str()))
            {
                let mut path = vec![&*section.key.text, &*service.key.text, &*entry.key.text];
                walk(&entry.node, &mut path, each);
            }
        }
    }
}

/// A fast pre-check: returns whether a stack file contains the byte `sign`, or a backslash that
/// could be an escape for it.
pub(crate) fn hold(stack: &Stack, sign: u8, context: &RuleContext) -> bool {
    is_any(stack, context, |it| memchr::memchr2(sign, b'\\', it.as_bytes()).is_some())
}

/// Returns whether the text of any stack file satisfies a predicate.
pub(crate) fn is_any(stack: &Stack, context: &RuleContext, is_so: impl Fn(&str) -> bool) -> bool {
    stack.files.iter().any(|it| is_so(context.whole_text(it.document.root.span())))
}

/// Calls `each` for the variables in those strings of the stack files that may have a default or an error message, as
/// `${NAME:-default}` and `${NAME:?message}` do. It receives the variable, the string and the string's location.
pub(crate) fn each_variable(
    stack: &Stack,
    context: &mut RuleContext,
    each: impl Fn(&VariableUse, &str, ValueLocation, &mut RuleContext),
) {
    // Skip the walk if no file can have a `$`.
    if !hold(stack, b'$', context) {
        return;
    }
    self::each(stack, &mut |_, item| {
        let KeyOrText::Text(text, node) = item else { return };
        // A default needs a `-` after the `$`, and an error message a `?`.
        if !text.split_once('$').is_some_and(|(_, rest)| rest.contains(['-', '?'])) {
            return;
        }
        for it in &substitute(text, &|_| None).uses {
            each(it, text, node.place, context);
        }
    });
}

/// Returns the location of one word of a command. Words that were split from a string all have the
/// string's span, so this narrows it if the word occurs exactly once.
pub(crate) fn word(word: &Text, context: &RuleContext) -> ValueLocation {
    let written = context.text(word.place.span);
    let text = word.value.trim();
    let is_edge = |it: Option<char>| it.is_none_or(|c| c.is_whitespace() || "\"'\\".contains(c));
    let mut all = written.match_indices(text).filter(|(at, _)| {
        let (before, rest) = written.split_at(*at);
        is_edge(before.chars().next_back()) && is_edge(rest[text.len()..].chars().next())
    });

    // A text without whitespace is a single word, whose span is already right.
    match (all.next(), all.next()) {
        (Some((at, it)), None) if !it.is_empty() && written.contains(char::is_whitespace) => {
            ValueLocation { span: word.place.span.part(at, at + it.len()), ..word.place }
        }
        _ => word.place,
    }
}

/// Calls `each` for every key and string below `node`, with the path to it. Skips what comes from an alias.
///
/// An anchor is thus visited once, where it is written. `path` has the keys above the item, with `[]` for an item of a
/// list. Nesting below `DEPTH` levels is skipped, which bounds the recursion.
fn walk<'a>(
    node: &'a Node,
    path: &mut Vec<&'a str>,
    each: &mut dyn FnMut(&[&'a str], KeyOrText<'a>),
) {
    if node.place.via.is_some() || path.len() > DEPTH {
        return;
    }

    match &node.value {
        Value::Text(text) => each(path, KeyOrText::Text(text, node)),
        Value::List(items) => {
            path.push("[]");
            for item in items {
                walk(item, path, each);
            }
            path.pop();
        }
        Value::Map(map) => {
            for entry in map.entries.iter().filter(|it| it.key.via.is_none()) {
                each(path, KeyOrText::Key(entry));
                path.push(&entry.key.text);
                walk(&entry.node, path, each);
                path.pop();
            }
        }
        _ => {}
    }
}
