//! What the services of a stack do: what they run and mount, whom they call, and how Traefik routes to them.
//!
//! Rules and reports read these models. The models know nothing of rules or findings.
//!
//! The two large models are `calls`, the connections between services, and `traefik`, the routing table. Start with
//! the `mod.rs` of either. The other files each answer one kind of question, such as what a container executes
//! (`execution`), what it mounts (`mounts`), or which networks it shares with a proxy (`proxy_networks`).

pub(crate) mod built_start;
pub mod calls;
pub mod constraints;
pub(crate) mod execution;
pub mod files;
pub(crate) mod help;
pub mod listening;
pub mod manual_change;
pub mod message_format;
pub(crate) mod misspelled_file;
pub(crate) mod mounted_texts;
pub(crate) mod mounts;
pub mod program_settings;
pub mod proxy_networks;
pub mod recreated_objects;
pub mod revert;
mod reverted_routes;
pub mod running_commit;
pub(crate) mod scripted_networks;
pub mod service_update;
pub mod services;
pub mod stack_labels;
pub mod stand_ins;
pub mod subject;
pub mod traefik;
pub(crate) mod unmounted_paths;
