//! Detects a label that `docker stack deploy` will overwrite.
//!
//! ## Why
//!
//! Docker always sets `com.docker.stack.namespace` to the stack's name, and
//! `com.docker.stack.image` to the image in the stack file. Any value that you give these labels is
//! lost.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.27
//!     deploy:
//!       labels:
//!         com.docker.stack.namespace: shop
//! ```
//!
//! ## Fix
//!
//! Remove the label, or give it a name of your own:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: nginx:1.27
//!     deploy:
//!       labels:
//!         com.example.team: shop
//! ```
//!
//! ## Source
//!
//! Docker CLI 28.2.2, `cli/compose/convert/compose.go`.

use swarm_plan_core::stack::Stack;
use swarm_plan_core::swarm::convert::{IMAGE_LABEL, NAMESPACE_LABEL};

use crate::behavior::message_format::backticked;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::edit::Patch;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "reserved-label",
    summary: "`docker stack deploy` replaces the value of a label",
    group: Group::Compose,
    severity: Severity::Warning,
    impact: RuleImpact::Minor,
    check: Check::Stack(check),
    ..Rule::DEFAULT
};

/// Reports a label that `docker stack deploy` overwrites. It sets `com.docker.stack.namespace` on everything that it
/// creates, and `com.docker.stack.image` only on services, whose labels are in `deploy.labels`.
fn check(stack: &Stack, context: &mut RuleContext) {
    let service_labels = stack.services.iter().flat_map(|it| &it.deploy).flat_map(|it| &it.labels);
    let containers = stack.services.iter().flat_map(|it| &it.labels);
    let networks = stack.networks.iter().flat_map(|it| &it.labels);
    let volumes = stack.volumes.iter().flat_map(|it| &it.labels);
    let files = stack.secrets.iter().chain(&stack.configs).flat_map(|it| &it.labels);
    let other_labels = containers.chain(networks).chain(volumes).chain(files).map(|it| (it, false));

    for (label, is_on_service) in service_labels.map(|it| (it, true)).chain(other_labels) {
        let name = label.name.value.as_str();
        if name == NAMESPACE_LABEL || (is_on_service && name == IMAGE_LABEL) {
            let patch = context.editable_entry_at(label.name.span()).and_then(|it| it.remove());
            let message =
                format!("`docker stack deploy` replaces the value of {}", backticked(name));
            context
                .report(label.name.place, message)
                .help("use a different name for the label")
                .fix(Patch::risky(patch, "remove the label"));
        }
    }
}
