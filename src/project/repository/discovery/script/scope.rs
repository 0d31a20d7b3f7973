//! The context of a command in YAML: variables, directories, and the values of matrices and loops.

use std::rc::Rc;

use swarm_plan_core::limit::Limit;
use swarm_plan_core::yaml::{Entry, Map, Node, Value};
use swarm_plan_lint::deploy_tools::loaded_env_files::EnvFileSyntax;

use crate::repository::discovery::base::play_hosts::HostCondition;
use crate::repository::discovery::base::yaml_nodes::entries;
use crate::repository::discovery::base::{path, placeholder};
use crate::repository::discovery::interpreting::programs::only_reads;
use crate::repository::discovery::reading::file_matching::{DiscoveryFiles, SearchAmong};
use crate::repository::discovery::reading::script_text::Dialect;
use crate::repository::discovery::script::budget::{SEARCH, ScriptBudget};
use crate::repository::discovery::script::matrix::{self, MatrixRow};
use crate::repository::discovery::script::written::OverwrittenVariables;
use crate::repository::discovery::script::{ansible, scalar};
use crate::repository::discovery::shell::{CiRunner, ProgramOutput, ShellState, ssh_address};

/// The context of a command.
#[derive(Clone, Default)]
pub(super) struct CommandScope {
    pub(super) state: ShellState,
    /// The rows of each matrix and loop.
    pub(super) choices: Vec<Rc<[MatrixRow]>>,
    /// The language of the commands.
    pub(super) dialect: Dialect,
    /// Whether variables have the values that the file gives them, as in a Taskfile or a playbook. In a
    /// pipeline, only literal values are known.
    pub(super) has_final_values: bool,
    /// Whether the command is in a job that runs directly on one of GitHub's machines.
    pub(super) is_in_hosted_job: bool,
}

impl CommandScope {
    /// Applies the entries of a YAML mapping, such as a CI job or an Ansible task, that affect the commands in it.
    /// Examples are `env`, `working-directory`, `strategy.matrix` and `hosts`.
    ///
    /// It stops early once the work limit, `budget`, is reached.
    pub(super) fn enter(&mut self, map: &Map, world: &DiscoveryFiles, budget: &ScriptBudget) {
        // In a Taskfile, `env` can use `vars`, and takes precedence over `dotenv`, so those two are applied first.
        let rank = |entry: &&Entry| match entry.key.text.as_str() {
            "vars" => 0,
            "dotenv" => 1,
            _ => 2,
        };
        let mut entries: Vec<&Entry> = map.entries.iter().collect();
        entries.sort_by_key(rank);

        for entry in entries {
            // The unit of the budget is about one copied byte, and these costs are rough estimates. Each entry counts
            // as 32. Setting a variable also copies tables that the state shares with the enclosing scope, which counts
            // as a quarter of the state's size.
            let sets_variables = ["vars", "dotenv", "env", "environment", "variables", "secrets"]
                .contains(&&*entry.key.text);
            let copy_cost = if sets_variables { self.state.size() / 4 } else { 0 };
            if !budget.spend(32 + copy_cost) {
                return;
            }

            // A job can have `environment: prod` or `environment: {name: prod}`.
            if let Some(text) = scalar(entry.node.get("name").unwrap_or(&entry.node)) {
                self.record_target_or_condition(
                    &entry.key.text,
                    replace_template_expressions(&text),
                    map,
                );
            }
            self.limit_ansible_hosts(entry, map);

            // In a Taskfile, `dotenv` lists env files to load. In a CI pipeline, it can be GitLab's
            // `artifacts:reports:dotenv`, which a job writes and does not load. `has_final_values` tells them apart,
            // because it holds only in Taskfiles and playbooks.
            if entry.key.text == "dotenv" && self.has_final_values {
                self.read_dotenv(&entry.node, world, budget);
            } else if entry.key.text == "with_fileglob" {
                self.add_fileglob_loop(&entry.node, world, budget);
            } else {
                apply_scope_entry(&entry.key.text, &entry.node, self, budget);
            }
        }
    }

    /// Records on which hosts of its play an Ansible `task` runs, if this `entry` of it limits them.
    fn limit_ansible_hosts(&mut self, entry: &Entry, task: &Map) {
        let is_on = |node: &Node| node.as_bool() == Some(true) || node.as_text() == Some("yes");
        match entry.key.text.as_str() {
            // A delegated task runs on the host that it names, whichever member of the play starts it.
            "delegate_to" => self.state.run_state.host_condition = None,
            "when" if task.get("delegate_to").is_none() => self.record_host_condition(&entry.node),
            // Ansible takes the first host. A condition that is already recorded, for a host or a group, is kept.
            "run_once" if is_on(&entry.node) => {
                self.state.run_state.host_condition.get_or_insert(HostCondition::First);
            }
            _ => {}
        }
    }

