//! Makefiles: the commands that each target runs, including those of its prerequisites.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use crate::deployers::loaded::{LoadedFile, Syntax};
use crate::deployers::shell_file::Formula;
use crate::repository::discovery::path;
use crate::repository::discovery::placeholder;
use crate::repository::discovery::programs::mentions_renderer;
use crate::repository::discovery::script::budget::{Budget, COMMAND, MAX_VALUE, SEARCH};
use crate::repository::discovery::script::{Script, read_script, start, starts};
use crate::repository::discovery::script_facts::{Place, ScriptFacts};
use crate::repository::discovery::shell::{Runner, State, is_name};
use crate::repository::discovery::world::{Among, World};

/// The maximum depth of variables that refer to each other.
const DEPTH: usize = 12;

/// The maximum number of targets of one rule, and of words of one `foreach`.
const TARGETS: usize = 300;

#[derive(Default)]
struct Makefile {
    global: Variables,
    /// The target-specific variables, by target.
    specific: BTreeMap<String, Variables>,
    rules: Vec<Rule>,
    exports_all: bool,
    /// The included files that are not Makefiles, each with whether a conditional encloses it.
    env_files: Vec<(String, bool)>,
    /// The global values before the last of these files. Later assignments replace those of the files.
    before_include: BTreeMap<String, String>,
    /// The variables that are marked `unexport`.
    unexported: BTreeSet<String>,
}

#[derive(Default)]
struct Variables {
    /// The unexpanded values.
    values: BTreeMap<String, String>,
    /// The variables that are marked `export`.
    exported: BTreeSet<String>,
    /// The variables that are set with `?=`, which expects them from the environment.
    defaulted: BTreeSet<String>,
    /// The variables that are set within a conditional, which is not evaluated.
    conditional: BTreeSet<String>,
}

/// An assignment in an included env file.
#[derive(Clone)]
struct Included {
    path: String,
    /// The unexpanded value. Make keeps its quotes, and the spaces before a comment.
    value: String,
    is_exact: bool,
    is_exported: bool,
}

/// A rule as it is written.
pub(crate) struct Rule {
    pub targets: String,
    pub needs: String,
    /// The commands of the recipe, each with its 1-based line number.
    pub commands: Vec<(usize, String)>,
}

/// The arguments of a `make` command in another script.
pub(in crate::repository::discovery) struct Call<'c> {
    /// The targets and the assignments.
    pub(in crate::repository::discovery) words: Vec<&'c String>,
    /// The number of commands that enclose the call.
    pub(in crate::repository::discovery) nesting: usize,
}

pub(super) fn find_deploys(world: &World, script: &Script, facts: &mut ScriptFacts) {
    let budget = facts.budget.clone();
    let make = read(world, &script.path, &script.text, &budget);
    let arguments = Variables::default();
    let mut scope =
        Scope::new(world, &budget, &make, &script.path, &arguments, start(&script.path));
    let trail = scope.base.trail.clone();
    for target in scope.targets.clone() {
        facts.begin_run(format!("{} {target}", script.path));
        scope.base.trail.clone_from(&trail);
        scope.built.clear();
        scope.build(&target, 0, facts);
    }
}

/// Follows a `make` command whose environment is `state`, and returns the state after it.
pub(in crate::repository::discovery) fn call(
    world: &World,
    path: &str,
    text: &str,
    state: State,
    call: &Call,
    facts: &mut ScriptFacts,
) -> State {
    let budget = facts.budget.clone();
    let make = read(world, path, text, &budget);
    let mut arguments = Variables::default();
    let mut goals: Vec<String> = call.words.iter().map(|it| (*it).clone()).collect();
    goals.retain(|it| {
        !it.contains('=') || !arguments.define(&format!("export {it}"), false, None, &budget)
    });
    let mut scope = Scope::new(world, &budget, &make, path, &arguments, state);
    scope.nesting = call.nesting;
    if goals.is_empty() {
        let named = make.global.values.get(".DEFAULT_GOAL");
        goals.extend(named.or_else(|| scope.targets.iter().find(|it| !it.contains('%'))).cloned());
    }
    for goal in goals {
        scope.build(&goal, 0, facts);
    }
    scope.base
}

