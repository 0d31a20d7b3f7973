//! File belongs to another application.
//!
//! ## Why
//!
//! The file has the keys of another program, such as Kubernetes or Ansible. Docker refuses them.
//!
//! ## Example
//!
//! ```yaml bad also unknown-key
//! apiVersion: apps/v1
//! kind: Deployment
//! metadata: {name: web}
//! ```
//!
//! ## Fix
//!
//! Pass the stack file, or exclude this file in the settings:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: nginx:1.27
//! ```
//!
//! ## Source
//!
//! The formats of the programs. Reported in docker/for-mac#2429.

use swarm_plan_core::stack::Stack;

use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Findings, Group, Preset, Rule, Traits};

pub(crate) const RULE: Rule = Rule {
    id: "not-a-stack-file",
    summary: "file belongs to another application",
    group: Group::Compose,
    severity: Severity::Info,
    preset: Preset::Default,
    check: Check::Stack(check),
    ..Rule::USUAL
};

pub(crate) const TRAITS: Traits = Traits::STOPS_NOTHING;

/// Top-level keys, and the program whose files have all of them.
const PROGRAMS: &[(&[&str], &str)] = &[
    (&["apiVersion", "kind"], "Kubernetes"),
    (&["on", "jobs"], "GitHub Actions"),
    (&["jobs", "workflows"], "CircleCI"),
    (&["stages", "variables"], "GitLab CI"),
    (&["stages", "image"], "GitLab CI"),
    (&["pipelines", "image"], "Bitbucket Pipelines"),
    (&["repos"], "pre-commit"),
    (&["global", "scrape_configs"], "Prometheus"),
    (&["service", "provider", "functions"], "the Serverless Framework"),
    (&["provider", "functions"], "OpenFaaS"),
];

fn check(stack: &Stack, found: &mut Findings) {
    for file in &stack.files {
        let Some(map) = file.document.root.as_map() else { continue };
        if map.get("services").is_some() {
            continue;
        }

        let known = PROGRAMS.iter().find(|(keys, _)| keys.iter().all(|it| map.get(it).is_some()));
        let Some((keys, program)) = known else { continue };
        let Some(entry) = keys.first().and_then(|it| map.entry(it)) else { continue };
        found
            .report(entry.key.span, format!("the file seems to belong to {program}, not to Docker"))
            .help("pass the stack file\nor exclude this file in the settings");
    }
}
