//! Detects a stack file that contains more than one YAML document.
//!
//! ## Why
//!
//! Docker only reads the first document in a file, and silently ignores everything after the `---` that ends it.
//! Services in the other documents are never deployed.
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
//! Combine the services into one document, or move each document to its own file and pass every file with `-c`:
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

use swarm_plan_core::stack::fact::StackProblemDetails;
use swarm_plan_core::stack::problem::StackProblem;

use crate::rules::compose::not_a_stack_file::program_of;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "multi-document",
    summary: "Docker reads only the first YAML document",
    group: Group::Yaml,
    severity: Severity::Error,
    impact: RuleImpact::Breaks,
    check: Check::Problem(check),
    ..Rule::DEFAULT
};

/// Reports the `---` that starts a second YAML document in a stack file.
fn check(problem: &StackProblem, context: &mut RuleContext) {
    if !matches!(problem.fact, StackProblemDetails::SecondDocument) {
        return;
    }
    // A file for another program, such as a Kubernetes manifest, gets one error as a whole from `not-a-stack-file`.
    let mut files = context.stack().into_iter().flat_map(|it| &it.files);
    if files.any(|it| it.source == problem.span.source && program_of(it).is_some()) {
        return;
    }

    // A `---` before all content only starts a second document if the deploy appends this file to another one.
    let before = &context.sources().get(problem.span.source).text[..problem.span.start()];
    let starts_joined_file =
        before.lines().map(str::trim).all(|it| it.is_empty() || it.starts_with('#'));
    let help = if starts_joined_file {
        "remove the `---`, because the deploy joins this file to an earlier one"
    } else {
        "move the second document to another file, and pass both: `-c one.yml -c two.yml`"
    };
    context
        .report(
            problem,
            "Docker ignores everything after this `---`, because it reads only the first document",
        )
        .help(help);
}
