//! Traces the text of a running service back to the variables and commits that it came from.

use std::collections::BTreeSet;

use swarm_plan_core::cluster::running::DeployedState;
use swarm_plan_core::private::PrivateText;
use swarm_plan_core::secret::is_secret_name;
use swarm_plan_core::source::Sources;
use swarm_plan_core::stack::running_text::{RunningTexts, WrittenTexts};
use swarm_plan_core::stack::{Stack, VariableUse};
use swarm_plan_core::swarm::spec::Specs;

use crate::analysis::defaults::with_unknown_variables;
use crate::analysis::history::RevisionHistory;
use crate::analysis::{DeployContext, PreparationDepth, PreparedDeploy, Request, emptied_secrets};

/// Finds the strings, such as commands and labels, in which the `running` swarm differs from the `specs` of a stack,
/// and the variables that they came from. A report needs that to mask an old value that a secret variable has supplied.
///
/// The commits that this reads make their text public in `private`.
pub(super) fn trace(
    specs: &Specs,
    stack: &Stack,
    running: &DeployedState,
    private: &mut PrivateText,
    sources: &Sources,
    context: &DeployContext,
) -> RunningTexts {
    let unknown = &stack.unknown_values.names;
    let mut texts = RunningTexts::new(context.request.stack_name, specs, unknown, running);
    if texts.is_empty() {
        return texts;
    }

    // To see where a variable was that leaves no trace in the specs, load the stack again with that variable unknown.
    let emptied = emptied_secrets::emptied_variables(stack, context);
    let traceless = traceless_variables(stack, &texts, &emptied);
    let today = texts_with_unknown(&traceless, sources, context);
    texts.set_files(today.unwrap_or_else(|| WrittenTexts::new(specs, unknown)), emptied);

    // A short number in a running command can be a PIN. Without the whole history, nothing shows whether a secret
    // variable has supplied it. An export never has commits to ask, and shows such numbers as it does plain words.
    if texts.has_command()
        && !context.history.is_some_and(RevisionHistory::is_complete)
        && !context.is_export
    {
        texts.hide_short_numbers(&ports(specs, running, context.request.stack_name), private);
    }
    if let Some(history) = context.history {
        history.add_commits(&mut texts, private);
    }
    texts
}

/// Returns the variables whose places the specs don't show, because their values have been filled in: the `emptied`
/// ones, which the shell sets to an empty string, the secrets that are set, and those whose default was used. The last
/// two kinds only count outside `environment` and `image`.
///
/// Finding their places is slow, so they are only returned if the deploy certainly changes one of the running `texts`.
fn traceless_variables(
    stack: &Stack,
    texts: &RunningTexts,
    emptied: &BTreeSet<String>,
) -> BTreeSet<String> {
    let mut traceless = BTreeSet::new();
    // This only counts strings outside `environment`, such as a command or a label.
    if texts.has_changed_text() {
        let is_traceless =
            |it: &&VariableUse| if it.is_set { is_secret_name(&it.name) } else { it.has_default };
        let uses = stack.variables.iter().filter(is_traceless);
        traceless.extend(uses.filter(|it| may_be_shown(it)).map(|it| it.name.clone()));
    }
    // An emptied variable also matters if only an entry of `environment` changes, which can lose a secret.
    if texts.has_changed_text() || texts.has_changed_variable() {
        traceless.extend(emptied.iter().cloned());
    }
    traceless
}

/// Returns the ports that the services of a `stack` publish, and their targets, before and after a deploy.
fn ports(specs: &Specs, running: &DeployedState, stack: &str) -> BTreeSet<String> {
    let services =
        specs.services.values().chain(running.services_of(stack).map(|(_, it)| &it.spec));
    let ports = services.flat_map(|it| &it.endpoint_spec).flat_map(|it| &it.ports);
    ports.flat_map(|it| [it.published_port, it.target_port]).map(|it| it.to_string()).collect()
}

/// Whether a variable is in a field whose running value a report prints, and which can have a secret.
fn may_be_shown(used: &VariableUse) -> bool {
    used.path.get(2).is_none_or(|key| key != "environment" && key != "image")
}

/// Returns the strings of a deploy's specs with further `variables` unknown, or `None` if they are unknown already.
pub fn texts_with_unknown(
    variables: &BTreeSet<String>,
    sources: &Sources,
    context: &DeployContext,
) -> Option<WrittenTexts> {
    let request = Request { cluster: None, ..context.request };
    let context = DeployContext { request, depth: PreparationDepth::Specs, ..*context };
    with_unknown_variables(variables, sources, &context, |marked, _| Some(written_texts(marked)))
}

/// Returns the strings of a deploy's specs, with `${NAME}` for each unknown value.
pub fn written_texts(prepared: &PreparedDeploy) -> WrittenTexts {
    let PreparedDeploy { specs, stack, .. } = prepared;
    WrittenTexts::new(specs, &stack.unknown_values.names).with_unknown_constraints(specs)
}
