//! Detects a client that needs to reach a service's individual tasks, but connects to its virtual IP address.
//!
//! ## Why
//!
//! A service's name resolves to a single virtual IP address, and Swarm sends each new connection to the next task.
//! This causes problems for clients that need to tell the tasks apart:
//!
//! - Prometheus scrapes one task at a time, and mixes the metrics of different tasks into one series.
//! - A proxy with sticky sessions sees only one upstream, so it can't keep a client on the same task.
//! - A client of an agent that runs on every node gets its answers from a different node each time.
//!
//! ## Example
//!
//! Prometheus scrapes `api` as a single target, although the service has three replicas:
//!
//! ```yaml prometheus.yml
//! scrape_configs:
//!   - job_name: api
//!     static_configs: [{targets: ["api:8080"]}]
//! ```
//!
//! ```yaml bad
//! services:
//!   metrics:
//!     image: example/prometheus:3.5
//!     configs: [{source: scrape, target: /etc/prometheus/prometheus.yml}]
//!   api:
//!     image: example/api:1.2
//!     deploy: {replicas: 3}
//! configs:
//!   scrape: {file: ./prometheus.yml}
//! ```
//!
//! ## Fix
//!
//! Use the name `tasks.api`, which resolves to the addresses of all tasks. A static target would still reach only
//! one task at a time, so list the name under `dns_sd_configs`, where Prometheus regularly looks up every address:
//!
//! ```yaml prometheus.yml good
//! scrape_configs:
//!   - job_name: api
//!     dns_sd_configs: [{names: [tasks.api], type: A, port: 8080}]
//! ```
//!
//! For a proxy, use the equivalent setting:
//!
//! | Proxy | Setting |
//! |---|---|
//! | nginx | `server tasks.api:8080 resolve`, with `zone` and `resolver 127.0.0.11` |
//! | Caddy | `dynamic a tasks.api 8080` |
//! | `haproxy` | `server-template api 10 tasks.api:8080`, with `resolvers` |
//! | Traefik | labels on the service, without `lbswarm` |
//!
//! ## Details
//!
//! The rule applies to services with several replicas, and to global services that can run on several nodes.
//!
//! ## Source
//!
//! Docker manual, "Manage swarm service networks". Reported in vegasbrianc/prometheus#79.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::calls::{
    Balancing, CallSource, CallTarget, ConfiguredProgram, DnsAnswer, ServiceCall, TASKS,
};
use crate::behavior::message_format::backticked;
use crate::behavior::services::{backticked_name, has_several_tasks, may_skip_virtual_ip};
use crate::behavior::traefik::{TraefikNode, labels_of};
use crate::rules::advice::with_file_edit_caveat;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::{
    Absence, Check, Group, Grouping, Rule, RuleContext, RuleImpact,
};
use crate::rules::shared::node_agent::speaks_for_node;

pub(crate) const RULE: Rule = Rule {
    id: "virtual-address-hides-tasks",
    summary: "caller needs single tasks, but gets one virtual address",
    group: Group::Network,
    severity: Severity::Warning,
    impact: RuleImpact::Breaks,
    check: Check::Several(&[Check::Stack(check), Check::Service(check_labels)]),
    grouping: Grouping::Alike,
    absence: Absence::Specific,
    ..Rule::DEFAULT
};

/// Reports an address that gives its client one task at a time, although the client needs to tell the tasks apart. An
/// example is a static Prometheus target `api:8080` for three replicas.
fn check(stack: &Stack, context: &mut RuleContext) {
    for call in context.calls() {
        // Without a common network, the caller reaches no task at all. Skip the call if that is unknown, too.
        let Some(target) = call.target().filter(|it| it.shares_network == Some(true)) else {
            continue;
        };
        let has_several = |it: &&Named<Service>| has_several_tasks(it, stack);
        let Some(service) = target.service.find(stack).filter(has_several) else { continue };
        let Some(why) = why_tasks_are_hidden(call, target) else { continue };

        let name = call.host.strip_prefix(TASKS).unwrap_or(&call.host);
        if let Some(message) = impact(call, name, service) {
            context.report_call(call, message).note(why).help(with_file_edit_caveat(
                call,
                stack,
                Help::naming(name, |it| help(call, it)),
            ));
        }
    }
}