struct Scope<'s, 't> {
    world: &'s World<'t>,
    budget: &'s Rc<Budget>,
    make: &'s Makefile,
    path: &'s str,
    /// The targets that can be run, in the order of the file.
    targets: Vec<String>,
    rules: BTreeMap<String, Vec<&'s Rule>>,
    /// The targets that the current run has reached.
    built: BTreeSet<String>,
    /// The targets that neither deploy nor change the trail, which other runs need not follow again.
    idle: BTreeSet<String>,
    /// The variables on the command line.
    arguments: &'s Variables,
    /// The target-specific variables that apply, those of the current target last.
    specific: Vec<&'s Variables>,
    /// `$@` and the other automatic variables.
    automatic: BTreeMap<String, String>,
    /// The state in which each command starts.
    base: State,
    state: State,
    /// The variables that get their values from included env files.
    included: BTreeMap<String, Included>,
    /// Whether one of these files is missing.
    lacks_include: bool,
    /// Cleared when an expansion uses a value that is only approximated.
    is_exact: bool,
    /// Variables that nothing sets. They come from the command line or the environment.
    inputs: Vec<String>,
    nesting: usize,
}

impl<'s, 't> Scope<'s, 't> {
    fn new(
        world: &'s World<'t>,
        budget: &'s Rc<Budget>,
        make: &'s Makefile,
        path: &'s str,
        arguments: &'s Variables,
        state: State,
    ) -> Self {
        let mut scope = Self {
            world,
            budget,
            make,
            path,
            targets: Vec::new(),
            rules: BTreeMap::new(),
            built: BTreeSet::new(),
            idle: BTreeSet::new(),
            arguments,
            specific: Vec::new(),
            automatic: BTreeMap::new(),
            base: State::default(),
            state,
            included: BTreeMap::new(),
            lacks_include: false,
            is_exact: true,
            inputs: Vec::new(),
            nesting: 0,
        };
        scope.include();
        scope.base = scope.state.clone();
        // Special targets such as `.PHONY` are never run.
        let is_special = |it: &str| it.starts_with('.') && !it.contains(char::is_lowercase);
        for rule in &make.rules {
            let targets = scope.expand(&rule.targets, 0);
            for target in targets.split_whitespace().filter(|it| !is_special(it)).take(TARGETS) {
                let rules = scope.rules.entry(target.to_owned()).or_default();
                scope.targets.extend(rules.is_empty().then(|| target.to_owned()));
                rules.push(rule);
            }
        }
        scope
    }

    /// Returns the rules for a target, and the text that `%` stands for in them.
    fn rules_for(&self, target: &str) -> (Vec<&'s Rule>, String) {
        let mut rules = self.rules.get(target).cloned().unwrap_or_default();
        let mut stem = placeholder::variable("*", None);
        let is_file = target.contains(['.', '/']);
        if rules.iter().all(|it| it.commands.is_empty()) && !is_file {
            self.budget.spend(16 * self.rules.len());
            let patterns =
                self.rules.iter().filter(|it| it.0 != target).filter_map(|(pattern, rules)| {
                    let (start, end) = pattern.split_once('%')?;
                    Some((target.strip_prefix(start)?.strip_suffix(end)?, rules))
                });
            if let Some((text, more)) = patterns.min_by_key(|it| it.0.len()) {
                rules.extend(more);
                text.clone_into(&mut stem);
            }
        }
        (rules, stem)
    }

    /// Follows the prerequisites of a target, and then its commands.
    fn build(&mut self, target: &str, depth: usize, facts: &mut ScriptFacts) {
        let is_idle = self.idle.contains(target) && !self.base.trail.is_removing();
        if is_idle
            || depth > DEPTH
            || !self.budget.spend(COMMAND)
            || !self.built.insert(target.to_owned())
        {
            return;
        }
        let before = (facts.deploys.len(), self.base.trail.clone(), self.specific.len());
        // Target-specific variables also apply to the prerequisites of the target.
        self.specific.extend(self.make.specific.get(target));
        let (rules, stem) = self.rules_for(target);
        let mut needs = Vec::new();
        for rule in &rules {
            // A static pattern rule has its prerequisites after a second colon.
            let own = self.expand(&rule.needs, 0);
            needs.push(own.rsplit(':').next().unwrap_or_default().replace('%', &stem));
        }
        let needs = needs.join(" ");
        let mut is_idle = true;
        facts.calls.push(target.to_owned());
        for need in needs.split_whitespace().filter(|it| *it != "|").take(TARGETS) {
            self.build(need, depth + 1, facts);
            is_idle &= self.idle.contains(need);
        }
        facts.calls.pop();
        let first = needs.split_whitespace().next().unwrap_or_default().to_owned();
        self.automatic =
            [("@", target.replace('%', &stem)), ("*", stem), ("<", first), ("^", needs)]
                .map(|(name, it)| (name.to_owned(), it))
                .into();
        let made = facts.made.len() + facts.steps.len();
        for (line, command) in rules.iter().flat_map(|it| &it.commands) {
            self.run(*line, command, facts);
        }
        is_idle &= (facts.deploys.len(), facts.made.len() + facts.steps.len()) == (before.0, made);
        if is_idle && self.base.trail == before.1 {
            self.idle.insert(target.to_owned());
        }
        self.specific.truncate(before.2);
    }

