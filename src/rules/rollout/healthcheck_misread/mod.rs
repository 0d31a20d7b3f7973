//! Health check does not work.
//!
//! ## Why
//!
//! Docker reads a health check in ways that are easy to miss:
//!
//! - A string always runs in a shell, and the shell has no program `CMD`.
//! - After `CMD`, each item of the list is one word. No shell reads `||` or `>`.
//! - After `CMD-SHELL`, the shell runs only the next item.
//! - A list that starts with neither `CMD` nor `CMD-SHELL` never runs. Swarm treats each task as
//!   healthy as soon as its process starts.
//! - `[CMD]` alone crashes the Docker daemon of the node at the first check. `[CMD-SHELL]` alone,
//!   or the string `NONE`, always fails.
//! - Other tasks can find a task by name only after its health check passes. A check that uses the
//!   name of its own service therefore always fails. Checks of several services that call each
//!   other fail too, once all of these services are down.
//! - Docker refuses a check that has both `disable: true` and a `test`, and Swarm refuses times
//!   shorter than 1ms.
//!
//! If a check always fails, Swarm stops the task and starts a new one, again and again.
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
//! Write a string without `CMD`, or a list with one item for each word. Use `localhost`, and check
//! only whether this one process answers:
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
//! To turn off the check of the image:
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
