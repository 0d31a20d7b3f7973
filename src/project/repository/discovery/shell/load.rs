//! The ways in which a deploy loads variables from files: `source`, `eval`, `export $(…)` and tools for env files.

use swarm_plan_core::limit::Limit;
use swarm_plan_core::shell::command::ShellCommand;
use swarm_plan_core::shell::is_shell_identifier;
use swarm_plan_core::stack::loader::Misreading;
use swarm_plan_lint::deploy_tools::env_file;
use swarm_plan_lint::deploy_tools::loaded_env_files::{
    EnvFileSyntax, EnvLoading, FileNeed, LoadedFile,
};
use swarm_plan_lint::deploy_tools::shell_file::{self, UnexpandedValue};

use crate::repository::discovery::base::path;
use crate::repository::discovery::base::placeholder::{self, StringPart};
use crate::repository::discovery::interpreting::programs::ProgramAction;
use crate::repository::discovery::reading::file_matching::{DiscoveryFiles, PathMatch, has_glob};
use crate::repository::discovery::reading::script_text::read_script;
use crate::repository::discovery::script::budget::{COMMAND, ScriptBudget};
use crate::repository::discovery::shell::environment::MAX_PATH;
use crate::repository::discovery::shell::filter::{filtered, xargs};
use crate::repository::discovery::shell::merge::distinct;
use crate::repository::discovery::shell::output::ProgramOutput;
use crate::repository::discovery::shell::run::{DEPTH, ShellInterpreter};
use crate::repository::discovery::shell::state::{ShellFlow, ShellState};

/// The most absent files that a state remembers.
const MAX_ABSENT_FILES: usize = 16;

/// What a script does with the text that it has read from files.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum LoadedTextUse {
    /// It runs it, as `eval "$(cat FILE)"` does.
    Run,
    /// It runs its words as one line, as `eval $(cat FILE)` does.
    RunWords,
    /// It exports each word, as `export $(cat FILE)` does.
    Export,
    /// It sets variables in a way that is not followed.
    Unknown,
}

impl ShellInterpreter<'_, '_> {
    /// Calls `load` with each file of the repository that a script can mean when it loads variables, and returns all
    /// resulting states. For example, `. "$STAGE.env"` can mean `prod.env` or `test.env`. If there is no such file,
    /// the one resulting state treats it as absent.
    ///
    /// `written` has the path as the script gives it. `exports` means that all variables of the file are exported, as
    /// after `set -a`.
    fn with_each_file(
        &mut self,
        mut state: ShellState,
        written: &LoadedFile,
        exports: bool,
        load: &dyn Fn(&mut Self, ShellState, &PathMatch) -> Vec<ShellState>,
    ) -> Vec<ShellState> {
        let path = written.path.as_str();
        // The reader of a document fills in a blank such as `<folder>`, so it stands for no file in particular.
        let has_blank = self.place.is_document && path.contains(&placeholder::unknown());
        let mut found = if has_blank { Vec::new() } else { self.find(&state, path) };
        found.retain(|it| !self.is_matched_by_chance(path, &state, &it.path));
        if found.is_empty() {
            // After a test such as `[ -f .env ]`, the script may be able to do without the file.
            let is_tested = self.tested_files.contains(path::name(path));
            let need = if is_tested { FileNeed::Tested } else { FileNeed::Required };
            state.miss_file(written, exports, need);
            // The file may exist at the deploy, and overwrite the values that the script has set.
            state.forget_literals();
            return vec![state];
        }

        let all =
            self.facts.budget.exceeded_limits.take(Limit::EnvFiles, &found).flat_map(|file| {
                // With `prod.env` for `$STAGE.env`, `STAGE` is `prod` from here on.
                let mut state = state.bound(&file.values, &self.facts.budget);
                // Each file leads to another deploy. Recording the choice keeps their states from being merged.
                if found.len() > 1 && !state.choices.contains(&file.path) {
                    state.choices.push(file.path.clone());
                }
                load(self, state, file)
            });
        distinct(all.collect())
    }

