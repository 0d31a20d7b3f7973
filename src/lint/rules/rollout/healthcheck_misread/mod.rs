//! Detects a health check that Docker will reject, skip, or run differently than you intended.
//!
//! ## Why
//!
//! A small mistake in `test` can make a health check always fail, so that Swarm keeps replacing the task. It can also
//! keep the check from running, so that Swarm considers a broken task healthy.
//!
//! ## Example
//!
//! A string always runs in a shell. This one starts with `CMD`, so the shell looks for a program with that name.
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: example/shop:4.2
//!     healthcheck:
//!       test: CMD curl -f http://localhost/
//! ```
//!
//! A list must start with `CMD` or `CMD-SHELL`. Otherwise, Docker never runs the check.
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.27
//!     healthcheck:
//!       test: [curl, -f, "http://localhost/"]
//! ```
//!
//! `[CMD]` without a command crashes the node's Docker daemon at the first check.
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.27
//!     healthcheck:
//!       test: [CMD]
//! ```
//!
//! A service's name only leads to tasks that are already healthy, so a new task can't reach itself by that name.
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: example/shop:4.2
//!     healthcheck:
//!       test: [CMD, curl, -f, "http://web:8080/"]
//! ```
//!
//! Docker rejects a check that is disabled but also has a `test`.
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
//! Swarm rejects durations below 1ms. This interval is 30 microseconds instead of 30 seconds.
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
//! If you write `test` as a string, leave out `CMD`. Give durations a unit such as `s`.
//!
//! ```yaml good
//! services:
//!   web:
//!     image: example/shop:4.2
//!     healthcheck:
//!       test: curl -f http://localhost/
//! ```
//!
//! If you write `test` as a list, start it with `CMD`, followed by the program and one item for each argument. In
//! either form, connect to `localhost` instead of the service's name.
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
//! ## Details
//!
//! The rule also reports these mistakes:
//!
//! - A list that starts with `CMD` uses shell syntax such as `||` or `>`, although it runs without a shell.
//! - A list that starts with `CMD-SHELL` has several more items, although the shell only runs the first of them.
//! - The test is `[CMD-SHELL]` on its own, or the string `NONE`. Both always fail.
//! - The health checks of several services call each other, so none can become healthy once all of them are down.
//! - A Kafka broker or Connect worker needs its own service name to pass its health check, including the check that is
//!   built into `cp-kafka-connect`. Set `hostname` to that name, so that the container can resolve it without Swarm.
//! - Several Kafka controllers have health checks that need a quorum. They can't find each other until those checks pass,
//!   so check only the controller's own port.
//! - The check reads a variable such as `MARIADB_PASSWORD`, but the service only sets `MARIADB_PASSWORD_FILE`. Health
//!   checks don't see the variables that the entrypoint loads, so read the file in the check too.
//!
//! ## Source
//!
//! Docker CLI 28.2.2, `transformHealthCheckTest`: a string becomes `CMD-SHELL` and the string.
//! Docker Engine, `getProbe` and `cmdProbe` in `daemon/health.go`: `/bin/sh -c` and the items after
//! `CMD-SHELL`; measured with 20.10.24: `panic: runtime error: slice bounds out of range`. `Start`
//! in `daemon/cluster/executor/container/controller.go`: the names of a task are announced when it
//! is healthy; moby#35451 and moby#36737. SwarmKit, `manager/controlapi/service.go`. Reported in
//! docker/compose#4424, bitnami/containers#50306 and confluentinc/kafka-images#50.

mod kafka;
mod kind;
mod names;
mod refused;
mod shell;
mod test;
mod variables;

use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Rule, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "healthcheck-misread",
    summary: "health check does not work",
    group: Group::Rollout,
    severity: Severity::Error,
    impact: RuleImpact::StopsTasks,
    check: Check::Several(&[
        Check::Service(test::check),
        Check::Service(kind::check),
        Check::Service(variables::check),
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
    ..Rule::DEFAULT
};
