//! The way to a deploy: the scripts, jobs and targets of its runs, and the files that their commands name.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;
use std::sync::{Arc, OnceLock};

use crate::change::reach::names::{is_telling, references};
use crate::change::reach::outline::{Effect, Named, Outline, Statement};
use crate::change::reach::purpose::is_content;
use crate::change::reach::versions::Versions;
use crate::change::reach::{Reach, Unknowns, remembered};
use crate::repository::discovery::kind::{Kind, kind};
use crate::repository::discovery::programs::Action;
use crate::repository::discovery::{is_match, is_specific, path};

/// The most files that one computed name stands for, besides the changed ones.
const MAX_MATCHES: usize = 256;

/// A file, and a text that has the names of some of its jobs or targets.
pub(super) type Call = (String, String);

/// The files on a way, by their paths. Many deploys can share it.
#[derive(Debug, Default)]
pub(super) struct Way {
    pub stations: BTreeMap<String, Station>,
    /// Those of them that have changed.
    pub changed: Vec<String>,
    /// The changed files in the directories that unknown programs get.
    pub changed_below: BTreeSet<String>,
    uses_changed_name: OnceLock<bool>,
}

impl Way {
    /// Whether one of its files refers to a variable that a changed line of the [`Reach::settings`] sets.
    pub(super) fn uses_changed_name(&self, reach: &Reach) -> bool {
        *self.uses_changed_name.get_or_init(|| {
            let files = self.stations.keys().filter(|it| !is_content(it));
            let mut names = files
                .flat_map(|it| references(reach.versions(it).text()))
                .filter(|it| is_telling(it));
            names.any(|name| reach.settings().iter().any(|it| it.changes(&name)))
        })
    }
}

/// A file on a way.
#[derive(Debug, Default)]
pub(super) struct Station {
    /// The names of its jobs or targets that are on the way.
    parts: BTreeSet<Arc<str>>,
    pub is_start: bool,
    /// Whether an unknown program gets it, or its content becomes variables.
    pub is_loaded: bool,
    /// Whether a script from outside the directory of its stack names it.
    pub is_shared: bool,
    is_read: bool,
}

impl Station {
    pub(super) fn has(&self, statement: &Statement) -> bool {
        statement.scope.part.as_ref().is_none_or(|it| self.parts.contains(it))
    }

    /// Adds the parts that `call` names, and those that they need. Returns the new ones.
    fn enter(&mut self, versions: &Versions, call: &str) -> BTreeSet<Arc<str>> {
        let old = &versions.outlines()[0];
        let new = versions.outline();
        let lacks =
            |outline: &Outline, name: &str| outline.parts_in(name).all(|it| *it.name != *name);

        let mut added = BTreeSet::new();
        let mut pending = vec![call];
        let mut removed = old.parts.iter().filter(|it| lacks(new, &it.name));
        while let Some(call) = pending.pop() {
            let parts = versions.outlines().iter().flat_map(|it| it.parts_in(call));
            for part in parts.filter(|it| !self.parts.contains(&it.name)).collect::<Vec<_>>() {
                self.parts.insert(Arc::clone(&part.name));
                added.insert(Arc::clone(&part.name));
                pending.push(&part.needs);
                // A new job may be an old one under another name.
                if lacks(old, &part.name) {
                    pending.extend(removed.by_ref().map(|it| &*it.name));
                }
            }
        }
        added
    }
}

impl Reach {
    /// Returns where the way to a deploy starts. Without a recognized command, it is wherever a script names the stack file.
    pub(super) fn starts(&self, unknowns: &Unknowns) -> BTreeSet<Call> {
        let runs = unknowns.runs.iter().map(|it| it.split_once(' ').unwrap_or((it, "")));
        let mut starts: BTreeSet<_> =
            runs.map(|(file, job)| (file.to_owned(), job.to_owned())).collect();

        if let Some((script, line)) = &unknowns.place {
            let versions = self.versions(script);
            let part = versions.outline().parts.iter().rfind(|it| it.line <= *line);
            starts.insert((script.clone(), part.map(|it| it.name.to_string()).unwrap_or_default()));

            // A job can be in a file that its pipeline includes.
            let jobs = unknowns.runs.iter().filter(|it| it.contains("gitlab"));
            starts.extend(jobs.map(|it| (script.clone(), it.clone())));
            starts.extend(self.changed_scripts.iter().flat_map(|it| self.calls_of(it, script)));
        } else if let Some(file) = unknowns.stack_files.last() {
            let scripts =
                self.overview.scripts.iter().filter(|(_, it)| it.contains(path::name(file)));
            let callers = self.changed_scripts.iter().chain(scripts.map(|(script, _)| script));
            starts.extend(callers.flat_map(|it| self.calls_of(it, file)));
        }
        starts
    }

