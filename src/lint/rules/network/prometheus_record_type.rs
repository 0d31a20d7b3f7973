//! Detects a Prometheus scrape job that looks up SRV records, which Docker's DNS doesn't provide.
//!
//! ## Why
//!
//! Prometheus's `dns_sd_configs` looks up SRV records by default, but Docker only provides address records for
//! services. The job finds no targets, so it collects no metrics, and no alert tells you that a target is down.
//!
//! ## Example
//!
//! ```yaml prometheus.yml
//! scrape_configs:
//!   - job_name: api
//!     dns_sd_configs: [{names: [tasks.api], port: 8080}]
//! ```
//!
//! ```yaml bad
//! services:
//!   metrics:
//!     image: example/prometheus:3.5
//!     configs: [{source: scrape, target: /etc/prometheus/prometheus.yml}]
//!   api:
//!     image: example/api:1.2
//! configs:
//!   scrape: {file: ./prometheus.yml}
//! ```
//!
//! ## Fix
//!
//! Add `type: A` to look up addresses instead. This type also requires a `port`, which the example already has:
//!
//! ```yaml prometheus.yml good
//! scrape_configs:
//!   - job_name: api
//!     dns_sd_configs: [{names: [tasks.api], type: A, port: 8080}]
//! ```
//!
//! ## Source
//!
//! Prometheus, `DefaultSDConfig` in `discovery/dns/dns.go`.

use std::collections::BTreeMap;

use swarm_plan_core::stack::Stack;

use crate::behavior::calls::config::record_types;
use crate::behavior::calls::{CallSource, ConfiguredProgram, HostResolution, TASKS};
use crate::behavior::message_format::backticked;
use crate::rules::advice::with_file_edit_caveat;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "prometheus-record-type",
    summary: "scrape job asks for records that Docker does not have",
    group: Group::Network,
    severity: Severity::Warning,
    impact: RuleImpact::Breaks,
    check: Check::Stack(check),
    ..Rule::DEFAULT
};

/// Reports a name such as `tasks.exporter` in `dns_sd_configs` for which Prometheus asks for SRV records. Docker's
/// DNS has none.
fn check(stack: &Stack, context: &mut RuleContext) {
    let mut types_by_file = BTreeMap::new();
    for call in context
        .calls()
        .iter()
        .filter(|it| it.source == CallSource::Config(ConfiguredProgram::Prometheus))
    {
        // Only Docker's DNS lacks SRV records, so the name must be that of a known service, or start with `tasks.`. A
        // guess is text that may not be an address at all.
        let asks_for_tasks =
            call.host.starts_with(TASKS) && call.resolution != HostResolution::Outside;
        let is_of_swarm = call.target().is_some() || asks_for_tasks;
        if !is_of_swarm || call.is_guess {
            continue;
        }

        let Some(file) = &call.file else { continue };
        let Some(config_text) = stack.context.config_texts.contents.get(&file.path) else {
            continue;
        };
        // A call only knows its position in the file, so find the item around it. Each file is scanned once.
        let types = types_by_file.entry(&file.path).or_insert_with(|| record_types(config_text));
        let Some((_, record_type)) =
            types.iter().find(|(range, _)| range.contains(&file.range.start))
        else {
            continue;
        };

        // `SRV` is the default of Prometheus.
        if record_type.as_ref().is_none_or(|it| it.eq_ignore_ascii_case("SRV")) {
            let caller = backticked(&call.caller.service);
            let host = backticked(&call.host);
            context
                .report_call(call, format!("{caller} will find no targets under {host}"))
                .note("It asks for SRV records, and Docker has none.")
                .help(with_file_edit_caveat(
                    call,
                    stack,
                    "set `type: A` and `port` in this item of `dns_sd_configs`",
                ));
        }
    }
}
