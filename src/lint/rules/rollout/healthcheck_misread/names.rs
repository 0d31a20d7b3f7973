//! Reports health checks that depend on DNS names which resolve only after the check passes.

use std::collections::VecDeque;

use rustc_hash::FxHashSet;
use swarm_plan_core::image::Kind;
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::model::Text;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::calls::{CallSource, DnsAnswer, ServiceCall};
use crate::behavior::message_format::{backticked, backticked_short_list};
use crate::behavior::services::{known_replica_count, recognized_image};
use crate::rules::framework::assumption::Assumption;
use crate::rules::framework::rule::RuleContext;
use crate::rules::rollout::healthcheck_misread::kafka;
use crate::rules::shared::health::HealthCommand;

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

pub(super) fn check(stack: &Stack, context: &mut RuleContext) {
    for service in &stack.services {
        let asks_itself = check_names(service, stack, context);
        if !asks_itself {
            check_cluster(service, stack, context);
            kafka::check(service, stack, context);
        }
    }
}

/// Reports a member of a cluster whose health check needs the other members, as `etcdctl endpoint health` does.
fn check_cluster(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    let Some(check) = &service.healthcheck else { return };
    let line: Vec<_> = check.test.iter().map(|it| it.value.as_str()).collect();
    let line = line.join(" ");

    if let Some(sign) = OF_CLUSTER.iter().find(|it| line.contains(**it))
        && is_member(service, stack)
    {
        context
            .draft()
            .assuming(Assumption::Likely)
            .report(
                place(&check.test, sign),
                "this health check passes only if the cluster is complete",
            )
            .note("The members can find each other by name only after their health checks pass.")
            .help("check only whether this one process answers");
    }
}

/// The most services in a circle of health checks that is reported.
const LONGEST_CIRCLE: usize = 8;

/// Reports a check that waits for its own service, directly or through the checks of others. Returns
/// whether it does.
fn check_names(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) -> bool {
    let Some((call, circle)) = circle(service, stack, context) else { return false };

    if circle.is_empty() {
        report_own_name(call, context);
    } else if circle.iter().all(|it| it.caller > call.caller) {
        // Every service of a circle finds it, so only the first one reports it.
        report_circle(call, &circle, context);
    }
    true
}

pub(super) const NAMES_NOTE: &str =
    "Docker publishes the name of a task only after its health check passes.";

fn report_own_name(call: &ServiceCall, context: &mut RuleContext) {
    let message = format!(
        "this health check will always fail, because it uses the name {}",
        backticked(&call.host)
    );
    // Only the program knows whether it connects to a plain word.
    let may_be_word = call.scheme.is_empty() || call.source == CallSource::ImageHealthCheck;
    context
        .draft()
        .assuming_if(may_be_word, Assumption::Likely)
        .report(call, message)
        .note(NAMES_NOTE)
        // BusyBox resolves `localhost` to the IPv6 address, on which many servers don't listen.
        .help("use `127.0.0.1`");
}

/// Reports health checks that wait for each other. `call` starts the circle, and `circle` has its other calls.
fn report_circle(call: &ServiceCall, circle: &[&ServiceCall], context: &mut RuleContext) {
    let names =
        std::iter::once(call).chain(circle.iter().copied()).map(|it| it.caller.service.as_str());
    let finding = context
        .draft()
        .assuming(Assumption::Likely)
        .report_call(
            call,
            format!("the health checks of {} wait for each other", backticked_short_list(names)),
        )
        .note(format!("{NAMES_NOTE} None of them starts while all are down."))
        .help("check only whether this one process answers");

    for other in circle {
        finding.related(other.place.span, format!("this check calls {}", backticked(&other.host)));
    }
}

/// Finds the shortest circle of health checks that leads back to `service`, as when the check of `web` calls `api`, and
/// that of `api` calls `web`.
///
/// Returns the call of `service`, and the other calls in order. There are no others if the check calls its own service.
fn circle<'a>(
    service: &Named<Service>,
    stack: &Stack,
    context: &RuleContext<'a>,
) -> Option<(&'a ServiceCall, Vec<&'a ServiceCall>)> {
    // The search is breadth-first. Each path consists of its first call and the later ones.
    let mut paths: VecDeque<_> =
        awaited(service, stack, context).map(|it| (it, Vec::new())).collect();
    let mut seen = FxHashSet::default();

    while let Some((first, rest)) = paths.pop_front() {
        let key = &rest.last().unwrap_or(&first).target()?.service.service;
        if *key == service.name.value {
            return Some((first, rest));
        }
        if rest.len() + 1 < LONGEST_CIRCLE && seen.insert(key) {
            let next = awaited(stack.service(key)?, stack, context);
            paths.extend(next.map(|it| (first, [&rest[..], &[it]].concat())));
        }
    }
    None
}

/// Returns the calls to services of the stack without which the health check of a service fails.
fn awaited<'a>(
    service: &Named<Service>,
    stack: &Stack,
    context: &RuleContext<'a>,
) -> impl Iterator<Item = &'a ServiceCall> {
    let is_awaited = |call: &&ServiceCall| {
        // If `others` answer under the same name, or the answer is unknown, the call may not depend on that service.
        let reaches_one_service_of_stack = || {
            call.target().is_some_and(|target| {
                !target.is_in_other_stack
                    && target.others.is_empty()
                    && target.answer != DnsAnswer::Unknown
            })
        };
        // A check with an alternative, such as `curl api || true`, may pass without the call.
        call.source.is_health_check()
            && reaches_one_service_of_stack()
            && HealthCommand::for_service(service, stack).is_some_and(|it| !it.has_alternative())
    };
    context.calls_of(service).iter().filter(is_awaited).collect::<Vec<_>>().into_iter()
}

/// Whether the service seems to be one of several members of a cluster, such as one of three that run etcd.
fn is_member(service: &Named<Service>, stack: &Stack) -> bool {
    // `Keeper` is an application that stores user data, such as MinIO.
    let Some(own) = recognized_image(service)
        .filter(|it| matches!(it.product.kind, Kind::Database | Kind::Quorum | Kind::Keeper))
    else {
        return false;
    };

    let words = || service.command.iter().chain(&service.entrypoint).flatten();
    let values = service.environment.iter().filter_map(|it| it.value.as_ref());
    // Elasticsearch forms no cluster with `discovery.type: single-node`.
    if values.chain(words()).any(|it| it.value.contains("single-node")) {
        return false;
    }

    // The members are the replicas of this service, or several services with the same program. Only those with a
    // `healthcheck` count, because Swarm publishes the name of a task without a check as soon as it starts.
    let is_same = |other: &&Named<Service>| {
        recognized_image(other).is_some_and(|it| it.product.names == own.product.names)
            && other.healthcheck.is_some()
    };
    // MinIO forms a cluster only if its command lists the URLs of its peers.
    let is_alone = own.product.kind == Kind::Keeper && !words().any(|it| it.value.contains("://"));
    !is_alone
        && (known_replica_count(service).is_some_and(|it| it > 1)
            || stack.services.iter().filter(is_same).count() > 1)
}

/// Returns the word of `test` that contains `sign`, or in which it begins.
fn place<'a>(test: &'a [Text], sign: &str) -> &'a Text {
    let first = sign.split(' ').next().unwrap_or(sign);
    let whole = test.iter().find(|it| it.value.contains(sign));
    whole.or_else(|| test.iter().find(|it| it.value.ends_with(first))).unwrap_or(&test[0])
}
