//! Detects a change that removes authentication, an IP address filter or TLS from a route.
//!
//! ## Why
//!
//! The site keeps working after the deployment, so it is easy to miss that it is no longer protected. The cause can
//! even be a change to another stack, such as the one that defines the middleware.
//!
//! ## Example
//!
//! This change removes the `staff` middleware, which made visitors log in.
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
//!         traefik.http.routers.shop.middlewares: staff
//!         traefik.http.middlewares.staff.forwardauth.address: https://id.example.org/check
//! ```
//!
//! ```yaml bad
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
//! ## Fix
//!
//! Put the `staff` middleware back, or replace it in the same deployment. Here, a new authentication middleware named
//! `team` takes its place.
//!
//! ```yaml good
//! services:
//!   web:
//!     image: example/shop:4.2
//!     deploy:
//!       labels:
//!         traefik.enable: "true"
//!         traefik.http.routers.shop.rule: Host(`shop.example.org`)
//!         traefik.http.services.shop.loadbalancer.server.port: "8000"
//!         traefik.http.routers.shop.middlewares: team
//!         traefik.http.middlewares.team.forwardauth.address: https://id.example.org/check
//! ```
//!
//! ## Details
//!
//! If all of a service's routes required authentication so far, the rule also reports a new route that serves a whole
//! host without it.
//!
//! If swarm-plan can't find a middleware's definition, it infers from the name whether the middleware provides
//! authentication.
//!
//! ## Source
//!
//! swarm-plan compares the swarm's routes before and after the change.

use indexmap::IndexSet;
use swarm_plan_core::plan::diff::Diff;
use swarm_plan_core::plural::joined;

use crate::behavior::message_format::backticked;
use crate::behavior::subject::FindingSubject;
use crate::behavior::traefik::route_change::{RouteChange, RouteEvent};
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{
    ChangeRole, Check, Group, Rule, RuleContext, RuleImpact, StackOnCluster,
};
use crate::rules::shared::traefik::outage::{subject, unexplained};

pub(crate) const RULE: Rule = Rule {
    id: "route-loses-protection",
    summary: "route loses its authentication, IP filter or TLS",
    group: Group::Security,
    severity: Severity::Warning,
    impact: RuleImpact::Exposes,
    check: Check::Change(check),
    in_change: ChangeRole::Intentional,
    ..Rule::DEFAULT
};

/// Reports the routes that lose their authentication, their IP address filter or TLS in a change, unless another
/// finding already explains that.
fn check(diff: &Diff, deployment: &StackOnCluster, context: &mut RuleContext) {
    let change = context.change_facts();
    // `route-removed` reports the routes that go away entirely.
    for routes in unexplained(&change.routes, |it| it != RouteEvent::Goes) {
        // With `middlewares=${AUTH}`, the protection only seems to be gone because the value is unknown.
        if routes.iter().all(|it| it.rests_on_unknown(diff.name, deployment.stack)) {
            continue;
        }

        let first = routes[0];
        let Some(span) = first.span(diff, deployment.stack) else { continue };

        // The routes of a group share one finding. An ignore comment has to name each loss to accept it.
        let draft = context
            .draft()
            .with_subject(FindingSubject::named(&first.name))
            .with_acceptance_keys(routes.iter().map(|it| it.loss()));
        // `report` discards a finding that points at a value with an unknown variable, since that value may keep the
        // protection. `report_known_part` doesn't. It is used if the loss is certain, or if it comes from a new address
        // that is known to have no login.
        let finding = if first.is_at_new_address() || first.certain {
            draft.report_known_part(span, message(&routes))
        } else {
            draft.report(span, message(&routes))
        };

        finding.service = first.key_in(diff.name).map(str::to_owned);
        finding.help(match first.change {
            RouteEvent::LosesTls => "keep `tls` on the router or on its entry point",
            _ if first.is_at_new_address() => "add the authentication middleware to the new router",
            _ => "keep the middleware on the router, or replace it in the same deploy",
        });
    }
}

/// Says which protections the `routes` lose.
///
/// There is at least one route. The first decides whether the loss is certain ("will" or "might"), and whether it comes
/// from a new, unprotected address of the service, instead of a change to an existing route.
fn message(routes: &[&RouteChange]) -> String {
    let first = routes[0];
    let names: IndexSet<&str> = routes.iter().map(|it| it.name.as_str()).collect();
    if first.is_at_new_address() {
        let verb = if first.certain { "will" } else { "might" };
        let service = backticked(&first.route.target);
        return format!(
            "{service} {verb} lose its authentication: the new route for {} has none",
            subject(names)
        );
    }

    let its = if names.len() == 1 { "its" } else { "their" };
    let lost = routes.iter().map(|route| match route.change {
        RouteEvent::LosesLogin => format!("{its} authentication"),
        RouteEvent::LosesAddressFilter => format!("{its} IP address filter"),
        _ => "TLS".to_owned(),
    });
    let lost = joined(&Vec::from_iter(lost.collect::<IndexSet<_>>()), "and");

    if first.certain {
        format!("{} will lose {lost}", subject(names))
    } else {
        format!("{} might lose {lost}", subject(names))
    }
}
