//! Finds the commands with which a deploy makes a service read its mounted files again.

use std::collections::BTreeSet;

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::model::Port;
use swarm_plan_core::stack::{Service, Stack};

use crate::change::indirect_inputs::names::{referenced_variables, words};
use crate::change::indirect_inputs::outline::command::ParsedCommand;
use crate::change::indirect_inputs::outline::{ScriptOutline, Statement};
use crate::change::indirect_inputs::{ChangeReach, DeployUnknowns};

/// A way to make a service read its mounted files again.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(in crate::change) enum ReloadKind {
    /// The container is replaced or restarted, and so mounts its files again.
    Restart,
    /// The running program gets a signal or a command, as with `nginx -s reload`.
    Signal,
    /// The running program gets a request to `/-/reload`.
    Request,
}

/// The services that the scripts of one deploy restart or reload.
#[derive(Debug, Default)]
pub(in crate::change) struct ScriptedReloads {
    /// The key of each service in the stack file, with a way in which it is reloaded.
    named: BTreeSet<(String, ReloadKind)>,
    /// The kinds of the commands that find their service only when they run.
    unnamed: BTreeSet<ReloadKind>,
}

impl ChangeReach {
    /// Returns the services that the scripts of a deploy restart or reload, as `docker service update --force shop_web`
    /// does.
    pub(in crate::change) fn reloads(
        &self,
        deploy: &DeployUnknowns,
        stack_name: &str,
        stack: &Stack,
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
            for statement in run_by_deploy {
                for kind in statement.commands.iter().filter_map(|it| reload_kind(it, statement)) {
                    reloads.add_targets(statement, kind, new_outline, stack_name, stack);
                }
            }
        }
        reloads
    }
}

impl ScriptedReloads {
    /// Returns the ways in which the service with this key is reloaded.
    pub(in crate::change) fn of(&self, service: &str) -> impl Iterator<Item = ReloadKind> {
        self.named.iter().filter(move |(key, _)| key == service).map(|(_, kind)| *kind)
    }

    /// Returns the ways in which any service might be reloaded.
    pub(in crate::change) fn of_unknown_service(&self) -> impl Iterator<Item = ReloadKind> {
        self.unnamed.iter().copied()
    }

    /// Records which services a command of a deploy script restarts or reloads, as in
    /// `docker service update --force shop_web`. Such a service picks up an edit of its mounted files, so it needs no
    /// warning.
    ///
    /// `reload` is that statement of `script`, and `kind` says how it reloads. If a variable or `xargs` hides the
    /// service, only the kind is recorded, in `unnamed`.
    fn add_targets(
        &mut self,
        reload: &Statement,
        kind: ReloadKind,
        script: &ScriptOutline,
        stack_name: &str,
        stack: &Stack,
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
            .filter_map(|(_, word)| {
                // A request such as `curl localhost:9090/-/reload` names the service by its published port.
                let by_port = || match kind {
                    ReloadKind::Request => publisher(word, stack),
                    ReloadKind::Restart | ReloadKind::Signal => None,
                };
                stack.service(without_stack_prefix(word, stack_name)).or_else(by_port)
            })
            .collect();

        // `docker restart "$1"` and `docker ps -q | xargs docker restart` could restart any service.
        let is_target_computed = !variables.is_empty() || reload.runs("xargs");
        if named_services.is_empty() && is_target_computed {
            self.unnamed.insert(kind);
        }
        self.named.extend(named_services.into_iter().map(|it| (it.name.value.clone(), kind)));
    }
}

/// Returns the service that publishes a port, such as the `9090` of `localhost:9090`.
fn publisher<'s>(word: &str, stack: &'s Stack) -> Option<&'s Named<Service>> {
    let number: u32 = word.parse().ok()?;
    let publishes_number =
        |port: &Port| port.published.as_ref().is_some_and(|it| it.value == number);
    stack.services.iter().find(|service| service.ports.iter().any(publishes_number))
}

/// Returns `web` for `shop_web`, and for the `_web` that follows `${STACK}`.
fn without_stack_prefix<'a>(word: &'a str, stack: &str) -> &'a str {
    word.strip_prefix(stack).unwrap_or(word).strip_prefix('_').unwrap_or(word)
}

/// Returns how a command of a `statement` makes a service read its files again, if it does.
fn reload_kind(command: &ParsedCommand, statement: &Statement) -> Option<ReloadKind> {
    let has = |wanted: &[&str]| command.has_argument(wanted);
    if command.is_message() {
        return None;
    }
    // This is the endpoint of Prometheus, Alertmanager and Alloy.
    if command.arguments().iter().any(|word| word.contains("/-/reload")) {
        return Some(ReloadKind::Request);
    }
    if !command.runs_docker() {
        return None;
    }
    // As in `docker service update --force shop_web`.
    if has(&["service"]) && has(&["--force", "--force=true", "rm"]) {
        return Some(ReloadKind::Restart);
    }

    // The remaining commands act on a container. That of a task has a random name, so the command must look it up, as
    // with `$(docker ps -q …)` or `xargs`. `docker restart shop_web` finds none, and neither does Compose.
    let looks_up_container = statement.text.contains(['$', '`']) || statement.runs("xargs");
    let is_compose = has(&["compose"]) || command.program() == "docker-compose";
    if !looks_up_container || is_compose {
        return None;
    }

    // As in `docker kill -s HUP "$id"` and `docker exec "$id" nginx -s reload`.
    let names_signal =
        command.arguments().iter().any(|it| it.starts_with("-s") || it.starts_with("--signal"));
    let sends_signal = has(&["kill"]) && names_signal;
    let reloads_from_inside = has(&["exec"]) && has(&["kill", "reload", "graceful"]);
    if sends_signal || reloads_from_inside {
        return Some(ReloadKind::Signal);
    }
    // A plain `docker kill` counts as a restart, because Swarm normally replaces the task.
    has(&["kill", "restart"]).then_some(ReloadKind::Restart)
}
