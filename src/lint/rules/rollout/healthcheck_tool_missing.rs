//! Detects a health check that runs a program that isn't installed in the image.
//!
//! ## Why
//!
//! If the program is missing, every check fails, and Swarm keeps replacing the task.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   proxy:
//!     image: traefik:v3.3
//!     command: [--ping]
//!     healthcheck:
//!       test: [CMD, curl, -fsS, "http://localhost:8080/ping"]
//! ```
//!
//! ## Fix
//!
//! Use a program that the image includes. Traefik's image has no `curl`, but Traefik can check itself:
//!
//! ```yaml good
//! services:
//!   proxy:
//!     image: traefik:v3.3
//!     command: [--ping]
//!     healthcheck:
//!       test: [CMD, traefik, healthcheck, --ping]
//! ```
//!
//! ## Details
//!
//! The rule knows which common images lack `curl`, `wget` or a shell. For an image that you build, it looks at the
//! last stage of the Dockerfile.
//!
//! ## Source
//!
//! The images' Dockerfiles. Reported in graphite-project/docker-graphite-statsd#242.

use swarm_plan_core::image::absent_programs;
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::field::FieldValue;
use swarm_plan_core::stack::model::{Healthcheck, Text};
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::message_format::backticked;
use crate::behavior::services::{command_line, resolved_image_text, service_report_location};
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact, RuleTag};
use crate::rules::shared::health::HealthCommand;

pub(crate) const RULE: Rule = Rule {
    id: "healthcheck-tool-missing",
    summary: "health check runs a command that is not in the image",
    group: Group::Rollout,
    severity: Severity::Warning,
    impact: RuleImpact::StopsTasks,
    check: Check::Service(check),
    tags: &[RuleTag::NeedsRegistry],
    ..Rule::DEFAULT
};

/// Reports a health check whose program, such as `curl`, is known to be missing from the image. For an image that
/// the repository builds, the Dockerfile tells, and otherwise the name of the image.
fn check(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    let Some(command) = HealthCommand::for_service(service, stack) else { return };
    let Some(program) = command.program() else { return };
    if service.healthcheck.iter().any(may_be_disabled) {
        return;
    }

    let is_built = stack.images.is_built(service) || stack.images.dockerfile(service).is_some();
    let (absent, image) = if is_built {
        let Some(config) = stack.images.config(service) else { return };
        (config.absent_programs.clone(), config.base.as_deref().unwrap_or("scratch"))
    } else {
        // An unknown tag may name a variant that has the program.
        if service.has_unknown_image_part() {
            return;
        }
        let Some(image) = resolved_image_text(service) else { return };
        (absent_programs(image), image.as_str())
    };
    // The check may have a fallback such as `|| wget …`, or the service may install or mount the program.
    let fails_for_program =
        absent.contains(&program) && !command.has_fallback() && !may_add(service, program);
    if !fails_for_program {
        // A `test` that is a string or starts with `CMD-SHELL` still fails if the image has no shell.
        if absent.contains(&"sh") && command.needs_shell() && !may_add(service, "/sh") {
            let message =
                format!("the health check needs a shell, which is not in {}", backticked(image));
            context.report(command.known_place_of(program, context), message).help(
                "run a program of the image without a shell: `test: [CMD, PROGRAM, ARGUMENT]`",
            );
        }
        return;
    }

    let message = format!(
        "the health check runs {}, which is not in {}",
        backticked(program),
        backticked(image)
    );
    let finding = if command.is_inherited() && is_built {
        // The Dockerfile proves it, so keep the finding even if the image's name has an unknown variable, as in
        // `app:${TAG}`.
        context.report_known_part(service_report_location(service), message)
    } else {
        context.report(command.known_place_of(program, context), message)
    };
    finding.help(if is_built {
        Help::from("install it in the last stage of the Dockerfile")
            .or("use a command that is in the image")
    } else {
        "use a command that is in the image, or a different image".into()
    });
}

fn may_be_disabled(check: &Healthcheck) -> bool {
    FieldValue::of(&check.disable).may_be(|it| *it)
}

/// Whether the service may install or mount a program when it starts.
fn may_add(service: &Service, program: &str) -> bool {
    let mounts = service.volumes.iter().filter_map(|it| it.target.as_ref());
    let configs = service.configs.iter().filter_map(|it| it.target.as_ref());
    let is_program =
        |it: &Text| it.ends_with(program) || it.trim_end_matches('/').ends_with("/bin");
    let installs = |word: &Text| {
        word.contains(program)
            || word.rsplit('.').next() == Some("sh")
            || FieldValue::of(word).is_unknown()
    };
    mounts.chain(configs).any(is_program)
        || command_line(service).any(|it| !it.starts_with("--") && installs(it))
}