    /// Reads the env files that the Makefile includes.
    fn include(&mut self) {
        let make = self.make;
        let mut is_missing = false;
        for (file, is_conditional) in &make.env_files {
            if !self.budget.spend(SEARCH + 64 * file.len()) {
                return;
            }
            let file = self.expand(file, 0);
            let found = self.world.find_without_namesakes(&self.state.folders, &file);
            match found.first().filter(|_| placeholder::is_known(&file)) {
                Some(it) => self.include_file(&it.path, *is_conditional),
                None => is_missing = true,
            }
        }
        let inputs = self.inputs.len();
        for (name, it) in self.included.clone() {
            let is_exported =
                it.is_exported || make.exports_all || make.global.exported.contains(&name);
            if is_exported && !make.unexported.contains(&name) {
                self.is_exact = true;
                let value = self.value(&name, 0);
                let is_known =
                    self.is_exact && placeholder::is_known(&value) && !value.contains(path::ROOTED);
                self.state.export_from_file(
                    &name,
                    &it.path,
                    is_known.then(|| Formula::literal(&value)).as_ref(),
                );
            }
        }
        self.inputs.truncate(inputs);
        self.lacks_include = is_missing;
        self.state.others |= is_missing && make.exports_all;
        self.state.is_opaque |= is_missing;
    }

    fn include_file(&mut self, path: &str, is_conditional: bool) {
        let Makefile { global, before_include, exports_all, .. } = self.make;
        let text = read_script(self.world.tree, path)
            .filter(|it| self.budget.spend(4 * it.len()))
            .unwrap_or_default();
        let is_conditional = is_conditional || text.contains("\nendif");
        for (left, value) in text.lines().filter_map(|it| it.split('#').next()?.split_once('=')) {
            let name =
                left.trim_start_matches("export ").trim_end_matches([':', '?', '+', '!']).trim();
            let is_replaced = global.values.get(name) != before_include.get(name)
                && !global.defaulted.contains(name)
                && !global.conditional.contains(name);
            if !is_name(name) || is_replaced {
                continue;
            }
            let value = value.trim_start().to_owned();
            let has_rival = self.included.get(name).is_some_and(|it| it.value != value);
            let is_doubtful = has_rival && is_conditional
                || left.ends_with(['?', '+', '!'])
                || value.ends_with('\\');
            let it = Included {
                path: path.to_owned(),
                value,
                is_exact: !is_doubtful,
                is_exported: left.starts_with("export "),
            };
            self.included.insert(name.to_owned(), it);
        }
        self.state.note_file(LoadedFile::new(path, Syntax::Lines), *exports_all);
    }