/// Says why a caller can't tell the tasks of the `target` service apart at the address in `call`, or returns `None` if
/// it may be able to.
fn why_tasks_are_hidden(call: &ServiceCall, target: &CallTarget) -> Option<&'static str> {
    Some(match target.answer {
        DnsAnswer::VirtualAddress => {
            "The name resolves to one virtual IP address, and each new connection goes to the \
             next task."
        }
        // `tasks.NAME` and `endpoint_mode: dnsrr` give the addresses of all tasks. For scraping or sticky sessions,
        // that only helps if the program uses them all, and looks them up again.
        DnsAnswer::Tasks if call.balancing != Balancing::Any && !follows_tasks(call) => {
            if call.source == CallSource::Config(ConfiguredProgram::Nginx) {
                "nginx looks the name up only when it starts, and new tasks get new addresses."
            } else {
                "The name has an address for each task, but this setting uses one at a time."
            }
        }
        DnsAnswer::Tasks | DnsAnswer::Unknown => return None,
    })
}

/// Says what goes wrong for the caller of `name`, or returns `None` if any task of `service` will do.
fn impact(call: &ServiceCall, name: &str, service: &Named<Service>) -> Option<String> {
    let caller = backticked(&call.caller.service);
    let host = backticked(name);
    // The tasks of an agent, such as a metrics exporter, each answer for their own node. That doesn't matter if the
    // service calls itself, or if a setting such as `--providers.swarm.endpoint` asks about the whole swarm.
    let is_of_agent = || {
        call.is_connection()
            && call.own_service().is_none()
            && !call.setting_has(&["SWARM"])
            && speaks_for_node(service, call.port.map(u32::from)).is_some()
    };

    Some(match call.balancing {
        Balancing::Scrape => format!("{caller} will mix the metrics of the tasks of {host}"),
        Balancing::Sticky => format!("{caller} cannot keep a client on one task of {host}"),
        Balancing::Any if is_of_agent() => {
            format!("{caller} will get answers from a different node each time it calls {host}")
        }
        Balancing::Any => return None,
    })
}

/// Says how the program that makes a `call` can reach each task of the service `name`.
fn help(call: &ServiceCall, name: &str) -> String {
    let tasks = backticked(&format!("{TASKS}{name}"));
    match call.source {
        // A caller that neither scrapes nor has sticky sessions is only reported as the client of a per-node agent.
        _ if call.balancing == Balancing::Any => {
            format!(
                "use each address of {tasks}, or publish the port with `mode: host` and ask one node"
            )
        }
        CallSource::Config(ConfiguredProgram::Prometheus) => {
            format!(
                "list {tasks} under `dns_sd_configs` with `type: A` and `port`, not under `static_configs`"
            )
        }
        CallSource::Config(ConfiguredProgram::Caddy) => format!("use {tasks} with `dynamic a`"),
        CallSource::Config(ConfiguredProgram::HaProxy) => {
            format!("use {tasks} with `server-template` and `resolvers`")
        }
        CallSource::Config(ConfiguredProgram::Nginx) => format!(
            "use {tasks} with the option `resolve`, a `zone` and `resolver 127.0.0.11` (nginx 1.27.3 or later)"
        ),
        _ => "use labels on the service, so that Traefik finds its tasks".to_owned(),
    }
}

/// Whether the setting of a call makes its program use all addresses of a name, and look them up again.
fn follows_tasks(call: &ServiceCall) -> bool {
    matches!(&*call.setting, "dynamic" | "names" | "resolve" | "server-template")
}

/// Reports a service that has sticky sessions, but also the label `lbswarm=true`. That label makes Traefik connect to
/// the virtual IP address, so it can't choose the task.
fn check_labels(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    // A single task gets all requests anyway, and with `endpoint_mode: dnsrr` there is no virtual IP address.
    if !has_several_tasks(service, stack) || may_skip_virtual_ip(service) {
        return;
    }
    let Some(labels) = labels_of(service, stack) else { return };
    let Some(lbswarm) = labels.virtual_address() else { return };

    // Any label with a value at or below `loadbalancer.sticky`, such as `sticky.cookie.name=id`, asks for sticky
    // sessions.
    let mut sections = labels.balancers().filter_map(|it| it.node.get("loadbalancer.sticky"));
    let has_value = |it: &TraefikNode| it.text().is_some();
    let Some(sticky) = sections.find(|it| it.all().into_iter().any(has_value)) else { return };

    let message =
        format!("Traefik cannot keep a client on one task of {}", backticked_name(service));
    context
        .report(lbswarm.name_at.place, message)
        .related(sticky.name_at.place.span, "the sticky sessions")
        .help("remove this label, so that Traefik connects to the tasks");
}
