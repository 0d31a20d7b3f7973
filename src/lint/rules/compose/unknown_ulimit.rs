//! Detects an unknown limit under `ulimits`.
//!
//! ## Why
//!
//! `docker stack deploy` doesn't validate the names of limits. The deployment succeeds, but the
//! nodes reject the service's tasks, so none of them can start.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.27
//!     ulimits:
//!       nofiles: 65536
//! ```
//!
//! ## Fix
//!
//! Correct the name. The limit on open files is called `nofile`:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: nginx:1.27
//!     ulimits:
//!       nofile: 65536
//! ```
//!
//! ## Source
//!
//! moby/moby, `daemon/oci_linux.go`, and runc: `wrong rlimit value`. Reported in DocNow/docnow#85.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::message_format::{
    backticked, backticked_sorted_list, closest_spelling, did_you_mean_help, spelling_fix_title,
};
use crate::behavior::services::backticked_name;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::edit::Patch;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact, RuleTag};

pub(crate) const RULE: Rule = Rule {
    id: "unknown-ulimit",
    summary: "limit under `ulimits` does not exist",
    group: Group::Compose,
    severity: Severity::Error,
    impact: RuleImpact::StopsTasks,
    check: Check::Service(check),
    tags: &[RuleTag::SuggestsSpelling],
    ..Rule::DEFAULT
};

const KNOWN: &[&str] = &[
    "as",
    "core",
    "cpu",
    "data",
    "fsize",
    "locks",
    "memlock",
    "msgqueue",
    "nice",
    "nofile",
    "nproc",
    "rss",
    "rtprio",
    "rttime",
    "sigpending",
    "stack",
];

/// Reports a name under `ulimits` that doesn't exist, such as `nofiles`. The deploy doesn't validate it, so it
/// succeeds, and the nodes then reject every task.
fn check(service: &Named<Service>, _: &Stack, context: &mut RuleContext) {
    // The Engine converts the name to upper case, and passes it to the runtime unchecked.
    let is_known = |name: &str| KNOWN.iter().any(|it| it.eq_ignore_ascii_case(name));
    for limit in service.ulimits.iter().filter(|it| !is_known(&it.name.value)) {
        let near = closest_spelling(&limit.name.value, KNOWN.iter().copied());
        let patch =
            near.and_then(|near| context.editable_entry_at(limit.name.span())?.rename(near));
        let message = format!(
            "no task of {} can start: unknown limit {}",
            backticked_name(service),
            backticked(&limit.name.value)
        );
        context
            .draft()
            .of_typo_if(patch.is_some())
            .report(limit.name.place, message)
            .help(near.map_or_else(
                || format!("use one of {}", backticked_sorted_list(KNOWN.iter().copied())).into(),
                did_you_mean_help,
            ))
            .fix(Patch::risky(patch, spelling_fix_title(near)));
    }
}
