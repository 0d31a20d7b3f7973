//! The files that deploy commands name, and that the repository does not have.

use rustc_hash::{FxHashMap, FxHashSet};

use crate::repository::discovery::base::deploy_facts::DeployEvidence;
use crate::repository::discovery::base::route::DeployRoute;
use crate::repository::discovery::base::{path, placeholder};
use crate::repository::discovery::interpreting::script_facts::{
    DeployCommand, ScriptFacts, StackFileArgument,
};
use crate::repository::discovery::reading::file_matching::{DiscoveryFiles, has_glob};
use crate::repository::discovery::resolving::discovered_stack::DiscoveredStack;
use crate::repository::discovery::shell::ScriptPath;

/// A file that a command would deploy if it existed. Paths are relative to the root.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct AbsentFile {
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
    pub fn path(&self) -> &str {
        self.paths.first().map_or("", |it| it)
    }

    /// Whether the command means this file, or its copy in a checkout on a server.
    pub fn is(&self, file: &str) -> bool {
        let is_copy = |it: &str| it.starts_with(['/', '~']) && it.ends_with(&format!("/{file}"));
        self.paths.iter().any(|it| it == file || is_copy(it))
    }
}

/// Returns the files that deploy commands name but the repository lacks, such as the `prod.yml` of `-c prod.yml` after
/// it was deleted. This includes the missing sources from which a script generates its deployed file.
///
/// A result `is_needed` if a script really runs the command, and nothing suggests that the file will exist by then.
pub(crate) fn find(
    world: &DiscoveryFiles,
    facts: &ScriptFacts,
    stacks: &[DiscoveredStack],
) -> Vec<AbsentFile> {
    let generated = GeneratedFiles::of(facts);
    let mut absent = Vec::new();
    for deploy in &facts.deploys {
        let may_exist_at_deploy = |file: &String| {
            !placeholder::is_known(file)
                || has_glob(file)
                || generated.names.contains(path::name(file))
                || is_found_elsewhere(stacks, deploy, file)
        };

        // Each input has one path for each directory in which the command may run.
        for paths in inputs(&generated, deploy) {
            if paths.iter().any(|it| world.has_file(it)) {
                continue;
            }
            absent.push(AbsentFile {
                script: deploy.path.clone(),
                line: deploy.line,
                is_needed: deploy.evidence == DeployEvidence::Deployed
                    && !paths.iter().any(may_exist_at_deploy),
                is_generated: paths.iter().any(|it| generated.is_written_by(&deploy.path, it)),
                paths,
            });
        }
    }

    absent.sort();
    absent.dedup();
    absent
}

/// Returns the possible paths of each file that a command deploys, or from which its script generates one.
fn inputs(generated: &GeneratedFiles, deploy: &DeployCommand) -> Vec<Vec<String>> {
    let mut inputs = Vec::new();
    for wanted in &deploy.files {
        match wanted {
            StackFileArgument::File(source) => inputs.extend(possible_paths(source)),
            StackFileArgument::Printed(output) => {
                inputs.extend(output.sources.iter().filter_map(possible_paths));
            }
            StackFileArgument::Exact(path) => inputs.push(vec![path.clone()]),
        }
    }

    for file in deploy.paths() {
        let sources = generated.sources.get(&(deploy.path.as_str(), path::name(file)));
        inputs.extend(sources.into_iter().flatten().cloned());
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

/// Whether a stack of this command has a file of this name.
fn is_found_elsewhere(stacks: &[DiscoveredStack], deploy: &DeployCommand, file: &str) -> bool {
    let is_same = |it: &DeployRoute| it.run == deploy.run && it.position == deploy.position;
    let own = stacks.iter().filter(|it| it.facts.routes.iter().any(is_same));
    own.flat_map(|it| &it.stack.files).any(|it| path::name(it) == path::name(file))
}

/// An index of the files that scripts write. A repository can have thousands of these, and of deploy commands.
#[derive(Default)]
struct GeneratedFiles<'a> {
    names: FxHashSet<&'a str>,
    /// The possible paths of each source, by the script and the name of the file that it generates.
    sources: FxHashMap<(&'a str, &'a str), FxHashSet<Vec<String>>>,
    /// The paths that each script writes from other files.
    paths: FxHashMap<&'a str, FxHashSet<String>>,
}

impl<'a> GeneratedFiles<'a> {
    /// Indexes the files that scripts write: the names of all, and the paths and sources of those that a deploying
    /// script generates from other files, as in `envsubst < stack.yml > out.yml`.
    fn of(facts: &'a ScriptFacts) -> Self {
        let names = facts.made.iter().map(|it| path::name(&it.file.path)).collect();
        let mut index = Self { names, ..Self::default() };

        let deploying: FxHashSet<_> = facts.deploys.iter().map(|it| &it.path).collect();
        let derived = facts.made.iter().filter(|it| !it.from.sources.is_empty());
        for made in derived.filter(|it| deploying.contains(&it.by)) {
            let sources: Vec<_> = made.from.sources.iter().filter_map(possible_paths).collect();
            let mut paths = possible_paths(&made.file).unwrap_or_default();
            // A file that is made from itself must exist beforehand, so it does not count as generated.
            paths.retain(|path| !sources.iter().any(|it| it.contains(path)));

            index.paths.entry(&made.by).or_default().extend(paths);
            let name = path::name(&made.file.path);
            index.sources.entry((&made.by, name)).or_default().extend(sources);
        }
        index
    }

    /// Whether a script writes this very file, from others.
    fn is_written_by(&self, script: &str, file: &str) -> bool {
        self.paths.get(script).is_some_and(|it| it.contains(file))
    }
}
