//! Finds the commands with which a deploy makes a service read its mounted files again.

use std::collections::BTreeSet;

use crate::change::reach::names::{referenced_variables, words};
use crate::change::reach::outline::command::ParsedCommand;
use crate::change::reach::outline::{ScriptOutline, Statement};
use crate::change::reach::{ChangeReach, DeployUnknowns};

/// The services that the scripts of one deploy restart or reload.
#[derive(Debug, Default)]
pub(in crate::change) struct ScriptedReloads {
    /// Their keys in the stack file.
    pub services: BTreeSet<String>,
    /// Whether one such command finds its service only when it runs.
    pub has_unknown_service: bool,
}

impl ChangeReach {
    /// Returns the services that the scripts of a deploy restart or reload, as `docker service update --force shop_web`
    /// does. `service_keys` lists the services as the stack file names them, such as `web`.
    pub(in crate::change) fn reloads(
        &self,
        deploy: &DeployUnknowns,
        stack_name: &str,
        service_keys: &[&str],
    ) -> ScriptedReloads {
        let mut reloads = ScriptedReloads::default();
        let chain = self.call_chain(&self.entry_points(deploy));
        for (file, usage) in &chain.files {
            let versions = self.versions(file);
            if !versions.is_script {
                continue;
            }

            let new_outline = versions.outline();
            let run_by_deploy = new_outline.statements.iter().filter(|it| usage.includes(it));
            for reload in run_by_deploy.filter(|it| it.commands.iter().any(is_reload)) {
                reloads.add_targets(reload, new_outline, stack_name, service_keys);
            }
        }
        reloads
    }
}

impl ScriptedReloads {
    /// Adds the services that the statement `reload` of `script` names, or records that its service is unknown.
    fn add_targets(
        &mut self,
        reload: &Statement,
        script: &ScriptOutline,
        stack_name: &str,
        service_keys: &[&str],
    ) {
        // The service can be named in the command or in the value of one of its variables, as in
        // `for name in web api; do docker service update --force "shop_$name"; done`.
        let variables = referenced_variables(&reload.text);
        let assignments = variables
            .iter()
            .flat_map(|it| script.statements_at(script.assignments_by_name.get(it)));
        let named_services: Vec<_> = assignments
            .chain([reload])
            .flat_map(|it| words(&it.text))
            .map(|(_, word)| without_stack_prefix(word, stack_name))
            .filter(|key| service_keys.contains(key))
            .collect();

        // `docker restart "$1"` and `docker ps -q | xargs docker restart` could restart any service.
        let is_target_computed = !variables.is_empty() || reload.runs("xargs");
        self.has_unknown_service |= named_services.is_empty() && is_target_computed;
        self.services.extend(named_services.into_iter().map(str::to_owned));
    }
}

/// Returns `web` for `shop_web`, and for the `_web` that follows `${STACK}`.
fn without_stack_prefix<'a>(word: &'a str, stack: &str) -> &'a str {
    word.strip_prefix(stack).unwrap_or(word).strip_prefix('_').unwrap_or(word)
}

/// Whether a command replaces the tasks of a service, or tells a container to reload its configuration.
fn is_reload(command: &ParsedCommand) -> bool {
    let has = |wanted: &[&str]| command.has_argument(wanted);
    // This is the endpoint of Prometheus, Alertmanager and Alloy.
    if command.arguments().iter().any(|word| word.contains("/-/reload")) {
        return !command.is_message();
    }

    // As in `docker service update --force shop_web`.
    let replaces_tasks = has(&["service"]) && has(&["--force", "--force=true", "rm"]);
    // As in `docker kill -s HUP "$id"` and `docker exec "$id" nginx -s reload`.
    let signals_container =
        has(&["kill", "restart"]) || has(&["exec"]) && has(&["reload", "graceful"]);
    command.runs_docker() && !command.is_message() && (replaces_tasks || signals_container)
}
