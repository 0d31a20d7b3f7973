//! Detects a service that has both `traefik.docker` and `traefik.swarm` labels.
//!
//! ## Why
//!
//! Traefik ignores a service that has labels for both providers. It logs "both Docker and Swarm labels are
//! defined", and requests for the service's routes return 404.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   chat:
//!     image: example/chat:3.3
//!     networks: [edge]
//!     deploy:
//!       labels:
//!         traefik.docker.network: edge
//!         traefik.swarm.lbswarm: "true"
//!         traefik.http.routers.chat.rule: Host(`chat.example.com`)
//!         traefik.http.services.chat.loadbalancer.server.port: "8065"
//! networks:
//!   edge: {external: true}
//! ```
//!
//! ## Fix
//!
//! Use the same prefix for both labels:
//!
//! ```yaml good
//! services:
//!   chat:
//!     image: example/chat:3.3
//!     networks: [edge]
//!     deploy:
//!       labels:
//!         traefik.swarm.network: edge
//!         traefik.swarm.lbswarm: "true"
//!         traefik.http.routers.chat.rule: Host(`chat.example.com`)
//!         traefik.http.services.chat.loadbalancer.server.port: "8065"
//! networks:
//!   edge: {external: true}
//! ```
//!
//! ## Details
//!
//! Dokploy adds `traefik.swarm.network` for a domain, so there a `traefik.docker` label without a router is info-level.
//!
//! ## Source
//!
//! Traefik 3.7.9, `pkg/provider/docker/shared_labels.go`. Traefik 2 does not know `traefik.swarm`.
//! Dokploy/dokploy#2604.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::services::backticked_name;
use crate::behavior::traefik::{FaultTopic, labels_of};
use crate::rules::framework::assumption::Assumption;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact};
use crate::rules::shared::traefik::report;

pub(crate) const RULE: Rule = Rule {
    id: "traefik-labels-mixed",
    summary: "service has labels for both providers of Traefik",
    group: Group::Network,
    severity: Severity::Error,
    impact: RuleImpact::Breaks,
    check: Check::Several(&[
        Check::Stack(|stack, context| report(FaultTopic::MixedLabels, stack, context)),
        Check::Service(check_added_label),
    ]),
    can_be_info: true,
    ..Rule::DEFAULT
};

/// Reports a `traefik.docker` label that may clash with the `traefik.swarm` label that a deploy tool such as Dokploy
/// adds.
///
/// The tool only adds it if the user has given the service a domain there, which the repository doesn't show.
fn check_added_label(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    let Some(tool) = stack.tool.adding_swarm_label else { return };
    let Some(labels) = labels_of(service, stack) else { return };
    let Some(docker) = labels.tree.child("docker") else { return };
    // The main check of this rule reports a service that has both kinds already.
    if labels.tree.has("swarm") {
        return;
    }
    // Assume that a service needs no domain from the tool if it has a router of its own, may have one in a label with
    // an unknown name (`is_open`), or has `traefik.enable=false`.
    if labels.router().is_some() || labels.is_open || labels.is_off() {
        return;
    }

    let message = format!(
        "if {tool} manages a domain of {}, Traefik will ignore the service because of its `traefik.docker` label",
        backticked_name(service)
    );
    context
        .draft()
        .assuming(Assumption::Possible)
        .report(docker.name_at.place, message)
        .note(format!(
            "{tool} adds `traefik.swarm.network`, and Traefik does not accept both kinds of labels."
        ))
        .help("replace `traefik.docker` with `traefik.swarm`");
}
