//! The way to a deploy: the scripts, jobs and targets of its runs, and the files that their commands name.

mod parts;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex, PoisonError};

pub(crate) use parts::{Part, indentation, is_message, paths, split};
use rustc_hash::FxHashMap;

use crate::repository::project::kind::{Kind, kind};
use crate::repository::project::{calls, is_match, is_specific, path};

/// The most files on one way, and the most that one computed name stands for.
const MAX_FILES: usize = 256;

/// The files on a way, each with the names of its jobs or targets that are on it.
pub(crate) type Way = BTreeMap<String, BTreeSet<String>>;

/// A file that a script names, and the line that does.
type Mention = (String, String);

/// The parts of a script, each with what it names.
type Outline = Arc<Vec<(Part, Vec<Mention>)>>;

/// Follows the names in the scripts of a repository. Paths are relative to its root.
#[derive(Debug, Default)]
pub(crate) struct Ways {
    /// The paths of the files that can be on a way, by their names.
    by_name: BTreeMap<String, Vec<String>>,
    outlines: Mutex<FxHashMap<String, Outline>>,
}

impl Ways {
    /// Takes the files that can be on a way.
    pub(crate) fn among<'a>(files: impl Iterator<Item = &'a String>) -> Self {
        let mut ways = Self::default();
        for file in files {
            ways.by_name.entry(path::name(file).to_owned()).or_default().push(file.clone());
        }
        ways
    }

    /// Returns the way through `starts`. Each is a file, and a text that has the names of its jobs or targets.
    /// `read` returns the text of a script.
    pub(crate) fn through(
        &self,
        mut starts: Vec<Mention>,
        read: &dyn Fn(&str) -> String,
        is_skipped: &dyn Fn(&str) -> bool,
    ) -> Way {
        let mut way = Way::new();
        while let Some((file, call)) = starts.pop() {
            let is_new = !way.contains_key(&file);
            let has_room = way.len() < MAX_FILES;
            let names = way.entry(file.clone()).or_default();
            let is_pipeline = kind(&file) == Some(Kind::Yaml) && !file.contains("askfile");
            for (part, mentions) in &*self.outline(&file, read) {
                // A hidden job can be a template for any other.
                let is_called =
                    |name: &str| calls(&call, name) || is_pipeline && name.starts_with('.');
                if !part
                    .name
                    .as_ref()
                    .map_or(is_new, |it| is_called(it) && names.insert(it.clone()))
                    || !has_room
                {
                    continue;
                }
                starts.extend(mentions.iter().filter(|(file, _)| !is_skipped(file)).cloned());
                if part.name.is_some() {
                    let has_need = |line: &&str| {
                        ["needs.", "extends:", "task:", "deps:", "MAKE"]
                            .iter()
                            .any(|it| line.contains(it))
                    };
                    let needs = part.text.lines().take(1).chain(part.text.lines().filter(has_need));
                    starts.extend(needs.map(|it| (file.clone(), it.to_owned())));
                }
            }
        }
        way
    }

    /// Returns the name of the job or target that has a one-based line, or an empty string.
    pub(crate) fn part_at(&self, file: &str, line: usize, read: &dyn Fn(&str) -> String) -> String {
        let outline = self.outline(file, read);
        outline
            .iter()
            .rfind(|(part, _)| part.line <= line)
            .and_then(|(part, _)| part.name.clone())
            .unwrap_or_default()
    }

    fn outline(&self, file: &str, read: &dyn Fn(&str) -> String) -> Outline {
        let with_mentions = |part: Part| {
            let of_line = |line: &str| {
                self.named(file, line)
                    .into_iter()
                    .map(|it| (it.clone(), line.to_owned()))
                    .collect::<Vec<_>>()
            };
            let mentions = part.text.lines().flat_map(of_line).collect();
            (part, mentions)
        };
        let mut outlines = self.outlines.lock().unwrap_or_else(PoisonError::into_inner);
        let outline =
            || Arc::new(split(file, &read(file)).into_iter().map(with_mentions).collect());
        Arc::clone(outlines.entry(file.to_owned()).or_insert_with(outline))
    }

    /// Returns the files that a command of `script` names.
    pub(crate) fn named(&self, script: &str, command: &str) -> Vec<&String> {
        let mut found = Vec::new();
        for word in paths(command) {
            let tail = match word.as_str() {
                "make" => "Makefile".to_owned(),
                "just" => "justfile".to_owned(),
                "task" => "Taskfile.yml".to_owned(),
                _ if command.contains("uses:") && !word.contains(".y") => {
                    format!("{word}/action.yml")
                }
                _ => word.clone(),
            };
            let name = path::name(&tail);
            let namesakes: Vec<&String> = match name.split('*').max_by_key(|it| it.len()) {
                _ if !name.contains('*') => self.by_name.get(name).into_iter().flatten().collect(),
                Some(known)
                    if tail.contains(['.', '/'])
                        && is_specific(tail.trim_end_matches(".json").trim_end_matches(".sh")) =>
                {
                    let folder = path::folder(&tail).rsplit('*').next().unwrap_or_default();
                    let all = self.by_name.iter().filter(|(name, _)| name.contains(known));
                    all.flat_map(|(_, files)| files)
                        .filter(|it| path::folder(it).ends_with(folder))
                        .collect()
                }
                _ => continue,
            };
            if namesakes.is_empty() {
                continue;
            }
            let mut near =
                path::ancestors(path::folder(script)).into_iter().map(|it| path::join(&it, &tail));
            if let Some(file) = near.find_map(|near| namesakes.iter().find(|it| ***it == near)) {
                found.push(*file);
            } else if tail.contains(['/', '*'])
                || namesakes.len() == 1
                    && (word.contains('.') || !word.contains(char::is_lowercase))
            {
                // The script may run in any directory, or in a checkout on a server.
                let pattern = format!("**/{tail}");
                let fits =
                    |it: &&String| tail.ends_with(&format!("/{it}")) || is_match(&pattern, it);
                found.extend(namesakes.into_iter().filter(fits).take(MAX_FILES));
            }
        }
        found
    }
}
