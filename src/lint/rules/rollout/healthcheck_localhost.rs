//! Detects a health check that connects to a loopback address on which the server doesn't listen.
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
//! ## Details
//!
//! The rule also reports a standalone Next.js server without a `HOSTNAME` variable. That server listens on the address
//! in `HOSTNAME`, which Docker sets to the container's name, so neither `localhost` nor `127.0.0.1` reaches it. Set
//! `HOSTNAME` to `0.0.0.0` under `environment`, or with `ENV` in the Dockerfile.
//!
//! ## Source
//!
//! Reported in wallabag/docker#407 and dsgnr/portchecker.io#362. Programs in Go and Java also accept
//! IPv6 when they listen on `0.0.0.0`. For Next.js, see supabase/supabase#19906.

use swarm_plan_core::image;
use swarm_plan_core::image::facts::ImageConfig;
use swarm_plan_core::image::program::Role;
use swarm_plan_core::shell::program_name;
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::field::FieldValue;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::built_start::start_items;
use crate::behavior::services;
use crate::rules::framework::assumption::Assumption;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact, RuleTag};
use crate::rules::shared::health::{HealthCommand, health_calls};

pub(crate) const RULE: Rule = Rule {
    id: "healthcheck-localhost",
    summary: "server does not listen on the address of its health check",
    group: Group::Rollout,
    severity: Severity::Warning,
    impact: RuleImpact::StopsTasks,
    check: Check::Service(check),
    can_be_info: true,
    tags: &[RuleTag::NeedsRegistry],
    ..Rule::DEFAULT
};

fn check(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    let Some(command) = HealthCommand::for_service(service, stack) else { return };
    match next_server_on_hostname(service, stack) {
        Some(assumption) => check_next_server(&command, assumption, context),
        None => check_ipv6(service, &command, stack, context),
    }
}

/// Returns how sure it is that a service runs the standalone server of Next.js, and that nothing replaces the
/// `HOSTNAME` that Docker sets. That server listens only on the address in `HOSTNAME`, so a health check on `localhost`
/// can't reach it.
///
/// Returns `None` for another program, or if anything in sight may set the variable.
fn next_server_on_hostname(service: &Named<Service>, stack: &Stack) -> Option<Assumption> {
    // Without a Dockerfile in the repository, only the stack file's command and variables are known.
    let unread = ImageConfig::default();
    let dockerfile = stack.images.dockerfile(service);
    let config = dockerfile.unwrap_or(&unread);

    let line = start_items(service, config).join(" ");
    let programs: Vec<_> = line.split_whitespace().map(program_name).collect();
    // `server.js` is a common name, so the Dockerfile or the path has to show that it is that of Next.js.
    let runs_server = programs.iter().any(|it| matches!(*it, "server" | "server.js"))
        && (config.has_next_server || line.contains(".next/standalone"));

    // A start script, whose content we don't see, can set the variable. So can the command, the Dockerfile and the
    // stack file. Docker takes its own value from `hostname`, so `hostname: 0.0.0.0` has the same effect.
    let has_script = programs.iter().any(|it| it.contains(".sh") || it.contains("entrypoint"));
    let may_set_variable = line.contains("HOSTNAME")
        || config.environment.contains_key("HOSTNAME")
        || service.environment.iter().any(|it| it.name.value == "HOSTNAME")
        || services::has_unknown_variable(service)
        || FieldValue::of(&service.hostname).may_be(|it| it == "0.0.0.0" || it == "localhost");
    if !runs_server || has_script || may_set_variable {
        return None;
    }

    // The base image, whose Dockerfile we don't have, could set it too. That is unlikely for a plain one such as `node`
    // (`Likely`, a warning), and unknown for any other (`Possible`, info).
    let base = match dockerfile {
        Some(dockerfile) => dockerfile.base.as_deref(),
        None => services::resolved_image_text(service).map(|it| it.value.as_str()),
    };
    let base = base.map_or_default(image::image_repository_name);
    let is_plain = base.contains("distroless")
        || matches!(program_name(base), "alpine" | "bun" | "debian" | "node" | "ubuntu");
    Some(if is_plain { Assumption::Likely } else { Assumption::Possible })
}

