//! Finds the commands with which a deploy makes a service read its mounted files again.

use std::collections::BTreeSet;

use crate::change::reach::names::{references, words};
use crate::change::reach::outline::command::ParsedCommand;
use crate::change::reach::{Reach, Unknowns};

/// The services that the scripts of one deploy restart or reload.
#[derive(Debug, Default)]
pub(in crate::change) struct ScriptedReloads {
    /// Their keys in the stack file.
    pub services: BTreeSet<String>,
    /// Whether one such command finds its service only when it runs.
    pub has_unknown_service: bool,
}

impl Reach {
    /// Returns which services of the stack `name`, out of those with these `keys`, the deploy restarts or reloads.
    pub(in crate::change) fn reloads(
        &self,
        deploy: &Unknowns,
        name: &str,
        keys: &[&str],
    ) -> ScriptedReloads {
        let mut reloads = ScriptedReloads::default();
        for (file, station) in &self.way(&self.starts(deploy)).stations {
            let versions = self.versions(file);
            if !versions.is_script {
                continue;
            }

            let outline = versions.outline();
            let statements = outline.statements.iter().filter(|it| station.has(it));
            for statement in statements.filter(|it| it.commands.iter().any(is_reload)) {
                // As in `for name in web api; do docker service update --force "shop_$name"; done`.
                let variables = references(&statement.text);
                let assignments =
                    variables.iter().flat_map(|it| outline.at(outline.values.get(it)));
                let named: Vec<_> = assignments
                    .chain([statement])
                    .flat_map(|it| words(&it.text))
                    .map(|(_, word)| key_in(word, name))
                    .filter(|key| keys.contains(key))
                    .collect();

                let is_computed = !variables.is_empty() || statement.runs("xargs");
                reloads.has_unknown_service |= named.is_empty() && is_computed;
                reloads.services.extend(named.into_iter().map(str::to_owned));
            }
        }
        reloads
    }
}

/// Returns `web` for `shop_web`, and for the `_web` that follows `${STACK}`.
fn key_in<'a>(word: &'a str, stack: &str) -> &'a str {
    word.strip_prefix(stack).unwrap_or(word).strip_prefix('_').unwrap_or(word)
}

/// Whether a command replaces the tasks of a service, or tells a container to reload its configuration.
fn is_reload(command: &ParsedCommand) -> bool {
    let has = |wanted: &[&str]| command.has_argument(wanted);
    // This is the endpoint of Prometheus, Alertmanager and Alloy.
    if command.arguments().iter().any(|word| word.contains("/-/reload")) {
        return !command.is_message();
    }

    let replaces_tasks = has(&["service"]) && has(&["--force", "--force=true", "rm"]);
    let signals_container =
        has(&["kill", "restart"]) || has(&["exec"]) && has(&["reload", "graceful"]);
    command.runs_docker() && !command.is_message() && (replaces_tasks || signals_container)
}
