//! Finds the secrets that a deploy would empty. CI gives a job an empty string for a secret that it lacks.

use std::collections::BTreeSet;

use swarm_plan_core::secret;
use swarm_plan_core::stack::Stack;

use crate::analysis::{DeployContext, PreparedDeploy};

/// Returns the secret variables that the shell sets to an empty string, although they have a value in the real swarm.
pub(super) fn find(prepared: &PreparedDeploy) -> BTreeSet<String> {
    let PreparedDeploy { stack, context, .. } = prepared;
    let running = &stack.context.running_texts;
    if running.is_empty() || context.variable_origins.is_none() {
        return BTreeSet::new();
    }

    let mut secrets = emptied_variables(stack, context);
    secrets.retain(|name| {
        let is_secret =
            running.is_secret_variable(name) || context.method.ci_secrets.contains(name);
        // The name `DATABASE_URL` is not that of a secret, but its running value has a password.
        running.lost_values(name).any(|it| is_secret || !secret::in_variable(name, it).is_empty())
    });
    secrets
}

/// Returns the variables of a stack that the shell sets to an empty string.
pub(super) fn emptied_variables(stack: &Stack, context: &DeployContext) -> BTreeSet<String> {
    let is_emptied = |name: &&String| {
        context.request.environment.get(*name).is_some_and(String::is_empty)
            && context.variable_origins.is_none_or(|it| it.is_from_shell(name))
    };
    stack.variables.iter().map(|it| &it.name).filter(is_emptied).cloned().collect()
}
