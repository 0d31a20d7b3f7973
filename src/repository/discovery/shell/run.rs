//! Interprets a script without side effects. If a condition cannot be decided, both branches are
//! followed. Loops over globs use the files of the repository.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use rustc_hash::FxHashSet;

use swarm_plan_core::shell::command::{Command, Redirect};

use crate::repository::discovery::script::budget::{COMMAND, FOR_ALL_PATHS, FOR_ONE_PATH};
use crate::repository::discovery::script_facts::{Place, ScriptFacts};
use crate::repository::discovery::shell::condition::asks_for_stack;
use crate::repository::discovery::shell::state::{Flow, Output, State};
use crate::repository::discovery::shell::table::Table;
use crate::repository::discovery::steps::is_understood;
use crate::repository::discovery::world::{World, has_glob};
use crate::repository::discovery::{path, placeholder};

/// The maximum number of paths through a script that are followed.
const MAX_STATES: usize = 16;

/// The maximum depth of function calls and nested scripts.
pub(super) const DEPTH: usize = 24;

/// The maximum depth of the compound commands and expansions that are running, including those of callers.
pub(super) const NESTING: usize = 120;

pub(in crate::repository::discovery) struct Runner<'w, 't> {
    pub(super) world: &'w World<'t>,
    pub(super) place: &'w Place,
    pub(super) facts: &'w mut ScriptFacts,
    pub(super) functions: BTreeMap<String, Rc<Vec<Command>>>,
    called: BTreeSet<String>,
    /// The outputs of process substitutions, `<(…)`, indexed by the number in their placeholder.
    pub(super) streams: Vec<Output>,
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
    pub(super) substitutions: BTreeMap<String, Output>,
    /// The number of pipes, redirections and substitutions that receive the current output.
    pub(super) captures: usize,
    /// The variables that can affect a deploy.
    pub(super) relevant: FxHashSet<String>,
    /// The variables that the script reads but never sets, and so expects from its environment.
    pub(super) inputs: BTreeSet<String>,
    /// Whether the environment may have additional variables that the repository does not show.
    pub(super) has_more: bool,
}

impl<'w, 't> Runner<'w, 't> {
    pub(in crate::repository::discovery) fn new(
        world: &'w World<'t>,
        place: &'w Place,
        facts: &'w mut ScriptFacts,
    ) -> Self {
        Self {
            world,
            place,
            facts,
            functions: BTreeMap::new(),
            called: BTreeSet::new(),
            streams: Vec::new(),
            at: 0,
            inner: 0,
            nesting: 0,
            depth: 0,
            evals: 0,
            env_file: None,
            substitutions: BTreeMap::new(),
            captures: 0,
            relevant: ["DOCKER_HOST", "DOCKER_CONTEXT"].map(str::to_owned).into_iter().collect(),
            inputs: BTreeSet::new(),
            has_more: false,
        }
    }

    /// Interprets a whole script, and returns the states at its end. Each function that it defines but never
    /// calls is a run of its own.
    pub(in crate::repository::discovery) fn script(
        &mut self,
        state: State,
        text: &str,
    ) -> Vec<State> {
        if !self.facts.budget.spend(COMMAND + 8 * text.len()) {
            return vec![state];
        }
        let parsed = self.facts.parsed.get(text);
        parsed.mentions.add_to(&mut self.relevant);
        let first = self.facts.deploys.len();
        let trail = state.trail.clone();
        let states = self.list(vec![state], &parsed.commands);
        let idle: Vec<_> = self.functions.iter().filter(|it| !self.called.contains(it.0)).collect();
        let idle: Vec<_> = idle.into_iter().map(|it| (it.0.clone(), it.1.clone())).collect();
        for (name, body) in idle {
            if self.facts.calls.is_empty() && self.called.insert(name.clone()) {
                let run = self.facts.run.clone();
                self.facts.run = format!("{run} {name}");
                let mut ways: Vec<_> = states.iter().take(2).cloned().collect();
                for it in &mut ways {
                    it.flow = Flow::On;
                    it.trail.clone_from(&trail);
                }
                self.list(ways, &body);
                self.facts.run = run;
            }
        }
        for it in &mut self.facts.deploys[first..] {
            if self.facts.budget.spend(64 * self.inputs.len()) {
                it.given.extend(self.inputs.iter().cloned());
            }
            it.others |= self.has_more;
        }
        states
    }

