//! Detects a Caddy admin API whose port is published outside the swarm.
//!
//! ## Why
//!
//! Caddy's admin API has no authentication. Anyone who can reach one of your nodes can read or replace the proxy's
//! entire configuration.
//!
//! ## Example
//!
//! Here, `CADDY_ADMIN` makes the API listen on all addresses, and its port is published. The `admin` option in a
//! Caddyfile can have the same effect, and takes precedence over the variable:
//!
//! ```yaml bad
//! services:
//!   proxy:
//!     image: caddy:2.10
//!     environment: {CADDY_ADMIN: "0.0.0.0:2019"}
//!     ports: ["443:443", "2019:2019"]
//! ```
//!
//! ## Fix
//!
//! Remove port 2019 from `ports`. Services on the same network can still use the API:
//!
//! ```yaml good
//! services:
//!   proxy:
//!     image: caddy:2.10
//!     environment: {CADDY_ADMIN: "0.0.0.0:2019"}
//!     ports: ["443:443"]
//! ```
//!
//! ## Source
//!
//! Caddy's `admin.go`.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::field::FieldValue;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::calls::ConfiguredProgram;
use crate::behavior::calls::config::{ProxyConfigFile, config_files};
use crate::behavior::services::{known_env_value, published_port_location};
use crate::rules::advice::SuggestedAction;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact, RuleTag};

pub(crate) const RULE: Rule = Rule {
    id: "caddy-admin-published",
    summary: "admin API of Caddy is published",
    group: Group::Network,
    severity: Severity::Warning,
    impact: RuleImpact::Exposes,
    check: Check::Service(check),
    can_be_info: true,
    tags: &[RuleTag::NeedsVisitors],
    ..Rule::DEFAULT
};

/// Reports a published port that leads to Caddy's admin API, as with `admin :2019` and the port `2019:2019`. An API
/// that only listens on `localhost` can't be reached through a published port.
fn check(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    if service.ports.is_empty() {
        return;
    }

    let files = config_files(service, stack);
    let mut caddyfiles = files.iter().filter(|it| it.program == ConfiguredProgram::Caddy);
    let in_file = caddyfiles.find_map(|file| Some((admin_address(file)?, file.place)));
    let in_variable = || known_env_value(service, "CADDY_ADMIN").map(|it| (it.as_str(), it.place));
    let Some((address, place)) = in_file.or_else(in_variable) else { return };
    let Some((host, admin_port)) = address.trim_start_matches("tcp/").rsplit_once(':') else {
        return;
    };
    let listens_everywhere = matches!(host, "" | "0.0.0.0" | "[::]");
    if !listens_everywhere {
        return;
    }

    let is_admin = |it: &u32| admin_port.parse() == Ok(*it);
    let mut ports = service.ports.iter().filter(|it| FieldValue::of(&it.target).is(is_admin));
    let Some(port) = ports.find(|it| it.transport() == "tcp") else { return };
    let help = SuggestedAction::ClosePort(port, context).help_with_caveats("remove the port");
    context
        .report(
            published_port_location(port),
            "anyone who can reach a node can use Caddy's admin API",
        )
        .related(place.span, "the API listens on all addresses")
        .note("The API has no authentication, and any request can replace the whole configuration.")
        .help(help);
}

/// Returns the address in the `admin` option of a Caddyfile.
fn admin_address<'a>(file: &'a ProxyConfigFile) -> Option<&'a str> {
    // The global options are the first block, which has no name.
    if file.directives.first()?.words != ["{"] {
        return None;
    }
    file.directives.iter().find(|it| it.words[0] == "admin")?.words.get(1).copied()
}
