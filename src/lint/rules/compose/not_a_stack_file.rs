//! Detects a file that was passed as a stack file, but belongs to another program.
//!
//! ## Why
//!
//! Other tools, such as Kubernetes and GitHub Actions, also use YAML files. Docker doesn't
//! recognize their keys, so it rejects such a file.
//!
//! ## Example
//!
//! This file is a Kubernetes manifest.
//!
//! ```yaml bad also unknown-key
//! apiVersion: apps/v1
//! kind: Deployment
//! metadata: {name: web}
//! ```
//!
//! ## Fix
//!
//! Pass your stack file instead, or add the manifest to `exclude` in `swarm-plan.toml`. If you
//! meant to run this application in the swarm, rewrite the file as a stack file, which defines its
//! services under `services`.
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

use swarm_plan_core::source::Span;
use swarm_plan_core::stack::{File, Stack};

use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "not-a-stack-file",
    summary: "file belongs to another application",
    group: Group::Compose,
    severity: Severity::Info,
    impact: RuleImpact::Minor,
    check: Check::Stack(check),
    ..Rule::DEFAULT
};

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

/// The advice for a file of another program.
pub(crate) const PASS_STACK_FILE: &str =
    "pass a stack file instead, which has a top-level `services` key";

fn check(stack: &Stack, context: &mut RuleContext) {
    for (program, key) in stack.files.iter().filter_map(program_of) {
        context
            .report(key, format!("the file seems to belong to {program}, not to Docker"))
            .help(Help::from(PASS_STACK_FILE).or("exclude this file in the settings"));
    }
}

/// Returns the other program that a file belongs to, and a key that shows it.
pub(crate) fn program_of(file: &File) -> Option<(&'static str, Span)> {
    let map = file.document.root.as_map()?;
    if map.get("services").is_some() {
        return None;
    }

    let (keys, program) =
        PROGRAMS.iter().find(|(keys, _)| keys.iter().all(|it| map.get(it).is_some()))?;
    Some((program, map.entry(keys.first()?)?.key.span))
}
