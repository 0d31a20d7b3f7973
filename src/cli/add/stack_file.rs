//! Recognizes the files that `add` refuses to list, such as an inventory or a README.

use std::path::Path;

use swarm_plan_core::source::SourceId;
use swarm_plan_core::yaml;

use crate::change::settings::SECTIONS;
use crate::cli::error::{Error, path_for_display};

/// Whether a text has a top-level key of a stack file. In a template that cannot be parsed, the key can be anywhere.
pub(super) fn may_be_stack_file(text: &str) -> bool {
    let document = yaml::parse(SourceId::default(), text);
    let mut keys = SECTIONS.iter().chain(&["include", "version"]);
    if document.errors.is_empty() {
        let mut entries = document.root.as_map().into_iter().flat_map(|it| &it.entries);
        keys.any(|it| document.root.get(it).is_some())
            || entries.any(|it| it.key.text.starts_with("x-"))
    } else {
        keys.any(|it| text.contains(&format!("{it}:")))
    }
}

/// Returns the error for such a file.
pub(super) fn not_a_stack_file(path: &Path) -> Error {
    Error::usage(format!(
        "{} is not a stack file; if a program makes your stack from it, name that with `--rewritten-by`",
        path_for_display(path)
    ))
}
