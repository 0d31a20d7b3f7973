//! Interprets loops over words, files, directories and the lines of a file.

use swarm_plan_core::shell::command::{ShellCommand, SimpleCommand};

use crate::repository::discovery::base::{path, placeholder};
use crate::repository::discovery::reading::file_matching::{PathMatch, SearchAmong, has_glob};
use crate::repository::discovery::reading::script_text::read_script;
use crate::repository::discovery::script::budget::SEARCH;
use crate::repository::discovery::shell::environment::MAX_PATH;
use crate::repository::discovery::shell::merge::distinct;
use crate::repository::discovery::shell::run::ShellInterpreter;
use crate::repository::discovery::shell::state::{ShellFlow, ShellState};

impl ShellInterpreter<'_, '_> {
    /// Interprets `for name in words; do body; done`, and returns a state for each path through it. Globs among the
    /// `words` are matched against the files of the repository.
    pub(super) fn run_for_loop(
        &mut self,
        mut state: ShellState,
        name: &str,
        words: &[String],
        body: &[ShellCommand],
    ) -> Vec<ShellState> {
        let mut values = Vec::new();
        for word in words {
            for it in self.fields(&mut state, word) {
                self.values(&state, &it, &mut values);
            }
        }

        // A loop over the script's arguments, `for arg in "$@"`, usually parses options, which a user can combine.
        let reads_options =
            matches!(words, [word] if ["$@", "${@}", "$*"].contains(&word.trim_matches('"')));
        if !reads_options {
            return self.run_iterations(state, name, &values, body);
        }
        let after = self.run_iterations(state.clone(), name, &values, body);
        self.after_option_loop(&state, after)
    }

    /// Interprets the `body` of a loop once for each of `values`, which the variable `name` takes in turn. Returns a
    /// state for each possible path through the loop.
    ///
    /// This is how `for s in web db; do docker stack deploy -c "$s.yml" "$s"; done` yields two deploys. The loop ends
    /// early if the work limit for the script is reached.
    fn run_iterations(
        &mut self,
        state: ShellState,
        name: &str,
        values: &[String],
        body: &[ShellCommand],
    ) -> Vec<ShellState> {
        let mut states = vec![state];
        for value in values {
            // The unit of the budget is about one copied byte, and 64 is a rough overhead for each iteration.
            if !self.facts.budget.spend(64 + value.len()) {
                break;
            }
            for state in &mut states {
                state.set(name, value);
            }

            // In `for s in $STACKS`, one unknown value stands for a list that could not be read. Deploys in the body
            // are marked, because the real list may not include every file that `"$s.yml"` matches. That doubt does
            // not apply to `$DIR/web.yml` or to a glob, which say which file names are meant.
            let is_unread = placeholder::settled(path::name(value)).is_none() && !has_glob(value);
            self.facts.unread_loops += usize::from(is_unread);
            states = self.run_commands(states, body);
            self.facts.unread_loops -= usize::from(is_unread);

            states = after_iteration(states);
        }
        states
    }

    /// Adds the values that a word of a `for` list expands to: the words of a file, the matches of
    /// a glob, or the word itself.
    pub(super) fn values(&self, state: &ShellState, word: &str, found: &mut Vec<String>) {
        if let [placeholder::StringPart::Content(path)] = placeholder::parts(word).as_slice()
            && let Some(text) = self.text(state, path)
        {
            // The word is `$(cat stacks.txt)`. Comment lines are taken to be no part of the list.
            let lines = text.lines().filter(|it| !it.trim_start().starts_with('#'));
            found.extend(lines.flat_map(str::split_whitespace).map(str::to_owned));
            return;
        }

        if has_glob(word) && placeholder::is_known(word) {
            let found_here = self.glob(state, word);
            // As in a shell, a glob without a match stands for itself.
            if !found_here.is_empty() {
                found.extend(found_here);
                return;
            }
        }
        found.push(word.to_owned());
    }

