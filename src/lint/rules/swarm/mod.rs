//! Rules for parts of a deploy that the swarm refuses.
//!
//! Each module is one rule, except `content` and `rename_fix`, which have the check and the fix for a config or a
//! secret whose content has changed. Start with `service_mode_changed`.

pub(super) mod change_ignored;
pub(super) mod config_content_changed;
mod content;
pub(super) mod network_of_another_stack;
pub(super) mod port_held_by_another_service;
mod recreated;
mod rename_fix;
pub(super) mod secret_content_changed;
pub(super) mod service_mode_changed;
pub(super) mod swarm_reserved_port;
pub(super) mod template_not_filled;
pub(super) mod volume_of_another_stack;
