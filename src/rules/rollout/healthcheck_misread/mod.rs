//! Detects a health check that Docker will reject, skip, or run differently than you intended.
//!
//! ## Why
//!
//! If a health check always fails, Swarm keeps replacing the task. If it never runs, Swarm considers each task
//! healthy as soon as its process starts. These are the common causes:
//!
//! - A string always runs in a shell. If it starts with `CMD`, the shell looks for a program with that name.
//! - A list that starts with `CMD` runs without a shell. Each item is one argument, and `||` and `>` don't work.
//! - In a list that starts with `CMD-SHELL`, the shell only runs the next item.
//! - A list that starts with neither `CMD` nor `CMD-SHELL` never runs.
//! - `[CMD]` on its own crashes the node's Docker daemon at the first check. `[CMD-SHELL]` on its own and the
//!   string `NONE` always fail.
//! - A service's name only leads to tasks that are already healthy, so a check can't reach its own task by that
//!   name. Services whose checks call each other also fail once all of them are down.
//! - Docker rejects a check that has both `disable: true` and a `test`, and Swarm rejects durations below 1ms.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: example/shop:4.2
//!     healthcheck:
//!       test: CMD curl -f http://localhost/
//! ```
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.27
//!     healthcheck:
//!       test: [curl, -f, "http://localhost/"]
//! ```
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.27
//!     healthcheck:
//!       test: [CMD]
//! ```
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: example/shop:4.2
//!     healthcheck:
//!       test: [CMD, curl, -f, "http://web:8080/"]
//! ```
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.27
//!     healthcheck:
//!       disable: true
//!       test: [CMD, "true"]
//! ```
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.27
//!     healthcheck:
//!       test: "true"
//!       interval: 30us
//! ```
//!
//! ## Fix
//!
//! Write `test` as a string without `CMD`, or as a list with `CMD` followed by one item per argument. Connect to
//! `localhost`, so that you only check this container, and use durations of at least 1ms:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: example/shop:4.2
//!     healthcheck:
//!       test: curl -f http://localhost/
//!       interval: 30s
//! ```
//!
//! ```yaml good
//! services:
//!   web:
//!     image: example/shop:4.2
//!     healthcheck:
//!       test: [CMD, curl, -f, "http://localhost:8080/"]
//! ```
//!
//! To turn off the image's own health check, use `disable: true` without a `test`:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: nginx:1.27
//!     healthcheck:
//!       disable: true
//! ```
//!
//! ## Source
//!
//! Docker CLI 28.2.2, `transformHealthCheckTest`: a string becomes `CMD-SHELL` and the string.
//! Docker Engine, `getProbe` and `cmdProbe` in `daemon/health.go`: `/bin/sh -c` and the items after
//! `CMD-SHELL`; measured with 20.10.24: `panic: runtime error: slice bounds out of range`. `Start`
//! in `daemon/cluster/executor/container/controller.go`: the names of a task are announced when it
//! is healthy; moby#35451 and moby#36737. SwarmKit, `manager/controlapi/service.go`. Reported in
//! docker/compose#4424.

mod kind;
mod names;
mod refused;
mod shell;
mod test;

use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Preset, Rule, Traits};

pub(crate) const RULE: Rule = Rule {
    id: "healthcheck-misread",
    summary: "health check does not work",
    group: Group::Rollout,
    severity: Severity::Error,
    preset: Preset::Default,
    check: Check::Several(&[
        Check::Service(test::check),
        Check::Service(kind::check),
        Check::Stack(names::check),
        Check::Problem(refused::check),
    ]),
    formerly: &[
        "healthcheck-deadlock",
        "healthcheck-disable-and-test",
        "healthcheck-never-runs",
        "healthcheck-timing",
        "healthcheck-without-command",
    ],
    ..Rule::USUAL
};

pub(crate) const TRAITS: Traits = Traits::STOPS_TASKS;
