//! Finds the file of the repository that is at a path of a container.

use std::path::Path;

pub(crate) use swarm_plan_core::plan::path_contains;
use swarm_plan_core::source::ValueLocation;
use swarm_plan_core::stack::field::known_items;
use swarm_plan_core::stack::model::{self, FileReference, is_true, text};
use swarm_plan_core::stack::{Service, Stack};
use swarm_plan_core::value::keyword::MountType;

/// The directory of secrets whose target is a bare name.
const SECRETS: &str = "/run/secrets/";

/// A config, a secret or a volume of a service.
pub(crate) struct Mount<'a> {
    /// The absolute path in the container.
    pub target: String,
    /// The absolute path in the repository, if the content is there and is no secret.
    pub source: Option<&'a str>,
    /// Whether it is a config or a secret.
    pub is_file: bool,
    /// Whether Swarm renders it as a template.
    pub is_template: bool,
    pub place: ValueLocation,
}

impl<'a> Mount<'a> {
    fn of_config(reference: &FileReference, stack: &'a Stack) -> Self {
        let key = text(reference.source.as_ref());
        let config = stack.configs.iter().find(|it| it.name.value == key && !is_true(&it.external));
        Self {
            target: config_path(reference),
            source: config.and_then(|it| known_items(&it.file).next()).map(|it| it.as_str()),
            is_file: true,
            is_template: config.is_some_and(|it| it.template_driver.is_some()),
            place: reference.place,
        }
    }

    fn of_secret(reference: &FileReference) -> Self {
        let target = secret_path(reference);
        Self { target, source: None, is_file: true, is_template: false, place: reference.place }
    }

    fn of_volume(mount: &'a model::Mount, stack: &Stack) -> Self {
        let is_in_repository = |path: &Path| {
            path.starts_with(&stack.working_dir)
                || stack.unknown.files.repository.as_ref().is_some_and(|it| path.starts_with(it))
        };
        let is_bind = mount.has_type(MountType::Bind);
        let source = known_items(&mount.source)
            .map(|it| it.as_str())
            .find(|it| is_bind && is_in_repository(Path::new(it)));

        let target = text(mount.target.as_ref()).trim_end_matches('/').to_owned();
        Self { target, source, is_file: false, is_template: false, place: mount.place }
    }

    /// Returns the absolute path in the repository for a path at or below the target.
    pub(crate) fn source_of(&self, path: &str) -> Option<String> {
        Some(format!("{}{}", self.source?, path.get(self.target.len()..)?))
    }
}

/// All that is mounted into the containers of a service.
pub(crate) struct ContainerMounts<'a> {
    pub all: Vec<Mount<'a>>,
}

impl<'a> ContainerMounts<'a> {
    pub(crate) fn of(service: &'a Service, stack: &'a Stack) -> Self {
        let configs = service.configs.iter().map(|it| Mount::of_config(it, stack));
        let secrets = service.secrets.iter().map(Mount::of_secret);
        let volumes = service.volumes.iter().map(|it| Mount::of_volume(it, stack));
        Self {
            all: configs.chain(secrets).chain(volumes).filter(|it| !it.target.is_empty()).collect(),
        }
    }

    /// Returns the innermost mount that has an absolute path of the container.
    pub(crate) fn holder(&self, path: &str) -> Option<&Mount<'a>> {
        self.all
            .iter()
            .filter(|it| path_contains(&it.target, path))
            .max_by_key(|it| it.target.len())
    }
}

/// The path of a secret in the container.
pub(crate) fn secret_path(reference: &FileReference) -> String {
    match target(reference) {
        it if it.starts_with('/') => it.to_owned(),
        it => format!("{SECRETS}{it}"),
    }
}

/// The path of a config in the container.
pub(crate) fn config_path(reference: &FileReference) -> String {
    match target(reference) {
        it if it.starts_with('/') => it.to_owned(),
        it => format!("/{it}"),
    }
}

fn target(reference: &FileReference) -> &str {
    match text(reference.target.as_ref()) {
        "" => text(reference.source.as_ref()),
        it => it,
    }
}
