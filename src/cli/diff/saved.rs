//! `diff --output` and `diff --check`: saves the changes, and later verifies that a deploy would
//! still make them.

use std::collections::BTreeSet;
use std::path::Path;

use serde_json::Value;
use termcolor::NoColor;

use crate::cli::error::Error;
use crate::cli::error::shown;
use crate::cli::write;
use crate::deploy;
use crate::output::{PlanFormat, Reviewed, View, redact};
use crate::source::read_json;

/// Writes the comparison as JSON, atomically.
pub(super) fn save(path: &Path, comparison: &Reviewed) -> Result<(), Error> {
    write::private(path, &document(comparison)?)
}

/// Returns a message for each difference between the saved changes and the current ones.
pub(super) fn differences(path: &Path, comparison: &Reviewed) -> Result<Vec<String>, Error> {
    let text = deploy::read_text(path)?;
    let no_changes = |why: &str| {
        let text = format!("{} was not written by `diff --output`{why}", shown(path));
        Error::usage(text)
    };
    let saved: Value = read_json(&text).map_err(|it| no_changes(&format!(": {it}")))?;
    let now: Value = serde_json::from_str(&document(comparison)?).unwrap_or_default();
    if saved["schema"] != now["schema"] {
        return Err(no_changes(""));
    }
    let mut messages = Vec::new();
    let names = |it: &Value| -> BTreeSet<String> {
        it["versions"].as_object().into_iter().flatten().map(|it| it.0.clone()).collect()
    };
    for name in names(&saved).union(&names(&now)) {
        let (was, is) = (&saved["versions"][name], &now["versions"][name]);
        let text = match (was.as_u64(), is.as_u64()) {
            (was, is) if was == is => continue,
            (Some(was), Some(is)) => {
                format!("service {name} was updated after the changes were saved ({was} → {is})")
            }
            (None, _) => format!("service {name} was created after the changes were saved"),
            (_, None) => format!("service {name} was removed after the changes were saved"),
        };
        messages.push(text);
    }
    if messages.is_empty() && without_messages(&saved["steps"]) != without_messages(&now["steps"]) {
        messages.push("the deploy no longer makes the saved changes".to_owned());
    }
    Ok(messages)
}

/// Removes the messages from the steps, because their wording can change between releases.
fn without_messages(steps: &Value) -> Value {
    const MESSAGE_KEYS: [&str; 4] = ["halt", "message", "note", "notes"];
    match steps {
        Value::Array(items) => items.iter().map(without_messages).collect(),
        Value::Object(map) => {
            let facts = map.iter().filter(|it| !MESSAGE_KEYS.contains(&it.0.as_str()));
            // The values of a field are user data, and can have keys such as `message`.
            let inner = |key: &str, it: &Value| {
                if matches!(key, "old" | "new") { it.clone() } else { without_messages(it) }
            };
            facts.map(|(key, it)| (key.clone(), inner(key, it))).collect()
        }
        other => other.clone(),
    }
}

fn document(comparison: &Reviewed) -> Result<String, Error> {
    let mut text = NoColor::new(Vec::new());
    comparison.show(PlanFormat::Json, View::default(), &mut text)?;
    Ok(redact::without_secrets(&String::from_utf8_lossy(text.get_ref())).into_owned())
}
