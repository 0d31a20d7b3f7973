//! Variables are put into every text of a tree, and typed fields are converted, as Docker does
//! before it validates (docker/cli `cli/compose/interpolation`).

use crate::source::{Place, Span, Written};
use crate::stack::environment::Environment;
use crate::stack::fact::Fact;
use crate::stack::problem::{FileStep, Problem, Step};
use crate::stack::search::Search;
use crate::value::cast::{Cast, Scalar};
use crate::value::interpolation::{self, Error, ErrorKind, Operator, Substitution};
use crate::yaml::{Entry, Map, Node, Value};

/// One use of a variable in a stack file.
#[derive(Clone, Debug)]
pub struct VariableUse {
    pub name: String,
    /// The text that uses it.
    pub place: Place,
    /// The expression, or the whole text where it cannot be found in what was written.
    pub span: Span,
    /// Whether the variable is set, to whatever value, or will be when the stack is deployed.
    pub is_set: bool,
    /// Whether Docker refuses the file while the variable has no value.
    pub is_required: bool,
    /// Whether the expression gives a default.
    pub has_default: bool,
    /// The keys that lead to the text.
    pub path: Vec<String>,
}

pub(super) struct Interpolation<'a> {
    pub file: usize,
    /// The text of the file.
    pub source: &'a str,
    pub environment: &'a Environment,
    pub problems: &'a mut Vec<Problem>,
    pub uses: &'a mut Vec<VariableUse>,
    /// The texts of which only the deploy knows a part.
    pub given: &'a mut Vec<Span>,
}

/// Stands for a value that only the deploy knows: a character that no text has.
const UNKNOWN: char = '\u{10fffe}';

