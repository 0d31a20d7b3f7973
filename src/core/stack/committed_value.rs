//! The value of a service's variable as a commit has it. A report shows a running value only as far as such a text explains it.

use std::borrow::Cow;
use std::ops::Range;

use crate::secret::{is_secret_name, may_name_password};
use crate::source::{Sources, Span};
use crate::stack::environment::Environment;
use crate::stack::model::Variable;
use crate::value::interpolation::{Operator, substitute};
use crate::yaml::{self, Value};

/// A value such as `debug` or `redis://:${PASSWORD}@cache/0`.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct CommittedValue {
    /// The variable of the service. Only a value without variables counts for any other too.
    pub name: Option<String>,
    /// The text before, between and after the variables of the deploy.
    known: Vec<String>,
    pub variables: Vec<CommittedVariable>,
}

/// A variable of the deploy in a [`CommittedValue`].
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct CommittedVariable {
    pub name: String,
    /// Its default, or its value in a committed env file. One that sounds secret has none.
    pub public_value: Option<String>,
}

impl CommittedValue {
    /// Returns a value that has no variables.
    pub fn literal(text: String) -> Self {
        Self { name: None, known: vec![text], variables: Vec::new() }
    }

    /// Splits the value of an `entry` of `environment` into its variables and the `known` text around them. Returns
    /// `None` if it has no variables, or can't be read from the source. `tracked` has the values of the variables that
    /// are committed to Git.
    ///
    /// For example, `redis://:${PASSWORD}@cache` has the known texts `redis://:` and `@cache`.
    pub fn with_variables(
        entry: &Variable,
        sources: &Sources,
        tracked: &Environment,
    ) -> Option<Self> {
        let name = &entry.name.value;
        let written = written_string(entry.place.span, sources).filter(|it| it.contains('$'))?;
        // The span of a list item, `- NAME=value`, includes the name. That of a mapping's value doesn't.
        let is_list_item = entry.place.span.contains(entry.name.span());
        let text = if is_list_item { written.split_once('=')?.1 } else { &written };

        let mut known = Vec::new();
        let mut variables = Vec::new();
        let mut copied = 0;
        // Only the positions and defaults of the variables are needed, so none is given a value.
        for used in substitute(text, &|_| None).uses {
            known.push(text.get(copied..used.range.start)?.replace("$$", "$"));
            copied = used.range.end;

            let has_default =
                matches!(used.operator, Some(Operator::DefaultIfEmpty | Operator::DefaultIfUnset));
            // A committed value or a default counts as public, unless the variable's name suggests a secret.
            let value = tracked.get(&used.name).cloned().or(has_default.then_some(used.argument));
            let sounds_secret = is_secret_name(&used.written) || may_name_password(&used.written);
            let public_value = value.filter(|_| !sounds_secret);
            variables.push(CommittedVariable { name: used.written, public_value });
        }
        known.push(text.get(copied..)?.replace("$$", "$"));
        (!variables.is_empty()).then(|| Self { name: Some(name.clone()), known, variables })
    }

    /// Returns the text with the `value` of each variable, if all have one.
    pub fn filled<'a>(
        &'a self,
        value: impl Fn(&'a CommittedVariable) -> Option<&'a String>,
    ) -> Option<String> {
        let mut text = self.known[0].clone();
        for (variable, after) in self.variables.iter().zip(&self.known[1..]) {
            text.extend([value(variable)?.as_str(), after]);
        }
        Some(text)
    }

    /// Matches this committed value against the one that is `running` in the swarm, and returns the byte range that
    /// each variable has there. Returns `None` if the `known` text around the variables differs.
    ///
    /// For example, `redis://:${PASSWORD}@cache` matches `redis://:hunter2@cache`, with the range of `hunter2`.
    pub fn ranges_in(&self, running: &str) -> Option<Vec<Range<usize>>> {
        let [first, middle @ .., last] = &self.known[..] else {
            // A value without variables is a single text.
            return (self.known[0] == running).then(Vec::new);
        };
        running.strip_circumfix(first.as_str(), last.as_str())?;

        let end = running.len() - last.len();
        let mut start = first.len();
        let mut ranges = Vec::new();
        for between in middle {
            let at = start + running[start..end].find(between.as_str())?;
            ranges.push(start..at);
            start = at + between.len();
        }
        ranges.push(start..end);
        Some(ranges)
    }
}

/// Returns the string at a `span` of a stack file as it is written, with its variables, but without YAML's quotes.
pub(crate) fn written_string(span: Span, sources: &Sources) -> Option<Cow<'_, str>> {
    let text = sources.get(span.source).text.get(span.range())?;
    if !text.starts_with(['"', '\'', '|', '>']) {
        return Some(text.into());
    }
    match yaml::parse(span.source, text).root.value {
        Value::Text(value) => Some(value.into()),
        _ => None,
    }
}
