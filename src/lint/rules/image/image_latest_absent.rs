//! Detects an image that relies on the `latest` tag, although its publisher doesn't provide that tag.
//!
//! ## Why
//!
//! Docker uses `latest` if you don't specify a tag, but some official images don't have that tag. Nodes can't pull
//! the image, so none of the service's tasks start.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   search:
//!     image: elasticsearch
//! ```
//!
//! ## Fix
//!
//! Specify a version:
//!
//! ```yaml good
//! services:
//!   search:
//!     image: elasticsearch:8.17.0
//! ```
//!
//! ## Source
//!
//! Docker Hub, the page of `elasticsearch`: a tag with a version is required; hashicorp/consul#17973.

use swarm_plan_core::image::facts::Access;
use swarm_plan_core::image::program_for_image;
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::message_format::backticked;
use crate::behavior::services::parsed_image_reference;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "image-latest-absent",
    summary: "image does not have the tag `latest`",
    group: Group::Image,
    severity: Severity::Error,
    impact: RuleImpact::StopsTasks,
    check: Check::Service(check),
    in_table: Some("its tag does not exist"),
    ..Rule::DEFAULT
};

/// Reports an official image without a tag or with `latest`, if the table of programs says that it has no such tag.
fn check(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    let Some((written, image)) = parsed_image_reference(service) else { return };
    if image.domain != "docker.io" {
        return;
    }

    let Some(name) = image.path.strip_prefix("library/") else { return };
    let Some(successor) = program_for_image(name).and_then(|it| it.without_latest.get(name)) else {
        return;
    };
    let tag = image.tag.as_ref();
    if image.digest.is_some() || tag.is_some_and(|it| it.text != "latest") {
        return;
    }

    // Prefer the registry's answer to the table. `image-not-found` reports a missing tag.
    if stack.images.facts(service).is_some_and(|it| it.exists() || it.access == Access::Missing) {
        return;
    }

    let at = tag.map_or(written.place.span, |it| written.place.part(it.range.start, it.range.end));
    // With a volume, not just any version will do. `successor` is the image name that has the current ones.
    let data = if service.volumes.is_empty() {
        ""
    } else {
        " that can read its data, such as the one that last ran"
    };
    let message = format!(
        "nodes cannot pull {}, because this tag does not exist",
        backticked(&format!("{name}:latest"))
    );
    context.report(at, message).help(format!("use a version of {}{data}", backticked(successor)));
}
