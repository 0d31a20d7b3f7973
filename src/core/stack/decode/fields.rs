//! Reads the fields of a mapping with the conversions and errors of Docker's decoder.

use rustc_hash::FxHashMap;

use crate::source::{Named, SourceMapping, Spanned, ValueLocation};
use crate::stack::decode::number::{go_value, type_name};
use crate::stack::decode::{StackDecoder, key_text};
use crate::stack::fact::StackProblemDetails;
use crate::stack::fault::{Crash, Misread, Undecodable};
use crate::stack::model::{Flag, Labels, Text, Texts};
use crate::value::{ValueParseError, duration, number};
use crate::yaml::{self, Map, Node, Value};

/// A mapping, and its path in the messages of Docker's decoder.
#[derive(Clone)]
pub(in crate::stack) struct FieldsToDecode<'n> {
    pub map: &'n Map,
    pub path: String,
    /// Whether keys match case-insensitively. This matters only if the schema allows unknown keys.
    pub any_case: bool,
}

impl<'n> FieldsToDecode<'n> {
    pub(in crate::stack) fn of(node: &'n Node, path: impl Into<String>) -> Option<Self> {
        Some(Self { map: node.as_map()?, path: path.into(), any_case: false })
    }

    pub(in crate::stack) fn open(node: &'n Node, path: impl Into<String>) -> Option<Self> {
        Some(Self { map: node.as_map()?, path: path.into(), any_case: true })
    }

    pub(in crate::stack) fn get(&self, key: &str) -> Option<&'n Node> {
        let exact = self.map.get(key);
        if exact.is_some() || !self.any_case {
            return exact;
        }

        let entry = self.map.entries.iter().find(|it| it.key.text.eq_ignore_ascii_case(key))?;
        Some(&entry.node)
    }

    /// Returns the path of `field` for error messages.
    pub(in crate::stack) fn path(&self, field: &str) -> String {
        if self.path.is_empty() { field.to_owned() } else { format!("{}.{field}", self.path) }
    }
}

