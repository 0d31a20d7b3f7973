//! Writes the files that commands produce, with errors for the command line.

use std::path::Path;

use swarm_plan_core::source::SourceId;
use swarm_plan_core::yaml;

use crate::cli::error::{Error, path_for_display};
use crate::deploy;
use crate::masking::mask::stream;
use crate::repository::disk::write::for_owner;
pub(super) use crate::repository::disk::write::{check_inside, create, derived, public, replace};

/// Writes a report that only its owner can read, without the values of secret variables. Replaces an
/// existing file.
pub(super) fn private(path: &Path, text: &str) -> Result<(), Error> {
    private_verbatim(path, &stream::without_secrets(text))
}

/// Like [`private`], but nothing is hidden. For a file that is deployed, which stars would corrupt.
pub(super) fn private_verbatim(path: &Path, text: &str) -> Result<(), Error> {
    for_owner(path, text.as_bytes())
        .map_err(|source| Error::Create { path: path.to_owned(), source })
}

/// Fails if the value of `--output` is a stack file, which the output would destroy.
pub(super) fn spare_stack_file(path: &Path) -> Result<(), Error> {
    if !path.is_file() {
        return Ok(());
    }

    let text = deploy::read_text(path).unwrap_or_default();
    // Earlier output is JSON, and can be large.
    if text.starts_with('{') && text.contains("\"swarm-plan/") {
        return Ok(());
    }

    let top = yaml::parse(SourceId::default(), &text).root;
    // An inventory can also list services.
    if top.get("services").is_some() && top.get("nodes").is_none() {
        return Err(Error::usage(format!(
            "{} is a stack file, and `--output` would replace it; choose a different file",
            path_for_display(path)
        )));
    }
    Ok(())
}
