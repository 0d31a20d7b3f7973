//! Rules for the inventory of nodes.
//!
//! Each module is one rule. Start with `invalid_inventory` for mistakes in the file itself, or with
//! `every_node_drained` for a rule about the swarm that it describes.

pub(super) mod address_pools_overlap;
pub(super) mod even_manager_count;
pub(super) mod every_node_drained;
pub mod invalid_inventory;
pub(super) mod inventory_drift;
pub(super) mod manager_down;
pub(super) mod managers_in_one_zone;
pub(super) mod quorum_lost;
pub mod required_port_closed;
pub(super) mod single_manager;
pub mod swarm_port_open_to_all;
