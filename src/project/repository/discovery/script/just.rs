//! Justfiles: the commands of each recipe, with the variables that just passes to them.

use std::collections::BTreeMap;

use swarm_plan_core::limit::Limit;
use swarm_plan_lint::deploy_tools::loaded_env_files::EnvFileSyntax;

use crate::repository::discovery::base::script_format::ScriptFile;
use crate::repository::discovery::base::{path, placeholder};
use crate::repository::discovery::interpreting::script_facts::{ScriptFacts, ScriptSource};
use crate::repository::discovery::reading::file_matching::DiscoveryFiles;
use crate::repository::discovery::script::budget::ScriptBudget;
use crate::repository::discovery::script::make::MakeRule;
use crate::repository::discovery::script::start;
use crate::repository::discovery::shell::{ShellInterpreter, ShellState};

/// The maximum depth of variables that refer to each other.
const MAX_DEPTH: usize = 12;

#[derive(Default)]
struct Justfile<'t> {
    /// The expression of each setting, which is `true` for one without a value.
    settings: BTreeMap<&'t str, &'t str>,
    /// The expression of each variable, and whether it is marked `export`.
    variables: BTreeMap<&'t str, (&'t str, bool)>,
    recipes: Vec<Recipe<'t>>,
}

struct Recipe<'t> {
    name: &'t str,
    /// The recipes that run first, without those that get arguments.
    dependencies: Vec<&'t str>,
    /// The parameters as written, such as `$TAG="1"`.
    parameters: Vec<&'t str>,
    /// Each line of the body with its number, counted from one.
    body: Vec<(usize, &'t str)>,
}

/// Records the deploys in a justfile. A user can start any recipe, so each is interpreted as if by `just RECIPE`: its
/// dependencies first, and then its own commands.
pub(super) fn find_deploys(world: &DiscoveryFiles, script: &ScriptFile, facts: &mut ScriptFacts) {
    let justfile = parse(&script.text);
    let budget = facts.budget.clone();
    let directory = path::folder(&script.path);
    let mut scope =
        Scope { justfile: &justfile, directory, parameters: BTreeMap::new(), budget: &budget };
    let base = scope.initial_state(world, &script.path);

    for goal in &justfile.recipes {
        let mut recipes_in_order = Vec::new();
        justfile.add_in_order(goal, &mut Vec::new(), &mut recipes_in_order, &budget);
        facts.begin_run(format!("{} {}", script.path, goal.name));

        // Recipes run in separate shells, so no variable passes between them. Only effects such as a `docker stack rm`
        // do.
        let mut run_state = base.run_state.clone();
        for recipe in recipes_in_order {
            // A deploy in a dependency is marked as called, so that it can replace the one that is found when that
            // recipe is interpreted by itself.
            if recipe.name != goal.name {
                facts.calls.push(recipe.name.to_owned());
            }

            let mut state = base.clone();
            scope.bind_parameters(recipe, &mut state);
            state.run_state = run_state;
            scope.run_body(world, &script.path, recipe, &mut state, facts);

            run_state = state.run_state;
            facts.calls.clear();
        }
    }
}

impl<'t> Justfile<'t> {
    /// Adds a recipe of a justfile to `order`, after those that its `dependencies` field lists. `seen` has the recipes
    /// that were already reached.
    fn add_in_order<'j>(
        &'j self,
        recipe: &'j Recipe<'t>,
        seen: &mut Vec<&'t str>,
        order: &mut Vec<&'j Recipe<'t>>,
        budget: &ScriptBudget,
    ) {
        // A recipe runs only once, even if several others depend on it.
        if seen.contains(&recipe.name) {
            return;
        }
        // Limiting the number of recipes also limits this recursion.
        if !budget.exceeded_limits.allows(Limit::Repetitions, seen.len() + 1) {
            return;
        }
        seen.push(recipe.name);

        // Each dependency is searched for among all recipes, which counts towards the work limit.
        for name in recipe.dependencies.iter().take_while(|_| budget.spend(16 * self.recipes.len()))
        {
            if let Some(it) = self.recipes.iter().find(|it| it.name == *name) {
                self.add_in_order(it, seen, order, budget);
            }
        }
        order.push(recipe);
    }
}

/// Returns the recipes of a justfile.
pub(super) fn rules(text: &str) -> Vec<MakeRule> {
    let rules = parse(text).recipes.into_iter().map(|it| MakeRule {
        targets: it.name.to_owned(),
        needs: it.dependencies.join(" "),
        commands: it.body.into_iter().map(|(line, text)| (line, text.to_owned())).collect(),
    });
    rules.collect()
}

