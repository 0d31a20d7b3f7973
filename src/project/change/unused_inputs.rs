//! Recognizes changes to the shared inputs of a repository that a stack does not use.
//!
//! One script or env file often serves all stacks. If it rotates the config of one, the others are unchanged.

use std::collections::BTreeSet;
use std::path::Path;

use swarm_plan_core::shell::is_shell_identifier;
use swarm_plan_core::source::Files;

use crate::change::read;
use crate::deploy::{StackDeploy, full_path};

/// The text of a stack's files, in which every variable and network that it uses has to appear.
/// It is `None` if the stack might use names that the text lacks.
pub(super) struct StackText(Option<String>);

impl StackText {
    /// Reads the stack files of `deploy` from `tree`, and keeps their text if it shows every name that the stack uses.
    pub(super) fn of(deploy: &StackDeploy, tree: &dyn Files) -> Self {
        let method = &deploy.source.method;
        // A step such as `envsubst` or `docker compose config` can add uses that the text does not have.
        let is_deployed_as_written = deploy.source.unknown.steps.is_empty()
            && deploy.source.unknown.partial.is_none()
            && deploy.source.unknown.substitution_markers.is_empty()
            && deploy.source.rendering.rewritten_by.is_none()
            && method.pipeline.is_none()
            && method.inline.is_none()
            && !method.interpolates_twice;
        let text: Option<String> =
            deploy.source.files.iter().map(|file| text_of(file, tree)).collect();
        // A bare name in an `env_file` also takes its value from the deploy.
        let has_env_file = text.as_ref().is_some_and(|it| it.contains("env_file"));
        if is_deployed_as_written && !has_env_file { Self(text) } else { Self(None) }
    }

    /// Whether the stack might use the variable or the object with this name.
    pub(super) fn may_use(&self, name: &str) -> bool {
        self.0.as_ref().is_none_or(|text| text.contains(name))
    }
}

/// Whether `file` is an env file of a deploy, and the change only edits variables that the stack does not use.
///
/// If `shop` and `blog` share a `.env`, this keeps an edit of `BLOG_TAG` from counting as a change of `shop`. `old` and
/// `new` are the repository before and after the change. In case of doubt, the result is `false`.
pub(super) fn edits_only_unused_variables(
    file: &Path,
    deploy: &StackDeploy,
    old: &dyn Files,
    new: &dyn Files,
) -> bool {
    let env_files: Vec<_> = deploy.all_env_files().map(|it| full_path(it)).collect();
    if !env_files.iter().any(|it| it == file) {
        return false;
    }
    let (Some(before), Some(after)) = (text_of(file, old), text_of(file, new)) else {
        return false;
    };

    // The same file can also be a config or a secret.
    let stack = StackText::of(deploy, new);
    if stack.may_use(&file.file_name().unwrap_or_default().to_string_lossy()) {
        return false;
    }

    // In `URL=https://$HOST`, the stack uses `HOST` through another variable.
    let all_values: String = env_files.iter().filter_map(|it| text_of(it, new)).collect();
    let referenced = names_after_dollar_signs(&all_values);
    let may_affect_stack = |line: &&str| {
        let Some((name, value)) = line.trim_start_matches("export ").split_once('=') else {
            // The line can be a command, such as `source other.env`.
            return true;
        };
        // Quotes, spaces and operators can change how a shell reads the rest of the file.
        let is_plain_assignment = is_shell_identifier(name)
            && value.chars().all(|it| it.is_alphanumeric() || "-_.:/@".contains(it));
        !is_plain_assignment || stack.may_use(name) || referenced.contains(name)
    };

    // `pre-commit run --all-files` also passes unedited files, and their stacks must still be checked.
    let is_edited = before != after;
    let old_relevant_lines = before.split('\n').filter(may_affect_stack);
    let new_relevant_lines = after.split('\n').filter(may_affect_stack);
    is_edited && old_relevant_lines.eq(new_relevant_lines)
}

/// Returns the names that `text` refers to as `$NAME` or `${NAME}`.
fn names_after_dollar_signs(text: &str) -> BTreeSet<&str> {
    text.split('$')
        .skip(1)
        .filter_map(|rest| {
            rest.trim_start_matches('{')
                .split(|it: char| !it.is_ascii_alphanumeric() && it != '_')
                .next()
        })
        .collect()
}

fn text_of(file: &Path, tree: &dyn Files) -> Option<String> {
    read::text(tree, &full_path(file))
}
