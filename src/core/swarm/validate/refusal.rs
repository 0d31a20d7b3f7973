//! A refusal and its location in a spec.

use std::fmt;

pub use crate::stack::refused::{By, Code, Refused};

/// Something that the Engine or the Swarm manager refuses at create or update.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SpecRefusal {
    /// The field that is refused.
    pub field: Field,
    /// A related field, such as the first of two duplicates.
    pub other: Option<Field>,
    pub reason: Refused,
    /// The message, without the manager's `rpc error` prefix.
    pub message: String,
}

impl SpecRefusal {
    pub(crate) fn new(field: Field, reason: Refused) -> Self {
        Self { field, other: None, message: reason.to_string(), reason }
    }

    pub(crate) fn because_of(self, other: Field) -> Self {
        Self { other: Some(other), ..self }
    }
}

impl fmt::Display for SpecRefusal {
    /// Writes the message that follows `Error response from daemon: `.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.reason.answer())
    }
}

/// The path of a field in a spec, with the names of the Engine API.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Field {
    /// A path such as `TaskTemplate.Placement.Constraints[]`. `index` selects the list item.
    pub path: &'static str,
    pub index: Option<usize>,
}

impl Field {
    pub(crate) const fn of(path: &'static str) -> Self {
        Self { path, index: None }
    }

    pub(crate) const fn item(path: &'static str, index: usize) -> Self {
        Self { path, index: Some(index) }
    }
}

impl fmt::Display for Field {
    /// Writes the path with its index, such as `TaskTemplate.Placement.Constraints[2]`.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match (self.path.split_once("[]"), self.index) {
            (Some((list, rest)), Some(index)) => write!(f, "{list}[{index}]{rest}"),
            _ => f.write_str(self.path),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_field_names_its_item() {
        let target = Field::item("TaskTemplate.ContainerSpec.Mounts[].Target", 1);
        assert_eq!(target.to_string(), "TaskTemplate.ContainerSpec.Mounts[1].Target");
        assert_eq!(Field::of("Name").to_string(), "Name");
    }
}
