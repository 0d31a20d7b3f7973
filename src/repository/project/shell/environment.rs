//! Variables that a script sets, exports, and reads from files.

use crate::deployers::env_file::{self, Dialect};
use crate::repository::project::placeholder;
use crate::repository::project::script::budget::{Budget, SEARCH};
use crate::repository::project::script::{gitlab, read_script};
use crate::repository::project::shell::relevant::used;
use crate::repository::project::shell::run::{Runner, distinct};
use crate::repository::project::shell::state::{Flow, State};
use crate::repository::project::world::{Among, Match, World};

/// The longest path that is looked up, in bytes.
pub(super) const MAX_PATH: usize = 1024;

/// The most env files of one kind that a state remembers.
const MAX_NOTED: usize = 16;

impl Runner<'_, '_> {
    /// Runs `NAME=value`, `NAME+=value` or `NAME=(a b)`. Returns the name, or `None` for any other word.
    pub(super) fn assign(&mut self, state: &mut State, word: &str) -> Option<String> {
        let end = word.find('=')?;
        let (left, right) = (&word[..end], &word[end + 1..]);
        let adds = left.ends_with('+');
        let left = left.trim_end_matches('+');
        let (name, key) = match left.split_once('[') {
            Some((name, key)) => (name, Some(key.trim_end_matches(']'))),
            None => (left, None),
        };
        if !is_name(name) {
            return None;
        }
        // `NAME=${NAME:-value}` expects the variable to be exported already.
        if !used(right).any(|it| it == name) {
            state.declare(name);
        }
        let literal = literal(right).filter(|_| !adds && key.is_none());
        if !self.relevant.contains(name) {
            if state.exports_all {
                state.give(name);
            }
            state.set_literal(name, literal);
            return Some(name.to_owned());
        }
        if let Some(key) = key {
            let (key, value) = (self.string(state, key), self.string(state, right));
            entry(state, name, &key, &value, &self.facts.budget);
            return Some(name.to_owned());
        }
        let value = if let Some(list) = right.strip_prefix('(') {
            let list = list.trim_end_matches(')').to_owned();
            self.array(state, name, &list)
        } else {
            self.string(state, right)
        };
        let value = match state.variables.get(name) {
            Some(old) if adds && right.starts_with('(') => format!("{old} {value}"),
            Some(old) if adds => format!("{old}{value}"),
            _ => value,
        };
        if self.facts.budget.allocate(value.len()) {
            state.set(name, &value);
            state.set_literal(name, literal);
        }
        Some(name.to_owned())
    }

    /// Returns the value of a variable. If the script never sets it, it is recorded as an input and
    /// a placeholder is returned.
    pub(super) fn read(&mut self, state: &State, name: &str) -> String {
        if let Some(value) = state.variables.get(name) {
            let fits = self.facts.budget.spend(4 * value.len());
            return if fits { value.to_owned() } else { placeholder::unknown() };
        }
        if name.starts_with(|it: char| it.is_ascii_alphabetic() || it == '_') {
            self.inputs.insert(name.to_owned());
            // GitLab passes all variables from the project's settings to every job.
            let is_in_job = self.place.path.contains("gitlab")
                || self.facts.calls.is_empty() && self.facts.run.starts_with(gitlab::PIPELINE);
            self.has_more |= is_in_job && !name.starts_with("CI_");
        }
        match name {
            "WORKSPACE" | "CI_PROJECT_DIR" | "GITHUB_WORKSPACE" | "CI_WORKSPACE"
            | "DRONE_WORKSPACE" => crate::repository::project::path::rooted(""),
            "PWD" => {
                crate::repository::project::path::rooted(state.folders.first().map_or("", |it| it))
            }
            _ => placeholder::variable(name, None),
        }
    }

