//! The state of a script at one point of its execution.

use std::collections::BTreeMap;
use std::ops::{Deref, DerefMut};
use std::rc::Rc;

use swarm_plan_lint::deploy_tools::loaded_env_files::{EnvLoadings, LoadedFile};
use swarm_plan_lint::deploy_tools::shell_file::UnexpandedValue;

use crate::repository::discovery::base::{path, placeholder};
use crate::repository::discovery::script::budget::ScriptBudget;
use crate::repository::discovery::shell::output::{ScriptPath, StandardStream, list_size};
use crate::repository::discovery::shell::run_state::RunState;
use crate::repository::discovery::shell::table::{VariableNameSet, VariableTable};

/// The longest value that is recorded as known, in bytes.
const MAX_LITERAL: usize = 4096;

/// The longest value that replaces an unknown one after a condition or a match, in bytes.
const MAX_BOUND: usize = 256;

/// The maximum number of variables that are remembered as not exported.
const MAX_UNEXPORTED: usize = 100;

/// One path through a script. If a condition cannot be decided, there is a state for each branch.
#[derive(Clone, Debug, Default)]
pub(crate) struct ShellState {
    /// The variables that can affect a deploy command. Their values can contain placeholders.
    pub(in crate::repository::discovery) variables: VariableTable,
    /// The variables that programs see, because they are exported or come from outside.
    pub(in crate::repository::discovery) given: VariableNameSet,
    /// The variables that the shell has assigned. Those that are not in `given` reach no program.
    pub(super) unexported: VariableNameSet,
    /// The variables that were exported until `sudo` reset the environment.
    pub(super) dropped_by_sudo: VariableNameSet,
    /// The variables whose exact values are written in the script.
    pub(super) literals: VariableTable,
    /// Whether the environment may have variables other than those in `given`.
    pub(in crate::repository::discovery) others: bool,
    /// Files that were read into the environment.
    pub(in crate::repository::discovery) env_files: CopyOnWrite<Vec<String>>,
    /// All files that were read for their variables, even if these are not exported.
    pub(super) loaded_files: CopyOnWrite<Vec<LoadedFile>>,
    /// The commands that have loaded variables, also from files that the repository lacks.
    pub(super) loadings: CopyOnWrite<EnvLoadings>,
    /// The variables that env files have set. Each has the path of its file, a NUL, and its [`UnexpandedValue`].
    pub(super) from_files: VariableTable,
    /// Whether a command that was not understood may have set or exported variables.
    pub(in crate::repository::discovery) may_have_unknown_variables: bool,
    /// The possible working directories, the most likely first.
    pub(in crate::repository::discovery) folders: CopyOnWrite<Vec<String>>,
    /// What this path has taken from long lists: its env file for `customers/$1.env`, or `NAME=shop` for a row of a `case`.
    pub(super) choices: CopyOnWrite<Vec<String>>,
    /// Whether `set -a` is in effect, which exports every assignment.
    pub(super) exports_all: bool,
    pub(super) input: StandardStream,
    pub(super) output: StandardStream,
    pub(super) flow: ShellFlow,
    /// Whether other paths have led here that are too many to follow, and too different to be merged.
    pub(in crate::repository::discovery) stands_for_dropped_paths: bool,
    pub(in crate::repository::discovery) run_state: CopyOnWrite<RunState>,
}

/// A value that states share until one of them changes it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(in crate::repository::discovery) struct CopyOnWrite<T>(Rc<T>);

impl<T> From<T> for CopyOnWrite<T> {
    fn from(value: T) -> Self {
        Self(Rc::new(value))
    }
}

impl<T> Deref for CopyOnWrite<T> {
    type Target = T;

    fn deref(&self) -> &T {
        &self.0
    }
}

impl<T: Clone> DerefMut for CopyOnWrite<T> {
    fn deref_mut(&mut self) -> &mut T {
        Rc::make_mut(&mut self.0)
    }
}

/// The control flow of a state, which determines whether the next command runs.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum ShellFlow {
    #[default]
    On,
    /// After `continue` or `break`: commands are skipped until the next iteration.
    Next,
    /// After `return`: commands are skipped until the function ends.
    Returned,
    /// After `exit`: no more commands run.
    Ended,
}

