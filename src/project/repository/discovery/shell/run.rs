//! Interprets a script without side effects. If a condition cannot be decided, both branches are
//! followed. Loops over globs use the files of the repository.

use std::collections::BTreeMap;
use std::rc::Rc;

use rustc_hash::{FxHashMap, FxHashSet};
use swarm_plan_core::shell::command::{Redirect, ShellCommand};

use crate::repository::discovery::base::{path, placeholder};
use crate::repository::discovery::interpreting::script_facts::{ScriptFacts, ScriptSource};
use crate::repository::discovery::interpreting::unknown_step::is_understood;
use crate::repository::discovery::reading::file_matching::{DiscoveryFiles, has_glob};
use crate::repository::discovery::script::budget::{COMMAND, FOR_ALL_PATHS, FOR_ONE_PATH};
use crate::repository::discovery::shell::RunState;
use crate::repository::discovery::shell::concatenation::separate_fallback;
use crate::repository::discovery::shell::condition::asks_for_stack;
use crate::repository::discovery::shell::merge::{distinct, distinct_arms, merged};
use crate::repository::discovery::shell::output::{ProgramOutput, StandardStream};
use crate::repository::discovery::shell::state::{CopyOnWrite, ShellFlow, ShellState};
use crate::repository::discovery::shell::table::VariableTable;

/// The maximum depth of function calls and nested scripts.
pub(super) const DEPTH: usize = 24;

/// The maximum depth of the compound commands and expansions that are running, including those of callers.
pub(super) const NESTING: usize = 120;

/// Works out what a shell script would deploy, without running any program.
///
/// Its methods take a [`ShellState`], and return one for each path through a command. After
/// `if [ "$1" = prod ]; then FILE=prod.yml; else FILE=test.yml; fi` there are two states, so a following
/// `docker stack deploy -c "$FILE" shop` is recorded in `facts` twice. The interpreter itself holds what all paths
/// share, such as the functions.
///
/// Paths multiply, so their number is limited, and the work is charged to `facts.budget`. Once that is exceeded,
/// methods return early with incomplete results.
pub(in crate::repository::discovery) struct ShellInterpreter<'w, 't> {
    pub(super) repository_files: &'w DiscoveryFiles<'t>,
    /// The script that is being interpreted, with its path and line numbers.
    pub(super) place: &'w ScriptSource,
    pub(super) facts: &'w mut ScriptFacts,
    pub(super) functions: FxHashMap<String, Rc<Vec<ShellCommand>>>,
    called: FxHashSet<String>,
    /// The paths of the sourced files that have defined functions.
    pub(super) libraries: FxHashSet<String>,
    /// The outputs of process substitutions, `<(…)`, indexed by the number in their placeholder.
    pub(super) streams: Vec<ProgramOutput>,
    /// The byte offset of the current command in the outermost script.
    pub(super) at: usize,
    /// The current depth of embedded scripts, such as those of `$(…)` and `bash -c`.
    pub(super) inner: usize,
    /// The number of command lists and expansions that are running.
    pub(in crate::repository::discovery) nesting: usize,
    pub(super) depth: usize,
    /// The number of `eval` commands that are running.
    pub(super) evals: usize,
    /// The path of the env file whose commands are running.
    pub(super) env_file: Option<String>,
    /// The last output of each `$(…)` that reads files, by the placeholder that stands for it.
    pub(super) substitutions: BTreeMap<String, ProgramOutput>,
    /// The number of pipes, redirections and substitutions that receive the current output.
    pub(super) captures: usize,
    /// The variables that can affect a deploy.
    pub(super) relevant: FxHashSet<String>,
    /// The variables that the script reads but never sets, and so expects from its environment.
    pub(super) inputs: FxHashSet<String>,
    /// The names of the absent files for which a condition asks whether they exist.
    pub(super) tested_files: FxHashSet<String>,
    /// Whether the environment may have additional variables that the repository does not show.
    pub(super) has_more: bool,
}

