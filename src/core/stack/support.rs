//! Reports service keys that are forbidden, unsupported, deprecated or ignored, regardless of their
//! values.

use crate::stack::decode::key_text;
use crate::stack::fact::StackProblemDetails;
use crate::stack::keys::{SERVICE, Usage};
use crate::stack::problem::{FileStep, RefusingStep, StackProblem};
use crate::value::release::Release;
use crate::yaml::{Entry, Node};

/// Reports the keys for which Docker refuses the file.
pub(super) fn forbidden(
    root: &Node,
    file: usize,
    release: Release,
    problems: &mut Vec<StackProblem>,
) {
    for (service, entry) in service_entries(root) {
        let Some(Usage::Forbidden(advice)) = usage(&entry.key.text) else { continue };
        let key = entry.key.text.clone();
        let problem = StackProblem::new(
            StackProblemDetails::ForbiddenKey { key, advice },
            key_text(entry).place,
        );
        let problem = problem.refused(release, RefusingStep::File(file, FileStep::Forbidden));
        problems.push(problem.of_service(service));
    }
}

/// Reports the keys that Docker drops, silently or with a warning.
pub(super) fn unsupported(root: &Node, problems: &mut Vec<StackProblem>) {
    for (service, entry) in service_entries(root) {
        let key = entry.key.text.clone();
        let fact = match usage(&key) {
            Some(Usage::Unsupported) => StackProblemDetails::UnsupportedKey { key },
            Some(Usage::Deprecated(advice)) => StackProblemDetails::DeprecatedKey { key, advice },
            // The schema refuses Compose's mapping form, so the key is never merely ignored.
            Some(Usage::Ignored) if key == "depends_on" && entry.node.as_map().is_some() => {
                continue;
            }
            Some(Usage::Ignored) => StackProblemDetails::IgnoredKey { key },
            Some(Usage::Used | Usage::Forbidden(_)) | None => continue,
        };
        problems.push(StackProblem::new(fact, key_text(entry).place).of_service(service));
    }
}

fn usage(key: &str) -> Option<Usage> {
    SERVICE.key(key).map(|it| it.usage)
}

fn service_entries(root: &Node) -> impl Iterator<Item = (&str, &Entry)> {
    let services = root.get("services").and_then(Node::as_map);
    let services = services.into_iter().flat_map(|map| &map.entries);
    services.flat_map(|service| {
        let keys = service.node.as_map().into_iter().flat_map(|map| &map.entries);
        keys.map(|entry| (service.key.text.as_str(), entry))
    })
}
