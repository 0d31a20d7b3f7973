//! Finds the text that steps replace in the values of an env file.

use std::sync::LazyLock;

use regex::Regex;
use swarm_plan_core::stack::env_placeholders::{EnvTemplate, TemplateValue};
use swarm_plan_lint::deploy_tools::shell_file::env_assignment;

use crate::repository::discovery::base::placeholder;
use crate::repository::discovery::env_templates::targets::Target;
use crate::repository::discovery::interpreting::replaced_marks;
use crate::repository::discovery::reading::marks::{marks, used};
use crate::repository::discovery::script::fill_steps::{FillStep, Filler};
use crate::repository::discovery::shell::{SedSubstitution, substitutions};

/// The most lines of an env file that are searched.
const MAX_LINES: usize = 2_000;

/// The most marks that one step replaces in one value.
const MAX_MARKS: usize = 32;

/// A variable as `envsubst` reads it.
static VARIABLE: LazyLock<Option<Regex>> =
    LazyLock::new(|| Regex::new(r"\$\{[A-Za-z_][A-Za-z0-9_]*\}|\$[A-Za-z_][A-Za-z0-9_]*").ok());

/// Returns the placeholders that `steps` replace in the `text` of an env file.
///
/// A step is `Resolved` if it is taken to process this file, and `Unresolved` if its path can also mean another.
pub(super) fn template(text: &str, steps: &[(&FillStep, Target)]) -> EnvTemplate {
    let lines: Vec<_> = text.lines().take(MAX_LINES).collect();
    let with_target =
        |target| steps.iter().filter(move |(_, own)| *own == target).map(|(step, _)| *step);

    let mut template = EnvTemplate::default();
    // Ansible's `template` also evaluates statements such as `{% if debug %}`.
    if with_target(Target::Resolved).any(|it| matches!(it.filler, Filler::Template)) {
        add_statements(&lines, &mut template);
    }
    for step in with_target(Target::Resolved) {
        for (name, marks) in placeholders_by_variable(&lines, &step.filler, Target::Resolved) {
            template.values.entry(name.to_owned()).or_default().marks.extend(marks);
        }
    }
    // An uncertain step is noted only on the values that no certain one fills in. They are still checked as written.
    for step in with_target(Target::Unresolved) {
        for (name, marks) in placeholders_by_variable(&lines, &step.filler, Target::Unresolved) {
            let unknown_fill_step = Some(step.as_unresolved());
            let value = TemplateValue { marks, conditions: Vec::new(), unknown_fill_step };
            template.values.entry(name.to_owned()).or_insert(value);
        }
    }

    // With `STORE=STORE_PATH`, the placeholder also reaches `UPLOADS=$STORE/uploads`.
    for (name, value) in lines.iter().filter_map(|it| env_assignment(it)) {
        if let Some(inherited) = used(value).find_map(|it| template.values.get(&it)).cloned() {
            template.values.entry(name.to_owned()).or_insert(inherited);
        }
    }
    template
}

/// Records the Jinja statements of an env file, such as `{% if debug %}`, and gives each variable those that enclose
/// its assignment as its conditions.
fn add_statements(lines: &[&str], template: &mut EnvTemplate) {
    let mut open_blocks: Vec<&str> = Vec::new();
    for line in lines.iter().map(|it| it.trim()) {
        if EnvTemplate::is_statement(line) {
            template.statements.push(line.to_owned());
            match line.trim_matches(['{', '%', '-', '+', ' ', '}']).split(' ').next() {
                Some("if" | "for") => open_blocks.push(line),
                Some("elif" | "else") => {
                    open_blocks.last_mut().into_iter().for_each(|it| *it = line);
                }
                Some("endif" | "endfor") => _ = open_blocks.pop(),
                _ => {}
            }
        } else if let Some((name, _)) = env_assignment(line).filter(|_| !open_blocks.is_empty()) {
            let value = template.values.entry(name.to_owned()).or_default();
            value.conditions.extend(open_blocks.iter().take(MAX_MARKS).map(|&it| it.to_owned()));
        }
    }
}

