//! Makefiles: the commands that each target runs, including those of its prerequisites.
//!
//! Start with `MakeScope::build`, which follows one target. `parse` supplies the rules, through `cache`. `expand`
//! turns each line of a recipe into text for the shell interpreter.

mod cache;
mod expand;
mod parse;

pub(in crate::repository::discovery) use cache::ParsedMakefiles;
pub use parse::MakeRule;
pub(super) use parse::rules;

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use swarm_plan_core::limit::Limit;
use swarm_plan_lint::deploy_tools::loaded_env_files::{EnvFileSyntax, FileNeed, LoadedFile};
use swarm_plan_lint::deploy_tools::shell_file::UnexpandedValue;

use crate::repository::discovery::base::script_format::ScriptFile;
use crate::repository::discovery::base::{path, placeholder};
use crate::repository::discovery::interpreting::programs::mentions_renderer;
use crate::repository::discovery::interpreting::script_facts::{ScriptFacts, ScriptSource};
use crate::repository::discovery::reading::file_matching::DiscoveryFiles;
use crate::repository::discovery::reading::script_text::read_script;
use crate::repository::discovery::script::budget::{COMMAND, SEARCH, ScriptBudget};
use crate::repository::discovery::script::make::parse::{MakeVariables, Makefile, read};
use crate::repository::discovery::script::{start, starts};
use crate::repository::discovery::shell::{ShellInterpreter, ShellState, is_shell_identifier};

/// The maximum depth of variables that refer to each other.
const DEPTH: usize = 12;

/// An assignment in an included env file.
#[derive(Clone)]
struct IncludedAssignment {
    path: String,
    /// The unexpanded value. Make keeps its quotes, and the spaces before a comment.
    value: String,
    is_exact: bool,
    is_exported: bool,
}

/// The arguments of a `make` command in another script.
pub(in crate::repository::discovery) struct MakeCall<'c> {
    /// The targets and the assignments.
    pub(in crate::repository::discovery) words: Vec<&'c String>,
    /// The number of commands that enclose the call.
    pub(in crate::repository::discovery) nesting: usize,
}

/// Records the deploys in a Makefile. A user can start any target, so each is interpreted as if by `make TARGET`,
/// without variables on the command line.
pub(super) fn find_deploys(world: &DiscoveryFiles, script: &ScriptFile, facts: &mut ScriptFacts) {
    let budget = facts.budget.clone();
    let make = read(world, &script.path, &script.text, &budget);
    let arguments = MakeVariables::default();
    let mut scope =
        MakeScope::new(world, &budget, &make, &script.path, &arguments, start(&script.path));

    let initial_run_state = scope.base.run_state.clone();
    for target in scope.targets.clone() {
        facts.begin_run(format!("{} {target}", script.path));
        // Each goal starts afresh, without the built targets or effects such as `docker stack rm` of the one before.
        scope.base.run_state.clone_from(&initial_run_state);
        scope.built.clear();
        scope.build(&target, 0, facts);
    }
}

/// Interprets a command such as `make deploy TAG=1` in another script, records its deploys in `facts`, and returns the
/// state after it.
///
/// `path` and `text` are those of the Makefile. `state` has the caller's environment, and `call` the arguments.
pub(in crate::repository::discovery) fn call(
    world: &DiscoveryFiles,
    path: &str,
    text: &str,
    state: ShellState,
    call: &MakeCall,
    facts: &mut ScriptFacts,
) -> ShellState {
    let budget = facts.budget.clone();
    let make = facts.makefiles.get(world, path, text, &budget);

    let mut arguments = MakeVariables::default();
    let mut goals = Vec::new();
    for &word in &call.words {
        // Make exports the variables of its command line, and no condition applies to them.
        let is_variable =
            word.contains('=') && arguments.define(&format!("export {word}"), false, None, &budget);
        if !is_variable {
            goals.push(word.clone());
        }
    }

    let mut scope = MakeScope::new(world, &budget, &make, path, &arguments, state);
    // The commands that enclose this call count towards the limit on nesting in its recipes too.
    scope.nesting = call.nesting;
    // Without a goal, Make builds `.DEFAULT_GOAL`, or else the first target that is not a pattern.
    if goals.is_empty() {
        let named = make.global.values.get(".DEFAULT_GOAL");
        goals.extend(named.or_else(|| scope.targets.iter().find(|it| !it.contains('%'))).cloned());
    }

    for goal in goals {
        scope.build(&goal, 0, facts);
    }
    scope.base
}