    /// Whether the path `written`, which a script loads variables from, matches a `file` only because it matches every
    /// file in its directory. For example, `./${ENV_FILE:-.env}` matches the Makefile if there is no `.env`.
    fn is_matched_by_chance(&self, written: &str, state: &ShellState, file: &str) -> bool {
        // This is checked only if the whole name of the file is one variable.
        let default = match placeholder::parts(written)[..] {
            [StringPart::Variable(_, default)] => default,
            [.., StringPart::Known(folder), StringPart::Variable(_, default)]
                if folder.ends_with('/') =>
            {
                default
            }
            _ => return false,
        };
        let folder = path::folder(file);
        // Assume that the root, the script's directory and the working directory have all kinds of files, unlike the
        // one in `envs/$1`.
        let is_general_folder = folder.is_empty()
            || folder == path::folder(&self.place.path)
            || state.folders.iter().any(|it| it == folder);
        // A default, as in `${ENV_FILE:-.env}`, does name its file.
        is_general_folder && default.map(path::name) != Some(path::name(file))
    }

    /// Exports the variables of a file as a tool such as `dotenv` does.
    pub(super) fn env_file(&mut self, state: ShellState, path: &str) -> Vec<ShellState> {
        let written = LoadedFile::new(path, EnvFileSyntax::Dotenv);
        self.with_each_file(state, &written, true, &|runner, mut state, file| {
            state.read_env_file(
                runner.repository_files,
                &file.path,
                EnvFileSyntax::Dotenv,
                &runner.facts.budget,
            );
            vec![state]
        })
    }

    /// Interprets `source FILE` or `. FILE`. Returns a state for each file that `path` can mean, and each path through
    /// it.
    pub(super) fn source(&mut self, state: ShellState, path: &str) -> Vec<ShellState> {
        // This is the output of a command, as in `source <(grep -v '^#' .env)`.
        if let [StringPart::Stream(number)] = placeholder::parts(path)[..] {
            let output = self.streams.get(number).cloned().unwrap_or_default();
            return self.load(state, &output, LoadedTextUse::Run);
        }

        let exports = state.exports_all;
        // A shell keeps the CR of a Windows line ending in the value.
        let written = LoadedFile { keeps_cr: true, ..LoadedFile::new(path, EnvFileSyntax::Shell) };
        self.with_each_file(state, &written, exports, &|runner, state, found| {
            let text = read_script(runner.repository_files.tree, &found.path).unwrap_or_default();
            let file = LoadedFile { path: found.path.clone(), ..written.clone() };
            // A name such as `lib.sh` suggests functions instead of settings, unless a variable has selected the file,
            // as in `config/$STAGE.sh`.
            let is_env_file = !found.values.is_empty() || !is_library(&found.path);
            runner.run_file(state, file, &text, is_env_file)
        })
    }

