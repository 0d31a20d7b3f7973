//! Deploy changes an image although the file has not changed.
//!
//! ## Why
//!
//! A deploy sends the image of the stack file, and so undoes a hotfix that was made with `service update --image`.
//! If the client cannot look the image up, the deploy also removes the digest, so that nodes can run different versions.
//!
//! ## Example
//!
//! ```json nodes.yml
//! {
//!   "schema": "swarm-plan/snapshot/1",
//!   "services": [{
//!     "ID": "s1",
//!     "Spec": {
//!       "Name": "shop_web",
//!       "Labels": {"com.docker.stack.namespace": "shop", "com.docker.stack.image": "example/shop:4.2"},
//!       "TaskTemplate": {"ContainerSpec": {
//!         "Image": "example/shop:4.2.1",
//!         "Labels": {"com.docker.stack.namespace": "shop"}
//!       }},
//!       "Mode": {"Replicated": {"Replicas": 1}}
//!     }
//!   }]
//! }
//! ```
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: example/shop:4.2
//! ```
//!
//! ## Fix
//!
//! Write the image that runs into the file:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: example/shop:4.2.1
//! ```
//!
//! ## Source
//!
//! docker/cli, `cli/command/stack`: the label `com.docker.stack.image` has the image of the last deploy.

use swarm_plan_core::image::repository;
use swarm_plan_core::plan::diff::{Diff, ServiceNote};
use swarm_plan_core::swarm::convert::IMAGE_LABEL;

use crate::models::words::{advice, code};
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Deployment, Findings, Group, Preset, Rule, Traits};

pub(crate) const RULE: Rule = Rule {
    id: "image-overwritten",
    summary: "deploy changes an image although the file has not changed",
    group: Group::Rollout,
    severity: Severity::Warning,
    preset: Preset::Default,
    check: Check::Change(check),
    ..Rule::USUAL
};

pub(crate) const TRAITS: Traits = Traits { can_be_planned: true, ..Traits::BREAKS };

fn check(diff: &Diff, _: &Deployment, found: &mut Findings) {
    for change in diff.changes() {
        let Some(field) =
            change.fields.iter().find(|it| it.path == "TaskTemplate.ContainerSpec.Image")
        else {
            continue;
        };
        let old = diff.running.services.get(&change.name).map(|it| &it.spec);
        let new = change.key.as_ref().and_then(|it| diff.specs.services.get(it));
        let (Some(old), Some(new)) = (old, new) else { continue };
        let Some(span) = field.span.or(change.span) else { continue };

        let [running, sent] =
            [old, new].map(|it| without_digest(&it.task_template.container_spec.image));
        // The label keeps the image as the last deploy wrote it, also after a change by hand.
        let is_same_file = old.labels.get(IMAGE_LABEL) == new.labels.get(IMAGE_LABEL);
        let undoes_change =
            is_same_file && diff.running.is_whole && identity(running) != identity(sent);

        let name = code(&change.name);
        let (message, help) = if undoes_change {
            (
                format!("this deploy undoes a change by hand: {name} runs {}", advice(running)),
                format!("write {} to keep it", advice(&format!("image: {running}"))),
            )
        } else if change.service_notes.contains(&ServiceNote::WithoutDigest) {
            (
                format!("{name} restarts, and loses its digest"),
                "let the deploy look the image up, or use `--resolve-image changed`".to_owned(),
            )
        } else {
            continue;
        };

        let finding = found.draft().giving_up([running]).report(span, message);
        finding.service.clone_from(&change.key);
        finding.help(help);
    }
}

fn without_digest(image: &str) -> &str {
    image.split_once('@').map_or(image, |(name, _)| name)
}

/// Returns the repository and the tag, however they are spelled.
fn identity(image: &str) -> (&str, &str) {
    let tag = image.rsplit_once(':').map(|(_, tag)| tag).filter(|it| !it.contains('/'));
    (repository(image), tag.unwrap_or("latest"))
}
