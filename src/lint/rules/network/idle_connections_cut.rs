//! Detects a database or message queue whose idle connections will be dropped after 15 minutes.
//!
//! ## Why
//!
//! Clients connect to a service through its virtual IP address, where the kernel drops any connection that has been
//! idle for 900 seconds. Connection pools don't notice this, so the next use of the connection fails with
//! "connection reset by peer".
//!
//! ## Example
//!
//! Applications usually keep their connections to this database open, even when there is no traffic.
//!
//! ```yaml bad
//! services:
//!   db:
//!     image: postgres:17
//! ```
//!
//! ## Fix
//!
//! Set `endpoint_mode: dnsrr` on the database, so that clients bypass the virtual IP address and connect directly to
//! its task. Alternatively, keep the connections alive by setting `net.ipv4.tcp_keepalive_time` to less than 900 under
//! the `sysctls` of the database.
//!
//! ```yaml good
//! services:
//!   db:
//!     image: postgres:17
//!     deploy: {endpoint_mode: dnsrr}
//! ```
//!
//! ## Source
//!
//! moby/moby#31208, docker-library/postgres#1110.

use swarm_plan_core::image::Kind;
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::message_format::backticked;
use crate::behavior::services::{may_skip_virtual_ip, recognized_image, service_report_location};
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Preset, Rule, RuleContext, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "idle-connections-cut",
    summary: "idle connections break after 15m",
    group: Group::Network,
    severity: Severity::Info,
    impact: RuleImpact::Minor,
    preset: Preset::All,
    check: Check::Service(check),
    ..Rule::DEFAULT
};

/// Reports a database or a queue behind a virtual IP address, where the kernel drops connections that are idle for 900
/// seconds. The pools of their clients keep such connections open.
fn check(service: &Named<Service>, _: &Stack, context: &mut RuleContext) {
    let Some(known) = recognized_image(service) else { return };
    let keeps_connections = matches!(known.product.kind, Kind::Database | Kind::Queue)
        && !known.product.ports.is_empty();
    // With `endpoint_mode: dnsrr`, clients connect to the tasks instead.
    let is_direct = may_skip_virtual_ip(service);
    let sends_keepalives =
        service.sysctls.iter().any(|it| it.name.value == "net.ipv4.tcp_keepalive_time")
            || service.command.iter().flatten().any(|it| it.value.contains("keepalive"));

    if keeps_connections && !is_direct && !sends_keepalives {
        let message = format!(
            "connections to {} will break after 15m without traffic",
            backticked(&service.name.value)
        );
        context
            .report(service_report_location(service), message)
            .help("set `net.ipv4.tcp_keepalive_time` to less than 900 under `sysctls`");
    }
}
