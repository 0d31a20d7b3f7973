//! Rules for updates, health checks and restarts.

pub(super) mod first_health_check_late;
pub(super) mod healthcheck_localhost;
pub(super) mod healthcheck_misread;
pub(super) mod healthcheck_port_mismatch;
pub(super) mod healthcheck_through_proxy;
pub(super) mod healthcheck_tool_missing;
pub(super) mod host_port_start_first;
pub(super) mod job_runs_again;
pub(super) mod one_shot_repeated;
pub(super) mod orphaned_service;
pub(super) mod quorum_update_without_pause;
pub(super) mod restart_max_attempts;
pub(super) mod restart_none_long_running;
pub(super) mod rollback_config_missing;
pub(super) mod scale_overwritten;
pub(super) mod scheduler_many_replicas;
pub(super) mod service_without_healthcheck;
pub(super) mod shell_as_first_process;
pub(super) mod single_writer_start_first;
pub(super) mod stack_removed_before_deploy;
pub(super) mod stateful_short_grace;
pub(super) mod stop_first_gap;
pub(super) mod stop_grace_over_minute;
pub(super) mod update_monitor_too_short;
pub(super) mod update_no_failure_action;
pub(super) mod update_parallelism_all;
