//! Flattens a CI pipeline, a Taskfile or an Ansible playbook into an outline: a list of assignments and commands that
//! can be compared between two versions of the file.
//!
//! No schema is used. Any string might be a shell command, and most mapping entries might set a variable.

use swarm_plan_core::source::Sources;
use swarm_plan_core::yaml::{self, Map, Node, Value};

use crate::change::indirect_inputs::outline::command::{ParsedCommand, is_read_only_program};
use crate::change::indirect_inputs::outline::syntax_error::SyntaxErrorPosition;
use crate::change::indirect_inputs::outline::{FileUse, ScriptOutline, StatementScope};

/// The most levels of a file that are read.
const MAX_DEPTH: usize = 32;

/// Keys that describe a step or say when it runs. They name no input.
const METADATA_KEYS: [&str; 10] = [
    "changes",
    "desc",
    "description",
    "if",
    "paths",
    "paths-ignore",
    "required",
    "type",
    "uses",
    "when",
];

/// Keys that identify a mapping as a job or a step, as opposed to a set of variables.
const JOB_OR_STEP_KEYS: [&str; 8] =
    ["cmds", "extends", "jobs", "run", "script", "steps", "trigger", "uses"];

impl ScriptOutline {
    /// Adds the statements of a YAML file. Invalid YAML, and anything after the second document, is read line by line.
    pub(super) fn add_yaml_file(&mut self, file: &str, text: &str) {
        let mut rest = text;
        let mut first_line = 1;

        // A GitLab pipeline can have two documents: a `spec:` header, and the jobs after `---`.
        for _ in 0..2 {
            self.document_start = text.len() - rest.len();
            let mut sources = Sources::default();
            let id = sources.add(file, rest);
            let document = yaml::parse(id, rest);
            let has_syntax_errors = !document.guessed.is_empty();
            if has_syntax_errors {
                break;
            }
            self.add_document(&document.root, |offset| {
                first_line + sources.get(id).line_of(offset)
            });

            let Some(next) = document.second_document else { return };
            first_line += sources.get(id).line_of(next.start());
            rest = rest.get(next.start()..).unwrap_or_default();
        }

        self.add_lines(rest, &StatementScope::default());
    }

    /// Adds the jobs of a YAML document, and the entries that apply to all jobs, such as a top-level `env:`. `line_at`
    /// converts a byte offset in the document to a line of the file.
    fn add_document(&mut self, root: &Node, line_at: impl Fn(usize) -> usize) {
        let all_jobs = StatementScope::default();
        // An Ansible playbook is a list, and has no jobs.
        let Some(map) = root.as_map() else { return self.add_node(root, "", &all_jobs, 0) };

        for entry in &map.entries {
            match (entry.key.text.as_str(), entry.node.as_map()) {
                // A GitHub workflow or a Taskfile.
                ("jobs" | "tasks", Some(jobs)) => {
                    for job in &jobs.entries {
                        self.add_yaml_job(&job.key.text, &job.node, line_at(job.key.span.start()));
                    }
                }
                // GitLab's jobs are top-level keys. The `runs:` of a composite GitHub action only looks like one.
                (key, Some(job)) if key != "runs" && is_job_or_step(job) => {
                    self.add_yaml_job(key, &entry.node, line_at(entry.key.span.start()));
                }
                (key, _) => self.add_node(&entry.node, key, &all_jobs, 0),
            }
        }
    }

    /// Adds a job that starts at `line`, with its statements and its references to other jobs.
    fn add_yaml_job(&mut self, name: &str, job: &Node, line: usize) {
        let text = node_text(job);
        // In GitLab, any job can extend a hidden job such as `.base`, and a `dotenv` report passes variables to all
        // later jobs. So both apply to every job.
        let is_hidden = name.starts_with('.');
        let has_dotenv_report = text.contains("reports:") && text.contains("dotenv:");
        let scope = if is_hidden || has_dotenv_report {
            StatementScope::default()
        } else {
            self.add_job(name, line, text_naming_other_jobs(&text))
        };
        self.add_node(job, "", &scope, 0);
    }

