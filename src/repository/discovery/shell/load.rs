//! The ways in which a deploy loads variables from files: `source`, `eval`, `export $(…)` and tools for env files.

use swarm_plan_core::shell::command::Command;
use swarm_plan_core::shell::is_name;
use swarm_plan_core::stack::loader::Misreading;

use crate::deployers::env_file;
use crate::deployers::loaded::{LoadedFile, Syntax};
use crate::deployers::shell_file::{self, Formula};
use crate::repository::discovery::path;
use crate::repository::discovery::placeholder::{self, Part};
use crate::repository::discovery::programs::Action;
use crate::repository::discovery::script::budget::{Budget, COMMAND};
use crate::repository::discovery::script::read_script;
use crate::repository::discovery::shell::environment::MAX_PATH;
use crate::repository::discovery::shell::filter::{filtered, xargs};
use crate::repository::discovery::shell::run::{DEPTH, Runner, distinct};
use crate::repository::discovery::shell::state::{Flow, Output, State};
use crate::repository::discovery::world::{Match, World, has_glob};

/// The most files that one path stands for, and the most absent files that a state remembers.
const MAX_FILES: usize = 16;

/// What a script does with the text that it has read from files.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Usage {
    /// It runs it, as `eval "$(cat FILE)"` does.
    Run,
    /// It runs its words as one line, as `eval $(cat FILE)` does.
    RunWords,
    /// It exports each word, as `export $(cat FILE)` does.
    Export,
    /// It sets variables in a way that is not followed.
    Unknown,
}

impl Runner<'_, '_> {
    /// Calls `load` with each file that a path can refer to, and returns all resulting states.
    fn with_each_file(
        &mut self,
        mut state: State,
        path: &str,
        exports: bool,
        load: &dyn Fn(&mut Self, State, &Match) -> Vec<State>,
    ) -> Vec<State> {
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
        let all = found.iter().take(MAX_FILES).flat_map(|file| {
            let state = state.bound(&file.values, &self.facts.budget);
            load(self, state, file)
        });
        distinct(all.collect())
    }

    /// Exports the variables of a file as a tool such as `dotenv` does.
    pub(super) fn env_file(&mut self, state: State, path: &str) -> Vec<State> {
        self.with_each_file(state, path, true, &|runner, mut state, file| {
            state.read_env_file(runner.world, &file.path, Syntax::Dotenv, &runner.facts.budget);
            vec![state]
        })
    }

    /// Interprets `source FILE`.
    pub(super) fn source(&mut self, state: State, path: &str) -> Vec<State> {
        if let [Part::Stream(number)] = placeholder::parts(path)[..] {
            let output = self.streams.get(number).cloned().unwrap_or_default();
            return self.load(state, &output, Usage::Run);
        }
        let exports = state.exports_all;
        self.with_each_file(state, path, exports, &|runner, state, found| {
            let text = read_script(runner.world.tree, &found.path).unwrap_or_default();
            let file = LoadedFile { keeps_cr: true, ..LoadedFile::new(&found.path, Syntax::Shell) };
            runner.run_file(
                state,
                file,
                &text,
                !found.values.is_empty() || !is_library(&found.path),
            )
        })
    }

