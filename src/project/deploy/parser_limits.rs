//! Refuses to read a stack file that Docker might accept, but that is beyond the limits of our YAML parser.
//!
//! Such a file is an unreadable input, like one that is too large. As a finding, it would count as Docker's rejection.

use swarm_plan_core::memo::Memo;
use swarm_plan_core::source::{SourceId, Sources};
use swarm_plan_core::yaml;

use crate::deploy::{InputError, relativize_path};
use crate::repository::disk::path_for_display;

/// Fails if one of the stack `files` cannot be parsed in full for a reason that Docker does not have.
pub(super) fn check(files: &[SourceId], sources: &Sources) -> Result<(), InputError> {
    /// A file with a dozen aliases has to be parsed for the answer, and a comparison reads it many times.
    static EXCESSES: Memo<Option<String>> = Memo::with_limit(4 << 20);

    for &id in files {
        let file = sources.get(id);
        let describe_excess = || {
            let error = yaml::exceeded_limit(id, &file.text)?;
            Some(error.message + &error.help.map_or_default(|it| format!("; {it}")))
        };
        if let Some(details) = EXCESSES.of(file.text.as_bytes(), describe_excess) {
            let input = path_for_display(&relativize_path((&file.name).into()));
            return Err(InputError::Invalid { input, details });
        }
    }
    Ok(())
}