    /// Interprets `text` as the content of a `file` that the script sources, as with `. ./prod.env`. Returns a state
    /// for each possible path through it.
    ///
    /// `is_env_file` means that it holds settings, as opposed to being a library of functions. Its values are then
    /// attributed to the file, and reports list it.
    fn run_file(
        &mut self,
        mut state: ShellState,
        mut file: LoadedFile,
        text: &str,
        is_env_file: bool,
    ) -> Vec<ShellState> {
        // Skip the file if it is nested too deeply, as when it sources itself, or if the work limit is reached. The
        // cost is a rough estimate for parsing it, in copied bytes.
        if self.depth >= DEPTH || !self.facts.budget.spend(COMMAND + 8 * text.len()) {
            return vec![state];
        }
        // A file that SOPS has encrypted shows the names of its variables, but not their values.
        if is_env_file && is_encrypted(text) {
            state.doubt_assignments(text, state.exports_all);
            return vec![state];
        }

        // Only the text before a syntax error is run. What the rest assigns becomes uncertain.
        let (readable, unparsed) = text.split_at(first_syntax_error(text).unwrap_or(text.len()));
        let parsed = self.facts.parsed.get(readable);
        // Start tracking the variables that can affect the commands of this file.
        parsed.mentions.add_to(&mut self.relevant);

        // Whether the script has run `set -a` before it sources the file, so that each assignment is exported.
        let exports = state.exports_all;
        // A command that we can't follow, such as `eval "$(some-tool)"`, sets this flag. It is cleared for now, so that
        // `run_sourced` can return the offset of the first such command in this file. An env file keeps that as its
        // `unread_line`.
        let had_unknown_variables = std::mem::take(&mut state.may_have_unknown_variables);
        // A sourced file can find its own directory with `dirname "$BASH_SOURCE"`.
        let outer_source = state.value("BASH_SOURCE");
        state.variables.insert("BASH_SOURCE", &path::rooted(&file.path));

        let outer_env_file =
            std::mem::replace(&mut self.env_file, is_env_file.then(|| file.path.clone()));
        let earlier_deploys = self.facts.deploys.len();
        let earlier_functions = self.functions.len();
        let (mut states, unfollowed_offset) = self.run_sourced(state, &parsed.commands);
        // The file may also be interpreted by itself, and then lacks this script's variables. If it deploys named files
        // here, or its functions do later, that attempt must not be reported as a deploy with unknown files.
        if self.facts.has_named_files_after(earlier_deploys) {
            self.facts.helper_runs.insert(file.path.clone());
        }
        if self.functions.len() > earlier_functions {
            self.libraries.insert(file.path.clone());
        }
        self.env_file = outer_env_file;
        if is_env_file && let Some(at) = unfollowed_offset {
            file.unread_line.get_or_insert_with(|| readable[..at].matches('\n').count() + 1);
        }

        // Return to the script that sourced the file. It continues on each path, even after a `return` or an `exit` in
        // the file.
        for state in &mut states {
            state.flow = ShellFlow::On;
            state.may_have_unknown_variables |= had_unknown_variables;
            state.variables.insert("BASH_SOURCE", &outer_source);

            // Our parser skips a misplaced word, such as a stray `done`, and goes on. A real shell may stop there, so
            // the values that are assigned from that line on are not certain.
            if is_env_file && let Some(at) = parsed.skipped {
                let start = readable[..at].rfind('\n').unwrap_or_default();
                state.forget_literals_in(&readable[start..]);
            }
            // The variables after the syntax error get unknown values. They count as exported after `set -a`, or if
            // that part has any `export`.
            state.doubt_assignments(unparsed, exports || unparsed.contains("export "));
            // The file as a whole counts as exported only after `set -a`. Otherwise, each line decides for its
            // variable.
            if is_env_file {
                state.note_file(file.clone(), exports && !text.is_empty());
            } else {
                state.note_read(file.clone());
            }
        }
        distinct(states)
    }

    /// Interprets the `commands` of a sourced file, and returns a state for each path through them.
    ///
    /// Also returns the byte offset of the first top-level simple command after which unknown variables may be set,
    /// such as `eval "$(some-tool)"`.
    fn run_sourced(
        &mut self,
        state: ShellState,
        commands: &[ShellCommand],
    ) -> (Vec<ShellState>, Option<usize>) {
        // `depth` limits recursion. `inner` keeps the current position at the `source` command of the outer script.
        self.depth += 1;
        self.inner += 1;

        let mut states = vec![state];
        let mut unread_at = None;
        for command in commands {
            states = self.run_commands(states, std::slice::from_ref(command));
            if let ShellCommand::Simple(simple) = command
                && states.iter().any(|it| it.may_have_unknown_variables)
            {
                unread_at.get_or_insert(simple.at);
            }
        }

        self.depth -= 1;
        self.inner -= 1;
        (states, unread_at)
    }

