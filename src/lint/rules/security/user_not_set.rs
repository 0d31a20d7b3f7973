//! Detects a service that doesn't specify which user it runs as.
//!
//! ## Why
//!
//! Without `user`, the container runs as the image's default user, which is root for most images. An attacker who
//! can run code in the application then becomes root in the container.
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
//! Set `user` to an unprivileged user that the image supports:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: example/shop:4.2
//!     user: "1000:1000"
//! ```
//!
//! ## Source
//!
//! CIS Docker Benchmark 4.1.

use swarm_plan_core::image::facts::ImageConfig;
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::services::{backticked_name, service_report_location};
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Absence, Check, Group, Preset, Rule, RuleContext, RuleImpact};
use crate::rules::shared::socket::user_with_socket_group;

pub(crate) const RULE: Rule = Rule {
    id: "user-not-set",
    summary: "service does not set a user",
    group: Group::Security,
    severity: Severity::Info,
    impact: RuleImpact::Exposes,
    preset: Preset::Pedantic,
    check: Check::Service(check),
    absence: Absence::Specific,
    ..Rule::DEFAULT
};

fn check(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    let config = stack.images.config(service);
    if !service.user().is_absent() || config.is_some_and(|it| !it.user.is_empty()) {
        return;
    }

    let image = if config.is_some_and(ImageConfig::is_complete) {
        "its image starts as root"
    } else {
        "most images run as root"
    };
    context
        .report(
            service_report_location(service),
            format!("{} does not set a user, and {image}", backticked_name(service)),
        )
        .help(
            user_with_socket_group(service)
                .unwrap_or("add `user: \"1000\"`, or another user that the image supports"),
        );
}