    /// Applies the entry `key: value` of `map`, such as a CI job or an Ansible task, if it says where or under which
    /// condition its commands run. That later shows which deploys reach the same swarm.
    fn record_target_or_condition(&mut self, key: &str, value: String, map: &Map) {
        let has = |keys: &[&str]| keys.iter().any(|it| map.get(it).is_some());
        match key {
            // These keys suggest a CI job, whose `environment` names a target, such as `production`.
            "environment" if has(&["steps", "script", "uses"]) => {
                self.state.run_state.environment = Some(value);
            }
            "hosts" | "delegate_to" => self.state.run_state.host = ansible::group(&value),
            // Take `map` for the inputs of an action that runs a script over SSH, such as `appleboy/ssh-action`.
            "host" if has(&["script", "command"]) => {
                let [user, port] = ["username", "port"].map(|it| map.get(it).map(input_text));
                let address = ssh_address::join(user.as_deref(), &value, port.as_deref());
                // Behind a proxy, the address alone might not reach the machine.
                self.state.run_state.ssh_address = (!has(&["proxy_host"])).then_some(address);
                self.state.run_state.host = Some(value);
                // Assume that the action passes only the variables that `envs` lists.
                let passed = map.get("envs").and_then(Node::as_text).unwrap_or_default();
                self.forget_values_except(passed);
            }
            // Steps with `if: env.STAGE == 'prod'` and `if: env.STAGE == 'test'` exclude each other. To show that, each
            // is recorded as taking one branch of a condition that is named after the left side.
            "if" | "when" => {
                let text = map.get(key).and_then(Node::as_text).unwrap_or_default();
                if let Some((left, right)) =
                    text.find("==").or(text.find("!=")).map(|it| text.split_at(it))
                {
                    let trim = |it: &str| it.trim_matches([' ', '$', '{', '}']).to_owned();
                    self.state.run_state.take(trim(left), trim(right));
                }
            }
            _ => {}
        }
    }

    /// Applies the `when` of an Ansible task, which is one condition, or a list of conditions that must all hold.
    fn record_host_condition(&mut self, when: &Node) {
        let conditions = when.as_list().unwrap_or(std::slice::from_ref(when));
        if let Some(found) =
            conditions.iter().filter_map(Node::as_text).find_map(HostCondition::read)
        {
            self.state.run_state.host_condition = Some(found);
        }
    }

    /// Reads the `dotenv` of Task. The first file takes precedence, and missing ones are skipped.
    fn read_dotenv(&mut self, list: &Node, world: &DiscoveryFiles, budget: &ScriptBudget) {
        for file in list.as_list().unwrap_or_default().iter().rev().filter_map(Node::as_text) {
            let file = self.state.resolve(&replace_template_expressions(file), budget);
            let file = placeholder::settled(&file).unwrap_or_default();
            let mut candidates = self.state.folders.iter().map(|it| path::join(it, &file));
            match candidates.find(|it| world.has_file(it)) {
                Some(file) => self.state.read_env_file(world, &file, EnvFileSyntax::Dotenv, budget),
                None => self.state.miss_env_file(&file),
            }
        }
    }

    /// Forgets the exact values of the exported variables that are not in the comma-separated list `passed`.
    fn forget_values_except(&mut self, passed: &str) {
        for name in self.state.known_values().keys() {
            if !passed.split(',').any(|it| it.trim() == name) {
                self.state.set_literal(name, None);
            }
        }
    }

