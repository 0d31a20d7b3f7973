//! Reads typed values from a YAML tree and reports invalid ones.

use crate::cluster::inventory::keys::InventoryKey;
use crate::cluster::inventory::spelling;
use crate::cluster::{Kind, Problem};
use crate::source::{Span, Spanned, ValueLocation};
use crate::value::{cpus, size};
use crate::yaml::{self, Map, Node, Value};
use std::collections::BTreeMap;

/// Reads values and collects their problems.
pub(super) struct InventoryReader<'t> {
    /// The text of the whole file.
    pub(super) text: &'t str,
    pub(super) problems: Vec<Problem>,
}

/// The upper limit for a number of CPUs, so that its billionths fit in an `i64`.
const MAX_CPUS: f64 = 9e9;

/// The smallest amount of memory that is accepted without a unit. Below it, the unit was probably
/// forgotten.
const MIN_MEMORY_WITHOUT_UNIT: i64 = 64 << 10;

impl InventoryReader<'_> {
    pub(super) fn report(&mut self, kind: Kind, span: Span) {
        self.problems.push(Problem::new(kind, span));
    }

    /// Returns the result of `read`, or `None` if it has lost a part. Such a value is unknown, and not shorter.
    pub(super) fn whole<T>(&mut self, read: impl FnOnce(&mut Self) -> T) -> Option<T> {
        let before = self.problems.len();
        let value = read(self);
        self.problems[before..].iter().all(|it| !it.kind.loses_value()).then_some(value)
    }

    fn wrong(&mut self, key: &str, wanted: &'static str, node: &Node) {
        let found = type_of(&node.value);
        self.report(Kind::WrongType { key: key.to_owned(), wanted, found }, node.span());
    }

    pub(super) fn bad(&mut self, key: &str, text: impl Into<String>, span: Span) {
        self.report(Kind::BadValue { key: key.to_owned(), text: text.into() }, span);
    }

    /// Returns the entries of a mapping. The result is empty if the value is absent, null or of the
    /// wrong type.
    pub(super) fn entries<'n>(&mut self, key: &str, node: Option<&'n Node>) -> &'n [yaml::Entry] {
        match node.map(|it| (it, &it.value)) {
            None | Some((_, Value::Null)) => &[],
            Some((_, Value::Map(map))) => &map.entries,
            Some((node, _)) => {
                self.wrong(key, "a mapping", node);
                &[]
            }
        }
    }

    /// Returns the items of a list. The result is empty if the value is absent, null or of the
    /// wrong type.
    pub(super) fn items<'n>(&mut self, key: &str, node: Option<&'n Node>) -> &'n [Node] {
        match node.map(|it| (it, &it.value)) {
            None | Some((_, Value::Null)) => &[],
            Some((_, Value::List(items))) => items,
            Some((node, _)) => {
                self.wrong(key, "a list", node);
                &[]
            }
        }
    }

    /// Checks the keys of a mapping against the allowed `keys`, and returns a record from which to read its values.
    /// `key` names the mapping in the error if `node` has another type.
    ///
    /// Keys ignore case and have aliases, such as `ram` for `memory`, so two different spellings can be duplicates.
    /// Unknown keys are reported, unless they start with `x-`.
    pub(super) fn record<'n>(
        &mut self,
        key: &str,
        node: &'n Node,
        keys: &'static [InventoryKey],
    ) -> InventoryRecord<'n> {
        let entries = self.entries(key, Some(node));
        let names = || keys.iter().map(|it| it.name);

        let mut known: BTreeMap<&str, (&str, Span)> = BTreeMap::new();
        for entry in entries {
            let key = &entry.key.text;
            let Some(name) = names().find(|name| spelling::is_key(key, name)) else {
                let is_extension = key.starts_with("x-");
                if !is_extension {
                    let kind = Kind::UnknownKey { key: key.clone(), known: names().collect() };
                    self.report(kind, entry.key.span);
                }
                continue;
            };

            // Exact duplicates are found by the YAML parser. This finds other spellings.
            let (first_spelling, first) = *known.entry(name).or_insert((key, entry.key.span));
            if first_spelling != key {
                self.report(Kind::DuplicateKey { key: key.clone(), first }, entry.key.span);
            }
        }

        InventoryRecord { map: node.as_map() }
    }

    pub(super) fn text(&mut self, record: InventoryRecord, key: &str) -> Option<Spanned<String>> {
        self.text_of(key, record.get(key)?)
    }

    pub(super) fn text_of(&mut self, key: &str, node: &Node) -> Option<Spanned<String>> {
        if let Some(text) = node.as_text() {
            return Some(Spanned::new(text.to_owned(), node.place));
        }
        self.wrong(key, "a string", node);
        None
    }

    /// Like [`Self::text`], for a value that people leave without quotes, as in `zone: 1`.
    pub(super) fn scalar(&mut self, record: InventoryRecord, key: &str) -> Option<Spanned<String>> {
        self.scalar_of(key, record.get(key)?)
    }

    fn scalar_of(&mut self, key: &str, node: &Node) -> Option<Spanned<String>> {
        if matches!(node.value, Value::Text(_) | Value::Null | Value::List(_) | Value::Map(_)) {
            return self.text_of(key, node);
        }

        // YAML would turn `1.10` into 1.1, and `010` into 8.
        let text = match self.text.get(node.span().range()) {
            Some(written) if !written.starts_with(['&', '*', '!']) => written.to_owned(),
            _ => plain(&node.value),
        };
        Some(Spanned::new(text, node.place))
    }

    pub(super) fn texts(&mut self, key: &str, node: Option<&Node>) -> Vec<Spanned<String>> {
        let items = self.items(key, node);
        items.iter().filter_map(|it| self.text_of(key, it)).collect()
    }

    pub(super) fn flag(&mut self, record: InventoryRecord, key: &str) -> bool {
        let Some(node) = record.get(key) else { return false };
        if node.as_bool().is_none() {
            self.wrong(key, "true or false", node);
        }
        node.as_bool().unwrap_or_default()
    }

    /// Reads a keyword with `read`. If it is invalid, the problem lists the `known` keywords.
    pub(super) fn word<T>(
        &mut self,
        record: InventoryRecord,
        key: &str,
        known: &[&'static str],
        read: impl Fn(&str) -> Option<T>,
    ) -> Option<Spanned<T>> {
        self.word_of(key, record.get(key)?, known, read)
    }

    /// Reads the keyword in `node`, the value of `key`, with `read`. Ignores its case, and accepts aliases such as
    /// `drained` for `drain`. For an unknown word, reports a problem that lists the `known` keywords.
    pub(super) fn word_of<T>(
        &mut self,
        key: &str,
        node: &Node,
        known: &[&'static str],
        read: impl Fn(&str) -> Option<T>,
    ) -> Option<Spanned<T>> {
        let text = self.text_of(key, node)?;
        let word = text.value.trim().to_lowercase();
        if let Some(value) = read(&word).or_else(|| read(spelling::word(&word)?)) {
            return Some(Spanned::new(value, text.place));
        }

        let key = key.to_owned();
        let word = text.value;
        let known = known.to_vec();
        self.report(Kind::UnknownWord { key, word, known }, text.place.span);
        None
    }

    /// Reads the whole number under `key`, which may be written as `4.0`. Reports a value that has another type or is
    /// outside `range`.
    pub(super) fn number(
        &mut self,
        record: InventoryRecord,
        key: &str,
        range: std::ops::RangeInclusive<u64>,
    ) -> Option<Spanned<u64>> {
        let node = record.get(key)?;
        let number = match node.value {
            Value::Int(it) => u64::try_from(it).ok(),
            Value::Uint(it) => Some(it),
            Value::Float(it) if it.fract() == 0.0 => (it >= 0.0).then_some(it as u64),
            _ => {
                self.wrong(key, "a whole number", node);
                return None;
            }
        };

        let number = number.filter(|it| range.contains(it));
        if number.is_none() {
            self.bad(key, plain(&node.value), node.span());
        }
        number.map(|it| Spanned::new(it, node.place))
    }

    /// Reads a number of CPUs and returns it in billionths.
    pub(super) fn cpus(&mut self, record: InventoryRecord, key: &str) -> Option<Spanned<i64>> {
        let node = record.get(key)?;
        let (Value::Int(_) | Value::Uint(_) | Value::Float(_) | Value::Text(_)) = node.value else {
            self.wrong(key, "a number", node);
            return None;
        };

        let text = spelling::cpus(&plain(&node.value));
        // As in Docker, `cpus::read` wraps around on overflow, so check the range with a float. That does not work for
        // a fraction such as `1/2`, which is let through.
        let is_in_range = text.parse::<f64>().ok().is_none_or(|it| (0.0..MAX_CPUS).contains(&it));
        let number = cpus::read(&text).ok().filter(|it| is_in_range && *it >= 0);
        if number.is_none() {
            self.bad(key, text, node.span());
        }
        number.map(|it| Spanned::new(it, node.place))
    }

    /// Reads an amount of memory and returns it in bytes.
    pub(super) fn memory(&mut self, record: InventoryRecord, key: &str) -> Option<Spanned<i64>> {
        let node = record.get(key)?;
        let (Value::Int(_) | Value::Uint(_) | Value::Float(_) | Value::Text(_)) = node.value else {
            self.wrong(key, "an amount of memory", node);
            return None;
        };

        let text = plain(&node.value);
        let number = size::read(&spelling::memory(&text)).ok().filter(|it| *it >= 0);
        // `memory: 8` would be 8 bytes, so its unit was probably forgotten. 0 is the same in every unit.
        let lacks_unit = !text.contains(|it: char| it.is_alphabetic());
        if lacks_unit && number.is_some_and(|it| (1..MIN_MEMORY_WITHOUT_UNIT).contains(&it)) {
            let wanted = "an amount of memory with its unit, such as 8GiB";
            let kind = Kind::WrongType { key: key.to_owned(), wanted, found: "a number" };
            self.report(kind, node.span());
            return None;
        }

        if number.is_none() {
            self.bad(key, text, node.span());
        }
        number.map(|it| Spanned::new(it, node.place))
    }

    /// Reads the labels under `key`, and returns the location, name and value of each, in the order of the file.
    ///
    /// They are a mapping such as `{zone: a}`, or strings as for `docker node update --label-add`, such as
    /// `[zone=a, ssd]`. Numbers, booleans and dates keep their spelling.
    pub(super) fn labels(
        &mut self,
        key: &str,
        node: Option<&Node>,
    ) -> Vec<(ValueLocation, String, Label)> {
        let items = node.map_or(&[][..], |it| it.as_list().unwrap_or(std::slice::from_ref(it)));
        let mut labels = Vec::new();
        for item in items {
            let Some(text) = item.as_text() else {
                labels.extend(self.mapped_labels(key, Some(item)));
                continue;
            };

            let (name, value) = text.split_once('=').unwrap_or((text, ""));
            // `db == true` is a constraint, and `a=1,b=2` is two labels. Neither is one label.
            if name.is_empty() || name.contains([' ', ',', ':']) || value.contains('=') {
                self.bad(key, text, item.span());
            } else {
                let value = Spanned::new(value.to_owned(), item.place);
                labels.push((item.place, name.to_owned(), value));
            }
        }
        labels
    }

    fn mapped_labels(
        &mut self,
        key: &str,
        node: Option<&Node>,
    ) -> Vec<(ValueLocation, String, Label)> {
        let mut labels = Vec::new();
        for entry in self.entries(key, node) {
            let Some(value) = self.scalar_of(&entry.key.text, &entry.node) else { continue };
            labels.push((ValueLocation::at(entry.key.span), entry.key.text.clone(), value));
        }
        labels
    }
}

pub(super) type Label = Spanned<String>;

/// A mapping whose keys have been validated.
#[derive(Clone, Copy, Default)]
pub(super) struct InventoryRecord<'n> {
    map: Option<&'n Map>,
}

