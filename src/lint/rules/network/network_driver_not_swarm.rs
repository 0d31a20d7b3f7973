//! Detects a network whose driver only works on a single node, such as `bridge`.
//!
//! ## Why
//!
//! Services need networks that span the swarm, so Docker rejects a service that uses a local network. By the time
//! the deployment fails, Docker has already created the network on one manager.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.27
//!     networks: [inner]
//! networks:
//!   inner:
//!     driver: bridge
//! ```
//!
//! ## Fix
//!
//! Remove `driver` to use the default driver, `overlay`:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: nginx:1.27
//!     networks: [inner]
//! networks:
//!   inner: {}
//! ```
//!
//! ## Source
//!
//! The Engine's `populateNetworkID` (`daemon/cluster/services.go` of moby/moby).

use swarm_plan_core::stack::Stack;
use swarm_plan_core::stack::model::{Text, is_true};

use crate::behavior::message_format::backticked;
use crate::behavior::services::users;
use crate::rules::advice::SuggestedAction;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::edit::Patch;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact};

/// The Engine's built-in drivers that work only within one node.
const LOCAL: &[&str] = &["bridge", "host", "ipvlan", "macvlan", "none", "null"];

pub(crate) const RULE: Rule = Rule {
    id: "network-driver-not-swarm",
    summary: "network driver does not work across nodes",
    group: Group::Network,
    severity: Severity::Error,
    impact: RuleImpact::StopsDeploy,
    check: Check::Stack(check),
    ..Rule::DEFAULT
};

fn check(stack: &Stack, context: &mut RuleContext) {
    let used = users(stack);
    for network in stack.networks.iter().filter(|it| !is_true(&it.external)) {
        let Some(driver) = &network.value.driver else { continue };
        if LOCAL.contains(&driver.value.as_str()) && used.contains_key(network.name.value.as_str())
        {
            report(driver, context);
        }
    }
}

/// Reports a network `driver` that works only within one node, such as `bridge`.
fn report(driver: &Text, context: &mut RuleContext) {
    // Without `driver`, the network is an overlay. That can replace a bridge, but not a driver such as `macvlan`, which
    // connects containers to the node's own network.
    let patch = if driver.value == "bridge" {
        context.editable_entry_at(driver.span()).and_then(|it| it.remove())
    } else {
        None
    };

    let message =
        format!("services cannot use a network with the driver {}", backticked(&driver.value));
    context
        .report(driver, message)
        .help(SuggestedAction::EditNetwork.help_with_caveats(format!(
            "remove `driver: {}`; the default is `overlay`",
            driver.value
        )))
        .note("Docker will reject the service.")
        .fix(Patch::risky(patch, "remove `driver`"));
    context.quote_docker("only networks scoped to the swarm can be used");
}
