//! The services that are removed before a deploy creates any: by `docker stack rm`, or by `--prune`.
//! Also the finished tasks of jobs, which do not count for the run that the deploy starts.

use std::borrow::Cow;
use std::collections::BTreeSet;

use rustc_hash::FxHashSet;
use swarm_plan_core::cluster::{Cluster, ListedTask, TaskState};
use swarm_plan_core::swarm::convert::NAMESPACE_LABEL;
use swarm_plan_core::swarm::spec::Specs;
use swarm_plan_core::value::namespace::Namespace;

use crate::analysis::prepare::DeployContext;
use crate::rules::shared::removal::heirs;

/// Returns the names of the services that `docker stack rm` or `--prune` has removed by the time that Docker creates
/// and updates those of `specs`. Their ports and their room on the nodes are free for the deploy.
///
/// `twin` is a running stack that is probably this one under its real name. Its services count as gone too, because the
/// deploy is assumed to replace them.
pub(super) fn removed_services(
    specs: &Specs,
    twin: Option<&String>,
    context: &DeployContext,
) -> BTreeSet<String> {
    let removal = ServiceRemoval::of(context);
    let Some(cluster) = context.request.cluster else { return BTreeSet::new() };

    let of_other_stacks =
        context.method.removed_stacks.iter().chain(twin).flat_map(|it| services_of(it, cluster));
    let mut removed: BTreeSet<_> = of_other_stacks.map(str::to_owned).collect();
    if removal != ServiceRemoval::Nothing {
        removed.extend(removal.removed(services_of(context.request.stack_name, cluster), specs));
    }

    // The script of `diff --script` prunes last, so a service keeps its room during the deploy. Only one with *heirs*,
    // the services that take over its port or its storage, has to go first.
    let prunes_last = removal == ServiceRemoval::Prune && specs.facts.is_in_steps;
    if prunes_last && let Some(running) = cluster.running.as_ref().filter(|it| it.is_real_swarm()) {
        for (name, service) in running.services_of(context.request.stack_name) {
            if removed.contains(name) && heirs(&service.spec, specs, running).is_empty() {
                removed.remove(name);
            }
        }
    }
    removed
}

/// Which of its running services a deploy removes first.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum ServiceRemoval {
    #[default]
    Nothing,
    Prune,
    All,
}

impl ServiceRemoval {
    pub(super) fn of(context: &DeployContext) -> Self {
        if context.method.removal.is_some() && !context.is_export {
            Self::All
        } else if context.flags.prunes() {
            Self::Prune
        } else {
            Self::Nothing
        }
    }

    /// Returns those of the `running` services that a deploy of `specs` removes.
    pub(super) fn removed(self, running: Vec<&str>, specs: &Specs) -> BTreeSet<String> {
        let kept: FxHashSet<&str> = specs.services.values().map(|it| it.name.as_str()).collect();
        let is_removed =
            |it: &&str| self == Self::All || (self == Self::Prune && !kept.contains(it));
        running.into_iter().filter(is_removed).map(str::to_owned).collect()
    }
}

/// Returns the services of a stack. An inventory has no labels, so they are matched by name.
pub(super) fn services_of<'a>(stack: &'a str, cluster: &'a Cluster) -> Vec<&'a str> {
    if let Some(running) = &cluster.running {
        return running.services_of(stack).map(|(name, _)| name).collect();
    }

    let namespace = Namespace(stack);
    let own = cluster.services.iter().flatten().filter(|service| {
        let label = service.spec.labels.get(NAMESPACE_LABEL);
        label.map_or_else(|| namespace.is_prefix_of(&service.name.value), |it| it == stack)
    });
    own.map(|it| it.name.value.as_str()).collect()
}

/// Returns the names of the jobs that the deploy runs. It also runs those that have not changed.
pub(crate) fn started_jobs(specs: &Specs, context: &DeployContext) -> BTreeSet<String> {
    let jobs = specs.services.values().filter(|it| it.mode.is_job() && !context.is_export);
    jobs.map(|it| it.name.clone()).collect()
}

/// Returns the swarm without the `removed` services and their tasks, and without the finished tasks of
/// the `jobs`.
///
/// This is the state from which a deploy is simulated. A service that `--prune` removes frees its ports and
/// reservations, and a job that runs again must not count as completed. The swarm is copied only if needed.
pub(crate) fn without<'a>(
    cluster: &'a Cluster,
    removed: &BTreeSet<String>,
    jobs: &BTreeSet<String>,
) -> Cow<'a, Cluster> {
    let mut cluster = Cow::Borrowed(cluster);

    // The states after `Running`, such as `Complete` and `Failed`, are those of a task that has ended.
    let is_finished =
        |it: &ListedTask| it.state > TaskState::Running && jobs.contains(&it.service.value);
    if cluster.tasks.iter().flatten().any(is_finished)
        && let Some(tasks) = &mut cluster.to_mut().tasks
    {
        tasks.retain(|it| !is_finished(it));
    }

    if !removed.is_empty() {
        let Cluster { services, tasks, running, .. } = cluster.to_mut();
        if let Some(services) = services {
            services.retain(|it| !removed.contains(&it.name.value));
        }
        if let Some(tasks) = tasks {
            tasks.retain(|it| !removed.contains(&it.service.value));
        }
        if let Some(running) = running {
            running.services.retain(|name, _| !removed.contains(name));
        }
    }
    cluster
}