impl Interpolation<'_> {
    /// The tree with variables put in.
    pub(super) fn tree(&mut self, node: &Node) -> Node {
        self.node(node, &mut Vec::new())
    }

    fn node<'n>(&mut self, node: &'n Node, path: &mut Vec<&'n str>) -> Node {
        let value = match &node.value {
            Value::Text(text) if text.contains('$') => return self.text(text, node.place, path),
            Value::List(items) => {
                path.push("[]");
                let items = items.iter().map(|it| self.node(it, path)).collect();
                path.pop();
                Value::List(items)
            }
            // Go keeps a map with other keys apart, and Docker does not look into it.
            Value::Map(map) if map.entries.iter().all(|it| it.key.is_text) => {
                let entry = |it: &'n Entry| {
                    path.push(&it.key.text);
                    let node = self.node(&it.node, path);
                    path.pop();
                    Entry { key: it.key.clone(), node }
                };
                Value::Map(Map { entries: map.entries.iter().map(entry).collect() })
            }
            other => other.clone(),
        };
        Node::new(value, node.place)
    }

    fn text(&mut self, text: &str, place: Place, path: &[&str]) -> Node {
        let (done, given) = self.substitute(text);
        let mut search = Search::default();
        for it in &done.uses {
            let span = search.place(text, &it.range, place, self.source);
            self.uses.push(VariableUse {
                name: it.name.clone(),
                place,
                is_required: matches!(
                    it.operator,
                    Some(Operator::RequireSet | Operator::RequireNonEmpty)
                ),
                span,
                is_set: it.set,
                has_default: matches!(
                    it.operator,
                    Some(Operator::DefaultIfUnset | Operator::DefaultIfEmpty)
                ),
                path: path.iter().map(|&it| it.to_owned()).collect(),
            });
        }
        let joined = path.join(".");
        let value = match done.result {
            Ok(value) if given => return self.incomplete(&value, place, path),
            Ok(value) => value,
            Err(error) => {
                self.refuse(&error, text, place, path);
                let written = Written::Interpolated { unset: true };
                return Node::new(Value::Text(text.to_owned()), Place { written, ..place });
            }
        };
        let written = if done.uses.is_empty() {
            Written::Encoded
        } else {
            Written::Interpolated { unset: done.unset }
        };
        let changed = value != text;
        let place = Place { written: if changed { written } else { place.written }, ..place };
        let cast = Cast::for_path(&joined).filter(|_| changed);
        let Some(cast) = cast else { return Node::new(Value::Text(value), place) };
        match cast.read(&value) {
            Ok(value) => Node::new(value.into(), place),
            Err(reason) => {
                let from = done.uses.iter().find(|it| !it.set).or(done.uses.first());
                let fact = Fact::Cast {
                    wanted: word(cast),
                    empty: value.is_empty(),
                    variable: from.map(|it| it.name.clone()).unwrap_or_default(),
                    reason,
                };
                self.push(fact, place, path);
                Node::new(Value::Null, place)
            }
        }
    }

    /// Puts variables in, [`UNKNOWN`] for those that only the deploy gives; says whether there are any.
    fn substitute(&self, text: &str) -> (Substitution, bool) {
        let environment = self.environment;
        let names = &environment.given().names;
        let lookup = |name: &str| match environment.get(name) {
            None if names.contains(name) => Some(UNKNOWN.to_string()),
            value => value.cloned(),
        };
        let mut done = interpolation::substitute(text, &lookup);
        if environment.given().others && done.uses.iter().any(|it| !it.set) {
            // A default is as good as what anything else may say.
            let lacks = |it: &interpolation::VariableUse| {
                !it.set
                    && !matches!(
                        it.operator,
                        Some(Operator::DefaultIfEmpty | Operator::DefaultIfUnset)
                    )
            };
            let lacking: Vec<_> = done.uses.iter().filter(|it| lacks(it)).collect();
            let lacking: Vec<_> = lacking.into_iter().map(|it| it.name.clone()).collect();
            let lookup = |name: &str| {
                let is_lacking = lacking.iter().any(|it| it == name);
                if is_lacking { Some(UNKNOWN.to_string()) } else { lookup(name) }
            };
            done = interpolation::substitute(text, &lookup);
        }
        let given = done.result.as_ref().is_ok_and(|it| it.contains(UNKNOWN));
        (done, given)
    }

    /// A text of which only the deploy knows a part: nothing stands there, save in an image's name,
    /// which must be one.
    fn incomplete(&mut self, value: &str, place: Place, path: &[&str]) -> Node {
        self.given.push(place.span);
        let is_image = matches!(path, ["services", _, "image"]);
        let (value, unset) = match is_image.then(|| with_unknown_tag(value)).flatten() {
            Some(value) => (value, false),
            None if is_image => (value.replace(UNKNOWN, "given"), true),
            None => (value.replace(UNKNOWN, ""), true),
        };
        let place = Place { written: Written::Interpolated { unset }, ..place };
        let is_cast = Cast::for_path(&path.join(".")).is_some();
        Node::new(if is_cast { Value::Null } else { Value::Text(value) }, place)
    }

    fn refuse(&mut self, error: &Error, text: &str, place: Place, path: &[&str]) {
        let range = error.range.clone();
        let fact = match &error.kind {
            ErrorKind::Required { name, message } => {
                Fact::RequiredVariable { name: name.clone(), message: message.clone() }
            }
            ErrorKind::Format { text: whole } => Fact::Interpolation {
                expression: text.get(range.clone()).unwrap_or_default().to_owned(),
                text: whole.clone(),
            },
        };
        let span = Search::default().place(text, &range, place, self.source);
        self.push(fact, Place { span, ..place }, path);
    }

    fn push(&mut self, fact: Fact, place: Place, path: &[&str]) {
        let mut problem = Problem::new(fact, place);
        if let ["services", service, ..] = *path {
            problem.service = Some(service.to_owned());
        }
        let step = Step::File(self.file, FileStep::Interpolate);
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

/// An image of which all but the tag is known.
fn with_unknown_tag(image: &str) -> Option<String> {
    let (name, tag) = image.rsplit_once(':')?;
    let is_tag = !tag.contains('/') && !name.contains(UNKNOWN) && !name.is_empty();
    is_tag.then(|| format!("{name}:{}", tag.replace(UNKNOWN, "given")))
}

/// What a typed field wants, in words.
fn word(cast: Cast) -> &'static str {
    match cast {
        Cast::Integer => "a whole number",
        Cast::Float => "a number",
        Cast::Boolean => "a boolean",
    }
}