    /// Returns the parts of a script that name `callee`, except the runs of known deploys.
    fn calls_of(&self, script: &str, callee: &str) -> Vec<Call> {
        let versions = self.versions(script);
        let name = path::name(callee);
        if !versions.is_script
            || self.runs.contains(script)
            || !versions.text().contains(name)
            || self.is_illustration(script)
        {
            return Vec::new();
        }

        let is_callee = |word: &String| {
            Path::new(word).ends_with(callee) && name != path::name(script)
                || Path::new(path::folder(script)).join(word) == Path::new(callee)
        };
        let commands = versions.outline().at(versions.outline().commands.get(name));
        let calls = commands.filter(|it| !runs_compose(it) && it.paths.iter().any(is_callee));

        let parts = calls.map(|it| it.scope.part.as_deref().unwrap_or_default());
        let parts = parts.filter(|it| !self.runs.contains(&format!("{script} {it}")));
        parts.map(|it| (script.to_owned(), it.to_owned())).collect()
    }

    /// Follows the names in both versions of the scripts.
    pub(super) fn way(&self, starts: &BTreeSet<Call>) -> Arc<Way> {
        remembered(&self.ways, starts, || {
            let mut way = Way::default();
            for (file, _) in starts {
                way.stations.entry(file.clone()).or_default().is_start = true;
            }

            let mut pending = Vec::from_iter(starts.clone());
            while let Some((file, call)) = pending.pop() {
                self.visit(&file, &call, &mut way, &mut pending);
            }

            way.changed =
                way.stations.keys().filter(|it| self.changed.contains(*it)).cloned().collect();
            Arc::new(way)
        })
    }

    /// Adds a file to a way, and follows the statements that `call` runs in it. For the call `make deploy`, those are
    /// the target `deploy`, its prerequisites, and the lines outside any target.
    fn visit(&self, file: &str, call: &str, way: &mut Way, pending: &mut Vec<Call>) {
        let station = way.stations.entry(file.to_owned()).or_default();
        let versions = self.versions(file);
        if !may_run_commands(&versions) {
            return;
        }

        let is_first_visit = !station.is_read;
        station.is_read = true;
        let new_parts = station.enter(&versions, call);
        if !is_first_visit && new_parts.is_empty() {
            return;
        }

        // Several calls can reach a file, but each statement is followed only once.
        let is_new = |statement: &&Statement| match &statement.scope.part {
            Some(part) => new_parts.contains(part),
            None => is_first_visit,
        };
        for statement in versions.outlines().iter().flat_map(|it| &it.statements).filter(is_new) {
            self.add_named_files(file, statement, way, pending);
        }
    }

    /// Adds the files that a statement of `script` names to a way. Those that it may run become `pending` calls.
    fn add_named_files(
        &self,
        script: &str,
        statement: &Statement,
        way: &mut Way,
        pending: &mut Vec<Call>,
    ) {
        /// The number of characters of a statement that are searched for the names of jobs and targets.
        const MAX_CALL: usize = 512;

        let Named { files, below, .. } = self.named(script, statement);
        way.changed_below.extend(below.iter().cloned());

        for file in files {
            let station = way.stations.entry(file.clone()).or_default();
            station.is_loaded |= statement.effect >= Effect::Loads;
            station.is_shared |= self.stack_folder(file) != self.stack_folder(script);

            let may_be_run = !is_content(file) && kind(file) != Some(Kind::Document);
            if may_be_run {
                pending.push((file.clone(), format!("{:.MAX_CALL$}", statement.text)));
            }
        }
    }

