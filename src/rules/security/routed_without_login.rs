//! Traefik makes a page without a login public.
//!
//! ## Why
//!
//! Everyone who knows the address can use the page. Traefik's own dashboard, Prometheus, cAdvisor, the registry
//! and others do not ask for a password by default, and no middleware of the router does it for them.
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
//! Add a middleware that asks for a password:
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
//! This is a warning if the host is public. It is info for a private name such as `metrics.lan`, and if Traefik
//! uses the DNS challenge, as hosts in a LAN do, or has a configuration file that cannot be read, which can add a
//! login.
//!
//! ## Source
//!
//! Traefik's manual, "API & Dashboard", security; Prometheus' "Security model"; the manuals of the other
//! programs.

use swarm_plan_core::image::is_open_page;
use swarm_plan_core::stack::{Service, Stack};

use crate::rules::calls::config::traefik_options;
use crate::rules::calls::routes;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Findings, Group, Preset, Rule, Traits};
use crate::rules::mounts::has_unknown_target;
use crate::rules::reach::{Peer, Proxy};
use crate::rules::routing::{Definition, names, of_stack};
use crate::rules::services::{command_line, has_unknown_option, has_unknown_variable, image};
use crate::rules::traefik::{has_settings_elsewhere, options, readers_around};
use crate::rules::words::code;

pub(crate) const RULE: Rule = Rule {
    id: "routed-without-login",
    summary: "Traefik makes a page without a login public",
    group: Group::Security,
    severity: Severity::Info,
    preset: Preset::Default,
    check: Check::Stack(check),
    ..Rule::USUAL
};

pub(crate) const TRAITS: Traits = Traits { needs_all_files: true, ..Traits::OPENS };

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

/// The maximum nesting depth of middleware chains that is followed.
const DEPTH: usize = 8;

fn check(stack: &Stack, found: &mut Findings) {
    let (read, _) = of_stack(stack);
    // Middlewares of an entry point apply to each of its routers.
    let is_guarded =
        |option: &str| option.starts_with("entrypoints.") && option.contains(".middlewares");
    if read.is_empty() || readers_around(stack).any(|it| options(it.0).any(|it| is_guarded(&it.0)))
    {
        return;
    }
    let mut may_be_private = false;
    for proxy in Peer::find(stack, Proxy::Traefik) {
        let service = proxy.service();
        let is_own = matches!(proxy, Peer::Own(_));
        let names: Vec<String> = if has_settings_elsewhere(service) {
            let names = is_own.then(|| traefik_options(service, stack)).flatten();
            may_be_private |= names.is_none();
            names.unwrap_or_default()
        } else {
            // The options can be part of a script.
            let words = command_line(service).flat_map(|it| it.split_whitespace());
            let words = words.map(|it| it.trim_start_matches('-').to_ascii_lowercase());
            options(service).map(|it| it.0).chain(words).collect()
        };
        if names.iter().any(|it| is_guarded(it)) {
            return;
        }
        may_be_private |= names.iter().any(|it| it.contains(".acme.dnschallenge"));
    }
    for router in read.iter().filter(|it| it.is("http", "routers")) {
        let Some(rule) = router.value("rule") else { continue };
        let target = router.value("service").map(|it| it.value.as_str());
        let page = match target {
            Some("api@internal" | "dashboard@internal") => "the dashboard of Traefik".to_owned(),
            Some(it) if it.contains('@') => continue,
            _ if has_no_login(router.owner) => code(&router.owner.name.value),
            _ => continue,
        };
        // TLS options can require client certificates.
        if router.has("tls.options")
            || rule.value.contains("ClientIP(")
            || is_checked(router, &read)
        {
            continue;
        }
        let finding = found.report(rule, format!("everyone can use {page} without a login"));
        finding.service = Some(router.owner.name.value.clone());
        finding.help("add a middleware such as `basicauth` to the router");
        let mut hosts = routes(router.owner).into_iter().filter(|it| rule.contains(&it.host));
        let is_private = hosts.clone().next().is_some() && hosts.all(|it| is_private(&it.host));
        if !may_be_private && !is_private {
            finding.at_least(Severity::Warning);
        }
    }
}

/// Whether a host is a single word, a private address, or has a label such as `lan`.
fn is_private(host: &str) -> bool {
    if let Ok(address) = host.parse::<std::net::Ipv4Addr>() {
        return address.is_private() || address.is_loopback();
    }
    // These services resolve a name to the address in it.
    if let Some(name) =
        [".nip.io", ".sslip.io", ".traefik.me"].iter().find_map(|it| host.strip_suffix(it))
    {
        let parts: Vec<&str> = name.split(['.', '-']).collect();
        let address = parts[parts.len().saturating_sub(4)..].join(".");
        return address
            .parse::<std::net::Ipv4Addr>()
            .map_or(true, |it| it.is_private() || it.is_loopback());
    }
    !host.contains('.')
        || host.ends_with(".ts.net")
        || host.split('.').skip(1).any(|it| PRIVATE_LABELS.contains(&it))
}

/// Whether the service runs a known page or API, and nothing in the stack sets up its login.
pub(super) fn has_no_login(service: &Service) -> bool {
    let Some(image) = image(service) else { return false };
    if has_unknown_option(service) || has_unknown_variable(service) || has_unknown_target(service) {
        return false;
    }
    let words = service.command.iter().chain(&service.entrypoint).flatten();
    let files = service.configs.iter().filter_map(|it| it.target.as_ref());
    let mounts = service.volumes.iter().filter_map(|it| it.target.as_ref());
    let words = words.chain(files).chain(mounts).map(|it| it.value.as_str());
    is_open_page(&image.value, words, service.environment.iter().map(|it| it.name.value.as_str()))
}

/// Returns whether a middleware of the router may reject unauthorized requests.
fn is_checked(router: &Definition, all: &[Definition]) -> bool {
    let unset = router.may_have("middlewares") && router.value("middlewares").is_none();
    let mut names: Vec<_> = router.value("middlewares").into_iter().flat_map(names).collect();
    unset || names.drain(..).any(|it| stops(it, all, DEPTH))
}

fn stops(name: &str, all: &[Definition], depth: usize) -> bool {
    let own = name.strip_suffix("@docker").or_else(|| name.strip_suffix("@swarm")).unwrap_or(name);
    let found =
        all.iter().find(|it| it.is("http", "middlewares") && it.name.eq_ignore_ascii_case(own));
    // The middleware may be defined in another stack or in a file, so assume that it restricts
    // access.
    let Some(middleware) = found else { return true };
    if let Some(chain) = middleware.value("chain.middlewares") {
        return depth == 0 || names(chain).any(|it| stops(it, all, depth - 1));
    }
    middleware
        .options
        .iter()
        .any(|(option, _)| !HARMLESS.contains(&option.split('.').next().unwrap_or_default()))
}
