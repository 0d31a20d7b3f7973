//! Matches the paths in scripts, which can contain globs and unknown parts, against the files of a
//! tree.

use std::cell::LazyCell;
use std::collections::{BTreeMap, BTreeSet};
use std::hash::{BuildHasher, BuildHasherDefault, DefaultHasher, Hash};
use std::ops::Bound;
use std::sync::{Arc, Mutex, OnceLock, PoisonError};

use indexmap::IndexSet;
use regex::Regex;
use rustc_hash::{FxHashMap, FxHashSet};

use crate::repository::discovery::base::command_names::CommandNames;
use crate::repository::discovery::base::path;
use crate::repository::discovery::base::placeholder::{self, StringPart};
use crate::repository::discovery::base::regex_cache::compiled;
use crate::repository::discovery::base::script_format::command_name;
use crate::repository::discovery::base::tree::Tree;
use crate::repository::discovery::reading::script_text::OWN_REPOSITORY;
use crate::repository::discovery::reading::stack_file::StackFile;
use crate::repository::disk;
use crate::repository::disk::walk::link_target;

/// The maximum size of a compiled regular expression.
const MAX_REGEX_BYTES: usize = 10 << 20;

/// The files of a repository, searchable by the paths that scripts use. Variables of this type are called `world`.
///
/// A [`Tree`] knows only exact paths. In a script, a path can have unknown parts, or refer to a copy on a server.
/// [`Self::find`] matches `stacks/$NAME.yml` with `stacks/web.yml`, and reports that `NAME` is then `web`. It also
/// matches `/srv/app/stacks/web.yml` with that file, by its end.
///
/// It can record the lookups of a script, so that `result_cache` can tell whether its result holds for another
/// revision.
pub(crate) struct DiscoveryFiles<'t> {
    /// Scripts must not use its list of files directly, because [`DiscoveryFiles::lookups`] would miss that.
    pub tree: &'t Tree<'t>,
    /// The stack files and their override files, by path. Scripts must use [`DiscoveryFiles::stack_file`].
    pub stack_files: BTreeMap<String, StackFile>,
    /// The texts of those that are already in memory.
    pub(crate) stack_texts: FxHashMap<String, Arc<str>>,
    /// The contents of the shell scripts and Makefiles whose calls are followed, by path. Scripts must use [`DiscoveryFiles::script`].
    pub scripts: BTreeMap<String, String>,
    /// The contents of the workflows that may call another, by path. Scripts must use [`DiscoveryFiles::callers`].
    pub(crate) workflows: Arc<BTreeMap<String, String>>,
    /// The words with which `scripts` are called.
    commands: FxHashSet<String>,
    /// Searches a text for all `commands` at once.
    command_names: OnceLock<CommandNames>,
    /// Matches the names of the files and directories that stack files need and the tree lacks.
    missing: OnceLock<Option<Arc<Regex>>>,
    folders: OnceLock<Vec<String>>,
    /// The paths of the files, indexed by file name.
    by_name: OnceLock<FxHashMap<&'t str, Vec<&'t String>>>,
    /// The paths of the stack files, indexed by file name. A search for a stack file then needs no index of all files.
    stack_files_by_name: OnceLock<FxHashMap<String, Vec<String>>>,
    /// The results of earlier searches. Scripts often name the same files repeatedly.
    cache: Mutex<FxHashMap<Query, Vec<PathMatch>>>,
    /// The paths that lead to no file on the disk. Each branch of a script looks for the same ones.
    absent: Mutex<FxHashSet<String>>,
    /// The lookups that were made so far, while [`Self::recording`] runs.
    lookups: Option<Mutex<FxHashSet<FileLookup>>>,
}

/// A question about the list of files, or about a script.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) enum FileLookup {
    Has(String, SearchAmong),
    Matching(String, SearchAmong),
    FilesBelow(String),
    DirectoriesBelow(String),
    Find(Query),
    Script(String),
    /// Which workflows in a directory mention the path of a workflow or an action.
    Callers {
        directory: String,
        used: String,
    },
    /// Whether a script is called with this word.
    Command(String),
    /// Whether this text has such a word.
    Call(String),
    Missing,
    StackFile(String),
    /// Whether any directory has a stack file with this name.
    StackFileName(String),
    StackPaths,
    SearchCost,
}

/// The arguments of a search: the working directories, the path, and the kind of entry.
type Query = (Vec<String>, String, SearchAmong);

