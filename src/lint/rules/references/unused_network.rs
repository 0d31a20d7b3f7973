//! Detects a network that is declared but not used by any service.
//!
//! ## Why
//!
//! Docker only creates a network when a service uses it. An unused declaration might be a harmless
//! leftover. It might also mean that you forgot to attach a service, which then can't reach the
//! others.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.27
//! networks:
//!   spare:
//!     internal: true
//! ```
//!
//! ## Fix
//!
//! If no service needs `spare`, remove its declaration, as shown here. Otherwise, list it under the
//! service's `networks`.
//!
//! ```yaml good
//! services:
//!   web:
//!     image: nginx:1.27
//! ```
//!
//! ## Source
//!
//! Docker CLI 28.2.2, `cli/command/stack/swarm/deploy_composefile.go`.

use swarm_plan_core::stack::Stack;
use swarm_plan_core::stack::model::{Text, is_true};
use swarm_plan_core::stack::problem::Object;

use crate::behavior::services::DEFAULT_NETWORK;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{
    Absence, Check, Group, Grouping, Mark, Rule, RuleContext, RuleImpact,
};
use crate::rules::references::unused;

pub(crate) const RULE: Rule = Rule {
    id: "unused-network",
    summary: "network is not used by any service",
    group: Group::References,
    severity: Severity::Info,
    impact: RuleImpact::Minor,
    check: Check::Stack(check),
    mark: Mark::Unnecessary,
    absence: Absence::Common,
    grouping: Grouping::OneRemedy,
    ..Rule::DEFAULT
};

fn check(stack: &Stack, context: &mut RuleContext) {
    let mut used: Vec<&Text> =
        stack.services.iter().flat_map(|it| &it.networks).map(|it| &it.name).collect();
    // Services without `networks` use the default network.
    let own = stack.networks.iter().map(|it| &it.name).filter(|it| it.value == DEFAULT_NETWORK);
    if stack.services.iter().any(|it| it.networks.is_empty()) {
        used.extend(own);
    }

    let declared = stack.networks.iter().map(|it| (&it.name, is_true(&it.external)));
    unused::report(Object::Network, declared, &used, stack, context);
}