impl ShellState {
    /// Returns the value of a variable, or a placeholder if it is not set.
    pub(super) fn value(&self, name: &str) -> String {
        self.variables.get(name).map_or_else(|| placeholder::variable(name, None), str::to_owned)
    }

    /// Replaces the placeholders in `text` with the values of this state's variables.
    pub(in crate::repository::discovery) fn resolve(
        &self,
        text: &str,
        budget: &ScriptBudget,
    ) -> String {
        placeholder::resolve(text, |name| {
            self.variables.get(name).filter(|it| budget.spend(it.len())).map(str::to_owned)
        })
    }

    pub(super) fn set(&mut self, name: &str, value: &str) {
        if self.exports_all {
            self.give(name);
        }
        self.set_literal(name, None);
        self.variables.insert(name, value);
    }

    /// Records that the shell assigns a variable.
    pub(super) fn declare(&mut self, name: &str) {
        if self.unexported.len() < MAX_UNEXPORTED && !self.given.contains(name) {
            self.unexported.insert(name);
        }
    }

    /// Makes a variable visible to programs.
    pub(super) fn give(&mut self, name: &str) {
        self.given.insert(name);
    }

    /// Sets and exports a variable. An empty value counts as unknown, because it is usually overridden.
    pub(in crate::repository::discovery) fn export(&mut self, name: &str, value: &str) {
        let known =
            if value.is_empty() { placeholder::variable(name, None) } else { value.to_owned() };
        self.variables.insert(name, &known);
        self.give(name);
        // The absolute path of the repository is not known.
        let literal = placeholder::settled(value).filter(|it| !it.contains(path::ROOTED));
        self.set_literal(name, literal.as_deref());
    }

    /// Records the exact value of a variable, or that it is not known.
    pub(in crate::repository::discovery) fn set_literal(
        &mut self,
        name: &str,
        value: Option<&str>,
    ) {
        self.from_files.remove(name);
        match value.filter(|it| (1..=MAX_LITERAL).contains(&it.len())) {
            Some(value) => self.literals.insert(name, value),
            None => self.literals.remove(name),
        }
    }

    /// Records the value that an env file gives to a variable, or that it is not known.
    pub(in crate::repository::discovery) fn set_from_file(
        &mut self,
        name: &str,
        path: &str,
        formula: Option<&UnexpandedValue>,
    ) {
        self.set_literal(name, None);
        let Some(formula) = formula else { return };
        self.from_files.insert(name, &format!("{path}\0{}", formula.0));
        if let Some(value) = formula.value() {
            self.literals.insert(name, &value);
        }
    }

    /// Returns the exact value of a variable, whether or not it is exported.
    pub(in crate::repository::discovery) fn literal(&self, name: &str) -> Option<&str> {
        self.literals.get(name).filter(|it| placeholder::is_known(it))
    }

    /// Fills in the exact values that a formula refers to.
    pub(super) fn evaluate(&self, formula: &UnexpandedValue) -> Option<UnexpandedValue> {
        formula.with(&|name| self.literal(name).map(str::to_owned))
    }

    /// Fills in the values that a pipeline has set before it chose a row of its matrix.
    pub(in crate::repository::discovery) fn settle(&mut self, budget: &ScriptBudget) {
        let before = self.clone();
        for (name, text) in before.literals.iter().filter(|(_, text)| !placeholder::is_known(text))
        {
            let value = before.resolve_exactly(text);
            self.set_literal(name, Some(value.as_str()).filter(|it| placeholder::is_known(it)));
            let written = before.variables.get(name).unwrap_or(text);
            self.variables.insert(name, &before.resolve(&before.resolve(written, budget), budget));
        }
    }

    /// Like [`Self::resolve`], with exact values only.
    pub(in crate::repository::discovery) fn resolve_exactly(&self, text: &str) -> String {
        if text.len() > MAX_LITERAL {
            return text.to_owned();
        }
        placeholder::resolve(text, |name| self.literals.get(name).map(str::to_owned))
    }

