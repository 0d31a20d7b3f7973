//! Validates a container's references to secrets and configs.

use crate::stack::Object;
use crate::stack::refused::ReferenceFault;
use crate::swarm::spec::{ConfigReference, ContainerSpec, FileTarget, SecretReference};
use crate::swarm::validate::refusal::{Field, Refused, SpecRefusal};
use rustc_hash::FxHashMap;

/// The fields that secret and config references have in common.
struct Reference<'a> {
    id: &'a str,
    name: &'a str,
    file: Option<&'a FileTarget>,
    runtime: bool,
}

impl<'a> From<&'a SecretReference> for Reference<'a> {
    fn from(secret: &'a SecretReference) -> Self {
        Self { id: &secret.id, name: &secret.name, file: secret.file.as_ref(), runtime: false }
    }
}

impl<'a> From<&'a ConfigReference> for Reference<'a> {
    fn from(config: &'a ConfigReference) -> Self {
        let runtime = config.runtime.is_some();
        Self { id: &config.id, name: &config.name, file: config.file.as_ref(), runtime }
    }
}

/// A kind of reference, with the paths of its fields in the spec.
struct ReferenceKind {
    object: Object,
    item: &'static str,
    file_name: &'static str,
}

const SECRET: ReferenceKind = ReferenceKind {
    object: Object::Secret,
    item: "TaskTemplate.ContainerSpec.Secrets[]",
    file_name: "TaskTemplate.ContainerSpec.Secrets[].File.Name",
};

const CONFIG: ReferenceKind = ReferenceKind {
    object: Object::Config,
    item: "TaskTemplate.ContainerSpec.Configs[]",
    file_name: "TaskTemplate.ContainerSpec.Configs[].File.Name",
};

/// Finds incomplete references, duplicate targets, and a credential spec without its config.
pub(crate) fn all(container: &ContainerSpec) -> Vec<SpecRefusal> {
    let mut refusals = check_references(&SECRET, container.secrets.iter().map(Reference::from));
    refusals.extend(check_references(&CONFIG, container.configs.iter().map(Reference::from)));
    refusals.extend(credential_spec(container));
    refusals
}

/// Returns the manager's reasons to refuse a service's references to secrets or configs: one is incomplete, or is
/// mounted at the same target as an earlier one.
///
/// `kind` says which of the two they are, and has the paths of their fields in the Engine API, by which a refusal
/// is located.
fn check_references<'a>(
    kind: &ReferenceKind,
    references: impl Iterator<Item = Reference<'a>>,
) -> Vec<SpecRefusal> {
    // The index and the name of the first reference to each target.
    let mut taken = FxHashMap::default();
    let object = kind.object;
    let incomplete = |field, fault| SpecRefusal::new(field, Refused::Reference(object, fault));

    let mut refusals = Vec::new();
    for (index, reference) in references.enumerate() {
        let item = Field::item(kind.item, index);
        if reference.id.is_empty() || reference.name.is_empty() {
            refusals.push(incomplete(item, ReferenceFault::Malformed));
            continue;
        }

        let field = Field::item(kind.file_name, index);
        match reference.file {
            // A config for `credential_spec` goes to the runtime, and is not mounted as a file.
            None if reference.runtime => {}
            None => refusals.push(incomplete(item, ReferenceFault::NoTarget)),
            Some(file) if file.name.is_empty() => {
                refusals.push(incomplete(field, ReferenceFault::NoFileName));
            }
            Some(file) => {
                let (first, name) = *taken.entry(&file.name).or_insert((index, reference.name));
                if first != index {
                    let names = [name.to_owned(), reference.name.to_owned()];
                    let reason = Refused::TargetTaken { object, names, target: file.name.clone() };
                    let other = Field::item(kind.file_name, first);
                    refusals.push(SpecRefusal::new(field, reason).because_of(other));
                }
            }
        }
    }
    refusals
}

fn credential_spec(container: &ContainerSpec) -> Option<SpecRefusal> {
    let config = &container.privileges.as_ref()?.credential_spec.as_ref()?.config;
    let read_by_runtime = |it: &ConfigReference| it.runtime.is_some() && it.id == *config;
    if config.is_empty() || container.configs.iter().any(read_by_runtime) {
        return None;
    }
    let field = Field::of("TaskTemplate.ContainerSpec.Privileges.CredentialSpec.Config");
    Some(SpecRefusal::new(field, Refused::CredentialConfig { config: config.clone() }))
}
