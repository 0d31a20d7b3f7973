//! Detects a change to the settings of an existing network, which Docker ignores.
//!
//! ## Why
//!
//! `docker stack deploy` creates missing networks, but never updates existing ones. The deployment succeeds without
//! a warning, and the network keeps its old settings.
//!
//! ## Example
//!
//! This change makes a network that is already deployed `attachable`.
//!
//! ```yaml old.yml
//! services:
//!   web:
//!     image: nginx:1.27
//!     networks: [front]
//! networks:
//!   front: {}
//! ```
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.27
//!     networks: [front]
//! networks:
//!   front: {attachable: true}
//! ```
//!
//! ## Fix
//!
//! Rename the network so that Docker creates a new one with the new settings. The services on it will restart, and
//! any other stack that joins the network needs the new name too:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: nginx:1.27
//!     networks: [front2]
//! networks:
//!   front2: {attachable: true}
//! ```
//!
//! ## Source
//!
//! docker/cli, `cli/command/stack`, which creates the networks. Reported in moby/moby#37901.

use indexmap::IndexSet;
use swarm_plan_core::plan::diff::{Diff, Object, Outcome};

use crate::behavior::message_format::{backticked, backticked_short_list};
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact, StackOnCluster};

pub(crate) const RULE: Rule = Rule {
    id: "network-change-ignored",
    summary: "change of an existing network has no effect",
    group: Group::Network,
    severity: Severity::Warning,
    impact: RuleImpact::Minor,
    check: Check::Change(check),
    ..Rule::DEFAULT
};

/// Reports a change to the settings of an existing network. `docker stack deploy` creates networks, but never updates
/// them.
fn check(diff: &Diff, _: &StackOnCluster, context: &mut RuleContext) {
    for change in
        diff.changes().filter(|it| it.object == Object::Network && it.outcome == Outcome::Ignored)
    {
        let Some(span) = change.span else { continue };
        // An edited subnet is two fields: `ipam.config OLD` is removed, and `ipam.config NEW` is added.
        let keys: IndexSet<&str> =
            change.fields.iter().filter_map(|it| it.name.split(' ').next()).collect();
        let names = backticked_short_list(keys);
        let message =
            format!("Docker ignores changes to network {}: {names}", backticked(&change.name));
        context.report(span, message).help(
            "use a new name for the network in each stack that joins it; its services will restart",
        );
    }
}
