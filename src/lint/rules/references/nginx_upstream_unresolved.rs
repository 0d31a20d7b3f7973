//! Detects an nginx upstream whose hostname won't resolve, which prevents nginx from starting.
//!
//! ## Why
//!
//! nginx resolves the hostnames in `proxy_pass` and `upstream` at startup, and exits with
//! `host not found in upstream` if a lookup fails. Swarm only resolves a service's name while that
//! service has a running task and shares a network with nginx. Docker forwards all other names to
//! the node's DNS servers.
//!
//! ## Example
//!
//! nginx forwards requests to `reports`, which has no replicas.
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
//! Check that the name is correct, that both services share a network, and that the upstream
//! service is running. In this example, give `reports` a replica:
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
//! If nginx should start even when the service is down, add a resolver and put the name in a
//! variable. nginx then resolves it when a request arrives:
//!
//! ```text
//! resolver 127.0.0.11 valid=5s;
//! set $target reports:8000;
//! proxy_pass http://$target;
//! ```
//!
//! ## Details
//!
//! `haproxy` exits in the same way if it can't resolve a `server`, unless `init-addr` allows it to
//! start without an address.
//!
//! ## Source
//!
//! Reported in moby/moby#37623 and StackStorm/st2-dockerfiles#28.

use swarm_plan_core::image::has_role;
use swarm_plan_core::image::program::Role;
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::model::{Text, text};
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::calls::{CallSource, ConfiguredProgram, HostResolution, ServiceCall};
use crate::behavior::files::config_path;
use crate::behavior::message_format::backticked;
use crate::behavior::services::{
    backticked_name, command_line, known_replica_count, resolved_image_text,
};
use crate::rules::advice::{SuggestedAction, with_file_edit_caveat};
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Absence, Check, Group, Rule, RuleContext, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "nginx-upstream-unresolved",
    summary: "upstream does not resolve, so nginx does not start",
    group: Group::References,
    severity: Severity::Warning,
    impact: RuleImpact::StopsTasks,
    check: Check::Service(check),
    absence: Absence::Common,
    ..Rule::DEFAULT
};

/// The words of a finding that depend on the proxy.
struct Wording {
    /// How the proxy fails.
    exit: &'static str,
    /// How to make it resolve a name after its start.
    later: &'static str,
}

const NGINX: Wording = Wording {
    exit: "nginx exits with \"host not found in upstream\".",
    later: "use `resolver` and a variable in `proxy_pass`",
};

const HAPROXY: Wording = Wording {
    exit: "HAProxy exits with \"could not resolve address\".",
    later: "use `resolvers` and `init-addr libc,none`",
};

fn check(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    let runs = |role| resolved_image_text(service).is_some_and(|it| has_role(it, role));
    if runs(Role::Nginx) {
        for call in context.calls_of(service).iter().filter(|it| it.stops_nginx()) {
            check_upstream(call, &NGINX, service, stack, context);
        }
    } else if runs(Role::Haproxy) {
        for call in context.calls_of(service).iter().filter(|it| stops_haproxy(it, service, stack))
        {
            check_upstream(call, &HAPROXY, service, stack, context);
        }
    }
}

/// Reports an upstream host that won't resolve, such as `api` in `proxy_pass http://api`. The proxy looks it up when it
/// starts, and exits if that fails.
///
/// That happens if the service has no replicas, is on another network, or doesn't exist. `wording` has the texts that
/// depend on the proxy: the error with which it exits, and how to make it resolve names later.
fn check_upstream(
    call: &ServiceCall,
    wording: &Wording,
    service: &Named<Service>,
    stack: &Stack,
    context: &mut RuleContext,
) {
    let only_target = call.target().filter(|it| !it.is_in_other_stack && it.others.is_empty());
    let upstream = only_target.and_then(|it| stack.service(&it.service.service));
    let is_stopped = upstream.is_some_and(|it| known_replica_count(it) == Some(0));

    let Wording { exit, later } = *wording;
    let name = backticked_name(service);
    let host = backticked(&call.host);
    let because = |reason| format!("{name} cannot start, because its upstream {host} {reason}");
    let (message, help) = match &call.resolution {
        _ if is_stopped => {
            (because("has no replicas"), format!("start the service, or {later}").into())
        }
        HostResolution::Service(target) if target.shares_network == Some(false) => (
            because("is on another network"),
            SuggestedAction::JoinNetwork { service, call: Some(call), stack }
                .help_with_caveats("add both services to the same network"),
        ),
        // The name in `proxy_pass` can also be an `upstream` block in a file that we haven't read. That in a `server`
        // line can't.
        HostResolution::Missing if call.setting == "server" || !has_unread_file(service, stack) => {
            (
                format!(
                    "{name} cannot start unless the node resolves {host}, which is not a service of this stack"
                ),
                with_file_edit_caveat(call, stack, "correct the name in the config"),
            )
        }
        _ => return,
    };

    context.report_call(call, message).note(exit).help(help);
}

/// Whether `haproxy` exits if the host of a call does not resolve.
fn stops_haproxy(call: &ServiceCall, service: &Service, stack: &Stack) -> bool {
    let mut contents = stack.context.config_texts.contents.values();
    call.source == CallSource::Config(ConfiguredProgram::HaProxy)
        && call.setting == "server"
        && !command_line(service).any(|it| it.contains("-dr") || it.place.is_unset())
        && !contents.any(|it| it.contains("init-addr"))
}

/// Whether a mount or a config that was not read can define more `upstream` blocks.
fn has_unread_file(service: &Service, stack: &Stack) -> bool {
    let is_read =
        |path: Option<&Text>| stack.context.config_texts.contents.contains_key(text(path));
    let mut mounts = service.volumes.iter().map(|it| (text(it.target.as_ref()), &it.source));
    let mut configs =
        service.configs.iter().filter(|it| config_path(it).starts_with("/etc/nginx/"));
    mounts.any(|(target, source)| target.starts_with("/etc/nginx") && !is_read(source.as_ref()))
        || configs.any(|reference| {
            let key = text(reference.source.as_ref());
            !stack.configs.iter().any(|it| it.name.value == key && is_read(it.file.as_ref()))
        })
}
