//! Router uses what Traefik does not have.
//!
//! ## Why
//!
//! Traefik does not create the router, and its addresses answer 404. A definition does not count if it is
//! on a service that Traefik ignores: with `traefik.enable=false`, or without `traefik.enable=true` where
//! Traefik has `exposedByDefault=false`.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   photos:
//!     image: example/photos:2.6
//!     deploy:
//!       labels:
//!         traefik.http.routers.photos.rule: Host(`photos.example.com`)
//!         traefik.http.routers.photos.service: photos
//!         traefik.http.services.photos-web.loadbalancer.server.port: "2342"
//! ```
//!
//! ## Fix
//!
//! ```yaml good
//! services:
//!   photos:
//!     image: example/photos:2.6
//!     deploy:
//!       labels:
//!         traefik.http.routers.photos.rule: Host(`photos.example.com`)
//!         traefik.http.routers.photos.service: photos-web
//!         traefik.http.services.photos-web.loadbalancer.server.port: "2342"
//! ```
//!
//! ## Source
//!
//! Traefik's manual, HTTP routers, `service` and `middlewares`, and "Provider namespace". Its log shows
//! "the service … does not exist", "middleware … does not exist" or "cannot be linked automatically with
//! multiple Services".

use std::collections::BTreeSet;

use swarm_plan_core::source::Place;
use swarm_plan_core::stack::field::Field;
use swarm_plan_core::stack::model::Text;
use swarm_plan_core::stack::neighborhood::{Key, Resident};
use swarm_plan_core::stack::neighbors::{NeighborService, NeighborStack};
use swarm_plan_core::stack::{Service, Stack};

use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Findings, Group, Preset, Rule, Traits};
use crate::rules::routing::{Definition, definitions, names, of_stack};
use crate::rules::services::command_line;
use crate::rules::traefik::{
    could_have_label, hides, only_reader_around, options, version, wants_label,
};
use crate::rules::words::{code, guess, listed, nearest};

pub(crate) const RULE: Rule = Rule {
    id: "traefik-reference-unknown",
    summary: "router uses what Traefik does not have",
    group: Group::Network,
    severity: Severity::Warning,
    preset: Preset::Default,
    check: Check::Stack(check),
    ..Rule::USUAL
};

pub(crate) const TRAITS: Traits =
    Traits { suggests_spelling: true, needs_all_files: true, ..Traits::BREAKS };

/// The objects that a stack's labels define, and the known facts about the Traefik that reads them.
struct Scope<'a> {
    stack: &'a Stack,
    read: Vec<Definition<'a>>,
    hidden: Vec<Definition<'a>>,
    /// Whether Traefik reads only the services that have `traefik.enable`.
    wants_label: bool,
    /// Whether the Traefik that reads the labels is known.
    has_proxy: bool,
    /// The name of the provider that reads the labels, if it is known.
    provider: Option<&'static str>,
}

/// An object that the labels of another stack define.
#[derive(PartialEq, Eq, Hash)]
enum Defined {
    /// Holds the start of its labels, such as `traefik.http.middlewares.auth.`.
    Object(String),
    /// The name of a label has an unknown part.
    Unknown,
}

impl Key for Defined {
    fn of_service(_: &NeighborStack, it: &NeighborService) -> Vec<Self> {
        let objects = definitions(&it.service)
            .into_iter()
            .map(|it| Self::Object(format!("traefik.{}.{}.{}.", it.protocol, it.section, it.name)));
        let mut labels = it.service.deploy.iter().flat_map(|it| &it.labels);
        let is_open = labels.any(|it| Field::of(&it.name).is_unknown());
        objects.chain(is_open.then_some(Self::Unknown)).collect()
    }
}

fn check(stack: &Stack, found: &mut Findings) {
    let (read, hidden) = of_stack(stack);
    if read.is_empty() {
        return;
    }
    let proxy = only_reader_around(stack, |it| it.services);
    let reads_containers = proxy.is_some_and(|it| {
        options(it).any(|it| it.0.starts_with("providers.docker") && !it.0.contains("swarmmode"))
    });
    let provider = proxy.and_then(version).filter(|_| !reads_containers).and_then(|it| match it {
        2 => Some("docker"),
        3.. => Some("swarm"),
        _ => None,
    });
    let wants_label = wants_label(stack);
    let scope = Scope { stack, read, hidden, wants_label, has_proxy: proxy.is_some(), provider };
    for it in &scope.read {
        match it.section {
            "routers" => {
                service_of(it, &scope, found);
                if let Some(proxy) = proxy {
                    check_resolver(it, proxy, found);
                }
                if let Some(list) = it.value("middlewares") {
                    middlewares(it, list, &scope, found);
                }
            }
            "middlewares" => {
                if let Some(list) = it.value("chain.middlewares") {
                    middlewares(it, list, &scope, found);
                }
            }
            _ => {}
        }
    }
}

