//! The paths at which secrets and configs are mounted in a container.

use crate::rules::mounts::could_mount;
use crate::stack::Service;
use crate::stack::field::has_unknown;
use crate::stack::model::{FileReference, text};

/// The directory of secrets whose target is a bare name.
const SECRETS: &str = "/run/secrets/";

/// The path of a secret in the container.
pub(super) fn secret_path(reference: &FileReference) -> String {
    match target(reference) {
        it if it.starts_with('/') => it.to_owned(),
        it => format!("{SECRETS}{it}"),
    }
}

/// The path of a config in the container.
pub(super) fn config_path(reference: &FileReference) -> String {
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

/// Returns whether a secret, a config or a mount might provide a file at `path`.
pub(super) fn may_exist(service: &Service, path: &str) -> bool {
    let references = || service.secrets.iter().chain(&service.configs);
    let unknown = references()
        .any(|it| it.place.is_unset() || has_unknown(it.source.iter().chain(&it.target)));
    let below = |directory: &str| {
        path.strip_prefix(directory.trim_end_matches('/'))
            .is_some_and(|it| it.is_empty() || it.starts_with('/'))
    };
    unknown
        || could_mount(service, path)
        || service.secrets.iter().any(|it| secret_path(it) == path)
        || service.configs.iter().any(|it| config_path(it) == path)
        || service.volumes.iter().filter_map(|it| it.target.as_ref()).any(|it| below(&it.value))
}