    /// Interprets an embedded script, such as the argument of `eval` or `bash -c`.
    pub(super) fn nested(&mut self, states: Vec<State>, text: &str) -> Vec<State> {
        if self.depth >= DEPTH || !self.facts.budget.spend(COMMAND + 8 * text.len()) {
            return states;
        }
        self.depth += 1;
        self.inner += 1;
        let parsed = self.facts.parsed.get(text);
        parsed.mentions.add_to(&mut self.relevant);
        let states = self.list(states, &parsed.commands);
        self.inner -= 1;
        self.depth -= 1;
        states
    }

    pub(super) fn list(&mut self, mut states: Vec<State>, commands: &[Command]) -> Vec<State> {
        if self.nesting >= NESTING {
            self.facts.budget.exceed();
        }
        self.nesting += 1;
        for command in commands {
            if !self.facts.budget.spend(states.len()) {
                break;
            }
            let others = states.len().saturating_sub(1);
            let mut next = Vec::with_capacity(states.len());
            for state in states {
                // Charge for `distinct`, which compares each state with the others.
                let comparisons =
                    others * (state.variables.len() + state.given.len() + state.literals.len());
                if !self.facts.budget.spend(comparisons) || state.flow != Flow::On {
                    next.push(state);
                    continue;
                }
                if let (0, Command::Simple(it)) = (self.inner, command) {
                    self.at = it.at;
                }
                let before = state.addresses();
                for after in self.command(state, command) {
                    self.facts.budget.spend(COMMAND + after.copied_size(before) / 4);
                    next.push(after);
                }
            }
            states = self.continued(next);
        }
        self.nesting -= 1;
        states
    }

    /// Returns the states in which the next command runs. A long script that leads to no deploy is still read for the
    /// files that each branch writes, builds or starts, but not with every combination of values.
    fn continued(&self, states: Vec<State>) -> Vec<State> {
        let ScriptFacts { is_auxiliary, deploys, budget, .. } = &*self.facts;
        if !is_auxiliary || !deploys.is_empty() || budget.spent() <= FOR_ALL_PATHS {
            return distinct(states);
        }
        if budget.spent() > FOR_ONE_PATH {
            budget.exceed();
        }
        merged(states, |one, other| one.flow == other.flow)
    }

    fn command(&mut self, mut state: State, command: &Command) -> Vec<State> {
        match command {
            Command::Simple(it) => self.simple(state, it),
            Command::Pipe(stages) => self.pipe(&state, stages),
            Command::If { arms, otherwise } => self.branches(state, arms, otherwise),
            Command::For { name, words, body } => self.each(state, name, words, body),
            Command::While { head, body } => {
                state.wait();
                self.repeat(state, head, body)
            }
            Command::Case { word, arms } => self.case(state, word, arms),
            Command::Function { name, body } => {
                self.functions.insert(name.clone(), body.clone());
                vec![state]
            }
            Command::Group { body, is_subshell: false } => self.list(vec![state], body),
            Command::Group { body, is_subshell: true } => {
                let after = self.list(vec![state.clone()], body);
                state.resume(&after);
                let output = after.into_iter().next().map(|it| it.output).unwrap_or_default();
                vec![State { output, ..state }]
            }
            Command::Redirected(inner, redirects) => {
                let input = state.input.clone();
                let (mut state, made) = self.redirected(state, redirects);
                let before = std::mem::take(&mut state.output);
                self.captures += usize::from(made.is_some());
                let mut states = self.command(state, inner);
                self.captures -= usize::from(made.is_some());
                for it in &mut states {
                    let printed = std::mem::replace(&mut it.output, before.clone());
                    self.deliver(it, printed, made.as_deref());
                    it.input.clone_from(&input);
                }
                states
            }
        }
    }

