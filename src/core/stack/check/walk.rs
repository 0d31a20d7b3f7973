//! Walks a tree along the table of keys and collects schema violations.
//!
//! Docker's validator scores each value. If none of several alternatives matches, it reports the
//! errors of the one with the highest score, so a mapping with many errors can get
//! `must be a list`. This module reproduces the scores only to predict Docker's message. The
//! violation itself always describes the alternative that has the value's type.

use std::collections::HashMap;

use crate::plural::joined;
use crate::source::ValueLocation;
use crate::stack::check::json::{TOP_LEVEL, canonical};
use crate::stack::check::number::{is_integer, numerator};
use crate::stack::check::{Formats, Segment, Violation, ViolationKind};
use crate::stack::keys::{KeyDoc, MapShape, Others, Record, Shape, Type};
use crate::yaml::{Key, Map, Node, Value};

/// The score of a type error or any other violation.
const MISTAKE: i64 = -2;

pub(super) fn walk(
    root: &Node,
    shape: &'static Shape,
    minor: u8,
    formats: &Formats,
) -> Vec<Violation> {
    let mut walk = Walk { minor, formats, path: Vec::new(), found: Vec::new() };
    walk.shape(root, shape);
    walk.found
}

struct Walk<'a> {
    minor: u8,
    formats: &'a Formats,
    path: Vec<Step<'a>>,
    found: Vec<Violation>,
}

#[derive(Clone, Copy)]
enum Step<'a> {
    Key(&'a str),
    Index(usize),
}

impl<'a> Walk<'a> {
    /// Validates `node` against `shape`, records its violations, and returns its score.
    ///
    /// The score imitates Docker's validator: values of the right type earn points, and each violation adds
    /// the negative `MISTAKE`. `one_of` needs it to predict which alternative Docker complains about.
    ///
    /// A `Shape` is a part of Docker's schema for stack files, such as a list of strings.
    fn shape(&mut self, node: &'a Node, shape: &'static Shape) -> i64 {
        match shape {
            // What the key accepts depends on the file's `version`, which is `3.minor`.
            Shape::Changed { before, since, after } => {
                return self.shape(node, if self.minor < *since { before } else { after });
            }
            Shape::OneOf(alternatives) => return self.one_of(node, alternatives),
            _ => {}
        }

        let expected = shape.types();
        let found = type_of(node);
        if !expected.is_empty() && !expected.iter().any(|it| it.takes(found)) {
            self.wrong_type(node, expected.to_vec(), expected, found);
            return MISTAKE;
        }

        // A `Record` has fixed keys, as `deploy` does. In a `Map`, such as `services`, the user chooses them.
        let content_points = match (shape, &node.value) {
            (Shape::Record(record), Value::Map(map)) => self.record(node, map, record),
            (Shape::Map(shape), Value::Map(map)) => self.map(map, shape),
            (Shape::List { item, unique }, Value::List(items)) => {
                let points = self.items(items, item);
                points + if *unique { self.unique(items) } else { 0 }
            }
            _ => self.scalar(node, shape),
        };
        own_points(node) + content_points
    }