/// Reports a health check that connects to a loopback address. The caller has found that the service runs the
/// standalone server of Next.js, which doesn't listen there, and `assumption` says how sure that is.
fn check_next_server(command: &HealthCommand, assumption: Assumption, context: &mut RuleContext) {
    // The address is often inside JavaScript, as in `node -e "fetch('http://localhost:3000')"`.
    let loopback = ["localhost", "127.0.0.1", "0.0.0.0", "[::1]"]
        .into_iter()
        .find(|it| command.line.contains(it));
    let Some(host) = loopback else { return };
    // The check can still pass if it has a fallback, or if it also uses `HOSTNAME`, on which the server listens.
    if command.has_alternative() || command.line.contains("HOSTNAME") {
        return;
    }

    // The advised `0.0.0.0` accepts only IPv4.
    let may_use_ipv6 = matches!(host, "localhost" | "[::1]");
    let second_step = if may_use_ipv6 { "; use `127.0.0.1` in the health check" } else { "" };
    let place = command.known_place_of(host, context);
    context
        .draft()
        .assuming(assumption)
        .report(place, format!("the health check connects to `{host}`, but Next.js does not listen there"))
        .note("Its standalone server listens on `HOSTNAME`, which Docker sets to the name of the container.")
        .help(format!("add `HOSTNAME: 0.0.0.0` under `environment`{second_step}"));
}

/// Reports a check with BusyBox's `wget` that uses `localhost` for a server on `0.0.0.0`.
///
/// That `wget`, which Alpine images have, connects to `::1`, whereas `0.0.0.0` only accepts IPv4.
fn check_ipv6(
    service: &Named<Service>,
    command: &HealthCommand,
    stack: &Stack,
    context: &mut RuleContext,
) {
    let requests_host = |host: &str| health_calls(service, context).any(|it| it.host == host);
    // A check that also runs `curl`, or also requests `127.0.0.1`, can pass that way.
    let has_alternative = command.runs("curl") || requests_host("127.0.0.1");
    if !command.runs("wget") || has_alternative || !requests_host("localhost") {
        return;
    }

    // For a custom image, the base image tells which `wget` and which runtime it has.
    let base = stack.images.config(service).and_then(|it| it.base.as_deref());
    let Some(image_name) =
        base.or(services::resolved_image_text(service).map(|it| it.value.as_str()))
    else {
        return;
    };
    let is_alpine = image::tag(image_name).is_some_and(|it| it.contains("alpine"));
    // Programs in Go or Java accept IPv6 on `0.0.0.0` too. So skip a known image, unless its runtime is known to accept
    // only IPv4 (`Ipv4Runtime`).
    let is_other_program =
        || image::recognize_image(image_name).is_some_and(|it| !it.program().is(Role::Ipv4Runtime));
    if !is_alpine || is_other_program() {
        return;
    }

    // The sign that the server listens on `0.0.0.0` is that address in a variable or the command, either in the stack
    // file or in the Dockerfile.
    let values = service.environment.iter().filter_map(|it| it.value.as_ref());
    let mut texts = values.chain(service.command.iter().chain(&service.entrypoint).flatten());
    let address = texts.find(|it| has_any_address(&it.value));
    if address.is_none() && !inherits_any_address(service, stack) {
        return;
    }

    // A custom image can contain GNU wget, or a server that also accepts IPv6.
    let may_connect = base.is_some() || !image::has_role(image_name, Role::Ipv4Runtime);
    let place = command.known_place_of("localhost", context);
    let finding = context.draft().assuming_if(may_connect, Assumption::Possible).report(
        place,
        "`wget` connects to `localhost` over IPv6, but the server listens only on IPv4",
    );
    match address {
        Some(address) => finding.related(address.span(), "the address of the server"),
        None => finding.note("The Dockerfile sets the address of the server to `0.0.0.0`."),
    };
    finding.help("use `127.0.0.1` instead of `localhost` in the health check");
}

/// Whether the Dockerfile has `0.0.0.0` in a variable or a command that the stack file doesn't replace.
fn inherits_any_address(service: &Named<Service>, stack: &Stack) -> bool {
    let Some(dockerfile) = stack.images.dockerfile(service) else { return false };
    let is_replaced = |name: &str| service.environment.iter().any(|it| it.name.value == name);
    let mut variables = dockerfile.environment.iter();

    variables
        .any(|(name, value)| value.as_deref().is_some_and(has_any_address) && !is_replaced(name))
        || start_items(service, dockerfile).into_iter().any(has_any_address)
}

/// Whether a text has the address `0.0.0.0`, which means all IPv4 addresses.
fn has_any_address(text: &str) -> bool {
    text.split(|c: char| !c.is_ascii_digit() && !"./".contains(c))
        .any(|it| it.trim_start_matches('/') == "0.0.0.0")
}
