//! Converts a stack to the specs that `docker stack deploy` sends, and reports conversion errors in
//! Docker's order.
//!
//! Start with `convert`. `network` and `objects` convert the top-level sections, and `service` assembles each
//! service from `container`, `mount` and `task`.

mod container;
mod mount;
mod network;
mod objects;
mod service;
mod task;

use std::cell::Cell;
use std::collections::BTreeMap;
use std::path::Path;

use rustc_hash::FxHashMap;

use crate::source::{Files, Named, ValueLocation};
use crate::stack::{
    FileObject, Network, RefusingStep, Stack, StackProblem, StackProblemDetails, Volume,
};
use crate::swarm::spec::Specs;
use crate::value::namespace::Namespace;
use crate::value::release::Release;

/// The label that names the stack that an object belongs to.
pub const NAMESPACE_LABEL: &str = "com.docker.stack.namespace";
/// The label that holds a service's image as it is written in the stack file.
pub const IMAGE_LABEL: &str = "com.docker.stack.image";

/// Returns a placeholder ID for a secret or config, whose real ID only the swarm knows.
pub fn id_of(name: &str) -> String {
    format!("id-of-{name}")
}

/// The objects that exist in the swarm. If a list is `None`, every object of that kind is assumed
/// to exist.
#[derive(Clone, Debug, Default)]
pub struct Existing {
    /// The names of all secrets.
    pub secrets: Option<Vec<String>>,
    pub configs: Option<Vec<String>>,
    /// The names of the volumes that exist on the nodes that need them.
    pub volumes: Option<Vec<String>>,
    /// The scope of every network, by name.
    pub networks: Option<BTreeMap<String, String>>,
    /// The names that are known not to exist. This overrides the lists above.
    pub missing_secrets: Vec<String>,
    pub missing_configs: Vec<String>,
    /// The scopes of individual networks, overriding `networks`. An empty scope means that the
    /// network does not exist.
    pub scopes: BTreeMap<String, String>,
}

/// The input of [`convert`].
pub struct Input<'a> {
    pub stack: &'a Stack,
    /// The stack's name.
    pub namespace: &'a str,
    pub existing: &'a Existing,
    pub disk: &'a dyn Files,
    /// Whether to read the files of secrets and configs. If not, only their sizes are checked.
    pub read_data: bool,
}

/// Converts a stack. Never fails: returns the specs that could be converted, and a problem for
/// everything that Docker refuses.
pub fn convert(input: &Input) -> (Specs, Vec<StackProblem>) {
    let mut converter = SpecConverter {
        stack: input.stack,
        namespace: Namespace(input.namespace),
        existing: input.existing,
        disk: input.disk,
        read_data: input.read_data,
        problems: Vec::new(),
        service: String::new(),
        names: Definitions::of(input.stack),
        suggestion_budget: Cell::new(MAX_SUGGESTIONS),
    };
    let specs = converter.specs();
    (specs, input.stack.without_given(converter.problems))
}

/// Checks a stack's name as Docker does.
pub fn check_name(namespace: &str) -> Option<StackProblem> {
    let trimmed = namespace.trim_matches(|c: char| c.is_whitespace() || c == '"' || c == '\'');
    if !trimmed.is_empty() {
        return None;
    }
    let fact = StackProblemDetails::InvalidStackName { name: namespace.to_owned() };
    Some(
        StackProblem::new(fact, ValueLocation::default())
            .refused(Release::default(), RefusingStep::Name),
    )
}

struct SpecConverter<'a> {
    stack: &'a Stack,
    namespace: Namespace<'a>,
    existing: &'a Existing,
    disk: &'a dyn Files,
    read_data: bool,
    problems: Vec<StackProblem>,
    /// The service being converted.
    service: String,
    names: Definitions<'a>,
    /// The number of names that can still be copied into problems as spelling suggestions.
    suggestion_budget: Cell<usize>,
}

/// The total number of suggested names. It bounds the memory for a stack with many undefined names.
const MAX_SUGGESTIONS: usize = 100_000;

/// The stack's top-level definitions, by key.
struct Definitions<'a> {
    networks: ByName<'a, Network>,
    volumes: ByName<'a, Volume>,
    secrets: ByName<'a, FileObject>,
    configs: ByName<'a, FileObject>,
}

type ByName<'a, T> = FxHashMap<&'a str, &'a Named<T>>;

impl<'a> Definitions<'a> {
    fn of(stack: &'a Stack) -> Self {
        Self {
            networks: by_name(&stack.networks),
            volumes: by_name(&stack.volumes),
            secrets: by_name(&stack.secrets),
            configs: by_name(&stack.configs),
        }
    }
}

fn by_name<T>(all: &[Named<T>]) -> ByName<'_, T> {
    // Reversed, so that the first of several definitions with the same name wins.
    all.iter().rev().map(|it| (it.name.value.as_str(), it)).collect()
}

impl SpecConverter<'_> {
    fn specs(&mut self) -> Specs {
        let mut specs = Specs::default();
        self.networks(&mut specs);
        self.look_up_volumes();
        specs.secrets = self.secrets();
        specs.configs = self.configs();

        for service in &self.stack.services {
            self.service.clone_from(&service.name.value);
            let spec = self.service(service);
            specs.services.insert(service.name.value.clone(), spec);
        }
        specs
    }

    /// Returns the name in the swarm of the definition `key`, whose own `name` overrides it.
    fn full_name(&self, key: &str, name: Option<&crate::stack::model::Text>) -> String {
        name.filter(|it| !it.value.is_empty())
            .map_or_else(|| self.namespace.qualify(key), |it| it.value.clone())
    }

    fn namespace_label(&self, mut labels: BTreeMap<String, String>) -> BTreeMap<String, String> {
        labels.insert(NAMESPACE_LABEL.to_owned(), self.namespace.0.to_owned());
        labels
    }

    /// Returns the names to suggest for an undefined one, or no names if the budget is used up.
    fn suggestions<T>(&self, all: &[Named<T>]) -> Vec<String> {
        let left = self.suggestion_budget.get().saturating_sub(all.len());
        self.suggestion_budget.set(left);
        let shown = if left == 0 { &[] } else { all };
        shown.iter().map(|it| it.name.value.clone()).collect()
    }

    /// Reports a conversion error in the current service.
    fn refuse(&mut self, fact: StackProblemDetails, place: ValueLocation) {
        let problem =
            StackProblem::new(fact, place).refused(self.stack.release, RefusingStep::Services);
        self.problems.push(problem.of_service(&self.service));
    }
}

/// Converts labels to a map.
fn map(labels: &crate::stack::model::Labels) -> BTreeMap<String, String> {
    labels.iter().map(|it| (it.name.value.clone(), it.value.value.clone())).collect()
}

/// Returns the strings without their source locations.
fn plain(texts: &[crate::stack::model::Text]) -> Vec<String> {
    texts.iter().map(|it| it.value.clone()).collect()
}

/// Returns the string, or an empty one if it is absent.
fn owned(text: Option<&crate::stack::model::Text>) -> String {
    text.map_or(String::new(), |it| it.value.clone())
}

fn path(text: &str) -> &Path {
    Path::new(text)
}
