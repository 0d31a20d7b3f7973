//! Detects a service that uses `localhost` to connect to another service.
//!
//! ## Why
//!
//! Inside a container, `localhost` refers to the container itself. The connection won't reach the
//! other service, even if that service runs on the same node or publishes its port.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: example/shop:4.2
//!     environment:
//!       REDIS_URL: redis://localhost:6379/0
//!   cache:
//!     image: redis:8.2
//! ```
//!
//! ## Fix
//!
//! Replace `localhost` with the name of the other service:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: example/shop:4.2
//!     environment:
//!       REDIS_URL: redis://cache:6379/0
//!   cache:
//!     image: redis:8.2
//! ```
//!
//! ## Source
//!
//! [Networking overview](https://docs.docker.com/engine/network/).

use swarm_plan_core::image::program::Role::Telemetry;
use swarm_plan_core::image::{Kind, RecognizedImage};
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::calls::{AddressRole, CallSource, HostResolution, ServiceCall};
use crate::behavior::message_format::backticked;
use crate::behavior::services::{
    attached_network_keys, backticked_name, image_basename, recognized_image,
};
use crate::rules::advice::with_file_edit_caveat;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "localhost-for-service",
    summary: "service connects to `localhost` instead of another service",
    group: Group::References,
    severity: Severity::Warning,
    impact: RuleImpact::Breaks,
    check: Check::Service(check),
    ..Rule::DEFAULT
};

/// The schemes of URLs, and their default ports.
const SCHEMES: &[(&str, u16)] =
    &[("amqp", 5672), ("mongodb", 27017), ("mysql", 3306), ("postgres", 5432), ("redis", 6379)];

/// Reports a service that connects to `localhost` for a server that another service of the stack runs, as with
/// `DB_HOST=localhost` next to a `postgres` service. In a container, `localhost` is the container itself.
fn check(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    for call in context.calls_of(service) {
        if !connects_to_itself(call) {
            continue;
        }

        // The port, the scheme or the name of the variable shows which kind of server the call is for.
        let is_server =
            |it: &Service| recognized_image(it).is_some_and(|known| serves(&known, it, call));
        // `localhost` may be intended if the service runs that server itself, or asks for another `network_mode`.
        if is_server(service) || service.network_mode.is_some() {
            continue;
        }
        let Some(server) = stack.services.iter().find(|it| is_server(it)) else { continue };

        let host = backticked(&call.host);
        let name = backticked_name(server);
        let shares_network = attached_network_keys(service)
            .iter()
            .any(|it| attached_network_keys(server).contains(it));
        let connect = if shares_network { "" } else { ", and give both a common network" };
        let help = Help::naming(&host, |it| format!("replace {it} with {name}{connect}"));
        context
            .report_call(
                call,
                format!("{host} is the container of {}, not {name}", backticked_name(service)),
            )
            .related(server.name.span(), "the other service")
            .help(with_file_edit_caveat(call, stack, help));
    }
}

/// Whether the program is certain to connect to its own container through a loopback address.
fn connects_to_itself(call: &ServiceCall) -> bool {
    // Health checks and scripts also ask servers that run in the same container.
    let may_be_meant = call.source.is_health_check() || call.source == CallSource::Script;

    call.is_loopback()
        && call.resolution == HostResolution::Itself
        && call.role == AddressRole::Connect
        && call.is_literal
        && !may_be_meant
}

/// Whether a call to `localhost` is meant for the kind of server that `service` runs, whose image is `known`.
///
/// The port decides, as in `localhost:5432`, or else the scheme, as in `redis://localhost`. With neither, the name of
/// the setting does, as in `REDIS_HOST=localhost`.
fn serves(known: &RecognizedImage, service: &Service, call: &ServiceCall) -> bool {
    let product = known.product;
    let of_scheme = SCHEMES.iter().find(|(scheme, _)| call.scheme.contains(scheme));
    if let Some(port) = call.port.or(of_scheme.map(|(_, port)| *port)) {
        let program = known.program();
        // Assume that nothing else uses the ports of a telemetry collector, so that any of them identifies it.
        let takes_telemetry = program.is(Telemetry) && program.protocol(port.into()).is_some();
        return takes_telemetry || product.ports.contains(&port.into());
    }

    // Another scheme, such as `http`, doesn't show the kind of server. A program without known ports may be no server.
    if !call.scheme.is_empty() || product.ports.is_empty() {
        return false;
    }

    let is_named = |name: &str| call.setting_has(&[&name.to_ascii_uppercase()]);
    let is_sql = product.kind == Kind::Database && product.speaks.contains("SQL");
    is_named(product.speaks)
        || image_basename(service).is_some_and(is_named)
        || (is_sql && matches!(&*call.setting, "DB_HOST" | "DATABASE_HOST"))
}
