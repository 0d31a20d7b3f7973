//! The unknown values of service specs.
//!
//! Free text, such as an image or a label, keeps its `${NAME}` in the spec. A value that the manager or
//! the planner interprets cannot do that: it is left out of the spec, and kept next to it as an [`UnknownSpecPart`].
//! Planning with such a spec is optimistic, so what fails there fails for every value.
//!
//! `withdraw` takes such values out of the specs, `pattern` matches specs that have unknown values, and `ports` finds the
//! conflicts that hold for every value.

mod pattern;
pub(crate) mod ports;
mod withdraw;

pub(crate) use pattern::{fill, is_within, may_equal};
pub use ports::UNKNOWN_NUMBER as UNKNOWN_PORT_NUMBER;
pub use withdraw::withdraw;

use std::sync::Arc;

use serde_json::Value;

use crate::stack::placeholder::Placeholders;
use crate::swarm::spec::{PortConfig, ServiceSpec};

/// An unknown value that its spec does not hold.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct UnknownSpecPart {
    /// The JSON pointer of the field, or of the list for an item.
    pub pointer: &'static str,
    /// The text as written, or the fields of an item that are needed to recognize it.
    pub value: Value,
    pub is_item: bool,
}

/// The pointer of a service's mode.
pub const MODE: &str = "/Mode";
/// The pointer of a service's published ports.
pub const PORTS: &str = "/EndpointSpec/Ports";
/// The pointer of a service's constraints.
pub const CONSTRAINTS: &str = "/TaskTemplate/Placement/Constraints";

/// The fields that hold a command line.
pub(crate) const COMMANDS: [&str; 3] = ["Args", "Command", "Test"];

/// What is unknown about one version of a service.
#[derive(Clone, Debug, Default)]
pub struct ServiceUnknowns {
    pub names: Arc<Placeholders>,
    pub parts: Vec<UnknownSpecPart>,
}

impl ServiceUnknowns {
    /// Returns a spec as JSON with these parts in their places.
    pub(crate) fn complete(&self, spec: &ServiceSpec) -> Value {
        let mut json = serde_json::to_value(spec).unwrap_or_default();
        self.parts.iter().for_each(|it| it.put(it.value.clone(), &mut json));
        json
    }

    /// Whether a field, or an item of a list, is unknown.
    pub fn has(&self, pointer: &str) -> bool {
        self.parts.iter().any(|it| it.pointer == pointer)
    }

    /// Returns the names that decide the parts whose pointers pass a test.
    fn names_of(&self, test: impl Fn(&str) -> bool) -> Vec<String> {
        let texts = self.parts.iter().filter(|it| test(it.pointer)).map(|it| it.value.to_string());
        let names = |it: String| self.names.names_in(&it).map(str::to_owned).collect::<Vec<_>>();
        let mut names: Vec<_> = texts.flat_map(names).collect();
        names.sort();
        names.dedup();
        names
    }

    /// Returns the ports of which only the target is unknown, and the names that decide the others.
    pub fn ports(&self) -> (Vec<PortConfig>, Vec<String>) {
        let mut known = Vec::new();
        let mut names = Vec::new();
        for part in self.parts.iter().filter(|it| it.pointer == PORTS) {
            let mut port = part.value.clone();
            port["TargetPort"] = 0.into();
            let text = port.to_string();
            names.extend(self.names.names_in(&text).map(str::to_owned));
            if !self.names.occur_in(&text) {
                known.extend(serde_json::from_value(port).ok());
            }
        }
        (known, names)
    }

    /// Returns the placement constraints that have an unknown value, as they are written.
    pub fn constraints(&self) -> impl Iterator<Item = &str> {
        self.parts.iter().filter(|it| it.pointer == CONSTRAINTS).filter_map(|it| it.value.as_str())
    }

    /// Whether a constraint allows only one node whatever its value is, as `node.hostname == ${DB_NODE}` does.
    pub fn names_one_node(&self) -> bool {
        self.equalities().any(|(key, _)| is_key_of_one_node(key))
    }

    /// Returns the key and the written value of each constraint that needs a known key to equal an unknown value.
    pub fn equalities(&self) -> impl Iterator<Item = (&str, &str)> {
        let sides = self.constraints().filter_map(|it| it.split_once("=="));
        sides
            .map(|(key, value)| (key.trim(), value.trim()))
            .filter(|(key, _)| !self.names.occur_in(key))
    }

    /// Returns the names that decide how many tasks there are, or on which nodes they can run.
    pub fn names_of_placement(&self) -> Vec<String> {
        let starts = [MODE, "/TaskTemplate/Placement", "/TaskTemplate/Resources/Reservations"];
        self.names_of(|pointer| starts.iter().any(|it| pointer.starts_with(it)))
    }
}

/// Whether the key of a constraint has another value on each node.
pub fn is_key_of_one_node(key: &str) -> bool {
    ["node.hostname", "node.id"].iter().any(|it| key.trim().eq_ignore_ascii_case(it))
}

/// Whether a constraint allows only one node, whatever its value is.
pub fn pins_to_one_node(constraint: &str) -> bool {
    constraint.split_once("==").is_some_and(|(key, _)| is_key_of_one_node(key))
}

impl ServiceSpec {
    /// Whether a constraint on the hostname or the ID allows only one node.
    pub fn is_pinned_to_one_node(&self) -> bool {
        self.task_template
            .placement
            .iter()
            .flat_map(|it| &it.constraints)
            .any(|it| pins_to_one_node(it))
    }
}

impl UnknownSpecPart {
    /// Writes a `value` into the JSON of a `spec`, at the field that this unknown part was taken from, such as
    /// `/Mode/Replicated/Replicas`. Creates missing parents, and appends the value if the part is an item of a list.
    pub(crate) fn put(&self, value: Value, spec: &mut Value) {
        let mut place = spec;
        for key in self.pointer.split('/').skip(1) {
            // Indexing turns null into an object, but panics for any other value that is not one.
            if !place.is_object() {
                *place = Value::Null;
            }
            place = &mut place[key];
        }

        match place {
            Value::Array(items) if self.is_item => items.push(value),
            _ if self.is_item => *place = Value::Array(vec![value]),
            _ => *place = value,
        }
    }
}
