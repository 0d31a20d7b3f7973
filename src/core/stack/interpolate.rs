//! Substitutes variables in every string of a tree and converts typed fields, as Docker does before
//! validation (docker/cli `cli/compose/interpolation`).

use std::cell::RefCell;
use std::collections::BTreeSet;

use crate::source::{SourceMapping, Sources, Span, ValueLocation};
use crate::stack::environment::Environment;
use crate::stack::fact::StackProblemDetails;
use crate::stack::placeholder::is_filled_by_tool;
use crate::stack::problem::{FileStep, RefusingStep, StackProblem};
use crate::stack::search::Search;
use crate::stack::unknown::UnknownValues;
use crate::stack::{decode, substitution_markers};
use crate::value::cast::{Cast, Scalar};
use crate::value::interpolation::{self, Error, ErrorKind, Operator, Substitution};
use crate::yaml::{Entry, Key, Map, Node, Value};

/// One use of a variable in a stack file.
#[derive(Clone, Debug)]
pub struct VariableUse {
    pub name: String,
    /// The location of the string that uses the variable.
    pub place: ValueLocation,
    /// The span of the expression, or of the whole string if escapes hide its position.
    pub span: Span,
    /// Whether the variable is set, even to an empty value, or will be set at deploy time.
    pub is_set: bool,
    /// Whether Docker refuses the file while the variable has no value.
    pub is_required: bool,
    /// Whether the expression gives a default.
    pub has_default: bool,
    /// The path of keys to the string, with `[]` for a list item.
    pub path: Vec<String>,
}

pub(super) struct Interpolation<'a> {
    pub file: usize,
    pub sources: &'a Sources,
    pub environment: &'a Environment,
    /// The names that are parts of a password. They count neither as uses nor as unknown.
    pub stray: BTreeSet<String>,
    pub problems: &'a mut Vec<StackProblem>,
    pub uses: &'a mut Vec<VariableUse>,
    /// The spans of the strings that contain an unknown value.
    pub given: &'a mut Vec<Span>,
    /// The variables whose values are unknown.
    pub unknown: &'a mut BTreeSet<String>,
    pub values: &'a mut UnknownValues,
    /// The spans of the marks, sorted.
    pub marks: Vec<Span>,
}

