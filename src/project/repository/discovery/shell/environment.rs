//! Variables that a script sets and exports.

use swarm_plan_core::memo::Memo;
use swarm_plan_core::shell::{is_shell_identifier, quote};
use swarm_plan_lint::deploy_tools::shell_file::UnexpandedValue;

use crate::repository::discovery::base::{path, placeholder};
use crate::repository::discovery::reading::file_matching::{PathMatch, SearchAmong};
use crate::repository::discovery::reading::marks::used;
use crate::repository::discovery::script::budget::{SEARCH, ScriptBudget};
use crate::repository::discovery::script::gitlab;
use crate::repository::discovery::shell::load::LoadedTextUse;
use crate::repository::discovery::shell::merge::distinct;
use crate::repository::discovery::shell::run::ShellInterpreter;
use crate::repository::discovery::shell::state::ShellState;

/// The longest path that is looked up, in bytes.
pub(super) const MAX_PATH: usize = 1024;

/// The parts of a word such as `NAME=value`, `NAME+=value` or `NAME[key]=value`, unexpanded.
#[derive(Clone, Copy)]
struct Assignment<'w> {
    name: &'w str,
    key: Option<&'w str>,
    appends: bool,
    right: &'w str,
}

impl<'w> Assignment<'w> {
    fn parse(word: &'w str) -> Option<Self> {
        let (left, right) = word.split_once('=')?;
        let appends = left.ends_with('+');
        let left = left.trim_end_matches('+');
        let (name, key) = match left.split_once('[') {
            Some((name, key)) => (name, Some(key.trim_end_matches(']'))),
            None => (left, None),
        };
        is_shell_identifier(name).then_some(Self { name, key, appends, right })
    }

    /// Returns the exact new value of the variable, as far as the state has the variables in it.
    fn formula(self, state: &ShellState, budget: &ScriptBudget) -> Option<UnexpandedValue> {
        let Self { name, key, appends, right } = self;
        if key.is_some() {
            return None;
        }

        let formula = if appends {
            exact(state, &format!("${{{name}}}{right}"))
        } else {
            exact(state, right)
        };
        formula.filter(|UnexpandedValue(text)| budget.spend(text.len()))
    }
}

/// The most variables that are remembered as the output of a command.
const MAX_COMPUTED_VARIABLES: usize = 64;

/// Whether the right side of an assignment is the output of a command, such as `$(hostname)`, and neither reads a file
/// nor passes on another value, as `$(echo "$TOKEN" | base64)` does.
fn needs_no_input(right: &str) -> bool {
    let runs_command = !right.starts_with('\'') && (right.contains("$(") || right.contains('`'));
    runs_command
        && placeholder::is_known(right)
        && !right.replace("$(", "").contains(['$', '<'])
        && !right.contains("cat ")
}

impl ShellInterpreter<'_, '_> {
    /// Runs `NAME=value`, `NAME+=value` or `NAME=(a b)`. Returns the name, or `None` for any other word.
    pub(super) fn assign(&mut self, state: &mut ShellState, word: &str) -> Option<String> {
        let assignment = Assignment::parse(word)?;
        self.run_assignment(state, assignment);
        Some(assignment.name.to_owned())
    }

