//! Matches the files that scripts write against those that a stack needs.

use std::cell::LazyCell;
use std::collections::BTreeSet;
use std::path::Path;

use indexmap::IndexMap;
use rustc_hash::{FxBuildHasher, FxHashMap, FxHashSet};

use crate::repository::discovery::base::{path, placeholder};
use crate::repository::discovery::interpreting::script_facts::{GeneratedFile, ScriptFacts};
use crate::repository::discovery::reading::file_matching::{
    DiscoveryFiles, has_glob, is_match, is_specific,
};
use crate::repository::discovery::resolving::discovered_stack::DiscoveredStack;
use crate::repository::discovery::shell::{FileEdit, ScriptPath};

/// Returns whether a path is absolute, or in a directory that is not known.
pub(crate) fn is_outside(path: &str) -> bool {
    path.starts_with(['/', '~']) || !placeholder::is_known(path::folder(path))
}

fn written(source: &ScriptPath) -> String {
    placeholder::settled(&source.path).map_or_else(|| source.path.clone(), Into::into)
}

/// The files that a path in a script can refer to.
enum Referent {
    /// One file of the repository.
    Existing(String),
    /// The files that match one of these patterns: for their paths from the root, and for their names.
    Like { paths: Vec<String>, name: Option<String> },
}

impl Referent {
    /// Returns the files that a path in a script can refer to: the one that the repository has there, or else those
    /// that match the path, or in some cases its file name, as a pattern.
    fn of(world: &DiscoveryFiles, source: &ScriptPath) -> Self {
        let written = written(source);
        let paths: Vec<String> = source.folders.iter().map(|it| path::join(it, &written)).collect();
        if let Some(existing) = paths.iter().find(|it| world.tree.has(it)) {
            return Self::Existing(existing.clone());
        }

        // A path outside the repository, such as one on a server, is taken to refer to any file of its name. A name
        // such as `$FILE` is not specific enough for that.
        let is_elsewhere = |first: &&String| {
            is_outside(first) || source.folders.first().is_some_and(|it| !world.has_folder(it))
        };
        let name = paths.first().filter(is_elsewhere).map(|it| path::name(it));
        let name = name.filter(|it| is_specific(it)).map(str::to_owned);
        // Nor does `$FILE` count as a pattern for the whole path, whereas `conf/$FILE` and `*.yml` do.
        let is_pattern = is_specific(&written) || has_glob(&written);
        Self::Like { paths: if is_pattern { paths } else { Vec::new() }, name }
    }

    /// Returns whether it includes `file`, which is relative to the root.
    fn includes(&self, file: &str) -> bool {
        match self {
            Self::Existing(existing) => existing == file,
            Self::Like { paths, name } => {
                paths.iter().any(|it| is_match(it, file))
                    || name.as_ref().is_some_and(|it| is_match(it, path::name(file)))
            }
        }
    }
}

/// The commands that name each file, so that a stack need not ask all commands of a loop.
pub(crate) struct CommandsByFile<'f, T> {
    /// By the path of an existing file, or else by the name for the paths that spell it out.
    named: FxHashMap<String, Vec<Naming<'f, T>>>,
    others: Vec<Naming<'f, T>>,
}

/// The commands that have the same path.
type Naming<'f, T> = (Referent, Vec<&'f T>);

impl<'f, T> CommandsByFile<'f, T> {
    /// Indexes `all` commands by the files that they refer to. `sources` returns the paths of a command.
    pub(crate) fn new(
        world: &DiscoveryFiles,
        all: impl Iterator<Item = &'f T>,
        sources: fn(&T) -> &[ScriptPath],
    ) -> Self {
        // A loop repeats the same path in many commands, and each path is resolved only once.
        let mut by_path: IndexMap<&ScriptPath, Vec<&T>, FxBuildHasher> = IndexMap::default();
        for command in all {
            for source in sources(command) {
                by_path.entry(source).or_default().push(command);
            }
        }

        let mut index = Self { named: FxHashMap::default(), others: Vec::new() };
        for (source, commands) in by_path {
            let referent = Referent::of(world, source);
            let name = match &referent {
                Referent::Existing(file) => Some(file.clone()),
                Referent::Like { .. } => literal_name(source),
            };
            // A path without a literal file name, such as `*.yml`, goes into `others`, which every lookup tests.
            let list = name.map_or(&mut index.others, |it| index.named.entry(it).or_default());
            list.push((referent, commands));
        }
        index
    }