    /// Returns the files or directories that match a glob, in the form in which the shell would
    /// print them.
    ///
    /// This supplies the values for `for file in stacks/*.yml`. The script's working directory is not always certain,
    /// so each candidate is tried, the most likely first, and the first with a match wins. Directories are returned
    /// only if the glob ends in `/` or matches no file.
    pub(super) fn glob(&self, state: &ShellState, word: &str) -> Vec<String> {
        let wants_folders = word.ends_with('/');
        for folder in &*state.folders {
            let pattern = path::join(folder, word);
            // Searches count towards the work limit for the script, by a rough estimate of their cost.
            let cost = SEARCH + 64 * pattern.len() + self.repository_files.search_cost();
            if pattern.len() > MAX_PATH || !self.facts.budget.spend(cost) {
                break;
            }

            let mut found = Vec::new();
            if !wants_folders {
                found = self.repository_files.matching(&pattern, SearchAmong::Files);
            }
            if found.is_empty() {
                found = self.repository_files.matching(&pattern, SearchAmong::Folders);
            }
            // Globs do not match hidden files.
            found.retain(|it| word.contains("/.") || !path::name(&it.path).starts_with('.'));
            if found.is_empty() {
                continue;
            }

            self.facts.budget.spend(128 * found.len());
            return found.iter().map(|it| as_printed(word, &it.path)).collect();
        }
        Vec::new()
    }

    /// Returns the text of a file that the script reads, if it is in the repository.
    pub(super) fn text(&self, state: &ShellState, path: &str) -> Option<String> {
        let text = read_script(self.repository_files.tree, &self.find(state, path).first()?.path)?;
        self.facts.budget.spend(8 * text.len()).then_some(text)
    }

    /// Interprets `while head; do body; done`, and returns a state for each path through it. `while read name` runs
    /// once per line if its input is known, and other loops run once.
    pub(super) fn run_while_loop(
        &mut self,
        state: ShellState,
        head: &[ShellCommand],
        body: &[ShellCommand],
    ) -> Vec<ShellState> {
        let Some(name) = head.iter().find_map(variable_of_read) else {
            let states = self.run_commands(vec![state.clone()], head);
            let after = after_iteration(self.run_commands(states, body));
            // The loop may parse options, as `while getopts …` does, and a user can combine those.
            return self.after_option_loop(&state, after);
        };

        let values = match self.input_list(&state) {
            Some(text) => {
                // Empty lines and comments are taken to be no part of the list.
                let lines = text.lines().map(str::trim);
                lines
                    .filter(|it| !it.is_empty() && !it.starts_with('#'))
                    .map(str::to_owned)
                    .collect()
            }
            // If the input is not known, one iteration with an unknown value stands for all.
            None => vec![placeholder::variable(name, None)],
        };
        self.run_iterations(state, name, &values, body)
    }

    /// Returns the text that a loop reads from its input, if it is known.
    fn input_list(&self, state: &ShellState) -> Option<String> {
        if let Some(text) = &state.input.text {
            return Some(text.clone());
        }

        // The lines of a stack file are no list of stacks or of variables.
        let source = state.input.sources.first()?;
        let is_stack = |it: &PathMatch| self.repository_files.stack_file(&it.path).is_some();
        if self.find(state, &source.path).first().is_some_and(is_stack) {
            return None;
        }
        self.text(state, &source.path)
    }
}

/// Lets the states go on that have skipped the rest of a loop's body. `break` is treated like `continue`, so that the
/// remaining values are still followed.
fn after_iteration(mut states: Vec<ShellState>) -> Vec<ShellState> {
    for state in states.iter_mut().filter(|it| it.flow == ShellFlow::Next) {
        state.flow = ShellFlow::On;
    }
    distinct(states)
}

/// Returns the last variable that a `read` command sets.
fn variable_of_read(command: &ShellCommand) -> Option<&String> {
    let ShellCommand::Simple(SimpleCommand { words, .. }) = command else { return None };
    let at = words.iter().position(|it| it == "read")?;
    words[at + 1..].iter().rfind(|it| !it.starts_with('-'))
}

/// Makes the path of a match relative to the working directory again, if the glob is below that.
fn as_printed(glob: &str, file: &str) -> String {
    let slash = if glob.ends_with('/') { "/" } else { "" };
    if glob.starts_with('/') || glob.starts_with("../") {
        return path::rooted(file) + slash;
    }

    let depth = glob.split('/').filter(|it| !it.is_empty() && *it != ".").count();
    let parts: Vec<&str> = file.split('/').collect();
    parts[parts.len().saturating_sub(depth)..].join("/") + slash
}