    /// Removes a variable.
    pub(super) fn unset(&mut self, name: &str) {
        self.set_literal(name, None);
        for table in [&mut self.variables, &mut self.given.0, &mut self.unexported.0] {
            table.remove(name);
        }
    }

    /// Gives one variable back the value that it has in `outer`.
    pub(super) fn restore_variable(&mut self, name: &str, outer: &Self) {
        for (own, old) in [
            (&mut self.variables, &outer.variables),
            (&mut self.given.0, &outer.given.0),
            (&mut self.unexported.0, &outer.unexported.0),
            (&mut self.literals, &outer.literals),
            (&mut self.from_files, &outer.from_files),
        ] {
            match old.get(name) {
                Some(value) => own.insert(name, value),
                None => own.remove(name),
            }
        }
    }

    /// Keeps only the exact values that a child process inherits.
    pub(super) fn start_process(&mut self) {
        self.exports_all = false;
        self.literals.retain(|name, _| self.given.contains(name));
        self.from_files.retain(|name, _| self.given.contains(name));
    }

    /// Starts with an empty environment, as on another machine.
    pub(super) fn clear_environment(&mut self) {
        self.restore_environment(&Self { variables: self.variables.clone(), ..Self::default() });
    }

    /// Goes back to the variables of `outer`, after a command that had its own.
    pub(super) fn restore_environment(&mut self, outer: &Self) {
        let Self { folders, exports_all, input, output, flow, run_state: trail, .. } =
            std::mem::replace(self, outer.clone());
        self.folders = folders;
        self.exports_all = exports_all;
        self.flow = flow;
        self.input = input;
        self.output = output;
        self.run_state = trail;
    }

    /// Exports a variable whose value is not known.
    pub(in crate::repository::discovery) fn forget(&mut self, name: &str) {
        self.export(name, "");
    }

    /// Forgets the exact values after a command that can set or export any variable. Those of env files stay:
    /// such a command usually adds the secrets that they lack.
    pub(in crate::repository::discovery) fn forget_literals(&mut self) {
        self.literals.retain(|name, _| self.from_files.get(name).is_some());
        self.may_have_unknown_variables = true;
        self.unexported = VariableNameSet::default();
        self.dropped_by_sudo = VariableNameSet::default();
    }

    /// Returns the exact value that programs see for a variable.
    pub(in crate::repository::discovery) fn known_value(&self, name: &str) -> Option<&str> {
        if self.given.contains(name) { self.literal(name) } else { None }
    }

    /// Returns all variables that have a [`Self::known_value`].
    pub(in crate::repository::discovery) fn known_values(&self) -> BTreeMap<String, String> {
        let exported = self.literals.unordered().filter(|(name, _)| self.given.contains(name));
        exported.map(|(name, value)| (name.to_owned(), value.to_owned())).collect()
    }

    /// Returns whether two states differ at most in their literals and their past, which affect no command.
    pub(super) fn is_equivalent(&self, other: &Self) -> bool {
        self.others == other.others
            && self.has_surroundings_of(other)
            && self.variables == other.variables
            && self.given == other.given
    }

    /// Returns whether two states differ at most in their variables and their past.
    pub(super) fn has_surroundings_of(&self, other: &Self) -> bool {
        self.flow == other.flow
            && self.choices == other.choices
            && self.exports_all == other.exports_all
            && self.run_state.context == other.run_state.context
            && self.env_files == other.env_files
            && self.folders == other.folders
            && self.input == other.input
            && self.output == other.output
    }

    /// Lets this state stand for an `other` path through the script too. In general, it keeps only what holds for both,
    /// such as exact values (`literals`) and removed stacks. `variables`, `given` and `others` stay as they are.
    pub(super) fn intersect(&mut self, other: &Self) {
        self.unexported.0.intersect(&other.unexported.0);
        self.dropped_by_sudo.0.intersect(&other.dropped_by_sudo.0);
        self.may_have_unknown_variables |= other.may_have_unknown_variables;
        self.stands_for_dropped_paths |= other.stands_for_dropped_paths;

        // A path with other env files is another deploy, so it casts no doubt on the values from this path's files.
        // They stay in `from_files`, which also keeps them in `literals` below.
        if self.env_files == other.env_files {
            self.from_files.intersect(&other.from_files);
            if self.loadings != other.loadings {
                self.loadings.merge(&other.loadings);
            }
        }
        self.literals.intersect_except(&other.literals, |name| self.from_files.get(name).is_some());
        // States share this value, and changing it makes a copy, so skip that if nothing differs.
        if self.run_state != other.run_state {
            self.run_state.intersect(&other.run_state);
        }
    }

