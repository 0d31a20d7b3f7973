//! Keeps the running values of a stack's variables out of its reports. The rules see all of them.
//!
//! The running value of a secret is masked like the secret itself. That of any other unknown variable can be a secret
//! too, so a finding must not quote it from `environment`.

use std::cell::LazyCell;
use std::collections::BTreeSet;

use serde_json::Value;
use swarm_plan_core::cluster::hide::secrets_in_spec;
use swarm_plan_core::cluster::running::{DeployedState, RunningService};
use swarm_plan_core::hidden::Redactions;
use swarm_plan_core::secret::is_secret_name;
use swarm_plan_core::source::Sources;
use swarm_plan_core::stack::Stack;
use swarm_plan_core::stack::placeholder::Placeholders;
use swarm_plan_core::stack::running_text::RunningTexts;
use swarm_plan_core::swarm::spec::{ServiceSpec, Specs, TaskSpec};

use crate::analysis::PreparedDeploy;
use crate::analysis::outcome::DeployFindings;
use crate::analysis::vocabulary::VOCABULARY;
use crate::masking::mask::{Mask, stream};
use crate::rules;
use crate::rules::framework::diagnostic::Diagnostic;
use crate::rules::framework::rule::Subjects;

/// Pairs the strings of the `specs` of a stack with those that are `running`, so that its mask covers both.
pub(super) fn pair_with_files(
    specs: &Specs,
    stack: &Stack,
    running: &DeployedState,
) -> RunningTexts {
    let unknown = &stack.unknown_values.names;
    let secret_variables = specs.services.values().flat_map(|it| secret_variables(it, unknown));
    let mut texts = RunningTexts::new(unknown.clone(), secret_variables.collect());

    for spec in specs.services.values() {
        let Some(service) = running.services.get(&spec.name) else { continue };
        let written = to_json(spec);
        for version in service.previous.iter().chain([&service.spec]) {
            texts.add(&written, &to_json(version));
        }
    }
    for (name, spec) in &specs.networks {
        if let Some(network) = running.networks.get(name) {
            texts.add(&to_json(spec), &to_json(&network.spec));
        }
    }
    texts
}

/// Returns the `unknown` variables of a service that hold secrets, going by their names or their use. A use such as
/// `--password ${WORD}` is found by putting a password in that place.
pub(super) fn secret_variables(spec: &ServiceSpec, unknown: &Placeholders) -> Vec<String> {
    if unknown.is_empty() {
        return Vec::new();
    }
    let json = to_json(spec).to_string();
    let names: BTreeSet<&str> = unknown.names_in(&json).collect();
    let password = |index: usize| format!("Kx9v{index}Tq");

    let mut filled = json.clone();
    for (index, name) in names.iter().enumerate() {
        filled = filled.replace(&format!("${{{name}}}"), &password(index));
    }
    let found = serde_json::from_str(&filled).map(|it| secrets_in_spec(&it)).unwrap_or_default();

    let secrets = names.into_iter().enumerate().filter(|(index, name)| {
        is_secret_name(name) || found.iter().any(|it| it.contains(&password(*index)))
    });
    secrets.map(|(_, name)| name.to_owned()).collect()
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

    let reads_swarm = |finding: &Diagnostic| {
        let subjects = rules::lookup(finding.rule).map(|it| it.check.subjects());
        subjects.is_some_and(|it| it.intersects(Subjects::CHANGES))
    };
    let mask = LazyCell::new(|| mask_of_unknown_variables(prepared, running, sources));
    report.redact(reads_swarm, |text| mask.redact(text));
}

/// Returns a mask for the values that the unknown variables have in the environments of the `running` services. A text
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
