//! Detects an image that its publisher has moved to a new name, or has withdrawn.
//!
//! ## Why
//!
//! After an image moves, the old name no longer receives fixes, and sometimes can't be pulled at all.
//!
//! For example, Bitnami moved its free versioned images from `bitnami` to `bitnamilegacy` in 2025 and stopped
//! updating them. A service that uses the old name can only start on nodes that already have the image.
//! The same is true for `minio/minio` and `minio/mc`, which MinIO removed in September 2026.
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
//! Switch to a maintained image. Until you can, pull the same image from its new location:
//!
//! ```yaml good
//! services:
//!   db:
//!     image: bitnamilegacy/postgresql:16.4.0
//! ```
//!
//! ## Details
//!
//! The finding is info-level if the old name can still be pulled. `diff` and the Git hook still warn about a change
//! that starts using the old name.
//!
//! ## Source
//!
//! bitnami/containers#83267; google/cadvisor#3806; OpenAEV-Platform/docker#162; the pages of the old names on Docker Hub.

use swarm_plan_core::image::facts::ImageFacts;
use swarm_plan_core::image::{image_repository_name, program_for_image};
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::model::Text;
use swarm_plan_core::stack::{Service, Stack};
use swarm_plan_core::value::image::Image;

use crate::behavior::execution::direct_start;
use crate::behavior::message_format::backticked;
use crate::behavior::services::{command_line, known_env_value, parsed_image_reference};
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::edit::Patch;
use crate::rules::framework::finding::{CostRole, Help};
use crate::rules::framework::rule::{
    Check, FailureScope, Group, Mark, Rule, RuleContext, RuleImpact, RuleTag,
};
use crate::rules::shared::built::is_built;
use crate::rules::shared::minio::OldDrive;

pub(crate) const RULE: Rule = Rule {
    id: "image-moved",
    summary: "image has moved or was withdrawn",
    group: Group::Image,
    severity: Severity::Warning,
    impact: RuleImpact::StopsTasks,
    check: Check::Service(check),
    mark: Mark::Deprecated,
    can_be_info: true,
    tags: &[RuleTag::NeedsRegistry],
    in_table: Some("the image was withdrawn"),
    ..Rule::DEFAULT
};

/// Repositories that can no longer be pulled in any version, each with a maintained fork.
const WITHDRAWN: [(&str, &str); 4] = [
    ("minio/mc", "pgsty/mc"),
    ("minio/minio", "pgsty/silo"),
    ("quay.io/minio/mc", "pgsty/mc"),
    ("quay.io/minio/minio", "pgsty/silo"),
];

/// The earliest days on which a pull could fail.
const WITHDRAWN_ON: &str = "2026-09-01";
const BITNAMI_MOVED_ON: &str = "2025-08-28";

fn check(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    // `diff --last` judges a commit as of its date, when the image might still have been there.
    let has_happened =
        |day: &str| stack.today.is_none_or(|today| day.parse().is_ok_and(|it| today >= it));
    if has_happened(WITHDRAWN_ON) {
        check_withdrawn(service, stack, context);
    }

    let Some((written, image)) = parsed_image_reference(service) else { return };
    if image.domain == "docker.io" {
        check_renamed(written, image, context);
        if has_happened(BITNAMI_MOVED_ON) {
            check_bitnami(written, image, context);
        }
    }
}

/// Reports an image of [`WITHDRAWN`], such as `minio/minio`, even if its tag is unknown. The same image under the name
/// of a mirror isn't reported, since the mirror might still have a copy.
fn check_withdrawn(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    let Some(written) = &service.image else { return };
    let name = written.value.split([':', '@']).next().unwrap_or_default();
    let name = name.trim_prefix("docker.io/");
    let Some((_, fork)) = WITHDRAWN.iter().find(|(withdrawn, _)| *withdrawn == name) else {
        return;
    };
    // The image is available after all if the repository builds it, or if a lookup in the registry has found it.
    if is_built(service, stack) || stack.images.facts(service).is_some_and(ImageFacts::exists) {
        return;
    }

    // The fork has other names for some programs, which matters if the service's command starts one of them.
    let mut renamed = program_for_image(fork).into_iter().flat_map(|it| &it.renamed_programs);
    let new_start =
        renamed.find(|(old, _)| direct_start(service, old).is_some()).map(|(old, new)| {
            format!("it has no {}, so start {} instead", backticked(old), backticked(new))
        });
    let mut use_fork =
        Help::from(format!("use a version of the maintained fork {}", backticked(fork)))
            .and_maybe(new_start);
    // An old release of MinIO may have stored its data in a format that the fork can't read.
    let settings = command_line(service).chain(known_env_value(service, "MINIO_VOLUMES"));
    if OldDrive::of(written, settings.map(|it| it.as_str())).is_some() {
        let cost = "it cannot read a drive in the format from before October 2022, so migrate the objects with \
                    `mc mirror`";
        use_fork = use_fork.with_cost(CostRole::Consequence, cost);
    }

    let message = format!("{} was withdrawn, so nodes can no longer pull it", backticked(name));
    context
        .report_known_part(written, message)
        .note("Tasks only start on nodes that already have the image.")
        .help(use_fork.or("push the image to your own registry from a node that still has it"));
}

fn check_renamed(written: &Text, image: &Image, context: &mut RuleContext) {
    let name = image_repository_name(&written.value);
    let Some(successor) = program_for_image(name).and_then(|it| it.moved.get(name)) else { return };

    // The new repository might not have the old versions, so offer a fix only for `latest`.
    let is_newest = image.tag.as_ref().is_none_or(|it| it.text == "latest");
    let patch = if is_newest {
        Patch::part(written.place, &(0..image.path_range.end), successor)
    } else {
        None
    };

    context
        .draft()
        .mild_unless_added()
        .with_failure_scope(FailureScope::Nothing)
        .report(written, format!("{} no longer receives updates", backticked(name)))
        .help(format!("use a version of {}", backticked(successor)))
        .fix(Patch::risky(patch, format!("use {}", backticked(successor))));
}

/// Reports an image such as `bitnami/postgresql:16.4.0`. Bitnami has moved its versioned tags to `bitnamilegacy`.
fn check_bitnami(written: &Text, image: &Image, context: &mut RuleContext) {
    let Some(name) = image.path.strip_prefix("bitnami/") else { return };
    let Some(tag) = &image.tag else { return };

    // `latest` has not moved, and with a digest, Docker doesn't look up the tag.
    if tag.text != "latest" && image.digest.is_none() {
        let legacy = format!("bitnamilegacy/{name}");
        let patch = Patch::part(written.place, &(0..image.path_range.end), &legacy);
        context
            .report(written, format!("{} is no longer on Docker Hub", backticked(&written.value)))
            .help(format!(
                "use {}, which gets no updates; a maintained image has other variables and data paths",
                backticked(&format!("{legacy}:{}", tag.text))
            ))
            .fix(Patch::risky(patch, format!("use {}", backticked(&legacy))));
    }
}
