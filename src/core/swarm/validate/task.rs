//! Validates the resources, restart policy, placement and networks of a task.

use crate::stack::refused::Amount;
use crate::swarm::spec::{NetworkAttachment, Placement, Resources, RestartPolicy};
use crate::swarm::validate::network::is_ingress;
use crate::swarm::validate::refusal::{Field, Refused, SpecRefusal};
use crate::value::constraint;

/// The smallest non-zero CPU limit or reservation: a thousandth of a CPU.
const MIN_NANO_CPUS: i64 = 1_000_000;

/// The smallest non-zero memory limit or reservation: 4 MiB.
const MIN_MEMORY_BYTES: i64 = 4 * 1024 * 1024;

/// Returns the manager's reasons to refuse a service's resources: a CPU or memory amount that is set but too small.
pub(crate) fn resources(resources: &Resources) -> Vec<SpecRefusal> {
    let mut refusals = Vec::new();
    if let Some(limits) = &resources.limits {
        refusals.extend(cpu("TaskTemplate.Resources.Limits.NanoCPUs", limits.nano_cpus));
        refusals.extend(memory("TaskTemplate.Resources.Limits.MemoryBytes", limits.memory_bytes));
    }
    if let Some(reserved) = &resources.reservations {
        refusals.extend(cpu("TaskTemplate.Resources.Reservations.NanoCPUs", reserved.nano_cpus));
        refusals.extend(memory(
            "TaskTemplate.Resources.Reservations.MemoryBytes",
            reserved.memory_bytes,
        ));
    }
    refusals
}

fn cpu(path: &'static str, nano_cpus: i64) -> Option<SpecRefusal> {
    let too_small = nano_cpus != 0 && nano_cpus < MIN_NANO_CPUS;
    too_small.then(|| SpecRefusal::new(Field::of(path), Refused::Cpus { nano_cpus }))
}

fn memory(path: &'static str, bytes: i64) -> Option<SpecRefusal> {
    let too_small = bytes != 0 && bytes < MIN_MEMORY_BYTES;
    too_small.then(|| SpecRefusal::new(Field::of(path), Refused::Memory { bytes }))
}

pub(crate) fn restart(policy: &RestartPolicy) -> Vec<SpecRefusal> {
    let times = [
        ("TaskTemplate.RestartPolicy.Delay", Amount::RestartDelay, policy.delay),
        ("TaskTemplate.RestartPolicy.Window", Amount::RestartWindow, policy.window),
    ];
    let negative = times.into_iter().filter(|(_, _, time)| time.is_some_and(|it| it < 0));
    negative
        .map(|(path, amount, _)| SpecRefusal::new(Field::of(path), Refused::Negative(amount)))
        .collect()
}

pub(crate) fn placement(placement: &Placement) -> Vec<SpecRefusal> {
    let constraints = placement.constraints.iter().enumerate();
    constraints
        .filter_map(|(index, text)| {
            let field = Field::item("TaskTemplate.Placement.Constraints[]", index);
            let refusal = constraint::read(text).err()?;
            Some(SpecRefusal::new(field, Refused::Constraint(refusal.reason)))
        })
        .collect()
}

/// Refuses an explicit attachment to the ingress network. Swarm attaches services that publish
/// ports automatically.
pub(crate) fn networks(networks: &[NetworkAttachment]) -> Option<SpecRefusal> {
    let index = networks.iter().position(|it| is_ingress(&it.target))?;
    let field = Field::item("TaskTemplate.Networks[]", index);
    let name = networks.get(index)?.target.clone();
    Some(SpecRefusal::new(field, Refused::IngressAttached { name }))
}
