//! Rules for memory, CPU and log limits.
//!
//! Each module is one rule, and its header is its page in the manual. Start with a short one, such as
//! `no_cpu_limit`.

pub(super) mod heap_exceeds_limit;
pub(super) mod logging_unbounded;
pub(super) mod memory_limit_too_small;
pub(super) mod memory_lock_without_ulimit;
pub(super) mod no_cpu_limit;
pub(super) mod no_memory_limit;
pub(super) mod no_memory_limits;
pub(super) mod no_memory_reservation;
pub(super) mod no_pids_limit;
pub(super) mod reservation_exceeds_limit;
pub(super) mod ulimit_soft_above_hard;
