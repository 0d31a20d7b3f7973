//! Writes YAML in the same layout as go-yaml: two spaces per level, and plain scalars if they parse
//! back to the same string.
//!
//! This file lays out lists and mappings. `scalar` chooses how to quote a string, and `order` sorts keys.

mod order;
mod scalar;

use std::fmt::Write;

pub(crate) use order::natural;
pub(crate) use scalar::reads_as_other;

/// A value to be written as YAML.
#[derive(Clone, Debug, PartialEq)]
pub enum Item {
    Null,
    Bool(bool),
    Int(i128),
    Float(f64),
    /// Written unchanged. Used for numbers and times that are already formatted.
    Raw(String),
    Text(String),
    List(Vec<Item>),
    Map(Vec<(String, Item)>),
}

impl Item {
    /// Creates a string item.
    pub fn text(text: &str) -> Self {
        Self::Text(text.to_owned())
    }

    /// Creates a string that is written in double quotes.
    pub(crate) fn quoted(text: &str) -> Self {
        let mut out = String::new();
        scalar::double(text, &mut out);
        Self::Raw(out)
    }
}

/// Formats `item` as a YAML document.
pub fn document(item: &Item) -> String {
    let mut out = String::new();
    match item {
        Item::Map(entries) if !entries.is_empty() => map(entries, 0, false, &mut out),
        other => {
            inline(other, 0, &mut out);
            out.push('\n');
        }
    }
    out
}

/// Writes a YAML mapping with its keys at the column `indent`. `first_is_placed` means that the output is already at
/// that column, as after `- `.
fn map(entries: &[(String, Item)], indent: usize, first_is_placed: bool, out: &mut String) {
    for (at, (key, value)) in entries.iter().enumerate() {
        if at > 0 || !first_is_placed {
            pad(indent, out);
        }
        if scalar::is_simple_key(key) {
            scalar::write(key, indent, out);
            out.push(':');
            after_key(value, indent, out);
        } else {
            // A very long key, or one of several lines, needs YAML's explicit form: `? key` with `: value` below it.
            out.push_str("? ");
            scalar::write(key, indent + 2, out);
            out.push('\n');
            pad(indent, out);
            out.push_str(": ");
            after_indicator(value, indent + 2, out);
        }
    }
}

/// Writes the value of a key. A non-empty collection starts on the next line.
fn after_key(value: &Item, indent: usize, out: &mut String) {
    match value {
        Item::Map(entries) if !entries.is_empty() => {
            out.push('\n');
            map(entries, indent + 2, false, out);
        }
        Item::List(items) if !items.is_empty() => {
            out.push('\n');
            list(items, indent + 2, false, out);
        }
        other => {
            out.push(' ');
            inline(other, indent + 2, out);
            out.push('\n');
        }
    }
}

fn list(items: &[Item], indent: usize, first_is_placed: bool, out: &mut String) {
    for (at, item) in items.iter().enumerate() {
        if at > 0 || !first_is_placed {
            pad(indent, out);
        }
        out.push_str("- ");
        after_indicator(item, indent + 2, out);
    }
}

/// Writes a value that starts on the same line as its `-` or `:` indicator.
fn after_indicator(value: &Item, indent: usize, out: &mut String) {
    match value {
        Item::Map(entries) if !entries.is_empty() => map(entries, indent, true, out),
        Item::List(items) if !items.is_empty() => list(items, indent, true, out),
        other => {
            inline(other, indent, out);
            out.push('\n');
        }
    }
}

fn inline(item: &Item, indent: usize, out: &mut String) {
    match item {
        Item::Null => out.push_str("null"),
        Item::Bool(it) => out.push_str(if *it { "true" } else { "false" }),
        Item::Int(number) => {
            let _ = write!(out, "{number}");
        }
        Item::Float(it) => out.push_str(&crate::value::number::format_float(*it)),
        Item::Raw(it) => out.push_str(it),
        Item::Text(it) => scalar::write(it, indent, out),
        Item::List(_) => out.push_str("[]"),
        Item::Map(_) => out.push_str("{}"),
    }
}

fn pad(indent: usize, out: &mut String) {
    out.extend(std::iter::repeat_n(' ', indent));
}