    /// Returns the output that a word stands for, if it is a command substitution that reads files.
    pub(super) fn output_in(&self, state: &ShellState, word: &str) -> Option<ProgramOutput> {
        let parts = if placeholder::is_known(word) { Vec::new() } else { placeholder::parts(word) };
        let [StringPart::Content(path) | StringPart::Excerpt(path), ..] = parts[..] else {
            return None;
        };
        Some(self.substitutions.get(word).cloned().unwrap_or_else(|| {
            let mut output =
                ProgramOutput { sources: vec![state.source(path)], ..ProgramOutput::default() };
            // Another script has read the file, with filters that are not known here.
            output.processing.filters.push(Vec::new());
            output
        }))
    }

    /// Sets the variables in the output of a command that reads files.
    ///
    /// For example, `export $(grep -v '^#' .env | xargs)` has the source `.env` and two filters. `usage` says
    /// whether the shell exports the resulting words or runs them as commands.
    pub(super) fn load(
        &mut self,
        mut state: ShellState,
        output: &ProgramOutput,
        usage: LoadedTextUse,
    ) -> Vec<ShellState> {
        let is_exported =
            matches!(usage, LoadedTextUse::Export | LoadedTextUse::Unknown) || state.exports_all;

        // A pattern such as the `^#.*` of `grep` can look like a path, and so be among the sources. Leave those out.
        let paths = output.sources.iter().map(|it| &it.path);
        let paths: Vec<_> =
            paths.filter(|it| !it.contains(['^', '#', '\\', '$', '=', '['])).collect();
        if paths.is_empty() {
            // Output from an unknown source can set any variable.
            state.others |= is_exported;
            if is_exported {
                state.loadings.push(EnvLoading::Unknown);
            }
            state.forget_literals();
        }

        let load = |runner: &mut Self, state: ShellState, found: &PathMatch| {
            runner.load_file(state, &found.path, &output.processing.filters, &paths, usage)
        };
        // A path such as `$STAGE.env` can mean several files, each of which gives a state of its own.
        let mut states = vec![state];
        for path in self.facts.budget.exceeded_limits.take(Limit::EnvFiles, &paths) {
            for path in self.expanded_glob(&states, path) {
                let written = filtered_file(&path, &output.processing.filters, usage);
                let next = states
                    .into_iter()
                    .flat_map(|it| self.with_each_file(it, &written, is_exported, &load));
                states = distinct(next.collect());
            }
        }
        states
    }

    /// Returns the files that a glob matches, or else the path itself. A glob stands for all its files, and not for one of them.
    fn expanded_glob(&self, states: &[ShellState], path: &str) -> Vec<String> {
        let files = match states.first() {
            Some(state) if has_glob(path) && placeholder::is_known(path) => self.glob(state, path),
            _ => Vec::new(),
        };
        if files.is_empty() { vec![path.to_owned()] } else { files }
    }

    /// Sets the variables that the pipeline of `filters` prints for the env file at `path`, as in
    /// `export $(grep -v '^#' .env)`. Returns a state for each possible result.
    ///
    /// Each filter is a program with its arguments. `paths` are the files that the pipeline reads, which are left out
    /// of those arguments. `usage` says what the shell does with the output.
    fn load_file(
        &mut self,
        mut state: ShellState,
        path: &str,
        filters: &[Vec<String>],
        paths: &[&String],
        usage: LoadedTextUse,
    ) -> Vec<ShellState> {
        let file_text = read_script(self.repository_files.tree, path).unwrap_or_default();
        // The work limit is charged for reading the text and for each filter, at roughly 4 units for each byte. A file
        // that SOPS has encrypted shows the names of its variables, but not their values.
        let is_followed = self.facts.budget.spend(4 * (1 + filters.len()) * file_text.len())
            && usage != LoadedTextUse::Unknown
            && !is_encrypted(&file_text);
        let text = if is_followed { apply_filters(filters, paths, &file_text) } else { None };
        // If the output is unknown, the variables of the file count as exported with unknown values.
        let Some(text) = text else {
            state.forget_literals();
            state.doubt_assignments(&file_text, true);
            return vec![state];
        };

        let file = filtered_file(path, filters, usage);
        match usage {
            // `eval "$(cat .env)"` runs the lines.
            LoadedTextUse::Run => self.run_file(state, file, &text, true),
            // Without the quotes, the shell joins them into one line.
            LoadedTextUse::RunWords => {
                let line = text.split_ascii_whitespace().collect::<Vec<_>>().join(" ");
                self.run_file(state, file, &line, true)
            }
            LoadedTextUse::Export | LoadedTextUse::Unknown => {
                state.export_words(file, &text);
                vec![state]
            }
        }
    }