/// Reports a certificate resolver that the options of Traefik do not define.
fn check_resolver(router: &Definition, proxy: &Service, found: &mut Findings) {
    let Some(resolver) = router.value("tls.certresolver").filter(|it| !it.value.is_empty()) else {
        return;
    };
    // Options may be hidden in an unset variable or in an env file.
    let has_unknown_options = !proxy.env_file.is_empty()
        || command_line(proxy).any(|it| Field::of(it).is_unknown() && !it.value.contains('='));
    let name = |option: &str| {
        Some(option.strip_prefix("certificatesresolvers.")?.split(['.', '=']).next()?.to_owned())
    };
    let names: BTreeSet<_> = options(proxy).filter_map(|(option, _)| name(&option)).collect();
    let is_open = |name: &String| name.is_empty() || name.contains('$');
    if has_unknown_options
        || names.iter().any(is_open)
        || names.contains(&resolver.value.to_ascii_lowercase())
    {
        return;
    }
    let finding = found
        .report(resolver, format!("Traefik has no certificate resolver {}", code(&resolver.value)));
    finding.service = Some(router.owner.name.value.clone());
    finding.note("Traefik serves its self-signed default certificate instead.").help(
        if names.is_empty() {
            "define the resolver with the options `--certificatesresolvers.NAME.acme`".to_owned()
        } else {
            format!(
                "use a resolver that Traefik's options define: {}",
                listed(names.iter().map(String::as_str))
            )
        },
    );
}

/// Checks the Traefik service that a router forwards to.
fn service_of(router: &Definition, scope: &Scope, found: &mut Findings) {
    let is_own = |it: &&Definition| {
        it.is(router.protocol, "services") && it.owner.name.value == router.owner.name.value
    };
    let own: BTreeSet<_> = scope.read.iter().filter(is_own).map(|it| it.name.as_str()).collect();
    if !router.has("service") {
        if own.len() > 1 && !router.may_have("service") {
            let message =
                format!("router {} does not say which service it uses", code(&router.name));
            let finding = found.report(router.place(), message);
            finding.service = Some(router.owner.name.value.clone());
            finding
                .note("Traefik does not create a router that could use several services.")
                .help(format!("add the option `service` with one of {}", listed(own)));
        }
        return;
    }
    let Some(written) = router.value("service") else { return };
    let Some(name) = local(router, &written.value, written.place, scope, found) else { return };
    // If the labels define no service, Traefik creates one named after the swarm service.
    let is_implicit = scope.read.iter().chain(&scope.hidden).any(|it| {
        let own = it.owner.name.value.to_ascii_lowercase().replace(['_', '.'], "-");
        name.ends_with(&format!("-{own}"))
    });
    if !is_implicit {
        look_up(router, "services", name, written, scope, found);
    }
}

fn middlewares(user: &Definition, list: &Text, scope: &Scope, found: &mut Findings) {
    for name in names(list) {
        if let Some(name) = local(user, name, list.place, scope, found) {
            look_up(user, "middlewares", name, list, scope, found);
        }
    }
}

/// Returns a name without its `@provider` suffix, or `None` if labels do not define it. Reports a
/// suffix that belongs to another version of Traefik.
fn local<'a>(
    user: &Definition,
    name: &'a str,
    place: Place,
    scope: &Scope,
    found: &mut Findings,
) -> Option<&'a str> {
    let Some((own, provider)) = name.split_once('@') else { return Some(name) };
    let other = match (provider, scope.provider) {
        ("docker", Some("swarm")) => "swarm",
        ("swarm", Some("docker")) => "docker",
        ("docker" | "swarm", _) => return Some(own),
        _ => return None,
    };
    let finding = found.report(place, format!("Traefik has no {}", code(name)));
    finding.service = Some(user.owner.name.value.clone());
    finding
        .note(format!("In this version the labels of services belong to the provider `{other}`."))
        .help(format!("write {}", code(&format!("{own}@{other}"))));
    None
}

fn look_up(
    user: &Definition,
    section: &str,
    name: &str,
    written: &Text,
    scope: &Scope,
    found: &mut Findings,
) {
    let lower = name.to_ascii_lowercase();
    let of_kind = |it: &&Definition| it.is(user.protocol, section);
    let known: Vec<_> = scope.read.iter().filter(of_kind).collect();
    let prefix = format!("traefik.{}.{section}.{lower}.", user.protocol);
    let others = scope.stack.neighborhood();
    let is_read = |it: Resident| !hides(&it.service.service, scope.wants_label);
    if known.iter().any(|it| it.name == lower)
        || others.services(Defined::Object(prefix.clone())).any(is_read)
        || scope.stack.services.iter().any(|it| could_have_label(it, &prefix))
        || others
            .services(Defined::Unknown)
            .any(|it| could_have_label(&it.service.service, &prefix))
    {
        return;
    }
    let what = section.trim_end_matches('s');
    let hidden = scope.hidden.iter().filter(of_kind).find(|it| it.name == lower);
    let near = nearest(&lower, known.iter().map(|it| it.name.as_str()));
    let is_own = |it: &&Definition| it.owner.name.value == user.owner.name.value;
    // Another stack may define the name, so report it only with more evidence: a known proxy, a
    // similar name, or a Traefik service in the same labels.
    let is_sure =
        scope.has_proxy || near.is_some() || section == "services" && known.iter().any(is_own);
    if hidden.is_none() && !is_sure {
        return;
    }
    let finding = found.report(written, format!("Traefik has no {what} {}", code(name)));
    finding.service = Some(user.owner.name.value.clone());
    finding.note("Traefik does not create the router. Its addresses answer 404.");
    let own = known.iter().find(|it| is_own(it)).filter(|_| section == "services");
    if let Some(hidden) = hidden {
        let owner = code(&hidden.owner.name.value);
        finding
            .related(hidden.place().span, format!("Traefik ignores the labels of {owner}"))
            .help(format!("define the {what} on a service that Traefik reads"));
    } else if let Some(it) = near.or_else(|| own.map(|it| it.name.as_str())) {
        finding.help(guess(it));
    } else {
        finding.help(format!("define the {what} {} with labels", code(name)));
    }
}
