//! A route goes to a port that is not in the `EXPOSE` of the image.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::{Service, Stack};

use crate::models::message_format::backticked_short_list;
use crate::models::services::{command_line, recognized_image};
use crate::rules::framework::rule::RuleContext;
use crate::rules::image::image_port_not_exposed::routed_ports;
use crate::rules::shared::listening::has_number;

pub(super) fn check(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    let Some(config) = stack.images.config(service) else { return };
    let exposed: Vec<String> = config.tcp_ports().map(|it| it.to_string()).collect();
    // The table knows more than `EXPOSE`.
    let is_listed = recognized_image(service)
        .is_some_and(|it| !it.is_copy() && it.program().other_ports.is_some());
    if exposed.is_empty() || is_listed {
        return;
    }

    for (label, port) in routed_ports(service, stack) {
        if config.tcp_ports().any(|it| it == port) || mentions(service, port) {
            continue;
        }
        let exposed = backticked_short_list(exposed.iter().map(String::as_str));
        context
            .report(label, format!("Traefik uses port {port}, but the image exposes {exposed}"))
            .help("use the port on which the application listens\nor add this one to `EXPOSE`");
    }
}

/// Returns whether the port appears in the service's settings. If so, the program might be
/// configured to listen on it.
fn mentions(service: &Service, port: u32) -> bool {
    let values = service.environment.iter().filter_map(|it| it.value.as_ref());
    let test = service.healthcheck.iter().flat_map(|it| &it.test);
    let mut texts = values.chain(command_line(service)).chain(test).chain(&service.expose);
    let mut targets = service.ports.iter().filter_map(|it| it.target.as_ref());
    texts.any(|it| has_number(it, port)) || targets.any(|it| it.value == port)
}