impl<'w, 't> ShellInterpreter<'w, 't> {
    /// Creates an interpreter for the script at `place`. It looks up paths in `repository_files`, and records the
    /// deploys and other commands that it finds in `facts`.
    pub(in crate::repository::discovery) fn new(
        repository_files: &'w DiscoveryFiles<'t>,
        place: &'w ScriptSource,
        facts: &'w mut ScriptFacts,
    ) -> Self {
        Self {
            repository_files,
            place,
            facts,
            functions: FxHashMap::default(),
            called: FxHashSet::default(),
            libraries: FxHashSet::default(),
            streams: Vec::new(),
            at: 0,
            inner: 0,
            nesting: 0,
            depth: 0,
            evals: 0,
            env_file: None,
            substitutions: BTreeMap::new(),
            captures: 0,
            // Only the variables that can affect a deploy are tracked in full. These select the swarm, so they matter
            // even if no command mentions them.
            relevant: ["DOCKER_HOST", "DOCKER_CONTEXT", "DOCKER_TLS_VERIFY", "DOCKER_CERT_PATH"]
                .map(str::to_owned)
                .into_iter()
                .collect(),
            inputs: FxHashSet::default(),
            tested_files: FxHashSet::default(),
            has_more: false,
        }
    }

    /// Interprets a whole script, records its deploys in `self.facts`, and returns a state for each path that was
    /// followed to its end. Nothing is interpreted once the work limit is reached.
    ///
    /// Functions that the script never calls are interpreted too, each by itself, since a dispatcher such as `"$@"` can
    /// call them.
    pub(in crate::repository::discovery) fn script(
        &mut self,
        state: ShellState,
        text: &str,
    ) -> Vec<ShellState> {
        // The unit of the budget is about one copied byte. The costs here and below are rough estimates.
        if !self.facts.budget.spend(COMMAND + 8 * text.len()) {
            return vec![state];
        }

        let parsed = self.facts.parsed.get(text);
        // Start tracking the variables that can affect the commands of this script.
        parsed.mentions.add_to(&mut self.relevant);

        let first_new_deploy = self.facts.deploys.len();
        let initial_run_state = state.run_state.clone();
        let states = self.run_commands(vec![state], &parsed.commands);
        self.run_uncalled_functions(&states, &initial_run_state);

        // A variable that the script reads but never sets must come from its caller, so Docker gets it too. Only now
        // are all of these `inputs` known.
        for deploy in &mut self.facts.deploys[first_new_deploy..] {
            if self.facts.budget.spend(64 * self.inputs.len()) {
                let only_read = self.inputs.iter().filter(|it| !deploy.given.contains(*it));
                deploy.method.read_variables.extend(only_read.cloned());
                deploy.given.extend(self.inputs.iter().cloned());
            }
            // The environment may have still more variables, as in a GitLab job that uses one from the project's
            // settings.
            deploy.others |= self.has_more;
        }
        states
    }

    /// Interprets each function that the script never called, as a run of its own.
    ///
    /// A script that defines `deploy() { … }` and ends with `"$@"` deploys if a user runs `./stack.sh deploy`. The
    /// function sees the variables of the script, so it starts from the `final_states`. It doesn't depend on the
    /// branches that the script took or the stacks that it removed, so it gets the `initial_run_state`.
    fn run_uncalled_functions(
        &mut self,
        final_states: &[ShellState],
        initial_run_state: &CopyOnWrite<RunState>,
    ) {
        /// The number of paths through the script from which each function starts. It limits the work, since a script
        /// can have many functions, and each is interpreted once for each path. A further path counts only if it has
        /// other env files, because it then leads to another deploy.
        const MAX_START_STATES: usize = 2;

        // If another script or a Make target called this one, the caller has chosen which functions run.
        if !self.facts.calls.is_empty() {
            return;
        }

        let uncalled = self.functions.iter().filter(|(name, _)| !self.called.contains(*name));
        let uncalled: BTreeMap<_, _> =
            uncalled.map(|(name, body)| (name.clone(), Rc::clone(body))).collect();

        for (name, body) in uncalled {
            // An earlier function of this loop may have called this one.
            let is_first_call = self.called.insert(name.clone());
            if !is_first_call {
                continue;
            }

            let mut seen = FxHashSet::default();
            let starts = final_states.iter().enumerate().filter(|&(index, state)| {
                let is_another_deploy = seen.insert((&state.choices, &state.env_files));
                is_another_deploy || index < MAX_START_STATES
            });
            let mut start_states: Vec<_> = starts.map(|(_, state)| state.clone()).collect();
            for state in &mut start_states {
                // The path may have ended with `exit`, as after printing the usage.
                state.flow = ShellFlow::On;
                state.run_state.clone_from(initial_run_state);
            }

            let script_run = self.facts.run.clone();
            self.facts.run = format!("{script_run} {name}");
            self.run_commands(start_states, &body);
            self.facts.run = script_run;
        }
    }

