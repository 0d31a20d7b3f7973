//! The commands that give the steps of a release the variables of the deploy.

use std::collections::{BTreeMap, BTreeSet};

use swarm_plan_core::secret;
use swarm_plan_core::value::shell;
use swarm_plan_lint::masking::escape::is_dangerous;
use swarm_plan_lint::masking::mask::stream;
use swarm_plan_project::deploy::step_variables::{
    ShellEnvFile, ShellReading, StepQuestion, StepVariables, VariableSetting,
};

use crate::review::release::ReleaseFacts;
use crate::review::release::steps::Step;
use crate::review::text::join_at_most;

/// The variable from which Docker takes the address of the swarm.
pub(super) const HOST_VARIABLE: &str = "DOCKER_HOST";

/// The most variables that a sentence names.
const MAX_VARIABLES: usize = 12;

/// Starts the name of a copy that keeps the value of a variable while env files are loaded.
const COPY_PREFIX: &str = "given_";

/// Returns the variables of the `steps` that deploy services.
pub(super) fn of_steps(steps: &[Step], facts: ReleaseFacts) -> StepVariables {
    let mut services = BTreeSet::new();
    for step in steps {
        if let Step::Deploy(keys) = step {
            services.extend(keys);
        }
    }
    if services.is_empty() {
        return StepVariables::default();
    }

    let question = StepQuestion {
        services: &services,
        is_script: facts.script_swarm.is_some(),
        is_public: &|name, value| is_public(name, value, facts),
    };
    facts.inputs.step_variables(&facts.change.prepared.stack, question)
}

/// Whether the value of a variable may be written out. That needs a report to show it too, at least in an image.
fn is_public(name: &str, value: &str, facts: ReleaseFacts) -> bool {
    let ReleaseFacts { diff, inputs, mask, .. } = facts;
    let is_secret = secret::is_secret_name(name)
        || secret::may_name_password(name)
        || !secret::in_variable(name, value).is_empty()
        || inputs.deploy.source.method.ci_secrets.contains(name);

    let is_shown = |text: &str| mask.redact(text) == text && !stream::would_hide(text);
    let mut images = diff.specs.services.values().map(|it| &it.task_template.container_spec.image);
    !is_secret
        && !value.contains(is_dangerous)
        && ((is_shown(value) && mask.values(value) == value)
            || images.any(|it| it.contains(value) && is_shown(it)))
}

/// Returns the sentence that asks for the required variables which have no value here.
pub(super) fn note(variables: &StepVariables) -> Option<String> {
    let names = Vec::from_iter(&variables.missing);
    let list = join_at_most(&names, MAX_VARIABLES, "and");
    (!names.is_empty()).then(|| format!("Export {list} before you run the steps."))
}

/// Returns the shell commands for some `variables`, in order. Each fails if what it needs is missing.
pub(super) fn commands(variables: &StepVariables, needs_host_variable: bool) -> Vec<String> {
    let mut after_files = variables.after_files.clone();
    if needs_host_variable {
        let has_files = !variables.files.is_empty();
        let setting = if has_files { VariableSetting::Keep } else { VariableSetting::Require };
        after_files.insert(HOST_VARIABLE.to_owned(), setting);
    }

    let mut commands = settings(&variables.before_files);
    let kept = after_files.iter().filter(|(_, it)| **it == VariableSetting::Keep);
    commands.extend(kept.map(|(name, _)| format!("{COPY_PREFIX}{name}=\"${{{name}?}}\"")));
    let is_exported = |it: &ShellEnvFile| it.reading == ShellReading::Sourced { exports_all: true };
    for files in variables.files.chunk_by(|one, next| is_exported(one) == is_exported(next)) {
        let exports_all = files.iter().all(is_exported);
        commands.extend(exports_all.then(|| "set -a".to_owned()));
        commands.extend(files.iter().flat_map(loading));
        commands.extend(exports_all.then(|| "set +a".to_owned()));
    }
    commands.extend(settings(&after_files));
    commands
}

fn settings(all: &BTreeMap<String, VariableSetting>) -> Vec<String> {
    let commands = all.iter().map(|(name, setting)| match setting {
        VariableSetting::Assign(value) => format!("export {name}={}", shell::word(value)),
        // A variable that is set, but not exported, would get its default.
        VariableSetting::Require => format!("export {name}=\"${{{name}?}}\""),
        VariableSetting::Keep => format!("export {name}=\"${COPY_PREFIX}{name}\""),
        VariableSetting::Unset => format!("unset {name}"),
    });
    commands.collect()
}

/// Returns the commands that load one file.
fn loading(ShellEnvFile { path, reading, is_optional }: &ShellEnvFile) -> Vec<String> {
    // `.` searches `PATH` for a bare name.
    let start = if path.is_absolute() || path.starts_with("..") { "" } else { "./" };
    let path = shell::word(&format!("{start}{}", path.display()));
    let command = match *reading {
        ShellReading::Sourced { .. } => format!(". {path}"),
        ShellReading::Words { keeps_quotes, keeps_cr } => {
            export_of_words(&path, keeps_quotes, keeps_cr)
        }
    };
    match reading {
        _ if *is_optional => vec![format!("if [ -f {path} ]; then {command}; fi")],
        ShellReading::Sourced { .. } => vec![command],
        // A command substitution hides that the file is missing.
        ShellReading::Words { .. } => vec![format!(": < {path}"), command],
    }
}

/// Returns the command that exports each word `NAME=value` of the file at a quoted `path`.
fn export_of_words(path: &str, keeps_quotes: bool, keeps_cr: bool) -> String {
    let without_cr = if keeps_cr { "" } else { r" | tr -d '\r'" };
    let without_quotes = if keeps_quotes { "" } else { " | xargs" };
    // A plain `export $(…)` would print all variables for an empty file, and quote a part of a password in an error.
    format!(
        "for word in $(grep -v '^#' {path}{without_cr}{without_quotes}); do \
         case ${{word%%=*}} in \"$word\" | '' | [0-9]* | *[!A-Za-z0-9_]*) ;; *) export \"${{word?}}\" ;; esac; done"
    )
}