    /// Gives the later steps of a GitHub job the variables that a step has `written` to `$GITHUB_ENV`.
    ///
    /// `is_certain` means that the write always happens. Otherwise the variables count as exported, but their exact
    /// values are unknown.
    pub(super) fn receive(
        &mut self,
        written: &ProgramOutput,
        is_certain: bool,
        world: &DiscoveryFiles,
        budget: &ScriptBudget,
    ) {
        // First mark as unknown what is set in a form that we do not read, such as `NAME<<EOF`.
        unknown_variables(written).apply(&mut self.state);

        // Text that the step prints itself, as in `echo "TAG=1" >> "$GITHUB_ENV"`.
        let lines = written.text.iter().flat_map(|it| it.lines());
        for (name, value) in lines.filter_map(|it| it.split_once('=')) {
            let name = name.trim();
            let is_literal = is_certain && placeholder::is_known(value);
            self.state.given.insert(name);
            self.state.variables.insert(name, value);
            self.state.set_literal(name, is_literal.then_some(value));
        }

        // GitHub takes each line as it is, including quotes (`Lines`). If a filter such as `sed` has changed the text,
        // it may have removed them, so the file is read as a tool for env files would read it (`Dotenv`).
        let syntax = if written.is_changed { EnvFileSyntax::Dotenv } else { EnvFileSyntax::Lines };
        // The values of a file stay known if it passes through no other programs than `sed`, `xargs` and those that
        // just read, such as `grep`. Those are assumed to tidy the lines, and to leave their values alone.
        let mut programs = written.processing.filters.iter().filter_map(|it| it.first());
        let is_certain = is_certain
            && programs.all(|it| matches!(it.as_str(), "sed" | "xargs") || only_reads(it, &[""]));

        // Files that the step appends, as in `cat prod.env >> "$GITHUB_ENV"`. If the file is missing, its path has a
        // variable, or its values are not certain, any variable may be set (`is_open`).
        for source in &written.sources {
            let found = world.find_without_namesakes(&source.folders, &source.path);
            match found.first() {
                Some(file) if is_certain && placeholder::is_known(&source.path) => {
                    self.state.read_env_file(world, &file.path, syntax, budget);
                }
                _ => OverwrittenVariables { is_open: true, ..OverwrittenVariables::default() }
                    .apply(&mut self.state),
            }
        }
    }

    /// Exports the variables in `node`, the value of a key such as `env` in a CI job or a task. With `are_references`,
    /// the values only name secrets, and are not those of the variables.
    fn set_variables(&mut self, node: &Node, are_references: bool, budget: &ScriptBudget) {
        match &node.value {
            Value::Map(map) => {
                for entry in &map.entries {
                    self.set_variable(entry, are_references, budget);
                }
            }
            // Of a list such as `[TAG=1, TOKEN]`, only the names are recorded.
            Value::List(items) => {
                let name =
                    |text: &str| text.split('=').next().unwrap_or_default().trim().to_owned();
                self.state.given.extend(items.iter().filter_map(Node::as_text).map(name));
            }
            // An expression, as in `environment: "{{ app_env }}"`, can set variables other than those that we know.
            Value::Text(text) if text.contains("{{") => self.state.others = true,
            _ => {}
        }
    }

    /// Changes the working directory. The earlier ones stay as less likely candidates.
    fn enter_directory(&mut self, folder: &str, budget: &ScriptBudget) {
        let before = &self.state.folders;
        let inside = before.iter().map(|it| path::join(it, folder));
        let all =
            budget.exceeded_limits.take(Limit::Directories, inside.chain(before.iter().cloned()));
        let all: Vec<_> = all.collect();
        self.state.folders = all.into();
    }

    /// Exports the variable of an entry such as `TAG: 1` under `env`. It `is_reference` if its value only names a
    /// secret.
    ///
    /// The state keeps two forms of a value. The one in `variables` helps to find files, and can have unknown parts.
    /// The *literal* is the exact value, which is used to interpolate the stack files.
    fn set_variable(&mut self, entry: &Entry, is_reference: bool, budget: &ScriptBudget) {
        let name = &entry.key.text;
        if self.has_final_values {
            // This is a Taskfile or a playbook, whose variables have the values that the file gives them.
            let value = scalar(&entry.node).unwrap_or_default();
            self.state
                .export(name, &self.state.resolve(&replace_template_expressions(&value), budget));
            // Filters and functions, as in `{{ tag | lower }}`, are not evaluated.
            if value.contains("{{") && value.contains(['|', '(']) {
                self.state.set_literal(name, None);
            }
        } else {
            // Any other file is read like a CI pipeline, in which only plain values are known.
            self.state.given.insert(name);
            if let Some(value) = scalar(&entry.node) {
                self.state.variables.insert(
                    name,
                    &self.state.resolve_exactly(&replace_template_expressions(&value)),
                );
            }

            // Some CI systems expand `$NAME` in a value, so such a value is no literal.
            let is_plain = |it: &String| !is_reference && !it.contains(['$', '`']);
            let value =
                exact(&entry.node).filter(is_plain).map(|it| self.state.resolve_exactly(&it));
            self.state.set_literal(name, value.as_deref());
        }
    }

