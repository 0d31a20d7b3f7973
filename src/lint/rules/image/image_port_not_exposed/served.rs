//! A route, a call or a published port goes to a port that a known program does not serve.

use swarm_plan_core::image::RecognizedImage;
use swarm_plan_core::image::program::{Program, Protocol};
use swarm_plan_core::source::{Named, Spanned, ValueLocation};
use swarm_plan_core::stack::field::known_items;
use swarm_plan_core::stack::model::text;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::listening::{
    PortUse, UseKind, ignored_port_variable, lacks_port, may_name_port, published_targets,
    routed_ports,
};
use crate::behavior::message_format::backticked;
use crate::behavior::services::{backticked_name, recognized_image};
use crate::behavior::traefik::{TraefikSection, proxy_of, traefik_routing_table};
use crate::rules::advice::with_file_edit_caveat;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::RuleContext;
use crate::rules::shared::built::is_built;
use crate::rules::shared::listening::may_use_tls;

/// The port on which Traefik serves its dashboard with `api.insecure`.
const DASHBOARD: u32 = 8080;

/// Returns the program of a service if it runs a public image.
fn stock<'a>(service: &'a Service, stack: &Stack) -> Option<RecognizedImage<'a>> {
    recognized_image(service)
        .filter(|it| !it.is_copy() && !it.program().ports.is_empty() && !is_built(service, stack))
}

/// Returns the help for a use of a closed `port` of a server.
fn advice(server: &Service, program: &Program, port: u32) -> String {
    let usual = program.ports.first().map_or(0, |it| it.number);
    let advice = format!(
        "use the port on which the application listens inside its container, by default {usual}"
    );
    let Some(ignored) = ignored_port_variable(server, program, port) else { return advice };
    let own = program.port_variables.iter().flatten().next();
    let own = own.map(|it| format!(", and takes its port from {}", backticked(it)));
    format!("{advice}; the image ignores {}{}", backticked(&ignored.name), own.unwrap_or_default())
}

/// Reports a Traefik label or a published port that leads to a port on which the service's program doesn't listen, such
/// as `80:8081` for `postgres`. That is only known for the public image of a well-known program (`stock`).
pub(super) fn check_own(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    let Some(program) = stock(service, stack).map(|it| it.program()) else { return };
    let name = backticked_name(service);
    let routed = routed_ports(service, stack);
    for PortUse { place: label, port, .. } in
        routed.iter().filter(|it| lacks_port(service, program, it.port))
    {
        context
            .report(*label, format!("Traefik uses port {port}, on which {name} does not listen"))
            .help(advice(service, program, *port))
            .at_least(Severity::Warning);
    }

    // A spare published port does no harm. It is only reported if the service has no Traefik label with a port, and no
    // other published TCP port that may work.
    if routed.is_empty()
        && let Some(target) = dead_target(service, program)
    {
        let port = target.value;
        let message =
            format!("the published port leads to port {port}, on which {name} does not listen");
        context
            .report(target.place, message)
            .help(advice(service, program, port))
            .at_least(Severity::Warning);
    }
}

/// Returns the first published target if the program serves none of them. A spare port does no harm.
fn dead_target<'a>(service: &'a Service, program: &Program) -> Option<&'a Spanned<u32>> {
    let over_tcp = service.ports.iter().filter(|it| text(it.protocol.as_ref()) != "udp");
    let mut targets = over_tcp.filter_map(|it| it.target.as_ref());
    let is_dead =
        targets.clone().all(|it| !it.place.is_unset() && lacks_port(service, program, it.value));
    targets.next().filter(|_| is_dead)
}

/// Whether the checks of this file warn about a use of a server, so that a change needs no second warning.
pub(super) fn warns_of(port_use: &PortUse, server: &Named<Service>, stack: &Stack) -> bool {
    let Some(program) = stock(server, stack).map(|it| it.program()) else { return false };
    let is_checked = match port_use.kind {
        UseKind::Traefik => true,
        UseKind::Call => !port_use.place.is_interpolated(),
        UseKind::Published => {
            routed_ports(server, stack).is_empty() && dead_target(server, program).is_some()
        }
        UseKind::Caddy | UseKind::HealthCheck => false,
    };
    is_checked && lacks_port(server, program, port_use.port)
}

