//! Recognizes the files that `add` refuses to list, such as an inventory or a README.

use std::path::Path;

use swarm_plan_core::source::SourceId;
use swarm_plan_core::yaml;
use swarm_plan_project::change::settings::SECTIONS;

use crate::cli::error::{Error, path_for_display};

/// Whether a file has a top-level key of a stack file, such as `services`. In a template, the key can be anywhere.
pub(super) fn may_be_stack_file(text: &str) -> bool {
    let document = yaml::parse(SourceId::default(), text);
    let mut keys = SECTIONS.iter().chain(&["include", "version"]);
    // A template can also be valid YAML of another shape, as one is that starts with `{# comment #}`.
    let may_be_template = !document.errors.is_empty()
        || ["{%", "{#", "\nservices:"].iter().any(|it| text.contains(it));
    if may_be_template {
        keys.any(|it| text.contains(&format!("{it}:")))
    } else {
        let mut entries = document.root.as_map().into_iter().flat_map(|it| &it.entries);
        keys.any(|it| document.root.get(it).is_some())
            || entries.any(|it| it.key.text.starts_with("x-"))
    }
}

/// Returns the error for such a file.
pub(super) fn not_a_stack_file(path: &Path) -> Error {
    Error::usage(format!(
        "{} is not a stack file; if a program makes your stack from it, name that with `--rewritten-by`",
        path_for_display(path)
    ))
}
