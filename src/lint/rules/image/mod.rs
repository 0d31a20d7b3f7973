//! Rules about image names, tags, platforms and registries.
//!
//! Each module is one rule. Start with `image_latest_tag`, which judges the name of an image, and then
//! `image_not_found`, which reads the registry's answer from `stack.images`.

pub(super) mod image_data_path_moved;
pub(super) mod image_end_of_life;
pub(super) mod image_latest_absent;
pub(super) mod image_latest_tag;
pub(super) mod image_local_only;
pub(super) mod image_major_jump;
pub(super) mod image_moved;
pub(super) mod image_mutable_tag;
pub(super) mod image_not_found;
pub(super) mod image_platform_unsupported;
pub(super) mod image_port_not_exposed;
pub(super) mod image_without_digest;
pub(super) mod registry_login_expires;
pub(super) mod registry_login_needed;
pub(super) mod registry_login_not_forwarded;
pub(super) mod untrusted_registry;