    /// Interprets `NAME=value` or `NAME[key]=value`, in a script or in an env file that it sources.
    ///
    /// The state keeps two forms of a value. The one in `variables` can have placeholders for unknown parts, and is
    /// used to expand later commands. The *literal* is the exact value, which is used to interpolate the stack files.
    /// `TAG=1` has both forms, while `TAG=v$1` with an unknown `$1` has no literal.
    ///
    /// A value from an env file is also attributed to that file. `self.env_file` has its path while it is being
    /// sourced.
    fn run_assignment(&mut self, state: &mut ShellState, assignment: Assignment) {
        let Assignment { name, key, right, .. } = assignment;

        // `declare` records that the shell assigns the variable, so that a missing `export` can be reported. That is
        // skipped for `NAME=${NAME:-value}`, which expects the variable to be exported already.
        let uses_itself = right.contains(name) && used(right).any(|it| it == name);
        if !uses_itself {
            state.declare(name);
        }

        self.track_computed_variable(name, right);

        // The formula is the right side with the known variables filled in. It is a literal if none remains.
        let formula = assignment.formula(state, &self.facts.budget);
        let literal = formula.as_ref().and_then(UnexpandedValue::value);
        let literal = literal.as_deref();
        // After `set -a`, every assignment is exported.
        if state.exports_all {
            state.give(name);
        }

        // A *fresh* value, such as `$(date +%s)`, is unknown, but is known to differ in every deploy. It gets a special
        // placeholder in `variables`, from which a later deploy command learns that.
        let fresh_placeholder = if literal.is_none() { state.fresh_value_in(right) } else { None };
        let fresh_placeholder =
            fresh_placeholder.map(|it| placeholder::variable(it.variable(), None));
        // A script's own assignment can end early in two cases. One in an env file can't, because it must get to
        // `set_from_file` below.
        if self.env_file.is_none() {
            // The variable came from an env file, and gets the same value again, as with `TAG=${TAG:-latest}`. Storing
            // it anew would erase the record of that file.
            let is_unchanged = literal.is_some() && state.literal(name) == literal;
            if is_unchanged && state.from_files.get(name).is_some() {
                return;
            }
            // `relevant` has the variables that can affect a command of the deploy, such as a path. Any other just gets
            // its literal, and stays out of `variables`, where each value that differs between two branches would
            // double the paths to follow. Its fresh placeholder is the exception.
            if !self.relevant.contains(name) {
                if let Some(fresh_placeholder) = &fresh_placeholder {
                    state.variables.insert(name, fresh_placeholder);
                } else if !uses_itself && state.fresh_value_of(name).is_some() {
                    // After `TAG=$(date +%s); TAG=1`, the value is no longer fresh. With a right side that uses the old
                    // value, as in `TAG=${TAG:-1}`, it still is.
                    state.variables.remove(name);
                }
                state.set_literal(name, literal);
                return;
            }
        }

        // An element of an associative array is stored as a variable of its own.
        if let Some(key) = key {
            let key = self.string(state, key);
            let value = self.string(state, right);
            set_array_element(state, name, &key, &value, &self.facts.budget);
            return;
        }

        let mut value = self.assigned_value(state, assignment, literal);
        if let Some(fresh_placeholder) = &fresh_placeholder {
            // `v1-$(date +%s)` has expanded to `v1-` and an unknown part. Mark that part as the fresh one.
            value = value.replacen(&placeholder::unknown(), fresh_placeholder, 1);
        }
        // This fails for an overlong value, or if the work limit for the script is reached.
        if self.facts.budget.allocate(value.len()) {
            state.set(name, &value);
            match &self.env_file {
                Some(path) => state.set_from_file(name, path, formula.as_ref()),
                None => state.set_literal(name, literal),
            }
        }
    }

    /// Records whether the script computes a variable itself, as in `HOST=$(hostname)`, so that the user need not
    /// provide it. `right` is the unexpanded value. A later assignment in the script or CI job replaces the record.
    fn track_computed_variable(&mut self, name: &str, right: &str) {
        let entry = (self.facts.run.clone(), name.to_owned());
        self.facts.computed_variables.retain(|it| *it != entry);
        if needs_no_input(right) && self.facts.computed_variables.len() < MAX_COMPUTED_VARIABLES {
            self.facts.computed_variables.push(entry);
        }
    }

    /// Returns the value that a variable has after a shell `assignment`, with placeholders for its unknown parts.
    /// `literal` is the exact value, if that is known. An array is stored as its elements, separated by spaces.
    fn assigned_value(
        &mut self,
        state: &mut ShellState,
        assignment: Assignment,
        literal: Option<&str>,
    ) -> String {
        let Assignment { name, appends, right, .. } = assignment;
        if !appends && let Some(value) = literal {
            return value.to_owned();
        }

        let value = match right.strip_prefix('(') {
            Some(list) => self.expand_array(state, name, list.trim_end_matches(')')),
            None => self.string(state, right),
        };
        match state.variables.get(name) {
            // `FILES+=(b.yml)` adds elements, whereas `TAG+=-rc` extends the text.
            Some(old) if appends && right.starts_with('(') => format!("{old} {value}"),
            Some(old) if appends => format!("{old}{value}"),
            _ => value,
        }
    }

