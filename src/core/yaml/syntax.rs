//! Formats values in Go syntax, which appears in some of Docker's errors.

use std::ops::Range;

use crate::value::number::format_float;
use crate::value::quote::go_quote;
use crate::yaml::node::{Entry, Map, Timestamp, Value};

/// Formats a YAML value like Go's `%#v`, which is how some of Docker's errors show it, as in `invalid map key: …`.
pub(crate) fn of(value: &Value) -> String {
    match value {
        Value::Null => "interface {}(nil)".to_owned(),
        Value::Bool(it) => it.to_string(),
        Value::Int(it) => it.to_string(),
        Value::Uint(it) => format!("{it:#x}"),
        Value::Float(it) => format_float(*it),
        Value::Timestamp(it) => time(it),
        Value::Text(it) => go_quote(it),
        Value::List(items) => {
            let items: Vec<_> = items.iter().map(|it| of(&it.value)).collect();
            format!("[]interface {{}}{{{}}}", items.join(", "))
        }
        Value::Map(it) => map(it),
    }
}

fn map(map: &Map) -> String {
    let is_text = map.entries.iter().all(|it| it.key.is_text);
    let of_keys = if is_text { "string" } else { "interface {}" };
    let mut entries: Vec<_> = map.entries.iter().collect();
    entries.sort_by(|a, b| (a.key.is_text, &a.key.text).cmp(&(b.key.is_text, &b.key.text)));
    let entry = |entry: &Entry| {
        let key =
            if entry.key.is_text { go_quote(&entry.key.text) } else { entry.key.text.clone() };
        format!("{key}:{}", of(&entry.node.value))
    };
    let entries: Vec<_> = entries.into_iter().map(entry).collect();
    format!("map[{of_keys}]interface {{}}{{{}}}", entries.join(", "))
}

/// Formats a timestamp as the Go expression `time.Date(…)`, which is how it appears in Docker's errors.
/// Fractions of a second and the time zone are ignored.
fn time(timestamp: &Timestamp) -> String {
    const MONTHS: [&str; 12] = [
        "January",
        "February",
        "March",
        "April",
        "May",
        "June",
        "July",
        "August",
        "September",
        "October",
        "November",
        "December",
    ];

    let part = |range: Range<usize>| -> usize {
        timestamp.rfc3339.get(range).and_then(|it| it.parse().ok()).unwrap_or_default()
    };
    // The text starts like `2001-02-03T04:05:06`.
    let year = part(0..4);
    let month = MONTHS.get(part(5..7).wrapping_sub(1)).unwrap_or(&MONTHS[0]);
    let day = part(8..10);
    let [hour, minute, second] = [11..13, 14..16, 17..19].map(part);
    format!("time.Date({year}, time.{month}, {day}, {hour}, {minute}, {second}, 0, time.UTC)")
}