    /// Runs the text of a file in the current shell. Reports list it among the env files if it `is_env_file`.
    fn run_file(
        &mut self,
        mut state: State,
        mut file: LoadedFile,
        text: &str,
        is_env_file: bool,
    ) -> Vec<State> {
        if self.depth >= DEPTH || !self.facts.budget.spend(COMMAND + 8 * text.len()) {
            return vec![state];
        }
        if is_env_file && is_encrypted(text) {
            state.doubt_assignments(text, state.exports_all);
            return vec![state];
        }
        let (readable, rest) = text.split_at(first_syntax_error(text).unwrap_or(text.len()));
        let parsed = self.facts.parsed.get(readable);
        parsed.mentions.add_to(&mut self.relevant);
        let outer = std::mem::replace(&mut self.env_file, is_env_file.then(|| file.path.clone()));
        (self.depth, self.inner) = (self.depth + 1, self.inner + 1);
        let exports = state.exports_all;
        let was_opaque = std::mem::take(&mut state.is_opaque);
        let own = state.value("BASH_SOURCE");
        state.variables.insert("BASH_SOURCE", &path::rooted(&file.path));
        let mut states = vec![state];
        for command in &parsed.commands {
            states = self.list(states, std::slice::from_ref(command));
            if let Command::Simple(it) = command
                && is_env_file
                && states.iter().any(|it| it.is_opaque)
            {
                file.unread_line.get_or_insert_with(|| readable[..it.at].matches('\n').count() + 1);
            }
        }
        (self.depth, self.inner, self.env_file) = (self.depth - 1, self.inner - 1, outer);
        for state in &mut states {
            state.flow = Flow::On;
            state.is_opaque |= was_opaque;
            state.variables.insert("BASH_SOURCE", &own);
            if let Some(at) = parsed.skipped.filter(|_| is_env_file) {
                // A shell may have stopped there.
                let start = readable[..at].rfind('\n').unwrap_or_default();
                for (name, _) in
                    readable[start..].split_whitespace().filter_map(|it| it.split_once('='))
                {
                    state.set_literal(name, None);
                }
            }
            state.doubt_assignments(rest, exports || rest.contains("export "));
            state.note_file(file.clone(), is_env_file && exports && !text.is_empty());
        }
        distinct(states)
    }

    /// Returns the output that a word stands for, if it is a command substitution that reads files.
    pub(super) fn output_in(&self, state: &State, word: &str) -> Option<Output> {
        let parts = if placeholder::is_known(word) { Vec::new() } else { placeholder::parts(word) };
        let [Part::Content(path) | Part::Excerpt(path), ..] = parts[..] else { return None };
        Some(self.substitutions.get(word).cloned().unwrap_or_else(|| {
            let mut output = Output { sources: vec![state.source(path)], ..Output::default() };
            // Another script has read the file, with filters that are not known here.
            output.processing.filters.push(Vec::new());
            output
        }))
    }

    /// Sets the variables in the output of a command that reads files.
    pub(super) fn load(&mut self, mut state: State, output: &Output, usage: Usage) -> Vec<State> {
        let exports = usage == Usage::Export || state.exports_all;
        let paths = output.sources.iter().map(|it| &it.path);
        let paths: Vec<_> =
            paths.filter(|it| !it.contains(['^', '#', '\\', '$', '=', '['])).collect();
        if paths.is_empty() {
            state.others |= exports;
            state.forget_literals();
        }
        let filters = &output.processing.filters;
        let keeps_cr = filters.iter().flatten().all(|it| !it.contains("\\r") && it != "dos2unix");
        let load = |runner: &mut Self, mut state: State, found: &Match| {
            let whole = read_script(runner.world.tree, &found.path).unwrap_or_default();
            let is_followed = runner.facts.budget.spend(4 * (1 + filters.len()) * whole.len())
                && usage != Usage::Unknown
                && !is_encrypted(&whole);
            let Some(text) = is_followed.then(|| apply(filters, &paths, &whole)).flatten() else {
                state.forget_literals();
                state.doubt_assignments(&whole, true);
                return vec![state];
            };
            let is_split = usage != Usage::Run || filters.iter().flatten().any(|it| it == "xargs");
            let syntax = if is_split {
                Syntax::Words
            } else if filters.iter().flatten().any(|it| it == "sed") {
                Syntax::Dotenv
            } else {
                Syntax::Shell
            };
            let file = LoadedFile { keeps_cr, ..LoadedFile::new(&found.path, syntax) };
            match usage {
                Usage::Run => runner.run_file(state, file, &text, true),
                Usage::RunWords => runner.run_file(
                    state,
                    file,
                    &text.split_ascii_whitespace().collect::<Vec<_>>().join(" "),
                    true,
                ),
                Usage::Export | Usage::Unknown => {
                    state.export_words(file, &text);
                    vec![state]
                }
            }
        };
        let mut states = vec![state];
        for path in paths.iter().take(MAX_FILES) {
            // A glob stands for all its files, and not for one of them.
            let first = states.first().filter(|_| has_glob(path) && placeholder::is_known(path));
            let files = first.map(|it| self.glob(it, path)).filter(|it| !it.is_empty());
            for path in files.unwrap_or_else(|| vec![(*path).clone()]) {
                states = distinct(
                    states
                        .into_iter()
                        .flat_map(|it| self.with_each_file(it, &path, exports, &load))
                        .collect(),
                );
            }
        }
        states
    }

