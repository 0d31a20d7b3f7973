//! Database cannot read the data of its old version.
//!
//! ## Why
//!
//! A database stores its data in the format of its major version. PostgreSQL reads only its own
//! format, MongoDB and Elasticsearch also the previous one. The new task does not start, and Swarm
//! has already stopped the old one.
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
//! release notes of MongoDB and the upgrade guide of Elasticsearch.

use swarm_plan_core::image;
use swarm_plan_core::plan::diff::{Diff, Object};

use crate::rules::framework::assumption::Assumption;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Deployment, Findings, Group, Preset, Rule, Traits};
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

pub(crate) const TRAITS: Traits = Traits::STOPS_TASKS;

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
        let Some(max_jump) = known.program().upgrade else { continue };
        let product = known.title();
        let was = image::known(old).filter(|it| std::ptr::eq(it.product, known.product));
        let (Some(was), Some(is)) = (was.and_then(|it| it.major()), known.major()) else {
            continue;
        };
        if was <= is && is - was <= max_jump {
            continue;
        }
        let Some(span) = field.span.or(change.span) else { continue };
        // A copy in a private registry may migrate the data itself.
        let finding = found.draft().assuming_if(known.is_copy(), Assumption::Likely).report(
            span,
            format!("{product} {is} does not start with the data of {product} {was}"),
        );
        finding.service.clone_from(&change.key);
        finding.help(if was < is && max_jump > 0 {
            "update one major version at a time"
        } else {
            "dump the data with the old version, and load it into a new volume"
        });
    }
}
