//! Finds the secrets that a deploy would empty. CI gives a job an empty string for a secret that it lacks.

use std::collections::BTreeSet;

use swarm_plan_core::cluster::hide::secrets_in_spec;
use swarm_plan_core::cluster::running::DeployedState;
use swarm_plan_core::plan::diff::{Diff, revealed};
use swarm_plan_core::source::Sources;
use swarm_plan_core::stack::Stack;
use swarm_plan_core::stack::running_text::RunningTexts;
use swarm_plan_core::swarm::spec::ServiceSpec;

use crate::analysis::defaults::with_unknown_variables;
use crate::analysis::running_values::{pair_with_files, secret_variables};
use crate::analysis::{DeployContext, PreparationDepth, PreparedDeploy};

/// Returns the secret variables that the shell sets to an empty string, although they have a value in the real swarm of
/// the `diff`.
pub(super) fn find(prepared: &PreparedDeploy, diff: &Diff, sources: &Sources) -> BTreeSet<String> {
    if !diff.running.is_real_swarm() || prepared.context.variable_origins.is_none() {
        return BTreeSet::new();
    }
    let emptied = emptied_variables(&prepared.stack, &prepared.context);
    with_places(&emptied, sources, &prepared.context, |marked| {
        let unknown = &marked.stack.unknown_values.names;
        let named: BTreeSet<_> =
            marked.specs.services.values().flat_map(|it| secret_variables(it, unknown)).collect();

        let mut secrets = emptied.clone();
        secrets.retain(|name| {
            marked.specs.services.iter().any(|(key, written)| {
                let Some((running, new)) =
                    diff.running.services.get(&written.name).zip(diff.specs.services.get(key))
                else {
                    return false;
                };
                let values_in = |spec: &ServiceSpec| {
                    let mut texts = RunningTexts::new(unknown.clone(), [name.clone()].into());
                    let [written, spec] =
                        [written, spec].map(|it| serde_json::to_value(it).unwrap_or_default());
                    texts.add(&written, &spec);
                    texts
                };
                let running = revealed(&running.spec, new);
                let old_values = values_in(&running);
                // The name `DATABASE_URL` is not that of a secret, but its running value has a password.
                let has_password = || {
                    old_values.has_secret_with(secrets_in_spec(&running).iter().map(AsRef::as_ref))
                };
                // With `${TOKEN:-none}`, the new spec has the default, which may be what runs.
                old_values.has_secret_other_than(&values_in(new))
                    && (named.contains(name) || has_password())
            })
        });
        secrets
    })
}

/// Finds the running values of the variables that the shell sets to an empty string, so that secrets among them are
/// masked. For `tunnel run ${TOKEN}`, that is the last word of the running command.
pub(super) fn running_texts(
    stack: &Stack,
    running: &DeployedState,
    sources: &Sources,
    context: &DeployContext,
) -> RunningTexts {
    // Loading the stack again takes time, and reports show no running value of `environment` anyway.
    let is_used_elsewhere = |name: &String| {
        let mut uses = stack.variables.iter().filter(|it| it.name == *name);
        uses.any(|it| it.path.get(2).is_none_or(|key| key != "environment"))
    };
    let mut emptied = emptied_variables(stack, context);
    emptied.retain(is_used_elsewhere);
    with_places(&emptied, sources, context, |marked| {
        pair_with_files(&marked.specs, &marked.stack, running)
    })
}

fn emptied_variables(stack: &Stack, context: &DeployContext) -> BTreeSet<String> {
    let is_emptied = |name: &&String| {
        context.request.environment.get(*name).is_some_and(String::is_empty)
            && context.variable_origins.is_none_or(|it| it.is_from_shell(name))
    };
    stack.variables.iter().map(|it| &it.name).filter(is_emptied).cloned().collect()
}

/// Passes the deploy to `inspect` with the `emptied` variables unknown. That shows their places, of which an empty value
/// leaves no trace in the specs.
fn with_places<T: Default>(
    emptied: &BTreeSet<String>,
    sources: &Sources,
    context: &DeployContext,
    inspect: impl FnOnce(&PreparedDeploy) -> T,
) -> T {
    let context = DeployContext { depth: PreparationDepth::Specs, ..*context };
    with_unknown_variables(emptied, sources, &context, |marked, _| inspect(marked))
}
