//! Hover information for the names of services, networks, volumes, secrets and configs.

use std::collections::BTreeSet;

use swarm_plan_core::yaml::Node;

use crate::lsp::symbols::{self, SymbolCategory};
use crate::lsp::trees::ParsedStackFile;
use crate::review::text::join_abbreviated;

/// Describes a declared service, network, volume, secret or config.
pub(super) fn describe(
    trees: &[ParsedStackFile],
    kind: SymbolCategory,
    name: &str,
) -> Option<String> {
    let section = kind.section()?;
    let found = trees.iter().find_map(|it| it.document.root.get(section)?.get(name))?;

    let mut words = Vec::new();
    let text = |key: &str| found.get(key).and_then(Node::as_text);
    // Besides `external: true`, there is the older form `external: {name: proxy}`.
    let is_external = found.get("external").is_some_and(|it| it.as_bool() != Some(false));
    if is_external {
        words.push("external: it must exist before the deploy".to_owned());
    }
    let shown = ["image", "driver", "file", "name"];
    words.extend(shown.iter().filter_map(|it| Some(format!("{it} `{}`", text(it)?))));
    let mode = found.get("deploy").and_then(|it| it.get("mode")).and_then(Node::as_text);
    words.extend(mode.map(|it| format!("mode `{it}`")));

    let details = if words.is_empty() { String::new() } else { format!(": {}", words.join(", ")) };
    let mut paragraphs = vec![format!("**{}** `{name}`{details}", kind.word())];
    paragraphs.extend(used_by(trees, kind, name));

    // The default behavior, such as a copy of a volume on each node, need not hold for an external object or another
    // driver. Any file of the stack can add a driver, for example to store the volume on NFS.
    let mut declarations = trees.iter().filter_map(|it| it.document.root.get(section)?.get(name));
    let is_customized = |declaration: &Node| {
        ["external", "driver", "driver_opts", "x-cluster-spec"]
            .iter()
            .any(|it| declaration.get(it).is_some())
    };
    if !declarations.any(is_customized) {
        paragraphs.extend(default_behavior(kind).map(str::to_owned));
    }
    Some(paragraphs.join("\n\n"))
}

/// Names the services that use a volume, a network, a secret or a config.
fn used_by(trees: &[ParsedStackFile], kind: SymbolCategory, name: &str) -> Option<String> {
    // Services can use each other, and the default network, without listing them.
    if kind == SymbolCategory::Service || (kind == SymbolCategory::Network && name == "default") {
        return None;
    }

    let users = trees.iter().flat_map(|it| symbols::services_using(it, kind, name));
    let users: BTreeSet<_> = users.map(|it| format!("`{it}`")).collect();
    (!users.is_empty()).then(|| format!("Used by {}.", join_abbreviated(&Vec::from_iter(users))))
}

/// Explains how Swarm treats an object that the stack creates with the default driver.
fn default_behavior(kind: SymbolCategory) -> Option<&'static str> {
    match kind {
        SymbolCategory::Volume => Some(
            "Each node has its own copy of this volume. If a task moves to another node, its data \
             does not move with it.",
        ),
        SymbolCategory::Network => {
            Some("Services on this overlay network can reach each other by name, across nodes.")
        }
        SymbolCategory::Secret | SymbolCategory::Config => {
            Some("Its content cannot change once it is deployed. To update it, use a new `name`.")
        }
        SymbolCategory::Service | SymbolCategory::Anchor => None,
    }
}
