//! Withdraws the predictions of a comparison that depend on a variable with an unknown value.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::Value;

use crate::deploy::Inputs;
use crate::plan::diff::{Change, Diff, Field, Object, Outcome, Remark};
use crate::stack::{Stack, VariableUse};

/// Marks each changed field as unknown if a value of its variables would make it unchanged. Returns
/// these variables by the name of the service in the swarm.
pub(super) fn mark(
    diff: &mut Diff,
    stack: &Stack,
    inputs: &Inputs,
) -> BTreeMap<String, BTreeSet<String>> {
    // An editor does not have the variables of the deploy.
    let is_unset = |it: &&VariableUse| inputs.in_editor && !it.is_set && !it.has_default;
    let uses: Vec<_> =
        stack.unknown_uses().chain(stack.variables.iter().filter(is_unset)).collect();
    let mut by_service = BTreeMap::new();
    let changes = diff.steps.iter_mut().flat_map(|it| &mut it.changes);
    for change in changes.filter(|it| it.object == Object::Service && !uses.is_empty()) {
        let variables = mark_service(change, &uses);
        if !variables.is_empty() {
            by_service.insert(change.name.clone(), variables);
        }
    }
    by_service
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
        return field.old.is_some() && !has_variable(&field.old);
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
