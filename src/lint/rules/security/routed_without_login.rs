//! Detects a Traefik route that exposes an internal tool without authentication.
//!
//! ## Why
//!
//! Tools such as the Traefik dashboard, Prometheus, cAdvisor and the Docker registry don't require a password by
//! default. Unless the router has an authentication middleware, anyone who knows the URL can use them.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   metrics:
//!     image: prom/prometheus:v3.5.0
//!     volumes: [metrics:/prometheus]
//!     deploy:
//!       placement: {constraints: [node.hostname == data1]}
//!       labels:
//!         traefik.http.routers.metrics.rule: Host(`metrics.example.com`)
//!         traefik.http.services.metrics.loadbalancer.server.port: "9090"
//! volumes:
//!   metrics: {}
//! ```
//!
//! ## Fix
//!
//! Add an authentication middleware to the router. In this example, Traefik reads the accounts from a secret named
//! `users`, which you need to add to the Traefik service:
//!
//! ```yaml good
//! services:
//!   metrics:
//!     image: prom/prometheus:v3.5.0
//!     volumes: [metrics:/prometheus]
//!     deploy:
//!       placement: {constraints: [node.hostname == data1]}
//!       labels:
//!         traefik.http.routers.metrics.rule: Host(`metrics.example.com`)
//!         traefik.http.routers.metrics.middlewares: login
//!         traefik.http.middlewares.login.basicauth.usersfile: /run/secrets/users
//!         traefik.http.services.metrics.loadbalancer.server.port: "9090"
//! volumes:
//!   metrics: {}
//! ```
//!
//! ## Details
//!
//! The finding is a warning if the hostname is public, or comes from an unknown variable. It is info-level in these cases:
//!
//! - The hostname is private, such as `metrics.lan`, or its variable suggests that, such as `${LAN_DOMAIN}`.
//! - Traefik gets certificates through the DNS challenge, which is common on private networks.
//! - swarm-plan can't read one of Traefik's configuration files, which might add authentication.
//!
//! ## Source
//!
//! Traefik's manual, "API & Dashboard", security; Prometheus' "Security model"; the manuals of the other
//! programs.

use swarm_plan_core::image::is_open_page;
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::calls::config::traefik::tree::has_unknown_part;
use crate::behavior::message_format::{backticked, backticked_snippet};
use crate::behavior::mounts::has_unknown_target;
use crate::behavior::services::{has_unknown_option, has_unknown_variable, resolved_image_text};
use crate::behavior::traefik::{
    ProxyView, TraefikDefinition, TraefikProtocol, TraefikSection, traefik_routing_table,
};
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::{
    Absence, Check, Group, Grouping, Rule, RuleContext, RuleImpact, RuleTag,
};

pub(crate) const RULE: Rule = Rule {
    id: "routed-without-login",
    summary: "Traefik exposes a page without authentication",
    group: Group::Security,
    severity: Severity::Info,
    impact: RuleImpact::Exposes,
    check: Check::Stack(check),
    grouping: Grouping::OneRemedy,
    can_rise_to: Some(Severity::Warning),
    absence: Absence::Specific,
    tags: &[RuleTag::NeedsVisitors],
    ..Rule::DEFAULT
};

/// Middlewares that do not restrict access. All others are assumed to be able to reject a request.
const HARMLESS: &[&str] = &[
    "addprefix",
    "buffering",
    "circuitbreaker",
    "compress",
    "contenttype",
    "errors",
    "headers",
    "inflightreq",
    "ratelimit",
    "replacepath",
    "replacepathregex",
    "retry",
    "stripprefix",
    "stripprefixregex",
];

/// The labels of host names that are not meant for the internet.
const PRIVATE_LABELS: &[&str] = &[
    "corp",
    "home",
    "internal",
    "intranet",
    "lab",
    "lan",
    "local",
    "localdomain",
    "localhost",
    "localtest",
    "private",
    "test",
    "vpn",
];

fn check(stack: &Stack, context: &mut RuleContext) {
    for service in &stack.services {
        let Some(view) = traefik_routing_table(stack).view_of(&service.name) else { continue };
        let routers = view
            .entry(&service.name)
            .into_iter()
            .flat_map(|it| it.definitions(TraefikSection::Routers));
        for router in routers.filter(|it| it.object.protocol == TraefikProtocol::Http) {
            check_router(router, service, view, context);
        }
    }
}

/// Reports a Traefik router that lets everyone reach a tool without a login of its own, such as the Traefik dashboard
/// or Prometheus.
///
/// A router is fine if its rule filters by client address, or if one of its middlewares may reject requests. The
/// finding is info if its host may be private, and otherwise a warning.
fn check_router(
    router: TraefikDefinition,
    service: &Named<Service>,
    view: &ProxyView,
    context: &mut RuleContext,
) {
    let Some(rule) = router.object.node.child("rule") else { return };
    // A rule such as `${RULE}` can't be parsed, and might filter by address. One with a variable only in the value of a
    // matcher, such as a host name, is still checked.
    if rule.is_unknown() && router.object.requests().is_empty() {
        return;
    }
    let Some(page) = page_without_login(router, service, view) else { return };
    if may_be_protected(router, view) {
        return;
    }

    // The name or the default of a variable can suggest a private host, as in `${LAN_DOMAIN}`.
    let has_private_variable =
        rule.is_unknown() && suggests_private_host(context.text(rule.value_at.place.span));
    let finding = context.report_known_part(
        rule.value_at.place,
        format!("anyone can use {page} without authentication"),
    );
    finding.service = Some(service.name.value.clone());
    let name = router.object.name();
    let label =
        format!("traefik.http.middlewares.{name}-login.basicauth.usersfile=/run/secrets/users");
    finding.help(Help::in_steps("put a login in front of the route", ["give Traefik a file from `htpasswd` as the Docker secret `users`".to_owned(), format!("add the label {}", backticked_snippet(&label)), format!("add {} to the router's `middlewares`; clients of this route will then need credentials", backticked(&format!("{name}-login")))]));
    if !has_private_variable && !may_be_private(router, view) {
        finding.at_least(Severity::Warning);
    }
}

