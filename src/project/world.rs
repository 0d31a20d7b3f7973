//! The files of a tree, found by the paths that scripts write.

use rustc_hash::FxHashSet;
use std::collections::{BTreeMap, HashMap};
use std::ops::Bound;
use std::sync::{Mutex, OnceLock, PoisonError};

use regex::Regex;

use crate::project::path;
use crate::project::placeholder::{self, Part};
use crate::project::stack_file::StackFile;
use crate::project::tree::Tree;

pub(super) struct World<'t> {
    pub(super) tree: &'t Tree<'t>,
    /// Files with services, and files that add to them.
    pub(super) stack_files: BTreeMap<String, StackFile>,
    /// Scripts that deploy, by their paths: others may start them with arguments.
    pub(super) scripts: BTreeMap<String, String>,
    folders: OnceLock<Vec<String>>,
    /// The files by their names without folders.
    by_name: OnceLock<HashMap<&'t str, Vec<&'t String>>>,
    /// What was looked for already: scripts name the same files again and again.
    known: Mutex<HashMap<Question, Vec<Match>>>,
}

/// The folders that a path is seen from, the path, and what it is looked for among.
type Question = (Vec<String>, String, Among);

/// What a path is looked for among.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum Among {
    StackFiles,
    Files,
    Folders,
}

/// A file, and the unknown values with which a path means it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Match {
    pub(super) path: String,
    pub(super) values: Vec<(String, String)>,
}

impl<'t> World<'t> {
    pub(super) fn new(
        tree: &'t Tree<'t>,
        stack_files: BTreeMap<String, StackFile>,
        scripts: BTreeMap<String, String>,
    ) -> Self {
        let (folders, by_name, known) = (OnceLock::new(), OnceLock::new(), Mutex::default());
        Self { tree, stack_files, scripts, folders, by_name, known }
    }

