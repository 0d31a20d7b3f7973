//! The context of a command in YAML: variables, directories, and the values of matrices and loops.

use std::rc::Rc;

use swarm_plan_core::yaml::{Entry, Map, Node, Value};

use crate::repository::project::path;
use crate::repository::project::placeholder;
use crate::repository::project::script::budget::Budget;
use crate::repository::project::script::scalar;
use crate::repository::project::script::text::Dialect;
use crate::repository::project::script::written::Written;
use crate::repository::project::shell::Output;
use crate::repository::project::shell::State;
use crate::repository::project::world::Among;
use crate::repository::project::world::World;

/// The maximum number of combinations of the values of matrices and loops.
const TURNS: usize = 300;

/// The maximum number of directories in which a command can run.
const MAX_DIRECTORIES: usize = 64;

/// The context of a command.
#[derive(Clone, Default)]
pub(super) struct Scope {
    pub(super) state: State,
    /// The variables of matrices and loops, each with its values.
    pub(super) choices: Vec<Rc<(String, Vec<String>)>>,
    /// The language of the commands.
    pub(super) dialect: Dialect,
    /// Whether variables have the values that the file gives them, as in a Taskfile or a playbook. In a
    /// pipeline, only literal values are known.
    pub(super) has_final_values: bool,
}

impl Scope {
    /// Applies the entries of a mapping that affect the commands next to and below them.
    pub(super) fn enter(&mut self, map: &Map, world: &World, budget: &Budget) {
        // `env` can use `vars`, and takes precedence over `dotenv`.
        let rank = |entry: &&Entry| {
            ["vars", "dotenv"].iter().position(|it| *it == entry.key.text).unwrap_or(2)
        };
        let mut entries: Vec<&Entry> = map.entries.iter().collect();
        entries.sort_by_key(rank);
        for entry in entries {
            let is_copied = ["vars", "dotenv", "env", "environment", "variables", "secrets"]
                .contains(&&*entry.key.text);
            if !budget.spend(32 + if is_copied { self.state.size() / 4 } else { 0 }) {
                return;
            }
            if let Some(text) = scalar(entry.node.get("name").unwrap_or(&entry.node)) {
                self.enter_trail(&entry.key.text, expressions(&text), map);
            }
            if entry.key.text == "dotenv" && self.has_final_values {
                self.read_dotenv(&entry.node, world, budget);
            } else {
                surround(&entry.key.text, &entry.node, self, budget);
            }
        }
    }

    /// Applies an entry of `map` that says where or under which condition its commands run.
    fn enter_trail(&mut self, key: &str, value: String, map: &Map) {
        let has = |keys: &[&str]| keys.iter().any(|it| map.get(it).is_some());
        match key {
            "environment" if has(&["steps", "script", "uses"]) => {
                self.state.trail.environment = Some(value);
            }
            "hosts" | "delegate_to" => self.state.trail.host = Some(value),
            // The inputs of an action that runs a script over SSH.
            "host" if has(&["script", "command"]) => {
                self.state.trail.host = Some(value);
                let passed = map.get("envs").and_then(Node::as_text).unwrap_or_default();
                for name in self.state.known_values().keys() {
                    if !passed.split(',').any(|it| it.trim() == name) {
                        self.state.set_literal(name, None);
                    }
                }
            }
            // Conditions that compare the same value with different ones are alternatives.
            "if" | "when" => {
                let text = map.get(key).and_then(Node::as_text).unwrap_or_default();
                if let Some((left, right)) =
                    text.find("==").or(text.find("!=")).map(|it| text.split_at(it))
                {
                    let trim = |it: &str| it.trim_matches([' ', '$', '{', '}']).to_owned();
                    self.state.trail.take(trim(left), trim(right));
                }
            }
            _ => {}
        }
    }

    /// Reads the `dotenv` of Task. The first file takes precedence, and missing ones are skipped.
    fn read_dotenv(&mut self, list: &Node, world: &World, budget: &Budget) {
        for file in list.as_list().unwrap_or_default().iter().rev().filter_map(Node::as_text) {
            let file = self.state.resolve(&expressions(file), budget);
            let file = placeholder::settled(&file).unwrap_or_default();
            let mut candidates = self.state.folders.iter().map(|it| path::join(it, &file));
            match candidates.find(|it| world.has_file(it)) {
                Some(file) => self.state.read_env_file(world, &file, true, budget),
                None => self.state.miss_env_file(&file),
            }
        }
    }

    /// Applies what a step has written to `$GITHUB_ENV`. It `is_certain` if no condition decides that.
    pub(super) fn receive(
        &mut self,
        written: &Output,
        is_certain: bool,
        world: &World,
        budget: &Budget,
    ) {
        let lines = written.text.iter().flat_map(|it| it.lines());
        // The output of a program can set any variable.
        let is_open = written.text.is_none() && written.sources.is_empty();
        let mut unknown = Written { is_open, ..Written::default() };
        for line in lines.clone().filter(|it| !it.contains('=')) {
            match line.split_once("<<") {
                Some((name, _)) => unknown.names.extend([name.to_owned()]),
                None => unknown.is_open |= !placeholder::is_known(line) && unknown.names.is_empty(),
            }
        }
        unknown.apply(&mut self.state);
        for (name, value) in lines.filter_map(|it| it.split_once('=')) {
            self.state.given.insert(name.trim());
            self.state.variables.insert(name.trim(), value);
            self.state.set_literal(
                name.trim(),
                Some(value).filter(|it| is_certain && placeholder::is_known(it)),
            );
        }
        for source in &written.sources {
            let found = world.find(&source.folders, &source.path, Among::Files);
            match found.first().filter(|_| is_certain && placeholder::is_known(&source.path)) {
                Some(file) => self.state.read_env_file(world, &file.path, true, budget),
                None => Written { is_open: true, ..Written::default() }.apply(&mut self.state),
            }
        }
    }