/// The kind of entry that a search can match.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum SearchAmong {
    StackFiles,
    Files,
    Folders,
}

/// A matching path, with the values that the variables in the pattern must have to match it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct PathMatch {
    pub path: String,
    pub values: Vec<(String, String)>,
}

impl<'t> DiscoveryFiles<'t> {
    /// Makes the files of `tree` searchable by the paths that scripts use. The indexes are built on first use.
    ///
    /// `stack_files` has the summary of each stack file, and `scripts` the texts of scripts whose calls are followed.
    pub(crate) fn new(
        tree: &'t Tree<'t>,
        stack_files: BTreeMap<String, StackFile>,
        scripts: BTreeMap<String, String>,
    ) -> Self {
        let commands = scripts.keys().map(|it| command_name(it).to_owned()).collect();
        Self {
            tree,
            stack_files,
            stack_texts: FxHashMap::default(),
            scripts,
            workflows: Arc::default(),
            commands,
            command_names: OnceLock::new(),
            missing: OnceLock::new(),
            folders: OnceLock::new(),
            by_name: OnceLock::new(),
            stack_files_by_name: OnceLock::new(),
            cache: Mutex::default(),
            absent: Mutex::default(),
            lookups: None,
        }
    }

    /// Returns a hash of the answer to a `lookup`.
    ///
    /// Interpreting a script records each question that it asks about the repository. If another revision gives the same
    /// answers, the result can be reused for it.
    pub(crate) fn answer_hash(&self, lookup: &FileLookup) -> u64 {
        match lookup {
            FileLookup::Has(path, among) => hash_of(self.has(path, *among)),
            FileLookup::Matching(path, among) => hash_of(self.matching(path, *among)),
            FileLookup::FilesBelow(path) => hash_of(self.files_below(path).collect::<Vec<_>>()),
            FileLookup::DirectoriesBelow(path) => {
                hash_of(self.directories_below(path).collect::<Vec<_>>())
            }
            FileLookup::Find((folders, path, among)) => hash_of(self.find(folders, path, *among)),
            FileLookup::Script(path) => {
                hash_of(self.scripts.get(path).or(self.workflows.get(path)))
            }
            FileLookup::Callers { directory, used } => hash_of(self.callers(directory, used)),
            FileLookup::Command(word) => hash_of(self.is_command(word)),
            FileLookup::Call(text) => hash_of(self.has_call(text)),
            FileLookup::StackFile(path) => hash_of(self.stack_file(path)),
            FileLookup::StackFileName(name) => hash_of(self.has_stack_file_named(name)),
            FileLookup::StackPaths => hash_of(self.stack_paths().collect::<Vec<_>>()),
            FileLookup::SearchCost => hash_of(self.search_cost()),
            FileLookup::Missing => hash_of(self.missing().map(Regex::as_str)),
        }
    }

    /// Runs `work`, and also returns the lookups that it makes.
    pub(crate) fn recording<T>(
        &mut self,
        work: impl FnOnce(&Self) -> T,
    ) -> (T, FxHashSet<FileLookup>) {
        self.lookups = Some(Mutex::default());
        let result = work(self);
        let lookups = self.lookups.take().and_then(|it| it.into_inner().ok());
        (result, lookups.unwrap_or_default())
    }

    /// Runs a `search` without recording its own lookups. The answer to the lookup that needs it covers them.
    fn unrecorded<T>(&self, search: impl FnOnce() -> T) -> T {
        let Some(lookups) = &self.lookups else { return search() };
        let locked = || lookups.lock().unwrap_or_else(PoisonError::into_inner);

        let recorded = std::mem::take(&mut *locked());
        let found = search();
        *locked() = recorded;
        found
    }

    fn note(&self, lookup: impl FnOnce() -> FileLookup) {
        if let Some(lookups) = &self.lookups {
            lookups.lock().unwrap_or_else(PoisonError::into_inner).insert(lookup());
        }
    }

    /// Returns the budget that a search of all files takes. It is rounded, so that one more file rarely changes it.
    pub(crate) fn search_cost(&self) -> usize {
        self.note(|| FileLookup::SearchCost);
        self.tree.files.len().next_power_of_two()
    }

    /// Returns the summary of the file at a path, if it is a stack file.
    pub(crate) fn stack_file(&self, path: &str) -> Option<&StackFile> {
        self.note(|| FileLookup::StackFile(path.to_owned()));
        self.stack_files.get(path)
    }