struct MakeScope<'s, 't> {
    world: &'s DiscoveryFiles<'t>,
    budget: &'s Rc<ScriptBudget>,
    make: &'s Makefile,
    path: &'s str,
    /// The targets that can be run, in the order of the file.
    targets: Vec<String>,
    rules: BTreeMap<String, Vec<&'s MakeRule>>,
    /// The targets that the current run has reached.
    built: BTreeSet<String>,
    /// The targets that neither deploy nor change the trail, which other runs need not follow again.
    idle: BTreeSet<String>,
    /// The variables on the command line.
    arguments: &'s MakeVariables,
    /// The target-specific variables that apply, those of the current target last.
    specific: Vec<&'s MakeVariables>,
    /// `$@` and the other automatic variables.
    automatic: BTreeMap<String, String>,
    /// The state in which each command starts.
    base: ShellState,
    state: ShellState,
    /// The variables that get their values from included env files.
    included: BTreeMap<String, IncludedAssignment>,
    /// Whether one of these files is missing.
    lacks_include: bool,
    /// Cleared when an expansion uses a value that is only approximated.
    is_exact: bool,
    /// Variables that nothing sets. They come from the command line or the environment.
    inputs: Vec<String>,
    nesting: usize,
}

impl<'s, 't> MakeScope<'s, 't> {
    /// Prepares to interpret the Makefile `make` at `path`: reads the env files that it includes, and indexes its rules
    /// by target.
    ///
    /// `arguments` are the variables of the command line, as in `make deploy TAG=1`, and `state` is the environment in
    /// which Make starts.
    fn new(
        world: &'s DiscoveryFiles<'t>,
        budget: &'s Rc<ScriptBudget>,
        make: &'s Makefile,
        path: &'s str,
        arguments: &'s MakeVariables,
        state: ShellState,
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
            base: ShellState::default(),
            state,
            included: BTreeMap::new(),
            lacks_include: false,
            is_exact: true,
            inputs: Vec::new(),
            nesting: 0,
        };