    /// Returns the sets of variables that apply, in order of precedence.
    fn layers(&self) -> Vec<&'s Variables> {
        let specific = self.specific.iter().rev().copied();
        [self.arguments].into_iter().chain(specific).chain([&self.make.global]).collect()
    }

    /// Returns the set of variables that decides the value of `name`, or `None` if the environment or an env file does.
    fn layer_of(&self, name: &str) -> Option<&'s Variables> {
        let layer = self.layers().into_iter().find(|it| it.values.contains_key(name))?;
        let is_passed = self.base.given.contains(name) && self.base.variables.get(name).is_some();
        let is_included =
            std::ptr::eq(layer, &raw const self.make.global) && self.included.contains_key(name);
        Some(layer).filter(|it| !(is_included || is_passed && it.defaulted.contains(name)))
    }

    /// Follows one command of a recipe.
    fn run(&mut self, line: usize, command: &str, facts: &mut ScriptFacts) {
        self.state.clone_from(&self.base);
        let text = self.expand(command.trim_start().trim_start_matches(['@', '-', '+']), 0);
        // Only Docker and the scripts that run it need the environment.
        if ["stack", "compose"].iter().any(|it| text.contains(it))
            || mentions_renderer(&text)
            || starts(self.world, &text)
        {
            self.export();
        }
        let mut state = std::mem::take(&mut self.state);
        state.given.extend(self.inputs.drain(..));
        let lines = (line..line + text.split('\n').count()).collect();
        let place = Place { path: self.path.to_owned(), is_document: false, text, lines };
        let mut runner = Runner::new(self.world, &place, facts);
        runner.nesting = self.nesting;
        self.base.resume(&runner.script(state, &place.text));
    }

    /// Adds the variables that Make passes to a recipe to the state.
    fn export(&mut self) {
        let layers = self.layers();
        let exported = layers.iter().flat_map(|layer| {
            layer.exported.iter().chain(layer.values.keys().filter(|_| self.make.exports_all))
        });
        let exported: BTreeSet<&String> =
            exported.filter(|it| !self.make.unexported.contains(*it)).collect();
        let defaulted = layers.iter().flat_map(|it| &it.defaulted).cloned();
        if !self
            .budget
            .spend(self.state.size() / 4 + 64 * (exported.len() + defaulted.clone().count()))
        {
            return;
        }
        self.state.given.extend(defaulted);
        let inputs = self.inputs.len();
        for name in exported {
            let layer = self.layer_of(name);
            let is_global = layer.is_some_and(|it| std::ptr::eq(it, &raw const self.make.global));

            // The environment overrides a value that is set with `?=`.
            let is_open = match layer {
                Some(it) => it.conditional.contains(name) || it.defaulted.contains(name),
                None => self.state.given.contains(name) || !self.included.contains_key(name),
            };
            if is_open || self.lacks_include && is_global {
                self.state.given.insert(name);
                continue;
            }
            self.is_exact = true;
            let value = self.value(name, 0);
            self.state.export(name, &value);
            if !self.is_exact {
                self.state.set_literal(name, None);
            }
        }
        self.inputs.truncate(inputs);
    }

    fn expand(&mut self, text: &str, depth: usize) -> String {
        if !self.budget.spend(64 + 8 * text.len()) {
            return placeholder::unknown();
        }
        let mut done = String::with_capacity(text.len());
        let mut rest = text;
        while let Some(at) = rest.find('$') {
            if done.len() > MAX_VALUE {
                self.budget.exceed();
            }
            if self.budget.is_exceeded() {
                return placeholder::unknown();
            }
            done.push_str(&rest[..at]);
            rest = &rest[at + 1..];
            let Some(first) = rest.chars().next() else { break };
            let close = match first {
                '(' => ')',
                '{' => '}',
                _ => {
                    rest = &rest[first.len_utf8()..];
                    match first {
                        '$' => done.push('$'),
                        _ => done.push_str(&self.value(&first.to_string(), depth)),
                    }
                    continue;
                }
            };
            let end = closing(rest, first, close);
            let inner = &rest[1..end];
            rest = rest.get(end + 1..).unwrap_or_default();
            let value = if depth > DEPTH {
                placeholder::unknown()
            } else {
                self.reference(inner, depth + 1)
            };
            self.budget.allocate(value.len());
            done.push_str(&value);
        }
        done + rest
    }

    /// Evaluates the inside of `$(NAME)`, `$(NAME:a=b)` or `$(function words)`.
    fn reference(&mut self, inner: &str, depth: usize) -> String {
        if let Some((function, words)) = inner.split_once([' ', '\t']) {
            return self.function(function, words.trim_start(), depth);
        }
        if let Some((name, (from, to))) =
            inner.split_once(':').and_then(|(name, it)| Some((name, it.split_once('=')?)))
        {
            let value = self.value(name, depth);
            let (from, to) = if from.contains('%') {
                (from.to_owned(), to.to_owned())
            } else {
                (format!("%{from}"), format!("%{to}"))
            };
            return each(&value, &|it| substitute(it, &from, &to), self.budget);
        }
        let name = self.expand(inner, depth);
        self.value(&name, depth)
    }

    fn value(&mut self, name: &str, depth: usize) -> String {
        if let Some(it) = self.automatic.get(name) {
            self.budget.spend(64 + it.len());
            return it.clone();
        }
        let layer = self.layer_of(name);
        self.is_exact &=
            layer.is_none_or(|it| !it.conditional.contains(name)) && !self.lacks_include;
        if let Some(it) = layer.and_then(|it| it.values.get(name)) {
            return if depth > DEPTH { placeholder::unknown() } else { self.expand(it, depth + 1) };
        }
        if let Some(Included { value, is_exact, .. }) = self.included.get(name).cloned() {
            self.is_exact &= is_exact;
            return if depth > DEPTH {
                placeholder::unknown()
            } else {
                self.expand(&value, depth + 1)
            };
        }
        if let Some(it) = self.state.variables.get(name) {
            self.budget.spend(it.len());
            self.is_exact &= !it.contains(['$', '#']);
            return it.to_owned();
        }
        match name {
            "CURDIR" | "PWD" => path::rooted(self.state.folders.first().map_or("", |it| it)),
            "MAKE" => "make".to_owned(),
            _ => {
                if is_name(name) {
                    self.inputs.push(name.to_owned());
                }
                placeholder::variable(name, None)
            }
        }
    }

    fn function(&mut self, function: &str, words: &str, depth: usize) -> String {
        self.is_exact &=
            matches!(function, "addsuffix" | "addprefix" | "patsubst" | "subst" | "notdir");
        let budget: &Budget = self.budget;
        let each = |list: &str, change: &dyn Fn(&str) -> String| each(list, change, budget);
        let parts: Vec<&str> = words.splitn(3, ',').collect();
        let mut part = |at: usize| parts.get(at).map_or(String::new(), |it| self.expand(it, depth));
        match (function, parts.len()) {
            ("wildcard", _) => {
                let pattern = self.expand(words, depth);
                let found = pattern.split_whitespace().take_while(|it| {
                    budget.spend(SEARCH + 64 * it.len() + self.world.search_cost())
                });
                let found = found.flat_map(|one| {
                    let folder = self.state.folders.first().map_or("", |it| it);
                    self.world.matching(&path::join(folder, one), Among::Files)
                });
                found
                    .take_while(|it| budget.spend(64 + it.path.len()))
                    .map(|it| path::rooted(&it.path))
                    .collect::<Vec<_>>()
                    .join(" ")
            }
            ("addsuffix", 2) => {
                let more = part(0);
                let list = part(1);
                each(&list, &|it| format!("{it}{more}"))
            }
            ("addprefix", 2) => {
                let more = part(0);
                let list = part(1);
                each(&list, &|it| format!("{more}{it}"))
            }
            ("patsubst", 3) => {
                let from = part(0);
                let to = part(1);
                let list = part(2);
                each(&list, &|it| substitute(it, &from, &to))
            }
            ("subst", 3) => {
                let from = part(0);
                let to = part(1);
                let list = part(2);
                if from.is_empty() { list } else { budget.replace(&list, &from, &to) }
            }
            ("foreach", 3) => {
                let name = part(0);
                let list = part(1);
                let before = self.automatic.get(name.trim()).cloned();
                let mut found = Vec::new();
                for it in list
                    .split_whitespace()
                    .take(TARGETS)
                    .take_while(|it| budget.spend(64 + name.len() + it.len()))
                {
                    self.automatic.insert(name.trim().to_owned(), it.to_owned());
                    found.push(self.expand(parts[2], depth));
                }
                match before {
                    Some(it) => self.automatic.insert(name, it),
                    None => self.automatic.remove(name.trim()),
                };
                found.join(" ")
            }
            ("notdir", _) => each(&self.expand(words, depth), &|it| path::name(it).to_owned()),
            ("dir", _) => each(&self.expand(words, depth), &|it| format!("{}/", path::folder(it))),
            ("basename", _) => each(&self.expand(words, depth), &|word| {
                word.rsplit_once('.').map_or(word, |it| it.0).to_owned()
            }),
            ("sort" | "strip" | "abspath" | "realpath", _) => self.expand(words, depth),
            ("shell", _) => {
                let script = self.expand(words, depth);
                let place = Place::default();
                let mut facts = ScriptFacts::with_budget(self.budget.clone());
                let printed =
                    Runner::new(self.world, &place, &mut facts).printed(&self.state, &script);
                printed.text.map_or_else(placeholder::unknown, |it| each(&it, &str::to_owned))
            }
            ("or", _) => part(0),
            ("if", _) => part(1),
            _ => placeholder::unknown(),
        }
    }
}

