//! Refuses to read a stack file that Docker might accept, but that is beyond the limits of our YAML parser.
//!
//! Such a file is an unreadable input, like one that is too large. As a finding, it would count as Docker's rejection.

use swarm_plan_core::memo::Memo;
use swarm_plan_core::source::{SourceId, Sources};
use swarm_plan_core::yaml;

use crate::deploy::{InputError, relativize_path};
use crate::repository::disk::path_for_display;

/// Fails if one of the stack `files` exceeds a limit of our YAML parser, as with too many values or aliases. Docker
/// might accept such a file, so it is reported as an unreadable input and not as a finding.
pub(super) fn check(files: &[SourceId], sources: &Sources) -> Result<(), InputError> {
    /// Caches the results for about 4 MiB of text. The test can require parsing the file, and a comparison can read the
    /// same file many times.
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
