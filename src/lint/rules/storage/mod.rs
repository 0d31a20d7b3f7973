//! Rules for where data is stored and whether the next task finds it.
//!
//! Each module is one rule. Start with `local_volume_unpinned`, which shows the basic problem: a task can move, but
//! its volume can't. `data_left_behind/` finds the deploys that separate a service from its data.

pub(super) mod anonymous_volume;
pub(super) mod bind_mount_unpinned;
pub(super) mod cluster_volume_not_created;
pub(super) mod config_as_bind;
pub(super) mod data_left_behind;
pub(super) mod data_outside_volume;
pub(super) mod database_in_memory;
pub(super) mod database_never_starts;
pub(super) mod device_as_bind;
pub(super) mod file_on_mount_target;
pub(super) mod first_start_variable_changed;
pub(super) mod local_volume_many_replicas;
pub(super) mod local_volume_unpinned;
pub(super) mod mount_target_relative;
pub(super) mod mount_target_root;
pub(super) mod mounted_config_changed;
pub(super) mod nfs_volume_options;
pub(super) mod rabbitmq_without_hostname;
pub(super) mod relative_bind_mount;
pub(super) mod replicas_make_own_keys;
pub(super) mod replicas_unconnected;
pub(super) mod single_writer_many_replicas;
pub(super) mod sqlite_on_network_volume;
pub(super) mod tmpfs_without_size;
pub(super) mod volume_hides_release;
pub(super) mod volume_options_frozen;
pub(super) mod volume_options_refused;
pub(super) mod volume_shared_by_services;
pub(super) mod windows_path;
