//! Detects a variable that your deploy script sets, but doesn't pass to Docker.
//!
//! ## Why
//!
//! Docker only sees variables that are exported. Assigning a variable or loading it with `source`
//! doesn't export it, and `sudo` drops even exported variables by default. Docker then silently
//! uses the variable's default, or an empty string. If the variable is required, as in `${TAG:?}`, Docker rejects the
//! file.
//!
//! ## Example
//!
//! The script sets `TAG` to 1.28 without exporting it, so Docker deploys 1.27.
//!
//! ```sh deploy.sh
//! TAG=1.28
//! docker stack deploy -c stack.yml shop
//! ```
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: "nginx:${TAG:-1.27}"
//! ```
//!
//! ## Fix
//!
//! Export the variable. If you load variables with `source`, run `set -a` first to export all of
//! them:
//!
//! ```sh deploy.sh good
//! export TAG=1.28
//! docker stack deploy -c stack.yml shop
//! ```
//!
//! If you deploy with `sudo`, list the variables to keep, as in `sudo --preserve-env=TAG,PORT`.
//!
//! ## Details
//!
//! If sudoers restricts you to certain commands, their entry needs the `SETENV:` tag to allow
//! `--preserve-env`. Avoid `sudo -E`, because it is ignored by sudo-rs, the default since Ubuntu
//! 25.10. A variable that relies on it gets an info-level finding.
//!
//! The rule also reports these cases:
//!
//! - A variable without a default is set in one environment's env file, but missing from another's.
//! - Several commands deploy the same stack, and one of them doesn't load the env file that another
//!   one uses.
//! - Only jobs on hosted runners deploy the stack, and none of their steps sets a variable without a
//!   default. A variable in `build`, or in a value that a later file replaces, counts only if it is
//!   required. The warning names a similar variable that the job sets and nothing uses.
//!
//! A job is hosted if it is in `.github/workflows`, runs on one of GitHub's own labels such as
//! `ubuntu-latest`, and has no `container`. Its machine is new, and is no node of your swarm. The
//! known deploy actions run the Docker client there. A command behind `ssh`, or in the script of an
//! action such as `appleboy/ssh-action`, runs on the server instead.
//!
//! A hosted job gets no warning if it might set any variable. That is the case with:
//!
//! - an action or a program that swarm-plan doesn't know, or a script that isn't a shell script of
//!   the repository
//! - an input that the known releases of a deploy action don't have
//! - a reusable workflow, or files from an artifact or a cache
//! - a secret or a program's output that is written whole to an env file or to `$GITHUB_ENV`
//!
//! ## Source
//!
//! Docker CLI 28.2.2, `cli/command/stack/loader/loader.go`, and `env_reset` in sudoers(5).

use std::collections::{BTreeMap, BTreeSet};

use swarm_plan_core::plural::format_count;
use swarm_plan_core::source::{Span, ValueLocation};
use swarm_plan_core::stack::loader::{LostVariable, VariableLoss};
use swarm_plan_core::stack::{Stack, VariableUse};
use swarm_plan_core::yaml::{Node, Value};

use crate::behavior::message_format::{backticked, backticked_sorted_list};
use crate::behavior::subject::FindingSubject;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact, RuleTag};
use crate::rules::framework::shared_cause::SharedCause;
use crate::rules::shared::dollars::is_meant_for_container;
use crate::rules::variables::dotenv;
use crate::rules::variables::unset_variable::may_be_secret;

pub(crate) const RULE: Rule = Rule {
    id: "variable-not-passed",
    summary: "variable is set, but does not reach Docker",
    group: Group::Variables,
    severity: Severity::Warning,
    impact: RuleImpact::Breaks,
    check: Check::Stack(check),
    tags: &[RuleTag::LosesVariable, RuleTag::ReadsFiles],
    can_be_info: true,
    ..Rule::DEFAULT
};

