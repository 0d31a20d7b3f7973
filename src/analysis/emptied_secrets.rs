//! Finds the secrets that a deploy would empty. CI gives a job an empty string for a secret that it lacks.

use std::collections::BTreeSet;

use swarm_plan_core::plan::diff::{Diff, revealed};
use swarm_plan_core::source::Sources;
use swarm_plan_core::stack::running_text::RunningTexts;
use swarm_plan_core::swarm::spec::ServiceSpec;

use crate::analysis::defaults::with_unknown_variables;
use crate::analysis::running_values::secret_variables;
use crate::analysis::{DeployContext, PreparationDepth, PreparedDeploy};

/// Returns the secret variables that the shell sets to an empty string, although they have a value in the real swarm of
/// the `diff`.
///
/// An empty value leaves no trace in the specs, so the stack is loaded again with these variables unknown. That shows
/// their places.
pub(super) fn find(prepared: &PreparedDeploy, diff: &Diff, sources: &Sources) -> BTreeSet<String> {
    let context = &prepared.context;
    let Some(origins) = context.variable_origins.filter(|_| diff.running.is_real_swarm()) else {
        return BTreeSet::new();
    };
    let is_emptied = |name: &&String| {
        context.request.environment.get(*name).is_some_and(String::is_empty)
            && origins.is_from_shell(name)
    };
    let emptied =
        prepared.stack.variables.iter().map(|it| &it.name).filter(is_emptied).cloned().collect();

    let context = DeployContext { depth: PreparationDepth::Specs, ..*context };
    with_unknown_variables(&emptied, sources, &context, |marked, _| {
        let unknown = &marked.stack.unknown_values.names;
        let mut secrets: BTreeSet<_> =
            marked.specs.services.values().flat_map(|it| secret_variables(it, unknown)).collect();

        secrets.retain(|name| {
            emptied.contains(name)
                && marked.specs.services.iter().any(|(key, written)| {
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
                    // With `${TOKEN:-none}`, the new spec has the default, which may be what runs.
                    values_in(&revealed(&running.spec, new)).has_secret_other_than(&values_in(new))
                })
        });
        secrets
    })
}
