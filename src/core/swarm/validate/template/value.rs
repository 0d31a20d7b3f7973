//! The fields that placeholders can use, with the sample values that the manager validates against.

use std::rc::Rc;

use super::outcome::ExpressionError;
use crate::stack::refused::TemplateMisuse;

/// The most characters of a value that a message repeats.
const LONGEST_QUOTE: usize = 200;

/// A value during template evaluation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum TemplateValue {
    /// The initial value of `.`.
    Context,
    Service,
    Node,
    Task,
    Platform,
    /// The labels of the service, which are empty during validation.
    Labels,
    Text(Rc<str>),
    Integer(i64),
    Bool(bool),
    /// A value that exists but is not computed.
    Unknown,
}

impl TemplateValue {
    /// Looks up a field, such as the `Hostname` of `{{.Node.Hostname}}`, or returns Go's error if there is none.
    ///
    /// The manager validates a template by running it for a sample task. The strings are that task's values, and its
    /// service has no labels.
    pub(super) fn field<'w>(&self, name: &'w str) -> Result<Self, ExpressionError<'w>> {
        let text = |text: &str| Ok(Self::Text(text.into()));
        match (self, name) {
            // `Expand` is a method that returns a string.
            (Self::Unknown, _) | (Self::Context, "Expand") => Ok(Self::Unknown),
            (Self::Context, "Service") => Ok(Self::Service),
            (Self::Context, "Node") => Ok(Self::Node),
            (Self::Context, "Task") => Ok(Self::Task),
            (Self::Service, "ID") => text("serviceid"),
            (Self::Service, "Name") => text("servicename"),
            (Self::Service, "Labels") => Ok(Self::Labels),
            (Self::Node, "ID") => text("nodeid"),
            (Self::Node, "Hostname") => text("nodeHostname"),
            (Self::Node, "Platform") => Ok(Self::Platform),
            (Self::Platform, "Architecture") => text("architecture"),
            (Self::Platform, "OS") => text("os"),
            (Self::Task, "ID") => text(""),
            (Self::Task, "Name") => text("taskname"),
            (Self::Task, "Slot") => text("1"),
            (Self::Labels, _) => Err(ExpressionError::NoKey(name)),
            _ => Err(ExpressionError::NoField { name, of: self.go_type() }),
        }
    }

    pub(super) fn go_type(&self) -> &'static str {
        match self {
            Self::Context => "*template.Context",
            Self::Service => "struct { ID string; Name string; Labels map[string]string }",
            Self::Node => "struct { ID string; Hostname string; Platform template.Platform }",
            Self::Task => "struct { ID string; Name string; Slot string }",
            Self::Platform => "template.Platform",
            Self::Labels => "map[string]string",
            Self::Integer(_) => "int",
            Self::Bool(_) => "bool",
            Self::Text(_) | Self::Unknown => "string",
        }
    }

    /// Returns whether `if` treats the value as true, or `None` if that is unknown.
    pub(super) fn truth(&self) -> Option<bool> {
        match self {
            Self::Unknown => None,
            Self::Labels => Some(false),
            Self::Text(text) => Some(!text.is_empty()),
            Self::Integer(number) => Some(*number != 0),
            Self::Bool(truth) => Some(*truth),
            _ => Some(true),
        }
    }

    /// Returns the value if a template's `{{range}}` can iterate over it, and otherwise Go's error, which prints the
    /// value.
    pub(super) fn iterable<'w>(self) -> Result<Self, ExpressionError<'w>> {
        // This is how Go prints the sample structs against which the manager validates a template.
        const SERVICE: &str = "{serviceid servicename map[]}";
        const NODE: &str = "{nodeid nodeHostname {architecture os}}";
        const TASK: &str = "{ taskname 1}";

        let shown = match &self {
            Self::Integer(_) | Self::Labels | Self::Unknown => return Ok(self),
            Self::Context => format!("{{{SERVICE} {NODE} {TASK}}}"),
            Self::Service => SERVICE.to_owned(),
            Self::Node => NODE.to_owned(),
            Self::Task => TASK.to_owned(),
            Self::Platform => "{architecture os}".to_owned(),
            Self::Text(text) => text.chars().take(LONGEST_QUOTE).collect(),
            Self::Bool(truth) => truth.to_string(),
        };
        Err(ExpressionError::Misuse(
            TemplateMisuse::Range,
            format!("range can't iterate over {shown}"),
        ))
    }

    /// Returns the value as the template prints it, or `None` if that is unknown.
    pub(super) fn print(&self) -> Option<&str> {
        match self {
            Self::Text(text) => Some(text),
            Self::Labels => Some("map[]"),
            _ => None,
        }
    }
}