impl<'a> Interpolation<'a> {
    /// Returns the whole text of the file that has a span.
    fn file_text(&self, span: Span) -> &'a str {
        &self.sources.get(span.source).text
    }

    /// Returns a copy of the tree with its variables substituted.
    pub(super) fn tree(&mut self, node: &Node) -> Node {
        self.node(node, &mut Vec::new())
    }

    /// Returns an interpolated copy of `node`. `path` holds the keys that lead to it, with `[]` for a list item.
    ///
    /// The path decides the type of the result: `${COUNT}` becomes a number under `replicas`, and stays a
    /// string under `environment`. A *mark* is text that a script replaces before the deploy, such as
    /// `__TAG__`.
    fn node<'n>(&mut self, node: &'n Node, path: &mut Vec<&'n str>) -> Node {
        let value = match &node.value {
            Value::Text(text) if text.contains('$') || self.has_mark(node.span()) => {
                return self.interpolate_string(text, node.place, path);
            }
            // A number or boolean has no variables, but can be in a mark, as when `sed` rewrites `replicas: 1`. It then
            // becomes unknown too. That is limited to keys whose strings Docker converts, because under any other key
            // the result would be a string, and so have the wrong type.
            Value::Int(_) | Value::Float(_) | Value::Bool(_)
                if self.has_mark(node.span()) && Cast::for_path(&path.join(".")).is_some() =>
            {
                return self.interpolate_string(&decode::go_value(&node.value), node.place, path);
            }
            Value::List(items) => {
                path.push("[]");
                let items = items.iter().map(|it| self.node(it, path)).collect();
                path.pop();
                Value::List(items)
            }
            // Docker does not interpolate a mapping with non-string keys, which has a different
            // type in Go.
            Value::Map(map) if map.entries.iter().all(|it| it.key.is_text) => {
                let entry = |Entry { key, node }: &'n Entry| {
                    // Keys are not interpolated, but a mark can change one, which this records.
                    self.key(key);
                    path.push(&key.text);
                    let node = self.node(node, path);
                    path.pop();
                    Entry { key: key.clone(), node }
                };
                Value::Map(Map { entries: map.entries.iter().map(entry).collect() })
            }
            other => other.clone(),
        };
        Node::new(value, node.place)
    }

    /// Substitutes the variables in one string, records their uses, and converts the result to the type of
    /// the key at `path`.
    ///
    /// A variable whose value only the deploy knows stays in the text as `${NAME}`. So does a *mark*, which
    /// is text that a script replaces, such as `__TAG__`.
    fn interpolate_string(&mut self, text: &str, place: ValueLocation, path: &[&str]) -> Node {
        // A script replaces the marks before Docker runs, so a `$` in one is not a variable.
        let marks: Vec<_> = self.marks_in(place.span).collect();
        let mut masked_text = text.to_owned();
        for mark in marks.iter().map(|it| &self.file_text(*it)[it.range()]) {
            masked_text = masked_text.replace(mark, &substitution_markers::masked(mark));
        }
        let text = masked_text.as_str();

        let (substitution, unknown_names) = self.substitute(text);
        self.record_uses(&substitution, &unknown_names, text, place, path);
        let value = match substitution.result {
            Ok(value) => value,
            Err(error) => {
                // Docker stops here, as for an unset `${TAG:?}`. Go on with an unknown value, to check the
                // rest of the file.
                self.refuse(&error, text, place, path);
                let written = SourceMapping::Interpolated { unset: true };
                return Node::new(
                    Value::Text(self.known_part(text)),
                    ValueLocation { written, ..place },
                );
            }
        };

        // A part of the value is only known at the deploy, so it can't be converted. Record the unknown names.
        // `unknown_value` keeps the text, or supplies a stand-in such as 1 where a number is needed.
        if !unknown_names.is_empty() || !marks.is_empty() {
            let value = self.replace_marks(value, &marks, path);
            self.values.names.extend(&unknown_names);
            self.unknown.extend(unknown_names);
            return self.unknown_value(value, place, path);
        }
        // Docker converts only the strings that interpolation changed.
        if value == text {
            return Node::new(Value::Text(value), place);
        }

        // The text can change without any variable, because `$$` becomes `$`.
        let written = if substitution.uses.is_empty() {
            SourceMapping::Encoded
        } else {
            SourceMapping::Interpolated { unset: substitution.unset }
        };
        self.cast(value, &substitution.uses, ValueLocation { written, ..place }, path)
    }

    /// Records each use of a variable in the string `text`, with its location, so that rules can report one that is
    /// unset, for example.
    ///
    /// `substitution` is the result of interpolating `text`, and `path` has the keys that lead to it. `unknown`
    /// names the variables whose values only the deploy knows. `search` maps a range of `text` to its span in the
    /// file.
    fn record_uses(
        &mut self,
        substitution: &Substitution,
        unknown: &BTreeSet<String>,
        text: &str,
        place: ValueLocation,
        path: &[&str],
    ) {
        let mut search = Search::default();
        for used in &substitution.uses {
            // A `$name` that is a part of a password, as in `Kx9$Tq27`, is not a use.
            if !used.braced && self.stray.contains(&used.written) {
                continue;
            }

            let span = search.place(text, &used.range, place, self.file_text(place.span));
            let is_unknown = unknown.contains(&used.name);
            if is_unknown {
                self.record_unknown_part(span, path);
            }

            self.uses.push(VariableUse {
                name: used.name.clone(),
                place,
                span,
                // Substitution sees every unknown variable as set, because it gets a placeholder. Count it as
                // set only if there is evidence that the deploy sets it.
                is_set: used.set && (!is_unknown || self.is_declared(&used.name)),
                is_required: matches!(
                    used.operator,
                    Some(Operator::RequireSet | Operator::RequireNonEmpty)
                ),
                has_default: has_default(used),
                path: path.iter().map(|&it| it.to_owned()).collect(),
            });
        }
    }

    fn record_unknown_part(&mut self, span: Span, path: &[&str]) {
        // Findings about a whole service point at its image, and rules know its unknown parts.
        if !is_image(path) {
            self.values.parts.insert(span);
        }
    }

    /// Converts an interpolated string to the type of its key. If that fails, reports it and returns null.
    ///
    /// Substitution always yields a string, but the schema wants a number for `replicas: ${COUNT}`. Docker
    /// converts the values at a fixed list of paths, and leaves all others as strings.
    fn cast(
        &mut self,
        value: String,
        uses: &[interpolation::VariableUse],
        place: ValueLocation,
        path: &[&str],
    ) -> Node {
        let Some(cast) = Cast::for_path(&path.join(".")) else {
            return Node::new(Value::Text(value), place);
        };

        match cast.read(&value) {
            Ok(value) => Node::new(value.into(), place),
            Err(reason) => {
                // Blame an unset variable first, since it is the likeliest reason.
                let cause = uses.iter().find(|it| !it.set).or(uses.first());
                let fact = StackProblemDetails::Cast {
                    wanted: word(cast),
                    empty: value.is_empty(),
                    variable: cause.map_or_default(|it| it.name.clone()),
                    reason,
                };
                self.push(fact, place, path);
                Node::new(Value::Null, place)
            }
        }
    }

    /// Substitutes the variables in `text`. One whose value only the deploy knows is *unknown*, and stays as `${NAME}`.
    /// Also returns the names of the unknown variables.
    fn substitute(&self, text: &str) -> (Substitution, BTreeSet<String>) {
        let unknown = RefCell::new(BTreeSet::new());
        let lookup = |name: &str, lacking: &BTreeSet<String>| {
            if !self.is_unknown_variable(name, lacking) {
                return self.environment.get(name).cloned();
            }
            unknown.borrow_mut().insert(name.to_owned());
            Some(format!("${{{name}}}"))
        };

        // The first pass finds the variables without a value.
        let mut substitution =
            interpolation::substitute(text, &|name| lookup(name, &BTreeSet::new()));
        // The deploy may set those too, for example from an env file that only the server has. A second pass then
        // treats them as unknown, except where a default is the likeliest value, as in `${TAG:-latest}`.
        let can_set_others =
            self.environment.unknown().variables || self.environment.given().others;
        if can_set_others && substitution.uses.iter().any(|it| !it.set) {
            let lacking = substitution.uses.iter().filter(|it| !it.set && !self.takes_default(it));
            let lacking = lacking.map(|it| it.name.clone()).collect();
            substitution = interpolation::substitute(text, &|name| lookup(name, &lacking));
        }

        (substitution, unknown.into_inner())
    }

    /// Whether only the deploy knows the value of a variable. It is assumed to set those in `lacking`.
    fn is_unknown_variable(&self, name: &str, lacking: &BTreeSet<String>) -> bool {
        match self.environment.get(name) {
            Some(value) => self.environment.unknown().variables && is_computed(value),
            None if self.stray.contains(name) => false,
            None => lacking.contains(name) || self.environment.given().names.contains(name),
        }
    }

    /// Whether an unset variable is assumed to get its default. That is the likeliest value, unless it is empty.
    fn takes_default(&self, used: &interpolation::VariableUse) -> bool {
        let is_left_to_deploy = self.environment.unknown().variables && used.argument.is_empty();
        has_default(used) && !is_left_to_deploy
    }

    /// Returns a refused string with `${NAME}` for each required variable, and the values of the others.
    fn known_part(&self, text: &str) -> String {
        // Each lookup searches the text.
        if text.len() >= 4096 {
            return text.to_owned();
        }

        let lookup = |name: &str| {
            let is_required = [":?", "?"].iter().any(|it| text.contains(&format!("${{{name}{it}")));
            let value = self.environment.get(name).filter(|it| !is_required || !it.is_empty());
            value.cloned().or_else(|| is_required.then(|| format!("${{{name}}}")))
        };
        interpolation::substitute(text, &lookup).result.unwrap_or_else(|_| text.to_owned())
    }

    /// Returns whether there is evidence that the deploy sets a variable.
    fn is_declared(&self, name: &str) -> bool {
        self.environment.given().holds(name) || self.environment.contains_key(name)
    }

    fn has_mark(&self, span: Span) -> bool {
        self.marks_in(span).next().is_some()
    }

    /// Returns the parts of marks that are inside a span.
    fn marks_in(&self, span: Span) -> impl Iterator<Item = Span> {
        let first =
            self.marks.partition_point(|it| (it.source, it.end()) <= (span.source, span.start()));
        let marks = self.marks[first..]
            .iter()
            .take_while(move |it| it.source == span.source && it.start() < span.end());
        marks.map(move |mark| {
            Span::new(span.source, mark.start().max(span.start()), mark.end().min(span.end()))
        })
    }

    /// Writes `${NAME}` for each mark in a value, and records the marks as unknown.
    fn replace_marks(&mut self, mut value: String, marks: &[Span], path: &[&str]) -> String {
        for &mark in marks {
            self.record_unknown_part(mark, path);
            value = self.replace_mark(&value, mark);
        }
        value
    }

    /// Writes `${NAME}` for a *mark* in a value, and records that name as unknown. A mark is text that a script
    /// replaces before the deploy: `web:{{ TAG }}` becomes `web:${TAG}`.
    fn replace_mark(&mut self, value: &str, mark: Span) -> String {
        let written = &self.file_text(mark)[mark.range()];
        let name = substitution_markers::name(written);
        // This is how the mark appears in the parsed value, with `_` for the characters that YAML would interpret.
        let masked = substitution_markers::masked(written);
        let placeholder = format!("${{{name}}}");
        self.values.names.extend([&name]);

        if value.contains(&placeholder) {
            // Assume that the same mark occurs earlier in the value, and that all its occurrences were replaced then.
            value.to_owned()
        } else if value.contains(&masked) {
            value.replace(&masked, &placeholder)
        } else {
            // The mark can't be located in the value, so all of the value is unknown.
            placeholder
        }
    }

    /// Records a key that a mark changes. A mark that also has the colon is about the value.
    fn key(&mut self, key: &Key) {
        let after = Span::new(key.span.source, key.span.end(), key.span.end() + 1);
        if self.has_mark(key.span) && !self.has_mark(after) {
            self.given.push(key.span);
            self.values.keys.insert(key.span);
            self.values.add_whole(key.span, key.text.clone());
        }
    }

    /// Records that the string at `place` has a part that only the deploy knows, and returns the node that stands for
    /// it. `path` has the keys that lead to the string.
    fn unknown_value(&mut self, text: String, place: ValueLocation, path: &[&str]) -> Node {
        // An image such as `postgres:${TAG}` is not marked as unset, so that rules can still judge it by its name.
        let is_only_tag_unknown = is_image(path) && has_known_name(&text);
        self.given.push(place.span);
        self.values.texts.insert(place.span, text.clone());

        // Where Docker converts to a number or a boolean, as for `replicas: ${COUNT}`, a stand-in of that type keeps
        // the key present and valid. `external` becomes true, because an external object needs no further keys.
        let value = match Cast::for_path(&path.join(".")) {
            None => Value::Text(text),
            Some(Cast::Integer) => Value::Int(1),
            Some(Cast::Float) => Value::Float(0.0),
            Some(Cast::Boolean) => Value::Bool(path.last() == Some(&"external")),
        };
        Node::new(
            value,
            ValueLocation {
                written: SourceMapping::Interpolated { unset: !is_only_tag_unknown },
                ..place
            },
        )
    }

    /// Reports the `error` with which Docker fails to interpolate `text`, such as an unset `${TAG:?}` or an unclosed
    /// `${TAG`. The problem points at the error's range in the file, or at the whole string if that can't be located.
    fn refuse(&mut self, error: &Error, text: &str, place: ValueLocation, path: &[&str]) {
        let range = error.range.clone();
        let fact = match &error.kind {
            ErrorKind::Required { name, message } => StackProblemDetails::RequiredVariable {
                name: name.clone(),
                message: message.clone(),
            },
            ErrorKind::Format { text: whole } => StackProblemDetails::Interpolation {
                expression: text.get(range.clone()).unwrap_or_default().to_owned(),
                text: whole.clone(),
            },
        };

        let span = Search::default().place(text, &range, place, self.file_text(place.span));
        self.push(fact, ValueLocation { span, ..place }, path);
    }

    fn push(&mut self, fact: StackProblemDetails, place: ValueLocation, path: &[&str]) {
        let mut problem = StackProblem::new(fact, place);
        if let ["services", service, ..] = *path {
            problem.service = Some(service.to_owned());
        }
        let step = RefusingStep::File(self.file, FileStep::Interpolate);
        self.problems.push(problem.refused_at(self.environment.release(), step, path.join(".")));
    }
}

impl From<Scalar> for Value {
    fn from(it: Scalar) -> Self {
        match it {
            Scalar::Integer(it) => Self::Int(it),
            Scalar::Float(it) => Self::Float(it),
            Scalar::Boolean(it) => Self::Bool(it),
        }
    }
}

fn is_image(path: &[&str]) -> bool {
    matches!(path, ["services", _, "image"])
}

fn has_default(used: &interpolation::VariableUse) -> bool {
    matches!(used.operator, Some(Operator::DefaultIfUnset | Operator::DefaultIfEmpty))
}

/// Whether a tool fills a value in, or a shell expands it when it sources an env file.
fn is_computed(value: &str) -> bool {
    value.contains("$(") || value.contains("${") || is_filled_by_tool(value)
}

/// Returns whether only the tag of an image reference has an unknown part.
fn has_known_name(image: &str) -> bool {
    image.rsplit_once(':').is_some_and(|(name, tag)| {
        !name.is_empty() && !name.contains(['$', '@']) && !tag.contains(['/', '@'])
    })
}

/// Describes the expected type for an error message.
fn word(cast: Cast) -> &'static str {
    match cast {
        Cast::Integer => "an integer",
        Cast::Float => "a number",
        Cast::Boolean => "a boolean",
    }
}