    /// Returns the elements of an array joined by spaces. Elements with a key are also stored as
    /// separate variables.
    fn array(&mut self, state: &mut State, name: &str, list: &str) -> String {
        let mut elements = Vec::new();
        let mut rest = list;
        loop {
            rest = rest.trim_start();
            if let Some(comment) = rest.strip_prefix('#') {
                rest = comment.find('\n').map_or("", |it| &comment[it..]);
                continue;
            }
            let length = super::quote::word(rest);
            if length == 0 {
                break;
            }
            if self.facts.budget.is_exceeded() {
                break;
            }
            let (word, after) = rest.split_at(length);
            rest = after;
            if let Some((key, value)) = word.strip_prefix('[').and_then(|it| it.split_once("]=")) {
                let (key, value) = (self.string(state, key), self.string(state, value));
                entry(state, name, &key, &value, &self.facts.budget);
                elements.push(value);
            } else {
                for it in self.fields(state, word) {
                    self.values(state, &it, &mut elements);
                }
            }
        }
        elements.join(" ")
    }

    /// Interprets `export`, which makes variables visible to programs.
    pub(super) fn export(&mut self, mut state: State, words: &[String]) -> Vec<State> {
        let mut states = Vec::new();
        for word in words.iter().filter(|it| !it.starts_with('-')) {
            if let Some(name) = self.assign(&mut state, word) {
                state.give(&name);
                continue;
            }
            for it in self.fields(&mut state, word) {
                match placeholder::parts(&it).as_slice() {
                    [placeholder::Part::Content(path) | placeholder::Part::Excerpt(path), ..] => {
                        states.push((*path).to_owned());
                    }
                    [placeholder::Part::Known(name)] => {
                        let assigned = name.split_once('=').map(|it| it.0);
                        if is_name(assigned.unwrap_or(name)) {
                            state.give(assigned.unwrap_or(name));
                        }
                        state.set_literal(assigned.unwrap_or_default(), None);
                    }
                    // `export $(command)` can set any variable.
                    [placeholder::Part::Variable("", _)] => {
                        state.others = true;
                        state.forget_literals();
                    }
                    _ => state.forget_literals(),
                }
            }
        }
        let mut ways = vec![state];
        for path in states {
            ways =
                distinct(ways.into_iter().flat_map(|it| self.env_file(it, &path, true)).collect());
        }
        ways
    }

    /// Reads a file of `NAME=value` lines. Returns a state for each file that the path can refer to.
    pub(super) fn env_file(&mut self, mut state: State, path: &str, exports: bool) -> Vec<State> {
        // The reader of a document fills in a blank such as `<folder>`, so it stands for no file in particular.
        let has_blank = self.place.is_document && path.contains(&placeholder::unknown());
        let found = if has_blank { Vec::new() } else { self.find(&state, path) };
        if found.is_empty() {
            if exports {
                state.miss_env_file(path);
            }
            state.forget_literals();
            return vec![state];
        }
        let all = found.into_iter().take(16).map(|file| {
            let mut state = state.bound(&file.values, &self.facts.budget);
            state.read_env_file(self.world, &file.path, exports, &self.facts.budget);
            state
        });
        all.collect()
    }

    /// Returns the files of the tree that a path can refer to.
    pub(super) fn find(&self, state: &State, path: &str) -> Vec<Match> {
        let cost = if placeholder::is_known(path) { SEARCH / 8 } else { SEARCH };
        if path.len() > MAX_PATH || !self.facts.budget.spend(cost + 64 * path.len()) {
            return Vec::new();
        }
        self.world.find(&state.folders, path, Among::Files)
    }

    /// Interprets `source FILE`, where the file is an env file or another script.
    pub(super) fn source(&mut self, mut state: State, path: &str) -> Vec<State> {
        let exports = state.exports_all;
        let found = self.find(&state, path);
        let script = found.first().filter(|it| it.values.is_empty() && is_script(&it.path));
        let text = script.and_then(|it| read_script(self.world.tree, &it.path));
        let Some(text) = text else {
            let room = MAX_NOTED.saturating_sub(state.shell_env_files.len());
            state.shell_env_files.extend(found.into_iter().take(room).map(|it| it.path));
            return self.env_file(state, path, exports);
        };
        let mut states = self.nested(vec![state], &text);
        for it in &mut states {
            it.flow = Flow::On;
        }
        states
    }
}

