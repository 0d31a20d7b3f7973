//! Detects a deploy script that pipes `docker compose config` to `docker stack deploy`, although
//! Docker will reject that output.
//!
//! ## Why
//!
//! `docker compose config` rewrites some values into forms that `docker stack deploy` doesn't
//! accept, even if the original file is valid. It also always adds a top-level `name`, so its
//! output can't be deployed without a filter.
//!
//! ## Example
//!
//! This script removes `name`, but Compose also prints the published port as a string, where Docker
//! needs a number.
//!
//! ```sh deploy.sh
//! docker compose -f stack.yml config | sed '/^name:/d' | docker stack deploy -c - shop
//! ```
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.27
//!     ports: ["8080:80"]
//! ```
//!
//! ## Fix
//!
//! Pass the stack file directly to `docker stack deploy`, or extend the filter to remove the quotes
//! from published ports:
//!
//! ```sh deploy.sh good
//! docker compose -f stack.yml config | sed -e '/^name:/d' -e '/published:/s/"//g' |
//!   docker stack deploy -c - shop
//! ```
//!
//! To check exactly what Docker will receive, pipe the filtered output to `swarm-plan check -`.
//!
//! ## Details
//!
//! A complete filter makes these edits:
//!
//! - Remove the top-level `name` key, and any `host_ip` or `profiles` keys.
//! - Put quotes around the value of `cpus`, because Docker requires a string.
//! - Remove the quotes from `published` ports, file `mode` values and `tmpfs.size`, because Docker requires numbers.
//! - Remove `depends_on` and `devices`, or rewrite them as lists of strings.
//!
//! Docker also rejects a range of published ports that maps to a single container port. You need to fix that in the
//! Compose file itself.
//!
//! ## Source
//!
//! Compose 5.5.1, with its output given to `docker stack config` of Docker CLI 28.2.2.

use swarm_plan_core::stack::Stack;
use swarm_plan_core::stack::loader::{ComposeForm, Likelihood};

use crate::rules::framework::assumption::Assumption;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "compose-output-refused",
    summary: "Docker rejects the output of `docker compose config`",
    group: Group::Compose,
    severity: Severity::Error,
    impact: RuleImpact::StopsDeploy,
    check: Check::Stack(check),
    can_be_info: true,
    ..Rule::DEFAULT
};

/// Reports what Docker rejects if the deploy passes the stack through Compose first. Compose rewrites valid values,
/// such as a `depends_on` list into a mapping.
fn check(stack: &Stack, context: &mut RuleContext) {
    let outputs = &stack.tool.compose_output;
    for output in outputs.iter().filter(|it| it.likelihood != Likelihood::Unknown) {
        let (form, help) = describe(output.form);
        let finding = context
            .draft()
            .assuming_if(output.likelihood == Likelihood::Likely, Assumption::Likely)
            .report(output.span, format!("Compose prints {form}, which Docker will reject"));
        finding
            .help(help)
            .note("The deploy passes the output of `docker compose config` to Docker.");
        if output.likelihood == Likelihood::Likely {
            finding.note("For an exact answer, pipe that output to `swarm-plan check -`.");
        }
    }

    // All the uncertain cases have the same advice, so they share one finding.
    if let Some(output) = outputs.iter().find(|it| it.likelihood == Likelihood::Unknown) {
        context
            .draft()
            .assuming(Assumption::Possible)
            .report(output.span, "Docker might reject the output of `docker compose config`")
            .help("check the real output by piping it to `swarm-plan check -`")
            .note(
                "swarm-plan cannot tell which version of Compose runs, or what a filter changes.",
            );
    }
}

/// Describes something that `docker compose config` prints and `docker stack deploy` rejects, for a deploy that pipes
/// one into the other.
///
/// Returns the words that complete "Compose prints …", and the help. The help is a `sed` filter for the pipe, or an
/// edit of the stack file.
fn describe(form: ComposeForm) -> (&'static str, &'static str) {
    match form {
        ComposeForm::Name => {
            ("a top-level `name`", "add the filter `sed '/^name:/d'` to the deploy")
        }
        ComposeForm::Published => (
            "`published` as a string",
            r#"add the filter `sed '/published:/s/"//g'` to the deploy"#,
        ),
        ComposeForm::PublishedRange => {
            ("this range as the value of `published`", "publish a single port")
        }
        ComposeForm::HostIp => {
            ("the address of this port as `host_ip`", "remove the address, which Swarm ignores")
        }
        ComposeForm::DependsOn => {
            ("`depends_on` as a mapping", "remove `depends_on` and `links`, which Swarm ignores")
        }
        ComposeForm::Cpus => (
            "`cpus` as a number",
            r#"add the filter `sed -E 's/cpus: ([0-9.]+)/cpus: "\1"/'` to the deploy"#,
        ),
        ComposeForm::Mode => {
            ("this `mode` as a string", r#"add the filter `sed '/mode:/s/"//g'` to the deploy"#)
        }
        ComposeForm::TmpfsSize => {
            ("this `size` as a string", r#"add the filter `sed '/size:/s/"//g'` to the deploy"#)
        }
        ComposeForm::Profiles => {
            ("the `profiles` of an active service", "remove `profiles` from this service")
        }
        ComposeForm::Devices => ("`devices` as mappings", "remove `devices`, which Swarm ignores"),
    }
}