    /// Applies input redirections to the state, and returns it with the path of the output file, if
    /// any.
    pub(super) fn redirected(
        &mut self,
        mut state: State,
        redirects: &[Redirect],
    ) -> (State, Option<String>) {
        let mut made = None;
        for it in redirects {
            match it {
                Redirect::From(word) => {
                    let path = self.string(&mut state, word);
                    let known = placeholder::parts(&path);
                    let input = if let [placeholder::Part::Stream(number)] = known.as_slice() {
                        self.streams.get(*number).cloned().unwrap_or_default()
                    } else {
                        Output { sources: vec![state.source(&path)], ..Output::default() }
                    };
                    state.input = input.into();
                }
                Redirect::To(word) => made = Some(self.string(&mut state, word)),
                Redirect::Append(word) => {
                    let file = self.string(&mut state, word);
                    // A stack file stays what is deployed, with lines that are not known.
                    let is_stack = state
                        .folders
                        .iter()
                        .any(|it| self.world.stack_files.contains_key(&path::join(it, &file)));
                    if is_stack {
                        self.facts.unread_step(&state, ">>", &file);
                    }
                    made = Some(if is_stack { "/dev/null".to_owned() } else { file });
                }
                Redirect::Other => {}
                Redirect::Here { text, .. } => {
                    self.facts.budget.spend(text.len());
                    state.input = Output { text: Some(text.clone()), ..Output::default() }.into();
                }
            }
        }
        (state, made)
    }

    /// Records a command's output as the file `made`, or else appends it to the state's output.
    pub(super) fn deliver(&mut self, state: &mut State, printed: Output, made: Option<&str>) {
        match made {
            Some(path) => {
                let filter = printed.processing.filters.last();
                if path.contains(".y")
                    && !filter.is_some_and(|it| is_understood(it))
                    && !printed
                        .sources
                        .iter()
                        .any(|it| it.path.contains(".y") || !placeholder::is_known(&it.path))
                {
                    let program = filter.and_then(|it| it.first());
                    self.facts.unread_step(state, program.map_or(">", |it| it), path);
                }
                self.facts.wrote(self.place, state, path, printed);
            }
            None if self.captures > 0 => state.output.add(printed),
            // Messages would keep states apart that are otherwise the same.
            None => {}
        }
    }

    fn pipe(&mut self, state: &State, stages: &[Command]) -> Vec<State> {
        let mut ways = vec![State { output: Output::default(), ..state.clone() }];
        for (at, stage) in stages.iter().enumerate() {
            if at > 0 {
                for it in &mut ways {
                    it.input = std::mem::take(&mut it.output).into();
                }
            }
            let is_piped = usize::from(at + 1 < stages.len());
            self.captures += is_piped;
            ways = self.list(ways, std::slice::from_ref(stage));
            self.captures -= is_piped;
        }
        // Each stage runs in a subshell, so its variables do not survive.
        let mut state = state.clone();
        state.resume(&ways);
        let mut outputs: Vec<Output> = Vec::new();
        for it in ways {
            if !outputs.contains(&it.output) {
                outputs.push(it.output);
            }
        }
        let all = outputs.into_iter().map(|printed| {
            let mut state = state.clone();
            state.output.add(printed);
            state
        });
        all.collect()
    }

    fn branches(
        &mut self,
        state: State,
        arms: &[(Vec<Command>, Vec<Command>)],
        otherwise: &[Command],
    ) -> Vec<State> {
        let mut ways = vec![state];
        let mut ends = Vec::new();
        for (head, body) in arms {
            self.facts.budget.spend(ways.iter().map(|it| it.copied_size(it.addresses())).sum());
            let mut taken = Vec::new();
            let mut passed = Vec::new();
            for mut it in ways {
                match self.holds(&mut it, head) {
                    Some(true) => taken.push(it),
                    Some(false) => passed.push(it),
                    None => {
                        let values = self.condition(&mut it, head);
                        let mut way = it.bound(&values, &self.facts.budget);
                        let condition = self.facts.next_condition();
                        way.trail.take(condition, true);
                        it.trail.take(condition, false);
                        taken.push(way);
                        passed.push(it);
                    }
                }
            }
            let taken = if head.is_empty() { taken } else { self.list(taken, head) };
            ends.push(self.list(taken, body));
            ways = passed;
            if ways.is_empty() {
                break;
            }
        }
        ends.push(self.list(ways, otherwise));
        // A stack that is removed if it exists is gone in either case.
        let is_guard = matches!(arms, [(head, _)] if asks_for_stack(head));
        let removing = ends.iter().filter(|it| is_guard && it.iter().any(|it| it.flow == Flow::On));
        let trails: Vec<_> = removing.filter_map(|it| State::common_trail(it)).collect();
        let mut done: Vec<State> = ends.into_iter().flatten().collect();
        for state in &mut done {
            for trail in trails.iter().filter(|it| it.has_removals()) {
                state.trail.add_removals(trail);
            }
        }
        distinct(done)
    }

