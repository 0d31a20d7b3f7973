//! Words the command that creates a secret on the swarm of a stack.
//!
//! The user deletes the saved password afterwards. A plain `docker secret create` goes to the current context, which
//! could put the password of staging into production.

use swarm_plan_lint::behavior::message_format::backticked;
use swarm_plan_lint::deploy_tools::Tool;
use swarm_plan_lint::deploy_tools::command::{SuggestedCommand, SwarmSelection};

use crate::deploy::StackDeploy;
use crate::repository::discovery::Origin;

/// A swarm that needs a new secret, and how the user reaches it.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct SecretSwarm {
    selection: SwarmSelection,
    /// The words in front of `docker`, such as `ssh deploy@example.org sudo`.
    wrapper: Vec<String>,
    /// Which swarm is meant, if the command doesn't show it.
    description: Option<String>,
}

impl SecretSwarm {
    /// Returns the swarms that some `deploys` go to, each once.
    pub(crate) fn of_all<'a>(deploys: impl IntoIterator<Item = &'a StackDeploy>) -> Vec<Self> {
        let mut swarms = Vec::new();
        for swarm in deploys.into_iter().flat_map(Self::of) {
            if !swarms.contains(&swarm) {
                swarms.push(swarm);
            }
        }
        swarms
    }

    /// Returns the swarms that a `deploy` goes to, each with the way in which a suggested `docker secret create`
    /// reaches it.
    fn of(deploy: &StackDeploy) -> Vec<Self> {
        let source = &deploy.source;
        let selected = deploy.swarm_selection().map(|it| SwarmSelection::clone(it));
        // If this run reads a swarm, as with `--live`, its options are known to work.
        if let Some(selection) = selected.clone().filter(|it| it.is_read) {
            return vec![Self { selection, ..Self::default() }];
        }

        // If the script always runs Docker through `ssh`, each known address is a swarm.
        let addresses: Option<Vec<_>> =
            source.routes.iter().map(|it| it.ssh_address.as_ref()).collect();
        if let Some(addresses) = addresses.filter(|it| !it.is_empty()) {
            return addresses.iter().map(|it| Self::over_ssh(it, &source.method.sudo)).collect();
        }

        let has_target = source.routes.iter().any(|it| it.target.selects_swarm());
        let is_plain_docker = source.method.tool() == Tool::Docker;
        // If the deploy goes to another swarm, but the options for that are unknown, the user has to fill in a
        // placeholder. A plain command would go to the current context.
        let selection = match selected.filter(|it| it != SwarmSelection::DEFAULT) {
            Some(selection) => selection,
            None if has_target && is_plain_docker => SwarmSelection::some_ssh_host(),
            None if has_target => SwarmSelection::some_context(),
            None => SwarmSelection::default(),
        };
        // The contexts and the local Engine of a CI job or a playbook are not those of the user.
        let is_pipeline = |path: &str| {
            matches!(path.rsplit(['.', '/']).next(), Some("yml" | "yaml" | "Jenkinsfile"))
        };
        // If the command alone might not reach the right swarm, a description says which one is meant.
        let needs_description = selection.has_placeholder()
            || !is_plain_docker
            || deploy.script().is_some_and(is_pipeline);
        vec![if needs_description {
            Self { selection, description: Some(describe(deploy)), ..Self::default() }
        } else {
            Self { selection, wrapper: source.method.sudo.clone(), description: None }
        }]
    }

    /// Returns the swarm at an `address` such as `ssh://deploy@example.org`. Docker's own SSH client can't use `sudo`.
    fn over_ssh(address: &str, sudo: &[String]) -> Self {
        if sudo.is_empty() {
            let selection =
                SwarmSelection { host: Some(address.to_owned()), ..SwarmSelection::default() };
            return Self { selection, ..Self::default() };
        }
        // `ssh` takes a port only as a part of a URL.
        let destination = address.strip_prefix("ssh://").filter(|it| !it.contains(':'));
        let ssh = ["ssh", destination.unwrap_or(address)].map(str::to_owned);
        Self { wrapper: [&ssh, sudo].concat(), ..Self::default() }
    }

    /// Returns the commands that create a `secret` on all `swarms`, from a `file` or else from standard input.
    pub fn commands(swarms: &[Self], secret: &str, file: Option<&str>) -> String {
        let commands: Vec<_> = swarms.iter().map(|it| it.command(secret, file)).collect();
        commands.join(" and ")
    }

    fn command(&self, secret: &str, file: Option<&str>) -> String {
        let start = SuggestedCommand::docker(&self.selection, "secret create").argument(secret);
        let command = match file {
            None => start.text("-"),
            Some(file) if self.wrapper.is_empty() => start.argument(file),
            // Another user or machine cannot open the file.
            Some(file) => start.text("- <").words([file]),
        };
        let command = command.behind(&self.wrapper);
        match &self.description {
            Some(description) => format!("`{command}` ({description})"),
            None => format!("`{command}`"),
        }
    }
}

fn describe(deploy: &StackDeploy) -> String {
    let stack = backticked(&deploy.label());
    match &deploy.source.origin {
        Some(Origin::Deployed { path, line }) => {
            format!("on the swarm to which {path}:{line} deploys {stack}")
        }
        _ => format!("on the swarm of the stack {stack}"),
    }
}
