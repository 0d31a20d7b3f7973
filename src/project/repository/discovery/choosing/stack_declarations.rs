//! What the settings files of a repository say about its stacks: the entries, and where discovery applies.

use std::path::{Path, PathBuf};
use std::sync::Arc;

use globset::GlobSet;
use rustc_hash::{FxHashMap, FxHashSet};
use swarm_plan_core::source::Spanned;
use swarm_plan_lint::analysis::settings::{PlaceholderPattern, WILDCARD};

use crate::repository::discovery::base::deploy_facts::{DeployEvidence, ListedEntry};
use crate::repository::discovery::base::path::{self, relative_to};
use crate::repository::discovery::base::stack_definition::{Origin, StackDefinition};
use crate::repository::discovery::base::tree::Tree;
use crate::repository::discovery::reading::settings::{
    Failure, NAME, ProjectSettings, SettingsCache,
};
use crate::repository::discovery::resolving::discovered_stack::DiscoveredStack;

/// The settings files that decide the stacks of a tree. Paths are relative to its root.
#[derive(Clone, Debug, Default)]
pub struct StackDeclarations {
    own: Vec<Scope>,
    /// The settings of the later state that the tree is compared with. Settings only describe a deploy, so what
    /// these add was true before.
    later: Option<Vec<Scope>>,
    /// The settings of the work tree, if two commits are compared. What they say about the deploys fills the gaps in
    /// the settings of both.
    current: Vec<Scope>,
}

/// A settings file, and the part of a tree that it applies to.
#[derive(Clone, Debug)]
struct Scope {
    /// The absolute path of the tree.
    root: PathBuf,
    configuration: Arc<ProjectSettings>,
    /// Whether it applies to the whole tree, wherever the file is.
    is_top: bool,
}

impl StackDeclarations {
    /// Reads each `swarm-plan.toml` that applies to a part of a `tree`. Fails if one exists, but cannot be read.
    ///
    /// If `tree` is the base of a comparison, `later` has the settings of the new side, which describe the base too.
    pub fn read(
        tree: &Tree,
        cache: &mut SettingsCache,
        later: Option<&Self>,
    ) -> Result<Self, Failure> {
        let files = tree.files.iter().filter(|it| path::name(it) == NAME);
        let folders = files.filter_map(|it| tree.path(it).parent().map(Path::to_owned));

        let mut own: Vec<Scope> = Vec::new();
        // The root is always tried, because its settings can be in a directory above the tree.
        for folder in std::iter::once(tree.root.clone()).chain(folders) {
            let Some(configuration) = cache.configuration(&folder, tree.texts)? else { continue };
            // Several folders can lead to the same file, which is added only once.
            if own.iter().all(|it| it.configuration.file.path != configuration.file.path) {
                let is_top = folder == tree.root;
                own.push(Scope { root: tree.root.clone(), configuration, is_top });
            }
        }
        // If two commits are compared, the settings of the work tree (`current`) complete those of both.
        let current = later.map_or_default(|it| it.current.clone());
        Ok(Self { own, later: later.map(|it| it.own.clone()), current })
    }

    /// Lets the settings of the work tree complete these, which are those of a commit.
    pub(crate) fn completed_by(self, work_tree: &Self) -> Self {
        Self { current: work_tree.own.clone(), ..self }
    }

    /// Whether these were read for a comparison with exactly the settings of `later`.
    pub fn precede(&self, later: &Self) -> bool {
        let known = self.later.as_deref().unwrap_or_default();
        let is_same = |(one, other): (&Scope, &Scope)| {
            one.configuration.file.is_same_as(&other.configuration.file)
        };
        known.len() == later.own.len() && known.iter().zip(&later.own).all(is_same)
    }

    fn all(&self) -> impl Iterator<Item = &Scope> {
        self.own.iter().chain(self.later.iter().flatten())
    }

    /// Whether `discover = false` applies to a path. The empty path stands for the whole tree.
    pub(crate) fn are_complete_at(&self, path: &str) -> bool {
        self.later.as_ref().unwrap_or(&self.own).iter().any(|it| it.is_complete_at(path))
    }

    /// Whether `exclude` matches a file.
    pub fn exclude(&self, file: &str) -> bool {
        let mut scopes = self.all().chain(&self.current);
        scopes.any(|it| it.matches(&it.configuration.file.settings.exclude, file))
    }