    /// Makes the commands of an Ansible task repeat for each file that its `with_fileglob` matches, with the path in
    /// `{{ item }}`. For example, a task can deploy each of `stacks/*.yml` in this way.
    fn add_fileglob_loop(
        &mut self,
        patterns: &Node,
        world: &DiscoveryFiles,
        budget: &ScriptBudget,
    ) {
        let patterns = patterns.as_list().unwrap_or(std::slice::from_ref(patterns)).iter();
        // Ansible looks in the directory `files` first.
        let folders: Vec<String> = self
            .state
            .folders
            .iter()
            .flat_map(|it| [path::join(it, "files"), it.clone()])
            .collect();

        let patterns = patterns
            .filter_map(Node::as_text)
            .take_while(|_| budget.spend(SEARCH + world.search_cost()));
        let files = patterns.flat_map(|pattern| {
            world.find(
                &folders,
                &self.state.resolve(&replace_template_expressions(pattern), budget),
                SearchAmong::Files,
            )
        });

        // The iterations are stored like the rows of a CI matrix.
        let rows = budget.exceeded_limits.take(Limit::Repetitions, files).map(|it| MatrixRow {
            values: [("item".to_owned(), path::rooted(&it.path))].into(),
            ..MatrixRow::default()
        });
        add_loop_rows(rows.collect(), self);
    }
}

/// Returns the variables that some output for `$GITHUB_ENV` sets in another way than `NAME=value`.
fn unknown_variables(written: &ProgramOutput) -> OverwrittenVariables {
    // The output of a program can set any variable.
    let is_open = written.text.is_none() && written.sources.is_empty();
    let mut unknown = OverwrittenVariables { is_open, ..OverwrittenVariables::default() };

    for line in written.text.iter().flat_map(|it| it.lines()).filter(|it| !it.contains('=')) {
        match line.split_once("<<") {
            // `NAME<<EOF` starts a value of several lines.
            Some((name, _)) => unknown.names.extend([name.to_owned()]),
            // An unknown line can be an assignment, unless it may be a part of such a value.
            None => unknown.is_open |= !placeholder::is_known(line) && unknown.names.is_empty(),
        }
    }
    unknown
}

/// Returns a scalar with a placeholder for each expression, or `None` if one has an operator or a function.
pub(super) fn exact(node: &Node) -> Option<String> {
    let text = scalar(node)?;
    let is_name = |expression: &str| {
        expression
            .trim()
            .chars()
            .all(|character| character.is_ascii_alphanumeric() || "._-".contains(character))
    };
    let is_plain = text
        .split("{{")
        .skip(1)
        .all(|rest| rest.split_once("}}").is_some_and(|(inner, _)| is_name(inner)));
    is_plain.then(|| replace_template_expressions(&text)).filter(|it| !it.contains(path::ROOTED))
}

/// Updates `scope` for one YAML entry that sets the variables, the directory, the shell or a loop for nearby commands,
/// such as `working-directory: deploy`. Other keys are ignored.
///
/// CI systems, Ansible and Task share this function, so each arm lists their different names for one thing.
fn apply_scope_entry(key: &str, node: &Node, scope: &mut CommandScope, budget: &ScriptBudget) {
    match key {
        "env" | "environment" | "variables" | "secrets" => {
            // The values under `secrets` only name a secret, so they are not the values of the variables.
            scope.set_variables(node, key == "secrets", budget);
        }
        "vars" => set_template_variables(node, &mut scope.state),
        "working-directory" | "chdir" | "dir" | "directory" => {
            if let Some(folder) = node.as_text() {
                scope.enter_directory(&replace_template_expressions(folder), budget);
            }
        }
        // These nest the settings, as in Ansible's `args.chdir` and GitHub's `defaults.run.working-directory`.
        "args" | "defaults" | "run" => {
            for Entry { key, node } in entries(Some(node)) {
                if matches!(key.text.as_str(), "chdir" | "working-directory" | "run" | "shell") {
                    apply_scope_entry(&key.text, node, scope, budget);
                }
            }
        }
        "runs-on" => {
            scope.state.run_state.runner = Some(CiRunner::of(node));
            // PowerShell is the default shell on GitHub's Windows runners.
            if CiRunner::label(node).starts_with("windows") {
                scope.dialect = Dialect::PowerShell;
            }
        }
        // In a workflow, this names the shell, as in `shell: pwsh`. In a playbook, it is a command, so text with a
        // space is ignored.
        "shell" => {
            if let Some(shell) = node.as_text().filter(|it| !it.contains(' ')) {
                scope.dialect = Dialect::from_name(shell);
            }
        }
        "strategy" => {
            let rows = node.get("matrix").map(|it| matrix::rows(it, &budget.exceeded_limits));
            add_loop_rows(rows.unwrap_or_default(), scope);
        }
        "loop" | "with_items" | "with_list" => {
            let items =
                budget.exceeded_limits.take(Limit::Repetitions, node.as_list().unwrap_or_default());
            let rows = items.map(|it| MatrixRow {
                values: matrix::flatten("item", it),
                ..MatrixRow::default()
            });
            add_loop_rows(rows.collect(), scope);
        }
        _ => {}
    }
}

