//! This version of Traefik does not have an option.
//!
//! ## Why
//!
//! Traefik does not start with an option that it does not know. Version 2 finds the services of a
//! swarm with `--providers.docker.swarmMode`, and version 3 with `--providers.swarm`.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   proxy:
//!     image: traefik:v3.3
//!     command: [--providers.docker.swarmMode=true]
//! ```
//!
//! ## Fix
//!
//! Use the option of your version:
//!
//! ```yaml good
//! services:
//!   proxy:
//!     image: traefik:v3.3
//!     command: ["--providers.swarm.endpoint=tcp://socket:2375"]
//! ```
//!
//! Misspelled options and those of other releases are reported too, also in `TRAEFIK_` variables. The
//! releases up to 3.7 are known, so a misspelling is milder if the tag can be newer.
//!
//! ## Source
//!
//! Traefik's "v2 to v3 migration" guide, and its reference of install configuration.

use swarm_plan_core::image::{
    MissingOption, NEWEST_TRAEFIK, missing_install_option, unknown_install_option,
};
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::model::Text;
use swarm_plan_core::stack::{Service, Stack};

use crate::rules::framework::assumption::Assumption;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Findings, Group, Preset, Rule, Traits};
use crate::rules::services::command_line;
use crate::rules::texts;
use crate::rules::traefik::{has_settings_elsewhere, options, release, tag_version, version};
use crate::rules::words::{code, guess, listed, nearest};

pub(crate) const RULE: Rule = Rule {
    id: "traefik-provider-mismatch",
    summary: "this version of Traefik does not have an option",
    group: Group::Network,
    severity: Severity::Error,
    preset: Preset::Default,
    check: Check::Service(check),
    ..Rule::USUAL
};

pub(crate) const TRAITS: Traits = Traits { suggests_spelling: true, ..Traits::STOPS_TASKS };

/// Sections that only version 1 has.
const FIRST: &[&str] = &["acme", "defaultentrypoints", "docker", "loglevel", "web"];

fn check(service: &Named<Service>, stack: &Stack, found: &mut Findings) {
    let Some(version) = version(service) else { return };
    let is_first = |it: &str| FIRST.contains(&it.split(['=', '.']).next().unwrap_or_default());
    if let Some((_, written)) = options(service).find(|it| version > 1 && is_first(&it.0)) {
        found
            .report(
                texts::word(written, found),
                format!("Traefik {version} does not start with options of version 1"),
            )
            .help(format!("use the options of Traefik {version}, or run `traefik:1.7`"));
        return;
    }
    for (option, written) in options(service) {
        let Some((name, help)) = other_provider(&option, version) else { continue };
        found
            .report(
                texts::word(written, found),
                format!("Traefik {version} does not start with `{name}`"),
            )
            .help(help);
    }
    if version > 1 {
        check_options(service, version, stack, found);
    }
}

/// Returns the name of an option with which the other major version reads the swarm, and the advice.
fn other_provider(option: &str, version: u32) -> Option<(&'static str, &'static str)> {
    match version {
        3.. if option.starts_with("providers.docker.swarmmode") => {
            Some(("--providers.docker.swarmMode", "use `--providers.swarm`"))
        }
        2 if option.starts_with("providers.swarm") => {
            Some(("--providers.swarm", "use `--providers.docker.swarmMode`, or run Traefik 3"))
        }
        _ => None,
    }
}

/// The releases that still get patches, which can add options.
const MAINTAINED: [[u32; 2]; 3] = [[2, 11], [3, 6], NEWEST_TRAEFIK];

/// Reports options that this release of Traefik does not have.
fn check_options(service: &Service, version: u32, stack: &Stack, found: &mut Findings) {
    // The options of a wrapper are not those of Traefik.
    let first = command_line(service).next().map(|it| it.value.as_str());
    let is_wrapped = first.is_some_and(|it| !it.starts_with('-') && !it.ends_with("traefik"));
    if is_wrapped || has_settings_elsewhere(service) {
        return;
    }
    let release = release(service).filter(|it| *it <= NEWEST_TRAEFIK);
    let patch = tag_version(service).get(2).copied().filter(|_| release.is_some());
    let numbers: Vec<u32> = release.unwrap_or(NEWEST_TRAEFIK).into_iter().chain(patch).collect();
    for (option, written) in options(service) {
        if written.place.is_unset() || stack.is_unknown(written.span()) {
            continue;
        }
        let name = option.split(['=', ' ']).next().unwrap_or_default();
        if other_provider(name, version).is_some() {
            continue;
        }
        if let Some(missing) = missing_install_option(name, &numbers) {
            report_missing(name, written, &missing, found);
            continue;
        }
        let Some((word, known)) = unknown_install_option(name) else { continue };
        let known = || known.iter().map(String::as_str);
        let meant = nearest(word, known());
        let doubt = match (release, meant) {
            (Some(release), _) if meant.is_some() || !MAINTAINED.contains(&release) => None,
            (None, None) => Some(Assumption::Possible),
            _ => Some(Assumption::Likely),
        };
        let place = texts::word(written, found);
        found
            .draft()
            .assuming(doubt)
            .report(place, format!("Traefik has no option {}", code(name)))
            .note("Traefik does not start with an option that it does not know.")
            .help(meant.map_or_else(
                || format!("replace {} with one of {}", code(word), listed(known())).into(),
                guess,
            ));
    }
}

/// Reports an option that only other releases have.
fn report_missing(name: &str, written: &Text, missing: &MissingOption, found: &mut Findings) {
    let length = missing.path.split('.').count();
    // Traefik reads only the variables whose first word it knows.
    if length == 1 && !written.starts_with("--") {
        return;
    }
    let option = code(&name.split('.').take(length).collect::<Vec<_>>().join("."));
    let (message, help) = match (missing.next, missing.last) {
        (Some(next), _) => (
            format!("this version of Traefik does not have the option {option} yet"),
            format!("update Traefik to {next} or newer, or remove the option"),
        ),
        (None, Some(last)) => (
            format!("Traefik has the option {option} only up to version {last}"),
            "remove the option; Traefik's migration guide names its replacement".to_owned(),
        ),
        (None, None) => return,
    };
    found
        .report(texts::word(written, found), message)
        .note("Traefik does not start with an option that it does not know.")
        .help(help);
}
