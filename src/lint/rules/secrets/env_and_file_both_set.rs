//! Detects a service that sets both a variable and its `_FILE` variant.
//!
//! ## Why
//!
//! The image's entrypoint accepts only one of the two variables, and exits with an error if both are set. Swarm
//! then keeps restarting the container.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   db:
//!     image: postgres:17
//!     environment:
//!       POSTGRES_USER: shop
//!       POSTGRES_USER_FILE: /etc/user
//! ```
//!
//! ## Fix
//!
//! Remove one of the variables. Here, the user name isn't secret, so you can keep `POSTGRES_USER`:
//!
//! ```yaml good
//! services:
//!   db:
//!     image: postgres:17
//!     environment:
//!       POSTGRES_USER: shop
//! ```
//!
//! ## Source
//!
//! The entrypoints of the official images: `both … are set (but are exclusive)`. The message is
//! quoted in tuxgasy/docker-dolibarr#46.

use swarm_plan_core::image::Both;
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::field::known_start;
use swarm_plan_core::stack::file_support::file_support;
use swarm_plan_core::stack::model::Variable;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::message_format::backticked;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::edit::Patch;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact};
use crate::rules::shared::built::unmodified_image_assumption;
use crate::rules::shared::fixes;

pub(crate) const RULE: Rule = Rule {
    id: "env-and-file-both-set",
    summary: "variable and its `_FILE` variant are both set",
    group: Group::Secrets,
    severity: Severity::Error,
    impact: RuleImpact::StopsTasks,
    check: Check::Service(check),
    ..Rule::DEFAULT
};

fn check(service: &Named<Service>, _: &Stack, context: &mut RuleContext) {
    for variable in set_variables(service) {
        let Some(reader) = file_support(service, &variable.name).reader() else { continue };
        if reader.both == Both::Fails
            && let Some(file) = set_variables(service).find(|it| it.name.value == reader.variable)
        {
            report(service, variable, file, context);
        }
    }
}

/// Returns the variables that have a value. Entrypoint scripts treat an empty value as unset.
fn set_variables(service: &Service) -> impl Iterator<Item = &Variable> {
    service.environment.iter().filter(|variable| {
        variable
            .value
            .as_ref()
            .is_some_and(|text| !text.value.is_empty() && known_start(text) != Some(""))
    })
}

fn report(
    service: &Named<Service>,
    variable: &Variable,
    file: &Variable,
    context: &mut RuleContext,
) {
    let name = backticked(&variable.name.value);
    let file_name = backticked(&file.name.value);
    let message = format!("the container will not start with both {name} and {file_name}");
    let patch = fixes::variable(context, service, &variable.name.value).and_then(|it| it.remove());

    context
        .draft()
        .assuming(unmodified_image_assumption(service))
        .report(variable.name.place, message)
        .related(file.name.span(), "also set here")
        .help(format!("remove {name} or {file_name}"))
        .fix(Patch::risky(patch, format!("remove {name}")));
}
