//! Protocols and modes of ports that Swarm does not know.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::field::Field;
use swarm_plan_core::stack::{Service, Stack};

use crate::models::words::{change_to, code, listed};
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::edit::Patch;
use crate::rules::framework::rule::Findings;
use crate::rules::near;

const PROTOCOLS: &[&str] = &["tcp", "udp", "sctp"];

const MODES: &[&str] = &["ingress", "host"];

pub(super) fn check(service: &Named<Service>, _: &Stack, found: &mut Findings) {
    for port in service.ports.iter().filter(|it| !it.short) {
        for (word, known, becomes) in
            [(&port.protocol, PROTOCOLS, "for TCP"), (&port.mode, MODES, "on every node")]
        {
            let Field::Known(word) = Field::of(word) else { continue };
            let lower = word.value.to_lowercase();
            if lower.is_empty() || known.contains(&lower.as_str()) {
                continue;
            }

            let meant = near(&lower, known.iter().copied());
            let patch = meant.and_then(|meant| found.site(word.span())?.replace(meant));
            let message = format!(
                "Swarm publishes the port {becomes}, because it does not know {}",
                code(&word.value)
            );
            found
                .report(word, message)
                .help(format!("use one of {}", listed(known.iter().copied())))
                .fix(Patch::risky(patch, change_to(meant)))
                .at_least(Severity::Error);
        }
    }
}