    /// Interprets `eval` with its unexpanded `arguments`, and returns a state for each possible path through it.
    pub(super) fn eval(&mut self, mut state: ShellState, arguments: &[String]) -> Vec<ShellState> {
        let words: Vec<String> =
            arguments.iter().flat_map(|it| self.fields(&mut state, it)).collect();
        // `eval "$(cat .env)"` loads an env file. Without the quotes, the shell joins its lines into one.
        if let ([argument], [word]) = (arguments, &words[..])
            && let Some(output) = self.output_in(&state, word)
        {
            let usage = if argument.starts_with('"') {
                LoadedTextUse::Run
            } else {
                LoadedTextUse::RunWords
            };
            return self.load(state, &output, usage);
        }

        // An unknown command is taken for a line of the input, as in `while read l; do eval "$l"; done < .env`.
        let starts_unknown = |word: &String| {
            !matches!(placeholder::parts(word)[..], [StringPart::Known(_), ..] | [])
        };
        let runs_input =
            !state.input.sources.is_empty() && words.first().is_some_and(starts_unknown);
        if runs_input {
            let input = state.input.take();
            return self.load(state, &input, LoadedTextUse::Unknown);
        }

        // Unknown text, as in `eval "$(some-tool)"`, can assign any variable.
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
    pub(super) fn export_output(
        &mut self,
        state: ShellState,
        output: &ProgramOutput,
    ) -> Vec<ShellState> {
        let mut texts = output.sources.iter().filter_map(|it| self.text(&state, &it.path));
        let is_parsed = self.evals > 0
            && texts.any(|text| text.contains(|character| "\"'\\$`&;|<>()".contains(character)));
        self.load(
            state,
            output,
            if is_parsed { LoadedTextUse::Unknown } else { LoadedTextUse::Export },
        )
    }
}

/// One line of an env file, as Compose or as a shell reads it.
struct Reading<'a> {
    assignment: &'a env_file::EnvAssignment,
    is_of_compose: bool,
}

impl ShellState {
    /// Returns the path from the root for an env file that the tree lacks, if the path is known. As for a committed file,
    /// `${ENV_FILE:-.env}` means its default.
    pub(super) fn absent_env_file(&self, file: &str) -> Option<String> {
        let folder = self.folders.first().map_or("", |it| it);
        let file = placeholder::settled(file).filter(|it| (1..=MAX_PATH).contains(&it.len()))?;
        Some(path::join(folder, &file)).filter(|it| placeholder::is_known(it))
    }

    /// Records that Make exports the variables of an included file that the tree lacks.
    pub(in crate::repository::discovery) fn miss_include(&mut self, path: &str, need: FileNeed) {
        let file = self.absent_env_file(path).map(|it| LoadedFile::new(&it, EnvFileSyntax::Lines));
        let absent = |file| EnvLoading::Absent { file, exports_all: true, need };
        self.loadings.push(file.map_or(EnvLoading::UnknownFile, absent));
    }

    /// Records that a tool exports the variables of a file that the tree lacks, and goes on without it.
    pub(in crate::repository::discovery) fn miss_env_file(&mut self, path: &str) {
        self.miss_file(&LoadedFile::new(path, EnvFileSyntax::Dotenv), true, FileNeed::Optional);
    }