    /// Interprets `eval` with its unexpanded arguments.
    pub(super) fn eval(&mut self, mut state: State, arguments: &[String]) -> Vec<State> {
        let words: Vec<String> =
            arguments.iter().flat_map(|it| self.fields(&mut state, it)).collect();
        if let ([argument], [word]) = (arguments, &words[..])
            && let Some(output) = self.output_in(&state, word)
        {
            let usage = if argument.starts_with('"') { Usage::Run } else { Usage::RunWords };
            return self.load(state, &output, usage);
        }
        if !words.iter().all(|it| placeholder::is_known(it)) {
            state.forget_literals();
        }
        self.evals += 1;
        let states = self.nested(vec![state], &words.join(" "));
        self.evals -= 1;
        states
    }

    /// Exports the words in the output of a command. Within `eval`, they are parsed once more, so only a file
    /// without special characters is followed.
    pub(super) fn export_output(&mut self, state: State, output: &Output) -> Vec<State> {
        let mut texts = output.sources.iter().filter_map(|it| self.text(&state, &it.path));
        let is_parsed =
            self.evals > 0 && texts.any(|it| it.contains(|it| "\"'\\$`&;|<>()".contains(it)));
        self.load(state, output, if is_parsed { Usage::Unknown } else { Usage::Export })
    }
}

impl State {
    /// Returns the path from the root for an env file that the tree lacks, if the path is known.
    pub(super) fn absent_env_file(&self, file: &str) -> Option<String> {
        let folder = self.folders.first().map_or("", |it| it);
        let is_known = placeholder::is_known(file) && (1..=MAX_PATH).contains(&file.len());
        is_known.then(|| path::join(folder, file)).filter(|it| placeholder::is_known(it))
    }

    /// Records that the deploy exports the variables of a file that the tree lacks.
    pub(in crate::repository::discovery) fn miss_env_file(&mut self, path: &str) {
        self.others = true;
        if let Some(file) = self.absent_env_file(path)
            && self.absent_env_files.len() < MAX_FILES
        {
            self.absent_env_files.push(file);
        }
    }

    /// Takes over the env files and their values from an earlier block of a document.
    pub(in crate::repository::discovery) fn keep_env_files_of(&mut self, earlier: &Self) {
        self.env_files.clone_from(&earlier.env_files);
        self.loaded_files.clone_from(&earlier.loaded_files);
        self.from_files.clone_from(&earlier.from_files);
    }

    /// Records that a file was read, and whether all its variables are exported.
    pub(in crate::repository::discovery) fn note_file(
        &mut self,
        file: LoadedFile,
        is_exported: bool,
    ) {
        if is_exported && !self.env_files.contains(&file.path) {
            self.env_files.push(file.path.clone());
        }
        if !self.loaded_files.contains(&file) {
            self.loaded_files.push(file);
        }
    }

    /// Exports the variables of an env file of the tree that a tool reads. For any `syntax` but [`Syntax::Lines`],
    /// a value on which Compose and a shell disagree is unknown, because such tools differ there too.
    pub(in crate::repository::discovery) fn read_env_file(
        &mut self,
        world: &World,
        path: &str,
        syntax: Syntax,
        budget: &Budget,
    ) {
        let text = read_script(world.tree, path).unwrap_or_default();
        if !budget.spend(8 * text.len()) || text.is_empty() {
            return;
        }
        if is_encrypted(&text) {
            return self.doubt_assignments(&text, true);
        }
        if syntax == Syntax::Lines {
            for (name, value) in text.lines().filter_map(|it| it.split_once('=')) {
                self.export_from_file(name, path, Some(&Formula::literal(value)));
            }
        } else {
            let of_compose = env_file::parse(&text).assignments;
            let of_shell = shell_file::as_meant(&text).assignments;
            let mut lines: Vec<_> = of_compose
                .iter()
                .map(|it| (it, true))
                .chain(of_shell.iter().map(|it| (it, false)))
                .collect();
            lines.retain(|it| it.0.text.is_some());
            lines.sort_by_key(|it| it.0.line);
            for readings in lines.chunk_by(|a, b| a.0.line == b.0.line) {
                let mut values =
                    readings.iter().map(|it| self.evaluate(&Formula(it.0.text.clone()?)));
                let value = values.next().flatten().filter(|first| {
                    readings[0].1
                        && budget.spend(first.0.len())
                        && !first.0.contains("$(")
                        && values.all(|it| it.as_ref() == Some(first))
                });
                self.export_from_file(&readings[0].0.name, path, value.as_ref());
            }
        }
        self.note_file(LoadedFile::new(path, syntax), true);
    }

