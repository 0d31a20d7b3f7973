//! A change moves the port of a program, but not the route or the published port.

use std::collections::BTreeSet;

use swarm_plan_core::plan::diff::Diff;
use swarm_plan_core::stack::field::known_items;
use swarm_plan_core::swarm::spec::ServiceSpec;

use crate::models::services::backticked_name;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{RuleContext, StackOnCluster};
use crate::rules::image::image_port_not_exposed::routed_ports;
use crate::rules::shared::listening::may_name_port;

/// The texts, in lowercase, that precede the port on which a program itself listens.
const BEFORE_PORT: &[&str] = &[
    " --http-port ",
    " --listen ",
    " --port ",
    " --server.port ",
    " -p ",
    " -port ",
    " :",
    " app_port ",
    " http_port ",
    " listen_port ",
    " port ",
    " server_port ",
    "0.0.0.0:",
    "127.0.0.1:",
    "[::]:",
    "localhost:",
];

/// Reports a change that makes a program listen on another port, while a Traefik label or the target of a published
/// port still has the old one.
pub(super) fn check(diff: &Diff, deployment: &StackOnCluster, context: &mut RuleContext) {
    for change in diff.changes().filter(|it| !it.fields.is_empty()) {
        let Some(service) = change.key.as_ref().and_then(|it| deployment.stack.service(it)) else {
            continue;
        };
        let old = diff.running.services.get(&change.name);
        let Some((old, new)) = old.zip(deployment.spec(service)) else { continue };
        let old_ports = own_ports(&old.spec);
        let new_ports = own_ports(new);
        // Only a move counts, so there must be a new port. With several, the message names the first.
        let Some(added_port) = new_ports.difference(&old_ports).next() else { continue };

        let routed = routed_ports(service, deployment.stack)
            .into_iter()
            .map(|(place, port)| ("Traefik still uses", place, port));
        let published = known_items(service.ports.iter().flat_map(|it| &it.target));
        let published =
            published.map(|it| ("the published port still leads to", it.place, it.value));

        for (usage_clause, place, port) in routed.chain(published) {
            let is_given_up = old_ports.contains(&port) && !new_ports.contains(&port);
            // If the command or a variable may still name the old port, the program may listen on both.
            if !is_given_up || may_name_port(service, port) {
                continue;
            }

            let message = format!(
                "{} moves from port {port} to {added_port}, but {usage_clause} {port}",
                backticked_name(service)
            );
            let finding = context.report(place, message);
            finding.service = Some(service.name.value.clone());
            // The rule's usual level is info, but here the service's own settings show its ports.
            finding.help(format!("use port {added_port} here too")).at_least(Severity::Warning);
        }
    }
}

/// Returns the ports that the command, the variables and the health check name as those of the program.
pub(super) fn own_ports(spec: &ServiceSpec) -> BTreeSet<u32> {
    let container = &spec.task_template.container_spec;
    let test = container.healthcheck.iter().flat_map(|it| &it.test);
    let variables = container.env.iter().filter(|it| !it.contains("://") || it.contains("0.0.0.0"));
    let words = container.command.iter().chain(&container.args).chain(variables).chain(test);
    let line: String = words.flat_map(|it| [" ", it.as_str()]).collect();
    let line = line.to_ascii_lowercase().replace('=', " ");
    let rests = BEFORE_PORT.iter().flat_map(|it| line.split(it).skip(1));
    rests.filter_map(|it| it.split(|it: char| !it.is_ascii_digit()).next()?.parse().ok()).collect()
}
