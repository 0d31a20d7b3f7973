//! Program listens on the virtual address of its service.
//!
//! ## Why
//!
//! The name of a service resolves to a virtual address, which no container has. A program that listens
//! on this name fails to start, or gets no connections. With `docker compose`, the same name is the
//! address of the container.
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
//! Listen on all addresses:
//!
//! ```yaml good
//! services:
//!   api:
//!     image: example/api:3.1
//!     command: [gunicorn, --bind, "0.0.0.0:8000", "app:server"]
//! ```
//!
//! If the program needs the name, as ZooKeeper does, set `hostname` to it. The name then resolves to the
//! address of the task inside the container.
//!
//! ## Source
//!
//! Reported in 31z4/zookeeper-docker#27, moby/moby#30874 and moby/moby#30963.

use crate::diagnostic::Severity;
use crate::rule::{Check, Findings, Group, Preset, Rule};
use crate::rules::hosts::{addresses, is_name_of};
use crate::rules::services::{command_line, may_skip_virtual_ip, named, variable};
use crate::rules::words::code;
use crate::source::Named;
use crate::stack::field::{Field, could_start_with};
use crate::stack::model::{Text, text};
use crate::stack::{Service, Stack};

pub(crate) const RULE: Rule = Rule {
    id: "listens-on-virtual-address",
    summary: "program listens on the virtual address of its service",
    group: Group::Network,
    severity: Severity::Warning,
    preset: Preset::Default,
    check: Check::Service(check),
    ..Rule::USUAL
};

/// Servers whose option `--host` is the address to listen on.
const SERVERS: &[&str] = &["fastapi", "flask", "uvicorn"];

fn check(service: &Named<Service>, stack: &Stack, found: &mut Findings) {
    let is_server = || command_line(service).any(|it| SERVERS.contains(&it.value.as_str()));
    let listeners = addresses(service)
        .into_iter()
        .filter(|it| it.is_listener() || it.setting == "--host" && is_server())
        .map(|it| (it.text, it.host));
    for (value, host) in listeners.chain(own_zookeeper_entry(service)) {
        if is_virtual(host, service, stack) {
            let (name, host) = (named(service), code(host));
            found
                .report(
                    value,
                    format!("{name} cannot listen on {host}, which is its virtual address"),
                )
                .help(format!("listen on `0.0.0.0`, or set `hostname` to {host}"));
        }
    }
}

/// Whether a host resolves to the virtual address of the service in its own containers.
fn is_virtual(host: &str, service: &Named<Service>, stack: &Stack) -> bool {
    let may_be_host_name = service.hostname.as_ref().is_some_and(|name| {
        Field::of(name).is_unknown()
            || name.value.contains("{{")
            || name.value.split('.').next() == Some(host)
    });
    is_name_of(host, service, stack)
        && !host.contains('.')
        && !may_be_host_name
        && !may_skip_virtual_ip(service)
        && !service.extra_hosts.iter().any(|it| it.starts_with(host) || could_start_with(it, host))
}

/// Returns the list of servers and the host of this server in it, on which the server listens for
/// its peers.
fn own_zookeeper_entry(service: &Service) -> Option<(&Text, &str)> {
    let first = |names: &[&str]| names.iter().find_map(|it| variable(service, it));
    let servers = first(&["ZOO_SERVERS", "ZOOKEEPER_SERVERS"])?;
    let id = &first(&["ZOO_MY_ID", "ZOO_SERVER_ID", "ZOOKEEPER_SERVER_ID"])?.value;
    let listens_on_all = service.environment.iter().any(|entry| {
        let setting = format!("{}={}", entry.name.value, text(entry.value.as_ref()));
        setting.replace('_', "").to_ascii_lowercase().contains("allips")
    });
    let mut entries = servers.value.split_whitespace();
    let entry = match entries.find_map(|it| it.strip_prefix(&format!("server.{id}="))) {
        Some(entry) => entry,
        None => servers.value.split([',', ';']).nth(id.parse::<usize>().ok()?.checked_sub(1)?)?,
    };
    Some((servers, entry.split(':').next()?)).filter(|_| !listens_on_all)
}