impl State {
    /// Returns the path from the root for an env file that the tree lacks, if the path is known.
    pub(super) fn absent_env_file(&self, path: &str) -> Option<String> {
        let folder = self.folders.first().map_or("", |it| it);
        let is_known = placeholder::is_known(path) && (1..=MAX_PATH).contains(&path.len());
        is_known.then(|| crate::repository::project::path::join(folder, path))
    }

    /// Records that the deploy exports the variables of a file that the tree lacks.
    pub(in crate::repository::project) fn miss_env_file(&mut self, path: &str) {
        self.others = true;
        if let Some(file) = self.absent_env_file(path)
            && self.absent_env_files.len() < MAX_NOTED
        {
            self.absent_env_files.push(file);
        }
    }

    /// Sets the variables of an env file of the tree.
    pub(in crate::repository::project) fn read_env_file(
        &mut self,
        world: &World,
        path: &str,
        exports: bool,
        budget: &Budget,
    ) {
        let text = read_script(world.tree, path).unwrap_or_default();
        if !budget.spend(4 * text.len()) {
            return;
        }
        let is_encrypted = text.contains("ENC[AES256") || text.is_empty();
        let file = env_file::parse(&text, Dialect::Shell);
        for (assignment, value) in file.values(|_, earlier| earlier.cloned()) {
            let (name, is_exported) = (assignment.name.as_str(), assignment.is_exported);
            if !is_name(name) {
                continue;
            }
            let is_known = !is_encrypted && !value.contains(['$', '`']);
            let value = if is_known { value } else { placeholder::variable(name, None) };
            self.variables.insert(name, &value);
            // The exact value is read from the file, together with the stack.
            self.set_literal(name, None);
            if exports || is_exported {
                self.give(name);
            }
            self.declare(name);
        }
        if exports && !is_encrypted && self.env_files.iter().all(|it| it != path) {
            self.env_files.push(path.to_owned());
        }
    }
}

/// Returns the value of a word that contains no expansion.
fn literal(word: &str) -> Option<&str> {
    let unquoted = ['"', '\''].into_iter().find_map(|it| word.strip_prefix(it)?.strip_suffix(it));
    let is_plain = |it: &&str| !it.contains(['$', '`', '\\', '"', '\'', '(', '~']);
    Some(unquoted.unwrap_or(word)).filter(|it| is_plain(it) && placeholder::is_known(it))
}

/// Sets an element of an associative array, which is stored as a variable of its own.
fn entry(state: &mut State, name: &str, key: &str, value: &str, budget: &Budget) {
    let list = format!("!{name}");
    let keys = state.variables.get(&list).unwrap_or_default();
    if !budget.allocate(keys.len() + key.len() + value.len()) {
        return;
    }
    let is_listed = keys.split(' ').any(|it| it == key);
    let keys = if is_listed { keys.to_owned() } else { format!("{keys} {key}") };
    state.variables.insert(&list, keys.trim());
    state.variables.insert(&format!("{name}[{key}]"), value);
}

fn is_script(path: &str) -> bool {
    let name = crate::repository::project::path::name(path);
    !name.contains("env")
        && ([".sh", ".bash", ".ps1"].iter().any(|it| name.contains(it)) || !name.contains('.'))
}

pub(in crate::repository::project) fn is_name(name: &str) -> bool {
    name.starts_with(|it: char| it.is_ascii_alphabetic() || it == '_')
        && name.bytes().all(|it| it.is_ascii_alphanumeric() || it == b'_')
}
