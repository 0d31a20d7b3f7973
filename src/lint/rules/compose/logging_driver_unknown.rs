//! Detects a logging driver that looks like a misspelling of one of Docker's built-in drivers.
//!
//! ## Why
//!
//! A task can't start on a node that doesn't have its logging driver.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.27
//!     logging:
//!       driver: json-fle
//! ```
//!
//! ## Fix
//!
//! Correct the driver's name:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: nginx:1.27
//!     logging:
//!       driver: json-file
//! ```
//!
//! ## Details
//!
//! Logging plugins can have any name, so the rule only reports names that are close to a built-in
//! driver. If your inventory includes the nodes' Docker versions, it also reports `logentries`,
//! which was removed in Docker 25.
//!
//! ## Source
//!
//! Docker Engine, the built-in logging drivers. Reported in moby/moby#35093.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::field::FieldValue;
use swarm_plan_core::stack::{Service, Stack};
use swarm_plan_core::value::release::Version;

use crate::behavior::message_format::{
    backticked, closest_spelling, did_you_mean_help, spelling_fix_title,
};
use crate::rules::framework::assumption::Assumption;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::edit::Patch;
use crate::rules::framework::rule::{
    Check, Group, Rule, RuleContext, RuleImpact, RuleTag, StackOnCluster,
};
use crate::rules::placement::placing::nodes_matching_constraints;
use crate::rules::shared::engines::{
    complete_tables_assumption, describe_node_engine, nodes_with_engine_version,
};

pub(crate) const RULE: Rule = Rule {
    id: "logging-driver-unknown",
    summary: "logging driver is unknown",
    group: Group::Compose,
    severity: Severity::Error,
    impact: RuleImpact::StopsTasks,
    check: Check::Several(&[Check::Service(check), Check::Placement(check_removed)]),
    tags: &[RuleTag::SuggestsSpelling, RuleTag::NamesInventoryItem],
    ..Rule::DEFAULT
};

const KNOWN: &[&str] = &[
    "awslogs",
    "etwlogs",
    "fluentd",
    "gcplogs",
    "gelf",
    "journald",
    "json-file",
    "local",
    "logentries",
    "none",
    "splunk",
    "syslog",
];

/// Reports a misspelling of a built-in logging driver, such as `json-fle`.
fn check(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    let Some(driver) = service.logging.as_ref().and_then(|it| it.driver.as_ref()) else { return };
    if FieldValue::of(driver).is_unknown() || KNOWN.contains(&driver.value.as_str()) {
        return;
    }
    // A plugin can have any name, so only one that is close to a built-in driver is reported.
    let Some(near) = closest_spelling(&driver.value, KNOWN.iter().copied()) else { return };

    let patch = context.editable_entry_at(driver.span()).and_then(|it| it.replace(near));
    context
        .draft()
        // A newer Docker than we know might have more drivers, though hardly one whose name is one letter off.
        .assuming(complete_tables_assumption(&driver.value, KNOWN.iter().copied(), stack))
        .of_typo_if(patch.is_some())
        .report(driver, format!("unknown logging driver {}", backticked(&driver.value)))
        .help(did_you_mean_help(near))
        .fix(Patch::risky(patch, spelling_fix_title(Some(near))));
}

/// The former built-in drivers, each with the first version that lacks it.
const REMOVED: &[(&str, Version)] = &[("logentries", Version(25, 0, 0))];

/// Reports a logging driver that Docker has removed, such as `logentries`, if a node that can run the service has a
/// version without it.
fn check_removed(service: &Named<Service>, deployment: &StackOnCluster, context: &mut RuleContext) {
    let Some(driver) = service.logging.as_ref().and_then(|it| it.driver.as_ref()) else { return };
    let Some((name, since)) = REMOVED.iter().find(|(name, _)| *name == driver.value) else {
        return;
    };
    let lacking =
        nodes_with_engine_version(&nodes_matching_constraints(service, deployment.cluster), |it| {
            it >= *since
        });
    let Some(node) = lacking.first() else { return };
    context
        .draft()
        .assuming(Assumption::Likely)
        .report(driver, format!("{} has no logging driver `{name}`", describe_node_engine(node)))
        .note("No task will start on that node, unless it has a plugin of this name.")
        .help("use another driver, such as `syslog`");
}
