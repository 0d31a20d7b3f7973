//! Detects a database that only has the default 10 seconds to shut down.
//!
//! ## Why
//!
//! Docker kills a container that hasn't stopped within its `stop_grace_period`. If a database is still writing at
//! that point, it has to recover its data at the next start, which can take longer than a clean shutdown.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   db:
//!     image: postgres:17
//!     volumes: ["data:/var/lib/postgresql/data"]
//!     deploy: {placement: {constraints: [node.labels.db == true]}}
//! volumes:
//!   data: {}
//! ```
//!
//! ## Fix
//!
//! Set `stop_grace_period` to one minute, which is the longest that Swarm waits for an old task during an update:
//!
//! ```yaml good
//! services:
//!   db:
//!     image: postgres:17
//!     stop_grace_period: 1m
//!     volumes: ["data:/var/lib/postgresql/data"]
//!     deploy: {placement: {constraints: [node.labels.db == true]}}
//! volumes:
//!   data: {}
//! ```
//!
//! ## Source
//!
//! The manuals of the databases, about shutdown; SwarmKit's `defaultOldTaskTimeout`.

use swarm_plan_core::image::RecognizedImage;
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::message_format::backticked;
use crate::behavior::mounts::data_mount;
use crate::behavior::services::{recognized_image, service_report_location};
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Absence, Check, Group, Preset, Rule, RuleContext, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "stateful-short-grace",
    summary: "database has only 10s to stop",
    group: Group::Rollout,
    severity: Severity::Info,
    impact: RuleImpact::Minor,
    preset: Preset::Pedantic,
    check: Check::Service(check),
    absence: Absence::Common,
    ..Rule::DEFAULT
};

/// Reports a database or a queue that has only the default 10 seconds to stop. It is skipped if its data is on no named
/// volume or bind mount, because the next task then has nothing to repair.
fn check(service: &Named<Service>, _: &Stack, context: &mut RuleContext) {
    let Some(known) = recognized_image(service).filter(RecognizedImage::is_stateful) else {
        return;
    };
    if !service.stop_grace_period().is_absent() || data_mount(service, &known).is_none() {
        return;
    }
    let message = format!(
        "Docker will kill {} 10s after the stop signal, even while it writes data",
        backticked(&service.name.value)
    );
    context
        .report(service_report_location(service), message)
        .note("The database might have to repair its data at the next start.")
        .help("add `stop_grace_period: 1m`");
}
