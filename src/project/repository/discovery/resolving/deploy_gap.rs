//! What is known about a deploy command that leads to no stack.

use std::collections::{BTreeMap, BTreeSet};

use indexmap::IndexMap;
use rustc_hash::FxHashSet;

use crate::repository::discovery::base::{path, placeholder};
use crate::repository::discovery::interpreting::script_facts::{
    DeployCommand, GeneratedFile, ScriptFacts, StackFileArgument,
};
use crate::repository::discovery::reading::file_matching::{
    DiscoveryFiles, SearchAmong, is_specific,
};

/// A deploy command that leads to no stack that can be checked.
#[derive(Debug)]
pub struct DeployGap {
    pub script: String,
    /// Starts at 1.
    pub line: usize,
    pub runs: BTreeSet<String>,
    /// The files that it deploys, or from which those are made.
    pub reads: BTreeSet<String>,
    /// The names of those that the repository lacks.
    pub products: BTreeSet<String>,
}

type MadeByName<'f> = BTreeMap<&'f str, Vec<&'f GeneratedFile>>;

impl DeployGap {
    /// Describes the `deploys` that lead to no stack that can be checked, by the files that they depend on.
    ///
    /// Several scripts or CI jobs (*runs*) can reach one command with the same files. They share a gap.
    pub(crate) fn of_all(
        world: &DiscoveryFiles,
        facts: &ScriptFacts,
        deploys: &[&DeployCommand],
    ) -> Vec<Self> {
        let mut gaps = IndexMap::new();
        let mut made = MadeByName::new();
        for it in &facts.made {
            made.entry(path::name(&it.file.path)).or_default().push(it);
        }

        for deploy in deploys {
            let gap = gaps.entry((&deploy.path, deploy.line, &deploy.files));
            gap.or_insert_with(|| Self::of(world, &made, deploy)).runs.insert(deploy.run.clone());
        }
        gaps.into_values().collect()
    }

    /// Describes a `deploy` command that leads to no stack that can be checked, by the files that it depends on. A
    /// change to those still matters.
    ///
    /// If it deploys an `out.yml` that the script renders from `stack.j2`, then `reads` has `stack.j2`, and `products`
    /// has `out.yml`. `made` has the commands that write files, by the name of the file.
    fn of(world: &DiscoveryFiles, made: &MadeByName, deploy: &DeployCommand) -> Self {
        let mut reads = BTreeSet::new();
        let mut products = BTreeSet::new();
        let mut pending = Vec::new();
        for wanted in &deploy.files {
            match wanted {
                StackFileArgument::File(source) => pending.push(source),
                StackFileArgument::Printed(output) => pending.extend(&output.sources),
                StackFileArgument::Exact(file) => reads.extend([file.clone()]),
            }
        }

        // Walk back from the deployed paths to the files from which they are made. `seen` keeps a source from being
        // queued twice.
        let mut seen = FxHashSet::default();
        while let Some(source) = pending.pop() {
            let written = placeholder::settled(&source.path).unwrap_or(source.path.as_str().into());
            let name = path::name(&written);
            // `written` has the defaults filled in, as for `${FILE:-stack.yml}`. A name is specific if it tells
            // something about the file. One such as `$FILE` would match every file, and is not looked up.
            let is_specific = is_specific(name);
            if is_specific {
                let found = world.find(&source.folders, &source.path, SearchAmong::Files);
                reads.extend(found.into_iter().map(|it| it.path));
            }

            // Continue with the sources of the commands that write this file. A name like `$FILE` counts only in its
            // own script. Until the loop ends, `products` has all visited names, which ends cycles.
            if products.insert(name.to_owned()) {
                let made = made.get(path::name(&source.path)).into_iter().flatten();
                let made = made.filter(|it| is_specific || it.by == deploy.path);
                pending.extend(made.flat_map(|it| &it.from.sources).filter(|it| seen.insert(*it)));
            }
        }

        // A product is a named file that the repository does not have.
        products.retain(|name| is_specific(name) && reads.iter().all(|it| path::name(it) != name));
        Self {
            script: deploy.path.clone(),
            line: deploy.line,
            // The caller adds the scripts and jobs that reach the command.
            runs: BTreeSet::new(),
            reads,
            products,
        }
    }
}