/// Sets the scalars of `vars`, without exporting them.
fn set_template_variables(vars: &Node, state: &mut ShellState) {
    for Entry { key, node } in entries(Some(vars)) {
        if let Some(value) = scalar(node) {
            state.variables.insert(&key.text, &replace_template_expressions(&value));
        }
    }
}

fn add_loop_rows(rows: Vec<MatrixRow>, scope: &mut CommandScope) {
    if !rows.is_empty() {
        scope.choices.push(rows.into());
    }
}

/// Returns a shell state for each time that the commands in `scope` run: one for each combination of the rows of the CI
/// matrices and Ansible loops around them, which `scope.choices` lists.
pub(super) fn turns(scope: &CommandScope, budget: &ScriptBudget) -> Vec<ShellState> {
    let mut states = vec![scope.state.clone()];
    for rows in &scope.choices {
        let pairs = states.iter().flat_map(|state| rows.iter().map(move |row| (state, row)));
        // Combinations multiply, so their number is limited, and each copy counts towards the work limit by its size.
        let size = |row: &MatrixRow| row.values.values().map(|it| 64 + it.len()).sum::<usize>();
        let pairs = budget
            .exceeded_limits
            .take(Limit::Repetitions, pairs)
            .take_while(|(state, row)| budget.spend(state.size() + size(row)));
        states = pairs.map(|(state, row)| with_row(state.clone(), row)).collect();
    }

    // The variables, the host and the environment can depend on the row, as in `environment: ${{ matrix.stage }}`.
    for state in &mut states {
        state.settle(budget);
        state.run_state.host = state.run_state.host.as_ref().map(|it| state.resolve(it, budget));
        state.run_state.environment =
            state.run_state.environment.as_ref().map(|it| state.resolve(it, budget));
    }
    states
}

/// Returns the state in one turn of a matrix or a loop.
fn with_row(mut state: ShellState, row: &MatrixRow) -> ShellState {
    for (name, value) in &row.values {
        state.variables.insert(name, value);
        state.set_literal(name, placeholder::is_known(value).then_some(value.as_str()));
    }
    for (name, value) in &row.branches {
        state.run_state.take(name, value);
    }
    state
}

/// Replaces GitHub's `${{ name }}`, and the `{{ name }}` of Ansible and Task, with placeholders for their values. The
/// shell interpreter can then treat them like variables.
pub(super) fn replace_template_expressions(text: &str) -> String {
    let mut done = String::new();
    let mut rest = text;
    while let Some(start) = rest.find("{{") {
        let Some(end) = rest[start..].find("}}").map(|it| start + it) else { break };
        done.push_str(rest[..start].trim_end_matches('$'));

        // Reduce `{{- tag | lower -}}` to the name. The dashes only control whitespace, and filters are not evaluated.
        let inner = rest[start + 2..end].trim().trim_matches('-').trim();
        let name = inner.split('|').next().unwrap_or_default().trim();
        // GitHub's `env.TAG` and Task's `.TAG` both mean the variable `TAG`.
        let name = name.trim_start_matches("env.").trim_start_matches('.');
        done.push_str(&match name {
            // These directories are taken to be the root of the repository.
            "github.workspace" | "playbook_dir" | "ROOT_DIR" => path::rooted(""),
            _ => placeholder::variable(&matrix::spelling(name), None),
        });
        rest = &rest[end + 2..];
    }
    done + rest
}

/// Returns the input of an action as it is written. It can be a number, as in `port: 2222`.
fn input_text(node: &Node) -> String {
    match &node.value {
        Value::Int(number) => number.to_string(),
        _ => node.as_text().unwrap_or_default().to_owned(),
    }
}
