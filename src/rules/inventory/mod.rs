//! Rules for the inventory of nodes.

pub(super) mod address_pools_overlap;
pub(super) mod even_manager_count;
pub(super) mod every_node_drained;
pub(crate) mod invalid_inventory;
pub(super) mod inventory_drift;
pub(super) mod manager_down;
pub(super) mod managers_in_one_zone;
pub(super) mod quorum_lost;
pub(crate) mod required_port_closed;
pub(super) mod single_manager;
pub(crate) mod swarm_port_open_to_all;
