//! Merges a pipeline with the local files that it includes.

use std::collections::BTreeSet;

use rustc_hash::FxHashMap;
use swarm_plan_core::source::Sources;
use swarm_plan_core::yaml::{Map, Node, Value};

use crate::repository::discovery::base::path;
use crate::repository::discovery::reading::file_matching::{DiscoveryFiles, SearchAmong};
use crate::repository::discovery::reading::script_text::read_script;
use crate::repository::discovery::script::budget::{SEARCH, ScriptBudget};
use crate::repository::discovery::script::gitlab::{inputs, one_or_more, size};

/// GitLab's limit for the included files of a pipeline.
const MAX_FILES: usize = 150;

/// The files of a pipeline as one tree.
#[derive(Default)]
pub(super) struct PipelineFiles {
    /// The main file comes first. Each is named by its path.
    pub(super) sources: Sources,
    pub(super) root: Map,
    /// The global variables of the files that are included only under a condition.
    pub(super) conditional: BTreeSet<String>,
}

impl PipelineFiles {
    /// Reads the pipeline whose main file has this path and text.
    pub(super) fn read(
        world: &DiscoveryFiles,
        path: &str,
        text: &str,
        budget: &ScriptBudget,
    ) -> Self {
        let mut files = Self::default();
        if let Value::Map(root) =
            files.add_file(world, path, &inputs::with_inputs(text, None), budget).value
        {
            files.root = root;
        }
        files
    }

    /// Reads the child pipeline that the `include` of a `trigger` describes.
    pub(super) fn of_child(world: &DiscoveryFiles, includes: &Node, budget: &ScriptBudget) -> Self {
        let mut files = Self::default();
        if let Value::Map(root) = files.include(world, Some(includes), budget).value {
            files.root = root;
        }
        files
    }

    /// Parses one file of a GitLab pipeline, and records it in `sources`. Returns its tree, merged with the files that
    /// it includes. Its own keys win.
    ///
    /// The result is null if the file is no mapping, as when it is empty, or if its own tree exceeds the work limit.
    fn add_file(
        &mut self,
        world: &DiscoveryFiles,
        path: &str,
        text: &str,
        budget: &ScriptBudget,
    ) -> Node {
        let own = inputs::parse(self.sources.add(path, text), text);
        if own.as_map().is_none() || !budget.spend(size(&own)) {
            return Node::default();
        }
        let mut all = self.include(world, own.get("include"), budget);
        merge(&mut all, own);
        all
    }

    /// Reads the files of this repository that the `include` of a GitLab pipeline names, and returns them merged into
    /// one tree. Later files override earlier ones. Remote includes are skipped.
    ///
    /// Deploy jobs are often defined in such files. A file counts once for each set of `inputs`.
    fn include(
        &mut self,
        world: &DiscoveryFiles,
        includes: Option<&Node>,
        budget: &ScriptBudget,
    ) -> Node {
        let mut merged = Node::default();
        let patterns = one_or_more(includes)
            .iter()
            .flat_map(|include| local_patterns(include).into_iter().map(move |it| (include, it)));

        for (include, pattern) in patterns {
            // GitLab's paths start at the root, and its `ci/**.yml` is `ci/**/*.yml` in our globs.
            let pattern = path::join("", pattern.trim_start_matches('/')).replace("**.", "**/*.");
            // A glob has to search the files of the repository, which counts towards the work limit.
            if pattern.contains('*') && !budget.spend(SEARCH + world.search_cost()) {
                break;
            }

            for file in world.matching(&pattern, SearchAmong::Files) {
                if let Some(tree) = self.include_file(world, &file.path, include, budget) {
                    merge(&mut merged, tree);
                }
            }
        }
        merged
    }

    /// Reads the file at `path`, which the entry `include` of a GitLab pipeline names, and fills in the entry's
    /// `inputs`. Returns its tree, merged with the files that it includes in turn.
    ///
    /// Returns `None` if the file is unreadable or empty, if a limit is reached, or if it was already included with the
    /// same result, which also ends cycles.
    fn include_file(
        &mut self,
        world: &DiscoveryFiles,
        path: &str,
        include: &Node,
        budget: &ScriptBudget,
    ) -> Option<Node> {
        if self.sources.all().count() > MAX_FILES {
            return None;
        }

        // Parsing counts towards the work limit, by a rough estimate of 8 units for each byte.
        let text = read_script(world.tree, path).filter(|it| budget.spend(8 * it.len()))?;
        let text = inputs::with_inputs(&text, include.get("inputs"));
        let is_repeated =
            self.sources.all().any(|(_, known)| known.name == path && *known.text == *text);
        if is_repeated {
            return None;
        }

        let tree = self.add_file(world, path, &text, budget);
        // The `rules` are not evaluated, so it is unknown whether the variables of this file apply.
        if include.get("rules").is_some()
            && let Some(variables) = tree.get("variables").and_then(Node::as_map)
        {
            self.conditional.extend(variables.entries.iter().map(|it| it.key.text.clone()));
        }
        (!tree.is_null()).then_some(tree)
    }

    /// Returns whether a list has the tag `!reference`, which trees do not keep.
    pub(super) fn is_reference(&self, node: &Node) -> bool {
        let text = &self.sources.get(node.span().source).text;
        let at = node.span().start();
        text.split_at_checked(at).is_some_and(|(before, rest)| {
            rest.starts_with("!reference") || before.trim_end().ends_with("!reference")
        })
    }
}

/// Merges `new` into `old`. Mappings are merged by their keys, and any other value replaces the old one.
pub(super) fn merge(old: &mut Node, new: Node) {
    match (&mut old.value, new.value) {
        (Value::Map(old), Value::Map(new)) => {
            let keys = old.entries.iter().map(|it| it.key.text.clone());
            let indexes: FxHashMap<String, usize> = keys.zip(0..).collect();
            for entry in new.entries {
                match indexes.get(&entry.key.text) {
                    Some(at) => merge(&mut old.entries[*at].node, entry.node),
                    None => old.entries.push(entry),
                }
            }
        }
        (_, value) => *old = Node::new(value, new.place),
    }
}

/// Returns the patterns for the files of this project that an entry of `include` can name.
fn local_patterns(include: &Node) -> Vec<String> {
    if let Some(pattern) = include.get("local").unwrap_or(include).as_text() {
        return vec![pattern.to_owned()];
    }

    let own_component = || {
        let (address, _version) = include.get("component")?.as_text()?.split_once('@')?;
        let (project, name) = address.rsplit_once('/')?;
        project.trim_end_matches('}').ends_with("CI_PROJECT_PATH").then_some(name)
    };
    own_component().map_or_default(|it| {
        vec![format!("templates/{it}.yml"), format!("templates/{it}/template.yml")]
    })
}