    /// Returns the value of a variable for an expansion such as `$TAG`. If `state.variables` lacks it, the result is a
    /// placeholder, or a directory for a name such as `PWD`. A name like `TAG` is then added to `inputs`, the variables
    /// that the script is taken to expect from its caller.
    pub(super) fn read(&mut self, state: &ShellState, name: &str) -> String {
        // `$*` has the same words as `$@`.
        if let Some(value) = state.variables.get(if name == "*" { "@" } else { name }) {
            // Copying the value counts towards the work limit.
            let fits = self.facts.budget.spend(4 * value.len());
            return if fits { value.to_owned() } else { placeholder::unknown() };
        }

        // Special parameters such as `$1` and `$?` don't come from the environment.
        if name.starts_with(|it: char| it.is_ascii_alphabetic() || it == '_') {
            if !self.inputs.contains(name) {
                self.inputs.insert(name.to_owned());
            }
            // The commands of a GitLab job can also be in an included file with any name.
            let is_in_gitlab_job = self.place.path.contains("gitlab")
                || (self.facts.calls.is_empty() && self.facts.run.starts_with(gitlab::PIPELINE));
            // There, assume that a variable other than GitLab's `CI_…` comes from the project's settings. Those may
            // give the job more variables than it reads.
            self.has_more |= is_in_gitlab_job && !name.starts_with("CI_");
        }

        match name {
            // CI systems set these to the directory of the checkout.
            "WORKSPACE" | "CI_PROJECT_DIR" | "GITHUB_WORKSPACE" | "CI_WORKSPACE"
            | "DRONE_WORKSPACE" => path::rooted(""),
            "PWD" => path::rooted(state.folders.first().map_or("", |it| it)),
            _ => placeholder::variable(name, None),
        }
    }

    /// Expands the `list` between the parentheses of a Bash array, as in `FILES=(base.yml "$1.yml")`, and returns its
    /// elements joined by spaces. An element such as `[prod]=a.yml` is also stored as the variable `name[prod]`.
    fn expand_array(&mut self, state: &mut ShellState, name: &str, list: &str) -> String {
        let mut elements = Vec::new();
        let mut rest = list;
        loop {
            rest = rest.trim_start();
            if let Some(comment) = rest.strip_prefix('#') {
                rest = comment.find('\n').map_or("", |it| &comment[it..]);
                continue;
            }

            let length = quote::word(rest);
            if length == 0 || self.facts.budget.is_exceeded() {
                break;
            }
            let (word, after) = rest.split_at(length);
            rest = after;

            self.add_array_word(state, name, word, &mut elements);
        }
        elements.join(" ")
    }

    /// Adds the elements that one word of the array `name` expands to. The word can be `[key]=value`.
    fn add_array_word(
        &mut self,
        state: &mut ShellState,
        name: &str,
        word: &str,
        elements: &mut Vec<String>,
    ) {
        if let Some((key, value)) = word.strip_prefix('[').and_then(|it| it.split_once("]=")) {
            let key = self.string(state, key);
            let value = self.string(state, value);
            set_array_element(state, name, &key, &value, &self.facts.budget);
            elements.push(value);
        } else {
            for field in self.fields(state, word) {
                self.values(state, &field, elements);
            }
        }
    }

    /// Interprets `export` with its unexpanded arguments `words`. Only exported variables reach `docker stack deploy`.
    ///
    /// Returns a state for each possible result. There can be several, as when `export $(cat "$STAGE.env")` matches
    /// several env files.
    pub(super) fn export(&mut self, mut state: ShellState, words: &[String]) -> Vec<ShellState> {
        // `export -n` stops exporting its arguments.
        if words.first().is_some_and(|it| it == "-n") {
            for name in words {
                state.given.0.remove(name);
            }
            return vec![state];
        }

        let mut states = vec![state];
        let mut assigned: Vec<&str> = Vec::new();
        for word in words.iter().filter(|it| !it.starts_with('-')) {
            states =
                distinct(states.into_iter().flat_map(|it| self.export_word(it, word)).collect());

            let Some((name, value)) = word.split_once('=') else { continue };
            // The shell expands all arguments before it assigns the first, so `export A=1 B=$A` gives `B` the old `A`.
            // We assign them in turn, and so must mark the exact value of `B` as unknown.
            let uses_earlier_argument = self.facts.budget.spend(assigned.len())
                && used(value).any(|it| assigned.contains(&it.as_str()));
            if uses_earlier_argument {
                for state in &mut states {
                    state.set_literal(name, None);
                }
            }
            assigned.push(name);
        }
        states
    }