    /// Records that the deploy loads variables from a file that the repository lacks, such as an ignored `.env`.
    ///
    /// `written` has the path as the script gives it. `exports_all` means that all variables of the file are exported,
    /// as after `set -a`. `need` says whether the script requires the file.
    fn miss_file(&mut self, written: &LoadedFile, exports_all: bool, need: FileNeed) {
        let path = self.absent_env_file(&written.path);
        // Without `exports_all`, a file such as `/etc/profile` is assumed to have no variables for the stack.
        if !exports_all && is_foreign_library(&written.path, path.as_deref()) {
            return;
        }
        // `others` says that the environment may have variables whose names we don't know.
        self.others |= exports_all;

        // Only a limited number of paths are kept, and only those that name one file without a shell's expansion.
        let has_room = self.loadings.0.len() < MAX_ABSENT_FILES;
        let plain_path = path.filter(|it| has_room && !it.starts_with('~') && !has_glob(it));
        self.loadings.push(match plain_path {
            Some(path) => EnvLoading::Absent {
                file: LoadedFile { path, ..written.clone() },
                exports_all,
                need,
            },
            // As in `set -a; . "$1"`, which evidently loads one env file.
            None if exports_all && !placeholder::is_known(&written.path) => EnvLoading::UnknownFile,
            None => EnvLoading::Unknown,
        });
    }

    /// Takes over the env files and their values from an earlier block of a document.
    pub(in crate::repository::discovery) fn keep_env_files_of(&mut self, earlier: &Self) {
        self.env_files.clone_from(&earlier.env_files);
        self.loaded_files.clone_from(&earlier.loaded_files);
        self.loadings.clone_from(&earlier.loadings);
        self.from_files.clone_from(&earlier.from_files);
    }

    /// Records that an env file was read, and whether all its variables are exported.
    pub(in crate::repository::discovery) fn note_file(
        &mut self,
        file: LoadedFile,
        is_exported: bool,
    ) {
        if is_exported && !self.env_files.contains(&file.path) {
            self.env_files.push(file.path.clone());
        }
        self.loadings.push(EnvLoading::Present(file.clone()));
        self.note_read(file);
    }

    /// Records that a file was read, which can also be a library of functions.
    fn note_read(&mut self, file: LoadedFile) {
        if !self.loaded_files.contains(&file) {
            self.loaded_files.push(file);
        }
    }

    /// Exports the variables of the repository's env file at `path`, which a tool such as just or Task reads.
    ///
    /// With [`EnvFileSyntax::Lines`], each value is taken as it is written. With any other `syntax`, a value on which
    /// Compose and a shell disagree is unknown, because such tools differ there too.
    pub(in crate::repository::discovery) fn read_env_file(
        &mut self,
        world: &DiscoveryFiles,
        path: &str,
        syntax: EnvFileSyntax,
        budget: &ScriptBudget,
    ) {
        let text = read_script(world.tree, path).unwrap_or_default();
        // Parsing counts towards the work limit, by a rough estimate of 8 units for each byte.
        if !budget.spend(8 * text.len()) || text.is_empty() {
            return;
        }
        // A file that SOPS has encrypted shows only the names, which are exported with unknown values.
        if is_encrypted(&text) {
            return self.doubt_assignments(&text, true);
        }

        if syntax == EnvFileSyntax::Lines {
            for (name, value) in text.lines().filter_map(|it| it.split_once('=')) {
                self.export_from_file(name, path, Some(&UnexpandedValue::literal(value)));
            }
        } else {
            self.export_agreed_values(path, &text, budget);
        }
        // Record the file as one whose variables are all exported.
        self.note_file(LoadedFile::new(path, syntax), true);
    }

