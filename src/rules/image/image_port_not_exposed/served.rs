//! A route, a call or a published port goes to a port that a known program does not serve.

use swarm_plan_core::image::Known;
use swarm_plan_core::image::program::{Program, Protocol};
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::field::known_items;
use swarm_plan_core::stack::model::text;
use swarm_plan_core::stack::{Service, Stack};

use crate::models::services::{known, named};
use crate::models::traefik::{Section, proxy_of, table};
use crate::rules::advice::for_call;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::Findings;
use crate::rules::image::image_port_not_exposed::routed_ports;
use crate::rules::shared::built::is_built;
use crate::rules::shared::listening::{lacks_port, may_name_port, may_use_tls};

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
    let name = named(service);
    let routed = routed_ports(service, stack);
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
        let name = named(server);
        let program = known.program();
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
        finding.related(server.name.span(), "the other service").help(for_call(call, stack, help));
        // The deploy can replace the default of a variable.
        if !call.place.is_interpolated() {
            finding.at_least(Severity::Warning);
        }
    }
}

/// Reports a route or a published port for a dashboard which Traefik does not serve on that port.
pub(super) fn check_dashboard(service: &Named<Service>, stack: &Stack, found: &mut Findings) {
    let Some(proxy) = proxy_of(service, stack).filter(|it| !it.is_open) else { return };
    let points = proxy.entry_points();
    let is_closed =
        |port| points.iter().all(|it| it.address.is_some_and(|it| u32::from(it.port) != port));
    let view = table(stack).view_of(&service.name);
    let routers = view
        .iter()
        .filter_map(|it| it.entry(&service.name))
        .flat_map(|it| it.definitions(Section::Routers));
    let parts = routers.filter(|it| !it.object.is_open).filter_map(|it| Some(view?.parts(it)));
    let parts = parts.filter(|it| it.unknown.is_empty() || it.known[0].object.node.has("tls"));
    let parts = parts
        .filter(|it| !it.middlewares().any(|it| it.is("redirectscheme") || it.is("redirectregex")));
    let own = parts.flat_map(|it| it.known).filter(|it| {
        it.entry.is_some_and(|it| it.stack.is_none() && it.service == service.name.value)
    });
    let mut targets = own.filter_map(|it| it.object.node.get("loadbalancer.server.port"));
    if let Some(port) =
        targets.find(|it| it.written().parse() == Ok(DASHBOARD) && is_closed(DASHBOARD))
    {
        found
            .report(
                port.value_at.place,
                format!("the router leads to port {DASHBOARD}, on which Traefik does not listen"),
            )
            .help("for the dashboard, set the `service` of the router to `api@internal`")
            .at_least(Severity::Warning);
    }
    let mut targets = known_items(service.ports.iter().flat_map(|it| &it.target));
    let Some(target) = targets.find(|it| it.value == DASHBOARD) else { return };
    if proxy.options.has("api") && is_closed(DASHBOARD) {
        found
            .report(
                target.place,
                format!("Traefik does not serve its dashboard on port {DASHBOARD}"),
            )
            .note(format!(
                "It does so only with {}, which has no login.",
                proxy.form.name("api.insecure")
            ))
            .help("use a router for `api@internal` with a login instead of this port")
            .at_least(Severity::Warning);
    }
}
