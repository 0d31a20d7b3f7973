//! Published service is down during each update.
//!
//! ## Why
//!
//! With 1 replica and the default `order: stop-first`, the service is down from the moment the old
//! task stops until the new one runs. The node also pulls the image during this time.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: example/shop:4.2
//!     ports: ["80:8080"]
//! ```
//!
//! ## Fix
//!
//! Start the new task first, or run 2 replicas, if the program supports it:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: example/shop:4.2
//!     ports: ["80:8080"]
//!     deploy:
//!       update_config: {order: start-first}
//! ```
//!
//! ## Source
//!
//! SwarmKit's updater (`manager/orchestrator/update/updater.go`); moby/moby#30321.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::model::is_true;
use swarm_plan_core::stack::{Service, Stack};

use crate::models::services::{head, host_port, known, may_start_first, replicas};
use crate::models::words::code;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Findings, Group, Preset, Rule, Traits};

pub(crate) const RULE: Rule = Rule {
    id: "stop-first-gap",
    summary: "published service is down during each update",
    group: Group::Rollout,
    severity: Severity::Info,
    preset: Preset::Pedantic,
    check: Check::Service(check),
    ..Rule::USUAL
};

pub(crate) const TRAITS: Traits = Traits { needs_all_files: true, ..Traits::STOPS_NOTHING };

fn check(service: &Named<Service>, _: &Stack, found: &mut Findings) {
    let single = replicas(service) == Some(1) && !may_start_first(service);
    let routed = service.ports.iter().any(|it| host_port(it).is_none());
    let stateful = known(service).is_some_and(|it| it.product.single_writer);
    if single && routed && !stateful && service.volumes.iter().all(|it| is_true(&it.read_only)) {
        let message = format!(
            "{} will be down during each update, because it has only 1 replica",
            code(&service.name.value)
        );
        found.report(head(service), message).help(
            "set `order: start-first` in `update_config` and `rollback_config`\nor run 2 replicas",
        );
    }
}
