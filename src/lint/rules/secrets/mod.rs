//! Secrets in plain text.
//!
//! Start with `leak`, which reports the secrets that the loader has found, for rules such as
//! `secret_in_environment`. `holder`, `names` and `token_words` supply the names in their findings, and
//! `variable_help` and `rotation` the advice. `receivers` finds the services that get a password, `login` those that
//! must have the same one, and `secret_names` a free name for its secret. Each of the other modules is one rule.

mod holder;
mod leak;
mod login;
mod names;
mod receivers;
mod secret_names;

pub(super) mod env_and_file_both_set;
pub(super) mod file_variable_unsupported;
pub(super) mod password_as_name;
mod rotation;
pub(super) mod secret_ends_with_newline;
pub(super) mod secret_file_tracked;
pub(super) mod secret_from_variable;
pub(super) mod secret_in_build_arg;
pub(super) mod secret_in_command;
pub(super) mod secret_in_config;
pub(super) mod secret_in_driver_option;
pub(super) mod secret_in_env_file;
pub(super) mod secret_in_environment;
pub(super) mod secret_in_healthcheck;
pub(super) mod secret_in_label;
pub(super) mod secret_in_stack_file;
pub(super) mod secret_path_as_value;
pub(super) mod secret_unreadable_by_user;
pub(super) mod ssh_key_readable;
mod token_words;
mod variable_help;

pub(super) use variable_help::access_keys;