    /// Validates `node` against the alternative that takes its type, and returns its score.
    ///
    /// For example, `environment` can be a mapping or a list. Docker tries every alternative and prints the errors of
    /// the one with the best score, so a mapping with many errors can get `must be a list`. The violations that are
    /// recorded here stay those of the mapping. Only the message that they predict for Docker changes.
    ///
    /// The scores imitate those of Docker's validator. A value earns its `own_points`, and each violation adds
    /// `MISTAKE`, which is negative. The returned score matters if `node` is itself inside an alternative.
    fn one_of(&mut self, node: &'a Node, alternatives: &'static [Shape]) -> i64 {
        let found = type_of(node);
        let fits = |shape: &Shape| shape.types().iter().any(|it| it.takes(found));
        let Some(matching) = alternatives.iter().position(fits) else {
            let expected = alternatives.iter().flat_map(Shape::types).copied().collect();
            self.wrong_type(node, expected, alternatives[0].types(), found);
            // Both the alternative and the choice as a whole count as a mistake.
            return own_points(node) + 2 * MISTAKE;
        };

        let earlier_violations = self.found.len();
        let score = self.shape(node, &alternatives[matching]);
        // The validator adds an alternative's score only together with its errors, so a valid one adds nothing.
        if self.found.len() == earlier_violations {
            return own_points(node);
        }

        // Each other alternative has one type error, and so scores `MISTAKE`. Docker reports the first such one instead
        // if that beats `score`. On a tie, the earlier of the two wins.
        let reported_instead = if matching == 0 {
            alternatives.get(1).filter(|_| score < MISTAKE)
        } else {
            alternatives.first().filter(|_| score <= MISTAKE)
        };
        if let Some(other) = reported_instead {
            self.reword_as_type_error(earlier_violations, other);
        }

        // The failed choice is one mistake. To that comes the score of the alternative that Docker reports: `score`, or
        // the single type error of another one.
        own_points(node) + MISTAKE + score.max(MISTAKE)
    }

    /// Gives the violations from the index `first` on Docker's message for a value that lacks the type of `shape`.
    fn reword_as_type_error(&mut self, first: usize, shape: &'static Shape) {
        let docker = self.message(&must_be(shape.types()));
        let depth = self.depth();
        for violation in &mut self.found[first..] {
            violation.docker.clone_from(&docker);
            violation.depth = depth;
            violation.is_type = true;
        }
    }

    fn record(&mut self, node: &'a Node, map: &'a Map, record: &'static Record) -> i64 {
        self.required_keys(node, map, record)
            + self.allowed_keys(map, record)
            + self.values(map, record)
    }

    /// Checks that a mapping has all required keys, and returns the score.
    fn required_keys(&mut self, node: &Node, map: &Map, record: &'static Record) -> i64 {
        let mut points = 0;
        for key in record.required {
            points += if map.get(key).is_some() {
                1
            } else {
                let text = format!("{key} is required");
                self.note(node.place, &text, ViolationKind::MissingKey { key })
            };
        }

        points
    }

    /// Records each key of a mapping that the file's version, `3.minor`, doesn't allow.
    ///
    /// Returns the score that Docker's validator gives these keys, which decides whose errors it prints if the schema
    /// has several alternatives.
    fn allowed_keys(&mut self, map: &Map, record: &'static Record) -> i64 {
        let mut points = 0;
        // Keys that are no strings, and forbidden keys such as `extends`, have their own checks and messages.
        for entry in map.entries.iter().filter(|it| it.key.is_text) {
            let key = &entry.key;
            let doc = record.key(&key.text);
            if doc.is_some_and(KeyDoc::is_forbidden) {
                continue;
            }

            let is_unknown_in_version = doc.is_none_or(|it| it.since > self.minor);
            let accepts_any_key = record.is_open(self.minor);
            if record.is_extension(&key.text, self.minor) {
                // An `x-` key scores a point for its name, and those of a valid value.
                points += 1 + own_points(&entry.node);
            } else if is_unknown_in_version && !accepts_any_key {
                let needs = doc.map(|it| it.since);
                let kind = ViolationKind::UnknownKey { key: key.text.clone(), record, needs };
                points += self.refused(key, kind);
            }
        }

        points
    }

    /// Validates the values of the known keys of a mapping, and returns the score.
    fn values(&mut self, map: &'a Map, record: &'static Record) -> i64 {
        let mut points = 0;
        for entry in map.entries.iter().filter(|it| it.key.is_text) {
            let doc = record.key(&entry.key.text).filter(|it| it.since <= self.minor);
            if let Some(doc) = doc.filter(|it| !it.is_forbidden()) {
                points += self.inside(Step::Key(&entry.key.text), &entry.node, doc.shape);
            }
        }

        points
    }

