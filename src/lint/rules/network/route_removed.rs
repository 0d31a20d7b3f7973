//! Detects a change that makes a Traefik route unreachable.
//!
//! ## Why
//!
//! Links, bookmarks and other applications that still use the old URL will get a 404 or fail to connect. A URL
//! stops working if you change or remove its router, remove the last task of its service, or stop publishing the
//! proxy's port for it.
//!
//! ## Example
//!
//! This change replaces the hostname `shop.example.org` with `store.example.org`.
//!
//! ```yaml old.yml
//! services:
//!   web:
//!     image: example/shop:4.2
//!     deploy:
//!       labels:
//!         traefik.enable: "true"
//!         traefik.http.routers.shop.rule: Host(`shop.example.org`)
//!         traefik.http.services.shop.loadbalancer.server.port: "8000"
//! ```
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: example/shop:4.2
//!     deploy:
//!       labels:
//!         traefik.enable: "true"
//!         traefik.http.routers.shop.rule: Host(`store.example.org`)
//!         traefik.http.services.shop.loadbalancer.server.port: "8000"
//! ```
//!
//! ## Fix
//!
//! Match both hostnames in the router's rule until the old one is no longer used:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: example/shop:4.2
//!     deploy:
//!       labels:
//!         traefik.enable: "true"
//!         traefik.http.routers.shop.rule: Host(`store.example.org`) || Host(`shop.example.org`)
//!         traefik.http.services.shop.loadbalancer.server.port: "8000"
//! ```
//!
//! ## Details
//!
//! If the route is lost because of a mistake that another rule detects, only that rule reports it.
//!
//! ## Source
//!
//! swarm-plan compares the swarm's routes before and after the change.

use swarm_plan_core::plan::diff::Diff;
use swarm_plan_core::value::namespace::Namespace;

use crate::behavior::message_format::backticked_short_list;
use crate::behavior::subject::FindingSubject;
use crate::behavior::traefik::route_change::{RouteChange, RouteEvent};
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::{
    ChangeRole, Check, Group, Rule, RuleContext, RuleImpact, StackOnCluster,
};
use crate::rules::shared::traefik::outage::{subject, unexplained};

pub(crate) const RULE: Rule = Rule {
    id: "route-removed",
    summary: "Traefik route will no longer be reachable",
    group: Group::Network,
    severity: Severity::Warning,
    impact: RuleImpact::Breaks,
    check: Check::Change(check),
    in_change: ChangeRole::Intentional,
    ..Rule::DEFAULT
};

/// Reports the routes of Traefik that a change removes, unless another finding already explains their loss.
fn check(diff: &Diff, deployment: &StackOnCluster, context: &mut RuleContext) {
    let change = context.change_facts();
    let stack = deployment.stack;
    // Each group has the lost addresses with one cause, and gets one finding.
    for mut routes in unexplained(&change.routes, |it| it == RouteEvent::Goes) {
        // A route may need no warning if this deploy reverts the recent one that added it, as after a mistyped host
        // name.
        routes.retain(|it| !change.running.reverts.excuse(it, &change.routes, diff.name));
        let Some(&first) = routes.first() else { continue };
        let Some(span) = first.span(diff, stack) else { continue };

        // A loss is uncertain if a router for the address remains, but Traefik may not read its labels.
        let is_certain = routes.iter().any(|it| it.certain);
        let verb = if is_certain { "will" } else { "might" };

        let key = first.key_in(diff.name);
        let removed_service =
            key.filter(|it| stack.service(it).is_none()).map(|it| Namespace(diff.name).qualify(it));
        let (how, help) = describe(first, removed_service.as_deref(), is_certain);
        let message = format!(
            "{} {verb} no longer be reachable{how}",
            subject(routes.iter().map(|it| it.name.as_str()))
        );

        // An ignore comment has to name each lost address to accept the finding.
        let draft = context
            .draft()
            .with_subject(FindingSubject::named(&first.name))
            .with_acceptance_keys(routes.iter().map(|it| it.loss()))
            .of_removed(removed_service.as_deref())
            .of_route_faults(first.faults.clone());
        // A certain loss is reported even if it points at a value with an unknown variable, which `report` would
        // discard.
        let finding = if is_certain {
            draft.report_known_part(span, message)
        } else {
            draft.report(span, message)
        };
        finding.service = key.map(str::to_owned);
        finding.help(help);
    }
}

/// Returns the end of the message "… will no longer be reachable", which says how the route goes away, and the help.
///
/// `removed` is the full name of the route's service, if the change removes that too. Without `is_certain`, Traefik
/// might still serve the route.
fn describe(change: &RouteChange, removed: Option<&str>, is_certain: bool) -> (String, Help) {
    match (change.closed_port, removed) {
        // The address keeps its router but loses a port. Either the proxy stops publishing that port, or the router
        // leaves its entry point.
        (Some(port), _) if change.cause == change.route.proxy => (
            format!(" on port {port}"),
            "publish that port for the entry point of the router".into(),
        ),
        (Some(port), _) => {
            (format!(" on port {port}"), "keep the entry point on the router".into())
        }
        _ if !is_certain => (
            String::new(),
            "make sure that Traefik reads the labels, for example with `traefik.enable=true`"
                .into(),
        ),
        _ if !change.new_services.is_empty() => (
            format!(
                "; requests will reach {} instead",
                backticked_short_list(change.new_services.iter().map(String::as_str))
            ),
            "keep a router for the old URL".into(),
        ),
        (None, Some(name)) => (
            format!(" without {}", backticked_short_list([name])),
            Help::from("keep the service").or("route the URL to another service"),
        ),
        (None, None) => (String::new(), "keep serving the old URL, or redirect it".into()),
    }
}