    /// Interprets an embedded script, such as the argument of `eval` or `bash -c`.
    pub(super) fn nested(&mut self, states: Vec<ShellState>, text: &str) -> Vec<ShellState> {
        if self.depth >= DEPTH || !self.facts.budget.spend(COMMAND + 8 * text.len()) {
            return states;
        }

        self.depth += 1;
        self.inner += 1;
        let parsed = self.facts.parsed.get(text);
        parsed.mentions.add_to(&mut self.relevant);
        let states = self.run_commands(states, &parsed.commands);
        self.inner -= 1;
        self.depth -= 1;
        states
    }

    /// Runs commands one after the other, each in all states that the previous one leaves. A state is one possible path
    /// through the script.
    pub(super) fn run_commands(
        &mut self,
        mut states: Vec<ShellState>,
        commands: &[ShellCommand],
    ) -> Vec<ShellState> {
        // Give up on a script that nests too deeply. Once the budget is exceeded, the loop below runs no command.
        if self.nesting >= NESTING {
            self.facts.budget.exceed();
        }

        self.nesting += 1;
        for command in commands {
            if !self.facts.budget.spend(states.len()) {
                break;
            }

            let next = self.run_in_each(states, command);
            // Merge paths again, so that their number stays limited.
            states = self.continued(next);
        }
        self.nesting -= 1;
        states
    }

    /// Returns the states in which the next command runs. A long script that leads to no deploy is still read for the
    /// files that each branch writes, builds or starts, but not with every combination of values.
    fn continued(&self, states: Vec<ShellState>) -> Vec<ShellState> {
        let ScriptFacts { is_auxiliary, deploys, budget, .. } = &*self.facts;
        if !is_auxiliary || !deploys.is_empty() || budget.spent() <= FOR_ALL_PATHS {
            return distinct(states);
        }
        if budget.spent() > FOR_ONE_PATH {
            budget.exceed();
        }
        merged(states, |one, other| one.flow == other.flow)
    }

    /// Runs one command in each state. A state that skips commands, as after `exit`, is passed on unchanged, and so is
    /// every state once the budget is spent.
    fn run_in_each(&mut self, states: Vec<ShellState>, command: &ShellCommand) -> Vec<ShellState> {
        // After the command, states are compared to merge equal ones, and the budget pays for that here. Only states
        // with the same `choices`, such as the same env file, have their variables compared, so estimate how many such
        // peers each has.
        let group_count = states.chunk_by(|one, other| one.choices == other.choices).count();
        let peer_count = (states.len() / group_count.max(1)).saturating_sub(1);
        let mut next = Vec::new();
        for state in states {
            let variable_count = state.variables.len() + state.given.len() + state.literals.len();
            let has_budget = self.facts.budget.spend(peer_count * variable_count);
            if !has_budget || state.flow != ShellFlow::On {
                next.push(state);
                continue;
            }

            self.move_to(command);
            // States share their tables of variables, so a command is charged only for those that it had to copy. The
            // cost is a rough estimate from their size in bytes.
            let tables_before = state.addresses();
            let outcomes = self.command(state, command);
            for after in &outcomes {
                self.facts.budget.spend(COMMAND + after.copied_size(tables_before) / 4);
            }
            append(&mut next, outcomes);
        }
        next
    }

    /// Makes a command the current position. An embedded script keeps the position of the command that contains it.
    fn move_to(&mut self, command: &ShellCommand) {
        if self.inner == 0
            && let ShellCommand::Simple(simple) = command
        {
            self.at = simple.at;
        }
    }

