//! Keeps the running values of a stack's variables out of its reports. The rules see all of them.
//!
//! The running value of a secret is masked like the secret itself. That of any other unknown variable can be a secret
//! too, so a finding must not quote it from `environment`.

use std::cell::LazyCell;
use std::collections::BTreeSet;

use serde_json::Value;
use swarm_plan_core::cluster::running::{DeployedState, RunningService};
use swarm_plan_core::hidden::Redactions;
use swarm_plan_core::source::Sources;
use swarm_plan_core::stack::running_text::{RunningTexts, WrittenTexts};
use swarm_plan_core::stack::{Stack, VariableUse};
use swarm_plan_core::swarm::spec::{ServiceSpec, Specs, TaskSpec};

use crate::analysis::defaults::with_unknown_variables;
use crate::analysis::outcome::DeployFindings;
use crate::analysis::vocabulary::VOCABULARY;
use crate::analysis::{DeployContext, PreparationDepth, PreparedDeploy, Request, emptied_secrets};
use crate::masking::mask::{Mask, stream};
use crate::rules;
use crate::rules::framework::rule::Subjects;

/// Finds the strings, such as commands and labels, in which the `running` swarm differs from the `specs` of a stack,
/// and the variables that they came from. The mask of the stack then covers the secrets among them.
pub(super) fn trace(
    specs: &Specs,
    stack: &Stack,
    running: &DeployedState,
    sources: &Sources,
    context: &DeployContext,
) -> RunningTexts {
    let unknown = &stack.unknown_values.names;
    let mut texts = RunningTexts::new(context.request.stack_name, specs, unknown, running);
    if texts.is_empty() {
        return texts;
    }

    // An empty value or a default leaves no trace of its variable in the specs. Finding its place takes another load.
    let emptied = emptied_secrets::emptied_variables(stack, context);
    let mut traceless = BTreeSet::new();
    if texts.has_changed_text() {
        let defaults = stack.variables.iter().filter(|it| it.has_default && !it.is_set);
        traceless.extend(defaults.filter(|it| may_be_shown(it)).map(|it| it.name.clone()));
    }
    if texts.has_changed_text() || texts.has_changed_variable() {
        traceless.extend(emptied.clone());
    }
    let today = texts_with_unknown(&traceless, sources, context);
    texts.set_files(today.unwrap_or_else(|| WrittenTexts::new(specs, unknown)), emptied);

    if let Some(history) = context.history {
        history.add_commits(&mut texts);
    }
    texts
}

/// Whether a variable is in a field whose running value a report prints, and which can have a secret.
fn may_be_shown(used: &VariableUse) -> bool {
    used.path.get(2).is_none_or(|key| key != "environment" && key != "image")
}

/// Returns the strings of a deploy's specs with further `variables` unknown, or `None` if they are unknown already.
pub(crate) fn texts_with_unknown(
    variables: &BTreeSet<String>,
    sources: &Sources,
    context: &DeployContext,
) -> Option<WrittenTexts> {
    let request = Request { cluster: None, ..context.request };
    let context = DeployContext { request, depth: PreparationDepth::Specs, ..*context };
    with_unknown_variables(variables, sources, &context, |marked, _| {
        Some(WrittenTexts::new(&marked.specs, &marked.stack.unknown_values.names))
    })
}

/// Masks the running values of unknown variables in the findings of the rules that can read them.
pub(super) fn hide_unknown_variables(
    report: &mut DeployFindings,
    prepared: &PreparedDeploy,
    sources: &Sources,
) {
    let Some(running) = prepared.context.running().filter(|it| it.is_real_swarm()) else { return };
    if prepared.stack.unknown_values.names.is_empty() || stream::shows_secrets() {
        return;
    }

    let reads_swarm = |rule: &str| {
        let subjects = rules::lookup(rule).map(|it| it.check.subjects());
        subjects.is_some_and(|it| it.intersects(Subjects::CHANGES))
    };
    let mask = LazyCell::new(|| mask_of_unknown_variables(prepared, running, sources));
    report.redact(reads_swarm, |text| mask.redact(text));
}

/// Returns a mask for the values that the unknown variables have in the environments of the `running` services. A value
/// stays readable if the stack files have it, or if it runs outside `environment` too, as a tag or a host name can.
fn mask_of_unknown_variables(
    prepared: &PreparedDeploy,
    running: &DeployedState,
    sources: &Sources,
) -> Mask {
    let mut public = Sources::default();
    for file in &prepared.stack.files {
        public.add("", sources.get(file.source).text.as_str());
    }

    let mut values = BTreeSet::new();
    for spec in prepared.specs.services.values() {
        let Some(service) = running.services.get(&spec.name) else { continue };
        let unknown = unknown_variables(spec, &prepared.stack);
        let assignments = all_variables(service).filter(|(name, _)| unknown.contains(name));
        values.extend(assignments.flat_map(|(_, value)| quotable_parts(value)));

        let mut without_environment = service.spec.clone();
        without_environment.task_template.container_spec.env.clear();
        public.add("", to_json(&without_environment).to_string());
    }

    values.retain(|value| !public.all().any(|(_, source)| source.text.contains(value)));
    let values = values.into_iter().map(str::to_owned).collect();
    Mask::new([(&public, &Redactions { values, spans: Vec::new() })].into_iter(), &VOCABULARY)
}

/// Returns the names in the `environment` of a service whose values only the deploy knows, at least in part.
pub(crate) fn unknown_variables<'a>(spec: &'a ServiceSpec, stack: &Stack) -> BTreeSet<&'a str> {
    let unknown =
        variables(&spec.task_template).filter(|it| stack.unknown_values.names.occur_in(it.1));
    unknown.map(|(name, _)| name).collect()
}

/// Returns the names and values of the variables of a service, in every version that the swarm remembers.
pub(crate) fn all_variables(service: &RunningService) -> impl Iterator<Item = (&str, &str)> {
    let specs = service.previous.iter().chain([&service.spec]).map(|it| &it.task_template);
    let tasks = service.tasks.iter().flat_map(|it| &it.all).filter_map(|it| it.template.as_deref());
    specs.chain(tasks).flat_map(variables)
}

/// Returns the names and values in the `environment` of a task.
pub(crate) fn variables(task: &TaskSpec) -> impl Iterator<Item = (&str, &str)> {
    task.container_spec.env.iter().filter_map(|it| it.split_once('='))
}

/// Returns a value and the parts that a rule can pick from it, such as the host of a URL or a directory of a path.
pub(crate) fn quotable_parts(value: &str) -> impl Iterator<Item = &str> {
    let parts = value.split(|it: char| !it.is_alphanumeric() && !"-_.".contains(it));
    parts.chain([value]).filter(|it| !it.is_empty())
}

fn to_json(spec: &impl serde::Serialize) -> Value {
    serde_json::to_value(spec).unwrap_or_default()
}
