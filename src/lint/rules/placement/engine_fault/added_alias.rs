//! An update adds a network alias that older Engines do not register.

use swarm_plan_core::plan::diff::{Diff, Outcome, Remark};
use swarm_plan_core::swarm::spec::Mode;
use swarm_plan_core::value::release::Version;

use crate::behavior::message_format::backticked;
use crate::behavior::service_update::ServiceUpdate;
use crate::behavior::services::{backticked_name, may_skip_virtual_ip};
use crate::rules::advice::SuggestedAction;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::{RuleContext, StackOnCluster};
use crate::rules::placement::placing::ready_nodes;
use crate::rules::shared::engines::{UPDATES_ALIASES_SINCE, describe_node_engine, version};

/// Reports an update that adds a network alias which will not resolve.
///
/// Docker before 29.5 registers the aliases of a service only with its first task, so a new one is lost if an old task
/// keeps running during the update.
pub(super) fn check(diff: &Diff, deployment: &StackOnCluster, context: &mut RuleContext) {
    let Some(engine) = affected_engine(deployment) else { return };
    for update in ServiceUpdate::all(diff, deployment.stack) {
        let service = update.service;
        let Some(alias) = added_alias(update) else { continue };
        // Without a virtual IP, each task registers its own aliases.
        if may_skip_virtual_ip(service) || !keeps_task(update) {
            continue;
        }

        let attachments = service.networks.iter().flat_map(|it| &it.value);
        let Some(written) = attachments.flat_map(|it| &it.aliases).find(|it| it.value == alias)
        else {
            continue;
        };
        let name = backticked_name(service);
        let finding = context.draft().with_acceptance_keys([alias]).report(
            written,
            format!(
                "the new alias {} will not resolve, because {name} keeps a task during its update",
                backticked(alias)
            ),
        );
        finding.service = Some(service.name.value.clone());
        finding.essential_note(format!(
            "{engine} registers aliases only with the first task of a service."
        ));
        finding.note("Source: moby/moby#52236.");

        let restart = "deploy it once with `replicas: 0`, which stops it until the next deploy";
        finding.help(
            Help::from(format!("call {name} by a name that it already has"))
                // A global service has no `replicas`.
                .or_maybe((!service.is_global()).then_some(restart))
                .or(SuggestedAction::UpdateDocker
                    .help_with_caveats("first update Docker to 29.5 or newer")),
        );
    }
}

/// Names an Engine that is known to have the fault. A caller can run on any node.
fn affected_engine(deployment: &StackOnCluster) -> Option<String> {
    let is_affected = |it: Version| it < UPDATES_ALIASES_SINCE;
    let node = ready_nodes(deployment.cluster).find(|it| version(it).is_some_and(is_affected));
    node.map(describe_node_engine).or_else(|| {
        let Version(major, minor, _) =
            deployment.stack.context.engine.filter(|it| is_affected(*it))?;
        Some(format!("Docker {major}.{minor}"))
    })
}

/// Returns a new alias on a network that the service is already on.
fn added_alias(update: ServiceUpdate<'_>) -> Option<&str> {
    update.new.task_template.networks.iter().find_map(|network| {
        let old =
            update.old.task_template.networks.iter().find(|it| it.target == network.target)?;
        // An alias with an unknown variable may have had the same value.
        let is_new =
            |alias: &&String| !old.aliases.iter().any(|it| it == *alias || it.contains('$'));
        network.aliases.iter().find(is_new).map(String::as_str)
    })
}

/// Whether an old task still runs when the first new one starts.
fn keeps_task(ServiceUpdate { change, new, .. }: ServiceUpdate) -> bool {
    let running = change.tasks.unwrap_or(1);
    let tasks = match &new.mode {
        Mode::Replicated(mode) => running.min(mode.replicas.unwrap_or(1)),
        _ => running,
    };
    let batch = new.update_config.as_ref().map_or(1, |it| it.parallelism);

    let is_rolling_update = change.outcome == Outcome::Restart
        && !change.remarks.contains(&Remark::RemovedFirst)
        && !new.mode.is_job();
    let starts_before_stopping = tasks > 0 && new.starts_first();
    let has_several_batches = (1..tasks).contains(&batch);
    is_rolling_update && (starts_before_stopping || has_several_batches)
}
