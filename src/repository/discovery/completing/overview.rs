//! What discovery keeps of a repository, so that a changed file can be traced to its deploys.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Bound;
use std::sync::Arc;

use indexmap::IndexMap;
use rustc_hash::FxHashSet;

use crate::repository::discovery::choosing::purpose::PathPurposes;
use crate::repository::discovery::interpreting::placeholder;
use crate::repository::discovery::interpreting::script_facts::{
    DeployCommand, GeneratedFile, ScriptFacts, StackFileArgument,
};
use crate::repository::discovery::reading::path;
use crate::repository::discovery::resolving::file_matching::{
    DiscoveryFiles, SearchAmong, is_specific,
};

/// The files and the unresolved deploys of a repository. Paths are relative to its root.
#[derive(Debug, Default)]
pub(crate) struct RepositoryOverview {
    /// All paths, sorted.
    pub files: Vec<String>,
    /// The texts of the scripts and pipelines, by their paths.
    pub scripts: BTreeMap<String, String>,
    pub script_reads: Arc<ScriptReads>,
    pub gaps: Vec<DeployGap>,
    pub purposes: PathPurposes,
}

/// The files that were read to follow each script, by the path of that script. They include the script itself, those
/// that it calls, and the sources of its values, as in `TAG=$(cat VERSION)`.
#[derive(Debug, Default)]
pub(crate) struct ScriptReads(pub(crate) BTreeMap<String, BTreeSet<String>>);

impl ScriptReads {
    /// Whether `file` was read to follow any script.
    pub(crate) fn includes(&self, file: &str) -> bool {
        self.0.values().any(|files| files.contains(file))
    }

    /// Returns the files of a run such as `deploy.sh`, `Makefile release`, `README.md:12` or `terraform/`.
    pub(crate) fn of_run<'a>(&'a self, run: &'a str) -> impl Iterator<Item = &'a str> {
        let ends = run.match_indices([' ', ':']).map(|(at, _)| at).chain([run.len()]);
        let of_script = ends.filter_map(|end| self.0.get(&run[..end]));

        let of_folder = run.strip_suffix('/').into_iter().flat_map(|folder| {
            let scripts = self.0.range::<str, _>((Bound::Included(folder), Bound::Unbounded));
            scripts
                .filter(move |(script, _)| path::folder(script) == folder)
                .map(|(_, files)| files)
        });
        of_script.chain(of_folder).flatten().map(String::as_str)
    }
}

/// A deploy command that leads to no stack that can be checked.
#[derive(Debug)]
pub(crate) struct DeployGap {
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
    /// Returns one gap for each command and its files, however many runs reach it.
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
