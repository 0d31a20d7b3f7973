//! What a row is about: the kind of its objects, and the sides of the comparison that have them.

use swarm_plan_core::plan::diff::Object;

/// The kind of the objects in a row.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum ObjectKind {
    Service,
    Network,
    Volume,
    Secret,
    Config,
    /// Something whose name needs no noun, such as a stack or "the rest of the file".
    Other,
}

/// The sides of a comparison that have an object or a setting.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum ExistsIn {
    Old,
    New,
    Both,
}

impl ObjectKind {
    /// Returns the kind of the objects that a top-level key declares.
    pub(super) fn of_section(section: &str) -> Self {
        match section {
            "services" => Self::Service,
            "networks" => Self::Network,
            "volumes" => Self::Volume,
            "secrets" => Self::Secret,
            "configs" => Self::Config,
            _ => Self::Other,
        }
    }

    /// Returns the word before the names in a row. Most rows are about services, so those have none.
    pub(super) fn noun(self) -> Option<&'static str> {
        match self {
            Self::Service | Self::Other => None,
            Self::Network => Some("network"),
            Self::Volume => Some("volume"),
            Self::Secret => Some("secret"),
            Self::Config => Some("config"),
        }
    }
}

impl From<Object> for ObjectKind {
    fn from(object: Object) -> Self {
        match object {
            Object::Service => Self::Service,
            Object::Network => Self::Network,
            Object::Secret => Self::Secret,
            Object::Config => Self::Config,
        }
    }
}

impl ExistsIn {
    /// Returns the sides that have a value.
    pub(super) fn of<T>(old: Option<&T>, new: Option<&T>) -> Self {
        match (old, new) {
            (Some(_), None) => Self::Old,
            (None, Some(_)) => Self::New,
            _ => Self::Both,
        }
    }
}