    /// Returns the paths of all stack files, sorted.
    pub(crate) fn stack_paths(&self) -> impl ExactSizeIterator<Item = &String> {
        self.note(|| FileLookup::StackPaths);
        self.stack_files.keys()
    }

    fn has_stack_file_named(&self, name: &str) -> bool {
        self.note(|| FileLookup::StackFileName(name.to_owned()));
        !self.stack_files_named(name).is_empty()
    }

    /// Fully reads those of `files` that only have a summary from [`StackFile::glance`].
    pub(crate) fn read_all<'f>(&mut self, files: impl Iterator<Item = &'f String>) {
        self.cache = Mutex::default();
        for path in files {
            let Some(stack_file) = self.stack_files.get_mut(path).filter(|it| it.is_unread) else {
                continue;
            };
            let read = self.tree.text(path).and_then(|it| StackFile::read(&it));
            *stack_file = read.unwrap_or_else(StackFile::broken);
        }
    }

    /// Returns the text of a stack file. It is empty if the file is unreadable, or too large to be searched.
    pub(crate) fn stack_text(&self, path: &str) -> Arc<str> {
        let known = self.stack_texts.get(path).cloned();
        known.unwrap_or_else(|| self.tree.text_to_guess(path).unwrap_or_default().into())
    }

    /// Returns the text of a script whose calls are followed.
    pub(crate) fn script(&self, path: &str) -> Option<&str> {
        self.note(|| FileLookup::Script(path.to_owned()));
        self.scripts.get(path).map(String::as_str)
    }

    /// Returns the path and the text of each workflow in `directory` that may call the reusable workflow or the action
    /// at the path `used`, as in `uses: ./.github/workflows/deploy.yml`.
    pub(crate) fn callers(&self, directory: &str, used: &str) -> Vec<(&String, &String)> {
        self.note(|| FileLookup::Callers {
            directory: directory.to_owned(),
            used: used.to_owned(),
        });
        let spellings = OWN_REPOSITORY.map(|it| format!("{it}{used}"));

        let near = self.workflows.iter().filter(|(file, _)| path::folder(file) == directory);
        let callers: Vec<_> =
            near.filter(|(_, text)| spellings.iter().any(|it| text.contains(it))).collect();
        // This makes the callers count among the files that the asking script reads.
        for (file, _) in &callers {
            self.note(|| FileLookup::Script((*file).clone()));
        }
        callers
    }

    /// Whether a word calls one of the scripts that are followed.
    pub(crate) fn is_command(&self, word: &str) -> bool {
        self.note(|| FileLookup::Command(word.to_owned()));
        self.commands.contains(word)
    }

    /// Whether a text has a word that calls one of them.
    pub(crate) fn has_call(&self, text: &str) -> bool {
        self.note(|| FileLookup::Call(text.to_owned()));
        let build = || CommandNames::new(self.commands.iter().map(String::as_str));
        self.command_names.get_or_init(build).are_called_in(text)
    }

    /// Returns whether `text` has the name of a stack file, or a glob for YAML files.
    pub(crate) fn mentions_stack_file(&self, text: &str) -> bool {
        let is_name = |it: char| it.is_alphanumeric() || matches!(it, '.' | '_' | '-' | '*');
        let mut end = 0;
        let mut names = std::iter::from_fn(|| {
            let at = end + memchr::memmem::find(&text.as_bytes()[end..], b".y")?;
            end = text.len() - text[at..].trim_start_matches(is_name).len();
            Some(&text[text[..at].trim_end_matches(is_name).len()..end])
        });

        names.any(|name| name.contains('*') || self.has_stack_file_named(name))
    }

    /// Returns whether `text` names a file or directory that a stack file needs and the tree lacks.
    pub(crate) fn mentions_missing(&self, text: &str) -> bool {
        self.note(|| FileLookup::Missing);
        self.missing().is_some_and(|it| it.is_match(text))
    }

    fn missing(&self) -> Option<&Regex> {
        self.missing.get_or_init(|| self.pattern_of_missing()).as_deref()
    }

    /// Returns a regular expression for the names of the files that stack files refer to and the repository lacks, such
    /// as an uncommitted `env_file`, and of their missing directories. A script that mentions one may create it.
    /// Returns `None` if there is no such name, or the expression is too large.
    fn pattern_of_missing(&self) -> Option<Arc<Regex>> {
        let needed = self.stack_files.iter().flat_map(|(own, summary)| {
            summary.files.iter().map(|it| path::join(path::folder(own), it))
        });

        let mut names = BTreeSet::new();
        // For a path with a variable, it is not known which file is meant.
        for file in needed.filter(|it| !self.tree.has(it) && !it.contains('$')) {
            let absent = path::ancestors(&file).into_iter().take_while(|it| !self.has_folder(it));
            names.extend(absent.map(|it| whole_word(path::name(&it))));
            // A loop can write the files of a directory without naming them, as in `conf/$name`.
            names.insert(format!("{}/[$]", regex::escape(path::name(path::folder(&file)))));
        }

        // An empty pattern would match any text. The root has no name, so its `/$` would match in any directory.
        let names: Vec<_> =
            names.into_iter().filter(|it| !it.is_empty() && !it.starts_with('/')).collect();
        if names.is_empty() { None } else { compiled(names.join("|"), MAX_REGEX_BYTES) }
    }

    /// Returns every directory that contains a file, sorted.
    fn folders(&self) -> &[String] {
        self.folders.get_or_init(|| {
            let mut seen = FxHashSet::default();
            let mut found: Vec<String> = Vec::new();
            for file in &*self.tree.files {
                let mut folder = path::folder(file);
                while !folder.is_empty() && seen.insert(folder) {
                    found.push(folder.to_owned());
                    folder = path::folder(folder);
                }
            }
            found.sort_unstable();
            found
        })
    }

    /// Returns the files with this name, in any directory.
    fn named(&self, name: &str) -> &[&'t String] {
        let by_name = self.by_name.get_or_init(|| {
            let mut found: FxHashMap<_, Vec<_>> = FxHashMap::default();
            found.reserve(self.tree.files.len());
            for file in &*self.tree.files {
                found.entry(path::name(file)).or_default().push(file);
            }
            found
        });
        by_name.get(name).map_or(&[], Vec::as_slice)
    }

    /// Returns the stack files with this name, in any directory.
    fn stack_files_named(&self, name: &str) -> &[String] {
        let by_name = self.stack_files_by_name.get_or_init(|| {
            let mut found: FxHashMap<_, Vec<_>> = FxHashMap::default();
            for file in self.stack_files.keys() {
                found.entry(path::name(file).to_owned()).or_default().push(file.clone());
            }
            found
        });
        by_name.get(name).map_or(&[], Vec::as_slice)
    }

    pub(crate) fn has_file(&self, path: &str) -> bool {
        self.has(path, SearchAmong::Files)
    }

    pub(crate) fn has_folder(&self, path: &str) -> bool {
        self.has(path, SearchAmong::Folders)
    }

    /// Returns the entries that `wanted` can refer to, relative to one of `folders`. Falls back to
    /// matching the end of the path, because scripts often run where the files were copied to.
    pub(crate) fn find(
        &self,
        folders: &[String],
        wanted: &str,
        among: SearchAmong,
    ) -> Vec<PathMatch> {
        let query = (folders.to_vec(), wanted.to_owned(), among);
        self.note(|| FileLookup::Find(query.clone()));

        let cache = || self.cache.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(found) = cache().get(&query) {
            return found.clone();
        }
        let mut found = self.unrecorded(|| self.search(folders, wanted, among));
        // `.env.$STAGE` also matches `.env.example`, but nobody has a stage of that name.
        if among == SearchAmong::Files && !placeholder::is_known(wanted) && !names_sample(wanted) {
            found.retain(|it| !path::is_sample(&it.path));
        }
        cache().insert(query, found.clone());
        found
    }

    /// Like [`Self::find`] for a file, but does not take a file of the same name in another directory for a path that
    /// clearly points into the repository. `folders` are the possible working directories, the most likely first.
    ///
    /// For example, if a script at the root loads an uncommitted `.env`, `frontend/.env` must not be read instead.
    pub(crate) fn find_without_namesakes(
        &self,
        folders: &[String],
        wanted: &str,
    ) -> Vec<PathMatch> {
        let mut found = self.find(folders, wanted, SearchAmong::Files);
        // A path with a variable or a glob does not point to one directory, so any of its matches can be meant.
        if !placeholder::is_known(wanted) || has_glob(wanted) {
            return found;
        }

        let working_dir = folders.first().map_or("", |it| it);
        let full = path::join(working_dir, wanted);
        let folder = path::folder(&full);
        let is_in_repository = !full.starts_with(['/', '~']) && !full.starts_with("..");
        let is_ignored = || self.tree.texts.is_ignored(&self.tree.path(&full));

        found.retain(|file| {
            let is_exact = folders.iter().any(|it| path::join(it, wanted) == file.path);
            if is_exact {
                return true;
            }
            // The script runs in a directory of the repository, or Git ignores the path as it does an uncommitted
            // `.env`. Either way, the path is meant as it is written.
            if is_in_repository && (self.has_folder(working_dir) || is_ignored()) {
                return false;
            }

            // The path may be in a checkout on a server, which has the directories of the repository. If the end of its
            // directory is one of those, as in `/srv/shop/config`, the file must be there.
            self.longest_existing_suffix(folder).is_none_or(|it| it == path::folder(&file.path))
        });
        found
    }

    /// Returns the longest suffix of `folder` that is a directory of the repository, such as `web` for `/srv/app/web`.
    fn longest_existing_suffix<'f>(&self, folder: &'f str) -> Option<&'f str> {
        let mut suffixes = folder.match_indices('/').map(|(slash, _)| &folder[slash + 1..]);
        suffixes.find(|it| self.has_folder(it))
    }

    /// Returns the entries of the repository that the path `wanted` in a script can mean. The path can have globs and
    /// unknown parts, and `folders` are the script's possible working directories, the most likely first.
    ///
    /// The first of these that finds something wins: the path with the defaults of its variables, the path without a
    /// leading variable, the path as a pattern, and its last components alone.
    fn search(&self, folders: &[String], wanted: &str, among: SearchAmong) -> Vec<PathMatch> {
        let with_defaults = placeholder::settled(wanted);
        // A completely unknown path could be anywhere, so do not match every file of the directory.
        if among == SearchAmong::Files && with_defaults.is_none() && !is_specific(wanted) {
            return Vec::new();
        }

        // `${FILE:-stack.yml}` means `stack.yml`, if that exists.
        if let Some(path) = with_defaults.filter(|it| !has_glob(it))
            && let Some(found) = self.exact(folders, &path, among)
        {
            return vec![found];
        }
        // In `$ROOT_DIR/stack.yml`, the variable probably stands for a working directory.
        if let Some(rest) = below_unknown(wanted)
            && let Some(found) = self.exact(folders, rest, among)
        {
            return vec![found];
        }

        for folder in folders {
            let found = self.matching(&path::join(folder, wanted), among);
            if !found.is_empty() {
                return found;
            }
        }
        self.search_by_suffix(folders, wanted, among)
    }

    fn exact(&self, folders: &[String], wanted: &str, among: SearchAmong) -> Option<PathMatch> {
        let path = folders.iter().map(|it| path::join(it, wanted)).find(|it| self.has(it, among));
        Some(PathMatch { path: path?, values: Vec::new() })
    }

    fn has(&self, path: &str, among: SearchAmong) -> bool {
        self.note(|| FileLookup::Has(path.to_owned(), among));
        match among {
            SearchAmong::StackFiles => self.stack_files.contains_key(path),
            SearchAmong::Files => self.tree.has(path) || self.has_link(path),
            SearchAmong::Folders => {
                path.is_empty()
                    || self.folders().binary_search_by(|it| it.as_str().cmp(path)).is_ok()
            }
        }
    }

    /// Returns whether a path leads through a link to a file that the tree lists.
    fn has_link(&self, path: &str) -> bool {
        let mut absent = self.absent.lock().unwrap_or_else(PoisonError::into_inner);
        if absent.contains(path) {
            return false;
        }
        let Some(target) = link_target(&self.tree.root, path) else {
            absent.insert(path.to_owned());
            return false;
        };
        self.tree.has(&target) && self.tree.texts.size(&self.tree.path(path)).is_ok()
    }

    /// Matches ever shorter suffixes of a path, because a script often names the copy of a file on a server. For
    /// `/srv/app/web/stack.yml`, it tries `web/stack.yml` before `stack.yml`.
    ///
    /// `folders` are the script's possible working directories, the most likely first. Each suffix is looked for in
    /// them and their ancestors, and then anywhere.
    fn search_by_suffix(
        &self,
        folders: &[String],
        wanted: &str,
        among: SearchAmong,
    ) -> Vec<PathMatch> {
        let joined = path::join(folders.first().map_or("", String::as_str), wanted);
        // The file is committed at exactly this path, and only a sparse checkout lacks it. No other must stand in for
        // it.
        if disk::is_left_out(&self.tree.path(&joined)) {
            return Vec::new();
        }

        let parts: Vec<&str> =
            joined.split('/').filter(|it| !it.is_empty() && *it != "..").collect();
        // The working directories have most of their ancestors in common.
        let ancestors: IndexSet<_> = folders.iter().flat_map(|it| path::ancestors(it)).collect();

        for start in 0..parts.len() {
            let tail = parts[start..].join("/");
            // A suffix such as `$FILE` would match anything.
            if !is_specific(&tail) {
                break;
            }

            for folder in &ancestors {
                let nearby_matches = self.matching(&path::join(folder, &tail), among);
                if !nearby_matches.is_empty() {
                    return nearby_matches;
                }
            }

            // Otherwise look below any directory, and prefer the matches nearest to the root.
            let mut distant_matches =
                self.matching(&format!("{}/{tail}", placeholder::unknown()), among);
            let least_depth = distant_matches.iter().map(|it| it.path.matches('/').count()).min();
            distant_matches.retain(|it| Some(it.path.matches('/').count()) == least_depth);

            // A file name alone is weak evidence, so it must be unique.
            let has_directory = start + 1 < parts.len();
            if distant_matches.len() == 1 || (has_directory && !distant_matches.is_empty()) {
                return distant_matches;
            }
        }
        Vec::new()
    }

    /// Returns the files under `folder`, relative to it.
    pub(crate) fn files_below(&self, folder: &str) -> impl Iterator<Item = &str> {
        self.note(|| FileLookup::FilesBelow(folder.to_owned()));
        Self::paths_below(&self.tree.files, folder)
    }

    /// Returns the directories under `folder`, relative to it.
    pub(crate) fn directories_below(&self, folder: &str) -> impl Iterator<Item = &str> {
        self.note(|| FileLookup::DirectoriesBelow(folder.to_owned()));
        Self::paths_below(self.folders(), folder)
    }

    fn paths_below<'p>(sorted: &'p [String], folder: &str) -> impl Iterator<Item = &'p str> {
        let start = if folder.is_empty() { String::new() } else { format!("{folder}/") };
        let first = sorted.partition_point(|it| it.as_str() < start.as_str());
        sorted[first..].iter().map_while(move |it| it.strip_prefix(&start))
    }

    /// Returns all entries that match a path with unknown parts or glob characters.
    pub(crate) fn matching(&self, wanted: &str, among: SearchAmong) -> Vec<PathMatch> {
        if placeholder::is_known(wanted) && !has_glob(wanted) {
            let found = self.has(wanted, among);
            let only = PathMatch { path: wanted.to_owned(), values: Vec::new() };
            return if found { vec![only] } else { Vec::new() };
        }
        // The paths of the repository are relative to its root, so an absolute pattern matches none.
        if wanted.starts_with('/') {
            return Vec::new();
        }
        self.note(|| FileLookup::Matching(wanted.to_owned(), among));

        // Few paths have the literal prefix and suffix of the pattern. Without any, it need not be compiled.
        let near = self.with_ends_of(wanted, among);
        if near.is_empty() {
            return Vec::new();
        }

        let Some((pattern, names)) = compile(wanted) else { return Vec::new() };
        let found = near.into_iter().filter_map(|file| {
            let values = values(&pattern, &names, file)?;
            Some(PathMatch { path: file.clone(), values })
        });
        found.collect()
    }

    /// Returns the entries that have the literal prefix and suffix of the pattern `wanted`. This cheaply narrows the
    /// candidates before the whole pattern is matched.
    ///
    /// For `stacks/*/stack.yml`, these are `stacks/` and `/stack.yml`. If the suffix has a whole file name, the index
    /// by name supplies the candidates. Otherwise, the prefix selects a range of the sorted paths.
    fn with_ends_of(&self, wanted: &str, among: SearchAmong) -> Vec<&String> {
        let (prefix, suffix) = ends(wanted);
        // `**/` also matches zero directories.
        let tail = suffix.trim_start_matches('/');
        // This runs on all files. Their last bytes rule out most of them sooner than a call of `memcmp` does.
        let has_ends = |it: &&String| {
            let mut from_end = tail.bytes().rev().zip(it.bytes().rev());
            from_end.all(|(own, other)| own == other)
                && it.ends_with(tail)
                && it.starts_with(prefix)
        };

        match (among, suffix.rsplit_once('/')) {
            (SearchAmong::StackFiles, Some((_, name))) if !name.is_empty() => {
                let named = self.stack_files_named(name).iter().filter(has_ends);
                named.filter(|it| self.stack_files[*it].has_services).collect()
            }
            (SearchAmong::Files, Some((_, name))) if !name.is_empty() => {
                self.named(name).iter().copied().filter(has_ends).collect()
            }
            (SearchAmong::StackFiles, _) => self
                .stack_files
                .range::<str, _>((Bound::Included(prefix), Bound::Unbounded))
                .take_while(|(file, _)| file.starts_with(prefix))
                .filter(|(file, summary)| summary.has_services && has_ends(file))
                .map(|(file, _)| file)
                .collect(),
            (SearchAmong::Files, _) => {
                beginning(&self.tree.files, prefix).filter(has_ends).collect()
            }
            (SearchAmong::Folders, _) => {
                beginning(self.folders(), prefix).filter(has_ends).collect()
            }
        }
    }
}