    /// Exports the variables in `text`, the env file at `path`, for a tool such as `dotenv`.
    ///
    /// Such tools differ in how they read quotes and escapes. So the file is read both as Compose and as a shell
    /// would, and a value is known only if Compose reads it, and the shell does not disagree.
    fn export_agreed_values(&mut self, path: &str, text: &str, budget: &ScriptBudget) {
        let of_compose = env_file::parse(text).assignments;
        let of_shell = shell_file::as_meant(text).assignments;
        // A line with only a name has no `text`, and assigns nothing.
        let mut readings: Vec<_> = of_compose
            .iter()
            .map(|assignment| Reading { assignment, is_of_compose: true })
            .chain(of_shell.iter().map(|assignment| Reading { assignment, is_of_compose: false }))
            .filter(|it| it.assignment.text.is_some())
            .collect();

        // The sort is stable, so Compose comes first for each line.
        readings.sort_by_key(|it| it.assignment.line);
        for of_line in readings.chunk_by(|a, b| a.assignment.line == b.assignment.line) {
            let value = self.agreed_value(of_line, budget);
            self.export_from_file(&of_line[0].assignment.name, path, value.as_ref());
        }
    }

    /// Returns the value in one line of an env file, if Compose reads one without `$(`, and a shell does not disagree.
    /// `readings` has the line as each of them reads it, with Compose first.
    fn agreed_value(&self, readings: &[Reading], budget: &ScriptBudget) -> Option<UnexpandedValue> {
        let value_of =
            |reading: &Reading| self.evaluate(&UnexpandedValue(reading.assignment.text.clone()?));
        let (first, others) = readings.split_first()?;
        let value = value_of(first)?;

        let UnexpandedValue(text) = &value;
        let is_agreed = first.is_of_compose
            && budget.spend(text.len())
            && !text.contains("$(")
            && others.iter().all(|it| value_of(it).as_ref() == Some(&value));
        is_agreed.then_some(value)
    }

    /// Exports a variable with a value from a file, or with an unknown one.
    pub(in crate::repository::discovery) fn export_from_file(
        &mut self,
        name: &str,
        path: &str,
        formula: Option<&UnexpandedValue>,
    ) {
        if is_shell_identifier(name) {
            let value = formula.and_then(UnexpandedValue::value);
            self.variables
                .insert(name, &value.unwrap_or_else(|| placeholder::variable(name, None)));
            self.give(name);
            self.set_from_file(name, path, formula);
        }
    }

    /// Interprets a command such as `export $(cat .env)`. `text` is the output that was read from `file`. Each of its
    /// words is `NAME=value` or `NAME`, and nothing in it is expanded.
    fn export_words(&mut self, file: LoadedFile, text: &str) {
        for word in text.split_ascii_whitespace() {
            match word.split_once('=') {
                // `NAME+=value` appends, which is not modeled, so the value becomes unknown.
                Some((name, _)) if name.ends_with('+') => {
                    self.export_from_file(name.trim_end_matches('+'), &file.path, None);
                }
                Some((name, value)) => {
                    self.export_from_file(name, &file.path, Some(&UnexpandedValue::literal(value)));
                }
                // A bare name is exported only if `variables` has a value for it.
                None if self.variables.get(word).is_some() => self.give(word),
                None => {}
            }
        }

        // With only names, as in `export $(cut -d= -f1 .env)`, no value is loaded from the file.
        if text.contains('=') {
            self.note_file(file, true);
        }
    }

    /// Forgets the exact value for each word `NAME=…` of a text.
    fn forget_literals_in(&mut self, text: &str) {
        for (name, _) in text.split_whitespace().filter_map(|it| it.split_once('=')) {
            self.set_literal(name, None);
        }
    }

    /// Makes the variables unknown that the lines of a text assign.
    fn doubt_assignments(&mut self, text: &str, exports: bool) {
        let names = shell_file::lines(text).flatten().map(|it| text[it.name].trim_end());
        for name in names.filter(|it| is_shell_identifier(it)) {
            self.set(name, &placeholder::variable(name, None));
            if exports {
                self.give(name);
            }
        }
    }
}

