//! Docker reads only the first YAML document.
//!
//! ## Why
//!
//! Docker ignores all other documents in the file, and prints no warning. Their services are never
//! deployed.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.27
//! ---
//! services:
//!   api:
//!     image: example/api:4.2
//! ```
//!
//! ## Fix
//!
//! Move the documents into separate files, or join them:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: nginx:1.27
//!   api:
//!     image: example/api:4.2
//! ```
//!
//! ## Source
//!
//! `gopkg.in/yaml.v3` 3.0.1, which Docker CLI 28.2.2 reads files with.

use swarm_plan_core::stack::fact::Fact;
use swarm_plan_core::stack::problem::Problem;

use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Findings, Group, Preset, Rule, Traits};

pub(crate) const RULE: Rule = Rule {
    id: "multi-document",
    summary: "Docker reads only the first YAML document",
    group: Group::Yaml,
    severity: Severity::Error,
    preset: Preset::Default,
    check: Check::Problem(check),
    ..Rule::USUAL
};

pub(crate) const TRAITS: Traits = Traits::BREAKS;

fn check(problem: &Problem, found: &mut Findings) {
    if !matches!(problem.fact, Fact::SecondDocument) {
        return;
    }
    found
        .report(
            problem,
            "Docker ignores everything after this `---`, because it reads only the first document",
        )
        .help("move the second document to another file, and pass both: `-c one.yml -c two.yml`");
}