/// Whether a path with unknown parts asks for a sample, as `$APP.env.example` and `${FILE:-.env.example}` do.
fn names_sample(wanted: &str) -> bool {
    path::is_sample(&placeholder::settled(wanted).unwrap_or(wanted.into()))
}

/// Hashes an answer. Equal hashes are taken for equal answers, so this avoids the collision-prone `FxHasher`.
fn hash_of(value: impl Hash) -> u64 {
    BuildHasherDefault::<DefaultHasher>::new().hash_one(value)
}

/// Returns a pattern that matches a name, but not as a part of a longer word, as `conf` is in `configure`.
fn whole_word(name: &str) -> String {
    let boundary = |edge: Option<char>| {
        if edge.is_some_and(|it| it.is_ascii_alphanumeric()) { r"(?-u:\b)" } else { "" }
    };
    let start = boundary(name.chars().next());
    let end = boundary(name.chars().next_back());
    format!("{start}{}{end}", regex::escape(name))
}

/// Returns the entries of the sorted `paths` that begin with `start`.
fn beginning<'p>(paths: &'p [String], start: &str) -> std::slice::Iter<'p, String> {
    let first = paths.partition_point(|it| it.as_str() < start);
    let count = paths[first..].partition_point(|it| it.starts_with(start));
    paths[first..first + count].iter()
}

