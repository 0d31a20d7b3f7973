//! Detects quotes that will become part of a value.
//!
//! ## Why
//!
//! YAML only removes quotes that surround a whole value. Quotes in the middle of a list item, or in
//! a default such as `${NAME:-"value"}`, are passed on to the container. The application then
//! receives a username or a path that contains quotes, and probably doesn't exist.
//!
//! ## Example
//!
//! This sets `DB_USER` to `"app"`, including the quotes:
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: example/shop:4.2
//!     environment:
//!       - DB_USER="app"
//! ```
//!
//! ## Fix
//!
//! Remove the quotes around `app`. If you need quotes, put them around the whole list item, as in
//! `- "DB_USER=app"`.
//!
//! ```yaml good
//! services:
//!   web:
//!     image: example/shop:4.2
//!     environment:
//!       - DB_USER=app
//! ```
//!
//! ## Source
//!
//! `docker stack config` shows the value. Docker CLI 28.2.2, `cli/compose/loader/loader.go`, splits
//! items at the first `=` and changes nothing else.

use std::ops::Range;

use swarm_plan_core::secret::is_secret_name;
use swarm_plan_core::source::ValueLocation;
use swarm_plan_core::stack::Stack;

use crate::behavior::message_format::backticked;
use crate::rules::compose::command_in_one_word::shell;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::edit::Patch;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact};
use crate::rules::shared::texts::{self, KeyOrText};

pub(crate) const RULE: Rule = Rule {
    id: "quotes-in-value",
    summary: "quotes become a part of the value",
    group: Group::Compose,
    severity: Severity::Warning,
    impact: RuleImpact::Breaks,
    check: Check::Stack(check),
    ..Rule::DEFAULT
};

const REMOVE: &str = "remove the quotes";
const CHANGES_SECRET: &str = "Removing the quotes changes the secret, so its other users need the new one. Keep them \
     if data was already encrypted with it.";

/// Reports an item such as `- MODE="fast"`. YAML only removes quotes around a whole item, so these reach the
/// container.
fn check(stack: &Stack, context: &mut RuleContext) {
    // For speed, search the raw text before walking the tree.
    if !texts::is_any(stack, context, may_have_some) {
        return;
    }

    texts::each(stack, &mut |path, item| {
        let KeyOrText::Text(text, node) = item else { return };
        let Some((name, unquoted)) = without_quotes(path, text) else { return };
        // `is_literal` says that the quotes reach a program that takes them for ordinary characters. They can be
        // intended where a shell reads the value later, as in `JAVA_OPTS`.
        if !is_literal(path, name, stack) {
            return;
        }

        // A password may already be in use with its quotes.
        let help = if is_secret_name(name) {
            Help::from(REMOVE).with_caveat(CHANGES_SECRET)
        } else {
            REMOVE.into()
        };
        let patch = context.editable_entry_at(node.span()).and_then(|it| it.replace(&unquoted));
        let message = format!("the quotes are part of the value of {}", backticked(name));
        let span = quoted(text).map_or(node.span(), |it| node.place.part(it.start, it.end));
        let quoted_part = ValueLocation { span, ..node.place };
        // A finding at an unknown value is discarded. The quotes in `MODE="${MODE}"` stay whatever that value is, so
        // point at the opening one. Those in a default, as in `MODE=${MODE:-"fast"}`, might not be used.
        let opening = text
            .split_once('=')
            .and_then(|(_, value)| value.get(..1))
            .filter(|it| ["\"", "'"].contains(it));
        let place = opening.map_or(quoted_part, |it| context.known_part(quoted_part, it));
        context.report(place, message).help(help).fix(Patch::risky(patch, REMOVE));
    });
}

/// A fast pre-check: returns whether a file has a backslash, or a quote after `=` or `-`.
fn may_have_some(text: &str) -> bool {
    let bytes = text.as_bytes();
    let mut signs = memchr::memchr3_iter(b'"', b'\'', b'\\', bytes);
    signs.any(|at| bytes[at] == b'\\' || matches!(bytes[..at], [.., b'=' | b'-']))
}

/// Returns the range from the first quote to the last.
fn quoted(text: &str) -> Option<Range<usize>> {
    Some(text.find(['"', '\''])?..text.rfind(['"', '\''])? + 1)
}

/// Returns the name of the setting and its text with the quotes around the value removed.
fn without_quotes<'a>(path: &[&'a str], text: &'a str) -> Option<(&'a str, String)> {
    match path {
        [.., "[]"] => {
            let (name, value) = text.split_once('=')?;
            let plain = default(value).or_else(|| inside(value).map(str::to_owned))?;
            Some((name, format!("{name}={plain}")))
        }
        [.., name] => Some((name, default(text)?)),
        [] => None,
    }
}

/// Removes the quotes from the default in `${NAME:-"value"}`.
fn default(value: &str) -> Option<String> {
    let (name, value) = value.strip_circumfix("${", '}')?.split_once(":-")?;
    if name.contains('}') {
        return None;
    }
    Some(format!("${{{name}:-{}}}", inside(value)?))
}

/// Returns the text inside a pair of quotes. Returns `None` if the quotes may be needed, as around
/// JSON or other quotes.
pub(in crate::rules) fn inside(value: &str) -> Option<&str> {
    let quote = value.chars().next().filter(|it| matches!(it, '"' | '\''))?;
    let inside = value.strip_circumfix(quote, quote)?;
    (!inside.contains(['"', '\'']) && !inside.starts_with(['{', '['])).then_some(inside)
}

/// Returns whether the program that reads the value treats quotes as ordinary characters.
fn is_literal(path: &[&str], name: &str, stack: &Stack) -> bool {
    match path {
        [.., "environment", _] => !is_for_shell(name),
        [.., "labels", "[]"] => name.starts_with("traefik."),
        ["services", service, "command" | "entrypoint", "[]"] => {
            let service = stack.service(service);
            let mut words = service.iter().flat_map(|it| [&it.entrypoint, &it.command]).flatten();
            name.starts_with('-') && !words.any(|it| shell(it))
        }
        _ => false,
    }
}

/// Returns whether a shell or the JVM probably parses the quotes in this variable, as in
/// `JAVA_OPTS` or `PS1`.
pub(in crate::rules) fn is_for_shell(name: &str) -> bool {
    let ends = ["ARGS", "FLAGS", "OPTIONS", "OPTS"];
    ends.iter().any(|it| name.ends_with(it)) || matches!(name, "PS1" | "PS2" | "PROMPT_COMMAND")
}
