//! Finds the published ports that `check` reports as a security risk, so that the `ports` command can flag them.

use swarm_plan_core::cluster::firewall::{Ports, Transport};
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::field::FieldValue;
use swarm_plan_core::stack::model::Port;
use swarm_plan_core::stack::{Service, Stack};
use swarm_plan_core::value::namespace::Namespace;
use swarm_plan_lint::analysis::{self, JudgmentScope};
use swarm_plan_lint::rules;
use swarm_plan_lint::rules::framework::diagnostic::Severity;
use swarm_plan_lint::rules::framework::finding::Finding;
use swarm_plan_lint::rules::framework::rule::Impact;

use crate::deploy::judged_swarm::JudgedStack;

/// A published port that leaves something open, according to an error or a warning.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ExposedPort {
    /// The name of the service in the swarm.
    pub service: String,
    transport: Transport,
    /// `None` if Swarm chooses the number.
    published: Option<u16>,
    pub rule: &'static str,
    pub severity: Severity,
}

impl ExposedPort {
    /// Whether it is among these ports of its service.
    pub fn is_in(&self, ports: &Ports) -> bool {
        let Ports::Of(transport, range) = ports else { return false };
        let is_chosen_by_swarm = *range == swarm_plan_core::ports::DYNAMIC_PORTS;
        *transport == self.transport
            && self.published.map_or(is_chosen_by_swarm, |it| range.contains(&it))
    }
}

/// Runs all rules on a stack, and returns the published ports that an error or a warning reports as exposed, such
/// as that of a database. Findings that settings or ignore comments turn off do not count.
pub fn exposed_ports(judged: &JudgedStack) -> Vec<ExposedPort> {
    let stack = &judged.prepared.stack;
    // Without any port the result is empty, so the cost of running the rules can be saved.
    if stack.services.iter().all(|service| service.ports.is_empty()) {
        return Vec::new();
    }

    let report = analysis::judge(judged.prepared, judged.sources, JudgmentScope::default()).report;
    let reports_exposure = |finding: &&Finding| {
        finding.severity >= Severity::Warning && finding.stage.impact == Impact::Exposure
    };

    let mut exposed = Vec::new();
    for finding in report.findings.iter().filter(reports_exposure) {
        let Some(service) = finding.service.as_ref().and_then(|key| stack.service(key)) else {
            continue;
        };

        for port in ports_of(finding, service, stack) {
            // `None` means that Swarm chooses the port, as it does if `published` is 0 or absent.
            let published = match FieldValue::of(&port.published) {
                FieldValue::Known(number) => {
                    u16::try_from(number.value).ok().filter(|number| *number > 0)
                }
                FieldValue::Absent => None,
                // With `published: ${PORT}` and no known value, we cannot tell which port to flag.
                FieldValue::Unknown(_) => continue,
            };
            exposed.push(ExposedPort {
                service: Namespace(&judged.member.name).qualify(&service.name.value),
                transport: match port.transport() {
                    "udp" => Transport::Udp,
                    "sctp" => Transport::Sctp,
                    _ => Transport::Tcp,
                },
                published,
                rule: finding.rule,
                severity: finding.severity,
            });
        }
    }
    exposed
}

/// Returns the ports that a finding points at, or that the setting at which it points opens.
fn ports_of<'a>(finding: &Finding, service: &'a Named<Service>, stack: &Stack) -> Vec<&'a Port> {
    let is_pointed_at = |port: &&Port| {
        let numbers = [&port.published, &port.target].into_iter().flatten().map(|it| it.place.span);
        numbers.chain([port.place.span]).any(|it| it.contains(finding.span))
    };
    let pointed_at: Vec<&Port> = service.ports.iter().filter(is_pointed_at).collect();
    if !pointed_at.is_empty() || finding.rule != rules::id::INSECURE_ADMIN_INTERFACE {
        return pointed_at;
    }

    let open = rules::admin_ports(service, stack);
    let is_open = |port: &&Port| port.target.as_ref().is_some_and(|it| open.contains(&it.value));
    service.ports.iter().filter(is_open).collect()
}
