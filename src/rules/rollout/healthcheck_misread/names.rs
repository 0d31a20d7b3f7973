//! Reports health checks that depend on DNS names which resolve only after the check passes.

use crate::diagnostic::Severity;
use crate::image::Kind;
use crate::rule::Findings;
use crate::rules::services::{known, replicas};
use crate::rules::words::code;
use crate::source::Named;
use crate::stack::model::{Text, text};
use crate::stack::{Service, Stack};

/// Endpoints and commands that succeed only after a majority of a cluster's members have found each
/// other.
const OF_CLUSTER: &[&str] = &[
    "/_cat/health",
    "/_cluster/health",
    "/health/cluster",
    "/v1/status/leader",
    "cluster-health",
    "endpoint health",
    "mc ready",
];

pub(super) fn check(stack: &Stack, found: &mut Findings) {
    for service in &stack.services {
        let Some(check) = &service.healthcheck else { continue };
        let line: Vec<_> = check.test.iter().map(|it| it.value.as_str()).collect();
        let line = line.join(" ");
        if let Some(word) = check.test.iter().find(|it| asks_itself(service, &it.value)) {
            let name = code(&service.name.value);
            found
                .report(
                    word,
                    format!("this health check always fails, because it uses the name {name}"),
                )
                .note("Docker publishes the name of a task only after its health check passes.")
                .help("use `localhost`");
        } else if let Some(sign) = OF_CLUSTER.iter().find(|it| line.contains(**it))
            && is_member(service, stack)
        {
            found
                .report(
                    place(&check.test, sign),
                    "this health check passes only if the cluster is complete",
                )
                .note(
                    "The members can find each other by name only after their health checks pass.",
                )
                .help("check only whether this one process answers")
                .at_most(Severity::Warning);
        }
    }
}

/// Returns whether a word has a URL whose host is the service's own name, unless that is also the
/// container's host name.
fn asks_itself(service: &Named<Service>, word: &str) -> bool {
    let name = service.name.value.as_str();
    let is_other =
        |it: &str| !it.starts_with(|c: char| c.is_ascii_alphanumeric() || "-_.".contains(c));
    let mut hosts = word.split("://").skip(1);
    text(service.hostname.as_ref()) != name
        && name != "localhost"
        && hosts.any(|it| it.strip_prefix(name).is_some_and(is_other))
}

/// Whether the service is one of several members of a cluster.
fn is_member(service: &Named<Service>, stack: &Stack) -> bool {
    let Some(own) = known(service)
        .filter(|it| matches!(it.product.kind, Kind::Database | Kind::Quorum | Kind::Keeper))
    else {
        return false;
    };
    let words = || service.command.iter().chain(&service.entrypoint).flatten();
    let values = service.environment.iter().filter_map(|it| it.value.as_ref());
    if values.chain(words()).any(|it| it.value.contains("single-node")) {
        return false;
    }
    let is_same = |it: &&Named<Service>| {
        known(it).is_some_and(|it| std::ptr::eq(it.product, own.product))
            && it.healthcheck.is_some()
    };
    // MinIO forms a cluster only if its command lists the URLs of its peers.
    let is_alone = own.product.kind == Kind::Keeper && !words().any(|it| it.value.contains("://"));
    !is_alone
        && (replicas(service).is_some_and(|it| it > 1)
            || stack.services.iter().filter(is_same).count() > 1)
}

/// Returns the word of `test` that contains `sign`, or in which it begins.
fn place<'a>(test: &'a [Text], sign: &str) -> &'a Text {
    let first = sign.split(' ').next().unwrap_or(sign);
    let whole = test.iter().find(|it| it.value.contains(sign));
    whole.or_else(|| test.iter().find(|it| it.value.ends_with(first))).unwrap_or(&test[0])
}
