//! A route goes to a port that is not in the `EXPOSE` of the image.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::listening::{PortUse, mentions_port, routed_ports};
use crate::behavior::message_format::backticked_short_list;
use crate::behavior::services::recognized_image;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::RuleContext;

/// Reports a Traefik label that leads to a port which is not in the `EXPOSE` of the service's image.
pub(super) fn check(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    let Some(config) = stack.images.config(service) else { return };
    let exposed: Vec<String> = config.tcp_ports().map(|it| it.to_string()).collect();
    // The table of well-known programs is more reliable than `EXPOSE`, so skip an image if the table has all its ports.
    let is_listed = recognized_image(service)
        .is_some_and(|it| !it.is_copy() && it.program().other_ports.is_some());
    // An image without `EXPOSE` says nothing about its ports.
    if exposed.is_empty() || is_listed {
        return;
    }

    for PortUse { place: label, port, .. } in routed_ports(service, stack) {
        // A setting such as `PORT=3000` can make the program listen on a port that the image doesn't expose.
        if config.tcp_ports().any(|it| it == port) || mentions_port(service, port) {
            continue;
        }
        let exposed = backticked_short_list(exposed.iter().map(String::as_str));
        context
            .report(label, format!("Traefik uses port {port}, but the image exposes {exposed}"))
            .help(
                Help::from("use the port on which the application listens")
                    .or("add this one to `EXPOSE`"),
            );
    }
}
