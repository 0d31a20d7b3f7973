//! The commands that precede the steps of a release, so that they have the variables of the review.

use std::collections::BTreeSet;

use swarm_plan_core::secret;
use swarm_plan_core::value::shell;
use swarm_plan_lint::masking::escape::is_dangerous;
use swarm_plan_lint::masking::mask::stream;
use swarm_plan_project::deploy::step_variables::{ShellValue, StepVariables};

use crate::review::release::ReleaseFacts;
use crate::review::release::steps::Step;
use crate::review::text::join_at_most;

/// The variable from which Docker takes the address of the swarm.
pub(super) const HOST_VARIABLE: &str = "DOCKER_HOST";

/// The most variables that a sentence names.
const MAX_VARIABLES: usize = 12;

/// What a shell prints after the name of a variable that a script lacks.
const LACKING: &str = "is not set, but was for diff. Both commands need the same variables.";

/// Returns the variables of the `steps` that deploy services.
pub(super) fn of_steps(steps: &[Step], facts: ReleaseFacts) -> StepVariables {
    let keys: BTreeSet<_> = steps.iter().flat_map(Step::sent_keys).copied().collect();
    facts.inputs.step_variables(&facts.change.prepared.stack, &keys)
}

/// Whether a value of the settings has to stay out of a script.
pub(super) fn is_secret(name: &str, value: &str) -> bool {
    !secret::in_variable(name, value).is_empty() || value.contains(is_dangerous)
}

/// Whether a variable is a tag that may be written out. That needs a report to show it too, at least in an image.
fn is_public_tag(
    name: &str,
    ShellValue { text, is_tag }: &ShellValue,
    facts: ReleaseFacts,
) -> bool {
    let ReleaseFacts { diff, inputs, mask, .. } = facts;
    let is_private = is_secret(name, text)
        || secret::is_secret_name(name)
        || secret::may_name_password(name)
        || inputs.deploy.source.method.ci_secrets.contains(name)
        || inputs.ignored_values.values().any(|it| it == text);

    let is_shown = |text: &str| mask.redact(text) == text && !stream::would_hide(text);
    let mut images = diff.specs.services.values().map(|it| &it.task_template.container_spec.image);
    *is_tag && !is_private && images.any(|it| it.contains(text) && is_shown(it))
}

/// Returns the sentence that asks for the variables which have no value here.
pub(super) fn note(variables: &StepVariables) -> Option<String> {
    let names = Vec::from_iter(&variables.missing);
    let list = join_at_most(&names, MAX_VARIABLES, "and");
    (!names.is_empty()).then(|| format!("Export {list} before you run the steps."))
}

/// Returns the `export` commands that precede the steps of a release, so that those see the same `variables` as the
/// review did. Each command sets a variable, or fails if the shell lacks it.
///
/// With `needs_host_variable`, the address of the swarm is private, so `DOCKER_HOST` is required too.
pub(super) fn commands(
    variables: &StepVariables,
    needs_host_variable: bool,
    facts: ReleaseFacts,
) -> Vec<String> {
    let complaint = if facts.script_swarm.is_some() { LACKING } else { "" };
    // `${NAME?}` fails if the variable is not set. It is exported too, or else the stack would use its default.
    let require = |name: &str| format!("export {name}=\"${{{name}?{complaint}}}\"");
    let default = |name: &str, value: &str| format!("export {name}=\"${{{name}-{value}}}\"");
    let assign = |name: &str, value: &str| format!("export {name}={}", shell::word(value));

    let mut commands = Vec::from_iter(needs_host_variable.then(|| require(HOST_VARIABLE)));
    commands.extend(variables.missing.iter().map(|name| require(name)));
    for (name, value) in &variables.from_shell {
        commands.push(if name == "PWD" {
            // The `cd` of a script replaces `PWD` with a path that lacks the links which the reviewed value can have.
            assign(name, &value.text)
        } else if is_public_tag(name, value, facts) && shell::word(&value.text) == value.text {
            // An image tag that the report shows anyway may be written out, if it needs no quoting.
            default(name, &value.text)
        } else {
            // Any other value might be a secret, so it has to come from the shell.
            require(name)
        });
    }
    // A script also sets the `variables` of the settings, which its commands don't read themselves.
    if facts.script_swarm.is_some() {
        commands.extend(variables.listed.iter().map(|(name, value)| assign(name, value)));
    }
    commands
}
