//! Rules for updates, health checks and restarts.
//!
//! Each module is one rule, except for three helpers: `restarts` lists the services that a deploy restarts,
//! `prospect` tells whether it might fix a failing service, and `partial_release` how to deploy only the others.
//! Start with `host_port_start_first` for a rule that reads the files, or `scale_overwritten` for one that compares
//! them with what runs.

pub(super) mod caller_restarts_without_database;
pub(super) mod change_effect_unknown;
pub(super) mod cluster_restarts_together;
pub(super) mod deploy_destination_changed;
pub(super) mod deploy_over_pending_task;
pub(super) mod deploy_waits_for_one_shot;
pub(super) mod failing_version_deployed;
pub(super) mod first_health_check_late;
pub(super) mod healthcheck_localhost;
pub(super) mod healthcheck_misread;
pub(super) mod healthcheck_port_mismatch;
pub(super) mod healthcheck_through_proxy;
pub(super) mod healthcheck_tool_missing;
pub(super) mod host_port_start_first;
pub(super) mod host_port_unpinned;
pub(super) mod image_overwritten;
pub(super) mod job_runs_again;
pub(super) mod manual_change_overwritten;
pub(super) mod migration_still_runs;
pub(super) mod one_shot_repeated;
pub(super) mod orphaned_service;
pub(crate) mod partial_release;
pub(super) mod platform_filter_removed;
mod prospect;
pub(super) mod quorum_update_without_pause;
pub(super) mod restart_max_attempts;
pub(super) mod restart_none_long_running;
pub(super) mod restarts;
pub(super) mod rollback_config_missing;
pub(super) mod rollback_unnoticed;
pub(super) mod scale_overwritten;
pub(super) mod scheduler_many_replicas;
pub(super) mod server_stays_down;
pub(super) mod service_not_running;
pub(super) mod service_without_healthcheck;
pub(super) mod shell_as_first_process;
pub(super) mod single_writer_start_first;
pub(super) mod stack_removed_before_deploy;
pub(super) mod stateful_short_grace;
pub(super) mod stop_first_gap;
pub(super) mod stop_grace_over_minute;
pub(super) mod swarm_runs_newer_commit;
pub(super) mod update_monitor_too_short;
pub(super) mod update_no_failure_action;
pub(super) mod update_parallelism_all;
pub(super) mod update_skips_paused_node;
pub(super) mod worker_inherits_healthcheck;