/// Returns the literal prefix and suffix that every match of `wanted` must have.
fn ends<'w>(wanted: &'w str) -> (&'w str, &'w str) {
    let parts = placeholder::parts(wanted);
    let known =
        |it: Option<&StringPart<'w>>| if let Some(StringPart::Known(it)) = it { *it } else { "" };
    let first = known(parts.first());
    let last = known(parts.last());
    let start = first.find(['*', '?', '[']).map_or(first, |it| &first[..it]);
    let end = last.rfind(['*', '?', ']']).map_or(last, |it| &last[it + 1..]);
    (start, end)
}

/// Returns the rest of a path that starts with a variable for a base directory, such as
/// `$ROOT_DIR/`.
fn below_unknown(wanted: &str) -> Option<&str> {
    if has_glob(wanted) {
        return None;
    }

    let (first, rest) = wanted.split_once('/')?;
    let parts = placeholder::parts(first);
    let [StringPart::Variable(name, _)] = parts.as_slice() else { return None };
    let name = name.to_lowercase();
    let names = ["dir", "path", "root", "home", "base", "folder", "prefix"];
    (names.iter().any(|it| name.contains(it)) && placeholder::is_known(rest)).then_some(rest)
}

/// Returns whether `path` matches a path that can have unknown parts and glob characters.
pub(crate) fn is_match(wanted: &str, path: &str) -> bool {
    path_matcher(wanted)(path)
}

