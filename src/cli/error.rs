//! The errors that stop a command. Problems in a stack are findings, not errors.

use std::io;
use std::path::{Path, PathBuf};

use thiserror::Error;

use swarm_plan_core::source::{Files, NotText, without_number};
use swarm_plan_lint::rules;
use swarm_plan_project::deploy;
use swarm_plan_project::remote::engine;
pub(super) use swarm_plan_project::repository::disk::path_for_display;
use swarm_plan_project::repository::disk::{self, Disk, boundary};

/// An error that stops a command. It is printed after `swarm-plan: `.
#[derive(Debug, Error)]
pub enum Error {
    #[error("{0}")]
    Usage(String),
    #[error(
        "cannot read {}: {}{}",
        path_for_display(path),
        without_number(source),
        spelling_hint(path, source)
    )]
    Read { path: PathBuf, source: io::Error },
    #[error("cannot read {}: {source}", path_for_display(path))]
    Decode { path: PathBuf, source: NotText },
    /// A fixed file cannot be written.
    #[error("cannot fix {}: {}", path_for_display(path), without_number(source))]
    Fix { path: PathBuf, source: io::Error },
    #[error("cannot write: {}", without_number(.0))]
    Write(#[from] io::Error),
    #[error("cannot write {}: {}", path_for_display(path), without_number(source))]
    Create { path: PathBuf, source: io::Error },
    /// The swarm cannot be read.
    #[error(transparent)]
    Engine(#[from] engine::Error),
    /// The error has already been printed.
    #[error("")]
    Told,
}

impl From<deploy::InputError> for Error {
    fn from(error: deploy::InputError) -> Self {
        match error {
            deploy::InputError::Read { path, source } => Self::Read { path, source },
            deploy::InputError::Decode { path, source } => Self::Decode { path, source },
            deploy::InputError::Invalid { input, details } => {
                Self::Usage(format!("{input}: {details}"))
            }
            deploy::InputError::Git(message) => Self::Usage(message),
        }
    }
}

impl Error {
    /// Creates an error about the command line.
    pub(super) fn usage(text: impl Into<String>) -> Self {
        Self::Usage(text.into())
    }
}

/// Returns the end of the message for a file that was not found, which suggests a similar name if there is one.
fn spelling_hint(path: &Path, error: &io::Error) -> String {
    if error.kind() != io::ErrorKind::NotFound {
        return String::new();
    }
    corrected_path(path).map_or_default(|it| format!("; did you mean `{}`?", path_for_display(&it)))
}

/// Corrects a typo in the first part of `path` that does not exist, as in `stak.yml` or `stcks/shop.yml`.
fn corrected_path(path: &Path) -> Option<PathBuf> {
    let mistyped =
        path.ancestors().take_while(|it| it.file_name().is_some() && !it.exists()).last()?;
    let names = Disk.file_names(disk::absolute(mistyped).ok()?.parent()?);
    let names = names.iter().map(|it| it.trim_end_matches('/'));
    let meant = rules::near(mistyped.file_name()?.to_str()?, names)?;

    let mut corrected = mistyped.with_file_name(meant);
    corrected.extend(path.strip_prefix(mistyped).ok()?);
    // The path can come from a pull request, which must not learn the names of files outside the repository.
    let is_private = boundary::is_outside(&disk::absolute(&corrected).ok()?);
    (corrected.exists() && !is_private).then_some(corrected)
}