/// Reads the recipes, settings and variables of a justfile, without evaluating them.
fn parse(text: &str) -> Justfile<'_> {
    let mut justfile = Justfile::default();
    let mut is_in_recipe = false;
    for (index, line) in text.lines().enumerate().filter(|(_, line)| !line.trim().is_empty()) {
        // An indented line belongs to the body of the recipe above it.
        if line.starts_with([' ', '\t']) {
            if is_in_recipe && let Some(recipe) = justfile.recipes.last_mut() {
                recipe.body.push((index + 1, line.trim()));
            }
            continue;
        }

        // The line is `name parameters: dependencies`, `[export] name := value` or `set name [:= value]`.
        let line = split_unquoted(line, "#")[0].trim_end();
        let parts = split_unquoted(line, ":");
        // Splitting at `:` cuts `:=` in two, so the second part of an assignment starts with `=`.
        let is_assignment = parts.get(1).is_some_and(|it| it.starts_with('='));
        let value = is_assignment.then(|| line[parts[0].len() + ":=".len()..].trim());
        let mut words = split_unquoted(parts[0], " ");
        words.retain(|it| !it.is_empty());

        is_in_recipe = parts.len() > 1 && value.is_none() && !words.is_empty();
        match (&words[..], value) {
            ([name, parameters @ ..], _) if is_in_recipe => {
                // The dependencies after `&&` run after the recipe.
                let before = parts[1].split("&&").next().unwrap_or_default();
                justfile.recipes.push(Recipe {
                    name: name.trim_start_matches('@'),
                    dependencies: split_unquoted(before, " "),
                    parameters: parameters.to_vec(),
                    body: Vec::new(),
                });
            }
            (&["set", name], _) => {
                justfile.settings.insert(name, value.unwrap_or("true"));
            }
            (&["export", name] | &[name], Some(value)) => {
                let is_exported = words.len() > 1;
                justfile.variables.insert(name, (value, is_exported));
            }
            _ => {}
        }
    }
    justfile
}

/// Splits a text at each of the `separators` that is outside quotes and brackets.
fn split_unquoted<'t>(text: &'t str, separators: &str) -> Vec<&'t str> {
    let mut quote = None;
    let mut depth = 0_usize;
    let parts = text.split(|character| {
        match (quote, character) {
            (None, '"' | '\'' | '`') => quote = Some(character),
            (Some(open), _) if open == character => quote = None,
            (None, '(' | '[' | '{') => depth += 1,
            (None, ')' | ']' | '}') => depth = depth.saturating_sub(1),
            (None, _) => return depth == 0 && separators.contains(character),
            _ => {}
        }
        false
    });
    parts.collect()
}

struct Scope<'s> {
    justfile: &'s Justfile<'s>,
    /// The directory of the justfile.
    directory: &'s str,
    /// The parameters of the current recipe.
    parameters: BTreeMap<&'s str, String>,
    budget: &'s ScriptBudget,
}

impl<'s> Scope<'s> {
    /// Makes the parameters of a justfile's `recipe` available to its `{{ … }}` expressions, and exports in `state`
    /// those that its commands get as variables: all after `set export`, and otherwise those with a `$`, as in
    /// `deploy $TAG="1":`.
    fn bind_parameters(&mut self, recipe: &Recipe<'s>, state: &mut ShellState) {
        let exports_all = self.justfile.settings.get("export") == Some(&"true");
        self.parameters.clear();

        for parameter in &recipe.parameters {
            let (name, default) = parameter.split_once('=').unwrap_or((parameter, ""));
            let is_exported = exports_all || name.contains('$');
            // `+` and `*` mark a parameter that takes several arguments.
            let name = name.trim_start_matches(['$', '+', '*']);
            // The user can pass any argument, so the value is a placeholder that only carries the default.
            let value = placeholder::variable(name, Some(&self.evaluate(default, 0)));
            // Exporting can copy the state, which counts towards the work limit.
            if is_exported && self.budget.spend(state.size()) {
                state.export(name, &value);
            }
            self.parameters.insert(name, value);
        }
    }

    /// Follows the commands of a recipe. Each has its own shell, unless the body starts with `#!`.
    fn run_body(
        &self,
        world: &DiscoveryFiles,
        path: &str,
        recipe: &Recipe,
        state: &mut ShellState,
        facts: &mut ScriptFacts,
    ) {
        let is_script = recipe.body.first().is_some_and(|(_, line)| line.starts_with("#!"));
        for lines in recipe.body.chunk_by(|(_, line), _| is_script || line.ends_with('\\')) {
            let text: Vec<String> = lines.iter().map(|(_, line)| self.interpolate(line)).collect();
            // The prefixes `@` and `-` are for just, which then doesn't echo the line, or ignores its failure.
            let text = text.join("\n").trim_start_matches(['@', '-']).to_owned();
            let lines = lines.iter().map(|(number, _)| *number).collect();
            let place = ScriptSource { path: path.to_owned(), is_document: false, text, lines };

            let after =
                ShellInterpreter::new(world, &place, facts).script(state.clone(), &place.text);
            // Variables end with their shell, but effects such as `docker stack rm` remain.
            state.resume(&after);
        }
    }