    fn set_variable(&mut self, entry: &Entry, is_reference: bool, budget: &Budget) {
        let name = &entry.key.text;
        if self.has_final_values {
            let value = scalar(&entry.node).unwrap_or_default();
            self.state.export(name, &self.state.resolve(&expressions(&value), budget));
            // Filters and functions are not evaluated.
            if value.contains("{{") && value.contains(['|', '(']) {
                self.state.set_literal(name, None);
            }
        } else {
            self.state.given.insert(name);
            if let Some(value) = scalar(&entry.node) {
                self.state.variables.insert(name, &expressions(&value));
            }
            let is_literal =
                |it: &String| !is_reference && !it.contains(['$', '`']) && !it.contains("{{");
            self.state.set_literal(name, scalar(&entry.node).filter(is_literal).as_deref());
        }
    }
}

fn surround(key: &str, node: &Node, scope: &mut Scope, budget: &Budget) {
    match key {
        "env" | "environment" | "variables" | "secrets" => {
            let names = |text: &str| text.split('=').next().unwrap_or_default().trim().to_owned();
            match &node.value {
                Value::Map(map) => {
                    map.entries
                        .iter()
                        .for_each(|it| scope.set_variable(it, key == "secrets", budget));
                }
                Value::List(items) => {
                    scope.state.given.extend(items.iter().filter_map(Node::as_text).map(names));
                }
                Value::Text(it) if it.contains("{{") => scope.state.others = true,
                _ => {}
            }
        }
        "vars" => {
            for it in node.as_map().map_or(&[][..], |it| &it.entries) {
                if let Some(value) = scalar(&it.node) {
                    scope.state.variables.insert(&it.key.text, &expressions(&value));
                }
            }
        }
        "working-directory" | "chdir" | "dir" | "directory" => {
            if let Some(it) = node.as_text() {
                let folder = expressions(it);
                let before = scope.state.folders.clone();
                scope.state.folders = before
                    .iter()
                    .map(|it| path::join(it, &folder))
                    .chain(before.to_vec())
                    .take(MAX_DIRECTORIES)
                    .collect::<Vec<_>>()
                    .into();
            }
        }
        "args" | "defaults" | "run" => {
            for it in node.as_map().map_or(&[][..], |it| &it.entries) {
                if matches!(it.key.text.as_str(), "chdir" | "working-directory" | "run" | "shell") {
                    surround(&it.key.text, &it.node, scope, budget);
                }
            }
        }
        "runs-on" if node.as_text().is_some_and(|it| it.starts_with("windows")) => {
            scope.dialect = Dialect::PowerShell;
        }
        // In a playbook, `shell` is a command.
        "shell" => {
            if let Some(shell) = node.as_text().filter(|it| !it.contains(' ')) {
                scope.dialect = Dialect::from_name(shell);
            }
        }
        "strategy" => {
            let matrix = node.get("matrix").and_then(Node::as_map);
            for it in matrix.map_or(&[][..], |it| &it.entries) {
                choose(format!("matrix.{}", it.key.text), &it.node, scope);
            }
        }
        "loop" | "with_items" | "with_list" => choose("item".to_owned(), node, scope),
        _ => {}
    }
}

fn choose(name: String, node: &Node, scope: &mut Scope) {
    let values: Vec<String> =
        node.as_list().unwrap_or_default().iter().filter_map(scalar).collect();
    if !values.is_empty() {
        scope.choices.push(Rc::new((name, values)));
    }
}

/// Returns a state for each combination of choices.
pub(super) fn turns(scope: &Scope, budget: &Budget) -> Vec<State> {
    let mut states = vec![scope.state.clone()];
    for (name, values) in scope.choices.iter().map(Rc::as_ref) {
        let pairs = states.iter().flat_map(|state| values.iter().map(move |value| (state, value)));
        let pairs =
            pairs.take(TURNS).take_while(|(state, value)| budget.spend(state.size() + value.len()));
        let next = pairs.map(|(state, value)| {
            let mut state = state.clone();
            state.variables.insert(name, value);
            if name.starts_with("matrix.") {
                state.trail.take(name, value);
            }
            state
        });
        states = next.collect();
    }
    for state in &mut states {
        let resolve = |it: &Option<String>| it.as_ref().map(|it| state.resolve(it, budget));
        let resolved = (resolve(&state.trail.host), resolve(&state.trail.environment));
        (state.trail.host, state.trail.environment) = resolved;
    }
    states
}

/// Replaces `${{ name }}` and `{{ name }}` with placeholders for their values.
pub(super) fn expressions(text: &str) -> String {
    let (mut done, mut rest) = (String::new(), text);
    while let Some(start) = rest.find("{{") {
        let Some(end) = rest[start..].find("}}").map(|it| start + it) else { break };
        done.push_str(rest[..start].trim_end_matches('$'));
        let inner = rest[start + 2..end].trim().trim_matches('-').trim();
        let name = inner.split('|').next().unwrap_or_default().trim();
        let name = name.trim_start_matches("env.").trim_start_matches('.');
        done.push_str(&match name {
            "github.workspace" | "playbook_dir" | "ROOT_DIR" => path::rooted(""),
            _ => placeholder::variable(name, None),
        });
        rest = &rest[end + 2..];
    }
    done + rest
}
