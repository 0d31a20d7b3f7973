//! Image is published under a new name.
//!
//! ## Why
//!
//! Bitnami moved the versions of its free images from `bitnami` to `bitnamilegacy` in 2025, and
//! does not update them any more. Nodes that do not have the old image cannot pull it. Other images
//! have a new name: nodes can pull the old one, but it gets no more fixes.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   db:
//!     image: bitnami/postgresql:16.4.0
//! ```
//!
//! ## Fix
//!
//! Use a maintained image. Until then, use the old image under its new name:
//!
//! ```yaml good
//! services:
//!   db:
//!     image: bitnamilegacy/postgresql:16.4.0
//! ```
//!
//! An image that only gets no updates is info, except in the change that adds it.
//!
//! ## Source
//!
//! bitnami/containers#83267; google/cadvisor#3806; the pages of the old names on Docker Hub.

use swarm_plan_core::image::{program, repository};
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::model::Text;
use swarm_plan_core::stack::{Service, Stack};
use swarm_plan_core::value::image::Image;

use crate::models::services::reference;
use crate::models::words::code;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::edit::Patch;
use crate::rules::framework::rule::{Check, Findings, Group, Mark, Preset, Rule, Traits};

pub(crate) const RULE: Rule = Rule {
    id: "image-moved",
    summary: "image is published under a new name",
    group: Group::Image,
    severity: Severity::Warning,
    preset: Preset::Default,
    check: Check::Service(check),
    mark: Mark::Deprecated,
    ..Rule::USUAL
};

pub(crate) const TRAITS: Traits =
    Traits { can_be_info: true, needs_registry: true, ..Traits::STOPS_NOTHING };

fn check(service: &Named<Service>, _: &Stack, found: &mut Findings) {
    let Some((written, image)) = reference(service) else { return };
    if image.domain == "docker.io" {
        check_renamed(written, image, found);
        check_bitnami(written, image, found);
    }
}

fn check_renamed(written: &Text, image: &Image, found: &mut Findings) {
    let name = repository(&written.value);
    let Some(successor) = program(name).and_then(|it| it.moved.get(name)) else { return };

    // The new repository might not have the old versions, so offer a fix only for `latest`.
    let is_newest = image.tag.as_ref().is_none_or(|it| it.text == "latest");
    let patch = if is_newest {
        Patch::part(written.place, &(0..image.path_range.end), successor)
    } else {
        None
    };

    found
        .draft()
        .mild_unless_added()
        .report(written, format!("{} no longer receives updates", code(name)))
        .help(format!("use a version of {}", code(successor)))
        .fix(Patch::risky(patch, format!("use {}", code(successor))));
}

fn check_bitnami(written: &Text, image: &Image, found: &mut Findings) {
    let Some(name) = image.path.strip_prefix("bitnami/") else { return };
    let Some(tag) = &image.tag else { return };

    if tag.text != "latest" && image.digest.is_none() {
        let legacy = format!("bitnamilegacy/{name}");
        let patch = Patch::part(written.place, &(0..image.path_range.end), &legacy);
        found
            .report(written, format!("{} is no longer on Docker Hub", code(&written.value)))
            .help(format!(
                "use {}, which gets no updates; a maintained image has other variables and data paths",
                code(&format!("{legacy}:{}", tag.text))
            ))
            .fix(Patch::risky(patch, format!("use {}", code(&legacy))));
    }
}
