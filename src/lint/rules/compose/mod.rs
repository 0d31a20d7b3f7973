//! Rules for parts of a stack file that Docker refuses, ignores or changes.
//!
//! Each module is one rule, and its header is its page in the manual. Start with `unknown_capability`, a short rule
//! with a fix. The errors that the loader finds are reported in `rules/refusals/`.

pub(super) mod command_in_one_word;
pub(super) mod compose_output_refused;
pub(super) mod config_not_versioned;
pub(super) mod config_target_root;
pub(super) mod empty_stack;
pub(super) mod external_name_deprecated;
pub(super) mod extra_host_invalid;
pub(super) mod file_mode_decimal;
pub(super) mod invalid_dns_address;
pub(super) mod key_ignored;
pub(super) mod log_option_refused;
pub(super) mod logging_driver_unknown;
pub(super) mod merge_loses_entry;
pub(super) mod merge_tag_ignored;
pub(super) mod mount_key_ignored;
pub(super) mod not_a_stack_file;
pub(super) mod port_host_ip_ignored;
pub(super) mod quotes_in_value;
pub(super) mod reserved_label;
pub(super) mod restart_conflict;
pub(super) mod restart_key;
pub(super) mod sysctl_not_namespaced;
pub(super) mod unknown_capability;
pub(super) mod unknown_stop_signal;
pub(super) mod unknown_ulimit;
pub(super) mod variable_without_name;
pub(super) mod version_obsolete;
pub(super) mod working_dir_relative;