    /// Resolves the paths in a statement of `script`.
    pub(super) fn named<'s>(&self, script: &str, statement: &'s Statement) -> &'s Named {
        statement.named.get_or_init(|| {
            let mut named = Named::default();
            for word in &statement.paths {
                if self.stack_names.contains(path::name(word)) && !word.contains('*') {
                    named.stacks.push(word.clone());
                }
                let files = self.files_at(script, word).into_iter();
                let others = files.filter(|it| *it != script && !self.stack_files.contains(*it));
                named.files.extend(others.cloned());
            }

            // The paths of a statement end at spaces.
            let is_named = |it: &&String| statement.text.contains(path::name(it));
            named.files.extend(self.changed_with_spaces.iter().filter(is_named).cloned());

            named.below = self.changed_below(script, statement);
            named
        })
    }

    /// Returns the changed files in the directories that an unknown program or a `$(…)` gets.
    fn changed_below(&self, script: &str, statement: &Statement) -> Vec<String> {
        let is_output = statement.effect == Effect::Value && !statement.commands.is_empty();
        if statement.effect < Effect::Unknown && !is_output {
            return Vec::new();
        }

        // The words of the deploy command are no directories.
        let words = statement.paths.iter().skip(1).take_while(|it| *it != "docker");
        let directories =
            words.filter(|it| !is_output || it.contains('/') && !statement.runs("cd"));

        let mut found = Vec::new();
        for directory in directories {
            for folder in ["", path::folder(script)].map(|it| path::join(it, directory) + "/") {
                let later = self.changed.range(folder.clone()..);
                found.extend(later.take_while(|it| it.starts_with(&folder)).cloned());
            }
        }
        found
    }

    /// Returns the files of either tree that a word of `script` can mean.
    fn files_at(&self, script: &str, word: &str) -> Vec<&String> {
        // A program such as `make` stands for the file with its commands.
        let mut of_runner = Action::of(word).command_files().iter().copied();
        let tail = of_runner.find(|it| self.files_named(it).next().is_some()).unwrap_or(word);
        let mut namesakes = self.namesakes(tail);
        if namesakes.is_empty() {
            return namesakes;
        }

        // Prefer the path that starts in the directory of the script, or in the nearest one above it.
        let mut near =
            path::ancestors(path::folder(script)).into_iter().map(|it| path::join(&it, tail));
        if let Some(file) = near.find_map(|near| namesakes.iter().find(|it| ***it == near)) {
            return vec![file];
        }

        // An ambiguous name counts only if the script changes to the directory first.
        let looks_like_file = word.contains('.') || !word.contains(char::is_lowercase);
        let is_unique = namesakes.len() == 1 && looks_like_file;
        if !is_unique && !tail.contains(['/', '*']) {
            let versions = self.versions(script);
            namesakes.retain(|it| it.contains('.') && enters(versions.outline(), path::folder(it)));
            return namesakes;
        }

        // The script may run in any directory, or in a checkout on a server.
        let pattern = format!("**/{}", tail.trim_start_matches('/'));
        let fits = |file: &&String| {
            Path::new(tail).ends_with(file)
                || Path::new(file).ends_with(tail)
                || tail.contains('*') && is_match(&pattern, file)
        };
        let found = namesakes.into_iter().filter(fits).enumerate();
        let kept = found.filter(|(count, it)| *count < MAX_MATCHES || self.changed.contains(*it));
        kept.map(|(_, file)| file).collect()
    }

    /// Returns the files that have the name in a path. If that name has a `*`, they have the longest known part of the path.
    fn namesakes(&self, written: &str) -> Vec<&String> {
        let name = path::name(written);
        if !name.contains('*') {
            return self.files_named(name).collect();
        }

        let stem = written.trim_end_matches(".json").trim_end_matches(".sh");
        if !written.contains(['.', '/']) || !is_specific(stem) {
            return Vec::new();
        }

        let known = written.trim_start_matches('/').split('*').max_by_key(|it| it.len());
        let known = memchr::memmem::Finder::new(known.unwrap_or_default());
        self.files().filter(|it| known.find(it.as_bytes()).is_some()).collect()
    }
}

/// Whether a file is a script, or has settings with a command substitution.
fn may_run_commands(file: &Versions) -> bool {
    let has_substitution = || file.text().contains("$(") || file.text().contains('`');
    file.is_script || kind(&file.path) != Some(Kind::Yaml) && has_substitution()
}

/// Whether a script changes to a directory of this name, or has a statement that names nothing else.
fn enters(script: &Outline, folder: &str) -> bool {
    let mut commands = script.at(script.commands.get(path::name(folder)));
    commands.any(|it| it.runs("cd") || it.runs("pushd") || it.paths.len() == 1)
}

fn runs_compose(statement: &Statement) -> bool {
    statement
        .commands
        .iter()
        .any(|it| it.program().ends_with("-compose") || it.has_argument(&["compose"]))
}