impl<'n> InventoryRecord<'n> {
    /// Returns the value of a key, or `None` if it is absent or null.
    pub(super) fn get(self, key: &str) -> Option<&'n Node> {
        self.raw(key).filter(|it| !it.is_null())
    }

    /// Whether the key is present, even with a null value.
    pub(super) fn has(self, key: &str) -> bool {
        self.raw(key).is_some()
    }

    /// Returns the value of a key in any accepted spelling, including a null value.
    pub(super) fn raw(self, key: &str) -> Option<&'n Node> {
        let map = self.map?;
        let other = || map.entries.iter().find(|it| spelling::is_key(&it.key.text, key));
        map.get(key).or_else(|| Some(&other()?.node))
    }
}

fn type_of(value: &Value) -> &'static str {
    match value {
        Value::Null => "nothing",
        Value::Bool(_) => "a boolean",
        Value::Int(_) | Value::Uint(_) | Value::Float(_) => "a number",
        Value::Timestamp(_) => "a time",
        Value::Text(_) => "a string",
        Value::List(_) => "a list",
        Value::Map(_) => "a mapping",
    }
}

/// Formats a scalar as a string. Returns an empty string for null and for collections.
pub(super) fn plain(value: &Value) -> String {
    match value {
        Value::Bool(it) => it.to_string(),
        Value::Int(it) => it.to_string(),
        Value::Uint(it) => it.to_string(),
        Value::Float(it) => it.to_string(),
        Value::Timestamp(it) => it.rfc3339.clone(),
        Value::Text(it) => it.clone(),
        Value::Null | Value::List(_) | Value::Map(_) => String::new(),
    }
}