    /// Interprets one command of any kind, starting from `state`. Returns a state for each possible path through it: an
    /// `if` whose condition depends on an unknown `$1` gives one for each branch.
    fn command(&mut self, mut state: ShellState, command: &ShellCommand) -> Vec<ShellState> {
        match command {
            ShellCommand::Simple(it) => self.simple(state, it),
            ShellCommand::Pipe(stages) => self.pipe(&state, stages),
            ShellCommand::If { arms, otherwise } => self.run_if(state, arms, otherwise),
            ShellCommand::For { name, words, body } => self.run_for_loop(state, name, words, body),
            ShellCommand::While { head, body } => {
                // A loop may be waiting for an earlier `docker stack rm` to finish, so it counts as taking time.
                state.wait();
                self.run_while_loop(state, head, body)
            }
            ShellCommand::Case { word, arms } => self.case(state, word, arms),
            ShellCommand::Function { name, body } => {
                self.functions.insert(name.clone(), body.clone());
                vec![state]
            }
            ShellCommand::Group { body, is_subshell: false } => {
                self.run_commands(vec![state], body)
            }
            ShellCommand::Group { body, is_subshell: true } => {
                // The variables and the directory of `( … )` do not outlive it. Its output does, and so do effects such
                // as `docker stack rm`, which `resume` takes over.
                let after = self.run_commands(vec![state.clone()], body);
                state.resume(&after);
                let output = after.into_iter().next().map_or_default(|it| it.output);
                vec![ShellState { output, ..state }]
            }
            ShellCommand::Redirected(inner, redirects) => {
                self.run_redirected(state, inner, redirects)
            }
        }
    }

    /// Runs a compound command with its own input or output, such as `{ cat a.yml; cat b.yml; } > stack.yml`. The
    /// streams of the surrounding script are restored afterwards.
    fn run_redirected(
        &mut self,
        state: ShellState,
        command: &ShellCommand,
        redirects: &[Redirect],
    ) -> Vec<ShellState> {
        let outer_input = state.input.clone();
        let (mut state, output_file) = self.redirected(state, redirects);
        let outer_output = std::mem::take(&mut state.output);

        // While `captures` is positive, output is kept instead of going to the terminal.
        self.captures += usize::from(output_file.is_some());
        let mut states = self.command(state, command);
        self.captures -= usize::from(output_file.is_some());

        for state in &mut states {
            let printed = std::mem::replace(&mut state.output, outer_output.clone()).take();
            self.deliver(state, printed, output_file.as_deref());
            state.input.clone_from(&outer_input);
        }
        states
    }

    /// Applies the redirections of a command. `< FILE` or a here-document becomes the input of the returned state. The
    /// target of the last `>` or `>>` is returned beside it, for [`Self::deliver`] to write after the command.
    /// For a `>>` to a stack file, that is `/dev/null`.
    pub(super) fn redirected(
        &mut self,
        mut state: ShellState,
        redirects: &[Redirect],
    ) -> (ShellState, Option<String>) {
        let mut output_file = None;
        for redirect in redirects {
            match redirect {
                Redirect::From(word) => state.input = self.input_from(&mut state, word).into(),
                Redirect::To(word) => {
                    let file = self.string(&mut state, word);
                    // `>` replaces the content, even if an earlier command has appended to the file.
                    self.facts.opened_for_appending.remove(&file);
                    output_file = Some(file);
                }
                Redirect::Append(word) => output_file = Some(self.append_target(&mut state, word)),
                Redirect::Other => {}
                Redirect::Here { text, .. } => {
                    self.facts.budget.spend(text.len());
                    state.input =
                        ProgramOutput { text: Some(text.clone()), ..ProgramOutput::default() }
                            .into();
                }
            }
        }
        (state, output_file)
    }

    /// Returns the input that `< word` gives a command.
    fn input_from(&mut self, state: &mut ShellState, word: &str) -> ProgramOutput {
        let path = self.string(state, word);
        if let [placeholder::StringPart::Stream(number)] = placeholder::parts(&path).as_slice() {
            return self.streams.get(*number).cloned().unwrap_or_default();
        }
        ProgramOutput { sources: vec![state.source(&path)], ..ProgramOutput::default() }
    }

    /// Returns the file that `>> word` generates.
    fn append_target(&mut self, state: &mut ShellState, word: &str) -> String {
        let file = self.string(state, word);
        let mut paths = state.folders.iter().map(|it| path::join(it, &file));
        if !paths.any(|it| self.repository_files.stack_file(&it).is_some()) {
            self.facts.opened_for_appending.insert(file.clone());
            return file;
        }

        // A stack file stays what is deployed, with lines that are not known.
        self.facts.unknown_step(state, ">>", &file);
        "/dev/null".to_owned()
    }

