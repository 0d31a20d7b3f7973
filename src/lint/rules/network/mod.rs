//! Rules for networks, published ports and reverse proxies.
//!
//! Each module is one rule, except `mesh`, which finds the ports in the routing mesh. Start with
//! `no_common_network` for the calls between services, which come from `behavior/calls/`. The rules about Traefik
//! read the routing table of `behavior/traefik/`, and share `rules/shared/traefik/`.

mod mesh;

pub(super) mod address_filter_behind_mesh;
pub(super) mod alias_conflict;
pub(super) mod caddy_admin_published;
pub(super) mod caddy_network_unshared;
pub(super) mod client_address_hidden;
pub(super) mod database_port_published;
pub(super) mod default_network_used;
pub(super) mod docker_api_unreachable;
pub(super) mod external_network_options;
pub(super) mod home_subnet;
pub(super) mod host_network;
pub(super) mod host_port_replicas;
pub(super) mod host_with_underscore;
pub(super) mod idle_connections_cut;
pub(super) mod kafka_listener_unreachable;
pub(super) mod listens_on_virtual_address;
pub(super) mod network_attachable;
pub(super) mod network_change_ignored;
pub(super) mod network_driver_not_swarm;
pub(super) mod network_not_encrypted;
pub(super) mod no_common_network;
pub(super) mod node_agent_in_mesh;
pub(super) mod node_service_port;
pub(super) mod only_internal_networks;
pub(super) mod prometheus_record_type;
pub(super) mod random_published_port;
pub(super) mod route_removed;
pub(super) mod service_labels_wrong_level;
pub(super) mod service_name_unresolvable;
pub(super) mod static_address_ignored;
pub(super) mod traefik_entrypoint_unknown;
pub(super) mod traefik_file_invalid;
pub(super) mod traefik_label_unknown;
pub(super) mod traefik_labels_mixed;
pub(super) mod traefik_missing_port;
pub(super) mod traefik_name_unconfirmed;
pub(super) mod traefik_network_ambiguous;
pub(super) mod traefik_network_unknown;
pub(super) mod traefik_network_unshared;
pub(super) mod traefik_options_ignored;
pub(super) mod traefik_protocol_mismatch;
pub(super) mod traefik_provider_mismatch;
pub(super) mod traefik_reference_unknown;
pub(super) mod traefik_router_conflict;
pub(super) mod traefik_router_without_rule;
pub(super) mod traefik_rule_invalid;
pub(super) mod traefik_service_not_read;
pub(super) mod traefik_value_invalid;
pub(super) mod traefik_without_docker;
pub(super) mod traefik_without_ping;
pub(super) mod traefik_without_swarm_mode;
pub(super) mod virtual_address_hides_tasks;
