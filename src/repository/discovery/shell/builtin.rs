//! Commands of the shell itself, and small programs whose output is known.

use crate::repository::discovery::path;
use crate::repository::discovery::placeholder;
use crate::repository::discovery::programs::only_reads;
use crate::repository::discovery::shell::environment::MAX_PATH;
use crate::repository::discovery::shell::run::{NESTING, Runner};
use crate::repository::discovery::shell::state::{Flow, Output, State};
use crate::repository::discovery::world::has_glob;

const NAMES: [&str; 24] = [
    "xargs", "cd", "pushd", "set", "source", ".", "exit", "return", "continue", "break", "shift",
    "unset", "echo", "printf", "pwd", "dirname", "basename", "realpath", "readlink", "git", "ls",
    "find", "true", "mktemp",
];

impl Runner<'_, '_> {
    /// Interprets a builtin and returns the resulting states, or `None` if the command is not a
    /// supported builtin.
    pub(super) fn builtin(
        &mut self,
        state: &State,
        name: &str,
        words: &[String],
    ) -> Option<Vec<State>> {
        if !NAMES.contains(&name) {
            return None;
        }
        let mut state = state.clone();
        let first = words.first().map_or("", String::as_str);
        match name {
            "cd" | "pushd" => self.enter(&mut state, first),
            "set" => set(&mut state, words),
            "source" | "." => return Some(self.source(state, first)),
            "exit" | "return" | "continue" | "break" => {
                state.flow = match name {
                    "exit" => Flow::Ended,
                    "return" => Flow::Returned,
                    _ => Flow::Next,
                }
            }
            "shift" => shift(&mut state),
            "unset" if first != "-f" => {
                for name in words {
                    state.unset(name);
                }
                if !words.iter().all(|it| placeholder::is_known(it)) {
                    state.forget_literals();
                }
            }
            "echo" | "printf" => {
                let words: Vec<&str> = words
                    .iter()
                    .map(String::as_str)
                    .filter(|it| !matches!(*it, "-n" | "-e" | "%s" | "%s\\n" | "%s\n" | "--"))
                    .collect();
                state
                    .output
                    .add(Output { text: Some(words.join(" ") + "\n"), ..Output::default() });
            }
            "pwd" => {
                let folder = path::rooted(state.folders.first().map_or("", |it| it));
                print(&mut state, folder);
            }
            "dirname" => {
                let folder = first.rsplit_once('/').map_or(".", |it| it.0).to_owned();
                print(&mut state, folder);
            }
            "basename" => {
                let trimmed = first.trim_end_matches('/');
                let base = path::name(trimmed);
                let ending = words.get(1).map_or("", String::as_str);
                let base = base.strip_suffix(ending).unwrap_or(base).to_owned();
                print(&mut state, if base == "." { placeholder::unknown() } else { base });
            }
            "realpath" | "readlink" => {
                let path = words.iter().rev().find(|it| !it.starts_with('-')).cloned();
                print(&mut state, path.unwrap_or_default());
            }
            "git" if words.iter().any(|it| it == "--show-toplevel") => {
                print(&mut state, path::rooted(""));
            }
            "ls" => {
                let found = self.listed(&state, words);
                print(&mut state, found.join("\n"));
            }
            "xargs" => {
                let text = state.input.text.clone()?;
                let mut rest = words;
                let mut mark = "{}".to_owned();
                while let [option, after @ ..] = rest
                    && option.starts_with('-')
                {
                    rest = after;
                    if let Some(it) =
                        option.strip_prefix("-I").or_else(|| option.strip_prefix("-i"))
                    {
                        mark = if it.is_empty() { after.first()?.clone() } else { it.to_owned() };
                        rest = if it.is_empty() { &after[1..] } else { after };
                    } else if matches!(option.as_str(), "-n" | "-P" | "-L") {
                        rest = after.get(1..)?;
                    }
                }
                let edits = path::is_yaml(text.trim_end())
                    && rest.first().is_some_and(|it| !only_reads(it, &rest[1..]));
                if !edits && !rest.iter().any(|it| it.contains("docker")) {
                    return None;
                }
                let found: Vec<String> = text.split_whitespace().map(str::to_owned).collect();
                return Some(self.for_each(&state, &found, rest, &mark));
            }
            "find" => {
                let found = self.searched(&state, words);
                if let Some(at) = words.iter().position(|it| it == "-exec") {
                    let end = words.iter().rposition(|it| matches!(it.as_str(), ";" | "+"));
                    let command = &words[at + 1..end.unwrap_or(words.len()).max(at + 1)];
                    return Some(self.for_each(&state, &found, command, "{}"));
                }
                print(&mut state, found.join("\n"));
            }
            "mktemp" => print(&mut state, path::temporary(self.at)),
            "true" => {}
            _ => return None,
        }
        Some(vec![state])
    }