    /// Returns what holds for all paths that reach the end of a script, or else for those that exit.
    pub(in crate::repository::discovery) fn common_trail(states: &[Self]) -> Option<RunState> {
        let reaches_end = states.iter().any(|it| it.flow != ShellFlow::Ended);
        let mut ends = states.iter().filter(|it| !reaches_end || it.flow != ShellFlow::Ended);
        let mut trail = RunState::clone(&ends.next()?.run_state);
        ends.for_each(|it| trail.intersect(&it.run_state));
        Some(trail)
    }

    /// Continues after a subshell or another script, which ended in one of `states`.
    pub(in crate::repository::discovery) fn resume(&mut self, states: &[Self]) {
        if states.iter().any(|it| !it.run_state.resumes_like(&self.run_state))
            && let Some(trail) = Self::common_trail(states)
        {
            self.run_state.resume(&trail);
        }
    }

    /// Records a command that takes time.
    pub(super) fn wait(&mut self) {
        if self.run_state.is_removing() {
            self.run_state.wait();
        }
    }

    /// Returns numbers that change when a shared part of the state is copied.
    pub(super) fn addresses(&self) -> [usize; 3] {
        [self.variables.address(), self.given.0.address(), self.literals.address()]
    }

    /// Returns the approximate number of bytes of the parts that were copied since [`Self::addresses`].
    pub(super) fn copied_size(&self, before: [usize; 3]) -> usize {
        let sizes = [self.variables.size(), self.given.0.size(), self.literals.size_of_names()];
        let now = self.addresses();
        let copied: usize = (0..3).filter(|it| now[*it] != before[*it]).map(|it| sizes[it]).sum();
        copied
            + 8 * self.run_state.branches.len()
            + list_size(&self.folders)
            + list_size(&self.env_files)
            + self.input.size()
            + self.output.size()
    }

    /// Returns the approximate number of bytes of the whole state.
    pub(in crate::repository::discovery) fn size(&self) -> usize {
        self.copied_size([0; 3])
    }

    /// Pairs a path with the current working directories.
    pub(in crate::repository::discovery) fn source(&self, path: &str) -> ScriptPath {
        ScriptPath { path: path.to_owned(), folders: self.folders.clone() }
    }

    /// Returns a copy of the state in which some unknown variables have these `values`. For example, inside
    /// `if [ "$1" = prod ]`, an earlier `FILE=$1.yml` becomes `prod.yml`.
    pub(super) fn bound(&self, values: &[(String, String)], budget: &ScriptBudget) -> Self {
        let mut state = self.clone();
        // To limit the work, the variables stay unknown if a value is very long or the budget is spent.
        let is_long = values.iter().any(|(_, value)| value.len() > MAX_BOUND);
        if values.is_empty() || is_long || !budget.spend(self.size()) {
            return state;
        }

        for (name, value) in
            self.variables.unordered().filter(|(_, value)| !placeholder::is_known(value))
        {
            state.variables.insert(name, &placeholder::bind(value, values));
        }
        // The working directory can depend on them too, as after `cd "envs/$1"`.
        if !self.folders.iter().all(|it| placeholder::is_known(it)) {
            let folders = self.folders.iter().map(|it| placeholder::bind(it, values));
            state.folders = folders.collect::<Vec<_>>().into();
        }

        // Set the variables themselves, unless the script has assigned them. An empty name stands for an unknown value
        // that belongs to no variable.
        for (name, value) in values {
            if !name.is_empty() && state.variables.get(name).is_none() {
                state.variables.insert(name, value);
            }
        }
        state
    }
}
