//! Detects an application that tries to listen on its own service name.
//!
//! ## Why
//!
//! In a swarm, a service's name resolves to a virtual IP address that doesn't belong to any container. An
//! application that listens on that name either fails to start or receives no connections. The same setting works
//! with `docker compose`, where the name resolves to the container's own address.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   api:
//!     image: example/api:3.1
//!     command: [gunicorn, --bind, "api:8000", "app:server"]
//! ```
//!
//! ## Fix
//!
//! Listen on all addresses by replacing the service name with `0.0.0.0`:
//!
//! ```yaml good
//! services:
//!   api:
//!     image: example/api:3.1
//!     command: [gunicorn, --bind, "0.0.0.0:8000", "app:server"]
//! ```
//!
//! If the application has to use the name, as ZooKeeper does, set the service's `hostname` to that name. Inside the
//! container, the name then resolves to the task's own address.
//!
//! ## Source
//!
//! Reported in 31z4/zookeeper-docker#27, moby/moby#30874 and moby/moby#30963.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::model::{Text, text};
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::calls::{AddressRole, DnsAnswer};
use crate::behavior::message_format::backticked;
use crate::behavior::services::{backticked_name, known_env_value};
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "listens-on-virtual-address",
    summary: "application listens on the virtual address of its service",
    group: Group::Network,
    severity: Severity::Warning,
    impact: RuleImpact::Breaks,
    check: Check::Service(check),
    ..Rule::DEFAULT
};

/// Reports a service that listens on its own name, as `api` does with `--bind api:8000`. The name resolves to a virtual
/// IP address, which no container has.
fn check(service: &Named<Service>, _: &Stack, context: &mut RuleContext) {
    for call in context.calls_of(service) {
        // ZooKeeper listens for its peers on its own entry in the list of servers.
        let is_own_entry = || {
            own_zookeeper_entry(service)
                .is_some_and(|(list, host)| list.place == call.place && host == call.host)
        };
        if call.own_service().is_some_and(|it| it.answer == DnsAnswer::VirtualAddress)
            && (call.role == AddressRole::Listen || is_own_entry())
        {
            let name = backticked_name(service);
            let host = backticked(&call.host);
            let message =
                format!("{name} cannot listen on {host}, which is its virtual IP address");
            context.report(call, message).help(Help::naming(&host, |it| {
                format!("listen on `0.0.0.0`, or set `hostname` to {it}")
            }));
        }
    }
}

/// Returns ZooKeeper's list of servers, and the host in this server's own entry, on which it listens for its peers.
fn own_zookeeper_entry(service: &Service) -> Option<(&Text, &str)> {
    let first = |names: &[&str]| names.iter().find_map(|it| known_env_value(service, it));
    let servers = first(&["ZOO_SERVERS", "ZOOKEEPER_SERVERS"])?;
    let id = &first(&["ZOO_MY_ID", "ZOO_SERVER_ID", "ZOOKEEPER_SERVER_ID"])?.value;

    // A setting such as `quorumListenOnAllIPs=true` makes it listen on all addresses instead.
    let listens_on_all = service.environment.iter().any(|entry| {
        let setting = format!("{}={}", entry.name.value, text(entry.value.as_ref()));
        setting.replace('_', "").to_ascii_lowercase().contains("allips")
    });
    if listens_on_all {
        return None;
    }

    // The list is either `server.1=zoo1:2888:3888 server.2=…`, or `zoo1:2888:3888,zoo2:…` in the order of the IDs,
    // which start at 1.
    let mut entries = servers.value.split_whitespace();
    let entry = match entries.find_map(|it| it.strip_prefix(&format!("server.{id}="))) {
        Some(entry) => entry,
        None => servers.value.split([',', ';']).nth(id.parse::<usize>().ok()?.checked_sub(1)?)?,
    };
    Some((servers, entry.split(':').next()?))
}
