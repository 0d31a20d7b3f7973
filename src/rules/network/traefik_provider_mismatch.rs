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
//! A misspelled option, such as `--providers.swarm.networks`, is reported too, also in a `TRAEFIK_`
//! variable. The options up to Traefik 3.7 are known, so the finding is milder if the tag can be newer.
//!
//! ## Source
//!
//! Traefik's "v2 to v3 migration" guide, and its reference of install configuration.

use crate::diagnostic::Severity;
use crate::image::{NEWEST_TRAEFIK, unknown_install_option};
use crate::rule::{Check, Findings, Group, Preset, Rule, Traits};
use crate::rules::services::command_line;
use crate::rules::texts;
use crate::rules::traefik::{has_settings_elsewhere, options, tag_version, version};
use crate::rules::words::{code, guess, listed, nearest};
use crate::source::Named;
use crate::stack::{Service, Stack};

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
        let is_old = option.starts_with("providers.docker.swarmmode");
        let is_new = option.starts_with("providers.swarm");
        let (name, help) = match version {
            3.. if is_old => ("--providers.docker.swarmMode", "use `--providers.swarm`"),
            2 if is_new => {
                ("--providers.swarm", "use `--providers.docker.swarmMode`, or run Traefik 3")
            }
            _ => continue,
        };
        found
            .report(
                texts::word(written, found),
                format!("Traefik {version} does not start with `{name}`"),
            )
            .help(help);
    }
    if version > 1 {
        check_spelling(service, stack, found);
    }
}

/// The releases that still get patches, which can add options.
const MAINTAINED: [[u32; 2]; 3] = [[2, 11], [3, 6], NEWEST_TRAEFIK];

/// Reports options that no version of Traefik has.
fn check_spelling(service: &Service, stack: &Stack, found: &mut Findings) {
    // The options of a wrapper are not those of Traefik.
    let first = command_line(service).next().map(|it| it.value.as_str());
    let is_wrapped = first.is_some_and(|it| !it.starts_with('-') && !it.ends_with("traefik"));
    if is_wrapped || has_settings_elsewhere(service) {
        return;
    }
    let release = match tag_version(service)[..] {
        [major, minor, ..] => Some([major, minor]),
        [2] => Some([2, 11]),
        _ => None,
    };
    let release = release.filter(|it| *it <= NEWEST_TRAEFIK);
    for (option, written) in options(service) {
        if written.place.is_unset() || stack.is_unknown(written.span()) {
            continue;
        }
        let name = option.split(['=', ' ']).next().unwrap_or_default();
        let Some((word, known)) = unknown_install_option(name) else { continue };
        let known = || known.iter().map(String::as_str);
        let meant = nearest(word, known());
        let severity = match (release, meant) {
            (Some(release), _) if meant.is_some() || !MAINTAINED.contains(&release) => {
                Severity::Error
            }
            (None, None) => Severity::Info,
            _ => Severity::Warning,
        };
        found
            .report(texts::word(written, found), format!("Traefik has no option {}", code(name)))
            .note("Traefik does not start with an option that it does not know.")
            .help(meant.map_or_else(
                || format!("replace {} with one of {}", code(word), listed(known())).into(),
                guess,
            ))
            .at_most(severity);
    }
}
