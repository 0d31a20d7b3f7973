//! Evaluates a template in the same order as Go, and fails with the same messages.

use super::function;
use super::node::{Command, ControlKeyword, Node, Operand, OperandKind, Pipeline};
use super::value::{LookupError, Value};
use crate::stack::refused::{TemplateFault, TemplateFaultKind};
use crate::value::quote::quote;

/// Returns the expanded string, or `None` if the result is unknown.
pub(super) fn run(text: &str, nodes: &[Node]) -> Result<Option<String>, TemplateFault> {
    let variables = vec![("$".to_owned(), Value::Context)];
    let mut evaluator = Evaluator { text, place: Expression::Start, variables, out: String::new() };
    match evaluator.list(nodes, &Value::Context) {
        Ok(()) => Ok(Some(evaluator.out)),
        Err(EvalStop::Unknown) => Ok(None),
        Err(EvalStop::Refused(fault)) => Err(fault),
    }
}

/// The reason why evaluation stops early.
enum EvalStop {
    Refused(TemplateFault),
    /// The template uses a feature that is not modeled, so the result is unknown.
    Unknown,
}

type EvalResult<T> = Result<T, EvalStop>;

/// The expression that is being evaluated, which appears in error messages.
#[derive(Clone, Copy)]
enum Expression<'a> {
    Start,
    Pipeline(&'a Pipeline),
    Operand(&'a Operand),
}

struct Evaluator<'a> {
    text: &'a str,
    place: Expression<'a>,
    variables: Vec<(String, Value)>,
    out: String,
}

impl<'a> Evaluator<'a> {
    fn list(&mut self, nodes: &'a [Node], dot: &Value) -> EvalResult<()> {
        let mut unknown = false;
        for node in nodes {
            match self.node(node, dot) {
                // An action with an unknown value does not prevent later errors, so continue.
                Err(EvalStop::Unknown) if matches!(node, Node::Action(_)) => unknown = true,
                result => result?,
            }
        }
        if unknown { Err(EvalStop::Unknown) } else { Ok(()) }
    }

    fn node(&mut self, node: &'a Node, dot: &Value) -> EvalResult<()> {
        match node {
            Node::Text(text) => self.out.push_str(text),
            Node::Action(pipeline) => {
                let value = self.pipeline(pipeline, dot)?;
                if pipeline.variables.is_empty() {
                    self.out.push_str(&value.print().ok_or(EvalStop::Unknown)?);
                }
            }
            Node::Control { word, pipeline, then, other } => {
                let scope = self.variables.len();
                let value = self.pipeline(pipeline, dot)?;
                let truth = value.truth().ok_or(EvalStop::Unknown)?;
                match (word, truth) {
                    (ControlKeyword::Range, true) => return Err(EvalStop::Unknown),
                    (ControlKeyword::With, true) => self.list(then, &value)?,
                    (ControlKeyword::If, true) => self.list(then, dot)?,
                    (_, false) => self.list(other, dot)?,
                }
                self.variables.truncate(scope);
            }
            Node::Other => return Err(EvalStop::Unknown),
        }
        Ok(())
    }

    fn pipeline(&mut self, pipeline: &'a Pipeline, dot: &Value) -> EvalResult<Value> {
        self.place = Expression::Pipeline(pipeline);
        let mut value = None;
        for command in &pipeline.commands {
            value = Some(self.command(command, dot, value)?);
        }
        let value = value.unwrap_or(Value::Unknown);
        for name in &pipeline.variables {
            let known = self.variables.iter_mut().rev().find(|(it, _)| it == name);
            match known.filter(|_| pipeline.assigns) {
                Some((_, old)) => *old = value.clone(),
                None => self.variables.push((name.clone(), value.clone())),
            }
        }
        Ok(value)
    }

    /// Evaluates a command. `last` is the result of the previous command, which becomes the final
    /// argument.
    fn command(
        &mut self,
        command: &'a Command,
        dot: &Value,
        last: Option<Value>,
    ) -> EvalResult<Value> {
        let Some((first, arguments)) = command.0.split_first() else {
            return Err(EvalStop::Unknown);
        };
        let has_arguments = !arguments.is_empty() || last.is_some();
        match &first.what {
            OperandKind::Function(name) => return self.call(first, name, arguments, dot, last),
            OperandKind::Field(_) | OperandKind::Variable(_) | OperandKind::Chain(..) => {
                return self.value(first, dot, has_arguments);
            }
            OperandKind::Pipeline(_) => {}
            _ => self.place = Expression::Operand(first),
        }
        if has_arguments {
            // Go leaves the parentheses of a pipeline out here.
            let shown = match &first.what {
                OperandKind::Pipeline(inner) => inner.to_string(),
                _ => first.to_string(),
            };
            return self.refuse(&format!("can't give argument to non-function {shown}"));
        }
        if matches!(first.what, OperandKind::Nil) {
            return self.refuse("nil is not a command");
        }
        self.value(first, dot, false)
    }