    /// Sends what a command has `printed` to its destination: the `output_file` of its `>` or `>>`, or else the state's
    /// output, if something such as a pipe or a `$(…)` receives it.
    pub(super) fn deliver(
        &mut self,
        state: &mut ShellState,
        printed: ProgramOutput,
        output_file: Option<&str>,
    ) {
        match output_file {
            Some(path) => {
                let printed = self.content_after_write(state, path, printed);
                // In `some-tool > stack.yml`, neither a YAML source nor a known filter explains the new content. An
                // *unknown step* records that, and makes errors in the file uncertain.
                let filter = printed.processing.filters.last();
                let may_be_yaml =
                    |file: &str| path::mentions_yaml(file) || !placeholder::is_known(file);
                let is_unexplained_yaml = path::mentions_yaml(path)
                    && !filter.is_some_and(|it| is_understood(it))
                    && !printed.sources.iter().any(|it| may_be_yaml(&it.path));
                if is_unexplained_yaml {
                    // The step is named after the last program, or after the redirection if none is known.
                    let program = filter.and_then(|it| it.first());
                    self.facts.unknown_step(state, program.map_or(">", |it| it), path);
                }
                self.facts.wrote(self.place, state, path, printed);
            }
            None if self.captures > 0 => state.output.add(printed),
            // The output goes to the terminal. Storing it would keep states apart that are otherwise the same.
            None => {}
        }
    }

    /// Interprets a pipeline such as `envsubst < stack.yml | docker stack deploy -c - shop`, so that each stage knows
    /// where its input comes from. Returns a state for each different output that the last stage can have.
    fn pipe(&mut self, state: &ShellState, stages: &[ShellCommand]) -> Vec<ShellState> {
        let mut stage_states =
            vec![ShellState { output: StandardStream::default(), ..state.clone() }];
        for (index, stage) in stages.iter().enumerate() {
            // A stage reads what the previous one printed.
            if index > 0 {
                for stage_state in &mut stage_states {
                    stage_state.input = std::mem::take(&mut stage_state.output);
                }
            }

            // While `captures` is positive, output is kept instead of going to the terminal.
            let is_piped = index + 1 < stages.len();
            self.captures += usize::from(is_piped);
            stage_states = self.run_commands(stage_states, std::slice::from_ref(stage));
            self.captures -= usize::from(is_piped);
        }

        // Each stage runs in a subshell, so its variables do not survive. Effects such as `docker stack rm` do.
        let mut state = state.clone();
        state.resume(&stage_states);

        let with_output = |printed| {
            let mut state = state.clone();
            state.output.add(printed);
            state
        };
        distinct_outputs(stage_states).into_iter().map(with_output).collect()
    }

    /// Interprets an `if`, and returns a state for each possible path through it. `arms` has the condition and the body
    /// of the `if` and of each `elif`, and `otherwise` is the body of `else`.
    ///
    /// If a condition cannot be decided, as with `[ "$1" = prod ]`, both outcomes are followed, so that every deploy is
    /// found.
    fn run_if(
        &mut self,
        state: ShellState,
        arms: &[(Vec<ShellCommand>, Vec<ShellCommand>)],
        otherwise: &[ShellCommand],
    ) -> Vec<ShellState> {
        // The states in which no condition has held so far.
        let mut remaining = vec![state];
        let mut end_states_by_arm = Vec::new();
        for (condition, body) in arms {
            // Each condition can copy the states, which counts towards the work limit.
            self.facts
                .budget
                .spend(remaining.iter().map(|it| it.copied_size(it.addresses())).sum());
            let (taken, not_taken) = self.split_by_condition(remaining, condition);
            // The condition is a list of commands too, and can itself be a deploy.
            let taken =
                if condition.is_empty() { taken } else { self.run_commands(taken, condition) };
            let files_printed_before = taken.first().map_or(0, |it| it.output.sources.len());
            let mut end_states = self.run_commands(taken, body);
            // An arm without a condition is the `b` of `a || b`. In `cat a.yml || cat b.yml`, the second file is a
            // fallback for the first, so the two must not be read as one text.
            if condition.is_empty() {
                separate_fallback(&mut end_states, files_printed_before);
            }
            end_states_by_arm.push(end_states);

            remaining = not_taken;
            if remaining.is_empty() {
                break;
            }
        }
        end_states_by_arm.push(self.run_commands(remaining, otherwise));

        // After `if docker stack ls | grep shop; then docker stack rm shop; fi`, the stack is gone on both paths.
        let removes_stack =
            end_states_by_arm.iter().flatten().any(|it| it.run_state.has_removals());
        if removes_stack && matches!(arms, [(condition, _)] if asks_for_stack(condition)) {
            share_removals(&mut end_states_by_arm);
        }
        distinct(end_states_by_arm.into_iter().flatten().collect())
    }

