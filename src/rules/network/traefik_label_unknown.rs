//! Traefik does not know a label of the service.
//!
//! ## Why
//!
//! One unknown option makes Traefik ignore all labels of the service, so its addresses answer 404. The
//! log of Traefik shows "field not found". Traefik 2 and 3 also ignore labels of version 1, such as
//! `traefik.frontend.rule`.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   shop:
//!     image: example/shop:4.2
//!     deploy:
//!       labels:
//!         traefik.http.routers.shop.rule: Host(`shop.example.com`)
//!         traefik.http.routers.shop.entrypoint: websecure
//!         traefik.http.services.shop.loadbalancer.server.port: "8080"
//! ```
//!
//! ## Fix
//!
//! ```yaml good
//! services:
//!   shop:
//!     image: example/shop:4.2
//!     deploy:
//!       labels:
//!         traefik.http.routers.shop.rule: Host(`shop.example.com`)
//!         traefik.http.routers.shop.entrypoints: websecure
//!         traefik.http.services.shop.loadbalancer.server.port: "8080"
//! ```
//!
//! The options up to Traefik 3.7 are known. If Traefik is newer, or its version is not known, an unknown
//! option is only an info, unless it nearly matches a known one.
//!
//! ## Source
//!
//! Traefik's manual, FAQ: "What does the 'field not found' error mean?"

use swarm_plan_core::image::{NEWEST_TRAEFIK, Unknown, option_since, unknown_option};
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::model::Text;
use swarm_plan_core::stack::{Service, Stack};

use crate::rules::framework::assumption::Assumption;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::edit::Patch;
use crate::rules::framework::rule::{Check, Findings, Group, Preset, Rule, Traits};
use crate::rules::traefik::{of_service, only_reader_around, release, version};
use crate::rules::words::{code, guess, listed, nearest};

pub(crate) const RULE: Rule = Rule {
    id: "traefik-label-unknown",
    summary: "Traefik does not know a label of the service",
    group: Group::Network,
    severity: Severity::Warning,
    preset: Preset::Default,
    check: Check::Service(check),
    ..Rule::USUAL
};

pub(crate) const TRAITS: Traits = Traits { suggests_spelling: true, ..Traits::BREAKS };

/// The length of the prefix of every Traefik label.
const PREFIX: usize = "traefik.".len();

/// Options that belong one section deeper.
const DEEPER: &[(&str, &str)] =
    &[("port", "server.port"), ("scheme", "server.scheme"), ("url", "server.url")];

/// Label sections that only Traefik 1 reads.
const FIRST: &[&str] = &["backend", "frontend", "port", "protocol", "weight"];

fn check(service: &Named<Service>, stack: &Stack, found: &mut Findings) {
    let labels = of_service(service);
    if labels.is_empty() {
        return;
    }
    let proxy = only_reader_around(stack, |it| it.services);
    let release = proxy.and_then(release);
    for label in labels.iter().filter(|it| !it.name.place.is_unset()) {
        let name = label.name.value.to_ascii_lowercase();
        if let Some(unknown) = unknown_option(&name) {
            report(label, &name, &unknown, release.is_some_and(|it| it <= NEWEST_TRAEFIK), found);
        } else if let Some((option, since)) = option_since(&name)
            && release.is_some_and(|it| it < since)
        {
            let [major, minor] = since;
            found
                .report(
                    label.name.place,
                    format!("Traefik ignores all labels of this service because of `{option}`"),
                )
                .help(format!("update Traefik to {major}.{minor} or newer, or remove the label"));
        }
    }
    let is_first = |it: &&&Named<Text>| {
        let name = it.name.value.to_ascii_lowercase();
        FIRST.contains(&name[PREFIX..].split('.').next().unwrap_or_default())
    };
    let Some(label) = labels.iter().find(is_first) else { return };
    if let Some(version) = proxy.and_then(version).filter(|it| *it > 1) {
        found
            .report(label.name.place, format!("Traefik {version} ignores labels of version 1"))
            .help("replace them with labels such as `traefik.http.routers.NAME.rule`");
    }
}

/// Reports an unknown option. `is_covered` is true if our table lists all options of the Traefik
/// version in use.
fn report(
    label: &Named<Text>,
    name: &str,
    unknown: &Unknown,
    is_covered: bool,
    found: &mut Findings,
) {
    let word = &name[unknown.range.clone()];
    let is_balancer = name[..unknown.range.start].ends_with("loadbalancer.");
    let deeper = DEEPER.iter().find(|it| is_balancer && it.0 == word).map(|it| it.1);
    let meant = deeper.or_else(|| nearest(word, unknown.known.iter().copied()));
    if meant.is_none() && !is_covered && !is_misplaced(word) {
        let [major, minor] = NEWEST_TRAEFIK;
        found
            .draft()
            .assuming(Assumption::Possible)
            .report(
                label.name.place,
                format!("Traefik {major}.{minor} has no option {}", code(word)),
            )
            .note("A Traefik that does not know an option ignores all labels of the service.")
            .help("check the label in the manual of your version of Traefik");
        return;
    }
    let help = match (meant, unknown.known) {
        (Some(it), _) => guess(it),
        (None, []) => "remove this part of the label".into(),
        (None, known) if known.contains(&"*") => "correct the label".into(),
        (None, known) => format!("use one of {}", listed(known.iter().copied())).into(),
    };
    let patch = meant.and_then(|it| Patch::part(label.name.place, &unknown.range, it));
    found
        .report(
            label.name.place,
            format!("Traefik ignores all labels of this service because of {}", code(word)),
        )
        .note("Traefik's log shows \"field not found\". The addresses of the service answer 404.")
        .help(help)
        .fix(Patch::risky(patch, "use the option that Traefik knows"));
}

/// Returns whether a word is a common section or option, which means that it is misplaced and not
/// merely new.
fn is_misplaced(word: &str) -> bool {
    matches!(word, "certresolver" | "entrypoints" | "loadbalancer" | "port" | "rule" | "server")
}
