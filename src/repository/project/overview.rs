//! What discovery keeps of a repository, so that a changed file can be traced to its deploys.

use std::collections::{BTreeMap, BTreeSet};

use crate::repository::project::script_facts::{DeployCommand, ScriptFacts, Wanted};
use crate::repository::project::world::{Among, World, is_specific};
use crate::repository::project::{path, placeholder};

/// The files and the unresolved deploys of a repository. Paths are relative to its root.
#[derive(Debug, Default)]
pub(crate) struct Overview {
    /// All paths, sorted.
    pub files: Vec<String>,
    /// The texts of the scripts and pipelines, by their paths.
    pub scripts: BTreeMap<String, String>,
    pub gaps: Vec<DeployGap>,
}

/// A deploy command that leads to no stack that can be checked.
#[derive(Debug)]
pub(crate) struct DeployGap {
    pub script: String,
    /// Starts at 1.
    pub line: usize,
    pub run: String,
    /// The files that it deploys, or from which those are made.
    pub reads: BTreeSet<String>,
    /// The names of those that the repository lacks.
    pub products: BTreeSet<String>,
}

impl DeployGap {
    /// Follows the files of a command back through the commands that write them.
    pub(super) fn of(world: &World, facts: &ScriptFacts, deploy: &DeployCommand) -> Self {
        let (mut reads, mut products, mut pending) = (BTreeSet::new(), BTreeSet::new(), Vec::new());
        for wanted in &deploy.files {
            match wanted {
                Wanted::File(source) => pending.push(source),
                Wanted::Printed(output) => pending.extend(&output.sources),
                Wanted::Exact(file) => reads.extend([file.clone()]),
            }
        }
        while let Some(source) = pending.pop() {
            let written = placeholder::settled(&source.path).unwrap_or(source.path.as_str().into());
            let name = path::name(&written);
            if is_specific(name) {
                reads.extend(
                    world
                        .find(&source.folders, &source.path, Among::Files)
                        .into_iter()
                        .map(|it| it.path),
                );
            }
            if products.insert(name.to_owned()) {
                let made = facts
                    .made
                    .iter()
                    .filter(|it| path::name(&it.file.path) == path::name(&source.path));
                pending.extend(
                    made.filter(|it| it.by == deploy.path || is_specific(name))
                        .flat_map(|it| &it.from.sources),
                );
            }
        }
        products.retain(|name| is_specific(name) && reads.iter().all(|it| path::name(it) != name));
        Self {
            script: deploy.path.clone(),
            line: deploy.line,
            run: deploy.run.clone(),
            reads,
            products,
        }
    }
}