    fn value(
        &mut self,
        operand: &'a Operand,
        dot: &Value,
        has_arguments: bool,
    ) -> EvalResult<Value> {
        self.place = Expression::Operand(operand);
        match &operand.what {
            OperandKind::Dot => Ok(dot.clone()),
            OperandKind::Nil | OperandKind::Bool(_) | OperandKind::Number(_) => Ok(Value::Unknown),
            OperandKind::Text(_, text) => Ok(Value::Text(text.clone())),
            OperandKind::Field(names) => self.fields(dot.clone(), names, has_arguments),
            OperandKind::Variable(names) => {
                let Some((name, fields)) = names.split_first() else {
                    return Err(EvalStop::Unknown);
                };
                let known = self.variables.iter().rev().find(|(it, _)| it == name);
                let value = known.map_or(Value::Unknown, |(_, value)| value.clone());
                if fields.is_empty() && has_arguments {
                    return self.refuse(&format!("can't give argument to non-function {operand}"));
                }
                self.fields(value, fields, has_arguments)
            }
            OperandKind::Function(name) => self.call(operand, name, &[], dot, None),
            OperandKind::Pipeline(pipeline) => self.pipeline(pipeline, dot),
            OperandKind::Chain(first, names) => {
                let value = self.value(first, dot, false)?;
                self.fields(value, names, has_arguments)
            }
        }
    }

    fn fields(&self, mut value: Value, names: &[String], has_arguments: bool) -> EvalResult<Value> {
        for (index, name) in names.iter().enumerate() {
            let next = match value.field(name) {
                Ok(next) => next,
                Err(LookupError::Key) => {
                    return self.refuse(&format!("map has no entry for key {}", quote(name)));
                }
                Err(LookupError::Field(of)) => {
                    return self.refuse(&format!("can't evaluate field {name} in type {of}"));
                }
            };
            if has_arguments && index + 1 == names.len() && next != Value::Unknown {
                let message = format!("{name} has arguments but cannot be invoked as function");
                return self.refuse(&message);
            }
            value = next;
        }
        Ok(value)
    }

    fn call(
        &mut self,
        function: &'a Operand,
        name: &str,
        arguments: &'a [Operand],
        dot: &Value,
        last: Option<Value>,
    ) -> EvalResult<Value> {
        self.place = Expression::Operand(function);
        let count = arguments.len() + usize::from(last.is_some());
        if let Some(message) = function::refuses(name, count) {
            return self.refuse(&message);
        }
        // These functions short-circuit, so their later arguments may never be evaluated.
        if ["and", "or"].contains(&name) {
            return Ok(Value::Unknown);
        }
        let mut values = Vec::new();
        for argument in arguments {
            values.push(self.value(argument, dot, false)?);
        }
        values.extend(last);
        let strings: Option<Vec<_>> = values
            .iter()
            .map(|it| if let Value::Text(text) = it { Some(text.as_str()) } else { None })
            .collect();
        Ok(match (name, values.as_slice(), strings.as_deref()) {
            // The sample service has no labels, so every lookup gives an empty string.
            ("index", [Value::Labels, Value::Text(_)], _) => Value::Text(String::new()),
            ("index", [only], _) => only.clone(),
            ("join", _, Some([separator, rest @ ..])) => Value::Text(rest.join(separator)),
            ("print", _, Some(strings)) => Value::Text(strings.concat()),
            _ => Value::Unknown,
        })
    }

    fn refuse<T>(&self, message: &str) -> EvalResult<T> {
        let (at, shown) = match self.place {
            Expression::Start => (0, String::new()),
            Expression::Pipeline(it) => (it.at, it.to_string()),
            Expression::Operand(it) => (it.at, it.to_string()),
        };
        let before = self.text.get(..at).unwrap_or(self.text);
        let line = 1 + before.matches('\n').count();
        let column = before.len() - before.rfind('\n').map_or(0, |it| it + 1);
        let words = format!(
            "template: expansion:{line}:{column}: executing \"expansion\" at <{shown}>: {message}"
        );
        let kind = TemplateFaultKind::NoValue { expression: shown };
        Err(EvalStop::Refused(TemplateFault::new(kind, words)))
    }
}