/// Describes the page to which a router leads, if it has no login of its own.
fn page_without_login(
    router: TraefikDefinition,
    service: &Named<Service>,
    view: &ProxyView,
) -> Option<String> {
    let has_api = view.proxy().is_none_or(|it| it.is_open || it.options.has("api"));
    match router.object.node.text_at("service") {
        Some("api@internal" | "dashboard@internal") if has_api => {
            Some("the Traefik dashboard".to_owned())
        }
        Some(target) if target.contains('@') => None,
        _ => has_no_login(service).then(|| backticked(&service.name)),
    }
}

/// Whether the hosts of a router, or its whole proxy, may be out of reach from the internet.
fn may_be_private(router: TraefikDefinition, view: &ProxyView) -> bool {
    let has_private_hosts =
        router.object.requests().iter().all(|it| it.host.as_deref().is_some_and(is_private));
    has_private_hosts
        || view.proxy().is_some_and(|proxy| {
            let resolvers = proxy.options.below("certificatesresolvers");
            (proxy.is_open && proxy.provider().is_none())
                || resolvers.iter().any(|it| it.has("acme.dnschallenge"))
        })
}

/// Whether the name or the default of a variable in a `written` rule suggests a private host, as `${LAN_DOMAIN}` and
/// `${DOMAIN:-localhost}` do.
fn suggests_private_host(written: &str) -> bool {
    let variables = written.split("${").skip(1).filter_map(|it| it.split('}').next());
    let mut words = variables.flat_map(|it| it.split(|c: char| !c.is_ascii_alphanumeric()));
    words.any(|word| PRIVATE_LABELS.iter().any(|it| it.eq_ignore_ascii_case(word)))
}

/// Whether a host may be out of reach from the internet: a single word, a private address, or a name such as
/// `metrics.lan`.
fn is_private(host: &str) -> bool {
    if let Ok(address) = host.parse::<std::net::Ipv4Addr>() {
        return address.is_private() || address.is_loopback();
    }

    // These services resolve a name to the address in it, as in `app.192.168.0.2.nip.io`. If it has no readable
    // address, that may be a private one.
    if let Some(name) =
        [".nip.io", ".sslip.io", ".traefik.me"].iter().find_map(|it| host.strip_suffix(it))
    {
        let parts: Vec<&str> = name.split(['.', '-']).collect();
        let address = parts[parts.len().saturating_sub(4)..].join(".");
        return address
            .parse::<std::net::Ipv4Addr>()
            .map_or(true, |it| it.is_private() || it.is_loopback());
    }

    // A variable such as `${HOST}` can stand for a whole public name.
    let is_single_word = !host.contains('.') && !has_unknown_part(host);
    let is_on_tailscale = host.ends_with(".ts.net");
    // The first label doesn't count, because `test.example.com` is public.
    let has_private_domain = host.split('.').skip(1).any(|it| PRIVATE_LABELS.contains(&it));
    is_single_word || is_on_tailscale || has_private_domain
}

/// Whether the service runs a known page or API, and nothing in the stack sets up its login.
pub(super) fn has_no_login(service: &Service) -> bool {
    let Some(image) = resolved_image_text(service) else { return false };
    if has_unknown_option(service) || has_unknown_variable(service) || has_unknown_target(service) {
        return false;
    }

    let words = service.command.iter().chain(&service.entrypoint).flatten();
    let files = service.configs.iter().filter_map(|it| it.target.as_ref());
    let mounts = service.volumes.iter().filter_map(|it| it.target.as_ref());
    let words = words.chain(files).chain(mounts).map(|it| it.value.as_str());
    is_open_page(&image.value, words, service.environment.iter().map(|it| it.name.value.as_str()))
}

/// Whether a router filters by the address of the client, or may ask for a login.
pub(super) fn may_be_protected(router: TraefikDefinition, view: &ProxyView) -> bool {
    router.object.node.child("rule").is_some_and(|it| it.written().contains("ClientIP("))
        || may_reject_requests(router, view)
}

/// Returns whether a middleware of the router or of its entry points may reject unauthorized requests.
fn may_reject_requests(router: TraefikDefinition, view: &ProxyView) -> bool {
    let parts = view.parts(router);
    // TLS options can require client certificates.
    let has_unknown_definition = parts
        .unknown
        .iter()
        .any(|it| matches!(it.section, TraefikSection::Middlewares | TraefikSection::TlsOptions));
    let may_have_client_auth =
        || parts.known.iter().any(|it| it.object.is_open || it.object.node.has("clientauth"));
    let has_rejecting_middleware = || {
        parts.middlewares().any(|kind| !kind.is("chain") && !HARMLESS.iter().any(|it| kind.is(it)))
    };
    has_unknown_definition || may_have_client_auth() || has_rejecting_middleware()
}