/// Reports the variables that the stack uses, but that don't reach `docker stack deploy`, as after `TAG=1.28` without
/// `export`. The analysis of the deploy scripts has found them, each with its cause.
fn check(stack: &Stack, context: &mut RuleContext) {
    // A line that the shell misreads has its own finding.
    let mut reported: BTreeSet<&str> =
        stack.tool.misread_lines.iter().map(|it| it.name.as_str()).collect();
    // The losses through `sudo` are collected first, because one help lists all their names.
    let mut dropped = Vec::new();
    let mut at_risk = Vec::new();
    for lost in &stack.tool.lost_variables {
        // These are left to `report_skipped_env_files` below, and to the rule `dotenv-not-loaded`.
        let is_reported_elsewhere = matches!(
            lost.cause,
            VariableLoss::NotLoaded { .. } | VariableLoss::OnlyInWrittenDotenv
        );
        if is_reported_elsewhere || !reported.insert(&lost.name) {
            continue;
        }
        let Some(used) = decisive_use(stack.variables.iter().filter(|it| it.name == lost.name))
        else {
            continue;
        };

        match &lost.cause {
            VariableLoss::NotExported => not_exported(lost, used, context),
            VariableLoss::Sudo => dropped.push((lost, used)),
            VariableLoss::SudoRs => at_risk.push((lost, used)),
            VariableLoss::Forgotten => forgotten(&lost.name, &location(lost), stack, context),
            VariableLoss::NeverSet { similar } => {
                never_set(lost, similar.as_deref(), stack, context);
            }
            VariableLoss::NotLoaded { .. } | VariableLoss::OnlyInWrittenDotenv => {}
        }
    }

    dropped_by_sudo(&dropped, context);
    dropped_by_sudo_rs(&at_risk, context);
    report_skipped_env_files(stack, &reported, context);
}

/// Returns the use that decides what happens without a value: the first that requires one, or else the first of all.
pub(super) fn decisive_use<'a>(
    uses: impl Iterator<Item = &'a VariableUse>,
) -> Option<&'a VariableUse> {
    uses.min_by_key(|it| !it.is_required)
}

/// Reports a variable that the deploy script assigns without `export`, at the place where the stack uses it.
fn not_exported(lost: &LostVariable, used: &VariableUse, context: &mut RuleContext) {
    // The findings about one deploy command share a cause, so that they can be joined into one.
    let cause = SharedCause {
        key: format!("export {}", location(lost)),
        affected: lost.name.clone(),
        message: |names| format!("variables {names} are set but not exported"),
    };
    let message = format!(
        "variable {} is set but not exported, so Docker does not see it",
        backticked(&lost.name)
    );
    context
        .draft()
        .caused_by(cause)
        .lacking_variable(used)
        .report(ValueLocation { span: used.span, ..used.place }, message)
        .note(consequence(lost, used))
        .help(Help::from("add `export`").or("run `set -a` before the assignment or `source`"));
}

/// Reports the variables that `sudo docker stack deploy` loses, each at the place where the stack uses it. Those of one
/// command share a cause, so that their findings can be joined.
fn dropped_by_sudo(dropped: &[(&LostVariable, &VariableUse)], context: &mut RuleContext) {
    let names: Vec<_> = dropped.iter().map(|(lost, _)| lost.name.as_str()).collect();
    for (lost, used) in dropped {
        let cause = SharedCause {
            key: format!("sudo {}", location(lost)),
            affected: lost.name.clone(),
            message: |names| format!("`sudo` does not pass variables {names} to Docker"),
        };
        let message = format!("`sudo` does not pass variable {} to Docker", backticked(&lost.name));
        context
            .draft()
            .caused_by(cause)
            .lacking_variable(used)
            .report(ValueLocation { span: used.span, ..used.place }, message)
            .note(consequence(lost, used))
            .note(NEEDS_SETENV)
            .help(format!("add `--preserve-env={}` after `sudo`", names.join(",")));
    }
}

/// Without the tag, `sudo` refuses to run the command at all.
const NEEDS_SETENV: &str = "Unless sudoers allows you `ALL` commands, `--preserve-env` needs the tag \
                            `SETENV:` in the rule for `docker`.";

/// Reports the variables that rely on `sudo -E`, in one finding at the first of them. It is only info, because the
/// classic `sudo` passes them on, and only sudo-rs ignores that option.
fn dropped_by_sudo_rs(at_risk: &[(&LostVariable, &VariableUse)], context: &mut RuleContext) {
    let Some((lost, used)) = at_risk.first() else { return };
    let names: Vec<_> = at_risk.iter().map(|(lost, _)| lost.name.as_str()).collect();
    let message = format!(
        "`sudo -E` might not pass {} to Docker",
        backticked_sorted_list(names.iter().copied())
    );
    context
        .draft()
        .downgrade_to(Severity::Info)
        .report(ValueLocation { span: used.span, ..used.place }, message)
        .note("sudo-rs, the default since Ubuntu 25.10, ignores `-E`.")
        .help(format!(
            "replace `-E` with `--preserve-env={}` at {}",
            names.join(","),
            location(lost)
        ));
}