    /// Returns the commands that refer to a file. One can occur several times.
    pub(crate) fn of(&self, file: &str) -> impl Iterator<Item = &'f T> {
        let keys = [file].into_iter().chain(file.rsplit_once('/').map(|(_, name)| name));
        let all = keys.filter_map(|it| self.named.get(it)).flatten().chain(&self.others);
        all.filter(move |(referent, _)| referent.includes(file))
            .flat_map(|(_, commands)| commands)
            .copied()
    }
}

/// The commands that write each file.
pub(crate) type WritesByFile<'f> = CommandsByFile<'f, GeneratedFile>;

/// Indexes commands by the files that they write.
pub(crate) fn by_file<'f>(
    world: &DiscoveryFiles,
    writes: impl Iterator<Item = &'f GeneratedFile>,
) -> WritesByFile<'f> {
    CommandsByFile::new(world, writes, |it| std::slice::from_ref(&it.file))
}

/// Returns the name of the file in a path, unless it has a glob or an unknown part.
fn literal_name(source: &ScriptPath) -> Option<String> {
    let written = written(source);
    let name = path::name(&written);
    (placeholder::is_known(name) && !has_glob(name)).then(|| name.to_owned())
}

/// The commands of all scripts that edit or filter files.
pub(crate) struct Rewrites<'f> {
    /// The commands that generate a file from other files.
    derived: WritesByFile<'f>,
    in_place: CommandsByFile<'f, FileEdit>,
    /// The edits in place of a file with an unknown name, by their run.
    unnamed: FxHashMap<&'f str, Vec<&'f FileEdit>>,
    /// The edits in place, by the name of their file.
    by_name: FxHashMap<&'f str, Vec<&'f FileEdit>>,
    filtered: CommandsByFile<'f, GeneratedFile>,
}

impl<'f> Rewrites<'f> {
    /// Indexes the commands of all scripts that change files, so that each stack can quickly find those for its own
    /// files and learn which placeholders they replace.
    ///
    /// There are edits in place, such as `sed -i … stack.yml`, and filtered copies, such as
    /// `sed … stack.yml > out.yml`.
    pub(crate) fn of(world: &DiscoveryFiles, facts: &'f ScriptFacts) -> Self {
        let edits = || facts.edits.iter().filter(|it| it.is_in_place);
        let mut by_name: FxHashMap<_, Vec<_>> = FxHashMap::default();
        let mut unnamed: FxHashMap<_, Vec<_>> = FxHashMap::default();
        for edit in edits() {
            let name = path::name(&edit.file.path);
            by_name.entry(name).or_default().push(edit);

            // An edit of `$FILE` could be for any file of its script or CI job (its `run`), unless a default names an
            // existing file, as in `${FILE:-stack.yml}`.
            let has_default = || {
                is_specific(path::name(&written(&edit.file)))
                    && matches!(Referent::of(world, &edit.file), Referent::Existing(_))
            };
            if !is_specific(name) && !has_default() {
                unnamed.entry(edit.run.as_str()).or_default().push(edit);
            }
        }

        let filtered = facts.made.iter().filter(|it| !it.from.processing.filters.is_empty());
        Self {
            derived: by_file(world, facts.made.iter().filter(|it| !it.from.sources.is_empty())),
            in_place: CommandsByFile::new(world, edits(), |it| std::slice::from_ref(&it.file)),
            unnamed,
            by_name,
            filtered: CommandsByFile::new(world, filtered, |it| &it.from.sources),
        }
    }
}

/// Returns whether a path in a script refers to `file`, which is relative to the root.
fn refers_to(world: &DiscoveryFiles, source: &ScriptPath, file: &str) -> bool {
    literal_name(source).is_none_or(|it| it == path::name(file))
        && Referent::of(world, source).includes(file)
}

/// Returns whether a command writes `file`, which the repository lacks, or a directory that has it. `stack_file` is the
/// first file of the stack that needs it.
pub(crate) fn is_written(
    world: &DiscoveryFiles,
    writes: &WritesByFile,
    file: &str,
    stack_file: &str,
) -> bool {
    let absent = path::ancestors(file).into_iter().take_while(|it| !world.has_folder(it));
    absent.into_iter().any(|wanted| {
        writes.of(&wanted).any(|made| {
            // A copy of the file needs the file.
            !made.is_made_from(&wanted)
                && (!made.is_in_copied_folder || is_in_place(writes, made, &wanted, stack_file))
        })
    })
}

