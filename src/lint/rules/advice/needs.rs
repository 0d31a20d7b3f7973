//! The settings without which an action leads to the next fault.

use swarm_plan_core::image::program::Role;
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::nodes::HoldsOnNodes;
use swarm_plan_core::stack::{Service, Stack};
use swarm_plan_core::value::keyword::UpdateOrder;

use crate::behavior::mounts::has_one_writer;
use crate::behavior::services::{known_replica_count, recognized_image, start_first_setting};
use crate::rules::advice::ActionCost;

const STOP_FIRST: &str = "`order: stop-first`";

/// Returns what a service lacks to keep its data on a local volume.
pub(super) fn of_volume(service: &Named<Service>, stack: &Stack) -> Option<ActionCost> {
    let known = recognized_image(service);
    let has_one_writer = known.as_ref().is_some_and(|it| has_one_writer(service, it));
    let needs_hostname = known.is_some_and(|it| it.program().is(Role::DataByHostname));
    let can_move = stack.context.nodes.has_several_nodes_for(service) == HoldsOnNodes::Yes;
    lacking(&[
        (has_one_writer && known_replica_count(service) > Some(1), "a volume for each replica"),
        (has_one_writer && start_first_setting(service).is_some(), STOP_FIRST),
        (needs_hostname && service.key("hostname").is_none(), "a fixed `hostname`"),
        (can_move && known_replica_count(service) == Some(1), "a constraint for its node"),
    ])
}

/// Returns what a service lacks to be updated with ports in host mode.
pub(super) fn of_host_ports(service: &Service) -> Option<ActionCost> {
    lacking(&[(start_first_setting(service).is_some(), STOP_FIRST)])
}

/// Returns what a service that cannot start a task first lacks to be rolled back.
pub(super) fn of_stop_first(service: &Service) -> Option<ActionCost> {
    let order = service.deploy.as_ref()?.rollback_config.as_ref()?.order.as_ref()?;
    lacking(&[(
        UpdateOrder::parse(order) == Some(UpdateOrder::StartFirst),
        "that order in `rollback_config`",
    )])
}

fn lacking(settings: &[(bool, &'static str)]) -> Option<ActionCost> {
    let lacking: Vec<_> = settings.iter().filter_map(|(lacks, it)| lacks.then_some(*it)).collect();
    (!lacking.is_empty()).then_some(ActionCost::Needs(lacking))
}