fn location(lost: &LostVariable) -> String {
    backticked(&format!("{}:{}", lost.path, lost.line))
}

fn consequence(lost: &LostVariable, used: &VariableUse) -> String {
    let location = location(lost);
    if used.is_required {
        format!(
            "This variable is required, so without it Docker will reject the deploy at {location}."
        )
    } else {
        format!("The deploy at {location} will use the default or an empty string instead.")
    }
}

/// The commands whose first lost variable is the same.
struct SkippingCommands<'a> {
    first: &'a VariableUse,
    /// The least number of other variables that one of them loses.
    others: usize,
    /// The file and the line of each.
    commands: Vec<String>,
    /// The file and the line of a command that does load the variable.
    other_command: &'a str,
    /// The file from which it loads the variable, if that is in the repository.
    env_file: Option<&'a str>,
}

/// Finds the deploy commands that don't load an env file which another command for the same stack loads. For example,
/// `deploy.sh` sources `prod.env`, but a CI job doesn't.
///
/// The commands are grouped by the variable at which they will be reported. The variables in `reported` are handled
/// elsewhere, and are left out.
fn skipping_commands<'a>(
    stack: &'a Stack,
    reported: &BTreeSet<&str>,
) -> BTreeMap<&'a str, SkippingCommands<'a>> {
    // First collect one use of each variable that a command loses.
    let mut by_command: BTreeMap<_, Vec<_>> = BTreeMap::new();
    for lost in stack.tool.lost_variables.iter().filter(|it| !reported.contains(it.name.as_str())) {
        let VariableLoss::NotLoaded { other_command, env_file } = &lost.cause else { continue };
        let mut uses = stack.variables.iter();
        // Unless the env file certainly sets the variable, a use with a default may be meant to rely on that default,
        // and doesn't count.
        let first = uses.find(|it| it.name == lost.name && (env_file.is_some() || !it.has_default));
        let first = first.map(|it| (it, other_command.as_str(), env_file.as_deref()));
        by_command.entry((&lost.path, lost.line)).or_default().extend(first);
    }

    // Commands that would be reported at the same variable share a finding. It gives the smallest number of further
    // variables, which holds for all of them.
    let mut by_variable = BTreeMap::new();
    for ((path, line), uses) in by_command {
        // Prefer a required variable, which makes the deploy fail, and then the first in the file.
        let earliest = uses.iter().copied().min_by_key(|(used, ..)| (!used.is_required, used.span));
        let Some((first, other_command, env_file)) = earliest else { continue };
        let group = by_variable.entry(first.name.as_str()).or_insert(SkippingCommands {
            first,
            others: usize::MAX,
            commands: Vec::new(),
            other_command,
            env_file,
        });
        group.others = group.others.min(uses.len() - 1);
        group.commands.push(format!("{path}:{line}"));
    }
    by_variable
}

/// Reports the deploy commands that don't load an env file which another command for the same stack loads. For example,
/// `deploy.sh` sources `prod.env`, but a CI job doesn't.
///
/// A finding is at the `first` variable that these commands lose, and `others` counts the rest. The variables in
/// `reported` are left out.
fn report_skipped_env_files(stack: &Stack, reported: &BTreeSet<&str>, context: &mut RuleContext) {
    for SkippingCommands { first, others, commands, other_command, env_file } in
        skipping_commands(stack, reported).into_values()
    {
        let verb = if commands.len() == 1 { "deploys" } else { "deploy" };
        let these = if commands.len() == 1 { "this command" } else { "these commands" };
        let commands = match &commands[..] {
            [first, others @ ..] if others.len() > 1 => {
                format!("{} and {}", backticked(first), format_count(others.len(), "other command"))
            }
            few => backticked_sorted_list(few.iter().map(String::as_str)),
        };
        let name = backticked(&first.name);
        let more = match others {
            0 => String::new(),
            others => format!(" and {}", format_count(others, "more variable")),
        };

        let message = format!("{commands} {verb} this stack without variable {name}{more}");
        context
            .draft()
            .lacking_variable(first)
            .report(ValueLocation { span: first.span, ..first.place }, message)
            .note("Another command for this stack loads an env file first.")
            .help(format!(
                "copy the lines that load {} for the deploy at {}, and put them before {these}",
                env_file.map_or_else(|| "the env file".to_owned(), backticked),
                backticked(other_command)
            ));
    }
}