/// Returns a test of whether a path matches `wanted`, which can have globs and unknown parts, as `stacks/$NAME/*.yml`
/// does. Unlike [`is_match`], it prepares `wanted` only once for many paths.
pub(crate) fn path_matcher(wanted: &str) -> impl Fn(&str) -> bool {
    let is_literal = placeholder::is_known(wanted) && !has_glob(wanted);
    let literal_ends = LazyCell::new(move || ends(wanted));
    let compiled = LazyCell::new(move || compile(wanted));

    move |path| {
        if is_literal {
            return wanted == path;
        }
        // The literal prefix and suffix rule out most paths before the regular expression is compiled. The suffix loses
        // its leading slash, because `**/` also matches zero directories.
        let (start, end) = *literal_ends;
        path.starts_with(start)
            && path.ends_with(end.trim_start_matches('/'))
            && compiled
                .as_ref()
                .is_some_and(|(pattern, names)| values(pattern, names, path).is_some())
    }
}

pub(crate) fn has_glob(text: &str) -> bool {
    text.contains(['*', '?', '['])
}

/// Returns whether a path is specific enough to search for. It must have a letter outside its
/// extension, or use a variable twice, as in `$stack/$stack.yml`.
pub(crate) fn is_specific(path: &str) -> bool {
    let mut names = FxHashSet::default();
    placeholder::parts(path).iter().any(|part| match part {
        StringPart::Known(text) => {
            text.trim_end_matches(".yaml").trim_end_matches(".yml").contains(char::is_alphabetic)
        }
        StringPart::Variable(name, _) => !name.is_empty() && !names.insert(*name),
        _ => false,
    })
}

