//! Matches the files that scripts write against those that a stack needs.

use std::collections::BTreeSet;

use rustc_hash::FxHashMap;

use crate::project::facts::Discovered;
use crate::project::path;
use crate::project::placeholder;
use crate::project::script_facts::{Made, ScriptFacts};
use crate::project::shell::{FileEdit, Source};
use crate::project::world::{World, has_glob, is_match, is_specific};

/// Returns whether a path is absolute, or in a directory that is not known.
pub(super) fn is_outside(path: &str) -> bool {
    path.starts_with(['/', '~']) || !placeholder::is_known(path::folder(path))
}

fn written(source: &Source) -> String {
    placeholder::settled(&source.path).map_or_else(|| source.path.clone(), Into::into)
}

/// The commands that name each file, so that a stack need not ask all commands of a loop.
struct ByFile<'f, T> {
    /// By the path from the root, for the commands whose files all exist.
    existing: FxHashMap<String, Vec<&'f T>>,
    others: Vec<&'f T>,
}

impl<'f, T> ByFile<'f, T> {
    fn new(world: &World, all: impl Iterator<Item = &'f T>, sources: fn(&T) -> &[Source]) -> Self {
        let mut index = Self { existing: FxHashMap::default(), others: Vec::new() };
        let existing = |source: &Source| {
            let written = Some(written(source)).filter(|it| is_specific(path::name(it)))?;
            source.folders.iter().map(|it| path::join(it, &written)).find(|it| world.tree.has(it))
        };
        for command in all {
            match sources(command).iter().map(existing).collect::<Option<Vec<_>>>() {
                Some(files) => {
                    for file in files {
                        index.existing.entry(file).or_default().push(command);
                    }
                }
                None => index.others.push(command),
            }
        }
        index
    }

    /// Returns the commands that can refer to a file.
    fn of(&self, file: &str) -> impl Iterator<Item = &'f T> {
        self.existing.get(file).into_iter().flatten().chain(&self.others).copied()
    }
}

/// The commands of all scripts that edit or filter files.
pub(super) struct Rewrites<'f> {
    facts: &'f ScriptFacts,
    in_place: ByFile<'f, FileEdit>,
    /// The edits in place, by the name of their file.
    by_name: FxHashMap<&'f str, Vec<&'f FileEdit>>,
    filtered: ByFile<'f, Made>,
}

impl<'f> Rewrites<'f> {
    pub(super) fn of(world: &World, facts: &'f ScriptFacts) -> Self {
        let edits = || facts.edits.iter().filter(|it| it.is_in_place);
        let mut by_name: FxHashMap<_, Vec<_>> = FxHashMap::default();
        edits().for_each(|it| by_name.entry(path::name(&it.file.path)).or_default().push(it));
        let filtered = facts.made.iter().filter(|it| !it.from.processing.filters.is_empty());
        Self {
            facts,
            in_place: ByFile::new(world, edits(), |it| std::slice::from_ref(&it.file)),
            by_name,
            filtered: ByFile::new(world, filtered, |it| &it.from.sources),
        }
    }
}

/// Returns whether a path in a script refers to `file`, which is relative to the root.
///
/// A path outside the repository, such as one on a server, refers to a file that ends in the same way.
fn refers_to(world: &World, source: &Source, file: &str) -> bool {
    let written = written(source);
    let name = path::name(&written);
    if placeholder::is_known(name) && !has_glob(name) && name != path::name(file) {
        return false;
    }
    let paths: Vec<String> = source.folders.iter().map(|it| path::join(it, &written)).collect();
    if let Some(existing) = paths.iter().find(|it| world.tree.has(it)) {
        return existing == file;
    }
    let Some(first) = paths.first() else { return false };
    let is_elsewhere =
        is_outside(first) || source.folders.first().is_some_and(|it| !world.has_folder(it));
    let is_pattern = is_specific(&written) || has_glob(&written);
    is_pattern && paths.iter().any(|it| is_match(it, file))
        || is_elsewhere
            && is_specific(path::name(first))
            && is_match(path::name(first), path::name(file))
}

/// Returns whether a command writes `file`, which the repository lacks, or a directory that has it.
pub(super) fn is_written(world: &World, facts: &ScriptFacts, file: &str) -> bool {
    let absent = path::ancestors(file).into_iter().take_while(|it| !world.has_folder(it));
    absent.into_iter().any(|wanted| {
        facts.made.iter().any(|made| {
            // A copy of the file needs the file.
            let is_read = |it: &Source| {
                !it.path.contains(':')
                    && it.folders.iter().any(|at| path::join(at, &it.path) == wanted)
            };
            refers_to(world, &made.file, &wanted) && !made.from.sources.iter().any(is_read)
        })
    })
}

/// Returns the commands that change `file`, or what the stack deploys from it. Each is a program with its
/// arguments, and has whether it is a part of the deploy.
pub(super) fn rewriters<'f>(
    world: &World,
    Rewrites { facts, in_place, by_name, filtered }: &Rewrites<'f>,
    found: &'f Discovered,
    file: &str,
) -> BTreeSet<(&'f Vec<String>, bool)> {
    // Filters that follow Compose in a pipeline are modeled separately and do not replace marks.
    let processing = Some(&found.processing).filter(|_| found.facts.method.pipeline.is_none());
    let is_own = |edit: &FileEdit| found.facts.routes.iter().any(|it| it.run == edit.run);
    // A loop repeats its commands with the same paths, and a pattern is costly to match.
    let mut known = FxHashMap::default();
    let mut is_file = |edit: &'f FileEdit| {
        *known
            .entry((&edit.file.path, &edit.file.folders))
            .or_insert_with(|| refers_to(world, &edit.file, file))
            || !is_specific(path::name(&edit.file.path)) && is_own(edit)
    };
    let saved = processing.iter().flat_map(|it| &it.saved_as).filter(|it| *it != path::name(file));
    let of_saved = saved.filter_map(|it| by_name.get(it.as_str())).flatten().copied();
    let edits = in_place.of(file).filter(|it| is_file(it)).chain(of_saved);
    let mut commands: BTreeSet<_> = edits.map(|it| (&it.words, is_own(it))).collect();
    commands.extend(processing.iter().flat_map(|it| &it.filters).map(|it| (it, true)));
    let reads_file = |made: &&Made| made.from.sources.iter().any(|it| refers_to(world, it, file));
    for made in filtered.of(file).filter(reads_file) {
        let is_moved_back = |later: &Made| {
            later.from.sources.contains(&made.file) && refers_to(world, &later.file, file)
        };
        // Without a deploy command, any YAML that is made from the file can be the one that is deployed.
        let may_be_deployed = found.facts.routes.is_empty() && made.file.path.contains(".y");
        if may_be_deployed
            || refers_to(world, &made.file, file)
            || facts.made.iter().any(is_moved_back)
        {
            commands.extend(made.from.processing.filters.iter().map(|it| (it, false)));
        }
    }
    commands
}