    /// Reads the files that were only glanced at.
    pub(super) fn read_all<'f>(&mut self, files: impl Iterator<Item = &'f String>) {
        self.known = Mutex::default();
        for path in files {
            let Some(stack_file) = self.stack_files.get_mut(path).filter(|it| it.is_unread) else {
                continue;
            };
            let read = self.tree.text(path).and_then(|it| StackFile::read(&it));
            *stack_file = read.unwrap_or_else(StackFile::broken);
        }
    }

    /// Every folder that holds a file, sorted.
    fn folders(&self) -> &[String] {
        self.folders.get_or_init(|| {
            let mut found: Vec<String> = Vec::new();
            for file in &self.tree.files {
                let mut folder = path::folder(file);
                while !folder.is_empty() && found.last().is_none_or(|it| it != folder) {
                    found.push(folder.to_owned());
                    folder = path::folder(folder);
                }
            }
            found.sort_unstable();
            found.dedup();
            found
        })
    }

    /// The files of a name, in whatever folders they lie.
    fn named(&self, name: &str) -> &[&'t String] {
        let by_name = self.by_name.get_or_init(|| {
            let mut found: HashMap<&str, Vec<&String>> = HashMap::default();
            for file in &self.tree.files {
                let name = file.rsplit('/').next().unwrap_or_default();
                found.entry(name).or_default().push(file);
            }
            found
        });
        by_name.get(name).map_or(&[], Vec::as_slice)
    }

    pub(super) fn has_folder(&self, path: &str) -> bool {
        path.is_empty() || self.folders().binary_search_by(|it| it.as_str().cmp(path)).is_ok()
    }

    /// The files that a path may mean: as seen from one of the folders, or, as scripts also run where
    /// files were copied to, by the end of the path.
    pub(super) fn find(&self, folders: &[String], wanted: &str, among: Among) -> Vec<Match> {
        let question = (folders.to_vec(), wanted.to_owned(), among);
        let known = || self.known.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(found) = known().get(&question) {
            return found.clone();
        }
        let found = self.look_for(folders, wanted, among);
        known().insert(question, found.clone());
        found
    }

    fn look_for(&self, folders: &[String], wanted: &str, among: Among) -> Vec<Match> {
        let defaults = placeholder::settled(wanted);
        // A path that is all unknown may be anywhere, and does not mean every file of the directory.
        if among == Among::Files && defaults.is_none() && !says_something(wanted) {
            return Vec::new();
        }
        if let Some(path) = defaults.filter(|it| !has_glob(it))
            && let Some(found) = self.exact(folders, &path, among)
        {
            return vec![found];
        }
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
        self.by_end(folders, wanted, among)
    }

    fn exact(&self, folders: &[String], wanted: &str, among: Among) -> Option<Match> {
        let path = folders.iter().map(|it| path::join(it, wanted)).find(|it| self.has(it, among));
        Some(Match { path: path?, values: Vec::new() })
    }

    fn has(&self, path: &str, among: Among) -> bool {
        match among {
            Among::StackFiles => self.stack_files.contains_key(path),
            Among::Files => self.tree.has(path),
            Among::Folders => self.has_folder(path),
        }
    }

    /// By the end of a path: `/srv/app/web/stack.yml` is `web/stack.yml`, else `stack.yml`.
    fn by_end(&self, folders: &[String], wanted: &str, among: Among) -> Vec<Match> {
        let joined = path::join(folders.first().map_or("", String::as_str), wanted);
        let parts: Vec<&str> =
            joined.split('/').filter(|it| !it.is_empty() && *it != "..").collect();
        for start in 0..parts.len() {
            let tail = parts[start..].join("/");
            if !says_something(&tail) {
                break;
            }
            let near: Vec<String> = folders.iter().flat_map(|it| path::ancestors(it)).collect();
            if let Some(found) = near.iter().find_map(|folder| {
                let found = self.matching(&path::join(folder, &tail), among);
                (!found.is_empty()).then_some(found)
            }) {
                return found;
            }
            let far = self.matching(&format!("{}/{tail}", placeholder::unknown()), among);
            let depth = far.iter().map(|it| it.path.matches('/').count()).min();
            let mut far = far;
            far.retain(|it| Some(it.path.matches('/').count()) == depth);
            // One part alone says little: it has to be the only one of its name.
            if !far.is_empty() && (start + 1 < parts.len() || far.len() == 1) {
                return far;
            }
        }
        Vec::new()
    }

    /// The paths of files or folders from a folder on.
    pub(super) fn below(&self, folder: &str, folders: bool) -> impl Iterator<Item = &str> {
        let all = if folders { self.folders() } else { &self.tree.files };
        let start = if folder.is_empty() { String::new() } else { format!("{folder}/") };
        let first = all.partition_point(|it| it.as_str() < start.as_str());
        all[first..].iter().map_while(move |it| it.strip_prefix(&start))
    }

    /// All that a path with unknown parts, `*` and `?` means.
    pub(super) fn matching(&self, wanted: &str, among: Among) -> Vec<Match> {
        if placeholder::is_known(wanted) && !has_glob(wanted) {
            let found = self.has(wanted, among);
            let only = Match { path: wanted.to_owned(), values: Vec::new() };
            return if found { vec![only] } else { Vec::new() };
        }
        if wanted.starts_with('/') {
            return Vec::new();
        }
        // Few files begin and end as the path does: only they are held against its pattern.
        let (start, end) = ends(wanted);
        // `**/` stands for no folder as well.
        let tail = end.trim_start_matches('/');
        let is_near = |it: &&String| it.starts_with(start) && it.ends_with(tail);
        let has_services = |it: &StackFile| it.has_services;
        let near: Vec<&String> = match (among, end.rsplit_once('/')) {
            (Among::StackFiles | Among::Files, Some((_, name))) if !name.is_empty() => {
                let is_wanted = |it: &&String| {
                    among == Among::Files || self.stack_files.get(*it).is_some_and(has_services)
                };
                self.named(name).iter().copied().filter(is_near).filter(is_wanted).collect()
            }
            (Among::StackFiles, _) => {
                let stack_files =
                    self.stack_files.range::<str, _>((Bound::Included(start), Bound::Unbounded));
                let stack_files = stack_files.take_while(|it| it.0.starts_with(start));
                let stack_files = stack_files.filter(|it| has_services(it.1));
                stack_files.map(|it| it.0).filter(is_near).collect()
            }
            (Among::Files, _) => beginning(&self.tree.files, start).filter(is_near).collect(),
            (Among::Folders, _) => beginning(self.folders(), start).filter(is_near).collect(),
        };
        if near.is_empty() {
            return Vec::new();
        }
        let Some((pattern, names)) = compile(wanted) else { return Vec::new() };
        let found = near.into_iter().filter_map(|file| {
            let values = values(&pattern, &names, file)?;
            Some(Match { path: file.clone(), values })
        });
        found.collect()
    }
}

