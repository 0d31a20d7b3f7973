//! Detects a hostname with an underscore that is used with an application that rejects such names.
//!
//! ## Why
//!
//! Swarm gives each service a full name such as `shop_api`, and Docker's DNS resolves that name. However, underscores
//! aren't valid in hostnames, and some applications enforce this. Tomcat and MinIO answer requests for such a host with
//! status 400. MinIO and Dgraph also reject such addresses in their settings.
//!
//! ## Example
//!
//! `web` connects to Tomcat by its full name, `shop_api`.
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: example/shop:4.2
//!     environment:
//!       API_URL: http://shop_api:8080
//!   api:
//!     image: tomcat:11.0
//! ```
//!
//! ## Fix
//!
//! Use the service's short name, `api`. If another stack on the network has a service with that name, use a network
//! alias without an underscore instead:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: example/shop:4.2
//!     environment:
//!       API_URL: http://api:8080
//!   api:
//!     image: tomcat:11.0
//! ```
//!
//! ## Source
//!
//! Reported in docker/cli#3364, minio/minio#5759, minio/sidekick#69 and dgraph-io/dgraph#3748.

use swarm_plan_core::image::has_role;
use swarm_plan_core::image::program::Role;
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::message_format::backticked;
use crate::behavior::services::{backticked_name, resolved_image_text};
use crate::rules::advice::SuggestedAction;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "host-with-underscore",
    summary: "application rejects a host name with an underscore",
    group: Group::Network,
    severity: Severity::Warning,
    impact: RuleImpact::Breaks,
    check: Check::Service(check),
    ..Rule::DEFAULT
};

/// Reports an address such as `http://shop_api:8080` if a program at either end rejects the `_` in its host. A *strict
/// client*, such as MinIO, rejects it in its own settings, and a *strict server*, such as Tomcat, in the `Host` header
/// of a request.
fn check(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    let is_strict_client =
        resolved_image_text(service).is_some_and(|it| has_role(&it.value, Role::StrictClient));
    for call in context.calls_of(service).iter().filter(|it| it.host.contains('_')) {
        // Text that only looks like an address, and has no port either, is probably something else.
        if call.is_guess && call.port.is_none() {
            continue;
        }

        // Only HTTP has a `Host` header. An address in a config file is taken to be a proxy's, which sends the host of
        // its client's request instead.
        let sends_host = call.file.is_none() && matches!(&*call.scheme, "" | "http" | "https");
        let callee = call.target().and_then(|it| it.service.find(stack));
        let server = callee.filter(|server| {
            sends_host
                && resolved_image_text(server)
                    .is_some_and(|it| has_role(&it.value, Role::StrictServer))
        });
        let Some(refuser) = is_strict_client.then_some(service).or(server) else { continue };

        let name = backticked_name(refuser);
        let host = backticked(&call.host);
        let help = SuggestedAction::AddAlias(callee, stack)
            .help_with_caveats("use a network alias without `_`")
            .or(Help::from("use the short name of the service")
                .provided("no other stack on the network has that name"));
        context
            .report(
                call,
                format!("{name} will reject the host {host}, because it has an underscore"),
            )
            .help(help);
    }
}
