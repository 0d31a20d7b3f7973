//! Detects a Traefik health check that will always fail because `ping` isn't enabled.
//!
//! ## Why
//!
//! Traefik only serves `/ping` if you enable the `ping` option. Without it, the health check never passes, so Swarm
//! keeps replacing the task.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   proxy:
//!     image: traefik:v3.7
//!     command: ["--entrypoints.web.address=:80"]
//!     healthcheck: {test: [CMD, traefik, healthcheck], interval: 5s}
//! ```
//!
//! ## Fix
//!
//! Add `--ping` to both the service's command and the health check. `traefik healthcheck` runs as a separate
//! process, which reads `traefik.yml` and environment variables but can't see the service's flags:
//!
//! ```yaml good
//! services:
//!   proxy:
//!     image: traefik:v3.7
//!     command: ["--entrypoints.web.address=:80", --ping]
//!     healthcheck: {test: [CMD, traefik, healthcheck, --ping], interval: 5s}
//! ```
//!
//! ## Source
//!
//! Measured with Traefik 2.11.2 and 3.7.1.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::services::has_unknown_variable;
use crate::behavior::traefik::{OptionsSyntax, proxy_of};
use crate::rules::framework::assumption::Assumption;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Absence, Check, Group, Rule, RuleContext, RuleImpact};
use crate::rules::shared::health::{HealthCommand, health_calls};

pub(crate) const RULE: Rule = Rule {
    id: "traefik-without-ping",
    summary: "health check of Traefik needs the option `ping`",
    group: Group::Network,
    severity: Severity::Error,
    impact: RuleImpact::StopsTasks,
    check: Check::Service(check),
    absence: Absence::Specific,
    ..Rule::DEFAULT
};

/// The port of the entry point that Traefik opens for its own pages.
const OWN_PORT: u16 = 8080;

/// Reports a health check of Traefik that needs `/ping`, if the server or the check itself lacks that option.
fn check(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    // Options that we couldn't read (`is_open`) may turn `ping` on. If Traefik doesn't start, its health check doesn't
    // matter.
    let Some(proxy) = proxy_of(service, stack).filter(|it| !it.is_open && it.starts()) else {
        return;
    };
    let Some(command) = HealthCommand::for_service(service, stack) else { return };
    // A check with a fallback such as `|| true` can pass anyway, and a shell variable hides what it requests.
    if command.has_alternative() || command.line.contains('$') {
        return;
    }

    // Two kinds of check need `ping`: `traefik healthcheck`, and a request such as `wget localhost:8080/ping`.
    let is_built_in = command.program() == Some("traefik") && command.runs("healthcheck");
    let call = health_calls(service, context).find(|it| it.is_loopback());
    let requests_ping = call.is_some() && command.words().any(|it| it.ends_with("/ping"));
    let needs_ping = is_built_in || requests_ping;
    // `traefik healthcheck` is a process of its own. It reads the same file and variables as the server, but not the
    // flags in the service's `command`. So if the options are flags, the check needs its own `--ping`.
    let lacks_flag =
        is_built_in && proxy.form == OptionsSyntax::Flag && !may_get_ping(&command, service);

    let (reason, help) = if needs_ping && !proxy.options.has("ping") {
        let also = if lacks_flag { "; also add `--ping` to the health check" } else { "" };
        (
            "the option `ping` is off",
            format!("configure Traefik with {}{also}", proxy.option("ping", "")),
        )
    } else if lacks_flag {
        (
            "it does not get the flags of the service",
            "add `--ping` after `healthcheck`, with the flags for its entry point".to_owned(),
        )
    } else {
        return;
    };

    // Without `ping`, a request gets a 404 at best. That certainly fails the check only with `wget` on Traefik's own
    // port: `curl` can succeed despite a 404, and on another port, a router may answer `/ping`.
    let fails_with_404 =
        command.program() == Some("wget") && call.is_some_and(|it| it.port == Some(OWN_PORT));
    let is_certain = is_built_in || fails_with_404;
    let place = command.known_place_of(if is_built_in { "healthcheck" } else { "/ping" }, context);
    context
        .draft()
        .assuming_if(!is_certain || !proxy.is_known(), Assumption::Likely)
        .report(place, format!("the Traefik health check will always fail, because {reason}"))
        .help(help);
}

/// Whether `traefik healthcheck` may get the option `ping` from a flag of its own, a file or a variable.
fn may_get_ping(command: &HealthCommand, service: &Service) -> bool {
    let has_flag = |name: &str| {
        let mut flags = command.words().filter(|it| it.starts_with('-'));
        flags.any(|it| it.trim_start_matches('-').to_ascii_lowercase().starts_with(name))
    };
    let has_variable = has_unknown_variable(service)
        || service.environment.iter().any(|it| it.name.starts_with("TRAEFIK_PING"));
    has_flag("ping") || has_flag("configfile") || has_variable
}
