//! The checks that the Engine applies while it converts a service for the manager.

use crate::stack::Object;
use crate::stack::refused::{Choice, ReferenceFault};
use crate::swarm::spec::{
    ConfigReference, ContainerSpec, CredentialSpec, Mount, ServiceSpec, UpdateConfig,
};
use crate::swarm::validate::refusal::{Field, Refused, SpecRefusal};

pub(crate) fn all(spec: &ServiceSpec) -> Vec<SpecRefusal> {
    let mut refusals = container(&spec.task_template.container_spec);
    refusals.extend(restart_condition(spec));
    let update = ["UpdateConfig.FailureAction", "UpdateConfig.Order"];
    refusals.extend(spec.update_config.iter().flat_map(|it| update_choices(it, update)));
    let rollback = ["RollbackConfig.FailureAction", "RollbackConfig.Order"];
    refusals.extend(spec.rollback_config.iter().flat_map(|it| update_choices(it, rollback)));
    refusals.extend(resolution_mode(spec));
    refusals
}

/// Creates the refusal for a value that `choice` does not allow.
fn refused(field: Field, choice: Choice, word: &str) -> SpecRefusal {
    SpecRefusal::new(field, Refused::Word(choice, word.to_owned()))
}

/// Returns what the Engine refuses in a container's credential spec, config references and mounts, before it passes the
/// service to the manager.
fn container(spec: &ContainerSpec) -> Vec<SpecRefusal> {
    let privileges = spec.privileges.as_ref();
    let mut refusals: Vec<_> = privileges
        .and_then(|it| it.credential_spec.as_ref())
        .and_then(credential_spec)
        .into_iter()
        .collect();
    for (index, reference) in spec.configs.iter().enumerate() {
        refusals.extend(config(index, reference));
    }
    for (index, mount) in spec.mounts.iter().enumerate() {
        refusals.extend(mount_type(index, mount));
        refusals.extend(propagation(index, mount));
    }
    refusals
}

fn credential_spec(spec: &CredentialSpec) -> Option<SpecRefusal> {
    let given: Vec<_> =
        [(&spec.config, "\"config\""), (&spec.file, "\"file\""), (&spec.registry, "\"registry\"")]
            .into_iter()
            .filter_map(|(text, word)| (!text.is_empty()).then_some(word))
            .collect();
    let field = Field::of("TaskTemplate.ContainerSpec.Privileges.CredentialSpec");
    (given.len() != 1).then(|| SpecRefusal::new(field, Refused::CredentialSources(given)))
}

fn config(index: usize, reference: &ConfigReference) -> Option<SpecRefusal> {
    let fault = match (&reference.file, &reference.runtime) {
        (None, None) => ReferenceFault::NeitherFileNorRuntime,
        (Some(_), Some(_)) => ReferenceFault::FileAndRuntime,
        _ => return None,
    };
    let field = Field::item("TaskTemplate.ContainerSpec.Configs[]", index);
    Some(SpecRefusal::new(field, Refused::Reference(Object::Config, fault)))
}

fn mount_type(index: usize, mount: &Mount) -> Option<SpecRefusal> {
    let field = Field::item("TaskTemplate.ContainerSpec.Mounts[].Type", index);
    let choice = Choice::MountType;
    unknown(&mount.kind, choice).then(|| refused(field, choice, &mount.kind))
}

fn propagation(index: usize, mount: &Mount) -> Option<SpecRefusal> {
    let word = &mount.bind_options.as_ref()?.propagation;
    let field = Field::item("TaskTemplate.ContainerSpec.Mounts[].BindOptions.Propagation", index);
    let choice = Choice::Propagation;
    unknown(word, choice).then(|| refused(field, choice, word))
}

/// Whether `word` is set and is not an allowed value, ignoring case.
fn unknown(word: &str, choice: Choice) -> bool {
    !word.is_empty() && !choice.words().iter().any(|it| it.eq_ignore_ascii_case(word))
}

/// Whether `word` is set and is not an allowed value, comparing case-sensitively.
fn differs(word: &str, choice: Choice) -> bool {
    !word.is_empty() && !choice.words().contains(&word)
}

fn restart_condition(spec: &ServiceSpec) -> Option<SpecRefusal> {
    let word = &spec.task_template.restart_policy.as_ref()?.condition;
    let field = Field::of("TaskTemplate.RestartPolicy.Condition");
    let choice = Choice::RestartCondition;
    differs(word, choice).then(|| refused(field, choice, word))
}

fn update_choices(config: &UpdateConfig, [action, order]: [&'static str; 2]) -> Vec<SpecRefusal> {
    let words = [
        (action, Choice::FailureAction, &config.failure_action),
        (order, Choice::UpdateOrder, &config.order),
    ];
    let wrong = words.into_iter().filter(|(_, choice, word)| differs(word, *choice));
    wrong.map(|(path, choice, word)| refused(Field::of(path), choice, word)).collect()
}

fn resolution_mode(spec: &ServiceSpec) -> Option<SpecRefusal> {
    let mode = &spec.endpoint_spec.as_ref()?.mode;
    let field = Field::of("EndpointSpec.Mode");
    let choice = Choice::EndpointMode;
    differs(mode, choice).then(|| refused(field, choice, mode))
}
