//! Detects a database that has a published port but no password.
//!
//! ## Why
//!
//! Redis, Valkey, MongoDB and memcached don't require a password by default. If you publish the port, anyone who
//! can reach one of your nodes can read, change or delete all the data. Attackers constantly scan for such
//! databases.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   cache:
//!     image: redis:7.4
//!     ports: ["6379:6379"]
//! ```
//!
//! ## Fix
//!
//! Remove `ports`, and put the database on the same network as its clients, such as `web` here. Services that share a
//! network don't need published ports to reach each other. If clients outside the swarm need the port, set a password
//! instead.
//!
//! ```yaml good
//! services:
//!   cache:
//!     image: redis:7.4
//!     networks: [inner]
//!   web:
//!     image: example/shop:4.2
//!     networks: [inner]
//! networks:
//!   inner: {}
//! ```
//!
//! ## Source
//!
//! The images' pages on Docker Hub. Redis: "if you expose the port outside of your host, it will be
//! open without a password to anyone".

use swarm_plan_core::image::is_open;
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::{Service, Stack};

use crate::models::execution::commands;
use crate::models::files::may_exist;
use crate::models::services::{
    has_unknown_option, has_unknown_variable, image, known, published_at,
};
use crate::rules::advice::SuggestedAction;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Findings, Group, Rule, RuleImpact};
use crate::rules::shared::built::unchanged_copy;

pub(crate) const RULE: Rule = Rule {
    id: "database-without-password",
    summary: "published database has no password",
    group: Group::Security,
    severity: Severity::Error,
    impact: RuleImpact::Exposes,
    check: Check::Service(check),
    can_be_info: true,
    needs_visitors: true,
    ..Rule::DEFAULT
};

fn check(service: &Named<Service>, _: &Stack, found: &mut Findings) {
    let Some((image, known)) = image(service).zip(known(service)) else { return };
    let command = service.command.iter().flatten().map(|it| it.value.as_str());
    let variables = service.environment.iter().map(|it| it.name.value.as_str());
    let line = commands(service);
    let variables = variables.chain(line.assignments.iter().map(|it| it.text.as_str()));

    let may_have_password = service.entrypoint.is_some()
        || known.program().open.iter().flat_map(|it| &it.files).any(|it| may_exist(service, it))
        || has_unknown_option(service)
        || has_unknown_variable(service);
    if may_have_password || !is_open(&image.value, command, variables) {
        return;
    }

    let serves = |it: u32| known.product.ports.contains(&it);
    for port in
        service.ports.iter().filter(|port| port.target.as_ref().is_some_and(|it| serves(it.value)))
    {
        let help = SuggestedAction::ClosePort(port, found)
            .in_help("remove the port, or set a password from a Docker secret");
        let message = format!(
            "anyone who can reach a node can read and delete the data of {}",
            known.product.speaks
        );
        found
            .draft()
            .assuming(unchanged_copy(service))
            .report(published_at(port), message)
            .note(format!(
                "The port is published, and {} does not ask for a password.",
                known.product.speaks
            ))
            .help(help);
    }
}