    /// Divides `states`, the possible paths through a script, by the condition `head` of an `if`. Returns those in
    /// which it holds, and those in which it does not. If it cannot be decided in a state, that state goes into both
    /// lists.
    fn split_by_condition(
        &mut self,
        states: Vec<ShellState>,
        head: &[ShellCommand],
    ) -> (Vec<ShellState>, Vec<ShellState>) {
        let mut taken = Vec::new();
        let mut not_taken = Vec::new();

        for mut state in states {
            match self.holds(&mut state, head) {
                Some(true) => taken.push(state),
                Some(false) => not_taken.push(state),
                None => {
                    // Inside `if [ "$1" = prod ]`, the unknown `$1` is known to be `prod`.
                    let values = self.condition(&mut state, head);
                    let mut if_true = state.bound(&values, &self.facts.budget);
                    // Number the condition, and record the outcome in each state. That later shows that the deploys of
                    // the two branches exclude each other.
                    let condition = self.facts.next_condition();
                    if_true.run_state.take(condition, true);
                    state.run_state.take(condition, false);
                    taken.push(if_true);
                    not_taken.push(state);
                }
            }
        }
        (taken, not_taken)
    }

    /// Runs each arm of a `case` that can match, up to the first that certainly does.
    ///
    /// For `case "$1" in prod) … ;; staging) … ;; esac` with an unknown `$1`, each arm runs with the value that
    /// selects it.
    fn case(
        &mut self,
        mut state: ShellState,
        word: &str,
        arms: &[(Vec<String>, Vec<ShellCommand>)],
    ) -> Vec<ShellState> {
        let word = self.string(&mut state, word);
        let mut end_states = Vec::new();
        let mut has_certain_match = false;
        // Each state records its arm under this number, which later shows that deploys in different arms exclude each
        // other.
        let condition = self.facts.next_condition();

        for (patterns, body) in arms {
            for pattern in patterns {
                let pattern = self.string(&mut state, pattern);
                // Each pattern can copy the state, which counts towards the work limit.
                if !self.facts.budget.spend(word.len() + state.copied_size(state.addresses())) {
                    return vec![state];
                }

                let mut arm_state = match matches_pattern(&word, &pattern) {
                    Some(false) => continue,
                    Some(true) => {
                        has_certain_match = true;
                        state.clone()
                    }
                    None => self.assuming_match(&state, &word, &pattern),
                };
                if !has_certain_match {
                    arm_state.run_state.take(condition, &pattern);
                }
                end_states.extend(self.run_commands(vec![arm_state], body));
            }
            if has_certain_match {
                return distinct_arms(end_states);
            }
        }

        // Add the path on which no arm matches. With a `*` arm, there is none, unless no other path has remained.
        let has_default = arms.iter().flat_map(|(patterns, _)| patterns).any(|it| it == "*");
        if end_states.is_empty() || !has_default {
            state.run_state.take(condition, "*");
            end_states.push(state);
        }
        distinct_arms(end_states)
    }

    /// Interprets a call of the script's function `name`, and returns a state for each path through it. A call that is
    /// nested too deeply, as in an endless recursion, is skipped.
    pub(super) fn call(
        &mut self,
        state: ShellState,
        name: &str,
        arguments: &[String],
    ) -> Vec<ShellState> {
        if self.depth >= DEPTH {
            return vec![state];
        }
        let Some(body) = self.functions.get(name).cloned() else { return vec![state] };

        let is_first_call = !self.called.contains(name) && self.called.insert(name.to_owned());
        // A *quiet* function, such as one that only logs, leaves the state as it is. It is interpreted just once, to
        // learn which variables it expects from the environment.
        if self.is_quiet_function(&body) {
            if is_first_call {
                self.run_function(state.clone(), &body, arguments);
            }
            return vec![state];
        }

        let earlier_deploys = self.facts.deploys.len();
        let states = self.run_function(state, &body, arguments);
        // The function may come from a sourced file, and be a helper such as `deploy() { docker stack deploy "$@"; }`.
        // That file is also read by itself, without these arguments. If this call has shown which files are deployed,
        // record it, so that the helper is not reported as a deploy of unknown files.
        if self.facts.has_named_files_after(earlier_deploys) {
            let runs = self.libraries.iter().map(|library| format!("{library} {name}"));
            self.facts.helper_runs.extend(runs);
        }
        states
    }

