//! Converts numbers as Go does: integers wrap around, and fractions are truncated.

use crate::source::Spanned;
use crate::stack::decode::{FieldsToDecode, StackDecoder};
use crate::stack::fact::StackProblemDetails;
use crate::value::number;
use crate::yaml::{Node, Value};

impl StackDecoder<'_> {
    /// Decodes a 64-bit unsigned integer, and reports negative values.
    pub(super) fn unsigned(
        &mut self,
        of: &FieldsToDecode,
        key: &str,
        field: &str,
    ) -> Option<Spanned<u64>> {
        self.unsigned_of(of, key, field, 64)
    }

    /// Decodes the number under `key` as an unsigned integer, and reports a negative one. A value of another type is
    /// skipped.
    ///
    /// `field` and `bits` are only for Docker's error, which names the field, and in Docker 29 a type such as `uint32`.
    fn unsigned_of(
        &mut self,
        of: &FieldsToDecode,
        key: &str,
        field: &str,
        bits: u8,
    ) -> Option<Spanned<u64>> {
        let node = of.get(key)?;
        let negative = match node.value {
            Value::Int(it) if it < 0 => it.to_string(),
            // Go's `%f` prints six decimals.
            Value::Float(it) if it < 0.0 => format!("{it:.6}"),
            Value::Int(it) => return Some(Spanned::new(it as u64, node.place)),
            Value::Uint(it) => return Some(Spanned::new(it, node.place)),
            Value::Float(it) => return Some(Spanned::new(float_to_unsigned(it), node.place)),
            _ => return None,
        };
        let fact = StackProblemDetails::OutOfRange { number: negative, bits };
        self.refuse(fact, node.place, of.path(field));
        None
    }

    /// Decodes a 32-bit unsigned integer. Docker silently truncates larger values, which is
    /// reported.
    pub(super) fn unsigned32(
        &mut self,
        of: &FieldsToDecode,
        key: &str,
        field: &str,
    ) -> Option<Spanned<u32>> {
        let wide = self.unsigned_of(of, key, field, 32)?;
        let narrow = wide.value as u32;
        if u64::from(narrow) != wide.value {
            let number = wide.value.to_string();
            let becomes = narrow.to_string();
            self.note(StackProblemDetails::Wrapped { number, becomes }, wide.place);
        }
        Some(Spanned::new(narrow, wide.place))
    }

    /// Decodes a 64-bit signed integer.
    pub(super) fn signed(of: &FieldsToDecode, key: &str) -> Option<Spanned<i64>> {
        let node = of.get(key)?;
        signed(node).map(|it| Spanned::new(it, node.place))
    }
}

/// Converts a numeric node to `i64`.
pub(super) fn signed(node: &Node) -> Option<i64> {
    match node.value {
        Value::Int(it) => Some(it),
        Value::Uint(it) => Some(it as i64),
        Value::Float(it) => Some(float_to_signed(it)),
        _ => None,
    }
}

/// Converts a numeric node to `f64`.
pub(super) fn float(node: &Node) -> Option<f64> {
    match node.value {
        Value::Int(it) => Some(it as f64),
        Value::Uint(it) => Some(it as f64),
        Value::Float(it) => Some(it),
        _ => None,
    }
}

/// Converts as Go does on amd64, where a value out of range becomes `i64::MIN`.
fn float_to_signed(it: f64) -> i64 {
    const END: f64 = 9_223_372_036_854_775_808.0;
    if (-END..END).contains(&it) { it as i64 } else { i64::MIN }
}

fn float_to_unsigned(it: f64) -> u64 {
    if it < 9_223_372_036_854_775_808.0 {
        float_to_signed(it) as u64
    } else if it < 18_446_744_073_709_551_616.0 {
        it as u64
    } else {
        1 << 63
    }
}

/// Returns Go's name for the type of a value.
pub(super) fn type_name(value: &Value) -> &'static str {
    match value {
        Value::Null => "nil",
        Value::Bool(_) => "bool",
        Value::Int(_) => "int",
        Value::Uint(_) => "uint64",
        Value::Float(_) => "float64",
        Value::Timestamp(_) => "time.Time",
        Value::Text(_) => "string",
        Value::List(_) => "[]interface {}",
        Value::Map(_) => "map[string]interface {}",
    }
}

/// Formats a value as Go's `%v` does.
pub(in crate::stack) fn go_value(value: &Value) -> String {
    /// Further items of a list or mapping are left out, which limits the length of a message.
    const MAX_ITEMS: usize = 100;

    match value {
        Value::Null => "<nil>".to_owned(),
        Value::Bool(it) => it.to_string(),
        Value::Int(it) => it.to_string(),
        Value::Uint(it) => it.to_string(),
        Value::Float(it) => number::format_float_plainly(*it),
        Value::Timestamp(it) => it.go.clone(),
        Value::Text(it) => it.clone(),
        Value::List(items) => {
            let items: Vec<_> =
                items.iter().take(MAX_ITEMS).map(|it| go_value(&it.value)).collect();
            format!("[{}]", items.join(" "))
        }
        Value::Map(map) => {
            let mut items: Vec<_> = map.entries.iter().take(MAX_ITEMS).collect();
            items.sort_by(|a, b| a.key.text.cmp(&b.key.text));
            let item =
                |it: &&crate::yaml::Entry| format!("{}:{}", it.key.text, go_value(&it.node.value));
            format!("map[{}]", items.iter().map(item).collect::<Vec<_>>().join(" "))
        }
    }
}