/// Reports a variable that only the env file of another environment sets, at the place `other`.
fn forgotten(name: &str, other: &str, stack: &Stack, context: &mut RuleContext) {
    let unset =
        stack.variables.iter().filter(|it| it.name == name && !it.is_set && !it.has_default);
    let Some(used) = decisive_use(unset) else { return };

    let or_default = if may_be_secret(used, context) { "" } else { ", or write a default" };
    let message = format!("the env file of this deploy does not set variable {}", backticked(name));
    context
        .draft()
        .lacking_variable(used)
        .report(ValueLocation { span: used.span, ..used.place }, message)
        .note(format!("Another deploy of these files gets it from {other}."))
        .help(format!("set it in each environment{or_default}"));
}

/// Reports a variable that no step sets in a job on one of GitHub's own runners, which has no other source for it.
/// `similar` is a variable with a similar name that the job does set, and that nothing uses.
fn never_set(lost: &LostVariable, similar: Option<&str>, stack: &Stack, context: &mut RuleContext) {
    let needs_value = |used: &&VariableUse| {
        used.name == lost.name
            && !used.has_default
            // Docker rejects a required variable even in a value that has no effect.
            && (used.is_required || has_effect(used, stack))
            // `unescaped-dollar` reports a `$` that should have been doubled.
            && !is_meant_for_container(used, stack, context)
    };
    let Some(used) = decisive_use(stack.variables.iter().filter(needs_value)) else { return };
    // If the variable is unset in this check too, other rules may report it: they do if all variables of the deploy are
    // known, or if it is in a `.env` that nothing loads.
    if !used.is_set
        && (!stack.unknown.variables || dotenv::ignored_names(stack, context).contains(&lost.name))
    {
        return;
    }

    let set = "set it under `env` in the job or in the step that deploys";
    let or_default = if may_be_secret(used, context) { "" } else { ", or write a default" };
    let mut help = Help::from(format!("{set}{or_default}"));
    if let Some(similar) = similar {
        help = help.or(format!(
            "use the same name in both places; the job sets {}, which nothing uses",
            backticked(similar)
        ));
    }
    let effect = if used.is_required { "reject the file" } else { "use an empty string" };
    let message = format!("the job that deploys does not set variable {}", backticked(&lost.name));
    context
        .draft()
        .with_subject(FindingSubject::named(&lost.name))
        .lacking_variable(used)
        .report_known_part(ValueLocation { span: used.span, ..used.place }, message)
        .note(format!(
            "The step at {} runs on a hosted runner, which has only what its job sets, so Docker will {effect}.",
            location(lost)
        ))
        .help(help);
}

/// The keys of a service that `docker stack deploy` ignores, and whose values often have variables.
const IGNORED_KEYS: [&str; 3] = ["build", "container_name", "restart"];

/// Whether the value that has a variable certainly gets into the swarm. An unused anchor doesn't, and neither does a
/// value that a later file replaces.
fn has_effect(used: &VariableUse, stack: &Stack) -> bool {
    let path: Vec<&str> = used.path.iter().map(String::as_str).collect();
    match path[..] {
        [section, ..] if section.starts_with("x-") => false,
        ["services", _, key, ..] if key.starts_with("x-") || IGNORED_KEYS.contains(&key) => false,
        ["services", name, "environment", ..] => {
            // The merged service has only the value that wins for each variable.
            let mut variables = stack.service(name).into_iter().flat_map(|it| &it.environment);
            variables.any(|it| it.place.span == used.place.span)
        }
        _ => {
            // The value counts if it is in the last file that has its path. Assume that any later list or `labels`
            // might replace it, whatever its items are, and so cut the path off there.
            let length = match path.iter().position(|it| matches!(*it, "[]" | "labels")) {
                Some(at) if path[at] == "labels" => at + 1,
                Some(list_item) => list_item,
                None => path.len(),
            };
            let mut files = stack.files.iter().rev();
            let last = files.find_map(|it| node_at(&it.document.root, &path[..length]));
            last.is_none_or(|it| has_value_at(it, used.place.span))
        }
    }
}

/// Returns the node that these `keys` lead to.
fn node_at<'a>(root: &'a Node, keys: &[&str]) -> Option<&'a Node> {
    keys.iter().try_fold(root, |node, key| node.get(key))
}

/// Whether a tree has the scalar that is written at `span`.
fn has_value_at(node: &Node, span: Span) -> bool {
    match &node.value {
        Value::List(items) => items.iter().any(|it| has_value_at(it, span)),
        Value::Map(map) => map.entries.iter().any(|it| has_value_at(&it.node, span)),
        _ => node.span() == span,
    }
}