    fn enter(&mut self, state: &mut State, wanted: &str) {
        if wanted.is_empty() || wanted == "-" || wanted.len() > MAX_PATH {
            return;
        }
        let known = placeholder::settled(wanted);
        let joined =
            known.iter().flat_map(|it| state.folders.iter().map(|folder| path::join(folder, it)));
        let there: Vec<String> = joined.filter(|it| self.world.has_folder(it)).collect();
        // A directory that is not in the repository is probably on a server. Files in it are later
        // matched by the end of their paths.
        let first = state.folders.first().map_or("", String::as_str);
        state.folders =
            if there.is_empty() { vec![path::join(first, wanted)] } else { there }.into();
    }

    fn listed(&self, state: &State, words: &[String]) -> Vec<String> {
        let mut found = Vec::new();
        let paths: Vec<&String> = words.iter().filter(|it| !it.starts_with('-')).collect();
        let here = "*".to_owned();
        for it in if paths.is_empty() { vec![&here] } else { paths } {
            if has_glob(it) || path::is_yaml(it) {
                found.extend(self.glob(state, it));
                continue;
            }
            // `ls DIRECTORY` prints names without the directory.
            let inside = self.glob(state, &format!("{}/*", it.trim_end_matches('/')));
            found.extend(inside.iter().map(|it| path::name(it).to_owned()));
        }
        found
    }

    /// Runs a command once for each item of `found`, replacing `mark` with the item, as
    /// `find -exec` and `xargs -I` do.
    pub(super) fn for_each(
        &mut self,
        state: &State,
        found: &[String],
        words: &[String],
        mark: &str,
    ) -> Vec<State> {
        let mut states = vec![state.clone()];
        self.nesting += 1;
        for it in found.iter().take(300) {
            if self.nesting >= NESTING {
                self.facts.budget.exceed();
            }
            if self.facts.budget.is_exceeded() {
                break;
            }
            let command: Vec<String> = if words.iter().any(|word| word.contains(mark)) {
                words.iter().map(|word| self.facts.budget.replace(word, mark, it)).collect()
            } else {
                words.iter().chain([it]).cloned().collect()
            };
            states = states.into_iter().flat_map(|it| self.program(it, &command)).take(8).collect();
        }
        self.nesting -= 1;
        states
    }
}

fn print(state: &mut State, text: String) {
    state.output.add(Output { text: Some(text), ..Output::default() });
}

/// Interprets `set -a` and `set -o allexport`, and their `+` forms, which turn the option off.
fn set(state: &mut State, words: &[String]) {
    for (at, it) in words.iter().enumerate() {
        let is_option = |sign: char| it.starts_with(sign);
        let names = words.get(at + 1).is_some_and(|it| it == "allexport");
        let is_short = it.len() < 8 && it.contains('a');
        if is_option('-') && (is_short || names) {
            state.exports_all = true;
        } else if is_option('+') && (is_short || names) {
            state.exports_all = false;
        }
    }
}

/// Interprets `shift`, which drops the first positional argument.
fn shift(state: &mut State) {
    let mut at = 1;
    let before = state.variables.clone();
    while let Some(next) = before.get(&(at + 1).to_string()) {
        state.variables.insert(&at.to_string(), next);
        at += 1;
    }
    state.variables.remove(&at.to_string());
    if let Some(all) = before.get("@") {
        state.variables.insert("@", all.split_once(' ').map_or("", |it| it.1));
    }
}
