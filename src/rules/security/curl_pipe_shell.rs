//! Container runs a script that it downloads.
//!
//! ## Why
//!
//! Everyone who controls that address, or the connection to it, can run code in the swarm. The
//! container downloads the script again at each start. If the download fails, the program does not
//! start.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   tool:
//!     image: example/tool:1.0
//!     command: [sh, -c, "curl -fsSL https://get.example.com/install.sh | sh"]
//! ```
//!
//! ## Fix
//!
//! Install the program in an image:
//!
//! ```yaml good
//! services:
//!   tool:
//!     image: example/tool-installed:1.0
//! ```
//!
//! ## Source
//!
//! CIS Docker Benchmark 4.x: trusted content in images. Reported in dockware/dockware#89.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::{Service, Stack};
use swarm_plan_core::value::shell::is_shell;

use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Findings, Group, Preset, Rule, Traits};
use crate::rules::services::named;

pub(crate) const RULE: Rule = Rule {
    id: "curl-pipe-shell",
    summary: "container runs a script that it downloads",
    group: Group::Security,
    severity: Severity::Warning,
    preset: Preset::Default,
    check: Check::Service(check),
    ..Rule::USUAL
};

pub(crate) const TRAITS: Traits = Traits::EXPOSES;

fn check(service: &Named<Service>, _: &Stack, found: &mut Findings) {
    for word in service.entrypoint.iter().chain(&service.command).flatten() {
        let mut parts = word.value.split('|');
        let loads = |part: &str| part.split_whitespace().any(|it| matches!(it, "curl" | "wget"));
        let runs = |part: &str| {
            let first = part.split_whitespace().find(|it| *it != "sudo").unwrap_or_default();
            is_shell(first)
                || matches!(first.rsplit('/').next(), Some("python" | "python3" | "perl"))
        };
        let loaded = parts.by_ref().any(loads);
        if loaded && parts.any(runs) {
            found
                .report(
                    word,
                    format!("{} downloads a script and runs it at each start", named(service)),
                )
                .help("install the program in the image instead");
        }
    }
}
