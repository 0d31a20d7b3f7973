//! Advice for changes that Docker refuses.

use std::collections::BTreeSet;
use std::fmt;

use swarm_plan_core::plan::diff::{Change, Diff, Object, Outcome, Remark};
use swarm_plan_core::swarm::spec::PortConfig;
use swarm_plan_lint::deploy_tools::command::{SuggestedCommand, SwarmSelection};
use swarm_plan_lint::masking::mask::Mask;
use swarm_plan_lint::rules::advice::ObjectNames;
use swarm_plan_lint::rules::advice::{SuggestedAction, new_name, stack_placeholder_hint};
use swarm_plan_lint::rules::framework::finding::Help;

use crate::review::comparison::ReviewedComparison;

/// How to avoid a refusal.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct RejectionAdvice {
    pub text: String,
    /// The command that does it.
    pub command: Option<String>,
}

impl RejectionAdvice {
    /// Returns it as the help of a finding.
    pub(super) fn help(&self) -> Help {
        Help::with_snippets(&self.text, self.command.iter().cloned().collect())
    }

    fn edit(text: String) -> Self {
        Self { text, command: None }
    }

    fn before_deploy(action: &str, command: &impl ToString) -> Self {
        Self { text: format!("{action} before the deploy"), command: Some(command.to_string()) }
    }
}

impl fmt::Display for RejectionAdvice {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.text)?;
        self.command.iter().try_for_each(|it| write!(f, ": {it}"))
    }
}

/// Returns how to keep Swarm from rejecting the change of one object, or `None` if no fix is known.
///
/// The known causes are a port that another service still publishes, a missing external object, new content in a secret
/// or config, a new service mode, and a renamed service.
pub(super) fn advice(
    reviewed: &ReviewedComparison,
    object_names: &ObjectNames,
    change: &Change,
    mask: &Mask,
) -> Option<RejectionAdvice> {
    let diff = reviewed.diff;
    let swarm = reviewed.review.swarm();
    let changes_field = |path: &str| change.fields.iter().any(|it| it.path == path);

    // A command with a guessed stack name could hit the wrong service, so it gets a placeholder instead.
    let guessed_stack = reviewed.review.is_name_guessed().then_some(diff.name);
    let placeholder = stack_placeholder_hint(guessed_stack);
    if let Some(commands) = free_ports(swarm, diff, change, guessed_stack) {
        return Some(RejectionAdvice {
            text: SuggestedAction::FreePort
                .sentence_with_caveats("free the port before the deploy")
                + placeholder,
            command: Some(commands),
        });
    }

    if let Some((object, name)) = &change.missing_object {
        let create =
            SuggestedCommand::create(swarm, *object).argument(&mask.redact(name)).text("FILE");
        return Some(RejectionAdvice::before_deploy("create it", &create));
    }

    let advise_removal = |text: String, service: &str| RejectionAdvice {
        text: text + placeholder,
        command: Some(SuggestedCommand::remove_service(swarm, service, guessed_stack).into()),
    };
    match (change.object, change.outcome) {
        // Swarm cannot change the content of a secret or config, so new content needs a new name.
        (Object::Secret | Object::Config, Outcome::Fails) if changes_field("Data") => {
            Some(RejectionAdvice::edit(new_name(change, diff, object_names)))
        }
        // Swarm cannot change the mode of a service, as from `replicated` to `global`.
        (Object::Service, Outcome::Fails) if changes_field("Mode") => {
            let spec = diff.specs.services.get(change.key.as_ref()?)?;
            Some(advise_removal(
                SuggestedAction::Recreate(spec, reviewed.review.shared_paths())
                    .sentence_with_caveats("remove the service first"),
                &change.name,
            ))
        }
        // A renamed service can conflict with its old self, which keeps running.
        (Object::Service, Outcome::Fails) => {
            let old = change.remarks.iter().find_map(|it| match it {
                Remark::RenamedFrom { old, runs_on: true, .. } => diff.running.service(old),
                _ => None,
            })?;
            Some(advise_removal(
                SuggestedAction::Replace(&old.spec, diff.specs)
                    .sentence_with_caveats("remove the old service just before the deploy"),
                &old.spec.name,
            ))
        }
        _ => None,
    }
}