/// Describes how a file is read if it passes through `filters`.
fn filtered_file(path: &str, filters: &[Vec<String>], usage: LoadedTextUse) -> LoadedFile {
    let has = |program: &str| filters.iter().flatten().any(|it| it == program);
    let syntax = if usage != LoadedTextUse::Run || has("xargs") {
        EnvFileSyntax::Words
    } else if has("sed") {
        EnvFileSyntax::Dotenv
    } else {
        EnvFileSyntax::Shell
    };

    let keeps_cr = filters.iter().flatten().all(|it| !it.contains("\\r") && it != "dos2unix");
    let keeps_quotes = syntax == EnvFileSyntax::Words && !has("xargs");
    LoadedFile { keeps_cr, keeps_quotes, ..LoadedFile::new(path, syntax) }
}

/// Returns what a pipeline of filters prints for a text. Their arguments can include the `paths` that they read.
fn apply_filters(filters: &[Vec<String>], paths: &[&String], text: &str) -> Option<String> {
    filters.iter().try_fold(text.to_owned(), |text, words| apply_filter(words, paths, text))
}

/// Returns what the filter command `words` prints for the `text` of an env file, as `grep -v '^#' .env` does in an
/// `export $(…)`. Returns `None` if that is not known.
///
/// `paths` are the files that the pipeline reads. They are dropped from the arguments, because `text` takes their
/// place.
fn apply_filter(words: &[String], paths: &[&String], text: String) -> Option<String> {
    let (program, arguments) = words.split_first()?;
    let arguments: Vec<String> =
        arguments.iter().filter(|it| !paths.contains(it)).cloned().collect();
    if !arguments.iter().all(|it| placeholder::is_known(it)) {
        return None;
    }

    match program.as_str() {
        "xargs" => xargs(&arguments, &text),
        // These two remove the CRs of line endings, which `text` already lacks.
        "dos2unix" => Some(text),
        "tr" if arguments == ["-d", "\\r"] => Some(text),
        // `envsubst` is not simulated, but it leaves a text without variables as it is.
        _ if ProgramAction::of(program) == ProgramAction::Renders => {
            (!text.contains('$')).then_some(text)
        }
        // The idiom `awk '/=/ {print $1}'` prints the first word of each line that has an assignment.
        "awk" if arguments.concat().replace(' ', "") == "/=/{print$1}" => {
            let lines = text.lines().filter(|it| it.contains('='));
            let words: Vec<_> = lines.filter_map(|it| it.split_whitespace().next()).collect();
            Some(words.join("\n"))
        }
        _ => filtered(program, &arguments, &text),
    }
}

/// Returns the offset of the assignment at which a shell stops reading, if only assignments precede it.
fn first_syntax_error(text: &str) -> Option<usize> {
    let mut lines = shell_file::lines(text)
        .map_while(Result::ok)
        .take_while(|it| is_shell_identifier(text[it.name.clone()].trim_end()));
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

/// Whether a sourced file that the repository lacks belongs to another program, as `/etc/profile` and
/// `venv/bin/activate` do. Such a file is assumed to have no variables for the stack, unlike an ignored `secrets.sh`.
///
/// `written` is the path in the script, and `resolved` is the same path from the root, if that is known.
fn is_foreign_library(written: &str, resolved: Option<&str>) -> bool {
    const NAMES: [&str; 8] = [
        "activate",
        "bash_profile",
        "bashrc",
        "init-functions",
        "lsb-release",
        "nvm.sh",
        "os-release",
        "profile",
    ];
    let name = path::name(written).trim_start_matches('.');
    // As in `$TOOLS/lib.sh`. `is_library` also accepts a name without an ending, but `"$1"` may well be an env file.
    let is_script_of_unknown_folder =
        resolved.is_none() && is_library(written) && name.contains('.');
    NAMES.contains(&name) || written.contains("/profile.d/") || is_script_of_unknown_folder
}
