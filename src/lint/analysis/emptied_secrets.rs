//! Finds the secrets that a deploy would empty. CI gives a job an empty string for a secret that it lacks.

use std::collections::BTreeSet;

use swarm_plan_core::secret;
use swarm_plan_core::stack::Stack;

use crate::analysis::{DeployContext, PreparedDeploy};

/// Returns the secret variables that the shell sets to an empty string, although they have a value in the real swarm.
/// CI can give a job an empty string for a secret that it lacks, and the deploy would erase that value.
pub(super) fn find(prepared: &PreparedDeploy) -> BTreeSet<String> {
    let PreparedDeploy { stack, context, .. } = prepared;
    // The running values are collected during the search for secrets, which not every analysis makes.
    let Some(search) = &stack.context.secret_search else { return BTreeSet::new() };
    let running = &search.running_texts;
    // No value is lost if the swarm does not differ from the files. Without the origins of the variables, nothing shows
    // that an empty value comes from the shell.
    if running.is_empty() || context.variable_origins.is_none() {
        return BTreeSet::new();
    }

    let mut secrets = emptied_variables(stack, context);
    secrets.retain(|name| {
        let is_secret = secret::is_secret_name(name) || context.method.ci_secrets.contains(name);
        // `DATABASE_URL` and the `WORD` of `--password ${WORD}` don't sound secret, but their running values have
        // passwords.
        let has_password = |value: &str| {
            running.passwords().contains(value) || !secret::in_variable(name, value).is_empty()
        };
        running.lost_values(name).any(|it| is_secret || has_password(it))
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