    /// Returns the state within an arm of a `case`. If `word` is an unknown variable, it has the value of the pattern.
    fn assuming_match(&self, state: &ShellState, word: &str, pattern: &str) -> ShellState {
        match placeholder::parts(word).as_slice() {
            [placeholder::StringPart::Variable(name, _)] if !has_glob(pattern) => {
                state.bound(&[((*name).to_owned(), pattern.to_owned())], &self.facts.budget)
            }
            _ => state.clone(),
        }
    }

    /// Interprets `source FILE ARGUMENTS`. The arguments replace `$1`, `$2`, … while the file runs. Without any, it
    /// sees those of its caller.
    pub(super) fn source_with_arguments(
        &mut self,
        mut state: ShellState,
        words: &[String],
    ) -> Vec<ShellState> {
        self.facts.start_program("source", words);
        let file = super::builtin::operand(words, 0);
        let arguments = words.splitn(2, |it| it == file).nth(1).unwrap_or_default();
        if arguments.is_empty() {
            return self.source(state, file);
        }

        let outer = state.variables.clone();
        state.variables.copy_arguments_from(&argument_variables(arguments));
        let mut states = self.source(state, file);
        for state in &mut states {
            state.variables.copy_arguments_from(&outer);
        }
        states
    }

    /// Runs the body of a function with `arguments` as `$1`, `$2`, … and `$@`, and then restores those of the caller.
    fn run_function(
        &mut self,
        state: ShellState,
        body: &[ShellCommand],
        arguments: &[String],
    ) -> Vec<ShellState> {
        self.depth += 1;
        let call_position = self.at;
        let outer = state.variables.clone();

        let mut inner = state;
        inner.variables.copy_arguments_from(&argument_variables(arguments));
        let mut states = self.run_commands(vec![inner], body);

        for state in &mut states {
            state.variables.copy_arguments_from(&outer);
            if state.flow == ShellFlow::Returned {
                state.flow = ShellFlow::On;
            }
        }
        self.depth -= 1;
        self.at = call_position;
        states
    }
}

/// Whether a word matches a pattern of a `case`. Returns `None` for an unknown word, or a glob other than `*`.
fn matches_pattern(word: &str, pattern: &str) -> Option<bool> {
    if !placeholder::is_known(word) {
        return None;
    }
    if pattern == "*" {
        return Some(true);
    }
    if has_glob(pattern) { None } else { Some(pattern == word) }
}

/// Returns the different outputs of the states, in order.
fn distinct_outputs(states: Vec<ShellState>) -> Vec<ProgramOutput> {
    let mut outputs = Vec::new();
    for mut state in states {
        let output = state.output.take();
        if !outputs.contains(&output) {
            outputs.push(output);
        }
    }
    outputs
}

/// Gives the final states of all branches the removals of each branch that continues.
fn share_removals(ends: &mut [Vec<ShellState>]) {
    let continuing = ends.iter().filter(|states| states.iter().any(|it| it.flow == ShellFlow::On));
    let trails: Vec<_> = continuing.filter_map(|states| ShellState::common_trail(states)).collect();

    for state in ends.iter_mut().flatten() {
        for trail in trails.iter().filter(|it| it.has_removals()) {
            state.run_state.add_removals(trail);
        }
    }
}

/// Returns `$1`, `$2`, … and `$@` for the arguments of a function.
pub(super) fn argument_variables(arguments: &[String]) -> VariableTable {
    let mut variables = VariableTable::default();
    for (argument, number) in arguments.iter().zip(1_usize..) {
        variables.insert(&number.to_string(), argument);
    }
    variables.insert("@", &arguments.join(" "));
    variables
}

/// Adds `more` to `states`. Most commands run in only one state, and then nothing has to be copied.
pub(super) fn append(states: &mut Vec<ShellState>, mut more: Vec<ShellState>) {
    if states.is_empty() {
        *states = more;
    } else {
        states.append(&mut more);
    }
}
