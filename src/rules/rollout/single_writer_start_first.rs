//! Update runs 2 copies of a database on the same data.
//!
//! ## Why
//!
//! With `order: start-first`, the new task starts while the old one still runs. Both processes then
//! use the same data: the new one does not start, or the data is damaged.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   db:
//!     image: postgres:17
//!     volumes: ["data:/var/lib/postgresql/data"]
//!     deploy:
//!       placement: {constraints: [node.labels.db == true]}
//!       update_config: {order: start-first}
//! volumes:
//!   data: {}
//! ```
//!
//! ## Fix
//!
//! Stop the old task first:
//!
//! ```yaml good
//! services:
//!   db:
//!     image: postgres:17
//!     volumes: ["data:/var/lib/postgresql/data"]
//!     deploy:
//!       placement: {constraints: [node.labels.db == true]}
//!       update_config: {order: stop-first}
//! volumes:
//!   data: {}
//! ```
//!
//! ## Source
//!
//! SwarmKit's updater (`manager/orchestrator/update/updater.go`): Swarm stops the old task when the
//! new one runs. Reported in docker-library/postgres#171.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::{Service, Stack};

use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::edit::Patch;
use crate::rules::framework::rule::{Check, Findings, Group, Preset, Rule, Traits};
use crate::rules::mounts::{data_mount, has_one_writer};
use crate::rules::services::{known, start_first};
use crate::rules::words::code;

pub(crate) const RULE: Rule = Rule {
    id: "single-writer-start-first",
    summary: "update runs 2 copies of a database on the same data",
    group: Group::Rollout,
    severity: Severity::Error,
    preset: Preset::Default,
    check: Check::Service(check),
    ..Rule::USUAL
};

pub(crate) const TRAITS: Traits = Traits::STOPS_TASKS;

fn check(service: &Named<Service>, _: &Stack, found: &mut Findings) {
    let (Some(order), Some(known)) = (start_first(service), known(service)) else { return };
    if !has_one_writer(service, &known) || data_mount(service, &known).is_none() {
        return;
    }
    let patch = found.site(order.place.span).and_then(|it| it.replace("stop-first"));
    found
        .report(
            order,
            format!("an update runs 2 copies of {} on the same data", code(&service.name.value)),
        )
        .note(
            "`start-first` starts the new task before the old one stops. This can damage the data.",
        )
        .help("use `order: stop-first`")
        .fix(Patch::safe(patch, "use `stop-first`"));
}
