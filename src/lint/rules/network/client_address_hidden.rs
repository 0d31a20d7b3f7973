//! Detects a reverse proxy that can't see its clients' IP addresses because it is behind the routing mesh.
//!
//! ## Why
//!
//! The routing mesh replaces each client's address with an address from the ingress network, such as 10.0.0.2.
//! Access logs then show the wrong address, and per-client rate limits and allow lists don't work.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   proxy:
//!     image: traefik:v3.3
//!     ports: ["443:443"]
//! ```
//!
//! ## Fix
//!
//! Publish the port with `mode: host` to bypass the routing mesh. The port is then only open on nodes that run the
//! proxy, so run it on every node that clients connect to:
//!
//! ```yaml good
//! services:
//!   proxy:
//!     image: traefik:v3.3
//!     ports: [{target: 443, published: 443, mode: host}]
//!     deploy: {mode: global}
//! ```
//!
//! ## Source
//!
//! moby/moby#25526, open since 2016.

use swarm_plan_core::image::Kind;
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::field::FieldValue;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::message_format::backticked;
use crate::behavior::services::recognized_image;
use crate::rules::advice::SuggestedAction;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Preset, Rule, RuleContext, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "client-address-hidden",
    summary: "proxy does not see the addresses of its clients",
    group: Group::Network,
    severity: Severity::Info,
    impact: RuleImpact::Minor,
    preset: Preset::Pedantic,
    check: Check::Service(check),
    covered_by: &[super::address_filter_behind_mesh::RULE.id],
    ..Rule::DEFAULT
};

/// Reports a reverse proxy with a port in the routing mesh, which replaces each client's address with its own.
fn check(service: &Named<Service>, _: &Stack, context: &mut RuleContext) {
    if recognized_image(service).is_none_or(|it| it.product.kind != Kind::Proxy) {
        return;
    }
    let routed =
        service.ports.iter().find(|port| !FieldValue::of(&port.mode).may_be(|mode| mode == "host"));
    if let Some(port) = routed {
        let message = format!(
            "{} will not see the IP addresses of its clients",
            backticked(&service.name.value)
        );
        context
            .report(port.place, message)
            .note("It sees an address of the routing mesh instead.")
            .help(SuggestedAction::UseHostPorts(service).help_with_caveats(
                "publish the port with `mode: host`, and run a task on each node that clients use",
            ));
    }
}
