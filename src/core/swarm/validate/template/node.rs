//! The syntax tree of a template. It displays as in Go's error messages.

use std::fmt;

/// A top-level element of a template.
#[derive(Debug)]
pub(super) enum Node {
    Text(String),
    Action(Pipeline),
    /// `if`, `with` and `range`.
    Control {
        word: ControlKeyword,
        pipeline: Pipeline,
        then: Vec<Node>,
        other: Vec<Node>,
    },
    /// An action that is not modeled, such as `{{template "x"}}`.
    Other,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum ControlKeyword {
    If,
    With,
    Range,
}

/// Commands separated by `|`, each of which passes its result to the next.
#[derive(Debug, Default)]
pub(super) struct Pipeline {
    /// The byte offset in the text.
    pub(super) at: usize,
    /// The variables that get the result.
    pub(super) variables: Vec<String>,
    pub(super) assigns: bool,
    pub(super) commands: Vec<Command>,
}

/// A function or value and its arguments; never empty.
#[derive(Debug, Default)]
pub(super) struct Command(pub(super) Vec<Operand>);

#[derive(Debug)]
pub(super) struct Operand {
    /// The byte offset in the text.
    pub(super) at: usize,
    pub(super) what: OperandKind,
}

#[derive(Debug)]
pub(super) enum OperandKind {
    Dot,
    Nil,
    Bool(String),
    Number(String),
    /// A string literal, as written and unquoted.
    Text(String, String),
    /// `.A.B`
    Field(Vec<String>),
    /// `$a.B`: the variable, then fields.
    Variable(Vec<String>),
    Function(String),
    Pipeline(Pipeline),
    /// `(…).A.B`, or `name.A.B`.
    Chain(Box<Operand>, Vec<String>),
}

impl fmt::Display for Pipeline {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if !self.variables.is_empty() {
            let sign = if self.assigns { "=" } else { ":=" };
            write!(f, "{} {sign} ", self.variables.join(", "))?;
        }
        let commands: Vec<_> = self.commands.iter().map(ToString::to_string).collect();
        f.write_str(&commands.join(" | "))
    }
}

impl fmt::Display for Command {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let operands: Vec<_> = self.0.iter().map(ToString::to_string).collect();
        f.write_str(&operands.join(" "))
    }
}

impl fmt::Display for Operand {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.what {
            OperandKind::Dot => f.write_str("."),
            OperandKind::Nil => f.write_str("nil"),
            OperandKind::Bool(text)
            | OperandKind::Number(text)
            | OperandKind::Text(text, _)
            | OperandKind::Function(text) => f.write_str(text),
            OperandKind::Field(names) => names.iter().try_for_each(|name| write!(f, ".{name}")),
            OperandKind::Variable(names) => f.write_str(&names.join(".")),
            OperandKind::Pipeline(pipeline) => write!(f, "({pipeline})"),
            OperandKind::Chain(first, names) => {
                write!(f, "{first}")?;
                names.iter().try_for_each(|name| write!(f, ".{name}"))
            }
        }
    }
}
