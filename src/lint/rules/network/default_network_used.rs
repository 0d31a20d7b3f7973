//! Detects services that share the stack's default network.
//!
//! ## Why
//!
//! Docker puts every service without a `networks` key on the same default network, where they can all connect to
//! each other. For example, a web server can reach the database even if only the API behind it needs that access.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.27
//!   db:
//!     image: postgres:17
//! ```
//!
//! ## Fix
//!
//! List the networks that each service needs. Here, `web` and `db` are on separate networks, and only an `api`
//! service can reach both:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: nginx:1.27
//!     networks: [front]
//!   api:
//!     image: example/api:4.2
//!     networks: [front, back]
//!   db:
//!     image: postgres:17
//!     networks: [back]
//! networks:
//!   front: {}
//!   back: {}
//! ```
//!
//! ## Source
//!
//! Docker's manual, "Networking in Compose".

use swarm_plan_core::stack::Stack;

use crate::behavior::message_format::backticked;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Absence, Check, Group, Preset, Rule, RuleContext, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "default-network-used",
    summary: "services share the default network",
    group: Group::Network,
    severity: Severity::Info,
    impact: RuleImpact::Minor,
    preset: Preset::Pedantic,
    check: Check::Stack(check),
    absence: Absence::Specific,
    ..Rule::DEFAULT
};

fn check(stack: &Stack, context: &mut RuleContext) {
    let mut open =
        stack.services.iter().filter(|it| it.networks.is_empty() && it.network_mode.is_none());
    let (Some(first), Some(second)) = (open.next(), open.next()) else { return };
    let message = format!(
        "{} and {} share the default network",
        backticked(&first.name.value),
        backticked(&second.name.value)
    );
    context
        .report(first.name.place, message)
        .related(second.name.span(), "the other service")
        .help("set `networks` for each service");
}