/// Returns the commands that free the ports which a service needs and another one still publishes.
///
/// For example, port 80 moves from `web` to `proxy`. Docker updates services in random order, and Swarm rejects
/// `proxy` while `web` still has the port.
fn free_ports(
    swarm: &SwarmSelection,
    diff: &Diff,
    change: &Change,
    guessed_stack: Option<&str>,
) -> Option<String> {
    let holders = port_holders(diff, change)?;

    let mut commands = Vec::new();
    for holder in holders {
        let running = diff.running.service(holder);
        let Some(endpoint) = running.and_then(|it| it.spec.endpoint_spec.as_ref()) else {
            continue;
        };

        // Free each port of the holder that any other service of the deploy wants, not only this one.
        let others = diff.specs.services.values().filter(|it| it.name != *holder);
        let wanted: Vec<_> =
            others.flat_map(|it| &it.endpoint_spec).flat_map(|it| &it.ports).collect();
        let is_wanted = |held: &PortConfig| wanted.iter().any(|it| conflicts(it, held));

        for update in unpublish(swarm, &endpoint.ports, is_wanted) {
            commands.push(update.service(holder, guessed_stack).to_string());
        }
    }

    (!commands.is_empty()).then(|| commands.join(" && "))
}

/// Returns the services that release a published port in this deploy, and must do so before Swarm accepts a `change`.
/// Returns `None` if the diff lacks the other service of a swap.
fn port_holders<'a>(diff: &'a Diff, change: &'a Change) -> Option<BTreeSet<&'a String>> {
    let mut holders = BTreeSet::new();
    for remark in &change.remarks {
        match remark {
            // The service `by` releases the port in this deploy, but Docker may update it too late.
            Remark::PortFreed { by, .. } => _ = holders.insert(by),
            // The services wait for each other's ports in a cycle, so also free those in it that `by` waits for.
            Remark::PortSwapped { by, .. } => {
                holders.insert(by);

                let other = diff.changes().find(|it| it.name == *by)?;
                holders.extend(other.remarks.iter().filter_map(|remark| match remark {
                    Remark::PortSwapped { by, .. } => Some(by),
                    _ => None,
                }));
            }
            _ => {}
        }
    }
    Some(holders)
}

/// Whether the manager refuses these ports in two services.
fn conflicts(one: &PortConfig, other: &PortConfig) -> bool {
    one.published_port != 0
        && (one.published_port, one.transport()) == (other.published_port, other.transport())
        && (one.is_ingress() || other.is_ingress())
}

/// Returns up to two `docker service update` commands that unpublish the `ports` for which `is_freed` holds, and keep
/// the others. The caller appends the name of the service.
///
/// `--publish-rm` removes all ports with the same target, protocol and mode. Freeing `80:8080` therefore also removes
/// `81:8080`, which only a second command can add again.
fn unpublish(
    swarm: &SwarmSelection,
    ports: &[PortConfig],
    is_freed: impl Fn(&PortConfig) -> bool,
) -> Vec<SuggestedCommand> {
    let freed = ports.iter().filter(|port| is_freed(port));
    let removed: BTreeSet<String> = freed.map(publish_rm_value).collect();
    let is_removed_too =
        |port: &&PortConfig| !is_freed(port) && removed.contains(&publish_rm_value(port));
    let kept: Vec<String> = ports.iter().filter(is_removed_too).map(publish_add_value).collect();

    let mut commands = Vec::new();
    if !removed.is_empty() {
        commands.push(
            removed.iter().fold(SuggestedCommand::docker(swarm, "service update"), |it, port| {
                it.option("--publish-rm", port)
            }),
        );
    }
    if !kept.is_empty() {
        commands.push(
            kept.iter().fold(SuggestedCommand::docker(swarm, "service update"), |it, port| {
                it.option("--publish-add", port)
            }),
        );
    }
    commands
}

/// Returns a port as `--publish-rm` takes it, such as `53/udp`.
fn publish_rm_value(port: &PortConfig) -> String {
    let target = port.target_port;
    match (port.is_ingress(), port.transport()) {
        (true, "tcp") => target.to_string(),
        (true, protocol) => format!("{target}/{protocol}"),
        (false, protocol) => format!("mode=host,target={target},protocol={protocol}"),
    }
}

/// Returns a port as `--publish-add` takes it, such as `5353:53/udp`.
fn publish_add_value(port: &PortConfig) -> String {
    let target = publish_rm_value(port);
    match port.published_port {
        0 => target,
        published if port.is_ingress() => format!("{published}:{target}"),
        published => format!("{target},published={published}"),
    }
}
