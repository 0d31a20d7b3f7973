//! Detects an Elasticsearch or OpenSearch service that isn't allowed to lock its memory.
//!
//! ## Why
//!
//! With `bootstrap.memory_lock`, these applications lock their whole heap in memory. A container can only lock a few
//! megabytes, unless the node's Docker daemon has a different default. If the service is part of a cluster, it then
//! exits with "memory locking requested but memory is not locked".
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   search:
//!     image: example/search:8.19
//!     environment:
//!       bootstrap.memory_lock: "true"
//! ```
//!
//! ## Fix
//!
//! Set the `memlock` ulimit to `-1`, which means unlimited:
//!
//! ```yaml good
//! services:
//!   search:
//!     image: example/search:8.19
//!     environment:
//!       bootstrap.memory_lock: "true"
//!     ulimits:
//!       memlock: {soft: -1, hard: -1}
//! ```
//!
//! ## Details
//!
//! If the service isn't part of a cluster, it only logs a warning and starts without locking its memory.
//!
//! ## Source
//!
//! Reported in jakubhajek/elasticsearch-docker-swarm#9 and docker/for-linux#88.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::model::text;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::execution;
use crate::behavior::services::{backticked_name, known_env_value};
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "memory-lock-without-ulimit",
    summary: "Elasticsearch cannot lock its memory",
    group: Group::Resources,
    severity: Severity::Warning,
    impact: RuleImpact::Breaks,
    check: Check::Service(check),
    can_be_info: true,
    ..Rule::DEFAULT
};

/// The variables that turn on the lock.
const VARIABLES: &[&str] = &[
    "bootstrap.memory_lock",
    "ELASTICSEARCH_LOCK_ALL_MEMORY",
    "ES_SETTING_BOOTSTRAP_MEMORY__LOCK",
    "OPENSEARCH_LOCK_ALL_MEMORY",
];

/// The smallest `memlock` limit that can hold a heap, in bytes.
const SMALLEST_HEAP: i64 = 128 << 20;

/// Reports a service that turns on `bootstrap.memory_lock` of Elasticsearch or OpenSearch with a variable or an option,
/// but has no ulimit or capability that lets it lock its heap.
fn check(service: &Named<Service>, _: &Stack, context: &mut RuleContext) {
    let mut values = VARIABLES.iter().filter_map(|it| known_env_value(service, it));
    let words = execution::command_words(service);
    let option = || words.iter().find(|it| it.value.ends_with("bootstrap.memory_lock=true"));
    let Some(setting) = values.find(|it| matches!(&*it.value, "true" | "yes")).or_else(option)
    else {
        return;
    };

    if may_lock_memory(service) {
        return;
    }

    // A member of a cluster exits, but a single node only logs a warning.
    let is_single_node = text(known_env_value(service, "discovery.type")) == "single-node";
    let message = format!(
        "{} cannot lock its memory, because `memlock` is limited",
        backticked_name(service)
    );
    context
        .draft()
        .downgrade_if(is_single_node, Severity::Info)
        .report(setting, message)
        .help("add `memlock: {soft: -1, hard: -1}` under `ulimits`");
}

/// Whether a large or unknown `memlock`, or a capability, lets the service lock its heap.
fn may_lock_memory(service: &Service) -> bool {
    let mut limits =
        service.ulimits.iter().filter(|it| it.name.value.eq_ignore_ascii_case("memlock"));
    let may_have_room = limits.any(|limit| {
        let bytes = if limit.single == 0 { limit.soft } else { limit.single };
        limit.place.is_unset() || !(0..SMALLEST_HEAP).contains(&bytes)
    });
    let has_capability =
        service.cap_add.iter().any(|it| it.value.ends_with("IPC_LOCK") || it.value == "ALL");
    may_have_room || has_capability
}
