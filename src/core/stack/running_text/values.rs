//! Decides whether a variable that is empty today has a value in the swarm.

use std::collections::{BTreeMap, BTreeSet};

use crate::stack::running_text::RunningTexts;
use crate::stack::running_text::fields::{FieldKind, TextField};
use crate::stack::running_text::pattern::{Pattern, is_option};

/// What the versions that match a running text say about one variable in it.
#[derive(Clone)]
pub(super) enum RunningValue {
    Text(String),
    /// It is empty in one of them. The text that another takes for its value then has a different source.
    Empty,
}

impl RunningTexts {
    /// Returns the values that a variable which the shell has emptied certainly has in the running services, and that the
    /// deploy takes from them.
    pub fn lost_values<'a>(&'a self, variable: &'a str) -> impl Iterator<Item = &'a str> {
        self.objects.iter().flat_map(move |object| {
            let written = self.today.objects.get(&object.name).into_iter().flatten();
            let mut used = written.flat_map(|it| self.today.unknown.names_in(&it.text));
            let is_used = used.any(|it| it == variable);

            let current = object.running.iter().filter(move |it| is_used && !it.is_previous);
            current.filter_map(move |running| {
                let RunningValue::Text(value) = running.values.get(variable)? else { return None };
                // With `${TOKEN:-none}`, the deploy sends the default, which may be what runs.
                let mut sent = object.sent.iter().filter(|it| it.place == running.field.place);
                sent.all(|it| !it.text.contains(value)).then_some(value.as_str())
            })
        })
    }

    /// Whether today's files have this variable as a secret, going by its name or its use.
    pub fn is_secret_variable(&self, variable: &str) -> bool {
        self.today.secret_variables.contains(variable)
    }
}

/// Adds to `values` what the `running` text has for each of the `emptied` variables of a `pattern`, if that is certain.
pub(super) fn record(
    values: &mut BTreeMap<String, RunningValue>,
    pattern: Pattern,
    running: &TextField,
    emptied: &BTreeSet<String>,
) {
    for variable in pattern.variables().filter(|it| emptied.contains(*it)) {
        let value = if running.kind == FieldKind::Command {
            value_in_command(variable, pattern, &running.text)
        } else {
            pattern.leading_value(variable, &running.text)
        };
        match value {
            Some("") => {
                values.insert(variable.to_owned(), RunningValue::Empty);
            }
            Some(text) => {
                values.entry(variable.to_owned()).or_insert(RunningValue::Text(text.to_owned()));
            }
            None => {}
        }
    }
}

/// Returns the value of a `variable` in a `running` command, if all its other words are as in the `pattern`.
fn value_in_command<'a>(variable: &str, pattern: Pattern<'a>, running: &'a str) -> Option<&'a str> {
    let mut captures = pattern.match_words(running)?;
    captures.retain(|it| it.variable == variable && !it.text.is_empty());
    if captures.is_empty() {
        return Some("");
    }

    // An empty variable leaves no word, so `serve ${TOKEN}` also matches the earlier `serve --debug ${TOKEN}`.
    captures.iter().find(|it| it.has_value && !is_option(it.text)).map(|it| it.text)
}
