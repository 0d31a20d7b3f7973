//! Rules that limit what an attacker can reach.
//!
//! Each module is one rule, and its header is its page in the manual. Start with a short one, such as
//! `runs_as_root`.

pub(super) mod certificates_unchecked;
pub(super) mod curl_pipe_shell;
pub(super) mod dangerous_capability;
pub(super) mod dangerous_sysctl;
pub(super) mod database_without_password;
pub(super) mod docker_api_exposed;
pub(super) mod docker_socket_mount;
pub(super) mod insecure_admin_interface;
pub(super) mod no_cap_drop;
pub(super) mod not_read_only;
pub(super) mod plain_http_router;
pub(super) mod route_loses_protection;
pub(super) mod routed_without_login;
pub(super) mod runs_as_root;
pub(super) mod sensitive_host_mount;
pub(super) mod sensitive_host_mount_read;
pub(super) mod shared_propagation;
pub(super) mod socket_proxy_writes;
pub(super) mod user_not_set;
