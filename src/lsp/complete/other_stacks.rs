//! Finds the names that the other files of a repository use: shared objects, node labels and the values of labels.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use swarm_plan_core::yaml::{Entry, Node};

use crate::lsp::complete::CompletionInputs;
use crate::lsp::cursor::CursorContext;
use crate::lsp::files::EditorFiles;
use crate::lsp::project::CheckJob;
use crate::lsp::server::Server;
use crate::lsp::symbols::{entries, items};
use crate::lsp::target::holds;
use crate::lsp::trees::{self, ParsedStackFile};

/// The maximum number of stack files that are searched for one completion.
pub(super) const MAX_STACK_FILES: usize = 300;

/// The keys below which the names from other stacks are offered.
const KEYS_WITH_SHARED_NAMES: [&str; 5] = ["networks", "secrets", "configs", "placement", "labels"];

impl Server {
    /// Returns the trees of the stacks that don't include `path`, if they can supply a completion at `place`. A stack
    /// with another inventory is left out, because it runs on another swarm.
    pub(super) fn other_stacks(
        &mut self,
        path: &Path,
        place: &CursorContext,
        files: &EditorFiles,
    ) -> Vec<ParsedStackFile> {
        if !place.path.iter().any(|it| KEYS_WITH_SHARED_NAMES.contains(&it.as_str())) {
            return Vec::new();
        }

        let own = self.projects.stacks_of(path, files);
        let may_share_swarm = |other: &CheckJob| {
            let nodes = &other.key.nodes;
            nodes.is_none() || own.iter().any(|it| it.key.nodes.is_none() || it.key.nodes == *nodes)
        };
        let stacks = self.projects.all(path, files).into_iter().filter(may_share_swarm);
        let mut paths: BTreeSet<PathBuf> = stacks.flat_map(|it| it.key.files).collect();
        paths.retain(|file| !own.iter().any(|it| it.key.files.contains(file)));
        paths.iter().take(MAX_STACK_FILES).filter_map(|it| self.tree_cache.get(it, files)).collect()
    }

    /// Returns the files that are merged before `path` in any stack.
    pub(super) fn base_files(&self, path: &Path, files: &EditorFiles) -> Vec<PathBuf> {
        let stacks = self.projects.stacks_of(path, files).into_iter();
        stacks
            .flat_map(|stack| stack.key.files.into_iter().take_while(|file| file != path))
            .collect()
    }
}

/// Returns the names that the objects in a top-level `section` have in the swarm, if any stack can use them.
pub(super) fn shared_objects<'a>(trees: &'a [ParsedStackFile], section: &str) -> BTreeSet<&'a str> {
    let declared = trees.iter().flat_map(|it| entries(it.document.root.get(section)));
    // A network gets a `name` so that others can join it. A secret or a config gets one for its version.
    let shared = declared.filter(|it| section == "networks" || is_external(&it.node));
    let is_literal = |name: &&str| {
        !name.is_empty() && name.chars().all(|it| it.is_ascii_alphanumeric() || "._-".contains(it))
    };
    shared.filter_map(name_without_prefix).filter(is_literal).collect()
}

/// Returns the name of an object in the swarm, or `None` if Docker prefixes it with the name of its stack.
fn name_without_prefix(object: &Entry) -> Option<&str> {
    match object.node.get("name").or_else(|| trees::at(&object.node, &["external", "name"])) {
        Some(name) => name.as_text(),
        None => is_external(&object.node).then_some(&object.key.text),
    }
}

/// Whether the declaration of a network, volume, secret or config marks it as external.
pub(super) fn is_external(object: &Node) -> bool {
    object.get("external").is_some_and(|it| it.as_bool() == Some(true) || it.as_map().is_some())
}

impl CompletionInputs<'_> {
    /// Returns the items of the list at `path` in all services of all stacks, except the item at the cursor and those
    /// with variables. The entry of a mapping becomes `KEY=VALUE`.
    pub(super) fn used_in_services(&self, path: &[&str]) -> Vec<String> {
        let mut found = Vec::new();
        for tree in self.trees.iter().chain(self.other_stacks) {
            let text_of = |node: &Node| {
                let is_at_cursor =
                    tree.path == self.document.path && holds(node.span(), self.place.typed.start);
                node.as_text().filter(|it| !is_at_cursor && !it.contains('$')).map(str::to_owned)
            };
            for service in entries(tree.document.root.get("services")) {
                let list = trees::at(&service.node, path);
                let pairs = entries(list).chain(items(list).flat_map(|it| entries(Some(it))));
                found.extend(items(list).filter_map(text_of));
                found.extend(
                    pairs.filter_map(|it| Some(format!("{}={}", it.key.text, text_of(&it.node)?))),
                );
            }
        }
        found
    }
}
