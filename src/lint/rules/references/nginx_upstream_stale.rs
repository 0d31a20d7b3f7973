//! Detects an nginx upstream whose addresses will be out of date after a service update.
//!
//! ## Why
//!
//! nginx looks up the hostnames in `proxy_pass` and `upstream` only once, at startup. That normally
//! works, because a service's name resolves to a virtual IP address that never changes.
//!
//! However, with `endpoint_mode: dnsrr`, or a name such as `tasks.api`, nginx gets the addresses of
//! the individual tasks. An update replaces those tasks with new ones at different addresses, so
//! nginx returns 502 errors until you restart it.
//!
//! ## Example
//!
//! ```nginx site.conf
//! server {
//!   location / { proxy_pass http://api:8000; }
//! }
//! ```
//!
//! ```yaml bad
//! services:
//!   front:
//!     image: nginx:1.28
//!     configs: [{source: site, target: /etc/nginx/conf.d/default.conf}]
//!   api:
//!     image: example/api:1.0
//!     deploy: {endpoint_mode: dnsrr}
//! configs:
//!   site: {file: ./site.conf}
//! ```
//!
//! ## Fix
//!
//! Remove `endpoint_mode: dnsrr`, so that the name resolves to the service's virtual IP address,
//! which doesn't change:
//!
//! ```yaml good
//! services:
//!   front:
//!     image: nginx:1.28
//!     configs: [{source: site, target: /etc/nginx/conf.d/default.conf}]
//!   api:
//!     image: example/api:1.0
//! configs:
//!   site: {file: ./site.conf}
//! ```
//!
//! If nginx needs to connect to the tasks directly, add a resolver and put the name in a variable,
//! so that nginx keeps looking it up:
//!
//! ```text
//! resolver 127.0.0.11 valid=5s;
//! set $target tasks.api:8000;
//! proxy_pass http://$target;
//! ```
//!
//! ## Source
//!
//! Seen with nginx 1.22 on Engine 28.5.2.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::calls::{CallTarget, DnsAnswer, ServiceCall};
use crate::behavior::message_format::backticked;
use crate::behavior::services::{backticked_name, command_line, may_skip_virtual_ip};
use crate::rules::advice::with_file_edit_caveat;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "nginx-upstream-stale",
    summary: "upstream is resolved once, to tasks that an update replaces",
    group: Group::References,
    severity: Severity::Warning,
    impact: RuleImpact::Breaks,
    check: Check::Service(check),
    covered_by: &[crate::rules::network::virtual_address_hides_tasks::RULE.id],
    can_be_info: true,
    ..Rule::DEFAULT
};

/// Reports an upstream that nginx only resolves at its start, and that leads to the addresses of tasks, as
/// `tasks.api` does. Unlike the virtual address of a service, those change when the tasks are replaced.
fn check(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    let mut reported = Vec::new();
    // `stops_nginx` selects the hosts that nginx resolves at its start.
    for call in context.calls_of(service).iter().filter(|it| it.stops_nginx()) {
        let Some(target) = call.target().filter(|it| it.service != call.caller) else { continue };
        let resolves_to_tasks =
            target.answer == DnsAnswer::Tasks && target.shares_network == Some(true);
        if !resolves_to_tasks || reported.contains(&&call.host) {
            continue;
        }
        reported.push(&call.host);

        let message = format!(
            "{} resolves {} only once, and will lose it when its tasks are replaced",
            backticked_name(service),
            backticked(&call.host)
        );

        // A command that reloads nginx, for example in a loop, makes it resolve the name again.
        let reloads = command_line(service).any(|it| it.contains("reload"));
        context
            .draft()
            .downgrade_if(reloads, Severity::Info)
            .report_call(call, message)
            .note(
                "The name resolves to the IP addresses of tasks. After an update, nginx will \
                 return 502 until it is reloaded.",
            )
            .help(with_file_edit_caveat(call, stack, help(call, target, stack)));
    }
}

/// Says how nginx gets an address that lasts, or resolves the name again.
fn help(call: &ServiceCall, target: &CallTarget, stack: &Stack) -> String {
    let may_lack_virtual_ip = target.service.find(stack).is_none_or(|it| may_skip_virtual_ip(it));
    let name = backticked(call.host.trim_start_matches("tasks."));
    let virtual_address =
        if may_lack_virtual_ip { format!("{name} with `endpoint_mode: vip`") } else { name };
    let again = if call.setting == "server" {
        "a `zone` and `resolve` in the `upstream` (nginx 1.27.3 or later)"
    } else {
        "a variable for the address, which changes how `proxy_pass` treats a path"
    };

    format!("use {virtual_address}, or `resolver 127.0.0.11 valid=5s` with {again}")
}
