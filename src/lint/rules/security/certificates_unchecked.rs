//! Detects a setting that turns off the verification of TLS certificates.
//!
//! ## Why
//!
//! The connection is still encrypted, but the application doesn't check who is at the other end. An attacker who
//! intercepts it can pose as the server, and read or modify all traffic, including passwords.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   proxy:
//!     image: traefik:v3.7
//!     command:
//!       - --providers.swarm.endpoint=tcp://socket:2375
//!       - --serversTransport.insecureSkipVerify=true
//! ```
//!
//! ## Fix
//!
//! Remove `insecureSkipVerify`, and give Traefik the certificate of the authority that signed your servers'
//! certificates:
//!
//! ```yaml good
//! services:
//!   proxy:
//!     image: traefik:v3.7
//!     command:
//!       - --providers.swarm.endpoint=tcp://socket:2375
//!       - --serversTransport.rootCAs=/run/secrets/ca
//!     secrets: [ca]
//! secrets:
//!   ca: {external: true}
//! ```
//!
//! ## Source
//!
//! Traefik's manual, `serversTransport.insecureSkipVerify`; the manuals of Node.js, Git and Grafana.

use swarm_plan_core::image::accepts_any_certificate;
use swarm_plan_core::source::{Named, ValueLocation};
use swarm_plan_core::stack::field::FieldValue;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::message_format::backticked;
use crate::behavior::traefik::effective_startup_options;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact};
use crate::rules::shared::texts;

pub(crate) const RULE: Rule = Rule {
    id: "certificates-unchecked",
    summary: "application accepts any certificate",
    group: Group::Security,
    severity: Severity::Info,
    impact: RuleImpact::Exposes,
    check: Check::Service(check),
    ..Rule::DEFAULT
};

/// Reports the known options and variables that turn off the verification of TLS certificates.
fn check(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    for (option, written) in &effective_startup_options(service, stack) {
        // An option without a value is switched on.
        let (name, value) = option.split_once('=').unwrap_or((option, "true"));
        if accepts_any_certificate(name, value) {
            report(texts::word(written, context), name, context);
        }
    }

    for variable in &service.environment {
        let FieldValue::Known(value) = FieldValue::of(&variable.value) else {
            continue;
        };
        if accepts_any_certificate(&variable.name.value, &value.value) {
            report(value.place, &variable.name.value, context);
        }
    }
}

fn report(at: ValueLocation, setting: &str, context: &mut RuleContext) {
    context
        .report(
            at,
            format!("the application accepts any certificate because of {}", backticked(setting)),
        )
        .help(
            "make the application trust the certificates of its servers, or its connections \
             will fail when you remove the setting",
        );
}
