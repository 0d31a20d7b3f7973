//! Flattens a pipeline, a Taskfile or a playbook.

use swarm_plan_core::source::Sources;
use swarm_plan_core::yaml::{self, Map, Node, Value};

use crate::change::reach::outline::command::ParsedCommand;
use crate::change::reach::outline::syntax_error::Position;
use crate::change::reach::outline::{Effect, Outline, Scope};
use crate::repository::discovery::programs::only_reads;

/// The most levels of a file that are read.
const MAX_DEPTH: usize = 32;

/// Keys that describe a step or say when it runs. They name no input.
const DESCRIBING: [&str; 10] = [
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

/// Keys that show that a mapping is a job or a step, and no list of variables.
const RUNNING: [&str; 8] = ["cmds", "extends", "jobs", "run", "script", "steps", "trigger", "uses"];

impl Outline {
    pub(super) fn pipeline(&mut self, file: &str, text: &str) {
        let mut rest = text;
        let mut first_line = 1;

        // A pipeline of GitLab can have a header.
        for _ in 0..2 {
            self.document_start = text.len() - rest.len();
            let mut sources = Sources::default();
            let id = sources.add(file, rest);
            let document = yaml::parse(id, rest);
            if !document.guessed.is_empty() {
                break;
            }
            self.document(&document.root, |offset| first_line + sources.get(id).line_of(offset));

            let Some(next) = document.second_document else { return };
            first_line += sources.get(id).line_of(next.start());
            rest = rest.get(next.start()..).unwrap_or_default();
        }

        self.lines(rest, &Scope::default());
    }

    /// Adds the jobs of a YAML document, and the entries that apply to all. `line_at` takes a byte offset.
    fn document(&mut self, root: &Node, line_at: impl Fn(usize) -> usize) {
        let all = Scope::default();
        let Some(map) = root.as_map() else { return self.node(root, "", &all, 0) };

        for entry in &map.entries {
            let jobs = match (entry.key.text.as_str(), entry.node.as_map()) {
                ("jobs" | "tasks", Some(jobs)) => &jobs.entries[..],
                (key, Some(job)) if key != "runs" && is_running(job) => std::slice::from_ref(entry),
                (key, _) => {
                    self.node(&entry.node, key, &all, 0);
                    continue;
                }
            };
            for job in jobs {
                self.job(&job.key.text, &job.node, line_at(job.key.span.start()));
            }
        }
    }

    fn job(&mut self, name: &str, job: &Node, line: usize) {
        let text = flat(job, 0);
        let uses = |line: &&str| {
            ["needs.", "extends:", "task:", "deps:"].iter().any(|it| line.contains(it))
        };

        // A hidden job can be a template for any other, and a `dotenv` report reaches all later ones.
        let scope =
            if name.starts_with('.') || text.contains("reports:") && text.contains("dotenv:") {
                Scope::default()
            } else {
                self.part(name, line, text.lines().filter(uses).collect::<Vec<_>>().join(" "))
            };
        self.node(job, "", &scope, 0);
    }

    /// Adds the scripts and the variables in the value of `key`, and in all values below it.
    fn node(&mut self, node: &Node, key: &str, scope: &Scope, depth: usize) {
        if depth > MAX_DEPTH || self.is_full() || key == "name" || DESCRIBING.contains(&key) {
            return;
        }

        match &node.value {
            Value::Text(text) if matches!(key, "run" | "script" | "shell" | "cmds") => {
                let start = self.document_start + node.span().start();
                let locate = |line| Position::InString { start, line };
                self.run(&with_uniform_expressions(text), scope, locate);
            }
            Value::Text(text) => self.script(&with_uniform_expressions(text), scope),
            Value::List(items) => items.iter().for_each(|it| self.node(it, key, scope, depth + 1)),
            Value::Map(map) => {
                self.step(node, key, scope);
                let has_variables = key == "with" || !is_running(map);
                for entry in &map.entries {
                    if has_variables && !DESCRIBING.contains(&entry.key.text.as_str()) {
                        self.value(&entry.key.text, flat(&entry.node, depth), scope);
                    }
                    self.node(&entry.node, &entry.key.text, scope, depth + 1);
                }
            }
            _ => {}
        }
    }

    /// Adds an action or a module of Ansible as a command, and the variable that a step or an item names.
    fn step(&mut self, node: &Node, key: &str, scope: &Scope) {
        let text = |key: &str| node.get(key).and_then(Node::as_text);
        if let Some(action) = text("uses").and_then(|it| it.split('@').next()) {
            self.action(action, node, scope);
        } else if key != "with"
            && let Some(target) = text("dest").or(text("path"))
        {
            let module = key.rsplit('.').next().unwrap_or(key);
            let options = flat(node, 0);
            let command = ParsedCommand::of_step(module, &options, Some(target));
            self.command(
                format!("{module} {options} > {target}"),
                vec![command],
                Effect::Reads,
                scope,
            );
        } else if let Some(name) = text("register") {
            self.value(name, format!("({})", flat(node, 0)), scope);
        } else if let Some(name) = text("name").or(text("key"))
            && let Some(value) = node.get("value").or(node.get("default"))
        {
            self.value(name, flat(value, 0), scope);
        }
    }

    /// Adds a step as a command that names the files of its action. Its outputs depend on its inputs.
    fn action(&mut self, action: &str, step: &Node, scope: &Scope) {
        let inputs = step.get("with").filter(|it| it.get("script").is_none());
        let inputs = inputs.map(|it| flat(it, 0)).unwrap_or_default();
        if let Some(id) = step.get("id").and_then(Node::as_text) {
            self.value(&format!("steps.{id}"), format!("({inputs})"), scope);
        }

        let effect = if only_reads(action, &[""]) { Effect::Reads } else { Effect::Unknown };
        let name = action.to_lowercase();
        let text = format!("{name} {action} {action}/action.yml {action}/action.yaml {inputs}");
        self.command(text, vec![ParsedCommand::of_step(action, &inputs, None)], effect, scope);
    }
}

fn is_running(map: &Map) -> bool {
    RUNNING.iter().any(|it| map.get(it).is_some())
}

/// Returns a node as text, with a line for each key.
fn flat(node: &Node, depth: usize) -> String {
    match &node.value {
        _ if depth > MAX_DEPTH => String::new(),
        Value::Text(text) => with_uniform_expressions(text),
        Value::Int(number) => number.to_string(),
        Value::List(items) => items.iter().map(|it| flat(it, depth + 1) + " ").collect(),
        Value::Map(map) => {
            let entries =
                map.entries.iter().filter(|it| !DESCRIBING.contains(&it.key.text.as_str()));
            entries
                .map(|it| ["\n", &it.key.text, ": ", &flat(&it.node, depth + 1)].concat())
                .collect()
        }
        other => format!("{other:?}"),
    }
}

/// Writes the expressions of all systems as GitHub does. The shell parser takes those for one word.
pub(super) fn with_uniform_expressions(text: &str) -> String {
    let mut text = text.replace("${{", "{{");
    for (open, close) in [("$[[", "]]"), ("<< p", ">>"), ("{{", "}}")] {
        let mut pieces = text.split(open);
        let mut done = pieces.next().unwrap_or_default().to_owned();
        for piece in pieces {
            match piece.split_once(close) {
                Some((inner, after)) if open == "{{" => done.extend(["${{", inner, "}}", after]),
                Some((inner, after)) => done.extend(["{{", inner, "}}", after]),
                None => done.extend([open, piece]),
            }
        }
        text = done;
    }
    text
}
