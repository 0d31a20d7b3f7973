//! Variable and its `_FILE` variant are both set.
//!
//! ## Why
//!
//! The entrypoint of the image accepts only one of them. The container stops, and Swarm restarts it
//! again and again.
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
//! Remove one of them:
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

use swarm_plan_core::image::{Both, file_variable};
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::{Service, Stack};

use crate::models::services::image;
use crate::models::words::code;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::edit::Patch;
use crate::rules::framework::rule::{Check, Findings, Group, Preset, Rule, Traits};
use crate::rules::shared::built::unchanged_copy;
use crate::rules::shared::fixes;

pub(crate) const RULE: Rule = Rule {
    id: "env-and-file-both-set",
    summary: "variable and its `_FILE` variant are both set",
    group: Group::Secrets,
    severity: Severity::Error,
    preset: Preset::Default,
    check: Check::Service(check),
    ..Rule::USUAL
};

pub(crate) const TRAITS: Traits = Traits::STOPS_TASKS;

fn check(service: &Named<Service>, _: &Stack, found: &mut Findings) {
    let Some(image) = image(service) else { return };
    // Entrypoint scripts treat an empty value as unset.
    let set = || {
        service.environment.iter().filter(|it| {
            it.value.as_ref().is_some_and(|it| !it.value.is_empty() && !it.place.is_unset())
        })
    };
    for variable in set() {
        let Some(row) = file_variable(&image.value, &variable.name.value) else { continue };
        let file = set().find(|it| Some(&it.name.value) == row.name.as_ref());
        if let Some(file) = file.filter(|_| row.both == Both::Fails) {
            let site = fixes::variable(found, service, &variable.name.value);
            let title = format!("remove {}", code(&variable.name.value));
            let patch = site.and_then(|it| it.remove());
            found
                .draft()
                .assuming(unchanged_copy(service))
                .report(
                    variable.name.place,
                    format!(
                        "the container does not start with both {} and {}",
                        code(&variable.name.value),
                        code(&file.name.value)
                    ),
                )
                .related(file.name.span(), "also set here")
                .help(format!(
                    "remove {} or {}",
                    code(&variable.name.value),
                    code(&file.name.value)
                ))
                .fix(Patch::risky(patch, title));
        }
    }
}