        // The order matters. Each recipe line starts from `base`, which must have the variables of the env files, and
        // the names of targets can use those variables too.
        scope.read_included_env_files();
        scope.base = scope.state.clone();
        scope.index_rules();
        scope
    }

    /// Expands the targets of all rules, and lists the rules of each target.
    fn index_rules(&mut self) {
        // Special targets such as `.PHONY` are never run.
        let is_special = |it: &str| it.starts_with('.') && !it.contains(char::is_lowercase);

        for rule in &self.make.rules {
            let targets = self.expand(&rule.targets, 0);
            let targets = targets.split_whitespace().filter(|it| !is_special(it));
            for target in self.budget.exceeded_limits.take(Limit::Repetitions, targets) {
                let rules = self.rules.entry(target.to_owned()).or_default();
                if rules.is_empty() {
                    self.targets.push(target.to_owned());
                }
                rules.push(rule);
            }
        }
    }

    /// Returns the rules of a Makefile that apply to a `target`, and the *stem*, which is the text that `%` stands for
    /// in them. For `deploy-shop` and the pattern rule `deploy-%:`, it is `shop`. Without a pattern rule, it is
    /// unknown.
    fn rules_for(&self, target: &str) -> (Vec<&'s MakeRule>, String) {
        let mut rules = self.rules.get(target).cloned().unwrap_or_default();
        let mut stem = placeholder::variable("*", None);

        // A name like that of a file gets no pattern rule, or a catch-all `%:` would run for `stack.yml`.
        let is_file = target.contains(['.', '/']);
        // Make looks for a pattern rule only if the target has no commands of its own.
        if rules.iter().all(|it| it.commands.is_empty()) && !is_file {
            self.budget.spend(16 * self.rules.len());
            // A pattern is also tried as a goal by itself, and must not match its own name.
            let others = self.rules.iter().filter(|(pattern, _)| *pattern != target);
            let patterns = others.filter_map(|(pattern, rules)| {
                let (start, end) = pattern.split_once('%')?;
                Some((target.strip_circumfix(start, end)?, rules))
            });
            // Of several matching patterns, Make takes the one with the shortest stem.
            if let Some((text, more)) = patterns.min_by_key(|(stem, _)| stem.len()) {
                rules.extend(more);
                text.clone_into(&mut stem);
            }
        }
        (rules, stem)
    }

    /// Interprets `make target`: first its prerequisites, and then its own commands. Deploys are recorded in `facts`.
    /// `depth` counts the targets that led here.
    ///
    /// Every target of a Makefile is tried as a goal, so shared prerequisites come up many times. To save work, a
    /// target that turns out to have no effect on a deploy is remembered as *idle*.
    fn build(&mut self, target: &str, depth: usize, facts: &mut ScriptFacts) {
        // An idle target is skipped, except right after `docker stack rm`, when even a `sleep` matters.
        let is_idle = self.idle.contains(target) && !self.base.run_state.is_removing();
        if is_idle || depth > DEPTH || !self.budget.spend(COMMAND) {
            return;
        }
        // Make builds each target only once.
        if !self.built.insert(target.to_owned()) {
            return;
        }

        let deploys_before = facts.deploys.len();
        let run_state_before = self.base.run_state.clone();
        let outer_layers = self.specific.len();

        // Target-specific variables also apply to the prerequisites of the target.
        self.specific.extend(self.make.specific.get(target));
        // The stem is the text that `%` matches in a pattern rule.
        let (rules, stem) = self.rules_for(target);
        let prerequisite_list = self.prerequisites(&rules, &stem);

        let mut are_prerequisites_idle = true;
        facts.calls.push(target.to_owned());
        // A `|` only separates the order-only prerequisites from the others.
        let prerequisites = prerequisite_list.split_whitespace().filter(|it| *it != "|");
        for prerequisite in self.budget.exceeded_limits.take(Limit::Repetitions, prerequisites) {
            self.build(prerequisite, depth + 1, facts);
            are_prerequisites_idle &= self.idle.contains(prerequisite);
        }
        facts.calls.pop();

        self.automatic = automatic_variables(target, stem, prerequisite_list);
        // `made` has the generated files, and `steps` the unknown programs that may change a file.
        let writes_before = facts.made.len() + facts.steps.len();
        for (line, command) in rules.iter().flat_map(|it| &it.commands) {
            self.run(*line, command, facts);
        }

        // A target is not idle if it adds to those or to the deploys, removes a stack, or switches the Docker context.
        let has_effect = facts.deploys.len() != deploys_before
            || facts.made.len() + facts.steps.len() != writes_before
            || self.base.run_state != run_state_before;
        if are_prerequisites_idle && !has_effect {
            self.idle.insert(target.to_owned());
        }
        self.specific.truncate(outer_layers);
    }

    /// Returns the expanded prerequisites of some rules, separated by spaces.
    fn prerequisites(&mut self, rules: &[&MakeRule], stem: &str) -> String {
        let mut needs = Vec::new();
        for rule in rules {
            // A static pattern rule has its prerequisites after a second colon.
            let own = self.expand(&rule.needs, 0);
            needs.push(own.rsplit(':').next().unwrap_or_default().replace('%', stem));
        }
        needs.join(" ")
    }

    /// Reads the env files that the Makefile includes, as with `include .env`, and exports those of their variables
    /// that Make passes to recipes.
    fn read_included_env_files(&mut self) {
        let make = self.make;
        let mut is_missing = false;
        for (file, is_conditional) in &make.env_files {
            // Searching for the file counts towards the work limit.
            if !self.budget.spend(SEARCH + 64 * file.len()) {
                return;
            }
            // Make can go on without the file after `-include`, or if the `include` is inside a condition.
            let is_optional = *is_conditional || make.optional_includes.contains(file);
            let need = if is_optional { FileNeed::Optional } else { FileNeed::Required };
            let file = self.expand(file, 0);
            let found = self.world.find_without_namesakes(&self.state.folders, &file);
            match found.first() {
                Some(first) if placeholder::is_known(&file) => {
                    self.include_file(&first.path, *is_conditional);
                }
                // The repository lacks the file, or its name is not known, as in `include $(STAGE).env`.
                _ => {
                    is_missing = true;
                    if make.exports_all {
                        self.state.miss_include(&file, need);
                    }
                }
            }
        }
        self.export_included();

        // A missing file might assign or export any variable. After a bare `export` in the Makefile, all of its
        // variables reach the commands. `others` records that we don't know their names.
        self.lacks_include = is_missing;
        self.state.others |= is_missing && make.exports_all;
        self.state.may_have_unknown_variables |= is_missing;
    }

    /// Exports those variables of the included env files that the file or the Makefile marks for export, as with
    /// `export NAME` or a bare `export`. `include .env` alone marks none.
    fn export_included(&mut self) {
        let make = self.make;
        let input_count = self.inputs.len();

        for (name, included) in self.included.clone() {
            let is_exported =
                included.is_exported || make.exports_all || make.global.exported.contains(&name);
            if !is_exported || make.unexported.contains(&name) {
                continue;
            }

            // The expansion clears this flag if it has to guess.
            self.is_exact = true;
            let value = self.value(&name, 0);
            // A value with `ROOTED` depends on the absolute path of the repository, which is not known.
            let is_known =
                self.is_exact && placeholder::is_known(&value) && !value.contains(path::ROOTED);
            let formula = is_known.then(|| UnexpandedValue::literal(&value));
            self.state.export_from_file(&name, &included.path, formula.as_ref());
        }

        // Expanding has added the undefined variables in these values to `inputs`, but Docker need not get those.
        self.inputs.truncate(input_count);
    }

    /// Reads the variables of an included env file, except those that the Makefile certainly assigns afterward.
    ///
    /// After `include .env`, Make reads the file with its own syntax: quotes stay in a value, and `#` starts a
    /// comment.
    ///
    /// `is_conditional` means that the `include` is inside a condition such as `ifeq`.
    fn include_file(&mut self, path: &str, is_conditional: bool) {
        let Makefile { global, before_include, exports_all, .. } = self.make;
        // Reading counts towards the work limit, at roughly 4 units for each byte. Beyond it, the file counts as empty.
        let text = read_script(self.world.tree, path)
            .filter(|it| self.budget.spend(4 * it.len()))
            .unwrap_or_default();
        // Conditions in the file are not evaluated, so with one `endif`, any line may be conditional.
        let is_conditional = is_conditional || text.contains("\nendif");

        for (left, value) in text.lines().filter_map(|it| it.split('#').next()?.split_once('=')) {
            let name =
                left.trim_start_matches("export ").trim_end_matches([':', '?', '+', '!']).trim();
            // A value that differs from the one before the `include` was assigned after it, and wins unless that
            // assignment uses `?=` or is conditional.
            let is_replaced = global.values.get(name) != before_include.get(name)
                && !global.defaulted.contains(name)
                && !global.conditional.contains(name);
            if !is_shell_identifier(name) || is_replaced {
                continue;
            }

            let value = value.trim_start().to_owned();
            let has_different_value = self.included.get(name).is_some_and(|it| it.value != value);
            let may_keep_other_value = has_different_value && is_conditional;
            // The results of `?=`, `+=`, `!=` and a continued line depend on more than this line.
            let is_plain_assignment = !left.ends_with(['?', '+', '!']) && !value.ends_with('\\');
            let included = IncludedAssignment {
                path: path.to_owned(),
                value,
                is_exact: is_plain_assignment && !may_keep_other_value,
                is_exported: left.starts_with("export "),
            };
            self.included.insert(name.to_owned(), included);
        }

        // After a bare `export` in the Makefile, all variables of the file reach the commands.
        self.state.note_file(LoadedFile::new(path, EnvFileSyntax::Lines), *exports_all);
    }

    /// Returns the sets of variables that apply, in order of precedence.
    fn layers(&self) -> Vec<&'s MakeVariables> {
        let specific = self.specific.iter().rev().copied();
        [self.arguments].into_iter().chain(specific).chain([&self.make.global]).collect()
    }

    /// Returns the *layer* that decides the value of the Make variable `name`: the assignments of the command line, of
    /// a target, or of the whole Makefile. Returns `None` if no layer has it, or the environment or an env file wins.
    fn layer_of(&self, name: &str) -> Option<&'s MakeVariables> {
        let layer = self.layers().into_iter().find(|it| it.values.contains_key(name))?;
        // A value from the environment wins over `?=`, and one in `included` over a global assignment.
        let is_passed = self.base.given.contains(name) && self.base.variables.get(name).is_some();
        let is_included =
            std::ptr::eq(layer, &raw const self.make.global) && self.included.contains_key(name);
        Some(layer).filter(|it| !(is_included || (is_passed && it.defaulted.contains(name))))
    }

    /// Interprets one `command` of a Makefile's recipe, which starts on this `line`, and records its deploys in
    /// `facts`.
    fn run(&mut self, line: usize, command: &str, facts: &mut ScriptFacts) {
        // By default, Make gives each command its own shell, so none gets the variables of the one before.
        self.state.clone_from(&self.base);
        // The prefixes `@`, `-` and `+` are for Make, and don't reach the shell.
        let text = self.expand(command.trim_start().trim_start_matches(['@', '-', '+']), 0);

        // Exporting is costly, so it is done only if the text has `stack`, `compose`, `envsubst` or a followed script.
        let may_run_docker = ["stack", "compose"].iter().any(|it| text.contains(it));
        let calls_deploy_script = || starts(self.world, &text);
        if may_run_docker || mentions_renderer(&text) || calls_deploy_script() {
            self.export();
        }

        let mut state = std::mem::take(&mut self.state);
        // Assume that the user passes the variables that are used and that nothing sets, so Docker gets them too.
        state.given.extend(self.inputs.drain(..));
        let lines = (line..line + text.split('\n').count()).collect();
        let place = ScriptSource { path: self.path.to_owned(), is_document: false, text, lines };
        let mut runner = ShellInterpreter::new(self.world, &place, facts);
        runner.nesting = self.nesting;
        // Effects such as `docker stack rm` carry over to the next command.
        self.base.resume(&runner.script(state, &place.text));
    }

    /// Exports in the shell state the variables that Make passes to the commands of the current target.
    fn export(&mut self) {
        // A layer is one set of assignments: those of the command line, of a target, or of the whole Makefile.
        let layers = self.layers();
        let mut exported: BTreeSet<&String> = layers.iter().flat_map(|it| &it.exported).collect();
        if self.make.exports_all {
            exported.extend(layers.iter().flat_map(|it| it.values.keys()));
        }
        exported.retain(|it| !self.make.unexported.contains(*it));

        let defaulted = layers.iter().flat_map(|it| &it.defaulted).cloned();
        // This is a rough estimate of the bytes that are copied, for the work limit.
        let cost = self.state.size() / 4 + 64 * (exported.len() + defaulted.clone().count());
        if !self.budget.spend(cost) {
            return;
        }
        // `TAG ?= 1` expects the variable from the environment, so it counts as passed even without `export`.
        self.state.given.extend(defaulted);

        // Expanding adds the undefined variables in these values to `inputs`. Drop them, as Docker need not get those.
        let input_count = self.inputs.len();
        for name in exported {
            self.export_variable(name);
        }
        self.inputs.truncate(input_count);
    }

    /// Exports a variable that Make passes to a recipe. If it is certain which assignment decides its value, that value
    /// is recorded too. Otherwise, only its name is added to `given`, the exported names.
    fn export_variable(&mut self, name: &str) {
        // The layer is the set of assignments that decides: of the command line, of a target, or of the whole Makefile.
        let layer = self.layer_of(name);
        let has_value_to_record = match layer {
            Some(layer) => {
                // Conditions such as `ifeq` are not evaluated, and the environment overrides a value from `?=`.
                let is_uncertain =
                    layer.conditional.contains(name) || layer.defaulted.contains(name);
                // An included file that the repository lacks can override a global assignment.
                let may_be_in_missing_file =
                    self.lacks_include && std::ptr::eq(layer, &raw const self.make.global);
                !is_uncertain && !may_be_in_missing_file
            }
            // The value, if any, comes from an included env file or from the environment. If the variable is already
            // exported, the state has what is known about it.
            None => self.included.contains_key(name) && !self.state.given.contains(name),
        };
        if !has_value_to_record {
            self.state.given.insert(name);
            return;
        }

        // The expansion clears this flag if it has to guess.
        self.is_exact = true;
        let value = self.value(name, 0);
        self.state.export(name, &value);
        if !self.is_exact {
            self.state.set_literal(name, None);
        }
    }
}

/// Returns `$@`, `$*`, `$<` and `$^` for the recipe of a target.
fn automatic_variables(target: &str, stem: String, needs: String) -> BTreeMap<String, String> {
    let first = needs.split_whitespace().next().unwrap_or_default().to_owned();
    [("@", target.replace('%', &stem)), ("*", stem), ("<", first), ("^", needs)]
        .map(|(name, value)| (name.to_owned(), value))
        .into()
}