    /// Whether `include` matches a file.
    pub fn include(&self, file: &str) -> bool {
        self.all().any(|it| it.matches(&it.configuration.file.settings.include, file))
    }

    /// Returns the placeholders that the later settings and those of the work tree have for a file.
    pub(crate) fn later_placeholders(&self, file: &str) -> Vec<PlaceholderPattern> {
        let versions = self.later.iter().chain([&self.current]);
        let nearest = versions.filter_map(|scopes| {
            let covering = scopes.iter().filter(|it| it.covers(file));
            covering.max_by_key(|it| it.configuration.file.folder.as_os_str().len())
        });
        nearest.flat_map(|it| it.configuration.deploys.placeholders.clone()).collect()
    }

    /// Returns the paths that the words of all `rewritten-by` can stand for.
    pub(crate) fn rewriters(&self) -> FxHashSet<String> {
        let mut paths = FxHashSet::default();
        for scope in self.own.iter().chain(&self.current) {
            let entries = scope.configuration.deploys.stacks.iter();
            for program in entries.filter_map(|it| it.rewritten_by.as_deref()) {
                paths.extend(program.split(' ').chain([program]).map(|it| scope.path(it)));
            }
        }
        paths
    }

    /// Returns a deploy for each stack that is listed.
    pub fn entries(&self, tree: &Tree) -> Vec<DiscoveredStack> {
        let mut entries = self.expand(&self.own, tree);
        if let Some(later) = &self.later {
            self.apply_later_entries(&mut entries, self.expand(later, tree), tree);
        }
        self.add_current_entries(&mut entries, tree);
        entries
    }

    /// Adds the `[[stacks]]` entries of the work tree (`current`) to the `entries` of a commit, whose files are in
    /// `tree`. Settings only describe a deploy, so they also apply to commits from before they were written.
    ///
    /// An entry is added if the commit has all its stack files, and does not list the stack itself.
    fn add_current_entries(&self, entries: &mut Vec<DiscoveredStack>, tree: &Tree) {
        let listed: FxHashSet<String> =
            entries.iter().flat_map(|it| &it.stack.files).cloned().collect();
        let exists = |it: &String| tree.has(it) || tree.texts.size(&tree.path(it)).is_ok();

        for mut entry in self.expand(&self.current, tree) {
            let StackDefinition { files, env_files, .. } = &mut entry.stack;
            // Environments can share their first file, so the last one identifies a stack.
            let Some(last) = files.last() else { continue };
            if listed.contains(last) || !files.iter().all(exists) {
                continue;
            }

            // The stack's variables are unknown if the commit lacks an env file, or with `discover = false`. The commit
            // does not inherit that setting, so in both cases the entry gets `strict = false`, which has this effect
            // outside strict mode.
            let has_unknown_variables = !env_files.iter().all(exists)
                || self.current.iter().any(|it| it.is_complete_at(last));
            env_files.retain(exists);
            if let Some(ListedEntry { folder, deploy }) = &mut entry.facts.entry {
                if has_unknown_variables {
                    deploy.strict = Some(false);
                }
                // Drop an inventory that the commit lacks. `nodes = ""` stays, since it means that there is none.
                let is_absent = |it: &String| tree.texts.size(&folder.join(it)).is_err();
                deploy.nodes.take_if(|it| !it.is_empty() && is_absent(it));
            }
            entries.push(entry);
        }
    }

    /// Returns the `[[stacks]]` entries of the settings files in `scopes`. An entry with a pattern, such as
    /// `name = "*"` with `stacks/*.yml`, becomes one entry for each matching file that is not excluded or listed by
    /// name.
    fn expand(&self, scopes: &[Scope], tree: &Tree) -> Vec<DiscoveredStack> {
        let written: Vec<_> = scopes.iter().flat_map(Scope::entries).collect();
        let named: FxHashSet<_> = written.iter().flat_map(|it| &it.stack.files).collect();

        let mut entries = Vec::new();
        for entry in &written {
            let Some(pattern) = pattern_of(&entry.stack) else {
                entries.push(entry.clone());
                continue;
            };
            let matches: Vec<_> =
                tree.files.iter().filter_map(|it| Some((it, matched(pattern, it)?))).collect();

            // A pattern without a match stays as a missing file, which the commands and the editor report. The base of
            // a comparison, which has `later` settings, simply has no such stack.
            if matches.is_empty() && self.later.is_none() {
                entries.push(entry.clone());
            }
            for (file, text) in matches {
                // A file that an entry names explicitly gets no second entry from a pattern.
                if !named.contains(file) && !self.exclude(file) {
                    entries.push(filled(entry.clone(), text));
                }
            }
        }
        entries
    }

