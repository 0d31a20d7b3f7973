//! Decides whether a variable that is empty today has a value in the swarm.

use std::collections::{BTreeMap, BTreeSet};

use crate::secret::is_secret_name;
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
    /// Returns the running values that a deploy would wipe out, because the shell sets `variable` to an empty string.
    ///
    /// For example, the file has `command: join ${TOKEN}`, and the service runs `join otter`. With `TOKEN=`, the result
    /// is `otter`. Only values whose place in the running text is certain are returned.
    pub fn lost_values<'a>(&'a self, variable: &'a str) -> impl Iterator<Item = &'a str> {
        self.objects.iter().flat_map(move |object| {
            let written = self.today.objects.get(&object.name).into_iter().flatten();
            let mut used = written.flat_map(|it| self.today.unknown.names_in(&it.text));
            let is_used = used.any(|it| it == variable);

            // Only a service that still uses the variable gets the empty value, and only its current spec is replaced.
            let current = object.running.iter().filter(move |it| is_used && !it.is_previous);
            current.filter_map(move |running| {
                let RunningValue::Text(value) = running.values.get(variable)? else { return None };
                // With `${TOKEN:-none}`, the deploy sends the default, which may be what runs.
                let keeps_value = |sent: &TextField| {
                    let mut patterns = self.today.patterns(&object.name, sent);
                    let sent_value = patterns.find_map(|it| value_in(variable, it, sent));
                    // If the variable's place in the sent text is not certain, look for the value anywhere in it.
                    sent_value.map_or_else(|| sent.text.contains(value), |it| it == value)
                };
                let mut sent = object.sent.iter().filter(|it| it.place == running.field.place);
                (!sent.any(keeps_value)).then_some(value.as_str())
            })
        })
    }
}

/// Records in `values` what a `running` text has for each variable of a `pattern` that the shell has `emptied`, which
/// means set to an empty string. Skips a variable whose place in the text is not certain. `values` can already have the
/// results for other versions of the stack files.
pub(super) fn record(
    values: &mut BTreeMap<String, RunningValue>,
    pattern: Pattern,
    running: &TextField,
    emptied: &BTreeSet<String>,
) {
    for variable in pattern.variables().filter(|it| emptied.contains(*it)) {
        match value_in(variable, pattern, running) {
            // A version that explains the text without the variable overrides all others. If `serve fast` runs and one
            // version has `serve fast ${TOKEN}`, then `fast` is no token, although it also fits `serve ${TOKEN}`.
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

/// Returns what a `field` has in the place that a `pattern` gives a `variable`, if that place is certain.
fn value_in<'a>(variable: &str, pattern: Pattern<'a>, field: &'a TextField) -> Option<&'a str> {
    pattern.variables().find(|it| *it == variable)?;
    if field.kind == FieldKind::Command {
        return value_in_command(variable, pattern, &field.text)
            .or_else(|| value_of_option(variable, pattern, &field.text));
    }

    let is_password_of_url = || url_password(pattern.text) == Some(&format!("${{{variable}}}"));
    pattern
        .leading_value(variable, &field.text)
        .or_else(|| url_password(&field.text).filter(|_| is_password_of_url()))
}

/// Returns `s3cret` for `postgres://app:s3cret@db/shop`.
fn url_password(url: &str) -> Option<&str> {
    let (credentials, _) = url.split_once("://")?.1.rsplit_once('@')?;
    credentials.split_once(':').map(|(_, password)| password)
}

/// Returns what a `running` command gives an option such as `--token`, if the `pattern` gives it the `variable`.
fn value_of_option<'a>(variable: &str, pattern: Pattern, running: &'a str) -> Option<&'a str> {
    fn words(command: &str) -> Vec<&str> {
        command.split([' ', '=']).collect()
    }

    let written = words(pattern.text);
    let placeholder = format!("${{{variable}}}");
    let option = written.windows(2).find(|it| it[1] == placeholder)?[0];
    if !is_option(option) || !is_secret_name(option.trim_start_matches('-')) {
        return None;
    }
    // If the value was empty, the next word is another argument.
    let value = words(running).windows(2).find(|it| it[0] == option)?[1];
    (!is_option(value) && !written.contains(&value)).then_some(value)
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