    /// Exports a variable with a value from a file, or with an unknown one.
    pub(in crate::repository::discovery) fn export_from_file(
        &mut self,
        name: &str,
        path: &str,
        formula: Option<&Formula>,
    ) {
        if is_name(name) {
            let value = formula.and_then(Formula::value);
            self.variables
                .insert(name, &value.unwrap_or_else(|| placeholder::variable(name, None)));
            self.give(name);
            self.set_from_file(name, path, formula);
        }
    }

    /// Exports each word of a text, which is `NAME=value` or `NAME`. Nothing in it is expanded.
    fn export_words(&mut self, file: LoadedFile, text: &str) {
        for word in text.split_ascii_whitespace() {
            match word.split_once('=') {
                Some((name, _)) if name.ends_with('+') => {
                    self.export_from_file(name.trim_end_matches('+'), &file.path, None);
                }
                Some((name, value)) => {
                    self.export_from_file(name, &file.path, Some(&Formula::literal(value)));
                }
                None if self.variables.get(word).is_some() => self.give(word),
                None => {}
            }
        }
        if text.contains('=') {
            self.note_file(file, true);
        }
    }

    /// Makes the variables unknown that the lines of a text assign.
    fn doubt_assignments(&mut self, text: &str, exports: bool) {
        let names = shell_file::lines(text).flatten().map(|it| text[it.name].trim_end());
        for name in names.filter(|it| is_name(it)) {
            self.set(name, &placeholder::variable(name, None));
            if exports {
                self.give(name);
            }
        }
    }
}

/// Returns what a pipeline of filters prints for a text. Their arguments can include the `paths` that they read.
fn apply(filters: &[Vec<String>], paths: &[&String], text: &str) -> Option<String> {
    filters.iter().try_fold(text.to_owned(), |text, words| {
        let (program, arguments) = words.split_first()?;
        let arguments: Vec<String> =
            arguments.iter().filter(|it| !paths.contains(it)).cloned().collect();
        match program.as_str() {
            _ if !arguments.iter().all(|it| placeholder::is_known(it)) => None,
            "xargs" => xargs(&arguments, &text),
            "dos2unix" => Some(text),
            "tr" if arguments == ["-d", "\\r"] => Some(text),
            _ if Action::of(program) == Action::Renders => (!text.contains('$')).then_some(text),
            // This is the idiom that prints the lines with an assignment.
            "awk" if arguments.concat().replace(' ', "") == "/=/{print$1}" => {
                let lines = text.lines().filter(|it| it.contains('='));
                Some(
                    lines
                        .filter_map(|it| it.split_whitespace().next())
                        .collect::<Vec<_>>()
                        .join("\n"),
                )
            }
            _ => filtered(program, &arguments, &text),
        }
    })
}

/// Returns the offset of the assignment at which a shell stops reading, if only assignments precede it.
fn first_syntax_error(text: &str) -> Option<usize> {
    let mut lines = shell_file::lines(text)
        .map_while(Result::ok)
        .take_while(|it| is_name(text[it.name.clone()].trim_end()));
    let line = lines.find(|it| it.misreading == Some(Misreading::Syntax))?;
    Some(text[..line.name.start].rfind('\n').map_or(0, |it| it + 1))
}

fn is_encrypted(text: &str) -> bool {
    text.contains("ENC[AES256")
}

/// Whether the name of a sourced file says that it is a part of the script, and not its settings.
fn is_library(file: &str) -> bool {
    let name = path::name(file);
    !name.contains("env")
        && ([".sh", ".bash", ".ps1"].iter().any(|it| name.contains(it)) || !name.contains('.'))
}