/// Compiles a path with globs and unknown parts, such as `stacks/$NAME/*.yml`, to a regular expression. Each named
/// variable becomes a capture group, and the names are returned in that order. Other unknown parts, such as the output
/// of a command, are matched but not captured.
fn compile(wanted: &str) -> Option<(Arc<Regex>, Vec<String>)> {
    let mut pattern = "^".to_owned();
    let mut names = Vec::new();
    for part in placeholder::parts(wanted) {
        match part {
            StringPart::Known(it) => push_glob_as_regex(it, &mut pattern),
            StringPart::Variable("", _)
            | StringPart::Content(_)
            | StringPart::Excerpt(_)
            | StringPart::Stream(_) => {
                // At the start, an unknown part can span directories. Elsewhere it is part of one
                // name.
                pattern.push_str(if pattern == "^" { ".+" } else { "[^/]+" });
            }
            StringPart::Variable(name, _) => {
                pattern.push_str("([^/]+)");
                names.push(name.to_owned());
            }
        }
    }

    pattern.push('$');
    Some((compiled(pattern, MAX_REGEX_BYTES)?, names))
}

/// Translates the shell glob `text` into a regular expression, and appends that to `pattern`.
fn push_glob_as_regex(text: &str, pattern: &mut String) {
    let mut rest = text.chars();
    while let Some(it) = rest.next() {
        match it {
            // `**/` matches any number of directories, including none.
            '*' if rest.as_str().starts_with("*/") => {
                rest.next();
                rest.next();
                pattern.push_str("(?:.*/)?");
            }
            '*' => pattern.push_str("[^/]*"),
            '?' => pattern.push_str("[^/]"),
            '[' if rest.as_str().contains(']') => {
                let inner: String = rest.by_ref().take_while(|it| *it != ']').collect();
                // In a class, a regular expression gives `\` and `[` a meaning, and negates with `^` instead of `!`.
                let inner = inner.replace('\\', "\\\\").replace('[', "\\[");
                let inner = inner.strip_prefix('!').map_or(inner.clone(), |it| format!("^{it}"));
                pattern.extend(["[", &inner, "]"]);
            }
            _ => pattern.push_str(&regex::escape(it.encode_utf8(&mut [0; 4]))),
        }
    }
}

/// Returns the value of each variable, or `None` if `path` does not match or a variable would need
/// two different values.
fn values(pattern: &Regex, names: &[String], path: &str) -> Option<Vec<(String, String)>> {
    // Finding the groups is several times slower than only matching.
    if !pattern.is_match(path) {
        return None;
    }
    if names.is_empty() {
        return Some(Vec::new());
    }

    let found = pattern.captures(path)?;
    let mut values: Vec<(String, String)> = Vec::new();
    for (at, name) in names.iter().enumerate() {
        let value = found.get(at + 1)?.as_str();
        match values.iter().find(|(known, _)| known == name) {
            Some((_, other)) if other != value => return None,
            Some(_) => {}
            None => values.push((name.clone(), value.to_owned())),
        }
    }
    Some(values)
}