    /// Recursively adds the commands and the assignments in `node`. `key` is the nearest mapping key above the node,
    /// `scope` identifies its job, and `depth` is its nesting level.
    fn add_node(&mut self, node: &Node, key: &str, scope: &StatementScope, depth: usize) {
        // `name: Deploy stack.yml` and `paths: [live.env]` mention files without using them.
        let has_no_commands = key == "name" || METADATA_KEYS.contains(&key);
        if depth > MAX_DEPTH || self.exceeds_size_limit() || has_no_commands {
            return;
        }

        match &node.value {
            // These keys certainly hold shell code, so a syntax error in it is recorded with its position.
            Value::Text(text) if matches!(key, "run" | "script" | "shell" | "cmds") => {
                let start = self.document_start + node.span().start();
                let locate = |line| SyntaxErrorPosition::InString { start, line };
                self.add_checked_script(&normalize_template_expressions(text), scope, locate);
            }
            // Any other string might be a command or a path, as in `with: {args: ./up.sh}`. Errors are ignored.
            Value::Text(text) => {
                self.add_possible_script(&normalize_template_expressions(text), scope);
            }
            Value::List(items) => {
                for item in items {
                    self.add_node(item, key, scope, depth + 1);
                }
            }
            Value::Map(map) => {
                self.add_mapping_as_statement(node, key, scope);
                self.add_entries(map, key, scope, depth);
            }
            _ => {}
        }
    }

    /// Adds the entries of a mapping such as `env: {TAG: 1}` as assignments, unless the mapping is a job or a step.
    /// In either case, also adds the statements nested in each value.
    fn add_entries(&mut self, map: &Map, parent_key: &str, scope: &StatementScope, depth: usize) {
        // `with: {script: …}` looks like a job, but holds the inputs of an action.
        let has_variables = parent_key == "with" || !is_job_or_step(map);
        for entry in &map.entries {
            let key = entry.key.text.as_str();
            if has_variables && !METADATA_KEYS.contains(&key) {
                self.add_assignment(key, node_text_at_depth(&entry.node, depth), scope);
            }
            self.add_node(&entry.node, key, scope, depth + 1);
        }
    }

    /// Adds one statement for the whole mapping `node` if the mapping runs an action, writes a file or declares a variable.
    fn add_mapping_as_statement(&mut self, node: &Node, parent_key: &str, scope: &StatementScope) {
        let field = |key: &str| node.get(key).and_then(Node::as_text);
        // In `with: {path: dist}`, `path` is an input of a GitHub action, and not a file that an Ansible module writes.
        let holds_action_inputs = parent_key == "with";
        if let Some(action) = field("uses").and_then(|it| it.split('@').next()) {
            // A GitHub step, such as `uses: example/render@v1`.
            self.add_action(action, node, scope);
        } else if !holds_action_inputs && let Some(written_file) = field("dest").or(field("path")) {
            // An Ansible module, such as `ansible.builtin.template: {src: a.j2, dest: a.yml}`.
            let module = parent_key.rsplit('.').next().unwrap_or(parent_key);
            self.add_ansible_write(module, &node_text(node), written_file, scope);
        } else if let Some(name) = field("register") {
            // Ansible's `register: size` stores the result of a task. Parentheses mark a value as computed, like `$(…)`.
            self.add_assignment(name, format!("({})", node_text(node)), scope);
        } else if let Some(name) = field("name").or(field("key"))
            && let Some(value) = node.get("value").or(node.get("default"))
        {
            // As in `{name: TAG, value: 1}`.
            self.add_assignment(name, node_text(value), scope);
        }
    }

    /// Adds an Ansible module as a command that, like `cat a.j2 > a.yml`, only reads the files among its `options` and
    /// redirects its output to `written_file`.
    fn add_ansible_write(
        &mut self,
        module: &str,
        options: &str,
        written_file: &str,
        scope: &StatementScope,
    ) {
        let text = format!("{module} {options} > {written_file}");
        let command = ParsedCommand::synthetic(module, options, Some(written_file));
        self.add_command(text, vec![command], FileUse::Reads, scope);
    }

