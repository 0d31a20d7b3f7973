//! What the rules of several groups share.
//!
//! Each file covers one topic, so start from the rule that uses it. Most answer a question about a service, as
//! `health`, `data` and `listening` do. `fixes` and `tmpfs` build patches, and `claims` and `traefik/` report
//! findings.

pub(crate) mod amounts;
pub(crate) mod built;
pub(crate) mod caddy;
pub(crate) mod claims;
pub(crate) mod clusters;
pub mod data;
pub(crate) mod dollars;
pub mod engines;
pub mod first_start;
pub(crate) mod fixes;
pub(crate) mod health;
pub mod init_scripts;
pub(crate) mod inventory_facts;
pub(crate) mod joined_item;
pub(crate) mod lifetime;
pub(crate) mod listening;
pub(crate) mod minio;
pub(crate) mod mount_as_config;
pub(crate) mod named_files;
pub(crate) mod node_agent;
pub mod order;
pub(crate) mod overwritten;
pub mod removal;
pub mod restore_lock;
pub(crate) mod restores;
pub(crate) mod running_twin;
pub(crate) mod socket;
pub(crate) mod start;
mod store_users;
pub(crate) mod texts;
pub(super) mod tmpfs;
pub(crate) mod traefik;
pub(crate) mod variables;