    fn case(
        &mut self,
        mut state: State,
        word: &str,
        arms: &[(Vec<String>, Vec<Command>)],
    ) -> Vec<State> {
        let word = self.string(&mut state, word);
        let mut done = Vec::new();
        let mut is_open = true;
        let condition = self.facts.next_condition();
        for (patterns, body) in arms {
            for pattern in patterns {
                let pattern = self.string(&mut state, pattern);
                if !self.facts.budget.spend(word.len() + state.copied_size(state.addresses())) {
                    return vec![state];
                }
                let is_decided =
                    placeholder::is_known(&word) && (!has_glob(&pattern) || pattern == "*");
                if is_decided && pattern != word && pattern != "*" {
                    continue;
                }
                let mut way = state.clone();
                if is_decided {
                    is_open = false;
                } else if let [placeholder::Part::Variable(name, _)] =
                    placeholder::parts(&word).as_slice()
                    && !has_glob(&pattern)
                {
                    way = way.bound(&[((*name).to_owned(), pattern.clone())], &self.facts.budget);
                }
                if is_open {
                    way.trail.take(condition, &pattern);
                }
                done.extend(self.list(vec![way], body));
            }
            if !is_open {
                return distinct(done);
            }
        }
        if done.is_empty() || !arms.iter().any(|it| it.0.iter().any(|it| it == "*")) {
            state.trail.take(condition, "*");
            done.push(state);
        }
        distinct(done)
    }

    /// Runs a function of the script.
    pub(super) fn call(&mut self, state: State, name: &str, arguments: &[String]) -> Vec<State> {
        let Some(body) = self.functions.get(name).cloned().filter(|_| self.depth < DEPTH) else {
            return vec![state];
        };
        let is_first = !self.called.contains(name) && self.called.insert(name.to_owned());
        if !self.is_quiet_function(&body) {
            return self.run_function(state, &body, arguments);
        }
        // One call shows which variables it expects from the environment.
        if is_first {
            self.run_function(state.clone(), &body, arguments);
        }
        vec![state]
    }

    fn run_function(&mut self, state: State, body: &[Command], arguments: &[String]) -> Vec<State> {
        self.depth += 1;
        let at = self.at;
        let outer = state.variables.clone();
        let mut inner = state;
        let all = arguments.join(" ");
        let numbers: Vec<String> = (1..=arguments.len()).map(|it| it.to_string()).collect();
        let own = numbers.iter().zip(arguments).map(|it| (it.0.as_str(), it.1.as_str()));
        set_arguments(&mut inner.variables, &own.chain([("@", all.as_str())]).collect());
        let mut states = self.list(vec![inner], body);
        let outer = self::arguments(&outer);
        for it in &mut states {
            set_arguments(&mut it.variables, &outer);
            it.flow = if it.flow == Flow::Returned { Flow::On } else { it.flow };
        }
        self.depth -= 1;
        self.at = at;
        states
    }
}

/// Returns the variables that are arguments of a script or a function.
fn arguments(variables: &Table) -> BTreeMap<&str, &str> {
    let is_position = |name: &str| name.bytes().all(|it| it.is_ascii_digit()) && name != "0";
    let numbered = variables.numbered().filter(|it| is_position(it.0));
    numbered.chain(variables.get("@").map(|it| ("@", it))).collect()
}

/// Replaces all such variables.
fn set_arguments(variables: &mut Table, new: &BTreeMap<&str, &str>) {
    let stale = arguments(variables).into_keys().filter(|it| !new.contains_key(it));
    for name in stale.map(str::to_owned).collect::<Vec<_>>() {
        variables.remove(&name);
    }
    for (name, value) in new {
        variables.insert(name, value);
    }
}

/// Merges equivalent states, and drops those beyond the limit.
pub(super) fn distinct(states: Vec<State>) -> Vec<State> {
    merged(states, State::is_equivalent)
}

/// Merges each state into the first for which `is_same` holds, and drops those beyond the limit.
fn merged(states: Vec<State>, is_same: fn(&State, &State) -> bool) -> Vec<State> {
    if states.len() < 2 {
        return states;
    }
    let mut kept: Vec<State> = Vec::with_capacity(states.len());
    for state in states {
        if let Some(same) = kept.iter_mut().find(|it| is_same(it, &state)) {
            same.intersect(&state);
        } else if kept.len() < MAX_STATES {
            kept.push(state);
        } else {
            for other in &mut kept {
                other.intersect(&state);
            }
        }
    }
    kept
}
