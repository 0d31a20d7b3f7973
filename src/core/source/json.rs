//! Reads JSON that another program may have rewritten.

use serde::de::DeserializeOwned;
use serde_json::{Error, Value};

/// Parses JSON, ignoring a byte order mark and accepting floats such as `4.0` as integers.
pub fn read_json<T: DeserializeOwned>(text: &str) -> Result<T, Error> {
    let text = text.trim_start_matches('\u{feff}');
    let mut value = serde_json::from_str(text)?;
    floats_to_integers(&mut value);
    // On an error, parse the text again to get its line and column.
    serde_json::from_value(value).or_else(|_| serde_json::from_str(text))
}

/// The limit below which an `f64` represents every integer exactly.
const MAX_EXACT_INTEGER: f64 = 9e15;

fn floats_to_integers(value: &mut Value) {
    match value {
        Value::Number(it) if it.is_f64() => {
            let whole = it.as_f64().filter(|it| it.fract() == 0.0 && it.abs() < MAX_EXACT_INTEGER);
            if let Some(whole) = whole {
                *value = (whole as i64).into();
            }
        }
        Value::Array(items) => items.iter_mut().for_each(floats_to_integers),
        Value::Object(map) => map.values_mut().for_each(floats_to_integers),
        _ => {}
    }
}

#[cfg(test)]
mod tests {
    use super::read_json;
    use serde_json::{Value, json};

    #[test]
    fn whole_floats_are_read_as_integers() {
        let read = |text| read_json::<Value>(text).ok();
        assert_eq!(read("\u{feff}[4.0, {\"a\": 1e3}, 0.5]"), Some(json!([4, { "a": 1000 }, 0.5])));
        assert_eq!(read("[4.0"), None);
    }
}