    /// Returns the shell state in which the recipes of the justfile at `path` start: their working directory, and the
    /// variables that just exports to them.
    ///
    /// Those come from an env file, as after `set dotenv-load`, and from assignments such as `export TAG := "1"`.
    fn initial_state(&self, world: &DiscoveryFiles, path: &str) -> ShellState {
        let settings = &self.justfile.settings;
        let is_on = |name: &str| settings.get(name) == Some(&"true");
        // This gives `None` if the setting is absent, or its value is not known.
        let setting_text = |name: &str| {
            placeholder::settled(&self.evaluate(settings.get(name)?, 0)).map(Into::<String>::into)
        };

        let mut state = start(path);
        if let Some(directory) = setting_text("working-directory") {
            // `folders` has the possible working directories, the most likely first.
            state.folders.insert(0, path::join(self.directory, &directory));
        }

        // Naming an env file turns loading on too.
        let is_loaded = is_on("dotenv-load") || is_on("dotenv-required");
        let name = setting_text("dotenv-path").or_else(|| setting_text("dotenv-filename"));
        if let Some(name) = name.or_else(|| is_loaded.then(|| ".env".to_owned())) {
            let mut candidates = state.folders.iter().map(|it| path::join(it, &name));
            match candidates.find(|it| world.has_file(it)) {
                Some(file) => state.read_env_file(world, &file, EnvFileSyntax::Dotenv, self.budget),
                // The file may exist at the deploy, and then set any variable.
                None => state.miss_env_file(&name),
            }
        }

        for (name, (expression, is_exported)) in &self.justfile.variables {
            if *is_exported || is_on("export") {
                state.export(name, &self.evaluate(expression, 0));
            }
        }
        state
    }

    /// Replaces each `{{ expression }}` with its value.
    fn interpolate(&self, line: &str) -> String {
        let mut text = String::new();
        let mut rest = line;
        while let Some((before, after)) = rest.split_once("{{")
            && let Some((expression, after)) = after.split_once("}}")
        {
            text.extend([before, &self.evaluate(expression, 0)]);
            rest = after;
        }
        text + rest
    }

    /// Evaluates strings, variables, `+`, `/` and a few functions. Anything else is unknown.
    fn evaluate(&self, expression: &str, depth: usize) -> String {
        if depth > MAX_DEPTH || !self.budget.spend(64 + 8 * expression.len()) {
            return placeholder::unknown();
        }
        let paths = split_unquoted(expression, "/").into_iter().map(|path| {
            split_unquoted(path, "+")
                .into_iter()
                .map(|it| self.evaluate_term(it.trim(), depth))
                .collect()
        });
        paths.collect::<Vec<String>>().join("/")
    }

    /// Evaluates one operand of an expression in a justfile: a string, a parameter, a variable, an expression in
    /// parentheses, or a call such as `env("TAG")`. Anything else gives a placeholder for an unknown value.
    fn evaluate_term(&self, term: &str, depth: usize) -> String {
        // Escapes are not decoded, and with inner quotes, the term is more than one plain string.
        let literal = ['"', '\''].into_iter().find_map(|quote| {
            term.strip_circumfix(quote, quote).filter(|it| !it.contains([quote, '\\']))
        });

        let value = if let Some(text) = literal.or(self.parameters.get(term).map(String::as_str)) {
            text.to_owned()
        } else if let Some((expression, _)) = self.justfile.variables.get(term) {
            self.evaluate(expression, depth + 1)
        } else if let Some((function, arguments)) =
            term.strip_suffix(')').and_then(|it| it.split_once('('))
        {
            self.call(function, arguments, depth)
        } else {
            placeholder::unknown()
        };

        // This fails for an overlong value, or if the work limit is reached.
        if self.budget.allocate(value.len()) { value } else { placeholder::unknown() }
    }

    /// Evaluates a call of a function in a justfile, such as `env("TAG", "latest")`. `arguments` is the text between
    /// its parentheses. An unsupported function gives a placeholder for an unknown value.
    fn call(&self, function: &str, arguments: &str, depth: usize) -> String {
        // No supported function takes more than two arguments. The split yields at least one, which can be empty.
        let arguments = split_unquoted(arguments, ",").into_iter().take(2);
        let arguments: Vec<String> = arguments.map(|it| self.evaluate(it, depth + 1)).collect();

        match function {
            // Without a name, this is an expression in parentheses.
            "" => arguments.concat(),
            "justfile_directory" | "justfile_dir" | "source_directory" => {
                path::rooted(self.directory)
            }
            // The arguments are the name of an environment variable, and its default.
            "env" | "env_var" | "env_var_or_default" => {
                placeholder::variable(&arguments[0], arguments.get(1).map(String::as_str))
            }
            _ => placeholder::unknown(),
        }
    }
}
