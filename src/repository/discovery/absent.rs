//! The files that deploy commands name, and that the repository does not have.

use crate::repository::discovery::facts::Discovered;
use crate::repository::discovery::script_facts::{ScriptFacts, Wanted};
use crate::repository::discovery::shell::Source;
use crate::repository::discovery::world::{World, has_glob};
use crate::repository::discovery::{Evidence, Route, path, placeholder};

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
pub(super) fn find(world: &World, facts: &ScriptFacts, stacks: &[Discovered]) -> Vec<AbsentFile> {
    let mut absent = Vec::new();
    for deploy in &facts.deploys {
        let paths = |source: &Source| {
            let written = placeholder::settled(&source.path)?;
            let folders = source
                .folders
                .iter()
                .map(String::as_str)
                .chain(source.folders.is_empty().then_some(""));
            Some(folders.map(|it| path::join(it, &written)).collect::<Vec<_>>())
        };
        let own = deploy.files.iter().flat_map(|it| match it {
            Wanted::File(source) => vec![paths(source)],
            Wanted::Printed(output) => output.sources.iter().map(paths).collect(),
            Wanted::Exact(path) => vec![Some(vec![path.clone()])],
        });
        let is_deployed = |name: &str| deploy.paths().any(|it| path::name(it) == name);
        let made = facts
            .made
            .iter()
            .filter(|it| it.by == deploy.path && is_deployed(path::name(&it.file.path)));
        let all = own.chain(made.flat_map(|it| &it.from.sources).map(paths)).flatten();
        let missing = all.filter(|paths| !paths.iter().any(|it| world.has_file(it)));
        let is_made = |file: &String| {
            facts.made.iter().any(|it| path::name(&it.file.path) == path::name(file))
        };
        let is_found = |file: &String| {
            let is_same = |it: &Route| it.run == deploy.run && it.position == deploy.position;
            let mut own = stacks.iter().filter(|it| it.facts.routes.iter().any(is_same));
            own.any(|it| it.stack.files.iter().any(|it| path::name(it) == path::name(file)))
        };
        let is_explained =
            |it: &String| !placeholder::is_known(it) || has_glob(it) || is_made(it) || is_found(it);
        let is_generated = |file: &String| {
            let is_it = |source: &Source| paths(source).is_some_and(|it| it.contains(file));
            let mut own = facts.made.iter().filter(|made| made.by == deploy.path);
            own.any(|made| {
                is_it(&made.file)
                    && !made.from.sources.is_empty()
                    && !made.from.sources.iter().any(is_it)
            })
        };
        absent.extend(missing.map(|paths| AbsentFile {
            script: deploy.path.clone(),
            line: deploy.line,
            is_needed: deploy.evidence == Evidence::Deployed && !paths.iter().any(is_explained),
            is_generated: paths.iter().any(is_generated),
            paths,
        }));
    }
    absent.sort();
    absent.dedup();
    absent
}
