//! Traefik ignores some of its options.
//!
//! ## Why
//!
//! Traefik reads its options from one place: from its file `traefik.yml`, else from the command, else from
//! variables. It ignores the other places and prints no warning.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   proxy:
//!     image: traefik:v3.7
//!     command: ["--providers.swarm.endpoint=tcp://socket:2375"]
//!     environment:
//!       TRAEFIK_ENTRYPOINTS_WEBSECURE_ADDRESS: ":443"
//! ```
//!
//! ## Fix
//!
//! ```yaml good
//! services:
//!   proxy:
//!     image: traefik:v3.7
//!     command:
//!       - --providers.swarm.endpoint=tcp://socket:2375
//!       - --entrypoints.websecure.address=:443
//! ```
//!
//! In Traefik 3, the options under `providers.docker` apply to containers only. Services need the same
//! options under `providers.swarm`.
//!
//! ## Source
//!
//! Traefik's manual, "Configuration Introduction": the 3 ways to define static configuration "are mutually
//! exclusive".

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::{Service, Stack};

use crate::rules::files::config_path;
use crate::rules::framework::assumption::Assumption;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Findings, Group, Preset, Rule, Traits};
use crate::rules::texts;
use crate::rules::traefik::{arguments, is_traefik, options, readers, variables, version};
use crate::rules::words::code;

pub(crate) const RULE: Rule = Rule {
    id: "traefik-options-ignored",
    summary: "Traefik ignores some of its options",
    group: Group::Network,
    severity: Severity::Warning,
    preset: Preset::Default,
    check: Check::Several(&[Check::Service(check), Check::Service(check_provider)]),
    ..Rule::USUAL
};

pub(crate) const TRAITS: Traits = Traits::STOPS_NOTHING;

/// The default paths of Traefik's configuration file, without the extension.
const FILES: &[&str] = &["/etc/traefik/traefik", "/traefik"];

fn check(service: &Named<Service>, _: &Stack, found: &mut Findings) {
    // Traefik 1 combines all sources of configuration.
    if version(service).is_none_or(|it| it < 2) {
        return;
    }
    let names_file = |it: &str| it.starts_with("configfile");
    let options: Vec<_> = arguments(service).collect();
    let file = options.iter().find_map(|it| it.0.strip_prefix("configfile=")).map(str::to_owned);
    let (reason, option) = match file.or_else(|| file_of(service)) {
        Some(path) => (
            format!("because it reads {}", code(&path)),
            options.iter().find(|it| !names_file(&it.0)).map(|it| it.1),
        ),
        None if options.is_empty() => return,
        None => ("because its command has options".to_owned(), None),
    };
    if let Some(option) = option {
        found
            .report(
                texts::word(option, found),
                format!("Traefik ignores the options in its command {reason}"),
            )
            .help("move the options into the file, or remove the file");
    }
    if let Some((_, value)) = variables(service).next() {
        found
            .report(value, format!("Traefik ignores its `TRAEFIK_` variables {reason}"))
            .help("write all options in one place");
    }
}

/// The options that both the Docker and the Swarm provider have, spelled as in Traefik's manual.
const OF_BOTH: &[&str] = &["constraints", "defaultRule", "endpoint", "exposedByDefault", "network"];

/// Reports options that Traefik 3 has only for containers, although it reads services.
fn check_provider(service: &Named<Service>, stack: &Stack, found: &mut Findings) {
    let reads_services = || {
        readers(stack)
            .any(|(proxy, reads)| std::ptr::eq(proxy, &raw const service.value) && reads.services)
    };
    if !is_traefik(service) || version(service).is_none_or(|it| it < 3) || !reads_services() {
        return;
    }
    let all: Vec<_> = options(service).collect();
    let find = |start: &str| all.iter().find(|(option, _)| option.starts_with(start));
    // Traefik does not start with this option, and another rule reports that.
    if find("providers.docker.swarmmode").is_some() {
        return;
    }
    let wants_containers =
        all.iter().any(|(it, _)| it == "providers.docker" || it == "providers.docker=true");
    for name in OF_BOTH {
        let lower = name.to_ascii_lowercase();
        let Some((option, written)) = find(&format!("providers.docker.{lower}=")) else { continue };
        let is_default = option.ends_with("exposedbydefault=true") || option.contains("=unix://");
        if is_default || find(&format!("providers.swarm.{lower}")).is_some() {
            continue;
        }
        let may_be_meant = wants_containers && *name != "exposedByDefault";
        let place = texts::word(written, found);
        found
            .draft()
            .assuming_if(may_be_meant, Assumption::Possible)
            .report(
                place,
                format!("`providers.docker.{name}` does not apply to the services of the swarm"),
            )
            .help(format!("set `providers.swarm.{name}`"));
    }
}

/// Returns the path of the configuration file that the stack mounts for Traefik.
fn file_of(service: &Service) -> Option<String> {
    let mounts = service.volumes.iter().filter_map(|it| it.target.as_ref());
    let mounts = mounts.map(|it| it.value.clone());
    let is_file = |path: &String| {
        path.rsplit_once('.').is_some_and(|(path, ending)| {
            FILES.contains(&path) && matches!(ending, "toml" | "yaml" | "yml")
        })
    };
    service.configs.iter().map(config_path).chain(mounts).find(is_file)
}
