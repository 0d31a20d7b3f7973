//! Recognizes stack files by their names and content.

use std::ffi::OsStr;

use swarm_plan_core::source::SourceId;
use swarm_plan_core::yaml::{self, Document, Node};

/// The type of file that a file name suggests.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// A name such as `stack.yml`. The file is a stack file if it has `services`.
    Stack,
    /// A name such as `compose.yml`. The file is a stack file if a service has a `deploy` key.
    Compose,
}

/// Tells whether a file is named like a stack file, such as `shop.stack.yml`, or like a Compose file, such as
/// `compose.prod.yaml`, which may be a stack too. Returns `None` for any other name.
pub fn kind_of(name: &OsStr) -> Option<Kind> {
    let name = name.to_str()?;
    let stem = name.strip_suffix(".yml").or_else(|| name.strip_suffix(".yaml"))?;
    let starts = |prefix: &str| stem.starts_with(prefix);
    if stem == "stack"
        || stem.strip_suffix(".stack").is_some()
        || stem.ends_with("-stack")
        || starts("docker-stack")
    {
        return Some(Kind::Stack);
    }

    let compose = stem == "compose"
        || stem == "docker-compose"
        || starts("compose.")
        || starts("docker-compose.");
    compose.then_some(Kind::Compose)
}

/// Returns why the content of a file of this kind is not a stack, or `None` if it is one.
pub fn reason_to_pass(text: &str, kind: Kind) -> Option<&'static str> {
    if is_obvious_stack(text, kind) {
        return None;
    }
    let document = yaml::parse(SourceId::default(), text);
    match kind {
        Kind::Stack => (!has_services(&document)).then_some("no `services`"),
        Kind::Compose => (!has_deploy(&document)).then_some("no service has a `deploy` key"),
    }
}

/// Recognizes a typical stack file by scanning its lines, which is faster than parsing YAML.
fn is_obvious_stack(text: &str, kind: Kind) -> bool {
    let mut lines = text.lines().skip_while(|it| !it.starts_with("services:"));
    let has_services_key = lines.next().is_some();
    let is_deploy_key =
        |line: &str| line.starts_with(' ') && line.trim_start().starts_with("deploy:");
    match kind {
        Kind::Stack => has_services_key,
        Kind::Compose => has_services_key && lines.any(is_deploy_key),
    }
}

fn has_services(document: &Document) -> bool {
    !document.errors.is_empty() || document.root.get("services").is_some()
}

fn has_deploy(document: &Document) -> bool {
    let services = document.root.get("services").and_then(Node::as_map);
    services.is_some_and(|map| map.entries.iter().any(|it| it.node.get("deploy").is_some()))
}