/// The paths that begin with a text, of sorted ones.
fn beginning<'p>(paths: &'p [String], start: &str) -> impl Iterator<Item = &'p String> {
    let first = paths.partition_point(|it| it.as_str() < start);
    paths[first..].iter().take_while(move |it| it.starts_with(start))
}

/// The texts with which every path begins and ends that another with unknown parts means.
fn ends<'w>(wanted: &'w str) -> (&'w str, &'w str) {
    let parts = placeholder::parts(wanted);
    let known = |it: Option<&Part<'w>>| if let Some(Part::Known(it)) = it { *it } else { "" };
    let (first, last) = (known(parts.first()), known(parts.last()));
    let start = first.find(['*', '?', '[']).map_or(first, |it| &first[..it]);
    let end = last.rfind(['*', '?', ']']).map_or(last, |it| &last[it + 1..]);
    (start, end)
}

/// The rest of a path that begins with a variable which holds where everything lies.
fn below_unknown(wanted: &str) -> Option<&str> {
    let at = wanted.find('/').filter(|_| !has_glob(wanted))?;
    let parts = placeholder::parts(&wanted[..at]);
    let [Part::Variable(name, _)] = parts.as_slice() else { return None };
    let name = name.to_lowercase();
    let names = ["dir", "path", "root", "home", "base", "folder", "prefix"];
    let rest = &wanted[at + 1..];
    (names.iter().any(|it| name.contains(it)) && placeholder::is_known(rest)).then_some(rest)
}

pub(super) fn has_glob(text: &str) -> bool {
    text.contains(['*', '?', '['])
}

/// Whether a path has a letter besides those of its ending, or one unknown part twice, as in
/// `$stack/$stack.yml`.
fn says_something(path: &str) -> bool {
    let mut names = FxHashSet::default();
    placeholder::parts(path).iter().any(|it| match it {
        Part::Known(it) => {
            let it = it.trim_end_matches(".yaml").trim_end_matches(".yml");
            it.contains(|it: char| it.is_alphabetic())
        }
        Part::Variable(name, _) => !name.is_empty() && !names.insert(*name),
        _ => false,
    })
}

/// The pattern of a path, and the variables of its groups.
fn compile(wanted: &str) -> Option<(Regex, Vec<String>)> {
    let (mut pattern, mut names) = ("^".to_owned(), Vec::new());
    for part in placeholder::parts(wanted) {
        match part {
            Part::Known(it) => glob(it, &mut pattern),
            Part::Variable("", _) | Part::Content(_) | Part::Excerpt(_) | Part::Stream(_) => {
                // A folder of unknown depth, or a part of a name.
                pattern.push_str(if pattern == "^" { ".+" } else { "[^/]+" });
            }
            Part::Variable(name, _) => {
                pattern.push_str("([^/]+)");
                names.push(name.to_owned());
            }
        }
    }
    pattern.push('$');
    Some((Regex::new(&pattern).ok()?, names))
}

fn glob(text: &str, pattern: &mut String) {
    let mut rest = text.chars();
    while let Some(it) = rest.next() {
        match it {
            '*' if rest.as_str().starts_with("*/") => {
                rest.next();
                rest.next();
                pattern.push_str("(?:.*/)?");
            }
            '*' => pattern.push_str("[^/]*"),
            '?' => pattern.push_str("[^/]"),
            '[' if rest.as_str().contains(']') => {
                let inner: String = rest.by_ref().take_while(|it| *it != ']').collect();
                let inner = inner.replace('\\', "\\\\").replace('[', "\\[");
                let inner = inner.strip_prefix('!').map_or(inner.clone(), |it| format!("^{it}"));
                pattern.extend(["[", &inner, "]"]);
            }
            _ => pattern.push_str(&regex::escape(it.encode_utf8(&mut [0; 4]))),
        }
    }
}

/// The values of the unknown parts; none where the path is another, or a variable would have two values.
fn values(pattern: &Regex, names: &[String], path: &str) -> Option<Vec<(String, String)>> {
    let found = pattern.captures(path)?;
    let mut values: Vec<(String, String)> = Vec::new();
    for (at, name) in names.iter().enumerate() {
        let value = found.get(at + 1)?.as_str();
        match values.iter().find(|it| it.0 == *name) {
            Some((_, other)) if other != value => return None,
            Some(_) => {}
            None => values.push((name.clone(), value.to_owned())),
        }
    }
    Some(values)
}
