//! Database cannot read the data of its old version.
//!
//! ## Why
//!
//! A database stores its data in the format of its major version. PostgreSQL reads only its own
//! format, MongoDB and Elasticsearch also the previous one; Nextcloud cannot skip a major version, and MySQL
//! cannot skip 5.7, 8.0, 8.4 or 9.7. The new task does not start, and Swarm has already stopped the old one.
//!
//! ## Example
//!
//! ```yaml old.yml
//! services:
//!   db:
//!     image: postgres:15.8
//!     volumes: [data:/var/lib/postgresql/data]
//!     deploy: {placement: {constraints: [node.hostname == db-1]}}
//! volumes: {data: {}}
//! ```
//!
//! ```yaml bad
//! services:
//!   db:
//!     image: postgres:17.2
//!     volumes: [data:/var/lib/postgresql/data]
//!     deploy: {placement: {constraints: [node.hostname == db-1]}}
//! volumes: {data: {}}
//! ```
//!
//! ## Fix
//!
//! Dump the data with the old version, and load it into a new volume:
//!
//! ```yaml good
//! services:
//!   db:
//!     image: postgres:17.2
//!     volumes: [data-17:/var/lib/postgresql/data]
//!     deploy: {placement: {constraints: [node.hostname == db-1]}}
//! volumes: {data-17: {}}
//! ```
//!
//! This rule compares two states, so it needs `diff`, or `check` with `--live` or a snapshot.
//!
//! ## Source
//!
//! [Upgrading a PostgreSQL cluster](https://www.postgresql.org/docs/current/upgrading.html), the
//! release notes of MongoDB, the upgrade guide of Elasticsearch, "Upgrade Paths" in the manual of MySQL, and
//! the page of `nextcloud` on Docker Hub.

use swarm_plan_core::image;
use swarm_plan_core::image::upgrade::Jump;
use swarm_plan_core::plan::diff::{Diff, Object};

use crate::rules::framework::assumption::Assumption;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Deployment, Findings, Group, Preset, Rule, Traits};
use crate::rules::image::image_data_path_moved::refused_targets;
use crate::rules::mounts::data_mount;
use crate::rules::services;

pub(crate) const RULE: Rule = Rule {
    id: "image-major-jump",
    summary: "database cannot read the data of its old version",
    group: Group::Image,
    severity: Severity::Error,
    preset: Preset::Default,
    check: Check::Change(check),
    ..Rule::USUAL
};

pub(crate) const TRAITS: Traits = Traits { can_be_planned: true, ..Traits::STOPS_TASKS };

fn check(diff: &Diff, deployment: &Deployment, found: &mut Findings) {
    for change in diff.changes().filter(|it| it.object == Object::Service) {
        let is_image = |path: &str| path == "TaskTemplate.ContainerSpec.Image";
        let Some(field) = change.fields.iter().find(|it| is_image(&it.path)) else { continue };
        let Some(service) = change.key.as_ref().and_then(|it| deployment.stack.service(it)) else {
            continue;
        };
        let mount = |path: &str| change.fields.iter().any(|it| it.path.contains(path));
        let Some(known) = services::known(service) else { continue };
        // If the mounts change, the new version might start with an empty volume.
        if data_mount(service, &known).is_none() || mount("Mounts") {
            continue;
        }
        let old = field.old.as_ref().and_then(|it| it.as_str()).unwrap_or_default();
        let new = services::image(service).map_or("", |it| it.value.as_str());
        let Some(Jump { from: was, to: is, skipped }) = jump(old, new) else { continue };
        // A version that does not start with these mounts has written no data.
        if swarm_plan_core::image::known(old)
            .is_some_and(|old| !refused_targets(service, &old).is_empty())
        {
            continue;
        }
        let product = known.title();
        let Some(span) = field.span.or(change.span) else { continue };
        // A copy in a private registry may migrate the data itself.
        let finding = found.draft().assuming_if(known.is_copy(), Assumption::Likely).report(
            span,
            format!("{product} {is} does not start with the data of {product} {was}"),
        );
        finding.service.clone_from(&change.key);
        finding.help(match skipped {
            Some(step) => format!("deploy {product} {step} first, and let it upgrade the data"),
            None => "dump the data with the old version, and load it into a new volume".to_owned(),
        });
    }
}

/// Returns why the image `new` does not start with the data of the image `old`.
fn jump(old: &str, new: &str) -> Option<Jump> {
    let (was, is) = (image::known(old)?, image::known(new)?);
    if was.program().origin() != is.program().origin() {
        return None;
    }
    let from = image::version(was.tag?);
    let to = match image::newest(new) {
        // `latest` may be newer than the table says, so it is never a step back.
        Some(newest) => vec![newest.max(*from.first()?)],
        None => image::version(is.tag?),
    };
    is.program().upgrade.as_ref()?.jump(&from, &to)
}
