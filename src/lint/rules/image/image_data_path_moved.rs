//! Detects a volume that is mounted at a data path which the image no longer supports.
//!
//! ## Why
//!
//! PostgreSQL 18 and newer store each major version's data in its own directory under `/var/lib/postgresql`. To
//! avoid silently ignoring your old data, the image refuses to start if a volume is mounted at
//! `/var/lib/postgresql/data`. This also affects `postgres:latest` and an image without a tag.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   db:
//!     image: postgres:18
//!     volumes: ["data:/var/lib/postgresql/data"]
//!     deploy: {placement: {constraints: [node.labels.db == true]}}
//! volumes:
//!   data: {}
//! ```
//!
//! ## Fix
//!
//! Mount the volume at `/var/lib/postgresql`. If it contains data from an older version, dump or migrate that data
//! first:
//!
//! ```yaml good
//! services:
//!   db:
//!     image: postgres:18
//!     volumes: ["data:/var/lib/postgresql"]
//!     deploy: {placement: {constraints: [node.labels.db == true]}}
//! volumes:
//!   data: {}
//! ```
//!
//! ## Details
//!
//! Ghost 7 and the `next` tags reject content at `/var/lib/ghost/content`. Mount it at `/home/ghost/content`.
//!
//! ## Source
//!
//! docker-library/postgres#1259; docker-library/docs#2695.

use swarm_plan_core::image::RecognizedImage;
use swarm_plan_core::image::image_repository_name;
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::model::Text;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::message_format::backticked;
use crate::behavior::services::recognized_image;
use crate::rules::framework::assumption::Assumption;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact};
use crate::rules::shared::built::unmodified_image_assumption;

pub(crate) const RULE: Rule = Rule {
    id: "image-data-path-moved",
    summary: "image rejects a volume at the old data path",
    group: Group::Image,
    severity: Severity::Error,
    impact: RuleImpact::StopsTasks,
    check: Check::Several(&[Check::Service(check), Check::Service(check_former_directory)]),
    in_table: Some("wrong data path"),
    ..Rule::DEFAULT
};

/// Reports a volume at `/var/lib/postgresql/data`, with which PostgreSQL 18 and newer refuse to start.
fn check(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    let Some(known) = recognized_image(service).map(|it| it.as_of(stack.today)) else { return };
    let Some(path) = known.data() else { return };
    for target in refused_targets(service, &known) {
        let target_path = target.value.trim_end_matches('/');
        let name = service.image.as_ref().map_or("", |it| image_repository_name(&it.value));
        // A tag without a version, such as `latest`, means at least 18.
        let version = known.major().unwrap_or(18);
        let at = backticked(target_path);
        let message = format!("PostgreSQL {version} will not start with a volume at {at}");

        let finding =
            context.draft().assuming(unmodified_image_assumption(service)).report(target, message);
        if known.major().is_none() {
            let name = backticked(name);
            finding.note(format!("{name} without a version is PostgreSQL 18 or newer."));
        }
        finding.help(
            Help::from("use the version that wrote the data (see its `PG_VERSION` file)")
                .or(format!("mount an empty or migrated volume at {}", backticked(path))),
        );
    }
}

/// Reports a mount at a data directory that only other variants of the image use, such as `/var/lib/ghost/content` for
/// Ghost 7.
///
/// The program only refuses to start if the mount has data. The stack file doesn't show that, so the finding is not
/// certain.
fn check_former_directory(service: &Named<Service>, _: &Stack, context: &mut RuleContext) {
    let Some(known) = recognized_image(service) else { return };
    let Some((former, path)) = known.program().former_data.as_ref().zip(known.data()) else {
        return;
    };

    let mut targets = service.volumes.iter().filter_map(|it| it.target.as_ref());
    let Some(target) = targets.find(|it| it.trim_end_matches('/') == former) else { return };
    let message = format!(
        "this version of {} will not start with data at {}",
        known.title(),
        backticked(former)
    );
    context
        .draft()
        .assuming(Assumption::Likely)
        .report(target, message)
        .help(format!("change the target of this mount to {}", backticked(path)));
}

/// Returns the targets of the mounts with which this version of a program does not start.
fn refused_targets<'a>(service: &'a Service, known: &RecognizedImage) -> Vec<&'a Text> {
    if service.environment.iter().any(|it| it.name.value == "PGDATA") {
        return Vec::new();
    }

    let targets = service.volumes.iter().filter_map(|it| it.target.as_ref());
    targets.filter(|it| refuses_target(known, it)).collect()
}

/// Whether this version of a program does not start with a mount at `target`, if it has its default data directory.
pub(super) fn refuses_target(known: &RecognizedImage, target: &str) -> bool {
    let Some(path) = known.data() else { return false };
    let mut former = known.product.data.iter().map(|(_, path)| *path).take_while(|it| *it != path);
    known.product.speaks == "PostgreSQL" && former.any(|it| it == target.trim_end_matches('/'))
}