/// Whether a file that a script copies to a server (`copy`) arrives where the server's copy of `stack_file` looks for
/// the path `wanted`. The target must end with the path from the stack file to `wanted`. If the rest cannot be
/// compared, it is assumed to fit.
///
/// If `/srv/shop/stack.yml` needs `./dashboards`, then `/srv/dashboards` and `/srv/shop/dashboards/dashboards` are both
/// in the wrong place.
fn is_in_place(
    writes: &WritesByFile,
    copy: &GeneratedFile,
    wanted: &str,
    stack_file: &str,
) -> bool {
    // Only a path below the directory of the stack file can be compared.
    let Ok(relative) = Path::new(wanted).strip_prefix(path::folder(stack_file)) else {
        return true;
    };
    let target = copy.target();
    if !Path::new(&target).ends_with(relative) {
        return false;
    }

    let stack_copies = writes.of(stack_file).filter(|it| it.is_made_from(stack_file));
    let expected: Vec<_> = stack_copies
        .map(|it| path::join(path::folder(&it.target()), &relative.to_string_lossy()))
        .collect();
    // Paths with different variables can still be the same, unless the copy lies below the expected path.
    let differs = |other: &String| {
        let are_known = [&target, other].iter().all(|it| placeholder::settled(it).is_some());
        *other != target && (are_known || Path::new(&target).starts_with(other))
    };
    expected.is_empty() || !expected.iter().all(differs)
}

impl GeneratedFile {
    /// Returns its path from the most likely working directory.
    fn target(&self) -> String {
        path::join(self.file.folders.first().map_or("", |it| it), &self.file.path)
    }

    /// Whether one of its sources is `file`, which is relative to the root.
    fn is_made_from(&self, file: &str) -> bool {
        self.from.sources.iter().any(|source| {
            !source.path.contains(':')
                && source.folders.iter().any(|at| path::join(at, &source.path) == file)
        })
    }
}

/// Returns the commands that change `file`, or what the stack deploys from it. Each is a program with its
/// arguments, and has whether it is a part of the deploy.
pub(crate) fn rewriters<'f>(
    world: &DiscoveryFiles,
    Rewrites { derived, in_place, unnamed, by_name, filtered }: &Rewrites<'f>,
    found: &'f DiscoveredStack,
    file: &str,
) -> BTreeSet<(&'f Vec<String>, bool)> {
    // Filters that follow Compose in a pipeline are modeled separately and do not replace marks.
    let processing = found.facts.method.pipeline.is_none().then_some(&found.processing);

    // An edit in place can name the file, a saved copy of it, or an unknown file in a run of the deploy.
    let runs: BTreeSet<&str> = found.facts.routes.iter().map(|it| it.run.as_str()).collect();
    let of_runs = runs.iter().filter_map(|it| unnamed.get(it)).flatten().copied();
    let saved = processing.iter().flat_map(|it| &it.saved_as).filter(|it| *it != path::name(file));
    let of_saved = saved.filter_map(|it| by_name.get(it.as_str())).flatten().copied();
    let edits = in_place.of(file).chain(of_runs).chain(of_saved);

    let is_own = |edit: &FileEdit| runs.contains(edit.run.as_str());
    let mut commands: BTreeSet<_> = edits.map(|it| (&it.words, is_own(it))).collect();
    commands.extend(processing.iter().flat_map(|it| &it.filters).map(|it| (it, true)));

    let sources_of_file = LazyCell::new(|| {
        derived.of(file).flat_map(|it| &it.from.sources).collect::<FxHashSet<_>>()
    });
    for made in filtered.of(file) {
        let is_moved_back = || sources_of_file.contains(&made.file);
        // Without a deploy command, any YAML that is made from the file can be the one that is deployed.
        let may_be_deployed = found.facts.routes.is_empty() && path::mentions_yaml(&made.file.path);
        // The result of Ansible's `template` has a path on the server, which is often computed.
        let is_template = made.from.processing.filters == [["template"]];

        if may_be_deployed || is_template || refers_to(world, &made.file, file) || is_moved_back() {
            commands.extend(made.from.processing.filters.iter().map(|it| (it, false)));
        }
    }
    commands
}