/// Reports calls to a well-known image in this stack that use a port on which it doesn't listen, or the wrong one
/// of `http` and `https`.
pub(super) fn check_calls(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    for call in context.calls_of(service).iter().filter(|it| it.is_connection()) {
        // Only a name that leads to exactly one service of this stack tells which program answers.
        let target = call.target().filter(|it| it.others.is_empty() && !it.is_in_other_stack);
        let Some(server) = target.and_then(|it| stack.service(&it.service.service)) else {
            continue;
        };
        let (Some(port), Some(known)) = (call.port.map(u32::from), stock(server, stack)) else {
            continue;
        };

        let name = backticked_name(server);
        let program = known.program();
        // If the server's settings mention the port, it may be configured for another protocol.
        let has_default_setup = !may_name_port(server, port);
        let (message, help) = match (call.scheme.as_str(), program.protocol(port)) {
            ("http", Some(Protocol::Https)) if has_default_setup => {
                (format!("port {port} of {name} speaks only TLS"), "use `https://`".to_owned())
            }
            ("https", Some(Protocol::Http))
                if has_default_setup && !may_use_tls(server, program) =>
            {
                (format!("port {port} of {name} speaks plain HTTP"), "use `http://`".to_owned())
            }
            _ if lacks_port(server, program, port) => {
                (format!("{name} does not listen on port {port}"), advice(server, program, port))
            }
            _ => continue,
        };

        let finding = context.report_call(call, message);
        finding
            .related(server.name.span(), "the other service")
            .help(with_file_edit_caveat(call, stack, help));
        // An address from a variable stays info, because the deploy can give it another value.
        if call.is_literal {
            finding.at_least(Severity::Warning);
        }
    }
}

/// Reports a route or a published port that leads to port 8080 of a Traefik which doesn't listen there.
///
/// Traefik only opens that port for options such as `api.insecure`. With just `--api`, the dashboard needs a router to
/// `api@internal`. A proxy whose options we couldn't read in full (`is_open`) is skipped.
pub(super) fn check_dashboard(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    let Some(proxy) = proxy_of(service, stack).filter(|it| !it.is_open) else { return };
    let points = proxy.entry_points();
    // An entry point on 8080, or one whose address is unknown, may answer there after all.
    let uses_only_other_ports = points
        .iter()
        .all(|point| point.address.is_some_and(|address| u32::from(address.port) != DASHBOARD));
    if !uses_only_other_ports {
        return;
    }

    if let Some(place) = routed_dashboard_port(service, stack) {
        let message =
            format!("the router leads to port {DASHBOARD}, on which Traefik does not listen");
        context
            .report(place, message)
            .help("for the dashboard, set the `service` of the router to `api@internal`")
            .at_least(Severity::Warning);
    }

    let mut targets = known_items(published_targets(service));
    let Some(target) = targets.find(|it| it.value == DASHBOARD) else { return };
    // Only with `api` is there a dashboard that the published port can be meant for.
    if proxy.options.has("api") {
        let message = format!("Traefik does not serve its dashboard on port {DASHBOARD}");
        context
            .report(target.place, message)
            .note(format!(
                "It does so only with {}, which has no authentication.",
                proxy.form.name("api.insecure")
            ))
            .help("replace this port with a router to `api@internal` that requires authentication")
            .at_least(Severity::Warning);
    }
}

/// Finds a label `loadbalancer.server.port=8080` on Traefik's own `service` to which one of its routers forwards
/// requests. Returns the location of the port.
fn routed_dashboard_port(service: &Named<Service>, stack: &Stack) -> Option<ValueLocation> {
    let view = traefik_routing_table(stack).view_of(&service.name)?;
    let routers = view.entry(&service.name)?.definitions(TraefikSection::Routers);

    // A router that only redirects, as from HTTP to HTTPS, never uses the port. Its `parts` are the router itself,
    // followed by the middlewares and services that it uses.
    let forwarding = routers
        // A label with an unknown name could change the router.
        .filter(|router| !router.object.is_open)
        .map(|router| view.parts(router))
        // A part that is defined elsewhere could be the redirect to HTTPS, unless the router has TLS already.
        .filter(|parts| parts.unknown.is_empty() || parts.known[0].object.node.has("tls"))
        .filter(|parts| {
            !parts.middlewares().any(|kind| kind.is("redirectscheme") || kind.is("redirectregex"))
        });
    // Port 8080 in the labels of another service is a port of that service.
    let own_parts = forwarding.flat_map(|parts| parts.known).filter(|part| {
        part.entry.is_some_and(|entry| entry.stack.is_none() && entry.service == service.name.value)
    });

    own_parts
        .filter_map(|part| part.object.node.get("loadbalancer.server.port"))
        .find(|port| port.written().parse() == Ok(DASHBOARD))
        .map(|port| port.value_at.place)
}
