//! A change moves a route to another port, but not the program.

use swarm_plan_core::plan::diff::{Change, Diff, Object};
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::{Service, Stack};
use swarm_plan_core::swarm::spec::ServiceSpec;

use crate::models::services::backticked_name;
use crate::models::traefik::TraefikLabels;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{RuleContext, StackOnCluster};
use crate::rules::image::image_port_not_exposed::moved::own_ports;
use crate::rules::image::image_port_not_exposed::served::stock;
use crate::rules::image::image_port_not_exposed::{ports_in_labels, routed_ports};
use crate::rules::shared::listening::{has_number, lacks_port};

/// The keys whose change can make a program listen on a port that the stack file does not name.
const PROGRAM_KEYS: [&str; 4] = ["command", "configs", "entrypoint", "image"];

/// Reports a Traefik label that leaves the port which the health check, a variable or the command still names.
pub(super) fn check(diff: &Diff, deployment: &StackOnCluster, context: &mut RuleContext) {
    let stack = deployment.stack;
    for change in diff.changes().filter(|it| it.object == Object::Service && !it.fields.is_empty())
    {
        let Some(service) = change.key.as_ref().and_then(|it| stack.service(it)) else { continue };
        let old = diff.running.services.get(&change.name);
        let Some((old, new)) = old.zip(deployment.spec(service)) else { continue };

        let routed = routed_ports(service, stack);
        let routed_before = ports_in_labels(&TraefikLabels::of_spec(&old.spec.labels));
        let is_routed = |port: u32| routed.iter().any(|(_, it)| *it == port);
        let was_routed = |port: u32| routed_before.iter().any(|(_, it)| *it == port);
        let Some(old_port) =
            own_ports(new).into_iter().find(|it| was_routed(*it) && !is_routed(*it))
        else {
            continue;
        };

        for &(label, port) in routed.iter().filter(|(_, it)| !was_routed(*it)) {
            if names_port(new, port) || is_settled_by_image(service, stack, old_port, port) {
                continue;
            }

            let name = backticked_name(service);
            let message = format!(
                "Traefik will use port {port}, but {name} is still set up for port {old_port}"
            );
            let finding = context.report(label, message);
            finding.service.clone_from(&change.key);
            finding
                .note(format!("Its health check, variables or command name {old_port}, but not {port}."))
                .help(format!(
                    "keep port {old_port} in this label\nor make the application listen on port {port}"
                ));
            if !changes_program(change) {
                finding.at_least(Severity::Warning);
            }
        }
    }
}

fn changes_program(change: &Change) -> bool {
    change.fields.iter().any(|field| PROGRAM_KEYS.iter().any(|key| field.name.starts_with(key)))
}

/// Whether a setting suggests that the program listens on `port`, as `ADMIN_PORT=81` does. A URL is usually the address
/// of another service.
fn names_port(spec: &ServiceSpec, port: u32) -> bool {
    let container = &spec.task_template.container_spec;
    let is_address =
        |text: &&String| ["ADDR", "BIND", "LISTEN", "PORT"].iter().any(|it| text.contains(it));
    let mut words =
        container.env.iter().filter(is_address).chain(&container.command).chain(&container.args);
    let mut published = spec.endpoint_spec.iter().flat_map(|it| &it.ports);

    own_ports(spec).contains(&port)
        || words.any(|it| !it.contains("://") && has_number(it, port))
        || published.any(|it| it.target_port == port)
}

/// Whether the image is known to serve both ports, or to lack the new one, which `served` reports.
fn is_settled_by_image(service: &Named<Service>, stack: &Stack, old_port: u32, port: u32) -> bool {
    let program = stock(service, stack).map(|it| it.program());
    let serves = |port: u32| {
        program.is_some_and(|it| it.protocol(port).is_some())
            || stack.images.config(service).is_some_and(|it| it.tcp_ports().any(|it| it == port))
    };
    serves(old_port) && serves(port) || program.is_some_and(|it| lacks_port(service, it, port))
}
