//! Detects a service that needs the Swarm API but can be scheduled on a worker.
//!
//! ## Why
//!
//! Only managers answer API requests about services, nodes and tasks. On a worker, the Docker socket responds with
//! `This node is not a swarm manager`, so the application finds nothing or exits.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   visualizer:
//!     image: dockersamples/visualizer:stable
//!     volumes: ["/var/run/docker.sock:/var/run/docker.sock:ro"]
//! ```
//!
//! ## Fix
//!
//! Add a placement constraint that keeps the service on a manager:
//!
//! ```yaml good
//! services:
//!   visualizer:
//!     image: dockersamples/visualizer:stable
//!     volumes: ["/var/run/docker.sock:/var/run/docker.sock:ro"]
//!     deploy: {placement: {constraints: [node.role == manager]}}
//! ```
//!
//! ## Source
//!
//! The manuals of the programs; Docker Engine: `This node is not a swarm manager`.

use swarm_plan_core::image::program::Role;
use swarm_plan_core::image::{has_role, image_repository_name};
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::model::text;
use swarm_plan_core::stack::nodes::HoldsOnNodes;
use swarm_plan_core::stack::{Service, Stack};
use swarm_plan_core::value::constraint::{Constraint, Key, Operator};

use crate::behavior::constraints::parsed_constraints;
use crate::behavior::execution;
use crate::behavior::message_format::backticked;
use crate::behavior::services::{has_unknown_option, resolved_image_text, service_report_location};
use crate::rules::advice::{SuggestedAction, Workload};
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::edit::{Patch, YamlFragment};
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "swarm-api-not-on-manager",
    summary: "service needs a manager, but can run on a worker",
    group: Group::Placement,
    severity: Severity::Warning,
    impact: RuleImpact::Breaks,
    check: Check::Service(check),
    can_be_info: true,
    ..Rule::DEFAULT
};

/// Variables of a socket proxy that enable API endpoints which only managers serve.
const MANAGER_ENDPOINTS: &[&str] = &["NODES", "SERVICES", "SWARM", "TASKS"];

/// Returns whether a service asks the Docker socket of its node for something that only a manager knows.
pub(crate) fn needs_manager(service: &Named<Service>) -> bool {
    let Some(name) = resolved_image_text(service).map(|it| image_repository_name(&it.value)) else {
        return false;
    };
    let socket = |it: &str| it.ends_with("/docker.sock");
    let mounted = service.volumes.iter().any(|it| socket(text(it.source.as_ref())));

    let words = execution::command_words(service);
    // These options make Traefik read the services of the swarm.
    let asks_swarm = words.iter().any(|word| {
        let option = word.value.to_lowercase();
        option.starts_with("--providers.swarm") || option.contains("docker.swarmmode=true")
    });
    // With a `tcp://` address, Portainer queries its agents instead of the local socket.
    let asks_others = words.iter().any(|it| it.value.contains("tcp://"));
    // Some known programs need a manager by default, but an option that we cannot see may point them elsewhere.
    let asks_own =
        has_role(name, Role::ManagerClient) && !asks_others && !has_unknown_option(service);
    mounted && (asks_own || asks_swarm || exposes_manager_endpoints(name, service))
}

/// Reports a program that needs the Swarm API, which only managers serve, but that must or might run on a worker.
fn check(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    let Some(name) = resolved_image_text(service).map(|it| image_repository_name(&it.value)) else {
        return;
    };
    if !needs_manager(service) {
        return;
    }

    // The program doesn't work on a worker, so no client relies on its address there. `without_clients` leaves that
    // caveat out.
    let to_manager = SuggestedAction::Move(Workload::of(service, stack).without_clients());
    let constraints = parsed_constraints(service);
    if let Some(constraint) = constraints.iter().find(|it| excludes_managers(it.constraint)) {
        let message =
            format!("{} works only on a manager, but must run on a worker", backticked(name));
        context
            .report(constraint.text, message)
            .help(to_manager.help_with_caveats("use the constraint `node.role == manager`"));
        return;
    }

    if stack.context.nodes.confine_to_workers(service)
        && let Some(constraint) = constraints.first()
    {
        let message = format!(
            "{} works only on a manager, but its constraints allow only workers",
            backticked(name)
        );
        context.report(constraint.text, message).help(
            to_manager
                .help_with_caveats("change the constraints so that they select an active manager"),
        );
        return;
    }

    // Any other constraint, such as a label, may keep the service on managers, so only one without any is reported.
    let has_worker = stack.context.nodes.have_worker();
    if has_worker == HoldsOnNodes::No || !service.constraints().is_empty() {
        return;
    }

    let site = context.editable_entry_at(service.name.span());
    let constraint = YamlFragment::List(vec![YamlFragment::text("node.role == manager")]);
    let patch = site.and_then(|it| it.insert(&["deploy", "placement", "constraints"], constraint));
    let message = format!(
        "{} works only on a manager, but Swarm might start it on a worker",
        backticked(name)
    );
    context
        .draft_assuming_nodes(has_worker)
        .report(service_report_location(service), message)
        .help(to_manager.help_with_caveats("add the constraint `node.role == manager`"))
        .fix(Patch::risky(
            to_manager.if_harmless(patch).flatten(),
            "add the constraint `node.role == manager`",
        ));
}

/// Whether a constraint is `node.role == worker` or `node.role != manager`.
fn excludes_managers(constraint: &Constraint) -> bool {
    let role = if constraint.operator == Operator::Equal { "worker" } else { "manager" };
    constraint.key == Key::Role && constraint.value.text.eq_ignore_ascii_case(role)
}

/// Returns whether a service is a socket proxy that exposes manager-only endpoints.
fn exposes_manager_endpoints(image: &str, service: &Service) -> bool {
    let is_proxy = image.ends_with("/docker-socket-proxy") || image.ends_with("/socket-proxy");
    is_proxy
        && service.environment.iter().any(|variable| {
            MANAGER_ENDPOINTS.contains(&variable.name.value.as_str())
                && matches!(text(variable.value.as_ref()), "1" | "true")
        })
}
