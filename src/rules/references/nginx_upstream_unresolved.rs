//! Upstream does not resolve, so nginx does not start.
//!
//! ## Why
//!
//! nginx resolves the hosts in `proxy_pass` and `upstream` once, when it starts, and exits with "host not
//! found in upstream" if one is missing. Swarm resolves the name of a service only while the service has a
//! running task, and only on a network that both services are on.
//!
//! ## Example
//!
//! ```nginx site.conf
//! server {
//!   location /reports { proxy_pass http://reports:8000; }
//! }
//! ```
//!
//! ```yaml bad
//! services:
//!   front:
//!     image: nginx:1.28
//!     configs: [{source: site, target: /etc/nginx/conf.d/default.conf}]
//!   reports:
//!     image: example/reports:1.0
//!     deploy: {replicas: 0}
//! configs:
//!   site: {file: ./site.conf}
//! ```
//!
//! ## Fix
//!
//! Correct the name, share a network, or start the service:
//!
//! ```yaml good
//! services:
//!   front:
//!     image: nginx:1.28
//!     configs: [{source: site, target: /etc/nginx/conf.d/default.conf}]
//!   reports:
//!     image: example/reports:1.0
//!     deploy: {replicas: 1}
//! configs:
//!   site: {file: ./site.conf}
//! ```
//!
//! If the service can be absent, let nginx resolve the name for each request:
//!
//! ```text
//! resolver 127.0.0.11 valid=5s;
//! set $target reports:8000;
//! proxy_pass http://$target;
//! ```
//!
//! ## Source
//!
//! Reported in moby/moby#37623 and StackStorm/st2-dockerfiles#28.

use swarm_plan_core::image::repository;
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::model::{Text, text};
use swarm_plan_core::stack::{Service, Stack};

use crate::rules::calls::Resolution;
use crate::rules::files::config_path;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Findings, Group, Preset, Rule, Traits};
use crate::rules::services::{image, named, replicas};
use crate::rules::words::code;

pub(crate) const RULE: Rule = Rule {
    id: "nginx-upstream-unresolved",
    summary: "upstream does not resolve, so nginx does not start",
    group: Group::References,
    severity: Severity::Warning,
    preset: Preset::Default,
    check: Check::Service(check),
    is_of_absence: true,
    ..Rule::USUAL
};

pub(crate) const TRAITS: Traits = Traits::STOPS_TASKS;

/// The images that run nginx with its usual configuration files.
const IMAGES: &[&str] = &["nginx", "nginxinc/nginx-unprivileged", "openresty/openresty"];

fn check(service: &Named<Service>, stack: &Stack, found: &mut Findings) {
    if !image(service).is_some_and(|it| IMAGES.contains(&repository(it))) {
        return;
    }
    for call in found.calls_of(service).iter().filter(|it| it.stops_nginx()) {
        let own = call.target().filter(|it| !it.is_in_other_stack && it.others.is_empty());
        let (reason, help) = match &call.resolution {
            _ if own.and_then(|it| replicas(stack.service(&it.service.service)?)) == Some(0) => (
                "has no replicas",
                "start the service, or use `resolver` and a variable in `proxy_pass`",
            ),
            Resolution::Service(target) if target.shares_network == Some(false) => {
                ("is on another network", "add both services to the same network")
            }
            Resolution::Missing if call.setting == "server" || !has_unread_file(service, stack) => {
                ("is not a service of this stack", "correct the name in the config")
            }
            _ => continue,
        };
        let (name, host) = (named(service), code(&call.host));
        found
            .report_call(call, format!("{name} cannot start, because its upstream {host} {reason}"))
            .note("nginx exits with \"host not found in upstream\".")
            .help(help);
    }
}

/// Whether a mount or a config that was not read can define more `upstream` blocks.
fn has_unread_file(service: &Service, stack: &Stack) -> bool {
    let is_read = |path: Option<&Text>| stack.surroundings.config_contents.contains_key(text(path));
    let mut mounts = service.volumes.iter().map(|it| (text(it.target.as_ref()), &it.source));
    let mut configs =
        service.configs.iter().filter(|it| config_path(it).starts_with("/etc/nginx/"));
    mounts.any(|(target, source)| target.starts_with("/etc/nginx") && !is_read(source.as_ref()))
        || configs.any(|reference| {
            let key = text(reference.source.as_ref());
            !stack.configs.iter().any(|it| it.name.value == key && is_read(it.file.as_ref()))
        })
}
