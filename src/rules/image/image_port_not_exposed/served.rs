//! A route, a call or a published port goes to a port that a known program does not serve.

use swarm_plan_core::image::Known;
use swarm_plan_core::image::program::{Program, Protocol};
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::field::{has_unknown, known_items};
use swarm_plan_core::stack::model::text;
use swarm_plan_core::stack::{Service, Stack};

use crate::rules::built::is_built;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::Findings;
use crate::rules::image::image_port_not_exposed::routed_ports;
use crate::rules::listening::{has_number, lacks_port, may_name_port, may_use_tls};
use crate::rules::services::{command_line, has_unknown_variable, known, named};
use crate::rules::traefik::{has_settings_elsewhere, options, version};

/// The port on which Traefik serves its dashboard with `api.insecure`.
const DASHBOARD: u32 = 8080;

/// Returns the program of a service if it runs a public image.
fn stock<'a>(service: &'a Service, stack: &Stack) -> Option<Known<'a>> {
    known(service)
        .filter(|it| !it.is_copy() && !it.program().ports.is_empty() && !is_built(service, stack))
}

fn advice(program: &Program) -> String {
    let usual = program.ports.first().map_or(0, |it| it.number);
    format!("use the port on which the program listens inside its container, by default {usual}")
}

/// Checks the routes and the published ports of a service.
pub(super) fn check_own(service: &Named<Service>, stack: &Stack, found: &mut Findings) {
    let Some(program) = stock(service, stack).map(|it| it.program()) else { return };
    let (name, routed) = (named(service), routed_ports(service));
    for (label, port) in routed.iter().filter(|it| lacks_port(service, program, it.1)) {
        found
            .report(*label, format!("Traefik uses port {port}, on which {name} does not listen"))
            .help(advice(program))
            .at_least(Severity::Warning);
    }
    // A spare port does no harm if another one works.
    let over_tcp = service.ports.iter().filter(|it| text(it.protocol.as_ref()) != "udp");
    let targets: Vec<_> = over_tcp.filter_map(|it| it.target.as_ref()).collect();
    let is_dead = routed.is_empty()
        && targets.iter().all(|it| !it.place.is_unset() && lacks_port(service, program, it.value));
    if let Some(target) = targets.first().filter(|_| is_dead) {
        let port = target.value;
        found
            .report(
                target.place,
                format!("the published port leads to port {port}, on which {name} does not listen"),
            )
            .help(advice(program))
            .at_least(Severity::Warning);
    }
}

/// Checks the calls of a service to others.
pub(super) fn check_calls(service: &Named<Service>, stack: &Stack, found: &mut Findings) {
    for call in found.calls_of(service).iter().filter(|it| it.is_connection()) {
        let target = call.target().filter(|it| it.others.is_empty() && !it.is_in_other_stack);
        let Some(server) = target.and_then(|it| stack.service(&it.service.service)) else {
            continue;
        };
        let (Some(port), Some(known)) = (call.port.map(u32::from), stock(server, stack)) else {
            continue;
        };
        let (name, program) = (named(server), known.program());
        let is_default = !may_name_port(server, port);
        let (message, help) = match (call.scheme.as_str(), program.protocol(port)) {
            ("http", Some(Protocol::Https)) if is_default => {
                (format!("port {port} of {name} speaks only TLS"), "use `https://`".to_owned())
            }
            ("https", Some(Protocol::Http)) if is_default && !may_use_tls(server, program) => {
                (format!("port {port} of {name} speaks plain HTTP"), "use `http://`".to_owned())
            }
            _ if lacks_port(server, program, port) => {
                (format!("{name} does not listen on port {port}"), advice(program))
            }
            _ => continue,
        };
        let finding = found.report_call(call, message);
        finding.related(server.name.span(), "the other service").help(help);
        // The deploy can replace the default of a variable.
        if !call.place.is_interpolated() {
            finding.at_least(Severity::Warning);
        }
    }
}

/// Reports a port that is published for a dashboard which Traefik does not serve on it.
pub(super) fn check_dashboard(service: &Named<Service>, _: &Stack, found: &mut Findings) {
    let mut targets = known_items(service.ports.iter().flat_map(|it| &it.target));
    let Some(target) = targets.find(|it| it.value == DASHBOARD) else { return };
    if version(service).is_none_or(|it| it < 2)
        || has_settings_elsewhere(service)
        || has_unknown(command_line(service))
        || has_unknown_variable(service)
        || has_unknown(service.environment.iter().flat_map(|it| &it.value))
    {
        return;
    }
    let opens = |option: &str| {
        has_number(option, DASHBOARD)
            || ["api.insecure", "metrics.prometheus", "ping", "providers.rest"]
                .iter()
                .any(|it| option.starts_with(it))
    };
    let is_api = |option: &str| {
        matches!(option, "api" | "api=true" | "api.dashboard" | "api.dashboard=true")
    };
    if options(service).any(|it| is_api(&it.0)) && !options(service).any(|it| opens(&it.0)) {
        found
            .report(
                target.place,
                format!("Traefik does not serve its dashboard on port {DASHBOARD}"),
            )
            .note("It does so only with `--api.insecure`, which has no login.")
            .help("remove the port, and reach the dashboard through a router for `api@internal`")
            .at_least(Severity::Warning);
    }
}