/// Applies `change` to each word of a whitespace-separated list.
fn each(list: &str, change: &dyn Fn(&str) -> String, budget: &Budget) -> String {
    let changed = list.split_whitespace().map(change).take_while(|it| budget.spend(32 + it.len()));
    changed.collect::<Vec<_>>().join(" ")
}

/// Replaces the pattern `from` with `to` in one word, as `$(patsubst …)` does. `%` matches any
/// text.
fn substitute(word: &str, from: &str, to: &str) -> String {
    let Some((start, end)) = from.split_once('%') else {
        return if word == from { to.to_owned() } else { word.to_owned() };
    };
    let stem = word.strip_prefix(start).and_then(|it| it.strip_suffix(end));
    stem.map_or(word.to_owned(), |it| to.replacen('%', it, 1))
}

/// Returns the offset of the bracket that closes the one at the start of `text`, or the length of
/// `text` if it is unclosed.
fn closing(text: &str, open: char, close: char) -> usize {
    let mut depth = 0;
    for (at, it) in text.char_indices() {
        if it == open {
            depth += 1;
        } else if it == close {
            depth -= 1;
            if depth == 0 {
                return at;
            }
        }
    }
    text.len()
}

/// Returns the rules of a Makefile, without those that it includes.
pub(super) fn rules(text: &str) -> Vec<Rule> {
    let mut make = Makefile::default();
    read_into(&mut make, text, 0, &|_| None, &Budget::default());
    make.rules
}