    /// Updates `entries`, the `[[stacks]]` of the base of a comparison, with the `later` entries of the new side. New
    /// entries are added, and an entry that was edited stays as it was. `tree` has the files of the base.
    ///
    /// Settings only describe a deploy. If a change adds a `[[stacks]]` entry for an existing file, the base needs that
    /// entry too, or the two sides would differ although the deploy is the same. An entry that is edited or removed,
    /// however, can stand for a real change, such as another file, so the base keeps its old version.
    fn apply_later_entries(
        &self,
        entries: &mut Vec<DiscoveredStack>,
        later: Vec<DiscoveredStack>,
        tree: &Tree,
    ) {
        let earlier_indexes = earlier_versions(entries, &later);
        // If the settings of either side `exclude` a file, the user does not want it checked, so its entry is dropped.
        // The loop below keeps it after all if the later settings still list it.
        let mut is_kept: Vec<bool> = entries
            .iter()
            .map(|entry| !entry.stack.files.iter().any(|it| self.exclude(it)))
            .collect();

        let mut added = Vec::new();
        for (entry, counterpart) in later.into_iter().zip(earlier_indexes) {
            let Some(index) = counterpart else {
                // The entry is new. `as_it_was` limits it to the files that the base has, and gives `None` if the stack
                // itself is new.
                added.extend(self.as_it_was(entry, tree));
                continue;
            };
            is_kept[index] = true;
            // Three keys also apply to the earlier entry if the later one adds them: `rewritten-by`, `strict = false`,
            // and more `given-files`. They say what supplies or edits the inputs, which is assumed to have happened all
            // along.
            if let Some(old) = &mut entries[index].facts.entry
                && let Some(new) = entry.facts.entry
            {
                old.deploy.rewritten_by =
                    old.deploy.rewritten_by.take().or(new.deploy.rewritten_by);
                old.deploy.strict = old.deploy.strict.or(new.deploy.strict.filter(|it| !it));
                // The later list is taken only if it has lost no file.
                if old.deploy.given_files.iter().all(|it| new.deploy.given_files.contains(it)) {
                    old.deploy.given_files = new.deploy.given_files;
                }
            }
        }

        let mut is_kept = is_kept.into_iter();
        entries.retain(|_| is_kept.next() == Some(true));
        entries.append(&mut added);
    }

    /// Returns a new entry with the files that the earlier `tree` has, or `None` if its stack is new too.
    fn as_it_was(&self, mut entry: DiscoveredStack, tree: &Tree) -> Option<DiscoveredStack> {
        let exists = |it: &String| tree.has(it) || tree.texts.size(&tree.path(it)).is_ok();
        let first = entry.stack.files.first().filter(|it| exists(it))?;

        // The first list replaces discovery, so nothing else can find the past of a stack that gains a file.
        let is_first_list =
            self.are_complete_at(first) && !self.own.iter().any(|it| it.is_complete_at(first));
        if !is_first_list && !entry.stack.files.iter().all(exists) {
            return None;
        }

        entry.stack.files.retain(exists);
        entry.stack.env_files.retain(exists);
        Some(entry)
    }
}

impl Scope {
    fn covers(&self, path: &str) -> bool {
        self.is_top || self.root.join(path).starts_with(&self.configuration.file.folder)
    }

    fn is_complete_at(&self, path: &str) -> bool {
        let ProjectSettings { file, deploys } = &*self.configuration;
        // Mistakes are reported for the stacks that the file applies to, so those must still be found.
        deploys.lists_all_stacks && file.mistakes.is_empty() && self.covers(path)
    }

    fn matches(&self, globs: &GlobSet, file: &str) -> bool {
        let folder = &self.configuration.file.folder;
        !globs.is_empty()
            && self.root.join(file).strip_prefix(folder).is_ok_and(|it| globs.is_match(it))
    }

    /// Converts a path in the settings to one from the root.
    fn path(&self, written: &str) -> String {
        relative_to(&self.root, &self.configuration.file.path(written))
    }

