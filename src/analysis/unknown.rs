//! Withdraws the predictions of a comparison that depend on a variable with an unknown value.

use std::collections::BTreeSet;

use serde_json::Value;

use crate::plan::diff::{Change, Diff, Field, Object, Outcome, Remark};
use crate::stack::{Stack, VariableUse};

/// Marks each changed field as unknown if a value of its variables would make it unchanged.
pub(super) fn mark(diff: &mut Diff, stack: &Stack) {
    let uses: Vec<_> = stack.unknown_uses().collect();
    let changes = diff.steps.iter_mut().flat_map(|it| &mut it.changes);
    for change in changes.filter(|it| it.object == Object::Service && !uses.is_empty()) {
        change.depends_on = mark_service(change, &uses);
    }
}

fn mark_service(change: &mut Change, uses: &[&VariableUse]) -> BTreeSet<String> {
    let mut variables = BTreeSet::new();
    let key = change.key.as_deref().unwrap_or_default();
    for field in &mut change.fields {
        let deciding = uses.iter().filter(|it| decides(it, field, key));
        let names: Vec<_> = deciding.map(|it| it.name.clone()).collect();
        if !names.is_empty() && matches!(field.outcome, Outcome::Restart | Outcome::Scale) {
            field.outcome = Outcome::Unknown;
            field.note = None;
            variables.extend(names);
        }
    }
    let is_open = matches!(change.outcome, Outcome::Restart | Outcome::Scale)
        && !change.remarks.contains(&Remark::RunsAgain);
    if is_open && !variables.is_empty() {
        change.outcome = change.fields.iter().map(|it| it.outcome).max().unwrap_or(Outcome::None);
    }
    variables
}

/// Whether a variable decides if a field of a service changes.
fn decides(variable: &VariableUse, field: &Field, service: &str) -> bool {
    let written = format!("${{{}}}", variable.name);
    let has_variable =
        |value: &Option<Value>| value.as_ref().is_some_and(|it| it.to_string().contains(&written));
    if has_variable(&field.new) {
        // A new key is a change, and so is other text around the same variable.
        let repository = |it: &Option<Value>| {
            let image = it.as_ref()?.as_str().filter(|_| field.name == "image")?;
            let (name, _) = image.split('@').next()?.rsplit_once(':')?;
            Some(name.rsplit('/').next()?.to_owned()).filter(|it| !it.contains('$'))
        };
        let is_other =
            repository(&field.old).zip(repository(&field.new)).is_some_and(|it| it.0 != it.1);
        return field.old.is_some() && !has_variable(&field.old) && !is_other;
    }
    // Typed values, such as ports and sizes, cannot hold the name of the variable.
    let text = variable.place.span;
    let is_in_text = field.span.is_some_and(|span| {
        span.source == text.source && span.start() <= text.end() && text.start() <= span.end()
    });
    let is_dropped = match variable.path.as_slice() {
        [top, own, key, ..] if field.new.is_none() && top == "services" && own == service => {
            matches!(key.as_str(), "ports" | "volumes" | "env_file") && field.name.starts_with(key)
        }
        _ => false,
    };
    is_in_text && field.old.is_some() || is_dropped
}