fn read(world: &World, path: &str, text: &str, budget: &Budget) -> Makefile {
    let mut make = Makefile::default();
    let included = |file: &str| {
        let file = path::join(path::folder(path), file);
        let is_known = world.has_file(&file) && !path::name(&file).contains("env");
        is_known
            .then(|| read_script(world.tree, &file))?
            .filter(|it| budget.spend(SEARCH + 8 * it.len()))
    };
    read_into(&mut make, text, 0, &included, budget);
    make
}

/// Reads a Makefile that is included `depth` times. `included` returns the text of another one.
fn read_into(
    make: &mut Makefile,
    text: &str,
    depth: usize,
    included: &dyn Fn(&str) -> Option<String>,
    budget: &Budget,
) {
    let mut is_defining = false;
    let mut conditionals = 0_usize;
    for (line, text) in joined(text) {
        if let Some(command) = text.strip_prefix('\t') {
            if let Some(rule) = make.rules.last_mut().filter(|_| !is_defining) {
                rule.commands.push((line, command.to_owned()));
            } else if !is_defining {
                make.global.define(command, conditionals > 0, None, budget);
            }
            continue;
        }
        let text = text.trim();
        let word = text.split([' ', '\t', '(']).next().unwrap_or_default();
        if is_defining || word == "define" {
            is_defining = word != "endef";
            continue;
        }
        match word {
            "include" | "-include" | "sinclude" => {
                for file in text.split_whitespace().skip(1) {
                    match included(file).filter(|_| depth < 4 && conditionals == 0) {
                        Some(text) => {
                            // Its rules are followed when the file itself is read.
                            let rules = std::mem::take(&mut make.rules);
                            read_into(make, &text, depth + 1, included, budget);
                            make.rules = rules;
                        }
                        None => {
                            if file.to_ascii_lowercase().contains("env")
                                && budget.spend(64 * make.global.values.len())
                            {
                                make.env_files.push((file.to_owned(), conditionals > 0));
                                make.before_include.clone_from(&make.global.values);
                            }
                        }
                    }
                }
            }
            "ifeq" | "ifneq" | "ifdef" | "ifndef" => conditionals += 1,
            "endif" => conditionals = conditionals.saturating_sub(1),
            "unexport" => {
                make.unexported.extend(text.split_whitespace().skip(1).map(str::to_owned));
            }
            "" | "else" => {}
            _ if word.starts_with('#') => {}
            _ if text == "export" || text.starts_with(".EXPORT_ALL_VARIABLES") => {
                make.exports_all = true;
            }
            // This is the idiom that exports a whole env file:
            // `export $(shell sed 's/=.*//' .env)`.
            "export" if text["export".len()..].trim_start().starts_with('$') => {
                make.exports_all = true;
            }
            _ if make.global.define(text, conditionals > 0, None, budget) => {}
            _ => rule(line, text, conditionals > 0, make, budget),
        }
    }
}

