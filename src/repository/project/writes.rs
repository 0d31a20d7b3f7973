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

/// Returns whether a path in a script refers to `file`, which is relative to the root.
///
/// A path outside the repository, such as one on a server, refers to a file that ends in the same way.
fn refers_to(world: &World, source: &Source, file: &str) -> bool {
    let written =
        placeholder::settled(&source.path).map_or_else(|| source.path.clone(), Into::into);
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
    facts: &'f ScriptFacts,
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
    let is_saved = |source: &Source| {
        let name = path::name(&source.path);
        name != path::name(file)
            && processing.is_some_and(|it| it.saved_as.iter().any(|it| it == name))
    };
    let edits = facts.edits.iter().filter(|it| it.is_in_place);
    let edits = edits.filter(|it| is_saved(&it.file) || is_file(it));
    let mut commands: BTreeSet<_> = edits.map(|it| (&it.words, is_own(it))).collect();
    commands.extend(processing.iter().flat_map(|it| &it.filters).map(|it| (it, true)));
    let reads_file = |made: &&Made| made.from.sources.iter().any(|it| refers_to(world, it, file));
    for made in
        facts.made.iter().filter(|it| !it.from.processing.filters.is_empty()).filter(reads_file)
    {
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