    fn map(&mut self, map: &'a Map, shape: &'static MapShape) -> i64 {
        let mut points = 0;
        for entry in map.entries.iter().filter(|it| it.key.is_text) {
            let key = &entry.key;
            if shape.names.fits(&key.text) {
                points += 1 + self.inside(Step::Key(&key.text), &entry.node, shape.value);
            } else if shape.others == Others::Refused {
                let names = shape.names;
                let kind = ViolationKind::InvalidName { key: key.text.clone(), names };
                points += self.refused(key, kind);
            }
        }
        points
    }

    fn items(&mut self, items: &'a [Node], shape: &'static Shape) -> i64 {
        let items = items.iter().enumerate();
        items.map(|(index, item)| self.inside(Step::Index(index), item, shape)).sum()
    }

    /// Records each item of a list that repeats an earlier one, with Docker's message.
    ///
    /// Returns the score that Docker's validator gives the list for that: 0, or a negative number if it has duplicates.
    fn unique(&mut self, items: &'a [Node]) -> i64 {
        // A single item has no duplicate, so it need not be serialized for the comparison.
        if items.len() < 2 {
            return 0;
        }

        let mut seen: HashMap<String, usize> = HashMap::new();
        let mut points = 0;
        for (index, item) in items.iter().enumerate() {
            let Some(first_index) = seen.insert(canonical(item), index) else { continue };
            let first = items[first_index].span();
            let text = format!("array items[{first_index},{index}] must be unique");
            let kind = ViolationKind::DuplicateItem { first };
            points += self.note(item.place, &text, kind);
        }
        points
    }

    /// Validates the format or range of a scalar of the right type. Returns its score, which is 0 if it is valid.
    ///
    /// For example, `interval: soon` is a string, but no duration. `note` records the violation with Docker's exact
    /// message, and returns a negative score. Scores decide which alternative of the schema Docker complains about.
    fn scalar(&mut self, node: &'a Node, shape: &'static Shape) -> i64 {
        let text = match &node.value {
            Value::Text(text) => Some(text.as_str()),
            Value::Timestamp(it) => Some(it.rfc3339.as_str()),
            _ => None,
        };

        match shape {
            // The schemas before version `3.since` accept any string here.
            Shape::Duration { since } if self.minor >= *since => {
                if text.is_none_or(self.formats.duration) {
                    return 0;
                }
                let docker_message = "Does not match format 'duration'";
                self.note(node.place, docker_message, ViolationKind::InvalidDuration)
            }
            Shape::Port(_) => {
                let number = as_port(node);
                if text.or(number.as_deref()).is_some_and(self.formats.port) {
                    return 0;
                }
                let docker_message = "Does not match format 'ports'";
                self.note(node.place, docker_message, ViolationKind::InvalidPort)
            }
            Shape::Enum(allowed) => {
                if text.is_none_or(|it| allowed.contains(&it)) {
                    return 0;
                }
                let words: Vec<_> = allowed.iter().map(|it| format!("\"{it}\"")).collect();
                let path = self.field();
                let words = words.join(", ");
                let docker_message = format!("{path} must be one of the following: {words}");
                self.note(node.place, &docker_message, ViolationKind::NotInEnum { allowed })
            }
            Shape::Size if is_negative(node) => {
                let docker_message = "Must be greater than or equal to 0";
                self.note(node.place, docker_message, ViolationKind::BelowMinimum)
            }
            // Any other scalar is valid, except that some clients reject a date without quotes.
            _ => self.date(node, shape),
        }
    }

    /// Rejects a date without quotes, if the client does. It does not look at a value whose type the schema leaves open.
    fn date(&mut self, node: &Node, shape: &Shape) -> i64 {
        let is_date = matches!(node.value, Value::Timestamp(_));
        if !is_date || self.formats.accepts_dates || shape.types().is_empty() {
            return 0;
        }

        let docker = format!("{}: invalid jsonType time.Time", self.field());
        let score = self.note(node.place, "", ViolationKind::UnquotedDate);
        if let Some(violation) = self.found.last_mut() {
            violation.docker = docker;
        }
        score
    }

