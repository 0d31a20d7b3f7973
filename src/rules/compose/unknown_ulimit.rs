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

use crate::models::services::named;
use crate::models::words::{change_to, code, guess, listed, nearest};
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::edit::Patch;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "unknown-ulimit",
    summary: "limit under `ulimits` does not exist",
    group: Group::Compose,
    severity: Severity::Error,
    impact: RuleImpact::StopsTasks,
    check: Check::Service(check),
    suggests_spelling: true,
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

fn check(service: &Named<Service>, _: &Stack, context: &mut RuleContext) {
    // The Engine converts the name to upper case, and passes it to the runtime unchecked.
    let is_known = |name: &str| KNOWN.iter().any(|it| it.eq_ignore_ascii_case(name));
    for limit in service.ulimits.iter().filter(|it| !is_known(&it.name.value)) {
        let near = nearest(&limit.name.value, KNOWN.iter().copied());
        let patch = near.and_then(|near| context.site(limit.name.span())?.rename(near));
        let message = format!(
            "no task of {} can start: unknown limit {}",
            named(service),
            code(&limit.name.value)
        );
        context
            .draft()
            .of_typo_if(patch.is_some())
            .report(limit.name.place, message)
            .help(near.map_or_else(
                || format!("use one of {}", listed(KNOWN.iter().copied())).into(),
                guess,
            ))
            .fix(Patch::risky(patch, change_to(near)));
    }
}
