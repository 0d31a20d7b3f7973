//! What the services of a stack do: what they run and mount, whom they call, and how Traefik routes to them.
//!
//! Rules and reports read these models. The models know nothing of rules or findings.
//!
//! The two large models are `calls`, the connections between services, and `traefik`, the routing table. Start with
//! the `mod.rs` of either. The other files each answer one kind of question, such as what a container executes
//! (`execution`), what it mounts (`mounts`), or which networks it shares with a proxy (`proxy_networks`).

pub(crate) mod built_start;
pub(crate) mod calls;
pub(crate) mod constraints;
pub(crate) mod execution;
pub(crate) mod files;
pub(crate) mod help;
pub(crate) mod listening;
pub(crate) mod manual_change;
pub(crate) mod message_format;
pub(crate) mod misspelled_file;
pub(crate) mod mounted_texts;
pub(crate) mod mounts;
pub(crate) mod program_settings;
pub(crate) mod proxy_networks;
pub(crate) mod recreated_objects;
pub(crate) mod revert;
pub(crate) mod running_commit;
pub(crate) mod scripted_networks;
pub(crate) mod service_update;
pub(crate) mod services;
pub(crate) mod stand_ins;
pub(crate) mod subject;
pub(crate) mod traefik;
pub(crate) mod unmounted_paths;
