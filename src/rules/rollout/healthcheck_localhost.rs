//! Detects a health check that connects over IPv6 to a server that only listens on IPv4.
//!
//! ## Why
//!
//! In Alpine images, `localhost` resolves to the IPv6 address `::1` first, and BusyBox's `wget` doesn't fall back
//! to IPv4. A server that listens on `0.0.0.0` refuses the connection, so every check fails and Swarm keeps
//! replacing the task.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: node:24-alpine
//!     command: [node, /srv/server.js]
//!     environment: {HOST: 0.0.0.0}
//!     healthcheck:
//!       test: [CMD, wget, -q, --spider, "http://localhost:3000/"]
//! ```
//!
//! ## Fix
//!
//! Use `127.0.0.1` instead of `localhost`:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: node:24-alpine
//!     command: [node, /srv/server.js]
//!     environment: {HOST: 0.0.0.0}
//!     healthcheck:
//!       test: [CMD, wget, -q, --spider, "http://127.0.0.1:3000/"]
//! ```
//!
//! ## Source
//!
//! Reported in wallabag/docker#407 and dsgnr/portchecker.io#362. Programs in Go and Java also accept
//! IPv6 when they listen on `0.0.0.0`.

use swarm_plan_core::image;
use swarm_plan_core::image::program::Role;
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::{Service, Stack};

use crate::models::services;
use crate::rules::framework::assumption::Assumption;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Findings, Group, Rule, RuleImpact};
use crate::rules::shared::health::{HealthCommand, health_calls};

pub(crate) const RULE: Rule = Rule {
    id: "healthcheck-localhost",
    summary: "health check uses IPv6, but the server listens on IPv4",
    group: Group::Rollout,
    severity: Severity::Warning,
    impact: RuleImpact::StopsTasks,
    check: Check::Service(check),
    can_be_info: true,
    needs_registry: true,
    ..Rule::DEFAULT
};

fn check(service: &Named<Service>, stack: &Stack, found: &mut Findings) {
    let Some(command) = HealthCommand::for_service(service, stack) else { return };
    let asks = |host: &str| health_calls(service, found).any(|it| it.host == host);
    let has_alternative = command.runs("curl") || asks("127.0.0.1");
    if !command.runs("wget") || has_alternative || !asks("localhost") {
        return;
    }

    let base = stack.images.config(service).and_then(|it| it.base.as_deref());
    let Some(name) = base.or(services::image(service).map(|it| it.value.as_str())) else { return };
    let is_alpine = image::tag(name).is_some_and(|it| it.contains("alpine"));
    let is_other_program =
        || image::known(name).is_some_and(|it| !it.program().is(Role::Ipv4Runtime));
    if !is_alpine || is_other_program() {
        return;
    }

    let values = service.environment.iter().filter_map(|it| it.value.as_ref());
    let mut texts = values.chain(service.command.iter().chain(&service.entrypoint).flatten());
    let Some(address) = texts.find(|it| has_any_address(&it.value)) else { return };

    // A custom image can contain GNU wget, or a server that also accepts IPv6.
    let may_connect = base.is_some() || !image::has_role(name, Role::Ipv4Runtime);
    let finding = found.draft().assuming_if(may_connect, Assumption::Possible).report(
        command.place_of("localhost"),
        "`wget` connects to `localhost` over IPv6, but the server listens only on IPv4",
    );
    finding.related(address.span(), "the address of the server");
    finding.help("use `127.0.0.1` instead of `localhost` in the health check");
}

/// Whether a text has the address `0.0.0.0`, which means all IPv4 addresses.
fn has_any_address(text: &str) -> bool {
    text.split(|c: char| !c.is_ascii_digit() && !"./".contains(c))
        .any(|it| it.trim_start_matches('/') == "0.0.0.0")
}
