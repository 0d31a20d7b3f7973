//! Detects a service that doesn't drop Docker's default Linux capabilities.
//!
//! ## Why
//!
//! Docker gives every container 14 Linux capabilities by default, such as the ability to change the owner of any
//! file. Most applications need none of them, but an attacker who takes over the application can use them.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: example/shop:4.2
//! ```
//!
//! ## Fix
//!
//! Drop all capabilities, then add back the ones that the application needs:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: example/shop:4.2
//!     cap_drop: [ALL]
//!     cap_add: [NET_BIND_SERVICE]
//! ```
//!
//! ## Source
//!
//! CIS Docker Benchmark 5.3.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::field::has_unknown;
use swarm_plan_core::stack::model::Text;
use swarm_plan_core::stack::{Service, Stack};
use swarm_plan_core::value::capability::normalize;

use crate::behavior::services::{backticked_name, service_report_location};
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Absence, Check, Group, Preset, Rule, RuleContext, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "no-cap-drop",
    summary: "service has Linux capabilities that few applications need",
    group: Group::Security,
    severity: Severity::Info,
    impact: RuleImpact::Exposes,
    preset: Preset::Pedantic,
    check: Check::Service(check),
    absence: Absence::Specific,
    ..Rule::DEFAULT
};

/// The capabilities that Docker gives to every container.
const DEFAULT_CAPABILITIES: &[&str] = &[
    "CAP_AUDIT_WRITE",
    "CAP_CHOWN",
    "CAP_DAC_OVERRIDE",
    "CAP_FOWNER",
    "CAP_FSETID",
    "CAP_KILL",
    "CAP_MKNOD",
    "CAP_NET_BIND_SERVICE",
    "CAP_NET_RAW",
    "CAP_SETFCAP",
    "CAP_SETGID",
    "CAP_SETPCAP",
    "CAP_SETUID",
    "CAP_SYS_CHROOT",
];

/// Reports a service that keeps Linux capabilities, because it doesn't set `cap_drop: [ALL]`.
fn check(service: &Named<Service>, _: &Stack, context: &mut RuleContext) {
    // An unknown variable may stand for any capability, or for `ALL`.
    if has_unknown(service.cap_add.iter().chain(&service.cap_drop)) {
        return;
    }

    let count = match kept_capability_count(service) {
        Some(0) => return,
        Some(1) => "1 Linux capability".to_owned(),
        Some(count) => format!("{count} Linux capabilities"),
        // The service has `cap_add: [ALL]`.
        None => "all Linux capabilities".to_owned(),
    };
    let message =
        format!("{} has {count}, and most applications need none", backticked_name(service));
    context
        .report(service_report_location(service), message)
        .help("add `cap_drop: [ALL]`, and add the needed ones with `cap_add`");
}

/// Returns the number of capabilities that a service has, or `None` if it has all. Returns 0 if it
/// drops `ALL`, because any others were then added deliberately.
fn kept_capability_count(service: &Service) -> Option<usize> {
    let names = |all: &[Text]| all.iter().map(|it| normalize(&it.value)).collect::<Vec<_>>();
    let add = names(&service.cap_add);
    let drop = names(&service.cap_drop);
    let is_all = |it: &String| matches!(it.as_str(), "ALL" | "CAP_ALL");
    if drop.iter().any(is_all) {
        return Some(0);
    }

    let is_kept = |it: &&&str| !drop.iter().any(|name| name == **it);
    let others = add.iter().filter(|it| !DEFAULT_CAPABILITIES.contains(&it.as_str()));
    (!add.iter().any(is_all))
        .then(|| DEFAULT_CAPABILITIES.iter().filter(is_kept).count() + others.count())
}