impl Variables {
    /// Reads an assignment or an `export`, and returns whether the text is one. `outer` has the global
    /// variables if these are specific to a target.
    fn define(
        &mut self,
        text: &str,
        is_conditional: bool,
        outer: Option<&Self>,
        budget: &Budget,
    ) -> bool {
        let text =
            text.split(" #").next().unwrap_or_default().trim().trim_start_matches("override ");
        let exported = text.strip_prefix("export").filter(|it| it.starts_with([' ', '\t']));
        let Some((left, value)) = exported.unwrap_or(text).split_once('=') else {
            self.exported
                .extend(exported.into_iter().flat_map(str::split_whitespace).map(str::to_owned));
            return exported.is_some();
        };
        let name = left.trim_end_matches([':', '?', '+', '!']).trim();
        if name.is_empty() || name.contains([' ', ':', '\t', '$']) {
            return false;
        }
        let old = self.values.get(name).or_else(|| outer?.values.get(name));
        let value = match (left.chars().last(), old) {
            (Some('?'), Some(old)) if !is_conditional => old.clone(),
            (Some('+'), Some(old)) => format!("{old} {}", value.trim()),
            (Some('!'), _) => format!("$(shell {})", value.trim()),
            // `:=` is expanded immediately, so it can refer to the previous value.
            (Some(':'), Some(old)) => [format!("$({name})"), format!("${{{name}}}")]
                .iter()
                .fold(value.trim().to_owned(), |value, reference| {
                    budget.replace(&value, reference, old)
                }),
            _ => value.trim().to_owned(),
        };
        if budget.allocate(value.len()) {
            self.values.insert(name.to_owned(), value);
        }
        for (names, applies) in [
            (&mut self.exported, exported.is_some()),
            (&mut self.defaulted, left.ends_with('?')),
            (&mut self.conditional, is_conditional),
        ] {
            names.extend(applies.then(|| name.to_owned()));
        }
        true
    }
}

/// Reads a rule, or a target-specific variable.
fn rule(line: usize, text: &str, is_conditional: bool, make: &mut Makefile, budget: &Budget) {
    let Some((targets, rest)) = text.split_once(':') else { return };
    let (needs, command) = rest.split_once(';').map_or((rest, None), |it| (it.0, Some(it.1)));
    let needs = needs.trim_start_matches(':').split('#').next().unwrap_or_default();
    if needs.split('$').next().is_some_and(|it| it.contains('=')) {
        for target in targets.split_whitespace().take_while(|_| budget.spend(COMMAND + rest.len()))
        {
            let variables = make.specific.entry(target.to_owned()).or_default();
            variables.define(rest, is_conditional, Some(&make.global), budget);
        }
        return;
    }
    let commands = command.map(|it| (line, it.to_owned())).into_iter().collect();
    make.rules.push(Rule { targets: targets.to_owned(), needs: needs.to_owned(), commands });
}

/// Returns the logical lines with their 1-based numbers, joining those that end in a backslash.
fn joined(text: &str) -> Vec<(usize, String)> {
    let mut found: Vec<(usize, String)> = Vec::new();
    let mut is_open = false;
    for (at, line) in text.lines().enumerate() {
        match found.last_mut() {
            Some((_, last)) if is_open => {
                // In a recipe, Make keeps the backslash and line break, and the shell removes them.
                let is_recipe = last.starts_with('\t');
                if is_recipe {
                    last.push('\n');
                } else {
                    last.truncate(last.len() - 1);
                }
                last.push_str(if is_recipe {
                    line.trim_start_matches('\t')
                } else {
                    line.trim_start()
                });
            }
            _ => found.push((at + 1, line.to_owned())),
        }
        is_open = line.ends_with('\\');
    }
    found
}