    /// Adds a GitHub step such as `uses: example/render@v1` as a command, with its `with:` inputs as the arguments.
    /// `action` is the name before the `@`.
    fn add_action(&mut self, action: &str, step: &Node, scope: &StatementScope) {
        // The `script` of an action is code, which `add_node` adds command by command.
        let inputs = step.get("with").filter(|it| it.get("script").is_none());
        let inputs = inputs.map_or_default(node_text);
        // `${{ steps.build.outputs.tag }}` depends on these inputs. Parentheses mark a value as computed, like `$(…)`.
        if let Some(id) = step.get("id").and_then(Node::as_text) {
            self.add_assignment(&format!("steps.{id}"), format!("({inputs})"), scope);
        }

        let file_use =
            if is_read_only_program(action) { FileUse::Reads } else { FileUse::UnknownProgram };
        // Discovery lists the actions that may edit a stack file in lower case, so the text needs that spelling too.
        let lowercase = action.to_lowercase();
        // The text lists the files that can define a local action such as `./ci/ship`, so that they are followed.
        let text =
            format!("{lowercase} {action} {action}/action.yml {action}/action.yaml {inputs}");
        self.add_command(
            text,
            vec![ParsedCommand::synthetic(action, &inputs, None)],
            file_use,
            scope,
        );
    }
}

/// Returns the lines of a job that refer to other jobs, such as `extends: .base`, joined by spaces.
fn text_naming_other_jobs(job_text: &str) -> String {
    let refers_to_job =
        |line: &&str| ["needs.", "extends:", "task:", "deps:"].iter().any(|it| line.contains(it));
    job_text.lines().filter(refers_to_job).collect::<Vec<_>>().join(" ")
}

fn is_job_or_step(map: &Map) -> bool {
    JOB_OR_STEP_KEYS.iter().any(|it| map.get(it).is_some())
}

/// Returns a node as text, with a line for each key.
fn node_text(node: &Node) -> String {
    node_text_at_depth(node, 0)
}

/// Flattens a YAML node into text, so that two versions of a step can be compared, and searched for variables and
/// paths. Keys that only hold metadata are left out, and so is whatever is nested deeper than [`MAX_DEPTH`].
fn node_text_at_depth(node: &Node, depth: usize) -> String {
    match &node.value {
        _ if depth > MAX_DEPTH => String::new(),
        Value::Text(text) => normalize_template_expressions(text),
        Value::Int(number) => number.to_string(),
        Value::List(items) => {
            items.iter().map(|it| node_text_at_depth(it, depth + 1) + " ").collect()
        }
        Value::Map(map) => {
            let entries =
                map.entries.iter().filter(|it| !METADATA_KEYS.contains(&it.key.text.as_str()));
            entries
                .map(|entry| {
                    let value = node_text_at_depth(&entry.node, depth + 1);
                    ["\n", &entry.key.text, ": ", &value].concat()
                })
                .collect()
        }
        other => format!("{other:?}"),
    }
}

/// Rewrites `{{ x }}`, GitLab's `$[[ x ]]` and `<< parameters.x >>` in GitHub's form `${{ … }}`, which the shell parser
/// reads as one word.
pub(super) fn normalize_template_expressions(text: &str) -> String {
    // All forms become `{{ … }}` first, so that each gets exactly one `$`.
    let text = text.replace("${{", "{{");
    let text = replace_delimiters(&text, ["$[[", "]]"], ["{{", "}}"]);
    // The `p` of `parameters` distinguishes the expression from a here-document such as `<< END`.
    let text = replace_delimiters(&text, ["<< p", ">>"], ["{{", "}}"]);
    replace_delimiters(&text, ["{{", "}}"], ["${{", "}}"])
}

/// Replaces each pair of `open` and `close` in `text`. An `open` that is not closed before the next one stays.
fn replace_delimiters(
    text: &str,
    [open, close]: [&str; 2],
    [new_open, new_close]: [&str; 2],
) -> String {
    let mut pieces = text.split(open);
    let mut replaced = pieces.next().unwrap_or_default().to_owned();
    for piece in pieces {
        match piece.split_once(close) {
            Some((inner, after)) => replaced.extend([new_open, inner, new_close, after]),
            None => replaced.extend([open, piece]),
        }
    }
    replaced
}
