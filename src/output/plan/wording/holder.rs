//! Names the running tasks that hold the resources which a pending task needs.

use std::collections::BTreeMap;

use swarm_plan_core::amount::{format_cpus_with_unit, format_memory};
use swarm_plan_core::plan::{Plan, PlannedService, Reason, is_running};
use swarm_plan_core::scheduler::{HostPort, UnmetNodeRequirement};
use swarm_plan_core::swarm::spec::{PortConfig, Reservations};

use crate::review::text::join_at_most;

/// Returns a suffix such as ` (3 GiB each)` if a service's tasks hold a resource, otherwise `None`.
type Held<'h> = Box<dyn Fn(&PlannedService) -> Option<String> + 'h>;

/// The most services that are named.
const NAMED: usize = 6;

/// Lists the services that use a host port on the nodes of `reason`, such as `shop_web ×2`.
pub(super) fn port_users(plan: &Plan, reason: &Reason, port: &HostPort) -> Vec<String> {
    holding_services(plan, reason, &uses(port))
}

/// Returns a line for each resource that is lacking because tasks hold it, such as `memory is
/// reserved by shop_cache ×4 (3 GiB each)`.
pub(in crate::output::plan) fn holders(plan: &Plan, reason: &Reason) -> Vec<String> {
    let lacks = reason.refusals.iter().flat_map(|it| &it.lacks);
    let mut lines = Vec::new();
    for lack in lacks {
        let (what, held) = match lack {
            UnmetNodeRequirement::Cpus { .. } => {
                ("CPUs are reserved".to_owned(), reserves(|it| it.nano_cpus, format_cpus_with_unit))
            }
            UnmetNodeRequirement::Memory { .. } => {
                ("memory is reserved".to_owned(), reserves(|it| it.memory_bytes, format_memory))
            }
            UnmetNodeRequirement::HostPort(port) => {
                (format!("port {}/{} is used", port.port, port.transport), uses(port))
            }
            _ => continue,
        };

        let parts = holding_services(plan, reason, &held);
        if !parts.is_empty() {
            lines.push(format!("{what} by {}", join_at_most(&parts, NAMED, "and")));
        }
    }
    lines
}

/// Returns a test for whether a service publishes `port` in host mode.
fn uses(port: &HostPort) -> Held<'_> {
    Box::new(|service| {
        let ports = service.spec.endpoint_spec.iter().flat_map(|it| &it.ports);
        let mut own = ports.filter(|it| it.publish_mode == "host");
        let is_it =
            |it: &PortConfig| (it.published_port, it.transport()) == (port.port, port.transport);
        own.any(is_it).then(String::new)
    })
}

/// Returns a test for whether a service reserves a resource, whose amount is put into `words`.
fn reserves(amount_of: fn(&Reservations) -> i64, words: fn(i64) -> String) -> Held<'static> {
    Box::new(move |service| {
        let resources = service.spec.task_template.resources.as_ref()?;
        let amount = amount_of(resources.reservations.as_ref()?);
        (amount > 0).then(|| format!(" ({} each)", words(amount)))
    })
}

/// Lists the services whose tasks hold a resource on the nodes that refuse a pending task for this `reason`, such as
/// `shop_cache ×4 (3 GiB each)`. `held` returns the suffix for a service, or `None` if it does not hold the resource.
fn holding_services(plan: &Plan, reason: &Reason, held: &Held) -> Vec<String> {
    let mut counts: BTreeMap<&str, (usize, String)> = BTreeMap::new();
    for service in &plan.services {
        let Some(each) = held(service) else { continue };
        let tasks = service.tasks.iter().filter(|it| is_running(it));
        let here =
            tasks.filter(|task| task.node.is_some_and(|node| reason.nodes.contains(&node))).count();
        if here > 0 {
            counts.insert(plan.facts.shown_name(service.name), (here, each));
        }
    }

    let one = |(name, (tasks, each)): (&&str, &(usize, String))| match tasks {
        1 => format!("{name}{each}"),
        more => format!("{name} ×{more}{each}"),
    };
    counts.iter().map(one).collect()
}