    fn inside(&mut self, step: Step<'a>, node: &'a Node, shape: &'static Shape) -> i64 {
        self.path.push(step);
        let points = self.shape(node, shape);
        self.path.pop();
        points
    }

    fn refused(&mut self, key: &Key, kind: ViolationKind) -> i64 {
        let text = format!("Additional property {} is not allowed", key.text);
        let place = ValueLocation { via: key.via, ..ValueLocation::at(key.span) };
        self.note(place, &text, kind)
    }

    /// Records a type error. `expected` lists all allowed types, and `named` those in Docker's
    /// message.
    fn wrong_type(&mut self, node: &Node, expected: Vec<Type>, named: &[Type], found: Type) {
        let kind = ViolationKind::WrongType { expected, found };
        self.note(node.place, &must_be(named), kind);
        // Docker checks the type of the root separately, with its own message.
        if let Some(it) = self.found.last_mut().filter(|it| it.path.is_empty()) {
            TOP_LEVEL.clone_into(&mut it.docker);
        }
    }

    /// Records a schema violation at the current path. `text` is what follows that path in Docker's message.
    ///
    /// Returns [`MISTAKE`], the negative score that Docker's validator gives any violation, for the caller to add up.
    fn note(&mut self, place: ValueLocation, text: &str, kind: ViolationKind) -> i64 {
        let path = self.path.iter().map(|it| match it {
            Step::Key(key) => Segment::Key((*key).to_owned()),
            Step::Index(index) => Segment::Index(*index),
        });

        self.found.push(Violation {
            span: place.span,
            place,
            path: path.collect(),
            docker: self.message(text),
            // Docker prints only one violation, and chooses it by these two fields.
            depth: self.depth(),
            is_type: matches!(kind, ViolationKind::WrongType { .. }),
            kind,
        });
        MISTAKE
    }

    fn message(&self, text: &str) -> String {
        format!("{} {text}", self.field())
    }

    fn depth(&self) -> usize {
        self.field().split('.').count()
    }

    /// Returns the current path in Docker's notation.
    fn field(&self) -> String {
        if self.path.is_empty() {
            return "(root)".to_owned();
        }
        let steps = self.path.iter().map(|it| match it {
            Step::Key(key) => (*key).to_owned(),
            Step::Index(index) => index.to_string(),
        });
        steps.collect::<Vec<_>>().join(".")
    }
}

fn type_of(node: &Node) -> Type {
    match &node.value {
        Value::Null => Type::Null,
        Value::Bool(_) => Type::Bool,
        Value::Int(_) | Value::Uint(_) => Type::Integer,
        Value::Float(it) if is_integer(*it) => Type::Integer,
        Value::Float(_) => Type::Number,
        Value::Timestamp(_) | Value::Text(_) => Type::Text,
        Value::List(_) => Type::List,
        Value::Map(_) => Type::Mapping,
    }
}

/// Returns the base score of a value, without its children.
fn own_points(node: &Node) -> i64 {
    if matches!(node.value, Value::Null | Value::Bool(_)) { 3 } else { 4 }
}

fn must_be(types: &[Type]) -> String {
    let words: Vec<_> = types.iter().map(|it| it.docker()).collect();
    format!("must be a {}", joined(&words, "or"))
}

/// Returns the string that Docker validates for a number in a list of ports.
fn as_port(node: &Node) -> Option<String> {
    match node.value {
        Value::Int(it) => Some(it.to_string()),
        Value::Uint(it) => Some(it.to_string()),
        Value::Float(it) => numerator(it),
        _ => None,
    }
}

fn is_negative(node: &Node) -> bool {
    match node.value {
        Value::Int(it) => it < 0,
        Value::Float(it) => it < 0.0,
        _ => false,
    }
}