impl StackDecoder<'_> {
    /// Returns a node's string, or `None` for null. Any other type is reported as an error at
    /// `path`.
    pub(super) fn node_text(&mut self, node: &Node, path: impl FnOnce() -> String) -> Option<Text> {
        match &node.value {
            Value::Text(text) => Some(Spanned::new(text.clone(), node.place)),
            Value::Null => None,
            other => {
                self.unconvertible(node, other, &path());
                None
            }
        }
    }

    /// Reports a string with invalid syntax, narrowing the span to the offending characters.
    pub(super) fn refuse_value(
        &mut self,
        text: &str,
        refusal: ValueParseError<Misread>,
        place: ValueLocation,
        field: String,
    ) {
        let place =
            ValueLocation { span: place.part(refusal.range.start, refusal.range.end), ..place };
        self.refuse(
            StackProblemDetails::Value { text: text.to_owned(), reason: refusal.reason },
            place,
            field,
        );
    }

    fn unconvertible(&mut self, node: &Node, value: &Value, path: &str) {
        let fault = Undecodable::Text { value: go_value(value) };
        self.refuse(
            StackProblemDetails::Undecodable { found: type_name(value).to_owned(), fault },
            node.place,
            path,
        );
    }

    /// Splits `name=value`, and gives each part its own place. A variable without a value after the `=`
    /// does not make the name uncertain.
    pub(super) fn split(&self, item: &Text) -> (Text, Option<Text>) {
        let part = |from: usize, to: usize| {
            Spanned::new(item.value[from..to].to_owned(), item.place.inner(&(from..to)))
        };
        let Some(end) = item.value.find('=') else { return (part(0, item.value.len()), None) };

        let mut name = part(0, end);
        if item.place.is_unset() && !name.contains('$') {
            self.locate_known_name(item, end, &mut name.place);
        }

        (name, Some(part(end + 1, item.value.len())))
    }

    /// Narrows `place` to the name of a list `item` such as `URL=${HOST}`, and marks that name as known. Otherwise, the
    /// unset variable in the value would make the name unknown too.
    fn locate_known_name(&self, item: &Text, name_length: usize, place: &mut ValueLocation) {
        let span = item.span();
        let written = self.sources.get(span.source).text.get(span.range()).unwrap_or_default();
        let quote_width = usize::from(written.starts_with(['"', '\'']));
        let name_with_sign = &item.value[..=name_length];

        if written[quote_width..].starts_with(name_with_sign) {
            // The source has the name literally.
            place.span = span.part(quote_width, quote_width + name_length);
            place.written = SourceMapping::verbatim(span.start() + quote_width);
        } else if item.value.contains("${")
            && let Some(sign) = written.find('=')
        {
            // The name is written in another way, as in `${PREFIX}_URL=${HOST}` with a value for `PREFIX`. A `${HOST}`
            // that remains in the interpolated item is taken to show that the unknown part is in the value.
            place.span = span.part(quote_width, sign);
            place.written = SourceMapping::Interpolated { unset: false };
        }
    }

    pub(super) fn text(&mut self, of: &FieldsToDecode, key: &str, field: &str) -> Option<Text> {
        of.get(key).and_then(|node| self.node_text(node, || of.path(field)))
    }

    pub(super) fn flag(&mut self, of: &FieldsToDecode, key: &str, field: &str) -> Flag {
        let node = of.get(key)?;
        match &node.value {
            Value::Bool(it) => Some(Spanned::new(*it, node.place)),
            Value::Null => None,
            other => {
                let fault = Undecodable::Flag { value: yaml::syntax::of(other) };
                let fact =
                    StackProblemDetails::Undecodable { found: type_name(other).to_owned(), fault };
                self.refuse(fact, node.place, of.path(field));
                None
            }
        }
    }

    /// Returns the strings of a list. The result is empty if the value is not a list, and items of
    /// other types are skipped.
    pub(super) fn texts(&mut self, of: &FieldsToDecode, key: &str, field: &str) -> Texts {
        let Some(items) = of.get(key).and_then(Node::as_list) else { return Vec::new() };
        let text = |(at, item): (usize, &Node)| {
            self.node_text(item, || format!("{}[{at}]", of.path(field)))
        };
        items.iter().enumerate().filter_map(text).collect()
    }

    /// Decodes a string or a list of strings.
    pub(super) fn text_or_texts(
        &mut self,
        of: &FieldsToDecode,
        key: &str,
        field: &str,
    ) -> Option<Texts> {
        match &of.get(key)?.value {
            Value::Text(_) => self.text(of, key, field).map(|it| vec![it]),
            Value::List(_) => Some(self.texts(of, key, field)),
            _ => None,
        }
    }

    /// Decodes a Go duration such as `1m30s` into nanoseconds, and reports an invalid one. `key` is the key in the
    /// file, and `field` is its name in Docker's errors.
    pub(super) fn duration(
        &mut self,
        of: &FieldsToDecode,
        key: &str,
        field: &str,
    ) -> Option<Spanned<i64>> {
        let text = self.text(of, key, field)?;
        // Only the deploy knows a value such as `${DELAY}`. A minute stands in, and its place marks it as unknown.
        if self.is_unknown(text.place) {
            return Some(Spanned::new(duration::read("1m").unwrap_or_default(), text.place));
        }

        match duration::read(&text) {
            Ok(nanoseconds) => Some(Spanned::new(nanoseconds, text.place)),
            Err(refusal) => {
                let refusal = refusal.map(Misread::Duration);
                self.refuse_value(&text, refusal, text.place, of.path(field));
                None
            }
        }
    }

    /// Decodes labels or options, given as a mapping of scalars or a list of `key=value`.
    pub(super) fn labels(&mut self, of: &FieldsToDecode, key: &str) -> Option<Labels> {
        match &of.get(key)?.value {
            Value::Map(map) => {
                let labels = map.entries.iter().map(|entry| {
                    let text = scalar_text(&entry.node).unwrap_or_default();
                    Named { name: key_text(entry), value: Spanned::new(text, entry.node.place) }
                });
                Some(labels.collect())
            }
            Value::List(items) => Some(self.label_list(items)),
            _ => None,
        }
    }

    /// Decodes a list of `key=value`. The last duplicate wins, at the position of the first.
    fn label_list(&mut self, items: &[Node]) -> Labels {
        let mut labels = Labels::with_capacity(items.len());
        let mut positions: FxHashMap<String, usize> = FxHashMap::default();

        for item in items {
            let Some(text) = self.list_item(item) else { continue };
            let (name, value) = self.split(&text);
            let value = value.unwrap_or_else(|| Spanned::new(String::new(), text.place));

            let position = *positions.entry(name.value.clone()).or_insert(labels.len());
            let label = Named { name, value };
            if let Some(old) = labels.get_mut(position) {
                *old = label;
            } else {
                labels.push(label);
            }
        }
        labels
    }

    /// Returns an item of a mapping's list form, such as `KEY=value`. Reports a timestamp, which
    /// crashes Docker.
    pub(super) fn list_item(&mut self, item: &Node) -> Option<Text> {
        if let Value::Timestamp(_) = item.value {
            let found = "time.Time".to_owned();
            let fault = Undecodable::Crash(Crash::Item);
            self.refuse(StackProblemDetails::Undecodable { found, fault }, item.place, "");
        }
        let text = item.as_text()?;
        Some(Spanned::new(text.to_owned(), item.place))
    }
}

/// Converts a scalar to a string as Docker does. Returns `None` for null, lists and mappings.
pub(super) fn scalar_text(node: &Node) -> Option<String> {
    match &node.value {
        Value::Text(text) => Some(text.clone()),
        Value::Null | Value::List(_) | Value::Map(_) => None,
        Value::Bool(it) => Some(it.to_string()),
        Value::Int(it) => Some(it.to_string()),
        Value::Uint(it) => Some(it.to_string()),
        Value::Float(it) => Some(number::format_float(*it)),
        Value::Timestamp(it) => Some(it.go.clone()),
    }
}
