//! Detects a RabbitMQ service that has no fixed hostname.
//!
//! ## Why
//!
//! RabbitMQ names its data directory after its hostname. Unless you set `hostname`, every new container gets a
//! different one, so RabbitMQ starts empty after each update. Your queues and users remain in the old directory.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   queue:
//!     image: rabbitmq:4.1
//!     volumes: ["queue:/var/lib/rabbitmq"]
//!     deploy: {placement: {constraints: [node.labels.queue == true]}}
//! volumes:
//!   queue: {}
//! ```
//!
//! ## Fix
//!
//! Set a fixed `hostname`. This also changes the directory's name, so RabbitMQ will start empty one last time:
//!
//! ```yaml good
//! services:
//!   queue:
//!     image: rabbitmq:4.1
//!     hostname: queue
//!     volumes: ["queue:/var/lib/rabbitmq"]
//!     deploy: {placement: {constraints: [node.labels.queue == true]}}
//! volumes:
//!   queue: {}
//! ```
//!
//! ## Source
//!
//! The image's page on Docker Hub, "Running the daemon". Reported in docker-library/rabbitmq#392.

use swarm_plan_core::image::program::Role;
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::message_format::backticked_snippet;
use crate::behavior::mounts::data_mount;
use crate::behavior::services::{backticked_name, recognized_image};
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::edit::{Patch, YamlFragment};
use crate::rules::framework::rule::{ChangeRole, Check, Group, Rule, RuleContext, RuleImpact};

/// Variables that set the name of RabbitMQ's data directory.
const NAMES: &[&str] = &["RABBITMQ_MNESIA_DIR", "RABBITMQ_NODENAME"];

pub(crate) const RULE: Rule = Rule {
    id: "rabbitmq-without-hostname",
    summary: "RabbitMQ starts without its data after each update",
    group: Group::Storage,
    severity: Severity::Warning,
    impact: RuleImpact::Breaks,
    check: Check::Service(check),
    in_change: ChangeRole::EachRestart,
    ..Rule::DEFAULT
};

/// Reports a `rabbitmq` service with a data volume but no `hostname`. It names its data directory after the host name,
/// which differs for each container, so it starts empty after each update.
fn check(service: &Named<Service>, _: &Stack, context: &mut RuleContext) {
    let Some(known) = recognized_image(service).filter(|it| it.program().is(Role::DataByHostname))
    else {
        return;
    };
    // A variable such as `RABBITMQ_NODENAME` also fixes the name of the directory.
    let is_named = service.environment.iter().any(|it| NAMES.contains(&it.name.value.as_str()));
    let Some(mount) = data_mount(service, &known) else { return };
    if is_named || service.key("hostname").is_some() {
        return;
    }

    let site = context.editable_entry_at(service.name.span());
    let patch =
        site.and_then(|it| it.insert(&["hostname"], YamlFragment::text(&service.name.value)));
    let message = format!(
        "{} will start without its data after each update, because it has no `hostname`",
        backticked_name(service)
    );
    context
        .report_known_part(mount.place, message)
        .note(
            "RabbitMQ names its data directory after the host name, and each new container has a \
             new one.",
        )
        .help(format!(
            "add {}; it will start empty once more, unless you use the hostname of the running \
             task",
            backticked_snippet(&format!("hostname: {}", service.name.value))
        ))
        .fix(Patch::risky(patch, "set `hostname`"));
}
