//! The files that deploy commands name, and that the repository does not have.

use crate::repository::discovery::facts::DiscoveredStack;
use crate::repository::discovery::script_facts::{DeployCommand, ScriptFacts, WantedFile};
use crate::repository::discovery::shell::ScriptPath;
use crate::repository::discovery::world::{DiscoveryFiles, has_glob};
use crate::repository::discovery::{DeployEvidence, DeployRoute, path, placeholder};

/// A file that a command would deploy if it existed. Paths are relative to the root.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct AbsentFile {
    /// The script that has the command.
    pub script: String,
    /// The one-based line of the deploy.
    pub line: usize,
    /// Whether a script runs the command, none generates the file, and discovery has not found it elsewhere.
    pub is_needed: bool,
    /// Whether its script writes this very file, from others.
    pub is_generated: bool,
    /// The path from each directory in which the command may run.
    paths: Vec<String>,
}

impl AbsentFile {
    /// The most likely path.
    pub(crate) fn path(&self) -> &str {
        self.paths.first().map_or("", |it| it)
    }

    /// Whether the command means this file, or its copy in a checkout on a server.
    pub(crate) fn is(&self, file: &str) -> bool {
        let is_copy = |it: &str| it.starts_with(['/', '~']) && it.ends_with(&format!("/{file}"));
        self.paths.iter().any(|it| it == file || is_copy(it))
    }
}

/// Returns the absent files of all deploy commands, and those from which their scripts generate a file.
pub(super) fn find(
    world: &DiscoveryFiles,
    facts: &ScriptFacts,
    stacks: &[DiscoveredStack],
) -> Vec<AbsentFile> {
    let mut absent = Vec::new();
    for deploy in &facts.deploys {
        let is_explained = |file: &String| {
            !placeholder::is_known(file)
                || has_glob(file)
                || is_name_generated(facts, file)
                || is_found_elsewhere(stacks, deploy, file)
        };

        for paths in inputs(facts, deploy) {
            if paths.iter().any(|it| world.has_file(it)) {
                continue;
            }
            absent.push(AbsentFile {
                script: deploy.path.clone(),
                line: deploy.line,
                is_needed: deploy.evidence == DeployEvidence::Deployed
                    && !paths.iter().any(is_explained),
                is_generated: paths.iter().any(|it| is_generated_by(facts, &deploy.path, it)),
                paths,
            });
        }
    }

    absent.sort();
    absent.dedup();
    absent
}

/// Returns the possible paths of each file that a command deploys, or from which its script generates one.
fn inputs(facts: &ScriptFacts, deploy: &DeployCommand) -> Vec<Vec<String>> {
    let mut inputs = Vec::new();
    for wanted in &deploy.files {
        match wanted {
            WantedFile::File(source) => inputs.extend(possible_paths(source)),
            WantedFile::Printed(output) => {
                inputs.extend(output.sources.iter().filter_map(possible_paths));
            }
            WantedFile::Exact(path) => inputs.push(vec![path.clone()]),
        }
    }

    for made in facts.made.iter().filter(|it| it.by == deploy.path) {
        let name = path::name(&made.file.path);
        if deploy.paths().any(|it| path::name(it) == name) {
            inputs.extend(made.from.sources.iter().filter_map(possible_paths));
        }
    }
    inputs
}

/// Returns the path of a file from each directory in which its command may run, or `None` if it is unknown.
fn possible_paths(source: &ScriptPath) -> Option<Vec<String>> {
    let written = placeholder::settled(&source.path)?;
    if source.folders.is_empty() {
        return Some(vec![path::join("", &written)]);
    }
    Some(source.folders.iter().map(|it| path::join(it, &written)).collect())
}

/// Whether any script generates a file of this name.
fn is_name_generated(facts: &ScriptFacts, file: &str) -> bool {
    facts.made.iter().any(|it| path::name(&it.file.path) == path::name(file))
}

/// Whether a stack of this command has a file of this name.
fn is_found_elsewhere(stacks: &[DiscoveredStack], deploy: &DeployCommand, file: &str) -> bool {
    let is_same = |it: &DeployRoute| it.run == deploy.run && it.position == deploy.position;
    let own = stacks.iter().filter(|it| it.facts.routes.iter().any(is_same));
    own.flat_map(|it| &it.stack.files).any(|it| path::name(it) == path::name(file))
}

/// Whether a script writes this very file, from others.
fn is_generated_by(facts: &ScriptFacts, script: &str, file: &String) -> bool {
    let is_file = |source: &ScriptPath| possible_paths(source).is_some_and(|it| it.contains(file));
    facts.made.iter().filter(|made| made.by == script).any(|made| {
        let sources = &made.from.sources;
        is_file(&made.file) && !sources.is_empty() && !sources.iter().any(is_file)
    })
}
