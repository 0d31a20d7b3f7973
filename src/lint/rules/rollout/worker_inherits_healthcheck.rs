//! Detects a queue worker that keeps the health check of its image's web server.
//!
//! ## Why
//!
//! One image often serves as both a web server and a worker. Its `HEALTHCHECK` requests the server's port, on which the
//! worker never listens. Compose only marks such a container as unhealthy, but Swarm kills the task and starts another,
//! again and again.
//!
//! ## Example
//!
//! ```text Dockerfile
//! FROM python:3.13
//! HEALTHCHECK CMD curl -f http://127.0.0.1:8000/ready
//! CMD ["gunicorn", "--bind", "0.0.0.0:8000", "shop.wsgi"]
//! ```
//!
//! ```yaml bad also key-ignored
//! services:
//!   worker:
//!     image: example/shop:4.2
//!     build: .
//!     command: celery -A shop worker
//! ```
//!
//! ## Fix
//!
//! Give the worker a check of its own, or turn the check off with `healthcheck: {disable: true}`:
//!
//! ```yaml good
//! services:
//!   worker:
//!     image: example/shop:4.2
//!     build: .
//!     command: celery -A shop worker
//!     healthcheck:
//!       test: celery -A shop inspect ping
//! ```
//!
//! ## Details
//!
//! The rule knows the workers of Celery, Laravel, Symfony, Sidekiq, Resque, Delayed Job, RQ, Dramatiq, Huey, Django Q and
//! arq. It reads the stage of the Dockerfile that `build` or a script builds, and skips a service that has a
//! `healthcheck` key. It also skips an entrypoint that it can't read, or that might start a server beside the worker.
//! Dramatiq can answer a check on the port of its metrics.
//!
//! The worker can also be the `CMD` of its own stage, as after `FROM web AS worker`. If the same stage has the
//! `HEALTHCHECK`, the rule assumes that the check was written for the worker.
//!
//! ## Source
//!
//! The Dockerfile reference, `HEALTHCHECK`. Moby's `daemon/cluster/executor/container/controller.go` shuts down an
//! unhealthy container.

use swarm_plan_core::shell::CommandLine;
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::{Service, Stack};
use swarm_plan_core::swarm::lifetime::ends_with_queue_worker;

use crate::behavior::built_start::BuiltStart;
use crate::behavior::services::{backticked_name, command_line, known_replica_count};
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact};
use crate::rules::shared::health::{HealthCommand, health_calls};

pub(crate) const RULE: Rule = Rule {
    id: "worker-inherits-healthcheck",
    summary: "worker has the health check of a web server",
    group: Group::Rollout,
    severity: Severity::Warning,
    impact: RuleImpact::StopsTasks,
    check: Check::Service(check),
    ..Rule::DEFAULT
};

/// Words with which a script leaves a server running while it goes on.
const DAEMONS: [&str; 11] = [
    "--daemon",
    "--daemonize",
    "-D",
    "apache2ctl",
    "apachectl",
    "nginx",
    "pm2",
    "s6-svscan",
    "service",
    "start-stop-daemon",
    "supervisord",
];

/// Reports a queue worker, such as `command: celery worker`, that inherits the `HEALTHCHECK` of its image's web server.
/// The check requests a port on which the worker doesn't listen.
fn check(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    // Assume that a `healthcheck` key was written for the worker. Without replicas, no task can fail a check.
    if service.healthcheck.is_some() || known_replica_count(service) == Some(0) {
        return;
    }
    let Some(start) = BuiltStart::of(service, stack).filter(replaces_server_with_worker) else {
        return;
    };

    // A check such as `curl localhost:8000 || true` passes without a server.
    let needs_answer =
        HealthCommand::for_service(service, stack).is_some_and(|it| !it.has_alternative());
    let request = health_calls(service, context).find(|it| it.is_loopback());
    // A variable such as `HEALTH_PORT` suggests that the worker answers the check itself.
    let Some(request) = request.filter(|_| needs_answer && !may_answer_probes(service)) else {
        return;
    };

    // A Dramatiq worker does listen on the port of its metrics, where it answers any path.
    if start.mentions(&["dramatiq"]) && may_be_dramatiq_port(request.port, service) {
        return;
    }

    let port = request.port.map_or_else(|| "a port".to_owned(), |it| format!("port {it}"));
    let message = format!(
        "the health check of the image needs {port}, on which the worker {} does not listen",
        backticked_name(service)
    );
    let place = command_line(service).next().unwrap_or(&service.name).place;
    context.report_known_part(place, message).note("Swarm will kill each task as unhealthy.").help(
        Help::from("give it a `healthcheck` of its own")
            .or("turn the check off with `healthcheck: {disable: true}`"),
    );
}

/// Whether the container runs nothing but a worker, although its health check was made for another command.
fn replaces_server_with_worker(start: &BuiltStart) -> bool {
    let image = start.dockerfile;
    let usual: Vec<_> = image.entrypoint.iter().chain(&image.command).map(String::as_str).collect();
    let is_check_for_worker =
        !image.starts_in_later_stage && ends_with_queue_worker(&CommandLine::of(&usual));

    ends_with_queue_worker(&start.line)
        && !is_check_for_worker
        && !start.has_background_command()
        && !start.mentions(&DAEMONS)
}

/// Whether Dramatiq might serve its metrics on a `port`, where it answers any path.
fn may_be_dramatiq_port(port: Option<u16>, service: &Service) -> bool {
    const DEFAULT_PORT: u16 = 9191;
    port == Some(DEFAULT_PORT)
        || service.environment.iter().any(|it| it.name.value == "dramatiq_prom_port")
}

/// Whether a variable such as `HEALTH_PORT` suggests that the worker has a server for its health check.
fn may_answer_probes(service: &Service) -> bool {
    let is_about_probe =
        |name: &str| ["ALIVE", "HEALTH", "PROBE"].iter().any(|it| name.contains(it));
    service.environment.iter().any(|it| is_about_probe(&it.name))
}