/// Returns the variables among the `lines` of an env file in whose values a program (`filler`) replaces placeholders,
/// each with those. For `sed s/__TAG__/1/` and `IMAGE=web:__TAG__`, that is `IMAGE` with `__TAG__`.
///
/// If the program may process another file instead, `target` is `Unresolved`. The tests for the placeholders of `sed`
/// and Jinja are then stricter.
fn placeholders_by_variable<'t>(
    lines: &[&'t str],
    filler: &Filler,
    target: Target,
) -> Vec<(&'t str, Vec<String>)> {
    let commands = match filler {
        Filler::Editor(_, script) => substitutions("sed", script).unwrap_or_default(),
        Filler::Template | Filler::Envsubst(_) => Vec::new(),
    };

    let found = lines.iter().filter_map(|line| {
        let (name, value) = env_assignment(line)?;
        let marks: Vec<&str> = match filler {
            Filler::Template => jinja_expressions(value, target),
            Filler::Envsubst(arguments) => variables(value, arguments),
            // `sed` can also update real values, as with `s/^TAG=.*/TAG=2/`, and those are no placeholders.
            Filler::Editor(_, script) => commands
                .iter()
                .flat_map(|it| matches_in_value(it, line, value))
                .filter(|it| is_placeholder(it, script, target))
                .collect(),
        };
        let marks: Vec<_> = marks.into_iter().take(MAX_MARKS).map(str::to_owned).collect();
        (!marks.is_empty()).then_some((name, marks))
    });
    found.collect()
}

/// Returns the expressions of a value. Unless the file is known to be rendered, none may be meant for Swarm.
fn jinja_expressions(value: &str, target: Target) -> Vec<&str> {
    let is_jinja = |mark: &&str| {
        mark.starts_with("{{")
            && (target == Target::Resolved || !replaced_marks::is_meant_as_written(mark, value))
    };
    let found: Vec<_> = marks(value).filter(is_jinja).collect();
    let explains_all = found.len() == value.matches("{{").count();
    if target == Target::Resolved || explains_all { found } else { Vec::new() }
}

/// Returns the variables that `envsubst` replaces in a value. Its `arguments` can limit the names.
fn variables<'t>(value: &'t str, arguments: &[String]) -> Vec<&'t str> {
    let names: Vec<String> = arguments.iter().flat_map(|it| used(it)).collect();
    let all = VARIABLE.iter().flat_map(|it| it.find_iter(value)).map(|it| it.as_str());
    all.filter(|it| names.is_empty() || used(it).all(|name| names.contains(&name))).collect()
}

/// Returns the parts of `value`, which is the end of `line`, that a command of `sed` replaces.
fn matches_in_value<'t>(command: &SedSubstitution, line: &'t str, value: &str) -> Vec<&'t str> {
    if command.address.as_ref().is_some_and(|it| !it.is_match(line)) {
        return Vec::new();
    }

    let start = line.len() - value.len();
    let matches = command.pattern.find_iter(line).take(MAX_MARKS);
    let parts = matches.filter_map(|it| line.get(it.start().max(start)..it.end()));
    parts.map(|it| it.trim_matches(['"', '\''])).collect()
}

/// Whether text that a `script` of `sed` replaces only stands for a value. A script such as `s/^TAG=.*/TAG=$1/` can
/// also maintain the file, whose values are then real.
fn is_placeholder(text: &str, script: &[String], target: Target) -> bool {
    let mut naming = script.iter().filter(|it| it.contains(text));
    if replaced_marks::looks_like_mark(text) {
        let is_delimited = marks(text).next() == Some(text);
        let is_name = text.contains('_') && marks(text).next().is_none();
        return is_delimited || naming.next().is_some() || (is_name && target == Target::Resolved);
    }

    // An ordinary word, as in `s/changeme/$1/`.
    target == Target::Resolved
        && text.len() > 3
        && text.chars().all(|it| it.is_alphabetic() || "_-".contains(it))
        && naming.any(|it| !placeholder::is_known(it))
}
