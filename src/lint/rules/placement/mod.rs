//! Rules for the placement of tasks on the nodes of the inventory.
//!
//! Start with `placing`, which finds the first obstacle of a service, so that only one rule reports it.
//! `unplaceable_task` reports the tasks that stay pending without such an obstacle. `updating` simulates updates,
//! `tried_help` gets advice from the simulation, and `unknown` says what rests on unknown values. The rest are
//! rules.

pub(super) mod constraint_pins_to_one_node;
pub(super) mod constraint_unsatisfiable;
pub(super) mod cpu_limit_exceeds_node;
pub(super) mod docker_api_too_old;
pub(super) mod engine_fault;
pub(super) mod engine_too_old;
pub(super) mod generic_resource_missing;
pub(super) mod local_volume_on_several_nodes;
pub(super) mod max_replicas_start_first;
pub(super) mod min_available_policy;
pub(super) mod mtu_too_large;
pub(super) mod nginx_proxy_on_other_node;
pub(super) mod no_room_for_lost_node;
pub(super) mod node_agent_on_one_node;
pub(super) mod placement_order_dependent;
pub(super) mod placing;
mod port_holders;
pub(super) mod preference_ignored;
pub(super) mod preference_label_missing;
pub(super) mod replicas_exceed_capacity;
pub(super) mod reservation_exceeds_node;
pub(super) mod single_replica;
pub(super) mod subnet_overlap;
pub(super) mod subnet_too_small;
pub(super) mod survive_policy;
pub(super) mod swarm_api_not_on_manager;
mod tried_help;
pub(super) mod unknown;
pub(super) mod unplaceable_task;
pub(super) mod update_start_first_blocked;
mod updating;
pub(super) mod workload_on_manager;