    /// Interprets one unexpanded argument of `export` or `env`, and returns a state for each possible result.
    ///
    /// The argument can be an assignment such as `TAG=1`, a name such as `TAG`, or a word that expands to assignments,
    /// such as `$(cat .env)`. `give` marks a variable as exported, and `forget` exports it with an unknown value.
    fn export_word(&mut self, mut state: ShellState, word: &str) -> Vec<ShellState> {
        if let Some(name) = self.assign(&mut state, word) {
            state.give(&name);
            return vec![state];
        }

        for field in self.fields(&mut state, word) {
            // The field is the output of a command that reads files, such as `$(cat .env)`.
            if let Some(output) = self.output_in(&state, &field) {
                // `export $(cat .env)` exports each assignment of the file. In quotes, the output is not split into
                // assignments, so the file's variables get unknown values.
                return if word.starts_with('"') {
                    self.load(state, &output, LoadedTextUse::Unknown)
                } else {
                    self.export_output(state, &output)
                };
            }

            match field.split_once('=') {
                // An assignment that appears only after expansion, as with `export $PAIR`, is exported with an unknown
                // value.
                Some((name, _)) if is_shell_identifier(name) => state.forget(name),
                None if is_shell_identifier(&field) => state.give(&field),
                // Other known text exports nothing.
                _ if placeholder::is_known(&field) => {}
                // An unknown word is taken for a line of the input, as in `while read l; do export $l; done < .env`.
                _ if !state.input.sources.is_empty() => {
                    let input = state.input.take();
                    return self.load(state, &input, LoadedTextUse::Unknown);
                }
                _ => {
                    // An unknown word may overwrite the variables whose values we know. If nothing at all is known
                    // about it, as for `export $(command)`, it may also add variables, which `others` records.
                    state.others |= field == placeholder::unknown();
                    state.forget_literals();
                }
            }
        }
        vec![state]
    }

    /// Returns the files of the tree that a path can refer to.
    pub(super) fn find(&self, state: &ShellState, path: &str) -> Vec<PathMatch> {
        let cost = if placeholder::is_known(path) { SEARCH / 8 } else { SEARCH };
        if path.len() > MAX_PATH || !self.facts.budget.spend(cost + 64 * path.len()) {
            return Vec::new();
        }

        // The script may have copied the file here, and a document or a call can assume another directory.
        let name = path::name(path);
        let is_copy = self.facts.source_names.contains(name);
        if self.place.is_document || self.repository_files.is_command(name) || is_copy {
            return self.repository_files.find(&state.folders, path, SearchAmong::Files);
        }
        self.repository_files.find_without_namesakes(&state.folders, path)
    }
}

/// Returns the exact value of the shell `word` after `NAME=`, with the variables filled in whose exact values `state`
/// has. The others remain as references. Returns `None` for a word such as `$(date)`, whose value can't be written in
/// that way.
fn exact(state: &ShellState, word: &str) -> Option<UnexpandedValue> {
    /// Parsed words are cached, because a shell function assigns the same ones in each call.
    static FORMULAS: Memo<Option<UnexpandedValue>> = Memo::new();

    // A pipeline fills in `${{ matrix.tag }}` before the shell reads the word. A value that is not one shell word, such
    // as `a b`, could end the assignment, and so stays unknown.
    let is_of_pipeline = |name: &str| name.starts_with("matrix.") || name.starts_with("inputs.");
    let word = placeholder::resolve(word, |name| {
        let value =
            state.literal(name).filter(|it| is_of_pipeline(name) && quote::word(it) == it.len());
        value.map(str::to_owned)
    });

    let formula = FORMULAS.of(word.as_bytes(), || {
        // `ROOTED` marks the absolute path of the repository, which is not known.
        let is_known = placeholder::is_known(&word) && !word.contains(path::ROOTED);
        if is_known { UnexpandedValue::of_word(&word) } else { None }
    });
    state.evaluate(&formula?)
}

/// Interprets `name[key]=value` for an associative array. The element is stored as the variable `name[key]`, and the
/// keys, separated by spaces, as `!name`, from which `${!name[@]}` is expanded.
fn set_array_element(
    state: &mut ShellState,
    name: &str,
    key: &str,
    value: &str,
    budget: &ScriptBudget,
) {
    let list = format!("!{name}");
    let keys = state.variables.get(&list).unwrap_or_default();
    // This fails for an overlong value, or if the work limit is reached.
    if !budget.allocate(keys.len() + key.len() + value.len()) {
        return;
    }
    let is_listed = keys.split(' ').any(|it| it == key);
    let keys = if is_listed { keys.to_owned() } else { format!("{keys} {key}") };
    state.variables.insert(&list, keys.trim());
    state.variables.insert(&format!("{name}[{key}]"), value);
}
