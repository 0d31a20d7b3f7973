//! Detects a hostname that looks like a mistake for the name of a service.
//!
//! ## Why
//!
//! Services find each other by service name through Docker's DNS server. The lookup fails if you
//! misspell the name, or use the image's name or a `container_name` instead.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: example/shop:4.2
//!     environment: {DATABASE_URL: "postgres://databse:5432/shop"}
//!   database:
//!     image: example/database:4.2
//! ```
//!
//! ## Fix
//!
//! Use the exact name of the service. In this example, `databse` should be `database`:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: example/shop:4.2
//!     environment: {DATABASE_URL: "postgres://database:5432/shop"}
//!   database:
//!     image: example/database:4.2
//! ```
//!
//! ## Details
//!
//! A misspelling is only info-level if the client is on an external network, where another stack
//! might have a service with that name.
//!
//! ## Source
//!
//! Docker's manual, "Networking with overlay networks".

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::calls::{AddressRole, HostResolution, ServiceCall};
use crate::behavior::message_format::{backticked, did_you_mean_help, edit_distance_within};
use crate::behavior::services::{image_basename, recognized_image};
use crate::rules::advice::with_file_edit_caveat;
use crate::rules::framework::assumption::Assumption;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{
    Absence, Check, Group, Rule, RuleContext, RuleImpact, RuleTag,
};

pub(crate) const RULE: Rule = Rule {
    id: "misspelt-host",
    summary: "host name is similar to the name of a service",
    group: Group::References,
    severity: Severity::Warning,
    impact: RuleImpact::Breaks,
    check: Check::Service(check),
    covered_by: &[
        super::called_service_removed::RULE.id,
        super::nginx_upstream_unresolved::RULE.id,
    ],
    can_be_info: true,
    tags: &[RuleTag::SuggestsSpelling],
    absence: Absence::Specific,
    ..Rule::DEFAULT
};

/// The minimum length of a name that is checked for typos. Shorter names often differ in one letter
/// by chance.
const SHORTEST_TYPO: usize = 5;

/// Whether a call goes to a name without a domain that no known service has.
fn lacks_service(call: &ServiceCall) -> bool {
    let is_unresolved = matches!(call.resolution, HostResolution::Missing | HostResolution::Unseen);
    let is_internal = !call.host.contains('.') && call.role != AddressRole::Public;
    // An argument such as `redis:7` can be an image.
    let is_setting_with_port = !call.setting.is_empty() && call.port.is_some();
    let is_address = !call.is_guess || is_setting_with_port;
    is_unresolved && is_internal && is_address
}

/// Reports a host name that no service has, but that is probably meant for one, such as `databse` for `database`, or
/// `postgres` for a service `db` with that image.
fn check(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    for call in context.calls_of(service).iter().filter(|it| lacks_service(it)) {
        let host = call.host.as_str();
        let others = || stack.services.iter().filter(|it| it.name.value != service.name.value);
        let respelled = others().find(|it| is_other_spelling(host, it, stack));
        let similar =
            || others().find(|it| is_typo(host, &it.name.value) || names_its_image(call, it));
        let Some(meant) = respelled.or_else(similar) else { continue };

        // A service that also calls the server by its name means another one here.
        let calls_meant = |other: &ServiceCall| {
            other.target().is_some_and(|it| it.service.service == meant.name.value)
        };
        let is_image_name =
            names_its_image(call, meant) && !context.calls_of(service).iter().any(calls_meant);
        // A name that is merely similar may belong to a stack that we don't see (`Unseen`).
        let may_exist =
            respelled.is_none() && !is_image_name && call.resolution == HostResolution::Unseen;

        context
            .draft()
            .assuming_if(may_exist, Assumption::Possible)
            .report_call(call, format!("there is no service {} in this stack", backticked(host)))
            .help(with_file_edit_caveat(call, stack, did_you_mean_help(&meant.name.value)));
    }
}

/// Whether a host is the service's name with other separators, or a name that only
/// `docker compose` gives to its container.
fn is_other_spelling(host: &str, service: &Named<Service>, stack: &Stack) -> bool {
    let plain = |name: &str| name.replace(['-', '_'], "").to_ascii_lowercase();
    let host_letters = plain(host);
    let name = plain(&service.name.value);
    let full_name = plain(&stack.context.stack_name) + &name;
    host_letters == name
        || host_letters == full_name
        || host_letters.strip_suffix('1') == Some(&full_name)
        || service.container_name.as_ref().is_some_and(|it| it.value == host)
}

/// Whether two names differ in one letter. Names that differ in a number or in a suffix such as
/// `-b` are usually members of one group.
fn is_typo(host: &str, name: &str) -> bool {
    let digits = |text: &str| text.chars().filter(char::is_ascii_digit).collect::<String>();
    let stem = |text: &'_ str| text.rfind(['-', '_']).filter(|it| it + 2 == text.len());
    name.len() >= SHORTEST_TYPO
        && host.len().abs_diff(name.len()) <= 1
        && digits(host) == digits(name)
        && stem(name).is_none()
        && edit_distance_within(host, name, 1) == Some(1)
}

/// Whether the host is the name of the server that a service runs, such as `postgres`.
fn names_its_image(call: &ServiceCall, service: &Service) -> bool {
    recognized_image(service).is_some_and(|known| {
        let product = known.product;
        let is_named = image_basename(service) == Some(&call.host)
            || product.speaks.eq_ignore_ascii_case(&call.host);
        is_named && !product.ports.is_empty()
    })
}
