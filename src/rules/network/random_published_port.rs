//! Published port has no fixed number.
//!
//! ## Why
//!
//! If a port has no published number, Swarm chooses one from 30000-32767. The number changes when
//! the service is created again.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.27
//!     ports: ["80"]
//! ```
//!
//! ## Fix
//!
//! Choose the published port, or remove `ports`:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: nginx:1.27
//!     ports: ["8080:80"]
//! ```
//!
//! ## Source
//!
//! SwarmKit's port allocator (`manager/allocator/portallocator.go`).

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::field::FieldValue;
use swarm_plan_core::stack::{Service, Stack};

use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Findings, Group, Preset, Rule, Traits};

pub(crate) const RULE: Rule = Rule {
    id: "random-published-port",
    summary: "published port has no fixed number",
    group: Group::Network,
    severity: Severity::Info,
    preset: Preset::Default,
    check: Check::Service(check),
    ..Rule::USUAL
};

pub(crate) const TRAITS: Traits = Traits::STOPS_NOTHING;

fn check(service: &Named<Service>, _: &Stack, found: &mut Findings) {
    for port in &service.ports {
        let is_open = !FieldValue::of(&port.published).may_be(|it| *it != 0);
        // An invalid `published` also loads as `None`, but another rule reports it.
        let is_wrong = !port.short && found.text(port.place.span).contains("published");
        if !is_open
            || is_wrong
            || port.place.is_unset()
            || FieldValue::of(&port.target).is_unknown()
        {
            continue;
        }

        let target = port.target.as_ref().map_or(0, |it| it.value);
        let message = format!("Swarm will choose a published port for port {target} (30000-32767)");
        found.report(port.place, message).help(format!(
            "write `PORT:{target}` with a free port, or with the one that its clients use now"
        ));
    }
}