    /// Returns a stack for each `[[stacks]]` entry of this settings file. Patterns such as `stacks/*.yml` are not
    /// expanded.
    fn entries(&self) -> impl Iterator<Item = DiscoveredStack> {
        let ProjectSettings { file, deploys } = &*self.configuration;
        let paths = |all: &[Spanned<String>]| all.iter().map(|it| self.path(&it.value)).collect();

        // Both lists have an item for each entry: the first with its name and files, the second with how it is
        // deployed.
        file.settings.stacks.iter().zip(&deploys.stacks).map(move |(stack, deploy)| {
            let span = stack.name.span();
            let line = file.sources.get(span.source).line_of(span.start()) + 1;
            let mut entry = DiscoveredStack::from(StackDefinition {
                name: Some(stack.name.value.clone()),
                files: paths(&stack.files),
                env_files: paths(&stack.env_files),
                from: Origin::Settings { path: relative_to(&self.root, &file.path), line },
                ..StackDefinition::default()
            });
            entry.facts.evidence = DeployEvidence::Deployed;
            let mut deploy = deploy.clone();
            // The top-level `deployed-with` is the default for all entries.
            deploy.tool = deploy.tool.or(deploys.tool);
            entry.facts.entry = Some(ListedEntry { folder: file.folder.clone(), deploy });
            entry
        })
    }
}

/// Returns the path that selects the stacks of an entry, if its name has a `*`.
fn pattern_of(entry: &StackDefinition) -> Option<&String> {
    if !entry.name.as_ref()?.contains(WILDCARD) {
        return None;
    }
    entry.files.iter().find(|it| it.contains(WILDCARD))
}

/// Returns the part of `file` that the `*` of a pattern matches. As in a shell, it matches no `/` and no hidden name.
fn matched<'f>(pattern: &str, file: &'f str) -> Option<&'f str> {
    let (before, after) = pattern.split_once(WILDCARD)?;
    let text = file.strip_circumfix(before, after)?;
    (!text.is_empty() && !text.starts_with('.') && !text.contains('/')).then_some(text)
}

/// Replaces the `*` in the name and the paths of an entry.
fn filled(mut entry: DiscoveredStack, text: &str) -> DiscoveredStack {
    let StackDefinition { name, files, env_files, .. } = &mut entry.stack;
    let deploy = entry.facts.entry.iter_mut().map(|it| &mut it.deploy);
    let paths = deploy.flat_map(|it| it.nodes.iter_mut().chain(&mut it.given_files));
    for value in name.iter_mut().chain(files).chain(env_files).chain(paths) {
        *value = value.replace(WILDCARD, text);
    }
    entry
}

/// The parts of an entry that two of its versions have in common.
type Likeness = fn(&StackDefinition) -> Vec<&String>;

/// Pairs the `[[stacks]]` entries of two versions of the settings. Returns for each of the `later` entries the index of
/// the `earlier` one that it equals or was edited from, or `None` if it is new.
///
/// Entries have no ids, so they are matched by ever looser keys, from their name with all their files down to the first
/// file alone. An entry whose stack was renamed is thus still recognized by its files.
fn earlier_versions(earlier: &[DiscoveredStack], later: &[DiscoveredStack]) -> Vec<Option<usize>> {
    const CLOSEST_FIRST: [Likeness; 5] = [
        |it| it.name.iter().chain(&it.files).chain(&it.env_files).collect(),
        |it| it.name.iter().chain(&it.files).collect(),
        |it| it.name.iter().collect(),
        |it| it.files.iter().collect(),
        |it| it.files.iter().take(1).collect(),
    ];

    // Each round pairs the remaining entries that have the same key, in the order in which they are written.
    let mut versions = vec![None; later.len()];
    for key in CLOSEST_FIRST {
        let taken: FxHashSet<usize> = versions.iter().flatten().copied().collect();
        let mut unpaired_by_key: FxHashMap<_, Vec<usize>> = FxHashMap::default();
        // In reverse, so that `pop` returns the first.
        for index in (0..earlier.len()).rev().filter(|it| !taken.contains(it)) {
            unpaired_by_key.entry(key(&earlier[index].stack)).or_default().push(index);
        }

        for (entry, version) in later.iter().zip(&mut versions) {
            if version.is_none() {
                *version = unpaired_by_key.get_mut(&key(&entry.stack)).and_then(Vec::pop);
            }
        }
    }
    versions
}
